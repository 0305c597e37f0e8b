//! What a finished run adds to the plain servers and links: stored values, roles, and one-way or delaying links.

use std::rc::Rc;

use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_ui::memo::memo;
use yew::prelude::*;

use super::{Holding, Holdings, RecordedCluster};
use crate::cluster::actions::to_endpoint;
use crate::cluster::draw::{card_grid, value_area};
use crate::cluster::layout::{ClusterLayout, LinkCurve};
use crate::cluster::snapshot::ClusterSnapshot;
use crate::cluster::view_model::{ServerView, TextCard, ValueStyle};
use crate::fault_state::{ClusterState, ReplicaState};
use crate::shapes::{Point, Rect, bezier_point, text};
use crate::strings;

/// How many recent operations are searched for a value's age.
const WRITES_MAX: usize = 100;
/// The most links that get a note each.
const NOTES_MAX: usize = 4;

/// Describes every server at `at`.
pub fn servers(cluster: &RecordedCluster, holdings: &Holdings, state: &ClusterState, at: Tick) -> Vec<ServerView> {
    let recording = cluster.index.recording();
    let ages: Vec<Vec<Age>> =
        holdings.iter().map(|lines| lines.iter().map(|held| age(recording, holdings, held, at)).collect()).collect();

    // A term number means nothing until there is a second one.
    let has_elections = cluster.index.leaderships().iter().any(|it| it.term > 1 && it.from <= at);
    let views = state.replicas.iter().enumerate().map(|(server, replica)| {
        let is_spare = cluster.first_spare.is_some_and(|first| server >= usize::from(first));
        ServerView {
            notes: notes(replica, is_spare, has_elections),
            cards: Vec::new(),
            is_down: !replica.is_up,
            is_leader: replica.term.is_some(),
            values: value_cards(cluster, holdings, &ages, server),
        }
    });
    views.collect()
}

/// A value's key, and when it was written, if that is known.
type Age<'a> = Option<(&'a str, Tick)>;

/// Returns a running server's role and faults.
fn notes(replica: &ReplicaState, is_spare: bool, has_elections: bool) -> Vec<String> {
    if !replica.is_up {
        return Vec::new();
    }

    let role = match replica.term {
        Some(term) if has_elections => Some(strings::leader(term)),
        Some(_) => Some(strings::LEADER.to_owned()),
        None => is_spare.then(|| "spare".to_owned()),
    };
    role.into_iter().chain(strings::fault_labels(replica)).collect()
}

/// Returns a card for each value that a server holds. `ages` is parallel to `holdings`.
fn value_cards(cluster: &RecordedCluster, holdings: &Holdings, ages: &[Vec<Age>], server: usize) -> Vec<TextCard> {
    let Some(held) = holdings.get(server) else { return Vec::new() };

    // A server that holds the newest value is up to date, even if it also holds an older sibling.
    let is_behind = |key: &str| newest(&ages[server..=server], key) < newest(ages, key);
    let cards = held.iter().zip(&ages[server]).map(|(holding, age)| {
        let style = if holding.is_hint {
            ValueStyle::Uncommitted
        } else if age.is_some_and(|(key, _)| is_behind(key)) {
            ValueStyle::Stale
        } else {
            ValueStyle::Latest
        };
        TextCard::new(cluster.without_only_key(&holding.line), style)
    });
    cards.collect()
}

/// Returns when the newest value of a key on these servers was written.
fn newest(ages: &[Vec<Age>], key: &str) -> Option<Tick> {
    ages.iter().flatten().flatten().filter(|(other, _)| *other == key).map(|(_, age)| *age).max()
}

/// Returns a value's key, and when it was written. Equal values have the same age, however they came about.
fn age<'a>(recording: &dyn Recording, holdings: &Holdings, held: &'a Holding, at: Tick) -> Age<'a> {
    let equal = holdings.iter().flatten().filter(|other| other.line == held.line && !other.is_hint);
    let writes = equal.filter_map(|other| recording.operations().get(other.write?.0 as usize));
    let invoked = written_at(recording, &held.line, at).or_else(|| writes.map(|write| write.invoked).max())?;
    Some((key_of(&held.line), invoked))
}

fn key_of(line: &str) -> &str {
    line.split_once('=').map_or(line, |(key, _)| key)
}

/// Returns when the write that produced a line such as `x=1` was invoked.
fn written_at(recording: &dyn Recording, line: &str, at: Tick) -> Option<Tick> {
    let (key, value) = line.split_once('=')?;
    let number = value.parse().ok();
    let operations = recording.operations();
    let invoked = &operations[..operations.partition_point(|operation| operation.invoked <= at)];
    let is_match = |operation: &&Operation| match &operation.command {
        _ if operation.key.as_str() != key => false,
        Command::Write(Value::Number(written)) => Some(*written) == number,
        Command::Write(written) => written.to_string() == value,
        _ => false,
    };
    invoked.iter().rev().take(WRITES_MAX).find(is_match).map(|operation| operation.invoked)
}

/// Renders the servers' texts and the links' markers.
pub fn render(
    layout: &Rc<ClusterLayout>,
    servers: Vec<ServerView>,
    snapshot: &ClusterSnapshot,
    state: &ClusterState,
) -> Html {
    let is_marked = |(index, link): &(usize, &LinkCurve)| {
        snapshot.shows_link(layout, *index) && !snapshot.is_across_rift(layout, link)
    };
    let markers = layout
        .links
        .iter()
        .enumerate()
        .filter(is_marked)
        .filter_map(|(index, link)| Some((index, link_marker(layout, link, state)?)));
    memo((layout.clone(), servers, markers.collect::<Vec<_>>()), |(layout, servers, markers)| {
        let server = |(text, rect): (&ServerView, &Rect)| {
            memo((text.clone(), *rect, layout.clone()), |(text, rect, layout)| server(text, *rect, layout))
        };
        html! {
            <>
                <g>{ for servers.iter().zip(&layout.servers).map(server) }</g>
                <g>{ link_notes(layout, markers) }</g>
            </>
        }
    })
}

/// A link's note, and its place along the link, from 0 to 1.
type Marker = (String, f64);

/// Renders each link's note. So many that they would cover each other become one, in the corner of the picture.
fn link_notes(layout: &ClusterLayout, markers: &[(usize, Marker)]) -> Html {
    let note = |class: &'static str, at: Point, words: String| text(class, at, layout.small_font(), words);
    let on_link = |(index, (text, along)): &(usize, Marker)| {
        let (x, y) = bezier_point(layout.links[*index].curve, *along);
        note("link-note", (x, y - 18.0), text.clone())
    };
    match markers {
        [(_, (first, _)), others @ ..] if markers.len() > NOTES_MAX => {
            note("link-note start", (6.0, layout.size.1 - 5.0), format!("{first}, and {} more", others.len()))
        }
        _ => markers.iter().map(on_link).collect(),
    }
}

/// Describes a link that is cut in one direction only, or that holds messages. In a lab's own picture, the held messages
/// say so themselves.
fn link_marker(layout: &ClusterLayout, link: &LinkCurve, state: &ClusterState) -> Option<Marker> {
    let a = to_endpoint(link.ends.0);
    let b = to_endpoint(link.ends.1);
    let is_held = |from, to| state.is_held(from, to) && !layout.is_in_pixels();
    let describe = |word: &str, directions: (bool, bool)| {
        let (from, to) = if directions.0 { link.ends } else { (link.ends.1, link.ends.0) };
        (directions.0 != directions.1).then(|| format!("{} → {} {word}", layout.name(from), layout.name(to)))
    };
    let held = (is_held(a, b), is_held(b, a));
    let cut = describe("cut", (state.is_cut(a, b), state.is_cut(b, a))).map(|text| (text, 0.5));
    // Held messages wait near their receiver.
    cut.or_else(|| Some((describe("held", held)?, if held.0 { 0.3 } else { 0.7 })))
        .or_else(|| held.0.then(|| ("held".to_owned(), 0.5)))
}

fn server(view: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let area = value_area(rect, layout.is_narrow);
    let note = view.notes.join(" · ");
    let font_size = if layout.is_narrow || rect.is_flat() { 13.0 } else { 16.0 };
    let half_note = note.chars().count() as f64 * font_size * 0.27;
    let note_x = rect.centre.0.min(layout.size.0 - half_note - 2.0).max(half_note + 2.0);
    // The menu button of a flat box is above it.
    let note_y = if rect.is_flat() { rect.bottom() + 18.0 } else { rect.top() - 11.0 };
    let all: Vec<&str> = view.values.iter().map(|card| card.text.as_str()).collect();
    html! {
        <g class={classes!("stored", view.is_down.then_some("down"))}>
            <title>{ if all.is_empty() { "No value".to_owned() } else { all.join(", ") } }</title>
            { text(if view.is_leader { "link-note leads" } else { "link-note" }, (note_x, note_y), font_size, note) }
            <g>{ card_grid(&view.values, area, 42.0) }</g>
        </g>
    }
}

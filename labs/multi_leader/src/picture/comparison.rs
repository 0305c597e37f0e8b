//! Draws the row below the leaders: the two versions that last met and what decided between them, or else the versions
//! that have yet to arrive.

use std::cmp::Ordering;

use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::sim::history::Value;
use faultline_model::units::ids::ShortStr;
use faultline_viz::shapes::{Tone, arrow, rect, rounded_rect, straight};
use yew::prelude::*;

use super::layout::{Area, CityLayout};
use super::values::{fitted_text, keyed_value};
use super::{CityScene, links, timestamp_text};
use crate::run::comparison::{Comparison, Fate};
use crate::run::record::Write;
use crate::strings::city;

/// A version in a box, with what has become of it.
struct VersionCard<'a> {
    site: u8,
    key: ShortStr,
    value: &'a Value,
    tone: Tone,
    status: &'static str,
}

pub fn comparison(scene: &CityScene, layout: &CityLayout) -> Html {
    let [left, rest] = layout.comparison.split_left(layout.version_width);
    let [middle, right] = rest.split_left(rest.width - layout.version_width);

    let compared = if scene.is_asking { None } else { scene.record.comparison(scene.at) };
    let content = match compared {
        Some(compared) => html! {
            <>
                { card(&decided(compared, 0), left) }
                { decision(scene, compared, middle) }
                { card(&decided(compared, 1), right) }
            </>
        },
        None => {
            let writes = scene.record.undelivered(scene.at);
            let cards = writes.iter().take(2).enumerate().map(|(index, write)| {
                let is_left = if writes.len() == 1 { write.site != 1 } else { index == 0 };
                card(&undelivered(scene, write), if is_left { left } else { right })
            });
            html! { <><g>{ for cards }</g>{ soft_text(middle, 15, network_status(scene)) }</> }
        }
    };
    html! { <g class="comparison">{ content }</g> }
}

fn decided(compared: &Comparison, side: usize) -> VersionCard<'_> {
    let (site, version) = &compared.sides[side];
    let (tone, status) = match compared.fate(side) {
        Fate::Kept => (Tone::Wash, "kept"),
        Fate::Merged => (Tone::Wash, "merged"),
        Fate::Replaced => (Tone::Ghost, "replaced"),
        Fate::Discarded => (Tone::Lost, "discarded"),
    };
    VersionCard { site: *site, key: compared.key, value: &version.value, tone, status }
}

fn undelivered<'a>(scene: &CityScene, write: &'a Write) -> VersionCard<'a> {
    let is_flying = scene.record.in_flight(scene.at).iter().any(|it| it.entry.version.dot == write.version.dot);
    let status = if is_flying { "on its way" } else { "not delivered" };
    VersionCard { site: write.site, key: write.key, value: &write.version.value, tone: Tone::Glow, status }
}

fn network_status(scene: &CityScene) -> &'static str {
    if links::pairs(scene).into_iter().any(|pair| links::is_cut(scene, pair)) {
        "partitioned"
    } else if scene.record.writes_until(scene.at).is_empty() {
        ""
    } else if scene.record.do_leaders_agree(scene.at) {
        "the leaders agree"
    } else {
        "the leaders differ"
    }
}

fn soft_text(room: Area, font_max: i32, text: &str) -> Html {
    html! { <g class={Tone::Ghost.class()}>{ fitted_text("toned", room, font_max, text) }</g> }
}

/// Divides an area into a heading, a middle and a footer.
fn three_rows(room: Area) -> [Area; 3] {
    let edge = if room.height > 80 { 22 } else { 17 };
    let [heading, rest] = room.split_top(edge);
    let [middle, footer] = rest.split_top(rest.height - edge);
    [heading, middle, footer]
}

fn card(card: &VersionCard, room: Area) -> Html {
    let [heading, middle, footer] = three_rows(room);
    html! {
        <g class={classes!("version", card.tone.class())}>
            { rounded_rect(card.tone, room.corner(), room.size(), 6) }
            { soft_text(heading, 13, &format!("{}’s version", city(card.site))) }
            { keyed_value(Area { x: middle.x + 4, width: middle.width - 8, ..middle }, card.key, card.value) }
            { fitted_text("toned", footer, 14, card.status) }
        </g>
    }
}

fn decision(scene: &CityScene, compared: &Comparison, room: Area) -> Html {
    match (compared.rule, compared.winner()) {
        (Conflicts::LastWriteWins, Some(winner)) if !compared.is_conflict() => replication(winner, room),
        (Conflicts::LastWriteWins, _) => timestamps(compared, room),
        _ => vectors(scene, compared, room),
    }
}

/// Draws an arrow from the newer version to the one that it replaces.
fn replication(winner: usize, room: Area) -> Html {
    let [_, y] = room.centre();
    let ends = [[room.x + 14, y], [room.right() - 14, y]];
    let label = Area { y: y - 22, height: 18, ..room };
    html! { <>{ arrow("", straight(ends[winner], ends[1 - winner]), Tone::Pen) }{ fitted_text("pen", label, 14, "replicated") }</> }
}

/// Draws a number in a box, which is lit if it is the greater of two.
fn number(room: Area, is_lit: bool, text: &str) -> Html {
    let tone = if is_lit { Tone::Lit } else { Tone::Plain };
    let line = Area::around(room.centre(), [room.width, room.height.min(22)]);
    html! { <g class={tone.class()}>{ rect(tone, room.corner(), room.size()) }{ fitted_text("toned", line, 18, text) }</g> }
}

/// Draws two texts side by side, with a sign between them.
fn pair(row: Area, texts: [String; 2], lit: Option<usize>, sign: &str) -> Html {
    let row = Area::around(row.centre(), [(row.width - 6).min(186), row.height.min(30) - 2]);
    let width = (row.width - 14) / 2;
    let [left, rest] = row.split_left(width);
    let [middle, right] = rest.split_left(rest.width - width);
    html! {
        <>
            { number(left, lit == Some(0), &texts[0]) }
            { fitted_text("", middle, 20, sign) }
            { number(right, lit == Some(1), &texts[1]) }
        </>
    }
}

fn timestamps(compared: &Comparison, room: Area) -> Html {
    let [heading, middle, footer] = three_rows(room);
    let clocks = compared.sides.each_ref().map(|(_, version)| version.stamp.clock);
    let (sign, verdict) = match clocks[0].cmp(&clocks[1]) {
        Ordering::Less => ("<", "last write wins"),
        Ordering::Greater => (">", "last write wins"),
        Ordering::Equal => ("=", "tie: the higher ID wins"),
    };
    html! {
        <>
            { soft_text(heading, 13, "timestamps") }
            { pair(middle, clocks.map(timestamp_text), compared.winner(), sign) }
            { fitted_text("", footer, 14, verdict) }
        </>
    }
}

fn vectors(scene: &CityScene, compared: &Comparison, room: Area) -> Html {
    let [heading, middle, footer] = three_rows(room);
    let vectors = compared.sides.each_ref().map(|(_, version)| version.vector());
    let verdict = match compared.winner() {
        Some(winner) => format!("{}’s is newer", city(compared.sides[winner].0)),
        None => "concurrent: a conflict".to_owned(),
    };
    let verdict = fitted_text("", footer, 15, &verdict);

    if scene.n_sites() > 2 {
        let texts = vectors.map(|vector| scene.vector_text(vector));
        return html! {
            <>
                { soft_text(heading, 13, "version vectors") }
                { pair(middle, texts, compared.winner(), "") }
                { verdict }
            </>
        };
    }

    let rows = Area { height: heading.height + middle.height, ..room };
    let [first, second] = [0, 1].map(|site: u8| {
        let counts = vectors.map(|vector| vector.count(scene.record.leader(site)));
        vector_entry(site, counts, rows.row(site.into(), 2).inset(2))
    });
    html! { <>{ first }{ second }{ verdict }</> }
}

/// Draws how many of a data centre's writes each of the two versions builds on.
fn vector_entry(site: u8, [left_count, right_count]: [u16; 2], row: Area) -> Html {
    const COUNT_WIDTH: i32 = 30;
    let [left, rest] = row.split_left(COUNT_WIDTH);
    let [label, right] = rest.split_left(rest.width - COUNT_WIDTH);
    html! {
        <>
            { number(left, left_count > right_count, &left_count.to_string()) }
            { soft_text(label, 15, &format!("writes in {}", city(site))) }
            { number(right, right_count > left_count, &right_count.to_string()) }
        </>
    }
}

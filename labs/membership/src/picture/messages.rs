//! Draws the messages about the server that is followed: one probe, the spread of a rumour, or its heartbeats.

use faultline_model::protocols::membership::State;
use faultline_model::sim::trace::DeliveryStatus;
use faultline_viz::shapes::{SMALL, Tone, along, arrow, chip, straight};
use yew::prelude::*;

use super::beliefs::state_word;
use super::focus::{Activity, Focus};
use super::ring::{Ring, Scale, length};
use crate::run::observations::name;
use crate::run::record::{Hop, Leg, Rumour};

/// The distance between a wire and each of its two directions.
const LANE_OFFSET: i32 = 5;
/// The shortest wire that has room for one label.
const LABELLED_WIRE: i32 = 56;

/// An arrow for one message.
struct Arrow<'a> {
    hop: &'a Hop,
    tone: Tone,
    label: Option<Label>,
}

struct Label {
    text: String,
    tone: Tone,
    /// Its position in per cent of the way from the sender.
    share: i32,
}

/// Returns the arrows, and their labels, which go above everything else.
pub fn messages(focus: Focus, ring: &Ring) -> [Html; 2] {
    let arrows: Vec<Arrow> = match focus.activity() {
        Activity::Idle => Vec::new(),
        Activity::Probe(probe) => {
            let sent = probe.legs.iter().filter(|(_, hop)| hop.record.sent <= focus.at);
            sent.map(|(leg, hop)| probe_arrow(focus, ring, *leg, hop)).collect()
        }
        Activity::Gossip { spread, accusation } => {
            spread.into_iter().chain(accusation).map(|rumour| rumour_arrow(focus, ring, rumour)).collect()
        }
        Activity::Heartbeats(hops) => hops.into_iter().map(|hop| Arrow { hop, tone: Tone::Pen, label: None }).collect(),
    };
    let lines = arrows.iter().map(|arrow| line(focus, ring, arrow));
    let labels = arrows.iter().filter_map(|arrow| label(focus, ring, arrow));
    [html! { <g class="messages">{ for lines }</g> }, html! { <g class="message-labels">{ for labels }</g> }]
}

/// Returns the observer at one end of a message, if the subject is at the other.
fn observer_of(hop: &Hop, subject: u8) -> Option<u8> {
    [(hop.from, hop.to), (hop.to, hop.from)].into_iter().find(|(_, other)| *other == subject).map(|(it, _)| it)
}

fn probe_arrow<'a>(focus: Focus, ring: &Ring, leg: Leg, hop: &'a Hop) -> Arrow<'a> {
    let is_on_long_spoke = observer_of(hop, focus.subject).is_some_and(|observer| ring.is_long(observer));
    let has_room = ring.scale == Scale::Large && length(ring.wire(hop.from, hop.to, 0)) >= LABELLED_WIRE;
    let label = match leg {
        Leg::Request if has_room => Some((format!("try {}", name(focus.subject)), Tone::Plain, 45)),
        _ if !is_on_long_spoke => None,
        Leg::Ping if hop.is_lost(focus.at) => Some(("no ack".to_owned(), Tone::Bad, 28)),
        Leg::Ping => Some(("ping".to_owned(), Tone::Plain, 17)),
        Leg::Ack | Leg::Request => Some(("ack".to_owned(), Tone::Wash, 55)),
    };
    let tone = if leg == Leg::Ack { Tone::Pen } else { Tone::Grey };
    Arrow { hop, tone, label: label.map(|(text, tone, share)| Label { text, tone, share }) }
}

fn rumour_arrow<'a>(focus: Focus, ring: &Ring, rumour: &'a Rumour) -> Arrow<'a> {
    let hop = &rumour.hop;
    let tone = match rumour.state {
        State::Alive => Tone::Wash,
        State::Suspected => Tone::Wait,
        State::Dead => Tone::Solid,
    };
    let round = || focus.record.round_of(rumour).to_string();
    let label = match observer_of(hop, focus.subject) {
        _ if ring.scale == Scale::Small => None,
        // A verdict starts at several servers, and a refutation has numbers of its own.
        None => (rumour.state == State::Suspected).then(|| (round(), 42)),
        Some(observer) if !ring.is_long(observer) || hop.from == focus.subject => None,
        Some(_) => Some((format!("{} #{}", state_word(rumour.state), rumour.incarnation), 22)),
    };
    Arrow { hop, tone, label: label.map(|(text, share)| Label { text, tone, share }) }
}

/// Returns how far a message has got, in per cent of its wire.
fn progress(focus: Focus, ring: &Ring, hop: &Hop) -> i32 {
    let record = &hop.record;
    let elapsed = (focus.at - record.sent).0 * 100 / (record.due - record.sent).0.max(1);
    let obstacle = match observer_of(hop, focus.subject) {
        Some(observer) if observer == hop.from => ring.handle_share(observer),
        Some(observer) => 100 - ring.handle_share(observer),
        None => 50,
    };
    let is_waiting = record.was_held && hop.arrival().is_none_or(|arrival| arrival > focus.at);
    let is_stopped =
        matches!(record.status, DeliveryStatus::Partitioned | DeliveryStatus::Lost | DeliveryStatus::Dropped);
    let limit = if is_waiting || is_stopped { obstacle - 6 } else { 100 };
    (elapsed.min(100) as i32).min(limit)
}

fn line(focus: Focus, ring: &Ring, Arrow { hop, tone, .. }: &Arrow) -> Html {
    let wire = ring.wire(hop.from, hop.to, LANE_OFFSET);
    let tip = along(wire, progress(focus, ring, hop));
    if tip == wire[0] {
        return html! { <g /> };
    }

    let shaft = straight(wire[0], tip);
    if hop.is_lost(focus.at) { arrow("dashed", shaft, Tone::Bad) } else { arrow("", shaft, *tone) }
}

fn label(focus: Focus, ring: &Ring, Arrow { hop, label, .. }: &Arrow) -> Option<Html> {
    let Label { text, tone, share } = label.as_ref().filter(|label| progress(focus, ring, hop) >= label.share)?;
    let centre = along(ring.wire(hop.from, hop.to, LANE_OFFSET), *share);
    Some(chip(centre, [6 * text.len() as i32 + 11, 17], *tone, SMALL, text))
}

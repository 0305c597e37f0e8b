//! Labels, definitions and captions of the logical clocks lab.

use faultline_model::topics::logical_time::{Awaited, BroadcastRun, DeliveryOrder, EventKind, Relation, Timestamp};
use faultline_platform::format::join_words;

use super::settings::{ClocksView, Stamp};
use super::view_model::DiagramScene;

pub const CONTROLS: &str = "The diagram as text, and the definition";
pub const DEFINITIONS: &str = "Definitions";
pub const EVENTS: &str = "Events and their timestamps";
pub const VIEW_LABEL: &str = "View";
pub const STAMP_LABEL: &str = "Timestamps";
pub const ORDER_LABEL: &str = "Delivery order";
pub const DIAGRAM_LABEL: &str = "Diagram";
pub const BROADCASTS_LABEL: &str = "Broadcast diagram";

/// A term, its meaning and its source.
pub type Definition = [&'static str; 3];

/// Those of the four kinds of timestamp, of a cut, and of the four delivery orders.
pub const ALL_DEFINITIONS: [Definition; 9] = [
    [
        "Happens-before",
        "a → b if a comes earlier on the same process, or a sends the message that b receives, or a chain of such steps \
         leads from a to b. If neither a → b nor b → a, they are concurrent.",
        "Lamport 1978",
    ],
    [
        "Wall clocks",
        "Each process reads its own clock, which is off by its skew. If the receiver’s clock lags the sender’s by more \
         than the delay, a message appears to arrive before it was sent.",
        "Lamport 1978",
    ],
    [
        "Lamport clocks",
        "Add 1 at every event. On a receive, first take the maximum of your counter and the message’s. If a → b, then \
         L(a) < L(b); the converse does not hold.",
        "Lamport 1978",
    ],
    [
        "Vector clocks",
        "Add 1 to your own entry at every event. On a receive, first take the entry-wise maximum of your vector and the \
         message’s. a → b exactly if V(a) ≤ V(b) in every entry and the two differ.",
        "Fidge 1988; Mattern 1989",
    ],
    [
        "Consistent cuts",
        "A cut takes a prefix of every process’s events. It is consistent if every message that is received inside the \
         cut was also sent inside it.",
        "Chandy and Lamport 1985; Mattern 1989",
    ],
    [
        "Unordered broadcast",
        "Every message is delivered to the application as soon as it arrives.",
        "Hadzilacos and Toueg 1994",
    ],
    [
        "FIFO broadcast",
        "The messages of one sender are delivered in the order in which it sent them. Those of different senders may \
         interleave in any way.",
        "Hadzilacos and Toueg 1994",
    ],
    [
        "Causal broadcast",
        "A message is delivered only after every message that its sender had sent or delivered before. This implies FIFO \
         order. Concurrent messages may still be delivered in different orders.",
        "Birman and Joseph 1987",
    ],
    [
        "Total order broadcast",
        "Every process delivers all messages in the same order. Here the first process numbers them and keeps each \
         sender’s order, which makes the order causal too. Even the sender waits for the number.",
        "Hadzilacos and Toueg 1994",
    ],
];

pub fn view_name(view: ClocksView) -> &'static str {
    ["Causality", "Cut", "Broadcast"][view as usize]
}

pub fn stamp_name(stamp: Stamp) -> &'static str {
    ["None", "Wall clock", "Lamport", "Vector"][stamp as usize]
}

pub fn order_name(order: DeliveryOrder) -> &'static str {
    ["None", "FIFO", "Causal", "Total"][order as usize]
}

pub fn vector(entries: &[u32]) -> String {
    format!("[{}]", entries.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
}

pub fn timestamp(stamp: &Timestamp, kind: Stamp) -> String {
    match kind {
        Stamp::None => String::new(),
        Stamp::Wall => format!("{} ms", stamp.wall_ms),
        Stamp::Lamport => stamp.lamport.to_string(),
        Stamp::Vector => vector(&stamp.vector),
    }
}

/// Returns what an event does, such as "sends m1".
pub fn action(scene: &DiagramScene, event: usize) -> String {
    let verb = match scene.diagram.events()[event].kind {
        EventKind::Local => return "local event".to_owned(),
        EventKind::Send => "sends",
        EventKind::Receive => "receives",
        EventKind::Broadcast => "broadcasts",
    };
    format!("{verb} {}", scene.message(event))
}

/// Returns what a process delivers, such as "C delivers m1, m2".
pub fn deliveries(scene: &DiagramScene, run: &BroadcastRun, process: usize) -> String {
    let messages: Vec<&str> = run.deliveries[process].iter().map(|it| scene.message(it.message)).collect();
    format!(
        "{} delivers {}",
        scene.process_name(process),
        if messages.is_empty() { "nothing".to_owned() } else { messages.join(", ") }
    )
}

/// Returns the three orders, each with whether the run satisfies it.
pub fn orders_kept(run: &BroadcastRun) -> [(&'static str, bool); 3] {
    [("FIFO", run.against_fifo), ("Causal", run.against_causal), ("Total", run.against_total)]
        .map(|(name, against)| (name, against.is_none()))
}

/// The sentence below the picture.
#[derive(Default)]
pub struct Caption {
    /// Empty if there is none.
    pub verdict: &'static str,
    pub is_violation: bool,
    pub reason: String,
}

fn plain(reason: impl Into<String>) -> Caption {
    Caption { reason: reason.into(), ..Caption::default() }
}

fn violation(verdict: &'static str, reason: String) -> Caption {
    Caption { verdict, is_violation: true, reason }
}

pub fn caption(scene: &DiagramScene) -> Caption {
    if !scene.shows_results {
        return Caption::default();
    }

    match (&scene.run, scene.config.view) {
        (Some(run), _) => broadcast_caption(scene, run),
        (None, ClocksView::Cut) => cut_caption(scene),
        (None, _) => causality_caption(scene),
    }
}

fn broadcast_caption(scene: &DiagramScene, run: &BroadcastRun) -> Caption {
    if scene.diagram.events().is_empty() {
        return plain("Press a line to broadcast from it.");
    }

    order_violation(scene, run)
        .unwrap_or_else(|| plain(format!("{} {}", longest_hold(scene, run), total_order_sentence(scene, run))))
}

/// Describes a violation of FIFO order, or else one of causal order.
fn order_violation(scene: &DiagramScene, run: &BroadcastRun) -> Option<Caption> {
    let inversion = run.against_fifo.or(run.against_causal)?;
    let early = scene.message(inversion.early);
    let late = scene.message(inversion.late);
    let who = scene.process_name(inversion.process);
    let sender = scene.process_name(scene.diagram.events()[inversion.early].process);

    let delivery = format!("{who} delivers {early} before {late}, although {sender}");
    Some(match run.against_fifo {
        Some(_) => violation("Not in FIFO order.", format!("{delivery} sent {late} first.")),
        None => violation("Not in causal order.", format!("{delivery} knew of {late} when it sent {early}.")),
    })
}

/// Says which message is held back for longest, and why. Of several, it takes the first.
fn longest_hold(scene: &DiagramScene, run: &BroadcastRun) -> String {
    let all = run.deliveries.iter().enumerate().flat_map(|(process, row)| row.iter().map(move |it| (process, it)));
    let held = all.filter_map(|(process, it)| Some((process, it, it.awaited?)));
    let Some((process, delivery, awaited)) = held.rev().max_by_key(|(_, it, _)| it.delivered - it.arrived) else {
        return "Every message is delivered as soon as it arrives.".to_owned();
    };

    let until = match awaited {
        Awaited::Message(message) => format!("has delivered {}", scene.message(message)),
        Awaited::SequenceNumber => "learns the sequence number".to_owned(),
    };
    format!("{} holds {} back until it {until}.", scene.process_name(process), scene.message(delivery.message))
}

fn total_order_sentence(scene: &DiagramScene, run: &BroadcastRun) -> String {
    let first = scene.process_name(0);
    match run.against_total {
        Some(inversion) => {
            let other = scene.process_name(inversion.process);
            let late = scene.message(inversion.late);
            let early = scene.message(inversion.early);
            format!("{first} and {other} deliver {late} and {early} in opposite orders.")
        }
        None if scene.config.order == DeliveryOrder::Total => {
            format!("All processes deliver in the order set by the sequencer, {first}.")
        }
        None => "All processes deliver in the same order.".to_owned(),
    }
}

/// Says whether the cut is consistent and why, or why the Chandy–Lamport algorithm finds none.
fn cut_caption(scene: &DiagramScene) -> Caption {
    let diagram = scene.diagram;
    if let Some(overtaking) = scene.overtaking {
        let [fast, slow] = [overtaking.fast, overtaking.slow].map(|event| scene.message(event));
        return plain(format!("The Chandy–Lamport algorithm needs FIFO channels, but {fast} overtakes {slow}."));
    }

    let orphan = diagram.arrows().into_iter().find(|[_, receive]| scene.crossings.orphans.contains(receive));
    if let Some([send, receive]) = orphan {
        let message = scene.message(send);
        let reason = format!(
            "{message} is received inside the cut ({}) but sent outside it ({}): an effect without its cause.",
            diagram.name(receive),
            diagram.name(send)
        );
        return violation("Inconsistent.", reason);
    }

    let why = if scene.markers.is_empty() {
        "Every message received inside the cut was also sent inside it.".to_owned()
    } else {
        format!(
            "{} starts the snapshot. The others record their state when their first marker (dotted) arrives.",
            scene.process_name(0)
        )
    };
    let in_transit: Vec<String> =
        scene.crossings.in_transit.iter().map(|event| scene.message(*event).to_owned()).collect();
    let reason = match &in_transit[..] {
        [] => format!("{why} No message is in transit."),
        [only] => format!("{why} {only} is in transit, and belongs to the snapshot too."),
        _ => format!("{why} {} are in transit, and belong to the snapshot too.", join_words(&in_transit, "and")),
    };
    Caption { verdict: "Consistent.", is_violation: false, reason }
}

/// Returns whether there are messages, and no receiver's clock leads its sender's by more than the delay.
fn has_small_skews(scene: &DiagramScene) -> bool {
    let diagram = scene.diagram;
    let arrows = scene.diagram.arrows();
    let skew = |event: usize| diagram.processes()[diagram.events()[event].process].skew_ms;
    let time = |event: usize| scene.stamps[event].wall_ms - skew(event);
    !arrows.is_empty() && arrows.iter().all(|&[send, receive]| skew(receive) - skew(send) <= time(receive) - time(send))
}

fn causality_caption(scene: &DiagramScene) -> Caption {
    if let Some([send, receive]) = scene.diagram.arrows().into_iter().find(|arrow| scene.is_backwards(*arrow)) {
        let message = scene.message(send);
        let [sent, received] = [send, receive].map(|event| scene.stamps[event].wall_ms);
        let reason = format!(
            "{message} is sent at {sent} ms and received at {received} ms. If these were writes, last write wins would keep the older one."
        );
        return violation("The timestamps contradict causality.", reason);
    }

    match scene.centre() {
        Some(centre) => concurrency_caption(scene, centre),
        None if scene.stamp == Stamp::Wall => wall_clock_caption(scene),
        None => plain("Select an event to shade its causal past and future."),
    }
}

/// Describes wall clocks by which no message arrives before it was sent.
fn wall_clock_caption(scene: &DiagramScene) -> Caption {
    let is_tie = |&[send, receive]: &[usize; 2]| scene.stamps[send].wall_ms == scene.stamps[receive].wall_ms;
    if let Some([send, _]) = scene.diagram.arrows().into_iter().find(is_tie) {
        let message = scene.message(send);
        return plain(format!(
            "{message} is sent and received at the same timestamp, so these clocks cannot tell cause from effect."
        ));
    }

    plain(if has_small_skews(scene) {
        "No message appears to arrive before it was sent, but only because the skews differ by at most the delay."
    } else {
        "No message appears to arrive before it was sent."
    })
}

/// Lists the events that are concurrent with `centre`, and says how the timestamps bear on that.
fn concurrency_caption(scene: &DiagramScene, centre: usize) -> Caption {
    let others = scene.related(Relation::Concurrent);
    let name = scene.diagram.name(centre);
    let Some(&first) = others.first() else {
        return plain(format!("Nothing is concurrent with {name}: every other event is in its past or its future."));
    };

    let own = &scene.stamps[centre];
    let why = match scene.stamp {
        Stamp::Lamport => compare_lamport(scene, own.lamport, &others),
        Stamp::Vector => compare_vectors(scene, own, first),
        Stamp::None | Stamp::Wall => "No chain of messages leads from one to the other.".to_owned(),
    };
    let others: Vec<String> = others.iter().map(|other| scene.diagram.name(*other)).collect();
    plain(format!("{name} is concurrent with {}. {why}", join_words(&others, "and")))
}

/// Compares a Lamport timestamp with that of one of the concurrent `others`, which must not be empty.
fn compare_lamport(scene: &DiagramScene, ours: u32, others: &[usize]) -> String {
    let stamps = &scene.stamps;
    let smaller = others.iter().copied().find(|other| stamps[*other].lamport < ours);
    let largest = others.iter().copied().max_by_key(|other| stamps[*other].lamport);
    let other = smaller.or(largest).unwrap_or(others[0]);

    let name = scene.diagram.name(other);
    let theirs = stamps[other].lamport;
    format!("Its timestamp is {ours} and {name}’s is {theirs}, yet neither could have influenced the other.")
}

fn compare_vectors(scene: &DiagramScene, own: &Timestamp, other: usize) -> String {
    let other_stamp = &scene.stamps[other];
    let ahead = scene.process_name(own.entry_ahead_of(other_stamp).unwrap_or_default());
    let behind = scene.process_name(other_stamp.entry_ahead_of(own).unwrap_or_default());

    let name = scene.diagram.name(other);
    let ours = vector(&own.vector);
    let theirs = vector(&other_stamp.vector);
    format!("Its {ours} is ahead of {name}’s {theirs} in {ahead}’s entry and behind in {behind}’s.")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::query::encode_query;

    use super::*;
    use crate::settings::ClocksConfig;

    #[test]
    fn skews_are_given_as_the_reason_only_if_they_are_within_the_delays() {
        for (diagram, is_small) in [
            ("A(-10): send(m)@1;B: recv(m)@5", true),
            ("A(50): send(m)@1;B(50): recv(m)@2", true),
            ("A(-40): send(m)@1;B: recv(m)@2", false),
            ("A(-40): local@1;B:", false),
        ] {
            let config = ClocksConfig::from_query(&encode_query(&format!("stamp=wall&d={diagram}"))).0;
            let reason = caption(&DiagramScene::new(&config, true)).reason;
            assert!(
                reason.starts_with("No message") && reason.contains("skews differ") == is_small,
                "{diagram}: {reason}"
            );
        }
    }

    #[test]
    fn equal_timestamps_of_a_send_and_its_receive_are_pointed_out() {
        let config = ClocksConfig::from_query(&encode_query("stamp=wall&d=A: send(m)@1;B(-20): recv(m)@3")).0;
        assert!(caption(&DiagramScene::new(&config, true)).reason.contains("at the same timestamp"));
    }

    #[test]
    fn captions_name_a_timestamp_that_differs_and_the_sequencer() {
        for (query, expected) in [
            ("stamp=lamport&pick=b1&d=A: local@1 local@2;B: local@5", "Its timestamp is 1 and a2’s is 2"),
            ("view=broadcast&order=total", "set by the sequencer, A."),
        ] {
            let config = ClocksConfig::from_query(&encode_query(query)).0;
            let reason = caption(&DiagramScene::new(&config, true)).reason;
            assert!(reason.contains(expected), "{query}: {reason}");
        }
    }
}

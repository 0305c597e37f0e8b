//! The W and R badges, and the labels for an overlap and a coordinator.

use faultline_model::tick::Tick;

use super::Round;
use crate::viz::cluster::labels::{Anchor, Label, Term, Tone};
use crate::viz::cluster::view_model::{Quorums, TimeSeries};
use crate::viz::time_order::sort_by_time;

const OVERLAP: Term = Term { text: "quorum overlap", id: "quorum-overlap", tone: Tone::Highlight };
const COORDINATOR: Term = Term { text: "coordinator", id: "coordinator", tone: Tone::Plain };

/// Returns the servers in the latest write and read quorum, and the labels.
///
/// An overlap is labelled where it saved a read from an older reply. The badges and that label go when the next write
/// starts. A server is labelled as the coordinator while it has the latest request that is still open.
pub fn marks(rounds: &[Round]) -> (TimeSeries<Quorums>, TimeSeries<Vec<Label>>) {
    let mut events: Vec<(Tick, &Round, bool)> = Vec::new();
    for round in rounds {
        events.push((round.operation.invoked, round, false));
        events.extend(round.operation.returned.map(|returned| (returned, round, true)));
    }
    sort_by_time(&mut events, |(at, ..)| *at);
    let (mut marks, mut labels) = (TimeSeries::default(), TimeSeries::default());
    let (mut current, mut written_key, mut overlap) = (Quorums::default(), None, None);
    let mut open: Vec<&Round> = Vec::new();
    for (at, round, is_end) in events {
        let quorum = if is_end && round.operation.outcome.is_done() { round.servers() } else { Vec::new() };
        if !round.is_read() {
            (current, written_key, overlap) =
                (Quorums { write: quorum, read: Vec::new() }, Some(round.operation.key), None);
        } else if is_end {
            // Quorums of different keys need not overlap.
            current.write.retain(|_| written_key == Some(round.operation.key));
            let shared = round.replies.iter().find(|reply| current.write.contains(&reply.server));
            (current.read, overlap) = (quorum, round.outvoted().and(shared).map(|reply| reply.server));
        }
        open.retain(|other| other.operation.id != round.operation.id);
        open.extend((!is_end).then_some(round));
        let coordinator = open.last().and_then(|round| round.coordinator).filter(|server| overlap != Some(*server));
        let label = |(term, server): (&'static Term, Option<u8>)| Some(Label { term, anchor: Anchor::Server(server?) });
        labels.push(at, [(&OVERLAP, overlap), (&COORDINATOR, coordinator)].into_iter().filter_map(label).collect());
        marks.push(at, current.clone());
    }
    (marks, labels)
}

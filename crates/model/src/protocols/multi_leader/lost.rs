//! Finds the writes lost to last-write-wins, from the notes in a trace.
//!
//! A write is lost when its own leader drops it for one with a later timestamp, and no write that had seen it has been
//! accepted by then. This can report more than [`acked_write_lost`](crate::analysis::checks::acked_write_lost), which looks only
//! at the final state and, without provenance, treats the earlier of two consecutive writes as replaced even if they
//! were causally concurrent.

use super::{MultiLeader, Note};
use crate::sim::trace::{EventKind, Trace};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// A write lost to last-write-wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    /// Time at which its leader dropped it.
    pub at: Tick,
    pub lost: OpId,
    /// The write that won.
    pub winner: OpId,
}

/// Returns the lost writes in time order.
pub fn losses(trace: &Trace<MultiLeader>) -> Vec<Loss> {
    let mut losses = Vec::new();
    for event in &trace.events {
        let EventKind::Noted { replica, note } = event.kind else { continue };
        let Note::Drops { key, kept, dropped } = &trace.notes[note as usize] else { continue };
        let is_superseded = trace.notes[..note as usize].iter().any(|note| match note {
            Note::Accepts { key: other, version, .. } => other == key && version.replaces(dropped),
            _ => false,
        });
        if replica == dropped.dot.replica && !is_superseded {
            losses.push(Loss { at: event.at, lost: dropped.op, winner: kept.op });
        }
    }
    losses
}

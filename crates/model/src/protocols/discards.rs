//! The writes that last write wins has discarded, which a replica records so that a run can be explained.
//!
//! A trace shows only some of them, and without their timestamps. They are kept out of it, because a new event would
//! change the fingerprint of every link.

use std::fmt;

use super::versions::Version;
use crate::protocols::version::Stamp;
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// A replica's decision to keep one write and discard another, although the first had not seen the second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Discard {
    pub replica: u8,
    /// The true time, not that of the replica's clock.
    pub at: Tick,
    pub kept: OpId,
    pub kept_stamp: Stamp,
    pub dropped: OpId,
    pub dropped_stamp: Stamp,
    /// Whether the replica had stored the dropped write. Otherwise it dropped it on arrival.
    pub was_stored: bool,
    /// Whether neither had seen the other. Otherwise the dropped write had seen the kept one.
    pub is_concurrent: bool,
}

/// A replica's discards, in time order. It survives crashes.
#[derive(Clone, Default)]
pub(crate) struct DiscardLog(Vec<Discard>);

/// The versions of a key around one merge.
pub(crate) struct Merge<'a> {
    pub before: &'a [Version],
    pub arrived: &'a [Version],
    pub after: &'a [Version],
}

impl DiscardLog {
    pub fn as_slice(&self) -> &[Discard] {
        &self.0
    }

    /// Records what a merge under last write wins has discarded.
    pub fn record(&mut self, replica: u8, at: Tick, Merge { before, arrived, after }: Merge) {
        let [survivor] = after else { return };
        let versions = || before.iter().chain(arrived);
        // The survivor may have inherited the loser's past, so its original is needed.
        let Some(kept) = versions().find(|version| version.dot == survivor.dot) else { return };

        for (nth, dropped) in versions().enumerate() {
            if kept.is_later_than(dropped) && !kept.replaces(dropped) {
                self.0.push(Discard {
                    replica,
                    at,
                    kept: kept.op,
                    kept_stamp: kept.stamp,
                    dropped: dropped.op,
                    dropped_stamp: dropped.stamp,
                    was_stored: nth < before.len(),
                    is_concurrent: !dropped.replaces(kept),
                });
            }
        }
    }
}

/// Prints no content, because a search tells states apart by their `Debug` output, and the log changes no behaviour.
impl fmt::Debug for DiscardLog {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("DiscardLog")
    }
}

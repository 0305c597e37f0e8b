//! Whether a run breaks a promise, by the check that all labs use.

use crate::checks::{
    Past, Property, Verdict, acked_write_lost, availability, consistent_prefix, converged, linearizable,
    monotonic_reads, one_leader, read_your_writes, stale_read,
};
use crate::history::Operation;
use crate::protocol::Protocol;
use crate::trace::Trace;
use crate::world::Run;

/// Whether the promise stays broken, whatever comes later. Others are judged at the end, when all is mended.
pub fn is_early(property: Property) -> bool {
    !matches!(property, Property::NoAckedWriteLost | Property::Converged | Property::Available)
}

/// Whether a promise that [`is_early`] is broken so far.
pub fn is_broken<P: Protocol>(property: Property, trace: &Trace<P>) -> bool {
    match property {
        Property::OneLeader => one_leader::judge(trace).is_violated(),
        _ => is_seen_broken(property, &trace.operations),
    }
}

/// Whether what clients have seen so far breaks the promise.
pub fn is_seen_broken(property: Property, operations: &[Operation]) -> bool {
    let past = || Past::of(operations);
    let verdict = match property {
        Property::NoStaleRead => stale_read::judge(&past()),
        Property::ReadYourWrites => read_your_writes::judge(&past()),
        Property::MonotonicReads => monotonic_reads::judge(&past()),
        Property::Linearizable => linearizable::judge(&past()),
        Property::ConsistentPrefix => consistent_prefix::judge(&past()),
        Property::OneLeader | Property::NoAckedWriteLost | Property::Converged | Property::Available => return false,
    };
    verdict.is_violated()
}

/// Whether the promise is broken in a run that is over.
pub fn is_violated<P: Protocol>(property: Property, protocol: &P, run: &Run<P>, n_homes: u8) -> bool {
    let verdict: Verdict = match property {
        Property::NoAckedWriteLost => {
            let (origins, held, awaited) = (run.origins(protocol), run.held(protocol), protocol.awaited(&run.replicas));
            let past = Past::of(&run.trace.operations);
            acked_write_lost::judge_awaiting(&past, &origins, &held, &awaited, run.trace.end)
        }
        Property::Converged => {
            let held = run.held(protocol);
            converged::judge(&held[..held.len().min(n_homes.into())], run.trace.end)
        }
        Property::Available => availability::judge(&run.trace),
        _ => return is_broken(property, &run.trace),
    };
    verdict.is_violated()
}

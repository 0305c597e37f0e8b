//! Applies the labs' ordinary checks to a candidate run.

use crate::checks::{
    Past, Property, Verdict, acked_write_lost, availability, consistent_prefix, converged, linearizable,
    monotonic_reads, one_leader, read_your_writes, stale_read,
};
use crate::history::Operation;
use crate::protocol::Protocol;
use crate::trace::Trace;
use crate::world::Run;

/// Returns whether a violation is permanent, so that it can be detected on a prefix of a run. The other properties are
/// checked at the end, after the network has healed.
pub fn is_early(property: Property) -> bool {
    !matches!(property, Property::NoAckedWriteLost | Property::Converged | Property::Available)
}

/// Returns whether the trace so far violates a property that [`is_prefix_checkable`].
pub fn is_broken<P: Protocol>(property: Property, trace: &Trace<P>) -> bool {
    match property {
        Property::OneLeader => one_leader::judge(trace).is_violated(),
        _ => is_seen_broken(property, &trace.operations),
    }
}

/// Returns whether the client history so far violates the property.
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

/// Returns whether a finished run violates the property.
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

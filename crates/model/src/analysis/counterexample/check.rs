//! Applies the labs' ordinary checks to a candidate run.

use crate::analysis::checks::{
    Property, Verdict, WriteOrder, acked_write_lost, availability, consistent_prefix, converged, linearizable,
    monotonic_reads, one_leader, read_your_writes, stale_read,
};
use crate::sim::history::Operation;
use crate::sim::protocol::Protocol;
use crate::sim::trace::Trace;
use crate::sim::world::Run;

/// Returns whether a violation is permanent, so that it can be detected on a prefix of a run. The other properties are
/// checked at the end, after the network has healed.
pub(crate) fn is_prefix_checkable(property: Property) -> bool {
    !matches!(property, Property::NoAckedWriteLost | Property::Converged | Property::Available)
}

/// Returns whether the trace so far violates a property that [`is_prefix_checkable`].
pub(crate) fn is_violated_so_far<P: Protocol>(property: Property, trace: &Trace<P>) -> bool {
    match property {
        Property::OneLeader => one_leader::check(trace).is_violated(),
        _ => is_violated_by_history(property, &trace.operations),
    }
}

/// Returns whether the client history so far violates the property.
pub(crate) fn is_violated_by_history(property: Property, operations: &[Operation]) -> bool {
    let write_order = || WriteOrder::new(operations);
    let verdict = match property {
        Property::NoStaleRead => stale_read::check(&write_order()),
        Property::ReadYourWrites => read_your_writes::check(&write_order()),
        Property::MonotonicReads => monotonic_reads::check(&write_order()),
        Property::Linearizable => linearizable::check(&write_order()),
        Property::ConsistentPrefix => consistent_prefix::check(&write_order()),
        Property::OneLeader | Property::NoAckedWriteLost | Property::Converged | Property::Available => return false,
    };
    verdict.is_violated()
}

/// Returns whether a finished run violates the property.
pub fn is_violated<P: Protocol>(property: Property, protocol: &P, run: &Run<P>, n_homes: u8) -> bool {
    let verdict: Verdict = match property {
        Property::NoAckedWriteLost => {
            let origins = run.origins(protocol);
            let stored = run.stored_values(protocol);
            let awaited = protocol.awaited(&run.replicas);
            let write_order = WriteOrder::new(&run.trace.operations);
            acked_write_lost::check_with_awaited(&write_order, &origins, &stored, &awaited, run.trace.end)
        }
        Property::Converged => {
            let stored = run.stored_values(protocol);
            converged::check(&stored[..stored.len().min(n_homes.into())], run.trace.end)
        }
        Property::Available => availability::check(&run.trace),
        _ => return is_violated_so_far(property, &run.trace),
    };
    verdict.is_violated()
}

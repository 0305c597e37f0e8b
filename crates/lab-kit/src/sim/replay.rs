//! Helpers for the labs that replay a finite run, to draw what its trace does not record.

use faultline_model::sim::history::Operation;
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;

/// Returns the times at which a server may have changed: the start, and each time with an event.
pub fn change_times(recording: &dyn Recording) -> impl Iterator<Item = Tick> {
    let simultaneous = recording.events().chunk_by(|one, other| one.at == other.at);
    std::iter::once(Tick::ZERO).chain(simultaneous.map(|events| events[0].at))
}

/// Returns whether a stored value needs its key beside it.
pub fn has_several_keys(operations: &[Operation]) -> bool {
    operations.iter().any(|operation| operation.key != operations[0].key)
}

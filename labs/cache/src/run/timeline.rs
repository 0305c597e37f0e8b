//! Playback of the lab's runs: a cold start second by second, or the slots operation by operation.

use std::rc::Rc;

use faultline_model::topics::caching::cold_start::END_S;
use faultline_model::units::tick::Tick;
use faultline_platform::format;
use faultline_viz::playback::Timeline;
use faultline_viz::playback::event_list::index_from_events;
use faultline_viz::playback::trace_index::TraceIndex;

use crate::settings::END;

/// Time from one operation to the next, in which the database can work off a stampede. Links and content rely on it.
pub const INTERVAL: Tick = Tick::from_secs(2);
/// Playback speed of the operations, in simulated microseconds per second.
const SPEED: u64 = 1_200_000;

/// Builds the playback index, which is the same for every cold start. The visualisation reads its data from the run.
pub fn trace_index() -> Rc<TraceIndex> {
    let seconds = (1..=END_S).map(|second| Tick::from_secs(u64::from(second)));
    index_from_events(seconds.map(|at| (at, format::whole_seconds(at))).collect(), String::new(), END)
}

/// Returns the time at which the operation with this index starts, and the one before it ends.
pub fn start_of(index: usize) -> Tick {
    Tick(index as u64 * INTERVAL.0)
}

/// The timeline of this many operations. Its pace does not depend on their number.
pub struct Operations(pub usize);

impl Timeline for Operations {
    fn end(&self) -> Tick {
        start_of(self.0)
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        (1..=self.0).map(start_of).find(|stop| *stop > at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        (1..=self.0).map(start_of).rfind(|stop| *stop < at)
    }

    fn speed(&self) -> u64 {
        SPEED
    }
}

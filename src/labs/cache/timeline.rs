//! Playback index for the cold start, with one event per second.

use std::rc::Rc;

use faultline_model::caching::cold_start::END_S;
use faultline_model::tick::Tick;

use super::settings::END;
use crate::ui::format;
use crate::viz::playback::event_list::index_from_events;
use crate::viz::playback::trace_index::TraceIndex;

/// Builds the playback index, which is the same for every cold start. The visualisation reads its data from the run.
pub fn trace_index() -> Rc<TraceIndex> {
    let seconds = (1..=END_S).map(|second| Tick(u64::from(second) * Tick::SECOND.0));
    index_from_events(seconds.map(|at| (at, format::whole_seconds(at))).collect(), String::new(), END)
}

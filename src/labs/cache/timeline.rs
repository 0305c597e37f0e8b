//! Playback index for the cold start, with one event per second.

use std::rc::Rc;

use faultline_model::caching::cold_start::END_S;
use faultline_model::history::Operation;
use faultline_model::ids::MessageId;
use faultline_model::scenario::Step;
use faultline_model::tick::Tick;
use faultline_model::trace::{Event, EventKind, MessageRecord, Recording};

use super::settings::END;
use crate::ui::format;
use crate::viz::playback::trace_index::TraceIndex;

/// A recording with one empty event per second. The visualisation reads its data from the run instead.
struct Seconds(Vec<Event>);

/// Builds the playback index, which is the same for every cold start.
pub fn trace_index() -> Rc<TraceIndex> {
    let second =
        |at: u32| Event { at: Tick(u64::from(at) * Tick::SECOND.0), what: EventKind::Noted { replica: 0, note: at } };
    TraceIndex::new(Rc::new(Seconds((1..=END_S).map(second).collect())))
}

impl Recording for Seconds {
    fn events(&self) -> &[Event] {
        &self.0
    }

    fn journeys(&self) -> &[MessageRecord] {
        &[]
    }

    fn operations(&self) -> &[Operation] {
        &[]
    }

    fn steps(&self) -> &[Step] {
        &[]
    }

    fn n_replicas(&self) -> u8 {
        0
    }

    fn n_clients(&self) -> u8 {
        0
    }

    fn end(&self) -> Tick {
        END
    }

    fn is_cut_short(&self) -> bool {
        false
    }

    fn label(&self, _: MessageId) -> String {
        String::new()
    }

    fn sentence(&self, event: &Event) -> String {
        format::whole_seconds(event.at)
    }

    fn fingerprint(&self) -> String {
        String::new()
    }
}

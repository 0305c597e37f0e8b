//! Adapts a plain list of timed sentences to a [`Recording`], so that labs without a cluster can use the playback
//! controls.

use std::rc::Rc;

use faultline_model::sim::history::Operation;
use faultline_model::sim::scenario::Step;
use faultline_model::sim::trace::{Event, EventKind, MessageRecord, Recording};
use faultline_model::units::ids::MessageId;
use faultline_model::units::tick::Tick;

use super::trace_index::TraceIndex;

struct EventList {
    events: Vec<Event>,
    sentences: Vec<String>,
    fingerprint: String,
    end: Tick,
}

/// Builds a trace index with a playhead stop at each time. `stops` must be sorted, and those with an empty sentence get
/// no log line.
pub fn index_from_events(stops: Vec<(Tick, String)>, fingerprint: String, end: Tick) -> Rc<TraceIndex> {
    let noted = |note: usize| EventKind::Noted { replica: 0, note: note as u32 };
    let events = stops.iter().enumerate().map(|(at, stop)| Event { at: stop.0, kind: noted(at) }).collect();
    let sentences = stops.into_iter().map(|(_, sentence)| sentence).collect();
    TraceIndex::new(Rc::new(EventList { events, sentences, fingerprint, end }))
}

impl Recording for EventList {
    fn events(&self) -> &[Event] {
        &self.events
    }

    fn messages(&self) -> &[MessageRecord] {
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
        self.end
    }

    fn is_cut_short(&self) -> bool {
        false
    }

    fn label(&self, _: MessageId) -> String {
        String::new()
    }

    fn sentence(&self, event: &Event) -> String {
        let EventKind::Noted { note, .. } = event.kind else { return String::new() };
        self.sentences.get(note as usize).cloned().unwrap_or_default()
    }

    fn fingerprint(&self) -> String {
        self.fingerprint.clone()
    }

    fn is_logged(&self, event: &Event) -> bool {
        !self.sentence(event).is_empty()
    }
}

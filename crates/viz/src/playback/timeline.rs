//! The [`Timeline`] trait: what the playback clock needs to know about a run.

use std::rc::Rc;

use faultline_model::units::tick::Tick;

use super::speed::default_speed;
use super::trace_index::TraceIndex;

/// The extent of a run and the times at which something happens in it.
pub trait Timeline {
    fn end(&self) -> Tick;

    /// Returns the first event time after `at`.
    fn stop_after(&self, at: Tick) -> Option<Tick>;

    /// Returns the last event time before `at`.
    fn stop_before(&self, at: Tick) -> Option<Tick>;

    /// Returns the normal playback speed, in simulated microseconds per second.
    fn speed(&self) -> u64 {
        default_speed(self.end())
    }

    /// Returns the time that playback reaches from `at` in `span`. A run with a pace of its own stretches some parts.
    fn after(&self, at: Tick, span: Tick) -> Tick {
        at + span
    }

    /// Returns the next time after `at` at which playback comes to rest, in a run that is played in acts.
    fn rest_after(&self, _at: Tick) -> Option<Tick> {
        None
    }

    /// Returns whether the run goes on for as long as the user watches it.
    fn is_open_ended(&self) -> bool {
        false
    }
}

/// Several finite runs that share a playhead.
impl Timeline for Vec<Rc<TraceIndex>> {
    fn end(&self) -> Tick {
        self.iter().map(|index| index.end()).max().unwrap_or_default()
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.iter().filter_map(|index| index.stop_after(at)).min()
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.iter().filter_map(|index| index.stop_before(at)).max()
    }
}

/// A run of the given length, without events.
impl Timeline for Tick {
    fn end(&self) -> Tick {
        *self
    }

    fn stop_after(&self, _: Tick) -> Option<Tick> {
        None
    }

    fn stop_before(&self, _: Tick) -> Option<Tick> {
        None
    }
}

/// A run of the given length in which every instant counts as an event, so its owner keeps re-rendering during playback.
pub struct Clip(pub Tick);

impl Timeline for Clip {
    fn end(&self) -> Tick {
        self.0
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        (at < self.0).then(|| at + Tick::from_micros(1))
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        at.0.checked_sub(1).map(Tick)
    }
}

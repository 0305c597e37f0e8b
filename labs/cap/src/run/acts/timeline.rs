//! The pace of the three acts, and where they rest.

use std::rc::Rc;

use faultline_lab_kit::cluster::{Panel, RunViewModel};
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Timeline;

use crate::settings::{Act, Schedule};

/// Simulated microseconds per second while a message travels.
const SPEED: u64 = 12_000;
/// How much faster a wait passes, and the time between two requests.
const WAIT_SPEED_UP: u64 = 3;
const IDLE_SPEED_UP: u64 = 4;
/// The handoff after the heal is the moment to watch.
const HANDOFF_SLOWDOWN: u64 = 4;

pub struct ActTimeline {
    schedule: Schedule,
    /// In time order.
    stops: Vec<Tick>,
    model: Rc<RunViewModel>,
}

impl ActTimeline {
    pub fn new(schedule: Schedule, stops: Vec<Tick>, model: Rc<RunViewModel>) -> ActTimeline {
        ActTimeline { schedule, stops, model }
    }
}

impl Timeline for ActTimeline {
    fn end(&self) -> Tick {
        self.schedule.rest(self.schedule.last_act)
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.stops.iter().copied().find(|stop| *stop > at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.stops.iter().copied().rfind(|stop| *stop < at)
    }

    fn speed(&self) -> u64 {
        SPEED * self.schedule.stretch()
    }

    fn after(&self, at: Tick, span: Tick) -> Tick {
        let Panel { hops, requests, .. } = &self.model.panels[0];
        let is_travelling = hops.between(at, at).any(|(_, hop)| at < hop.due);
        let is_waiting = requests.has_pending_throughout(at, at);

        let paced = match (is_travelling, is_waiting) {
            (true, false) if self.schedule.act_at(at) == Act::Healed => span.0 / HANDOFF_SLOWDOWN,
            (true, _) => span.0,
            (false, true) => span.0 * WAIT_SPEED_UP,
            (false, false) => span.0 * IDLE_SPEED_UP,
        };
        at + Tick(paced)
    }

    fn rest_after(&self, at: Tick) -> Option<Tick> {
        Act::ALL.into_iter().map(|act| self.schedule.rest(act)).find(|rest| *rest > at)
    }
}

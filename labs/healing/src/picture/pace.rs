//! The pace of playback: time hurries while Kubernetes waits, and almost stops while its controller acts.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::playback::trace_index::TraceIndex;
use faultline_viz::playback::{Playhead, Timeline};
use yew::prelude::*;

use crate::run::Run;
use crate::settings::{seconds, whole_seconds};

/// The speed while the controller acts, in simulated microseconds per second.
const ACTING_SPEED: u64 = Tick::SECOND.0;
/// The lowest speed at any other time.
const WAITING_SPEED: u64 = 20 * Tick::SECOND.0;
/// The longest that playback spends on a run's waits, in seconds.
const WAITS_MAX_S: u64 = 20;
/// Animation frames between two redraws of the timers.
const FRAMES_PER_REDRAW: u32 = 6;

pub struct Pace {
    index: Rc<TraceIndex>,
    /// The seconds in which the controller acts, in ascending order.
    acts_s: Vec<u32>,
}

impl Pace {
    pub fn new(run: &Run, index: Rc<TraceIndex>) -> Pace {
        let acts_s = run.moments().filter(|moment| moment.is_acting()).map(|moment| moment.second as u32).collect();
        Pace { index, acts_s }
    }
}

impl Timeline for Pace {
    fn end(&self) -> Tick {
        self.index.end()
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.index.stop_after(at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.index.stop_before(at)
    }

    fn speed(&self) -> u64 {
        WAITING_SPEED.max(self.end().0 / WAITS_MAX_S)
    }

    fn after(&self, at: Tick, span: Tick) -> Tick {
        let second = whole_seconds(at);
        match self.acts_s.iter().find(|act_s| **act_s >= second) {
            Some(&act_s) if act_s == second => at + Tick(span.0 * ACTING_SPEED / self.speed()),
            Some(&act_s) => (at + span).min(seconds(act_s)),
            None => at + span,
        }
    }
}

/// Redraws the page as the seconds pass. Playback itself redraws only at events, but the timers run between them.
#[hook]
pub fn use_running_timers(playhead: &Playhead) {
    let update = use_force_update();
    let drawn_s = whole_seconds(playhead.at);
    let n_frames = Cell::new(0);
    playhead.on_frame(move |at, _| {
        n_frames.set(n_frames.get() + 1);
        if n_frames.get() > FRAMES_PER_REDRAW && whole_seconds(at) != drawn_s {
            update.force_update();
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn playback_neither_skips_nor_hurries_the_second_in_which_the_controller_acts() {
        let run = Run::of("trouble=none&run=4&do=20s delete 5");
        let pace = Pace::new(&run, run.trace_index());
        assert_eq!(pace.after(seconds(18), seconds(10)), seconds(20));
        assert_eq!(pace.after(seconds(20), seconds(10)), Tick(20_500_000));
        assert_eq!(pace.after(seconds(21), seconds(10)), seconds(31));
    }
}

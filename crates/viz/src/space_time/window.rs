//! The interval of a run that a space-time diagram shows.
//!
//! A long scenario shows a window around the playhead, which advances by half its length so that the diagram stays
//! still for a while.

use faultline_model::units::tick::Tick;

use crate::playback::trace_index::TraceIndex;

/// The interval of a run that is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Window {
    pub from: Tick,
    pub to: Tick,
}

/// Number of messages that are still easy to tell apart.
const MESSAGES_EASY: u64 = 40;

impl Window {
    /// Returns the window of the whole run.
    pub fn whole(index: &TraceIndex) -> Window {
        Window { from: Tick::ZERO, to: index.end().max(Tick::from_micros(1)) }
    }

    /// Returns a window around `at` with about `MESSAGES_EASY` messages. Short runs are shown whole.
    pub fn near(index: &TraceIndex, at: Tick) -> Window {
        let records = index.recording().messages();
        let n_messages = records.len() as u64;
        let end = index.end().max(Tick::from_micros(1));
        if n_messages <= MESSAGES_EASY * 3 / 2 {
            return Window::whole(index);
        }
        // Estimate the message rate from the interquartile range of send times, which ignores long idle periods.
        let first = records[records.len() / 4].sent;
        let last = records[records.len() * 3 / 4].sent;
        let busy = (last.0 - first.0).max(1);
        let quarter = (busy * MESSAGES_EASY / (n_messages / 2) / 4).max(250);
        // Except at the ends of the run, the playhead stays in the middle two quarters of the window.
        let nth = (at.0 / quarter / 2 * 2).saturating_sub(1);
        let last_start = end.0.saturating_sub(4 * quarter);
        let from = (nth * quarter).min(last_start);
        Window { from: Tick(from), to: Tick((from + 4 * quarter).min(end.0)) }
    }

    /// Returns the window of this `length` that ends at `at`, or that begins with the run.
    pub fn before(at: Tick, length: Tick) -> Window {
        let to = at.max(length);
        Window { from: to - length, to }
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::trace::DeliveryStatus;

    use super::*;
    use crate::test_trace::{TestTrace, ms, small_run};

    /// Returns a run with one message per millisecond.
    fn long_run(n_messages: u64) -> std::rc::Rc<TraceIndex> {
        let run = (0..n_messages).fold(TestTrace::new(3, 2, ""), |run, at| {
            run.message("r0 > r1", "Store", (at, at + 3), DeliveryStatus::Delivered, Some(at + 3))
        });
        run.index()
    }

    #[test]
    fn a_short_run_is_shown_whole() {
        let index = small_run().index();
        assert_eq!(Window::near(&index, ms(5)), Window::whole(&index));
    }

    #[test]
    fn the_window_contains_the_playhead_and_moves_rarely() {
        let index = long_run(500);
        let windows: Vec<Window> = (0..=index.end().0 / 1_000).map(|at| Window::near(&index, ms(at))).collect();
        for (at, window) in (0..).zip(&windows) {
            assert!(window.from <= ms(at) && ms(at) <= window.to, "{at} ms in {window:?}");
            assert!(window.to.0 - window.from.0 >= 35_000, "{window:?}");
        }
        let n_moves = windows.windows(2).filter(|pair| pair[0] != pair[1]).count();
        assert!(n_moves <= 30, "{n_moves}");
    }

    #[test]
    fn an_idle_period_does_not_widen_the_window() {
        let length = |index: &TraceIndex| {
            let window = Window::near(index, ms(20));
            window.to.0 - window.from.0
        };
        let run = (0..500).fold(TestTrace::new(3, 2, "60000 heal"), |run, at| {
            run.message("r0 > r1", "Store", (at, at + 3), DeliveryStatus::Delivered, Some(at + 3))
        });
        assert_eq!(length(&run.index()), length(&long_run(500)));
    }
}

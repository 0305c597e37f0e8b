//! The live-mode clock. It advances on animation frames while the page is visible, and can rewind to any earlier time.
//!
//! With `prefers-reduced-motion` it never advances by itself; each button press advances it by one second of playback.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::tick::Tick;
use gloo::render::{AnimationFrame, request_animation_frame};
use yew::prelude::*;

use crate::platform::browser;

/// Simulated microseconds per wall-clock millisecond, at 1× speed.
const SIM_US_PER_MS: f64 = 10.0;
/// The selectable speed factors and their labels.
const SPEEDS: [(f64, &str); 5] = [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×")];
/// Cap on the time between two frames, in milliseconds, so that the clock does not jump after the page was hidden.
const FRAME_MS_MAX: f64 = 100.0;
/// Simulated time per button press under reduced motion.
const MANUAL_STEP: Tick = Tick(10_000);
/// The end of a live run: the latest time that a step may have.
const END: Tick = faultline_model::scenario::AT_MAX;

/// An interval of the past that is being replayed, in microseconds.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Rewind {
    at: f64,
    until: f64,
}

/// Clock state that persists across renders.
#[derive(Default)]
struct Inner {
    /// Simulated time in microseconds.
    now: Cell<f64>,
    rewind: Cell<Option<Rewind>>,
    is_playing: Cell<bool>,
    speed: Cell<usize>,
    /// The lab's speed multiplier; 1 for most labs.
    time_scale: Cell<f64>,
    last_ms: Cell<Option<f64>>,
    frame: RefCell<Option<AnimationFrame>>,
    update: RefCell<Option<UseForceUpdateHandle>>,
}

/// The live-mode clock, as of the current render.
#[derive(Clone)]
pub struct LiveClock {
    /// How far the run has advanced.
    pub now: Tick,
    /// The playhead: the time on display, which is before `now` while rewound.
    pub at: Tick,
    pub is_past: bool,
    pub is_playing: bool,
    /// Whether the user prefers reduced motion.
    pub is_reduced_motion: bool,
    inner: Rc<Inner>,
}

/// Starts a clock at `start`, rewound to `past` if given. `time_scale` multiplies its speed.
#[hook]
pub fn use_live_clock(start: Tick, past: Option<Tick>, time_scale: u64) -> LiveClock {
    let inner = use_memo((), |()| {
        let inner = Inner::default();
        inner.now.set(start.0 as f64);
        inner.rewind.set(past.map(|at| Rewind { at: at.0 as f64, until: at.0 as f64 }));
        inner.speed.set(2);
        inner.time_scale.set(time_scale as f64);
        inner
    });
    *inner.update.borrow_mut() = Some(use_force_update());
    {
        let inner = inner.clone();
        use_effect_with((), move |()| {
            inner.is_playing.set(!browser::prefers_reduced_motion());
            schedule_frame(&inner);
            move || *inner.frame.borrow_mut() = None
        });
    }
    LiveClock::from_inner(&inner)
}

/// Runs the animation loop until the clock is dropped.
fn schedule_frame(inner: &Rc<Inner>) {
    let clock = Rc::downgrade(inner);
    let frame = request_animation_frame(move |ms| {
        let Some(inner) = clock.upgrade() else { return };
        let elapsed_ms = inner.last_ms.replace(Some(ms)).map_or(0.0, |last| (ms - last).clamp(0.0, FRAME_MS_MAX));
        if inner.advance(elapsed_ms * SIM_US_PER_MS * inner.time_scale.get() * SPEEDS[inner.speed.get()].0) {
            inner.redraw();
        }
        schedule_frame(&inner);
    });
    *inner.frame.borrow_mut() = Some(frame);
}

impl Inner {
    /// Advances by `us` microseconds. Returns whether the playhead moved.
    fn advance(&self, us: f64) -> bool {
        match self.rewind.get() {
            Some(Rewind { at, until }) if at < until => {
                self.rewind.set(Some(Rewind { at: (at + us).min(until), until }));
                true
            }
            Some(_) => false,
            None if self.is_playing.get() => {
                self.now.set((self.now.get() + us).min(END.0 as f64));
                true
            }
            None => false,
        }
    }

    fn redraw(&self) {
        if let Some(update) = &*self.update.borrow() {
            update.force_update();
        }
    }
}

impl LiveClock {
    fn from_inner(inner: &Rc<Inner>) -> LiveClock {
        let (now, past) = (Tick(inner.now.get() as u64), inner.rewind.get());
        LiveClock {
            now,
            at: past.map_or(now, |past| Tick(past.at as u64)),
            is_past: past.is_some(),
            is_playing: inner.is_playing.get(),
            is_reduced_motion: browser::prefers_reduced_motion(),
            inner: inner.clone(),
        }
    }

    /// Returns the current state, which may be newer than the last render.
    pub fn latest(&self) -> LiveClock {
        LiveClock::from_inner(&self.inner)
    }

    /// Forces a re-render without moving the playhead.
    pub fn redraw(&self) {
        self.inner.redraw();
    }

    /// Sets the run's time and ends any rewind.
    pub fn set(&self, now: Tick) {
        self.inner.now.set(now.0 as f64);
        self.inner.rewind.set(None);
        self.inner.redraw();
    }

    /// Resumes playback, unless the user prefers reduced motion.
    pub fn resume(&self) {
        self.inner.is_playing.set(!self.is_reduced_motion);
    }

    /// Replays the interval from `from` to `until` and stops at its end.
    pub fn replay(&self, from: Tick, until: Tick) {
        let from = if self.is_reduced_motion { until } else { from };
        self.inner.rewind.set(Some(Rewind { at: from.0 as f64, until: until.0 as f64 }));
        self.inner.redraw();
    }

    /// Ends the rewind and resumes playback.
    pub fn return_to_now(&self) {
        self.inner.rewind.set(None);
        self.resume();
        self.inner.redraw();
    }

    /// Toggles play and pause, or ends a rewind. Under reduced motion, advances by one manual step.
    pub fn toggle(&self) {
        match (self.inner.rewind.get(), self.is_reduced_motion) {
            (Some(_), _) => return self.return_to_now(),
            (None, true) => {
                let next = self.inner.now.get() + MANUAL_STEP.0 as f64 * self.inner.time_scale.get();
                self.inner.now.set(next.min(END.0 as f64));
            }
            (None, false) => self.inner.is_playing.set(!self.inner.is_playing.get()),
        }
        self.inner.redraw();
    }

    /// Pauses at `at`.
    pub fn step_to(&self, at: Tick) {
        self.inner.is_playing.set(false);
        self.set(at);
    }

    /// Selects the next faster or slower speed, if there is one.
    pub fn change_speed(&self, is_faster: bool) {
        let speed = self.inner.speed.get();
        let next = if is_faster { speed + 1 } else { speed.saturating_sub(1) };
        self.inner.speed.set(next.min(SPEEDS.len() - 1));
        self.inner.redraw();
    }

    /// Returns the label of the current speed.
    pub fn speed(&self) -> &'static str {
        SPEEDS[self.inner.speed.get()].1
    }
}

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
const PACE: f64 = 10.0;
/// The selectable speed factors and their labels.
const SPEEDS: [(f64, &str); 5] = [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×")];
/// Cap on the time between two frames, in milliseconds, so that the clock does not jump after the page was hidden.
const FRAME_MS_MAX: f64 = 100.0;
/// Simulated time per button press under reduced motion.
const PRESS: Tick = Tick(10_000);
/// The end of a live run: the latest time that a step may have.
const END: Tick = faultline_model::scenario::AT_MAX;

/// An interval of the past that is being replayed, in microseconds.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Past {
    at: f64,
    until: f64,
}

/// Clock state that persists across renders.
#[derive(Default)]
struct Inner {
    /// Simulated time in microseconds.
    now: Cell<f64>,
    past: Cell<Option<Past>>,
    is_playing: Cell<bool>,
    speed: Cell<usize>,
    /// The lab's speed multiplier; 1 for most labs.
    haste: Cell<f64>,
    last_ms: Cell<Option<f64>>,
    frame: RefCell<Option<AnimationFrame>>,
    update: RefCell<Option<UseForceUpdateHandle>>,
}

/// The live-mode clock, as of the current render.
#[derive(Clone)]
pub struct Clock {
    /// How far the run has advanced.
    pub now: Tick,
    /// The playhead: the time on display, which is before `now` while rewound.
    pub at: Tick,
    pub is_past: bool,
    pub is_playing: bool,
    /// Whether the user prefers reduced motion.
    pub is_still: bool,
    inner: Rc<Inner>,
}

/// Starts a clock at `start`, rewound to `past` if given. `time_scale` multiplies its speed.
#[hook]
pub fn use_clock(begin: Tick, past: Option<Tick>, haste: u64) -> Clock {
    let inner = use_memo((), |()| {
        let inner = Inner::default();
        inner.now.set(begin.0 as f64);
        inner.past.set(past.map(|at| Past { at: at.0 as f64, until: at.0 as f64 }));
        inner.speed.set(2);
        inner.haste.set(haste as f64);
        inner
    });
    *inner.update.borrow_mut() = Some(use_force_update());
    {
        let inner = inner.clone();
        use_effect_with((), move |()| {
            inner.is_playing.set(!browser::wants_no_motion());
            ask_for_frame(&inner);
            move || *inner.frame.borrow_mut() = None
        });
    }
    Clock::of(&inner)
}

/// Runs the animation loop until the clock is dropped.
fn ask_for_frame(inner: &Rc<Inner>) {
    let clock = Rc::downgrade(inner);
    let frame = request_animation_frame(move |ms| {
        let Some(inner) = clock.upgrade() else { return };
        let passed = inner.last_ms.replace(Some(ms)).map_or(0.0, |last| (ms - last).clamp(0.0, FRAME_MS_MAX));
        if inner.pass(passed * PACE * inner.haste.get() * SPEEDS[inner.speed.get()].0) {
            inner.redraw();
        }
        ask_for_frame(&inner);
    });
    *inner.frame.borrow_mut() = Some(frame);
}

impl Inner {
    /// Advances by `us` microseconds. Returns whether the playhead moved.
    fn pass(&self, us: f64) -> bool {
        match self.past.get() {
            Some(Past { at, until }) if at < until => {
                self.past.set(Some(Past { at: (at + us).min(until), until }));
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

impl Clock {
    fn of(inner: &Rc<Inner>) -> Clock {
        let (now, past) = (Tick(inner.now.get() as u64), inner.past.get());
        Clock {
            now,
            at: past.map_or(now, |past| Tick(past.at as u64)),
            is_past: past.is_some(),
            is_playing: inner.is_playing.get(),
            is_still: browser::wants_no_motion(),
            inner: inner.clone(),
        }
    }

    /// Returns the current state, which may be newer than the last render.
    pub fn latest(&self) -> Clock {
        Clock::of(&self.inner)
    }

    /// Forces a re-render without moving the playhead.
    pub fn redraw(&self) {
        self.inner.redraw();
    }

    /// Sets the run's time and ends any rewind.
    pub fn set(&self, now: Tick) {
        self.inner.now.set(now.0 as f64);
        self.inner.past.set(None);
        self.inner.redraw();
    }

    /// Resumes playback, unless the user prefers reduced motion.
    pub fn go_on(&self) {
        self.inner.is_playing.set(!self.is_still);
    }

    /// Replays the interval from `from` to `until` and stops at its end.
    pub fn visit(&self, from: Tick, until: Tick) {
        let from = if self.is_still { until } else { from };
        self.inner.past.set(Some(Past { at: from.0 as f64, until: until.0 as f64 }));
        self.inner.redraw();
    }

    /// Ends the rewind and resumes playback.
    pub fn return_to_now(&self) {
        self.inner.past.set(None);
        self.go_on();
        self.inner.redraw();
    }

    /// Toggles play and pause, or ends a rewind. Under reduced motion, advances by one manual step.
    pub fn toggle(&self) {
        match (self.inner.past.get(), self.is_still) {
            (Some(_), _) => return self.return_to_now(),
            (None, true) => {
                let next = self.inner.now.get() + PRESS.0 as f64 * self.inner.haste.get();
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

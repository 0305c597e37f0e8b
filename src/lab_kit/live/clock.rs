//! The time of a living run: it passes as long as somebody watches, and can be led back to any moment.
//!
//! Where the system asks for less motion, nothing moves by itself: each press leads on by a second.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::tick::Tick;
use gloo::render::{AnimationFrame, request_animation_frame};
use yew::prelude::*;

use crate::platform::browser;

/// How many microseconds of the run pass in a millisecond.
const PACE: f64 = 10.0;
/// The speeds to choose from, as a share of that pace, each with its name.
const SPEEDS: [(f64, &str); 5] = [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×")];
/// The longest time between two frames that counts, in milliseconds: a hidden page does not run ahead.
const FRAME_MS_MAX: f64 = 100.0;
/// What one press leads on by where nothing moves by itself.
const PRESS: Tick = Tick(10_000);
/// The latest time of a run, which is that of its last possible step.
const END: Tick = faultline_model::scenario::AT_MAX;

/// A part of the past that is shown again.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Past {
    at: f64,
    until: f64,
}

/// What lives as long as the page.
#[derive(Default)]
struct Inner {
    /// In microseconds.
    now: Cell<f64>,
    past: Cell<Option<Past>>,
    is_playing: Cell<bool>,
    speed: Cell<usize>,
    /// How many times as fast as other labs its time passes.
    haste: Cell<f64>,
    last_ms: Cell<Option<f64>>,
    frame: RefCell<Option<AnimationFrame>>,
    update: RefCell<Option<UseForceUpdateHandle>>,
}

/// The time, as it is in this rendering.
#[derive(Clone)]
pub struct Clock {
    /// How far the run is.
    pub now: Tick,
    /// The moment that is shown, which may be a past one.
    pub at: Tick,
    pub is_past: bool,
    pub is_playing: bool,
    /// Whether nothing moves by itself.
    pub is_still: bool,
    inner: Rc<Inner>,
}

/// A time that passes from the beginning on, so many times as fast as people need it.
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

/// Asks the browser for the next frame, as long as there is anything to move.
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
    /// Lets so many microseconds pass; whether anything moved.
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

    /// The time as it is now; it moves between renderings.
    pub fn latest(&self) -> Clock {
        Clock::of(&self.inner)
    }

    /// Shows the moment again, with what is known by now.
    pub fn redraw(&self) {
        self.inner.redraw();
    }

    /// The run is this far, and goes on from there.
    pub fn set(&self, now: Tick) {
        self.inner.now.set(now.0 as f64);
        self.inner.past.set(None);
        self.inner.redraw();
    }

    /// Goes on if it stood, and nothing forbids motion.
    pub fn go_on(&self) {
        self.inner.is_playing.set(!self.is_still);
    }

    /// Shows a part of the past again, and stands at its end.
    pub fn visit(&self, from: Tick, until: Tick) {
        let from = if self.is_still { until } else { from };
        self.inner.past.set(Some(Past { at: from.0 as f64, until: until.0 as f64 }));
        self.inner.redraw();
    }

    /// Back to where the run is.
    pub fn return_to_now(&self) {
        self.inner.past.set(None);
        self.go_on();
        self.inner.redraw();
    }

    /// Plays or pauses; leads on by a second where nothing moves by itself.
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

    /// Stands, a little later.
    pub fn step_to(&self, at: Tick) {
        self.inner.is_playing.set(false);
        self.set(at);
    }

    /// Goes faster or slower, as far as that is possible.
    pub fn change_speed(&self, is_faster: bool) {
        let speed = self.inner.speed.get();
        let next = if is_faster { speed + 1 } else { speed.saturating_sub(1) };
        self.inner.speed.set(next.min(SPEEDS.len() - 1));
        self.inner.redraw();
    }

    /// The speed's name.
    pub fn speed(&self) -> &'static str {
        SPEEDS[self.inner.speed.get()].1
    }
}

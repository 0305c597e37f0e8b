//! The animation-frame loop and timers that drive the playhead.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::browser::{self, IS_BROWSER};
use faultline_ui::memo::MemoKey;
use faultline_ui::term;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use super::Place;
use super::timeline::Timeline;

/// Minimum and maximum interval between renders during playback, in milliseconds.
const REDRAW_MS: (f64, f64) = (100.0, 600.0);
/// The interval between renders as a multiple of the frame time, so that slow pages render less often.
const REDRAW_SHARE: f64 = 10.0;
/// Cap on the time between two frames, in milliseconds, so that playback does not jump after the page was hidden.
const FRAME_MS_MAX: f64 = 100.0;
/// How long each event is shown under reduced motion, in milliseconds.
const REDUCED_MOTION_STEP_MS: f64 = 500.0;
/// Delay before measuring layout, in milliseconds, which covers deferred views. Measuring earlier would force an extra
/// layout.
const MEASURE_DELAY_MS: u32 = 60;
/// How long the playhead must rest before `on_rest` is called, in milliseconds.
const REST_MS: u32 = 300;
/// Time allowed for a requested run to arrive, in milliseconds.
const REPLAY_DELAY_MS: u32 = 60;

/// The `requestAnimationFrame` callback.
type OnFrame = Closure<dyn FnMut(f64)>;

/// A cache entry: its key, its value, and whether the current render uses it.
type CacheEntry = (MemoKey, Rc<dyn Any>, bool);

/// What the clock does after a jump.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AfterJump {
    Pause,
    /// Plays on, unless motion is reduced.
    Play,
}

/// A segment of a run to play automatically.
#[derive(Debug, Clone, Copy)]
pub struct PlaySegment {
    /// The start; `None` for the playhead, or for zero if the playhead is at the end.
    pub from: Option<Tick>,
    /// The end; `None` for the end of the run.
    pub until: Option<Tick>,
    /// Wall-clock duration in milliseconds; `None` for the run's default speed, which an open-ended run always keeps.
    pub lasts_ms: Option<u64>,
}

/// A visit to an earlier moment of a run.
#[derive(Clone, Copy, Default)]
pub struct Rewind {
    /// Where the run had got to, or zero.
    pub from: Tick,
    /// Index of the result that is being replayed.
    pub selected: Option<usize>,
}

/// An animation callback. It receives the time, and whether motion is reduced.
pub type FrameCallback = Box<dyn Fn(Tick, bool)>;

/// Playback state that persists across renders.
#[derive(Default)]
pub struct PlaybackClock {
    pub at: Cell<Tick>,
    /// The position last given by or reported to the caller.
    pub synced_at: Cell<Option<Tick>>,
    pub is_playing: Cell<bool>,
    pub rewind: Cell<Rewind>,
    is_reduced_motion: Cell<bool>,
    /// The speed that the user chose, in simulated microseconds per second.
    pub speed: Cell<Option<u64>>,
    timeline: RefCell<Option<Rc<dyn Timeline>>>,
    pub frame_callbacks: RefCell<Vec<FrameCallback>>,
    pub paint_callbacks: RefCell<Vec<Box<dyn Fn()>>>,
    paint_timer: RefCell<Option<Timeout>>,
    cache: RefCell<Vec<CacheEntry>>,
    pub update: RefCell<Option<UseForceUpdateHandle>>,
    /// The segment to play on the next render.
    requested: Cell<Option<PlaySegment>>,
    /// The end and speed of the segment being played.
    segment: Cell<Option<(Tick, u64)>>,
    /// A time at which playback pauses, if the callback agrees then. It lasts until the next render.
    pub breakpoint: RefCell<Option<(Tick, Callback<(), bool>)>>,
    on_rest: RefCell<Callback<Place>>,
    rest_timer: RefCell<Option<Timeout>>,
    frame: Cell<Option<i32>>,
    on_frame: RefCell<Option<OnFrame>>,
    /// Times of the last frame and the last render.
    framed_ms: Cell<f64>,
    drawn_ms: Cell<f64>,
    /// Whether the last frame triggered a render, and the interval until the next one.
    is_drawn: Cell<bool>,
    pause_ms: Cell<f64>,
    /// The position at the last render.
    drawn_at: Cell<Tick>,
    /// Elapsed time that has not moved the playhead yet, in simulated microseconds or wall-clock milliseconds.
    remainder_us: Cell<f64>,
    waited_ms: Cell<f64>,
}

impl PlaybackClock {
    /// Creates a paused clock for tests.
    #[cfg(test)]
    pub fn paused(timeline: Rc<dyn Timeline>, at: Tick) -> PlaybackClock {
        let clock = PlaybackClock::default();
        clock.timeline.replace(Some(timeline));
        clock.at.set(at.min(clock.end()));
        clock
    }

    /// Updates the clock for a new render, and seeks if `at` has changed.
    pub fn begin_rendering(self: &Rc<Self>, timeline: Rc<dyn Timeline>, at: Tick, on_rest: &Callback<Place>) {
        // A run that takes time to compute arrives after its playhead, which the run before may have cut short.
        let was_cut_short = !self.is_playing.get() && self.at.get() == self.end() && at > self.end();
        self.timeline.replace(Some(timeline));
        if was_cut_short {
            self.at.set(at);
        }
        self.on_rest.borrow_mut().clone_from(on_rest);
        self.breakpoint.take();
        self.frame_callbacks.borrow_mut().clear();
        self.paint_callbacks.borrow_mut().clear();
        // Evict the entries that the last render did not use.
        self.cache.borrow_mut().retain_mut(|(_, _, is_used)| std::mem::take(is_used));
        if self.synced_at.replace(Some(at)) != Some(at) {
            self.is_playing.set(false);
            self.segment.set(None);
            self.at.set(at);
        }
        self.at.set(self.at.get().min(self.end()));
        match self.requested.take() {
            Some(segment) => self.play_segment(segment),
            None => self.drawn_at.set(self.at.get()),
        }
    }

    /// Plays a segment, or jumps to its end under reduced motion.
    pub fn play_segment(self: &Rc<Self>, PlaySegment { from, until, lasts_ms }: PlaySegment) {
        self.pause();
        let at = self.at.get();
        let end = self.end();
        let ends = until.unwrap_or(end).min(end);
        let from = from.unwrap_or(if at < ends { at } else { Tick::ZERO });

        self.at.set(ends);
        if from < ends && !browser::prefers_reduced_motion() {
            self.at.set(from);
            let pace = match lasts_ms {
                Some(ms) if !self.timeline().is_open_ended() => (ends.0 - from.0) * 1_000 / ms.max(1),
                _ => self.timeline().speed(),
            };
            // A longer run may arrive later.
            self.segment.set(Some((until.unwrap_or(Tick(u64::MAX)), pace.max(1))));
            self.play();
        }
        self.drawn_at.set(self.at.get());
    }

    pub fn jump(self: &Rc<Self>, at: Tick, then: AfterJump) {
        self.pause();
        self.at.set(at.min(self.end()));
        self.drawn_at.set(self.at.get());
        if then == AfterJump::Play && IS_BROWSER && at < self.end() && !browser::prefers_reduced_motion() {
            self.play();
        }
    }

    /// See [`super::Playhead::request_segment`].
    pub fn request_segment(&self, segment: PlaySegment) {
        if IS_BROWSER {
            // A late report of the last rest would move the playhead back there.
            self.rest_timer.take();
            self.requested.set(Some(segment));
            self.redraw();
        }
    }

    /// See [`super::Playhead::cached`].
    pub fn cached<T: 'static>(&self, key: MemoKey, make: impl FnOnce() -> T) -> Rc<T> {
        let mut cache = self.cache.borrow_mut();
        if let Some((_, value, is_used)) = cache.iter_mut().find(|(other, value, _)| *other == key && value.is::<T>())
            && let Ok(value) = value.clone().downcast()
        {
            *is_used = true;
            return value;
        }
        let value = Rc::new(make());
        cache.push((key, value.clone(), true));
        value
    }

    /// Replays from the start after a short delay, by which a requested run has arrived. Does nothing under reduced
    /// motion.
    pub fn replay_soon(self: &Rc<Self>) {
        let clock = Rc::downgrade(self);
        let replay = move || {
            if let Some(clock) = clock.upgrade()
                && !browser::prefers_reduced_motion()
            {
                clock.pause();
                clock.at.set(Tick::ZERO);
                clock.play();
                clock.redraw();
            }
        };
        *self.rest_timer.borrow_mut() = Some(Timeout::new(REPLAY_DELAY_MS, replay));
    }

    pub fn timeline(&self) -> Rc<dyn Timeline> {
        self.timeline.borrow().clone().unwrap_or_else(|| Rc::new(Tick::ZERO))
    }

    pub fn place(&self) -> Place {
        Place { at: self.at.get(), reached: self.at.get().max(self.rewind.get().from) }
    }

    pub fn end(&self) -> Tick {
        self.timeline().end()
    }

    pub fn speed(&self) -> u64 {
        self.speed.get().unwrap_or_else(|| self.timeline().speed())
    }

    /// Returns the playback speed in simulated microseconds per second.
    fn pace(&self) -> u64 {
        let segment_speed = self.segment.get().map(|(_, pace)| pace);
        self.speed.get().or(segment_speed).unwrap_or_else(|| self.speed())
    }

    pub fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.timeline().stop_after(at)
    }

    pub fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.timeline().stop_before(at)
    }

    /// Returns whether an event lies in `(after, until]`.
    fn has_stop_between(&self, after: Tick, until: Tick) -> bool {
        self.stop_after(after).is_some_and(|stop| stop <= until)
    }

    pub fn seek(&self, at: Tick) {
        self.at.set(at.min(self.end()));
        self.run_frame_callbacks();
        self.redraw();
        if !self.is_playing.get() {
            self.settle();
        }
    }

    pub fn run_frame_callbacks(&self) {
        let is_reduced_motion = self.is_reduced_motion.get() && self.is_playing.get();
        self.frame_callbacks.borrow().iter().for_each(|callback| callback(self.at.get(), is_reduced_motion));
    }

    pub fn schedule_paint_callbacks(self: &Rc<Self>) {
        let clock = Rc::downgrade(self);
        let callback = move || {
            if let Some(clock) = clock.upgrade() {
                clock.paint_callbacks.borrow().iter().for_each(|callback| callback());
            }
        };
        let is_needed = !self.paint_callbacks.borrow().is_empty();
        *self.paint_timer.borrow_mut() = is_needed.then(|| Timeout::new(MEASURE_DELAY_MS, callback));
    }

    pub fn redraw(&self) {
        if let Some(update) = &*self.update.borrow() {
            update.force_update();
        }
    }

    pub fn pause(&self) {
        self.is_playing.set(false);
        self.segment.set(None);
        self.cancel_frame();
    }

    /// Reports the position to the caller, unless the playhead moves again soon.
    pub fn settle(&self) {
        let place = self.place();
        let on_rest = self.on_rest.borrow().clone();
        if !IS_BROWSER || self.synced_at.get() == Some(place.at) {
            return;
        }
        *self.rest_timer.borrow_mut() = Some(Timeout::new(REST_MS, move || on_rest.emit(place)));
    }

    pub fn cancel_frame(&self) {
        if let Some(frame) = self.frame.take()
            && let Some(window) = web_sys::window()
        {
            // Cannot fail for a valid frame id.
            let _ = window.cancel_animation_frame(frame);
        }
        *self.rest_timer.borrow_mut() = None;
    }

    pub fn play(self: &Rc<Self>) {
        if self.at.get() >= self.end() {
            self.at.set(Tick::ZERO);
        }
        self.cancel_frame();
        self.is_playing.set(true);
        self.is_reduced_motion.set(browser::prefers_reduced_motion());
        self.framed_ms.set(f64::NAN);
        self.remainder_us.set(0.0);
        // Show the first event without delay.
        self.waited_ms.set(REDUCED_MOTION_STEP_MS);
        if self.on_frame.borrow().is_none() {
            let clock = Rc::downgrade(self);
            let on_frame = Closure::new(move |now_ms| {
                if let Some(clock) = clock.upgrade() {
                    clock.on_frame(now_ms);
                }
            });
            *self.on_frame.borrow_mut() = Some(on_frame);
        }
        self.request_frame();
    }

    fn request_frame(&self) {
        let Some(window) = web_sys::window() else { return };
        if let Some(on_frame) = &*self.on_frame.borrow() {
            self.frame.set(window.request_animation_frame(on_frame.as_ref().unchecked_ref()).ok());
        }
    }

    /// Advances the playhead by one animation frame, and pauses at the end or at a breakpoint.
    fn on_frame(&self, now_ms: f64) {
        self.frame.set(None);
        if !self.is_playing.get() {
            return;
        }

        // `static/frame.js` sets this while the host's page has scrolled the embed out of view.
        if browser::has_root_attribute("data-offscreen") {
            self.framed_ms.set(f64::NAN);
            return self.request_frame();
        }

        let previous_frame_ms = self.framed_ms.replace(now_ms);
        // NaN stands for no previous frame, so that no time passes across a gap in playback.
        let is_first_frame = previous_frame_ms.is_nan();
        let is_waiting = is_first_frame || term::is_being_read(now_ms);
        let passed_ms = if is_waiting { 0.0 } else { (now_ms - previous_frame_ms).clamp(0.0, FRAME_MS_MAX) };

        let at = self.at.get();
        let until = self.segment.get().map(|(until, _)| until).or_else(|| self.timeline().rest_after(at));
        let end = until.map_or_else(|| self.end(), |until| until.min(self.end()));
        let next =
            if self.is_reduced_motion.get() { self.next_discrete(at, passed_ms) } else { self.next(at, passed_ms) };
        let next = next.min(end);
        let breakpoint = self.breakpoint_between(at, next);
        self.at.set(breakpoint.unwrap_or(next));
        self.run_frame_callbacks();

        if next >= end || breakpoint.is_some() {
            self.pause();
            self.redraw();
            return self.settle();
        }
        self.request_frame();
        self.redraw_if_due(next, now_ms, passed_ms);
    }

    /// Returns the breakpoint, if it lies in `(after, until]` and its callback agrees to pause.
    fn breakpoint_between(&self, after: Tick, until: Tick) -> Option<Tick> {
        let (at, may_pause) = self.breakpoint.borrow().clone()?;
        (after < at && at <= until && may_pause.emit(())).then_some(at)
    }

    /// Renders the page if the last render is old enough, and an event lies between that one and `at`.
    fn redraw_if_due(&self, at: Tick, now_ms: f64, passed_ms: f64) {
        // The frame after a render is late by the render's duration.
        if self.is_drawn.take() {
            self.pause_ms.set((passed_ms * REDRAW_SHARE).clamp(REDRAW_MS.0, REDRAW_MS.1));
        }

        let is_due = now_ms - self.drawn_ms.get() >= self.pause_ms.get();
        if is_due && self.has_stop_between(self.drawn_at.get(), at) {
            self.drawn_ms.set(now_ms);
            self.is_drawn.set(true);
            self.redraw();
        }
    }

    /// Returns the position after `passed_ms` more milliseconds.
    fn next(&self, at: Tick, passed_ms: f64) -> Tick {
        let us = self.remainder_us.get() + passed_ms * self.pace() as f64 / 1_000.0;
        let whole = us as u64;
        self.remainder_us.set(us - whole as f64);
        self.timeline().after(at, Tick(whole))
    }

    /// Like [`Self::next`] under reduced motion, which jumps from event to event.
    fn next_discrete(&self, at: Tick, passed_ms: f64) -> Tick {
        let waited_ms = self.waited_ms.get() + passed_ms;
        if waited_ms < REDUCED_MOTION_STEP_MS {
            self.waited_ms.set(waited_ms);
            return at;
        }
        self.waited_ms.set(0.0);
        // The default speed shows every event; only faster speeds skip some.
        let ahead = if self.speed() > self.timeline().speed() {
            self.speed() * REDUCED_MOTION_STEP_MS as u64 / 1_000
        } else {
            0
        };
        let reached = self.stop_before(at + Tick(ahead + 1)).filter(|stop| *stop > at);
        reached.or_else(|| self.stop_after(at)).unwrap_or(self.end())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{ms, small_run};

    fn clock(at: Tick) -> PlaybackClock {
        let clock = PlaybackClock::default();
        clock.timeline.replace(Some(Rc::new(vec![small_run().index()])));
        clock.at.set(at);
        clock
    }

    #[test]
    fn no_time_is_lost_between_frames() {
        let clock = clock(Tick::ZERO);
        clock.speed.set(Some(100));
        let end = (0..600).fold(Tick::ZERO, |at, _| clock.next(at, 1_000.0 / 60.0));
        assert!((995..=1_000).contains(&end.0), "{end:?} after ten seconds of 100 µs each");
    }

    #[test]
    fn reduced_motion_jumps_from_event_to_event() {
        let clock = clock(Tick::ZERO);
        let mut at = Tick::ZERO;
        let mut stops = Vec::new();
        for _ in 0..200 {
            let next = clock.next_discrete(at, 100.0);
            if next != at {
                stops.push(next);
            }
            at = next;
        }
        assert_eq!(stops, [1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12].map(ms));
    }
}

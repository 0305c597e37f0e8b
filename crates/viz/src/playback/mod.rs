//! The playhead: the time that the visualisations show, and its playback.
//!
//! During playback, each animation frame moves existing DOM nodes ([`Playhead::on_frame`]). The owning component
//! re-renders only when an event has passed, at most ten times a second. The run is not recomputed, and the caller
//! learns the position only when the playhead comes to rest.
//!
//! With reduced motion, playback jumps from event to event.

mod animated;
mod clock;
pub mod controls;
pub mod event_list;
pub mod player;
pub mod reveal;
mod speed;
mod timeline;
pub mod trace_index;
pub mod transport;

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::browser::IS_BROWSER;
use faultline_ui::memo::MemoKey;
use yew::prelude::*;

pub use self::animated::animated;
use self::clock::PlaybackClock;
pub use self::clock::{AfterJump, PlaySegment, Rewind};
use self::timeline::Clip;
pub use self::timeline::Timeline;
use super::playback::trace_index::TraceIndex;

/// The playhead, as of its component's last render.
#[derive(Clone)]
pub struct Playhead {
    pub at: Tick,
    pub is_playing: bool,
    /// The end of the run.
    pub end: Tick,
    /// Simulated microseconds per second.
    pub speed: u64,
    clock: Rc<PlaybackClock>,
}

/// Where the user is in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Place {
    /// The playhead.
    pub at: Tick,
    /// How far the run has advanced. It is after `at` while the run is rewound.
    pub reached: Tick,
}

impl Place {
    /// Returns the place in a run that is not rewound.
    pub fn latest(at: Tick) -> Place {
        Place { at, reached: at }
    }
}

/// Returns a shared playhead for these runs. It seeks whenever `at` changes, and `on_rest` receives any other position
/// at which it stops.
#[hook]
pub fn use_playhead(indexes: &[Rc<TraceIndex>], at: Tick, on_rest: &Callback<Place>) -> Playhead {
    use_timeline(Rc::new(indexes.to_vec()), at, on_rest)
}

/// Like [`use_playhead`], for any timeline.
#[hook]
pub fn use_timeline(timeline: Rc<dyn Timeline>, at: Tick, on_rest: &Callback<Place>) -> Playhead {
    let clock = use_memo((), |()| PlaybackClock::default());
    *clock.update.borrow_mut() = Some(use_force_update());
    {
        let clock = clock.clone();
        use_effect_with((), move |()| move || clock.cancel_frame());
    }
    clock.begin_rendering(timeline, at, on_rest);
    {
        // Rendering resets animated nodes, so move them back into position.
        let clock = clock.clone();
        use_effect(move || {
            clock.run_frame_callbacks();
            clock.schedule_paint_callbacks();
        });
    }
    Playhead::from_clock(&clock)
}

/// Returns a playhead for a picture that has no events to step between. It starts paused at `at`.
#[hook]
pub fn use_clip(at: Tick, end: Tick) -> Playhead {
    let initial = use_memo((), |()| at);
    use_timeline(Rc::new(Clip(end)), *initial, &Callback::noop())
}

/// The duration of [`Playhead::play_briefly`], in milliseconds.
const BRIEF_MS: u64 = 5_000;

impl Playhead {
    /// Plays from `from` to `until` in a few seconds, however long the interval is.
    pub fn play_briefly(&self, from: Tick, until: Tick) {
        self.request_segment(PlaySegment { from: Some(from), until: Some(until), lasts_ms: Some(BRIEF_MS) });
    }

    /// Pauses, or plays briefly to `until`. A playhead that is already there starts again at `from`.
    pub fn toggle_briefly(&self, from: Tick, until: Tick) {
        if self.clock.is_playing.get() {
            self.seek(self.now())
        } else {
            self.play_briefly(if self.now() < until { self.now() } else { from }, until)
        }
    }

    /// Creates a paused playhead for tests.
    #[cfg(test)]
    pub fn paused(indexes: &[Rc<TraceIndex>], at: Tick) -> Playhead {
        Playhead::from_clock(&Rc::new(PlaybackClock::paused(Rc::new(indexes.to_vec()), at)))
    }

    fn from_clock(clock: &Rc<PlaybackClock>) -> Playhead {
        Playhead {
            at: clock.at.get(),
            is_playing: clock.is_playing.get(),
            end: clock.end(),
            speed: clock.speed(),
            clock: clock.clone(),
        }
    }

    /// Calls `callback` after this render, and on every animation frame until the next one.
    pub fn on_frame(&self, callback: impl Fn(Tick, bool) + 'static) {
        if IS_BROWSER {
            self.clock.frame_callbacks.borrow_mut().push(Box::new(callback));
        }
    }

    /// Calls the function soon after this render has been painted, when it is safe to measure layout.
    pub fn after_paint(&self, callback: impl Fn() + 'static) {
        if IS_BROWSER {
            self.clock.paint_callbacks.borrow_mut().push(Box::new(callback));
        }
    }

    /// Caches a value across renders, for as long as each render requests it by the same key.
    pub fn cached<T: 'static>(&self, key: MemoKey, make: impl FnOnce() -> T) -> Rc<T> {
        self.clock.cached(key, make)
    }

    /// Pauses playback when it reaches `at`, if `may_pause` agrees then. It must be set again on each render.
    pub fn pause_at(&self, at: Tick, may_pause: Callback<(), bool>) {
        self.clock.breakpoint.replace(Some((at, may_pause)));
    }

    /// Returns the current position, which may be newer than the last render.
    pub fn now(&self) -> Tick {
        self.clock.at.get()
    }

    /// Returns the current position, with how far the run has advanced.
    pub fn place(&self) -> Place {
        self.clock.place()
    }

    pub fn rewind(&self) -> Rewind {
        self.clock.rewind.get()
    }

    pub fn set_rewind(&self, rewind: Rewind) {
        self.clock.rewind.set(rewind);
    }

    /// Pauses and seeks to `at`.
    pub fn seek(&self, at: Tick) {
        self.clock.pause();
        self.clock.seek(at);
    }

    /// Seeks to `at` without pausing, for dragging.
    pub fn scrub(&self, at: Tick) {
        self.clock.seek(at);
    }

    /// Seeks to the next or previous event.
    pub fn step(&self, is_forward: bool) {
        let at = self.clock.at.get();
        let stop = if is_forward { self.clock.stop_after(at) } else { self.clock.stop_before(at) };
        self.seek(stop.unwrap_or(if is_forward { self.clock.end() } else { Tick::ZERO }));
    }

    /// Seeks to the last event at least `by` earlier, but not before `from`.
    pub fn go_back(&self, by: Tick, from: Tick) {
        let wanted = Tick(self.now().0.saturating_sub(by.0)).max(from);
        let stop = self.clock.stop_before(wanted + Tick::from_micros(1));
        self.seek(stop.unwrap_or(from).max(from));
    }

    /// The value of `data-playback` for a button that replays a run.
    pub const ENDED_NAME: &str = "ended";

    /// Returns the value of `data-playback` for a button that pauses and resumes it. The announcer looks for that.
    pub fn state_name(&self) -> &'static str {
        if self.is_playing { "playing" } else { "paused" }
    }

    /// Toggles playback, restarting if the playhead is at the end.
    pub fn toggle(&self) {
        if self.clock.is_playing.get() {
            self.clock.pause();
            self.clock.settle();
        } else {
            self.clock.play()
        }
        self.clock.redraw();
    }

    /// Returns a callback that replays the run from its start.
    pub fn on_run(&self) -> Callback<()> {
        let clock = self.clock.clone();
        Callback::from(move |()| clock.replay_soon())
    }

    /// Requests a render, and then plays a segment of whichever run is current. For use in event handlers.
    pub fn request_segment(&self, segment: PlaySegment) {
        self.clock.request_segment(segment);
    }

    /// Starts playing a segment before anything is drawn. For use during a render.
    pub fn playing(self, segment: PlaySegment) -> Playhead {
        if IS_BROWSER {
            self.clock.play_segment(segment);
        }
        Playhead::from_clock(&self.clock)
    }

    /// Moves to `at`. For use during a render.
    pub fn jumped(self, at: Tick, then: AfterJump) -> Playhead {
        self.clock.jump(at, then);
        Playhead::from_clock(&self.clock)
    }

    /// Moves to `at` and pauses there. For use during a render.
    pub fn paused_at(self, at: Tick) -> Playhead {
        self.jumped(at, AfterJump::Pause)
    }

    /// Pauses at the position that the caller last gave. For use during a render.
    pub fn returned(self) -> Playhead {
        let at = self.clock.synced_at.get().unwrap_or(self.at);
        self.paused_at(at)
    }

    /// Like [`Self::jumped`], for use in event handlers.
    pub fn jump(&self, at: Tick, then: AfterJump) {
        self.clock.jump(at, then);
        if !self.clock.is_playing.get() {
            self.clock.settle();
        }
        self.redraw();
    }

    /// Returns the current state, which may be newer than the last render.
    pub fn latest(&self) -> Playhead {
        Playhead::from_clock(&self.clock)
    }

    /// Re-renders the component that owns the playhead.
    pub fn redraw(&self) {
        self.clock.redraw();
    }

    /// Returns whether the run goes on for as long as the user watches it.
    pub fn is_open_ended(&self) -> bool {
        self.clock.timeline().is_open_ended()
    }

    /// Returns the run's normal speed, in simulated microseconds per second.
    pub fn normal_speed(&self) -> u64 {
        self.clock.timeline().speed()
    }

    /// Returns to the normal speed of whichever run or segment is playing.
    pub fn reset_speed(&self) {
        self.clock.speed.set(None);
        self.redraw();
    }

    /// Sets the speed in simulated microseconds per second.
    pub fn set_speed(&self, speed: u64) {
        self.clock.speed.set(Some(speed));
        self.clock.redraw();
    }

    /// Returns the key handler of a visualisation: Space toggles playback, and the arrows step between events.
    pub fn on_key(&self) -> Callback<KeyboardEvent> {
        let playhead = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key();
            let is_taken = event.default_prevented() || is_in_control(&event);
            if !is_modified && !is_taken && playhead.handle_key(&event.key()) {
                event.prevent_default();
            }
        })
    }

    /// Handles a playback key, and returns whether it was one.
    pub fn handle_key(&self, key: &str) -> bool {
        match key {
            " " => self.toggle(),
            "ArrowLeft" => self.step(false),
            "ArrowRight" => self.step(true),
            "Home" => self.seek(Tick::ZERO),
            "End" => self.seek(self.end),
            _ => return false,
        }
        true
    }
}

/// Returns whether the event's target is a control that uses the key itself.
fn is_in_control(event: &KeyboardEvent) -> bool {
    let target = event.target_dyn_into::<web_sys::Element>();
    target.is_some_and(|it| matches!(it.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT" | "BUTTON" | "SUMMARY"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{ms, small_run};

    #[test]
    fn stepping_moves_between_events_within_the_run() {
        let playhead = Playhead::paused(&[small_run().index()], Tick(5_500));
        let after = |key: &str| {
            assert!(playhead.handle_key(key), "{key}");
            playhead.clock.at.get()
        };
        assert_eq!(after("ArrowRight"), ms(7));
        assert_eq!(after("ArrowLeft"), ms(5));
        assert_eq!(after("Home"), ms(0));
        assert_eq!(after("ArrowLeft"), ms(0));
        assert_eq!(after("End"), ms(12));
        assert_eq!(after("ArrowRight"), ms(12));
        assert!(!playhead.handle_key("x"));
    }

    #[test]
    fn going_back_stops_at_the_start_of_the_segment() {
        let playhead = Playhead::paused(&[small_run().index()], ms(12));
        let positions: Vec<Tick> = (0..4)
            .map(|_| {
                playhead.go_back(ms(3), Tick(2_500));
                playhead.now()
            })
            .collect();
        assert_eq!(positions, [ms(9), ms(5), Tick(2_500), Tick(2_500)]);
    }

    #[test]
    fn a_cached_value_is_computed_once() {
        let playhead = Playhead::paused(&[], Tick::ZERO);
        let first = playhead.cached(MemoKey::new("a"), || 1);
        assert_eq!(
            (*first, *playhead.cached(MemoKey::new("a"), || 2), *playhead.cached(MemoKey::new("b"), || 3)),
            (1, 1, 3)
        );
    }
}

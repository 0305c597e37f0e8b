//! Tweens a time value on animation frames. Under reduced motion it jumps to the end.

use std::rc::Rc;

use faultline_model::tick::Tick;
use gloo::render::{AnimationFrame, request_animation_frame};
use yew::prelude::*;

use crate::platform::browser;

/// Simulated microseconds per millisecond: 60 ms take three seconds.
const SPEED: f64 = 20.0;
/// Cap on the time between two frames, in milliseconds, so that the time does not jump after the page was hidden.
const FRAME_MS_MAX: f64 = 100.0;

/// Duration of [`Tween::play_briefly`], in seconds.
const BRIEF_S: f64 = 5.0;

/// The end time, the speed, and a counter that distinguishes successive playbacks.
type Target = (Tick, f64, u32);

/// An animated time value.
#[derive(Clone)]
pub struct Tween {
    pub at: Tick,
    target: UseStateHandle<Option<Target>>,
    at_handle: UseStateHandle<Tick>,
}

impl Tween {
    /// Plays from `from` to `to` at the standard speed.
    pub fn play(&self, from: Tick, to: Tick) {
        self.play_at(SPEED, from, to);
    }

    /// Plays from `from` to `to` in a few seconds, however long the interval is.
    pub fn play_briefly(&self, from: Tick, to: Tick) {
        self.play_at((to.0.saturating_sub(from.0) as f64 / BRIEF_S / 1_000.0).max(1.0), from, to);
    }

    fn play_at(&self, speed: f64, from: Tick, to: Tick) {
        let n_plays = self.target.map_or(0, |(_, _, n)| n) + 1;
        self.at_handle.set(if browser::prefers_reduced_motion() { to } else { from });
        self.target.set(Some((to, speed, n_plays)));
    }

    /// Returns whether the animation is running.
    pub fn is_playing(&self) -> bool {
        self.target.is_some_and(|(to, _, _)| self.at < to)
    }

    /// Pauses at `at`.
    pub fn pause_at(&self, at: Tick) {
        self.target.set(None);
        self.at_handle.set(at);
    }
}

/// Creates a tween that is paused at `at`.
#[hook]
pub fn use_tween(at: Tick) -> Tween {
    let at = use_state(|| at);
    let target = use_state(|| None);
    let frame = use_mut_ref(|| None::<AnimationFrame>);
    let last_ms = use_mut_ref(|| None::<f64>);
    {
        let (at, target) = (at.clone(), target.clone());
        use_effect_with((*at, *target), move |(now, goal)| {
            let (now, goal) = (*now, *goal);
            let next = goal.filter(|(to, _, _)| now < *to).map(|(to, speed, _)| {
                let last_ms = Rc::clone(&last_ms);
                request_animation_frame(move |ms| {
                    let passed =
                        last_ms.borrow_mut().replace(ms).map_or(0.0, |last| (ms - last).clamp(0.0, FRAME_MS_MAX));
                    // The first frame has no duration, so add a microsecond to trigger the next one.
                    at.set((now + Tick(1 + (passed * speed) as u64)).min(to));
                })
            });
            if next.is_none() {
                *last_ms.borrow_mut() = None;
            }
            *frame.borrow_mut() = next;
        });
    }
    Tween { at: *at, target, at_handle: at }
}

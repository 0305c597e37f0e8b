//! Caches the simulated run behind live mode, and updates it optimistically.
//!
//! Each user action recomputes the run from the start. After a few minutes of playback that takes longer than a frame,
//! so the view does not wait: it first shows the cached run with the action overlaid. The two runs are identical up to
//! the action. The new run is computed once the browser has painted. Any other change, such as a new run, is
//! simulated before it is painted.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::UserAction;
use faultline_viz::cluster::instant::RunKind;
use faultline_viz::cluster::view_model::{ClusterRun, NEVER, RunViewModel};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::cluster::ClusterLab;
use crate::scenario::SimConfig;
use crate::scenario::actions::user_actions;
use crate::scenario::live_params::phases;

/// Delay before recomputing, in milliseconds: one frame, so that the browser can paint the action.
const PAINT_MS: u32 = 20;
/// Minimum time to simulate beyond the playhead. A long run is simulated further ahead, and so recomputed less often.
const LOOKAHEAD: Tick = Tick::from_millis(300);
/// The run is recomputed when less than this remains ahead of the playhead.
const LOOKAHEAD_MIN: Tick = Tick::from_millis(60);

/// The current configuration and the most recently simulated run.
pub struct RunCache<C> {
    config: C,
    actions: Rc<Vec<UserAction>>,
    computed: C,
    pub until: Tick,
    model: Rc<RunViewModel>,
}

impl<C: ClusterLab> RunCache<C> {
    pub fn new(config: &C, now: Tick) -> RunCache<C> {
        let config = cache_key(config);
        let until = now + Tick(LOOKAHEAD.0 * config.strings().time_scale + now.0 / 8);
        let model = Rc::new(C::simulate(&phases(&config), until));
        RunCache { actions: Rc::new(user_actions(&config)), computed: config.clone(), config, until, model }
    }

    /// Returns the run for `config`. With `allow_stale`, reuses the cached run if only the user actions differ.
    pub fn update(&mut self, config: &C, now: Tick, allow_stale: bool) -> ClusterRun {
        let config = cache_key(config);
        if config != self.config {
            self.actions = Rc::new(user_actions(&config));
            self.config = config;
        }
        let stale_from = diverges_at(&self.computed, &self.config);
        let is_far_enough = self.until >= now + Tick(LOOKAHEAD_MIN.0 * self.config.strings().time_scale);
        let kind = RunKind::Live { time_scale: self.config.strings().time_scale };
        match stale_from {
            Some(stale_from) if is_far_enough && (allow_stale || stale_from == NEVER) => {
                ClusterRun { model: self.model.clone(), actions: self.actions.clone(), stale_from, kind }
            }
            _ => {
                *self = RunCache::new(&self.config, now);
                ClusterRun { model: self.model.clone(), actions: self.actions.clone(), stale_from: NEVER, kind }
            }
        }
    }
}

/// Returns the run for `config`, simulated to a little beyond `now`, or `None` if `config` is a finite scenario.
/// With `allow_stale`, a new user action is painted before the run is recomputed.
#[hook]
pub fn use_live_run<C: ClusterLab>(config: &C, now: Tick, allow_stale: bool) -> Option<ClusterRun> {
    let run = use_mut_ref(|| None::<RunCache<C>>);
    let has_painted = use_memo((), |()| Cell::new(false));
    let timer = use_mut_ref(|| None::<Timeout>);
    let update = use_force_update();
    config.scenario().live.until?;

    let allow_stale = !has_painted.replace(false) && allow_stale;
    let mut run = run.borrow_mut();
    let live_run = run.get_or_insert_with(|| RunCache::new(config, now)).update(config, now, allow_stale);
    let mut timer = timer.borrow_mut();
    if live_run.stale_from == NEVER {
        *timer = None;
    } else if timer.is_none() {
        *timer = Some(Timeout::new(PAINT_MS, move || {
            has_painted.set(true);
            update.force_update();
        }));
    }
    Some(live_run)
}

/// Strips the playhead and the current time, leaving only what determines the run.
fn cache_key<C: SimConfig>(config: &C) -> C {
    let mut run = config.without_playhead();
    run.scenario_mut().live.until = None;
    run
}

/// Returns the time of the first user action that only one configuration has, or `None` if they differ in anything
/// else.
fn diverges_at<C: SimConfig>(one: &C, other: &C) -> Option<Tick> {
    if one == other {
        return Some(NEVER);
    }
    let rest = |config: &C| {
        let mut rest = config.clone();
        rest.scenario_mut().steps.clear();
        rest.scenario_mut().live.changes.clear();
        rest
    };
    let is_rest_same = rest(one) == rest(other);
    let one = one.scenario();
    let other = other.scenario();
    let steps = first_difference(&one.steps, &other.steps, |step| step.at);
    let changes = first_difference(&one.live.changes, &other.live.changes, |change| change.at);
    is_rest_same.then_some(steps.min(changes))
}

/// Returns the time of the first element at which two lists differ.
fn first_difference<T: PartialEq>(one: &[T], other: &[T], at: fn(&T) -> Tick) -> Tick {
    let n_same = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    one.get(n_same).into_iter().chain(other.get(n_same)).map(at).min().unwrap_or(NEVER)
}

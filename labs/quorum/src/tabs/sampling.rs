//! Incremental Monte Carlo sampling that keeps the page responsive. Samples are generated in slices, once per latency
//! distribution and seed.
//!
//! Evaluating them takes most of a frame for nine replicas. So the slider and the cluster view update first, and the
//! metrics follow together in a later frame; a drag does not wait for them.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::protocols::leaderless::wars::Evaluated;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::run;
use crate::settings::{N_MAX, QuorumConfig};

/// Random numbers per slice: about five milliseconds of work.
const DRAWS_PER_SLICE: u32 = 200_000;
/// Delay before evaluating, in milliseconds: one frame, so that the browser can paint the slider's change.
const PAINT_MS: u32 = 20;
/// Delay before any work for closed tabs, in milliseconds. Longer than the interval between the steps of a drag.
const IDLE_MS: u32 = 400;

/// How soon the page needs the samples.
#[derive(Clone, Copy, PartialEq)]
pub enum Demand {
    /// Only closed tabs use them, so they wait until the settings stop changing.
    Idle,
    /// An open tab waits for them.
    Now,
    /// The metrics are visible. Larger values of N are sampled in advance, so that the sliders respond at once.
    Ahead,
}

impl Demand {
    fn delay_ms(self) -> u32 {
        if self == Demand::Idle { IDLE_MS } else { 0 }
    }
}

/// The state of the sampling.
pub struct Sampled {
    /// `None` until all trials for this N have been sampled.
    pub evaluated: Option<Rc<Evaluated>>,
    /// Whether `evaluated` belongs to the current configuration. If not, it follows shortly.
    pub is_current: bool,
}

/// Returns the evaluated samples for this configuration.
#[hook]
pub fn use_samples(config: &QuorumConfig, demand: Demand) -> Sampled {
    use_sampling(config, demand);
    use_evaluation(config, demand)
}

/// Samples in the background, and renders again whenever the trials for an N are complete.
#[hook]
fn use_sampling(config: &QuorumConfig, demand: Demand) {
    let n_updates = use_state(|| 0_u32).setter();
    let timer = use_mut_ref(|| None::<Timeout>);
    let counter = use_memo((), |()| Cell::new(0));

    let config = config.clone();
    let n_largest = if demand == Demand::Ahead { N_MAX } else { config.n };
    use_effect_with((config.latency, config.scenario.seed, config.n, demand), move |_| {
        let on_progress = Rc::new(move || {
            counter.set(counter.get() + 1);
            n_updates.set(counter.get());
        });
        sample_in_slices(config.n..=n_largest, config, on_progress, &timer, demand.delay_ms());
        move || *timer.borrow_mut() = None
    });
}

/// Evaluates the trials shortly after the settings change or the sampling ends, and returns the latest result.
#[hook]
fn use_evaluation(config: &QuorumConfig, demand: Demand) -> Sampled {
    let sizes = config.is_sampled().then_some((config.n, config.r, config.w));
    let key = (config.latency, config.scenario.seed, sizes, run::is_fully_sampled(config));
    let latest = use_state(|| (Some(key), run::sampled_if_complete(config).map(Rc::new)));

    let config = config.clone();
    let setter = latest.setter();
    let delay_ms = demand.delay_ms();
    use_effect_with((key, delay_ms), move |_| {
        let evaluate = move || setter.set((Some(key), run::sampled_if_complete(&config).map(Rc::new)));
        let timer = Timeout::new(PAINT_MS + delay_ms, evaluate);
        move || drop(timer)
    });

    let (evaluated_key, evaluated) = &*latest;
    Sampled { evaluated: evaluated.clone(), is_current: *evaluated_key == Some(key) }
}

/// After `delay_ms`, samples slice by slice until all `sizes` are complete, and calls `on_progress` after each size.
fn sample_in_slices(
    mut sizes: std::ops::RangeInclusive<u8>,
    config: QuorumConfig,
    on_progress: Rc<dyn Fn()>,
    timer: &Rc<RefCell<Option<Timeout>>>,
    delay_ms: u32,
) {
    let Some(n) = sizes.next() else { return };
    let next = timer.clone();
    *timer.borrow_mut() = Some(Timeout::new(delay_ms, move || {
        let sized_config = QuorumConfig { n, ..config };
        let is_done = run::sample_more(&sized_config, DRAWS_PER_SLICE);
        if is_done {
            on_progress();
        }
        let remaining = if is_done { sizes } else { n..=*sizes.end() };
        sample_in_slices(remaining, sized_config, on_progress, &next, 0);
    }));
}

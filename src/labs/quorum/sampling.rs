//! Incremental Monte Carlo sampling that keeps the page responsive. Samples are generated in slices, once per latency
//! distribution and seed.
//!
//! Evaluating them takes most of a frame for nine replicas. So the slider and the cluster view update first, and the
//! metrics follow together in a later frame; a drag does not wait for them.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::maths::wars::Evaluated;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::run;
use super::settings::{N_MAX, QuorumConfig};

/// Random numbers per slice: about five milliseconds of work.
const DRAWS: u32 = 200_000;
/// Delay before evaluating, in milliseconds: one frame, so that the browser can paint the slider's change.
const PAINT_MS: u32 = 20;

/// The state of the sampling.
pub struct Sampled {
    /// `None` until all trials for this N have been sampled.
    pub evaluated: Option<Rc<Evaluated>>,
    /// Whether `evaluated` belongs to the current configuration. If not, it follows shortly.
    pub is_settled: bool,
}

/// Returns the evaluated samples for this configuration. While the metrics are visible, larger values of N are sampled
/// in advance, so that the sliders respond at once.
#[hook]
pub fn use_samples(config: &QuorumConfig, is_looked_at: bool) -> Sampled {
    let n_news = use_state(|| 0_u32);
    let timer = use_mut_ref(|| None::<Timeout>);
    let news = use_memo((), |()| Cell::new(0));
    {
        let (config, n_news, timer) = (config.clone(), n_news.setter(), timer.clone());
        let n_largest = if is_looked_at { N_MAX } else { config.n };
        use_effect_with((config.latency, config.script.seed, config.n, n_largest), move |_| {
            let on_news = Rc::new(move || {
                news.set(news.get() + 1);
                n_news.set(news.get());
            });
            draw(config.n..=n_largest, config, on_news, &timer);
            move || *timer.borrow_mut() = None
        });
    }
    let key = (config.latency, config.script.seed, config.n, config.r, config.w, run::is_drawn(config));
    let done = use_state(|| (None, None));
    {
        let (config, done) = (config.clone(), done.setter());
        use_effect_with(key, move |key| {
            let key = *key;
            let evaluate = move || done.set((Some(key), run::sampled_whole(&config).map(Rc::new)));
            let timer = Timeout::new(PAINT_MS, evaluate);
            move || drop(timer)
        });
    }
    Sampled { evaluated: done.1.clone(), is_settled: done.0 == Some(key) }
}

/// Samples slice by slice until all `sizes` are complete, and calls `on_progress` after each size.
fn draw(
    mut sizes: std::ops::RangeInclusive<u8>,
    config: QuorumConfig,
    on_news: Rc<dyn Fn()>,
    timer: &Rc<RefCell<Option<Timeout>>>,
) {
    let Some(n) = sizes.next() else { return };
    let next = timer.clone();
    *timer.borrow_mut() = Some(Timeout::new(0, move || {
        let of_size = QuorumConfig { n, ..config };
        let is_drawn = run::draw(&of_size, DRAWS);
        if is_drawn {
            on_news();
        }
        let left = if is_drawn { sizes } else { n..=*sizes.end() };
        draw(left, of_size, on_news, &next);
    }));
}

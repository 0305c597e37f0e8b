//! Caching lab: hit ratios, cache eviction policies (LRU, FIFO, CLOCK, SIEVE, S3-FIFO, LFU), invalidation, TTL
//! expiry, and the cache stampede (thundering herd) that overloads the database after a cold start.
//!
//! - `settings` maps the configuration and its `presses` to the query string
//! - `run` runs the model, and its `timeline` drives playback
//! - `picture` draws a few requests one at a time in `slots`. Large runs have `charts`: `cold_start` (the cache is
//!   flushed under load) and `policies` (hit ratios side by side)
//! - `view` is the page, and `tabs` has the theory and the metrics

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use run::CacheRun;
use run::slots::SlotsMoment;
use settings::CacheConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CACHE;

lab_entry!(LAB, CacheConfig, cache, cache_static);

impl LabSpec for CacheConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", strings::BESIDE),
        ("by-size", strings::BY_SIZE),
        ("figures", strings::METRICS),
        ("expiry", strings::EXPIRY),
        ("more", strings::MORE),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::CacheLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        // Cache the run, because a lesson re-renders its figures whenever the page changes.
        let run = LAST_STATIC_RUN.with(|cache| cache.get_or_compute(&self.scenario(), CacheRun::compute));
        let is_narrow = props.viewport.is_narrow;
        let is_playing = false;
        let is_asking = false;
        match &*run {
            CacheRun::ColdStart(run) => picture::cold_start::render(self, run, self.at, is_narrow, is_playing),
            CacheRun::Policies(counts) => picture::policies::render(counts, self.policy, is_narrow, is_asking),
            CacheRun::Slots(run) => {
                let compares = !run.has_photos;
                let presses = Presses::default();
                let options = picture::slots::Options { is_narrow, compares, is_asking, n_users: 1, presses };
                picture::slots::picture(SlotsMoment::new(run, self.policy, self.at, is_playing), &options)
            }
        }
    }

    fn summary(&self) -> RunSummary {
        let run = CacheRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}

thread_local! {
    static LAST_STATIC_RUN: LastResult<CacheConfig, CacheRun> = const { LastResult::new() };
}

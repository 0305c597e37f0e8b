//! Caching lab: hit ratios, cache eviction policies (LRU, FIFO, CLOCK, SIEVE, S3-FIFO, LFU), TTL expiry, and the cache
//! stampede (thundering herd) that overloads the database after a cold start.
//!
//! `settings` maps the configuration to the query string, and `run` runs the model. There are three views, each with
//! its own visualisation: `cold_start` (the cache is flushed under load), `policies` (hit ratios side by side) and
//! `steps` (a few requests, one at a time). `timeline` is the playback index of the cold start, `strings` holds the UI
//! strings and `challenge` checks goals. `view` assembles the page, and `tabs` shows the `panels` below the
//! visualisation.

mod caption;
mod challenge;
mod cold_start;
mod panels;
mod policies;
mod run;
mod settings;
mod steps;
mod strings;
mod tabs;
mod theory;
mod timeline;
mod view;

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::sections::last_result::LastResult;
use crate::labs::{self, EmbedOption};
use run::CacheRun;
use settings::CacheConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CACHE;

pub type Spec = CacheConfig;

impl LabSpec for CacheConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        labs::TIMELINE,
        ("beside", strings::BESIDE),
        ("by-size", strings::BY_SIZE),
        ("figures", strings::METRICS),
        ("expiry", strings::EXPIRY),
        ("more", strings::MORE),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn page() -> Html {
        html! { <view::CacheLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        // Cache the run, because a lesson re-renders its figures whenever the page changes.
        let run = LAST_STATIC_RUN.with(|cache| cache.get_or_compute(&self.scenario(), CacheRun::compute));
        view::render(self, &run, self.at, props.viewport.is_narrow, false, false)
    }

    fn summary(&self) -> RunSummary {
        let run = CacheRun::compute(self);
        RunSummary { text: strings::report(self, &run), fingerprint: run.fingerprint() }
    }
}

thread_local! {
    static LAST_STATIC_RUN: LastResult<CacheConfig, CacheRun> = const { LastResult::new() };
}

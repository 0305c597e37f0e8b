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
mod timeline;
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::last_result::LastResult;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use run::CacheRun;
use settings::CacheConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CACHE;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(CacheConfig::SETTINGS) }>(CacheConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::CacheLab /> },
    report,
    canonical: |query| CacheConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "v4m5v1f"),
        ("show=rules&keys=5000&zipf=0.80&asks=change&room=300&seed=7", "q5qb6s4"),
        ("rule=sieve&keys=2000&room=500&db=100&busy=60&each=on&late=on&seed=3", "tet6pp0"),
        ("show=steps&typed=a+b+c+a+d+a&places=2&rule=lfu", "qkfk0xb"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = cache_static::cache_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = CacheConfig::from_query(&props.query).0;
    // Cache the run, because a lesson re-renders its figures whenever the page changes.
    let run = LAST_STATIC_RUN.with(|cache| cache.get_or_compute(&config.scenario(), CacheRun::compute));
    view::render(&config, &run, config.at, props.viewport.is_narrow, false, false)
}

thread_local! {
    static LAST_STATIC_RUN: LastResult<CacheConfig, CacheRun> = const { LastResult::new() };
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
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

fn report(query: &str) -> Report {
    let (config, warnings) = CacheConfig::from_query(query);
    let run = CacheRun::compute(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}

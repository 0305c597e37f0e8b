//! The cache lab: what a cache spares the database behind it, which rule spares most, and what happens when the cache
//! is empty.
//!
//! `settings` are what a link carries, and `run` puts it to the model. A visit looks at one of three things: the
//! `morning` on which the cache is emptied, the `rules` side by side, or a few requests one by one (`steps`). Each of
//! them has a picture. `film` lets a playhead move through the morning, `words` says what came of it all, and
//! `challenge` marks goals. The `view` puts the page together; the `panels` stand below the picture.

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

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::last_result::Newest;
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::CacheRun;
use settings::CacheConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::CACHE;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(CacheConfig::SETTINGS) }>(CacheConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::CacheLab /> },
    report,
    canonical: |query| CacheConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "v4m5v1f"),
        ("show=rules&keys=5000&zipf=0.80&asks=change&room=300&seed=7", "q5qb6s4"),
        ("rule=sieve&keys=2000&room=500&db=100&busy=60&each=on&late=on&seed=3", "tet6pp0"),
        ("show=steps&typed=a+b+c+a+d+a&places=2&rule=lfu", "qkfk0xb"),
    ],
};

later! { pub static PICTURE: PictureQuery = cache_picture::cache_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    let config = CacheConfig::from_query(&shown.query).0;
    // A lesson draws its figure again whenever the page changes.
    let run = DRAWN.with(|newest| newest.of(&config.scenario(), CacheRun::of));
    view::picture(&config, &run, config.at, shown.room.is_narrow, false)
}

thread_local! {
    static DRAWN: Newest<CacheConfig, CacheRun> = const { Newest::none() };
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", strings::BESIDE),
    ("by-size", strings::BY_SIZE),
    ("figures", strings::FIGURES),
    ("expiry", strings::EXPIRY),
    ("more", strings::MORE),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = CacheConfig::from_query(query);
    let run = CacheRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), notes }
}

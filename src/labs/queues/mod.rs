//! Queueing theory lab: how response time and tail latency grow with utilisation, by closed form (M/M/1, M/M/c, M/G/1)
//! and by simulation. It also covers shared and per-server queues, fan-out and the universal scalability law.
//!
//! `settings` maps the configuration to the query string. `run` simulates the requests, evaluates the closed forms and
//! samples the latency curve. `strings` holds the UI strings and `challenge` checks goals. The rest is Yew: `view` has
//! the animated queue, and the lazy-loaded `tabs` show the `panels`.

mod challenge;
mod panels;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use run::QueuesRun;
use settings::QueuesConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::QUEUES;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(QueuesConfig::SETTINGS) }>(QueuesConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::QueuesLab /> },
    report,
    canonical: |query| QueuesConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "t3kszyn"),
        ("busy=95&n=10&line=turns&work=uneven&slow=2&seed=7", "5xjrr02"),
        ("busy=110&n=3&line=chance&work=even&s=10ms&requests=20000", "7ypnjk6"),
    ],
};

later! { pub static PICTURE: PictureQuery = queues_picture::queues_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    let config = QueuesConfig::from_query(&shown.query).0;
    view::drawn(&QueuesRun::of(&config), config.at, config.promise, shown.room.is_narrow)
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    ("beside", strings::BESIDE),
    ("by-load", strings::CURVE),
    ("times", strings::TIMES),
    ("presence", strings::PRESENCE),
    ("ways", strings::WAYS),
    ("machines", strings::MACHINES),
    ("more", strings::SETTINGS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = QueuesConfig::from_query(query);
    let run = QueuesRun::of(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.outcome.fingerprint_text(), notes }
}

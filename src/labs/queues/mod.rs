//! The queues lab: how long requests wait for servers, as a formula says it and as it happens.
//!
//! `settings` are what a link carries. `run` puts it to the model: the simulated requests, what the formulae say, and a
//! curve over all loads. `words` say what the outcome is, and `challenge` marks goals. The rest is Yew: the `view` with
//! the picture that plays, and what stands `below` with its `panels`.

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

/// The lab's code.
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

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    let config = QueuesConfig::from_query(&shown.query).0;
    view::drawn(&QueuesRun::of(&config), config.at, config.promise, shown.room.is_narrow)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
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

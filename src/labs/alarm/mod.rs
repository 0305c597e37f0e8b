//! The lab on alarms: some requests fail, and after a while somebody is woken, or should not have been.
//!
//! `settings` are what a link carries. `run` puts it to the model and says what matters of it. `picture` says what is
//! drawn at a moment, `words` what it comes to, and `challenge` marks goals: all pure. The rest is Yew: the `drawing`,
//! the `canvas` over its chart, the `view` of the page, and what is fetched later, `below` with the months of `quiet`.

mod below;
mod canvas;
mod challenge;
mod drawing;
mod picture;
mod quiet;
mod run;
mod settings;
mod view;
mod words;

use yew::{Html, html};

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::kit::film_stage;
use crate::kit::later::later;
use crate::kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use settings::AlarmConfig;

const LAB: Lab = content::rows::ALARM;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(AlarmConfig::SETTINGS) }>(AlarmConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::AlarmLab /> },
    report,
    canonical: |query| AlarmConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "xyw7vqx"),
        ("errors=10m%201%25&objective=99.5&seed=7", "548vecw"),
        ("errors=0s%200.05%25&load=10&least=2&short=off", "p2jcjfm"),
        ("errors=10m%2010%25&load=1000", "dp66wtg"),
        ("errors=0s%200.05%25&load=100&hour=off", "9xgx58q"),
        ("errors=1h%205%25;%202h%200%25&least=3&seed=9", "bycpt3h"),
        ("objective=99.99&short=off&ticket=off", "83kxj78"),
        ("errors=10m%20100%25;%2010m20s%200%25&run=12h&at=1h", "jjkcm1z"),
    ],
};

later! { pub static PICTURE: PictureQuery = alarm_picture::alarm_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    view::still_picture(&AlarmConfig::from_query(&shown.query).0, shown.room)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", film_stage::SETTINGS),
    ("quiet", words::QUIET),
    ("rules-file", words::EXPORT),
    ("results", film_stage::RESULTS),
    ("by-rule", words::BY_RULE),
    ("slow", words::SLOW),
    ("service", words::SERVICE),
    ("alarms", words::ALARMS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = AlarmConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    let facts = run::facts(&config.run, &outcome);
    let text = words::report(&config.run, &outcome, &facts, &run::quiet_months(&config.run));
    Report { text, fingerprint: outcome.fingerprint(), notes }
}

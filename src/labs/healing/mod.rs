//! The lab on self-healing: something breaks, grows or is replaced, and Kubernetes takes its time to put it right.
//!
//! `settings` are what a link carries. `run` puts it to the model and makes it ready for the timeline. `picture` and
//! `cups` say what is drawn, `words` what it comes to, and `challenge` marks goals. The rest is Yew: the `drawing`, the
//! `view` of the page, and what is fetched later, `below`.

mod below;
mod challenge;
mod cups;
mod drawing;
mod picture;
mod run;
mod settings;
mod view;
mod words;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::kit::film_stage;
use crate::kit::later::later;
use crate::kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use settings::HealingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::HEALING;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(HealingConfig::SETTINGS) }>(HealingConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::HealingLab /> },
    report,
    canonical: |query| HealingConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "0g10r42"),
        ("trouble=load&pods=3&busy=67&scale=80", "cr1r39n"),
        ("trouble=database&asks=on&run=20", "cbgw4bb"),
        ("busy=70&trouble=update&version=slow", "6rzs33q"),
        ("nodes=5&pods=20&grace=40&tolerate=30", "6ay9yh4"),
    ],
};

later! { pub static PICTURE: PictureQuery = healing_picture::healing_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    view::still_picture(&HealingConfig::from_query(&shown.query).0, shown.room)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", film_stage::SETTINGS),
    ("results", film_stage::RESULTS),
    ("log-panel", film_stage::LOG),
    ("what-happens", words::WHAT),
    ("nodes-and-pods", words::CLUSTER),
    ("silence", words::SILENCE),
    ("probes", words::PROBES),
    ("changes", words::CHANGES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = HealingConfig::from_query(query);
    let outcome = run::outcome(&config.run);
    Report { text: words::report(&config.run, &outcome), fingerprint: outcome.fingerprint(), notes }
}

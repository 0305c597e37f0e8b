//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::run::{HIDDEN, Judged, fingerprint, longest};
use super::settings::FlipsConfig;
use super::words;
use crate::experiment::words as labels;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::kit::fields::{fields, session_tools};
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::panel::{hint, nothing, panel};
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::table::{head, row, table};
use crate::ui::take::{Said, take};

const LONG_DRAWER: &str = "drawer-long";

/// What the panels below the picture are made from.
pub struct Below {
    pub session: Session<FlipsConfig>,
    pub judged: Rc<Vec<Judged>>,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    let config = &of.session.config;
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, challenges(super::LAB.id, |name, value| condition(name, value, config))),
        drawer("drawer-ways", words::WAYS, ways(&of.judged)),
        drawer(LONG_DRAWER, words::LONG, long(*of.open == Some(LONG_DRAWER))),
        drawer("drawer-settings", words::SETTINGS, settings(&of.session)),
        drawer("drawer-share", labels::SHARE, take_along(of)),
    ];
    kit::drawers(&of.open, all)
}

/// What comes of all ways to change as many bits, for each check.
fn ways(all: &[Judged]) -> Html {
    let line = |judged: &Judged| {
        let parts = judged.parts.map(|parts| [parts.repaired, parts.noticed, parts.fooled].map(words::part));
        let cells = std::iter::once(judged.code.n_check().to_string()).chain(parts.unwrap_or_default());
        row(words::code(judged.code), cells.collect())
    };
    let rows = all.iter().map(line).collect();
    panel("ways", words::WAYS, vec![hint(words::WAYS_HINT), table(words::WAYS, &head(&words::WAYS_HEAD), rows)])
}

/// Up to which length a message is safe. Finding out takes a moment, so it waits until somebody looks.
fn long(is_open: bool) -> Html {
    let figures = || {
        let line = |(n_flips, lengths): (u32, &[Option<u32>; 2])| {
            row(n_flips.to_string(), lengths.iter().map(|length| words::up_to(*length)).collect())
        };
        table(words::LONG, &head(&words::LONG_HEAD), HIDDEN.into_iter().zip(longest()).map(line).collect())
    };
    panel("long", words::LONG, vec![hint(words::LONG_HINT), if is_open { figures() } else { nothing() }])
}

fn settings(session: &Session<FlipsConfig>) -> Html {
    html! {
        <div class="panel">
            { fields(session, "many", &["message", "lost", "length"]) }
            <p class="tools">{ session_tools(session, words::RESET) }</p>
        </div>
    }
}

fn take_along(of: &Below) -> Html {
    let config = of.session.config.clone();
    let query = {
        let config = config.clone();
        move || config.to_signed_query(&fingerprint(&config))
    };
    take(super::LAB.id, query, move || words::report(&config), &of.site, &of.said)
}

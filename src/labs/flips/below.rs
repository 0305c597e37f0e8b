//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::run::{HIDDEN, Judged, fingerprint, longest};
use super::settings::FlipsConfig;
use super::words;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::{fields, session_tools};
use crate::kit::frame::Frame;
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;
use crate::ui::panel::{hint, nothing, panel};
use crate::ui::table::{head, row, table};

const LONG_DRAWER: &str = "drawer-long";

/// What the drawers are made from.
#[derive(Clone)]
pub struct FlipsVisit {
    pub session: Session<FlipsConfig>,
    pub judged: Rc<Vec<Judged>>,
    pub frame: Frame,
}

static PANELS: Panels<FlipsVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config))),
        drawer("drawer-ways", words::WAYS, |of| ways(&of.judged)),
        drawer(LONG_DRAWER, words::LONG, |of| long(of.frame.has_open(LONG_DRAWER))),
        drawer(SETTINGS_DRAWER, words::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| words::report(&of.session.config),
};

/// All that the lab offers.
pub fn drawers(of: &FlipsVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| {
        of.session.config.to_signed_query(&fingerprint(&of.session.config))
    })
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

//! Lazy-loaded chunk of the error-codes lab: the tabs below the visualisation.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::run::{HIDDEN, Judged, fingerprint, longest};
use super::settings::FlipsConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::{fields, session_tools};
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, nothing, panel};

const LONG_DRAWER: &str = "drawer-long";

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct FlipsVisit {
    pub session: Session<FlipsConfig>,
    pub judged: Rc<Vec<Judged>>,
    pub frame: Frame,
}

static PANELS: Panels<FlipsVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config))),
        drawer("drawer-ways", strings::WAYS, |of| ways(&of.judged)),
        drawer(LONG_DRAWER, strings::LONG, |of| long(of.frame.has_open(LONG_DRAWER))),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| strings::report(&of.session.config),
};

pub fn drawers(of: &FlipsVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| {
        of.session.config.to_signed_query(&fingerprint(&of.session.config))
    })
}

/// Renders each code's outcomes over all error patterns with the current number of flipped bits.
fn ways(all: &[Judged]) -> Html {
    let line = |judged: &Judged| {
        let parts = judged.parts.map(|parts| [parts.repaired, parts.noticed, parts.fooled].map(strings::part));
        let cells = std::iter::once(judged.code.n_check().to_string()).chain(parts.unwrap_or_default());
        row(strings::code(judged.code), cells.collect())
    };
    let rows = all.iter().map(line).collect();
    panel("ways", strings::WAYS, vec![hint(strings::WAYS_HINT), table(strings::WAYS, &head(&strings::WAYS_HEAD), rows)])
}

/// Renders the maximum message length that each CRC protects. The search is slow, so it only runs while the tab is
/// open.
fn long(is_open: bool) -> Html {
    let figures = || {
        let line = |(n_flips, lengths): (u32, &[Option<u32>; 2])| {
            row(n_flips.to_string(), lengths.iter().map(|length| strings::up_to(*length)).collect())
        };
        table(strings::LONG, &head(&strings::LONG_HEAD), HIDDEN.into_iter().zip(longest()).map(line).collect())
    };
    panel("long", strings::LONG, vec![hint(strings::LONG_HINT), if is_open { figures() } else { nothing() }])
}

fn settings(session: &Session<FlipsConfig>) -> Html {
    html! {
        <div class="panel">
            { fields(session, "many", &["message", "lost", "length"]) }
            <p class="tools">{ session_tools(session, strings::RESET) }</p>
        </div>
    }
}

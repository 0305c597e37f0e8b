//! What is fetched once the picture stands: all that the lab offers below it.

use yew::prelude::*;

use super::challenge::condition;
use super::controls::more;
use super::own_keys::own_keys;
use super::panels::{details, hot_keys, sizing, touches};
use super::routing::routes;
use super::run::{Measure, Placed, task};
use super::settings::Source;
use super::strategies::strategies;
use super::view::PlacementState;
use super::words;
use crate::kit::drawers::{Panels, challenges_drawer, drawer, moving_drawer};
use crate::kit::frame::Frame;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;
use crate::ui::panel::once_running;
use crate::work::Offer;

/// What the drawers are made from.
#[derive(Clone)]
pub struct PlacementVisit {
    pub shown: PlacementState,
    /// What is shown in the picture's columns, and what chooses it.
    pub measure: (Measure, UseStateSetter<Option<Measure>>),
    pub frame: Frame,
    /// The placing of the keys. It is offered to workers here, so that the first load has no code for them.
    pub offer: Offer<Placed>,
}

static PANELS: Panels<PlacementVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| marked(&of.shown)),
        moving_drawer("drawer-strategies", words::STRATEGIES, strategies),
        drawer("drawer-details", words::DETAILS, |of| figures(&of.shown)),
        drawer("drawer-own", words::OWN, |of| own(&of.shown)),
        drawer("drawer-sizing", words::SIZING, |of| sizing(&of.shown)),
        drawer("drawer-routes", words::routing::TITLE, |of| {
            once_running(|| routes(&of.shown, of.frame.room.is_narrow))
        }),
    ],
    report: |of| words::report(of.shown.config(), &of.shown.run),
};

/// All that the lab offers.
pub fn drawers(of: &PlacementVisit) -> Html {
    let config = of.shown.config();
    // Own keys are on the page, and would have to be copied for each change.
    if config.source != Source::Own {
        of.offer.whole(task(config));
    }
    let stamp = format!("{} {}", of.shown.session.stamp(), of.shown.run.fingerprint());
    of.frame.drawers(of, &PANELS, &stamp, |of| of.shown.config().to_signed_query(&of.shown.run.fingerprint()))
}

fn figures(shown: &PlacementState) -> Html {
    html! { <div class="panels">{ details(shown) }{ touches(shown) }{ hot_keys(shown) }</div> }
}

fn own(shown: &PlacementState) -> Html {
    once_running(|| html! { <div class="panels">{ own_keys(shown) }{ more(&shown.session) }</div> })
}

fn marked(shown: &PlacementState) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown.config(), &shown.run))
}

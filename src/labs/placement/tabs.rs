//! The lab's tabs, which are lazy-loaded after the visualisation.

use yew::prelude::*;

use super::challenge::condition;
use super::controls::more;
use super::key_import::own_keys;
use super::panels::{details, hot_keys, sizing, touches};
use super::routing::routes;
use super::run::{Measure, Placed, task};
use super::settings::Source;
use super::strategies::strategies;
use super::strings;
use super::view::PlacementState;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::layout::Frame;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, challenges_drawer, drawer, moving_drawer};
use crate::platform::jobs::Offer;
use crate::ui::widgets::once_running;

/// Input of the lab's tabs.
#[derive(Clone)]
pub struct PlacementVisit {
    pub shown: PlacementState,
    /// The measure shown in the visualisation, and its setter.
    pub measure: (Measure, UseStateSetter<Option<Measure>>),
    pub frame: Frame,
    /// Handle for running the placement job in Web Workers. It is used here, to keep the worker code out of the lab's
    /// first chunk.
    pub offer: Offer<Placed>,
}

static PANELS: Panels<PlacementVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| marked(&of.shown)),
        moving_drawer("drawer-strategies", strings::STRATEGIES, strategies),
        drawer("drawer-details", strings::DETAILS, |of| figures(&of.shown)),
        drawer("drawer-own", strings::OWN, |of| own(&of.shown)),
        drawer("drawer-sizing", strings::SIZING, |of| sizing(&of.shown)),
        drawer("drawer-routes", strings::routing::TITLE, |of| {
            once_running(|| routes(&of.shown, of.frame.room.is_narrow))
        }),
    ],
    report: |of| strings::report(of.shown.config(), &of.shown.run),
};

/// Renders the tabs.
pub fn drawers(of: &PlacementVisit) -> Html {
    let config = of.shown.config();
    // Imported keys stay on the main thread, since they would have to be copied for every change.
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

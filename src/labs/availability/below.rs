//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::bench::Bench;
use super::challenge::condition;
use super::panels::{improve, nines, replicas, rhythms};
use super::run::AvailabilityRun;
use super::words;
use super::year::simulated_year;
use crate::kit::drawers::{Panels, challenges_drawer, drawer, moving_drawer};
use crate::kit::frame::Frame;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;

/// What the drawers are made from.
#[derive(Clone)]
pub struct AvailabilityVisit {
    pub bench: Bench,
    pub run: Rc<AvailabilityRun>,
    pub frame: Frame,
}

static PANELS: Panels<AvailabilityVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.bench.session.config, &of.run))
        }),
        moving_drawer("drawer-improve", words::IMPROVE, |of| improve(&of.bench, &of.run)),
        drawer(
            "drawer-year",
            words::YEAR,
            |of| html! { <div class="panels">{ simulated_year(&of.bench, &of.run) }</div> },
        ),
        moving_drawer(
            "drawer-replicas",
            words::REPLICAS,
            |of| html! { <div class="panels">{ replicas(&of.bench) }</div> },
        ),
        drawer(
            "drawer-nines",
            words::NINES,
            |of| html! { <div class="panels">{ rhythms(&of.run) }{ nines(&of.run) }</div> },
        ),
    ],
    report: |of| words::report(&of.bench.session.config, &of.run),
};

/// All that the lab offers.
pub fn drawers(of: &AvailabilityVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.bench.session.stamp(), |of| {
        of.bench.session.config.to_signed_query(&of.run.fingerprint())
    })
}

//! The availability lab's tabs, which are lazy-loaded after the diagram has rendered.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::context::Bench;
use super::panels::{improve, nines, replicas, rhythms};
use super::run::AvailabilityRun;
use super::simulated_year::simulated_year;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::layout::Frame;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, challenges_drawer, drawer, moving_drawer};

/// Inputs of the tabs.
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
        moving_drawer("drawer-improve", strings::IMPROVE, |of| improve(&of.bench, &of.run)),
        drawer(
            "drawer-year",
            strings::YEAR,
            |of| html! { <div class="panels">{ simulated_year(&of.bench, &of.run) }</div> },
        ),
        moving_drawer(
            "drawer-replicas",
            strings::REPLICAS,
            |of| html! { <div class="panels">{ replicas(&of.bench) }</div> },
        ),
        drawer(
            "drawer-nines",
            strings::NINES,
            |of| html! { <div class="panels">{ rhythms(&of.run) }{ nines(&of.run) }</div> },
        ),
    ],
    report: |of| strings::report(&of.bench.session.config, &of.run),
};

/// Renders the tabs.
pub fn drawers(of: &AvailabilityVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.bench.session.stamp(), |of| {
        of.bench.session.config.to_signed_query(&of.run.fingerprint())
    })
}

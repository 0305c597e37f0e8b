//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::bench::Bench;
use super::challenge::condition;
use super::panels::{improve, nines, replicas, rhythms};
use super::results::take_along;
use super::run::Run;
use super::words;
use super::year::simulated_year;
use crate::experiment::words as said;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::take::Said;

/// What it is made from.
#[derive(Clone)]
pub struct Below {
    pub bench: Bench,
    pub run: Rc<Run>,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    let Below { bench, run, .. } = of;
    let config = &bench.session.config;
    let marked = challenges(super::LAB.id, |name, value| condition(name, value, config, run));
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, marked),
        drawer("drawer-improve", words::IMPROVE, improve(bench, run)),
        drawer("drawer-year", words::YEAR, html! { <div class="panels">{ simulated_year(bench, run) }</div> }),
        drawer("drawer-replicas", words::REPLICAS, html! { <div class="panels">{ replicas(bench) }</div> }),
        drawer("drawer-nines", words::NINES, html! { <div class="panels">{ rhythms(run) }{ nines(run) }</div> }),
        drawer("drawer-share", said::SHARE, take_along(config, run, &of.site, &of.said)),
    ];
    kit::drawers(&of.open, all)
}

//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::StoredValue;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side, Story};
use super::strings;
use super::tabs;
use crate::lab_kit::cluster_page::{ClusterSpec, timed_controls};
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings::{self as labels, stored_value};
use crate::lab_kit::sim::system::{System, end, static_clusters, trace_indexes};
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;
use crate::ui::widgets::placeholder;
use crate::viz::replay_cluster::MessageStyle;

lazy_view! { static FINITE: (CapConfig, bool) => FiniteRun = cap_tabs::cap_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<CapConfig> = cap_tabs::cap_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<CapConfig> = cap_tabs::cap_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<CapConfig> = ClusterSpec {
    class: "simulated cap side-by-side",
    controls: timed_controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(CapConfig, bool)) -> FiniteRun {
    FiniteRun::new(systems(config, &CapRun::new(config)), *is_narrow)
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (side_run, config) = (side.clone(), config.clone());
        let stored_at = Rc::new(move |at| side_run.stored_at(&config, at));
        System::new(strings::side(side.side), side.stats.experiment.clone(), message_styles(side.side), stored_at)
    };
    run.sides.iter().map(system).collect()
}

/// Returns the values that each replica serves, without hints.
fn served_lines(side: &SideRun, config: &CapConfig, at: Tick) -> Vec<Vec<String>> {
    let replica_lines = |(stored, _): &(Vec<StoredValue>, bool)| {
        stored.iter().filter(|entry| !entry.is_hint).map(stored_value).collect()
    };
    side.stored_at(config, at).iter().map(replica_lines).collect()
}

fn message_styles(side: Side) -> &'static [MessageStyle] {
    match side {
        Side::Cp | Side::Strong => CONSENSUS,
        _ => LEADERLESS,
    }
}

/// Renders a scenario without interaction.
pub fn static_view(config: &CapConfig, viewport: Viewport) -> Html {
    let run = CapRun::new(config);
    let systems = systems(config, &run);
    let at = config.initial_playhead(end(&trace_indexes(&systems)));
    let lines: Vec<_> = run.sides.iter().map(|side| served_lines(side, config, at)).collect();
    static_clusters(strings::STAGE, &systems, &lines, viewport, at)
}

//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::StoredValue;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::controls;
use super::layout::Arrangement;
use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side};
use super::strings;
use super::tabs;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings::stored_value;
use crate::lab_kit::sim::system::{System, end, static_clusters, trace_indexes};
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;

lazy_view! { static FINITE: (CapConfig, bool) => FiniteRun = cap_tabs::cap_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<CapConfig> = cap_tabs::cap_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<CapConfig> = cap_tabs::cap_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<CapConfig> = ClusterSpec {
    class: "simulated cap side-by-side",
    controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario, and makes room in each layout for the C/A/P diagram.
fn finite_run((config, is_narrow): &(CapConfig, bool)) -> FiniteRun {
    let mut finite = FiniteRun::new(systems(config, &CapRun::new(config)), *is_narrow);
    let is_beside = finite.layouts.len() == 1 && !is_narrow;
    let (width, height) = if is_beside { Arrangement::Beside } else { Arrangement::Below }.extra_size();
    for layout in &mut finite.layouts {
        let size = &mut Rc::make_mut(layout).size;
        *size = (size.0 + width, size.1 + height);
    }
    finite
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (side_run, config) = (side.clone(), config.clone());
        let stored_at = Rc::new(move |at| side_run.stored_at(&config, at));
        let styles = if matches!(side.side, Side::Cp | Side::Strong) { CONSENSUS } else { LEADERLESS };
        System::new(strings::side(side.side), side.stats.experiment.clone(), styles, stored_at)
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

/// Renders a scenario without interaction.
pub fn static_view(config: &CapConfig, viewport: Viewport) -> Html {
    let run = CapRun::new(config);
    let systems = systems(config, &run);
    let at = config.initial_playhead(end(&trace_indexes(&systems)));
    let lines: Vec<_> = run.sides.iter().map(|side| served_lines(side, config, at)).collect();
    static_clusters(strings::STAGE, &systems, &lines, viewport, at)
}

//! Page component of the replication strategies lab: the strategies side by side on one timeline, with the story beside
//! them and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::FamiliesRun;
use super::settings::FamiliesConfig;
use super::snapshot::Snapshot;
use super::strings;
use super::svg::{self, RenderOptions, layout, longest_wait};
use super::tabs;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::sim::system::{System, end, trace_indexes};
use crate::platform::browser::IS_BROWSER;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;
use crate::ui::widgets::placeholder;
use crate::viz::replay_cluster::{ClusterView, animated, static_marks};

lazy_view! { static FINITE: (FamiliesConfig, bool) => FiniteRun = families_tabs::families_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<FamiliesConfig> = families_tabs::families_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<FamiliesConfig> = families_tabs::families_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<FamiliesConfig> = ClusterSpec {
    class: "simulated families side-by-side",
    controls: super::scenes::scenes,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(FamiliesConfig, bool)) -> FiniteRun {
    FiniteRun::new(FamiliesRun::compute(config).systems(config), *is_narrow)
}

/// Returns whether to use the compact layout, in which the data centres are side by side instead of stacked.
pub fn is_small(viewport: Viewport) -> bool {
    viewport.is_narrow || viewport.is_low
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &FamiliesConfig, viewport: Viewport) -> Html {
    let systems = FamiliesRun::compute(config).systems(config);
    let at = config.initial_playhead(end(&trace_indexes(&systems)));
    svg::render_all(&systems, at, is_small(viewport))
}

//! Page component of the single-leader lab: the cluster, with the main controls beside it and the tabs below.

use yew::prelude::*;

use super::controls::main_controls;
use super::settings::LeaderConfig;
use super::tabs;
use super::{run, strings};
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::SINGLE_LEADER;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::panels::stored_lines;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::ui::widgets::hint;
use crate::viz::playback::trace_index::TraceIndex;
use crate::viz::replay_cluster::layout::Size;
use crate::viz::replay_cluster::{ClusterView, static_cluster};

lazy_view! { static FINITE: (LeaderConfig, bool) => FiniteRun = single_leader_tabs::single_leader_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<LeaderConfig> = single_leader_tabs::single_leader_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<LeaderConfig> = single_leader_tabs::single_leader_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<LeaderConfig> = ClusterSpec {
    class: "simulated single-leader",
    controls: main_controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(LeaderConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config.clone())], *is_narrow)
}

fn system(config: LeaderConfig) -> System {
    let experiment = run::unchecked(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::new(
        super::LAB.title,
        experiment,
        SINGLE_LEADER,
        std::rc::Rc::new(move |at| stored_at(&protocol, &setup, at)),
    )
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &LeaderConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let index = TraceIndex::new(experiment.recording.clone());
    let at = config.initial_playhead(index.end());
    let values = stored_lines(&stored_at(&config.protocol(), &config.setup(), at));
    let cluster = ClusterView {
        index: &index,
        styles: SINGLE_LEADER,
        holdings: &values,
        size,
        violating: &experiment.violating_ops(),
        sites: None,
        label: super::LAB.title,
    };
    static_cluster(&cluster, at)
}

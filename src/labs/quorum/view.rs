//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::sizes;
use super::run::{self, ClosedForm};
use super::settings::QuorumConfig;
use super::strings;
use super::tabs;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::LEADERLESS;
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

lazy_view! { static FINITE: (QuorumConfig, bool) => FiniteRun = quorum_tabs::quorum_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<QuorumConfig> = quorum_tabs::quorum_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<QuorumConfig> = quorum_tabs::quorum_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<QuorumConfig> = ClusterSpec {
    class: "simulated quorum",
    controls: sizes,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(QuorumConfig, bool)) -> FiniteRun {
    let protocol = config.protocol();
    let system = System::simulate(super::LAB.title, protocol.clone(), config.setup(), protocol.n, LEADERLESS);
    FiniteRun::new(vec![system], *is_narrow)
}

/// Returns the lines on each replica's card: its values, and a label if it is a spare.
fn cards(config: &QuorumConfig, at: Tick) -> Vec<Vec<String>> {
    let mut lines = stored_lines(&stored_at(&config.protocol(), &config.setup(), at));
    for spare in lines.iter_mut().skip(config.n.into()) {
        spare.insert(0, strings::SPARE.to_owned());
    }
    lines
}

/// Renders a scenario without interaction.
pub fn static_view(config: &QuorumConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let index = TraceIndex::new(experiment.recording.clone());
    let at = config.initial_playhead(index.end());
    let lines = cards(config, at);
    let view = ClusterView {
        index: &index,
        styles: LEADERLESS,
        holdings: &lines,
        size,
        violating: &experiment.violating_ops(),
        sites: None,
        label: super::LAB.title,
    };
    static_cluster(&view, at)
}

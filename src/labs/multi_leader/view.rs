//! Page component of the multi-leader lab: the data centres, with the main controls beside them and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::StoredValue;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::main_controls;
use super::run::MultiLeaderRun;
use super::settings::MultiConfig;
use super::strings;
use super::tabs;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::MULTI_LEADER;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::viz::replay_cluster::layout::Size;
use crate::viz::replay_cluster::{ClusterView, static_cluster};

lazy_view! { static FINITE: (MultiConfig, bool) => FiniteRun = multi_leader_tabs::multi_leader_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<MultiConfig> = multi_leader_tabs::multi_leader_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<MultiConfig> = multi_leader_tabs::multi_leader_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<MultiConfig> = ClusterSpec {
    class: "simulated leaders",
    controls: main_controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(MultiConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config)], *is_narrow)
}

/// Runs the scenario and returns the system to visualise.
fn system(config: &MultiConfig) -> System {
    let experiment = Experiment::simulate(&config.protocol(), &config.setup(), config.n_replicas());
    let experiment = experiment.with_merging(config.conflicts == Conflicts::Merge);
    let (sites, config) = (config.site_layout(), config.clone());
    let values_at = Rc::new(move |at| MultiLeaderRun::stored_values_at(&config, at));
    System::new(super::LAB.title, experiment, MULTI_LEADER, values_at).with_sites(sites)
}

/// Returns the lines on each replica's card: one per key, listing all its values.
fn cards(config: &MultiConfig, at: Tick) -> Vec<Vec<String>> {
    // Merged writes show one value. Siblings show one each, even if they are equal.
    let is_merged = config.conflicts == Conflicts::Merge;
    let card = |(stored, _): (Vec<StoredValue>, bool)| {
        let mut lines: Vec<String> = Vec::new();
        for (nth, StoredValue { key, value, .. }) in stored.iter().enumerate() {
            let before = &stored[..nth];
            match before.last().filter(|last| last.key == *key) {
                None => lines.push(format!("{key}={value}")),
                Some(_) if is_merged && before.iter().any(|other| other.key == *key && other.value == *value) => {}
                Some(_) => {
                    if let Some(line) = lines.last_mut() {
                        line.push_str(", ");
                        line.push_str(&value.to_string());
                    }
                }
            }
        }
        lines
    };
    MultiLeaderRun::stored_values_at(config, at).into_iter().map(card).collect()
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &MultiConfig, size: Size) -> Html {
    let system = system(config);
    system.experiment.verdicts();
    let at = config.initial_playhead(system.index.end());
    let (values, index) = (cards(config, at), &system.index);
    let violating_ops = system.experiment.violating_ops();
    let System { styles, sites, name: label, .. } = system;
    let cluster = ClusterView { index, styles, holdings: &values, size, violating: &violating_ops, sites, label };
    static_cluster(&cluster, at)
}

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
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::message_styles::MULTI_LEADER;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{ClusterView, static_cluster};

type MultiLeaderPage = ReplayPage<MultiConfig>;

lazy_view! { static ACTION_MENU: MultiLeaderPage = multi_leader_tabs::multi_leader_action_menu(tabs::action_menu); }
lazy_view! { static GUARANTEES: MultiLeaderPage = multi_leader_tabs::multi_leader_guarantees(tabs::guarantees); }
lazy_view! { static LAZY_TABS: MultiLeaderPage = multi_leader_tabs::multi_leader_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<MultiConfig> = multi_leader_live::multi_leader_live(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn MultiLeaderLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <ReplayView {session} /> })
}

#[component]
fn ReplayView(ReplayProps { session }: &ReplayProps<MultiConfig>) -> Html {
    let systems = use_memo(session.config.run_key(), |config| vec![system(config)]);
    let page = use_replay_page(session, systems);
    let (action_menu, guarantees, tabs) =
        (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&GUARANTEES), use_lazy_idle(&LAZY_TABS));
    let values = cards(page.config(), page.playhead.at);
    // Run the checks first, because the visualisation marks the violations they find.
    let guarantees = guarantees.render(&page);
    let cluster =
        page.cluster_view(&page.systems[0], &values, page.layout.viewport.full_size(), action_menu.render(&page));
    let controls = page.memo("beside", |page| main_controls(&page.session));
    page.view(PageSlots {
        class: "simulated leaders",
        aria_labels: [strings::VISUALISATION, strings::MAIN_CONTROLS],
        stage: cluster,
        controls: html! { <>{ controls }{ guarantees }</> },
        below: tabs.render(&page),
        ..PageSlots::default()
    })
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

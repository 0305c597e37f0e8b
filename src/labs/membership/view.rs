//! Page component of the failure-detector lab: the ring of nodes, with the main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::protocols::membership::{CrashDetection, MembershipViews};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::MembershipRun;
use super::settings::{DetectorKind, MembershipConfig};
use super::svg::{Snapshot, layout, render};
use super::{strings, tabs};
use crate::lab_kit::cluster_page::{ClusterSpec, timed_controls};
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::MEMBERSHIP;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;
use crate::ui::widgets::dynamic_text;
use crate::viz::fault_menu::ClusterControls;
use crate::viz::fault_state::ClusterState;
use crate::viz::replay_cluster::{ClusterView, animated};

lazy_view! { static FINITE: (MembershipConfig, bool) => FiniteRun = membership_tabs::membership_finite(finite_run); }
lazy_view! { static ACTION_MENU: SimPage<MembershipConfig> = membership_tabs::membership_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<MembershipConfig> = membership_tabs::membership_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<MembershipConfig> = ClusterSpec {
    class: "simulated membership",
    controls: timed_controls,
    finite: &FINITE,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(MembershipConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config.clone(), &MembershipRun::compute(config))], *is_narrow)
}

/// Props of the lazy-loaded views: the page and its run.
#[derive(Clone)]
pub struct MembershipTabProps {
    pub page: SimPage<MembershipConfig>,
    pub run: MembershipRun,
}

/// Returns the keys of the main controls for a detector.
fn main_controls(detector: DetectorKind) -> &'static [&'static str] {
    match detector {
        DetectorKind::Swim => &["servers", "helpers", "patience"],
        DetectorKind::Timeout => &["servers", "silence"],
        DetectorKind::Accrual => &["servers", "phi", "assume"],
    }
}

/// Renders the times from the latest crash until it was first suspected, first declared and known to all.
fn detection_times(views: &MembershipViews, at: Tick) -> Html {
    let last = views.deaths.iter().rev().find(|crash| crash.at <= at);
    let after = |stage: fn(&CrashDetection) -> Option<Tick>| {
        let crash = last?;
        stage(crash).filter(|when| *when <= at).map(|when| when - crash.at)
    };
    let stages = [
        (strings::FIRST_SUSPECTED, after(|crash| crash.suspected)),
        (strings::FIRST_DECLARED, after(|crash| crash.declared)),
        (strings::ALL_KNOW, after(|crash| crash.known)),
    ];
    let stage = |(name, after): (&'static str, Option<Tick>)| {
        let label = after.map_or_else(|| strings::NOT_YET.to_owned(), strings::seconds);
        html! { <div key={name} class={after.map(|_| "reached")}><dt>{ name }</dt><dd>{ dynamic_text(label) }</dd></div> }
    };
    html! {
        <section class="stages" aria-label={strings::STAGES}>
            <p>{ dynamic_text(strings::since(last)) }</p>
            if !views.deaths.is_empty() { <dl>{ for stages.into_iter().map(stage) }</dl> }
        </section>
    }
}

fn system(config: MembershipConfig, run: &MembershipRun) -> System {
    let (protocol, setup) = (config.protocol(), config.setup());
    let stored_values = Rc::new(move |at| stored_at(&protocol, &setup, at));
    System::new(super::LAB.title, run.experiment.clone(), MEMBERSHIP, stored_values)
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &MembershipConfig, viewport: Viewport) -> Html {
    let MembershipRun { experiment, views, .. } = MembershipRun::compute(config);
    let at = config.initial_playhead(experiment.recording.end());
    let state = ClusterState::at(&*experiment.recording, at);
    render(&Snapshot::new(&views, state, at), viewport.is_narrow, &ClusterControls::default())
}

//! Page component of the single-leader lab: the cluster, with the main controls beside it and the tabs below.

use yew::prelude::*;

use super::controls::main_controls;
use super::run;
use super::settings::LeaderConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::live::fingerprint;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::SINGLE_LEADER;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;

lazy_view! { static FINITE: (LeaderConfig, bool) => FiniteRun = single_leader_tabs::single_leader_finite(finite_run); }
lazy_view! { static FINGERPRINT: LeaderConfig => String = single_leader_tabs::single_leader_fingerprint(fingerprint); }
lazy_view! { static ACTION_MENU: SimPage<LeaderConfig> = single_leader_tabs::single_leader_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<LeaderConfig> = single_leader_tabs::single_leader_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<LeaderConfig> = ClusterSpec {
    class: "simulated single-leader",
    controls: main_controls,
    finite: &FINITE,
    fingerprint: &FINGERPRINT,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(LeaderConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config.clone())], *is_narrow)
}

fn system(config: LeaderConfig) -> System {
    let experiment = run::experiment(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::new(
        super::LAB.title,
        experiment,
        SINGLE_LEADER,
        std::rc::Rc::new(move |at| stored_at(&protocol, &setup, at)),
    )
}

/// Renders a finite scenario without interaction.
pub fn static_view(config: &LeaderConfig, viewport: Viewport) -> Html {
    let run = finite_run(&(config.clone(), viewport.is_narrow));
    run.static_view(config.initial_playhead(run.timeline.end()))
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = single_leader_static::single_leader_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = LeaderConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

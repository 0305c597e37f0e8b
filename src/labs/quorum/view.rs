//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs below.

use yew::prelude::*;

use super::controls::sizes;
use super::settings::QuorumConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::live::fingerprint;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::LEADERLESS;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;

lazy_view! { static FINITE: (QuorumConfig, bool) => FiniteRun = quorum_tabs::quorum_finite(finite_run); }
lazy_view! { static FINGERPRINT: QuorumConfig => String = quorum_tabs::quorum_fingerprint(fingerprint); }
lazy_view! { static ACTION_MENU: SimPage<QuorumConfig> = quorum_tabs::quorum_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<QuorumConfig> = quorum_tabs::quorum_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<QuorumConfig> = ClusterSpec {
    class: "simulated quorum",
    controls: sizes,
    finite: &FINITE,
    fingerprint: &FINGERPRINT,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(QuorumConfig, bool)) -> FiniteRun {
    let protocol = config.protocol();
    let system = System::simulate(super::LAB.title, protocol.clone(), config.setup(), protocol.n, LEADERLESS);
    FiniteRun::new(vec![system], *is_narrow)
}

/// Renders a finite scenario without interaction.
pub fn static_view(config: &QuorumConfig, viewport: Viewport) -> Html {
    let run = finite_run(&(config.clone(), viewport.is_narrow));
    run.static_view(config.initial_playhead(run.timeline.end()))
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = quorum_static::quorum_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = QuorumConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs.

use yew::prelude::*;

use super::controls::sizes;
use super::settings::QuorumConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::quorums;
use crate::ui::lazy::lazy_view;

cluster_spec! {
    pub static PAGE: QuorumConfig = {
        class: "simulated core quorum",
        controls: sizes,
        story_shows_history: false,
        lazy_chunk: quorum_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
    }
}

/// Runs a finite scenario.
pub fn finite_run((config, is_narrow): &(QuorumConfig, bool)) -> FiniteRun {
    quorums::finite_run(super::LAB.title, &config.protocol(), &config.setup(), *is_narrow)
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = quorum_static::quorum_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = QuorumConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

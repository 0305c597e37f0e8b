//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs.

pub mod controls;
pub mod play;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::cluster::page::{ClusterRest, ClusterSpec, SharedRest};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::render_why;
use faultline_ui::lazy_view;

use self::controls::sizes;
use super::picture::description;
use super::picture::overlay::overlay;
use super::run::finite::finite_run;
use super::settings::QuorumConfig;
use super::tabs;

pub static PAGE: ClusterSpec<QuorumConfig> =
    ClusterSpec { class: "simulated core quorum", controls: sizes, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<QuorumConfig> = quorum_rest(ClusterRest {
        controls: play::controls,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(render_why),
        extend_stage: None,
        shared: SharedRest::NEW,
    });
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = quorum_static::quorum_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = QuorumConfig::from_query(&props.query).0;
    let is_narrow = true;
    finite_run(&config, is_narrow).clip(overlay, description::system)
}

//! The parts of the Raft lab's page.

mod controls;
mod log_editor;
pub mod play;

use faultline_lab_kit::cluster::page::{ClusterRest, ClusterSpec, SharedRest};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::why::render_why;

use super::run::finite;
use super::settings::RaftConfig;
use super::tabs;

pub static PAGE: ClusterSpec<RaftConfig> =
    ClusterSpec { class: "simulated raft", controls: controls::controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<RaftConfig> = raft_rest(ClusterRest {
        controls: play::controls,
        finite: finite::finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(render_why),
        extend_stage: None,
        shared: SharedRest::NEW,
    });
}

//! The parts of the multi-leader lab's page.

pub mod controls;
mod play;

use faultline_lab_kit::cluster::page::{ClusterRest, ClusterSpec, SharedRest};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::why::render_why;

use self::controls::main_controls;
use super::run::finite::finite_run;
use super::settings::MultiConfig;
use super::tabs;

pub static PAGE: ClusterSpec<MultiConfig> =
    ClusterSpec { class: "simulated leaders", controls: main_controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<MultiConfig> = multi_leader_rest(ClusterRest {
        controls: play::controls,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(render_why),
        extend_stage: None,
        shared: SharedRest::NEW,
    });
}

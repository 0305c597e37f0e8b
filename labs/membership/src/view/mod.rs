//! The parts of the failure-detector lab's page.

pub mod controls;

use faultline_lab_kit::cluster::page::{ClusterRest, ClusterSpec, SharedRest};
use faultline_lab_kit::lazy_rest;

use self::controls::controls;
use super::run::finite::finite_run;
use super::settings::MembershipConfig;
use super::tabs;

pub static PAGE: ClusterSpec<MembershipConfig> = ClusterSpec { class: "simulated membership", controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<MembershipConfig> = membership_rest(ClusterRest {
        controls,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: None,
        extend_stage: None,
        shared: SharedRest::NEW,
    });
}

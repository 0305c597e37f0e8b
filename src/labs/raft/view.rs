//! The parts of the Raft lab's page.

use super::settings::RaftConfig;
use super::{controls, finite, tabs};
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::live::fingerprint;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::page::SimPage;
use crate::ui::lazy::lazy_view;

lazy_view! { static FINITE: (RaftConfig, bool) => FiniteRun = raft_tabs::raft_finite(finite::finite_run); }
lazy_view! { static FINGERPRINT: RaftConfig => String = raft_tabs::raft_fingerprint(fingerprint); }
lazy_view! { static ACTION_MENU: SimPage<RaftConfig> = raft_tabs::raft_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<RaftConfig> = raft_tabs::raft_tabs(tabs::render_tabs); }

pub static PAGE: ClusterSpec<RaftConfig> = ClusterSpec {
    class: "simulated raft",
    controls: controls::controls,
    finite: &FINITE,
    fingerprint: &FINGERPRINT,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

//! The parts of the Raft lab's page.

use super::settings::RaftConfig;
use super::{controls, finite, tabs};
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::why::why_spec;

cluster_spec! {
    pub static PAGE: RaftConfig = {
        class: "simulated raft",
        controls: controls::controls,
        lazy_chunk: raft_tabs,
        finite: finite::finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(why_spec!(RaftConfig, raft_tabs)),
    }
}

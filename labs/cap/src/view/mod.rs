//! The CAP lab's page: the systems with a shared playhead, and the tabs.

mod board;
mod controls;
mod director;
mod handles;
mod scoreboard;
pub mod triangle;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::cluster::page::{ClusterRest, ClusterSpec, SharedRest};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::render_why;
use faultline_ui::lazy_view;

use self::controls::controls;
use super::picture::{description, marks};
use super::run::finite::{card_run, finite_run};
use super::settings::CapConfig;
use super::tabs;

pub static PAGE: ClusterSpec<CapConfig> =
    ClusterSpec { class: "simulated core cap side-by-side", controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<CapConfig> = cap_rest(ClusterRest {
        controls,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(render_why),
        extend_stage: Some(board::extend_stage),
        shared: SharedRest::NEW,
    });
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = cap_static::cap_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = CapConfig::from_query(&props.query).0;
    card_run(&config).clip(marks::overlay, description::system)
}

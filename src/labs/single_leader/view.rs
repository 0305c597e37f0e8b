//! Page component of the single-leader lab: the cluster, with the main controls beside it and the tabs.

use yew::prelude::*;

use super::controls::main_controls;
use super::run;
use super::settings::LeaderConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::SINGLE_LEADER;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;

cluster_spec! {
    pub static PAGE: LeaderConfig = {
        class: "simulated single-leader",
        controls: main_controls,
        story_shows_history: true,
        lazy_chunk: single_leader_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
    }
}

/// Runs a finite scenario.
pub fn finite_run((config, is_narrow): &(LeaderConfig, bool)) -> FiniteRun {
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

lazy_view! { pub static CLIP: StaticViewProps => RunClip = single_leader_static::single_leader_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = LeaderConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

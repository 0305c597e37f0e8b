//! Page component of the replication strategies lab: the strategies side by side on one timeline, with the story beside
//! them and the tabs below.

use yew::prelude::*;

use super::run::FamiliesRun;
use super::settings::FamiliesConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::ui::lazy::lazy_view;

cluster_spec! {
    pub static PAGE: FamiliesConfig = {
        class: "simulated families side-by-side",
        controls: super::scenes::scenes,
        lazy_chunk: families_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
    }
}

/// Runs a finite scenario.
pub fn finite_run((config, is_narrow): &(FamiliesConfig, bool)) -> FiniteRun {
    FiniteRun::new(FamiliesRun::compute(config).systems(config), *is_narrow)
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = families_static::families_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = FamiliesConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

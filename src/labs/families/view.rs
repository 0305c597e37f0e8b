//! Page component of the replication strategies lab: the strategies side by side on one timeline, with the story beside
//! them and the tabs below.

use yew::prelude::*;

use super::run::FamiliesRun;
use super::settings::FamiliesConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::ClusterSpec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::live::fingerprint;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::ui::lazy::lazy_view;
use crate::ui::viewport::Viewport;

lazy_view! { static FINITE: (FamiliesConfig, bool) => FiniteRun = families_tabs::families_finite(finite_run); }
lazy_view! { static FINGERPRINT: FamiliesConfig => String = families_tabs::families_fingerprint(fingerprint); }
lazy_view! { static ACTION_MENU: SimPage<FamiliesConfig> = families_tabs::families_action_menu(tabs::action_menu); }
lazy_view! { static LAZY_TABS: SimPage<FamiliesConfig> = families_tabs::families_tabs(tabs::render_tabs); }

/// The parts of the lab's page.
pub static PAGE: ClusterSpec<FamiliesConfig> = ClusterSpec {
    class: "simulated families side-by-side",
    controls: super::scenes::scenes,
    finite: &FINITE,
    fingerprint: &FINGERPRINT,
    action_menu: &ACTION_MENU,
    tabs: &LAZY_TABS,
};

/// Runs a finite scenario.
fn finite_run((config, is_narrow): &(FamiliesConfig, bool)) -> FiniteRun {
    FiniteRun::new(FamiliesRun::compute(config).systems(config), *is_narrow)
}

/// Renders a finite scenario without interaction.
pub fn static_view(config: &FamiliesConfig, viewport: Viewport) -> Html {
    let run = finite_run(&(config.clone(), viewport.is_narrow));
    run.static_view(config.initial_playhead(run.timeline.end()))
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = families_static::families_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = FamiliesConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| finite_run(&(config.clone(), is_narrow)), |_| Html::default())
}

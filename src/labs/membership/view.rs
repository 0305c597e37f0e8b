//! The failure-detector lab's page, and its finite scenarios.

use std::rc::Rc;

use super::controls::controls;
use super::observations::{downtime_bands, history_rows};
use super::ring::{self, omit_fault_labels};
use super::run::MembershipRun;
use super::settings::MembershipConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::live::{LiveLab, LiveViewModel};
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::finite::{FAULTS_ROW, FiniteRun};
use crate::lab_kit::sim::message_styles::MEMBERSHIP;
use crate::lab_kit::sim::stored_at;
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::viz::cluster::view_model::LabData;

cluster_spec! {
    pub static PAGE: MembershipConfig = {
        class: "simulated membership",
        controls: controls,
        story_shows_history: true,
        lazy_chunk: membership_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: None,
    }
}

/// Runs a finite scenario. Its history shows crashes, detections and false positives, as in a live run.
pub fn finite_run((config, is_narrow): &(MembershipConfig, bool)) -> FiniteRun {
    let MembershipRun { experiment, views, .. } = MembershipRun::compute(config);
    let (protocol, setup, steps) = (config.protocol(), config.setup(), &config.scenario.steps);
    let marks = ring::marks(&views, config.detector, experiment.recording.journeys(), steps);
    let stored_values = Rc::new(move |at| stored_at(&protocol, &setup, at));
    let mut finite =
        FiniteRun::new(vec![System::new(super::LAB.title, experiment, MEMBERSHIP, stored_values)], *is_narrow);
    finite.panel_mut(0).lab_data = LabData::new((*views).clone());
    let model = finite.model_mut();
    let marked = LiveViewModel::new(std::mem::take(&mut model.panels), marks, Vec::new());
    *model = LiveViewModel { bands: downtime_bands(steps), ..marked };
    omit_fault_labels(Rc::make_mut(&mut finite.layouts[0]));
    FiniteRun { rows: history_rows(FAULTS_ROW).into(), ..finite }
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = membership_static::membership_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = MembershipConfig::from_query(&props.query).0;
    finite_run(&(config, true)).clip(MembershipConfig::overlay)
}

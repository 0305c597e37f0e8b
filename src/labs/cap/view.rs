//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs below.

use std::rc::Rc;

use faultline_model::history::{Command, Outcome};
use yew::prelude::*;

use super::controls::controls;
use super::layout::Arrangement;
use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side};
use super::strings;
use super::tabs;
use super::triangle::{Response, Responses};
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::live::TimeSeries;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;
use crate::viz::cluster::view_model::LabData;

cluster_spec! {
    pub static PAGE: CapConfig = {
        class: "simulated cap side-by-side",
        controls: controls,
        lazy_chunk: cap_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
    }
}

/// Runs a finite scenario, and makes room in each layout for the C/A/P diagram.
pub fn finite_run((config, is_narrow): &(CapConfig, bool)) -> FiniteRun {
    let mut finite = FiniteRun::new(systems(config, &CapRun::new(config)), *is_narrow);
    let is_beside = finite.layouts.len() == 1 && !is_narrow;
    let (width, height) = if is_beside { Arrangement::Beside } else { Arrangement::Below }.extra_size();
    for layout in &mut finite.layouts {
        let size = &mut Rc::make_mut(layout).size;
        *size = (size.0 + width, size.1 + height);
    }
    for (index, system) in finite.systems.clone().iter().enumerate() {
        finite.panel_mut(index).lab_data = LabData::new(responses(&system.experiment));
    }
    finite
}

/// Returns what each response of a finished run says about consistency and availability.
fn responses(experiment: &Experiment) -> Responses {
    let (operations, violating) = (experiment.recording.operations(), experiment.violating_ops());
    let mut events = Vec::new();
    for operation in operations {
        let Some(returned) = operation.returned else { continue };
        let is_refused = matches!(operation.outcome, Outcome::Refused { .. } | Outcome::Failed { .. });
        events.push((returned, operation.client, if is_refused { Response::Refused } else { Response::Harmless }));
        if let Some((_, at)) = violating.iter().find(|(op, _)| *op == operation.id && operation.outcome.is_answer()) {
            let response = if matches!(operation.action, Command::Read | Command::Withdraw(_)) {
                Response::Stale
            } else {
                Response::LostWrite
            };
            events.push((returned.max(*at), operation.client, response));
        }
    }
    events.sort_by_key(|(at, ..)| *at);
    let mut clients = vec![TimeSeries::default(); experiment.recording.n_clients().into()];
    for (at, client, response) in events {
        clients[usize::from(client)].push(at, response);
    }
    Responses(clients)
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (side_run, config) = (side.clone(), config.clone());
        let stored_at = Rc::new(move |at| side_run.stored_at(&config, at));
        let styles = if matches!(side.side, Side::Cp | Side::Strong) { CONSENSUS } else { LEADERLESS };
        System::new(strings::side(side.side), side.stats.experiment.clone(), styles, stored_at)
    };
    run.sides.iter().map(system).collect()
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = cap_static::cap_clip(clip); }

/// Runs a scenario for a card to play. It has no C/A/P diagram, which would answer some questions.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = CapConfig::from_query(&props.query).0;
    FiniteRun::clip(|is_narrow| FiniteRun::new(systems(&config, &CapRun::new(&config)), is_narrow), |_| Html::default())
}

//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::ids::OpId;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::controls;
use super::layout::Arrangement;
use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side};
use super::strings;
use super::tabs;
use super::verdict::{Reply, Response, Responses};
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::system::System;
use crate::ui::lazy::lazy_view;

cluster_spec! {
    pub static PAGE: CapConfig = {
        class: "simulated core cap side-by-side",
        controls: controls,
        story_shows_history: false,
        lazy_chunk: cap_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
    }
}

/// Runs a finite scenario, and makes room in each layout for the C/A/P diagram.
pub fn finite_run((config, is_narrow): &(CapConfig, bool)) -> FiniteRun {
    let run = CapRun::new(config);
    let mut finite = FiniteRun::new(systems(config, &run), *is_narrow);
    let is_beside = finite.layouts.len() == 1 && !is_narrow;
    let (width, height) = if is_beside { Arrangement::Beside } else { Arrangement::Below }.extra_size();
    for layout in &mut finite.layouts {
        let size = &mut Rc::make_mut(layout).size;
        *size = (size.0 + width, size.1 + height);
    }
    for (index, system) in run.sides.iter().enumerate() {
        finite.panel_mut(index).lab_data = Responses::lab_data(system.side, &[], responses(config, system));
    }
    finite
}

/// Returns what each response of a finished run says about consistency and availability.
fn responses(config: &CapConfig, system: &SideRun) -> Vec<Response> {
    let experiment = &system.stats.experiment;
    let linearizability = experiment.verdicts().iter().find(|verdict| verdict.property == Property::Linearizable);
    let unordered = linearizability.map_or(&[][..], |verdict| &verdict.violations);
    let (mut responses, violating, end) = (Vec::new(), experiment.violating_ops(), experiment.recording.end());
    for operation in experiment.recording.operations() {
        let &Operation { client, replica: server, invoked, returned: Some(returned), .. } = operation else { continue };
        let reply = match &operation.outcome {
            Outcome::Refused { .. } => Reply::Refused,
            Outcome::Failed { .. } => Reply::Failed,
            outcome if outcome.is_answer() => Reply::Correct,
            _ => Reply::TimedOut,
        };
        let is_read = matches!(operation.action, Command::Read | Command::Withdraw(_));
        let response = Response { client, server, is_read, invoked, returned, reply };
        responses.push(response);
        // A client that adds to a cart is not shown the cart, so the harm appears only in a later read.
        let is_blind = matches!(operation.action, Command::Add(_));
        if let Some(violation) = unordered.iter().find(|it| it.operations.first() == Some(&operation.id) && !is_blind) {
            responses.push(Response { returned: returned.max(violation.at), reply: Reply::Conflicting, ..response });
        }
        // A single copy also forgets a value that is overwritten, so only a read can show that a plain write broke C.
        let is_judged = reply == Reply::Correct && !matches!(operation.action, Command::Write(_));
        if let Some((_, at)) = violating.iter().find(|(op, _)| *op == operation.id && is_judged) {
            let (reply, at) = match is_read {
                true => (Reply::Stale, *at),
                // Finding the moment takes several runs, and the triangle only needs one.
                false if responses.iter().any(|it| it.reply == Reply::LostWrite) => (Reply::LostWrite, end),
                false => (Reply::LostWrite, lost_at(config, system, operation.id, returned, end)),
            };
            responses.push(Response { returned: returned.max(at), reply, ..response });
        }
    }
    responses
}

/// Returns the moment from which no server serves an acknowledged write.
fn lost_at(config: &CapConfig, system: &SideRun, write: OpId, mut kept: Tick, mut lost: Tick) -> Tick {
    while kept + Tick(1) < lost {
        let middle = Tick(kept.0.midpoint(lost.0));
        match system
            .stored_at(config, middle)
            .iter()
            .flat_map(|(values, _)| values)
            .any(|it| it.write == write && !it.is_hint)
        {
            true => kept = middle,
            false => lost = middle,
        }
    }
    lost
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (side_run, config) = (side.clone(), config.clone());
        // This lab does not teach hinted handoff, and hints would look like further values.
        let stored_at = Rc::new(move |at| {
            let mut replicas = side_run.stored_at(&config, at);
            replicas.iter_mut().for_each(|(values, _)| values.retain(|value| !value.is_hint));
            replicas
        });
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

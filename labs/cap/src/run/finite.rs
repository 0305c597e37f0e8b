//! A finite CAP scenario in the lab's picture.

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::ReplicaState;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Expression, Panel};
use faultline_lab_kit::why::Explained;
use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::history::{Operation, Outcome};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::REFUSAL;
use faultline_viz::cluster::view_model::{LabData, SecondLine};

use super::acts::PlayedActs;
use super::discards::discards;
use super::responses::responses;
use super::{CapRun, SideRun, SystemData};
use crate::picture::layout::{Frame, cluster_layout};
use crate::picture::values::colour_values;
use crate::settings::{CapConfig, Side};
use crate::strings;

/// Runs a finite scenario. Unless it is played in acts, each system is under its description.
pub fn finite_run(config: &CapConfig, is_narrow: bool) -> FiniteRun {
    let mut finite = untitled_run(config, is_narrow);
    if finite.systems.len() == 1 && config.acts().is_some() {
        return finite;
    }

    for (index, side) in config.show.sides().iter().enumerate() {
        finite.panel_mut(index).title = match side {
            Side::Cp | Side::Ap => strings::heading(*side),
            other => strings::side(*other),
        };
    }
    finite
}

/// Runs a scenario for a card. The systems' descriptions would answer some questions, and so would the sides' headings
/// before the last response.
pub fn card_run(config: &CapConfig) -> FiniteRun {
    let is_narrow = true;
    let mut finite = untitled_run(config, is_narrow);

    let last_response = finite.run.model.results.last().map_or(Tick::ZERO, |result| result.returned);
    for (index, side) in config.show.sides().iter().enumerate() {
        finite.panel_mut(index).servers_needed = side.servers_needed_from(last_response);
    }
    finite
}

fn untitled_run(config: &CapConfig, is_narrow: bool) -> FiniteRun {
    let run = CapRun::new(config);
    let facts = config.facts();
    let systems = run.sides.iter().zip(&facts).map(|(side, facts)| system(side, facts.clone())).collect();

    let frame = Frame::new(run.sides.len(), is_narrow);
    let mut finite = FiniteRun::with_picture(systems, is_narrow, &|cast| cluster_layout(cast, frame));
    for (index, side) in run.sides.iter().enumerate() {
        let panel = finite.panel_mut(index);
        let data = SystemData::new(config.latency, responses(side, &facts[index]));
        panel.lab_data = LabData::new(SystemData { discards: discards(&side.stats), ..data });
        panel.servers_needed = side.side.servers_needed_from(Tick::ZERO);
        panel.timeout = longest_wait(config);

        annotate_bubbles(panel, side.stats.operations());
        colour_values(panel, &side.stats.experiment);
    }

    if let (Some(acts), [only]) = (config.acts(), &run.sides[..]) {
        PlayedActs::new(config, acts, only, facts[0].clone()).stage(&mut finite, is_narrow);
    }
    finite
}

fn system(run: &SideRun, facts: Rc<RunFacts>) -> System {
    // This lab does not teach hinted handoff, and hints would look like further values.
    let served = |(values, is_up): &ReplicaState| (values.iter().filter(|it| !it.is_hint).cloned().collect(), *is_up);
    let mut experiment = run.stats.experiment.clone();
    experiment.holdings = experiment.holdings.iter().map(|series| series.map(served)).collect();

    let system = System::new(strings::side(run.side), experiment).with_facts(facts);
    System { conflicts: run.stats.conflicts.clone(), ..system }
}

/// Returns how long a refusal takes, which fills a client's ring.
fn longest_wait(config: &CapConfig) -> Tick {
    config.timeout + Tick(2 * config.setup().network.client_delay.0)
}

/// Gives each plain good answer a second line, and draws a refusal as a violation of availability.
fn annotate_bubbles(panel: &mut Panel, operations: &[Operation]) {
    for (client, said) in (0..).zip(&mut panel.speech) {
        said.update(|speech, at| {
            let request = operations.iter().rfind(|request| request.client == client && request.returned == Some(at));
            let is_plain = speech.expression == Expression::Good && speech.second_line == SecondLine::None;
            if let Some(request) = request.filter(|_| is_plain) {
                speech.second_line = note(request, at, operations);
            }
            if speech.term == Some(&REFUSAL) {
                speech.expression = Expression::Bad;
            }
        });
    }
}

/// Says that an answer is the value of a failed write, or else how long it took, which is the everyday price of consistency.
fn note(request: &Operation, at: Tick, operations: &[Operation]) -> SecondLine {
    let has_failed = |write: &Operation| {
        matches!(write.outcome, Outcome::Failed { .. }) && write.returned.is_some_and(|returned| returned <= at)
    };
    if request.outcome.seen().iter().filter_map(|seen| operations.get(seen.write.0 as usize)).any(has_failed) {
        return SecondLine::Note("a failed write".to_owned());
    }
    SecondLine::Took(at - request.invoked)
}

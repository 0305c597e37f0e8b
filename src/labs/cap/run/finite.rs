//! A finite CAP scenario in the lab's picture.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::explain::RunFacts;
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::scenario::ms;
use faultline_model::tick::Tick;

use super::verdict::{Reply, Response, Responses};
use super::{CapRun, SideRun};
use crate::lab_kit::live::{Participant, TimeSeries, participant_name};
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::system::System;
use crate::lab_kit::why::Explained;
use crate::labs::cap::picture::layout::{Room, cluster_layout};
use crate::labs::cap::picture::measures::{Measures, Meter};
use crate::labs::cap::settings::{CapConfig, Side};
use crate::labs::cap::strings;
use crate::viz::time_order::sort_by_time;

/// Runs a finite scenario.
pub fn finite_run(config: &CapConfig, is_narrow: bool) -> FiniteRun {
    let mut finite = draw(config, is_narrow, true);
    for (index, side) in config.show.sides().iter().enumerate() {
        finite.panel_mut(index).title = match side {
            Side::Cp | Side::Ap => strings::heading(*side),
            other => strings::side(*other),
        };
    }
    finite
}

/// Runs a scenario for a card. It has neither the triangle nor the systems' descriptions, which would answer some questions.
pub fn card_run(config: &CapConfig) -> FiniteRun {
    draw(config, true, false)
}

fn draw(config: &CapConfig, is_narrow: bool, has_triangle: bool) -> FiniteRun {
    let run = CapRun::new(config);
    let all_operations = run.sides.iter().flat_map(|system| system.stats.operations());
    let longest_wait = all_operations.filter_map(wait).max().unwrap_or_default();
    let meter = |system: &SideRun| {
        let operations = system.stats.operations();
        payouts(operations).or_else(|| config.measures().latency.map(|_| waits(operations, longest_wait)))
    };
    let meters: Vec<Option<TimeSeries<Meter>>> = run.sides.iter().map(meter).collect();
    let room =
        Room { n_systems: run.sides.len(), is_narrow, has_triangle, has_meter: meters.iter().any(Option::is_some) };
    let facts = config.facts();
    let mut finite =
        FiniteRun::with_picture(systems(config, &run, &facts), is_narrow, &|cast| cluster_layout(cast, room));
    for (index, (system, meter)) in run.sides.iter().zip(meters).enumerate() {
        let measures = if finite.layouts[index].is_in_pixels() {
            Measures { meter: meter.unwrap_or_default(), ..config.measures() }
        } else {
            Measures::default()
        };
        finite.panel_mut(index).lab_data =
            Responses::lab_data(system.side, &[], responses(system, &facts[index]), measures);
    }
    finite
}

fn wait(operation: &Operation) -> Option<Tick> {
    Some(operation.returned? - operation.invoked)
}

/// Returns the operations that have ended, each with that time, in the order of their responses.
fn by_response(operations: &[Operation]) -> Vec<(Tick, &Operation)> {
    let mut ended: Vec<_> = operations.iter().filter_map(|operation| Some((operation.returned?, operation))).collect();
    sort_by_time(&mut ended, |(at, _)| *at);
    ended
}

/// Returns the payouts over time, if the run opens one account and then only reads it or withdraws from it.
fn payouts(operations: &[Operation]) -> Option<TimeSeries<Meter>> {
    let (deposit, later) = operations.split_first()?;
    let Command::Write(Value::Number(balance @ 1..)) = deposit.action else { return None };
    let amount = |operation: &Operation| match operation.action {
        Command::Withdraw(amount) if operation.key == deposit.key => Some(i64::from(amount)),
        _ => None,
    };
    let asked = later
        .iter()
        .filter(|operation| operation.action.is_write())
        .map(amount)
        .sum::<Option<i64>>()
        .filter(|asked| *asked > 0)?;
    let mut paid = Vec::new();
    let mut meter = TimeSeries::default();
    for (at, operation) in by_response(operations).into_iter().filter(|(_, operation)| operation.outcome.is_done()) {
        paid.extend(amount(operation).map(|amount| (operation.client, amount)));
        meter.push(at, Meter::payouts(&paid, balance, asked));
    }
    Some(meter)
}

/// Returns how long the latest response took, over time.
fn waits(operations: &[Operation], longest: Tick) -> TimeSeries<Meter> {
    let mut meter = TimeSeries::default();
    for (at, operation) in by_response(operations) {
        let wait = at - operation.invoked;
        let label = format!("{} waited {} ms", participant_name(Participant::Client(operation.client)), ms(wait));
        meter.push(
            at,
            Meter { label, parts: vec![(wait.0 as i64, String::new())], full: longest.0 as i64, limit: None },
        );
    }
    meter
}

/// Returns what each response of a finished run says about consistency and availability.
fn responses(system: &SideRun, facts: &RunFacts) -> Vec<Response> {
    let experiment = &system.stats.experiment;
    let linearizability = experiment.verdicts().iter().find(|verdict| verdict.property == Property::Linearizable);
    let unordered = linearizability.map_or(&[][..], |verdict| &verdict.violations);
    let mut responses = Vec::new();
    let violating = experiment.violating_ops();
    let end = experiment.recording.end();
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
            let is_payout = matches!(operation.action, Command::Withdraw(_)) && operation.outcome.is_done();
            let reply = if is_payout { Reply::SpentTwice } else { Reply::Conflicting };
            responses.push(Response { returned: returned.max(violation.at), reply, ..response });
        }
        // A single copy also forgets a value that is overwritten, so only a read can show that a plain write broke C.
        let is_judged = reply == Reply::Correct && !matches!(operation.action, Command::Write(_));
        if let Some((_, at)) = violating.iter().find(|(op, _)| *op == operation.id && is_judged) {
            let (reply, at) = if is_read {
                (Reply::Stale, *at)
            } else {
                (Reply::LostWrite, facts.loss_of(operation.id).map_or(end, |loss| loss.at))
            };
            responses.push(Response { returned: returned.max(at), reply, ..response });
        }
    }
    responses
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun, facts: &[Rc<RunFacts>]) -> Vec<System> {
    let system = |side: &SideRun| {
        let side_run = side.clone();
        let config = config.clone();
        // This lab does not teach hinted handoff, and hints would look like further values.
        let stored_at = Rc::new(move |at| {
            let mut replicas = side_run.stored_at(&config, at);
            replicas.iter_mut().for_each(|(values, _)| values.retain(|value| !value.is_hint));
            replicas
        });
        let styles = if matches!(side.side, Side::Cp | Side::Strong) { CONSENSUS } else { LEADERLESS };
        System::new(strings::side(side.side), side.stats.experiment.clone(), styles, stored_at)
    };
    run.sides.iter().zip(facts).map(|(side, facts)| system(side).with_facts(facts.clone())).collect()
}

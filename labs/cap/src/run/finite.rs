//! A finite CAP scenario in the lab's picture.

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::{Experiment, ReplicaState};
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Participant, TimeSeries, participant_name};
use faultline_lab_kit::why::Explained;
use faultline_model::analysis::checks::{Property, Violation};
use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;

use super::verdict::{Reply, Response, Responses};
use super::{CapRun, SideRun};
use crate::picture::layout::{PictureNeeds, cluster_layout};
use crate::picture::measures::{Measures, Meter};
use crate::settings::{CapConfig, Side};
use crate::strings;

/// Runs a finite scenario.
pub fn finite_run(config: &CapConfig, is_narrow: bool) -> FiniteRun {
    let has_triangle = true;
    let mut finite = draw(config, is_narrow, has_triangle);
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
    let is_narrow = true;
    let has_triangle = false;
    draw(config, is_narrow, has_triangle)
}

fn draw(config: &CapConfig, is_narrow: bool, has_triangle: bool) -> FiniteRun {
    let run = CapRun::new(config);
    let facts = config.facts();
    let meters = meters(config, &run);

    let has_meter = meters.iter().any(Option::is_some);
    let needs = PictureNeeds { n_systems: run.sides.len(), is_narrow, has_triangle, has_meter };
    let mut finite = FiniteRun::with_picture(systems(&run, &facts), is_narrow, &|cast| cluster_layout(cast, needs));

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

/// Returns each system's bar, if it has one: of its payouts, or else of its waits if the servers are far apart.
fn meters(config: &CapConfig, run: &CapRun) -> Vec<Option<TimeSeries<Meter>>> {
    let all_operations = run.sides.iter().flat_map(|system| system.stats.operations());
    let longest_wait = all_operations.filter_map(wait).max().unwrap_or_default();
    let is_distant = config.measures().latency.is_some();

    let meters = run.sides.iter().map(|system| {
        let operations = system.stats.operations();
        payouts(&system.stats.experiment).or_else(|| is_distant.then(|| waits(operations, longest_wait)))
    });
    meters.collect()
}

fn wait(operation: &Operation) -> Option<Tick> {
    Some(operation.returned? - operation.invoked)
}

/// Returns the operations that have ended, each with that time, in the order of their responses.
fn by_response(operations: &[Operation]) -> Vec<(Tick, &Operation)> {
    let mut ended: Vec<_> = operations.iter().filter_map(|operation| Some((operation.returned?, operation))).collect();
    ended.sort_by_cached_key(|(at, _)| *at);
    ended
}

/// Returns the payouts over time, if the run opens one account and then only reads it or withdraws from it.
fn payouts(experiment: &Experiment) -> Option<TimeSeries<Meter>> {
    let operations = experiment.recording.operations();
    let (deposit, later) = operations.split_first()?;
    let Command::Write(Value::Number(balance @ 1..)) = deposit.command else { return None };
    let amount = |operation: &Operation| match operation.command {
        Command::Withdraw(amount) if operation.key == deposit.key => Some(i64::from(amount)),
        _ => None,
    };
    let asked = later
        .iter()
        .filter(|operation| operation.command.is_write())
        .map(amount)
        .sum::<Option<i64>>()
        .filter(|asked| *asked > 0)?;

    // The overdraft is at the end of the bar, so that is where a withdrawal from a stale balance goes.
    experiment.verdicts();
    let violations = experiment.violating_ops();
    let is_stale = |operation: &Operation| violations.iter().any(|(op, _)| *op == operation.id);

    let (mut sound, mut stale) = (Vec::new(), Vec::new());
    let mut meter = TimeSeries::default();
    for (at, operation) in by_response(operations).into_iter().filter(|(_, operation)| operation.outcome.is_done()) {
        let paid = if is_stale(operation) { &mut stale } else { &mut sound };
        paid.extend(amount(operation).map(|amount| (operation.client, amount)));
        meter.push(at, Meter::payouts(&[&sound[..], &stale].concat(), balance, asked));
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
    let violating = experiment.violating_ops();
    let end = experiment.recording.end();

    let mut responses = Vec::new();
    for operation in experiment.recording.operations() {
        let Some(response) = response_to(operation) else { continue };
        responses.push(response);
        responses.extend(conflicting(operation, response, unordered));
        if let Some((_, at)) = violating.iter().find(|(op, _)| *op == operation.id) {
            responses.extend(stale_or_lost(operation, response, *at, facts, end));
        }
    }
    responses
}

/// Returns the response as the client saw it, unless the request is still waiting.
fn response_to(operation: &Operation) -> Option<Response> {
    let reply = match &operation.outcome {
        Outcome::Refused { .. } => Reply::Refused,
        Outcome::Failed { .. } => Reply::Failed,
        outcome if outcome.is_answer() => Reply::Correct,
        _ => Reply::TimedOut,
    };
    Some(Response {
        client: operation.client,
        server: operation.replica,
        is_read: matches!(operation.command, Command::Read | Command::Withdraw(_)),
        invoked: operation.invoked,
        returned: operation.returned?,
        reply,
    })
}

/// Returns the response once more as a harm, if it is the first operation of one of the `unordered` violations.
fn conflicting(operation: &Operation, response: Response, unordered: &[Violation]) -> Option<Response> {
    // A client that adds to a cart is not shown the cart, so the harm appears only in a later read.
    if matches!(operation.command, Command::Add(_)) {
        return None;
    }

    let violation = unordered.iter().find(|it| it.operations.first() == Some(&operation.id))?;
    let is_payout = matches!(operation.command, Command::Withdraw(_)) && operation.outcome.is_done();
    let reply = if is_payout { Reply::SpentTwice } else { Reply::Conflicting };
    Some(Response { returned: response.returned.max(violation.at), reply, ..response })
}

/// Returns the response once more as a stale read or a lost write, for an operation that violated a guarantee `at`
/// some time in a run that lasts until `end`.
fn stale_or_lost(operation: &Operation, response: Response, at: Tick, facts: &RunFacts, end: Tick) -> Option<Response> {
    // A single copy also forgets a value that is overwritten, so only a read can show that a plain write broke C.
    if response.reply != Reply::Correct || matches!(operation.command, Command::Write(_)) {
        return None;
    }
    if response.is_read {
        return Some(Response { returned: response.returned.max(at), reply: Reply::Stale, ..response });
    }

    let lost_at = facts.loss_of(operation.id).map_or(end, |loss| loss.at);
    Some(Response { returned: response.returned.max(lost_at), reply: Reply::LostWrite, ..response })
}

/// Returns the displayed systems.
fn systems(run: &CapRun, facts: &[Rc<RunFacts>]) -> Vec<System> {
    let system = |(run, facts): (&SideRun, &Rc<RunFacts>)| {
        // This lab does not teach hinted handoff, and hints would look like further values.
        let served =
            |(values, is_up): &ReplicaState| (values.iter().filter(|it| !it.is_hint).cloned().collect(), *is_up);
        let mut experiment = run.stats.experiment.clone();
        experiment.holdings = experiment.holdings.iter().map(|series| series.map(served)).collect();
        System::new(strings::side(run.side), experiment).with_facts(facts.clone())
    };
    run.sides.iter().zip(facts).map(system).collect()
}

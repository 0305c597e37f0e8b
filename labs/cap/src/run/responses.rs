//! What each response of a finite run says about consistency and availability.

use faultline_model::analysis::checks::{Property, Violation};
use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::units::tick::Tick;

use super::SideRun;
use super::verdict::{Reply, Response};

/// Returns the responses, and each once more from the time at which it turns out to be inconsistent.
pub fn responses(system: &SideRun, facts: &RunFacts) -> Vec<Response> {
    let experiment = &system.stats.experiment;
    let unordered = experiment.verdict(Property::Linearizable).map_or(&[][..], |verdict| &verdict.violations);
    let violating = experiment.violating_ops();

    let mut responses = Vec::new();
    for operation in experiment.recording.operations() {
        let Some(response) = response_to(operation) else { continue };
        let violation = violating.iter().find(|(op, _)| *op == operation.id);
        let stale_or_lost = violation.and_then(|(_, at)| stale_or_lost_at(operation, *at, facts));

        let times = conflicting_at(operation, unordered).into_iter().chain(stale_or_lost);
        let inconsistent =
            |at| Response { returned: response.returned.max(at), reply: Reply::Inconsistent, ..response };
        responses.push(response);
        responses.extend(times.map(inconsistent));
    }
    responses
}

/// Returns the response as the client saw it, unless the request is still waiting.
fn response_to(&Operation { client, replica, invoked, returned, ref outcome, .. }: &Operation) -> Option<Response> {
    let reply = match outcome {
        Outcome::Refused { .. } | Outcome::Failed { .. } => Reply::Refused,
        outcome if outcome.is_answer() => Reply::Correct,
        _ => Reply::TimedOut,
    };
    Some(Response { client, server: replica, invoked, returned: returned?, reply })
}

/// Returns the time of the `unordered` violation whose first operation this is.
fn conflicting_at(operation: &Operation, unordered: &[Violation]) -> Option<Tick> {
    // A client that adds to a cart is not shown the cart, so the harm appears only in a later read.
    if matches!(operation.command, Command::Add(_)) {
        return None;
    }
    Some(unordered.iter().find(|it| it.operations.first() == Some(&operation.id))?.at)
}

/// Returns when an answer that violated a guarantee `at` some time showed as a stale read or a lost write.
fn stale_or_lost_at(operation: &Operation, at: Tick, facts: &RunFacts) -> Option<Tick> {
    match operation.command {
        _ if !operation.outcome.is_answer() => None,
        // A single copy also forgets a value that is overwritten, so only a read can show that a plain write broke C.
        Command::Write(_) => None,
        Command::Read | Command::Withdraw(_) => Some(at),
        Command::Add(_) | Command::Increment(_) => facts.loss_of(operation.id).map(|loss| loss.at),
    }
}

//! UI strings of the counterexample search.

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{Counterexample, SearchResult};
use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::scenario::{Action, HoldTarget, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_platform::format::{format_thousands, pluralise};
use faultline_platform::jobs::ProgressStrings;
use faultline_viz::names::Names;

use crate::cluster::tabs::strings::property;

pub const SHORTER: &str = "Is there a shorter one?";
pub const SHORTEST: &str = "The shortest run";
pub const PLAY: &str = "Play the shortest run";
pub const AGAIN: &str = "Play it again";
pub const LONGER: &str = "Try longer runs";
pub const PROGRESS: ProgressStrings = ProgressStrings {
    running: "Searching …",
    stopped: "Stopped before all runs were tried.",
    stop: "Stop",
    resume: "Continue",
};

/// Returns the search button's text. `system` is empty if the page has only one.
pub fn find(system: &str) -> String {
    match system {
        "" => "Find a counterexample".to_owned(),
        system => format!("Find a counterexample for {system}"),
    }
}

/// Returns the button's accessible name, which includes the property.
pub fn accessible_name(text: &str, target: Property, system: &str) -> String {
    let gap = if system.is_empty() { "" } else { ", " };
    format!("{text} ({}{gap}{system})", property(target))
}

pub const SETTINGS_STAY: &str = "The settings stay as they are at the start";

/// Returns the text of a challenge's `breaks` condition.
pub fn goal(violated: Property) -> String {
    let sentence = match violated {
        Property::NoAckedWriteLost => "An acknowledged write is lost",
        Property::NoStaleRead => "A read is stale",
        Property::ReadYourWrites => "A client misses its own write",
        Property::MonotonicReads => "A client’s reads go back in time",
        Property::Linearizable => "The run is not linearizable",
        Property::Converged => "The replicas end with different values",
        Property::Available => "A running server fails to answer a request",
        Property::ConsistentPrefix => "A client sees an effect before its cause",
        Property::OneLeader => "Two leaders acknowledge writes at the same time",
    };
    sentence.to_owned()
}

/// Describes the length of the user's own run.
pub fn own_run(length: (usize, usize)) -> String {
    format!("This run takes {}.", length_text(length))
}

/// Describes a counterexample. The deep search has no late messages, so it gets a caveat.
pub fn found(target: Property, found: &Counterexample, SearchResult { scope, n_runs, .. }: &SearchResult) -> String {
    let steps = length_text(found.length());
    let tried = runs(*n_runs);
    let on_time = if scope.n_long > 0 { " With late messages, fewer steps might be enough." } else { "" };
    format!("“{}” is violated in {steps}. We tried {tried}, the shortest first.{on_time}", property(target))
}

/// Compares the length of the user's run with the counterexample's. Fewer late messages alone are down to chance.
pub fn comparison(user_run: (usize, usize), found: (usize, usize)) -> &'static str {
    match found {
        found if found < user_run => "Yes. ",
        (n_steps, _) if n_steps == user_run.0 => "No, yours is one of the shortest. ",
        _ => LEFT_OUT,
    }
}

/// Explains how the length of a run is counted.
pub const COUNTED: &str = " Requests and faults count, and the final repairs do not.";

/// Explains why the search did not find the user's run.
pub const LEFT_OUT: &str = "The search skips runs like yours: requests that just overlap, most servers down, a network that \
    stays partitioned, lost messages or clock skew. ";

/// Says whether another system violates the property in the same run.
pub fn other_system(system: &str, is_violated: bool) -> String {
    if is_violated {
        format!("In the same run, {system} also violates this guarantee. ")
    } else {
        format!("In the same run, {system} does not violate this guarantee. ")
    }
}

/// Describes the scope of a search that found nothing.
pub fn none_found(target: Property, SearchResult { scope, n_runs, .. }: &SearchResult) -> String {
    let long = match scope.n_long {
        0 => String::new(),
        n => format!(" With all messages on time, no run with up to {n} steps does."),
    };
    format!(
        "While most servers are up, no run with up to {} (requests, crashes, partitions) and {} violates “{}”.{long} \
         We tried {}. A longer run still might.",
        pluralise(scope.n_steps.into(), "step"),
        pluralise(scope.n_late.into(), "late message"),
        property(target),
        runs(*n_runs),
    )
}

/// Formats a length in steps and late messages.
fn length_text((n_steps, n_late): (usize, usize)) -> String {
    match n_late {
        0 => pluralise(n_steps, "step"),
        _ => format!("{} and {}", pluralise(n_steps, "step"), pluralise(n_late, "late message")),
    }
}

/// Formats a number of runs with thousands separators.
fn runs(n: u32) -> String {
    format!("{} run{}", format_thousands(n.into()), if n == 1 { "" } else { "s" })
}

/// Describes a counterexample, one sentence per step.
pub fn describe(found: &Counterexample, names: Names) -> Vec<String> {
    run_sentences(&found.steps, &found.operations, &found.late, names)
}

/// Describes a run, one sentence per step. `late` has the sender and receiver of each delayed message.
fn run_sentences(steps: &[Step], operations: &[Operation], late: &[(Endpoint, Endpoint)], names: Names) -> Vec<String> {
    let mut operations = operations.iter();
    let mut late = late.iter();
    let sentence = |step: &Step| match &step.action {
        Action::Request(_) => operations.next().map(|operation| describe_operation(operation, names)),
        Action::Hold(HoldTarget::Message(_)) => late
            .next()
            .map(|(from, to)| format!("The message from {} to {} is late.", names.name(*from), names.name(*to))),
        Action::Crash(replica) => Some(format!("Server {} crashes.", names.server(*replica))),
        Action::Restart(replica) => Some(format!("Server {} restarts.", names.server(*replica))),
        Action::ElectionTimeout(replica) => Some(format!("Server {} starts an election.", names.server(*replica))),
        Action::Partition(Links::Between(groups)) => {
            let listed =
                |group: &Vec<Endpoint>| group.iter().map(|end| names.name(*end)).collect::<Vec<_>>().join(", ");
            let groups: Vec<String> = groups.iter().map(listed).collect();
            Some(format!("The network is partitioned between {}.", groups.join(" and ")))
        }
        Action::Heal(_) => Some("The network heals.".to_owned()),
        Action::Release(_) => Some("The late messages arrive.".to_owned()),
        Action::Duplicate(_) => Some("A message arrives twice.".to_owned()),
        _ => None,
    };
    steps.iter().filter_map(sentence).collect()
}

/// Describes a client operation and its outcome.
fn describe_operation(operation: &Operation, names: Names) -> String {
    let client = names.name(Endpoint::Client(operation.client));
    let key = operation.key;
    let coordinator = names.server(operation.replica);
    match (&operation.command, &operation.outcome) {
        (Command::Read, Outcome::Done(seen)) => {
            let values: Vec<String> = seen.iter().map(|seen| seen.value.to_string()).collect();
            let values = if values.is_empty() { "nothing".to_owned() } else { values.join(" and ") };
            format!("{client} reads {key} through server {coordinator} and gets {values}.")
        }
        (Command::Read, _) => format!("{client} reads {key} through server {coordinator} and gets no answer."),
        (Command::Write(value), outcome) => {
            let ending = match outcome {
                Outcome::Done(_) => "gets an acknowledgement",
                Outcome::Failed { .. } => "is told that it failed",
                _ => "gets no answer",
            };
            format!("{client} writes {key} = {value} through server {coordinator} and {ending}.")
        }
        (action, _) => format!("{client} asks server {coordinator}: {}.", action.describe(key)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_compare_by_steps_then_late_messages() {
        assert_eq!(own_run((1, 0)), "This run takes 1 step.");
        assert_eq!(own_run((4, 2)), "This run takes 4 steps and 2 late messages.");
        assert_eq!(comparison((4, 0), (3, 2)), "Yes. ");
        assert_eq!(comparison((3, 3), (3, 2)), "Yes. ");
        assert_eq!(comparison((3, 0), (3, 2)), "No, yours is one of the shortest. ");
        assert_eq!(comparison((2, 0), (3, 2)), LEFT_OUT);
    }

    #[test]
    fn run_counts_have_thousands_separators() {
        assert_eq!([1, 313, 16_162, 1_200_005].map(runs), ["1 run", "313 runs", "16,162 runs", "1,200,005 runs"]);
    }
}

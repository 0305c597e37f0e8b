//! UI strings of the two-phase commit lab.

use faultline_model::maths::commit::{any_in_doubt, in_doubt, span};
use faultline_model::two_phase_commit::{
    CommitRun, DecisionStore, InDoubtPolicy, Participant, Plan, STEPS, Step, TxnState, table,
};

use super::settings::CommitConfig;
use crate::ui::format::{fixed, plain_percent};

pub const VISUALISATION: &str = "Outcome at each crash point";
pub const CONTROLS: &str = "Story and controls";
pub const RULES: &str = "All policies";
pub const RULES_HINT: &str =
    "The outcome of the transaction for each crash point (rows) and each policy of an in-doubt participant (columns).";
pub const BLOCKING: &str = "Blocked transactions";
pub const BLOCKING_HINT: &str = "A transaction is in doubt for two message delays and one fsync. By Little’s law, a crash therefore \
    blocks rate × that time transactions on average. The simulated figures are 95 % confidence intervals.";
pub const BLOCKING_HEAD: [&str; 3] = ["Measure", "Formula", "Simulated"];
pub const IN_DOUBT: &str = "Transactions in doubt per crash";
pub const ANY_IN_DOUBT: &str = "Crashes that block at least one";
pub const SETTINGS: &str = "Crashes and votes";
pub const GUARANTEES: &str = "Guarantees";
pub const RESET: &str = "Start again";

pub const CRASH_LABEL: &str = "The coordinator can crash";
pub const DECISION_STORE_LABEL: &str = "The decision is stored on";
pub const IN_DOUBT_POLICY_LABEL: &str = "After a timeout, a participant in doubt";
pub const REFUSE_LABEL: &str = "Bank B votes no";
pub const RATE_LABEL: &str = "Transactions per second";
pub const LATENCY_LABEL: &str = "Message delay";
pub const FORCE_LABEL: &str = "Time per fsync";

pub const ATOMICITY: &str = "Atomicity: both banks commit, or neither does";
pub const NON_BLOCKING: &str = "Non-blocking: no bank is left in doubt";

/// Shown in place of the outcomes while the story asks for a prediction.
pub const ASKING: &str = "Each row is the same transaction, with the coordinator crashing at a different point.";
/// Headings of the coordinator's steps.
pub const PHASES: [&str; 3] = ["prepare", "decide", "tell"];
pub const COORDINATOR: &str = "Coordinator";
pub const REPLICAS: &str = "Replicas";
/// Legend of the three kinds of step.
pub const LEGEND: [&str; 3] = ["Phase 1: prepare and vote", "Log the decision", "Phase 2: commit or abort"];

/// Names the place where the commit decision is stored.
pub fn decision_store(decision_store: DecisionStore) -> &'static str {
    match decision_store {
        DecisionStore::Coordinator => "the coordinator alone",
        DecisionStore::Majority => "a majority of three servers",
    }
}

/// Names the action of an in-doubt participant that hears nothing from the coordinator.
pub fn in_doubt_policy(in_doubt_policy: InDoubtPolicy) -> &'static str {
    match in_doubt_policy {
        InDoubtPolicy::Wait => "waits (standard 2PC)",
        InDoubtPolicy::Ask => "asks the other participant",
        InDoubtPolicy::Abort => "aborts",
        InDoubtPolicy::Commit => "commits",
    }
}

/// Returns a participant's letter.
pub fn letter(participant: Participant) -> &'static str {
    match participant {
        Participant::A => "A",
        Participant::B => "B",
    }
}

/// Names a protocol step: `preparing A`.
pub fn step(step: Step) -> String {
    match step {
        Step::Ask(participant) => format!("preparing {}", letter(participant)),
        Step::Decide => "the decision".to_owned(),
        Step::Tell(participant) => format!("telling {}", letter(participant)),
    }
}

/// Summarises the outcome of a transaction in a word or two.
pub fn outcome(run: &CommitRun) -> &'static str {
    match run.fates {
        [TxnState::Waits, TxnState::Waits] => "both blocked",
        [TxnState::Waits, _] => "A blocked",
        [_, TxnState::Waits] => "B blocked",
        [TxnState::Changed, TxnState::Changed] => "both commit",
        [TxnState::Unchanged, TxnState::Unchanged] => "both abort",
        _ => "not atomic",
    }
}

/// Formats one run: `Crash before the decision: both blocked`.
pub fn line(run: &CommitRun) -> String {
    format!("{}: {}", crash_point(run.crash), outcome(run))
}

fn crash_point(crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", step(STEPS[at])))
}

/// Describes the visualisation for screen readers.
pub fn describe(runs: &[CommitRun]) -> String {
    format!("Outcome at each crash point. {}.", runs.iter().map(line).collect::<Vec<_>>().join(". "))
}

/// Returns the two guarantees, atomicity and non-blocking, each with a run that violates it, if any.
pub fn guarantees(runs: &[CommitRun]) -> [(&'static str, Option<String>); 2] {
    let violation = |violates: fn(&CommitRun) -> bool| runs.iter().find(|run| violates(run)).map(line);
    [(ATOMICITY, violation(|run| !run.is_atomic())), (NON_BLOCKING, violation(CommitRun::has_waiting))]
}

/// Tabulates the outcome of every policy at every crash point. Returns the column names and one row per crash point.
pub fn policy_table(plan: &Plan) -> (Vec<&'static str>, Vec<(String, Vec<String>)>) {
    let rules = [InDoubtPolicy::Wait, InDoubtPolicy::Ask, InDoubtPolicy::Abort, InDoubtPolicy::Commit];
    let unreplicated =
        rules.map(|rule| (in_doubt_policy(rule), Plan { silence: rule, keeper: DecisionStore::Coordinator, ..*plan }));
    let all: Vec<(&str, Plan)> = unreplicated
        .into_iter()
        .chain([("replicated decision", Plan { keeper: DecisionStore::Majority, ..*plan })])
        .collect();
    let tables: Vec<Vec<CommitRun>> = all.iter().map(|(_, plan)| table(plan)).collect();
    let row = |at: usize| {
        let outcomes = tables.iter().map(|runs| outcome(&runs[at]).to_owned());
        (crash_point(at.checked_sub(1)), outcomes.collect())
    };
    (all.into_iter().map(|(name, _)| name).collect(), (0..=STEPS.len()).map(row).collect())
}

/// Formats the closed forms for a crash: the mean number of in-doubt transactions, and the probability of at least one.
pub fn in_doubt_closed_forms(config: &CommitConfig) -> [String; 2] {
    let span = span(config.latency, config.force_time);
    [fixed(in_doubt(config.rate, span), 2), plain_percent(any_in_doubt(config.rate, span), 1)]
}

pub const GOAL_CRASH: &str = "The coordinator can crash";

/// Describes the challenge condition that limits the number of blocking runs.
pub fn goal_waiting(n: usize) -> String {
    match n {
        0 => "No bank is blocked, wherever the coordinator may crash".to_owned(),
        n => format!("Of the points where the coordinator may crash, at most {n} block a bank"),
    }
}

pub fn goal_not_atomic() -> String {
    "At some crash point, one bank commits and the other aborts".to_owned()
}

pub fn goal_decision_store(name: &str) -> String {
    format!("{DECISION_STORE_LABEL} {name}")
}

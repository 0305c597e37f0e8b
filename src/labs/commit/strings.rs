//! UI strings and text report of the two-phase commit lab.

use faultline_model::maths::commit::{any_in_doubt, in_doubt, span};
use faultline_model::two_phase_commit::{
    CommitRun, DecisionStore, InDoubtPolicy, Participant, Plan, STEPS, Step, TxnState, table,
};

use super::settings::CommitConfig;
use crate::ui::format::fixed;

pub const VISUALISATION: &str = "What the banks do";
pub const CONTROLS: &str = "Story and rules";
pub const RULES: &str = "All rules";
pub const RULES_HINT: &str = "What happens to the payment, for each place of a crash and each rule.";
pub const BLOCKING: &str = "How many wait";
pub const BLOCKING_HINT: &str = "A payment is in doubt for two messages and one forced write. So at a crash there are, on \
    average, rate × that time. Beside the closed form: simulated crashes, with their 95 % interval.";
pub const BLOCKING_HEAD: [&str; 3] = ["What", "Closed form", "Simulated"];
pub const IN_DOUBT: &str = "Payments in doubt at a crash";
pub const ANY_IN_DOUBT: &str = "Crashes with at least one in doubt";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const CRASH_LABEL: &str = "The coordinator can crash";
pub const DECISION_STORE_LABEL: &str = "The decision is kept by";
pub const IN_DOUBT_POLICY_LABEL: &str = "A bank that has voted yes and hears nothing";
pub const REFUSE_LABEL: &str = "Bank B votes no";
pub const RATE_LABEL: &str = "Payments a second";
pub const LATENCY_LABEL: &str = "A message takes";
pub const FORCE_LABEL: &str = "A forced write takes";

pub const ATOMICITY: &str = "Both banks change, or neither";
pub const NON_BLOCKING: &str = "Nobody waits";

/// Names the place where the commit decision is stored.
pub fn decision_store(decision_store: DecisionStore) -> &'static str {
    match decision_store {
        DecisionStore::Coordinator => "the coordinator alone",
        DecisionStore::Majority => "most of three servers",
    }
}

/// Names the action of an in-doubt participant that hears nothing from the coordinator.
pub fn in_doubt_policy(in_doubt_policy: InDoubtPolicy) -> &'static str {
    match in_doubt_policy {
        InDoubtPolicy::Wait => "waits",
        InDoubtPolicy::Ask => "asks the other bank",
        InDoubtPolicy::Abort => "gives up",
        InDoubtPolicy::Commit => "goes ahead",
    }
}

/// Returns a participant's letter.
pub fn letter(participant: Participant) -> &'static str {
    match participant {
        Participant::A => "A",
        Participant::B => "B",
    }
}

/// Names a protocol step: `ask A`.
pub fn step(step: Step) -> String {
    match step {
        Step::Ask(participant) => format!("ask {}", letter(participant)),
        Step::Decide => "decide".to_owned(),
        Step::Tell(participant) => format!("tell {}", letter(participant)),
    }
}

/// Summarises the outcome of a transaction in a word or two.
pub fn outcome(run: &CommitRun) -> &'static str {
    match run.fates {
        [TxnState::Waits, TxnState::Waits] => "both wait",
        [TxnState::Waits, _] => "A waits",
        [_, TxnState::Waits] => "B waits",
        [TxnState::Changed, TxnState::Changed] => "both",
        [TxnState::Unchanged, TxnState::Unchanged] => "neither",
        _ => "only one",
    }
}

/// Formats one run: `Crash before decide: both wait`.
pub fn line(run: &CommitRun) -> String {
    format!("{}: {}", crash_point(run.crash), outcome(run))
}

fn crash_point(crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", step(STEPS[at])))
}

/// Describes the visualisation for screen readers.
pub fn describe(runs: &[CommitRun]) -> String {
    format!("Which banks change. {}.", runs.iter().map(line).collect::<Vec<_>>().join(". "))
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
        .chain([("a majority keeps it", Plan { keeper: DecisionStore::Majority, ..*plan })])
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
    [fixed(in_doubt(config.rate, span), 2), format!("{} %", fixed(any_in_doubt(config.rate, span) * 100.0, 1))]
}

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &CommitConfig, runs: &[CommitRun]) -> String {
    let mut lines: Vec<String> = runs.iter().map(line).collect();
    lines.extend(guarantees(runs).map(|(name, violation)| {
        let verdict = if violation.is_none() { "kept" } else { "broken" };
        format!("{name}: {verdict}")
    }));
    // With a replicated decision, another server announces it immediately, so nothing stays in doubt.
    if config.plan.keeper == DecisionStore::Coordinator {
        let [mean, any] = in_doubt_closed_forms(config);
        lines.push(format!("{IN_DOUBT}: {mean}"));
        lines.push(format!("{ANY_IN_DOUBT}: {any}"));
    }
    lines.join("\n")
}

/// Describes the challenge condition that limits the number of blocking runs.
pub fn goal_waiting(n: usize) -> String {
    format!("Rows in which somebody waits: at most {n}")
}

pub fn goal_not_atomic() -> String {
    "In at least one row, only one bank changes".to_owned()
}

pub fn goal_decision_store(name: &str) -> String {
    format!("The decision is kept by {name}")
}

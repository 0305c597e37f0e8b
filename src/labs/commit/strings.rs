//! UI strings and text report of the two-phase commit lab.

use faultline_model::maths::commit::{any_in_doubt, in_doubt, span};
use faultline_model::two_phase_commit::{CommitRun, Fate, Keeper, Participant, Plan, STEPS, Silence, Step, table};

use super::settings::CommitConfig;
use crate::ui::format::fixed;

pub const STAGE: &str = "What the banks do";
pub const CONTROLS: &str = "Story and rules";
pub const RULES: &str = "All rules";
pub const RULES_HINT: &str = "What happens to the payment, for each place of a crash and each rule.";
pub const CHANCES: &str = "How many wait";
pub const CHANCES_HINT: &str = "A payment is in doubt for two messages and one forced write. So at a crash there are, on \
    average, rate × that time. Beside the closed form: simulated crashes, with their 95 % interval.";
pub const CHANCES_HEAD: [&str; 3] = ["What", "Closed form", "Simulated"];
pub const IN_DOUBT: &str = "Payments in doubt at a crash";
pub const ANY_IN_DOUBT: &str = "Crashes with at least one in doubt";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const CRASH_LABEL: &str = "The coordinator can crash";
pub const KEEPER_LABEL: &str = "The decision is kept by";
pub const SILENCE_LABEL: &str = "A bank that has voted yes and hears nothing";
pub const REFUSE_LABEL: &str = "Bank B votes no";
pub const RATE_LABEL: &str = "Payments a second";
pub const JOURNEY_LABEL: &str = "A message takes";
pub const FORCE_LABEL: &str = "A forced write takes";

pub const TOGETHER: &str = "Both banks change, or neither";
pub const NO_WAITING: &str = "Nobody waits";

/// Names the place where the commit decision is stored.
pub fn keeper(keeper: Keeper) -> &'static str {
    match keeper {
        Keeper::Coordinator => "the coordinator alone",
        Keeper::Majority => "most of three servers",
    }
}

/// Names the action of an in-doubt participant that hears nothing from the coordinator.
pub fn silence(silence: Silence) -> &'static str {
    match silence {
        Silence::Wait => "waits",
        Silence::Ask => "asks the other bank",
        Silence::Abort => "gives up",
        Silence::Commit => "goes ahead",
    }
}

/// Returns a participant's letter.
pub fn letter(who: Participant) -> &'static str {
    match who {
        Participant::A => "A",
        Participant::B => "B",
    }
}

/// Names a protocol step: `ask A`.
pub fn step(step: Step) -> String {
    match step {
        Step::Ask(who) => format!("ask {}", letter(who)),
        Step::Decide => "decide".to_owned(),
        Step::Tell(who) => format!("tell {}", letter(who)),
    }
}

/// Summarises the outcome of a transaction in a word or two.
pub fn outcome(run: &CommitRun) -> &'static str {
    match run.fates {
        [Fate::Waits, Fate::Waits] => "both wait",
        [Fate::Waits, _] => "A waits",
        [_, Fate::Waits] => "B waits",
        [Fate::Changed, Fate::Changed] => "both",
        [Fate::Unchanged, Fate::Unchanged] => "neither",
        _ => "only one",
    }
}

/// Formats one run: `Crash before decide: both wait`.
pub fn line(run: &CommitRun) -> String {
    format!("{}: {}", place(run.crash), outcome(run))
}

fn place(crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", step(STEPS[at])))
}

/// Describes the visualisation for screen readers.
pub fn picture(runs: &[CommitRun]) -> String {
    format!("Which banks change. {}.", runs.iter().map(line).collect::<Vec<_>>().join(". "))
}

/// Returns the two guarantees, atomicity and non-blocking, each with a run that violates it, if any.
pub fn promises(runs: &[CommitRun]) -> [(&'static str, Option<String>); 2] {
    let broken = |is_broken: fn(&CommitRun) -> bool| runs.iter().find(|run| is_broken(run)).map(line);
    [(TOGETHER, broken(|run| !run.is_whole())), (NO_WAITING, broken(CommitRun::has_waiting))]
}

/// Tabulates the outcome of every policy at every crash point. Returns the column names and one row per crash point.
pub fn rules(plan: &Plan) -> (Vec<&'static str>, Vec<(String, Vec<String>)>) {
    let rules = [Silence::Wait, Silence::Ask, Silence::Abort, Silence::Commit];
    let alone = rules.map(|rule| (silence(rule), Plan { silence: rule, keeper: Keeper::Coordinator, ..*plan }));
    let all: Vec<(&str, Plan)> =
        alone.into_iter().chain([("a majority keeps it", Plan { keeper: Keeper::Majority, ..*plan })]).collect();
    let tables: Vec<Vec<CommitRun>> = all.iter().map(|(_, plan)| table(plan)).collect();
    let row = |at: usize| {
        let outcomes = tables.iter().map(|runs| outcome(&runs[at]).to_owned());
        (place(at.checked_sub(1)), outcomes.collect())
    };
    (all.into_iter().map(|(name, _)| name).collect(), (0..=STEPS.len()).map(row).collect())
}

/// Formats the closed forms for a crash: the mean number of in-doubt transactions, and the probability of at least one.
pub fn doubt(config: &CommitConfig) -> [String; 2] {
    let span = span(config.journey, config.force);
    [fixed(in_doubt(config.rate, span), 2), format!("{} %", fixed(any_in_doubt(config.rate, span) * 100.0, 1))]
}

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &CommitConfig, runs: &[CommitRun]) -> String {
    let mut lines: Vec<String> = runs.iter().map(line).collect();
    lines.extend(promises(runs).map(|(name, broken)| {
        let verdict = if broken.is_none() { "kept" } else { "broken" };
        format!("{name}: {verdict}")
    }));
    // With a replicated decision, another server announces it immediately, so nothing stays in doubt.
    if config.plan.keeper == Keeper::Coordinator {
        let [mean, any] = doubt(config);
        lines.push(format!("{IN_DOUBT}: {mean}"));
        lines.push(format!("{ANY_IN_DOUBT}: {any}"));
    }
    lines.join("\n")
}

/// Describes the challenge condition that limits the number of blocking runs.
pub fn goal_waiting(n: usize) -> String {
    format!("Rows in which somebody waits: at most {n}")
}

pub fn goal_half() -> String {
    "In at least one row, only one bank changes".to_owned()
}

pub fn goal_keeper(name: &str) -> String {
    format!("The decision is kept by {name}")
}

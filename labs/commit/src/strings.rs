//! The words that several files of the two-phase commit lab share.

use faultline_model::topics::two_phase_commit::formulas::{any_in_doubt, in_doubt, span};
use faultline_model::topics::two_phase_commit::{
    CommitEvent, Decision, Execution, InDoubtPolicy, Participant, Verdict,
};
use faultline_platform::format::{fixed, plain_percent};

use super::settings::CommitConfig;

pub const CONTROLS: &str = "Story and controls";
pub const EVENT_LOG: &str = "Event log";
pub const RULES: &str = "All policies";
pub const CRASH_LABEL: &str = "The coordinator can crash";
pub const VOTE_LABEL: &str = "Bank B votes";

/// Names the action of an in-doubt participant that hears nothing from the coordinator.
pub fn in_doubt_policy(in_doubt_policy: InDoubtPolicy) -> &'static str {
    match in_doubt_policy {
        InDoubtPolicy::Wait => "waits (standard 2PC)",
        InDoubtPolicy::Ask => "asks the other bank",
        InDoubtPolicy::Abort => "aborts on a timeout",
        InDoubtPolicy::Commit => "commits on a timeout",
    }
}

pub fn vote_of_b(has_refusal: bool) -> &'static str {
    if has_refusal { "No" } else { "Yes" }
}

pub fn view(is_view_of_b: bool) -> &'static str {
    if is_view_of_b { "What B sees" } else { "Everything" }
}

/// Returns a participant's letter.
pub fn letter(participant: Participant) -> &'static str {
    match participant {
        Participant::A => "A",
        Participant::B => "B",
    }
}

/// Returns a decision as a verb.
pub fn verb(decision: Decision) -> &'static str {
    match decision {
        Decision::Commit => "commit",
        Decision::Abort => "abort",
    }
}

/// Returns the name of the message that carries a decision.
pub fn message(decision: Decision) -> &'static str {
    match decision {
        Decision::Commit => "COMMIT",
        Decision::Abort => "ABORT",
    }
}

/// Says when the coordinator crashes: `before preparing A`.
pub fn crash_time(crash: Option<usize>) -> &'static str {
    const BEFORE: [&str; 5] =
        ["before preparing A", "before preparing B", "before deciding", "before telling A", "before telling B"];
    crash.map_or("not at all", |at| BEFORE[at])
}

/// Names a crash point: `Crash before deciding`.
pub fn crash_point(crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |_| format!("Crash {}", crash_time(crash)))
}

/// Names the banks that are still in doubt: `A`, `B` or `both`.
pub fn blocked_banks(run: &Execution) -> &'static str {
    only_blocked_bank(run).unwrap_or("both")
}

/// Names the one bank that is still in doubt. Returns `None` if both are.
pub fn only_blocked_bank(run: &Execution) -> Option<&'static str> {
    match (run.outcome(Participant::A), run.outcome(Participant::B)) {
        (None, None) => None,
        (None, _) => Some("A"),
        _ => Some("B"),
    }
}

/// Summarises the outcome of a transaction in a few words.
pub fn outcome(run: &Execution) -> String {
    match run.verdict() {
        Verdict::Agreed(decision) if run.blocks() => format!("blocked until the restart, then both {}", verb(decision)),
        Verdict::Agreed(decision) => format!("both {}", verb(decision)),
        Verdict::AgainstLog(decision) => format!("both {}, against the coordinator’s decision", verb(decision)),
        Verdict::NotAtomic => "one commits, one aborts".to_owned(),
        _ => format!("{} blocked", blocked_banks(run)),
    }
}

/// Formats one run: `Crash before deciding: both blocked`.
pub fn line(run: &Execution) -> String {
    format!("{}: {}", crash_point(run.crash()), outcome(run))
}

/// Describes an event in one sentence. The report has these too.
pub fn event(event: CommitEvent) -> String {
    match event {
        CommitEvent::Prepare(to) => format!("The coordinator sends PREPARE to {}.", letter(to)),
        CommitEvent::Vote { from, is_yes: true } => format!("{} locks the account and votes YES.", letter(from)),
        CommitEvent::Vote { from, is_yes: false } => format!("{} votes NO and aborts.", letter(from)),
        CommitEvent::Log(decision) => format!("The coordinator logs “{}”.", verb(decision)),
        CommitEvent::Tell(to, decision) => format!("The coordinator sends {} to {}.", message(decision), letter(to)),
        CommitEvent::Crash => "The coordinator crashes.".to_owned(),
        CommitEvent::TakeOver(decision) => format!("A replica takes over, and will {}.", verb(decision)),
        CommitEvent::Timeout(bank, decision) => format!("{} times out and {}s.", letter(bank), verb(decision)),
        CommitEvent::AskPeer { from, answer } => {
            let answer = answer.map_or("is in doubt too".to_owned(), |it| format!("answers {}", message(it)));
            format!("{} asks {}, which {answer}.", letter(from), letter(from.peer()))
        }
        CommitEvent::Restart(decision) => {
            format!("The coordinator restarts, reads its log, and will {}.", verb(decision))
        }
        CommitEvent::Resolve(to, decision) => {
            format!("{} receives {} and unlocks the account.", letter(to), message(decision))
        }
        _ => String::new(),
    }
}

/// Returns the guarantees, each with a run that violates it, if any.
pub fn guarantees(runs: &[Execution]) -> [(&'static str, Option<String>); 3] {
    let violation = |violates: fn(&Execution) -> bool| runs.iter().find(|run| violates(run)).map(line);
    [
        ("Atomicity: both banks commit, or neither does", violation(|run| run.verdict() == Verdict::NotAtomic)),
        ("Non-blocking: no bank has to wait for a crashed coordinator", violation(Execution::blocks)),
        ("The decision is followed: no bank contradicts the coordinator’s log", violation(Execution::contradicts_log)),
    ]
}

/// Formats the closed forms for a crash: the mean number of in-doubt transactions, and the probability of at least one.
pub fn in_doubt_closed_forms(config: &CommitConfig) -> [String; 2] {
    let span = span(config.latency, config.force_time);
    [fixed(in_doubt(config.rate, span), 2), plain_percent(any_in_doubt(config.rate, span), 1)]
}

//! UI strings of the two-phase commit lab.

use faultline_model::topics::two_phase_commit::formulas::{any_in_doubt, in_doubt, span};
use faultline_model::topics::two_phase_commit::{
    CommitEvent, Decision, Execution, InDoubtPolicy, Participant, Verdict,
};
use faultline_platform::format::{fixed, plain_percent};

use super::settings::{CommitConfig, Recovery};

pub const VISUALISATION: &str = "Messages, locks and the crash";
pub const CONTROLS: &str = "Story and controls";
pub const EVENT_LOG: &str = "Event log";
pub const RULES: &str = "All policies";
pub const RULES_HINT: &str = "The outcome for each crash point (rows). In the first four columns, the coordinator stays down and a \
    bank in doubt follows the policy named. In the last two, the bank waits.";
pub const BLOCKING: &str = "Blocked transactions";
pub const IN_DOUBT: &str = "Transactions in doubt per crash";
pub const ANY_IN_DOUBT: &str = "Crashes that block at least one";
pub const GUARANTEES: &str = "Guarantees";

pub const MAIN_IDEA: &str = "A participant that has voted yes cannot decide alone";
pub const MAIN_IDEA_TEXT: [&str; 2] = [
    "In [two-phase commit](term:two-phase-commit), a yes vote is a promise to follow the coordinator’s decision. Until that \
     decision arrives, the participant is *in doubt* and keeps its locks.",
    "In both of these runs, bank B votes yes and then hears nothing. One run must abort and the other must commit, so either \
     guess can be wrong. B has to wait: the protocol is *blocking*.",
];
pub const MAIN_IDEA_SOURCE: &str = "Only the coordinator crashes here, and no message is lost. Source: Bernstein, Hadzilacos and \
    Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7.";

pub const POINT_LABEL: &str = "The coordinator crashes";
pub const CRASH_LABEL: &str = "The coordinator can crash";
pub const RECOVERY_LABEL: &str = "After a crash, the coordinator";
pub const IN_DOUBT_POLICY_LABEL: &str = "A bank in doubt";
pub const VOTE_LABEL: &str = "Bank B votes";
pub const VIEW_LABEL: &str = "Show";
pub const RATE_LABEL: &str = "Transactions per second";
pub const LATENCY_LABEL: &str = "Message delay";
pub const FORCE_LABEL: &str = "Time per fsync";

pub const ATOMICITY: &str = "Atomicity: both banks commit, or neither does";
pub const NON_BLOCKING: &str = "Non-blocking: no bank has to wait for a crashed coordinator";
pub const FOLLOWS_LOG: &str = "The decision is followed: no bank contradicts the coordinator’s log";

/// Returns the accessible name of bank B's vote in the picture.
pub fn vote_button(vote: &str) -> String {
    format!("Change bank B’s vote from {vote}")
}

/// Says what follows the coordinator's crash.
pub fn recovery(recovery: Recovery) -> &'static str {
    match recovery {
        Recovery::StaysDown => "stays down",
        Recovery::Restarts => "restarts",
        Recovery::Replicas => "is replaced by a replica",
    }
}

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
        (ATOMICITY, violation(|run| run.verdict() == Verdict::NotAtomic)),
        (NON_BLOCKING, violation(Execution::blocks)),
        (FOLLOWS_LOG, violation(Execution::contradicts_log)),
    ]
}

/// Formats the closed forms for a crash: the mean number of in-doubt transactions, and the probability of at least one.
pub fn in_doubt_closed_forms(config: &CommitConfig) -> [String; 2] {
    let span = span(config.latency, config.force_time);
    [fixed(in_doubt(config.rate, span), 2), plain_percent(any_in_doubt(config.rate, span), 1)]
}

pub const GOAL_ALONE: &str = "The coordinator has no replicas";
pub const GOAL_NO_GUESSING: &str = "No bank is set to guess the outcome on a timeout";
pub const GOAL_ATOMIC: &str = "Both banks commit or neither does, at every crash point and however B votes";
pub const GOAL_NOT_ATOMIC: &str = "At some crash point, one bank commits and the other aborts";
pub const GOAL_NOT_ATOMIC_HERE: &str = "The coordinator crashes at that point";

/// Describes the challenge condition that limits the number of blocking runs.
pub fn goal_waiting(n: usize) -> String {
    match n {
        0 => "No bank is blocked until the coordinator returns, at any crash point and however B votes".to_owned(),
        n => format!("A bank is blocked at no more than {n} crash points, however B votes"),
    }
}

//! UI strings and text report of the delivery semantics lab.

use faultline_model::delivery_semantics::{
    self, DeliveryEventKind, DeliveryRun, Event, FirstTry, KeyScope, Plan, Step, table,
};
use faultline_model::tick::Tick;

use super::settings::{OnceConfig, STEPS};
use crate::platform::query_values::choice_name;

pub const VISUALISATION: &str = "What Ana pays";
pub const CONTROLS: &str = "Story and steps";
pub const EVENT_LOG: &str = "What happened";
pub const EVENT_LOG_HINT: &str = "Choose a row of the picture, or one of these.";
pub const ORDERS: &str = "All orders";
pub const ORDERS_HINT: &str = "The worst that a crash can do, for each order (rows) and each transaction (columns). The other settings are yours.";
pub const REDELIVERY: &str = "How often it comes again";
pub const REDELIVERY_HINT: &str = "The rows above need no luck. These figures do: each closed form, and beside it \
    50,000 simulated messages with their 95 % interval.";
pub const REDELIVERY_HEAD: [&str; 3] = ["What", "Closed form", "Simulated"];
pub const DELIVERIES: &str = "Deliveries of a message";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const ORDER_LABEL: &str = "Order of the steps";
pub const TRANSACTION_LABEL: &str = "In one transaction";
pub const KEY_SCOPE_LABEL: &str = "A new number for";
pub const ERROR_LABEL: &str = "The first attempt to take the money";
pub const VISIBILITY_TIMEOUT_LABEL: &str = "The queue waits for “done”";
pub const VISIBILITY_TIMEOUT_HINT: &str = "Amazon SQS waits 30 s unless you change it, and 12 h at most.";
pub const WORK_LABEL: &str = "Taking the money takes";
pub const RETENTION_LABEL: &str = "Numbers are kept for";
pub const RETENTION_HINT: &str = "A time, or forever. Stripe keeps its idempotency keys for at least 24 h.";
pub const TRIES_LABEL: &str = "Tries before the queue gives up";
pub const CRASHES_LABEL: &str = "Servers that crash at the same place";
pub const LOSS_LABEL: &str = "Lost messages, in percent";

pub const AT_MOST_ONCE: &str = "Nobody pays twice";
pub const AT_LEAST_ONCE: &str = "No payment is lost";

/// Names the steps that form a transaction.
pub fn transaction(steps: Option<[Step; 2]>) -> &'static str {
    match steps {
        None => "nothing",
        Some([Step::Pay, Step::Note]) => "pay and note",
        Some([Step::Pay, _]) => "pay and done",
        Some(_) => "note and done",
    }
}

/// Names the scope of an idempotency key.
pub fn key_scope(key_scope: KeyScope) -> &'static str {
    match key_scope {
        KeyScope::Payment => "each payment",
        KeyScope::Try => "each try",
        KeyScope::Nothing => "nothing: there are no numbers",
    }
}

/// Describes the outcome of the first payment attempt.
pub fn first_try(first: FirstTry) -> &'static str {
    match first {
        FirstTry::Works => "works",
        FirstTry::FailsAndIsNoted => "ends in an error, which is noted",
        FirstTry::Fails => "ends in an error, and nothing is noted",
    }
}

/// Returns a step's short name, as shown on its card.
pub fn step_name(step: Step) -> &'static str {
    choice_name(step, STEPS)
}

/// Returns a step's description.
pub fn step_description(step: Step) -> &'static str {
    match step {
        Step::Pay => "Take the money",
        Step::Note => "Note the number",
        Step::Confirm => "Say “done”",
    }
}

/// Names a group of steps that run atomically.
pub fn unit(steps: &[Step]) -> String {
    steps.iter().map(|step| step_name(*step)).collect::<Vec<_>>().join(" and ")
}

/// Returns the letter that names a server.
pub fn server(server: u8) -> char {
    char::from(b'A' + server)
}

/// Formats how many times the customer was charged.
pub fn paid(n: u8) -> String {
    match n {
        0 => "never".to_owned(),
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        n => format!("{n} times"),
    }
}

/// Names a run's crash point.
pub fn crash_point(plan: &Plan, run: &DeliveryRun) -> String {
    run.crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", unit(&plan.units()[at])))
}

/// Formats one run: `Crash before note: twice`.
pub fn line(plan: &Plan, run: &DeliveryRun) -> String {
    format!("{}: {}", crash_point(plan, run), paid(run.n_paid))
}

/// Describes the visualisation for screen readers.
pub fn describe(plan: &Plan, runs: &[DeliveryRun]) -> String {
    let lines: Vec<String> = runs.iter().map(|run| line(plan, run)).collect();
    format!("How often Ana pays. {}.", lines.join(". "))
}

/// Returns the note below a row's last server, whose index is `last`.
pub fn last_server_note(run: &DeliveryRun, last: u8) -> String {
    let end_of_first = run.events.iter().rev().find(|event| event.server == 0).map(|event| event.at);
    let is_early = run.events.iter().any(|event| event.server == 1 && Some(event.at) < end_of_first);
    let note = match last {
        0 if run.crash.is_some() => "The queue thinks it is done".to_owned(),
        1 if is_early => "A was still at work".to_owned(),
        0 | 1 => String::new(),
        2 => "B had it, too".to_owned(),
        n => format!("B to {} had it, too", server(n - 1)),
    };
    match run.events.iter().any(|event| event.what == DeliveryEventKind::PutAside) {
        true if note.is_empty() => "Then the queue gives up".to_owned(),
        true => format!("{note}. The queue gives up"),
        false => note,
    }
}

/// Returns the two guarantees, at-most-once and at-least-once, each with the runs that violate it.
pub fn guarantees(runs: &[DeliveryRun]) -> [(&'static str, Vec<&DeliveryRun>); 2] {
    let violations = |violates: fn(u8) -> bool| runs.iter().filter(|run| violates(run.n_paid)).collect();
    [(AT_MOST_ONCE, violations(|n| n > 1)), (AT_LEAST_ONCE, violations(|n| n == 0))]
}

/// Labels the probability of redelivery when the processing time is random with mean `work`.
pub fn redelivery_label(work: Tick) -> String {
    format!("A second server gets it, if the work takes {work} on average")
}

/// Formats the worst outcomes among the runs: `once`, `twice`, `never or twice`.
fn worst(runs: &[DeliveryRun]) -> String {
    let mut wrong: Vec<u8> = runs.iter().map(|run| run.n_paid).filter(|n| *n != 1).collect();
    wrong.sort_unstable();
    wrong.dedup();
    match wrong.is_empty() {
        true => paid(1),
        false => wrong.into_iter().map(paid).collect::<Vec<_>>().join(" or "),
    }
}

/// Describes an event in one sentence.
pub fn event(plan: &Plan, Event { server: nth, what, .. }: &Event) -> String {
    let name = server(*nth);
    match what {
        DeliveryEventKind::Taken if *nth == 0 => format!("The queue hands the payment to {name}."),
        DeliveryEventKind::Taken => format!("The queue has not heard “done”, and hands the payment to {name}."),
        DeliveryEventKind::Known { is_error: false } => {
            format!("{name} finds the number: this payment has been dealt with.")
        }
        DeliveryEventKind::Known { is_error: true } => {
            format!("{name} finds the number with an error, and gives the same error.")
        }
        DeliveryEventKind::Did(Step::Pay) => format!("{name} takes 80 from Ana."),
        DeliveryEventKind::Did(Step::Note) => format!("{name} notes the number."),
        DeliveryEventKind::Did(Step::Confirm) => format!("{name} tells the queue: “done”."),
        DeliveryEventKind::Failed => format!("{name} tries to take the money, and gets an error."),
        DeliveryEventKind::Undone if plan.tied.is_some() => {
            format!("Another server was quicker, so the transaction of {name} is undone.")
        }
        DeliveryEventKind::Undone => format!("{name} finds that another server has noted the number."),
        DeliveryEventKind::Crashed { before } => format!("{name} crashes before {}.", unit(&plan.units()[*before])),
        DeliveryEventKind::PutAside => {
            "The queue gives up and puts the payment aside. A person must look at it.".to_owned()
        }
    }
}

/// Encodes an event for fingerprints. These codes must never change.
pub fn event_code(kind: DeliveryEventKind) -> u64 {
    match kind {
        DeliveryEventKind::Taken => 0,
        DeliveryEventKind::Known { is_error } => 1 + u64::from(is_error),
        DeliveryEventKind::Did(step) => 3 + step as u64,
        DeliveryEventKind::Failed => 6,
        DeliveryEventKind::Undone => 7,
        DeliveryEventKind::PutAside => 8,
        DeliveryEventKind::Crashed { before } => 9 + before as u64,
    }
}

/// Returns a run's event log as (time, sentence).
pub fn run_lines(plan: &Plan, run: &DeliveryRun) -> Vec<(String, String)> {
    run.events.iter().map(|it| (format_time(it.at), event(plan, it))).collect()
}

fn format_time(at: Tick) -> String {
    if at == Tick::ZERO { "0 s".to_owned() } else { at.to_string() }
}

/// Formats the worst outcome of a crash under the given step order and transaction.
pub fn worst_of(plan: &Plan, order: [Step; 3], tied: Option<[Step; 2]>) -> String {
    worst(&table(&Plan { order, tied, crashes: plan.crashes.max(1), ..*plan }))
}

/// Says how many orders of non-transactional steps always charge exactly once.
pub fn safe_orders(plan: &Plan) -> String {
    let is_safe = |order| worst_of(plan, order, None) == paid(1);
    match delivery_semantics::ORDERS.into_iter().filter(|order| is_safe(*order)).count() {
        0 => "Orders of separate steps that always charge once: none of 6".to_owned(),
        n => format!("Orders of separate steps that always charge once: {n} of 6"),
    }
}

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &OnceConfig, runs: &[DeliveryRun]) -> String {
    let plan = &config.plan;
    let units: Vec<String> = plan.units().iter().map(|steps| unit(steps)).collect();
    let mut lines = vec![format!("Steps: {}", units.join(", then "))];
    lines.extend(runs.iter().map(|run| line(plan, run)));
    lines.extend(guarantees(runs).iter().map(|(name, violations)| {
        let verdict = if violations.is_empty() { "kept" } else { "broken" };
        format!("{name}: {verdict}")
    }));
    lines.push(safe_orders(plan));
    if let Some(run) = config.selected_run(runs) {
        lines.push(format!("{}, step by step:", crash_point(plan, run)));
        lines.extend(run_lines(plan, run).into_iter().map(|(at, sentence)| format!("{at}: {sentence}")));
    }
    lines.join("\n").replace('\u{a0}', " ")
}

/// Describes the challenge condition that every run charges `n` times.
pub fn goal_always(n: u8) -> String {
    format!("Ana pays {} in every row", paid(n))
}

pub fn goal_sometimes(n: u8) -> String {
    format!("In at least one row, Ana pays {}", paid(n))
}

pub fn goal_crashes(n: u8) -> String {
    format!("Servers that crash at the same place: {n}")
}

pub fn goal_last(step: &str) -> String {
    format!("The last step is {step}")
}

pub fn goal_not_transaction(steps: &str) -> String {
    format!("“{steps}” is not the transaction")
}

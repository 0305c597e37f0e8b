//! UI strings of the delivery semantics lab.

use faultline_model::topics::delivery_semantics::{
    self, DeliveryEventKind, DeliveryRun, Event, FirstTry, KeyScope, Plan, Step, table,
};

pub const VISUALISATION: &str = "The queue, its consumers and the crash";
pub const CONTROLS: &str = "Story and controls";
pub const EVENT_LOG: &str = "Event log";
pub const EVENT_LOG_HINT: &str = "Choose a crash point here or in the picture.";
pub const ORDERS: &str = "All orderings";
pub const ORDERS_HINT: &str = "How many times Ana is charged in the worst case, for each ordering of the steps (rows) and each \
    transaction (columns), with your other settings.";
pub const REDELIVERY: &str = "Redelivery rate";
pub const DELIVERIES: &str = "Mean deliveries per message";
pub const SETTINGS: &str = "Keys and timeouts";
pub const GUARANTEES: &str = "Guarantees";

pub const ORDER_LABEL: &str = "Order of the steps";
pub const TRANSACTION_LABEL: &str = "In one transaction";
pub const KEY_SCOPE_LABEL: &str = "Idempotency key";
pub const ERROR_LABEL: &str = "The first charge";
pub const VISIBILITY_TIMEOUT_LABEL: &str = "Visibility timeout: wait for an ack";
pub const VISIBILITY_TIMEOUT_HINT: &str = "In Amazon SQS, the default is 30\u{a0}s and the maximum is 12\u{a0}h.";
pub const WORK_LABEL: &str = "Time per charge";
pub const RETENTION_LABEL: &str = "Keys expire after";
pub const RETENTION_HINT: &str = "A duration, or “forever”. Stripe keeps idempotency keys for at least 24 h.";
pub const TRIES_LABEL: &str = "Deliveries before dead-lettering";
pub const CRASHES_LABEL: &str = "Consumers that crash";
pub const ROW_LABEL: &str = "Crash before step number (0: no crash)";
pub const LOSS_LABEL: &str = "Message loss (%)";

pub const AT_MOST_ONCE: &str = "Charged at most once: Ana never pays twice";
pub const AT_LEAST_ONCE: &str = "Charged at least once: no payment is lost";

/// The caption while a question is open.
pub const ASKING: &str = "The queue delivers Ana’s payment to consumer A, which takes these steps in order.";
/// The label of the time that the message spends in the queue.
pub const KEPT: &str = "message kept until an ack";
pub const KEPT_SHORT: &str = "kept until ack";

pub const MAIN_IDEA: &str = "Exactly-once is at-least-once delivery plus an idempotent consumer";
pub const MAIN_IDEA_TEXT: [&str; 2] = [
    "A [queue](term:message-queue) that gets no ack cannot tell whether the work was done. If it redelivers, delivery is \
     [at-least-once](term:at-least-once). If it does not, delivery is [at-most-once](term:at-most-once).",
    "So redeliver, and make duplicates harmless. Here A stores an [idempotency key](term:idempotency-key) in the same \
     *transaction* as the charge, and then crashes. B finds the key and only acknowledges.",
];
pub const MAIN_IDEA_NOTE: &str =
    "This works only if every delivery has the same key, and the key is kept until the last redelivery.";

/// Names the steps that form a transaction.
pub fn transaction(steps: Option<[Step; 2]>) -> &'static str {
    match steps {
        None => "nothing",
        Some([Step::Pay, Step::Note]) => "charge + store key",
        Some([Step::Pay, _]) => "charge + ack",
        Some(_) => "store key + ack",
    }
}

/// Names the scope of an idempotency key.
pub fn key_scope(key_scope: KeyScope) -> &'static str {
    match key_scope {
        KeyScope::Payment => "one per payment",
        KeyScope::Try => "a new one per delivery",
        KeyScope::Nothing => "none",
    }
}

/// Describes the outcome of the first payment attempt.
pub fn first_try(first: FirstTry) -> &'static str {
    match first {
        FirstTry::Works => "succeeds",
        FirstTry::FailsAndIsNoted => "fails, and the error is stored",
        FirstTry::Fails => "fails, and nothing is stored",
    }
}

/// Returns a step's short name, as shown on its card.
pub fn step_name(step: Step) -> &'static str {
    match step {
        Step::Pay => "charge",
        Step::Note => "store key",
        Step::Ack => "ack",
    }
}

/// Names a group of steps that run atomically.
pub fn unit(steps: &[Step]) -> String {
    steps.iter().map(|step| step_name(*step)).collect::<Vec<_>>().join(" + ")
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

/// Names a crash point, given the index of the unit that the crash prevents.
pub fn crash_point(plan: &Plan, crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", unit(&plan.units()[at])))
}

/// Formats one run: `Crash before store key: charged twice`.
pub fn line(plan: &Plan, run: &DeliveryRun) -> String {
    format!("{}: {}", crash_point(plan, run.crash), charged(run.n_paid))
}

/// Describes the picture for screen readers: its events, and the outcome of `run` unless a question hides it.
pub fn describe(plan: &Plan, events: &[Event], run: Option<&DeliveryRun>) -> String {
    let events: Vec<String> = events.iter().map(|it| event(plan, it)).collect();
    let outcome = run.map_or("The outcome is hidden".to_owned(), |run| format!("Ana is {}", charged(run.n_paid)));
    format!("A queue, its consumers and their database. {} {outcome}.", events.join(" "))
}

/// Names the idempotency key of the delivery with this index.
pub fn key(scope: KeyScope, delivery: u8) -> String {
    format!("key {}", if scope == KeyScope::Try { delivery + 1 } else { 1 })
}

/// Sums up the consumers between the first and the one with the index `last`, if there are any.
pub fn consumers_between(last: u8, n_charges: u8) -> String {
    let names = match last {
        0 | 1 => return String::new(),
        2 => server(1).to_string(),
        _ => format!("{} to {}", server(1), server(last - 1)),
    };
    format!("Not drawn: {names}, with {n_charges} charge{}", if n_charges == 1 { "" } else { "s" })
}

/// Returns the two guarantees, at-most-once and at-least-once, each with the runs that violate it.
pub fn guarantees(runs: &[DeliveryRun]) -> [(&'static str, Vec<&DeliveryRun>); 2] {
    let violations = |violates: fn(u8) -> bool| runs.iter().filter(|run| violates(run.n_paid)).collect();
    [(AT_MOST_ONCE, violations(|n| n > 1)), (AT_LEAST_ONCE, violations(|n| n == 0))]
}

/// Formats the worst outcomes among the runs: `once`, `twice`, `never or twice`.
fn worst(runs: &[DeliveryRun]) -> String {
    let mut wrong: Vec<u8> = runs.iter().map(|run| run.n_paid).filter(|n| *n != 1).collect();
    wrong.sort_unstable();
    wrong.dedup();
    if wrong.is_empty() { paid(1) } else { wrong.into_iter().map(paid).collect::<Vec<_>>().join(" or ") }
}

/// Describes an event in one sentence.
pub fn event(plan: &Plan, Event { server: nth, kind, .. }: &Event) -> String {
    let name = server(*nth);
    match kind {
        DeliveryEventKind::Taken if *nth == 0 => format!("The queue delivers the message to {name}."),
        DeliveryEventKind::Taken => {
            format!("The visibility timeout expires, so the queue redelivers the message to {name}.")
        }
        DeliveryEventKind::Known { is_error: false } => {
            format!("{name} finds the key and skips the duplicate.")
        }
        DeliveryEventKind::Known { is_error: true } => {
            format!("{name} finds the key with a stored error, and returns that error.")
        }
        DeliveryEventKind::Did(Step::Pay) => format!("{name} charges Ana £80."),
        DeliveryEventKind::Did(Step::Note) => format!("{name} stores the key."),
        DeliveryEventKind::Did(Step::Ack) => format!("{name} acknowledges the message."),
        DeliveryEventKind::Failed => format!("{name} tries to charge Ana, but the charge fails."),
        DeliveryEventKind::Undone if plan.transaction.is_some() => {
            format!("Another consumer committed first, so {name}’s transaction is rolled back.")
        }
        DeliveryEventKind::Undone => format!("{name} finds that another consumer has already stored the key."),
        DeliveryEventKind::Crashed { before } => format!("{name} crashes before “{}”.", unit(&plan.units()[*before])),
        DeliveryEventKind::DeadLettered => {
            "The queue moves the message to the dead-letter queue for someone to inspect.".to_owned()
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
        DeliveryEventKind::DeadLettered => 8,
        DeliveryEventKind::Crashed { before } => 9 + before as u64,
    }
}

/// Returns a run's event log as (time, sentence).
pub fn run_lines(plan: &Plan, run: &DeliveryRun) -> Vec<(String, String)> {
    run.events.iter().map(|it| (it.at.to_string(), event(plan, it))).collect()
}

/// Formats the worst outcome of a crash under the given step order and transaction.
pub fn worst_of(plan: &Plan, order: [Step; 3], transaction: Option<[Step; 2]>) -> String {
    worst(&table(&Plan { order, transaction, crashes: plan.crashes.max(1), ..*plan }))
}

/// Counts the orderings of non-transactional steps that always charge exactly once.
pub fn n_safe_orders(plan: &Plan) -> usize {
    delivery_semantics::ORDERS.into_iter().filter(|order| worst_of(plan, *order, None) == paid(1)).count()
}

/// Says how many orderings need no transaction.
pub fn safe_orders(plan: &Plan) -> String {
    format!("Without a transaction, {} of the 6 orderings always charge exactly once.", n_safe_orders(plan))
}

/// Formats a number of charges as a predicate: `never charged`, `charged twice`.
pub fn charged(n: u8) -> String {
    if n == 0 { "never charged".to_owned() } else { format!("charged {}", paid(n)) }
}

/// Describes the challenge condition that every run charges `n` times.
pub fn goal_always(n: u8) -> String {
    format!("Ana is charged {} at every crash point", paid(n))
}

pub fn goal_sometimes(n: u8) -> String {
    format!("At some crash point, Ana is {}", charged(n))
}

pub fn goal_crashes(n: u8) -> String {
    if n == 1 { "Exactly one consumer crashes".to_owned() } else { format!("{CRASHES_LABEL}: {n}") }
}

pub fn goal_last(step: &str) -> String {
    format!("The last step is “{step}”")
}

pub fn goal_not_transaction(steps: &str) -> String {
    format!("The transaction is not “{steps}”")
}

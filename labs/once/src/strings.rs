//! The words that several files of the delivery semantics lab share.

use faultline_model::topics::delivery_semantics::{self, DeliveryEventKind, DeliveryRun, Event, Plan, Step, table};

pub const CONTROLS: &str = "Story and controls";
pub const EVENT_LOG: &str = "Event log";
pub const ORDERS: &str = "All orderings";
pub const ORDER_LABEL: &str = "Order of the steps";
pub const CRASHES_LABEL: &str = "Consumers that crash";

/// Names the steps that form a transaction.
pub fn transaction(steps: Option<[Step; 2]>) -> &'static str {
    match steps {
        None => "nothing",
        Some([Step::Pay, Step::Note]) => "charge + store key",
        Some([Step::Pay, _]) => "charge + ack",
        Some(_) => "store key + ack",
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

/// Returns the two guarantees, at-most-once and at-least-once, each with the runs that violate it.
pub fn guarantees(runs: &[DeliveryRun]) -> [(&'static str, Vec<&DeliveryRun>); 2] {
    let violations = |violates: fn(u8) -> bool| runs.iter().filter(|run| violates(run.n_paid)).collect();
    [
        ("Charged at most once: Ana never pays twice", violations(|n| n > 1)),
        ("Charged at least once: no payment is lost", violations(|n| n == 0)),
    ]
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

/// Formats the worst outcome of a crash under the given step order and transaction.
pub fn worst_of(plan: &Plan, order: [Step; 3], transaction: Option<[Step; 2]>) -> String {
    worst(&table(&Plan { order, transaction, crashes: plan.crashes.max(1), ..*plan }))
}

/// Counts the orderings of non-transactional steps that always charge exactly once.
pub fn n_safe_orders(plan: &Plan) -> usize {
    delivery_semantics::ORDERS.into_iter().filter(|order| worst_of(plan, *order, None) == paid(1)).count()
}

/// Formats a number of charges as a predicate: `never charged`, `charged twice`.
pub fn charged(n: u8) -> String {
    if n == 0 { "never charged".to_owned() } else { format!("charged {}", paid(n)) }
}

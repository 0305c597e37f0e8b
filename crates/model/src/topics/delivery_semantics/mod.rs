//! Delivery semantics: at-most-once, at-least-once and exactly-once processing of a payment by consumers that crash.
//!
//! A message queue delivers the payment to a server, which performs three steps: it charges the customer, records the
//! payment's idempotency key, and acknowledges the message. A server can crash between any two steps. If no
//! acknowledgement arrives within the visibility timeout, the queue redelivers the payment to the next server, which
//! first checks whether the key is recorded.
//!
//! ```text
//! A: charges, crashes      B: finds no key, charges again      the customer has paid twice
//! ```
//!
//! [`table`] runs the same plan once for each crash point. There is no randomness, so a property that holds in every
//! row always holds. The simulator is not used because it crashes a replica at a given time, whereas a crash point lies
//! between two steps.
//!
//! Not modelled: lost messages (a lost acknowledgement has the same effect as a crash just before it), and queues that
//! reject a late acknowledgement (Amazon SQS may). For redelivery rates under random message loss, see
//! [`maths::delivery`](crate::topics::delivery_semantics::formulas).

pub mod formulas;

use crate::units::tick::Tick;

/// A step in a server's processing of a payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Charges the customer.
    Pay,
    /// Records the idempotency key.
    Note,
    /// Acknowledges the message, which removes it from the queue.
    Ack,
}

/// All permutations of the three steps.
pub const ORDERS: [[Step; 3]; 6] = [
    [Step::Pay, Step::Note, Step::Ack],
    [Step::Pay, Step::Ack, Step::Note],
    [Step::Note, Step::Pay, Step::Ack],
    [Step::Note, Step::Ack, Step::Pay],
    [Step::Ack, Step::Pay, Step::Note],
    [Step::Ack, Step::Note, Step::Pay],
];

/// Scope of the idempotency key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyScope {
    /// One key per payment, shared by all attempts.
    Payment,
    /// A new key per attempt, so a server never finds the key of an earlier one.
    Try,
    /// No idempotency key; servers record nothing.
    Nothing,
}

/// Outcome of the first attempt to charge the customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstTry {
    /// The charge succeeds.
    Works,
    /// The charge fails and the error is stored with the key, so retries get the same error.
    FailsAndIsNoted,
    /// The charge fails and nothing is stored.
    Fails,
}

/// Configuration of a run: how servers process the payment, and which faults occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Order of the steps; each occurs once.
    pub order: [Step; 3],
    /// Two steps that form one atomic transaction, executed at the position of the earlier one.
    pub transaction: Option<[Step; 2]>,
    /// Scope of the idempotency key.
    pub idempotency_key: KeyScope,
    pub first_try: FirstTry,
    /// How long the queue waits for an acknowledgement before it redelivers. Must be positive.
    pub visibility_timeout: Tick,
    /// Deliveries after which the payment is dead-lettered; at least 1.
    pub tries_max: u8,
    /// Duration of the charge.
    pub work: Tick,
    /// Time to live of a recorded key; `None` means for ever.
    pub ttl: Option<Tick>,
    /// Number of successive servers that crash at the same crash point.
    pub crashes: u8,
}

/// An event in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    /// Index of the server, from 0. For a dead-lettered payment, the last server that received it.
    pub server: u8,
    pub kind: DeliveryEventKind,
}

/// The kind of an [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryEventKind {
    /// The queue delivered the payment to the server.
    Taken,
    /// Duplicate detected: the key was already recorded, with a success or an error.
    Known { is_error: bool },
    /// The server completed a step.
    Did(Step),
    /// The charge failed.
    Failed,
    /// The transaction was rolled back because another server had recorded the key or acknowledged the message.
    Undone,
    /// The server crashed before this unit of [`Plan::units`].
    Crashed { before: usize },
    /// The payment was moved to the dead-letter queue.
    DeadLettered,
}

/// Result of processing one payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryRun {
    /// The crash point, if any: index of the unit of [`Plan::units`] before which servers crashed.
    pub crash: Option<usize>,
    /// Number of times the customer was charged.
    pub n_paid: u8,
    /// Events in chronological order.
    pub events: Vec<Event>,
}

impl Plan {
    /// Returns the steps in order, grouped into atomic units.
    pub fn units(&self) -> Vec<Vec<Step>> {
        let mut units: Vec<Vec<Step>> = Vec::new();
        let is_tied = |step: &Step| self.transaction.is_some_and(|transaction| transaction.contains(step));
        for step in self.order {
            if step == Step::Note && self.idempotency_key == KeyScope::Nothing {
                continue;
            }
            match units.iter_mut().find(|unit| is_tied(&step) && is_tied(&unit[0])) {
                Some(unit) => unit.push(step),
                None => units.push(vec![step]),
            }
        }
        units
    }
}

/// Runs the plan without a crash, then once for each crash point.
pub fn table(plan: &Plan) -> Vec<DeliveryRun> {
    let n_crash_points = if plan.crashes == 0 { 0 } else { plan.units().len() };
    std::iter::once(None).chain((0..n_crash_points).map(Some)).map(|crash| run(plan, crash)).collect()
}

/// Runs the plan with a crash just before the given unit of [`Plan::units`], or without a crash.
pub fn run(plan: &Plan, crash: Option<usize>) -> DeliveryRun {
    let mut sim = Simulation {
        plan,
        units: plan.units(),
        tasks: Vec::new(),
        keys: Vec::new(),
        is_dequeued: false,
        has_tried: false,
        run: DeliveryRun { crash, n_paid: 0, events: Vec::new() },
    };

    let mut n_deliveries = 0;
    loop {
        let next_delivery = Tick(plan.visibility_timeout.0 * u64::from(n_deliveries));
        if let Some(task) = sim.take_task_before(next_delivery) {
            sim.finish(&task);
        } else if sim.is_dequeued {
            return sim.run;
        } else if n_deliveries == plan.tries_max {
            sim.record(next_delivery, n_deliveries - 1, DeliveryEventKind::DeadLettered);
            sim.is_dequeued = true;
        } else {
            sim.deliver(next_delivery, n_deliveries);
            n_deliveries += 1;
        }
    }
}

/// A unit that a server is executing.
struct Task {
    /// Completion time.
    at: Tick,
    server: u8,
    unit: usize,
    /// Whether the key was already recorded, so that only the acknowledgement remains.
    is_duplicate: bool,
}

/// A recorded idempotency key.
struct KeyRecord {
    at: Tick,
    server: u8,
    is_error: bool,
}

/// State of a run in progress.
struct Simulation<'a> {
    plan: &'a Plan,
    units: Vec<Vec<Step>>,
    tasks: Vec<Task>,
    keys: Vec<KeyRecord>,
    /// Whether the message has left the queue (acknowledged or dead-lettered).
    is_dequeued: bool,
    /// Whether any server has attempted the charge.
    has_tried: bool,
    run: DeliveryRun,
}

impl Simulation<'_> {
    fn record(&mut self, at: Tick, server: u8, kind: DeliveryEventKind) {
        self.run.events.push(Event { at, server, kind });
    }

    /// Looks up the server's idempotency key. Returns whether the stored result is an error.
    fn look_up_key(&self, at: Tick, server: u8) -> Option<bool> {
        let is_same = |record: &&KeyRecord| self.plan.idempotency_key == KeyScope::Payment || record.server == server;
        let is_unexpired = |record: &&KeyRecord| self.plan.ttl.is_none_or(|ttl| at < record.at + ttl);
        self.keys.iter().filter(is_same).find(is_unexpired).map(|record| record.is_error)
    }

    fn deliver(&mut self, at: Tick, server: u8) {
        self.record(at, server, DeliveryEventKind::Taken);
        match self.look_up_key(at, server) {
            None => self.begin(at, server, 0),
            Some(is_error) => {
                self.record(at, server, DeliveryEventKind::Known { is_error });
                if !is_error {
                    self.ack_duplicate(at, server);
                }
            }
        }
    }

    /// Starts the given unit, unless there is none left or the server crashes before it.
    fn begin(&mut self, at: Tick, server: u8, unit: usize) {
        let Some(steps) = self.units.get(unit) else { return };
        let work = if steps.contains(&Step::Pay) { self.plan.work } else { Tick::ZERO };
        self.schedule(Task { at: at + work, server, unit, is_duplicate: false }, at);
    }

    /// Acknowledges a duplicate without processing it.
    fn ack_duplicate(&mut self, at: Tick, server: u8) {
        let unit = self.units.iter().position(|steps| steps.contains(&Step::Ack)).unwrap_or_default();
        self.schedule(Task { at, server, unit, is_duplicate: true }, at);
    }

    fn schedule(&mut self, task: Task, now: Tick) {
        if task.server < self.plan.crashes && self.run.crash == Some(task.unit) {
            self.record(now, task.server, DeliveryEventKind::Crashed { before: task.unit });
        } else {
            self.tasks.push(task);
        }
    }

    /// Completes a unit: commits its steps and begins the next unit, unless it fails or is rolled back.
    fn finish(&mut self, &Task { at, server, unit, is_duplicate }: &Task) {
        if is_duplicate {
            self.is_dequeued = true;
            return self.record(at, server, DeliveryEventKind::Did(Step::Ack));
        }

        let steps = self.units[unit].clone();
        if steps.contains(&Step::Pay) && !self.has_tried {
            self.has_tried = true;
            if self.plan.first_try != FirstTry::Works {
                return self.fail(at, server);
            }
        }

        let is_key_recorded = steps.contains(&Step::Note) && self.look_up_key(at, server).is_some();
        let is_transaction = steps.len() > 1;
        let confirms_too_late = steps.contains(&Step::Ack) && self.is_dequeued;
        let is_rolled_back = is_key_recorded || (is_transaction && confirms_too_late);
        if is_rolled_back {
            self.record(at, server, DeliveryEventKind::Undone);
            if !self.is_dequeued {
                self.ack_duplicate(at, server);
            }
            return;
        }

        for step in steps {
            match step {
                Step::Pay => self.run.n_paid += 1,
                Step::Note => self.keys.push(KeyRecord { at, server, is_error: false }),
                Step::Ack => self.is_dequeued = true,
            }
            self.record(at, server, DeliveryEventKind::Did(step));
        }
        self.begin(at, server, unit + 1);
    }

    /// Removes the earliest task, unless the queue would first deliver the message again.
    fn take_task_before(&mut self, next_delivery: Tick) -> Option<Task> {
        let (index, task) = self.tasks.iter().enumerate().min_by_key(|(_, task)| (task.at, task.server))?;
        let comes_first = self.is_dequeued || task.at <= next_delivery;
        comes_first.then(|| self.tasks.remove(index))
    }

    /// Abandons the attempt after a failed charge; the queue will redeliver.
    fn fail(&mut self, at: Tick, server: u8) {
        self.record(at, server, DeliveryEventKind::Failed);
        if self.plan.first_try == FirstTry::FailsAndIsNoted && self.plan.idempotency_key != KeyScope::Nothing {
            self.keys.push(KeyRecord { at, server, is_error: true });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: Plan = Plan {
        order: ORDERS[0],
        transaction: None,
        idempotency_key: KeyScope::Payment,
        first_try: FirstTry::Works,
        visibility_timeout: Tick(30 * Tick::SECOND.0),
        tries_max: 5,
        work: Tick(100 * Tick::MILLISECOND.0),
        ttl: Some(Tick::DAY),
        crashes: 1,
    };
    const PAY_AND_NOTE: Option<[Step; 2]> = Some([Step::Pay, Step::Note]);

    /// Returns the number of charges without a crash, then for each crash point.
    fn charge_counts(plan: Plan) -> Vec<u8> {
        table(&plan).iter().map(|run| run.n_paid).collect()
    }

    /// Oracle for `charge_counts`: the next server repeats everything, unless it finds the key or the message was
    /// already acknowledged.
    fn expected_charge_counts(order: [Step; 3]) -> Vec<u8> {
        let after = |crash_point: usize| {
            let done = &order[..crash_point];
            let is_repeated = !done.contains(&Step::Note) && !done.contains(&Step::Ack);
            u8::from(done.contains(&Step::Pay)) + u8::from(is_repeated)
        };
        std::iter::once(1).chain((0..3).map(after)).collect()
    }

    #[test]
    fn no_order_of_three_separate_steps_survives_a_crash_anywhere() {
        let outcomes = ORDERS.map(|order| charge_counts(Plan { order, ..PLAN }));
        assert_eq!(outcomes, ORDERS.map(expected_charge_counts));
        let with = |n: u8| outcomes.iter().filter(|outcome| outcome.contains(&n)).count();
        assert_eq!((with(2), with(0)), (2, 4), "two orders may charge twice, and four may never charge");
    }

    #[test]
    fn atomic_charge_is_exactly_once_unless_the_third_step_comes_first() {
        let once = |first: Step, second: Step| {
            let is_once = |order: &[Step; 3]| {
                charge_counts(Plan { order: *order, transaction: Some([first, second]), ..PLAN })
                    .iter()
                    .all(|n| *n == 1)
            };
            ORDERS.iter().filter(|order| is_once(order)).count()
        };
        assert_eq!(once(Step::Pay, Step::Note), 4, "unless the ack comes first");
        assert_eq!(once(Step::Pay, Step::Ack), 4, "unless the key is recorded first");
        assert_eq!(once(Step::Note, Step::Ack), 0, "the charge is outside the transaction");
    }

    #[test]
    fn charge_counts_under_other_faults() {
        let tied = Plan { transaction: PAY_AND_NOTE, ..PLAN };
        let slow = Tick(40 * Tick::SECOND.0);
        let table: &[(&str, Plan, &[u8])] = &[
            ("a new key per attempt", Plan { idempotency_key: KeyScope::Try, ..tied }, &[1, 1, 2]),
            ("no key", Plan { idempotency_key: KeyScope::Nothing, ..PLAN }, &[1, 1, 2]),
            ("work outlasts the visibility timeout", Plan { work: slow, ..PLAN }, &[2, 2, 3, 2]),
            ("and the key stops the second payment", Plan { work: slow, ..tied }, &[1, 1, 1]),
            (
                "the key expires first",
                Plan { ttl: Some(Tick::MINUTE), visibility_timeout: Tick::HOUR, ..tied },
                &[1, 1, 2],
            ),
            ("every server crashes", Plan { crashes: 5, ..PLAN }, &[1, 0, 5, 1]),
            ("an error is stored", Plan { first_try: FirstTry::FailsAndIsNoted, ..tied }, &[0, 0, 0]),
            ("an error is not stored", Plan { first_try: FirstTry::Fails, ..tied }, &[1, 1, 1]),
            ("no crashes", Plan { crashes: 0, ..PLAN }, &[1]),
        ];
        for (name, plan, expected) in table {
            assert_eq!(charge_counts(*plan), *expected, "{name}");
        }
    }

    #[test]
    fn unacknowledged_message_is_redelivered() {
        let event_at = |at: u64, server, kind| Event { at: Tick(at * Tick::MILLISECOND.0), server, kind };
        let expected = [
            event_at(0, 0, DeliveryEventKind::Taken),
            event_at(100, 0, DeliveryEventKind::Did(Step::Pay)),
            event_at(100, 0, DeliveryEventKind::Crashed { before: 1 }),
            event_at(30_000, 1, DeliveryEventKind::Taken),
            event_at(30_100, 1, DeliveryEventKind::Did(Step::Pay)),
            event_at(30_100, 1, DeliveryEventKind::Did(Step::Note)),
            event_at(30_100, 1, DeliveryEventKind::Did(Step::Ack)),
        ];
        assert_eq!(run(&PLAN, Some(1)).events, expected);
        let dead_lettered = run(&Plan { crashes: 5, ..PLAN }, Some(0)).events.pop();
        assert_eq!(dead_lettered, Some(event_at(150_000, 4, DeliveryEventKind::DeadLettered)));
    }

    #[test]
    fn exactly_once_plan_holds_for_any_timing() {
        for (visibility_timeout, work) in [(1, 0), (1, 1), (1, 60), (30, 29), (30, 30), (30, 31), (300, 60)] {
            for crashes in 0..5 {
                let [visibility_timeout, work] =
                    [visibility_timeout, work].map(|seconds| Tick(seconds * Tick::SECOND.0));
                let plan = Plan { transaction: PAY_AND_NOTE, visibility_timeout, work, crashes, ..PLAN };
                assert!(charge_counts(plan).iter().all(|n| *n == 1), "{plan:?}");
            }
        }
    }
}

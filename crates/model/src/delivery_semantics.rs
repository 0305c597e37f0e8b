//! A payment that must happen once, and servers that crash.
//!
//! A queue hands the payment to a server, which does three things about it: it takes the money, it notes the payment's
//! number, and it tells the queue that all is done. A server can crash between any two steps. If the queue hears
//! nothing, it hands the payment to the next server, which first looks whether the number is noted.
//!
//! ```text
//! A: takes the money, crashes      B: finds no number, takes the money again      the customer has paid twice
//! ```
//!
//! [`table`] runs the same plan once for each place where a server can crash. No luck is involved, so what holds in
//! every row always holds. This is why the simulator is not used here: it crashes a replica at a given time, and this
//! table needs a crash between two steps, whatever the time.
//!
//! What is left out: lost messages (a lost “done” has the effect of a crash just before it), and queues that refuse a
//! late “done” (Amazon SQS may). How often messages come again if they are lost by chance is in
//! [`maths::delivery`](crate::maths::delivery).

use crate::tick::Tick;

/// What a server does about a payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// It takes the money.
    Pay,
    /// It writes down that this number has been dealt with.
    Note,
    /// It tells the queue that the payment is done, and the queue forgets it.
    Confirm,
}

/// All orders of the three steps.
pub const ORDERS: [[Step; 3]; 6] = [
    [Step::Pay, Step::Note, Step::Confirm],
    [Step::Pay, Step::Confirm, Step::Note],
    [Step::Note, Step::Pay, Step::Confirm],
    [Step::Note, Step::Confirm, Step::Pay],
    [Step::Confirm, Step::Pay, Step::Note],
    [Step::Confirm, Step::Note, Step::Pay],
];

/// What has a number of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Numbered {
    /// The payment: every try has the same number.
    Payment,
    /// Each try, so a server never finds the number of an earlier one.
    Try,
    /// Nothing, and no server notes anything.
    Nothing,
}

/// How the first attempt to take the money ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstTry {
    /// The money is taken.
    Works,
    /// With an error, which is noted with the number: later tries get the same error.
    FailsAndIsNoted,
    /// With an error, and nothing is noted.
    Fails,
}

/// How servers deal with a payment, and what goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Each step once.
    pub order: [Step; 3],
    /// Two steps in one transaction, which is done where the first of them stands: both happen, or neither.
    pub tied: Option<[Step; 2]>,
    pub numbered: Numbered,
    pub first_try: FirstTry,
    /// How long the queue waits for “done” before it hands the payment to the next server; more than nothing.
    pub hidden: Tick,
    /// After so many tries the queue puts the payment aside; at least 1.
    pub tries_max: u8,
    /// How long taking the money takes.
    pub work: Tick,
    /// How long a number is kept; for ever if none.
    pub kept: Option<Tick>,
    /// How many servers crash at the same place, one after the other.
    pub crashes: u8,
}

/// Something that happened in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at: Tick,
    /// The server, from 0; of a payment put aside, the last that had it.
    pub server: u8,
    pub what: What,
}

/// What happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// The queue handed the payment to the server.
    Taken,
    /// The server found the number: the payment is done, or ended in an error.
    Known { is_error: bool },
    /// The server did a step.
    Did(Step),
    /// The server tried to take the money, and got an error.
    Failed,
    /// The server's transaction was undone: another server has noted the number, or told the queue.
    Undone,
    /// The server crashed before this unit of [`Plan::units`].
    Crashed { before: usize },
    /// The queue gave up.
    PutAside,
}

/// What came of a payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryRun {
    /// Before which unit of [`Plan::units`] servers crashed, if they did.
    pub crash: Option<usize>,
    /// How often the customer has paid.
    pub n_paid: u8,
    /// In the order of time.
    pub events: Vec<Event>,
}

impl Plan {
    /// The steps in their order. Those that stand together happen together.
    pub fn units(&self) -> Vec<Vec<Step>> {
        let mut units: Vec<Vec<Step>> = Vec::new();
        let is_tied = |step: &Step| self.tied.is_some_and(|tied| tied.contains(step));
        for step in self.order {
            if step == Step::Note && self.numbered == Numbered::Nothing {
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

/// A run without a crash, then one for each place where a server can crash.
pub fn table(plan: &Plan) -> Vec<DeliveryRun> {
    let n_places = if plan.crashes == 0 { 0 } else { plan.units().len() };
    std::iter::once(None).chain((0..n_places).map(Some)).map(|crash| run(plan, crash)).collect()
}

/// What happens if servers crash just before a unit of [`Plan::units`], or never.
pub fn run(plan: &Plan, crash: Option<usize>) -> DeliveryRun {
    let mut making = Making {
        plan,
        units: plan.units(),
        tasks: Vec::new(),
        notes: Vec::new(),
        is_gone: false,
        has_tried: false,
        run: DeliveryRun { crash, n_paid: 0, events: Vec::new() },
    };
    let mut n_taken = 0;
    loop {
        let offered = Tick(plan.hidden.0 * u64::from(n_taken));
        let next = (0..making.tasks.len()).min_by_key(|at| (making.tasks[*at].at, making.tasks[*at].server));
        match next.filter(|at| making.is_gone || making.tasks[*at].at <= offered) {
            Some(next) => {
                let task = making.tasks.remove(next);
                making.finish(&task);
            }
            None if making.is_gone => return making.run,
            None if n_taken == plan.tries_max => {
                making.tell(offered, n_taken - 1, What::PutAside);
                making.is_gone = true;
            }
            None => {
                making.take(offered, n_taken);
                n_taken += 1;
            }
        }
    }
}

/// What a server is at.
struct Task {
    /// When it will be done.
    at: Tick,
    server: u8,
    unit: usize,
    /// Whether the number was noted already, so that only “done” is left to say.
    is_known: bool,
}

/// A number that was noted.
struct Noted {
    at: Tick,
    server: u8,
    is_error: bool,
}

/// A run in the making.
struct Making<'a> {
    plan: &'a Plan,
    units: Vec<Vec<Step>>,
    tasks: Vec<Task>,
    notes: Vec<Noted>,
    /// Whether the queue has the payment no more.
    is_gone: bool,
    /// Whether anybody has tried to take the money.
    has_tried: bool,
    run: DeliveryRun,
}

impl Making<'_> {
    fn tell(&mut self, at: Tick, server: u8, kind: What) {
        self.run.events.push(Event { at, server, what: kind });
    }

    /// What is noted of the number that a server has: whether it was an error.
    fn noted(&self, at: Tick, server: u8) -> Option<bool> {
        let is_same = |note: &&Noted| self.plan.numbered == Numbered::Payment || note.server == server;
        let is_kept = |note: &&Noted| self.plan.kept.is_none_or(|kept| at < note.at + kept);
        self.notes.iter().filter(is_same).find(is_kept).map(|note| note.is_error)
    }

    fn take(&mut self, at: Tick, server: u8) {
        self.tell(at, server, What::Taken);
        match self.noted(at, server) {
            None => self.begin(at, server, 0),
            Some(is_error) => {
                self.tell(at, server, What::Known { is_error });
                if !is_error {
                    self.confirm_only(at, server);
                }
            }
        }
    }

    /// Goes on with a unit, if there is one left, and if the server does not crash before it.
    fn begin(&mut self, at: Tick, server: u8, unit: usize) {
        let Some(steps) = self.units.get(unit) else { return };
        let work = if steps.contains(&Step::Pay) { self.plan.work } else { Tick::ZERO };
        self.add(Task { at: at + work, server, unit, is_known: false }, at);
    }

    /// Tells the queue about a payment that was dealt with before.
    fn confirm_only(&mut self, at: Tick, server: u8) {
        let unit = self.units.iter().position(|steps| steps.contains(&Step::Confirm)).unwrap_or_default();
        self.add(Task { at, server, unit, is_known: true }, at);
    }

    fn add(&mut self, task: Task, now: Tick) {
        if task.server < self.plan.crashes && self.run.crash == Some(task.unit) {
            self.tell(now, task.server, What::Crashed { before: task.unit });
        } else {
            self.tasks.push(task);
        }
    }

    fn finish(&mut self, &Task { at, server, unit, is_known }: &Task) {
        if is_known {
            self.is_gone = true;
            return self.tell(at, server, What::Did(Step::Confirm));
        }
        let steps = self.units[unit].clone();
        let is_first = steps.contains(&Step::Pay) && !std::mem::replace(&mut self.has_tried, true);
        if is_first && self.plan.first_try != FirstTry::Works {
            return self.fail(at, server);
        }
        let is_known = steps.contains(&Step::Note) && self.noted(at, server).is_some();
        if is_known || steps.len() > 1 && steps.contains(&Step::Confirm) && self.is_gone {
            self.tell(at, server, What::Undone);
            if !self.is_gone {
                self.confirm_only(at, server);
            }
            return;
        }
        for step in steps {
            match step {
                Step::Pay => self.run.n_paid += 1,
                Step::Note => self.notes.push(Noted { at, server, is_error: false }),
                Step::Confirm => self.is_gone = true,
            }
            self.tell(at, server, What::Did(step));
        }
        self.begin(at, server, unit + 1);
    }

    /// The server gives up, and the queue will hand the payment to another one.
    fn fail(&mut self, at: Tick, server: u8) {
        self.tell(at, server, What::Failed);
        if self.plan.first_try == FirstTry::FailsAndIsNoted && self.plan.numbered != Numbered::Nothing {
            self.notes.push(Noted { at, server, is_error: true });
        }
    }
}

/// The earlier name of [`DeliveryRun`].
#[deprecated(note = "now `DeliveryRun`")]
pub type Run = DeliveryRun;

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: Plan = Plan {
        order: ORDERS[0],
        tied: None,
        numbered: Numbered::Payment,
        first_try: FirstTry::Works,
        hidden: Tick(30 * Tick::SECOND.0),
        tries_max: 5,
        work: Tick(100 * Tick::MILLISECOND.0),
        kept: Some(Tick::DAY),
        crashes: 1,
    };
    const PAY_AND_NOTE: Option<[Step; 2]> = Some([Step::Pay, Step::Note]);

    /// How often the customer pays: without a crash, then for each place of one.
    fn paid(plan: Plan) -> Vec<u8> {
        table(&plan).iter().map(|run| run.n_paid).collect()
    }

    /// The same by a rule in place of a run: the next server does all, or nothing if it finds the number, or there is
    /// none because the queue has forgotten the payment.
    fn paid_by_rule(order: [Step; 3]) -> Vec<u8> {
        let after = |place: usize| {
            let done = &order[..place];
            let is_repeated = !done.contains(&Step::Note) && !done.contains(&Step::Confirm);
            u8::from(done.contains(&Step::Pay)) + u8::from(is_repeated)
        };
        std::iter::once(1).chain((0..3).map(after)).collect()
    }

    #[test]
    fn no_order_of_three_separate_steps_survives_a_crash_anywhere() {
        let outcomes = ORDERS.map(|order| paid(Plan { order, ..PLAN }));
        assert_eq!(outcomes, ORDERS.map(paid_by_rule));
        let with = |n: u8| outcomes.iter().filter(|outcome| outcome.contains(&n)).count();
        assert_eq!((with(2), with(0)), (2, 4), "two orders may charge twice, and four never");
    }

    #[test]
    fn a_transaction_with_the_money_is_enough_unless_the_third_step_comes_first() {
        let once = |first: Step, second: Step| {
            let is_once = |order: &[Step; 3]| {
                paid(Plan { order: *order, tied: Some([first, second]), ..PLAN }).iter().all(|n| *n == 1)
            };
            ORDERS.iter().filter(|order| is_once(order)).count()
        };
        assert_eq!(once(Step::Pay, Step::Note), 4, "unless “done” is said first");
        assert_eq!(once(Step::Pay, Step::Confirm), 4, "unless the number is noted first");
        assert_eq!(once(Step::Note, Step::Confirm), 0, "the money stands alone");
    }

    #[test]
    fn what_else_goes_wrong() {
        let tied = Plan { tied: PAY_AND_NOTE, ..PLAN };
        let slow = Tick(40 * Tick::SECOND.0);
        let table: &[(&str, Plan, &[u8])] = &[
            ("each try has a number of its own", Plan { numbered: Numbered::Try, ..tied }, &[1, 1, 2]),
            ("nothing is noted", Plan { numbered: Numbered::Nothing, ..PLAN }, &[1, 1, 2]),
            ("work outlasts the queue's patience", Plan { work: slow, ..PLAN }, &[2, 2, 3, 2]),
            ("and the number stops the second payment", Plan { work: slow, ..tied }, &[1, 1, 1]),
            (
                "the number is forgotten first",
                Plan { kept: Some(Tick::MINUTE), hidden: Tick::HOUR, ..tied },
                &[1, 1, 2],
            ),
            ("every server crashes", Plan { crashes: 5, ..PLAN }, &[1, 0, 5, 1]),
            ("an error is kept", Plan { first_try: FirstTry::FailsAndIsNoted, ..tied }, &[0, 0, 0]),
            ("an error is not kept", Plan { first_try: FirstTry::Fails, ..tied }, &[1, 1, 1]),
            ("nobody crashes", Plan { crashes: 0, ..PLAN }, &[1]),
        ];
        for (name, plan, expected) in table {
            assert_eq!(paid(*plan), *expected, "{name}");
        }
    }

    #[test]
    fn the_second_server_takes_over_when_the_queue_has_heard_nothing() {
        let event_at = |at: u64, server, kind| Event { at: Tick(at * Tick::MILLISECOND.0), server, what: kind };
        let expected = [
            event_at(0, 0, What::Taken),
            event_at(100, 0, What::Did(Step::Pay)),
            event_at(100, 0, What::Crashed { before: 1 }),
            event_at(30_000, 1, What::Taken),
            event_at(30_100, 1, What::Did(Step::Pay)),
            event_at(30_100, 1, What::Did(Step::Note)),
            event_at(30_100, 1, What::Did(Step::Confirm)),
        ];
        assert_eq!(run(&PLAN, Some(1)).events, expected);
        let put_aside = run(&Plan { crashes: 5, ..PLAN }, Some(0)).events.pop();
        assert_eq!(put_aside, Some(event_at(150_000, 4, What::PutAside)));
    }

    #[test]
    fn the_safe_plan_is_safe_whatever_the_times() {
        for (hidden, work) in [(1, 0), (1, 1), (1, 60), (30, 29), (30, 30), (30, 31), (300, 60)] {
            for crashes in 0..5 {
                let [hidden, work] = [hidden, work].map(|seconds| Tick(seconds * Tick::SECOND.0));
                let plan = Plan { tied: PAY_AND_NOTE, hidden, work, crashes, ..PLAN };
                assert!(paid(plan).iter().all(|n| *n == 1), "{plan:?}");
            }
        }
    }
}

//! View model of the picture: the first and the last delivery of one run, and a verdict for each crash point.

use faultline_model::topics::delivery_semantics::{
    DeliveryEventKind as Kind, DeliveryRun, Event, FirstTry, KeyScope, Plan, Step,
};

use super::settings::OnceConfig;
use super::strings;

/// How much of a run the picture shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reveal {
    Everything,
    /// The first consumer's steps before its crash, for a question about what follows.
    UpToCrash,
    /// Only the order of the steps, for a question about all crash points.
    PlanOnly,
}

/// Status of a processing step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepStatus {
    Done,
    /// It has charged Ana, who had already paid.
    Duplicate,
    /// Charging the customer failed.
    Failed,
    /// Another consumer was quicker.
    RolledBack,
    NotDone,
}

/// The result of looking up the idempotency key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lookup {
    Missing,
    Found,
    FoundError,
}

/// View model of one delivery and the consumer that receives it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConsumerVm {
    /// The number of deliveries before this one.
    pub index: u8,
    /// The steps in order, each with its status.
    pub steps: Vec<(Step, StepStatus)>,
    /// Index of the step before which the consumer crashed.
    pub crash_at: Option<usize>,
    /// `None` for the first delivery, and without idempotency keys.
    pub lookup: Option<Lookup>,
    /// The key that it stores, or the error that it stores with it.
    pub record: Option<String>,
    /// Whether it acknowledges only after the message has been delivered again.
    pub is_ack_late: bool,
}

/// The event that takes the message out of the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Removal {
    /// An ack from the consumer with this index.
    Ack(u8),
    DeadLetter,
}

/// View model of a crash point.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PointVm {
    /// Index of the step that the crash prevents, or `None` for no crash.
    pub before: Option<usize>,
    /// The value of the setting `row`.
    pub row: u8,
    /// How many times Ana is charged, if that is shown.
    pub n_paid: Option<u8>,
    pub label: String,
    /// The crash point and its verdict in full, for screen readers.
    pub name: String,
}

/// View model of the picture. What a question hides is `None` or empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PictureVm {
    pub first: ConsumerVm,
    /// The last consumer, if the message is redelivered.
    pub last: Option<ConsumerVm>,
    /// What the consumers between those two did.
    pub note: String,
    /// Index of the first of the two steps in a transaction.
    pub transaction: Option<usize>,
    pub visibility_timeout: String,
    pub removal: Option<Removal>,
    pub n_paid: Option<u8>,
    /// The crash points in order of time.
    pub points: Vec<PointVm>,
    pub chosen: Option<usize>,
    /// The picture's text alternative.
    pub description: String,
}

impl PictureVm {
    /// Builds the picture of the selected one of `runs`, which are the plan's table.
    pub fn new(config: &OnceConfig, runs: &[DeliveryRun], reveal: Reveal) -> PictureVm {
        let plan = &config.plan;
        let run = config.selected_run(runs);
        let shows_outcome = reveal == Reveal::Everything;
        let events = shown_events(run, reveal);

        let last_consumer = events.iter().map(|event| event.server).max().unwrap_or_default();
        let n_charges_between = events
            .iter()
            .filter(|event| (1..last_consumer).contains(&event.server) && event.kind == Kind::Did(Step::Pay))
            .count();
        let removal = events.iter().find_map(|event| match event.kind {
            Kind::Did(Step::Ack) => Some(Removal::Ack(event.server)),
            Kind::DeadLettered => Some(Removal::DeadLetter),
            _ => None,
        });

        let points = points(plan, runs, shows_outcome);
        let n_steps_before_crash = run.crash.map(|unit| n_steps_before(plan, unit));
        let chosen = if reveal == Reveal::PlanOnly {
            None
        } else {
            points.iter().position(|point| point.before == n_steps_before_crash)
        };

        PictureVm {
            first: consumer(plan, events, 0),
            last: (last_consumer > 0).then(|| consumer(plan, events, last_consumer)),
            note: consumers_between(last_consumer, n_charges_between as u8),
            // Only single steps precede it, so the indices of unit and step agree.
            transaction: plan.units().iter().position(|unit| unit.len() > 1),
            visibility_timeout: plan.visibility_timeout.to_string(),
            removal,
            n_paid: shows_outcome.then_some(run.n_paid),
            chosen,
            points,
            description: describe(plan, events, shows_outcome.then_some(run)),
        }
    }
}

/// Sums up the consumers between the first and the one with the index `last`, if there are any.
fn consumers_between(last: u8, n_charges: u8) -> String {
    let names = match last {
        0 | 1 => return String::new(),
        2 => strings::server(1).to_string(),
        _ => format!("{} to {}", strings::server(1), strings::server(last - 1)),
    };
    format!("Not drawn: {names}, with {n_charges} charge{}", if n_charges == 1 { "" } else { "s" })
}

/// Describes the picture for screen readers: its events, and the outcome of `run` unless a question hides it.
fn describe(plan: &Plan, events: &[Event], run: Option<&DeliveryRun>) -> String {
    let events: Vec<String> = events.iter().map(|it| strings::event(plan, it)).collect();
    let outcome =
        run.map_or("The outcome is hidden".to_owned(), |run| format!("Ana is {}", strings::charged(run.n_paid)));
    format!("A queue, its consumers and their database. {} {outcome}.", events.join(" "))
}

/// Returns the events of a run that the picture may show. They always include the first delivery.
fn shown_events(run: &DeliveryRun, reveal: Reveal) -> &[Event] {
    match reveal {
        Reveal::Everything => &run.events,
        Reveal::UpToCrash => {
            let mut before_redelivery = run.events.iter().take_while(|event| event.server == 0);
            let crash = before_redelivery.position(|event| matches!(event.kind, Kind::Crashed { .. }));
            &run.events[..=crash.unwrap_or_default()]
        }
        Reveal::PlanOnly => &run.events[..1],
    }
}

fn n_steps_before(plan: &Plan, unit: usize) -> usize {
    plan.units()[..unit].iter().map(Vec::len).sum()
}

fn points(plan: &Plan, runs: &[DeliveryRun], shows_outcome: bool) -> Vec<PointVm> {
    let crashes = (0..plan.units().len()).map(Some).chain([None]);
    crashes.map(|crash| point(plan, runs, crash, shows_outcome)).collect()
}

fn point(plan: &Plan, runs: &[DeliveryRun], crash: Option<usize>, shows_outcome: bool) -> PointVm {
    let run = if shows_outcome { runs.iter().find(|run| run.crash == crash) } else { None };
    let label = match run {
        Some(run) => strings::charged(run.n_paid).replacen(' ', "\n", 1),
        None if shows_outcome => "crash\nhere".to_owned(),
        None => "?".to_owned(),
    };

    PointVm {
        before: crash.map(|unit| n_steps_before(plan, unit)),
        row: crash.map_or(0, |unit| unit as u8 + 1),
        n_paid: run.map(|run| run.n_paid),
        label,
        name: run.map_or_else(|| strings::crash_point(plan, crash), |run| strings::line(plan, run)),
    }
}

fn consumer(plan: &Plan, events: &[Event], index: u8) -> ConsumerVm {
    let delivery = Delivery { plan, events, index };
    let units = plan.units();
    let undone = delivery.undone_unit(&units);
    let crash_unit = (0..units.len()).find(|&before| delivery.has(Kind::Crashed { before }));

    ConsumerVm {
        index,
        steps: units.iter().flatten().map(|step| (*step, delivery.status(*step, undone))).collect(),
        crash_at: crash_unit.map(|unit| n_steps_before(plan, unit)),
        lookup: delivery.lookup(),
        record: delivery.record(),
        is_ack_late: delivery.is_ack_late(),
    }
}

/// What the consumer with this `index` does among the `events` of a run.
struct Delivery<'a> {
    plan: &'a Plan,
    events: &'a [Event],
    index: u8,
}

impl Delivery<'_> {
    fn position(&self, server: u8, kind: Kind) -> Option<usize> {
        self.events.iter().position(|event| event.server == server && event.kind == kind)
    }

    fn has(&self, kind: Kind) -> bool {
        self.position(self.index, kind).is_some()
    }

    /// Returns the steps that have been rolled back.
    fn undone_unit<'u>(&self, units: &'u [Vec<Step>]) -> &'u [Step] {
        if !self.has(Kind::Undone) {
            return &[];
        }
        // A consumer works through the units in order, so a rollback undoes the first one that it has not done.
        units.iter().find(|unit| !self.has(Kind::Did(unit[0]))).map_or(&[], Vec::as_slice)
    }

    fn status(&self, step: Step, undone: &[Step]) -> StepStatus {
        if self.has(Kind::Did(step)) {
            let is_duplicate = step == Step::Pay && !self.is_first_to_charge();
            return if is_duplicate { StepStatus::Duplicate } else { StepStatus::Done };
        }

        if step == Step::Pay && self.has(Kind::Failed) {
            StepStatus::Failed
        } else if undone.contains(&step) {
            StepStatus::RolledBack
        } else {
            StepStatus::NotDone
        }
    }

    fn is_first_to_charge(&self) -> bool {
        let first_charge = self.events.iter().find(|event| event.kind == Kind::Did(Step::Pay));
        first_charge.is_some_and(|event| event.server == self.index)
    }

    fn lookup(&self) -> Option<Lookup> {
        if self.index == 0 || self.plan.idempotency_key == KeyScope::Nothing {
            None
        } else if self.has(Kind::Known { is_error: false }) {
            Some(Lookup::Found)
        } else if self.has(Kind::Known { is_error: true }) {
            Some(Lookup::FoundError)
        } else {
            Some(Lookup::Missing)
        }
    }

    fn record(&self) -> Option<String> {
        if self.has(Kind::Did(Step::Note)) {
            return Some(key_text(self.plan.idempotency_key, self.index));
        }

        let stores_errors =
            self.plan.first_try == FirstTry::FailsAndIsNoted && self.plan.idempotency_key != KeyScope::Nothing;
        (stores_errors && self.has(Kind::Failed)).then(|| "error".to_owned())
    }

    fn is_ack_late(&self) -> bool {
        let redelivery = self.position(self.index + 1, Kind::Taken);
        let ack = self.position(self.index, Kind::Did(Step::Ack));
        redelivery.zip(ack).is_some_and(|(redelivery, ack)| ack > redelivery)
    }
}

/// Names the idempotency key of the delivery with this index.
fn key_text(scope: KeyScope, delivery: u8) -> String {
    format!("key {}", if scope == KeyScope::Try { delivery + 1 } else { 1 })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::topics::delivery_semantics::table;

    use super::StepStatus::{Done, Duplicate, NotDone, RolledBack};
    use super::*;

    fn picture(query: &str, reveal: Reveal) -> PictureVm {
        let (config, _) = OnceConfig::from_query(query);
        PictureVm::new(&config, &table(&config.plan), reveal)
    }

    fn statuses(consumer: &ConsumerVm) -> Vec<StepStatus> {
        consumer.steps.iter().map(|(_, status)| *status).collect()
    }

    #[test]
    fn the_redelivery_and_the_chosen_verdict_belong_to_the_same_run() {
        let vm = picture("row=2", Reveal::Everything);
        let last = vm.last.expect("the message is redelivered");
        assert_eq!((statuses(&vm.first), vm.first.crash_at), (vec![Done, NotDone, NotDone], Some(1)));
        assert_eq!((statuses(&last), last.lookup), (vec![Duplicate, Done, Done], Some(Lookup::Missing)));
        assert_eq!(vm.removal, Some(Removal::Ack(1)));
        assert_eq!(vm.chosen.map(|at| vm.points[at].label.as_str()), Some("charged\ntwice"));
    }

    #[test]
    fn a_slow_consumer_acknowledges_after_the_redelivery() {
        let vm = picture("work=40s&tie=pay-note", Reveal::Everything);
        assert!(vm.first.is_ack_late && vm.removal == Some(Removal::Ack(0)));
        assert_eq!(vm.last.as_ref().map(statuses), Some(vec![RolledBack, RolledBack, NotDone]));
    }

    #[test]
    fn the_consumers_that_are_not_drawn_are_counted() {
        let vm = picture("crashes=5&row=2", Reveal::Everything);
        assert_eq!((vm.n_paid, vm.removal), (Some(5), Some(Removal::DeadLetter)));
        assert_eq!(vm.note, "Not drawn: B to D, with 3 charges");
    }

    #[test]
    fn a_question_shows_no_redelivery_and_no_verdict() {
        for query in ["row=2", "work=40s&crashes=0", "work=40s&row=2", "error=kept&row=3"] {
            for reveal in [Reveal::UpToCrash, Reveal::PlanOnly] {
                let vm = picture(query, reveal);
                assert!(vm.last.is_none() && vm.n_paid.is_none() && !vm.description.contains("redeliver"), "{query}");
                assert!(vm.points.iter().all(|point| point.label == "?"), "{query}");
            }
        }
    }

    #[test]
    fn an_error_is_stored_only_with_a_key() {
        let record = |query| picture(query, Reveal::Everything).first.record;
        assert_eq!(record("error=kept&crashes=0").as_deref(), Some("error"));
        assert_eq!(record("error=kept&crashes=0&number=none"), None);
    }
}

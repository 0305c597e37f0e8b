//! View model of the picture: the first and the last delivery of one run, and a verdict for each crash point.

use faultline_model::delivery_semantics::{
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
        let is_open = reveal == Reveal::Everything;
        let n_shown = match reveal {
            Reveal::Everything => run.events.len(),
            Reveal::UpToCrash => {
                let before_redelivery = run.events.iter().take_while(|event| event.server == 0);
                (1..)
                    .zip(before_redelivery)
                    .find(|(_, it)| matches!(it.what, Kind::Crashed { .. }))
                    .map_or(1, |(n, _)| n)
            }
            Reveal::PlanOnly => 1,
        };
        let events = &run.events[..n_shown];
        let last = events.iter().map(|event| event.server).max().unwrap_or_default();
        let removal = events.iter().find_map(|event| match event.what {
            Kind::Did(Step::Confirm) => Some(Removal::Ack(event.server)),
            Kind::PutAside => Some(Removal::DeadLetter),
            _ => None,
        });
        let points = points(plan, runs, is_open);
        let before = run.crash.map(|unit| n_steps_before(plan, unit));
        let n_charges_between = events
            .iter()
            .filter(|event| (1..last).contains(&event.server) && event.what == Kind::Did(Step::Pay))
            .count();
        PictureVm {
            first: consumer(plan, events, 0),
            last: (last > 0).then(|| consumer(plan, events, last)),
            note: strings::consumers_between(last, n_charges_between as u8),
            // Only single steps precede it, so the indices of unit and step agree.
            transaction: plan.units().iter().position(|unit| unit.len() > 1),
            visibility_timeout: plan.hidden.to_string(),
            removal,
            n_paid: is_open.then_some(run.n_paid),
            chosen: points.iter().position(|point| point.before == before).filter(|_| reveal != Reveal::PlanOnly),
            points,
            description: strings::describe(plan, events, is_open.then_some(run)),
        }
    }
}

fn n_steps_before(plan: &Plan, unit: usize) -> usize {
    plan.units()[..unit].iter().map(Vec::len).sum()
}

fn points(plan: &Plan, runs: &[DeliveryRun], is_open: bool) -> Vec<PointVm> {
    let point = |crash: Option<usize>| {
        let run = runs.iter().find(|run| run.crash == crash).filter(|_| is_open);
        let label = match run {
            Some(run) => strings::charged(run.n_paid).replacen(' ', "\n", 1),
            None if is_open => "crash\nhere".to_owned(),
            None => "?".to_owned(),
        };
        PointVm {
            before: crash.map(|unit| n_steps_before(plan, unit)),
            row: crash.map_or(0, |unit| unit as u8 + 1),
            n_paid: run.map(|run| run.n_paid),
            label,
            name: run.map_or_else(|| strings::crash_point(plan, crash), |run| strings::line(plan, run)),
        }
    };
    (0..plan.units().len()).map(Some).chain([None]).map(point).collect()
}

fn consumer(plan: &Plan, events: &[Event], index: u8) -> ConsumerVm {
    let position = |server, kind| events.iter().position(|event| event.server == server && event.what == kind);
    let has = |kind| position(index, kind).is_some();
    let first_payer = events.iter().find(|event| event.what == Kind::Did(Step::Pay)).map(|event| event.server);
    let units = plan.units();
    // A consumer works through the units in order, so a rollback undoes the first one that it has not done.
    let undone = units.iter().find(|unit| !has(Kind::Did(unit[0]))).filter(|_| has(Kind::Undone));
    let status = |step: Step| match step {
        Step::Pay if has(Kind::Did(step)) && first_payer != Some(index) => StepStatus::Duplicate,
        _ if has(Kind::Did(step)) => StepStatus::Done,
        Step::Pay if has(Kind::Failed) => StepStatus::Failed,
        _ if undone.is_some_and(|unit| unit.contains(&step)) => StepStatus::RolledBack,
        _ => StepStatus::NotDone,
    };
    let lookup = match () {
        () if index == 0 || plan.numbered == KeyScope::Nothing => None,
        () if has(Kind::Known { is_error: false }) => Some(Lookup::Found),
        () if has(Kind::Known { is_error: true }) => Some(Lookup::FoundError),
        () => Some(Lookup::Missing),
    };
    let record = match () {
        () if has(Kind::Did(Step::Note)) => Some(strings::key(plan.numbered, index)),
        () if has(Kind::Failed)
            && plan.first_try == FirstTry::FailsAndIsNoted
            && plan.numbered != KeyScope::Nothing =>
        {
            Some("error".to_owned())
        }
        () => None,
    };
    let redelivery = position(index + 1, Kind::Taken);
    ConsumerVm {
        index,
        steps: units.iter().flatten().map(|step| (*step, status(*step))).collect(),
        crash_at: (0..units.len()).find(|&before| has(Kind::Crashed { before })).map(|unit| n_steps_before(plan, unit)),
        lookup,
        record,
        is_ack_late: redelivery.is_some() && position(index, Kind::Did(Step::Confirm)) > redelivery,
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::delivery_semantics::table;

    use super::StepStatus::{Done, Duplicate, NotDone, RolledBack};
    use super::*;
    use crate::lab_kit::settings::setting::Config;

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

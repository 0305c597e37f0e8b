//! A run of the simulator with its verdicts, for whichever lab shows it.

pub mod client_stats;
pub mod comparison;
pub mod conflicts;
pub mod counterexample;
pub mod live_params;
pub mod message_styles;
pub mod panels;
pub mod replay;
pub mod scenario;
pub mod step_editor;
pub mod strings;

use std::cell::OnceCell;
use std::rc::Rc;

use faultline_model::checks::{Finding, Past, Property, Verdict, Violation, acked_write_lost, judge_awaiting};
use faultline_model::history::Command;
use faultline_model::ids::OpId;
use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::protocol::{Holding, Origin, Protocol};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::{Run, Setup, run, run_until};

/// What came of a scenario.
#[derive(Clone)]
pub struct Experiment {
    pub recording: Rc<dyn Recording>,
    /// What each replica holds in the end, and whether it is up.
    pub replicas: Rc<[(Vec<Holding>, bool)]>,
    /// What else the verdicts need.
    basis: Rc<Basis>,
    /// Made when somebody asks: a page shows its picture before who judges it is there.
    verdicts: Rc<OnceCell<Vec<Verdict>>>,
    /// Whether several writes under a key make one value, where there is a way; siblings have one each, though they may
    /// be equal.
    pub is_united: bool,
}

/// What a protocol says of the replicas in the end.
struct Basis {
    /// What each write was made from.
    origins: Vec<Origin>,
    /// What returns with the replicas that are down, where the others wait for them.
    awaited: Vec<Holding>,
    /// How many replicas hold every key.
    n_homes: usize,
}

impl Experiment {
    /// The verdicts, by every property.
    pub fn verdicts(&self) -> &[Verdict] {
        self.judged_also(Vec::new)
    }

    /// The same with further properties that only some labs ask for; whoever asks first decides.
    pub fn judged_also(&self, more: impl FnOnce() -> Vec<Verdict>) -> &[Verdict] {
        self.verdicts.get_or_init(|| {
            let Basis { origins, awaited, n_homes } = &*self.basis;
            let mut verdicts = judge_awaiting(&*self.recording, origins, &self.replicas, awaited, *n_homes);
            verdicts.extend(more());
            verdicts
        })
    }

    /// The operations by which somebody was wronged, each with when that could first be seen; none before they were
    /// judged. A write that is lost counts from its answer on, where no server has it.
    pub fn wrong(&self) -> Vec<(OpId, Tick)> {
        let wrongs = |verdict: &&Verdict| {
            // An order that no single copy could have, or replicas that differ, do not wrong anybody by themselves.
            !matches!(verdict.property, Property::Linearizable | Property::Converged | Property::OneLeader)
        };
        let verdicts = self.verdicts.get().into_iter().flatten().filter(wrongs);
        let wrong =
            verdicts.flat_map(|verdict| verdict.violations.iter().map(|violation| (verdict.property, violation)));
        let seen = |(property, violation): (Property, &Violation)| {
            let op = *violation.operations.first()?;
            let operation = self.recording.operations().get(op.0 as usize)?;
            let is_lost = property == Property::NoAckedWriteLost && matches!(operation.action, Command::Write(_));
            Some((op, operation.returned.filter(|_| is_lost).unwrap_or(violation.at)))
        };
        wrong.filter_map(seen).collect()
    }

    /// Runs it. The first `n_homes` replicas hold every key; what others hold are hints.
    pub fn of<P: Protocol + 'static>(protocol: &P, setup: &Setup, n_homes: u8) -> Experiment {
        Experiment::after(protocol, run(protocol, setup), n_homes)
    }

    /// What came of a run.
    pub fn after<P: Protocol + 'static>(protocol: &P, done: Run<P>, n_homes: u8) -> Experiment {
        let replicas = done.held(protocol);
        let (origins, awaited) = (done.origins(protocol), protocol.awaited(&done.replicas));
        let basis = Rc::new(Basis { origins, awaited, n_homes: n_homes.into() });
        let recording: Rc<dyn Recording> = Rc::new(done.trace);
        Experiment { recording, replicas: replicas.into(), basis, verdicts: Rc::default(), is_united: false }
    }

    /// The same of a protocol that unites what several writes have made.
    pub fn united(self, is_united: bool) -> Experiment {
        Experiment { is_united, ..self }
    }

    /// The verdict on a property, once somebody has asked for the verdicts.
    pub fn judged(&self, property: Property) -> Option<&Verdict> {
        self.verdicts.get()?.iter().find(|verdict| verdict.property == property)
    }

    /// The verdict on a property, if it was judged.
    pub fn verdict(&self, property: Property) -> Option<&Verdict> {
        self.verdicts().iter().find(|verdict| verdict.property == property)
    }

    /// The confirmed writes that are not lost, but that nobody can read before servers that are down return.
    pub fn out_of_reach(&self) -> Vec<OpId> {
        let Basis { origins, awaited, .. } = &*self.basis;
        acked_write_lost::out_of_reach(&Past::of(self.recording.operations()), origins, &self.replicas, awaited)
    }

    /// Whether a confirmed write is lost if the servers that are down never return.
    pub fn loses_for_good(&self) -> bool {
        self.breaks(Property::NoAckedWriteLost) || !self.out_of_reach().is_empty()
    }

    /// Whether a property is broken.
    pub fn breaks(&self, property: Property) -> bool {
        self.verdict(property).is_some_and(|verdict| verdict.finding == Finding::Violated)
    }
}

/// A short name of all traces together; of one alone its own.
pub fn fingerprint<'a>(experiments: impl Iterator<Item = &'a Experiment>) -> String {
    let mut names: Vec<String> = experiments.map(|experiment| experiment.recording.fingerprint()).collect();
    if names.len() == 1 {
        return names.remove(0);
    }
    let mut hash = Fnv1a::default();
    names.iter().for_each(|name| hash.bytes(name.as_bytes()));
    short_name(hash.mixed())
}

/// What each replica holds at a time, and whether it is up.
pub fn held_at<P: Protocol>(protocol: &P, setup: &Setup, at: Tick) -> Vec<(Vec<Holding>, bool)> {
    run_until(protocol, setup, at).held(protocol)
}

/// The same run, not an equal one: comparing whole traces would cost more than rendering them.
impl PartialEq for Experiment {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.replicas, &other.replicas)
    }
}

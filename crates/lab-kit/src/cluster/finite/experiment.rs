//! [`Experiment`]: a finished run, with what its replicas held and with lazily computed verdicts.

use std::cell::OnceCell;
use std::rc::Rc;

use faultline_model::analysis::checks::{
    Finding, Property, Reason, Verdict, Violation, ViolationKind, WriteOrder, acked_write_lost, check_with_awaited,
};
use faultline_model::sim::closed_loop::ReplicaSnapshot;
use faultline_model::sim::history::Command;
use faultline_model::sim::protocol::{Origin, StoredValue};
use faultline_model::sim::trace::{Recording, Trace};
use faultline_model::sim::world::{Run, Setup, run_watched};
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::TimeSeries;
use faultline_viz::names::Names;
use faultline_viz::narrated::Narrated;
use faultline_viz::narration::NarratedProtocol;

/// A replica's stored values, and whether it is up.
pub type ReplicaState = (Vec<StoredValue>, bool);

/// Receives a replica's state after each event at it.
pub type Watch<'a, P> = &'a mut dyn FnMut(&ReplicaSnapshot<P>);

/// A finished simulator run with its verdicts.
#[derive(Clone)]
pub struct Experiment {
    pub recording: Rc<dyn Recording>,
    /// Each replica's final stored values, and whether it is up.
    pub replicas: Rc<[ReplicaState]>,
    /// What each replica holds over time.
    pub holdings: Rc<[TimeSeries<ReplicaState>]>,
    check_inputs: Rc<CheckInputs>,
    /// Computed on demand, because the visualisation renders before the chunk with the checkers has loaded.
    verdicts: Rc<OnceCell<Vec<Verdict>>>,
    /// Whether concurrent writes to a key merge into one value where possible. Otherwise they are siblings, even if
    /// their values are equal.
    pub merges: bool,
}

/// Protocol-specific facts about the final state, which the checkers need.
struct CheckInputs {
    /// The state that each write was based on.
    origins: Vec<Origin>,
    /// Values that become available again when crashed replicas restart, if the others wait for them.
    awaited: Vec<StoredValue>,
    /// Number of replicas that store every key.
    n_homes: usize,
}

impl Experiment {
    /// Returns the verdicts on all standard properties.
    pub fn verdicts(&self) -> &[Verdict] {
        self.verdicts_with(Vec::new)
    }

    /// Like [`Self::verdicts`], with lab-specific verdicts appended. The first call of either decides what is cached.
    pub fn verdicts_with(&self, more: impl FnOnce() -> Vec<Verdict>) -> &[Verdict] {
        self.verdicts.get_or_init(|| {
            let CheckInputs { origins, awaited, n_homes } = &*self.check_inputs;
            let mut verdicts = check_with_awaited(&*self.recording, origins, &self.replicas, awaited, *n_homes);
            verdicts.extend(more());
            verdicts
        })
    }

    /// Returns the operations in which a client saw an anomaly, each with the time at which it became visible. Empty
    /// until the verdicts have been computed.
    ///
    /// A lost write that no server has counts from its acknowledgement.
    pub fn violating_ops(&self) -> Vec<(OpId, Tick)> {
        let mut ops = Vec::new();
        for verdict in self.verdicts.get().into_iter().flatten() {
            let visible = verdict.violations.iter().filter(|violation| is_client_visible(violation));
            ops.extend(visible.filter_map(|violation| self.violating_op(verdict.property, violation)));
        }
        ops
    }

    fn violating_op(&self, property: Property, violation: &Violation) -> Option<(OpId, Tick)> {
        let op = *violation.operations.first()?;
        let operation = self.recording.operations().get(op.0 as usize)?;
        let is_loss = property == Property::NoAckedWriteLost;

        // A client that adds is not shown the value that it added to, so it sees no stale read.
        let is_blind =
            matches!(operation.command, Command::Add(_) | Command::Increment(_)) && operation.outcome.is_answer();
        if is_blind && !is_loss {
            return None;
        }

        let is_lost_write = is_loss && matches!(operation.command, Command::Write(_));
        let visible_at = if is_lost_write { operation.returned.unwrap_or(violation.at) } else { violation.at };
        Some((op, visible_at))
    }

    /// Runs a scenario. The first `n_homes` replicas store every key; the others store only hints.
    pub fn simulate<P: NarratedProtocol>(protocol: &P, setup: &Setup, n_homes: u8) -> Experiment {
        Experiment::record(protocol, n_homes, |watch| run_watched(protocol, setup, watch))
    }

    /// Runs a simulation, which must tell its [`Watch`] of each event, and records what the replicas hold.
    pub fn record<P: NarratedProtocol>(
        protocol: &P,
        n_homes: u8,
        simulate: impl FnOnce(Watch<P>) -> Run<P>,
    ) -> Experiment {
        let mut changes = Vec::new();
        let mut latest: Vec<Option<ReplicaState>> = vec![None; Endpoint::COUNT];
        let finished = simulate(&mut |&ReplicaSnapshot { at, replica, is_up, state }| {
            let state = (protocol.holdings(state), is_up);
            if latest[usize::from(replica)].as_ref() != Some(&state) {
                latest[usize::from(replica)] = Some(state.clone());
                changes.push((replica, at, state));
            }
        });

        let initial =
            |replica| TimeSeries::from_iter([(Tick::ZERO, (protocol.holdings(&protocol.replica(replica)), true))]);
        let mut holdings: Vec<TimeSeries<ReplicaState>> = (0..finished.trace.n_replicas).map(initial).collect();
        for (replica, at, state) in changes {
            holdings[usize::from(replica)].push(at, state);
        }

        let origins = finished.origins(protocol);
        let awaited = protocol.awaited(&finished.replicas);
        Experiment {
            replicas: finished.stored_values(protocol).into(),
            check_inputs: Rc::new(CheckInputs { origins, awaited, n_homes: n_homes.into() }),
            ..Experiment::from_recording(Rc::new(Narrated::new(Rc::new(finished.trace))), holdings)
        }
    }

    /// Wraps a run that was recorded elsewhere.
    pub fn from_recording(recording: Rc<dyn Recording>, holdings: Vec<TimeSeries<ReplicaState>>) -> Experiment {
        Experiment {
            replicas: states_at(&holdings, recording.end()).into(),
            check_inputs: Rc::new(CheckInputs { origins: Vec::new(), awaited: Vec::new(), n_homes: holdings.len() }),
            recording,
            holdings: holdings.into(),
            verdicts: Rc::default(),
            merges: false,
        }
    }

    /// Returns each replica's state at a time.
    pub fn stored_at(&self, at: Tick) -> Vec<ReplicaState> {
        states_at(&self.holdings, at)
    }

    /// Returns the trace of a simulated run of the protocol `P`.
    ///
    /// # Panics
    /// If it is any other run.
    pub fn trace<P: NarratedProtocol>(&self) -> &Trace<P> {
        Narrated::of(&*self.recording).and_then(Narrated::trace_as).expect("a lab knows the protocol of its run")
    }

    /// Gives the servers of a simulated run a lab's own names on the page. Reports keep their ids.
    pub fn with_server_names(self, names: &'static [&'static str]) -> Experiment {
        let Some(narrated) = Narrated::of(&*self.recording).cloned() else { return self };
        Experiment { recording: Rc::new(Narrated { names: Names(names), ..narrated }), ..self }
    }

    /// Has the page say that these reads timed out. Reports keep the model's word, "refused".
    pub fn with_timed_out_reads(self, timed_out_reads: Rc<[OpId]>) -> Experiment {
        let Some(narrated) = Narrated::of(&*self.recording).cloned() else { return self };
        Experiment { recording: Rc::new(Narrated { timed_out_reads, ..narrated }), ..self }
    }

    /// Sets whether the protocol merges concurrent writes.
    pub fn with_merging(self, merges: bool) -> Experiment {
        Experiment { merges, ..self }
    }

    /// Returns the verdict on a property, computing the verdicts if necessary.
    pub fn verdict(&self, property: Property) -> Option<&Verdict> {
        self.verdicts().iter().find(|verdict| verdict.property == property)
    }

    /// Returns the acknowledged writes that are not lost but cannot be read until crashed servers restart.
    pub fn unreachable_writes(&self) -> Vec<OpId> {
        let CheckInputs { origins, awaited, .. } = &*self.check_inputs;
        acked_write_lost::unavailable_writes(
            &WriteOrder::new(self.recording.operations()),
            origins,
            &self.replicas,
            awaited,
        )
    }

    /// Returns whether an acknowledged write is lost if the crashed servers never restart.
    pub fn loses_write_without_restart(&self) -> bool {
        self.violates(Property::NoAckedWriteLost) || !self.unreachable_writes().is_empty()
    }

    /// Returns whether the run violates a property.
    pub fn violates(&self, property: Property) -> bool {
        self.verdict(property).is_some_and(|verdict| verdict.finding == Finding::Violated)
    }
}

fn states_at(holdings: &[TimeSeries<ReplicaState>], at: Tick) -> Vec<ReplicaState> {
    holdings.iter().map(|series| series.at(at).cloned().unwrap_or((Vec::new(), true))).collect()
}

/// Returns whether one client's operation shows a violation, rather than the whole history or cluster.
pub(super) fn is_client_visible(violation: &Violation) -> bool {
    match &violation.kind {
        ViolationKind::NotLinearizable(explanation) => explanation.reason == Reason::OldAfterNew,
        ViolationKind::Diverged { .. } | ViolationKind::TwoLeaders { .. } => false,
        _ => true,
    }
}

/// Combines the fingerprints of several runs. A single run keeps its own.
pub fn fingerprint<'a>(experiments: impl Iterator<Item = &'a Experiment>) -> String {
    let mut fingerprints: Vec<String> = experiments.map(|experiment| experiment.recording.fingerprint()).collect();
    if fingerprints.len() == 1 { fingerprints.remove(0) } else { combined_fingerprint(fingerprints) }
}

/// Hashes fingerprints into one.
pub fn combined_fingerprint(fingerprints: impl IntoIterator<Item = String>) -> String {
    let mut hash = Fnv1a::default();
    fingerprints.into_iter().for_each(|fingerprint| hash.bytes(fingerprint.as_bytes()));
    base32_id(hash.finalize())
}

/// Compares by identity, because comparing whole traces would cost more than rendering them.
impl PartialEq for Experiment {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.replicas, &other.replicas)
    }
}

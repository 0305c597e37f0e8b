//! Typed facts about a run: its anomalies, the few moments that caused each, and what would have prevented it.
//!
//! ```text
//! trace ──checks──▶ Anomaly ──messages──▶ Moments
//!                      └──reruns with one change──▶ Findings
//! ```
//!
//! The [checks](crate::analysis::checks) decide what is an [`Anomaly`]. Its [`Moment`]s are read from the trace on demand, with the
//! help of a protocol's [`Explainable`] implementation. Each lists the events that show it, and gives a reason only if they
//! do. [`Trials`] judges changes by running them. Nothing here is worded.
//!
//! The approach follows the Whyline (Ko and Myers, 2004), which starts from a question about the output, and
//! lineage-driven fault injection (Alvaro, Rosen and Hellerstein, 2015), reversed: it removes faults instead of adding them.
//!
//! ```
//! use faultline_model::analysis::explain::{AnomalyKind, RunFacts};
//! use faultline_model::prelude::*;
//! use faultline_model::protocols::leaderless::Leaderless;
//!
//! let cluster = Leaderless::new(3, 1, 2);
//! let setup = Setup::from_steps(&cluster, "0 partition r0 | r2; 1 write c0 r0 x=1; 20 read c1 r2 x")?;
//! let facts = RunFacts::from_scenario(&cluster, &setup);
//! let anomaly = facts.anomalies()[0];
//! assert_eq!(anomaly.kind, AnomalyKind::StaleRead);
//! let moments: Vec<_> = facts.moments(&anomaly).iter().map(|moment| moment.fact.name()).collect();
//! assert_eq!(moments, ["missed", "acknowledged", "answered"]);
//! # Ok::<(), SetupError>(())
//! ```

mod anomaly;
mod evidence;
mod exchange;
mod faults;
mod leaders;
mod losses;
mod misses;
mod moments;
mod protocols;
mod replacements;
mod results;
mod source;
mod trials;

use std::cell::OnceCell;
use std::rc::Rc;

pub use anomaly::{Anomaly, AnomalyKind};
pub use exchange::{Replies, Shortfall};
pub use faults::{is_fault, without_fault};
pub use losses::{Elections, LastCopy, Loss};
pub use misses::{Miss, Reason};
pub use moments::{Fact, Moment};
pub use replacements::{Replacement, Skew};
pub use source::{Explainable, Needs, Role, Rules, Term};
pub use trials::{Candidate, Cause, Findings, N_TIMINGS, Observation, Outcome, Trial, Trials, Variation, Verdict};

pub use crate::protocols::discards::Discard;

use self::source::{Source, TypedSource};
use crate::sim::closed_loop::Phase;
use crate::sim::history::Operation;
use crate::sim::trace::{Event, Trace};
use crate::sim::world::{Setup, run_watched};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// A run of any protocol, with its anomalies.
pub struct RunFacts {
    source: Box<dyn Source>,
    elections: Elections,
    losses: Vec<Loss>,
    anomalies: Vec<Anomaly>,
    initial_value: i64,
    /// See [`Self::with_own_copies`].
    has_own_copies: bool,
    /// Those of each replica are in time order.
    discards: Vec<Discard>,
    /// The events of the faults and repairs, once a moment has needed them.
    disturbances: OnceCell<Vec<Event>>,
}

impl RunFacts {
    /// Reads the facts of a run with closed-loop clients. `elections` must have observed the run, if it has leaders.
    ///
    /// If last write wins applies, add [`Self::with_discards`]. Such a run has no end, so a write counts as lost once the protocol has decided to carry on without it.
    pub fn from_live<P: Explainable>(trace: Rc<Trace<P>>, phases: &[Phase<P>], elections: Elections) -> RunFacts {
        let phases = phases.iter().map(|phase| (phase.from, phase.protocol.clone())).collect();
        let overwritten = P::overwritten(&trace);
        let mut facts = RunFacts::new(Box::new(TypedSource { trace, phases }), elections);
        let overwritten: Vec<Loss> = overwritten.iter().filter_map(|loss| facts.lost_to_timestamp(loss)).collect();
        facts.losses = facts.lost_in_elections();
        facts.losses.extend(overwritten);
        facts.with_anomalies()
    }

    /// Runs a finite scenario and reads its facts. A write is lost if [the checker](crate::analysis::checks::acked_write_lost) finds
    /// it missing at the end.
    pub fn from_scenario<P: Explainable>(protocol: &P, setup: &Setup) -> RunFacts {
        let mut elections = Elections::default();
        let run = run_watched(protocol, setup, &mut |snapshot| elections.observe(snapshot));
        let vanished = losses::vanished(protocol, setup, &run);
        let source = TypedSource { trace: Rc::new(run.trace), phases: vec![(Tick::ZERO, protocol.clone())] };
        let mut facts = RunFacts::new(Box::new(source), elections).with_discards::<P>(&run.replicas);
        let in_elections = facts.lost_in_elections();
        facts.losses = vanished.into_iter().map(|loss| loss.with_election_among(&in_elections)).collect();
        facts.with_anomalies()
    }

    fn new(source: Box<dyn Source>, elections: Elections) -> RunFacts {
        RunFacts {
            source,
            elections,
            losses: Vec::new(),
            anomalies: Vec::new(),
            initial_value: 0,
            has_own_copies: false,
            discards: Vec::new(),
            disturbances: OnceCell::new(),
        }
    }

    /// Adds what the replicas of a finished run have discarded. Without that, no moment blames a timestamp.
    pub fn with_discards<P: Explainable>(mut self, replicas: &[(P::Replica, bool)]) -> RunFacts {
        for (replica, _) in replicas {
            self.discards.extend_from_slice(P::discards(replica));
        }
        self
    }

    fn with_anomalies(mut self) -> RunFacts {
        self.anomalies = anomaly::find(&self);
        self
    }

    /// Sets the number that every replica holds before the run's first write. It is 0 unless this is called.
    pub fn with_initial_value(self, initial_value: i64) -> RunFacts {
        RunFacts { initial_value, ..self }
    }

    /// Describes a quorum of one replica as the coordinator's own copy. That is right if every coordinator is a replica
    /// whose own reply comes first.
    pub fn with_own_copies(self) -> RunFacts {
        RunFacts { has_own_copies: true, ..self }
    }

    /// Returns the number that a read has seen if it has seen no write of this run.
    pub fn initial_value(&self) -> i64 {
        self.initial_value
    }

    pub fn operations(&self) -> &[Operation] {
        self.source.operations()
    }

    /// Returns the operation with this id.
    ///
    /// # Panics
    /// If the run has no such operation.
    pub fn operation(&self, op: OpId) -> &Operation {
        &self.operations()[op.0 as usize]
    }

    /// Returns the anomalies in time order. Of simultaneous ones, that of the newest operation comes first.
    pub fn anomalies(&self) -> &[Anomaly] {
        &self.anomalies
    }

    /// Returns the gravest anomaly of an operation that is known by `at`.
    pub fn anomaly_of(&self, op: OpId, at: Tick) -> Option<&Anomaly> {
        let known = self.anomalies.iter().take_while(|anomaly| anomaly.at <= at);
        known.filter(|anomaly| anomaly.op == op).min_by_key(|anomaly| anomaly.kind)
    }

    /// Returns how an acknowledged write was lost, if it was.
    pub fn loss_of(&self, write: OpId) -> Option<&Loss> {
        self.losses.iter().find(|loss| loss.write == write)
    }

    /// Returns whether the trace has an event at this time.
    pub fn has_event_at(&self, at: Tick) -> bool {
        self.source.events().binary_search_by_key(&at, |event| event.at).is_ok()
    }
}

impl std::fmt::Debug for RunFacts {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("RunFacts").field("anomalies", &self.anomalies).finish_non_exhaustive()
    }
}

/// Compares by identity, because comparing whole traces would cost more than explaining them.
impl PartialEq for RunFacts {
    fn eq(&self, other: &RunFacts) -> bool {
        std::ptr::eq(self, other)
    }
}

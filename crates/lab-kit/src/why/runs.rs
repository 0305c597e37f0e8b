//! The run of each trial, and the request in it that stands for the one in question.
//!
//! A script makes the same requests in every rerun. In a live run, a change moves them, so the client's request at about
//! the same time takes the place of the original. It begins after the same moves, and a move that was made while the
//! original was pending comes at the same point of it.

use std::rc::Rc;

use faultline_model::analysis::explain::{Anomaly, RunFacts, Trial, Variation};
use faultline_model::sim::history::Operation;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::lab::{Case, Explained};

/// How much later the moves are in each further timing.
const TIMING_STEP: Tick = Tick::from_millis(2);

/// The runs of all trials.
pub trait Runs {
    fn is_live(&self) -> bool;
    /// Returns whether a trial is judged by the request in question, rather than by any anomaly of its kind.
    fn is_about_request(&self, trial: Trial) -> bool;
    fn run(&self, trial: Trial) -> Option<TrialRun>;
    /// Returns the query of a trial's run, paused at a time or else at its end.
    fn query(&self, trial: Trial, at: Option<Tick>) -> String;
}

pub struct TrialRun {
    pub facts: Rc<RunFacts>,
    /// The request in question, unless its client never gets to make it.
    pub op: Option<OpId>,
    /// The time that corresponds to the anomaly's.
    pub anomaly_at: Tick,
    /// Where a live run ends.
    pub end: Tick,
}

/// The original run's anomaly and its requests.
pub struct Original {
    anomaly: Anomaly,
    request: Operation,
    /// The first request of the anomaly: the write that a read missed, for example. Moves after its start move with it.
    anchor: Operation,
    /// How many requests the client had made before that of the anomaly.
    n_earlier_requests: usize,
}

impl Original {
    pub fn new(case: &Case) -> Original {
        let request = case.operation().clone();
        let first = case.anomaly.witness.map_or(request.id, |witness| witness.min(request.id));
        let earlier = &case.facts.operations()[..request.id.0 as usize];
        Original {
            anomaly: *case.anomaly,
            anchor: case.facts.operation(first).clone(),
            n_earlier_requests: earlier.iter().filter(|other| other.client == request.client).count(),
            request,
        }
    }
}

pub struct TypedRuns<C> {
    pub original: Original,
    pub base: C,
    /// The run without what followed the anomaly, in which its cause is looked for.
    pub trimmed: C,
    /// One for each change. Those that remove a fault come last.
    pub changed: Vec<C>,
    pub n_settings: usize,
    pub system: usize,
    pub are_moves_fixed: bool,
    pub is_seed_fixed: bool,
}

/// Maps the times of the original run to those of a rerun.
#[derive(Clone, Copy)]
struct Retiming {
    /// How much later the moves are, up to the anchor's start.
    delay: Tick,
    /// When the anchor began in the original run, and when it begins in the rerun.
    old_start: Tick,
    new_start: Tick,
}

impl Retiming {
    fn of_move(self, at: Tick) -> Tick {
        if at <= self.old_start { at + self.delay } else { self.of_event(at) }
    }

    /// Maps a time from the anchor's start on.
    fn of_event(self, at: Tick) -> Tick {
        self.new_start + (at - self.old_start)
    }
}

impl<C: Explained> TypedRuns<C> {
    fn has_moves_while_pending(&self) -> bool {
        let pending = self.original.anchor.invoked + Tick::from_micros(1)..=self.original.anomaly.at;
        self.base.move_times().iter().any(|at| pending.contains(at))
    }

    /// Returns a trial's configuration, paused at its end, and how its times have moved.
    fn plan(&self, trial: Trial) -> (C, Retiming) {
        let config = match trial.variation {
            Variation::Candidate(index) => self.changed[index].clone(),
            Variation::WithoutFaults => self.trimmed.without_faults(),
            _ => self.base.clone(),
        };
        let config = if self.is_seed_fixed { config } else { config.with_seed_offset(trial.timing.into()) };

        let delay = if self.are_moves_fixed { Tick::ZERO } else { Tick(TIMING_STEP.0 * u64::from(trial.timing)) };
        let old_start = self.original.anchor.invoked;
        let mut retiming = Retiming { delay, old_start, new_start: old_start + delay };
        if self.is_live() && !self.are_moves_fixed && self.is_about_request(trial) && self.has_moves_while_pending() {
            retiming.new_start = self.anchor_start(&config, retiming).unwrap_or(retiming.new_start);
        }
        (self.retimed(&config, retiming), retiming)
    }

    /// Returns when the anchor begins in a rerun. No later move can change that, so they are left out.
    fn anchor_start(&self, config: &C, retiming: Retiming) -> Option<Tick> {
        let facts = self.facts(&self.retimed(&config.without_moves_after(retiming.old_start), retiming))?;
        self.counterpart(&facts, &self.original.anchor, retiming).map(|anchor| anchor.invoked)
    }

    fn retimed(&self, config: &C, retiming: Retiming) -> C {
        config.with_moves_at(&|at| retiming.of_move(at)).paused_at(self.end(config, retiming))
    }

    fn end(&self, config: &C, retiming: Retiming) -> Tick {
        // A request with a longer timeout needs longer to fail.
        let own_horizon = if self.original.anomaly.kind.is_failure() { config.horizon() } else { Tick::ZERO };
        retiming.of_event(self.original.anomaly.at) + own_horizon.max(self.base.horizon())
    }

    fn facts(&self, config: &C) -> Option<Rc<RunFacts>> {
        let systems = config.facts();
        // A change may leave only one of the systems on screen.
        systems.get(self.system).or(systems.first()).cloned()
    }

    /// Returns the request of a live rerun that takes the place of an original one.
    fn counterpart<'a>(&self, facts: &'a RunFacts, original: &Operation, retiming: Retiming) -> Option<&'a Operation> {
        let last_move = self.base.move_times().into_iter().filter(|at| *at <= original.invoked).max();
        let earliest = last_move.map_or(Tick::ZERO, |at| retiming.of_move(at));
        let start = retiming.of_event(original.invoked);
        let is_alike = |other: &&Operation| {
            other.client == original.client && other.command.is_write() == original.command.is_write()
        };
        let alike = facts.operations().iter().filter(is_alike);

        // A move that is locked cannot follow the request, so a later request would be more exposed to it.
        if self.are_moves_fixed && self.has_moves_while_pending() {
            return alike.min_by_key(|other| (other.invoked > start, other.invoked.0.abs_diff(start.0)));
        }
        alike.filter(|other| other.invoked >= earliest).min_by_key(|other| other.invoked.0.abs_diff(start.0))
    }
}

impl<C: Explained> Runs for TypedRuns<C> {
    fn is_live(&self) -> bool {
        self.base.is_live()
    }

    fn is_about_request(&self, trial: Trial) -> bool {
        let changes_setting = matches!(trial.variation, Variation::Candidate(index) if index < self.n_settings);
        if !changes_setting || !self.is_live() || self.original.anomaly.kind.is_failure() {
            return true;
        }
        // A wrong result can be rare, so any request may show that it has come back. In the run's own timing, that
        // holds only if the later requests meet the same faults.
        trial.timing == 0 && self.has_moves_while_pending()
    }

    fn run(&self, trial: Trial) -> Option<TrialRun> {
        let (config, retiming) = self.plan(trial);
        let facts = self.facts(&config)?;

        let Original { anomaly, request, n_earlier_requests, .. } = &self.original;
        let counterpart = if self.is_live() {
            self.counterpart(&facts, request, retiming)
        } else {
            facts.operations().iter().filter(|other| other.client == request.client).nth(*n_earlier_requests)
        };
        let op = counterpart.map(|counterpart| counterpart.id);
        let anomaly_at = if self.is_live() { retiming.of_event(anomaly.at) } else { anomaly.at };
        Some(TrialRun { facts, op, anomaly_at, end: self.end(&config, retiming) })
    }

    fn query(&self, trial: Trial, at: Option<Tick>) -> String {
        let (config, _) = self.plan(trial);
        at.map_or_else(|| config.to_query(), |at| config.paused_at(at).to_query())
    }
}

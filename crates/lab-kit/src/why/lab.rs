//! What a lab supplies so that its runs can be explained and rerun.

use std::rc::Rc;

use faultline_model::analysis::explain::{Anomaly, Fact, Moment, Replacement, RunFacts};
use faultline_model::sim::history::{Command, Operation};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::Term;
use faultline_viz::cluster::view_model::RunViewModel;
use faultline_viz::names::Names;

use super::milestone::Milestone;
use crate::settings::setting::Config;

/// A fault of a run.
pub struct Fault {
    pub at: Tick,
    /// The fault as a link writes it: `157 partition c0 | r2`.
    pub notation: String,
    /// Its name within a sentence: `your cut`, `B’s crash`.
    pub name: String,
}

/// The edits that turn a configuration into a rerun. None of them changes the original.
pub trait Rerun: Config {
    /// Lists the faults. One that a setting causes, such as message loss, is there from time zero.
    fn faults(&self, names: Names) -> Vec<Fault>;
    /// Removes one of the [`Self::faults`], with its repair.
    fn without_fault(&self, index: usize) -> Self;
    fn without_faults(&self) -> Self;
    /// Drops the user's moves after `at`. A finite scenario keeps its script.
    fn without_moves_after(&self, at: Tick) -> Self;
    /// Drops a script's requests after `at`.
    fn without_requests_after(&self, _: Tick) -> Self {
        self.clone()
    }
    /// Lists the times of the user's moves: faults, repairs and changes of a setting. A script's steps are none.
    fn move_times(&self) -> Vec<Tick>;
    /// Gives every move another time. `new_time` must keep their order.
    fn with_moves_at(&self, new_time: &dyn Fn(Tick) -> Tick) -> Self;
    /// Adds to the seed, if the run has one.
    fn with_seed_offset(&self, offset: u64) -> Self;
    /// Gives a setting a value from time zero on. Returns `None` if the other settings do not allow it.
    fn with_setting(&self, key: &str, value: &str) -> Option<Self>;
    /// Lets a live run advance to `end`, and pauses it there.
    fn paused_at(&self, end: Tick) -> Self;
    /// Returns the settings that are in force at `at`.
    fn in_force(&self, at: Tick) -> Self;
}

/// An anomaly for which a lab proposes changes.
pub struct Case<'a> {
    pub facts: &'a RunFacts,
    pub anomaly: &'a Anomaly,
    pub moments: &'a [Moment],
}

impl Case<'_> {
    /// Returns the operation of the anomaly.
    pub fn operation(&self) -> &Operation {
        self.facts.operation(self.anomaly.op)
    }

    pub fn fact_list(&self) -> impl Iterator<Item = &Fact> {
        self.moments.iter().map(|moment| &moment.fact)
    }

    /// Returns why a server kept another write, if a moment says so.
    pub fn replacement(&self) -> Option<Replacement> {
        self.moments.iter().find_map(|moment| moment.replacement)
    }

    /// Returns whether a conflicting write replaced the one in question.
    pub fn has_conflict(&self) -> bool {
        matches!(
            self.replacement(),
            Some(Replacement::Timestamp { .. } | Replacement::OneSibling | Replacement::Unread)
        )
    }

    /// Returns whether the run adds items to a set, whose versions can be merged.
    pub fn adds_items(&self) -> bool {
        self.facts.operations().iter().any(|operation| matches!(operation.command, Command::Add(_)))
    }
}

/// A change of settings that might prevent an anomaly.
#[derive(Default)]
pub struct Remedy {
    /// The keys with their values, in the order in which they are applied.
    pub settings: Vec<(&'static str, String)>,
    pub name: String,
    /// Whether the name is brief enough to follow "Keep" on a button, as `R = 2` is.
    pub is_brief: bool,
    /// What the name means, without a full stop: `Ben waits for 2 replies`. It must not give the result away.
    pub meaning: String,
    /// What the change always costs, as a clause: `every read waits for two replies`.
    pub cost: String,
    /// What the change does in general. It is shown unless a theorem applies, so it must hold whatever the result.
    pub principle: &'static str,
    /// What its theorem promises, without a full stop, if that is less than the absence of the anomaly.
    pub guarantee: Option<&'static str>,
    /// Whether it is offered against a failure only if no other change does as well.
    pub is_last_resort: bool,
}

impl Remedy {
    pub fn new(key: &'static str, value: impl ToString, name: impl Into<String>, principle: &'static str) -> Remedy {
        Remedy { settings: vec![(key, value.to_string())], name: name.into(), principle, ..Remedy::default() }
    }

    pub fn brief(self) -> Remedy {
        Remedy { is_brief: true, ..self }
    }

    pub fn meaning(self, meaning: impl Into<String>) -> Remedy {
        Remedy { meaning: meaning.into(), ..self }
    }

    pub fn costing(self, cost: impl Into<String>) -> Remedy {
        Remedy { cost: cost.into(), ..self }
    }

    pub fn last_resort(self) -> Remedy {
        Remedy { is_last_resort: true, ..self }
    }

    pub fn keys(&self) -> impl Iterator<Item = &'static str> {
        self.settings.iter().map(|(key, _)| *key)
    }

    /// Adds a setting that the change needs.
    pub fn and(mut self, key: &'static str, value: impl ToString) -> Remedy {
        self.settings.push((key, value.to_string()));
        self
    }
}

/// A lab whose runs answer "Why?".
pub trait Explained: Rerun {
    const NAMES: Names = Names::LETTERS;

    /// Returns the servers' names, for a lab in which they depend on the configuration.
    fn names(&self) -> Names {
        Self::NAMES
    }

    /// Returns the names that sentences use, if the picture has other ones than a report's lists of servers.
    fn names_in_picture(&self) -> Names {
        self.names()
    }

    /// Returns the picture's term for an anomaly, if that is not the usual one.
    fn term(&self, _: &RunFacts, _: &Anomaly) -> Option<&'static Term> {
        None
    }

    /// Runs each system on screen, up to the end of a live run. A run that cannot be explained has none.
    fn facts(&self) -> Vec<Rc<RunFacts>>;

    /// Returns how long a rerun goes on after the anomaly.
    fn horizon(&self) -> Tick {
        Tick::from_millis(100)
    }

    /// Returns when the act at a time began, if the run is played in acts. Play then never pauses at an anomaly.
    fn start_of_act(&self, _at: Tick) -> Option<Tick> {
        None
    }

    /// Returns how much of the run is played before each moment.
    fn lead_in(&self) -> Tick {
        Tick::from_millis(8)
    }

    /// Returns the anomalies at which Play pauses, if the lab's read-outs announce the others. "Why?" then waits beside those.
    fn surprises(&self, _: &RunFacts) -> Option<Vec<Anomaly>> {
        None
    }

    /// Returns the lab's own events in a live run, in time order.
    fn milestones(_: &RunViewModel) -> Vec<Milestone> {
        Vec::new()
    }

    /// Returns a sentence that the notice of an anomaly must add, because the controls on screen do not explain it.
    fn caveat(&self, _: &RunFacts, _: &Anomaly) -> Option<&'static str> {
        None
    }

    /// Proposes changes, of which the first three are offered. Those that change nothing or repeat another are skipped.
    ///
    /// Against a failure, all are tried, and three of those that help are offered. List every setting that might help,
    /// each with its mildest value first.
    fn remedies(&self, case: &Case) -> Vec<Remedy>;

    /// Returns the theorem by which this configuration rules the anomaly out, if one does. It names what it leaves open.
    fn theorem(&self, case: &Case) -> Option<String>;

    /// Returns the general rule that closes the explanation, if one applies.
    fn rule(&self, case: &Case) -> Option<&'static str>;

    /// Returns a sentence that says why the anomaly needs no fault. It is shown if the reruns find that it needs none.
    fn inherent_cause(&self, _: &Case) -> Option<String> {
        None
    }

    /// Returns a remark on the last moment.
    fn remark(&self, _: &Case) -> Option<&'static str> {
        None
    }
}

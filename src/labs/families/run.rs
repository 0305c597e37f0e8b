//! Runs each replication strategy with the same requests, faults and seed.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::protocol::{Holding, Protocol};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::tick::Tick;

use super::settings::{FamiliesConfig, SITES};
use super::strings;
use crate::lab_kit::sim::client_stats::Account;
use crate::lab_kit::sim::conflicts::Carries;
use crate::lab_kit::sim::message_styles::{LEADERLESS, MULTI_LEADER, SINGLE_LEADER};
use crate::lab_kit::sim::replay::System;
use crate::lab_kit::sim::{Experiment, fingerprint, held_at};
use crate::viz::cluster::Kind;

/// A replication strategy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Family {
    SingleLeader,
    MultiLeader,
    Leaderless,
}

/// All strategies, in teaching order.
pub const FAMILIES: [Family; 3] = [Family::SingleLeader, Family::MultiLeader, Family::Leaderless];

impl Family {
    /// Returns the name used in challenge conditions.
    pub fn key(self) -> &'static str {
        match self {
            Family::SingleLeader => "single",
            Family::MultiLeader => "multi",
            Family::Leaderless => "leaderless",
        }
    }
}

impl Measure {
    /// Returns the name used in challenge conditions.
    pub fn key(self) -> &'static str {
        match self {
            Measure::Refused => "refused",
            Measure::Downtime => "downtime",
            Measure::Lost => "lost",
            Measure::StaleReads => "stale",
            Measure::Conflicts => "conflicts",
            Measure::Median => "median",
            Measure::Slowest => "slowest",
            Measure::Converged => "converged",
        }
    }
}

/// Results of one scenario under each replication strategy.
#[derive(Clone, PartialEq)]
pub struct FamiliesRun {
    /// In the order of [`FAMILIES`].
    pub sides: [Account; 3],
}

/// A metric by which the strategies are compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Measure {
    /// Number of operations that failed or timed out.
    Refused,
    /// Time without a leader, for strategies that need one.
    Downtime,
    /// Number of acknowledged writes that were lost.
    Lost,
    StaleReads,
    Conflicts,
    /// Median response time. `Slowest` is the maximum.
    Median,
    Slowest,
    /// Whether the replicas converged by the end of the run.
    Converged,
}

/// All measures, in the order of the table.
pub const MEASURES: [Measure; 8] = [
    Measure::Median,
    Measure::Slowest,
    Measure::Refused,
    Measure::Downtime,
    Measure::Lost,
    Measure::StaleReads,
    Measure::Conflicts,
    Measure::Converged,
];

impl FamiliesRun {
    /// Runs all strategies.
    pub fn of(config: &FamiliesConfig) -> FamiliesRun {
        FamiliesRun { sides: FAMILIES.map(|family| account(config, family)) }
    }

    /// Runs all strategies but skips conflict detection, which the first render does not need.
    pub fn without_conflicts(config: &FamiliesConfig) -> FamiliesRun {
        fn of<P: Protocol + 'static>(protocol: &P, config: &FamiliesConfig) -> Account {
            Account::without_conflicts(Experiment::of(protocol, &config.setup(), SITES))
        }
        let side = |family| match family {
            Family::SingleLeader => of(&config.single_leader(), config),
            Family::MultiLeader => of(&config.multi_leader(), config),
            Family::Leaderless => of(&config.leaderless(), config),
        };
        FamiliesRun { sides: FAMILIES.map(side) }
    }

    /// Returns a short hash of all traces.
    pub fn fingerprint(&self) -> String {
        fingerprint(self.sides.iter().map(|side| &side.experiment))
    }

    /// Returns the systems to visualise, one per strategy.
    pub fn systems(&self, config: &FamiliesConfig) -> Vec<System> {
        let system = |(family, side): (Family, &Account)| {
            let config = config.clone();
            let held_at = Rc::new(move |at| held(&config, family, at));
            System::with(strings::family(family), side.experiment.clone(), kinds(family), held_at)
        };
        FAMILIES.into_iter().zip(&self.sides).map(system).collect()
    }
}

/// Returns the value of a measure that is a count, and `None` for the other measures.
pub fn count(side: &Account, measure: Measure) -> Option<usize> {
    match measure {
        Measure::Refused => Some(side.n_refused()),
        Measure::Lost => Some(side.n_violations(Property::NoAckedWriteLost)),
        Measure::StaleReads => Some(side.n_violations(Property::NoStaleRead)),
        Measure::Conflicts => Some(side.conflicts.len()),
        Measure::Downtime | Measure::Median | Measure::Slowest | Measure::Converged => None,
    }
}

fn account(config: &FamiliesConfig, family: Family) -> Account {
    let is_united = config.conflicts == Conflicts::Merge;
    fn of<P: Carries + 'static>(protocol: &P, config: &FamiliesConfig, is_united: bool) -> Account {
        Account::of(protocol, &config.setup(), SITES, is_united)
    }
    match family {
        Family::SingleLeader => of(&config.single_leader(), config, false),
        Family::MultiLeader => of(&config.multi_leader(), config, is_united),
        Family::Leaderless => of(&config.leaderless(), config, is_united),
    }
}

/// Returns each replica's stored values at time `at`, and whether it is up.
fn held(config: &FamiliesConfig, family: Family, at: Tick) -> Vec<(Vec<Holding>, bool)> {
    match family {
        Family::SingleLeader => held_at(&config.single_leader(), &config.setup(), at),
        Family::MultiLeader => held_at(&config.multi_leader(), &config.setup(), at),
        Family::Leaderless => held_at(&config.leaderless(), &config.setup(), at),
    }
}

fn kinds(family: Family) -> &'static [Kind] {
    match family {
        Family::SingleLeader => SINGLE_LEADER,
        Family::MultiLeader => MULTI_LEADER,
        Family::Leaderless => LEADERLESS,
    }
}

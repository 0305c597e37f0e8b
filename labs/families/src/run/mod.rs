//! Runs each replication strategy with the same requests, faults and seed.

pub mod arrows;
pub mod challenge;
pub mod comparison;
pub mod faults;
pub mod lane;
pub mod live;
mod lost_writes;
pub mod score;

use faultline_lab_kit::cluster::finite::experiment::{Experiment, fingerprint};
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::conflicts::CausalProtocol;
use faultline_model::analysis::checks::Property;
use faultline_model::protocols::versions::Conflicts;

use self::live::play_design;
use super::settings::{FamiliesConfig, SITES};
use super::strings;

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

/// Results of one scenario under each replication strategy.
#[derive(Clone, PartialEq)]
pub struct FamiliesRun {
    /// In the order of [`FAMILIES`].
    pub sides: [ClientStats; 3],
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
    /// Runs all strategies. A live run ends at the time that it has reached.
    pub fn compute(config: &FamiliesConfig) -> FamiliesRun {
        FamiliesRun { sides: FAMILIES.map(|family| client_stats(config, family)) }
    }

    /// Returns a short hash of all traces.
    pub fn fingerprint(&self) -> String {
        fingerprint(self.sides.iter().map(|stats| &stats.experiment))
    }

    /// Returns the systems to visualise, one per strategy.
    pub fn systems(&self) -> Vec<System> {
        let system =
            |(family, stats): (Family, &ClientStats)| System::new(strings::family(family), stats.experiment.clone());
        FAMILIES.into_iter().zip(&self.sides).map(system).collect()
    }
}

/// Returns the value of a measure that is a count, and `None` for the other measures.
pub fn count(stats: &ClientStats, measure: Measure) -> Option<usize> {
    match measure {
        Measure::Refused => Some(stats.n_refused()),
        Measure::Lost => Some(stats.n_violations(Property::NoAckedWriteLost)),
        Measure::StaleReads => Some(stats.n_violations(Property::NoStaleRead)),
        Measure::Conflicts => Some(stats.conflicts.len()),
        Measure::Downtime | Measure::Median | Measure::Slowest | Measure::Converged => None,
    }
}

fn client_stats(config: &FamiliesConfig, family: Family) -> ClientStats {
    // A single leader orders all writes, so it has nothing to merge.
    let merges = family != Family::SingleLeader && config.conflicts == Conflicts::Merge;
    match family {
        Family::SingleLeader => simulate(FamiliesConfig::single_leader, config, merges),
        Family::MultiLeader => simulate(FamiliesConfig::multi_leader, config, merges),
        Family::Leaderless => simulate(FamiliesConfig::leaderless, config, merges),
    }
}

fn simulate<P: CausalProtocol + 'static>(
    protocol: fn(&FamiliesConfig) -> P,
    config: &FamiliesConfig,
    merges: bool,
) -> ClientStats {
    let experiment = match config.scenario.live.until {
        Some(until) => {
            Experiment::record(&protocol(config), SITES, |watch| play_design(config, until, protocol, watch))
        }
        None => Experiment::simulate(&protocol(config), &config.setup(), SITES),
    };
    ClientStats::of::<P>(experiment.with_merging(merges))
}

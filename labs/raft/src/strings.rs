//! The words that several files of the Raft lab share, and its text report.

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::tabs::strings;
use faultline_model::protocols::raft::election::uncontested_probability;
use faultline_model::sim::latency::Latency;
use faultline_model::units::tick::Tick;
use faultline_platform::format::percent_number;

use super::run::ElectionStats;
use super::settings::RaftConfig;

pub const RULES: &str = "Raft’s rules";
pub const ELECTIONS: &str = "Elections";
pub const NETWORK: &str = "Servers and network";
pub const TRIALS: &str = "A thousand runs";

/// Describes the probability that the first election has a single candidate.
pub fn split_vote_hint(config: &RaftConfig) -> String {
    let one_way = match config.latency {
        Latency::Constant(latency) => latency,
        Latency::Uniform { min, max } => Tick((min.0 + max.0) / 2),
        _ => return String::new(),
    };
    // A is the leader that crashes, so it is no candidate in any case.
    let n_candidates = config.servers - 1 - u8::from(config.bystander.is_some_and(|server| server != 0));
    if n_candidates < 2 {
        return String::new();
    }
    let probability = uncontested_probability(one_way.0 as f64, config.election_jitter.0 as f64, n_candidates);
    format!(
        "If the leader crashes, the first candidate has no rival in about {} % of cases. Otherwise there may be a split vote.",
        percent_number(probability, 0)
    )
}

/// Returns the run's plain-text report, against which cited evidence is checked.
pub fn report(config: &RaftConfig, experiment: &Experiment) -> String {
    let ElectionStats { n_won, without_leader, .. } = ElectionStats::new(config, experiment);
    let mut lines = vec![format!("Servers: {}", config.servers)];
    lines.extend(strings::outcome(experiment));
    lines.push(format!("Elections won: {n_won}"));
    lines.push(format!("Without a working leader: {}", strings::duration(without_leader)));
    lines.extend(strings::log(experiment));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn a_bystander_is_no_rival() {
        let hint = |query: &str| split_vote_hint(&RaftConfig::from_query(query).0);
        assert_eq!(hint("never=r1"), "");
        assert_eq!(hint("servers=5&never=r1"), hint("servers=4"));
    }
}

//! Finds the acknowledged writes that each design loses in a live run.
//!
//! The model's checker looks only at the final state, in which a client's later write has replaced its lost one.

use faultline_model::analysis::leadership::leadership_intervals_in;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::multi_leader::{MultiLeader, losses};
use faultline_model::protocols::single_leader::SingleLeader;
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::history::Operation;
use faultline_model::sim::world::Run;
use faultline_model::units::ids::OpId;

/// Returns the writes that are missing from the log of the last leader to be elected.
pub fn single_leader(_: &SingleLeader, run: &Run<SingleLeader>) -> Vec<OpId> {
    let terms = leadership_intervals_in(&run.trace);
    let Some(last) = terms.iter().max_by_key(|interval| interval.term) else { return Vec::new() };
    let (leader, _) = &run.replicas[usize::from(last.replica)];
    let is_missing = |write: &OpId| leader.entries().all(|(entry, _)| entry.op != *write);
    acknowledged_writes(&run.trace.operations).map(|write| write.id).filter(is_missing).collect()
}

/// Returns the writes that a leader dropped for a concurrent one.
pub fn multi_leader(_: &MultiLeader, run: &Run<MultiLeader>) -> Vec<OpId> {
    losses(&run.trace).iter().map(|loss| loss.lost).collect()
}

/// Returns the writes that overlap a later one. Under last write wins, the later timestamp replaces them unseen.
pub fn leaderless(protocol: &Leaderless, run: &Run<Leaderless>) -> Vec<OpId> {
    let writes: Vec<&Operation> = acknowledged_writes(&run.trace.operations).collect();
    let lost = |pair: &[&Operation]| {
        let (earlier, later) =
            if pair[0].received <= pair[1].received { (pair[0], pair[1]) } else { (pair[1], pair[0]) };
        let is_concurrent = Some(pair[1].invoked) < pair[0].returned && earlier.replica != later.replica;
        let is_lost = is_concurrent && protocol.conflicts == Conflicts::LastWriteWins;
        is_lost.then_some(earlier.id)
    };
    writes.windows(2).filter_map(lost).collect()
}

fn acknowledged_writes(operations: &[Operation]) -> impl Iterator<Item = &Operation> {
    operations.iter().filter(|operation| operation.command.is_write() && operation.outcome.is_done())
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::finite::experiment::Experiment;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::analysis::checks::Property;
    use faultline_model::sim::world::run;
    use faultline_platform::query::encode_query;
    use faultline_viz::narration::NarratedProtocol;

    use super::*;
    use crate::settings::FamiliesConfig;

    /// Returns the number of lost writes, after checking it against the model's checker.
    fn n_lost<P: NarratedProtocol>(protocol: P, config: &FamiliesConfig, find: fn(&P, &Run<P>) -> Vec<OpId>) -> usize {
        let finished = run(&protocol, &config.setup());
        let n_found = find(&protocol, &finished).len();
        let experiment = Experiment::simulate(&protocol, &config.setup(), 3);
        assert_eq!(experiment.verdict(Property::NoAckedWriteLost).map(|it| it.violations.len()), Some(n_found));
        n_found
    }

    #[test]
    fn losses_agree_with_the_checker() {
        for (query, expected) in [
            ("do=0 write c0 x=1;300 write c1 x=2", [0, 0, 0]),
            ("do=0 write c0 x=1;1 write c1 x=2", [0, 1, 1]),
            ("conflicts=siblings&do=0 write c0 x=1;1 write c1 x=2", [0, 0, 0]),
            ("acks=0&do=0 partition r0 | r1 r2;5 write c0 x=1;900 heal", [1, 0, 0]),
        ] {
            let config = FamiliesConfig::from_query(&encode_query(query)).0;
            let found = [
                n_lost(config.single_leader(), &config, single_leader),
                n_lost(config.multi_leader(), &config, multi_leader),
                n_lost(config.leaderless(), &config, leaderless),
            ];
            assert_eq!(found, expected, "{query}");
        }
    }
}

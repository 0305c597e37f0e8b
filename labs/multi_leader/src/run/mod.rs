//! Runs the multi-leader scenario, and for comparison the same workload with a single remote leader and with the other
//! topologies.

pub mod challenge;
pub mod comparison;
pub mod finite;
mod goals;
mod live;
pub mod prices;
pub mod record;
mod why;

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::client_stats::{ClientStats, Latencies};
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{Scope, SearchSpec};
use faultline_model::protocols::multi_leader::{Conflicts, Entry, Loss, Message, MultiLeader, Note, Version, losses};
use faultline_model::protocols::version::Dot;
use faultline_model::sim::history::Operation;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{Event, EventKind, MessageRecord, Payload, Trace};
use faultline_model::units::ids::{Endpoint, MessageId, OpId, ShortStr};
use faultline_model::units::tick::Tick;

use super::settings::{MultiConfig, TOPOLOGIES};

/// Result of a multi-leader scenario.
#[derive(Clone, PartialEq)]
pub struct MultiLeaderRun {
    pub stats: ClientStats,
    /// The writes that the leaders accepted.
    pub accepted: Rc<[AcceptedWrite]>,
    /// Writes lost to last-write-wins conflict resolution.
    pub losses: Rc<[Loss]>,
    pub propagation: PropagationStats,
}

/// A write as accepted by its leader.
#[derive(Debug, Clone, PartialEq)]
pub struct AcceptedWrite {
    pub at: Tick,
    pub key: ShortStr,
    pub version: Version,
}

/// Statistics on the propagation of updates between data centres.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PropagationStats {
    /// Number of updates sent, including retransmissions.
    pub n_sent: usize,
    /// Number of updates forwarded by a leader other than their origin.
    pub n_forwarded: usize,
    /// Number of updates that arrived before another leader's write on which they causally depend.
    pub n_out_of_order: usize,
    /// Whether all running replicas hold the same values at the end.
    pub is_converged: bool,
}

/// A write that lost to a later timestamp, and the write that won.
pub struct LostWrite<'a> {
    pub loser: &'a AcceptedWrite,
    pub winner: &'a AcceptedWrite,
}

/// Runs the same requests and faults with a single leader in the first data centre.
pub fn single_leader_stats(config: &MultiConfig) -> ClientStats {
    let merges = false;
    ClientStats::simulate(&config.one_leader(), &config.setup(), config.n_replicas(), merges)
}

/// Returns the propagation statistics for each of [`TOPOLOGIES`].
pub fn topologies(config: &MultiConfig) -> [PropagationStats; 3] {
    [0, 1, 2].map(|at: usize| {
        MultiLeaderRun::compute(&MultiConfig { topology: TOPOLOGIES[at].1, ..config.clone() }).propagation
    })
}

/// Returns the specification of a search for a counterexample to `property`. Symmetry reduction is off, because each
/// replica has a distinct position in the topology.
pub fn search_spec(config: &MultiConfig, property: Property) -> SearchSpec<MultiLeader> {
    let mut config = config.clone();
    // Add a fault step, because runs with faults get a longer settling time.
    config.scenario.steps = vec![Step::once(Tick::ZERO, Action::Heal(None))];
    let spec = SearchSpec::new(config.protocol(), config.setup(), config.n_replicas(), property);
    SearchSpec { scope: Scope { special: u32::MAX, ..spec.scope }, ..spec }
}

impl MultiLeaderRun {
    /// Runs the scenario and checks it.
    pub fn compute(config: &MultiConfig) -> MultiLeaderRun {
        let protocol = config.protocol();
        let merges = config.conflicts == Conflicts::Merge;
        let stats = ClientStats::simulate(&protocol, &config.setup(), config.n_replicas(), merges);
        let trace = stats.experiment.trace();

        let accepted = accepted_writes(trace).into();
        let dropped = losses(trace);
        let mut propagation = PropagationStats::from_trace(&protocol, trace);
        propagation.is_converged = !stats.experiment.violates(Property::Converged);
        // A dropped write is not lost if a client that had seen it wrote again.
        let losses = dropped.into_iter().filter(|loss| stats.is_lost(loss.lost)).collect();
        MultiLeaderRun { stats, accepted, losses, propagation }
    }

    /// Returns the write of an operation, if a leader accepted it.
    pub fn accepted_write(&self, op: OpId) -> Option<&AcceptedWrite> {
        self.accepted.iter().find(|accepted| accepted.version.op == op)
    }

    /// Returns the writes lost to last write wins, each paired with the winning write.
    pub fn lost_writes(&self) -> Vec<LostWrite<'_>> {
        let lost = |loss: &Loss| {
            Some(LostWrite { loser: self.accepted_write(loss.lost)?, winner: self.accepted_write(loss.winner)? })
        };
        self.losses.iter().filter_map(lost).collect()
    }
}

impl AcceptedWrite {
    /// Returns the clock skew of the write's leader, in microseconds.
    pub fn skew_us(&self) -> i64 {
        self.version.stamp.clock.0 as i64 - self.at.0 as i64
    }
}

/// Returns the latencies of the answered writes by clients in data centre `site`.
pub fn write_latencies(stats: &ClientStats, config: &MultiConfig, site: u8) -> Option<Latencies> {
    let is_local_write = |operation: &&Operation| {
        operation.command.is_write() && config.site_layout().of_client(operation.client) == site
    };
    let writes: Vec<Operation> = stats.operations().iter().filter(is_local_write).cloned().collect();
    Latencies::from_operations(&writes)
}

/// Returns the closed-form write latency for a client in data centre `site`: with a local leader, and with a single
/// leader in the first data centre that receives the forwarded write and answers the client directly. Returns `None`
/// unless latency is constant.
pub fn closed_form_latency(config: &MultiConfig, site: u8) -> Option<(Tick, Tick)> {
    let is_slowed = config.scenario.steps.iter().any(|step| matches!(step.action, Action::Slow(..)));
    let client = Tick(2 * config.setup().network.client_delay.0);
    match config.latency {
        Latency::Constant(_) if site == 0 && !is_slowed => Some((client, client)),
        Latency::Constant(latency) if !is_slowed => Some((client, client + latency + Tick(2 * config.wan_latency.0))),
        _ => None,
    }
}

fn accepted_writes(trace: &Trace<MultiLeader>) -> Vec<AcceptedWrite> {
    let as_write = |event: &Event| match event.kind {
        EventKind::Noted { note, .. } => match &trace.notes[note as usize] {
            Note::Accepts { key, version, .. } => {
                Some(AcceptedWrite { at: event.at, key: *key, version: version.clone() })
            }
            _ => None,
        },
        _ => None,
    };
    trace.events.iter().filter_map(as_write).collect()
}

impl PropagationStats {
    /// Counts the updates between leaders in a trace.
    fn from_trace(protocol: &MultiLeader, trace: &Trace<MultiLeader>) -> PropagationStats {
        let all = accepted_writes(trace);
        let mut propagation = PropagationStats::default();
        let mut known_by_replica: Vec<Vec<Dot>> = vec![Vec::new(); trace.n_replicas.into()];

        for event in &trace.events {
            match event.kind {
                EventKind::Noted { replica, note } => {
                    let Note::Accepts { version, .. } = &trace.notes[note as usize] else { continue };
                    known_by_replica[usize::from(replica)].push(version.dot);
                }
                EventKind::Sent(message) => {
                    let Some(LeaderUpdate { entry, from, .. }) = update(protocol, trace, message) else { continue };
                    propagation.n_sent += 1;
                    propagation.n_forwarded += usize::from(entry.version.dot.replica != from);
                }
                EventKind::Delivered(message) => {
                    let Some(LeaderUpdate { entry, to, .. }) = update(protocol, trace, message) else { continue };
                    let known = &mut known_by_replica[usize::from(to)];
                    propagation.n_out_of_order += usize::from(is_out_of_order(entry, known, &all));
                    known.push(entry.version.dot);
                }
                _ => {}
            }
        }
        propagation
    }
}

/// An update between two leaders.
struct LeaderUpdate<'a> {
    entry: &'a Entry,
    from: u8,
    to: u8,
}

/// Returns the update that a leader-to-leader message carries.
fn update<'a>(
    protocol: &MultiLeader,
    trace: &'a Trace<MultiLeader>,
    mut message: MessageId,
) -> Option<LeaderUpdate<'a>> {
    let MessageRecord { from: Endpoint::Replica(from), to: Endpoint::Replica(to), .. } =
        trace.messages[message.0 as usize]
    else {
        return None;
    };
    while let Payload::Copy(original) = &trace.payloads[message.0 as usize] {
        message = *original;
    }
    match &trace.payloads[message.0 as usize] {
        Payload::Peer(Message::Update { entry, .. }) if protocol.is_leader(to) => {
            Some(LeaderUpdate { entry, from, to })
        }
        _ => None,
    }
}

/// Returns whether an update is new to a leader that has seen `known`, and depends on another leader's write that it
/// has not seen.
fn is_out_of_order(entry: &Entry, known: &[Dot], all: &[AcceptedWrite]) -> bool {
    let Entry { key, version } = entry;
    let is_missed = |other: &AcceptedWrite| {
        let dot = other.version.dot;
        other.key == *key && dot.replica != version.dot.replica && version.past.contains(dot) && !known.contains(&dot)
    };
    !known.contains(&version.dot) && all.iter().any(is_missed)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::scenario::SimConfig;
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn config(query: &str) -> MultiConfig {
        MultiConfig::from_query(&faultline_platform::query::encode_query(query)).0
    }

    #[test]
    fn minimal_counterexamples_on_cards_match_the_search() {
        use faultline_lab_tests::counterexample::check_shortest_run_cards;
        check_shortest_run_cards::<MultiConfig, _>(
            &[("least-lost-in-conflict", Property::NoAckedWriteLost)],
            search_spec,
        );
    }

    #[test]
    fn counterexamples_violate_the_property_in_the_lab() {
        use faultline_lab_tests::counterexample::violated_properties;
        let experiment = |config: &MultiConfig| MultiLeaderRun::compute(config).stats.experiment;
        for query in ["", "sites=3&followers=0", "conflicts=merge&lat=5ms"] {
            assert!(!violated_properties::<MultiConfig, _>(query, search_spec, experiment).is_empty(), "{query}");
        }
    }

    #[test]
    fn write_latency_matches_the_closed_form() {
        for query in ["", "sites=3&followers=2", "followers=0&between=200ms", "between=0ms&lat=7ms", "sites=3&lat=3ms"]
        {
            let scenario = config("do=0 write c0 x=1;700 write c1 x=2;1400 write c2 x=3").scenario;
            let config = MultiConfig { scenario, ..config(query) };
            let (main, single) = (MultiLeaderRun::compute(&config).stats, single_leader_stats(&config));
            for site in 0..config.sites {
                let (near, remote) = closed_form_latency(&config, site).expect("all messages take the same time");
                let same = |time| Some(Latencies { median: time, slowest: time });
                assert_eq!(write_latencies(&main, &config, site), same(near), "{query} at {site}");
                assert_eq!(write_latencies(&single, &config, site), same(remote), "{query} at {site}, one leader");
            }
        }
        assert_eq!(closed_form_latency(&config("lat=2ms..8ms"), 1), None);
        assert_eq!(closed_form_latency(&config("do=0 slow r0 30"), 0), None);
    }

    #[test]
    fn one_leader_matches_single_leader_without_failover() {
        use faultline_model::protocols::single_leader::SingleLeader;
        let crash = "do=0 write c0 x=1;150 write c1 x=2;300 read c1 x;400 crash r0;450 write c1 x=3;900 read c2 x";
        for query in ["", "sites=3", "story=cart&followers=0", crash] {
            let config = config(query);
            let single = SingleLeader { retry: Tick(200_000), ..SingleLeader::new(config.n_replicas()) };
            let single = ClientStats::simulate(&single, &config.setup(), config.n_replicas(), false);
            let outcomes = |stats: &ClientStats| -> Vec<_> {
                stats.operations().iter().map(|it| (it.to_string(), it.returned, it.outcome.clone())).collect()
            };
            assert_eq!(outcomes(&single_leader_stats(&config)), outcomes(&single), "{query}");
        }
    }

    #[test]
    fn a_single_leader_has_no_conflicts_on_the_same_workload() {
        for query in ["", "story=cart", "story=likes&sites=3", "followers=0&do=0..400/7 write c0 x;3..400/9 write c1 x"]
        {
            let (main, single) = (MultiLeaderRun::compute(&config(query)).stats, single_leader_stats(&config(query)));
            assert!(!main.conflicts.is_empty(), "{query}");
            assert_eq!(single.conflicts.as_ref(), [], "{query}");
            assert_eq!(single.operations().len(), main.operations().len(), "{query}");
        }
    }

    #[test]
    fn conflicting_writes_have_concurrent_version_vectors() {
        let mut n = 0;
        for seed in 0..20 {
            for rule in ["lww", "siblings", "merge"] {
                let run = MultiLeaderRun::compute(&config(&format!(
                    "sites=3&conflicts={rule}&seed={seed}&lat=exp 9ms&do=0..300/40 increment c0 x=1;\
                     9..300/70 increment c1 x=1;20..300/55 increment c2 x=1"
                )));
                n += run.stats.conflicts.len();
                for conflict in run.stats.conflicts.iter() {
                    let vector = |op| run.accepted_write(op).expect("the write was accepted").version.vector();
                    let order = vector(conflict.first).compare(&vector(conflict.second));
                    assert_eq!(
                        order,
                        faultline_model::protocols::version::CausalOrder::Concurrent,
                        "seed {seed}, {rule}"
                    );
                }
            }
        }
        assert!(n > 60, "only {n} conflicts");
    }

    #[test]
    fn overwriting_a_seen_value_at_another_leader_is_no_conflict() {
        let conflicts_after_crash = |then: &str| {
            let query =
                format!("followers=0&do=0 partition r0 | r1;1 write c0 x=1;10 crash r0;11 heal;{then};300 restart r0");
            MultiLeaderRun::compute(&config(&query)).stats.conflicts.len()
        };
        assert_eq!(conflicts_after_crash("15 write c2 x=2"), 1, "the other client has not seen x=1");
        assert_eq!(conflicts_after_crash("15 write c0 x=2"), 0, "the same client wrote x=1");
        assert_eq!(
            conflicts_after_crash("15 increment c0 x=1"),
            1,
            "an increment applies to the leader's stored value"
        );
    }

    #[test]
    fn updates_are_forwarded_in_ring_and_star_topologies() {
        let counts = topologies(&config("sites=3&followers=0&do=0 write c1 x=1"))
            .map(|propagation| (propagation.n_sent, propagation.n_forwarded, propagation.is_converged));
        assert_eq!(counts, [(2, 0, true), (2, 1, true), (2, 1, true)]);
    }

    #[test]
    fn out_of_order_counts_only_causal_dependencies() {
        let held = "210 write c0 x=2;300 read c1 x;310 write c1 x=3;450 release";
        let n_out_of_order = |query: &str| MultiLeaderRun::compute(&config(query)).propagation.n_out_of_order;
        assert_eq!(n_out_of_order(&format!("sites=3&do=200 hold r0 > r4;{held}")), 1);
        assert_eq!(n_out_of_order(&format!("sites=3&do=200 hold r0 > r5;{held}")), 0);
        assert_eq!(n_out_of_order("sites=3&do=0 hold r0 > r4;1 write c0 x=1;300 write c1 y=1;450 release"), 0);
    }

    #[test]
    fn compared_vectors_do_not_affect_the_scenario() {
        let (one, other) = (config("a=1.1&at=3ms"), config("b=0.5"));
        assert_eq!(one.run_key(), other.run_key());
        assert_ne!(one.without_playhead(), other.without_playhead());
    }
}

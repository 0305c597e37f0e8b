//! Golden fingerprints that must be identical on every machine, natively and in WebAssembly.
//!
//! `determinism.rs` checks these tables natively, and the app's test checks them in a browser. Changing an entry
//! changes the result of every shared URL with such a scenario, so it requires a new `VERSION` and an entry in
//! `CHANGES` for the users who open those URLs.

use std::rc::Rc;

use faultline_model::job;
use faultline_model::partitioning::placement::access::{Access, traffic};
use faultline_model::partitioning::placement::dataset::{DataKind, Dataset, generate};
use faultline_model::partitioning::placement::fan_out::{Request, measure};
use faultline_model::partitioning::placement::formulas::SamplingJob;
use faultline_model::partitioning::placement::load::{Bytes, Data, loads};
use faultline_model::partitioning::placement::overload::{self, Incident, OperatorAction, Overload, RebalancingMode};
use faultline_model::partitioning::placement::ring::equal_nodes;
use faultline_model::partitioning::placement::routing::{self, OnWrongNode, Route, Routing};
use faultline_model::partitioning::placement::salt::{SaltPosition, Salting, salt};
use faultline_model::partitioning::placement::strategy::partitioner;
use faultline_model::partitioning::placement::{self, rebalance};
use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::{Conflicts, Leaderless, Repair};
use faultline_model::protocols::multi_leader::{MultiLeader, Topology};
use faultline_model::protocols::single_leader::{Apply, Failover, Reads, SingleLeader};
use faultline_model::reliability::availability::{CommonCause, evaluate};
use faultline_model::reliability::block_diagram::Diagram;
use faultline_model::reliability::outages::{Settings, simulate};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::{NetworkSetup, Sites};
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::{Setup, run};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

/// Golden outage simulations: diagram, seed, and the fingerprint of its simulation with [`Settings::new`].
pub const SCENARIOS: &[(&str, u64, &str)] = &[
    ("app 99.9%", 1, "64j43n0"),
    ("app 99.9%", u64::MAX, "2w0s3jx"),
    ("lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.95%)", 7, "3bxza1x"),
    ("a 2.5 nines mttr 30m | b down 3d/month | c mtbf 1000h mttr 4h", 42, "5pf4m05"),
    ("größe 95% > (名前 90% | größe)", 3, "p2r3k0z"),
    ("2 of 3 (x 97% > 1 of 2 y 80%) > 2 of (p 90% | q 85% | r 80% > p)", 20260, "53s19kw"),
    ("a 0% | b 100% | c 18 nines", 5, "rnw0tbv"),
    ("a 0.001 nines > b 17.999 nines", 6, "kyqapv5"),
    (LARGE, 64, "482cw4s"),
];

/// Golden evaluations: diagram, common-cause factor β in whole per cent, and the bits of the system's unavailability.
pub const EVALUATIONS: &[(&str, u32, u64)] = &[
    ("lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.95%)", 0, 0x3f1b10d58a659eb3),
    ("lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.9%)", 5, 0x3f28b50f6cd555e0),
    ("a 2.5 nines mttr 30m | b down 3d/month | c mtbf 1000h mttr 4h", 2, 0x3f2c546d2cc071b6),
    ("2 of 3 (x 97% > 1 of 2 y 80%) > 2 of (p 90% | q 85% | r 80% > p)", 10, 0x3fc3b37fe0f773c3),
    ("a 0.001 nines > b 17.999 nines", 0, 0x3fefed28af2ab826),
    ("32 of 64 a 99%", 1, 0x3f1a36e2eb1c432d),
    (LARGE, 0, 0x3f3b5d2eb1bfbc87),
    (LARGE, 5, 0x3f660908d8305d2e),
];

/// A diagram with [`faultline_model::reliability::block_diagram::COMPONENTS_MAX`] instances, some of them shared between branches. Used by
/// limit tests.
pub const LARGE: &str = "dns 99.99% > (lb1 99.95% | lb2 99.95%) > 3 of 5 (web 99.5% > cache 99%) > 2 of 3 auth 99.9% > \
    (pay1 99.9% > dns | pay2 99.5% > lb1) > 2 of (q1 99.9% | q2 99.9% | q3 99.9% | q4 99.9%) > \
    4 of 6 (app 99.9% > agent 99.8% mttr 30m) > (db1 99.95% > disk1 99.9% | db2 99.95% > disk2 99.9% | db3 3 nines > disk1) > \
    8 of 15 worker 98% > 2 of 3 (index 99.9% > store mtbf 1000h mttr 4h) > 2 of 2 mail 99.99% > (cdn1 99.9% | cdn2 99.9% | dns)";

/// Golden cluster runs: protocol name for [`run_fingerprint`], latency, and the fingerprint of running [`STEPS`] (plus
/// [`INCREMENTS`] for multi-leader replication).
pub const RUNS: &[(&str, &str, &str)] = &[
    ("consensus", "3ms", "47d48xp"),
    ("consensus", "2ms..8ms", "fhxpgcg"),
    ("consensus", "exp 5ms", "mc17xdp"),
    ("consensus", "lnkd-disk", "m9w9cad"),
    ("last-write-wins", "2ms..8ms", "cqb8xvw"),
    ("last-write-wins", "lnkd-ssd", "1c147ay"),
    ("last-write-wins", "ymmr", "cmnnw4w"),
    ("siblings", "exp 5ms", "pxynb1r"),
    ("siblings", "wan", "hxzpyyh"),
    ("all-to-all", "2ms..8ms", "y8f3ch5"),
    ("all-to-all", "wan", "hs13b3s"),
    ("ring", "exp 5ms", "3k8m9hp"),
    ("star", "lnkd-ssd", "xa09n2a"),
    ("star", "ymmr", "5dn53w3"),
    ("single-leader", "2ms..8ms", "0sjbfwc"),
    ("single-leader", "wan", "swjeetv"),
    ("split-brain", "exp 5ms", "8n8yjgw"),
    ("split-brain", "lnkd-ssd", "qe8tbfd"),
];

/// Golden overload and routing runs during rebalancing: name for [`over_time_fingerprint`], seed and fingerprint.
pub const OVER_TIME: &[(&str, u64, &str)] = &[
    ("cluster hot", 1, "khj0xnk"),
    ("cluster surge", 2, "e558syz"),
    ("cluster crash", 3, "53ysvcj"),
    ("human hot", 1, "wasedwg"),
    ("human surge", 2, "1wd0wy5"),
    ("human crash", 3, "2k9enjj"),
    ("any node", 1, "rcjzmqp"),
    ("tier", 2, "wsjewrp"),
    ("client", 3, "sd54t4t"),
];

/// Golden rebalancing plans: placement scheme, changes, and the fingerprints from [`plan_fingerprint`].
pub const PLANS: &[(&str, &str, &str)] = &[
    ("mod", "add; remove n2; grow 1.5", "g6ysd07 mknc36t"),
    ("fixed 1000", "add 3 weight 2; fail n0; remove n1", "5z60cpx jegmdzn"),
    ("dynamic 2", "grow 10; add 2; fail n3; shrink 10", "4jqykkf 3wv0mrp"),
    ("per-node 16", "add 7; fail n1; add weight 3", "44rk047 v6na5fr"),
    ("ring 100", "add 3 weight 2; fail n0; grow 2; remove n4", "hk641z1 n9va72f"),
    ("ring 1", "add; add; remove n0", "p7k5k3q a117e11"),
    ("rendezvous", "add 3 weight 2; fail n0; shrink 2", "k8bfhmg gyzzrff"),
    ("jump", "add 3 weight 2; remove n12", "sshf9jz n02d7rx"),
];

/// Golden key placements: data set, access pattern, and the fingerprint from [`placed_fingerprint`].
pub const PLACED: &[(DataKind, Access, &str)] = &[
    (DataKind::Users, Access::Zipf { exponent_hundredths: 107 }, "cxk0akb"),
    (DataKind::Names, Access::Zipf { exponent_hundredths: 64 }, "cryqzg7"),
    (DataKind::Names, Access::Uniform, "1npsdef"),
    (DataKind::Posts, Access::Celebrity { percent: 30 }, "0cq1f84"),
    (DataKind::Posts, Access::Zipf { exponent_hundredths: 250 }, "1mhzcf8"),
    (DataKind::Sensors, Access::Celebrity { percent: 99 }, "zksa082"),
];

/// A scenario that uses every kind of step. Needs at least five replicas and three clients.
pub const STEPS: &str = "0..1990/10 write c0 x;3..1993/10 read c1 x;5..1995/10 add c2 cart=milk;7..507/50 add c0 cart=egg;\
    0 write c1 money=500;9..909/100 withdraw c2 money=60;100 slow r1 30;300 slow r1 0;0 skew r2 -40;400 crash r3;\
    500 restart r3;600 partition r0 c0 | r1 r2 c1 c2;700 heal;800 partition r1 > r0;900 heal;950 hold r0 > r2;\
    990 release;1000 hold m900;1100 release m900;1200 drop m1500;1200.5..1210.5/1 duplicate m1510";

/// Extra steps for multi-leader runs: counter increments, which leaders can merge.
pub const INCREMENTS: &str = "4..1984/20 increment c0 likes=1;14..1994/20 increment c1 likes=2";

/// Simulates a diagram's outages and returns the fingerprint, or an error message.
pub fn fingerprint(diagram: &str, seed: u64) -> Result<String, String> {
    let diagram: Diagram = diagram.parse().map_err(error_text)?;
    simulate(&diagram, &Settings::new(seed)).map(|run| run.fingerprint_text()).map_err(error_text)
}

/// Evaluates a diagram and returns the bits of the system's unavailability, or an error message.
pub fn down_bits(diagram: &str, beta_percent: u32) -> Result<u64, String> {
    let diagram: Diagram = diagram.parse().map_err(error_text)?;
    let common_cause = CommonCause::new(beta_percent.into()).map_err(error_text)?;
    evaluate(&diagram, common_cause).map(|result| result.system.down.to_bits()).map_err(error_text)
}

/// Runs [`STEPS`] and returns the trace's fingerprint, or an error message.
pub fn run_fingerprint(protocol: &str, latency: &str) -> Result<String, String> {
    let latency: Latency = latency.parse().map_err(error_text)?;
    let (steps, bad) = parse_steps(STEPS);
    if let Some(bad) = bad.first() {
        return Err(error_text(&bad.error));
    }

    let network = NetworkSetup { latency, loss_ppm: 20_000, duplication_ppm: 20_000, ..NetworkSetup::default() };
    let settle = Tick::from_millis(200);
    let setup = Setup {
        seed: 3,
        n_replicas: 5,
        n_clients: 3,
        network,
        settle,
        n_events_max: 200_000,
        steps,
        ..Setup::default()
    };

    let timeout = Tick::from_millis(50);
    let leaderless = Leaderless { spares: 2, has_hints: true, anti_entropy: Some(timeout), ..Leaderless::new(3, 2, 2) };
    Ok(match protocol {
        "consensus" => {
            let consensus = CasPaxos { timeout, retry_pause_max: Tick::from_millis(9), n_tries_max: 9 };
            run(&consensus, &setup).trace.fingerprint()
        }
        "last-write-wins" => run(&Leaderless { repair: Repair::Async, ..leaderless }, &setup).trace.fingerprint(),
        "siblings" => {
            let siblings = Leaderless { repair: Repair::WriteBack, conflicts: Conflicts::Siblings, ..leaderless };
            run(&siblings, &setup).trace.fingerprint()
        }
        "all-to-all" => multi_leader_fingerprint(Topology::AllToAll, Conflicts::LastWriteWins, setup),
        "ring" => multi_leader_fingerprint(Topology::Ring, Conflicts::Siblings, setup),
        "star" => multi_leader_fingerprint(Topology::Star, Conflicts::Merge, setup),
        "single-leader" | "split-brain" => {
            let is_safe = protocol == "single-leader";
            run(&single_leader(is_safe), &setup).trace.fingerprint()
        }
        _ => return Err(format!("no protocol `{protocol}`")),
    })
}

/// Applies `changes` to ten nodes with 20,000 keys. Returns the fingerprints of the plan and of a sample of the first
/// change, or an error message. One node has four times the weight of the others.
pub fn plan_fingerprint(scheme: &str, changes: &str) -> Result<String, String> {
    let mut nodes = equal_nodes(10);
    nodes[5].weight = 4;
    let scheme = scheme.parse().map_err(error_text)?;
    let changes = rebalance::parse_changes(changes).map_err(error_text)?;
    let setup = rebalance::Setup { scheme, nodes, changes, n_keys: 20_000, seed: 5, ..rebalance::Setup::default() };
    let outcome = job::run(rebalance::plan(&setup).map_err(error_text)?);
    let sampled = job::run(SamplingJob::new(&rebalance::Setup { n_keys: 2_000, ..setup }, 3).map_err(error_text)?);
    Ok(format!("{} {}", outcome.fingerprint(), sampled.fingerprint()))
}

/// Places 20,000 keys on 64 shards, salts the three hottest and runs a range query for 100 keys. Returns a fingerprint
/// of the keys, the traffic, the loads under all five strategies and the query's fan-out.
pub fn placed_fingerprint(kind: DataKind, access: Access) -> String {
    let keys = Rc::new(job::run(generate(Dataset { kind, n: 20_000, seed: 5 })));
    let traffic = Rc::new(job::run(traffic(access, Some(kind), keys.clone(), 5)));
    let partitioner = Rc::new(partitioner(&keys, Some(kind), 64, 5));
    let bytes = Bytes::Each(kind.record_bytes());
    let data = Data { kind: Some(kind), keys: keys.clone(), traffic: traffic.clone(), bytes };
    let loads = job::run(loads(&data, partitioner.clone()));
    let salting = Salting { n_hot: 3, m: 10, position: SaltPosition::Behind };
    let salted = job::run(salt(&data, partitioner.clone(), salting, loads.clone()));
    let next = Request::Next(keys.get(10_000).to_vec(), 100);

    let mut hash = Fnv1a::default();
    keys.iter().for_each(|key| hash.word(placement::hash::hash_key(key)));
    traffic.reads.iter().chain(&traffic.writes).for_each(|&n| hash.word(n.into()));
    for load in loads.iter().chain(&salted.loads).flat_map(|loads| &loads.shards) {
        [load.keys, load.bytes, load.reads, load.writes].into_iter().for_each(|number| hash.word(number));
    }
    for touched in job::run(measure(next, keys, partitioner)) {
        touched.read.iter().chain([&touched.queried.start, &touched.queried.end]).for_each(|&n| hash.word(n.into()));
    }
    base32_id(hash.finalize())
}

/// Runs the named overload or routing simulation and returns its fingerprint, or an error message.
pub fn over_time_fingerprint(name: &str, seed: u64) -> Result<String, String> {
    let human = Overload {
        mode: RebalancingMode::Human,
        after_min: 3,
        action: OperatorAction::AddNode,
        seed,
        ..Overload::DEFAULT
    };
    let cluster = Overload { seed, ..Overload::DEFAULT };
    let overload = |settings: Overload, incident| Ok(overload::run(&Overload { incident, ..settings }).fingerprint());
    let route = |route, on_wrong_node| {
        Ok(routing::run(&Routing { route, on_wrong_node, seed, ..Routing::DEFAULT }).fingerprint())
    };
    match name {
        "cluster hot" => overload(cluster, Incident::Hot),
        "cluster surge" => overload(cluster, Incident::Surge),
        "cluster crash" => overload(cluster, Incident::Crash),
        "human hot" => overload(human, Incident::Hot),
        "human surge" => overload(human, Incident::Surge),
        "human crash" => overload(human, Incident::Crash),
        "any node" => route(Route::AnyNode, OnWrongNode::Forward),
        "tier" => route(Route::Tier, OnWrongNode::Redirect),
        "client" => route(Route::Client, OnWrongNode::Error),
        _ => Err(format!("no run `{name}`")),
    }
}

/// Returns the fingerprint of a multi-leader run with one leader and one follower at each of three sites.
fn multi_leader_fingerprint(topology: Topology, conflicts: Conflicts, mut setup: Setup) -> String {
    let protocol =
        MultiLeader { followers: 1, topology, conflicts, retry: Tick::from_millis(50), ..MultiLeader::new(3) };
    setup.n_replicas = protocol.n_replicas();
    setup.network.sites = Some(Sites { n: 3, size: 2, between: Tick::from_millis(20) });
    setup.steps.extend(parse_steps(INCREMENTS).0);
    run(&protocol, &setup).trace.fingerprint()
}

/// Returns a cluster of five whose leader is soon overloaded, which causes repeated failovers.
fn single_leader(is_safe: bool) -> SingleLeader {
    let failover = Failover {
        ping: Tick::from_millis(10),
        timeout: Tick::from_millis(40),
        majority: is_safe,
        fencing: is_safe,
        startup: Tick::from_millis(if is_safe { 0 } else { 15 }),
    };
    SingleLeader {
        acks: if is_safe { 2 } else { 0 },
        lag: Latency::Exponential { mean: Tick::from_millis(5) },
        apply: if is_safe { Apply::InOrder } else { Apply::PerKey },
        reads: if is_safe { Reads::WaitForVersion } else { Reads::OwnFromLeader },
        failover: Some(failover),
        service: Tick::from_millis(4),
        ..SingleLeader::new(5)
    }
}

fn error_text(error: impl std::fmt::Display) -> String {
    error.to_string()
}

//! Proptest strategies for scenarios: a protocol, a network and steps.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

/// A generated scenario, in parts that a test can replace.
#[derive(Clone, Debug)]
pub struct TestScenario {
    /// The protocol line.
    pub protocol: String,
    /// The parameters of the network line.
    pub network: String,
    /// One step per line.
    pub steps: Vec<String>,
}

/// The kinds of step to generate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKinds {
    /// Requests, and steps that delay or duplicate messages but lose none.
    Lossless,
    /// Also crashes, partitions and drops.
    Any,
}

impl TestScenario {
    /// Returns the scenario's text.
    pub fn text(&self) -> String {
        format!("{}\nnetwork {}\n{}", self.protocol, self.network, self.steps.join("\n"))
    }
}

/// Generates any protocol, on a network with loss and duplication, with any steps.
pub fn any() -> impl Strategy<Value = TestScenario> {
    let protocol =
        prop_oneof![consensus(), leaderless(), multi_leader(), raft(), raft_without_a_rule(), single_leader()];
    scenarios(protocol.boxed(), network().boxed(), StepKinds::Any)
}

/// Generates scenarios from these strategies.
pub fn scenarios(
    protocol: BoxedStrategy<String>,
    network: BoxedStrategy<String>,
    kind: StepKinds,
) -> impl Strategy<Value = TestScenario> {
    let steps = vec(step(kind), 0..24);
    (protocol, network, steps).prop_map(|(protocol, network, steps)| TestScenario { protocol, network, steps })
}

pub fn consensus() -> BoxedStrategy<String> {
    let parts = (1u8..=5, select(&[5, 20, 100][..]), select(&[0, 2, 10][..]), 1u8..9);
    parts
        .prop_map(|(n, timeout, pause, tries)| format!("consensus n={n} timeout={timeout} pause={pause} tries={tries}"))
        .boxed()
}

pub fn leaderless() -> BoxedStrategy<String> {
    let one_of = |one_of: &'static [&'static str]| select(one_of);
    let quorums = (1u8..=5).prop_flat_map(|n| (Just(n), 1..=n, 1..=n, 0u8..=2));
    let options = (
        one_of(&["off", "async", "write-back"]),
        one_of(&["lww", "siblings", "merge"]),
        one_of(&["off", "on"]),
        one_of(&["0", "10", "40"]),
    );
    let join = |((n, r, w, spares), (repair, conflicts, hints, sync))| {
        format!(
            "leaderless n={n} r={r} w={w} spares={spares} repair={repair} conflicts={conflicts} hints={hints} \
             sync={sync} timeout=20 hint-after=8"
        )
    };
    (quorums, options).prop_map(join).boxed()
}

pub fn multi_leader() -> BoxedStrategy<String> {
    let one_of = |one_of: &'static [&'static str]| select(one_of);
    let parts = (
        2u8..=3,
        0u8..=1,
        one_of(&["all-to-all", "ring", "star"]),
        one_of(&["lww", "siblings", "merge"]),
        one_of(&["20", "60"]),
    );
    let join = |(sites, followers, topology, conflicts, retry)| {
        format!(
            "multi-leader sites={sites} followers={followers} topology={topology} conflicts={conflicts} retry={retry}"
        )
    };
    parts.prop_map(join).boxed()
}

/// Generates Raft with all safety rules.
pub fn raft() -> BoxedStrategy<String> {
    let times = (select(&[20, 50][..]), select(&[60, 150][..]), select(&[0, 50, 150][..]));
    let parts = (1u8..=5, times, select(&["off", "on"][..]));
    let join = |(n, (heartbeat, timeout, spread), pre_vote)| {
        format!("raft n={n} heartbeat={heartbeat} timeout={timeout} spread={spread} pre-vote={pre_vote}")
    };
    parts.prop_map(join).boxed()
}

fn raft_without_a_rule() -> BoxedStrategy<String> {
    let rules =
        ["election-restriction", "commit-first", "persist-log", "persist-vote", "log-matching", "majority", "own-term"];
    (raft(), select(rules.to_vec())).prop_map(|(raft, rule)| format!("{raft} without={rule}")).boxed()
}

pub fn single_leader() -> BoxedStrategy<String> {
    let one_of = |one_of: &'static [&'static str]| select(one_of);
    let log = (
        (2u8..=5).prop_flat_map(|n| (Just(n), 0..n)),
        one_of(&["0ms", "10ms", "1ms..30ms"]),
        one_of(&["in-order", "per-key"]),
        one_of(&["any", "leader", "own-from-leader", "wait-for-version"]),
        one_of(&["0", "2"]),
    );
    let failover = (one_of(&["off", "on"]), one_of(&["off", "on"]), one_of(&["off", "on"]), one_of(&["0", "15"]));
    let join = |(((n, acks), lag, apply, reads, service), (failover, majority, fencing, startup))| {
        format!(
            "single-leader n={n} acks={acks} lag={lag} apply={apply} reads={reads} service={service} retry=10 \
             failover={failover} ping=7 timeout=20 majority={majority} fencing={fencing} startup={startup}"
        )
    };
    (log, failover).prop_map(join).boxed()
}

/// Generates a network that may lose and duplicate messages.
pub fn network() -> BoxedStrategy<String> {
    let faults = (select(&[0u8, 10, 50][..]), select(&[0u8, 20, 100][..]));
    (reliable_network(), faults)
        .prop_map(|(reliable, (loss, dup))| format!("{reliable} loss={loss}% dup={dup}%"))
        .boxed()
}

/// Generates a network without loss or duplication.
pub fn reliable_network() -> BoxedStrategy<String> {
    let latency = select(&["0ms", "1ms", "2ms..8ms", "lnkd-ssd", "wan"][..]);
    let times = (select(&[3, 30, 200][..]), select(&[0, 60][..]), select(&[0, 12][..]));
    let parts = (latency, select(&["on", "off"][..]), 0u64..1000, times);
    let join = |(latency, fifo, seed, (client_timeout, settle, between))| {
        format!(
            "latency={latency} fifo={fifo} seed={seed} clients=3 patience={client_timeout} settle={settle} between={between}"
        )
    };
    parts.prop_map(join).boxed()
}

/// Generates a step in the first 80 ms, for up to five replicas, three clients and two keys.
pub fn step(kind: StepKinds) -> BoxedStrategy<String> {
    let action_text = match kind {
        StepKinds::Lossless => prop_oneof![3 => request_step(), 2 => delay_step()].boxed(),
        StepKinds::Any => prop_oneof![4 => request_step(), 1 => delay_step(), 4 => fault()].boxed(),
    };
    (0u32..800, action_text).prop_map(|(tenths, action_text)| format!("{} {action_text}", tenths_as_ms(tenths))).boxed()
}

fn tenths_as_ms(tenths: u32) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

fn request_step() -> BoxedStrategy<String> {
    let action = |client, key| {
        prop_oneof![
            Just(format!("read c{client} {key}")),
            Just(format!("write c{client} {key}")),
            Just(format!("write c{client} {key}=60")),
            select(&["milk", "bread", "egg"][..]).prop_map(move |word| format!("add c{client} {key}={word}")),
            (1u32..90).prop_map(move |amount| format!("withdraw c{client} {key}={amount}")),
            (1u32..9).prop_map(move |amount| format!("increment c{client} {key}={amount}")),
        ]
    };
    let target = prop_oneof![Just(String::new()), replica().prop_map(|replica| format!("{replica} "))];
    let request = (0u8..3, select(&["x", "y"][..])).prop_flat_map(move |(client, key)| action(client, key));
    (request, target)
        .prop_map(|(request, target)| {
            let (action_text, key) = request.rsplit_once(' ').expect("an action and a key");
            format!("{action_text} {target}{key}")
        })
        .boxed()
}

/// Generates an increment step.
pub fn increment() -> BoxedStrategy<String> {
    let target = prop_oneof![Just(String::new()), replica().prop_map(|replica| format!("{replica} "))];
    (0u32..800, 0u8..3, target, 1u32..9)
        .prop_map(|(tenths, client, target, amount)| {
            format!("{} increment c{client} {target}x={amount}", tenths_as_ms(tenths))
        })
        .boxed()
}

fn delay_step() -> BoxedStrategy<String> {
    prop_oneof![
        links().prop_map(|links| format!("hold {links}")),
        message().prop_map(|message| format!("hold {message}")),
        links().prop_map(|links| format!("release {links}")),
        message().prop_map(|message| format!("release {message}")),
        Just("release".to_owned()),
        (replica(), 0u8..30).prop_map(|(replica, by)| format!("slow {replica} {by}")),
        (replica(), -30i8..30).prop_map(|(replica, by)| format!("skew {replica} {by}")),
        message().prop_map(|message| format!("duplicate {message}")),
    ]
    .boxed()
}

/// Generates a fault in the first 80 ms.
pub fn fault_step() -> BoxedStrategy<String> {
    (0u32..800, prop_oneof![delay_step(), fault()])
        .prop_map(|(at, action_text)| format!("{} {action_text}", tenths_as_ms(at)))
        .boxed()
}

fn fault() -> BoxedStrategy<String> {
    prop_oneof![
        replica().prop_map(|replica| format!("crash {replica}")),
        replica().prop_map(|replica| format!("restart {replica}")),
        links().prop_map(|links| format!("partition {links}")),
        links().prop_map(|links| format!("heal {links}")),
        Just("heal".to_owned()),
        message().prop_map(|message| format!("drop {message}")),
    ]
    .boxed()
}

fn replica() -> BoxedStrategy<String> {
    (0u8..5).prop_map(|replica| format!("r{replica}")).boxed()
}

fn message() -> BoxedStrategy<String> {
    (0u32..90).prop_map(|message| format!("m{message}")).boxed()
}

/// Generates the links between two groups of endpoints, in one direction or both.
fn links() -> BoxedStrategy<String> {
    let sides = vec(any_side(), 8).prop_filter_map("both sides have members", |sides| {
        let names = ["r0", "r1", "r2", "r3", "r4", "c0", "c1", "c2"];
        let side = |wanted: u8| {
            let members = names.iter().zip(&sides).filter(|(_, side)| **side == wanted);
            members.map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
        };
        let (left, right) = (side(1), side(2));
        (!left.is_empty() && !right.is_empty()).then_some((left, right))
    });
    (sides, select(&["|", ">"][..])).prop_map(|((left, right), sign)| format!("{left} {sign} {right}")).boxed()
}

/// Generates 0 for neither side, 1 for the left or 2 for the right.
fn any_side() -> impl Strategy<Value = u8> {
    0u8..3
}

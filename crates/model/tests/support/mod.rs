//! A text format for test scenarios: a protocol line, an optional network line, and steps.
//!
//! ```text
//! # A comment that describes the scenario.
//! leaderless n=3 r=2 w=2 repair=async
//! network latency=2ms..8ms loss=10% seed=7 clients=2
//! 0 crash r2
//! 1 write c0 r0 x=1
//! ```

pub mod linearizability_oracle;
pub mod strategies;

use std::fmt::{Debug, Write};
use std::str::FromStr;

use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::{Conflicts, Leaderless, Repair};
use faultline_model::protocols::multi_leader::{MultiLeader, Topology};
use faultline_model::protocols::raft::{Raft, SafetyRule, SafetyRules};
use faultline_model::protocols::single_leader::{Apply, Failover, Reads, SingleLeader};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::Sites;
use faultline_model::sim::protocol::{Protocol, StoredValue};
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::{Routing, Run, Setup, Simulator, TIME_MAX, run, run_until};
use faultline_model::units::tick::{Tick, parse_duration};

const CONFLICTS: [Conflicts; 3] = [Conflicts::LastWriteWins, Conflicts::Siblings, Conflicts::Merge];

/// Any protocol with its configuration.
#[derive(Clone, Debug)]
pub enum AnyProtocol {
    CasPaxos(CasPaxos),
    Leaderless(Leaderless),
    MultiLeader(MultiLeader),
    Raft(Raft),
    SingleLeader(SingleLeader),
}

/// A way to run a scenario that is generic over the protocol.
pub trait Runner {
    type Output;
    fn run_protocol<P: Protocol<Replica: Debug> + 'static>(&self, protocol: &P, setup: &Setup) -> Self::Output;
}

/// A runner that returns the event log and the replicas' final values as text.
pub struct LogRunner;

/// A runner that executes all or part of a scenario.
#[derive(Clone, Copy, Debug)]
pub enum RunMode {
    Whole,
    /// Stops after this time.
    Until(Tick),
    /// Runs to the end, with a pause at this time.
    PausedAt(Tick),
}

/// A run with the protocol's types erased.
pub struct ErasedRun {
    pub recording: Box<dyn Recording>,
    /// Each replica's `Debug` output.
    pub replicas: Vec<String>,
}

/// A runner that returns the [`FinalState`].
pub struct FinalStateRunner;

/// A run's trace, with each replica's final stored values and whether it is up.
pub struct FinalState {
    pub recording: Box<dyn Recording>,
    pub replicas: Vec<(Vec<StoredValue>, bool)>,
}

/// Parameters such as `n=3 r=2`. Reading one removes it, so that unknown ones can be reported.
struct Params<'a>(Vec<(&'a str, &'a str)>);

/// Parses a scenario.
pub fn parse(text: &str) -> (AnyProtocol, Setup) {
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.starts_with('#')).collect();
    let (first, rest) = lines.split_first().expect("a line for the protocol");
    let mut setup = Setup::default();
    let cluster = parse_cluster(first, &mut setup);
    let steps = match rest.split_first() {
        Some((network, steps)) if network.starts_with("network") => {
            parse_network(network, &mut setup);
            steps
        }
        _ => rest,
    };
    let (steps, bad) = parse_steps(&steps.join("\n"));
    let bad: Vec<String> = bad.iter().map(|bad| format!("{}: {}", bad.text, bad.error)).collect();
    assert!(bad.is_empty(), "{bad:?}");
    setup.steps = steps;
    (cluster, setup)
}

fn parse_cluster(line: &str, setup: &mut Setup) -> AnyProtocol {
    let (name, mut params) = Params::parse(line);
    let timeout = params.time("timeout", 50);
    let cluster = match name {
        "consensus" => {
            setup.n_replicas = params.number("n", 3);
            let retry_pause_max = params.time("pause", 10);
            AnyProtocol::CasPaxos(CasPaxos { timeout, retry_pause_max, n_tries_max: params.number("tries", 9) })
        }
        "leaderless" => {
            let mut config = Leaderless::new(params.number("n", 3), params.number("r", 2), params.number("w", 2));
            config.timeout = timeout;
            config.spares = params.number("spares", 0);
            config.repair = params.choice("repair", &[Repair::Off, Repair::Async, Repair::WriteBack]);
            config.conflicts = params.choice("conflicts", &CONFLICTS);
            config.has_hints = params.choice("hints", &[false, true]);
            config.hint_after = params.time("hint-after", 20);
            config.anti_entropy = Some(params.time("sync", 0)).filter(|period| *period > Tick::ZERO);
            setup.n_replicas = config.n_replicas();
            AnyProtocol::Leaderless(config)
        }
        "multi-leader" => AnyProtocol::MultiLeader(parse_multi_leader(&mut params, setup)),
        "raft" => {
            let config = parse_raft(&mut params, timeout);
            setup.n_replicas = config.n;
            AnyProtocol::Raft(config)
        }
        "single-leader" => {
            let config = parse_single_leader(&mut params, timeout);
            setup.n_replicas = config.n;
            AnyProtocol::SingleLeader(config)
        }
        _ => panic!("no protocol `{name}`"),
    };
    params.assert_all_used();
    cluster
}

/// Also sets the network's sites.
fn parse_multi_leader(params: &mut Params, setup: &mut Setup) -> MultiLeader {
    let mut config = MultiLeader::new(params.number("sites", 2));
    config.followers = params.number("followers", 0);
    config.topology = params.choice("topology", &[Topology::AllToAll, Topology::Ring, Topology::Star]);
    config.conflicts = params.choice("conflicts", &CONFLICTS);
    config.retry = params.time("retry", 50);
    setup.n_replicas = config.n_replicas();
    setup.network.sites = Some(Sites { n: config.sites, size: 1 + config.followers, between: Tick::ZERO });
    config
}

/// The election timeout ranges from `timeout=` to `spread=` longer. `without=election-restriction` disables that safety
/// rule.
fn parse_raft(params: &mut Params, timeout: Tick) -> Raft {
    let rules = params.take("without").map_or(SafetyRules::ALL, |name| {
        let name = name.replace('-', "");
        let has_name = |rule: &&SafetyRule| format!("{rule:?}").to_lowercase() == name;
        SafetyRules::without(*SafetyRule::ALL.iter().find(has_name).expect("a rule"))
    });
    Raft {
        heartbeat: params.time("heartbeat", 20),
        election_timeout: (timeout, timeout + params.time("spread", 50)),
        rules,
        has_pre_vote: params.choice("pre-vote", &[false, true]),
        ..Raft::new(params.number("n", 3))
    }
}

/// `acks=all` waits for every follower. `failover=on` uses `ping=`, `timeout=` and the election switches.
fn parse_single_leader(params: &mut Params, timeout: Tick) -> SingleLeader {
    let n = params.number("n", 3);
    let acks = params.take("acks").unwrap_or("0");
    let failover = Failover {
        ping: params.time("ping", 10),
        timeout,
        majority: params.choice("majority", &[true, false]),
        fencing: params.choice("fencing", &[true, false]),
        startup: params.time("startup", 0),
    };
    SingleLeader {
        acks: if acks == "all" { n - 1 } else { acks.parse().expect("acks") },
        lag: params.take("lag").map_or(Latency::Constant(Tick::ZERO), |text| text.parse().expect("a lag")),
        apply: params.choice("apply", &[Apply::InOrder, Apply::PerKey]),
        reads: params.choice("reads", &[Reads::Any, Reads::Leader, Reads::OwnFromLeader, Reads::WaitForVersion]),
        failover: params.choice("failover", &[false, true]).then_some(failover),
        service: params.time("service", 0),
        retry: params.time("retry", 20),
        ..SingleLeader::new(n)
    }
}

fn parse_network(line: &str, setup: &mut Setup) {
    let (_, mut params) = Params::parse(line);
    setup.seed = params.number("seed", setup.seed);
    setup.n_clients = params.number("clients", setup.n_clients);
    setup.client_timeout = params.time("patience", setup.client_timeout.0 / 1000);
    setup.settle = params.time("settle", 0);
    setup.n_events_max = params.number("events", setup.n_events_max);
    setup.routing = params.choice("routing", &[Routing::Own, Routing::Sticky, Routing::Rotate]);
    let network = &mut setup.network;
    network.latency = params.take("latency").map_or(network.latency, |text| text.parse().expect("a latency"));
    network.client_delay = params.take("client").map_or(network.client_delay, |text| parse_duration(text).expect(text));
    network.loss_ppm = params.number::<u32>("loss", 0) * 10_000;
    network.duplication_ppm = params.number::<u32>("dup", 0) * 10_000;
    network.is_fifo = params.choice("fifo", &[false, true]);
    if let Some(n) = params.take("sites").map(|text| text.parse::<u8>().expect("a number of sites")) {
        network.sites = Some(Sites { n, size: setup.n_replicas.div_ceil(n), between: Tick::ZERO });
    }
    let between = params.time("between", 0);
    network.sites = network.sites.map(|sites| Sites { between, ..sites });
    params.assert_all_used();
}

impl<'a> Params<'a> {
    fn parse(line: &'a str) -> (&'a str, Params<'a>) {
        let (name, rest) = line.split_once(' ').unwrap_or((line, ""));
        let pairs = rest.split_whitespace().map(|word| word.split_once('=').expect(word));
        (name, Params(pairs.collect()))
    }

    fn take(&mut self, name: &str) -> Option<&'a str> {
        let at = self.0.iter().position(|(known, _)| *known == name)?;
        Some(self.0.remove(at).1)
    }

    /// Takes a number, with an optional `%` suffix.
    fn number<T: FromStr<Err: Debug>>(&mut self, name: &str, default: T) -> T {
        self.take(name).map_or(default, |text| text.trim_end_matches('%').parse().expect(name))
    }

    /// Takes milliseconds, or a duration with a unit.
    fn time(&mut self, name: &str, default_ms: u64) -> Tick {
        let text = self.take(name).map_or(default_ms.to_string(), str::to_owned);
        let is_bare = text.ends_with(|c: char| c.is_ascii_digit());
        parse_duration(&if is_bare { format!("{text}ms") } else { text }).expect(name)
    }

    /// Takes one of `all` by its kebab-case name (`write-back` for `WriteBack`), or `on` or `off`. Defaults to the
    /// first.
    fn choice<T: Debug + Copy>(&mut self, name: &str, all: &[T]) -> T {
        let Some(text) = self.take(name) else { return all[0] };
        let wanted = match text {
            "on" => "true".to_owned(),
            "lww" => "lastwritewins".to_owned(),
            _ => text.replace('-', ""),
        };
        let is_wanted = |choice: &&T| {
            let known = format!("{choice:?}").to_lowercase();
            known == wanted || text == "off" && known == "false"
        };
        *all.iter().find(is_wanted).unwrap_or_else(|| panic!("{name} is one of {all:?}, not `{text}`"))
    }

    fn assert_all_used(self) {
        assert!(self.0.is_empty(), "unknown parameters: {:?}", self.0);
    }
}

impl AnyProtocol {
    pub fn run_with<A: Runner>(&self, setup: &Setup, runner: &A) -> A::Output {
        match self {
            AnyProtocol::CasPaxos(protocol) => runner.run_protocol(protocol, setup),
            AnyProtocol::Leaderless(protocol) => runner.run_protocol(protocol, setup),
            AnyProtocol::MultiLeader(protocol) => runner.run_protocol(protocol, setup),
            AnyProtocol::Raft(protocol) => runner.run_protocol(protocol, setup),
            AnyProtocol::SingleLeader(protocol) => runner.run_protocol(protocol, setup),
        }
    }
}

impl Runner for LogRunner {
    type Output = String;

    fn run_protocol<P: Protocol<Replica: Debug> + 'static>(&self, protocol: &P, setup: &Setup) -> String {
        let run = run(protocol, setup);
        format!("{}\n{}", run.trace.story(), format_stored_values(protocol, &run))
    }
}

impl Runner for RunMode {
    type Output = ErasedRun;

    fn run_protocol<P: Protocol<Replica: Debug> + 'static>(&self, protocol: &P, setup: &Setup) -> ErasedRun {
        let run = match *self {
            RunMode::Whole => run(protocol, setup),
            RunMode::Until(until) => run_until(protocol, setup, until),
            RunMode::PausedAt(at) => {
                let mut simulator = Simulator::new(protocol, setup);
                simulator.advance(at);
                simulator.advance(TIME_MAX);
                simulator.finish()
            }
        };
        let replicas = run.replicas.iter().map(|replica| format!("{replica:?}")).collect();
        ErasedRun { recording: Box::new(run.trace), replicas }
    }
}

impl Runner for FinalStateRunner {
    type Output = FinalState;

    fn run_protocol<P: Protocol<Replica: Debug> + 'static>(&self, protocol: &P, setup: &Setup) -> FinalState {
        let run = run(protocol, setup);
        let replicas = run.replicas.iter().map(|(replica, is_up)| (protocol.holdings(replica), *is_up)).collect();
        FinalState { recording: Box::new(run.trace), replicas }
    }
}

/// Formats each replica's stored values, one replica per line.
pub fn format_stored_values<P: Protocol>(protocol: &P, run: &Run<P>) -> String {
    let mut text = String::new();
    for (id, (replica, is_up)) in run.replicas.iter().enumerate() {
        let _ = write!(text, "r{id} {}", if *is_up { "holds" } else { "is down and holds" });
        let stored = protocol.holdings(replica);
        for (i, value) in stored.iter().enumerate() {
            let comma = if i == 0 { "" } else { "," };
            let _ = write!(text, "{comma} {}={} ({})", value.key, value.value, value.about);
        }
        let _ = writeln!(text, "{}", if stored.is_empty() { " nothing" } else { "" });
    }
    text
}

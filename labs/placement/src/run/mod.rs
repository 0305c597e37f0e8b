//! Runs a configuration: the keys and their requests, each strategy's shards, and the resulting load per node.
//!
//! Assigning keys to shards is a job that can run in a Web Worker ([`faultline_jobs::placement_job`]). Shards are
//! mapped to nodes afterwards, without touching the keys, so changing the number of nodes takes effect immediately.

pub mod challenge;
pub mod example_challenge;

use std::rc::Rc;

use faultline_jobs::placement_job::{PlacementJob, PlacementTask, SampledKey};
pub use faultline_jobs::placement_job::{PlacementResult, QueryKind};
use faultline_model::job;
use faultline_model::partitioning::placement::fan_out::FanOut;
use faultline_model::partitioning::placement::load::{NodeLoad, ShardLoads};
use faultline_model::partitioning::placement::sizing;
use faultline_model::partitioning::placement::strategy::{Nodes, Strategy};
use faultline_model::units::prng::{Fnv1a, base32_id};

use super::picture::view_model::CELLS;
use super::settings::{PlacementConfig, SizingInputs};
use super::tabs::key_import;

/// A measure of a node's load.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Measure {
    /// Bytes stored.
    Data,
    /// Reads received.
    Reads,
    /// Writes received.
    Writes,
}

/// The result of one strategy.
#[derive(Debug, Clone, PartialEq)]
pub struct StrategyOutcome {
    pub strategy: Strategy,
    /// The node of each displayed key.
    pub cells: Vec<u16>,
    pub nodes: Vec<NodeLoad>,
}

/// The results of all strategies on the configured nodes.
pub struct PlacementRun {
    pub placed: Rc<PlacementResult>,
    pub nodes: Nodes,
    /// Each node's fair share by weight, in thousandths of an equal share.
    pub fair: Vec<u32>,
    /// The first and last displayed keys.
    pub ends: (String, String),
    /// The largest load under any strategy and measure, in thousandths of an equal share.
    pub max_share: u32,
    pub outcomes: Vec<StrategyOutcome>,
    /// The outcomes without salting, if salting is enabled.
    pub unsalted: Option<Vec<StrategyOutcome>>,
}

impl Measure {
    /// All measures.
    pub const ALL: [Measure; 3] = [Measure::Data, Measure::Reads, Measure::Writes];

    /// Returns this measure of a node's load.
    pub fn value(self, load: &NodeLoad) -> u64 {
        match self {
            Measure::Data => load.own.bytes,
            Measure::Reads => load.reads_received,
            Measure::Writes => load.writes_received,
        }
    }
}

impl PlacementRun {
    /// Computes the whole run synchronously.
    pub fn new(config: &PlacementConfig) -> PlacementRun {
        PlacementRun::from_placed(config, Rc::new(job::run(placement_job(config))))
    }

    /// Maps already placed shards to the configuration's nodes.
    pub fn from_placed(config: &PlacementConfig, placed: Rc<PlacementResult>) -> PlacementRun {
        let nodes = config.nodes();
        let fair = fair_shares(&nodes);
        let ends = (displayed_name(placed.displayed.first()), displayed_name(placed.displayed.last()));
        let outcomes = StrategyOutcome::all(&placed, &placed.loads, &nodes);
        let unsalted = (!placed.unsalted.is_empty()).then(|| StrategyOutcome::all(&placed, &placed.unsalted, &nodes));

        let mut run = PlacementRun { placed, nodes, fair, ends, max_share: 0, outcomes, unsalted };
        for outcome in &run.outcomes {
            for measure in Measure::ALL {
                run.max_share = run.shares(outcome, measure).into_iter().fold(run.max_share, u32::max);
            }
        }
        run
    }

    /// Returns the reads or the writes of the hottest key, and 0 for the measure of data.
    pub fn hottest_key_requests(&self, measure: Measure) -> u64 {
        match measure {
            Measure::Data => 0,
            Measure::Reads => self.placed.hottest.reads.into(),
            Measure::Writes => self.placed.hottest.writes.into(),
        }
    }

    /// Returns a strategy's outcome.
    pub fn outcome(&self, strategy: Strategy) -> &StrategyOutcome {
        let at = Strategy::ALL.iter().position(|it| *it == strategy).unwrap_or_default();
        &self.outcomes[at]
    }

    /// Returns the clients' total demand for a measure, without amplification by broadcasts or salting.
    pub fn total(&self, measure: Measure) -> u64 {
        let placed = &self.placed;
        let total = placed.unsalted.first().unwrap_or(&placed.loads[0]).total();
        match measure {
            Measure::Data => total.bytes,
            Measure::Reads => total.reads,
            Measure::Writes => total.writes,
        }
    }

    /// Returns each node's load, in thousandths of an equal share.
    pub fn shares(&self, outcome: &StrategyOutcome, measure: Measure) -> Vec<u32> {
        let n = self.nodes.n() as u128;
        let total = u128::from(self.total(measure).max(1));
        let share = |node: &NodeLoad| (u128::from(measure.value(node)) * n * 1_000 / total) as u32;
        outcome.nodes.iter().map(share).collect()
    }

    /// Converts a node's load to thousandths of its own fair share.
    pub fn times_fair(&self, share: u32, node: usize) -> u32 {
        (u64::from(share) * 1_000 / u64::from(self.fair[node].max(1))) as u32
    }

    /// Returns the servers' total load in thousandths of the demand. It exceeds 1,000 if requests fan out.
    pub fn amplification(&self, outcome: &StrategyOutcome, measure: Measure) -> u32 {
        let done: u128 = outcome.nodes.iter().map(|node| u128::from(measure.value(node))).sum();
        (done * 1_000 / u128::from(self.total(measure).max(1))) as u32
    }

    /// Returns a node's share of the total load relative to its fair share, in thousandths.
    pub fn skew(&self, outcome: &StrategyOutcome, measure: Measure, node: usize) -> u32 {
        let times = u64::from(self.times_fair(self.shares(outcome, measure)[node], node));
        (times * 1_000 / u64::from(self.amplification(outcome, measure).max(1))) as u32
    }

    /// Returns the fan-out of a kind of request.
    pub fn fan_out(&self, outcome: &StrategyOutcome, kind: QueryKind) -> &FanOut {
        let (_, fan_outs) = &self.placed.fan_outs[kind as usize];
        &fan_outs[outcome.strategy as usize]
    }

    /// Returns the number of nodes that a kind of request queries.
    pub fn n_nodes_queried(&self, outcome: &StrategyOutcome, kind: QueryKind) -> usize {
        self.fan_out(outcome, kind).n_nodes(&self.nodes)
    }

    /// Returns the number of shards on a node.
    pub fn n_shards_of(&self, node: usize) -> u32 {
        let shards = self.nodes.shards_of(node, self.placed.partitioner.n_shards());
        shards.end - shards.start
    }

    /// Returns a short hash of all loads and displayed keys.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for outcome in &self.outcomes {
            outcome.cells.iter().for_each(|node| hash.word(u64::from(*node)));
            for node in &outcome.nodes {
                let load = node.own;
                [load.keys, load.bytes, load.reads, load.writes].into_iter().for_each(|number| hash.word(number));
            }
        }
        base32_id(hash.finalize())
    }
}

/// Returns each node's fair share by weight, in thousandths of an equal share.
fn fair_shares(nodes: &Nodes) -> Vec<u32> {
    let n = nodes.n() as u64;
    nodes.weights().iter().map(|weight| (u64::from(*weight) * n * 1_000 / nodes.weight()) as u32).collect()
}

fn displayed_name(sampled: Option<&SampledKey>) -> String {
    sampled.map(|sampled| key_import::display_key(&sampled.key)).unwrap_or_default()
}

impl StrategyOutcome {
    fn all(placed: &PlacementResult, loads: &[ShardLoads], nodes: &Nodes) -> Vec<StrategyOutcome> {
        loads.iter().map(|loads| StrategyOutcome::new(placed, loads, nodes)).collect()
    }

    fn new(placed: &PlacementResult, loads: &ShardLoads, nodes: &Nodes) -> StrategyOutcome {
        let partitioner = &placed.partitioner;
        let strategy = loads.strategy;
        let mut owner = vec![0; partitioner.n_shards() as usize];
        for node in 0..nodes.n() {
            nodes.shards_of(node, partitioner.n_shards()).for_each(|shard| owner[shard as usize] = node as u16);
        }
        let cell = |sampled: &SampledKey| owner[partitioner.shard_of(strategy, sampled.at, &sampled.key) as usize];
        StrategyOutcome { strategy, cells: placed.displayed.iter().map(cell).collect(), nodes: loads.per_node(nodes) }
    }
}

/// Returns the placement task: everything that the shards depend on, except imported keys.
pub fn task(config: &PlacementConfig) -> PlacementTask {
    let dataset = config.dataset();
    let access = config.access();
    let salting = config.salting();
    PlacementTask { dataset, access, n_shards: config.n_shards, salting, n_displayed: CELLS }
}

/// Creates the job that places all keys.
pub fn placement_job(config: &PlacementConfig) -> PlacementJob {
    PlacementJob::new(
        task(config),
        key_import::lookup(config).map(|user_keys| (user_keys.keys.clone(), user_keys.imported.clone())),
    )
}

/// A row of the sizing table: a sharding policy and its results.
pub struct SizingRow {
    /// Whether the number of shards is fixed; otherwise shards split as they grow.
    pub is_fixed: bool,
    /// Whether the row is for the grown data.
    pub is_grown: bool,
    pub sizes: sizing::ShardSizes,
}

/// Returns the sizing rows: the configured number of shards, ten times as many, and dynamic splitting, each now and
/// after growth.
pub fn sizing_rows(config: &PlacementConfig) -> Vec<SizingRow> {
    let SizingInputs { gb, mb_s, overhead_mb } = config.sizes;
    let now = sizing::Sizing {
        bytes: u64::from(gb) * 1_000_000_000,
        n_nodes: config.n_nodes.into(),
        bandwidth: u64::from(mb_s) * 1_000_000,
        shard_memory: u64::from(overhead_mb) * 1_000_000,
    };
    let fixed = |is_grown, n_shards| {
        let data = if is_grown { now.grown() } else { now };
        SizingRow { is_fixed: true, is_grown, sizes: data.fixed(n_shards) }
    };
    let split = |is_grown| {
        let data = if is_grown { now.grown() } else { now };
        SizingRow { is_fixed: false, is_grown, sizes: data.dynamic(sizing::SPLIT_BYTES) }
    };
    let n = config.n_shards;
    vec![fixed(false, n), fixed(true, n), fixed(false, 10 * n), fixed(true, 10 * n), split(false), split(true)]
}

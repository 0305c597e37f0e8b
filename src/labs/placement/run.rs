//! The run of a configuration: the keys, their requests, the shards that each strategy puts them on, and what that
//! comes to for the nodes.
//!
//! Putting keys on shards is a job that a worker can do ([`faultline_jobs::placing`]). Which nodes have the shards is
//! reckoned last, from the shards alone, so that the number of nodes moves at once.

use std::rc::Rc;

pub use faultline_jobs::placement_job::{Asked, N_NEXT, Placed};
use faultline_jobs::placement_job::{Picked, PlacingTask, Work};
use faultline_model::job;
use faultline_model::placement::fan_out::Touched;
use faultline_model::placement::load::{NodeLoad, ShardLoads};
use faultline_model::placement::sizing;
use faultline_model::placement::strategy::{Nodes, Strategy};
use faultline_model::prng::{Fnv1a, short_name};

use super::key_import;
use super::settings::{PlacementConfig, Sizes};
use super::view_model::CELLS;

/// What a node carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Measure {
    /// Bytes of its records.
    Data,
    /// Reads that it is asked for.
    Reads,
    /// Writes that it is asked for.
    Writes,
}

/// What a strategy comes to.
#[derive(Debug, Clone, PartialEq)]
pub struct StrategyOutcome {
    pub strategy: Strategy,
    /// The node of each key that is drawn.
    pub cells: Vec<u16>,
    pub nodes: Vec<NodeLoad>,
}

/// What the strategies come to on the nodes.
pub struct PlacementRun {
    pub placed: Rc<Placed>,
    pub nodes: Nodes,
    /// What each node has to carry by its weight, in thousandths of an equal share.
    pub fair: Vec<u32>,
    /// The first and the last key that are drawn.
    pub ends: (String, String),
    /// The longest bar, in thousandths of an equal share.
    pub most: u32,
    pub outcomes: Vec<StrategyOutcome>,
    /// The same without salt, where anything is salted.
    pub unsalted: Option<Vec<StrategyOutcome>>,
}

impl Measure {
    /// All of them.
    pub const ALL: [Measure; 3] = [Measure::Data, Measure::Reads, Measure::Writes];

    /// Of a node.
    pub fn of(self, load: &NodeLoad) -> u64 {
        match self {
            Measure::Data => load.own.bytes,
            Measure::Reads => load.reads_asked,
            Measure::Writes => load.writes_asked,
        }
    }
}

impl PlacementRun {
    /// The whole run at once.
    pub fn of(config: &PlacementConfig) -> PlacementRun {
        PlacementRun::on(config, Rc::new(job::run(placing(config))))
    }

    /// What comes of shards on the nodes of a configuration.
    pub fn on(config: &PlacementConfig, placed: Rc<Placed>) -> PlacementRun {
        let nodes = config.nodes();
        let equal = |weight: &u16| u64::from(*weight) * nodes.n() as u64 * 1_000 / nodes.weight();
        let fair = nodes.weights().iter().map(|weight| equal(weight) as u32).collect();
        let end = |picked: Option<&Picked>| picked.map(|picked| key_import::shown(&picked.key)).unwrap_or_default();
        let ends = (end(placed.drawn.first()), end(placed.drawn.last()));
        let all =
            |loads: &[ShardLoads]| loads.iter().map(|loads| StrategyOutcome::of(&placed, loads, &nodes)).collect();
        let (outcomes, unsalted) = (all(&placed.loads), (!placed.unsalted.is_empty()).then(|| all(&placed.unsalted)));
        let mut run = PlacementRun { placed: placed.clone(), nodes, fair, ends, most: 0, outcomes, unsalted };
        for outcome in &run.outcomes {
            for measure in Measure::ALL {
                run.most = run.shares(outcome, measure).into_iter().fold(run.most, u32::max);
            }
        }
        run
    }

    /// The outcome of a strategy.
    pub fn outcome(&self, strategy: Strategy) -> &StrategyOutcome {
        let at = Strategy::ALL.iter().position(|it| *it == strategy).unwrap_or_default();
        &self.outcomes[at]
    }

    /// How much there is of a measure, if nobody is asked in vain and no read has to ask several sub-keys.
    pub fn total(&self, measure: Measure) -> u64 {
        let placed = &self.placed;
        let total = placed.unsalted.first().unwrap_or(&placed.loads[0]).total();
        match measure {
            Measure::Data => total.bytes,
            Measure::Reads => total.reads,
            Measure::Writes => total.writes,
        }
    }

    /// What each node carries, in thousandths of an equal share.
    pub fn shares(&self, outcome: &StrategyOutcome, measure: Measure) -> Vec<u32> {
        let (n, total) = (self.nodes.n() as u128, u128::from(self.total(measure).max(1)));
        let share = |node: &NodeLoad| (u128::from(measure.of(node)) * n * 1_000 / total) as u32;
        outcome.nodes.iter().map(share).collect()
    }

    /// The share of a node as a multiple of its own fair share, in thousandths.
    pub fn times_fair(&self, share: u32, node: usize) -> u32 {
        (u64::from(share) * 1_000 / u64::from(self.fair[node].max(1))) as u32
    }

    /// What all servers have to do, in thousandths of what people ask for: more where one request asks several times.
    pub fn work(&self, outcome: &StrategyOutcome, measure: Measure) -> u32 {
        let done: u128 = outcome.nodes.iter().map(|node| u128::from(measure.of(node))).sum();
        (done * 1_000 / u128::from(self.total(measure).max(1))) as u32
    }

    /// The part of a server in all that is done, over its fair share, in thousandths.
    pub fn skew(&self, outcome: &StrategyOutcome, measure: Measure, node: usize) -> u32 {
        let times = u64::from(self.times_fair(self.shares(outcome, measure)[node], node));
        (times * 1_000 / u64::from(self.work(outcome, measure).max(1))) as u32
    }

    /// What a request touches.
    pub fn touched(&self, outcome: &StrategyOutcome, asked: Asked) -> &Touched {
        let (_, touched) = &self.placed.touched[asked as usize];
        &touched[outcome.strategy as usize]
    }

    /// How many nodes a request asks.
    pub fn n_asked(&self, outcome: &StrategyOutcome, asked: Asked) -> usize {
        self.touched(outcome, asked).n_nodes(&self.nodes)
    }

    /// How many shards a node has.
    pub fn n_shards_of(&self, node: usize) -> u32 {
        let shards = self.nodes.shards_of(node, self.placed.placer.n_shards());
        shards.end - shards.start
    }

    /// A short name of all loads and of what is drawn.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for outcome in &self.outcomes {
            outcome.cells.iter().for_each(|node| hash.word(u64::from(*node)));
            for node in &outcome.nodes {
                let own = node.own;
                [own.keys, own.bytes, own.reads, own.writes].into_iter().for_each(|number| hash.word(number));
            }
        }
        short_name(hash.mixed())
    }
}

impl StrategyOutcome {
    fn of(placed: &Placed, loads: &ShardLoads, nodes: &Nodes) -> StrategyOutcome {
        let (placer, strategy) = (&placed.placer, loads.strategy);
        let mut owner = vec![0; placer.n_shards() as usize];
        for node in 0..nodes.n() {
            nodes.shards_of(node, placer.n_shards()).for_each(|shard| owner[shard as usize] = node as u16);
        }
        let cell = |picked: &Picked| owner[placer.shard_of(strategy, picked.at, &picked.key) as usize];
        StrategyOutcome { strategy, cells: placed.drawn.iter().map(cell).collect(), nodes: loads.on(nodes) }
    }
}

/// All that the shards depend on, but for own keys.
pub fn task(config: &PlacementConfig) -> PlacingTask {
    let (dataset, access, salting) = (config.dataset(), config.access(), config.salting());
    PlacingTask { dataset, access, n_shards: config.n_shards, salting, n_drawn: CELLS }
}

/// The work of placing all keys.
pub fn placing(config: &PlacementConfig) -> Work {
    Work::new(task(config), key_import::of(config).map(|own| (own.keys.clone(), own.read.clone())))
}

/// A way to choose the number of shards, and what it comes to.
pub struct Sizing {
    /// Whether the number stays, or shards are split when they grow.
    pub is_fixed: bool,
    /// Whether the data have grown by then.
    pub is_grown: bool,
    pub sized: sizing::Sized,
}

/// Ways to choose the number of shards: as set, ten times as many, and by splitting; now and when the data have grown.
pub fn sizings(config: &PlacementConfig) -> Vec<Sizing> {
    let Sizes { gb, mb_s, overhead_mb } = config.sizes;
    let now = sizing::Sizing {
        bytes: u64::from(gb) * 1_000_000_000,
        n_nodes: config.n_nodes.into(),
        bandwidth: u64::from(mb_s) * 1_000_000,
        shard_memory: u64::from(overhead_mb) * 1_000_000,
    };
    let fixed = |is_grown, n_shards| {
        let data = if is_grown { now.grown() } else { now };
        Sizing { is_fixed: true, is_grown, sized: data.fixed(n_shards) }
    };
    let split = |is_grown| {
        let data = if is_grown { now.grown() } else { now };
        Sizing { is_fixed: false, is_grown, sized: data.dynamic(sizing::SPLIT_BYTES) }
    };
    let n = config.n_shards;
    vec![fixed(false, n), fixed(true, n), fixed(false, 10 * n), fixed(true, 10 * n), split(false), split(true)]
}

//! The key placement job: generates keys and traffic, and assigns them to shards under each strategy.
//!
//! A million keys and their traffic take tens of megabytes, so they stay in the thread that generated them, and are
//! cached while other settings change. The result has only per-shard totals and the few keys that the page draws.
//! Imported keys are placed on the main thread, which already has them.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::job::Job;
use faultline_model::partitioning::placement::access::{Access, Traffic, TrafficJob, partition_key, traffic};
use faultline_model::partitioning::placement::dataset::{DataKind, Dataset, GenerationJob, generate, poster};
use faultline_model::partitioning::placement::fan_out::{FanOut, FanOutJob, Request, measure};
use faultline_model::partitioning::placement::key_import::ImportedKeys;
use faultline_model::partitioning::placement::keys::Keys;
use faultline_model::partitioning::placement::load::{Bytes, Data, LoadJob, ShardLoads, loads};
use faultline_model::partitioning::placement::salt::{HotName, SaltJob, Salting, salt};
use faultline_model::partitioning::placement::strategy::{Partitioner, partitioner};
use faultline_model::partitioning::placement::timestamps::DAY_S;
use serde::{Deserialize, Serialize};

use crate::{Task, TaskKind};

/// The size of the sample from which the displayed keys are chosen.
const SAMPLE_SIZE: usize = 2_000;

/// The inputs of a placement job.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct PlacementTask {
    /// The dataset. Its seed also seeds the traffic and the shards.
    pub dataset: Dataset,
    pub access: Access,
    pub n_shards: u32,
    pub salting: Option<Salting>,
    /// The maximum number of keys displayed.
    pub n_displayed: usize,
}

impl Task for PlacementTask {
    const KIND: TaskKind = TaskKind::Placement;
    type Output = PlacementResult;

    fn into_job(self) -> Option<impl Job<Output = PlacementResult> + 'static> {
        Some(PlacementJob::new(self, None))
    }
}

/// A kind of query whose fan-out is measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum QueryKind {
    /// A point lookup.
    Point,
    /// A range scan of the next [`N_NEXT`] keys.
    Next,
    /// A query for related keys, such as a user's posts in one week or an hour of sensor readings.
    Group,
}

/// The number of keys that [`QueryKind::Next`] scans.
pub const N_NEXT: u16 = 100;

impl QueryKind {
    /// All kinds, in the order in which they are measured.
    pub const ALL: [QueryKind; 3] = [QueryKind::Point, QueryKind::Next, QueryKind::Group];
}

/// The result of a placement job. It does not depend on the number of nodes.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct PlacementResult {
    /// `None` for imported keys.
    pub kind: Option<DataKind>,
    pub n_keys: usize,
    pub partitioner: Rc<Partitioner>,
    /// The loads per strategy, after any salting.
    pub loads: Vec<ShardLoads>,
    /// The loads before salting. Empty if nothing is salted.
    pub unsalted: Vec<ShardLoads>,
    /// The salted names, hottest first.
    pub hot: Vec<HotName>,
    /// The shards that each [`QueryKind`] touches, per strategy.
    pub fan_outs: Vec<(QueryKind, Vec<FanOut>)>,
    /// The displayed keys, in key order.
    pub displayed: Vec<SampledKey>,
    /// The key with the most requests.
    pub hottest: SampledKey,
}

/// A displayed key with its daily reads and writes.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SampledKey {
    /// The key's index in the dataset.
    pub at: u32,
    pub key: Vec<u8>,
    pub reads: u32,
    pub writes: u32,
}

/// The placement job's state machine.
pub struct PlacementJob {
    task: PlacementTask,
    /// `None` for imported keys.
    kind: Option<DataKind>,
    /// The extra columns of imported keys.
    imported: Option<Rc<ImportedKeys>>,
    /// `None` once the job has finished.
    phase: Option<PlacementPhase>,
}

enum PlacementPhase {
    Generate(GenerationJob),
    Traffic(Rc<Keys>, TrafficJob),
    Place(LoadJob, Data, Rc<Partitioner>),
    Salt(SaltJob, Rc<Keys>, PlacementResult),
    FanOut(FanOutJob, Rc<Keys>, PlacementResult),
}

impl Job for PlacementJob {
    type Output = PlacementResult;

    /// Advances the current phase, and starts the next one if it has finished.
    fn advance(&mut self, units: u32) -> Option<PlacementResult> {
        match self.phase.as_mut()? {
            PlacementPhase::Generate(generation) => {
                let keys = Rc::new(generation.advance(units)?);
                LAST_KEYS.set(Some((self.task.dataset, keys.clone())));
                self.phase = Some(self.start_traffic(keys));
            }
            PlacementPhase::Traffic(keys, traffic_job) => {
                let keys = keys.clone();
                let traffic = traffic_job.advance(units)?;
                self.phase = Some(self.start_placement(keys, traffic));
            }
            PlacementPhase::Place(load_job, data, partitioner) => {
                let loads = load_job.advance(units)?;
                let result = PlacementResult::new(data, partitioner.clone(), loads, self.task.n_displayed);
                let data = data.clone();
                self.phase = Some(self.start_salting(data, result));
            }
            PlacementPhase::Salt(salting, ..) => {
                let salted = salting.advance(units)?;
                let Some(PlacementPhase::Salt(_, keys, mut result)) = self.phase.take() else {
                    unreachable!("matched above")
                };
                result.unsalted = std::mem::replace(&mut result.loads, salted.loads);
                result.hot = salted.hot;
                self.phase = Some(start_fan_out(keys, result));
            }
            PlacementPhase::FanOut(fan_out_job, ..) => {
                let touched = fan_out_job.advance(units)?;
                let Some(PlacementPhase::FanOut(_, keys, mut result)) = self.phase.take() else {
                    unreachable!("matched above")
                };
                // This phase runs once for each kind of query, in order.
                let query_kind = QueryKind::ALL[result.fan_outs.len()];
                result.fan_outs.push((query_kind, touched));
                if result.fan_outs.len() == QueryKind::ALL.len() {
                    return Some(result);
                }
                self.phase = Some(start_fan_out(keys, result));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        match &self.phase {
            Some(PlacementPhase::Generate(generation)) => generation.done_permille() / 5,
            Some(PlacementPhase::Traffic(_, traffic_job)) => 200 + traffic_job.done_permille() / 5,
            Some(PlacementPhase::Place(load_job, ..)) => 400 + load_job.done_permille() / 3,
            Some(PlacementPhase::Salt(salting, ..)) => 733 + salting.done_permille() / 10,
            Some(PlacementPhase::FanOut(fan_out_job, _, result)) => {
                833 + 50 * result.fan_outs.len() as u16 + fan_out_job.done_permille() / 20
            }
            None => 1_000,
        }
    }
}

impl PlacementJob {
    /// Creates the job for the task's dataset, or for imported keys and their extra columns.
    pub fn new(task: PlacementTask, imported_keys: Option<(Rc<Keys>, Rc<ImportedKeys>)>) -> PlacementJob {
        let (keys, columns) = imported_keys.unzip();
        let mut job =
            PlacementJob { task, kind: columns.is_none().then_some(task.dataset.kind), imported: columns, phase: None };
        job.phase = Some(match keys.or_else(|| cached_keys(task.dataset)) {
            Some(keys) => job.start_traffic(keys),
            None => PlacementPhase::Generate(generate(task.dataset)),
        });
        job
    }

    /// Starts the traffic phase. Imported keys may supply their own reads, writes or both.
    fn start_traffic(&self, keys: Rc<Keys>) -> PlacementPhase {
        if let Some(ImportedKeys { reads: Some(reads), writes: Some(writes), .. }) = self.imported.as_deref() {
            let traffic = Traffic { reads: reads.clone(), writes: writes.clone() };
            return self.start_placement(keys, traffic);
        }
        let traffic_job = traffic(self.task.access, self.kind, keys.clone(), self.task.dataset.seed);
        PlacementPhase::Traffic(keys, traffic_job)
    }

    /// Starts the placement phase.
    fn start_placement(&self, keys: Rc<Keys>, mut traffic: Traffic) -> PlacementPhase {
        let columns = self.imported.as_deref();
        if let Some(reads) = columns.and_then(|columns| columns.reads.clone()) {
            traffic.reads = reads;
        }
        if let Some(writes) = columns.and_then(|columns| columns.writes.clone()) {
            traffic.writes = writes;
        }
        let bytes = match columns.and_then(|columns| columns.bytes.clone()) {
            Some(bytes) => Bytes::Of(Rc::new(bytes)),
            None => Bytes::Each(self.kind.map_or(1, DataKind::record_bytes)),
        };
        let partitioner = Rc::new(partitioner(&keys, self.kind, self.task.n_shards, self.task.dataset.seed));
        let data = Data { kind: self.kind, keys, traffic: Rc::new(traffic), bytes };
        PlacementPhase::Place(loads(&data, partitioner.clone()), data, partitioner)
    }

    /// Starts the salting phase, or skips to measuring fan-out.
    fn start_salting(&self, data: Data, result: PlacementResult) -> PlacementPhase {
        match self.task.salting {
            Some(salting) => {
                let salting = salt(&data, result.partitioner.clone(), salting, result.loads.clone());
                PlacementPhase::Salt(salting, data.keys, result)
            }
            None => start_fan_out(data.keys, result),
        }
    }
}

impl PlacementResult {
    fn new(data: &Data, partitioner: Rc<Partitioner>, loads: Vec<ShardLoads>, n_displayed: usize) -> PlacementResult {
        let pick = |at: u32| {
            let Traffic { reads, writes } = &*data.traffic;
            let key = data.keys.get(at as usize).to_vec();
            let reads = reads[at as usize];
            let writes = writes[at as usize];
            SampledKey { at, key, reads, writes }
        };
        PlacementResult {
            kind: data.kind,
            n_keys: data.keys.len(),
            partitioner,
            loads,
            unsalted: Vec::new(),
            hot: Vec::new(),
            fan_outs: Vec::new(),
            displayed: sample_keys(&data.keys, n_displayed).into_iter().map(pick).collect(),
            hottest: hottest(&data.traffic).map(pick).unwrap_or_default(),
        }
    }

    /// Returns the key at which queries start. It is a little before the median, where a shard boundary is likely.
    pub fn middle(&self) -> &[u8] {
        self.displayed.get(self.displayed.len() * 43 / 100).map_or(&[], |sample| &sample.key)
    }
}

/// Returns the index of the key with the most requests. The first one wins a tie.
fn hottest(traffic: &Traffic) -> Option<u32> {
    let requests =
        traffic.reads.iter().zip(&traffic.writes).map(|(reads, writes)| u64::from(*reads) + u64::from(*writes));
    let hotter = |best: (u32, u64), next: (u32, u64)| if next.1 > best.1 { next } else { best };
    (0..).zip(requests).reduce(hotter).map(|(at, _)| at)
}

/// Starts measuring the next query's fan-out.
fn start_fan_out(keys: Rc<Keys>, result: PlacementResult) -> PlacementPhase {
    let middle = result.middle();
    let request = match QueryKind::ALL[result.fan_outs.len()] {
        QueryKind::Point => Request::Point(middle.to_vec()),
        QueryKind::Next => Request::Next(middle.to_vec(), N_NEXT),
        QueryKind::Group => group_query(&result),
    };
    PlacementPhase::FanOut(measure(request, keys.clone(), result.partitioner.clone()), keys, result)
}

/// Builds the query for related keys, which depends on the dataset's kind.
fn group_query(result: &PlacementResult) -> Request {
    let middle = result.middle();
    match result.kind {
        // The busiest user's posts in the week from day 90.
        Some(DataKind::Posts) => Request::posts_in_week(busiest_poster(result), 90 * DAY_S),
        Some(DataKind::Sensors) => Request::Range(middle[..13].to_vec(), [&middle[..13], b":9"].concat()),
        Some(DataKind::Users) => Request::Range(middle[..10].to_vec(), [&middle[..10], b":"].concat()),
        Some(DataKind::Names) => Request::Range(middle[..2].to_vec(), [&middle[..2], b"~"].concat()),
        None if middle.contains(&b'/') => Request::all_of(partition_key(middle)),
        None => {
            Request::Range(middle[..middle.len().min(1)].to_vec(), [&middle[..middle.len().min(1)], b"\xff"].concat())
        }
    }
}

/// Estimates the user with the most posts, as the one with the longest run among the displayed keys.
fn busiest_poster(result: &PlacementResult) -> u32 {
    let mut best = 0;
    let mut best_run = 0;
    let mut run = 0;
    let mut last = u32::MAX;
    for user in result.displayed.iter().map(|sample| poster(&sample.key)) {
        run = if user == last { run + 1 } else { 1 };
        if run > best_run {
            best = user;
            best_run = run;
        }
        last = user;
    }
    best
}

thread_local! {
    /// The most recently generated keys.
    static LAST_KEYS: RefCell<Option<(Dataset, Rc<Keys>)>> = const { RefCell::new(None) };
}

/// Returns the cached keys, if they belong to this dataset.
fn cached_keys(dataset: Dataset) -> Option<Rc<Keys>> {
    LAST_KEYS.with_borrow(|cached| cached.as_ref().filter(|(it, _)| *it == dataset).map(|(_, keys)| keys.clone()))
}

/// Picks keys to display, evenly spaced in key order: samples by index, sorts the sample, and takes every nth key.
fn sample_keys(keys: &Keys, n_displayed: usize) -> Vec<u32> {
    let n = keys.len();
    let n_picked = keys.len().min(SAMPLE_SIZE);
    let mut sample: Vec<u32> = Vec::with_capacity(n_picked);
    for at in (0..n_picked).map(|nth| nth * n / n_picked) {
        let key = keys.get(at);
        let index = sample.partition_point(|other| keys.get(*other as usize) <= key);
        sample.insert(index, at as u32);
    }
    let n_displayed = n_picked.min(n_displayed);
    (0..n_displayed).map(|nth| sample[nth * n_picked / n_displayed]).collect()
}

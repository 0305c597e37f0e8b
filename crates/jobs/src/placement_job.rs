//! The key placement job: generates keys and traffic, and assigns them to shards under each strategy.
//!
//! A million keys and their traffic take tens of megabytes, so they stay in the thread that generated them, and are
//! cached while other settings change. The result has only per-shard totals and the few keys that the page draws.
//! Imported keys are placed on the main thread, which already has them.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::job::Job;
use faultline_model::placement::access::{Access, Sharing, Traffic, first_part, traffic};
use faultline_model::placement::dataset::{DataKind, Dataset, Generation, generate, poster};
use faultline_model::placement::fan_out::{Request, Touched, Touching, touch};
use faultline_model::placement::key_import::ImportedKeys;
use faultline_model::placement::keys::Keys;
use faultline_model::placement::load::{Bytes, Data, Placing, ShardLoads, loads};
use faultline_model::placement::salt::{HotName, SaltJob, Salting, salt};
use faultline_model::placement::strategy::{Placer, placer};
use faultline_model::placement::timestamps::DAY_S;
use serde::{Deserialize, Serialize};

use crate::{Kind, Task};

/// The size of the sample from which the displayed keys are chosen.
const PICKED: usize = 2_000;

/// The inputs of a placement job.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct PlacingTask {
    /// The dataset. Its seed also seeds the traffic and the shards.
    pub dataset: Dataset,
    pub access: Access,
    pub n_shards: u32,
    pub salting: Option<Salting>,
    /// The maximum number of keys displayed.
    pub n_drawn: usize,
}

impl Task for PlacingTask {
    const KIND: Kind = Kind::Placing;
    type Output = Placed;

    fn job(self) -> Option<impl Job<Output = Placed> + 'static> {
        Some(Work::new(self, None))
    }
}

/// A kind of query whose fan-out is measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Asked {
    /// A point lookup.
    Point,
    /// A range scan of the next [`N_NEXT`] keys.
    Next,
    /// A query for related keys, such as a user's posts in one week or an hour of sensor readings.
    Group,
}

/// The number of keys that [`QueryKind::Next`] scans.
pub const N_NEXT: u16 = 100;

impl Asked {
    /// All kinds, in the order in which they are measured.
    pub const ALL: [Asked; 3] = [Asked::Point, Asked::Next, Asked::Group];
}

/// The result of a placement job. It does not depend on the number of nodes.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct Placed {
    /// `None` for imported keys.
    pub kind: Option<DataKind>,
    pub n_keys: usize,
    pub placer: Rc<Placer>,
    /// The loads per strategy, after any salting.
    pub loads: Vec<ShardLoads>,
    /// The loads before salting. Empty if nothing is salted.
    pub unsalted: Vec<ShardLoads>,
    /// The salted names, hottest first.
    pub hot: Vec<HotName>,
    /// The shards that each [`QueryKind`] touches, per strategy.
    pub touched: Vec<(Asked, Vec<Touched>)>,
    /// The displayed keys, in key order.
    pub drawn: Vec<Picked>,
    /// The key with the most requests.
    pub hottest: Picked,
}

/// A displayed key with its daily reads and writes.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Picked {
    /// The key's index in the dataset.
    pub at: u32,
    pub key: Vec<u8>,
    pub reads: u32,
    pub writes: u32,
}

/// The placement job's state machine.
pub struct Work {
    task: PlacingTask,
    /// `None` for imported keys.
    kind: Option<DataKind>,
    /// The extra columns of imported keys.
    read: Option<Rc<ImportedKeys>>,
    /// `None` once the job has finished.
    step: Option<Step>,
}

enum Step {
    Make(Generation),
    Share(Rc<Keys>, Sharing),
    Place(Placing, Data, Rc<Placer>),
    Salt(SaltJob, Rc<Keys>, Placed),
    Touch(Touching, Rc<Keys>, Placed),
}

impl Job for Work {
    type Output = Placed;

    fn advance(&mut self, units: u32) -> Option<Placed> {
        match self.step.as_mut()? {
            Step::Make(generation) => {
                let keys = Rc::new(generation.advance(units)?);
                MADE.set(Some((self.task.dataset, keys.clone())));
                self.step = Some(self.share(keys));
            }
            Step::Share(keys, sharing) => {
                let (keys, traffic) = (keys.clone(), sharing.advance(units)?);
                self.step = Some(self.place(keys, traffic));
            }
            Step::Place(placing, data, placer) => {
                let loads = placing.advance(units)?;
                let placed = Placed::new(data, placer.clone(), loads, self.task.n_drawn);
                let data = data.clone();
                self.step = Some(self.salted(data, placed));
            }
            Step::Salt(salting, ..) => {
                let salted = salting.advance(units)?;
                let Some(Step::Salt(_, keys, mut placed)) = self.step.take() else { unreachable!("matched above") };
                placed.unsalted = std::mem::replace(&mut placed.loads, salted.loads);
                placed.hot = salted.hot;
                self.step = Some(look(keys, placed));
            }
            Step::Touch(touching, ..) => {
                let touched = touching.advance(units)?;
                let Some(Step::Touch(_, keys, mut placed)) = self.step.take() else { unreachable!("matched above") };
                placed.touched.push((Asked::ALL[placed.touched.len()], touched));
                if placed.touched.len() == Asked::ALL.len() {
                    return Some(placed);
                }
                self.step = Some(look(keys, placed));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        match &self.step {
            Some(Step::Make(generation)) => generation.done_permille() / 5,
            Some(Step::Share(_, sharing)) => 200 + sharing.done_permille() / 5,
            Some(Step::Place(placing, ..)) => 400 + placing.done_permille() / 3,
            Some(Step::Salt(salting, ..)) => 733 + salting.done_permille() / 10,
            Some(Step::Touch(touching, _, placed)) => {
                833 + 50 * placed.touched.len() as u16 + touching.done_permille() / 20
            }
            None => 1_000,
        }
    }
}

impl Work {
    /// Creates the job for the task's dataset, or for imported keys and their extra columns.
    pub fn new(task: PlacingTask, own: Option<(Rc<Keys>, Rc<ImportedKeys>)>) -> Work {
        let (keys, read) = own.unzip();
        let mut work = Work { task, kind: read.is_none().then_some(task.dataset.kind), read, step: None };
        work.step = Some(match keys.or_else(|| made(task.dataset)) {
            Some(keys) => work.share(keys),
            None => Step::Make(generate(task.dataset)),
        });
        work
    }

    /// Starts the traffic phase. Imported keys may supply their own reads, writes or both.
    fn share(&self, keys: Rc<Keys>) -> Step {
        if let Some(ImportedKeys { reads: Some(reads), writes: Some(writes), .. }) = self.read.as_deref() {
            let traffic = Traffic { reads: reads.clone(), writes: writes.clone() };
            return self.place(keys, traffic);
        }
        let sharing = traffic(self.task.access, self.kind, keys.clone(), self.task.dataset.seed);
        Step::Share(keys, sharing)
    }

    /// Starts the placement phase.
    fn place(&self, keys: Rc<Keys>, mut traffic: Traffic) -> Step {
        let read = self.read.as_deref();
        if let Some(reads) = read.and_then(|read| read.reads.clone()) {
            traffic.reads = reads;
        }
        if let Some(writes) = read.and_then(|read| read.writes.clone()) {
            traffic.writes = writes;
        }
        let bytes = match read.and_then(|read| read.bytes.clone()) {
            Some(bytes) => Bytes::Of(Rc::new(bytes)),
            None => Bytes::Each(self.kind.map_or(1, DataKind::record_bytes)),
        };
        let placer = Rc::new(placer(&keys, self.kind, self.task.n_shards, self.task.dataset.seed));
        let data = Data { kind: self.kind, keys, traffic: Rc::new(traffic), bytes };
        Step::Place(loads(&data, placer.clone()), data, placer)
    }

    /// Starts the salting phase, or skips to measuring fan-out.
    fn salted(&self, data: Data, placed: Placed) -> Step {
        match self.task.salting {
            Some(salting) => {
                let salting = salt(&data, placed.placer.clone(), salting, placed.loads.clone());
                Step::Salt(salting, data.keys, placed)
            }
            None => look(data.keys, placed),
        }
    }
}

impl Placed {
    fn new(data: &Data, placer: Rc<Placer>, loads: Vec<ShardLoads>, n_drawn: usize) -> Placed {
        let pick = |at: u32| {
            let Traffic { reads, writes } = &*data.traffic;
            let (key, reads, writes) = (data.keys.get(at as usize).to_vec(), reads[at as usize], writes[at as usize]);
            Picked { at, key, reads, writes }
        };
        Placed {
            kind: data.kind,
            n_keys: data.keys.len(),
            placer,
            loads,
            unsalted: Vec::new(),
            hot: Vec::new(),
            touched: Vec::new(),
            drawn: drawn(&data.keys, n_drawn).into_iter().map(pick).collect(),
            hottest: hottest(&data.traffic).map(pick).unwrap_or_default(),
        }
    }

    /// Returns the key at which queries start. It is a little before the median, where a shard boundary is likely.
    pub fn middle(&self) -> &[u8] {
        self.drawn.get(self.drawn.len() * 43 / 100).map_or(&[], |picked| &picked.key)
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
fn look(keys: Rc<Keys>, placed: Placed) -> Step {
    let middle = placed.middle();
    let request = match Asked::ALL[placed.touched.len()] {
        Asked::Point => Request::Point(middle.to_vec()),
        Asked::Next => Request::Next(middle.to_vec(), N_NEXT),
        Asked::Group => group(&placed),
    };
    Step::Touch(touch(request, keys.clone(), placed.placer.clone()), keys, placed)
}

/// Builds the query for related keys, which depends on the dataset's kind.
fn group(placed: &Placed) -> Request {
    let middle = placed.middle();
    match placed.kind {
        // The busiest user's posts in the week from day 90.
        Some(DataKind::Posts) => Request::posts_in_week(busiest_poster(placed), 90 * DAY_S),
        Some(DataKind::Sensors) => Request::Range(middle[..13].to_vec(), [&middle[..13], b":9"].concat()),
        Some(DataKind::Users) => Request::Range(middle[..10].to_vec(), [&middle[..10], b":"].concat()),
        Some(DataKind::Names) => Request::Range(middle[..2].to_vec(), [&middle[..2], b"~"].concat()),
        None if middle.contains(&b'/') => Request::all_of(first_part(middle)),
        None => {
            Request::Range(middle[..middle.len().min(1)].to_vec(), [&middle[..middle.len().min(1)], b"\xff"].concat())
        }
    }
}

/// Estimates the user with the most posts, as the one with the longest run among the displayed keys.
fn busiest_poster(placed: &Placed) -> u32 {
    let (mut best, mut best_run, mut run, mut last) = (0, 0, 0, u32::MAX);
    for user in placed.drawn.iter().map(|picked| poster(&picked.key)) {
        run = if user == last { run + 1 } else { 1 };
        if run > best_run {
            (best, best_run) = (user, run);
        }
        last = user;
    }
    best
}

thread_local! {
    /// The most recently generated keys.
    static MADE: RefCell<Option<(Dataset, Rc<Keys>)>> = const { RefCell::new(None) };
}

/// Returns the cached keys, if they belong to this dataset.
fn made(dataset: Dataset) -> Option<Rc<Keys>> {
    MADE.with_borrow(|made| made.as_ref().filter(|(it, _)| *it == dataset).map(|(_, keys)| keys.clone()))
}

/// Picks keys to display, evenly spaced in key order: samples by index, sorts the sample, and takes every nth key.
fn drawn(keys: &Keys, n_drawn: usize) -> Vec<u32> {
    let (n, n_picked) = (keys.len(), keys.len().min(PICKED));
    let mut picked: Vec<u32> = Vec::with_capacity(n_picked);
    for at in (0..n_picked).map(|nth| nth * n / n_picked) {
        let key = keys.get(at);
        let place = picked.partition_point(|other| keys.get(*other as usize) <= key);
        picked.insert(place, at as u32);
    }
    let n_drawn = n_picked.min(n_drawn);
    (0..n_drawn).map(|nth| picked[nth * n_picked / n_drawn]).collect()
}

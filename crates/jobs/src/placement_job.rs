//! Keys, their requests, and the shards that each strategy puts them on, as one job.
//!
//! A million keys and their requests take tens of megabytes, so they stay in the thread that made them. The result has
//! the sums of the shards, and the few keys that a page shows. The keys are kept while other settings change.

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

/// From how many keys those that are drawn are picked, by their order.
const PICKED: usize = 2_000;

/// Which keys are placed, and how.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct PlacingTask {
    /// Its seed is also that of the requests and the shards.
    pub dataset: Dataset,
    pub access: Access,
    pub n_shards: u32,
    pub salting: Option<Salting>,
    /// How many keys are drawn at most.
    pub n_drawn: usize,
}

impl Task for PlacingTask {
    const KIND: Kind = Kind::Placing;
    type Output = Placed;

    fn job(self) -> Option<impl Job<Output = Placed> + 'static> {
        Some(Work::new(self, None))
    }
}

/// A request whose way is looked at.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Asked {
    /// For one key.
    Point,
    /// For the next [`N_NEXT`] keys.
    Next,
    /// For what belongs together: a user's posts of a week, an hour's readings.
    Group,
}

/// How many keys [`Asked::Next`] asks for.
pub const N_NEXT: u16 = 100;

impl Asked {
    /// All of them, in the order in which they are looked at.
    pub const ALL: [Asked; 3] = [Asked::Point, Asked::Next, Asked::Group];
}

/// Keys on shards, as far as it does not depend on the nodes.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct Placed {
    /// None for own keys.
    pub kind: Option<DataKind>,
    pub n_keys: usize,
    pub placer: Rc<Placer>,
    /// With the hottest names salted, if any are; in the order of the strategies.
    pub loads: Vec<ShardLoads>,
    /// Without salt; empty where nothing is salted.
    pub unsalted: Vec<ShardLoads>,
    /// The names that are salted, the hottest first.
    pub hot: Vec<HotName>,
    /// What requests touch, by [`Asked`] and in the order of the strategies.
    pub touched: Vec<(Asked, Vec<Touched>)>,
    /// Those that are drawn, in key order.
    pub drawn: Vec<Picked>,
    /// The key that most requests are for.
    pub hottest: Picked,
}

/// A key that a page shows, with its requests of a day.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Picked {
    /// Its place among all keys.
    pub at: u32,
    pub key: Vec<u8>,
    pub reads: u32,
    pub writes: u32,
}

/// The placing of all keys.
pub struct Work {
    task: PlacingTask,
    /// None for own keys.
    kind: Option<DataKind>,
    /// What the rows of own keys say besides.
    read: Option<Rc<ImportedKeys>>,
    /// None once all is done.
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
    /// Begins with the keys of the task's data set, or with people's own: these, and what their rows say besides.
    pub fn new(task: PlacingTask, own: Option<(Rc<Keys>, Rc<ImportedKeys>)>) -> Work {
        let (keys, read) = own.unzip();
        let mut work = Work { task, kind: read.is_none().then_some(task.dataset.kind), read, step: None };
        work.step = Some(match keys.or_else(|| made(task.dataset)) {
            Some(keys) => work.share(keys),
            None => Step::Make(generate(task.dataset)),
        });
        work
    }

    /// What comes once the keys are there. Own keys may bring their reads, writes or both.
    fn share(&self, keys: Rc<Keys>) -> Step {
        if let Some(ImportedKeys { reads: Some(reads), writes: Some(writes), .. }) = self.read.as_deref() {
            let traffic = Traffic { reads: reads.clone(), writes: writes.clone() };
            return self.place(keys, traffic);
        }
        let sharing = traffic(self.task.access, self.kind, keys.clone(), self.task.dataset.seed);
        Step::Share(keys, sharing)
    }

    /// What comes once the requests are there.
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

    /// What comes once all keys are on shards.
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

    /// The key that requests begin at: before the middle, as there a boundary of shards is likely.
    pub fn middle(&self) -> &[u8] {
        self.drawn.get(self.drawn.len() * 43 / 100).map_or(&[], |picked| &picked.key)
    }
}

/// The key with most requests, the first of equals.
fn hottest(traffic: &Traffic) -> Option<u32> {
    let requests =
        traffic.reads.iter().zip(&traffic.writes).map(|(reads, writes)| u64::from(*reads) + u64::from(*writes));
    let hotter = |best: (u32, u64), next: (u32, u64)| if next.1 > best.1 { next } else { best };
    (0..).zip(requests).reduce(hotter).map(|(at, _)| at)
}

/// The look at the next request.
fn look(keys: Rc<Keys>, placed: Placed) -> Step {
    let middle = placed.middle();
    let request = match Asked::ALL[placed.touched.len()] {
        Asked::Point => Request::Point(middle.to_vec()),
        Asked::Next => Request::Next(middle.to_vec(), N_NEXT),
        Asked::Group => group(&placed),
    };
    Step::Touch(touch(request, keys.clone(), placed.placer.clone()), keys, placed)
}

/// What belongs together, by the kind of the keys.
fn group(placed: &Placed) -> Request {
    let middle = placed.middle();
    match placed.kind {
        // The busiest user of all, in the week from the 90th day on.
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

/// The user who posts most, as far as the drawn keys tell: the one with the longest run of them.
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
    /// The keys that were made last.
    static MADE: RefCell<Option<(Dataset, Rc<Keys>)>> = const { RefCell::new(None) };
}

/// The keys of a data set, if they are the ones that were made last.
fn made(dataset: Dataset) -> Option<Rc<Keys>> {
    MADE.with_borrow(|made| made.as_ref().filter(|(it, _)| *it == dataset).map(|(_, keys)| keys.clone()))
}

/// Keys to draw, evenly over their order: picked by number, put in order, and every so-many-th of them taken.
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

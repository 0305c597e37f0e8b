//! Monte Carlo simulation of a block diagram's outages over independent years.
//!
//! Every instance is an alternating renewal process: up for an exponential time with mean MTBF, then down for one with
//! mean MTTR, where MTBF = MTTR·A/U gives the specified availability. A common cause is a separate process that fails
//! its whole group (the β-factor model of [`CommonCause`]). Each year starts afresh in the steady state (down with
//! probability U; the exponential is memoryless), so the yearly downtimes are independent and unbiased.
//!
//! The confidence interval is Student's t over the years. If the system never went down, the result is an upper bound
//! on the outage rate, −ln 0.05 / years, instead of an empty interval (see [`Interval`]).
//!
//! Each process has its own RNG stream, named by the instance's id, so adding or changing another component does not
//! affect its outages. Times are whole microseconds, and the fingerprint is a hash of this integer trace.
//!
//! The units of a standby group depend on each other, so they are sampled together as one Markov chain.
//!
//! Not modelled: ageing (rates are constant), limited repair crews, and latent failures that only use reveals.

use std::fmt;

use super::availability::CommonCause;
use super::failure_processes::{Process, Processes};
use super::standby::poisson_terms;
use crate::reliability::block_diagram::structure::Op;
use crate::reliability::block_diagram::{Diagram, Instance, Structure};
use crate::statistics::confidence::{Interval, N_OUTAGES_ROUGH};
use crate::statistics::probability::Probability;
use crate::units::prng::{self, Fnv1a, SimRng};
use crate::units::tick::Tick;

/// Maximum number of simulated years.
pub const YEARS_MAX: u32 = 400;
/// Budget for the expected failures and repairs over all years; it limits the number of years.
pub const EVENTS_MAX: u32 = 100_000;
/// Maximum number of outage intervals stored per timeline.
pub const BARS_MAX: usize = 400;

/// Inputs of a simulation, besides the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The seed of all random streams.
    pub seed: u64,
    /// Maximum number of years, clamped to between 1 and [`YEARS_MAX`].
    pub years_max: u32,
    /// Mean time to repair for components that specify none.
    pub default_mttr: Tick,
    /// The β-factor for common-cause failures.
    pub common_cause: CommonCause,
}

/// Result of an outage simulation.
#[derive(Clone, Debug, PartialEq)]
pub struct Simulation {
    /// The system's downtime in each year.
    pub downtimes: Vec<Tick>,
    /// System outages in all years, including those in progress at the start of a year.
    pub n_outages: u64,
    /// System outages that began during a year; used for the outage rate.
    pub n_outages_begun: u64,
    /// The system's outages in the first year.
    pub system: OutageTimeline,
    /// Each instance's outages in the first year, including common-cause ones, in the order of [`Diagram::instances`].
    pub instances: Vec<OutageTimeline>,
    /// The mean availability's 95 % confidence interval.
    pub interval: Interval,
    fingerprint: u64,
}

/// Outages of the system or of one instance during the first year.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct OutageTimeline {
    /// The instance's id; empty for the system.
    pub id: String,
    /// The first [`BARS_MAX`] outage intervals, sorted and disjoint.
    pub down: Vec<(Tick, Tick)>,
    /// Total downtime, including outages beyond the stored ones.
    pub down_total: Tick,
    /// Number of outages, including those beyond the stored ones.
    pub n_outages: u64,
}

/// Error from [`simulate`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SimulateError {
    /// A year has more than [`EVENTS_MAX`] failures and repairs.
    TooManyEvents {
        /// The instance that fails most often.
        id: String,
        /// Its failures per year.
        failures_per_year: u64,
    },
}

impl Settings {
    /// Creates the lab's defaults: at most [`YEARS_MAX`] years, an hour to repair, and no common cause.
    pub fn new(seed: u64) -> Settings {
        Settings { seed, years_max: YEARS_MAX, default_mttr: Tick::HOUR, common_cause: CommonCause::NONE }
    }
}

/// Simulates as many independent years as the limits allow.
///
/// The result is deterministic and the same on every platform.
///
/// # Errors
/// Fails if even one year would have too many failures. The error names the component.
pub fn simulate(diagram: &Diagram, settings: &Settings) -> Result<Simulation, SimulateError> {
    let structure = diagram.structure();
    let processes = Processes::new(diagram, &structure, settings.common_cause);
    let n_years = years_within_budget(&processes, settings)?;
    let mut sources: Vec<EventSource> =
        processes.all.iter().map(|process| EventSource::new(process, settings)).collect();
    for group in diagram.standby_groups(&structure) {
        sources[processes.own[group.start]].n_units = group.len();
    }
    let network = CounterNetwork::new(&structure, &processes);
    let mut totals = OutageTotals::default();
    let mut year = Year::default();
    for i in 0..n_years {
        year.sample(&mut sources);
        if i == 0 {
            totals.first_year = instance_timelines(&structure, &processes, &year);
        }
        year.merge();
        totals.add_year(&network, &year);
    }
    Ok(totals.finish())
}

impl Simulation {
    /// Returns the number of simulated years.
    pub fn n_years(&self) -> u32 {
        self.downtimes.len() as u32
    }

    /// Returns the mean availability over all years.
    pub fn mean(&self) -> Probability {
        let down: u128 = self.downtimes.iter().map(|down| u128::from(down.0)).sum();
        let all = u128::from(Tick::YEAR.0) * self.downtimes.len() as u128;
        Probability::from_parts(all - down, down)
    }

    /// Returns the mean number of system outages per year.
    pub fn outages_per_year(&self) -> f64 {
        self.n_outages_begun as f64 / f64::from(self.n_years().max(1))
    }

    /// Returns whether there were too few outages for the confidence interval to be accurate.
    pub fn is_rough(&self) -> bool {
        self.n_outages < N_OUTAGES_ROUGH
    }

    /// Returns a hash of the trace: every year's failures, repairs and downtime, in whole microseconds.
    pub fn fingerprint(&self) -> u64 {
        self.fingerprint
    }

    /// Returns the first 35 bits of the fingerprint as seven lower-case characters of Crockford's base 32.
    pub fn fingerprint_text(&self) -> String {
        prng::base32_id(self.fingerprint)
    }
}

impl OutageTimeline {
    /// Returns the number of outages whose intervals were not stored.
    pub fn n_omitted(&self) -> u64 {
        self.n_outages - self.down.len() as u64
    }

    fn add(&mut self, from: u64, to: u64) {
        if from == to {
            return;
        }
        self.n_outages += 1;
        self.down_total = self.down_total + Tick(to - from);
        if self.down.len() < BARS_MAX {
            self.down.push((Tick(from), Tick(to)));
        }
    }
}

/// Returns how many years fit into the event budget.
fn years_within_budget(processes: &Processes, settings: &Settings) -> Result<u32, SimulateError> {
    let rate = |process: &Process| process.failures_per_year(settings.default_mttr);
    let events_per_year: f64 = processes.all.iter().map(|process| 2.0 * rate(process)).sum();
    if events_per_year > f64::from(EVENTS_MAX) {
        let worst = processes.all.iter().max_by(|a, b| rate(a).total_cmp(&rate(b)));
        let (id, rate) = worst.map_or((String::new(), 0.0), |process| (process.id.clone(), rate(process)));
        return Err(SimulateError::TooManyEvents { id, failures_per_year: libm::round(rate) as u64 });
    }
    let affordable = f64::from(EVENTS_MAX) / events_per_year.max(1.0);
    Ok((affordable as u32).min(settings.years_max).clamp(1, YEARS_MAX))
}

/// A failure or repair, packed for fast comparison: the tick in the high bits and the process index in the low eight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Event(u64);

impl Event {
    /// A year has fewer than 2^45 ticks, and there are fewer than 2^8 processes: 64 instances and their common causes.
    fn new(tick: u64, process: usize) -> Event {
        Event(tick << 8 | process as u64)
    }

    fn tick(self) -> u64 {
        self.0 >> 8
    }

    fn process(self) -> usize {
        (self.0 & 255) as usize
    }
}

/// Generator of one process's failures and repairs.
struct EventSource {
    rng: SimRng,
    probability: Probability,
    /// Mean times in microseconds.
    mtbf: f64,
    mttr: f64,
    /// The size of the standby group that this process is the first of, or else 1.
    n_units: usize,
}

impl EventSource {
    fn new(process: &Process, settings: &Settings) -> EventSource {
        let purpose = if process.is_shared { "common-cause" } else { "component" };
        let mttr = process.mttr(settings.default_mttr).0 as f64;
        let probability = process.probability;
        EventSource {
            rng: prng::stream(settings.seed, purpose, &process.id),
            probability,
            mtbf: mttr * (probability.up / probability.down),
            mttr,
            n_units: 1,
        }
    }

    /// Samples uniformly from (0, 1].
    fn uniform(&mut self) -> f64 {
        prng::uniform_53(&mut self.rng) as f64 / (1u64 << 53) as f64
    }

    /// Samples an exponential time in whole microseconds, clamped to between 1 and a year.
    fn exponential(&mut self, mean: f64) -> u64 {
        let time = libm::round(-mean * libm::log(self.uniform()));
        (time as u64).clamp(1, Tick::YEAR.0)
    }

    /// Appends one year's events. Returns whether the process is up at the start of the year.
    fn sample_year(&mut self, process: usize, events: &mut Vec<Event>) -> bool {
        if self.probability.down <= 0.0 || self.probability.up <= 0.0 {
            return self.probability.down <= 0.0;
        }
        let starts_up = self.uniform() > self.probability.down;
        let mut is_up = starts_up;
        let mut tick = 0;
        loop {
            tick += self.exponential(if is_up { self.mtbf } else { self.mttr });
            if tick >= Tick::YEAR.0 {
                return starts_up;
            }
            is_up = !is_up;
            events.push(Event::new(tick, process));
        }
    }

    /// Samples one year of a standby group: whether each unit starts in working order, and when that changes.
    fn sample_standby_year(&mut self) -> Vec<(bool, Vec<u64>)> {
        if self.probability.down <= 0.0 || self.probability.up <= 0.0 {
            return vec![(self.probability.down <= 0.0, Vec::new()); self.n_units];
        }

        let weights: Vec<f64> = poisson_terms(self.mttr / self.mtbf).take(self.n_units + 1).collect();
        let n_broken = self.choose(&weights);
        let mut units: Vec<_> = (0..self.n_units).map(|unit| (unit >= n_broken, Vec::new())).collect();
        let mut is_working: Vec<bool> = units.iter().map(|unit| unit.0).collect();

        let mut active = None;
        let mut tick = 0;
        loop {
            active = active.filter(|unit| is_working[*unit]).or_else(|| is_working.iter().position(|works| *works));
            let rates: Vec<f64> =
                (0..self.n_units).map(|unit| self.standby_rate(is_working[unit], active == Some(unit))).collect();
            tick += self.exponential(1.0 / rates.iter().sum::<f64>());
            if tick >= Tick::YEAR.0 {
                return units;
            }

            let unit = self.choose(&rates);
            is_working[unit] = !is_working[unit];
            units[unit].1.push(tick);
        }
    }

    /// Returns the rate at which a unit of a standby group fails or is repaired. An idle spare does not fail.
    fn standby_rate(&self, is_working: bool, is_active: bool) -> f64 {
        if !is_working {
            1.0 / self.mttr
        } else if is_active {
            1.0 / self.mtbf
        } else {
            0.0
        }
    }

    /// Samples an index in proportion to its weight.
    fn choose(&mut self, weights: &[f64]) -> usize {
        let point = self.uniform() * weights.iter().sum::<f64>();
        let mut sum = 0.0;
        let is_reached = |weight: &f64| {
            sum += weight;
            sum >= point
        };
        weights.iter().position(is_reached).unwrap_or_default()
    }
}

/// The events of all processes in one year.
#[derive(Default)]
struct Year {
    /// Whether each process is up at the start of the year.
    starts_up: Vec<bool>,
    /// One sorted run per process; fully sorted after `merge`.
    events: Vec<Event>,
    /// End index of each process's run, before merging.
    ends: Vec<usize>,
    /// Scratch buffer for merging.
    merged: Vec<Event>,
}

impl Year {
    fn sample(&mut self, sources: &mut [EventSource]) {
        self.events.clear();
        self.starts_up.clear();
        self.ends.clear();
        while let Some(source) = sources.get_mut(self.ends.len()) {
            if source.n_units == 1 {
                self.starts_up.push(source.sample_year(self.ends.len(), &mut self.events));
                self.ends.push(self.events.len());
                continue;
            }
            for (starts_up, ticks) in source.sample_standby_year() {
                self.events.extend(ticks.into_iter().map(|tick| Event::new(tick, self.ends.len())));
                self.starts_up.push(starts_up);
                self.ends.push(self.events.len());
            }
        }
    }

    /// Returns one process's events. Valid only before merging.
    fn events_of(&self, process: usize) -> &[Event] {
        let start = process.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.events[start..self.ends[process]]
    }

    /// Sorts all events by a bottom-up merge of the per-process runs.
    fn merge(&mut self) {
        let mut ends = self.ends.clone();
        while ends.len() > 1 {
            self.merged.clear();
            let mut start = 0;
            for pair in ends.chunks(2) {
                let middle = pair[0];
                let end = pair[pair.len() - 1];
                merge(&self.events[start..middle], &self.events[middle..end], &mut self.merged);
                start = end;
            }
            std::mem::swap(&mut self.events, &mut self.merged);
            // Every second end remains, and the last.
            ends = ends.chunks(2).map(|pair| pair[pair.len() - 1]).collect();
        }
    }
}

/// Merges two sorted runs, appending to `into`.
fn merge(left: &[Event], right: &[Event], into: &mut Vec<Event>) {
    let mut i = 0;
    let mut j = 0;
    while i < left.len() && j < right.len() {
        // Branchless, because the comparison is unpredictable.
        let is_left = left[i] < right[j];
        into.push(if is_left { left[i] } else { right[j] });
        i += usize::from(is_left);
        j += usize::from(!is_left);
    }
    into.extend_from_slice(&left[i..]);
    into.extend_from_slice(&right[j..]);
}

/// The structure as a network of k-of-n counters, so that an event updates only the nodes it affects.
///
/// A node is up while at least `k` of its inputs are. The first nodes are the processes.
struct CounterNetwork {
    nodes: Vec<Counter>,
    /// The nodes that each node is an input of, once per occurrence.
    parents: Vec<Vec<u32>>,
    root: usize,
}

#[derive(Clone, Copy)]
struct Counter {
    k: u16,
    n_up: u16,
}

impl Counter {
    fn is_up(self) -> bool {
        self.n_up >= self.k
    }
}

impl CounterNetwork {
    /// Creates the network with everything up.
    fn new(structure: &Structure, processes: &Processes) -> CounterNetwork {
        let nodes = vec![Counter { k: 1, n_up: 1 }; processes.all.len()];
        let mut network = CounterNetwork { parents: vec![Vec::new(); nodes.len()], nodes, root: 0 };
        let instances: Vec<usize> = (0..structure.instances.len())
            .map(|i| match processes.shared[i] {
                Some(shared) => network.add_node(2, &[shared, processes.own[i]]),
                None => processes.own[i],
            })
            .collect();
        let mut stack = Vec::new();
        for op in &structure.ops {
            let node = match *op {
                Op::Instance(i) => instances[i],
                Op::AtLeast { k, n } => {
                    let members = stack.split_off(stack.len() - usize::from(n));
                    network.add_node(k, &members)
                }
            };
            stack.push(node);
        }
        network.root = stack.pop().unwrap_or(0);
        network
    }

    fn add_node(&mut self, k: u16, members: &[usize]) -> usize {
        let node = self.nodes.len();
        self.nodes.push(Counter { k, n_up: members.len() as u16 });
        self.parents.push(Vec::new());
        members.iter().for_each(|&member| self.parents[member].push(node as u32));
        node
    }

    /// Propagates a node's state change to its parents. Recursion is bounded by the diagram's depth.
    fn propagate(&self, counters: &mut [Counter], node: usize, goes_up: bool) {
        for &parent in &self.parents[node] {
            let counter = &mut counters[parent as usize];
            let was_up = counter.is_up();
            counter.n_up = if goes_up { counter.n_up + 1 } else { counter.n_up - 1 };
            if counter.is_up() != was_up {
                self.propagate(counters, parent as usize, goes_up);
            }
        }
    }

    fn set_process(&self, counters: &mut [Counter], process: usize, goes_up: bool) {
        counters[process].n_up = goes_up.into();
        self.propagate(counters, process, goes_up);
    }
}

/// Builds a year's outage timeline from state observations.
struct OutageRecorder {
    timeline: OutageTimeline,
    down_since: Option<u64>,
}

impl OutageRecorder {
    fn new(id: &str, starts_up: bool) -> OutageRecorder {
        let timeline = OutageTimeline { id: id.into(), ..OutageTimeline::default() };
        OutageRecorder { timeline, down_since: (!starts_up).then_some(0) }
    }

    fn observe(&mut self, tick: u64, is_up: bool) {
        match self.down_since {
            Some(since) if is_up => {
                self.timeline.add(since, tick);
                self.down_since = None;
            }
            None if !is_up => self.down_since = Some(tick),
            _ => {}
        }
    }

    fn year_end(mut self) -> OutageTimeline {
        if let Some(since) = self.down_since {
            self.timeline.add(since, Tick::YEAR.0);
        }
        self.timeline
    }
}

/// Returns whether the next event has the same tick. Simultaneous events count as one change.
fn is_next_simultaneous(events: &[Event], i: usize) -> bool {
    events.get(i + 1).is_some_and(|next| next.tick() == events[i].tick())
}

/// Totals accumulated over the simulated years.
#[derive(Default)]
struct OutageTotals {
    downtimes: Vec<Tick>,
    n_outages: u64,
    n_outages_begun: u64,
    system: OutageTimeline,
    first_year: Vec<OutageTimeline>,
    hash: Fnv1a,
}

impl OutageTotals {
    /// Processes one year's events.
    fn add_year(&mut self, network: &CounterNetwork, year: &Year) {
        let mut counters = network.nodes.clone();
        for (process, &starts_up) in year.starts_up.iter().enumerate() {
            if !starts_up {
                network.set_process(&mut counters, process, starts_up);
            }
        }

        let system_starts_up = counters[network.root].is_up();
        let mut recorder = OutageRecorder::new("", system_starts_up);
        for (i, event) in year.events.iter().enumerate() {
            let process = event.process();
            let goes_up = !counters[process].is_up();
            network.set_process(&mut counters, process, goes_up);
            self.hash.word(event.0);
            if !is_next_simultaneous(&year.events, i) {
                recorder.observe(event.tick(), counters[network.root].is_up());
            }
        }

        let timeline = recorder.year_end();
        self.hash.word(timeline.down_total.0);
        self.downtimes.push(timeline.down_total);
        self.n_outages += timeline.n_outages;
        // An outage at the start of the year began before it.
        self.n_outages_begun += timeline.n_outages - u64::from(!system_starts_up);
        let is_first_year = self.downtimes.len() == 1;
        if is_first_year {
            self.system = timeline;
        }
    }

    fn finish(self) -> Simulation {
        Simulation {
            interval: Interval::from_downtimes(&self.downtimes, self.n_outages),
            downtimes: self.downtimes,
            n_outages: self.n_outages,
            n_outages_begun: self.n_outages_begun,
            system: self.system,
            instances: self.first_year,
            fingerprint: self.hash.finalize(),
        }
    }
}

/// Returns each instance's timeline for a year. An instance is down while its own or its common-cause process is.
fn instance_timelines(structure: &Structure, processes: &Processes, year: &Year) -> Vec<OutageTimeline> {
    let mut events = Vec::new();
    let row = |(i, instance): (usize, &Instance)| {
        let own = processes.own[i];
        let shared = processes.shared[i];
        let mut own_up = year.starts_up[own];
        let mut shared_up = shared.is_none_or(|shared| year.starts_up[shared]);
        events.clear();
        merge(year.events_of(own), shared.map_or(&[], |shared| year.events_of(shared)), &mut events);
        let mut recorder = OutageRecorder::new(&instance.id, own_up && shared_up);
        for (i, event) in events.iter().enumerate() {
            let state = if event.process() == own { &mut own_up } else { &mut shared_up };
            *state = !*state;
            if !is_next_simultaneous(&events, i) {
                recorder.observe(event.tick(), own_up && shared_up);
            }
        }
        recorder.year_end()
    };
    structure.instances.iter().enumerate().map(row).collect()
}

impl fmt::Display for SimulateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SimulateError::TooManyEvents { id, failures_per_year } => write!(
                f,
                "too many outages to simulate: `{id}` fails {failures_per_year} times a year; give it a longer time to \
                 repair, such as `mttr 1h`, or a better availability"
            ),
        }
    }
}

impl std::error::Error for SimulateError {}

//! Play's run in three acts: where the fault line and the two people are, and the script that follows from that.

use faultline_lab_kit::settings::setting::{Control, SettingValue};
use faultline_lab_kit::why::timeouts::round_trip;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::{Step, parse_steps};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_count;

use super::{CapConfig, SERVER_NAMES, Show, Side, Story, first_side_size, partition_group};

/// The latency and the timeout that a link with `cut` has by default.
const LATENCY: Latency = Latency::Constant(Tick::from_millis(3));
const TIMEOUT: Tick = Tick::from_millis(24);
/// What a request's slot has besides the servers' work: the client's round trip, and a pause.
const SLOT_MARGIN: Tick = Tick::from_millis(16);
const SLOT_MIN: Tick = Tick::from_millis(40);
/// With longer slots, the script would end after the latest time that a step may have.
const SHORT_SLOT_MAX: Tick = Tick::from_secs(5);
/// The time from the partition to the first request in it.
const LEAD_IN: Tick = Tick::from_millis(10);

const NUMBERS: [&str; 7] = ["1", "2", "3", "4", "5", "6", "7"];

/// A part of the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Act {
    /// Ana writes, and Ben reads.
    Connected,
    /// Ana writes. Ben reads, and then writes.
    Partitioned,
    /// Both read.
    Healed,
}

impl Act {
    pub const ALL: [Act; 3] = [Act::Connected, Act::Partitioned, Act::Healed];

    pub fn name(self) -> &'static str {
        match self {
            Act::Connected => "Connected",
            Act::Partitioned => "Partitioned",
            Act::Healed => "Healed",
        }
    }
}

/// Where the fault line and the two people are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Split {
    /// The number of servers to the left of the line.
    pub cut: u8,
    /// The servers that Ana and Ben use.
    pub homes: [u8; 2],
}

impl Split {
    /// Puts Ana at one end with a bare majority, and Ben at the other.
    pub fn new(nodes: u8) -> Split {
        Split { cut: first_side_size(nodes), homes: [0, nodes - 1] }
    }

    /// Returns the servers on a client's side of the line.
    pub fn side_of(self, client: u8, nodes: u8) -> std::ops::Range<u8> {
        if self.homes[usize::from(client)] < self.cut { 0..self.cut } else { self.cut..nodes }
    }
}

/// The times of the script. Each request has a slot to itself, so that none lasts into the next act.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Schedule {
    /// The slot of a request in a connected network.
    short_slot: Tick,
    /// The slot of anything that may wait for a timeout.
    long_slot: Tick,
    /// "CA" has no third act.
    pub last_act: Act,
}

impl Schedule {
    fn new(config: &CapConfig) -> Schedule {
        let short_slot = (Tick(4 * round_trip(config.latency).0) + SLOT_MARGIN).clamp(SLOT_MIN, SHORT_SLOT_MAX);
        let last_act = if config.show == Show::Only(Side::Ca) { Act::Partitioned } else { Act::Healed };
        Schedule { short_slot, long_slot: short_slot.max(config.timeout + SLOT_MARGIN), last_act }
    }

    /// Returns the time after some short and some long slots, from the partition's first request on.
    fn after(self, n_short: u64, n_long: u64) -> Tick {
        Tick((2 + n_short) * self.short_slot.0 + n_long * self.long_slot.0) + LEAD_IN
    }

    pub fn start(self, act: Act) -> Tick {
        match act {
            Act::Connected => Tick::ZERO,
            Act::Partitioned => self.short_slot + self.short_slot,
            Act::Healed => self.after(0, 3),
        }
    }

    /// Returns the time at which an act rests on its outcome.
    pub fn rest(self, act: Act) -> Tick {
        match act {
            Act::Connected => self.start(Act::Partitioned) - Tick::MILLISECOND,
            Act::Partitioned => self.start(Act::Healed) - Tick::MILLISECOND,
            Act::Healed => self.after(2, 4),
        }
    }

    pub fn act_at(self, at: Tick) -> Act {
        let started = Act::ALL.into_iter().rfind(|act| self.start(*act) <= at);
        started.unwrap_or(Act::Connected).min(self.last_act)
    }

    /// Returns how many times longer than by default the run is.
    pub fn stretch(self) -> u64 {
        self.short_slot.0 / SLOT_MIN.0
    }
}

impl CapConfig {
    /// Returns the split and the times of the acts, unless this is another kind of run or its steps have been edited.
    pub fn acts(&self) -> Option<(Split, Schedule)> {
        let split = self.split?;
        (self.scenario.steps == self.script(split)).then(|| (split, Schedule::new(self)))
    }

    /// Returns the three acts of one system, with the default split.
    pub fn three_acts(side: Side) -> CapConfig {
        let mut config = CapConfig { show: Show::Only(side), ..CapConfig::default() };
        config.set_split(Split::new(config.nodes));
        config
    }

    /// Makes a change that the script depends on. An unedited script follows it, and the playhead stays in its act.
    pub fn rewrite(&mut self, change: impl FnOnce(&mut CapConfig)) {
        let before = self.acts();
        change(self);
        let (Some((_, old)), Some(split)) = (before, self.split) else { return };

        let new = Schedule::new(self);
        self.scenario.steps = self.script(split);
        self.scenario.at = self.scenario.at.map(|at| new.rest(old.act_at(at).min(new.last_act)));
    }

    /// Replaces the steps by the script for a split.
    fn set_split(&mut self, split: Split) {
        if self.split.is_none() {
            self.latency = LATENCY;
            self.timeout = TIMEOUT;
        }
        self.rewrite(|config| config.split = Some(split));
        self.scenario.steps = self.script(split);
    }

    pub(super) fn script(&self, Split { cut, homes: [ana, ben] }: Split) -> Vec<Step> {
        let (key, [(open, first), (verb, anas), (_, bens)]) = match self.story {
            Story::Register => ("x", [("write", "1"), ("write", "2"), ("write", "3")]),
            Story::Cart => ("cart", [("add", "milk"), ("add", "bread"), ("add", "eggs")]),
            Story::Bank => ("balance", [("write", "100"), ("withdraw", "80"), ("withdraw", "80")]),
        };
        let has_client_each = false;
        let [left, right] = [0..cut, cut..self.nodes].map(|side| partition_group(side, has_client_each));

        let schedule = Schedule::new(self);
        let lines = [
            (Tick::from_millis(2), format!("{open} c0 r{ana} {key}={first}")),
            (schedule.short_slot, format!("read c1 r{ben} {key}")),
            (schedule.start(Act::Partitioned), format!("partition {left} | {right}")),
            (schedule.after(0, 0), format!("{verb} c0 r{ana} {key}={anas}")),
            (schedule.after(0, 1), format!("read c1 r{ben} {key}")),
            (schedule.after(0, 2), format!("{verb} c1 r{ben} {key}={bens}")),
            (schedule.start(Act::Healed), "heal".to_owned()),
            (schedule.after(0, 4), format!("read c1 r{ben} {key}")),
            (schedule.after(1, 4), format!("read c0 r{ana} {key}")),
        ];

        let played = lines.into_iter().filter(|(at, _)| *at <= schedule.rest(schedule.last_act));
        played.flat_map(|(at, action)| parse_steps(&format!("{} {action}", at.0 / Tick::MILLISECOND.0)).0).collect()
    }
}

/// One of the three things that can be moved. It is also the setting that says where that is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Movable {
    FaultLine,
    Client(u8),
}

impl Movable {
    pub const ALL: [Movable; 3] = [Movable::FaultLine, Movable::Client(0), Movable::Client(1)];

    pub fn key(self) -> &'static str {
        match self {
            Movable::FaultLine => "cut",
            Movable::Client(0) => "ana",
            Movable::Client(_) => "ben",
        }
    }

    /// Returns its place as a link gives it, counting from 1.
    pub fn place(self, split: Split) -> u8 {
        match self {
            Movable::FaultLine => split.cut,
            Movable::Client(client) => split.homes[usize::from(client)] + 1,
        }
    }

    pub fn last_place(self, nodes: u8) -> u8 {
        if self == Movable::FaultLine { nodes - 1 } else { nodes }
    }
}

impl SettingValue<CapConfig> for Movable {
    fn read(&self, config: &mut CapConfig, text: &str) -> Result<(), String> {
        let place = parse_count(text, 1, self.last_place(config.nodes))?;
        if config.scenario.live.until.is_some() {
            return Err("a live run has no acts, so remove either this or `live`".to_owned());
        }

        if config.split.is_none() && *self != Movable::FaultLine {
            return Err("only the three acts have places, so add `cut`, as in `cut=2`".to_owned());
        }

        let mut split = config.split.unwrap_or(Split::new(config.nodes));
        match *self {
            Movable::FaultLine => split.cut = place,
            Movable::Client(client) => split.homes[usize::from(client)] = place - 1,
        }
        config.set_split(split);
        Ok(())
    }

    fn write(&self, config: &CapConfig) -> String {
        config.split.map(|split| self.place(split).to_string()).unwrap_or_default()
    }

    fn control(&self, config: &CapConfig) -> Control {
        let names = if *self == Movable::FaultLine { &NUMBERS[..] } else { SERVER_NAMES };
        let places = NUMBERS.into_iter().zip(names.iter().copied());
        Control::Choice(places.take(self.last_place(config.nodes).into()).collect())
    }
}

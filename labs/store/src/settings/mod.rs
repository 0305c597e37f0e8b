//! The lab's configuration, and what its controls do to it.
//!
//! A press in the picture adds a timed event to the run. A control starts a new run, in the state that the old one has
//! reached.

pub mod query;

use faultline_lab_kit::fingerprint_field;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::settings::setting::Timing;
use faultline_lab_kit::settings::setting::{Config, Control, Setting, SettingValue, row, state_row};
use faultline_model::partitioning::store::formulas::PartAvailability;
use faultline_model::partitioning::store::{
    Change, Client, EVENTS_MAX, REGIONS_MAX, REPLICAS_PER_REGION_MAX, Scenario, StoreRun, Topology, ZONES_MAX,
    nodes_max,
};
use faultline_model::units::tick::Tick;
use faultline_platform::number::Quantity;
use faultline_platform::query::QueryWarning;
use faultline_platform::query_values::parse_count;

use self::query::{PLACEMENTS, RARE_LEVELS, RARE_READ_LEVELS};
use super::strings;

/// The keys of the settings that have a stepper.
pub const SIZES: [&str; 4] = ["regions", "zones", "nodes", "n"];

/// The student's answer to a brief.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Test {
    Off,
    /// The design has been tested. The picture shows the drill of the requirement with this index, or else the first
    /// that fails.
    On(Option<u8>),
    /// The brief cannot be met, because of the pair of requirements with this index. `None` until one is chosen.
    Impossible(Option<u8>),
}

#[derive(Debug, Clone, PartialEq)]
pub struct StoreConfig {
    pub scenario: Scenario,
    pub parts: PartAvailability,
    /// The node whose departure is worked out. The run keeps it.
    pub leaver: Option<u8>,
    pub test: Test,
    /// The playhead of a paused run. Without it, the run plays on from its last event.
    pub at: Option<Tick>,
    pub trace: Option<String>,
}

impl Default for StoreConfig {
    fn default() -> StoreConfig {
        StoreConfig::from_query("").0
    }
}

/// A setting, by its key. The settings depend on each other, so `query` parses them together.
struct Key(&'static str);

impl SettingValue<StoreConfig> for Key {
    fn read(&self, config: &mut StoreConfig, text: &str) -> Result<(), String> {
        *config = match self.0 {
            "at" | "test" | "do" => query::with_values(config, &[(self.0, text)]).map_err(|(_, error)| error)?,
            key if SIZES.contains(&key) => config.resumed().resized(key, parse_count(text, 1, config.size_max(key))?),
            key => query::with_values(&config.resumed(), &[(key, text)]).map_err(|(_, error)| error)?,
        };
        Ok(())
    }

    fn write(&self, config: &StoreConfig) -> String {
        query::value(config, self.0)
    }

    fn control(&self, config: &StoreConfig) -> Control {
        match self.0 {
            key if SIZES.contains(&key) => Control::Slider { min: 1, max: config.size_max(key).into(), unit: "" },
            "place" => Control::Choice(PLACEMENTS.iter().map(|(id, it)| (*id, strings::placement(*it))).collect()),
            "w" | "r" => {
                let client = if self.0 == "w" { Client::Writer } else { Client::Reader };
                Control::Choice(query::levels(client).iter().map(|(id, level)| (*id, level.name())).collect())
            }
            "rtt" => Control::Number(Quantity::Duration),
            "node" | "zone" | "region" => Control::Number(Quantity::Percent),
            _ => Control::Hidden,
        }
    }
}

impl Config for StoreConfig {
    const LAB: &'static str = super::LAB.id;

    const SETTINGS: &'static [Setting<Self>] = &[
        row("regions", "Regions", &Key("regions")),
        row("zones", "Zones per region", &Key("zones")),
        row("nodes", "Nodes per region", &Key("nodes")),
        row("n", "Replicas per region", &Key("n")),
        row("ring", "Positions", &Key("ring")),
        row("tokens", "Tokens", &Key("tokens")),
        row("names", "Node names", &Key("names")),
        row("place", "Placement", &Key("place")),
        row("w", "Write level", &Key("w")).advanced_choices(RARE_LEVELS),
        row("r", "Read level", &Key("r")).advanced_choices(RARE_READ_LEVELS),
        row("keys", "Keys", &Key("keys")),
        row("key", "Selected key", &Key("key")),
        row("node", "Availability of a node (%)", &Key("node")),
        row("zone", "Availability of a zone (%)", &Key("zone")),
        row("region", "Availability of a region (%)", &Key("region")),
        row("rtt", "Round trip between regions", &Key("rtt")),
        row("join", "Joining node", &Key("join")),
        row("leave", "Leaving node", &Key("leave")),
        row("down", "Down at the start", &Key("down")),
        row("cut", "Cut off at the start", &Key("cut")),
        row("lag", "Nodes whose writes are delayed", &Key("lag")),
        row("do", "Presses in the picture", &Key("do")),
        state_row("test", &Key("test")),
        state_row("at", &Key("at")),
    ];

    fingerprint_field!(trace);

    fn is_live(&self) -> bool {
        true
    }

    /// A change of the design starts a new run from the state at the playhead.
    fn timing(&self, key: &str) -> Timing {
        let is_design = SIZES.contains(&key) || ["place", "w", "r", "node", "zone", "region", "rtt"].contains(&key);
        if is_design { Timing::Resume } else { Timing::FromStart }
    }

    fn from_query(text: &str) -> (Self, Vec<QueryWarning>) {
        query::parse(text)
    }

    fn to_query(&self) -> String {
        query::format(self)
    }
}

impl StoreConfig {
    /// Returns the time of the last event.
    pub fn last_event(&self) -> Tick {
        self.scenario.events.last().map_or(Tick::ZERO, |(at, _)| *at)
    }

    /// Returns the time at which the run opens.
    pub fn now(&self) -> Tick {
        self.at.unwrap_or(self.last_event())
    }

    /// Returns a new, untested run that starts in the state at the playhead.
    pub fn resumed(&self) -> StoreConfig {
        StoreConfig { scenario: self.scenario.resumed_at(self.now()), at: None, test: Test::Off, ..self.clone() }
    }

    /// Returns whether a brief is open and this design has not been tested against it, so that no verdict may be shown.
    pub fn awaits_test(&self, mode: &Mode) -> bool {
        mode.goal().is_some() && !matches!(self.test, Test::On(_))
    }

    /// Returns the value of one of the [`SIZES`].
    pub fn size(&self, key: &str) -> u8 {
        let topology = &self.scenario.topology;
        match key {
            "regions" => topology.n_regions(),
            "zones" => topology.n_zones(),
            "nodes" => topology.smallest_region(),
            _ => self.scenario.replication.n,
        }
    }

    /// Returns the largest value of one of the [`SIZES`].
    pub fn size_max(&self, key: &str) -> u8 {
        match key {
            "regions" => REGIONS_MAX,
            "zones" => ZONES_MAX,
            "nodes" => nodes_max(self.size("regions"), self.size("zones")),
            _ => REPLICAS_PER_REGION_MAX,
        }
    }

    /// Changes one of the [`SIZES`], and whichever others have to follow. The nodes get even tokens, and the parts that
    /// remain keep their faults.
    fn resized(mut self, key: &str, size: u8) -> StoreConfig {
        let [regions, zones, nodes, n] = SIZES.map(|other| if other == key { size } else { self.size(other) });
        let old = &self.scenario;
        if size != self.size(key) && (key != "n" || n > nodes) {
            let nodes = if key == "nodes" { nodes } else { nodes.max(zones).max(n) };
            let mut new = Scenario::new(Topology::even(regions, zones, nodes));
            if old.topology.positions() == new.topology.positions() {
                new.keys = old.keys.clone();
                new.selected = old.selected;
            }
            new.replication = old.replication;
            for part in old.faults.down().iter().filter(|part| new.topology.has(**part)) {
                new.faults.crash(*part);
            }
            for region in old.faults.cut().iter().filter(|region| regions > 1 && **region < regions) {
                new.faults.cut_off(*region);
            }
            self.scenario = new;
            self.leaver = None;
        }
        self.scenario.replication.n = n.min(self.size("nodes"));
        self
    }

    /// Adds an event, and drops those after it. A run that is full starts again from its state at that time.
    pub fn add_event(&mut self, mut at: Tick, change: Change) {
        self.scenario.events.retain(|(other, _)| *other <= at);
        if self.scenario.events.len() >= EVENTS_MAX || at > query::TIME_MAX {
            self.scenario = self.scenario.resumed_at(at);
            at = Tick::ZERO;
        }
        self.scenario.events.push((at, change));
        // A second press may arrive before the picture has shown the first.
        if self.scenario.check().is_err() {
            self.scenario.events.pop();
        }
        self.at = None;
        self.test = Test::Off;
    }

    /// Returns the fingerprint of the run up to a second after its last event.
    pub fn run_fingerprint(&self) -> String {
        StoreRun::new(&self.scenario, self.last_event() + Tick::SECOND).fingerprint()
    }
}

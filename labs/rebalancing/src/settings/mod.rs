//! Settings of the rebalancing lab and their query-string encoding.

pub mod photos;

use faultline_lab_kit::settings::setting::{
    ChoiceSetting, Config, Control, IntegerSetting, Lens, SeedSetting, Setting, SettingValue, SliderSetting,
    TextSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::partitioning::placement::overload::{
    Incident, NODES_MAX as OVERLOADED_MAX, NODES_MIN, OperatorAction, Overload,
};
use faultline_model::partitioning::placement::rebalance::{
    CHANGES_MAX, Change, SHARDS_MAX, Scheme, nodes_after, parse_changes, write_changes,
};
use faultline_model::partitioning::placement::ring::{NODES_MAX, Node, VNODES_MAX, WEIGHT_MAX};
use faultline_platform::number::Quantity;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, parse_integer};

use self::photos::PHOTOS;
use super::strings;

/// Maximum initial number of nodes.
const N_NODES_MAX: u32 = 1_000;
/// Maximum number of keys.
pub const N_KEYS_MAX: u32 = 1_000_000;
/// Maximum shard split threshold, in GB.
const SPLIT_GB_MAX: u32 = 1_000;
/// Maximum data volume, in GB (one petabyte).
const GB_MAX: u32 = 1_000_000;
/// Maximum bandwidth of a node, in MB/s.
const MBS_MAX: u32 = 100_000;
/// Maximum length of the key that the user looks up.
const KEY_CHARS_MAX: usize = 40;
const KEY_FIELD: Control = Control::Text { chars_max: KEY_CHARS_MAX as u32 };

/// Partitioning schemes with their names in the query string.
pub const KINDS: Choices<SchemeKind> = &[
    ("mod", SchemeKind::ModN),
    ("fixed", SchemeKind::Fixed),
    ("dynamic", SchemeKind::Dynamic),
    ("per-node", SchemeKind::PerNode),
    ("ring", SchemeKind::Ring),
    ("rendezvous", SchemeKind::Rendezvous),
    ("jump", SchemeKind::Jump),
];
/// Sets of keys with their names in the query string.
const KEY_SETS: Choices<KeySet> = &[("photos", KeySet::Photos), ("generated", KeySet::Generated)];
/// Incidents in the overload figure.
const INCIDENTS: Choices<Incident> = &[("hot", Incident::Hot), ("surge", Incident::Surge), ("crash", Incident::Crash)];
/// The operator's responses to a slow node in the overload figure.
const OPERATOR_ACTIONS: Choices<OperatorAction> =
    &[("wait", OperatorAction::Wait), ("shed", OperatorAction::Shed), ("add", OperatorAction::AddNode)];

// Slider stops.
const NODES: &[u32] =
    &[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 18, 20, 25, 30, 40, 50, 75, 100, 200, 300, 500, 1_000];
const VNODES: &[u32] = &[1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24, 32, 40, 50, 64, 80, 100, 128, 160, 200, 256];
const SHARDS: &[u32] = &[
    1, 2, 3, 4, 6, 8, 10, 12, 16, 20, 24, 32, 48, 64, 72, 96, 128, 192, 256, 384, 512, 1024, 2048, 4096, 16384, 65536,
];
const KEYS: &[u32] =
    &[10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000];
const OVERLOADED: &[u32] = &[2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
const LOADS: &[u32] = &[10, 20, 30, 40, 50, 55, 60, 65, 70, 75, 80, 85, 90, 95, 100];
const EXTRAS: &[u32] = &[0, 20, 40, 50, 60, 70, 80, 90, 100, 120, 150, 200, 250, 300];
const MINUTES: &[u32] = &[1, 2, 5, 10, 15, 20, 25, 30];
const TIMEOUTS_S: &[u32] = &[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 30, 60];
const THROTTLES: &[u32] = &[1, 2, 5, 10, 15, 20, 25, 30, 40, 50, 60, 75, 90];
const SIZES_MB: &[u32] = &[10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000];
const AFTERS_MIN: &[u32] = &[0, 1, 2, 3, 5, 10, 15, 20, 25, 30, 40];

/// Lens for the number of nodes. Removing a node also removes its weight.
const N: Lens<RebalancingConfig, u16> = Lens { get: |config| config.n, set: RebalancingConfig::set_n };
/// Lens for the set of keys, which also changes the settings that depend on it.
const KEY_SET: Lens<RebalancingConfig, KeySet> =
    Lens { get: |config| config.key_set, set: RebalancingConfig::set_key_set };
/// Lens for the selected change, which URLs number from 1.
const AT: Lens<RebalancingConfig, u8> =
    Lens { get: |config| config.at as u8 + 1, set: |config, nth| config.at = usize::from(nth) - 1 };

/// A partitioning scheme without its parameters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SchemeKind {
    ModN,
    Fixed,
    Dynamic,
    PerNode,
    Ring,
    Rendezvous,
    Jump,
}

/// The keys that a run places.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeySet {
    /// The example of [`photos`], which supports only some values of the other settings.
    Photos,
    /// Any number of keys with real hashes, and random tokens.
    Generated,
}

#[derive(Debug, Clone, PartialEq)]
pub struct RebalancingConfig {
    pub key_set: KeySet,
    /// The scheme shown in the visualisation. All schemes are compared.
    pub kind: SchemeKind,
    /// Initial number of nodes, from 1 to [`N_NODES_MAX`].
    pub n: u16,
    /// Nodes whose weight is not 1, sorted by id.
    pub weights: Vec<Node>,
    /// Virtual nodes per node on the ring, from 1 to [`VNODES_MAX`].
    pub vnodes: u16,
    /// Number of fixed shards, from 1 to [`SHARDS_MAX`].
    pub shards: u32,
    /// Size at which a dynamic shard is split, in GB.
    pub split_gb: u32,
    /// Shards per node, from 1 to [`VNODES_MAX`].
    pub per_node: u16,
    /// Number of keys, from 1 to [`N_KEYS_MAX`].
    pub n_keys: u32,
    /// Total data volume, in GB.
    pub gb: u32,
    /// Bandwidth of a node in each direction, in MB/s.
    pub mbs: u32,
    pub changes: Vec<Change>,
    /// The ring positions of the server that joins the photos' cluster. It uses one for each virtual node.
    pub positions: [u16; photos::VNODES_MAX],
    pub seed: u64,
    /// Index of the photo whose lookup is shown.
    pub photo: usize,
    /// Index of the change shown in the visualisation. It does not affect the runs.
    pub at: usize,
    /// The generated key whose lookup is shown.
    pub key: String,
    /// The node that the buttons remove or fail.
    pub node: u16,
    /// Settings of the overload figure. Its `mode` and `seed` are overridden for each run.
    pub overload: Overload,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for RebalancingConfig {
    fn default() -> Self {
        RebalancingConfig {
            key_set: KeySet::Generated,
            kind: SchemeKind::Ring,
            n: 5,
            weights: Vec::new(),
            vnodes: 8,
            shards: 64,
            split_gb: 10,
            per_node: 8,
            n_keys: 10_000,
            gb: 100,
            mbs: 100,
            changes: vec![Change::Add { n: 1, weight: 1 }],
            positions: photos::NEWCOMER_POSITIONS,
            seed: 1,
            photo: 3,
            at: 0,
            key: "ann".to_owned(),
            node: 0,
            overload: Overload::DEFAULT,
            trace: None,
        }
    }
}

impl RebalancingConfig {
    pub fn has_photos(&self) -> bool {
        self.key_set == KeySet::Photos
    }

    /// Returns whether server E joins the photos' cluster, so that the user can choose its positions.
    pub fn has_newcomer(&self) -> bool {
        self.has_photos() && self.changes == [photos::JOIN]
    }

    /// Returns the schemes that are run and compared.
    pub fn kinds(&self) -> Vec<SchemeKind> {
        if self.has_photos() { photos::SCHEMES.to_vec() } else { KINDS.iter().map(|(_, kind)| *kind).collect() }
    }

    /// Returns the most similar configuration with these keys.
    pub fn with_keys(&self, key_set: KeySet) -> Self {
        let mut config = self.clone();
        config.set_key_set(key_set);
        config
    }

    fn set_key_set(&mut self, key_set: KeySet) {
        if std::mem::replace(&mut self.key_set, key_set) == key_set {
            return;
        }
        let default = RebalancingConfig::default();
        self.n_keys = default.n_keys;
        self.positions = default.positions;
        if self.has_photos() {
            photos::adapt(self);
        }
    }

    /// Returns the initial nodes.
    pub fn nodes(&self) -> Vec<Node> {
        let weight = |id| self.weights.iter().find(|node| node.id == id).map_or(1, |node| node.weight);
        (0..self.n).map(|id| Node { id, weight: weight(id) }).collect()
    }

    /// Returns a scheme with its configured parameters.
    pub fn scheme(&self, kind: SchemeKind) -> Scheme {
        match kind {
            SchemeKind::ModN => Scheme::ModN,
            SchemeKind::Fixed => Scheme::Fixed { shards: self.shards },
            SchemeKind::Dynamic => Scheme::Dynamic { split_mb: self.split_gb * 1_000 },
            SchemeKind::PerNode => Scheme::PerNode { shards: self.per_node },
            SchemeKind::Ring => Scheme::Ring { vnodes: self.vnodes },
            SchemeKind::Rendezvous => Scheme::Rendezvous,
            SchemeKind::Jump => Scheme::Jump,
        }
    }

    /// Returns the configuration without the display-only settings, which do not affect the runs.
    pub fn scenario(&self) -> Self {
        let overload = Overload::DEFAULT;
        RebalancingConfig {
            kind: SchemeKind::Ring,
            photo: 0,
            at: 0,
            key: String::new(),
            node: 0,
            overload,
            trace: None,
            ..self.clone()
        }
    }

    /// Returns the overload settings with the lab's seed.
    pub fn overload(&self) -> Overload {
        Overload { seed: self.seed, ..self.overload }
    }

    /// Sets the number of nodes and drops the weights of removed ones.
    fn set_n(&mut self, n: u16) {
        self.n = n;
        self.weights.retain(|node| node.id < n);
    }

    /// Returns whether another change can be added.
    pub fn can_change(&self) -> bool {
        self.changes.len() < CHANGES_MAX
    }

    /// Sets the changes and selects the last one. Also ensures that the selected node is still in the cluster.
    pub fn set_changes(&mut self, changes: Vec<Change>) {
        self.at = changes.len().saturating_sub(1);
        self.changes = changes;
        let remaining = self.remaining_nodes();
        if !remaining.contains(&self.node) {
            self.node = remaining.first().copied().unwrap_or_default();
        }
    }

    /// Returns the ids of the nodes that remain after all changes.
    pub fn remaining_nodes(&self) -> Vec<u16> {
        nodes_after(&self.nodes(), &self.changes).iter().map(|node| node.id).collect()
    }
}

impl Config for RebalancingConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("data", "Keys to place", &ChoiceSetting { lens: KEY_SET, choices: KEY_SETS, name: key_set_label }),
        row(
            "scheme",
            strings::SCHEME,
            &Limited(&ChoiceSetting { lens: lens!(kind), choices: KINDS, name: strings::scheme }),
        )
        .advanced_choices(&["rendezvous", "jump"]),
        row("n", "Servers at the start", &Limited(&IntegerSetting { lens: N, min: 1, max: N_NODES_MAX, stops: NODES })),
        row("w", "Server weights", &Limited(&Weights)).hint(
            "Here, server A is n0, B is n1, and so on. With n0=2 n3=4, A holds twice as much as the others, and D four \
             times as much. Weights go from 1 to 8.",
        ),
        row(
            "v",
            "Virtual nodes per server",
            &Limited(&IntegerSetting { lens: lens!(vnodes), min: 1, max: VNODES_MAX as u32, stops: VNODES }),
        ),
        row(
            "shards",
            "Shards in total",
            &Limited(&IntegerSetting { lens: lens!(shards), min: 1, max: SHARDS_MAX, stops: SHARDS }),
        ),
        row(
            "split",
            "Split a shard above this size, in GB",
            &IntegerSetting { lens: lens!(split_gb), min: 1, max: SPLIT_GB_MAX, stops: &[] },
        )
        .hint("HBase splits at 10 GB. Two adjacent shards merge if together they hold at most half of this."),
        row(
            "per",
            "Shards per server",
            &IntegerSetting { lens: lens!(per_node), min: 1, max: VNODES_MAX as u32, stops: VNODES },
        ),
        row("keys", "Keys", &Limited(&IntegerSetting { lens: lens!(n_keys), min: 1, max: N_KEYS_MAX, stops: KEYS })),
        row("gb", "Total data, in GB", &IntegerSetting { lens: lens!(gb), min: 1, max: GB_MAX, stops: &[] }),
        row(
            "mbs",
            "Bandwidth per server, MB/s",
            &IntegerSetting { lens: lens!(mbs), min: 1, max: MBS_MAX, stops: &[] },
        )
        .hint(
            "A server can send and receive at this rate at the same time. The busiest link decides how long \
             rebalancing takes.",
        ),
        row("do", "The changes as text", &Limited(&Changes)).hint(
            "Here, server A is n0, B is n1, and so on. You can write: add; add 3; add weight 2; remove n2; fail n0; \
             grow 1.5; shrink 2. Ana’s photos allow one add or one remove.",
        ),
        row("pos", "Ring positions of server E", &Limited(&Positions))
            .hint("One free position from 0 to 59 for each virtual node. You can also drag E."),
        row("seed", "Seed", &SeedSetting { lens: lens!(seed) }).advanced("more"),
        row("at", strings::CHANGES_LIST, &SliderSetting { lens: AT, min: 1, max: |of| of.changes.len().max(1) as u8 }),
        row(
            "key",
            strings::KEY,
            &TextSetting { lens: lens!(key), parse: parse_key, format: String::clone, control: KEY_FIELD },
        ),
        state_row(
            "photo",
            &TextSetting { lens: lens!(photo), parse: parse_photo, format: format_photo, control: Control::Hidden },
        ),
        row(
            "node",
            strings::NODE,
            &TextSetting { lens: lens!(node), parse: parse_node, format: format_node, control: Control::Hidden },
        ),
        row(
            "o",
            "What goes wrong after two minutes",
            &ChoiceSetting { lens: lens!(overload.incident), choices: INCIDENTS, name: incident_label },
        )
        .in_optional_section(),
        row(
            "on",
            "Servers, with ten shards each",
            &IntegerSetting {
                lens: lens!(overload.n_nodes),
                min: NODES_MIN as u32,
                max: OVERLOADED_MAX as u32,
                stops: OVERLOADED,
            },
        )
        .in_optional_section(),
        row(
            "ol",
            "Utilisation before the incident, %",
            &IntegerSetting { lens: lens!(overload.load_percent), min: 1, max: 100, stops: LOADS },
        )
        .in_optional_section(),
        row(
            "ox",
            "Extra load during the incident, %",
            &IntegerSetting { lens: lens!(overload.extra_percent), min: 0, max: 300, stops: EXTRAS },
        )
        .in_optional_section(),
        row(
            "om",
            "Duration of the extra load, min",
            &IntegerSetting { lens: lens!(overload.extra_min), min: 1, max: 30, stops: MINUTES },
        )
        .in_optional_section(),
        row(
            "ot",
            "Failure detector timeout, s",
            &IntegerSetting { lens: lens!(overload.timeout_s), min: 1, max: 60, stops: TIMEOUTS_S },
        )
        .in_optional_section(),
        row(
            "oh",
            "Share of capacity used by a transfer, %",
            &IntegerSetting { lens: lens!(overload.throttle_percent), min: 1, max: 90, stops: THROTTLES },
        )
        .in_optional_section(),
        row(
            "os",
            "Size of a shard, MB",
            &IntegerSetting { lens: lens!(overload.shard_mb), min: 1, max: 60_000, stops: SIZES_MB },
        )
        .in_optional_section(),
        row(
            "oa",
            "Time until the operator responds, min",
            &IntegerSetting { lens: lens!(overload.after_min), min: 0, max: 40, stops: AFTERS_MIN },
        )
        .in_optional_section(),
        row(
            "oo",
            "What the operator does about a slow server",
            &ChoiceSetting { lens: lens!(overload.action), choices: OPERATOR_ACTIONS, name: operator_action },
        )
        .in_optional_section(),
    ];

    fingerprint_field!(trace);
}

fn key_set_label(key_set: KeySet) -> &'static str {
    match key_set {
        KeySet::Photos => "Ana’s 20 photos",
        KeySet::Generated => "Generated keys",
    }
}

fn incident_label(incident: Incident) -> &'static str {
    match incident {
        Incident::Hot => "Server A becomes a hot spot",
        Incident::Surge => "The load rises on all servers",
        Incident::Crash => "Server A crashes",
    }
}

fn operator_action(operator_action: OperatorAction) -> &'static str {
    match operator_action {
        OperatorAction::Wait => "Waits",
        OperatorAction::Shed => "Turns on load shedding",
        OperatorAction::AddNode => "Adds a server",
    }
}

/// A setting that has fewer valid values with the photos than with generated keys.
struct Limited(&'static dyn SettingValue<RebalancingConfig>);

impl SettingValue<RebalancingConfig> for Limited {
    fn read(&self, config: &mut RebalancingConfig, text: &str) -> Result<(), String> {
        let mut next = config.clone();
        self.0.read(&mut next, text)?;
        if next.has_photos() {
            // The other servers' new virtual nodes could land on positions that the user has chosen.
            if next.vnodes != config.vnodes || !next.has_newcomer() {
                next.positions = photos::NEWCOMER_POSITIONS;
            }
            photos::check(&next)?;
        }
        *config = next;
        Ok(())
    }

    fn write(&self, config: &RebalancingConfig) -> String {
        self.0.write(config)
    }

    /// Offers only the valid values.
    fn control(&self, config: &RebalancingConfig) -> Control {
        let is_valid = |text: &str| self.read(&mut config.clone(), text).is_ok();
        match self.0.control(config) {
            Control::Choice(all) if config.has_photos() => {
                Control::Choice(all.into_iter().filter(|(text, _)| is_valid(text)).collect())
            }
            Control::Stops(all) if config.has_photos() => {
                let is_valid = |stop: &&u32| is_valid(&stop.to_string());
                let first = all.iter().take_while(|stop| !is_valid(stop)).count();
                Control::Stops(&all[first..first + all[first..].iter().take_while(is_valid).count()])
            }
            control => control,
        }
    }

    fn read_lenient(&self, config: &mut RebalancingConfig, text: &str, warn: &mut dyn FnMut(String)) {
        if !config.has_photos() {
            self.0.read_lenient(config, text, warn);
        } else if let Err(error) = self.read(config, text) {
            warn(format!("{error}; ignored"));
        }
    }
}

/// Codec for the ring positions of server E: `17 47`.
struct Positions;

impl SettingValue<RebalancingConfig> for Positions {
    fn read(&self, config: &mut RebalancingConfig, text: &str) -> Result<(), String> {
        if !config.has_newcomer() {
            return Err(
                "positions can be chosen only for a server that joins Ana’s photos; use `data=photos`, with `do=add`"
                    .to_owned(),
            );
        }
        let parse = |part| parse_integer(part, 0, u32::from(photos::N_POSITIONS) - 1).map(|position| position as u16);
        let positions: Vec<u16> =
            text.split([' ', ',']).filter(|part| !part.is_empty()).map(parse).collect::<Result<_, _>>()?;
        if positions.len() != usize::from(config.vnodes) {
            return Err(format!("expected one position for each virtual node, such as {}", self.write(config)));
        }
        config.positions[..positions.len()].copy_from_slice(&positions);
        Ok(())
    }

    fn write(&self, config: &RebalancingConfig) -> String {
        let n = if config.has_newcomer() { config.vnodes.into() } else { 0 };
        config.positions.iter().take(n).map(u16::to_string).collect::<Vec<_>>().join(" ")
    }

    fn control(&self, _: &RebalancingConfig) -> Control {
        Control::Text { chars_max: 20 }
    }
}

/// Parses a photo's name, such as `cat`, to its index.
fn parse_photo(text: &str) -> Result<usize, String> {
    let index = PHOTOS.iter().position(|(name, _)| *name == text);
    index.ok_or_else(|| format!("expected one of Ana’s photos, such as cat or boat, not `{}`", truncate(text)))
}

fn format_photo(index: &usize) -> String {
    PHOTOS[*index].0.to_owned()
}

/// Codec for the cluster changes, separated by semicolons. Reading them selects the last one.
struct Changes;

impl SettingValue<RebalancingConfig> for Changes {
    fn read(&self, config: &mut RebalancingConfig, text: &str) -> Result<(), String> {
        config.set_changes(parse_changes(text).map_err(|error| error.to_string())?);
        Ok(())
    }

    fn write(&self, config: &RebalancingConfig) -> String {
        write_changes(&config.changes)
    }

    fn control(&self, _: &RebalancingConfig) -> Control {
        Control::Text { chars_max: 400 }
    }

    /// Reports each invalid change and keeps the others.
    fn read_lenient(&self, config: &mut RebalancingConfig, text: &str, warn: &mut dyn FnMut(String)) {
        let mut changes = Vec::new();
        for part in text.split([';', '\n']).map(str::trim).filter(|part| !part.is_empty()) {
            match parse_changes(part) {
                Ok(_) if changes.len() == CHANGES_MAX => {
                    warn(format!("there can be {CHANGES_MAX} changes at most; the others are left out"));
                    break;
                }
                Ok(parsed) => changes.extend(parsed),
                Err(error) => warn(format!("`{}`: {error}; left out", truncate(part))),
            }
        }
        config.set_changes(changes);
    }
}

/// Codec for node weights: `n0=2 n3=4`. Unlisted nodes have weight 1.
struct Weights;

impl SettingValue<RebalancingConfig> for Weights {
    fn read(&self, config: &mut RebalancingConfig, text: &str) -> Result<(), String> {
        let weights = parse_weights(text)?;
        if let Some(error) = unknown_node(&weights, config.n) {
            return Err(error);
        }
        config.weights = weights;
        Ok(())
    }

    fn write(&self, config: &RebalancingConfig) -> String {
        format_weights(&config.weights)
    }

    fn control(&self, _: &RebalancingConfig) -> Control {
        Control::Number(Quantity::Custom)
    }

    /// Reports the weight of an unknown node and keeps the others.
    fn read_lenient(&self, config: &mut RebalancingConfig, text: &str, warn: &mut dyn FnMut(String)) {
        match parse_weights(text) {
            Ok(mut weights) => {
                if let Some(error) = unknown_node(&weights, config.n) {
                    warn(format!("{error}; its weight is left out"));
                    weights.retain(|node| node.id < config.n);
                }
                config.weights = weights;
            }
            Err(error) => warn(format!("{error}; all have the weight 1 instead")),
        }
    }
}

/// Returns an error message if a weight refers to a node that does not exist.
fn unknown_node(weights: &[Node], n: u16) -> Option<String> {
    let node = weights.iter().find(|node| node.id >= n)?;
    Some(format!("there is no n{} among {n} servers", node.id))
}

/// Parses a node's name, such as `n2`.
pub fn parse_node(text: &str) -> Result<u16, String> {
    let number = text.trim().strip_prefix('n').unwrap_or(text.trim()).parse().ok();
    number.ok_or_else(|| format!("expected a server such as n2, not `{}`", truncate(text)))
}

/// Formats a node's name: `n3`.
fn format_node(node: &u16) -> String {
    format!("n{node}")
}

/// Parses the key to look up, which may be any text within the length limit.
fn parse_key(text: &str) -> Result<String, String> {
    match text.chars().count() {
        1..=KEY_CHARS_MAX => Ok(text.to_owned()),
        _ => Err(format!("expected a key of 1 to {KEY_CHARS_MAX} characters, such as ann")),
    }
}

/// Parses node weights and sorts them by node id.
fn parse_weights(text: &str) -> Result<Vec<Node>, String> {
    let mut weights: Vec<Node> = Vec::new();
    for part in text.split([' ', ',']).filter(|part| !part.is_empty()) {
        let invalid =
            || format!("expected weights from 1 to {WEIGHT_MAX}, such as n0=2 n3=4, not `{}`", truncate(part));
        let (node, weight) = part.split_once('=').ok_or_else(invalid)?;
        let id = parse_node(node).ok().filter(|id| usize::from(*id) < NODES_MAX).ok_or_else(invalid)?;
        let weight = weight.parse().ok().filter(|weight| (1..=WEIGHT_MAX).contains(weight)).ok_or_else(invalid)?;
        if weights.iter().any(|node| node.id == id) {
            return Err(format!("n{id} has two weights; one is enough"));
        }
        let at = weights.iter().position(|node| node.id > id).unwrap_or(weights.len());
        weights.insert(at, Node { id, weight });
    }
    weights.retain(|node| node.weight != 1);
    Ok(weights)
}

/// Formats node weights: `n0=2 n3=4`.
fn format_weights(weights: &[Node]) -> String {
    weights.iter().map(|node| format!("n{}={}", node.id, node.weight)).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        settings::check::<RebalancingConfig>(
            "n=5&v=8&scheme=mod&keys=1M&w=n3=4, n0=2 n1=1&do=add; fail n3",
            expect![[r#"
            scheme=mod&w=n0=2+n3=4&keys=1000000&do=add;+fail+n3
        "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        settings::check::<RebalancingConfig>(
            "n=0&v=1000&w=n9=2&keys=2M&do=add;explode;remove n1&at=7&node=x&scheme=md5&colour=red",
            expect![[r#"
                do=add;+remove+n1
                scheme: expected mod, fixed, dynamic, per-node, ring, rendezvous, jump, not `md5`; used ring instead
                n: expected a whole number from 1 to 1000, not `0`; used 5 instead
                w: there is no n9 among 5 servers; its weight is left out
                v: expected a whole number from 1 to 256, not `1000`; used 8 instead
                keys: expected a whole number from 1 to 1000000, not `2M`; used 10000 instead
                do: `explode`: expected a change such as `add`, `remove n2`, `fail n0`, `grow 10` or `shrink 2`, not `explode`; left out
                at: expected a number from 1 to 2, not `7`; used 2 instead
                node: expected a server such as n2, not `x`; used n0 instead
                colour: this page has no such setting and ignored it; it knows data, scheme, n, w, v, shards, split, per, keys, gb, mbs, do, pos, seed, at, key, photo, node, o, on, ol, ox, om, ot, oh, os, oa, oo, trace"#]],
        );
    }

    #[test]
    fn photos_bring_their_own_defaults_and_keep_dragged_positions() {
        settings::check::<RebalancingConfig>(
            "pos=3,47&v=2&n=4&keys=20&photo=boat&data=photos",
            expect![[r#"
            data=photos&v=2&pos=3+47&photo=boat
        "#]],
        );
    }

    #[test]
    fn photos_reject_what_they_cannot_draw() {
        settings::check::<RebalancingConfig>(
            "data=photos&scheme=jump&n=5&v=5&shards=6&keys=21&do=add;add&pos=29&photo=me",
            expect![[r#"
                data=photos
                scheme: with Ana’s photos, the scheme is mod, ring or fixed; choose generated keys for anything else; ignored
                n: with Ana’s photos, the cluster starts with 4 equal servers; choose generated keys for anything else; ignored
                v: with Ana’s photos, a server has at most 4 virtual nodes; choose generated keys for anything else; ignored
                shards: with Ana’s photos, there are 12 shards; choose generated keys for anything else; ignored
                keys: with Ana’s photos, there are 20 keys; choose generated keys for anything else; ignored
                do: with Ana’s photos, there is at most one change: `add`, or `remove n0` to `remove n3`; choose generated keys for anything else; ignored
                pos: position 29 is taken; choose a free one; ignored
                photo: expected one of Ana’s photos, such as cat or boat, not `me`; used cat instead"#]],
        );
        settings::check::<RebalancingConfig>(
            "data=photos&pos=60",
            expect![[r#"
            data=photos
            pos: expected a whole number from 0 to 59, not `60`; ignored"#]],
        );
        settings::check::<RebalancingConfig>(
            "data=photos&pos=1 2",
            expect![[r#"
            data=photos
            pos: expected one position for each virtual node, such as 17; ignored"#]],
        );
        settings::check::<RebalancingConfig>(
            "pos=1",
            expect![[r#"

            pos: positions can be chosen only for a server that joins Ana’s photos; use `data=photos`, with `do=add`; ignored"#]],
        );
    }

    #[test]
    fn weights_must_refer_to_existing_nodes() {
        let mut config = RebalancingConfig::default();
        assert_eq!(Weights.read(&mut config, "n4=2 n5=3"), Err("there is no n5 among 5 servers".to_owned()));
        assert_eq!(Weights.read(&mut config, "n4=2 n1=3"), Ok(()));
        config.set_n(4);
        assert_eq!(Weights.write(&config), "n1=3");
    }
}

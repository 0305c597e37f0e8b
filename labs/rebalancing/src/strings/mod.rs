//! UI strings and text report of the rebalancing lab.

pub mod picture;

use faultline_lab_kit::goals::ConditionText;
use faultline_model::partitioning::placement::formulas::ClosedForm;
use faultline_model::partitioning::placement::rebalance::{
    Change, Cost, Load, MigrationSource, Stage, State, write_changes,
};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{
    counted, fixed, format_thousands, nonzero_percent, pluralise_large, two_unit_duration,
};

use super::picture::caption::photo_caption;
use super::picture::rule::Rule;
use super::picture::view_model::ViewModel;
use super::run::{self, CLIENTS, RebalancingRun, SchemeResult};
use super::settings::{KeySet, RebalancingConfig, SchemeKind};
use super::tabs::overload::OverloadRuns;

pub const VISUALISATION: &str = "The keys that move";
pub const SETTINGS: &str = "Story and controls";
pub const KEY_SET: &str = "Keys to place";
pub const POSITIONS: &str = "Ring positions of server E";
pub const POSITIONS_HINT: &str = "One free position from 0 to 59 for each virtual node. You can also drag E.";
pub const PHOTOS_HINT: &str = "The photos’ hashes and the ring positions were chosen for this example. Generated keys \
    have real hashes and random positions, on up to 1,000 servers and under seven schemes.";
pub const SERVERS: &str = "Servers";
pub const SCHEME: &str = "Scheme";
pub const NODES: &str = "Servers at the start";
pub const VNODES: &str = "Virtual nodes per server";
pub const PER_NODE: &str = "Shards per server";
pub const SHARDS: &str = "Shards in total";
pub const SPLIT: &str = "Split a shard above this size, in GB";
pub const SPLIT_HINT: &str =
    "HBase splits at 10 GB. Two adjacent shards merge if together they hold at most half of this.";
pub const KEYS: &str = "Keys";
pub const KEYS_TEXT: &str = "Exact number of keys";
pub const GB: &str = "Total data, in GB";
pub const MBS: &str = "Bandwidth per server, MB/s";
pub const MBS_HINT: &str = "A server can send and receive at this rate at the same time. The busiest \
    link decides how long rebalancing takes.";
pub const WEIGHTS: &str = "Server weights";
pub const WEIGHTS_HINT: &str = "Here, server A is n0, B is n1, and so on. With n0=2 n3=4, A holds twice as much as the others, and D four times as much. Weights go from 1 to 8.";
pub const SEED: &str = "Seed";
pub const MORE: &str = "Keys, data and bandwidth";

pub const ACTIONS: &str = "Change the cluster";
pub const ADD: &str = "Add a server";
pub const NODE: &str = "Server";
pub const REMOVE: &str = "Remove";
pub const FAIL: &str = "Crash";
pub const GROW: &str = "Double the data";
pub const CHANGES: &str = "The changes as text";
pub const CHANGES_HINT: &str = "Here, server A is n0, B is n1, and so on. You can write: add; add 3; add weight 2; remove n2; fail n0; grow 1.5; shrink 2. Ana’s photos allow one add or one remove.";
pub const KEY: &str = "Find a key";
pub const ASKING: &str = "The result stays hidden until you have made your prediction.";
pub const CHANGES_LIST: &str = "Change to show";

pub const COMPARED: &str = "The same change under every scheme";
pub const MOVED: &str = "Keys that move";
pub const FULLEST: &str = "Fullest server";
pub const TIME: &str = "Time";
pub const BAR_HINT: &str = "The mark on each bar is the minimum that must move if the servers start and end with their \
    fair shares. A scheme can move less only where the shares are uneven. The fullest server is shown as a multiple of its \
    fair share.";

pub const RUNNING: &str = "Placing the keys …";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub const METRICS: &str = "Your cluster and the formulae";
pub const METRICS_HEAD: [&str; 7] = [
    "Scheme",
    "Keys that move",
    "Expected share",
    "Moved between old servers",
    "Coefficient of variation",
    "Expected variation",
    "Cost of a lookup",
];
pub const CLIENTS_TITLE: &str = "Sticky sessions: do clients keep their server?";
pub const CLIENTS_HEAD: [&str; 3] = ["Client", "Hash mod N", "Consistent hashing"];
pub const FLOWS: &str = "Transfers between servers";
pub const FLOWS_HEAD: [&str; 3] = ["From", "To", "Keys"];
pub const LOADS: &str = "Keys per server, before and after";
pub const LOADS_HEAD: [&str; 5] = ["Server", "Keys before", "Keys after", "Sends", "Receives"];
/// Maximum number of nodes listed.
pub const LOADS_MAX: usize = 32;
pub const NOTHING_CHANGES: &str = "Nothing has changed yet. Add a server.";
pub const NONE: &str = "–";
pub const BACKUP: &str = "a backup";
pub const SCHEME_COLUMN: &str = "Scheme";
pub const METRICS_HINT: &str = "A formula gives the mean over all possible ring positions and keys. This \
    cluster is only one case, so it can differ, especially with few keys. The coefficient of variation \
    measures how uneven the servers are. With N servers, it is √((N − 1)/(NV + 1)) on a ring with V virtual nodes \
    each, and √((N − 1)/keys) if each key is placed independently.";

pub const SAMPLING: &str =
    "This appears shortly after you change the settings. It needs at least one change to the cluster.";
pub const MOVED_CURVE: &str = "How much moves when a server joins";
pub const MOVED_CURVE_DESCRIPTION: &str = "The share of keys that move when one server joins, against the number of \
    servers. In a large cluster, hash mod N moves nearly all keys, and a ring moves very few.";
pub const MOVED_X: &str = "Servers before";
pub const MOVED_Y: &str = "Keys that move, %";
pub const MOD_SAMPLED: &str = "Hash mod N, sampled";
pub const MOD_CLOSED: &str = "N/(N + 1)";
pub const RING_SAMPLED: &str = "Ring, sampled";
pub const RING_CLOSED: &str = "1/(N + 1)";
pub const CURVE_HINT: &str = "The sampled line is the mean of 40 clusters with different ring positions \
    and keys. The band is its 95 % confidence interval.";
pub const EVEN_CURVE: &str = "How evenly a ring spreads the keys";
pub const EVEN_X: &str = "Virtual nodes per server";
pub const EVEN_Y: &str = "Coefficient of variation";
pub const EVEN_SAMPLED: &str = "Sampled, with 10,000 keys";
pub const EVEN_CLOSED: &str = "√((N − 1)/(NV + 1)), plus sampling noise";
pub const TOKENS: &str = "The effect of virtual nodes";
pub const TOKENS_HEAD: [&str; 5] = [
    "Virtual nodes per server",
    "Keys that move",
    "Fullest server",
    "Coefficient of variation",
    "Senders to receivers",
];
pub const TOKENS_HINT: &str = "These rings have random positions and up to 10,000 generated keys. With one position \
    (token) per server, chance decides how much of the ring \
    each server gets. A new server takes keys only from its successor, and a failed server leaves all its keys \
    to its successor. That is why databases give each server many virtual nodes, or use a table of shards.";

/// Describes the load-balance chart for screen readers.
pub fn balance_description(n_nodes: u16, first: f64) -> String {
    format!(
        "The coefficient of variation of the loads of {n_nodes} servers on a ring, by virtual nodes per server. It is {} with one, and falls with the square root of their number.",
        fixed(first, 3)
    )
}

/// Returns the hint below the load-balance chart.
pub fn balance_hint(n_nodes: u16, largest: f64) -> String {
    format!(
        "These are {n_nodes} servers. With one position each, the fullest has {} times its fair share on average: 1 + 1/2 + … + 1/{n_nodes}.",
        fixed(largest, 2)
    )
}

/// Formats how many nodes send keys and how many receive them during a change.
pub fn senders_and_receivers(stage: &Stage) -> String {
    let count = |metric: fn(&Load) -> u32| stage.loads.iter().filter(|load| metric(load) > 0).count();
    let from = count(|load| load.n_sent);
    let to = count(|load| load.n_received);
    match stage.n_flows {
        0 => "none".to_owned(),
        _ => format!("{from} to {to}"),
    }
}

pub fn key_set(key_set: KeySet) -> &'static str {
    match key_set {
        KeySet::Photos => "Ana’s 20 photos",
        KeySet::Generated => "Generated keys",
    }
}

/// Returns the names of the photos' changes: none, E joins, and `leaving` leaves.
pub fn photo_changes(leaving: u16) -> [String; 3] {
    ["A to D".to_owned(), "E joins".to_owned(), format!("{} leaves", node_label(leaving))]
}

/// Returns the name of a partitioning scheme.
pub fn scheme(kind: SchemeKind) -> &'static str {
    match kind {
        SchemeKind::ModN => "Hash mod N",
        SchemeKind::Fixed => "Fixed number of shards",
        SchemeKind::Dynamic => "Dynamic shards",
        SchemeKind::PerNode => "Shards per server",
        SchemeKind::Ring => "Consistent hashing",
        SchemeKind::Rendezvous => "Rendezvous hashing",
        SchemeKind::Jump => "Jump hashing",
    }
}

/// Returns the short name of a partitioning scheme.
pub fn scheme_short(kind: SchemeKind) -> &'static str {
    match kind {
        SchemeKind::Fixed => "Fixed shards",
        SchemeKind::Ring => "Ring",
        SchemeKind::Rendezvous => "Rendezvous",
        kind => scheme(kind),
    }
}

/// Explains why a scheme has no parameter.
pub fn no_setting(kind: SchemeKind) -> &'static str {
    match kind {
        SchemeKind::ModN => "The remainder of hash ÷ N picks the server.",
        SchemeKind::Rendezvous => "Each server gets a score for the key, and the highest score wins.",
        _ => "The hash gives the server’s number, so only the last server can leave.",
    }
}

/// Converts a fraction to millionths.
pub fn ppm(share: f64) -> u32 {
    (share * 1e6 + 0.5) as u32
}

/// Formats a number of bytes with a decimal unit.
pub fn bytes(bytes: u64) -> String {
    let units = [(1_000_000_000_000, "TB"), (1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    match units.into_iter().find(|(unit, _)| bytes >= *unit) {
        Some((unit, name)) => format!("{}\u{a0}{name}", fixed(bytes as f64 / unit as f64, 1)),
        None => format!("{bytes}\u{a0}B"),
    }
}

/// Formats thousandths as a factor.
pub fn format_factor(permille: u32) -> String {
    format!("{}\u{a0}×", fixed(f64::from(permille) / 1_000.0, 2))
}

/// Formats a coefficient of variation given in millionths.
pub fn cv(ppm: u32) -> String {
    fixed(f64::from(ppm) / 1_000_000.0, 3)
}

/// Formats the share of keys that a scheme moves, or says that it does not support the change.
pub fn moved_short(result: &SchemeResult, at: usize) -> String {
    match (result.stage(at), &result.outcome) {
        (Some((_, stage, _)), _) => nonzero_percent(stage.moved_ppm(), 1),
        (None, Err(_)) => "not possible".to_owned(),
        (None, Ok(_)) => NONE.to_owned(),
    }
}

/// Formats the load of the fullest node relative to its fair share. Omits it if the scheme placed fewer keys than the
/// others, since sampling noise alone would then skew the comparison.
pub fn fullest_short(config: &RebalancingConfig, result: &SchemeResult, at: usize) -> String {
    match result.stage(at) {
        None => NONE.to_owned(),
        Some(_) if result.n_keys < config.n_keys => "not compared".to_owned(),
        Some((_, _, after)) => format_factor(after.balance.max_permille),
    }
}

/// Explains why a scheme's fullest node is not compared. Returns `None` if all schemes placed all keys.
pub fn fewer_keys(config: &RebalancingConfig, run: &RebalancingRun) -> Option<String> {
    let result = run.results.iter().find(|result| result.outcome.is_ok() && result.n_keys < config.n_keys)?;
    Some(format!(
        "{} needs a score for each key on each server, so only {} keys are placed here. With so few keys, chance makes the servers less even than under the other schemes.",
        scheme(result.kind),
        format_thousands(result.n_keys.into())
    ))
}

pub fn time_short(result: &SchemeResult, at: usize) -> String {
    result.stage(at).map_or_else(|| NONE.to_owned(), |(_, stage, _)| two_unit_duration(stage.duration))
}

/// Formats the share of keys that move between nodes that exist both before and after the change.
pub fn between_old(result: &SchemeResult, at: usize) -> String {
    let share = |stage: &Stage| u64::from(stage.n_between_old) * 1_000_000 / u64::from(stage.n_kept.max(1));
    result.stage(at).map_or_else(|| NONE.to_owned(), |(_, stage, _)| nonzero_percent(share(stage) as u32, 1))
}

/// Formats a change as a numbered heading: `2. Server D fails`.
pub fn change_heading(at: usize, change: Change) -> String {
    format!("{}. {}", at + 1, describe_change(change))
}

/// Says how many keys a change moves under one scheme.
pub fn outcome(result: &SchemeResult, at: usize) -> String {
    match (result.stage(at), &result.outcome) {
        (Some((_, stage, _)), _) => {
            let moved = nonzero_percent(stage.moved_ppm(), 1);
            let all = pluralise_large(stage.n_kept.into(), "key");
            format!("{}: {moved} of {all} move.", describe_change(stage.change))
        }
        (None, Err(error)) => format!("{} cannot do this ({error}).", scheme(result.kind)),
        (None, Ok(_)) => NOTHING_CHANGES.to_owned(),
    }
}

fn describe_change(change: Change) -> String {
    let factor = |tenths: u32| fixed(f64::from(tenths) / 10.0, u32::from(!tenths.is_multiple_of(10)));
    match change {
        Change::Add { n: 1, weight: 1 } => "A server joins".to_owned(),
        Change::Add { n: 1, weight } => format!("A server of weight {weight} joins"),
        Change::Add { n, weight: 1 } => format!("{n} servers join"),
        Change::Add { n, weight } => format!("{n} servers of weight {weight} join"),
        Change::Remove(node) => format!("Server {} leaves", node_label(node)),
        Change::Fail(node) => format!("Server {} fails", node_label(node)),
        Change::Grow { factor_tenths } => format!("The data grows to {} times its size", factor(factor_tenths)),
        Change::Shrink { factor_tenths } => format!("The data shrinks to 1/{} of its size", factor(factor_tenths)),
    }
}

/// Says which node serves the keys during a migration.
pub fn migration_source(source: MigrationSource) -> String {
    match source {
        MigrationSource::Nobody => "Nothing has to move.".to_owned(),
        MigrationSource::OldOwner => "Until a key has arrived, its old server still serves it.".to_owned(),
        MigrationSource::CopiesOf(node) => {
            format!(
                "Server {} is gone. Other servers that hold copies of its keys serve and send them.",
                node_label(node)
            )
        }
        MigrationSource::BackupOf(node) => {
            format!("Server {} is gone. Its data comes from a backup.", node_label(node))
        }
    }
}

/// Explains which server owns the selected generated key, and why.
pub fn explain_owner(vm: &ViewModel) -> String {
    let name = &vm.lookup.name;
    let hash = vm.lookup.hash;
    let Some([before, after]) = vm.lookup.owners.map(|owners| owners.map(node_label)) else { return String::new() };
    let reason = match (vm.kind, &vm.rule) {
        (SchemeKind::ModN, Some(Rule::Slots(slots))) => {
            format!("hash mod {} = {}", slots.len(), hash % slots.len() as u64)
        }
        (SchemeKind::Ring, _) => format!("the next server clockwise is {after}"),
        (SchemeKind::Rendezvous, _) => format!("server {after} has the highest score"),
        (SchemeKind::Jump, _) => format!("the hash jumps to {after}’s bucket"),
        _ => format!("its shard belongs to {after}"),
    };
    let result = if before == after { format!("is on {after}") } else { format!("moves from {before} to {after}") };
    format!("{name} (hash {:08x} …): {reason}, so it {result}.", hash >> 32)
}

/// Returns the hint above the list of nodes, which says whether the list is truncated.
pub fn loads_hint(stage: &Stage) -> String {
    let n = stage.loads.len();
    let left_out =
        if n > LOADS_MAX { format!("These are the first {LOADS_MAX} of {n} servers. ") } else { String::new() };
    format!("{left_out}{}", migration_source(stage.migration_source))
}

/// Returns the hint above the list of transfers, which says whether the list is truncated.
pub fn flows_hint(stage: &Stage) -> String {
    let n = stage.n_flows;
    match stage.flows.len() as u32 {
        n_listed if n_listed < n => {
            format!("These are the {n_listed} largest of {} transfers.", format_thousands(n.into()))
        }
        1 => "1 transfer.".to_owned(),
        _ => format!("{n} transfers, the largest first."),
    }
}

/// Describes the cost of a key lookup: hashes, comparisons and table size.
pub fn lookup_cost(config: &RebalancingConfig, kind: SchemeKind, state: &State) -> String {
    let units = state.nodes.iter().map(|(node, _)| u32::from(node.weight)).sum();
    let cost = Cost::for_scheme(config.scheme(kind), units, state.n_shards);
    let hashes =
        fixed(f64::from(cost.n_hashes_hundredths) / 100.0, u32::from(!cost.n_hashes_hundredths.is_multiple_of(100)));
    let compared = match cost.n_comparisons {
        0 => String::new(),
        n => format!(", {}", pluralise_large(n.into(), "comparison")),
    };
    let s = if hashes == "1" { "hash" } else { "hashes" };
    format!("{hashes} {s}{compared}, a table of {}", counted(cost.n_entries.into(), "entry", "entries"))
}

/// Says how many of the example clients change servers under hash mod N and under consistent hashing.
pub fn clients([by_mod, by_ring]: [usize; 2]) -> String {
    format!(
        "Hash mod N reassigns {by_mod} of 10 clients, and consistent hashing reassigns {by_ring}. A reassigned client \
         loses its session."
    )
}

/// Formats a client's server before and after the change.
pub fn client(owners: [u16; 2]) -> String {
    if owners[0] == owners[1] {
        node_label(owners[0])
    } else {
        format!("{} → {} ✗", node_label(owners[0]), node_label(owners[1]))
    }
}

// --- The report

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &RebalancingConfig, run: &RebalancingRun) -> String {
    let mut lines = vec![cluster_line(config), format!("Changes: {}", write_changes(&config.changes))];
    for result in &run.results {
        scheme_lines(config, result, &mut lines);
    }

    lines.push(format!("Shown: {}", scheme(config.kind)));
    if let Some((_, stage, _)) = run.result(config.kind).stage(config.at) {
        lines.push(migration_source(stage.migration_source));
        lines.extend(stage.loads.iter().take(LOADS_MAX).map(load_line));
    }

    let is_asking = false;
    let vm = ViewModel::new(config, run, is_asking);
    if config.has_photos() {
        lines.push(format!("Photos: {}", picture::description(&vm)));
        lines.push(format!("Caption: {}", photo_caption(&vm)));
    } else {
        lines.push(explain_owner(&vm));
        lines.extend(client_lines(config, run));
    }

    lines.extend(overload::lines(&OverloadRuns::compute(&config.overload())));
    // Content files use ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}

fn cluster_line(config: &RebalancingConfig) -> String {
    format!(
        "Cluster: {}, {}, {}, {} MB/s each, seed {}",
        pluralise_large(config.n.into(), "server"),
        pluralise_large(config.n_keys.into(), "key"),
        bytes(u64::from(config.gb) * 1_000_000_000),
        format_thousands(config.mbs.into()),
        config.seed
    )
}

fn load_line(load: &Load) -> String {
    let keys = |n: Option<u32>| n.map_or("not there".to_owned(), |n| pluralise_large(n.into(), "key"));
    format!("Server {}: {} before, {} after", node_label(load.node.id), keys(load.n_before), keys(load.n_after))
}

fn scheme_lines(config: &RebalancingConfig, result: &SchemeResult, lines: &mut Vec<String>) {
    let name = scheme(result.kind);
    let outcome = match &result.outcome {
        Ok(outcome) => outcome,
        Err(error) => return lines.push(format!("{name}: not possible, {error}")),
    };
    if result.n_keys < config.n_keys {
        let n_keys = format_thousands(result.n_keys.into());
        lines.push(format!("{name}: {n_keys} of the keys, too few to compare how even the servers are"));
    }

    for at in 0..outcome.stages.len() {
        change_lines(config, result, at, lines);
    }

    let Some(state) = outcome.states.last() else { return };
    if outcome.stages.is_empty() {
        lines.push(format!("{name}: {}", balance_sentence(None, state)));
    }
    lines.push(format!("{name}: a look-up needs {}", lookup_cost(config, result.kind, state)));
    if state.n_shards > 0 {
        lines.push(format!("{name}: {} in the end", pluralise_large(state.n_shards.into(), "shard")));
    }
}

/// Adds the lines about the change at index `at` under one scheme.
fn change_lines(config: &RebalancingConfig, result: &SchemeResult, at: usize, lines: &mut Vec<String>) {
    let Some((before, stage, after)) = result.stage(at) else { return };
    let closed_form = run::closed_form(config, result, at);
    let mut name = scheme(result.kind).to_owned();
    if result.stages().len() > 1 {
        name += &format!(", {}", change_heading(at, stage.change));
    }

    lines.push(format!("{name}: {}", moved_sentence(closed_form, stage, before, after)));
    if stage.n_between_old > 0 {
        lines.push(format!("{name}: {} of the keys move between servers that stay", between_old(result, at)));
    }
    lines.push(format!("{name}: {}", transfer_sentence(result, stage)));
    let closed_cv = closed_form.and_then(|closed_form| closed_form.cv_after);
    lines.push(format!("{name}: {}", balance_sentence(closed_cv, after)));
}

/// Formats the moved share: `90.9 % of the keys move (formula 90.91 %, even spread 9.09 %)`.
fn moved_sentence(closed_form: Option<ClosedForm>, stage: &Stage, before: &State, after: &State) -> String {
    let closed_form = closed_form.and_then(|closed_form| closed_form.moved);
    let closed_form =
        closed_form.map(|share| format!("formula {}, ", nonzero_percent(ppm(share), 2))).unwrap_or_default();
    let minimum = nonzero_percent(run::min_moved_ppm(before, after), 2);
    format!("{} of the keys move ({closed_form}even spread {minimum})", nonzero_percent(stage.moved_ppm(), 1))
}

fn transfer_sentence(result: &SchemeResult, stage: &Stage) -> String {
    let data = bytes(u64::from(stage.n_moved) * result.key_bytes);
    match stage.busiest {
        Some((node, is_sending)) => {
            let direction = if is_sending { "out of" } else { "into" };
            format!("{data} move in {}, the busiest link is the one {direction} {}", stage.duration, node_label(node))
        }
        None => "no data move".to_owned(),
    }
}

fn balance_sentence(closed_cv: Option<f64>, state: &State) -> String {
    let closed_form = closed_cv.map(|closed_form| format!(" (formula {})", fixed(closed_form, 3))).unwrap_or_default();
    let even = state.balance;
    format!(
        "the fullest server has {} its fair share, the emptiest {}, coefficient of variation {}{closed_form}",
        format_factor(even.max_permille),
        format_factor(even.min_permille),
        cv(even.cv_ppm)
    )
}

fn client_lines(config: &RebalancingConfig, run: &RebalancingRun) -> Vec<String> {
    let owners = [SchemeKind::ModN, SchemeKind::Ring].map(|kind| run::clients(config, run.result(kind)));
    let [Some(by_mod), Some(by_ring)] = owners else { return Vec::new() };
    let moved = |owners: &[[u16; 2]]| owners.iter().filter(|owners| owners[0] != owners[1]).count();
    let mut lines = vec![report_clients([moved(&by_mod), moved(&by_ring)])];
    lines.extend(CLIENTS.iter().zip(by_mod.iter().zip(&by_ring)).map(|(name, (by_mod, by_ring))| {
        format!("Client {name}: {} by hash mod N, {} by consistent hashing", client(*by_mod), client(*by_ring))
    }));
    lines
}

fn report_clients(n_moved: [usize; 2]) -> String {
    if n_moved == [0, 0] {
        return "All 10 clients stay with their server.".to_owned();
    }
    format!(
        "With hash mod N, {} of 10 clients go to another server. With consistent hashing, it is {} of 10. So neither can promise “always”. A client that changes its server loses its session.",
        n_moved[0], n_moved[1]
    )
}

// --- Challenge conditions

pub fn goal_scheme(kind: SchemeKind) -> String {
    format!("Scheme: {}{}", scheme(kind), if kind == SchemeKind::Ring { " (a ring)" } else { "" })
}

pub fn goal_keys(max: &str, now: u32) -> ConditionText {
    ConditionText::now(format!("No server holds more than {max} keys"), format_thousands(now.into()))
}

pub fn goal_moved_keys(max: &str, now: u64) -> ConditionText {
    ConditionText::now(format!("At most {max} keys move"), format_thousands(now))
}

pub fn goal_nodes(n: &str, now: usize) -> ConditionText {
    ConditionText::now(format!("At least {n} servers at the end"), now)
}

pub fn goal_moved(max: &str, now: &str) -> ConditionText {
    let wanted = format!("No change moves more than {max}\u{a0}% of the keys");
    ConditionText::now(wanted, format!("{now}\u{a0}%"))
}

pub fn goal_fullest(max: &str, now: &str) -> ConditionText {
    let wanted = format!("At the end, the fullest server has at most {max} × its fair share");
    ConditionText::now(wanted, format!("{now}\u{a0}×"))
}

pub fn goal_duration(max: &str, now: &str) -> ConditionText {
    ConditionText::now(format!("No change takes longer than {max}"), now)
}

pub fn goal_table(max: &str, now: &str) -> ConditionText {
    ConditionText::now(format!("The lookup table has at most {max} entries"), now)
}

pub fn goal_gone(node: u16) -> String {
    format!("Server {} is gone at the end", node_label(node))
}

pub fn goal_mbs(max: &str) -> String {
    format!("At most {max}\u{a0}MB/s per server")
}

pub fn goal_gb(min: &str) -> String {
    format!("At least {min}\u{a0}GB at the start")
}

/// UI strings of the overload figure.
pub mod overload {
    use faultline_model::partitioning::placement::overload::{
        Incident, OperatorAction, OverloadOutcome, RebalancingMode,
    };
    use faultline_platform::format::{format_thousands, percent_from_permille, pluralise};

    use crate::tabs::overload::{MODES, OverloadRuns};

    pub const TITLE: &str = "Automatic or manual rebalancing?";
    pub const INCIDENT: &str = "What goes wrong after two minutes";
    pub const LOAD: &str = "Utilisation before the incident, %";
    pub const EXTRA: &str = "Extra load during the incident, %";
    pub const THROTTLE: &str = "Share of capacity used by a transfer, %";
    pub const TIMEOUT: &str = "Failure detector timeout, s";
    pub const AFTER: &str = "Time until the operator responds, min";
    pub const OPERATOR_ACTION: &str = "What the operator does about a slow server";
    pub const NODES: &str = "Servers, with ten shards each";
    pub const MINUTES: &str = "Duration of the extra load, min";
    pub const SHARD_MB: &str = "Size of a shard, MB";
    pub const TIME: &str = "Time, min";
    pub const FAILING: &str = "Failed requests, %";

    pub fn incident(incident: Incident) -> &'static str {
        match incident {
            Incident::Hot => "Server A becomes a hot spot",
            Incident::Surge => "The load rises on all servers",
            Incident::Crash => "Server A crashes",
        }
    }

    pub fn operator_action(operator_action: OperatorAction) -> &'static str {
        match operator_action {
            OperatorAction::Wait => "Waits",
            OperatorAction::Shed => "Turns on load shedding",
            OperatorAction::AddNode => "Adds a server",
        }
    }

    pub fn mode(mode: RebalancingMode) -> &'static str {
        match mode {
            RebalancingMode::Cluster => "Automatic",
            RebalancingMode::Human => "Manual",
        }
    }

    /// Compares the failure rates under automatic and manual rebalancing.
    pub fn description(runs: &OverloadRuns) -> String {
        let [cluster, human] = &runs.0;
        let better = match (cluster.failed_permille(), human.failed_permille()) {
            (cluster, human) if cluster > human => "Here the operator does better.",
            (cluster, human) if cluster < human => "Here automation does better.",
            _ => "Both do equally well.",
        };
        format!(
            "With automatic rebalancing, {} of the requests fail. With an operator, {} fail. {better}",
            percent_from_permille(cluster.failed_permille().into(), 1),
            percent_from_permille(human.failed_permille().into(), 1)
        )
    }

    /// Returns the figure's lines in the text report.
    pub fn lines(runs: &OverloadRuns) -> Vec<String> {
        let line = |(mode, outcome): (&RebalancingMode, &OverloadOutcome)| {
            let last = match outcome.last_failure_s() {
                Some(second) => format!("the last request failed after {} min", second / 60),
                None => "no request failed".to_owned(),
            };
            format!(
                "Overload, {}: {} of {} requests failed, {} were answered late; at most {} declared dead at once, false alarms: {}; {}; longest wait {}\u{a0}s; {last}",
                if *mode == RebalancingMode::Cluster { "the cluster decides" } else { "a human decides" },
                percent_from_permille(outcome.failed_permille().into(), 1),
                format_thousands(outcome.n_asked),
                percent_from_permille(outcome.late_permille().into(), 1),
                outcome.n_suspected_max,
                outcome.n_false_positives,
                pluralise(outcome.n_transfers as usize, "transfer"),
                outcome.wait_max_ms() / 1_000
            )
        };
        MODES.iter().zip(&runs.0).map(line).collect()
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn a_single_transfer_is_singular() {
        let config = RebalancingConfig::from_query("n=4&v=1&seed=7&do=add").0;
        let run = RebalancingRun::compute(&config);
        assert_eq!(flows_hint(&run.result(config.kind).stages()[0]), "1 transfer.");
    }

    #[test]
    fn equal_percentages_are_a_tie() {
        let mut runs = OverloadRuns::compute(&RebalancingConfig::default().overload());
        for (outcome, n_failed) in runs.0.iter_mut().zip([101, 102]) {
            (outcome.n_asked, outcome.n_failed) = (100_000, n_failed);
        }
        assert!(overload::description(&runs).ends_with("Both do equally well."));
    }
}

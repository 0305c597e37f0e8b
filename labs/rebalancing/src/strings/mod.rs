//! The words that several files of the rebalancing lab share, and its text report.

pub mod picture;

use faultline_lab_kit::layout::Outcomes;
use faultline_model::partitioning::placement::formulas::ClosedForm;
use faultline_model::partitioning::placement::rebalance::{
    Change, Cost, Load, MigrationSource, Stage, State, write_changes,
};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{counted, fixed, format_thousands, nonzero_percent, pluralise_large};

use super::picture::caption::photo_caption;
use super::picture::rule::Rule;
use super::picture::view_model::ViewModel;
use super::run::{self, CLIENTS, RebalancingRun, SchemeResult};
use super::settings::{RebalancingConfig, SchemeKind};
use super::tabs::overload::OverloadRuns;

pub const SETTINGS: &str = "Story and controls";
pub const SCHEME: &str = "Scheme";
pub const MORE: &str = "Keys, data and bandwidth";
pub const ACTIONS: &str = "Change the cluster";
pub const NODE: &str = "Server";
pub const KEY: &str = "Find a key";
pub const CHANGES_LIST: &str = "Change to show";
pub const COMPARED: &str = "The same change under every scheme";
pub const METRICS: &str = "Your cluster and the formulae";
pub const CLIENTS_TITLE: &str = "Sticky sessions: do clients keep their server?";
pub const LOADS: &str = "Keys per server, before and after";
/// Maximum number of nodes listed.
pub const LOADS_MAX: usize = 32;
pub const NOTHING_CHANGES: &str = "Nothing has changed yet. Add a server.";
pub const NONE: &str = "–";
pub const MOVED_CURVE: &str = "How much moves when a server joins";
pub const EVEN_CURVE: &str = "How evenly a ring spreads the keys";
pub const TOKENS: &str = "The effect of virtual nodes";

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

    let vm = ViewModel::new(config, run, Outcomes::Shown);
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

/// UI strings of the overload figure.
pub mod overload {
    use faultline_model::partitioning::placement::overload::{OverloadOutcome, RebalancingMode};
    use faultline_platform::format::{format_thousands, percent_from_permille, pluralise};

    use crate::tabs::overload::{MODES, OverloadRuns};

    pub const TITLE: &str = "Automatic or manual rebalancing?";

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

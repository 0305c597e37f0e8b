//! The caption of the rebalancing lab: how many keys the selected change moves, and why.

use faultline_model::partitioning::placement::rebalance::{Change, Stage, State};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{fixed, join_words, nonzero_percent};

use super::rule::Rule;
use super::view_model::{Server, ViewModel};
use crate::run::{SchemeResult, min_moved_ppm};
use crate::settings::{RebalancingConfig, SchemeKind};
use crate::strings;

/// Explains the selected change, or describes the cluster if it has not changed.
pub fn caption(config: &RebalancingConfig, result: &SchemeResult, vm: &ViewModel) -> String {
    if vm.is_hidden() {
        "The result stays hidden until you have made your prediction.".to_owned()
    } else if vm.has_photos() {
        photo_caption(vm)
    } else {
        generated_caption(config, result)
    }
}

/// Explains the change to the photos in one line, or the selected photo's lookup if nothing changes.
pub fn photo_caption(vm: &ViewModel) -> String {
    let Some(changed) = vm.servers.iter().find(|server| server.has_joined() || server.has_left()) else {
        return photo_lookup(vm);
    };
    let name = node_label(changed.node.id);
    let tally = strings::picture::speech(vm);

    match &vm.rule {
        Some(Rule::Remainders(_)) => {
            let n_needless = vm.moved_photos().filter(|photo| !photo.owners.contains(&changed.node.id)).count();
            format!("N changes, so most remainders change: {tally}, {n_needless} of them needlessly.")
        }
        Some(Rule::ShardTable(owners)) => {
            let n_moved = owners.iter().filter(|[from, to]| from != to).count();
            let verb = if changed.has_joined() { "takes" } else { "hands over" };
            format!("Only whole shards change server: {name} {verb} {n_moved} of the {}, so {tally}.", owners.len())
        }
        _ => ring_caption(vm, changed, &tally),
    }
}

/// Explains which photos move on the ring when a server joins or leaves.
fn ring_caption(vm: &ViewModel, changed: &Server, tally: &str) -> String {
    let name = node_label(changed.node.id);
    let [from, to] = [0, 1].map(|when| owners_of_moved(vm, when));
    if changed.has_left() {
        return format!("{name}’s keys go to the next server clockwise: {tally}, to {to}.");
    }
    if from.is_empty() {
        return format!("No key lies on an arc that ends at {name}, so nothing moves.");
    }

    match &vm.rule {
        Some(Rule::Ring(ring)) if ring.n_tokens > vm.servers.len() => {
            let n = ring.n_tokens / vm.servers.len();
            format!("With {n} virtual nodes, {name} takes {n} arcs: {tally}, from {from}.")
        }
        _ => format!("{name} takes only the arc before it: {tally}, from {from}."),
    }
}

/// Lists the servers that hold the moving photos before (`when` is 0) or after the change.
fn owners_of_moved(vm: &ViewModel, when: usize) -> String {
    let ids = vm.servers.iter().map(|server| server.node.id);
    let owners = ids.filter(|id| vm.moved_photos().any(|photo| photo.owners[when] == *id));
    join_words(&owners.map(node_label).collect::<Vec<_>>(), "and")
}

fn photo_lookup(vm: &ViewModel) -> String {
    let hash = vm.lookup.hash;
    let [n, _] = vm.n_servers();
    let owner = vm.lookup.owners.map(|[owner, _]| node_label(owner)).unwrap_or_default();
    match &vm.rule {
        Some(Rule::Remainders(_)) => {
            format!("The remainder picks the server: {hash} mod {n} = {}, so this key is on {owner}.", hash % n as u64)
        }
        Some(Rule::ShardTable(owners)) => {
            format!("The hash picks one of {} shards, and a table gives each shard a server.", owners.len())
        }
        _ => format!("A key belongs to the next server clockwise: from {hash}, that is {owner}."),
    }
}

fn generated_caption(config: &RebalancingConfig, result: &SchemeResult) -> String {
    let Some((before, stage, after)) = result.stage(config.at) else {
        return match result.end() {
            Some(state) => format!("{} {}", rule(config, result.kind), balance(state)),
            None => strings::outcome(result, config.at),
        };
    };

    let yardstick = if result.kind == SchemeKind::ModN && !is_resizing(stage) {
        format!("Ideally, {} would move.", nonzero_percent(min_moved_ppm(before, after), 1))
    } else {
        balance(after)
    };
    format!("{} {} {yardstick}", strings::outcome(result, config.at), cause(result.kind, stage))
}

/// Returns whether a change is to the amount of data, and not to the servers.
fn is_resizing(stage: &Stage) -> bool {
    matches!(stage.change, Change::Grow { .. } | Change::Shrink { .. })
}

/// Says why a scheme moves the keys that it moves.
fn cause(kind: SchemeKind, stage: &Stage) -> &'static str {
    if is_resizing(stage) {
        return match kind {
            SchemeKind::Dynamic => "Shards split or merge as their size changes.",
            _ => "The servers are the same, so every key keeps its owner.",
        };
    }
    if stage.n_moved == 0 {
        return "No key changes its owner.";
    }

    let is_joining = matches!(stage.change, Change::Add { .. });
    match kind {
        SchemeKind::ModN => "N has changed, so many hashes leave a different remainder.",
        SchemeKind::Fixed | SchemeKind::Dynamic => "Only whole shards change their owner.",
        SchemeKind::PerNode if is_joining => "A new server splits existing shards and takes half of each.",
        SchemeKind::Ring if is_joining => "A new server takes keys only from its successors on the [ring](term:ring).",
        SchemeKind::Ring => "Only its keys move, to its successors on the [ring](term:ring).",
        _ if is_joining => "Keys move only to a new server.",
        _ => "Only that server’s keys move.",
    }
}

/// Says how a scheme assigns keys.
fn rule(config: &RebalancingConfig, kind: SchemeKind) -> &'static str {
    let is_weighted = config.nodes().iter().any(|node| node.weight > 1);
    match kind {
        SchemeKind::ModN if is_weighted => {
            "The remainder of a key’s hash picks its server. Servers get remainders by weight."
        }
        SchemeKind::PerNode if is_weighted => "A server’s weight sets its [shard](term:shard) count.",
        SchemeKind::Ring if is_weighted || config.vnodes > 1 => {
            "Each server owns the arcs that end at its [ring](term:ring) positions."
        }
        SchemeKind::ModN => "The remainder of a key’s hash picks its server: 0 means A, 1 means B, and so on.",
        SchemeKind::Fixed => "Each key belongs to one of a fixed number of [shards](term:shard).",
        SchemeKind::Dynamic => "Each key belongs to a [shard](term:shard), which splits when it grows too large.",
        SchemeKind::PerNode => "Each server owns the same number of [shards](term:shard).",
        SchemeKind::Ring => "Each server owns the arc that ends at its position on the [ring](term:ring).",
        SchemeKind::Rendezvous => "Each key goes to the server with the highest score for that key.",
        SchemeKind::Jump => "Each key’s hash gives the number of its server directly.",
    }
}

fn balance(state: &State) -> String {
    format!(
        "The fullest server holds {} times its fair share.",
        fixed(f64::from(state.balance.max_permille) / 1_000.0, 2)
    )
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::layout::Outcomes;
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::RebalancingRun;

    #[test]
    fn caption_gives_the_share_moved_and_the_cause() {
        for (query, expected) in [
            ("scheme=mod&n=4&do=add", "keys move. N has changed"),
            ("n=4&v=1&seed=7&do=add", "18.5\u{a0}% of 10,000 keys move. A new server takes keys only from its"),
            ("data=photos&scheme=mod&do=remove+n1", "of them needlessly"),
            ("data=photos&pos=6", "No key lies on an arc that ends at E"),
            ("data=photos&pos=7", "1 of 20 keys moves, from B."),
            ("data=photos&scheme=fixed&do=remove+n3", "D hands over 3 of the 12, so 5 of 20 keys move."),
            ("n=4&v=1&do=", "Each server owns the arc that"),
            ("n=4&do=", "Each server owns the arcs"),
            ("scheme=mod&w=n0=2&do=", "remainders by weight"),
            ("scheme=jump&do=remove+n1", "Jump hashing cannot do this"),
        ] {
            let config = RebalancingConfig::from_query(query).0;
            let run = RebalancingRun::compute(&config);
            let text = caption(&config, run.result(config.kind), &ViewModel::new(&config, &run, Outcomes::Shown));
            assert!(text.contains(expected), "{query}: {text}");
        }
    }
}

//! The caption of the rebalancing lab: how many keys the selected change moves, and why.

use faultline_model::placement::rebalance::{Change, State};

use super::run::{SchemeResult, min_moved_ppm};
use super::settings::{RebalancingConfig, SchemeKind};
use super::strings;
use crate::ui::format::fixed;
use crate::ui::format::nonzero_percent;

/// Explains the selected change, or describes the cluster if it has not changed.
pub fn caption(config: &RebalancingConfig, result: &SchemeResult) -> String {
    let Some((before, stage, after)) = result.stage(config.at) else {
        return match result.end() {
            Some(state) => format!("{} {}", rule(result.kind), balance(state)),
            None => strings::outcome(result, config.at),
        };
    };
    let is_joining = matches!(stage.change, Change::Add { .. });
    let is_resizing = matches!(stage.change, Change::Grow { .. } | Change::Shrink { .. });
    let cause = match result.kind {
        SchemeKind::Dynamic if is_resizing => "Shards split or merge as their size changes.",
        _ if is_resizing => "The servers are the same, so every key keeps its owner.",
        _ if stage.n_moved == 0 => "No shard or key changes its owner.",
        SchemeKind::ModN => "N has changed, so many hashes leave a different remainder.",
        SchemeKind::Fixed | SchemeKind::Dynamic => "Only whole shards change their owner.",
        SchemeKind::PerNode if is_joining => "A new server splits existing shards and takes half of each.",
        SchemeKind::Ring if is_joining => "A new server takes keys only from its successors on the [ring](term:ring).",
        SchemeKind::Ring => "Only its keys move, to its successors on the [ring](term:ring).",
        _ if is_joining => "Keys move only to a new server.",
        _ => "Only that server’s keys move.",
    };
    let yardstick = match result.kind {
        SchemeKind::ModN if !is_resizing => {
            format!("Ideally, {} would move.", nonzero_percent(min_moved_ppm(before, after), 1))
        }
        _ => balance(after),
    };
    format!("{} {cause} {yardstick}", strings::outcome(result, config.at))
}

/// Says how a scheme assigns keys.
fn rule(kind: SchemeKind) -> &'static str {
    match kind {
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
        fixed(f64::from(state.evenness.max_permille) / 1_000.0, 2)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::labs::rebalancing::run::RebalancingRun;

    #[test]
    fn caption_gives_the_share_moved_and_the_cause() {
        for (query, expected) in [
            ("scheme=mod&n=4&do=add", "keys move. N has changed"),
            ("n=4&v=1&seed=7&do=add", "18.5\u{a0}% of 10,000 keys move. A new server takes keys only from its"),
            ("n=4&do=", "Each server owns the arc"),
            ("scheme=jump&do=remove+n1", "Jump hashing cannot do this"),
        ] {
            let config = RebalancingConfig::from_query(query).0;
            let text = caption(&config, RebalancingRun::compute(&config).result(config.kind));
            assert!(text.contains(expected), "{query}: {text}");
        }
    }
}

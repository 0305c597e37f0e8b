//! The caption of the sharding lab: how the chosen strategy spreads the load in the picture, and why.

use faultline_model::placement::dataset::DataKind;
use faultline_model::placement::ring::node_label;
use faultline_model::placement::salt::SaltPosition;
use faultline_model::placement::strategy::Strategy;

use super::server_load::HOT;
use crate::labs::placement::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::labs::placement::settings::{AccessKind, PlacementConfig};
use crate::labs::placement::strings;
use crate::labs::placement::strings::busiest_node;
use crate::ui::format::pluralise_large;
use crate::ui::format::{self, fixed};

/// Total load, in thousandths of the demand, above which requests count as amplified.
const AMPLIFIED: u32 = 1_050;
/// With fewer shards per server than this, a remainder of shards is enough to cause skew.
const FEW_SHARDS: u32 = 3;

/// Explains how a measure of the load is spread under the selected strategy.
pub fn caption(config: &PlacementConfig, run: &PlacementRun, measure: Measure) -> String {
    let outcome = run.outcome(config.strategy);
    let (node, most) = busiest_node(run, outcome, measure);
    let load = strings::measure(measure).to_lowercase();
    let work = run.amplification(outcome, measure);
    if work > AMPLIFIED {
        let cause = match config.strategy {
            Strategy::Random if run.nodes.n() > 1 => {
                "Nothing records where a key is stored, so each request must search every server"
            }
            _ => "Each read of a [salted](term:salting) key must fetch all its sub-keys",
        };
        return format!("{cause}. The servers handle {} times as many {load} as clients send.", factor(work));
    }
    if run.skew(outcome, measure, node) >= HOT {
        let server = node_label(node as u16);
        let most = factor(most);
        let cause = cause_of_skew(config, run, outcome, measure);
        return format!("Server {server} gets {most} times its fair share of the {load}, because {cause}.");
    }
    if run.nodes.n() == 1 {
        return format!("The only server gets all the {load}.");
    }
    // As precise as a goal's check, and rounded half up like the bars' labels.
    let hundredths = (most + 5) / 10;
    let most = fixed(f64::from(hundredths) / 100.0, 2);
    let cost = match run.n_nodes_queried(outcome, QueryKind::Next) {
        _ if config.n_hot > 0 => {
            format!("But a read of a [salted](term:salting) key fetches {} sub-keys.", config.salts)
        }
        _ if config.access == AccessKind::Celebrity && run.placed.kind.is_some_and(DataKind::is_appended) => {
            "With this kind of data the celebrity has many keys, so no single key is hot.".to_owned()
        }
        0 | 1 => "A [range query](term:range-query) needs only one server.".to_owned(),
        n => format!("But a [range query](term:range-query) must ask {n} servers."),
    };
    format!("The load is nearly even: the busiest server gets {most} times its fair share of the {load}. {cost}")
}

fn cause_of_skew(config: &PlacementConfig, run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> String {
    let n_nodes = run.nodes.n() as u32;
    let n_shards = run.placed.placer.n_shards();
    let (node, _) = busiest_node(run, outcome, measure);
    let hottest = u64::from(match measure {
        Measure::Data => 0,
        Measure::Reads => run.placed.hottest.reads,
        Measure::Writes => run.placed.hottest.writes,
    });
    // A key counts as hot if it alone is enough to overload its server, and gets over twice the mean load of a key.
    let has_hot_key = hottest * u64::from(n_nodes) * 1_000 >= run.total(measure) * u64::from(HOT - 1_000)
        && hottest * run.placed.n_keys as u64 > 2 * run.total(measure);
    // With many servers, such a key may still be a small part of the overload.
    let excess = run.skew(outcome, measure, node).saturating_sub(1_000);
    let explains_most = hottest * u64::from(n_nodes) * 2_000 >= run.total(measure) * u64::from(excess);
    // A remainder of shards explains a server that holds one more, but not several times that load.
    let is_beyond_remainder =
        u64::from(excess + 1_000) * u64::from(n_shards) > 2_000 * u64::from(n_shards.div_ceil(n_nodes) * n_nodes);
    let shard_share = run.times_fair(run.n_shards_of(node) * n_nodes * 1_000 / n_shards, node);
    // Where the keys' order or prefix is a rival cause, the extra shard must explain most of the overload.
    let has_larger_cause = !matches!(outcome.strategy, Strategy::Hash | Strategy::Random)
        && 2 * shard_share.saturating_sub(1_000) < excess;
    let is_salted = config.n_hot > 0;
    let cause = match outcome.strategy {
        Strategy::RangeFixed if run.skew(outcome, Measure::Data, node) >= HOT => {
            "the ranges were fixed in advance, and many keys fall into its range"
        }
        _ if has_hot_key && explains_most && !is_salted => {
            return format!(
                "one [hot key](term:hot-key) receives {} of them",
                format::percent_of(hottest, run.total(measure))
            );
        }
        _ if n_shards < FEW_SHARDS * n_nodes
            && !n_shards.is_multiple_of(n_nodes)
            && !is_beyond_remainder
            && !has_larger_cause =>
        {
            return format!("{n_nodes} servers cannot share {} equally", pluralise_large(n_shards.into(), "shard"));
        }
        Strategy::RangeFixed | Strategy::RangeAdapted
            if has_hot_key && is_salted && config.salt_position == SaltPosition::Behind =>
        {
            "the sub-keys of the hot key are adjacent and stay in one range"
        }
        _ if has_hot_key && is_salted => "it holds more than its share of the hot key’s sub-keys",
        Strategy::RangeFixed | Strategy::RangeAdapted if measure == Measure::Data => "its ranges hold more data",
        Strategy::RangeFixed | Strategy::RangeAdapted
            if measure == Measure::Writes && run.placed.kind == Some(DataKind::Sensors) =>
        {
            "new readings have the latest timestamps, which all fall into its range"
        }
        Strategy::Hash | Strategy::Random if n_shards < n_nodes => {
            return format!("only {n_shards} of the {n_nodes} servers have a shard, and chance loads those unevenly");
        }
        Strategy::RangeFixed | Strategy::RangeAdapted => "the busiest keys are adjacent and fall into its range",
        Strategy::Compound if measure == Measure::Data && run.placed.kind == Some(DataKind::Posts) => {
            "the key’s prefix is the user, so each user’s posts share a shard, and a few users post far more than the rest"
        }
        Strategy::Compound => "all keys with the same prefix stay on one shard",
        Strategy::Hash | Strategy::Random if shard_share >= HOT => "it holds more than its share of the shards",
        Strategy::Hash | Strategy::Random => "too few keys carry the load for chance to even it out",
    };
    cause.to_owned()
}

/// Formats thousandths with at most one decimal.
fn factor(thousandths: u32) -> String {
    fixed(f64::from(thousandths) / 1_000.0, 1).trim_end_matches(".0").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::settings::setting::Config;

    #[test]
    fn caption_names_the_measure_and_the_cause() {
        for (query, measure, expected) in [
            ("data=sensors&access=uniform&show=adapted", Measure::Writes, "of the writes, because new readings"),
            ("data=sensors&access=uniform&show=hash", Measure::Writes, "must ask 6 servers"),
            ("data=sensors&access=uniform&show=random", Measure::Reads, "6 times as many reads"),
            ("data=users&access=uniform&show=range", Measure::Data, "fixed in advance"),
            ("data=users&access=uniform&shards=8", Measure::Data, "6 servers cannot share 8 shards"),
            ("data=sensors&access=uniform&show=adapted&nodes=64", Measure::Writes, "because new readings"),
            ("data=sensors&access=uniform&show=hash&nodes=64", Measure::Writes, "cannot share 48 shards"),
            ("data=users&access=celebrity&hot=1", Measure::Writes, "the busiest server gets 1.24"),
            ("access=celebrity&show=compound&nodes=64", Measure::Writes, "the same prefix"),
            ("access=uniform&shards=12&show=compound", Measure::Data, "a few users post far more"),
            ("data=sensors&access=celebrity", Measure::Reads, "the celebrity has many keys"),
            ("access=uniform&nodes=64", Measure::Writes, "48 of the 64 servers"),
            ("data=users&access=uniform&nodes=2&weights=8&shards=2", Measure::Data, "its share of the shards"),
            ("data=users&access=uniform&n=1", Measure::Reads, "too few keys"),
            ("data=users&access=celebrity&hot=1&show=random&nodes=1", Measure::Reads, "all its sub-keys"),
            ("data=sensors&show=adapted&nodes=2&shards=3", Measure::Writes, "because new readings"),
            ("nodes=1", Measure::Reads, "The only server gets all the reads."),
            ("data=users&access=celebrity", Measure::Reads, "hot key"),
            ("data=users&access=celebrity&hot=1&show=adapted", Measure::Writes, "adjacent and stay in one range"),
        ] {
            let config = PlacementConfig::from_query(query).0;
            let text = caption(&config, &PlacementRun::new(&config), measure);
            assert!(text.contains(expected), "{query}: {text}");
        }
    }
}

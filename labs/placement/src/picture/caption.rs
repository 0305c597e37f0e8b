//! The caption of the sharding lab: how the chosen strategy spreads the load in the picture, and why.

use faultline_model::partitioning::placement::dataset::DataKind;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::partitioning::placement::salt::SaltPosition;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_platform::format::{self, fixed, pluralise_large};

use super::view_model::HOT;
use crate::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::settings::{AccessKind, PlacementConfig};
use crate::strings;
use crate::strings::busiest_node;

/// Total load, in thousandths of the demand, above which requests count as amplified.
const AMPLIFIED: u32 = 1_050;
/// With fewer shards per server than this, a remainder of shards is enough to cause skew.
const FEW_SHARDS: u32 = 3;

/// Explains how a measure of the load is spread under the selected strategy.
pub fn caption(config: &PlacementConfig, run: &PlacementRun, measure: Measure) -> String {
    let outcome = run.outcome(config.strategy);
    let (node, most_permille) = busiest_node(run, outcome, measure);
    let load = strings::measure(measure).to_lowercase();
    let amplification = run.amplification(outcome, measure);

    if amplification > AMPLIFIED {
        let cause = match config.strategy {
            Strategy::Random if run.nodes.n() > 1 => {
                "Nothing records where a key is stored, so each request must search every server"
            }
            _ => "Each read of a [salted](term:salting) key must fetch all its sub-keys",
        };
        return format!("{cause}. The servers handle {} times as many {load} as clients send.", factor(amplification));
    }
    if run.skew(outcome, measure, node) >= HOT {
        let server = node_label(node as u16);
        let most = factor(most_permille);
        let cause = cause_of_skew(config, run, outcome, measure);
        return format!("Server {server} gets {most} times its fair share of the {load}, because {cause}.");
    }
    if run.nodes.n() == 1 {
        return format!("The only server gets all the {load}.");
    }

    // As precise as a goal's check, and rounded half up like the bars' labels.
    let hundredths = (most_permille + 5) / 10;
    let most = fixed(f64::from(hundredths) / 100.0, 2);
    let cost = cost_of_even_load(config, run, outcome);
    format!("The load is nearly even: the busiest server gets {most} times its fair share of the {load}. {cost}")
}

fn cost_of_even_load(config: &PlacementConfig, run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    if config.n_hot > 0 {
        return format!("But a read of a [salted](term:salting) key fetches {} sub-keys.", config.salts);
    }
    if config.access == AccessKind::Celebrity && run.placed.kind.is_some_and(DataKind::is_appended) {
        return "With this kind of data the celebrity has many keys, so no single key is hot.".to_owned();
    }
    match run.n_nodes_queried(outcome, QueryKind::Next) {
        0 | 1 => "A [range query](term:range-query) needs only one server.".to_owned(),
        n => format!("But a [range query](term:range-query) must ask {n} servers."),
    }
}

/// Names the first of the possible causes that fits the busiest server's overload.
fn cause_of_skew(config: &PlacementConfig, run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> String {
    let overload = Overload::new(run, outcome, measure);
    let is_salted = config.n_hot > 0;

    if outcome.strategy == Strategy::RangeFixed && run.skew(outcome, Measure::Data, overload.node) >= HOT {
        return "the ranges were fixed in advance, and many keys fall into its range".to_owned();
    }
    if overload.has_hot_key() && overload.is_mostly_hottest_key() && !is_salted {
        let share = format::percent_of(overload.hottest, run.total(measure));
        return format!("one [hot key](term:hot-key) receives {share} of them");
    }
    if overload.is_due_to_remainder() {
        let shards = pluralise_large(overload.n_shards.into(), "shard");
        return format!("{} servers cannot share {shards} equally", overload.n_nodes);
    }
    if overload.has_hot_key() && is_salted {
        let is_by_range = matches!(outcome.strategy, Strategy::RangeFixed | Strategy::RangeAdapted);
        if is_by_range && config.salt_position == SaltPosition::Behind {
            return "the sub-keys of the hot key are adjacent and stay in one range".to_owned();
        }
        return "it holds more than its share of the hot key’s sub-keys".to_owned();
    }
    overload.cause_in_strategy()
}

/// The busiest server under one strategy and measure, with what may explain its load.
struct Overload<'a> {
    run: &'a PlacementRun,
    strategy: Strategy,
    measure: Measure,
    node: usize,
    n_nodes: u32,
    n_shards: u32,
    /// The requests for the hottest key.
    hottest: u64,
    /// The server's load beyond its fair share, in thousandths of that share.
    excess: u32,
}

impl<'a> Overload<'a> {
    fn new(run: &'a PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> Overload<'a> {
        let (node, _) = busiest_node(run, outcome, measure);
        Overload {
            run,
            strategy: outcome.strategy,
            measure,
            node,
            n_nodes: run.nodes.n() as u32,
            n_shards: run.placed.partitioner.n_shards(),
            hottest: run.hottest_key_requests(measure),
            excess: run.skew(outcome, measure, node).saturating_sub(1_000),
        }
    }

    /// A key counts as hot if it alone is enough to overload its server, and gets over twice the mean load of a key.
    fn has_hot_key(&self) -> bool {
        let total = self.run.total(self.measure);
        self.hottest * u64::from(self.n_nodes) * 1_000 >= total * u64::from(HOT - 1_000)
            && self.hottest * self.run.placed.n_keys as u64 > 2 * total
    }

    /// Returns whether the hottest key makes at least half of the excess. With many servers, a hot key may not.
    fn is_mostly_hottest_key(&self) -> bool {
        self.hottest * u64::from(self.n_nodes) * 2_000 >= self.run.total(self.measure) * u64::from(self.excess)
    }

    /// Returns the server's number of shards, in thousandths of its fair share of them.
    fn shard_share(&self) -> u32 {
        self.run.times_fair(self.run.n_shards_of(self.node) * self.n_nodes * 1_000 / self.n_shards, self.node)
    }

    fn is_due_to_remainder(&self) -> bool {
        let Overload { n_nodes, n_shards, excess, .. } = *self;
        let has_remainder = n_shards < FEW_SHARDS * n_nodes && !n_shards.is_multiple_of(n_nodes);

        // A remainder of shards explains a server that holds one more, but not several times that load.
        let is_beyond_remainder =
            u64::from(excess + 1_000) * u64::from(n_shards) > 2_000 * u64::from(n_shards.div_ceil(n_nodes) * n_nodes);
        // Where the keys' order or prefix is a rival cause, the extra shard must explain most of the overload.
        let has_larger_cause = !matches!(self.strategy, Strategy::Hash | Strategy::Random)
            && 2 * self.shard_share().saturating_sub(1_000) < excess;

        has_remainder && !is_beyond_remainder && !has_larger_cause
    }

    /// Returns the cause that lies in how the strategy assigns keys to shards.
    fn cause_in_strategy(&self) -> String {
        let Overload { measure, n_nodes, n_shards, .. } = *self;
        let kind = self.run.placed.kind;
        let cause = match self.strategy {
            Strategy::RangeFixed | Strategy::RangeAdapted => match measure {
                Measure::Data => "its ranges hold more data",
                Measure::Writes if kind == Some(DataKind::Sensors) => {
                    "new readings have the latest timestamps, which all fall into its range"
                }
                _ => "the busiest keys are adjacent and fall into its range",
            },
            Strategy::Compound if measure == Measure::Data && kind == Some(DataKind::Posts) => {
                "the key’s prefix is the user, so each user’s posts share a shard, and a few users post far more than the rest"
            }
            Strategy::Compound => "all keys with the same prefix stay on one shard",
            Strategy::Hash | Strategy::Random if n_shards < n_nodes => {
                return format!(
                    "only {n_shards} of the {n_nodes} servers have a shard, and chance loads those unevenly"
                );
            }
            Strategy::Hash | Strategy::Random if self.shard_share() >= HOT => {
                "it holds more than its share of the shards"
            }
            Strategy::Hash | Strategy::Random => "too few keys carry the load for chance to even it out",
        };
        cause.to_owned()
    }
}

/// Formats thousandths with at most one decimal.
fn factor(thousandths: u32) -> String {
    fixed(f64::from(thousandths) / 1_000.0, 1).trim_end_matches(".0").to_owned()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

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

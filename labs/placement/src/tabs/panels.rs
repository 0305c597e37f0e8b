//! Panels of the lab's tabs: per-node loads, request fan-out and salting.

use faultline_lab_kit::controls::fields;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_platform::format::{self, format_thousands, pluralise_large};
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{client_only, hint, panel, paragraph, status};
use yew::prelude::*;

use crate::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::settings::PlacementConfig;
use crate::strings;
use crate::view::PlacementState;

/// Renders the selected strategy's load per node.
pub fn details(state: &PlacementState) -> Html {
    let run = &state.run;
    let outcome = state.selected();
    let line = |at: usize| row(node_heading(run, at), node_cells(run, outcome, at));
    let rows = (0..run.nodes.n()).map(line).collect();
    let table = table(strings::DETAILS, &head(&["Server", "Shards", "Keys", "Data", "Reads", "Writes"]), rows);
    panel(
        "details",
        strings::DETAILS,
        vec![
            status(strings::outcome_sentence(run, outcome)),
            paragraph(trade_offs(outcome.strategy)),
            paragraph(fullest_shard(run, outcome)),
            html! { <div class="nodes-table">{ table }</div> },
            hint(
                "The figure in brackets is the load as a multiple of the server’s fair share. \
                 A server with twice the weight has twice the fair share.",
            ),
        ],
    )
}

/// Returns a node's label, with its weight if weights differ.
fn node_heading(run: &PlacementRun, at: usize) -> String {
    let weights = run.nodes.weights();
    if weights.iter().all(|weight| *weight == weights[0]) {
        node_label(at as u16)
    } else {
        format!("{}, weight {}", node_label(at as u16), weights[at])
    }
}

/// Returns a node's cells in the table of a strategy.
fn node_cells(run: &PlacementRun, outcome: &StrategyOutcome, at: usize) -> Vec<String> {
    let load = &outcome.nodes[at];
    let cell = |measure: Measure| {
        let share = run.shares(outcome, measure)[at];
        format!(
            "{} ({})",
            format::percent_of(measure.value(load), run.total(measure)),
            strings::times(run.times_fair(share, at))
        )
    };
    let mut cells = vec![format_thousands(run.n_shards_of(at).into()), format_thousands(load.own.keys)];
    cells.extend(Measure::ALL.map(cell));
    cells
}

/// Returns a strategy's trade-offs.
fn trade_offs(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => {
            "Adjacent keys stay together, so a range query reads few shards. \
             But the boundaries were fixed before any data arrived, so the data may be badly skewed."
        }
        Strategy::RangeAdapted => {
            "Adjacent keys stay together, and each shard holds the same number of today’s keys. \
             But new keys and requests may still create a hot spot."
        }
        Strategy::Hash => {
            "A hash spreads any keys evenly, if there are enough of them. But it separates adjacent keys, so a range \
             query must ask every shard. And a hot key still lives on one server."
        }
        Strategy::Random => {
            "Random placement spreads the data as evenly as a hash. But every read must ask every server."
        }
        Strategy::Compound => {
            "The first part of the key is hashed, and the rest keeps its order. So all keys with the same first part \
             are read from one shard, in order. But a user with very many posts can fill a shard."
        }
    }
}

/// Describes a strategy's largest shard.
fn fullest_shard(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let shards = &run.placed.loads[outcome.strategy as usize].shards;
    let fuller = |best: usize, at: usize| if shards[at].bytes > shards[best].bytes { at } else { best };
    let fullest = (1..shards.len()).fold(0, fuller);
    let n_empty = shards.iter().filter(|shard| shard.keys == 0).count();
    let share = format::percent_of(shards[fullest].bytes, run.total(Measure::Data));
    let mean = format::percent_of(1, shards.len() as u64);
    let empty =
        if n_empty == 0 { String::new() } else { format!(" Empty shards: {}.", format_thousands(n_empty as u64)) };
    format!(
        "The fullest of {} is number {fullest}, with {share} of the data. An even share is {mean}.{empty}",
        pluralise_large(shards.len() as u64, "shard")
    )
}

const FAN_OUT_HINT: &str = "A scatter-gather query goes to all these servers in parallel, and the slowest one decides \
    the response time. Each shard keeps its keys sorted, so it reads only the keys that it returns. \
    But for the next 100 keys, every shard must return its own next 100, because it might hold them all.";

/// Renders the fan-out of each kind of request under each strategy.
pub fn fan_out(state: &PlacementState) -> Html {
    let run = &state.run;
    let columns: Vec<Html> = std::iter::once(text(strings::STRATEGY))
        .chain(QueryKind::ALL.map(|kind| text(strings::request_name(run, kind))))
        .collect();
    let line = |outcome: &StrategyOutcome| Row {
        class: if outcome.strategy == state.config().strategy { "here" } else { "" },
        name: text(strings::strategy(outcome.strategy)),
        cells: QueryKind::ALL.map(|kind| fan_out_cell(run, outcome, kind)).to_vec(),
    };
    let rows = run.outcomes.iter().map(line).collect();
    panel(
        "touches",
        strings::FAN_OUT,
        vec![
            paragraph(fan_out_sentence(run)),
            table(strings::FAN_OUT, &columns, rows),
            hint(FAN_OUT_HINT),
            hint(
                "Random placement is as even as hashing, but nothing records where a key went. So every read must \
                 query every server, even for a key that does not exist. A hash always gives the same server \
                 for the same key.",
            ),
        ],
    )
}

/// Describes the three example requests.
fn fan_out_sentence(run: &PlacementRun) -> String {
    let n_returned = run.fan_out(&run.outcomes[0], QueryKind::Group).n_returned;
    let request = strings::request_name(run, QueryKind::Group).to_lowercase();
    let middle = super::key_import::display_key(run.placed.middle());
    format!(
        "The table compares three requests: the key {middle}, the next hundred keys from there, and {request} ({}).",
        pluralise_large(n_returned.into(), "key")
    )
}

fn fan_out_cell(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> Html {
    let (nodes, rest) = fan_out_cell_text(run, outcome, kind);
    html! { <span class="touched"><strong>{ nodes }</strong><small>{ rest }</small></span> }
}

/// Returns a fan-out cell: the nodes queried, and then the shards and keys read.
fn fan_out_cell_text(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> (String, String) {
    let fan_out = run.fan_out(outcome, kind);
    let shards = pluralise_large(u64::from(fan_out.queried.end - fan_out.queried.start), "shard");
    let nodes = pluralise_large(run.n_nodes_queried(outcome, kind) as u64, "server");
    (nodes, format!("{shards}, {} read", pluralise_large(fan_out.n_read(), "key")))
}

const HOT_HINT: &str = "A write to a salted key goes to one of its sub-keys, such as name#00 to name#09, so the writes \
    are spread. A read must fetch every sub-key, so the reads multiply. Every client also needs the list of salted \
    keys, or it looks up the plain key and finds nothing.";

/// Renders the salting controls and their effect.
pub fn hot_keys(state: &PlacementState) -> Html {
    let fields = client_only(|| fields(&state.session, "", &["m", "salt"]));
    let sentence = salting_summary(&state.run, state.config());
    panel("hot-keys", strings::HOT, vec![fields, status(sentence), before_and_after(state), hint(HOT_HINT)])
}

const NOT_SALTED: &str =
    "No key is salted yet. Split the hottest keys into sub-keys to see the effect on reads and writes.";

/// Says what salting costs, or that nothing is salted.
fn salting_summary(run: &PlacementRun, config: &PlacementConfig) -> String {
    match run.placed.hot.len() as u64 {
        0 => NOT_SALTED.to_owned(),
        n => format!(
            "Salting splits {} into {} sub-keys each. A read must fetch them all, so the servers handle {} the reads \
             that clients send. Fair shares are based on what clients send.",
            pluralise_large(n, "hot key"),
            config.salts,
            strings::times(run.amplification(run.outcome(Strategy::Hash), Measure::Reads))
        ),
    }
}

/// Renders each strategy's busiest node before and after salting.
fn before_and_after(state: &PlacementState) -> Html {
    let run = &state.run;
    let Some(unsalted) = &run.unsalted else { return html! { <div hidden=true></div> } };
    let line = |(before, after): (&StrategyOutcome, &StrategyOutcome)| {
        let cell = |measure: Measure| before_and_after_text(run, before, after, measure);
        row(strings::strategy(after.strategy), [Measure::Reads, Measure::Writes].map(cell).to_vec())
    };
    let rows = unsalted.iter().zip(&run.outcomes).map(line).collect();
    table(
        strings::HOT,
        &head(&["Busiest server, × its fair share", "Reads: before → salted", "Writes: before → salted"]),
        rows,
    )
}

/// Formats the busiest node's load before and after salting.
fn before_and_after_text(
    run: &PlacementRun,
    before: &StrategyOutcome,
    after: &StrategyOutcome,
    measure: Measure,
) -> String {
    let [before, after] = [before, after].map(|outcome| strings::times(strings::busiest_node(run, outcome, measure).1));
    format!("{before} → {after}")
}

//! The words that several files of the lab share, and its text report.

use faultline_model::partitioning::placement::dataset::DataKind;
use faultline_model::partitioning::placement::key_import::ImportedKeys;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_platform::format::{self, format_thousands, pluralise_large};

use super::picture::view_model::busiest;
use super::run::{Measure, PlacementRun, QueryKind, SizingRow, StrategyOutcome, sizing_rows};
use super::settings::{AccessKind, PlacementConfig, Source, format_weights, format_zipf};
use super::tabs::routing::RoutingRun;

pub const STRATEGIES: &str = "Five strategies";
pub const STRATEGIES_LABEL: &str = "The same keys under five partitioning strategies";
pub const ASKING: &str = "The load stays hidden until you have made your prediction.";
pub const SETTINGS: &str = "Story and controls";
pub const ZIPF: &str = "Popularity skew (Zipf exponent)";
pub const CELEBRITY: &str = "The celebrity’s share of all requests";
pub const MORE: &str = "Keys and shards";
pub const DETAILS: &str = "Load per server";
pub const STRATEGY: &str = "Partitioning strategy";
pub const FAN_OUT: &str = "Query fan-out";
pub const HOT: &str = "Hot keys and salting";
pub const SIZING: &str = "How many shards do you need?";
pub const IMPORT: &str = "Your own keys";

/// Returns a strategy's display name.
pub fn strategy(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => "Key range, fixed",
        Strategy::RangeAdapted => "Key range, dynamic",
        Strategy::Hash => "Hash of key",
        Strategy::Random => "Random",
        Strategy::Compound => "Compound key",
    }
}

/// Returns a strategy's name in reports, whose released labels never change.
fn reported_strategy(which: Strategy) -> &'static str {
    if which == Strategy::RangeAdapted { "Key range, adapted" } else { strategy(which) }
}

/// Returns a measure's display name.
pub fn measure(measure: Measure) -> &'static str {
    match measure {
        Measure::Data => "Data",
        Measure::Reads => "Reads",
        Measure::Writes => "Writes",
    }
}

pub fn key_noun(run: &PlacementRun, config: &PlacementConfig) -> &'static str {
    match run.placed.kind {
        Some(DataKind::Posts) if config.source == Source::Imported => "posts, because the link’s own keys are missing",
        Some(DataKind::Posts) => "posts",
        Some(DataKind::Users) => "user ids",
        Some(DataKind::Names) => "names",
        Some(DataKind::Sensors) => "sensor readings",
        None => "own keys",
    }
}

/// Returns the label of an access distribution.
pub fn access(access: AccessKind) -> &'static str {
    match access {
        AccessKind::Uniform => "Uniform: all keys equally popular",
        AccessKind::Zipf => "Zipf: a few keys very popular",
        AccessKind::Celebrity => "One celebrity (a hot key)",
    }
}

/// Formats thousandths as a multiple: `4.31 ×`.
pub fn times(thousandths: u32) -> String {
    let hundredths = (u64::from(thousandths) + 5) / 10;
    format!("{}.{:02}\u{a0}×", hundredths / 100, hundredths % 100)
}

/// Label of the fair-share line.
pub const FAIR_SHARE: &str = "Fair share";

/// Returns Ana's speech bubble at an overloaded server.
pub fn overloaded_bubble(server: &str) -> [String; 2] {
    [format!("{server} is"), "overloaded".to_owned()]
}

/// Returns the busiest node relative to its fair share, and its load in thousandths of that share.
pub fn busiest_node(run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> (usize, u32) {
    let shares = run.shares(outcome, measure);
    let node = busiest(&shares, &run.fair);
    (node, run.times_fair(shares[node], node))
}

/// Returns whether all nodes have the same multiple of their fair share.
fn is_balanced(run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> bool {
    let shares = run.shares(outcome, measure);
    let times = |node: usize| run.times_fair(shares[node], node);
    shares.len() > 1 && (1..shares.len()).all(|node| times(node) == times(0))
}

/// Returns the label above a column of bars.
pub fn busiest_label(run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> String {
    let (node, share) = busiest_node(run, outcome, measure);
    if is_balanced(run, outcome, measure) {
        format!("{} on all", times(share))
    } else {
        format!("{} on {}", times(share), node_label(node as u16))
    }
}

/// Summarises a strategy's loads in a sentence.
pub fn outcome_sentence(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    format!("{}: {}", strategy(outcome.strategy), busiest_nodes(run, outcome))
}

/// Lists the busiest node by each measure.
fn busiest_nodes(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let part = |which: Measure| {
        let measure_name = measure(which).to_lowercase();
        format!("{measure_name} {}", busiest_label(run, outcome, which).replacen("×", "× the fair share", 1))
    };
    Measure::ALL.map(part).join("; ")
}

/// Returns the label of a kind of request, for column headings and sentences.
pub fn request_name(run: &PlacementRun, kind: QueryKind) -> &'static str {
    match (kind, run.placed.kind) {
        (QueryKind::Point, _) => "One key",
        (QueryKind::Next, _) => "The next 100 keys",
        (QueryKind::Group, Some(DataKind::Posts)) => "All posts of a user in a week",
        (QueryKind::Group, Some(DataKind::Sensors)) => "All readings of an hour",
        (QueryKind::Group, Some(DataKind::Users)) => "The ids of a thousand sign-ups in a row",
        (QueryKind::Group, Some(DataKind::Names)) => "All names with the same first two letters",
        (QueryKind::Group, None) => "All keys with the same prefix",
    }
}

/// Returns the report's line for a request's fan-out under a strategy.
fn fan_out_line(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> String {
    let fan_out = run.fan_out(outcome, kind);
    format!(
        "{} – {}: asks {} ({}), reads {}, gives {}",
        request_name(run, kind),
        reported_strategy(outcome.strategy),
        pluralise_large(run.n_nodes_queried(outcome, kind) as u64, "server"),
        pluralise_large(u64::from(fan_out.queried.end - fan_out.queried.start), "shard"),
        pluralise_large(fan_out.n_read(), "key"),
        format_thousands(fan_out.n_returned.into())
    )
}

/// Describes the shards and nodes, with the weights if they differ.
pub fn cluster_line(run: &PlacementRun) -> String {
    let n_shards = run.placed.partitioner.n_shards();
    let weights = run.nodes.weights();
    let mut text =
        format!("{} on {}", pluralise_large(n_shards.into(), "shard"), pluralise_large(weights.len() as u64, "server"));
    if weights.iter().any(|weight| *weight != weights[0]) {
        text.push_str(&format!(", weights {}", format_weights(weights)));
    }
    text
}

/// Returns the outcome as a plain-text report. Tests also check cards' evidence against it.
pub fn report(config: &PlacementConfig, run: &PlacementRun) -> String {
    let n = run.placed.n_keys as u64;
    let spread = match config.access {
        AccessKind::Uniform => "all keys equally often".to_owned(),
        AccessKind::Zipf => format!("Zipf’s law with exponent {}", format_zipf(&config.zipf)),
        AccessKind::Celebrity => format!("one celebrity has {} % of them", config.percent),
    };
    let mut lines = vec![
        format!("Keys: {} {}, seed {}", format_thousands(n), key_noun(run, config), config.seed),
        format!("Requests: {spread}"),
        cluster_line(run),
    ];
    lines.extend(super::tabs::key_import::lookup(config).map(|user_keys| import_summary(&user_keys.imported)));
    let loads = |it: &StrategyOutcome| format!("{}: {}", reported_strategy(it.strategy), busiest_nodes(run, it));
    lines.extend(run.outcomes.iter().map(loads));
    lines.extend(salt_line(run, config));
    lines.extend(sizing_rows(config).into_iter().map(|sizing| sizing_line(&sizing)));
    for kind in QueryKind::ALL {
        lines.extend(run.outcomes.iter().map(|outcome| fan_out_line(run, outcome, kind)));
    }
    lines.extend(RoutingRun::all(config).iter().map(routing::line));
    // Non-breaking spaces are for the page; documents and text search need plain ones.
    lines.join("\n").replace('\u{a0}', " ")
}

/// Returns the report's line on the salted keys and their cost to clients; `None` if nothing is salted.
fn salt_line(run: &PlacementRun, config: &PlacementConfig) -> Option<String> {
    let names: Vec<String> =
        run.placed.hot.iter().take(3).map(|hot| super::tabs::key_import::display_key(&hot.name)).collect();
    let n = run.placed.hot.len();
    (n > 0).then(|| {
        let more = if n > names.len() { format!(" and {} more", n - names.len()) } else { String::new() };
        format!(
            "Salted: {}{more}, over {} sub-keys each; a read of one asks for {}, and every client has to know {}",
            names.join(", "),
            config.salts,
            config.salts,
            pluralise_large(n as u64, "name")
        ) + &salted_reads(run)
    })
}

/// Describes the read amplification from salting. It uses the hash strategy, but any except random placement would do.
fn salted_reads(run: &PlacementRun) -> String {
    let work = times(run.amplification(run.outcome(Strategy::Hash), Measure::Reads));
    format!(". The servers answer {work} the reads that people send. A fair share is counted from what people send")
}

/// Summarises an import: its rows, errors and duplicates.
pub fn import_summary(imported: &ImportedKeys) -> String {
    let bad: Vec<String> =
        imported.bad.iter().take(3).map(|bad| format!("; line {}: {}", bad.line, bad.error)).collect();
    format!(
        "Rows: {}, of which {} could not be used and {} had a key that came before{}",
        format_thousands(imported.n_rows.into()),
        format_thousands(imported.n_bad.into()),
        format_thousands(imported.n_duplicates.into()),
        bad.concat()
    )
}

/// Formats a size to about three significant digits: `4.17 GB`.
pub fn size(bytes: u64) -> String {
    let (unit, name) = match bytes {
        1_000_000_000_000.. => (1_000_000_000_000, "TB"),
        1_000_000_000.. => (1_000_000_000, "GB"),
        1_000_000.. => (1_000_000, "MB"),
        _ => (1_000, "kB"),
    };
    let hundredths = u128::from(bytes) * 100 / unit;
    match hundredths {
        10_000.. => format!("{}\u{a0}{name}", format_thousands((hundredths / 100) as u64)),
        _ => format!("{}.{:02}\u{a0}{name}", hundredths / 100, hundredths % 100),
    }
}

/// Returns the label of a sizing row: its policy and data size.
fn sizing_name(sizing: &SizingRow) -> String {
    let when = if sizing.is_grown { "× 100" } else { "now" };
    if sizing.is_fixed {
        format!("{}, fixed; {when}", sizing.sizes.n_shards)
    } else {
        format!("split at 10 GB; {when}")
    }
}

pub fn sizing_line(sizing: &SizingRow) -> String {
    let sizes = &sizing.sizes;
    format!(
        "Shards, {}: {} of {}, one moves in {}, a lost server is replaced in {}, {} of memory on a server",
        sizing_name(sizing),
        format_thousands(sizes.n_shards),
        size(sizes.shard_bytes),
        format::duration_rounded_up(sizes.move_time),
        format::duration_rounded_up(sizes.recovery_time),
        size(sizes.node_memory)
    )
}

/// UI strings of the request routing figure.
pub mod routing {
    use faultline_model::partitioning::placement::routing::{MOVES_FROM_S, Route};
    use faultline_platform::format::{fixed, format_thousands, percent, percent_from_ppm, pluralise_large};

    use crate::tabs::routing::RoutingRun;

    pub const TITLE: &str = "Request routing";

    pub fn route(route: Route) -> &'static str {
        match route {
            Route::AnyNode => "Any server",
            Route::Tier => "A routing tier",
            Route::Client => "The client",
        }
    }

    pub fn hops(milli: u32) -> String {
        fixed(f64::from(milli) / 1_000.0, 2)
    }

    fn stale(run: &RoutingRun) -> Option<String> {
        run.predicted_stale_share().map(|share| percent(share, 1))
    }

    /// Returns the report's line for one routing approach.
    pub fn line(run: &RoutingRun) -> String {
        let before = run.before_moves();
        let moving = run.during_moves();
        let predicted = stale(run).map(|stale| format!(" (formula {stale})")).unwrap_or_default();
        let total = run.outcome.total;
        format!(
            "Routing, {}: {} hops at rest in the first {MOVES_FROM_S} s (formula {}), {} while shards move; {} wrong \
             at first then{predicted}; {} of {} requests failed; {}, read or told {}",
            route(run.route).to_lowercase(),
            hops(before.hops_milli()),
            fixed(run.predicted_hops(), 2),
            hops(moving.hops_milli()),
            percent_from_ppm(10 * moving.wrong_milli_percent(), 1),
            format_thousands(total.n_failed.into()),
            format_thousands(total.n_requests.into()),
            pluralise_large(run.settings.n_tables().into(), "table"),
            pluralise_large(run.outcome.n_table_reads.into(), "time")
        )
    }
}

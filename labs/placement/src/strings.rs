//! The lab's UI strings and text report.

use faultline_lab_kit::goals::ConditionText;
use faultline_model::partitioning::placement::dataset::DataKind;
use faultline_model::partitioning::placement::key_import::ImportedKeys;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::partitioning::placement::salt::SaltPosition;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_model::units::ids::Endpoint;
use faultline_platform::format::{self, fixed_against, format_thousands, pluralise_large};
use faultline_viz::strings::display_name;

use super::picture::view_model::busiest;
use super::run::{Measure, PlacementRun, QueryKind, SizingRow, StrategyOutcome, sizing_rows};
use super::settings::{AccessKind, PlacementConfig, Source, format_weights, format_zipf};
use super::tabs::routing::RoutingRun;

pub const VISUALISATION: &str = "Keys, servers and their load";
pub const STRATEGIES: &str = "Five strategies";
pub const STRATEGIES_LABEL: &str = "The same keys under five partitioning strategies";
pub const STRATEGIES_HINT: &str = "Each lane is a server. On the left, the keys run in sorted order, and a \
    mark shows which server holds each key. On the right, a bar shows the server’s load, and the dashed line is \
    its fair share. Press a strategy to open this run with it.";
pub const MEASURES: &str = "Load to show";
pub const MEASURES_COMPARED: &str = "Load to compare";
pub const ASKING: &str = "The load stays hidden until you have made your prediction.";
/// Ana's speech bubble while the load is hidden.
pub const ASKING_BUBBLE: [&str; 2] = ["Where will the", "requests go?"];
pub const ANA: &str = "Ana";
pub const FAN_OUT_HEADING: &str = "Servers queried for";
pub const RUNNING: &str = "Placing the keys …";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub const SETTINGS: &str = "Story and controls";
pub const DATA: &str = "Kind of keys";
pub const N_KEYS: &str = "Number of keys";
pub const ACCESS: &str = "Access pattern";
pub const ZIPF: &str = "Popularity skew (Zipf exponent)";
pub const CELEBRITY: &str = "The celebrity’s share of all requests";
pub const NODES: &str = "Servers";
pub const SHARDS: &str = "Shards in total";
pub const MORE: &str = "Keys and shards";
pub const WEIGHTS: &str = "Server weights";
pub const WEIGHTS_HINT: &str =
    "One number per server, such as 4 2 1. The default weight is 1. “This run” shows the effect.";

pub const DETAILS: &str = "Load per server";
pub const STRATEGY: &str = "Partitioning strategy";
pub const DETAILS_COLUMNS: [&str; 6] = ["Server", "Shards", "Keys", "Data", "Reads", "Writes"];
pub const DETAILS_HINT: &str = "The figure in brackets is the load as a multiple of the server’s fair \
    share. A server with twice the weight has twice the fair share.";

pub const FAN_OUT: &str = "Query fan-out";
pub const FAN_OUT_HINT: &str = "A scatter-gather query goes to all these servers in parallel, and the \
    slowest one decides the response time. Each shard keeps its keys sorted, so it reads only the keys that it \
    returns. But for the next 100 keys, every shard must return its own next 100, because it might hold them \
    all.";
pub const RANDOM_HINT: &str = "Random placement is as even as hashing, but nothing records where a key \
    went. So every read must query every server, even for a key that does not exist. A hash always gives the \
    same server for the same key.";

pub const HOT: &str = "Hot keys and salting";
pub const N_HOT: &str = "Salting: hot keys to split";
pub const SALTS: &str = "Sub-keys per hot key";
pub const SALT_POSITION: &str = "Position of the salt";
pub const NOT_SALTED: &str =
    "No key is salted yet. Split the hottest keys into sub-keys to see the effect on reads and writes.";
pub const HOT_COLUMNS: [&str; 3] =
    ["Busiest server, × its fair share", "Reads: before → salted", "Writes: before → salted"];
pub const HOT_HINT: &str = "A write to a salted key goes to one of its sub-keys, such as name#00 to \
    name#09, so the writes are spread. A read must fetch every sub-key, so the reads multiply. Every client also \
    needs the list of salted keys, or it looks up the plain key and finds nothing.";

pub const SIZING: &str = "How many shards do you need?";
pub const GB: &str = "Current data size, GB";
pub const MB_S: &str = "Bandwidth per server, MB/s";
pub const OVERHEAD: &str = "Memory per shard, MB";

pub const IMPORT: &str = "Your own keys";
pub const IMPORT_LINK_HINT: &str = "This list is too long for a link. The link carries only its fingerprint, so \
    whoever opens it needs the same list.";

pub const IMPORT_MISSING: &str = "This link’s keys are missing";
pub const NO_IMPORT: &str = "You have not added any keys yet, so the picture shows generated posts. Paste or open a list under Settings, Advanced.";

pub const SEED: &str = "Seed";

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

/// Says which run the comparison of strategies is about.
pub fn compared_run(config: &PlacementConfig, run: &PlacementRun) -> String {
    let n = format_thousands(run.placed.n_keys as u64);
    let keys = key_noun(run, config);
    format!("The same large run under each strategy, with {}. Its keys are {n} {keys}.", cluster_line(run))
}

/// Returns a short description of a strategy.
pub fn strategy_summary(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => "equal ranges of all possible keys",
        Strategy::RangeAdapted => "boundaries from a sample of the data",
        Strategy::Hash => "equal ranges of hash values",
        Strategy::Random => "a random server",
        Strategy::Compound => "hash of the prefix, sorted by the rest",
    }
}

/// Returns a measure's display name.
pub fn measure(measure: Measure) -> &'static str {
    match measure {
        Measure::Data => "Data",
        Measure::Reads => "Reads",
        Measure::Writes => "Writes",
    }
}

/// Formats a list of measures: `Data, reads and writes`.
pub fn measures(all: &[Measure]) -> String {
    let names: Vec<String> = all.iter().map(|which| measure(*which).to_lowercase()).collect();
    let listed = match names.as_slice() {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    };
    let (first, rest) = listed.split_at(1);
    first.to_uppercase() + rest
}

/// Summarises a measure's distribution: amplified on all servers, skewed towards one, or about even.
pub fn load_summary(run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure, hot: Option<usize>) -> String {
    let factor = |thousandths: u32| {
        let tenths = (thousandths + 50) / 100;
        if tenths.is_multiple_of(10) { (tenths / 10).to_string() } else { format!("{}.{}", tenths / 10, tenths % 10) }
    };
    let work = run.amplification(outcome, measure);
    let (node, most) = busiest_node(run, outcome, measure);
    match hot {
        _ if work > 1_050 => format!("{} times the work for the servers", factor(work)),
        Some(_) => format!("{} has {} times its fair share", node_label(node as u16), factor(most)),
        // An upper bound is rounded up.
        None if most > 1_100 => format!("at most {} times a fair share", factor(most.next_multiple_of(100))),
        None => "about the same on every server".to_owned(),
    }
}

/// Returns the label of a key source.
pub fn source(source: Source) -> &'static str {
    match source {
        Source::Generated(DataKind::Posts) => "Posts, keyed by user and time",
        Source::Generated(DataKind::Users) => "Sequential user ids",
        Source::Generated(DataKind::Names) => "Names",
        Source::Generated(DataKind::Sensors) => "Sensor readings, keyed by time",
        Source::Imported => "Your own keys",
    }
}

fn key_noun(run: &PlacementRun, config: &PlacementConfig) -> &'static str {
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
/// Legend entry for a server with far more than its fair share.
pub const OVERLOADED: &str = "Overloaded";
/// Legend entry for the requests for the hottest key.
pub const HOT_KEY_LEGEND: &str = "For the hot key";

/// Returns the heading of a large run's picture.
pub fn load_heading(which: Measure) -> String {
    format!("{} per server", measure(which))
}

/// Names the servers whose boxes are too narrow for a label.
pub fn all_servers(n: usize) -> String {
    format!("{n} servers, A to {}", node_label(n as u16 - 1))
}

/// Returns Ana's speech bubble at an overloaded server.
pub fn overloaded_bubble(server: &str) -> [String; 2] {
    [format!("{server} is"), "overloaded".to_owned()]
}

/// Returns Ana's speech bubble at a server with too much data.
pub fn full_bubble(server: &str) -> [String; 2] {
    [format!("{server} will fill up"), "first".to_owned()]
}

/// Returns Ana's speech bubble for a request that must search all `n` servers.
pub fn broadcast_bubble(n: usize) -> [String; 2] {
    ["One request asks".to_owned(), format!("all {n} servers")]
}

/// Returns Ana's speech bubble for reading a name that is salted into `n` sub-keys.
pub fn salted_read_bubble(n: u16) -> [String; 2] {
    ["One read fetches".to_owned(), format!("all {n} sub-keys")]
}

/// Returns Ana's speech bubble for a range query that goes to `n_servers`.
pub fn scan_bubble(n_servers: usize) -> [String; 2] {
    ["My range query".to_owned(), format!("asks {}", pluralise_large(n_servers.max(1) as u64, "server"))]
}

/// Returns the main visualisation's accessible description, from each server's load in thousandths of its fair share.
pub fn load_description(which: Measure, thousandths: &[u32]) -> String {
    let one =
        |(node, share): (usize, &u32)| format!("{} {}", display_name(Endpoint::Replica(node as u8)), times(*share));
    let all: Vec<String> = thousandths.iter().enumerate().map(one).collect();
    format!("{} compared with a fair share: {}.", measure(which), all.join(", "))
}

/// Returns the heading of the key marks.
pub fn keys_in_order(run: &PlacementRun) -> String {
    let n_displayed = run.placed.displayed.len();
    let n = run.placed.n_keys;
    if n_displayed == n {
        format!("{} in order", pluralise_large(n as u64, "key"))
    } else {
        format!("{n_displayed} of {} keys, in order", format_thousands(n as u64))
    }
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

/// Percentage of requests from which a key is reported as hot.
const HOT_PERCENT: u64 = 1;

/// Describes the shard and the key with the most requests under a strategy.
pub fn hottest(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let shards = &run.placed.loads[outcome.strategy as usize].shards;
    let requests = |at: usize| shards[at].reads + shards[at].writes;
    let hottest = (1..shards.len()).fold(0, |best, at| if requests(at) > requests(best) { at } else { best });
    let all = run.total(Measure::Reads) + run.total(Measure::Writes);
    let shard = format!("Shard {hottest} gets {} of all requests", format::percent_of(requests(hottest), all));
    let hottest_key = &run.placed.hottest;
    let n_requests = u64::from(hottest_key.reads) + u64::from(hottest_key.writes);
    if n_requests * 100 >= all * HOT_PERCENT {
        let key = super::tabs::key_import::display_key(&hottest_key.key);
        format!("{shard}. The key {key} alone gets {}.", format::percent_of(n_requests, all))
    } else {
        format!("{shard}. No single key stands out.")
    }
}

/// Describes a strategy's largest shard.
pub fn fullest_shard(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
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

/// Returns a node's label, with its weight if weights differ.
pub fn node(run: &PlacementRun, at: usize) -> String {
    let weights = run.nodes.weights();
    if weights.iter().all(|weight| *weight == weights[0]) {
        node_label(at as u16)
    } else {
        format!("{}, weight {}", node_label(at as u16), weights[at])
    }
}

/// Returns a node's cells in the table of a strategy.
pub fn node_cells(run: &PlacementRun, outcome: &StrategyOutcome, at: usize) -> Vec<String> {
    let load = &outcome.nodes[at];
    let cell = |measure: Measure| {
        let share = run.shares(outcome, measure)[at];
        format!(
            "{} ({})",
            format::percent_of(measure.value(load), run.total(measure)),
            times(run.times_fair(share, at))
        )
    };
    let mut cells = vec![format_thousands(run.n_shards_of(at).into()), format_thousands(load.own.keys)];
    cells.extend(Measure::ALL.map(cell));
    cells
}

/// Returns the number of nodes queried and the label, for each kind of request.
pub fn fan_out_labels(run: &PlacementRun, outcome: &StrategyOutcome) -> Vec<(String, &'static str)> {
    let line = |kind: QueryKind| (run.n_nodes_queried(outcome, kind).to_string(), request_short(run, kind));
    QueryKind::ALL.map(line).into()
}

/// Returns the short label of a kind of request.
fn request_short(run: &PlacementRun, kind: QueryKind) -> &'static str {
    match (kind, run.placed.kind) {
        (QueryKind::Point, _) => "a key",
        (QueryKind::Next, _) => "the next 100",
        (QueryKind::Group, Some(DataKind::Posts)) => "a user’s week",
        (QueryKind::Group, Some(DataKind::Sensors)) => "an hour",
        (QueryKind::Group, Some(DataKind::Users)) => "1,000 ids",
        (QueryKind::Group, Some(DataKind::Names)) => "two letters",
        (QueryKind::Group, None) => "one prefix",
    }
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

/// Returns a fan-out cell: the nodes queried, and then the shards and keys read.
pub fn fan_out_cell(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> (String, String) {
    let fan_out = run.fan_out(outcome, kind);
    let shards = pluralise_large(u64::from(fan_out.queried.end - fan_out.queried.start), "shard");
    let nodes = pluralise_large(run.n_nodes_queried(outcome, kind) as u64, "server");
    (nodes, format!("{shards}, {} read", pluralise_large(fan_out.n_read(), "key")))
}

/// Describes the three example requests.
pub fn fan_out_sentence(run: &PlacementRun) -> String {
    let n_returned = run.fan_out(&run.outcomes[0], QueryKind::Group).n_returned;
    let request = request_name(run, QueryKind::Group).to_lowercase();
    let middle = super::tabs::key_import::display_key(run.placed.middle());
    format!(
        "The table compares three requests: the key {middle}, the next hundred keys from there, and {request} ({}).",
        pluralise_large(n_returned.into(), "key")
    )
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
fn cluster_line(run: &PlacementRun) -> String {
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

/// Returns the notice for a URL whose imported keys stayed in another browser.
pub fn import_unavailable(fingerprint: &str) -> String {
    format!(
        "This link refers to a list of keys with the fingerprint {fingerprint}. The list stayed in the browser where it was opened. Open the same list under Settings, Advanced, to see the same result. Until then, the page shows generated posts."
    )
}

/// Says what salting costs, or that nothing is salted.
pub fn salting_summary(run: &PlacementRun, config: &PlacementConfig) -> String {
    match run.placed.hot.len() as u64 {
        0 => NOT_SALTED.to_owned(),
        n => format!(
            "Salting splits {} into {} sub-keys each. A read must fetch them all, so the servers handle {} the reads \
             that clients send. Fair shares are based on what clients send.",
            pluralise_large(n, "hot key"),
            config.salts,
            times(run.amplification(run.outcome(Strategy::Hash), Measure::Reads))
        ),
    }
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

/// Returns a strategy's trade-offs.
pub fn trade_offs(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => {
            "Adjacent keys stay together, so a range query reads few shards. But the boundaries were fixed before any data arrived, so the data may be badly skewed."
        }
        Strategy::RangeAdapted => {
            "Adjacent keys stay together, and each shard holds the same number of today’s keys. But new keys and requests may still create a hot spot."
        }
        Strategy::Hash => {
            "A hash spreads any keys evenly, if there are enough of them. But it separates adjacent keys, so a range query must ask every shard. And a hot key still lives on one server."
        }
        Strategy::Random => {
            "Random placement spreads the data as evenly as a hash. But every read must ask every server."
        }
        Strategy::Compound => {
            "The first part of the key is hashed, and the rest keeps its order. So all keys with the same first part are read from one shard, in order. But a user with very many posts can fill a shard."
        }
    }
}

/// Returns the label of a salt position.
pub fn salt_position(position: SaltPosition) -> &'static str {
    match position {
        SaltPosition::Behind => "Suffix: name#07",
        SaltPosition::InFront => "Prefix: 07#name",
    }
}

/// Formats the busiest node's load before and after salting.
pub fn before_and_after(
    run: &PlacementRun,
    before: &StrategyOutcome,
    after: &StrategyOutcome,
    measure: Measure,
) -> String {
    let [before, after] = [before, after].map(|outcome| times(busiest_node(run, outcome, measure).1));
    format!("{before} → {after}")
}

/// Describes a challenge goal that is about another picture than the one on screen.
pub fn goal_in_other_picture(goal: &str, needs_example: bool) -> String {
    format!("{goal}, in {} (see Settings)", if needs_example { "the example with twelve keys" } else { "a large run" })
}

/// Describes the challenge goal for the key source.
pub fn goal_source(value: &str) -> String {
    format!("The data set is “{value}”")
}

/// Describes the challenge goal for the access distribution.
pub fn goal_access(kind: AccessKind) -> String {
    format!("Popularity of the keys: “{}”", access(kind))
}

/// Describes the challenge goal for the celebrity's share.
pub fn goal_percent(percent: &str) -> String {
    format!("The celebrity gets at least {percent}\u{a0}% of all requests")
}

/// Describes the challenge goal for the number of nodes.
pub fn goal_nodes(n: &str) -> String {
    format!("At least {n} servers")
}

/// Describes the challenge goal for the number of sub-keys, with the current value.
pub fn goal_sub_keys(max: &str, n: u32) -> ConditionText {
    ConditionText::now(format!("At most {max} sub-keys in total"), n)
}

/// Describes the challenge goal for the maximum load, with the selected strategy's current value.
pub fn goal_max_load(which: Measure, limit: u32, now: u32) -> ConditionText {
    let measure_name = measure(which).to_lowercase();
    let wanted = format!("No server has more than {} its fair share of the {measure_name}", times(limit));
    let share = fixed_against(f64::from(now) / 1_000.0, f64::from(limit) / 1_000.0, 2);
    ConditionText::now(wanted, format!("{share}\u{a0}×"))
}

/// Describes the challenge goal for fan-out, with the selected strategy's current value.
pub fn goal_fan_out(run: &PlacementRun, kind: QueryKind, limit: u32, now: u32) -> ConditionText {
    let request = request_name(run, kind).to_lowercase();
    let nodes = pluralise_large(limit.into(), "server");
    ConditionText::now(format!("A query for {request} needs at most {nodes}"), now)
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
    use faultline_model::partitioning::placement::routing::{MOVES_FROM_S, OnWrongNode, Route};
    use faultline_platform::format::{counted, fixed, format_thousands, percent, percent_from_ppm, pluralise_large};

    use crate::tabs::routing::RoutingRun;

    pub const TITLE: &str = "Request routing";
    pub const MOVES: &str = "Shard moves per minute";
    pub const REFRESH: &str = "Seconds between table refreshes (0: on every move)";
    pub const CLIENTS: &str = "Clients";
    pub const ON_WRONG_NODE: &str = "What a former owner does";
    pub const TIME: &str = "Time, min";
    pub const MISROUTED_SHARE: &str = "Misrouted requests, %";

    pub fn on_wrong_node(action: OnWrongNode) -> &'static str {
        match action {
            OnWrongNode::Forward => "Forwards the request",
            OnWrongNode::Redirect => "Redirects to the new owner",
            OnWrongNode::Error => "Returns an error",
        }
    }

    pub fn route(route: Route) -> &'static str {
        match route {
            Route::AnyNode => "Any server",
            Route::Tier => "A routing tier",
            Route::Client => "The client",
        }
    }

    fn hops(milli: u32) -> String {
        fixed(f64::from(milli) / 1_000.0, 2)
    }

    fn stale(run: &RoutingRun) -> Option<String> {
        run.predicted_stale_share().map(|share| percent(share, 1))
    }

    /// Gives the hops that each approach needs, and the requests that fail, if any do.
    pub fn costs(all: &[RoutingRun; 3]) -> String {
        let [any, tier, client] = all.each_ref().map(|run| hops(run.before_moves().hops_milli()));
        let hops = format!("Hops per request while no shard moves: {client}, {tier} and {any}.");
        let n_failed = all.each_ref().map(|run| run.outcome.total.n_failed);
        let [any, tier, client] = n_failed.map(|n| format_thousands(n.into()));
        if n_failed == [0; 3] { hops } else { format!("{hops} Failed requests: {client}, {tier} and {any}.") }
    }

    /// Compares the three routing approaches in a sentence.
    pub fn description(all: &[RoutingRun; 3]) -> String {
        let [any, tier, client] = all;
        format!(
            "{}. Requests misrouted meanwhile: {} if the clients hold the table, {} with a routing tier, and {} if clients contact any server.",
            counted(client.outcome.n_moves.into(), "shard moves", "shards move"),
            percent_from_ppm(10 * client.during_moves().wrong_milli_percent(), 1),
            percent_from_ppm(10 * tier.during_moves().wrong_milli_percent(), 1),
            percent_from_ppm(10 * any.during_moves().wrong_milli_percent(), 1)
        )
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

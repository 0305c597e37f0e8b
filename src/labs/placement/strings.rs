//! The lab's UI strings and text report.

use faultline_model::ids::Endpoint;
use faultline_model::placement::dataset::DataKind;
use faultline_model::placement::key_import::ImportedKeys;
use faultline_model::placement::ring::node_label;
use faultline_model::placement::salt::SaltPosition;
use faultline_model::placement::strategy::Strategy;
use faultline_model::tick::Tick;

use super::routing::RoutingRun;
use super::run::{Measure, N_NEXT, PlacementRun, QueryKind, SizingRow, StrategyOutcome, sizing_rows};
use super::settings::{AccessKind, PlacementConfig, Source, format_weights, format_zipf};
use super::view_model::busiest;
use crate::ui::format::format_thousands;
use crate::viz::strings::display_name;

pub const VISUALISATION: &str = "What each server has to do";
pub const STRATEGIES: &str = "Five strategies";
pub const STRATEGIES_LABEL: &str = "The same keys, placed by five strategies";
pub const STRATEGIES_HINT: &str = "Each lane is a server. On the left, a mark means that this server has the key at that place. On the right, a bar shows how much the server carries, and the dashed line is its fair share. Choose a strategy to see its figures.";
pub const MEASURES: &str = "Measure";
pub const FAN_OUT_HEADING: &str = "Servers asked for";
pub const RUNNING: &str = "Placing the keys …";
pub const STOPPED: &str = "Stopped. You still see the results of the old settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub const SETTINGS: &str = "Settings";
pub const DATA: &str = "Kind of keys";
pub const N_KEYS: &str = "Number of keys";
pub const ACCESS: &str = "Requests";
pub const ZIPF: &str = "Exponent of Zipf’s law";
pub const CELEBRITY: &str = "The celebrity’s share of all requests";
pub const NODES: &str = "Servers";
pub const SHARDS: &str = "Shards in total";
pub const MORE: &str = "More settings";
pub const WEIGHTS: &str = "Weights of the servers";
pub const WEIGHTS_HINT: &str = "One number per server, such as 4 2 1. A server without a number has the weight 1. The table of the chosen strategy shows the effect.";
pub const RESET: &str = "Start over";

pub const DETAILS: &str = "The chosen strategy";
pub const STRATEGY: &str = "Strategy";
pub const DETAILS_COLUMNS: [&str; 6] = ["Server", "Shards", "Keys", "Data", "Reads", "Writes"];
pub const DETAILS_HINT: &str = "In brackets: the load as a multiple of the server’s fair share. A server with twice the weight has twice the fair share.";

pub const FAN_OUT: &str = "What a request touches";
pub const FAN_OUT_HINT: &str = "All these servers are asked at the same time, and the slowest one decides how long the request takes. Each server keeps its keys in order, so it reads only the keys that it returns. But when you ask for the next hundred keys, each server must offer its own first hundred, because it might have all of them.";
pub const RANDOM_HINT: &str = "Random placement is as even as hashing, and it needs no knowledge of the keys. But later nothing says where a key went. So every read must ask every server, even for a key that does not exist. A hash is just as even, and it always gives the same server for the same key.";

pub const HOT: &str = "Hot keys and salting";
pub const N_HOT: &str = "Number of hot names to salt";
pub const SALTS: &str = "Sub-keys per name";
pub const SALT_POSITION: &str = "Salt";
pub const NOT_SALTED: &str =
    "Nothing is salted yet. Split the hottest names into sub-keys, and see what reads and writes cost.";
pub const HOT_COLUMNS: [&str; 3] =
    ["Busiest server, × its fair share", "Reads: before → salted", "Writes: before → salted"];
pub const HOT_HINT: &str = "A write to a salted name goes to one of its sub-keys, name#00 to name#09, so the writes are spread. A read cannot know which sub-key has the data. It must ask for all of them, so the reads multiply. Every client also needs the list of salted names. Without it, a client looks for the plain name and finds nothing.";

pub const SIZING: &str = "How many shards do you need?";
pub const GB: &str = "Data now, in GB";
pub const MB_S: &str = "Transfer speed of a server, in MB/s";
pub const OVERHEAD: &str = "Memory per shard, in MB";
pub const SIZING_HINT: &str = "You choose a fixed number once, and each shard grows with the data. If you split each shard at 10 GB, as HBase does by default, the size stays and the number grows. Even an empty shard needs some memory: about 2 MB in HBase, and about 40 MB according to AWS’s advice for OpenSearch. If a server is lost, the other servers share the work of restoring its shards from copies.";

pub const SIZING_COLUMNS: [&str; 6] =
    ["Shards", "Number", "Size of each", "Time to move one", "Time to replace a lost server", "Memory per server"];
pub const IMPORT: &str = "Your own keys";
pub const IMPORT_LINK_HINT: &str = "This list is too long for a link. A copied link names it, and asks \
    the person who opens it for the same list.";

pub const IMPORT_MISSING: &str = "The keys of this link are missing";
pub const NO_IMPORT: &str =
    "This page does not have your keys yet, so it shows generated posts. Paste or open a list below.";

pub const SEED: &str = "Seed";

/// Returns a strategy's display name.
pub fn strategy(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => "Key range, fixed",
        Strategy::RangeAdapted => "Key range, adapted",
        Strategy::Hash => "Hash of key",
        Strategy::Random => "Random",
        Strategy::Compound => "Compound key",
    }
}

/// Returns a short description of a strategy.
pub fn strategy_summary(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::RangeFixed => "equal steps over all possible keys",
        Strategy::RangeAdapted => "boundaries from a sample",
        Strategy::Hash => "equal steps over the hashes",
        Strategy::Random => "a random server",
        Strategy::Compound => "hash of the part before /, then in order",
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
        None if most > 1_100 => format!("at most {} times a fair share", factor(most)),
        None => "about the same on every server".to_owned(),
    }
}

/// Returns the label of a key source.
pub fn source(source: Source) -> &'static str {
    match source {
        Source::Generated(DataKind::Posts) => "posts: user and time",
        Source::Generated(DataKind::Users) => "user ids, in order of sign-up",
        Source::Generated(DataKind::Names) => "names, some letters more common",
        Source::Generated(DataKind::Sensors) => "sensor readings by time",
        Source::Imported => "your own",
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
        AccessKind::Uniform => "all keys equally often",
        AccessKind::Zipf => "a few keys very often (Zipf)",
        AccessKind::Celebrity => "one celebrity",
    }
}

/// Formats a count with its noun: `1 node`, `2 nodes`.
pub fn pluralise(n: u64, noun: &str) -> String {
    match n {
        1 => format!("1 {noun}"),
        n => format!("{} {noun}s", format_thousands(n)),
    }
}

/// Formats thousandths as a multiple: `4.31 ×`.
pub fn times(thousandths: u32) -> String {
    let hundredths = (u64::from(thousandths) + 5) / 10;
    format!("{}.{:02}\u{a0}×", hundredths / 100, hundredths % 100)
}

/// Label of the fair-share line.
pub const FAIR_SHARE: &str = "A fair share";
pub const FAIR_SHARE_LINES: [&str; 2] = ["A fair", "share"];
/// Legend entry for the celebrity's requests.
pub const CELEBRITY_LEGEND: &str = "for Cleo";

/// Returns the legend entry for one of `n` circles.
pub fn circle_legend(n: u32, which: Measure) -> String {
    match which {
        Measure::Data => format!("1/{n} of the data"),
        _ => format!("1 of {n} {}", measure(which).to_lowercase()),
    }
}

/// Returns Ana's speech bubble at an overloaded server.
pub fn overloaded_bubble(server: &str, which: Measure, is_due_to_celebrity: bool) -> [String; 2] {
    match (which, is_due_to_celebrity) {
        (Measure::Data, _) => [format!("{server} has the most,"), "and is full first".to_owned()],
        (_, true) => ["I only wait", "because of her"].map(str::to_owned),
        (_, false) => [format!("{server} is too busy,"), "and I wait".to_owned()],
    }
}

/// Returns Ana's speech bubble for reading a name that is salted into `n` sub-keys.
pub fn salted_read_bubble(n: u16) -> [String; 2] {
    ["For one read, I must".to_owned(), format!("fetch all {n} parts")]
}

/// Returns Ana's speech bubble for a next-n scan that queries `n_servers`.
pub fn scan_bubble(n_servers: usize) -> [String; 2] {
    let rest = format!("for {N_NEXT} in a row");
    match n_servers {
        0 | 1 => ["I ask one server".to_owned(), rest],
        n => [format!("I must ask all {n}"), rest],
    }
}

/// Returns the main visualisation's accessible description, from each server's load in thousandths of its fair share.
pub fn load_description(which: Measure, thousandths: &[u32]) -> String {
    let one =
        |(node, share): (usize, &u32)| format!("{} {}", display_name(Endpoint::Replica(node as u8)), times(*share));
    let all: Vec<String> = thousandths.iter().enumerate().map(one).collect();
    format!("{} compared with a fair share: {}.", measure(which), all.join(", "))
}

/// Formats `part / whole` as a percentage with one decimal.
pub fn percent(part: u64, whole: u64) -> String {
    let tenths = (u128::from(part) * 2_000 / u128::from(whole.max(1))).div_ceil(2);
    format!("{}.{}\u{a0}%", tenths / 10, tenths % 10)
}

/// Returns the heading of the key marks.
pub fn keys_in_order(run: &PlacementRun) -> String {
    let (n_displayed, n) = (run.placed.displayed.len(), run.placed.n_keys);
    match n_displayed == n {
        true => format!("{} keys in order", format_thousands(n as u64)),
        false => format!("{n_displayed} of {} keys, in order", format_thousands(n as u64)),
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
    match is_balanced(run, outcome, measure) {
        true => format!("{} on all", times(share)),
        false => format!("{} on {}", times(share), node_label(node as u16)),
    }
}

/// Summarises a strategy's loads in a sentence.
pub fn outcome_sentence(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let part = |which: Measure| {
        let measure_name = measure(which).to_lowercase();
        format!("{measure_name} {}", busiest_label(run, outcome, which).replacen("×", "× the fair share", 1))
    };
    let parts: Vec<String> = Measure::ALL.map(part).into();
    format!("{}: {}", strategy(outcome.strategy), parts.join("; "))
}

/// Percentage of requests from which a key is reported as hot.
const HOT_PERCENT: u64 = 1;

/// Describes the shard and the key with the most requests under a strategy.
pub fn hottest(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let shards = &run.placed.loads[outcome.strategy as usize].shards;
    let requests = |at: usize| shards[at].reads + shards[at].writes;
    let hottest = (1..shards.len()).fold(0, |best, at| if requests(at) > requests(best) { at } else { best });
    let all = run.total(Measure::Reads) + run.total(Measure::Writes);
    let shard = format!("Shard {hottest} gets {} of all requests", percent(requests(hottest), all));
    let hottest_key = &run.placed.hottest;
    let n_requests = u64::from(hottest_key.reads) + u64::from(hottest_key.writes);
    match n_requests * 100 >= all * HOT_PERCENT {
        true => {
            let key = super::key_import::display_key(&hottest_key.key);
            format!("{shard}. The key {key} alone gets {}.", percent(n_requests, all))
        }
        false => format!("{shard}. No single key stands out."),
    }
}

/// Describes a strategy's largest shard.
pub fn fullest_shard(run: &PlacementRun, outcome: &StrategyOutcome) -> String {
    let shards = &run.placed.loads[outcome.strategy as usize].shards;
    let fuller = |best: usize, at: usize| if shards[at].bytes > shards[best].bytes { at } else { best };
    let fullest = (1..shards.len()).fold(0, fuller);
    let n_empty = shards.iter().filter(|shard| shard.keys == 0).count();
    let (share, mean) = (percent(shards[fullest].bytes, run.total(Measure::Data)), percent(1, shards.len() as u64));
    let empty =
        if n_empty == 0 { String::new() } else { format!(" Empty shards: {}.", format_thousands(n_empty as u64)) };
    format!(
        "The fullest of {} is number {fullest}, with {share} of the data. An even share is {mean}.{empty}",
        pluralise(shards.len() as u64, "shard")
    )
}

/// Returns a node's label, with its weight if weights differ.
pub fn node(run: &PlacementRun, at: usize) -> String {
    let weights = run.nodes.weights();
    match weights.iter().all(|weight| *weight == weights[0]) {
        true => node_label(at as u16),
        false => format!("{}, weight {}", node_label(at as u16), weights[at]),
    }
}

/// Returns a node's cells in the table of a strategy.
pub fn node_cells(run: &PlacementRun, outcome: &StrategyOutcome, at: usize) -> Vec<String> {
    let load = &outcome.nodes[at];
    let cell = |measure: Measure| {
        let share = run.shares(outcome, measure)[at];
        format!("{} ({})", percent(measure.value(load), run.total(measure)), times(run.times_fair(share, at)))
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
    let shards = pluralise(u64::from(fan_out.asked.end - fan_out.asked.start), "shard");
    let nodes = pluralise(run.n_nodes_queried(outcome, kind) as u64, "server");
    (nodes, format!("{shards}, {} read", pluralise(fan_out.n_read(), "key")))
}

/// Describes the three example requests.
pub fn fan_out_sentence(run: &PlacementRun) -> String {
    let n_returned = run.fan_out(&run.outcomes[0], QueryKind::Group).n_returned;
    let request = request_name(run, QueryKind::Group).to_lowercase();
    let middle = super::key_import::display_key(run.placed.middle());
    format!(
        "The table compares three requests: the key {middle}, the next hundred keys from there, and {request} ({}).",
        pluralise(n_returned.into(), "key")
    )
}

/// Returns the report's line for a request's fan-out under a strategy.
fn fan_out_line(run: &PlacementRun, outcome: &StrategyOutcome, kind: QueryKind) -> String {
    let fan_out = run.fan_out(outcome, kind);
    format!(
        "{} – {}: asks {} ({}), reads {}, gives {}",
        request_name(run, kind),
        strategy(outcome.strategy),
        pluralise(run.n_nodes_queried(outcome, kind) as u64, "server"),
        pluralise(u64::from(fan_out.asked.end - fan_out.asked.start), "shard"),
        pluralise(fan_out.n_read(), "key"),
        format_thousands(fan_out.n_returned.into())
    )
}

/// Describes the shards and nodes, with the weights if they differ.
fn cluster_line(run: &PlacementRun) -> String {
    let (n_shards, weights) = (run.placed.placer.n_shards(), run.nodes.weights());
    let mut text = format!("{} on {}", pluralise(n_shards.into(), "shard"), pluralise(weights.len() as u64, "server"));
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
    lines.extend(super::key_import::lookup(config).map(|user_keys| import_summary(&user_keys.imported)));
    lines.extend(run.outcomes.iter().map(|outcome| outcome_sentence(run, outcome)));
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
        "This link belongs to a list of keys with the fingerprint {fingerprint}. The list stayed in the browser where it was opened. Open the same list below to see the same result. Until then, the page shows generated posts."
    )
}

/// Describes the salted names and their cost to clients; `None` if nothing is salted.
pub fn salt_line(run: &PlacementRun, config: &PlacementConfig) -> Option<String> {
    let names: Vec<String> =
        run.placed.hot.iter().take(3).map(|hot| super::key_import::display_key(&hot.name)).collect();
    let n = run.placed.hot.len();
    (n > 0).then(|| {
        let more = if n > names.len() { format!(" and {} more", n - names.len()) } else { String::new() };
        format!(
            "Salted: {}{more}, over {} sub-keys each; a read of one asks for {}, and every client has to know {}",
            names.join(", "),
            config.salts,
            config.salts,
            pluralise(n as u64, "name")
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
            "Neighbouring keys stay together, so a range is read from one place. But the boundaries were chosen before there was any data, so some shards may get much more than others."
        }
        Strategy::RangeAdapted => {
            "Neighbouring keys stay together, and each shard has the same number of today’s keys. But new keys and requests may still go to one shard."
        }
        Strategy::Hash => {
            "A hash spreads any keys evenly, if there are enough of them. But neighbouring keys are separated, so a range must ask every shard. And a popular key is still one key on one server."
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
        SaltPosition::Behind => "as a suffix: name#07",
        SaltPosition::InFront => "as a prefix: 07#name",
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

/// Describes the challenge goal for the key source.
pub fn goal_source(value: &str) -> String {
    format!("Kind of keys: {value}")
}

/// Describes the challenge goal for the access distribution.
pub fn goal_access(value: &str) -> String {
    format!("Requests: {value}")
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
pub fn goal_sub_keys(max: &str, n: u32) -> String {
    format!("At most {max} sub-keys in total (now {n})")
}

/// Describes the challenge goal for the maximum load, with the selected strategy's current value.
pub fn goal_max_load(which: Measure, limit: u32, now: u32) -> String {
    let measure_name = measure(which).to_lowercase();
    format!(
        "With the chosen strategy, no server has more than {} its fair share of the {measure_name} (now {})",
        times(limit),
        times(now)
    )
}

/// Describes the challenge goal for fan-out, with the selected strategy's current value.
pub fn goal_fan_out(run: &PlacementRun, kind: QueryKind, limit: u32, now: u32) -> String {
    let (request, nodes) = (request_name(run, kind).to_lowercase(), pluralise(limit.into(), "server"));
    format!("With the chosen strategy, {request} come from at most {nodes} (now {now})")
}

/// Summarises an import: its rows, errors and duplicates.
pub fn import_summary(imported: &ImportedKeys) -> String {
    let bad: Vec<String> =
        imported.bad.iter().take(3).map(|bad| format!("; line {}: {}", bad.line, bad.fault)).collect();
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

/// Formats a duration, rounding up to whole seconds from ten seconds on.
fn duration(time: Tick) -> String {
    let second = Tick::SECOND.0;
    let rounded = if time.0 >= 10 * second { time.0.div_ceil(second) * second } else { time.0 };
    Tick(rounded).to_string()
}

/// Returns the label of a sizing row: its policy and data size.
pub fn sizing_name(sizing: &SizingRow) -> String {
    let when = if sizing.is_grown { "× 100" } else { "now" };
    match sizing.is_fixed {
        true => format!("{}, fixed; {when}", sizing.sizes.n_shards),
        false => format!("split at 10 GB; {when}"),
    }
}

/// Returns the cells of a sizing row.
pub fn sizing_cells(sizing: &SizingRow) -> Vec<String> {
    let sizes = &sizing.sizes;
    vec![
        format_thousands(sizes.n_shards),
        size(sizes.shard_bytes),
        duration(sizes.move_time),
        duration(sizes.recovery_time),
        size(sizes.node_memory),
    ]
}

fn sizing_line(sizing: &SizingRow) -> String {
    let cells = sizing_cells(sizing);
    format!(
        "Shards, {}: {} of {}, one moves in {}, a lost server is replaced in {}, {} of memory on a server",
        sizing_name(sizing),
        cells[0],
        cells[1],
        cells[2],
        cells[3],
        cells[4]
    )
}

/// UI strings of the request routing panel.
pub mod routing {
    use faultline_model::placement::routing::{MOVES_FROM_S, OnWrongNode, Route};

    use super::super::routing::RoutingRun;
    use crate::ui::format::{fixed, format_thousands};

    pub const TITLE: &str = "Who knows where a shard is?";
    pub const INTRO: &str = "Requests need a table that says which server owns each shard. This table can be on every server, on two routers in front of them, or on every client. In this run of five minutes, shards move for two minutes. The tables are updated only every few seconds, so some requests reach a former owner. It knows the new owner. The servers, shards and seed are the ones above, and there are a hundred requests a second.";
    pub const MOVES: &str = "Shards that move per minute";
    pub const REFRESH: &str = "Seconds between table updates (0: at each move)";
    pub const CLIENTS: &str = "Clients";
    pub const ON_WRONG_NODE: &str = "What a former owner does";
    pub const TIME: &str = "Time, min";
    pub const MISROUTED_SHARE: &str = "Requests that reach a former owner first, %";
    pub const HEAD: [&str; 8] = [
        "Who has the table",
        "Hops at rest",
        "By formula",
        "Hops while shards move",
        "Wrong server first",
        "By formula",
        "Failed requests",
        "Tables, and their updates",
    ];
    pub const HINT: &str = "A hop is a message from one machine to another on the way to the owner. If clients ask any server, that server must forward all requests but 1/N, which makes 2 − 1/N hops. Suppose that each shard moves at the rate μ, and a table is updated every T. Then (1 − 1/N)(1 − (1 − e^(−x))/x) of its entries are wrong, with x = μTN/(N − 1), if nobody corrects it earlier. Which shards move is random, so the counted share differs a little. Servers know about the moves in which they take part.";

    pub fn on_wrong_node(action: OnWrongNode) -> &'static str {
        match action {
            OnWrongNode::Forward => "forwards the request",
            OnWrongNode::Redirect => "redirects to the new owner",
            OnWrongNode::Error => "answers with an error",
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

    fn percent(milli_percent: u32) -> String {
        format!("{}\u{a0}%", fixed(f64::from(milli_percent) / 1_000.0, 1))
    }

    fn stale(run: &RoutingRun) -> Option<String> {
        run.predicted_stale_share().map(|share| format!("{}\u{a0}%", fixed(share * 100.0, 1)))
    }

    /// Returns a table row's cells for the columns of [`HEAD`].
    pub fn cells(run: &RoutingRun) -> Vec<String> {
        let (before, moving) = (run.before_moves(), run.during_moves());
        vec![
            hops(before.hops_milli()),
            fixed(run.predicted_hops(), 2),
            hops(moving.hops_milli()),
            percent(moving.wrong_milli_percent()),
            stale(run).unwrap_or_else(|| "–".to_owned()),
            format_thousands(run.outcome.total.n_failed.into()),
            format!("{}, {}", run.settings.n_tables(), format_thousands(run.outcome.n_table_reads.into())),
        ]
    }

    /// Compares the three routing approaches in a sentence.
    pub fn description(all: &[RoutingRun; 3]) -> String {
        let [any, tier, client] = all;
        format!(
            "{} shards move. Meanwhile, some requests reach a former owner first: {} if the clients have the table, {} with a routing tier, and {} if clients ask any server.",
            format_thousands(client.outcome.n_moves.into()),
            percent(client.during_moves().wrong_milli_percent()),
            percent(tier.during_moves().wrong_milli_percent()),
            percent(any.during_moves().wrong_milli_percent())
        )
    }

    /// Returns the report's line for one routing approach.
    pub fn line(run: &RoutingRun) -> String {
        let (before, moving) = (run.before_moves(), run.during_moves());
        let predicted = stale(run).map(|stale| format!(" (formula {stale})")).unwrap_or_default();
        let total = run.outcome.total;
        format!(
            "Routing, {}: {} hops at rest in the first {MOVES_FROM_S} s (formula {}), {} while shards move; {} wrong \
             at first then{predicted}; {} of {} requests failed; {} tables, read or told {} times",
            route(run.route).to_lowercase(),
            hops(before.hops_milli()),
            fixed(run.predicted_hops(), 2),
            hops(moving.hops_milli()),
            percent(moving.wrong_milli_percent()),
            format_thousands(total.n_failed.into()),
            format_thousands(total.n_requests.into()),
            run.settings.n_tables(),
            format_thousands(run.outcome.n_table_reads.into())
        )
    }
}

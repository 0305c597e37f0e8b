//! The example's labels, captions and text report.

use faultline_model::partitioning::placement::example::{
    Axis, ExampleOutcome, HOT_WRITES, KeySet, N_KEYS, N_NEWEST, N_SERVERS, ServerLoad, TOTAL_WRITES,
};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{join_words, pluralise};

use crate::settings::example::{ExampleConfig, Requests};

pub const SHARD_BY: &str = "Shard by";
pub const ASKING: &str = "Once you have answered, the picture shows where the keys go, and each server’s load.";

pub fn key_set(keys: Option<KeySet>) -> &'static str {
    match keys {
        Some(KeySet::Names) => "Twelve names",
        Some(_) => "Twelve timestamps",
        None => "A large run, or your own keys",
    }
}

pub fn shard_by(is_hashed: bool) -> &'static str {
    if is_hashed { "Hash" } else { "Key range" }
}

pub fn server(index: usize) -> String {
    node_label(index as u16)
}

/// Formats a position on an axis: `g`, `:15` or `25`.
pub fn position(axis: Axis, position: u8) -> String {
    match axis {
        Axis::FirstLetter => char::from(b'a' + position).to_string(),
        Axis::Minute => format!(":{position:02}"),
        _ => position.to_string(),
    }
}

/// Formats a server's range: `g–m`.
pub fn range(config: &ExampleConfig, server: usize) -> String {
    prefixed_range(config, server, "")
}

fn prefixed_range(config: &ExampleConfig, server: usize, prefix: &str) -> String {
    let range = config.ranges.of_server(server);
    let [first, last] =
        [range.start, range.end - 1].map(|end| format!("{prefix}{}", position(config.ranges.axis(), end)));
    if first == last { first } else { format!("{first}–{last}") }
}

/// Labels a range on the axis. The last range of timestamps has no end, so that it also takes the next hour's keys.
pub fn range_label(config: &ExampleConfig, server: usize) -> String {
    match config.ranges.axis() {
        Axis::Minute if server == N_SERVERS - 1 => format!("14:{:02} on", config.ranges.of_server(server).start),
        Axis::Minute => prefixed_range(config, server, "14"),
        _ => range(config, server),
    }
}

/// Returns a server's part in the range query.
pub fn query_result(load: &ServerLoad) -> String {
    if load.is_queried { format!("asked: {} found", load.n_matches) } else { "not asked".to_owned() }
}

/// Says what the picture shows, and why.
pub fn caption(config: &ExampleConfig, outcome: &ExampleOutcome) -> String {
    if let Some(ends) = config.queried() {
        query_caption(config, outcome, ends)
    } else if config.hot().is_some() {
        hot_key_caption(config, outcome)
    } else if outcome.servers[outcome.busiest()].is_overloaded() {
        overload_caption(config, outcome)
    } else {
        no_overload_caption(config, outcome)
    }
}

/// Words the busiest server's load: `takes 90 of 120 writes`.
fn busiest_takes(outcome: &ExampleOutcome) -> String {
    format!("takes {} of {TOTAL_WRITES} writes", outcome.servers[outcome.busiest()].writes)
}

fn hot_key_caption(config: &ExampleConfig, outcome: &ExampleOutcome) -> String {
    let busiest = outcome.busiest();
    let name = server(busiest);
    let takes = busiest_takes(outcome);
    let n_sub_keys = config.n_sub_keys;

    if n_sub_keys == 1 {
        return format!(
            "A [hot key](term:hot-key) has one position, so no boundary can split it: server {name} {takes}."
        );
    }
    if !config.is_hashed() {
        return format!("The sub-keys sort next to each other and stay in one key range: {name} {takes}.");
    }
    if !outcome.servers[busiest].is_overloaded() {
        return format!(
            "With [salting](term:salting), the busiest server {takes}, but a read needs {n_sub_keys} lookups."
        );
    }

    let n = outcome.records.iter().filter(|record| record.server == busiest && record.salt.is_some()).count();
    let held = if n == 2 && n_sub_keys == 2 { "both".to_owned() } else { format!("{n} of the {n_sub_keys}") };
    format!("{name}’s range holds {held} sub-keys, so {name} still {takes}. Drag a boundary.")
}

fn overload_caption(config: &ExampleConfig, outcome: &ExampleOutcome) -> String {
    let busiest = outcome.busiest();
    let name = server(busiest);
    let takes = busiest_takes(outcome);

    if config.keys != KeySet::Timestamps {
        let n = outcome.servers[busiest].n_records;
        return format!(
            "{name}’s range holds {n} of the {N_KEYS} keys and {takes}: [skew](term:skew). Drag a boundary."
        );
    }
    if !config.is_hashed() && busiest == N_SERVERS - 1 {
        return format!("New timestamps always sort last, so {name} {takes}: a [hot spot](term:hot-spot).");
    }

    let n = outcome.records.iter().filter(|record| record.server == busiest && record.writes > 0).count();
    format!("{name}’s range holds {n} of the {N_NEWEST} newest keys and {takes}: a [hot spot](term:hot-spot).")
}

fn no_overload_caption(config: &ExampleConfig, outcome: &ExampleOutcome) -> String {
    let busiest = outcome.busiest();
    let name = server(busiest);
    let takes = busiest_takes(outcome);

    if config.is_hashed() {
        return format!("The hash ignores the keys’ order. The busiest server {takes}.");
    }
    if config.keys == KeySet::Timestamps {
        let last = server(N_SERVERS - 1);
        return format!("That works only for now: every later timestamp will fall in {last}’s range.");
    }
    if let Some(idle) = outcome.servers.iter().position(|load| load.n_records == 0) {
        return format!("No server is overloaded, but {} is idle while {name} {takes}.", server(idle));
    }
    if outcome.servers.iter().all(|load| load.n_records == outcome.servers[busiest].n_records) {
        return format!("The boundaries fit the keys, so each server {takes}.");
    }
    format!("No server is overloaded, but the load is uneven: {name} {takes}.")
}

fn query_caption(config: &ExampleConfig, outcome: &ExampleOutcome, ends: [usize; 2]) -> String {
    let [first, last] = ends.map(|key| config.key(key));
    if first == last {
        return format!("A lookup computes the position of {first}, and asks only its server.");
    }

    let query = format!("a [range query](term:range-query) from {first} to {last}");
    if config.is_hashed() {
        format!("A hash scatters neighbours, so {query} must ask every server.")
    } else {
        format!("With sorted keys, {query} asks {}.", pluralise(outcome.n_queried(), "server"))
    }
}

/// Returns the report's lines on the settings, which give no result away.
pub fn setup(config: &ExampleConfig) -> [String; 2] {
    let requests = match config.requests {
        Requests::Ordinary => "ordinary".to_owned(),
        Requests::RangeQuery => format!("a query from {}", config.scan.map(|key| config.key(key)).join(" to ")),
        Requests::HotKey => {
            let salt = if config.n_sub_keys > 1 { format!(", over {} sub-keys", config.n_sub_keys) } else { "".into() };
            format!("{} gets {HOT_WRITES} of {TOTAL_WRITES} writes a second{salt}", config.key(config.hot_key))
        }
    };
    let [keys, strategy] = [key_set(Some(config.keys)), shard_by(config.is_hashed())].map(str::to_lowercase);
    [format!("Example: {keys} on {N_SERVERS} servers, by {strategy}"), format!("Requests: {requests}")]
}

/// Lists the keys and sub-keys on a server.
pub fn stored_keys(outcome: &ExampleOutcome, server: usize) -> String {
    let own = outcome.records.iter().filter(|record| record.server == server);
    let names: Vec<&str> = own.map(|record| record.name.as_str()).collect();
    if names.is_empty() { "no keys".to_owned() } else { names.join(", ") }
}

/// Returns the outcome as a plain-text report, which is also the picture's text alternative.
pub fn report(config: &ExampleConfig) -> String {
    let outcome = config.run();
    let mut lines = setup(config).to_vec();
    for (index, load) in outcome.servers.iter().enumerate() {
        let name = server(index);
        let range = range(config, index);
        let keys = stored_keys(&outcome, index);
        let query = if config.queried().is_some() { format!("; {}", query_result(load)) } else { String::new() };
        let ServerLoad { writes, reads, .. } = load;
        lines.push(format!("Server {name}: {range} holds {keys}; {writes} writes and {reads} reads a second{query}"));
    }
    let overloaded: Vec<String> =
        (0..N_SERVERS).filter(|at| outcome.servers[*at].is_overloaded()).map(server).collect();
    let overloaded = if overloaded.is_empty() { "none".to_owned() } else { join_words(&overloaded, "and") };
    lines.push(format!("Overloaded servers: {overloaded}"));
    lines.extend(config.queried().map(|_| format!("Servers queried: {} of {N_SERVERS}", outcome.n_queried())));
    lines.extend(config.hot().map(|_| format!("Lookups per read of the hot key: {}", config.n_sub_keys)));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::settings::PlacementConfig;

    #[test]
    fn caption_names_the_cause_in_every_kind_of_run() {
        for (query, expected) in [
            ("names", "A’s range holds 6 of the 12 keys and takes 60 of 120 writes"),
            ("names&cuts=5 13 19", "but C is idle"),
            ("names&cuts=5 12 19", "the load is uneven: A takes 50 of 120"),
            ("names&cuts=3 6 12", "fit the keys, so each server takes 30 of 120"),
            ("names&by=hash", "ignores the keys’ order. The busiest server takes 30 of 120"),
            ("names&by=hash&cuts=1 2 3", "D’s range holds 12 of the 12 keys"),
            ("times", "sort last, so D takes 120 of 120"),
            ("times&cuts=15 30 51", "C’s range holds 2 of the 3 newest keys"),
            ("times&cuts=1 46 51", "works only for now"),
            ("times&by=hash&cuts=25 50 90", "C’s range holds 2 of the 3 newest keys and takes 80 of 120"),
            ("names&requests=scan&scan=fay tom", "from fay to tom asks 4 servers"),
            ("names&by=hash&requests=scan", "from dev to fay must ask every server"),
            ("names&by=hash&requests=scan&scan=eli eli", "position of eli, and asks only its server"),
            ("names&by=hash&requests=hot", "no boundary can split it: server A takes 84 of 120"),
            ("names&requests=hot&subkeys=8", "stay in one key range: A takes 96 of 120"),
            ("names&by=hash&requests=hot&subkeys=4", "takes 31 of 120 writes, but a read needs 4 lookups"),
            ("names&by=hash&requests=hot&hotkey=cleo&subkeys=5", "D’s range holds 4 of the 5 sub-keys"),
        ] {
            let config = scene::parse::<PlacementConfig>(&format!("example={query}")).example;
            let text = caption(&config, &config.run());
            assert!(text.contains(expected), "{query}: {text}");
        }
    }

    #[test]
    fn the_last_range_of_timestamps_is_open() {
        let config: PlacementConfig = scene::parse("example=times");
        assert_eq!([2, 3].map(|server| range_label(&config.example, server)), ["14:30–14:44", "14:45 on"]);
    }
}

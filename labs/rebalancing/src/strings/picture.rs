//! The words in the picture, and its text alternative.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{format_thousands, nonzero_percent, pluralise_large};

use super::super::settings::SchemeKind;
use crate::picture::rule::{Rule, SHARD_WIDTH};
use crate::picture::view_model::{Server, Tally, ViewModel};

/// Maximum number of characters of a key's name that fit the picture.
const NAME_MAX: usize = 11;
/// Maximum number of servers that the text alternative lists.
const LISTED_MAX: usize = 15;

/// Returns what Ana says about the change.
pub fn speech(vm: &ViewModel) -> String {
    match (short_tally(vm), vm.tally) {
        (Some(words), _) => words.join(" "),
        (None, Tally::Rejected) => "Not possible".to_owned(),
        (None, _) if vm.has_photos() => format!("My {} photos", vm.n_keys),
        (None, _) => format!("My {}", pluralise_large(vm.n_keys.into(), "key")),
    }
}

/// Returns how many keys move, as a figure and the words after it. Returns `None` if nothing changes.
pub fn short_tally(vm: &ViewModel) -> Option<[String; 2]> {
    let (figure, words) = match vm.tally {
        Tally::Moved { n, .. } if vm.has_photos() => {
            (format!("{n} of {}", vm.n_keys), if n == 1 { "keys moves" } else { "keys move" })
        }
        Tally::Moved { ppm, .. } => (nonzero_percent(ppm, 1), "of keys move"),
        Tally::Hidden if vm.servers.iter().all(|server| server.is_present == [true; 2]) => return None,
        Tally::Hidden if vm.has_photos() => (format!("? of {}", vm.n_keys), "keys move"),
        Tally::Hidden => ("?\u{a0}%".to_owned(), "of keys move"),
        Tally::NoChange | Tally::Rejected => return None,
    };
    Some([figure, words.to_owned()])
}

/// Returns a server's number of keys after the change.
pub fn count(vm: &ViewModel, server: &Server) -> String {
    if server.has_left() {
        return if vm.is_hidden() { "leaving" } else { "gone" }.to_owned();
    }
    match server.load {
        Some(load) => pluralise_large(load.n_held().into(), "key"),
        None => unknown(vm).to_owned(),
    }
}

/// Returns the sign for a value that is hidden or does not exist.
pub fn unknown(vm: &ViewModel) -> &'static str {
    if vm.is_hidden() { "?" } else { super::NONE }
}

pub fn fullest(vm: &ViewModel) -> String {
    let loads = vm.servers.iter().filter_map(|server| Some((server.load?.n_held(), server.node.id)));
    match loads.max() {
        Some((n, id)) => format!("Most keys: {} on {}", format_thousands(n.into()), node_label(id)),
        None => format!("Keys per server: {}", unknown(vm)),
    }
}

/// Returns the selected key's lookup in one short line.
pub fn working(vm: &ViewModel) -> String {
    let name = short_name(vm);
    let hash = vm.lookup.hash;
    let Some([from, to]) = vm.lookup.owners.map(|owners| owners.map(node_label)) else { return String::new() };
    let modulo = |n: usize| format!("{hash} mod {n} = {}", hash % n as u64);
    match (&vm.rule, vm.n_servers()) {
        (Some(Rule::Remainders(_)), [n, after]) if n == after => format!("{name}: {}, so it is on {to}", modulo(n)),
        (Some(Rule::Remainders(_)), [n, after]) if vm.is_hidden() => {
            format!("{name}: {} ({from}), now {hash} mod {after} = ?", modulo(n))
        }
        (Some(Rule::Remainders(_)), [n, after]) => {
            format!("{name}: {} ({from}), now {} ({to})", modulo(n), modulo(after))
        }
        (Some(Rule::ShardTable(_)), _) => {
            format!("{name}: {hash} is in shard {}, on {to}", shard_range(hash as u16 / SHARD_WIDTH))
        }
        (Some(Rule::Ring(_)), _) => format!("{name}: the next server clockwise from {hash} is {to}"),
        (Some(Rule::Slots(slots)), _) if vm.kind == SchemeKind::ModN => {
            format!("{name}: hash mod {} = {}, so it is on {to}", slots.len(), hash % slots.len() as u64)
        }
        _ if from == to => format!("{name} is on {to}"),
        _ => format!("{name} moves from {from} to {to}"),
    }
}

/// Returns the selected key's name, shortened to fit.
pub fn short_name(vm: &ViewModel) -> String {
    let name = &vm.lookup.name;
    if name.chars().count() <= NAME_MAX {
        name.clone()
    } else {
        name.chars().take(NAME_MAX - 2).chain(['…']).collect()
    }
}

/// Formats the hashes of one of the photos' shards: `40–44`.
pub fn shard_range(shard: u16) -> String {
    format!("{}–{}", shard * SHARD_WIDTH, (shard + 1) * SHARD_WIDTH - 1)
}

/// Returns the picture's text alternative.
pub fn description(vm: &ViewModel) -> String {
    let server = |server: &Server| {
        let held = vm.photos.iter().filter(|photo| photo.owners[1] == server.node.id);
        let hashes: Vec<String> = held.map(|photo| photo.hash.to_string()).collect();
        let hashes = if hashes.is_empty() { String::new() } else { format!(" ({})", hashes.join(", ")) };
        format!("{}: {}{hashes}", node_label(server.node.id), count(vm, server))
    };
    let loads = match vm.servers.len() {
        ..=LISTED_MAX => vm.servers.iter().map(server).collect::<Vec<_>>().join(". "),
        _ => fullest(vm),
    };
    format!("{}. {}. {loads}.", super::scheme(vm.kind), speech(vm))
}

//! Names and sentences for the parts of a store, its changes and its requests.

use std::cell::RefCell;

use faultline_model::partitioning::store::{
    Change, Client, Cluster, Epoch, Faults, NODE_CAPACITY_GB, Part, Placement, Quota, RequestRecord, Status, Topology,
    node_name, set_of,
};
use faultline_model::protocols::quorum_system::members;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    capitalised, fixed_rounded_down, from_millionths, join_words, pluralise, with_percent_sign,
};
use faultline_viz::names::Names;

use super::run::playable::Playable;

/// Returns the nodes' names for "Why?". They must be static, so each distinct list is leaked once.
pub fn names(topology: &Topology) -> Names {
    thread_local! {
        static KNOWN: RefCell<Vec<Names>> = const { RefCell::new(Vec::new()) };
    }
    let own = || (0..).take_while(|id| node_name(*id) != "?").map(|id| topology.name(id));
    KNOWN.with_borrow_mut(|known| {
        if let Some(names) = known.iter().find(|names| own().zip(names.0).all(|(one, other)| one == *other)) {
            return *names;
        }
        let leaked: Vec<&'static str> = own().map(|name| &*name.to_owned().leak()).collect();
        let names = Names(leaked.leak());
        known.push(names);
        names
    })
}

/// Shortens a node's name to three characters for the picture: `node12` becomes `n12`, and `Paris` becomes `Par`.
pub fn short_name(name: &str) -> String {
    let number = &name[name.trim_end_matches(|c: char| c.is_ascii_digit()).len()..];
    match (name.len(), number.len()) {
        (..=3, _) => name.to_owned(),
        (_, 1..=2) => format!("{}{number}", &name[..1]),
        _ => name[..3].to_owned(),
    }
}

pub fn region(region: u8) -> &'static str {
    ["Europe", "America", "Asia"][usize::from(region)]
}

pub fn client(client: Client) -> &'static str {
    ["Ana", "Ben"][client as usize]
}

/// Returns what a client does: `write` or `read`.
pub fn operation(client: Client) -> &'static str {
    ["write", "read"][client as usize]
}

pub fn placement(placement: Placement) -> &'static str {
    if placement == Placement::Ring { "Next on the ring" } else { "One per zone" }
}

pub fn part(part: Part, topology: &Topology) -> String {
    match part {
        Part::Zone(_, zone) if topology.n_regions() == 1 => format!("zone {}", zone + 1),
        Part::Zone(of, zone) => format!("zone {} in {}", zone + 1, region(of)),
        Part::Region(itself) => region(itself).to_owned(),
        node => format!("node {}", topology.format_part(node)),
    }
}

/// Lists nodes by their names, in the order given: `n3, n5 and n1`, or `nodes 20 and 27`.
pub fn named(topology: &Topology, ids: impl IntoIterator<Item = u8>) -> String {
    let names: Vec<String> = ids.into_iter().map(|id| topology.name(id).to_owned()).collect();
    match &names[..] {
        [only] => subject(only),
        [first, ..] if is_number(first) => format!("nodes {}", join_words(&names, "and")),
        _ => join_words(&names, "and"),
    }
}

fn is_number(name: &str) -> bool {
    name.parse::<i32>().is_ok()
}

/// Returns a node's name for a sentence, in which a bare number would read as a count: `n1`, or `node 20`.
pub fn subject(name: &str) -> String {
    if is_number(name) { format!("node {name}") } else { name.to_owned() }
}

/// Capitalises a sentence that begins with nodes, unless it begins with a name, which keeps its case.
pub fn opening(sentence: String) -> String {
    if sentence.starts_with("node ") || sentence.starts_with("nodes ") { capitalised(sentence) } else { sentence }
}

/// Lists a set of replicas, or counts a large one.
pub fn replicas(topology: &Topology, set: u32) -> String {
    if set.count_ones() > 6 { pluralise(set.count_ones() as usize, "replica") } else { named(topology, members(set)) }
}

/// Formats a position, with a typographic minus.
pub fn position(position: i32) -> String {
    format!("{}{}", if position < 0 { "−" } else { "" }, position.unsigned_abs())
}

pub fn ms(span: Tick) -> String {
    format!("{}\u{a0}ms", span.0 / 1_000)
}

/// Formats the time that a client's requests take without faults, unless its level needs more replicas than there are.
pub fn latency(cluster: &Cluster, client: Client) -> Option<String> {
    cluster.has_replicas_for(client).then(|| ms(cluster.latency(client)))
}

/// Formats a share of the keys as a whole percentage, which is 0 or 100 only if the share is.
pub fn share(part: u32, whole: u32) -> String {
    let rounded = (200 * part / whole).div_ceil(2);
    with_percent_sign(if part.is_multiple_of(whole) { rounded } else { rounded.clamp(1, 99) })
}

/// Returns the name of a design's availability. The estimate leaves out partitions, which only several regions can have.
pub fn availability_label(cluster: &Cluster) -> &'static str {
    if cluster.topology().n_regions() > 1 { "Availability, ignoring partitions" } else { "Availability" }
}

/// Formats an availability. It is truncated, so that a design never seems to meet a target that it misses.
pub fn availability(availability: Probability) -> String {
    let decimals = (availability.nines() as u32).clamp(2, 8);
    match availability.down {
        ..=0.0 => with_percent_sign(100),
        ..1e-8 => with_percent_sign("> 99.999999"),
        _ => with_percent_sign(fixed_rounded_down(availability.up * 100.0, decimals)),
    }
}

/// Formats gigabytes as terabytes with two decimals, or with three if a disk would otherwise seem just large enough.
pub fn terabytes(gb: u64) -> String {
    let rounded = (gb + 5) / 10 * 10;
    let shown = if rounded == u64::from(NODE_CAPACITY_GB) { gb } else { rounded };
    format!("{}\u{a0}TB", from_millionths(shown as i64 * 1_000))
}

/// Returns the gigabytes of a data set that a node stores.
pub fn stored_gb(cluster: &Cluster, node: u8, data_gb: u32) -> u64 {
    (u64::from(data_gb) * u64::from(cluster.n_stored(node))).div_ceil(cluster.topology().positions().count().into())
}

/// Lists the faults in force, as one clause: `node C is down and Europe is cut off`.
pub fn faults(faults: &Faults, topology: &Topology) -> String {
    let clause = |names: Vec<String>, state: &str| {
        let verb = if names.len() > 1 { "are" } else { "is" };
        (!names.is_empty()).then(|| format!("{} {verb} {state}", join_words(&names, "and")))
    };
    let down = clause(faults.down().iter().map(|it| part(*it, topology)).collect(), "down");
    let cut = clause(faults.cut().iter().map(|it| region(*it).to_owned()).collect(), "cut off");
    down.into_iter().chain(cut).collect::<Vec<_>>().join(", and ")
}

/// Says where the selected key is stored.
pub fn key_placement(Epoch { cluster, key, .. }: &Epoch) -> String {
    let name = key.name;
    let at = position(key.position);
    let ids = &cluster.range(key.position).replicas;
    let on = if ids.len() > 9 { pluralise(ids.len(), "node") } else { named(cluster.topology(), ids.iter().copied()) };
    format!("“{name}” hashes to {at}, so it is stored on {on}.")
}

/// Names the press that makes a change.
pub fn press(change: &Change, topology: &Topology) -> String {
    match change {
        Change::Crash(it) => format!("Crash {}", part(*it, topology)),
        Change::Restart(it) => format!("Restart {}", part(*it, topology)),
        Change::Cut(it) => format!("Cut off {}", region(*it)),
        Change::Heal(it) => format!("Reconnect {}", region(*it)),
        Change::Follow(key) => format!("Follow the key “{key}”"),
        Change::Join(node) => format!("Add a node in {}", region(node.region)),
        other => other.to_string(),
    }
}

/// Describes how an epoch begins. Returns `None` if only another batch of data has arrived.
pub fn change(before: &Epoch, epoch: &Epoch) -> Option<String> {
    let topology = epoch.cluster.topology();
    Some(match &epoch.change {
        Some(Change::Crash(it)) => capitalised(format!("{} is down.", part(*it, topology))),
        Some(Change::Restart(it)) => {
            let name = capitalised(part(*it, topology));
            match topology.all_nodes().filter(|node| node.parts().contains(it) && epoch.faults.is_down(node)).count() {
                0 => format!("{name} is running again, with the data that it had before."),
                n => format!("{name} has restarted, with {} still down.", pluralise(n, "node")),
            }
        }
        Some(Change::Cut(it)) => format!("The network is partitioned: {} is cut off.", region(*it)),
        Some(Change::Heal(it)) => format!("The link to {} works again.", region(*it)),
        Some(Change::Join(_)) => opening(format!("{} begins to join.", subject(topology.joiner()?.name()))),
        Some(_) => key_placement(epoch),
        None if topology.joiner().is_some() => return None,
        None => {
            let joined = before.cluster.topology().joiner()?;
            let name = opening(subject(joined.name()));
            let sources = named(topology, members(before.cluster.sources()));
            format!("{name} has joined. It now serves the ranges that it took over from {sources}.")
        }
    })
}

/// Describes a request that has been sent and has no result yet.
pub fn pending(playable: &Playable, request: &RequestRecord) -> String {
    let topology = playable.epoch(request.invoked).cluster.topology();
    let asked = replicas(topology, request.plan.contacts);
    if request.client != Client::Writer {
        return format!("Ben asks {asked} for “{}”.", request.key);
    }

    let value = request.value;
    match request.plan.n_needed() {
        0 if request.plan.contacts == 0 => "Ana’s coordinator can reach no replica.".to_owned(),
        0 => format!("Ana sends the {value} to {asked}. One confirmation or a hint is enough."),
        n => format!("Ana sends the {value} to {asked}, and waits for {}.", pluralise(n.into(), "confirmation")),
    }
}

/// Explains the result of the request with this index, or describes it if it has none.
pub fn result(playable: &Playable, index: usize) -> String {
    let request = &playable.run.requests()[index];
    let Some((returned, status)) = request.result else { return pending(playable, request) };
    let RequestRecord { value, key, plan, .. } = request;
    let is_write = request.client == Client::Writer;
    let took = ms(returned - request.invoked);
    let subject = format!("{}’s {}", client(request.client), operation(request.client));
    let topology = playable.epoch(returned).cluster.topology();
    let nodes = replicas(topology, set_of(request.counted.iter().map(|(_, node)| *node)));

    match status {
        Status::Refused => format!("{subject} is refused: {}.", refusal(request, playable.epoch(request.invoked))),
        Status::TimedOut => {
            let needed = pluralise(plan.n_needed().into(), if is_write { "confirmation" } else { "answer" });
            let remark = if is_write {
                "It may still take effect.".to_owned()
            } else {
                format!("It had asked {}.", replicas(topology, plan.contacts))
            };
            format!(
                "{subject} timed out after {took}, with {} of the {needed} that it needs. {remark}",
                request.counted.len()
            )
        }
        Status::Stale => {
            format!("Ben got the old {value} from {nodes}, a stale read: Ana’s saved write had not arrived there.")
        }
        Status::Ok if request.counted.is_empty() => {
            format!("Ana’s coordinator kept the {value} as a hint. That meets ANY, so her write is saved after {took}.")
        }
        Status::Ok if is_write => {
            opening(format!("{nodes} confirmed the {value}, so Ana’s write is saved after {took}."))
        }
        Status::Ok if playable.goes_back(index) => {
            format!("Ben got the older {value} from {nodes}, a non-monotonic read: he had already got a newer value.")
        }
        _ => format!("Ben asked {nodes} for “{key}” and got the latest value, {value}, after {took}."),
    }
}

/// Returns ` in Europe` for a quota of one region among several, and otherwise nothing.
pub fn in_region(quota: &Quota, topology: &Topology) -> String {
    match quota.region {
        Some(it) if topology.n_regions() > 1 => format!(" in {}", region(it)),
        _ => String::new(),
    }
}

fn refusal(request: &RequestRecord, Epoch { cluster, .. }: &Epoch) -> String {
    let Some(quota) = request.plan.shortfall() else { return String::new() };
    let topology = cluster.topology();
    let is_raised = topology.joiner().is_some_and(|joiner| quota.among >> joiner.id & 1 == 1);
    let level = cluster.level(request.client).name();

    if !cluster.has_replicas_for(request.client) {
        return format!("{level} needs more replicas than the {} that a key has", cluster.n_replicas());
    }
    if cluster.n_replicas() == 1 && !is_raised {
        return format!("the only node that stores “{}” is down", request.key);
    }

    let reached = match quota.among & request.plan.reachable {
        0 => "none".to_owned(),
        set if set.count_ones() > 3 => format!("only {}", set.count_ones()),
        set => format!("only {}", replicas(topology, set)),
    };
    format!(
        "{level} needs {}{}{}, but {} can reach {reached}",
        pluralise(quota.needed.into(), "replica"),
        in_region(&quota, topology),
        if is_raised { " while a node joins" } else { "" },
        ["she", "he"][request.client as usize]
    )
}

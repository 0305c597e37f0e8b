//! The lab's report, as text and as numbers. Cards, lessons and stories cite its lines, so they must not change.

use faultline_lab_kit::descriptor::Numbers;
use faultline_model::partitioning::store::formulas::availability;
use faultline_model::partitioning::store::{
    Client, Cluster, Departure, Epoch, FaultKind, Finger, Handover, Key, Node, Topology,
};
use faultline_model::protocols::quorum_system::members;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{capitalised, fixed};

use super::level_words;
use super::playable::Playable;
use crate::settings::StoreConfig;
use crate::strings;

/// Describes the design at the playhead and, if the run has begun, what has happened so far.
pub fn report(config: &StoreConfig) -> String {
    let playable = Playable::new(&config.scenario, config.now());
    let mut lines = design(config, playable.epoch(config.now()));
    if config.now() > Tick::ZERO {
        lines.push(format!("Run up to {}:", config.now().compact()));
        lines.extend(log(&playable, config.now()).into_iter().map(|(at, text)| format!("  {} {text}", at.compact())));
    }
    lines.join("\n").replace('\u{a0}', " ")
}

/// Returns the changes and the results up to a time, in order.
pub fn log(playable: &Playable, until: Tick) -> Vec<(Tick, String)> {
    let ended = playable.requests_until(until).iter().enumerate().filter_map(|(index, it)| Some((it.result?.0, index)));
    let mut lines: Vec<(Tick, String)> =
        ended.filter(|(at, _)| *at <= until).map(|(at, index)| (at, strings::result(playable, index))).collect();
    for pair in playable.epochs_until(until).windows(2).rev() {
        let place = lines.partition_point(|(at, _)| *at < pair[1].from);
        lines.splice(place..place, strings::change(&pair[0], &pair[1]).map(|sentence| (pair[1].from, sentence)));
    }
    lines
}

fn names(topology: &Topology, ids: impl Iterator<Item = u8>) -> String {
    ids.map(|id| topology.name(id)).collect::<Vec<_>>().join(" ")
}

/// Lists a position's replicas, region by region.
fn preference_lists(cluster: &Cluster, position: i32) -> String {
    let list = |region| names(cluster.topology(), cluster.replicas_in(region, position).iter().copied());
    (0..cluster.topology().n_regions()).map(list).collect::<Vec<_>>().join(" | ")
}

fn key_line(cluster: &Cluster, &Key { name, position, .. }: &Key) -> String {
    let pending = members(cluster.pending(position)).map(|id| format!("; pending {}", cluster.topology().name(id)));
    format!("Key {name} at {position}: {}{}", preference_lists(cluster, position), pending.collect::<String>())
}

/// Returns one line for each finger table, with the text that `entry` makes of each finger.
fn finger_lines(topology: &Topology, [title, when]: [&str; 2], entry: impl Fn(&Finger) -> String) -> Vec<String> {
    let line = |node: &Node| {
        let entries: Vec<String> = topology.fingers(node.id)?.iter().map(&entry).collect();
        Some(format!("{title} of {}{when}: {}", node.name(), entries.join(", ")))
    };
    topology.nodes().iter().filter_map(line).collect()
}

fn fingers(topology: &Topology, when: &str) -> Vec<String> {
    finger_lines(topology, ["Fingers", when], |finger| topology.name(finger.node).to_owned())
}

/// Returns the lines about Chord's finger tables, and about the node that leaves.
fn ring_exercise(config: &StoreConfig, cluster: &Cluster) -> Vec<String> {
    let topology = cluster.topology();
    let mut lines = finger_lines(topology, ["Finger starts", ""], |finger| finger.start.to_string());
    lines.extend(fingers(topology, ""));
    if let Some(joiner) = topology.joiner() {
        lines.extend(fingers(&topology.joined(), &format!(" after {} joins", strings::subject(joiner.name()))));
    }
    match config.leaver.map(|id| cluster.departure(id)) {
        Some(Ok(departure)) => lines.extend(departure_lines(&departure, &config.scenario.keys)),
        Some(Err(error)) => lines.push(format!("Leaving: not possible, {error}")),
        None => {}
    }
    lines
}

fn departure_lines(departure: &Departure, keys: &[Key]) -> Vec<String> {
    let name = strings::subject(departure.name());
    let after = departure.after();
    let moves = |handovers: Vec<Handover>| {
        let each = |it: &Handover| {
            let range = format!("({}, {}]", strings::position(it.after), strings::position(it.last));
            format!("{range} to {}", strings::named(after.topology(), [it.from]))
        };
        handovers.iter().map(each).collect::<Vec<_>>().join("; ")
    };
    let when = format!(" after {name} leaves");
    let mut lines = vec![format!("Leaving: {name} hands {}", moves(departure.primary_handovers()))];
    if after.replication().n > 1 {
        lines.push(format!("Copied when {name} leaves: {}", moves(departure.handovers())));
    }
    lines.extend(keys.iter().map(|key| format!("Key {}{when}: {}", key.name, preference_lists(&after, key.position))));
    lines.extend(fingers(after.topology(), &when));
    lines
}

fn design(config: &StoreConfig, epoch: &Epoch) -> Vec<String> {
    let cluster = &epoch.cluster;
    let topology = cluster.topology();
    let overlap = cluster.overlap();

    let mut lines = vec![
        format!("Nodes: {}", topology.nodes().len()),
        format!("Quorums: N = {}, W = {}, R = {}", overlap.n, overlap.w, overlap.r),
    ];
    lines.extend(config.scenario.keys.iter().map(|key| key_line(cluster, key)));
    lines.extend(topology.joiner().map(|joiner| joiner_line(cluster, joiner)));

    let [of_ana, of_ben] = Client::BOTH.map(|client| client_lines(config, epoch, client));
    for (ana_line, ben_line) in of_ana.into_iter().zip(of_ben) {
        lines.extend([ana_line, ben_line]);
    }

    lines.push(format!("Stale reads: {}", if overlap.is_guaranteed() { "never" } else { "possible" }));
    lines.push(survival_line(cluster));
    lines.push(fullest_node_line(cluster));
    lines.extend(ring_exercise(config, cluster));
    lines
}

fn of_all_positions(cluster: &Cluster, n: u32) -> String {
    format!("{n} of {} positions", cluster.topology().positions().count())
}

fn joiner_line(cluster: &Cluster, joiner: &Node) -> String {
    let received = of_all_positions(cluster, cluster.n_positions(|range| range.leaving.is_some()));
    let sources = names(cluster.topology(), members(cluster.sources()));
    format!("Joining: {} receives {received} from {sources}", strings::subject(joiner.name()))
}

fn client_lines(config: &StoreConfig, epoch: &Epoch, client: Client) -> [String; 4] {
    let Epoch { cluster, faults, .. } = epoch;
    let operation = strings::operation(client);
    let noun = capitalised(operation.to_owned());
    let served = of_all_positions(cluster, cluster.n_served(client, faults));
    let percent = fixed(100.0 * availability(cluster, client, config.parts).up, 6);
    let latency = strings::latency(cluster, client).unwrap_or_else(|| "always refused".to_owned());
    [
        format!("{} can {operation}: {served}", strings::client(client)),
        format!("{noun} level: {}", level_words::working(epoch, client)),
        format!("{noun} availability: {percent} %"),
        format!("{noun} latency: {latency}"),
    ]
}

fn survival_line(cluster: &Cluster) -> String {
    let survived = FaultKind::ALL.into_iter().filter(|kind| cluster.survives(*kind) == Some(true));
    let survived = survived.map(FaultKind::name).collect::<Vec<_>>().join(", ");
    format!("Survives: {}", if survived.is_empty() { "nothing" } else { &survived })
}

fn fullest_node_line(cluster: &Cluster) -> String {
    let (fullest, n_stored) = cluster.fullest_node();
    let name = strings::named(cluster.topology(), [fullest]);
    format!("Fullest node: {name} stores {}", of_all_positions(cluster, n_stored))
}

/// Returns the design's figures at the playhead, for `faultline report --json`.
pub fn numbers(config: &StoreConfig) -> Numbers {
    let scenario = config.resumed().scenario;
    let cluster = scenario.cluster();
    let n_positions = f64::from(scenario.topology.positions().count());
    let overlap = cluster.overlap();

    let (_, n_on_fullest_node) = cluster.fullest_node();
    let design = [
        ("nodes", scenario.topology.nodes().len() as f64),
        ("n", overlap.n.into()),
        ("w", overlap.w.into()),
        ("r", overlap.r.into()),
        ("stale_reads_possible", u8::from(!overlap.is_guaranteed()).into()),
        ("fullest_node_share", f64::from(n_on_fullest_node) / n_positions),
    ];
    let mut numbers: Numbers = design.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();

    for client in Client::BOTH {
        let operation = strings::operation(client);
        let share = f64::from(cluster.n_served(client, &scenario.faults)) / n_positions;
        numbers.push((format!("{operation}_share"), share));
        numbers.push((format!("{operation}_availability"), availability(&cluster, client, config.parts).up));
        if cluster.has_replicas_for(client) {
            numbers.push((format!("{operation}_latency_ms"), cluster.latency(client).0 as f64 / 1_000.0));
        }
    }

    for kind in FaultKind::ALL {
        if let Some(survives) = cluster.survives(kind) {
            numbers.push((format!("survives_{}", kind.name()), u8::from(survives).into()));
        }
    }
    numbers
}

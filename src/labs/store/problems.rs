//! Exam problems about a store: a key's replicas, a node's load, and then either a joining node or the levels.

use std::rc::Rc;

use faultline_model::prng::{SimRng, between, pick};
use faultline_model::quorum_system::members;
use faultline_model::store::{Client, Cluster, Faults, Key, Level, Node, Overlap, Placement, node_name, set_of};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::picture::rings;
use super::settings::StoreConfig;
use super::strings;
use super::tabs::working;
use crate::lab_kit::problem::equation::Equation;
use crate::lab_kit::problem::{self, Expected, Part, Posed, Problem, ProblemSource, SetQuestion};
use crate::lab_kit::settings::setting::Config;
use crate::ui::format::{join_words, pluralise};
use crate::ui::lazy::lazy_view;

pub const SOURCE: ProblemSource<StoreConfig> = ProblemSource { numbered, ask };

lazy_view! { pub static PAGE: AttrValue = store_problem::store_problem(page); }
lazy_view! { pub static FOR_EXAMS: u32 => Option<Problem> = store_problem::store_for_exams(for_exams); }

fn page(query: &AttrValue) -> Html {
    problem::page(&SOURCE, query)
}

fn for_exams(number: &u32) -> Option<Problem> {
    numbered(*number).1.ok()
}

fn numbered(number: u32) -> (StoreConfig, Posed) {
    problem::generated(number, generate, ask)
}

/// Draws a plain ring with a joining node for odd numbers, and otherwise two regions with zones.
fn generate(number: u32, rng: &mut SimRng) -> String {
    if number % 2 == 1 { ring_with_joiner(rng) } else { two_regions(number, rng) }
}

fn ring_with_joiner(rng: &mut SimRng) -> String {
    let n_nodes = between(rng, 4, 6);
    let n = between(rng, 2, 3);
    let joined_stretch = between(rng, 0, 3);

    // Each token has a stretch of the ring to itself, so that all are distinct.
    let width = 100 / n_nodes;
    let tokens: Vec<String> = (0..n_nodes).map(|nth| (nth * width + between(rng, 1, width - 3)).to_string()).collect();

    // The key lies just before the new token, or sometimes one stretch earlier.
    let join = (joined_stretch + 1) * width - 1;
    let key = join - 1 - pick(rng, &[0, 0, width]).min(joined_stretch * width);
    format!("ring=100&tokens={}&n={n}&keys=cart:{key}&join=eu:{join}", tokens.join(","))
}

fn two_regions(number: u32, rng: &mut SimRng) -> String {
    let europe = region_tokens(0, number, rng);
    let america = region_tokens(1, number, rng);
    let key = between(rng, 0, 99);
    let w = pick(rng, &["local_quorum", "quorum", "each_quorum"]);
    let r = pick(rng, &["one", "local_quorum", "local_quorum", "quorum"]);
    format!("ring=100&tokens={europe};{america}&keys=cart:{key}&w={w}&r={r}")
}

/// Draws five tokens with their zones. Region 0 has even positions and region 1 odd ones, so all are distinct.
fn region_tokens(region: u32, number: u32, rng: &mut SimRng) -> String {
    const ZONES: [u8; 5] = [1, 1, 2, 3, 2];
    let tokens = (0..5).map(|nth: u32| {
        let position = 20 * nth + region + 2 * between(rng, 1, 7);
        let zone = ZONES[((nth + number / 2 + region) % 5) as usize];
        format!("{position}@{zone}")
    });
    tokens.collect::<Vec<_>>().join(",")
}

fn ask(config: &StoreConfig) -> Posed {
    let mut scene = config.resumed();
    let has_faults = std::mem::take(&mut scene.scenario.faults) != Faults::default();
    scene.at = Some(Tick::ZERO);
    scene.trace = None;
    scene.scenario.delayed = 0;
    // The text and the options call the nodes by their letters.
    scene.scenario.topology = scene.scenario.topology.with_letters();

    let cluster = scene.scenario.cluster();
    let key = scene.scenario.selected_key();
    let third = cluster.topology().joiner().map(|joiner| positions_taken(&cluster, joiner));
    let fourth = third.is_none().then(|| stale_reads(&cluster));
    // A hint is enough for ANY, so it waits for no fixed number of replicas.
    let waiting = (cluster.level(Client::Writer) != Level::Any).then(|| confirmations(&cluster, key));
    let parts = [Some(replicas(&cluster, key)), Some(load(&cluster, key)), third, waiting, fourth];

    Ok(Problem {
        statement: statement(&cluster, key),
        remark: if has_faults { "The faults of the run are left out." } else { "" },
        parts: parts.into_iter().flatten().collect(),
        picture: Box::new(move |figure| {
            let shows_replicas = figure.is_done || figure.are_earlier_parts_marked && figure.part != Some(0);
            rings(&cluster, key, shows_replicas, figure.is_narrow)
        }),
        run: Box::new(move |_| scene.to_query()),
    })
}

fn tokens(node: &Node) -> String {
    join_words(&node.tokens.iter().map(|token| strings::position(*token)).collect::<Vec<_>>(), "and")
}

/// Returns ` in Europe` if there are several regions.
fn in_europe(cluster: &Cluster) -> &'static str {
    if cluster.topology().n_regions() > 1 { " in Europe" } else { "" }
}

/// Returns ` before E joins` if a node is joining.
fn before_join(cluster: &Cluster) -> String {
    cluster.topology().joiner().map(|it| format!(" before {} joins", node_name(it.id))).unwrap_or_default()
}

/// Returns whether the walk skips nodes to reach further zones.
fn spreads_over_zones(cluster: &Cluster) -> bool {
    cluster.topology().n_zones() > 1 && cluster.replication().placement == Placement::Zone
}

fn statement(cluster: &Cluster, key: Key) -> String {
    let topology = cluster.topology();
    let ring = topology.positions();
    let european = topology.nodes().iter().filter(|node| node.region == 0);
    let nodes: Vec<String> = european.map(|node| describe_node(cluster, node)).collect();
    let joiner = topology.joiner().map(|it| format!(" {} joins later.", node_name(it.id))).unwrap_or_default();

    format!(
        "A ring has the positions {} to {}. The nodes{} are {}.{joiner} {} “{}” hashes to {}.",
        strings::position(ring.first()),
        strings::position(ring.last()),
        in_europe(cluster),
        nodes.join("; "),
        describe_replication(cluster),
        key.name,
        strings::position(key.position)
    )
}

fn describe_node(cluster: &Cluster, node: &Node) -> String {
    let zone = if spreads_over_zones(cluster) { format!(" in zone {}", node.zone + 1) } else { String::new() };
    format!("{} at {}{zone}", node_name(node.id), tokens(node))
}

fn describe_replication(cluster: &Cluster) -> String {
    let copies = pluralise(cluster.replication().n.into(), "replica");
    let rule = if spreads_over_zones(cluster) {
        "walking clockwise and using as many zones as it can"
    } else {
        "on the next nodes clockwise"
    };
    match cluster.topology().n_regions() {
        1 => format!("The store keeps {copies} of a key, {rule}."),
        n => format!(
            "Each of the {n} regions keeps {copies} of a key, {rule}. Ana writes in Europe, and Ben reads in America."
        ),
    }
}

fn replicas(cluster: &Cluster, key: Key) -> Part {
    let replicas = cluster.replicas_in(0, key.position);
    let right = set_of(replicas.iter().copied());
    let visited = set_of(cluster.walk(0, key.position).iter().map(|step| step.node));
    let answer = ReplicaAnswer { right, n: cluster.replication().n, first: replicas[0], skipped: visited & !right };

    let european = cluster.topology().nodes().iter().filter(|node| node.region == 0);
    let question = SetQuestion {
        options: european.map(|node| node_name(node.id).to_owned()).collect(),
        example: right,
        is_only: true,
        may_be_empty: false,
        judge: Rc::new(move |chosen| answer.mistake(chosen)),
    };

    let walk = working::walk(cluster, 0, key.position);
    let title = format!("Walk clockwise from {}: {walk}", strings::position(key.position));
    Part::new(
        format!("Which nodes{} store “{}”{}?", in_europe(cluster), key.name, before_join(cluster)),
        Expected::Set(question),
        vec![Equation::new(title, String::new(), strings::listed(replicas.iter().copied()))],
    )
}

/// The right answer to the question of which nodes store a key.
struct ReplicaAnswer {
    /// The set of replicas, and their number.
    right: u32,
    n: u8,
    /// The id of the first replica.
    first: u8,
    /// The set of nodes that the walk meets but does not take.
    skipped: u32,
}

impl ReplicaAnswer {
    /// Explains what is wrong with a chosen set of nodes, or returns `None` if it is right.
    fn mistake(&self, chosen: u32) -> Option<String> {
        if chosen == self.right {
            return None;
        }
        if chosen.count_ones() != u32::from(self.n) {
            return Some(format!("The key has {} here.", pluralise(self.n.into(), "replica")));
        }
        if chosen >> self.first & 1 == 0 {
            return Some("Start with the first token at or after the hash, going clockwise.".to_owned());
        }
        Some(match members(chosen & self.skipped).next() {
            Some(node) => format!("The walk skips {}, because its zone already has a replica.", node_name(node)),
            None => "Keep going clockwise from the first replica, and wrap around at the end.".to_owned(),
        })
    }
}

fn sum(widths: impl Iterator<Item = u32>) -> (String, u32) {
    let widths: Vec<u32> = widths.collect();
    (widths.iter().map(u32::to_string).collect::<Vec<_>>().join(" + "), widths.iter().sum())
}

/// Neighbouring positions that one node stores.
struct StoredStretch {
    /// The position before the first.
    after: i32,
    width: u32,
}

fn stored_stretches(cluster: &Cluster, node: u8) -> Vec<StoredStretch> {
    let ring = cluster.topology().positions();
    let mut stretches: Vec<StoredStretch> = Vec::new();
    for range in cluster.ranges().iter().filter(|range| range.replicas.contains(&node)) {
        let after = ring.advance(range.last, ring.count() - range.width);
        match stretches.last_mut() {
            Some(last) if ring.advance(last.after, last.width) == after => last.width += range.width,
            _ => stretches.push(StoredStretch { after, width: range.width }),
        }
    }
    stretches
}

fn load(cluster: &Cluster, key: Key) -> Part {
    let node = cluster.replicas_in(0, key.position)[0];
    let name = node_name(node);
    let ring = cluster.topology().positions();
    let stretches = stored_stretches(cluster, node);
    let (formula, right) = sum(stretches.iter().map(|stretch| stretch.width));

    let spans = stretches.iter().map(|&StoredStretch { after, width }| {
        format!("({}, {}]", strings::position(after), strings::position(ring.advance(after, width)))
    });
    let spans = join_words(&spans.collect::<Vec<_>>(), "and");
    let elsewhere = if cluster.n_stored(node) == ring.count() {
        ""
    } else if spreads_over_zones(cluster) {
        ". Any other walk ends before it, or has used its zone"
    } else {
        ". Any other walk ends before it"
    };
    let title = format!("Node {name} stores the hashes in {spans}{elsewhere}");

    let primary = cluster.n_positions(|range| range.replicas[0] == node);
    let mistake =
        (primary.into(), "That is only its primary range. It is also a further replica of others.".to_owned());
    Part::new(
        format!("For how many positions is {name} a replica{}?", before_join(cluster)),
        Expected::Count { right, unit: "positions", mistakes: vec![mistake] },
        vec![Equation::new(title, formula, right.to_string())],
    )
}

fn positions_taken(cluster: &Cluster, joiner: &Node) -> Part {
    let name = node_name(joiner.id);
    let handovers = cluster.primary_handovers();
    let ranges: Vec<String> =
        handovers.iter().map(|it| format!("{} from {}", working::range(it), node_name(it.from))).collect();
    let (formula, right) = sum(handovers.iter().map(|it| it.width));
    let mistakes = vec![
        (
            cluster.n_positions(|it| it.leaving.is_some()).into(),
            "That also counts the ranges of which it is a further replica.".to_owned(),
        ),
        ((right + 1).into(), "The previous token stays with its own node.".to_owned()),
    ];
    let place = if cluster.topology().n_regions() > 1 {
        format!(" in {}", strings::region(joiner.region))
    } else {
        String::new()
    };
    Part::new(
        format!("{name} joins at {}{place}. For how many positions does it become the first replica?", tokens(joiner)),
        Expected::Count { right, unit: "positions", mistakes },
        vec![Equation::new(format!("It takes {}", join_words(&ranges, "and")), formula, right.to_string())],
    )
}

/// Asks how many confirmations Ana's write of `key` waits for.
fn confirmations(cluster: &Cluster, key: Key) -> Part {
    let plan = cluster.plan(Client::Writer, key.position, &Default::default());
    let overlap = cluster.overlap();
    let level = cluster.level(Client::Writer).name();
    let right = u32::from(plan.n_needed());
    let is_raised_by_joiner = plan.n_needed() > overlap.w;

    let mistakes = vec![
        (overlap.w.into(), "The joining node will store this key, so the write needs one more.".to_owned()),
        (overlap.n.into(), "The write is sent to all replicas, but it does not wait for all.".to_owned()),
        ((cluster.replication().n / 2 + 1).into(), "That is a majority in one region.".to_owned()),
        ((overlap.n / 2 + 1).into(), "That is a majority of all replicas, which is QUORUM.".to_owned()),
    ];

    let joiner = cluster.topology().joiner().map(|it| node_name(it.id));
    let meanwhile = joiner.map(|name| format!(" while {name} is joining")).unwrap_or_default();
    let rule = if joiner.is_some() { " A joining replica adds one to what the level needs." } else { "" };
    let question =
        format!("Ana writes “{}” at {level}{meanwhile}.{rule} How many confirmations does she wait for?", key.name);

    let joiner_remark = match joiner {
        Some(name) if is_raised_by_joiner => format!(". {name} will store the key, which adds one"),
        Some(name) => format!(". {name} does not count for this write"),
        None => String::new(),
    };
    let title = format!("{level} waits for {} of {}{joiner_remark}", overlap.w, counted_replicas(cluster));
    let formula = if is_raised_by_joiner { format!("{} + 1", overlap.w) } else { String::new() };

    Part::new(
        question,
        Expected::Count { right, unit: "confirmations", mistakes },
        vec![Equation::new(title, formula, right.to_string())],
    )
}

/// Names the replicas whose confirmations count for Ana's write.
fn counted_replicas(cluster: &Cluster) -> String {
    let is_local = matches!(cluster.level(Client::Writer), Level::LocalQuorum | Level::LocalOne);
    if is_local && cluster.topology().n_regions() > 1 {
        format!("Europe’s {}", pluralise(cluster.replication().n.into(), "replica"))
    } else {
        pluralise(cluster.overlap().n.into(), "replica")
    }
}

fn stale_reads(cluster: &Cluster) -> Part {
    let options = [
        (
            "Yes, the read can miss the write",
            "Look for a write quorum and a read quorum that share no replica. There are none.",
        ),
        ("No, the quorums always overlap", "Ben can ask only replicas that have not confirmed the write."),
    ];
    let options: Vec<(String, String)> = options.map(|(text, why)| (text.to_owned(), why.to_owned())).into();

    let is_fresh = cluster.overlap().is_guaranteed();
    let conclusion = if is_fresh { "Never stale" } else { "Can be stale" };
    Part::new(
        format!("Ben then reads at {}. Can his read be stale?", cluster.level(Client::Reader).name()),
        Expected::Choice { options, right: is_fresh.into() },
        vec![Equation::new(explain_overlap(cluster), String::new(), conclusion.to_owned())],
    )
}

fn explain_overlap(cluster: &Cluster) -> String {
    let overlap = cluster.overlap();
    let Overlap { n, w, r, shared_w, shared_r, .. } = overlap;
    match overlap.shared_region {
        Some(region) => format!(
            "R + W = {} is not more than N = {n}, but in {}, {shared_r} + {shared_w} is more than {}",
            r + w,
            strings::region(region),
            cluster.replication().n
        ),
        None if overlap.is_guaranteed() => format!("R + W = {r} + {w} is more than N = {n}"),
        None => format!("R + W = {r} + {w} is not more than N = {n}, so they can miss each other"),
    }
}

//! Exam problems about a store: a key's replicas, a node's load, and then either a joining node or the levels.

use std::rc::Rc;

use faultline_lab_kit::problem::{self, Expected, Part, Posed, Problem, ProblemSource, SetQuestion};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::partitioning::store::{Client, Cluster, Faults, Key, Level, Node, Placement, node_name, set_of};
use faultline_model::protocols::quorum_system::members;
use faultline_model::units::prng::{SimRng, between, pick};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{join_words, pluralise};
use faultline_ui::lazy_view;
use yew::prelude::*;

use super::picture::rings;
use super::settings::StoreConfig;
use super::solve::levels::{self, Request, Sites};
use super::solve::placement::{self, Handover};
use super::solve::ring::{self, Placed, Ring};
use super::strings;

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
    if problem::is_from_story::<StoreConfig>(number) {
        problem::generated(number, plain_ring, ask_without_load)
    } else {
        problem::generated(number, generate, ask)
    }
}

/// Draws a ring like the story's, with a write at QUORUM.
fn plain_ring(_: u32, rng: &mut SimRng) -> String {
    let n_nodes = 6;
    let width = 100 / n_nodes;
    let tokens: Vec<String> = (0..n_nodes).map(|nth| (nth * width + between(rng, 3, width - 3)).to_string()).collect();
    let n = pick(rng, &[3, 3, 4, 5]);
    let key = between(rng, 0, 99);
    let r = pick(rng, &["one", "quorum"]);
    format!("ring=100&tokens={}&n={n}&keys=cart:{key}&w=quorum&r={r}", tokens.join(","))
}

fn ask_without_load(config: &StoreConfig) -> Posed {
    let cluster = config.scenario.cluster();
    let key = config.scenario.selected_key();
    let parts = vec![replicas(&cluster, key), confirmations(&cluster, key), stale_reads(&cluster)];

    let problem = ask(config)?;
    let statement = format!("{} QUORUM means more than half of a key’s replicas.", problem.statement);
    Ok(Problem { statement, parts, ..problem })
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

    let placed = Placed { name: key.name.to_string(), positions: vec![key.position.into()], zone: None };
    let worked = placement::replicas(&Ring::of(cluster, 0), &placed, cluster.replication().n.into());
    Part::new(
        format!("Which nodes{} store “{}”{}?", in_europe(cluster), key.name, before_join(cluster)),
        Expected::Set(question),
        worked.steps,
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
            None => "Take only the next nodes clockwise from the hash, and none that come before it.".to_owned(),
        })
    }
}

fn load(cluster: &Cluster, key: Key) -> Part {
    let ring = Ring::of(cluster, 0);
    let node = ring.tokens.successor(key.position.into()).node;
    let question = format!("For how many positions is {} a replica{}?", ring.names[node], before_join(cluster));
    placement::stored(&ring, node, cluster.replication().n.into()).into_part(question)
}

fn positions_taken(cluster: &Cluster, joiner: &Node) -> Part {
    let before = Ring::of(cluster, joiner.region);
    let joined = before.with(&ring::placed(cluster, joiner)).expect("the model has admitted the joining node");
    let worked = Handover::joining(before, joined, cluster.replication().n.into()).primary_positions();

    let name = node_name(joiner.id);
    let has_regions = cluster.topology().n_regions() > 1;
    let place = if has_regions { format!(" in {}", strings::region(joiner.region)) } else { String::new() };
    worked.into_part(format!(
        "{name} joins at {}{place}. For how many positions does it become the first replica?",
        tokens(joiner)
    ))
}

fn request(cluster: &Cluster, client: Client) -> Request {
    Request { level: cluster.level(client), home: client.home(cluster.topology().n_regions()).into() }
}

/// Asks how many confirmations Ana's write of `key` waits for.
fn confirmations(cluster: &Cluster, key: Key) -> Part {
    let joiner = cluster.topology().joiner();
    let pending = joiner.filter(|_| cluster.pending(key.position) != 0);
    let sites = Sites { joining: pending.map(|node| node.region.into()), ..Sites::of(cluster) };

    let level = cluster.level(Client::Writer).name();
    let meanwhile = joiner.map(|node| format!(" while {} is joining", node_name(node.id))).unwrap_or_default();
    let rule = if joiner.is_some() { " A joining replica adds one to what the level needs." } else { "" };
    let question =
        format!("Ana writes “{}” at {level}{meanwhile}.{rule} How many confirmations does she wait for?", key.name);

    let mut part = request(cluster, Client::Writer).replies(&sites).into_part(question);
    if let Expected::Count { unit, .. } = &mut part.expected {
        *unit = "confirmations";
    }
    if let (Some(node), None, Some(step)) = (joiner, pending, part.working.first_mut()) {
        step.rule += &format!(". {} will not store this key, so it does not count", node_name(node.id));
    }
    part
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

    let [write, read] = Client::BOTH.map(|client| request(cluster, client));
    let (can_be_stale, steps) = levels::can_be_stale(&Sites::of(cluster), write, read);
    Part::new(
        format!("Ben then reads at {}. Can his read be stale?", read.level.name()),
        Expected::Choice { options, right: usize::from(!can_be_stale) },
        steps,
    )
}

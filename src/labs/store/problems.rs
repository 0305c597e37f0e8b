//! Exam problems about a store: a key's replicas, a node's load, and then either a joining node or the levels.

use std::rc::Rc;

use faultline_model::prng::{SimRng, between, pick};
use faultline_model::quorum_system::members;
use faultline_model::store::{Client, Cluster, Faults, Key, Level, Node, Placement, node_name, set_of};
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
    // Each token has a stretch of the ring to itself, so that all are distinct.
    let token = |rng: &mut SimRng, stretch: u32, width: u32| (stretch * width + between(rng, 1, width - 3)).to_string();
    if number % 2 == 1 {
        let n_nodes = between(rng, 4, 6);
        let n = between(rng, 2, 3);
        let gap = between(rng, 0, 3);
        let width = 100 / n_nodes;
        let tokens: Vec<String> = (0..n_nodes).map(|nth| token(rng, nth, width)).collect();
        let key = (gap + 1) * width - 2 - pick(rng, &[0, 0, width]).min(gap * width);
        let join = (gap + 1) * width - 1;
        return format!("ring=100&tokens={}&n={n}&keys=cart:{key}&join=eu:{join}", tokens.join(","));
    }
    let mut region = |offset: u32| {
        let node = |nth: u32| {
            format!(
                "{}@{}",
                20 * nth + offset + 2 * between(rng, 1, 7),
                [1, 1, 2, 3, 2][((nth + number / 2 + offset) % 5) as usize]
            )
        };
        (0..5).map(node).collect::<Vec<_>>().join(",")
    };
    let tokens = format!("{};{}", region(0), region(1));
    let key = between(rng, 0, 99);
    let w = pick(rng, &["local_quorum", "quorum", "each_quorum"]);
    let r = pick(rng, &["one", "local_quorum", "local_quorum", "quorum"]);
    format!("ring=100&tokens={tokens}&keys=cart:{key}&w={w}&r={r}")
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
            let shows_replicas = figure.is_done || figure.is_after_marking && figure.part != Some(0);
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

fn statement(cluster: &Cluster, key: Key) -> String {
    let topology = cluster.topology();
    let replication = cluster.replication();
    let ring = topology.positions();
    let has_zones = topology.n_zones() > 1 && replication.placement == Placement::Zone;
    let node = |node: &Node| {
        let zone = if has_zones { format!(" in zone {}", node.zone + 1) } else { String::new() };
        format!("{} at {}{zone}", node_name(node.id), tokens(node))
    };
    let nodes: Vec<String> = topology.nodes().iter().filter(|node| node.region == 0).map(node).collect();
    let copies = pluralise(replication.n.into(), "replica");
    let rule =
        if has_zones { "walking clockwise and using as many zones as it can" } else { "on the next nodes clockwise" };
    let regions = match topology.n_regions() {
        1 => format!("The store keeps {copies} of a key, {rule}."),
        n => format!(
            "Each of the {n} regions keeps {copies} of a key, {rule}. Ana writes in Europe, and Ben reads in America."
        ),
    };
    let joiner = topology.joiner().map(|it| format!(" {} joins later.", node_name(it.id))).unwrap_or_default();
    format!(
        "A ring has the positions {} to {}. The nodes{} are {}.{joiner} {regions} “{}” hashes to {}.",
        strings::position(ring.first()),
        strings::position(ring.last()),
        in_europe(cluster),
        nodes.join("; "),
        key.name,
        strings::position(key.position)
    )
}

fn replicas(cluster: &Cluster, key: Key) -> Part {
    let nodes = cluster.topology().nodes().iter().filter(|node| node.region == 0);
    let right = set_of(cluster.replicas_in(0, key.position).iter().copied());
    let n = cluster.replication().n;
    let walk = cluster.walk(0, key.position);
    let first = cluster.replicas_in(0, key.position)[0];
    let skipped = set_of(walk.iter().map(|step| step.node)) & !right;
    let judge = move |set: u32| match members(set & skipped).next() {
        _ if set == right => None,
        _ if set.count_ones() != u32::from(n) => Some(format!("The key has {} here.", pluralise(n.into(), "replica"))),
        _ if set >> first & 1 == 0 => {
            Some("Start with the first token at or after the hash, going clockwise.".to_owned())
        }
        Some(node) => Some(format!("The walk skips {}, because its zone already has a replica.", node_name(node))),
        None => Some("Keep going clockwise from the first replica, and wrap around at the end.".to_owned()),
    };
    let options = nodes.map(|node| node_name(node.id).to_owned()).collect();
    Part::new(
        format!("Which nodes{} store “{}”{}?", in_europe(cluster), key.name, before_join(cluster)),
        Expected::Set(SetQuestion {
            options,
            example: right,
            is_only: true,
            may_be_empty: false,
            judge: Rc::new(judge),
        }),
        vec![Equation::new(
            format!(
                "Walk clockwise from {}: {}",
                strings::position(key.position),
                working::walk(cluster, 0, key.position)
            ),
            String::new(),
            strings::listed(cluster.replicas_in(0, key.position).iter().copied()),
        )],
    )
}

fn sum(widths: impl Iterator<Item = u32>) -> (String, u32) {
    let widths: Vec<u32> = widths.collect();
    (widths.iter().map(u32::to_string).collect::<Vec<_>>().join(" + "), widths.iter().sum())
}

fn load(cluster: &Cluster, key: Key) -> Part {
    let node = cluster.replicas_in(0, key.position)[0];
    let ring = cluster.topology().positions();
    // Each stretch of positions that the node stores, as the position before it and its width.
    let mut stretches: Vec<(i32, u32)> = Vec::new();
    for range in cluster.ranges().iter().filter(|range| range.replicas.contains(&node)) {
        let after = ring.advance(range.last, ring.count() - range.width);
        match stretches.last_mut().filter(|(start, width)| ring.advance(*start, *width) == after) {
            Some((_, width)) => *width += range.width,
            None => stretches.push((after, range.width)),
        }
    }
    let span = |&(after, width): &(i32, u32)| {
        format!("({}, {}]", strings::position(after), strings::position(ring.advance(after, width)))
    };
    let spans = join_words(&stretches.iter().map(span).collect::<Vec<_>>(), "and");
    let has_zones = cluster.topology().n_zones() > 1 && cluster.replication().placement == Placement::Zone;
    let elsewhere = match cluster.n_stored(node) == ring.count() {
        true => "",
        false if has_zones => ". Any other walk ends before it, or has used its zone",
        false => ". Any other walk ends before it",
    };
    let (formula, right) = sum(stretches.iter().map(|(_, width)| *width));
    let primary = cluster.n_positions(|range| range.replicas[0] == node);
    let mistake =
        (primary.into(), "That is only its primary range. It is also a further replica of others.".to_owned());
    Part::new(
        format!("For how many positions is {} a replica{}?", node_name(node), before_join(cluster)),
        Expected::Count { right, unit: "positions", mistakes: vec![mistake] },
        vec![Equation::new(
            format!("Node {} stores the hashes in {spans}{elsewhere}", node_name(node)),
            formula,
            right.to_string(),
        )],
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

fn confirmations(cluster: &Cluster, key: Key) -> Part {
    let plan = cluster.plan(Client::Writer, key.position, &Default::default());
    let overlap = cluster.overlap();
    let level = cluster.level(Client::Writer).name();
    let right = u32::from(plan.n_needed());
    let is_raised = plan.n_needed() > overlap.w;
    let mistakes = vec![
        (overlap.w.into(), "The joining node will store this key, so the write needs one more.".to_owned()),
        (overlap.n.into(), "The write is sent to all replicas, but it does not wait for all.".to_owned()),
        ((cluster.replication().n / 2 + 1).into(), "That is a majority in one region.".to_owned()),
        ((overlap.n / 2 + 1).into(), "That is a majority of all replicas, which is QUORUM.".to_owned()),
    ];
    let (meanwhile, extra) = match cluster.topology().joiner().map(|it| node_name(it.id)) {
        Some(name) if is_raised => {
            (format!(" while {name} is joining"), format!(". {name} will store the key, which adds one"))
        }
        Some(name) => (format!(" while {name} is joining"), format!(". {name} does not count for this write")),
        None => Default::default(),
    };
    let among = match cluster.level(Client::Writer) {
        Level::LocalQuorum | Level::LocalOne if cluster.topology().n_regions() > 1 => {
            format!("Europe’s {}", pluralise(cluster.replication().n.into(), "replica"))
        }
        _ => pluralise(overlap.n.into(), "replica"),
    };
    let title = format!("{level} waits for {} of {among}{extra}", overlap.w);
    let rule = if meanwhile.is_empty() { "" } else { " A joining replica adds one to what the level needs." };
    Part::new(
        format!("Ana writes “{}” at {level}{meanwhile}.{rule} How many confirmations does she wait for?", key.name),
        Expected::Count { right, unit: "confirmations", mistakes },
        vec![Equation::new(
            title,
            if is_raised { format!("{} + 1", overlap.w) } else { String::new() },
            right.to_string(),
        )],
    )
}

fn stale_reads(cluster: &Cluster) -> Part {
    let overlap = cluster.overlap();
    let n = overlap.n;
    let w = overlap.w;
    let r = overlap.r;
    let is_fresh = overlap.is_guaranteed();
    let reason = match overlap.shared_region {
        Some(region) => {
            let place = strings::region(region);
            let n_there = cluster.replication().n;
            let r_there = overlap.shared_r;
            let w_there = overlap.shared_w;
            format!(
                "R + W = {} is not more than N = {n}, but in {place}, {r_there} + {w_there} is more than {n_there}",
                r + w
            )
        }
        None if is_fresh => format!("R + W = {r} + {w} is more than N = {n}"),
        None => format!("R + W = {r} + {w} is not more than N = {n}, so they can miss each other"),
    };
    let options = [
        (
            "Yes, the read can miss the write",
            "Look for a write quorum and a read quorum that share no replica. There are none.",
        ),
        ("No, the quorums always overlap", "Ben can ask only replicas that have not confirmed the write."),
    ];
    let options: Vec<(String, String)> = options.map(|(text, why)| (text.to_owned(), why.to_owned())).into();
    Part::new(
        format!("Ben then reads at {}. Can his read be stale?", cluster.level(Client::Reader).name()),
        Expected::Choice { options, right: is_fresh.into() },
        vec![Equation::new(reason, String::new(), if is_fresh { "Never stale" } else { "Can be stale" }.to_owned())],
    )
}

//! The working of a ring exercise: each key's walk, Chord's finger tables, and what moves when a node joins or leaves.

use faultline_model::store::{Cluster, Departure, Finger, Handover, Key, Node, Topology, WalkStep};
use yew::prelude::*;

use crate::labs::store::settings::StoreConfig;
use crate::labs::store::strings;
use crate::ui::format::capitalised;
use crate::ui::table::{head, row, table, text};
use crate::ui::widgets::{dynamic_text, hint};

const OWNER_RULE: &str = "A node owns the positions after the previous token, up to and including its own.";

/// Formats a token with its node's name and a remark, or only the name if that gives the position.
fn token(position: i32, name: &str, remark: &str) -> String {
    let is_repeated = name.strip_prefix('N').unwrap_or(name) == position.to_string() && remark.is_empty();
    if is_repeated { name.to_owned() } else { format!("{} ({name}{remark})", strings::position(position)) }
}

/// Describes one region's walk: `5 (A), 8 (A again: skip), 11 (B)`.
pub fn walk(cluster: &Cluster, region: u8, position: i32) -> String {
    let topology = cluster.topology();
    let steps = cluster.walk(region, position);

    let mut described = Vec::new();
    let mut previous = position;
    for (nth, step) in steps.iter().enumerate() {
        let wrap = if step.token < previous { "wrap around to " } else { "" };
        let remark = skip_remark(topology, step, &steps[..nth]);
        described.push(format!("{wrap}{}", token(step.token, topology.name(step.node), &remark)));
        previous = step.token;
    }
    described.join(" → ")
}

/// Says why the walk skips a token, or nothing if it takes it.
fn skip_remark(topology: &Topology, step: &WalkStep, earlier: &[WalkStep]) -> String {
    if step.is_taken {
        return String::new();
    }
    if earlier.iter().any(|it| it.node == step.node && it.is_taken) {
        return " again: skip".to_owned();
    }
    let zone = topology.node(step.node).map_or(0, |node| node.zone);
    format!(", zone {} again: skip", zone + 1)
}

/// Formats a range: `(8, 9]`.
pub fn range(handover: &Handover) -> String {
    format!("({}, {}]", strings::position(handover.after), strings::position(handover.last))
}

fn heading(text: String) -> Html {
    html! { <h3>{ dynamic_text(text) }</h3> }
}

fn walks(title: String, cluster: &Cluster, keys: &[Key]) -> Html {
    let n_regions = cluster.topology().n_regions();
    let of_key = |key: &Key| {
        let name = key.name;
        let position = key.position;
        (0..n_regions).map(move |region| {
            let place = if n_regions > 1 { format!(" in {}", strings::region(region)) } else { String::new() };
            let replicas = strings::named(cluster.topology(), cluster.replicas_in(region, position).iter().copied());
            row(format!("{name}{place}"), vec![strings::position(position), walk(cluster, region, position), replicas])
        })
    };
    let columns = head(&["Key", "Hash", "Tokens met clockwise", "Preference list"]);
    html! { <>{ heading(title.clone()) }{ table(title, &columns, keys.iter().flat_map(of_key).collect()) }</> }
}

fn moves(title: String, [note, other]: [&'static str; 2], topology: &Topology, handovers: &[Handover]) -> Html {
    let rows = handovers.iter().map(|it| row(range(it), vec![it.width.to_string(), topology.name(it.from).to_owned()]));
    html! { <>{ heading(title.clone()) }{ hint(note) }{ table(title, &head(&["Range", "Positions", other]), rows.collect()) }</> }
}

/// Renders Chord's finger tables, with a row for each node. Other rings have none.
fn finger_tables(title: String, topology: &Topology) -> Option<Html> {
    let mut nodes: Vec<&Node> = topology.nodes().iter().collect();
    nodes.sort_unstable_by_key(|node| node.tokens[0]);
    let offsets =
        topology.fingers(nodes[0].id)?.into_iter().map(|finger| text(format!("n\u{a0}+\u{a0}{}", finger.offset)));
    let columns: Vec<Html> = std::iter::once(text("Node\u{a0}n")).chain(offsets).collect();
    let of_node = |node: &&Node| {
        let entry = |finger: &Finger| format!("{}\u{a0}→\u{a0}{}", finger.start, topology.name(finger.node));
        Some(row(token(node.tokens[0], node.name(), ""), topology.fingers(node.id)?.iter().map(entry).collect()))
    };
    let rule = format!(
        "Finger i of node n is the first node at or after (n + 2ⁱ⁻¹) mod {}. Each cell shows that position, and then the finger.",
        topology.positions().count()
    );
    Some(
        html! { <>{ heading(title.clone()) }{ hint(rule) }{ table(title, &columns, nodes.iter().filter_map(of_node).collect()) }</> },
    )
}

/// Renders the keys' walks and the finger tables at one moment, such as `after 20 has left`.
fn ring_at(moment: &str, cluster: &Cluster, keys: &[Key]) -> Html {
    let walks = walks(capitalised(moment.to_owned()), cluster, keys);
    html! { <>{ walks }{ for finger_tables(format!("Finger tables {moment}"), cluster.topology()) }</> }
}

fn join(cluster: &Cluster, name: &str, keys: &[Key]) -> Html {
    let topology = cluster.topology();
    let copies =
        "The new node is also a further replica of other ranges. Each is streamed from the replica that loses it.";
    let streamed = (cluster.replication().n > 1).then(|| {
        moves(format!("All ranges that {name} will store"), [copies, "Streamed from"], topology, &cluster.handovers())
    });
    let title = format!("Primary ranges that {name} takes over");
    let taken_over = moves(title, [OWNER_RULE, "Previous owner"], topology, &cluster.primary_handovers());

    html! {
        <>
            { ring_at(&format!("before {name} joins"), cluster, keys) }
            { taken_over }
            { for streamed }
            { ring_at(&format!("after {name} has joined"), &Cluster::new(topology.joined(), cluster.replication()), keys) }
        </>
    }
}

fn leave(departure: &Departure, keys: &[Key]) -> Html {
    let name = strings::subject(departure.name());
    let after = departure.after();
    let copies = "Every range that the node stored needs a new replica, so its walk goes one node further.";
    let copied = (after.replication().n > 1).then(|| {
        moves(
            format!("All ranges that {name} stored"),
            [copies, "New replica"],
            after.topology(),
            &departure.handovers(),
        )
    });
    let title = format!("Primary ranges that {name} hands over");
    let handed_over = moves(title, [OWNER_RULE, "New owner"], after.topology(), &departure.primary_handovers());

    html! {
        <>
            { handed_over }
            { for copied }
            { ring_at(&format!("after {name} has left"), &after, keys) }
        </>
    }
}

pub fn view(cluster: &Cluster, config: &StoreConfig) -> Html {
    let topology = cluster.topology();
    let keys = &config.scenario.keys;
    let start = match topology.joiner() {
        Some(joiner) => join(cluster, &strings::subject(joiner.name()), keys),
        None => html! {
            <>
                { walks("The walk for each key".to_owned(), cluster, keys) }
                { for finger_tables("Finger tables".to_owned(), topology) }
            </>
        },
    };
    let departure = config.leaver.map(|id| match cluster.departure(id) {
        Ok(departure) => leave(&departure, keys),
        Err(error) => hint(format!("Node {} cannot leave: {error}.", topology.name(id))),
    });
    html! { <><div>{ start }</div><div>{ for departure }</div></> }
}

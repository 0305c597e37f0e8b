//! The working of a ring exercise: each key's walk, each node's range, and what moves to a joining node.

use faultline_model::store::{Cluster, Handover, Key, WalkStep, node_name};
use yew::prelude::*;

use super::words;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{dynamic_text, hint};

/// Describes one region's walk: `5 (A), 8 (A again: skip), 11 (B)`.
pub fn walk(cluster: &Cluster, region: u8, position: i32) -> String {
    let steps = cluster.walk(region, position);
    let step = |(nth, step): (usize, &WalkStep)| {
        let before = nth.checked_sub(1).map_or(position, |before| steps[before].token);
        let remark = match cluster.topology().node(step.node) {
            _ if step.is_taken => String::new(),
            _ if steps[..nth].iter().any(|it| it.node == step.node && it.is_taken) => " again: skip".to_owned(),
            node => format!(", zone {} again: skip", node.map_or(0, |node| node.zone) + 1),
        };
        let wrap = if step.token < before { "wrap around to " } else { "" };
        format!("{wrap}{} ({}{remark})", words::position(step.token), node_name(step.node))
    };
    steps.iter().enumerate().map(step).collect::<Vec<_>>().join(" → ")
}

/// Formats a range: `(8, 9]`.
pub fn range(handover: &Handover) -> String {
    format!("({}, {}]", words::position(handover.after), words::position(handover.last))
}

fn heading(text: String) -> Html {
    html! { <h3>{ dynamic_text(text) }</h3> }
}

fn walks(title: String, cluster: &Cluster, keys: &[Key]) -> Html {
    let n_regions = cluster.topology().n_regions();
    let of_key = |key: &Key| {
        let (name, position) = (key.name, key.position);
        (0..n_regions).map(move |region| {
            let place = if n_regions > 1 { format!(" in {}", words::region(region)) } else { String::new() };
            let replicas = words::listed(cluster.replicas_in(region, position).iter().copied());
            row(format!("{name}{place}"), vec![words::position(position), walk(cluster, region, position), replicas])
        })
    };
    let columns = head(&["Key", "Hash", "Tokens met clockwise", "Preference list"]);
    html! { <>{ heading(title.clone()) }{ table(title, &columns, keys.iter().flat_map(of_key).collect()) }</> }
}

fn moves(title: String, [note, source]: [&'static str; 2], handovers: &[Handover]) -> Html {
    let rows = handovers.iter().map(|it| row(range(it), vec![it.width.to_string(), node_name(it.from).to_owned()]));
    html! { <>{ heading(title.clone()) }{ hint(note) }{ table(title, &head(&["Range", "Positions", source]), rows.collect()) }</> }
}

pub fn view(cluster: &Cluster, keys: &[Key]) -> Html {
    let Some(joiner) = cluster.topology().joiner() else {
        return walks("The walk for each key".to_owned(), cluster, keys);
    };
    let (name, joined) = (node_name(joiner.id), Cluster::new(cluster.topology().joined(), cluster.replication()));
    let primary = "A node owns the positions after the previous token, up to and including its own.";
    let copies =
        "The new node is also a further replica of other ranges. Each is streamed from the replica that loses it.";
    let streamed = (cluster.replication().n > 1)
        .then(|| moves(format!("All ranges that {name} will store"), [copies, "Streamed from"], &cluster.handovers()));
    html! {
        <>
            { walks(format!("Before {name} joins"), cluster, keys) }
            { moves(format!("Primary ranges that {name} takes over"), [primary, "Previous owner"], &cluster.primary_handovers()) }
            { for streamed }
            { walks(format!("After {name} has joined"), &joined, keys) }
        </>
    }
}

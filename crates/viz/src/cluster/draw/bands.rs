//! The bands that enclose the write quorum and the read quorum in a row of replicas.

use yew::prelude::*;

use crate::cluster::layout::ClusterLayout;
use crate::cluster::view_model::{QuorumKind, Quorums};
use crate::shapes::rounded_rect;

const CORNER_RADIUS: f64 = 9.0;

/// Draws both bands. Each reaches further out on the side of its client's links, so that they stay apart where they overlap.
pub fn bands(layout: &ClusterLayout, quorums: &Quorums) -> Html {
    let band = |kind| {
        let pieces = runs_of_neighbours(layout, quorums, kind).into_iter().map(|run| piece(layout, run, kind));
        html! { <g>{ for pieces }</g> }
    };
    html! { <g class="quorum-bands">{ for QuorumKind::BOTH.map(band) }</g> }
}

/// Returns the first and the last replica of each unbroken part of a quorum.
fn runs_of_neighbours(layout: &ClusterLayout, quorums: &Quorums, kind: QuorumKind) -> Vec<[usize; 2]> {
    let mut runs: Vec<[usize; 2]> = Vec::new();
    for server in (0..layout.servers.len()).filter(|server| quorums.membership(kind, *server as u8).is_some()) {
        match runs.last_mut() {
            Some([_, last]) if *last + 1 == server => *last = server,
            _ => runs.push([server, server]),
        }
    }
    runs
}

fn piece(layout: &ClusterLayout, [first, last]: [usize; 2], kind: QuorumKind) -> Html {
    let [shallow, deep] = if layout.is_narrow { [7.0, 17.0] } else { [9.0, 21.0] };
    let gap = layout.servers.get(1).map_or(f64::INFINITY, |second| second.left() - layout.servers[0].right());
    let padding = (gap / 2.0).min(shallow);
    let (class, above) = match kind {
        QuorumKind::Write => ("quorum-band write", deep),
        QuorumKind::Read => ("quorum-band read", shallow),
    };

    let first = layout.servers[first];
    let left = first.left() - padding;
    let right = layout.servers[last].right() + padding;
    rounded_rect(class, (left, first.top() - above), (right - left, first.size.1 + shallow + deep), CORNER_RADIUS)
}

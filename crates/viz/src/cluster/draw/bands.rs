//! The bands that enclose the write quorum and the read quorum in a row of replicas.

use yew::prelude::*;

use crate::cluster::layout::ClusterLayout;
use crate::cluster::view_model::{QuorumKind, Quorums};
use crate::shapes::{Rect, rounded_rect};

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
fn runs_of_neighbours(layout: &ClusterLayout, quorums: &Quorums, kind: QuorumKind) -> Vec<[Rect; 2]> {
    let is_member = |(server, _): &(u8, Rect)| quorums.membership(kind, *server).is_some();
    let row = left_to_right(layout);
    let runs = row.split(|place| !is_member(place));
    runs.filter_map(|run| Some([run.first()?.1, run.last()?.1])).collect()
}

fn left_to_right(layout: &ClusterLayout) -> Vec<(u8, Rect)> {
    let mut row: Vec<(u8, Rect)> = (0..).zip(layout.servers.iter().copied()).collect();
    row.sort_by_cached_key(|(_, rect)| rect.centre.0 as i32);
    row
}

fn piece(layout: &ClusterLayout, [first, last]: [Rect; 2], kind: QuorumKind) -> Html {
    let [shallow, deep] = if layout.is_narrow { [7.0, 17.0] } else { [9.0, 21.0] };
    let row = left_to_right(layout);
    let gap = row.get(1).map_or(f64::INFINITY, |(_, second)| second.left() - row[0].1.right());
    let padding = (gap / 2.0).min(shallow);
    let (class, above) = match kind {
        QuorumKind::Write => ("quorum-band write", deep),
        QuorumKind::Read => ("quorum-band read", shallow),
    };

    let left = first.left() - padding;
    let right = last.right() + padding;
    rounded_rect(class, (left, first.top() - above), (right - left, first.size.1 + shallow + deep), CORNER_RADIUS)
}

//! The network links of the cluster view: working, partitioned or holding messages. All links share a few paths; only
//! the hit areas are one element per link.

use faultline_model::ids::Endpoint;
use yew::prelude::*;

use super::layout::{Layout, NodeBox};
use crate::viz::fault_menu::{ClusterControls, PartitionDraft, Selection};
use crate::viz::fault_state::ClusterState;
use crate::viz::playback::trace_index::TraceIndex;

/// With more endpoints than this, links are too close together to click.
const CLICKABLE_MAX: usize = 18;

/// SVG path data.
#[derive(Default)]
struct Paths {
    free: String,
    cut: String,
    cut_marks: String,
    held_marks: String,
}

/// Renders all links that are in use.
pub fn links(index: &TraceIndex, layout: &Layout, state: &ClusterState, controls: &ClusterControls) -> Html {
    let mut paths = Paths::default();
    let mut hits = Vec::new();
    for (i, from) in layout.nodes.iter().enumerate() {
        let used = layout.nodes[i + 1..].iter().filter(|to| is_used(index, layout, from.endpoint, to.endpoint));
        for to in used {
            paths.add(layout, state, (*from, *to));
            if layout.nodes.len() <= CLICKABLE_MAX {
                let pick = Selection::Link(from.endpoint, to.endpoint).name();
                hits.push(html! { <path key={pick.clone()} class="hit" data-pick={pick} d={line(*from, *to)} /> });
            }
        }
    }
    let preview = controls.partition().map_or_else(String::new, |draft| preview(index, layout, draft));
    let drawn = controls.partition().and_then(|draft| draft.line);
    let drawn = drawn.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    let chosen = match controls.selected() {
        Some(Selection::Link(a, b)) => line(layout.node(a), layout.node(b)),
        _ => String::new(),
    };
    html! {
        <g class={if layout.nodes.len() > CLICKABLE_MAX { "links dense" } else { "links" }}>
            <path class="free" d={paths.free} />
            <path class="cut" d={paths.cut} />
            <path class="preview" d={preview} />
            <path class="chosen" d={chosen} />
            <path class="drawn" d={drawn} />
            <path class="held-mark" d={paths.held_marks} />
            <path class="cut-gap" d={paths.cut_marks.clone()} />
            <path class="cut-mark" d={paths.cut_marks} />
            <g class="hits">{ for hits }</g>
        </g>
    }
}

impl Paths {
    fn add(&mut self, layout: &Layout, state: &ClusterState, (from, to): (NodeBox, NodeBox)) {
        let (a, b) = (from.endpoint, to.endpoint);
        let is_cut = (state.is_cut(a, b), state.is_cut(b, a));
        let path = if is_cut == (true, true) { &mut self.cut } else { &mut self.free };
        path.push_str(&line(from, to));
        match is_cut {
            (true, true) => self.cut_marks.push_str(&cut_mark(layout, a, b, 2)),
            (true, false) => self.cut_marks.push_str(&cut_mark(layout, a, b, 3)),
            (false, true) => self.cut_marks.push_str(&cut_mark(layout, b, a, 3)),
            (false, false) => {}
        }
        for (from, to) in [(a, b), (b, a)] {
            if state.is_held(from, to) {
                self.held_marks.push_str(&held_mark(layout, from, to));
            }
        }
    }
}

/// Returns the links that the partition being drawn would cut.
fn preview(index: &TraceIndex, layout: &Layout, draft: PartitionDraft) -> String {
    let mut lines = String::new();
    for (i, from) in layout.nodes.iter().enumerate() {
        for to in &layout.nodes[i + 1..] {
            let is_across = draft.side_of(from.endpoint) != draft.side_of(to.endpoint);
            if is_across && is_used(index, layout, from.endpoint, to.endpoint) {
                lines.push_str(&line(*from, *to));
            }
        }
    }
    lines
}

/// Returns whether to draw a link: between replicas at one site, between a client and its default replica, and wherever
/// this run sends a message.
fn is_used(index: &TraceIndex, layout: &Layout, a: Endpoint, b: Endpoint) -> bool {
    let is_usual = match (a, b) {
        (Endpoint::Replica(_), Endpoint::Replica(_)) => layout.sites.is_empty(),
        (Endpoint::Replica(replica), Endpoint::Client(client))
        | (Endpoint::Client(client), Endpoint::Replica(replica)) => layout.is_beside(client, replica),
        (Endpoint::Client(_), Endpoint::Client(_)) => false,
    };
    is_usual || index.has_message_between(a, b)
}

/// Returns path data for a line between two nodes.
fn line(from: NodeBox, to: NodeBox) -> String {
    let (from, to) = (from.joint(), to.joint());
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
}

/// Returns a crack across the link, or a barred arrowhead for a one-way partition, at `quarters` quarters of its
/// length.
fn cut_mark(layout: &Layout, from: Endpoint, to: Endpoint, quarters: i32) -> String {
    let (from, to) = (layout.node(from).joint(), layout.node(to).joint());
    let (x, y) = (from.x + (to.x - from.x) * quarters / 4, from.y + (to.y - from.y) * quarters / 4);
    let ((ax, ay), (nx, ny)) = axes(from, to, 7);
    match quarters {
        2 => {
            let point = |along: i32, across: i32| {
                format!("{} {}", x + (ax * along + nx * across) / 4, y + (ay * along + ny * across) / 4)
            };
            format!("M{}L{}L{}L{}", point(3, 9), point(-4, 2), point(4, -2), point(-3, -9))
        }
        _ => format!(
            "M{} {}L{x} {y}L{} {}M{} {}L{} {}",
            x - ax - nx,
            y - ay - ny,
            x - ax + nx,
            y - ay + ny,
            x + ax / 2 - nx,
            y + ay / 2 - ny,
            x + ax / 2 + nx,
            y + ay / 2 + ny
        ),
    }
}

/// Returns two short bars near the receiver.
fn held_mark(layout: &Layout, from: Endpoint, to: Endpoint) -> String {
    let (x, y) = layout.point_on_path(from, to, 3_500);
    let ((ax, ay), (nx, ny)) = axes(layout.node(from).joint(), layout.node(to).joint(), 6);
    let bar = |sign: i32| {
        let (x, y) = (x / 10 + sign * ax / 2, y / 10 + sign * ay / 2);
        format!("M{} {}L{} {}", x - nx, y - ny, x + nx, y + ny)
    };
    bar(-1) + &bar(1)
}

/// Returns vectors of the given length along and across a link.
fn axes(from: NodeBox, to: NodeBox, length: i32) -> ((i32, i32), (i32, i32)) {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let whole = (dx * dx + dy * dy).isqrt().max(1);
    let (ax, ay) = (dx * length / whole, dy * length / whole);
    ((ax, ay), (-ay, ax))
}

//! Replay-mode SVG of the membership views: the nodes in a ring. A node points a hollow flag at each peer it suspects,
//! and a solid one at each it has declared dead. A red flag is a false positive.

use std::fmt::Write;

use faultline_model::ids::Endpoint;
use faultline_model::protocols::membership::{MembershipViews, State};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::strings;
use crate::ui::widgets::{by_key, placeholder};
use crate::viz::avatar::{Expression, SpeakerSide, speech_bubble};
use crate::viz::fault_menu::ClusterControls;
use crate::viz::fault_state::ClusterState;
use crate::viz::primitives::{server_box, text};
use crate::viz::replay_cluster::layout::{Layout, NodeBox, Size, TURN, sine};
use crate::viz::strings::display_name;

/// State of the cluster at one instant.
pub struct Snapshot {
    pub n: usize,
    /// Row-major matrix of membership views, with one row per observer.
    pub matrix: Vec<State>,
    pub state: ClusterState,
}

impl Snapshot {
    pub fn new(views: &MembershipViews, state: ClusterState, at: Tick) -> Snapshot {
        Snapshot { n: usize::from(views.n), matrix: views.at(at), state }
    }

    pub fn is_up(&self, server: usize) -> bool {
        self.state.replicas[server].is_up
    }

    /// Returns how each running node other than `about` sees it.
    pub fn views_of(&self, about: usize) -> impl Iterator<Item = State> {
        let others = (0..self.n).filter(move |from| *from != about && self.is_up(*from));
        others.map(move |from| self.matrix[from * self.n + about])
    }

    /// Returns whether two nodes are partitioned from each other, in either direction.
    fn is_partitioned(&self, one: usize, other: usize) -> bool {
        let [one, other] = [one, other].map(|server| Endpoint::Replica(server as u8));
        self.state.is_cut(one, other) || self.state.is_cut(other, one)
    }

    /// Returns a one-word label if the node's messages are held or slowed.
    pub fn fault_label(&self, server: usize) -> &'static str {
        let me = Endpoint::Replica(server as u8);
        let is_held = |other: usize| self.state.is_held(Endpoint::Replica(other as u8), me);
        match (0..self.n).filter(|other| *other != server).all(is_held) {
            true => strings::STUCK,
            false if self.state.replicas[server].slow > Tick::ZERO => strings::SLOW,
            false => "",
        }
    }
}

/// Dimensions of the ring, in SVG units.
struct Geometry {
    is_tall: bool,
    size: Size,
    middle: (i32, i32),
    radius: (i32, i32),
    /// Half the width and height of a node's box.
    half: (i32, i32),
}

impl Geometry {
    fn new(n: usize, is_tall: bool) -> Geometry {
        let is_many = n > 12;
        if is_tall {
            let half = if is_many { (11, 11) } else { (20, 18) };
            return Geometry {
                is_tall,
                size: Size { width: 390, height: 352 },
                middle: (195, 173),
                radius: (164, 146),
                half,
            };
        }
        let half = if is_many { (17, 15) } else { (31, 28) };
        Geometry { is_tall, size: Size { width: 900, height: 480 }, middle: (450, 240), radius: (270, 200), half }
    }

    /// Returns the centre of a node's box.
    fn server(&self, at: usize, n: usize) -> (i32, i32) {
        let angle = at as i32 * TURN / n as i32 - TURN / 4;
        let (x, y) = (sine(angle + TURN / 4), sine(angle));
        (self.middle.0 + x * self.radius.0 / 1_000, self.middle.1 + y * self.radius.1 / 1_000)
    }
}

/// Returns the positions of the nodes.
pub fn layout(n: usize, is_tall: bool) -> Layout {
    let geometry = Geometry::new(n, is_tall);
    let (half_width, half_height) = geometry.half;
    let node = |at: usize| {
        let (x, y) = geometry.server(at, n);
        NodeBox { endpoint: Endpoint::Replica(at as u8), x, y, half_width, half_height, port: 0 }
    };
    Layout { size: geometry.size, nodes: (0..n).map(node).collect(), n_replicas: n as u8, sites: Vec::new() }
}

/// Renders a snapshot, highlighting the selection in `controls`.
pub fn render(snapshot: &Snapshot, is_tall: bool, controls: &ClusterControls) -> Html {
    let (geometry, n) = (Geometry::new(snapshot.n, is_tall), snapshot.n);
    let Size { width, height } = geometry.size;
    let line = controls.partition().and_then(|partition| partition.line);
    let partition_path = line.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    let class =
        classes!("cluster-picture", "people-picture", "beliefs-picture", controls.partition().map(|_| "cutting"));
    html! {
        <svg {class} role="img" aria-label={strings::describe(snapshot)} viewBox={format!("0 0 {width} {height}")}>
            { render_ring(&geometry, snapshot) }
            { flags(&geometry, snapshot) }
            { by_key((0..n).map(|at| server(&geometry, snapshot, at, controls))) }
            { death_count(&geometry, snapshot) }
            { legend(&geometry) }
            <g class="links"><path class="drawn" d={partition_path} /></g>
        </svg>
    }
}

/// Renders the ring, with a crack between neighbours that are partitioned.
fn render_ring(geometry: &Geometry, snapshot: &Snapshot) -> Html {
    let (mut ring, mut cracks) = (String::new(), String::new());
    for at in 0..snapshot.n {
        let next = (at + 1) % snapshot.n;
        let ((x0, y0), (x1, y1)) = (geometry.server(at, snapshot.n), geometry.server(next, snapshot.n));
        let _ = write!(ring, "M{x0} {y0}L{x1} {y1}");
        if snapshot.is_partitioned(at, next) {
            let _ = write!(cracks, "M{} {}l-8 15 11 3-8 15", x0.midpoint(x1) + 6, y0.midpoint(y1) - 17);
        }
    }
    html! { <><path class="ring-line" d={ring} /><path class="crack" d={cracks} /></> }
}

/// Renders a flag from each node towards each peer that it suspects or has declared dead.
fn flags(geometry: &Geometry, snapshot: &Snapshot) -> Html {
    let [mut suspicions, mut right, mut wrong] = [const { String::new() }; 3];
    // An isolated node suspects everyone, and those flags would only hide its name.
    let is_alone = |server: usize| snapshot.views_of(server).all(|it| it != State::Alive);
    for (nth, view) in snapshot.matrix.iter().enumerate() {
        let (from, about) = (nth / snapshot.n, nth % snapshot.n);
        if from == about || !snapshot.is_up(from) || is_alone(from) || *view == State::Alive {
            continue;
        }
        let flag = flag(geometry.server(from, snapshot.n), geometry.server(about, snapshot.n), geometry.half.0);
        match (view, snapshot.is_up(about)) {
            (State::Suspected, _) => suspicions += &flag,
            (_, false) => right += &flag,
            (_, true) => wrong += &flag,
        }
    }
    html! {
        <g class="flags">
            <path d={suspicions} />
            <path class="right" d={right} />
            <path class="wrong" d={wrong} />
        </g>
    }
}

/// Returns the path of a triangular flag that starts beside one node and points at another.
fn flag((x, y): (i32, i32), (to_x, to_y): (i32, i32), half: i32) -> String {
    let (dx, dy) = (to_x - x, to_y - y);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let at = |along: i32, aside: i32| {
        format!("{} {}", x + (dx * along - dy * aside) / length, y + (dy * along + dx * aside) / length)
    };
    let (base, tip, wide) = (half * 3 / 2, half * 11 / 4, half * 2 / 5);
    format!("M{}L{}L{}z", at(base, wide), at(tip.min(length - half), 0), at(base, -wide))
}

fn server(geometry: &Geometry, snapshot: &Snapshot, at: usize, controls: &ClusterControls) -> Html {
    let endpoint = Endpoint::Replica(at as u8);
    let ((x, y), (half_width, half_height)) = (geometry.server(at, snapshot.n), geometry.half);
    let (pick, class, side) = controls.node_attributes(endpoint);
    let font_size = half_height * 11 / 10;
    let crack = format!("M{} {}l-6 11 8 3-6 11", x + half_width * 2 / 3, y - 12);
    let is_up = snapshot.is_up(at);
    html! {
        <g key={at} {class} data-pick={pick}>
            <title>{ strings::describe_node(snapshot, at) }</title>
            <g class={if is_up { "server" } else { "server crashed" }}>
                { server_box([x, y], [2 * half_width, 2 * half_height]) }
                { text("called", [x, y + font_size * 7 / 20], font_size, display_name(endpoint)) }
                <path class="crack" d={if is_up { String::new() } else { crack }} />
                { text("side", [x - half_width + 7, y - half_height + 12], 13, side) }
            </g>
        </g>
    }
}

/// Renders in the centre how many nodes have declared a peer dead, and that peer's protest if it is alive.
fn death_count(geometry: &Geometry, snapshot: &Snapshot) -> Html {
    let is_dead = |view: &State| *view == State::Dead;
    let n_accusers = |about: &usize| snapshot.views_of(*about).filter(is_dead).count();
    let Some(about) = (0..snapshot.n).max_by_key(|about| (n_accusers(about), snapshot.n - about)) else {
        return placeholder();
    };
    let (n, all) = (n_accusers(&about), snapshot.views_of(about).count());
    if n == 0 {
        return placeholder();
    }
    let ((x, y), (middle, centre)) = (geometry.server(about, snapshot.n), geometry.middle);
    let is_alive = snapshot.is_up(about);
    let (size, is_right) = (if geometry.is_tall { 30 } else { 46 }, x >= middle);
    // In the narrow layout, the bubble only fits on the side facing the centre.
    let (aside, speaker) = match is_right != geometry.is_tall {
        true => (geometry.half.0 + 82, SpeakerSide::Left),
        false => (-geometry.half.0 - 82, SpeakerSide::Right),
    };
    let here = || {
        let lines = [AttrValue::from(strings::HERE), AttrValue::default()];
        speech_bubble([x + aside, y], [118, 38], speaker, Expression::Calm, 18, lines)
    };
    let class = if is_alive { "wrong" } else { "" };
    let lift = if geometry.is_tall { 34 } else { 0 };
    html! {
        <>
            { text(class, [middle, centre - lift], size, strings::n_of(n, all)) }
            { text(class, [middle, centre - lift + size * 3 / 4], size * 2 / 5 + 2, strings::declared_dead(about)) }
            { if is_alive { here() } else { placeholder() } }
        </>
    }
}

/// Renders the legend of the flags.
fn legend(geometry: &Geometry) -> Html {
    let size = if geometry.is_tall { 13 } else { 15 };
    let flag = |nth: i32, class: &'static str, label: &'static str| {
        let y = 14 + nth * (size + 6);
        let path = format!("M4 {}L22 {y}L4 {}z", y - 6, y + 6);
        html! { <>{ text("start", [28, y + size / 3], size, label) }<path {class} d={path} /></> }
    };
    match geometry.is_tall {
        // The narrow layout has no space for a legend, because nodes occupy its corners.
        true => placeholder(),
        false => html! {
            <g class="flags">
                { flag(0, "", strings::SUSPECTS) }
                { flag(1, "right", strings::SAYS_DEAD) }
                { flag(2, "wrong", strings::IS_WRONG) }
            </g>
        },
    }
}

//! The membership views at one instant as a matrix, with a row per observer and a column per observed node. A crashed
//! node's column fills as the gossip spreads.
//!
//! A dot means alive, half a box suspected, and a full box dead. Wrong entries are red, and false positives are also
//! crossed out.

use std::fmt::Write;

use faultline_model::protocols::membership::{MembershipViews, State};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::fault_state::ClusterState;
use faultline_viz::shapes::text;
use faultline_viz::strings::display_name;
use yew::prelude::*;

use crate::strings;

/// Space for the node names to the left of and above the matrix.
const LEFT: i32 = 34;
const TOP: i32 = 50;
/// Width of the matrix. `LEGEND` is the height of the legend below it.
const WIDTH: i32 = 360;
const LEGEND: i32 = 32;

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

    /// Returns a one-word label if the node's messages are held or slowed.
    pub fn fault_label(&self, server: usize) -> &'static str {
        let me = Endpoint::Replica(server as u8);
        let mut others = (0..self.n).filter(|other| *other != server);
        if others.all(|other| self.state.is_held(Endpoint::Replica(other as u8), me)) {
            "paused"
        } else if self.state.replicas[server].slow > Tick::ZERO {
            "slow"
        } else {
            ""
        }
    }
}

/// The entries of the matrix, as one SVG path for each kind.
#[derive(Default)]
struct MatrixPaths {
    /// A line through the row of each observer that is down.
    down_rows: String,
    alive: String,
    /// The suspicions and verdicts about nodes that are down, and about those that are up.
    right: String,
    wrong: String,
    /// The strokes through the false positives.
    crosses: String,
}

impl MatrixPaths {
    fn new(snapshot: &Snapshot, cell: i32) -> MatrixPaths {
        let n = snapshot.n;
        let mut paths = MatrixPaths::default();
        for row in 0..n {
            let y = TOP + cell * row as i32;
            if !snapshot.is_up(row) {
                let _ = write!(paths.down_rows, "M{LEFT} {}h{}", y + cell / 2, cell * n as i32);
                continue;
            }
            for column in (0..n).filter(|column| *column != row) {
                let x = LEFT + cell * column as i32;
                paths.add_entry([x, y], cell, snapshot.matrix[row * n + column], snapshot.is_up(column));
            }
        }
        paths
    }

    /// Adds a belief about a node, in the cell with this upper left corner.
    fn add_entry(&mut self, [x, y]: [i32; 2], cell: i32, belief: State, is_up: bool) {
        let gap = (cell / 12).max(1);
        let side = cell - 2 * gap;
        let left = x + gap;
        let top = y + gap;

        let doubts = if is_up { &mut self.wrong } else { &mut self.right };
        let _ = match belief {
            State::Alive => write!(self.alive, "M{} {}h.1", x + cell / 2, y + cell / 2),
            State::Suspected => write!(doubts, "M{left} {top}v{side}h{side}z"),
            State::Dead => write!(doubts, "M{left} {top}v{side}h{side}v-{side}z"),
        };
        if is_up && belief == State::Dead {
            let _ = write!(self.crosses, "M{} {}l{} -{}", left + side / 4, top + side * 3 / 4, side / 2, side / 2);
        }
    }
}

/// Renders the matrix with its axes and its legend.
pub fn render_matrix(snapshot: &Snapshot) -> Html {
    let n = snapshot.n;
    let cell = (WIDTH / n as i32).min(44);
    let side = cell * n as i32;
    let paths = MatrixPaths::new(snapshot, cell);

    let size = (cell * 3 / 5).min(17);
    let middle = |node: usize| cell * node as i32 + cell / 2;
    let row_names = (0..n).map(|it| axis_label(snapshot, it, [LEFT - 15, TOP + middle(it) + size * 7 / 20], size));
    let column_names = (0..n).map(|it| axis_label(snapshot, it, [LEFT + middle(it), TOP - 9], size));

    html! {
        <svg class="people-picture beliefs-picture square" role="img" aria-label={describe(snapshot)}
            viewBox={format!("0 0 {} {}", LEFT + WIDTH + 4, TOP + side + LEGEND)}>
            <rect class="border" x={LEFT.to_string()} y={TOP.to_string()} width={side.to_string()}
                height={side.to_string()} />
            <path class="rests" d={paths.down_rows} />
            <path class="alive" d={paths.alive} />
            <path class="right" d={paths.right} />
            <path class="wrong" d={paths.wrong} />
            <path class="crosses" d={paths.crosses} />
            { for row_names }
            { for column_names }
            { text("heading", [LEFT, TOP - 32], 14, "Each row is what one server believes") }
            { legend(TOP + side + 22) }
        </svg>
    }
}

/// Describes the visualisation for screen readers.
fn describe(snapshot: &Snapshot) -> String {
    let is_healthy = |at: &usize| {
        snapshot.is_up(*at)
            && snapshot.fault_label(*at).is_empty()
            && snapshot.views_of(*at).all(|it| it == State::Alive)
    };
    let others: Vec<String> =
        (0..snapshot.n).filter(|at| !is_healthy(at)).map(|at| describe_node(snapshot, at)).collect();
    match others.len() {
        0 => format!("{} servers consider each other alive.", snapshot.n),
        n if n == snapshot.n => others.join(". ") + ".",
        _ => others.join(". ") + ". The rest are up, and nobody suspects them.",
    }
}

/// Describes a node and how the others see it: `D is down. Suspected by 3 of the others, declared dead by 2`.
fn describe_node(snapshot: &Snapshot, at: usize) -> String {
    let name = strings::node_name(at);
    let state = match (snapshot.is_up(at), snapshot.fault_label(at)) {
        (false, _) => "is down".to_owned(),
        (true, "") => "is up".to_owned(),
        (true, fault) => format!("is {fault}"),
    };
    let count = |state| snapshot.views_of(at).filter(|view| *view == state).count();
    match (count(State::Suspected), count(State::Dead)) {
        (0, 0) => format!("{name} {state}. Nobody suspects it"),
        (suspects, 0) => format!("{name} {state}. Suspected by {suspects} of the others"),
        (0, dead) => format!("{name} {state}. Declared dead by {dead} of the others"),
        (suspects, dead) => format!("{name} {state}. Suspected by {suspects} of the others, declared dead by {dead}"),
    }
}

fn axis_label(snapshot: &Snapshot, node: usize, at: [i32; 2], size: i32) -> Html {
    let class = if snapshot.is_up(node) { "axis" } else { "axis gone" };
    text(class, at, size, display_name(Endpoint::Replica(node as u8)))
}

/// Renders the legend.
fn legend(y: i32) -> Html {
    let x = LEFT;
    let top = y - 11;
    let box_at = |x: i32| format!("M{x} {top}v12h12v-12z");
    let name = |x: i32, label: &'static str| text("start", [x, y], 13, label);
    html! {
        <g class="legend">
            <path class="alive" d={format!("M{} {}h.1", x + 6, y - 5)} />
            { name(x + 16, "alive") }
            <path class="right" d={format!("M{} {top}v12h12z{}", x + 62, box_at(x + 160))} />
            { name(x + 79, "suspected") }
            { name(x + 177, "dead") }
            <path class="wrong" d={box_at(x + 222)} />
            <path class="crosses" d={format!("M{} {}l6 -6", x + 225, y - 2)} />
            { name(x + 239, "false positive") }
        </g>
    }
}

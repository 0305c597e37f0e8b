//! The membership views at one instant as a matrix, with a row per observer and a column per observed node. A crashed
//! node's column fills as the gossip spreads.
//!
//! A dot means alive, half a box suspected, and a full box dead. Wrong entries are red, and false positives are also
//! crossed out.

use std::fmt::Write;

use faultline_model::ids::Endpoint;
use faultline_model::protocols::membership::{MembershipViews, State};
use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::labs::membership::strings;
use crate::viz::fault_state::ClusterState;
use crate::viz::shapes::text;
use crate::viz::strings::display_name;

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
        let is_held = |other: usize| self.state.is_held(Endpoint::Replica(other as u8), me);
        match (0..self.n).filter(|other| *other != server).all(is_held) {
            true => strings::STUCK,
            false if self.state.replicas[server].slow > Tick::ZERO => strings::SLOW,
            false => "",
        }
    }
}

/// Renders the matrix, with one SVG path for each kind of entry.
pub fn render_matrix(snapshot: &Snapshot) -> Html {
    let n = snapshot.n;
    let left = LEFT;
    let top = TOP;
    let cell = (WIDTH / n as i32).min(44);
    let gap = (cell / 12).max(1);
    let side = cell - 2 * gap;
    let mut alive = String::new();
    let mut crosses = String::new();
    let mut down_rows = String::new();
    // Paths of the correct and of the wrong entries.
    let mut marks = [String::new(), String::new()];
    for row in 0..n {
        let y = top + cell * row as i32;
        if !snapshot.is_up(row) {
            let _ = write!(down_rows, "M{left} {}h{}", y + cell / 2, cell * n as i32);
            continue;
        }
        for column in (0..n).filter(|column| *column != row) {
            let x = left + cell * column as i32;
            let x0 = x + gap;
            let y0 = y + gap;
            let is_wrong = snapshot.is_up(column);
            let mark = &mut marks[usize::from(is_wrong)];
            let _ = match snapshot.matrix[row * n + column] {
                State::Alive => write!(alive, "M{} {}h.1", x + cell / 2, y + cell / 2),
                State::Suspected => write!(mark, "M{x0} {y0}v{side}h{side}z"),
                State::Dead => write!(mark, "M{x0} {y0}v{side}h{side}v-{side}z"),
            };
            if is_wrong && snapshot.matrix[row * n + column] == State::Dead {
                let _ = write!(crosses, "M{} {}l{} -{}", x0 + side / 4, y0 + side * 3 / 4, side / 2, side / 2);
            }
        }
    }
    let [right, wrong] = marks;
    let size = (cell * 3 / 5).min(17);
    let whole = (cell * n as i32).to_string();
    let name = |at: usize| display_name(Endpoint::Replica(at as u8));
    let class = |at: usize| if snapshot.is_up(at) { "axis" } else { "axis gone" };
    let middle = |at: usize| cell * at as i32 + cell / 2;
    let height = top + cell * n as i32 + LEGEND;
    html! {
        <svg class="people-picture beliefs-picture square" role="img" aria-label={strings::describe(snapshot)}
            viewBox={format!("0 0 {} {height}", LEFT + WIDTH + 4)}>
            <rect class="border" x={left.to_string()} y={top.to_string()} width={whole.clone()} height={whole} />
            <path class="rests" d={down_rows} />
            <path class="alive" d={alive} />
            <path class="right" d={right} />
            <path class="wrong" d={wrong} />
            <path class="crosses" d={crosses} />
            { for (0..n).map(|at| text(class(at), [left - 15, top + middle(at) + size * 7 / 20], size, name(at))) }
            { for (0..n).map(|at| text(class(at), [left + middle(at), top - 9], size, name(at))) }
            { text("heading", [left, top - 32], 14, strings::EACH_ROW) }
            { legend(top + cell * n as i32 + 22) }
        </svg>
    }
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
            { name(x + 16, strings::ALIVE) }
            <path class="right" d={format!("M{} {top}v12h12z{}", x + 62, box_at(x + 160))} />
            { name(x + 79, strings::SUSPECTED) }
            { name(x + 177, strings::DEAD) }
            <path class="wrong" d={box_at(x + 222)} />
            <path class="crosses" d={format!("M{} {}l6 -6", x + 225, y - 2)} />
            { name(x + 239, strings::WRONG) }
        </g>
    }
}

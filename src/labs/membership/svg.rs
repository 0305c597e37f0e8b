//! Replay-mode SVG of the membership views: the nodes in a ring. A node points a hollow flag at each peer it suspects,
//! and a solid one at each it has declared dead. A red flag is a false positive.

use std::fmt::Write;

use faultline_model::ids::Endpoint;
use faultline_model::protocols::membership::{Beliefs, State};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::strings;
use crate::ui::widgets::{by_key, nothing};
use crate::viz::avatar::{Mood, Speaker, says};
use crate::viz::cluster::controls::Desk;
use crate::viz::cluster::layout::{Layout, Place, Size, TURN, sine};
use crate::viz::cluster::state::ClusterState;
use crate::viz::primitives::{machine, text};
use crate::viz::strings::called;

/// State of the cluster at one instant.
pub struct Moment {
    pub n: usize,
    /// Row-major matrix of membership views, with one row per observer.
    pub square: Vec<State>,
    pub state: ClusterState,
}

impl Moment {
    pub fn new(beliefs: &Beliefs, state: ClusterState, at: Tick) -> Moment {
        Moment { n: usize::from(beliefs.n), square: beliefs.at(at), state }
    }

    pub fn is_up(&self, server: usize) -> bool {
        self.state.replicas[server].is_up
    }

    /// Returns how each running node other than `about` sees it.
    pub fn believed(&self, about: usize) -> impl Iterator<Item = State> {
        let others = (0..self.n).filter(move |from| *from != about && self.is_up(*from));
        others.map(move |from| self.square[from * self.n + about])
    }

    /// Whether messages between two servers are lost, in either direction.
    fn is_cut(&self, one: usize, other: usize) -> bool {
        let [one, other] = [one, other].map(|server| Endpoint::Replica(server as u8));
        self.state.is_cut(one, other) || self.state.is_cut(other, one)
    }

    /// Returns a one-word label if the node's messages are held or slowed.
    pub fn trouble(&self, server: usize) -> &'static str {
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
struct Plan {
    is_tall: bool,
    size: Size,
    middle: (i32, i32),
    radius: (i32, i32),
    /// Half of a server's box.
    half: (i32, i32),
}

impl Plan {
    fn new(n: usize, is_tall: bool) -> Plan {
        let is_many = n > 12;
        if is_tall {
            let half = if is_many { (11, 11) } else { (20, 18) };
            return Plan {
                is_tall,
                size: Size { width: 390, height: 352 },
                middle: (195, 173),
                radius: (164, 146),
                half,
            };
        }
        let half = if is_many { (17, 15) } else { (31, 28) };
        Plan { is_tall, size: Size { width: 900, height: 480 }, middle: (450, 240), radius: (270, 200), half }
    }

    /// The middle of a server's box.
    fn server(&self, at: usize, n: usize) -> (i32, i32) {
        let angle = at as i32 * TURN / n as i32 - TURN / 4;
        let (x, y) = (sine(angle + TURN / 4), sine(angle));
        (self.middle.0 + x * self.radius.0 / 1_000, self.middle.1 + y * self.radius.1 / 1_000)
    }
}

/// Returns the positions of the nodes.
pub fn layout(n: usize, is_tall: bool) -> Layout {
    let plan = Plan::new(n, is_tall);
    let (half_width, half_height) = plan.half;
    let place = |at: usize| {
        let (x, y) = plan.server(at, n);
        Place { endpoint: Endpoint::Replica(at as u8), x, y, half_width, half_height, port: 0 }
    };
    Layout { size: plan.size, places: (0..n).map(place).collect(), n_replicas: n as u8, frames: Vec::new() }
}

/// Renders a snapshot, highlighting the selection in `controls`.
pub fn picture(moment: &Moment, is_tall: bool, desk: &Desk) -> Html {
    let (plan, n) = (Plan::new(moment.n, is_tall), moment.n);
    let Size { width, height } = plan.size;
    let line = desk.cut().and_then(|cut| cut.line);
    let drawn = line.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    let class = classes!("cluster-picture", "people-picture", "beliefs-picture", desk.cut().map(|_| "cutting"));
    html! {
        <svg {class} role="img" aria-label={strings::picture(moment)} viewBox={format!("0 0 {width} {height}")}>
            { cracks(&plan, moment) }
            { flags(&plan, moment) }
            { by_key((0..n).map(|at| server(&plan, moment, at, desk))) }
            { death_count(&plan, moment) }
            { legend(&plan) }
            <g class="links"><path class="drawn" d={drawn} /></g>
        </svg>
    }
}

/// The ring, broken where it is cut.
fn cracks(plan: &Plan, moment: &Moment) -> Html {
    let (mut ring, mut cracks) = (String::new(), String::new());
    for at in 0..moment.n {
        let next = (at + 1) % moment.n;
        let ((x0, y0), (x1, y1)) = (plan.server(at, moment.n), plan.server(next, moment.n));
        let _ = write!(ring, "M{x0} {y0}L{x1} {y1}");
        if moment.is_cut(at, next) {
            let _ = write!(cracks, "M{} {}l-8 15 11 3-8 15", x0.midpoint(x1) + 6, y0.midpoint(y1) - 17);
        }
    }
    html! { <><path class="ring-line" d={ring} /><path class="crack" d={cracks} /></> }
}

/// Renders a flag from each node towards each peer that it suspects or has declared dead.
fn flags(plan: &Plan, moment: &Moment) -> Html {
    let [mut doubts, mut right, mut wrong] = [const { String::new() }; 3];
    // An isolated node suspects everyone, and those flags would only hide its name.
    let is_alone = |server: usize| moment.believed(server).all(|it| it != State::Alive);
    for (nth, belief) in moment.square.iter().enumerate() {
        let (from, about) = (nth / moment.n, nth % moment.n);
        if from == about || !moment.is_up(from) || is_alone(from) || *belief == State::Alive {
            continue;
        }
        let flag = flag(plan.server(from, moment.n), plan.server(about, moment.n), plan.half.0);
        match (belief, moment.is_up(about)) {
            (State::Suspected, _) => doubts += &flag,
            (_, false) => right += &flag,
            (_, true) => wrong += &flag,
        }
    }
    html! {
        <g class="flags">
            <path d={doubts} />
            <path class="right" d={right} />
            <path class="wrong" d={wrong} />
        </g>
    }
}

/// A pennant that begins beside a box and points somewhere.
fn flag((x, y): (i32, i32), (to_x, to_y): (i32, i32), half: i32) -> String {
    let (dx, dy) = (to_x - x, to_y - y);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let at = |along: i32, aside: i32| {
        format!("{} {}", x + (dx * along - dy * aside) / length, y + (dy * along + dx * aside) / length)
    };
    let (base, tip, wide) = (half * 3 / 2, half * 11 / 4, half * 2 / 5);
    format!("M{}L{}L{}z", at(base, wide), at(tip.min(length - half), 0), at(base, -wide))
}

fn server(plan: &Plan, moment: &Moment, at: usize, desk: &Desk) -> Html {
    let endpoint = Endpoint::Replica(at as u8);
    let ((x, y), (half_width, half_height)) = (plan.server(at, moment.n), plan.half);
    let (pick, class, side) = desk.standing(endpoint);
    let letter = half_height * 11 / 10;
    let crack = format!("M{} {}l-6 11 8 3-6 11", x + half_width * 2 / 3, y - 12);
    let is_up = moment.is_up(at);
    html! {
        <g key={at} {class} data-pick={pick}>
            <title>{ strings::server(moment, at) }</title>
            <g class={if is_up { "server" } else { "server crashed" }}>
                { machine([x, y], [2 * half_width, 2 * half_height]) }
                { text("called", [x, y + letter * 7 / 20], letter, called(endpoint)) }
                <path class="crack" d={if is_up { String::new() } else { crack }} />
                { text("side", [x - half_width + 7, y - half_height + 12], 13, side) }
            </g>
        </g>
    }
}

/// Renders in the centre how many nodes have declared a peer dead, and that peer's protest if it is alive.
fn death_count(plan: &Plan, moment: &Moment) -> Html {
    let is_dead = |belief: &State| *belief == State::Dead;
    let doubted = |about: &usize| moment.believed(*about).filter(is_dead).count();
    let Some(about) = (0..moment.n).max_by_key(|about| (doubted(about), moment.n - about)) else { return nothing() };
    let (n, all) = (doubted(&about), moment.believed(about).count());
    if n == 0 {
        return nothing();
    }
    let ((x, y), (middle, centre)) = (plan.server(about, moment.n), plan.middle);
    let is_alive = moment.is_up(about);
    let (size, is_right) = (if plan.is_tall { 30 } else { 46 }, x >= middle);
    // On a phone there is only room towards the middle.
    let (aside, speaker) = match is_right != plan.is_tall {
        true => (plan.half.0 + 82, Speaker::Left),
        false => (-plan.half.0 - 82, Speaker::Right),
    };
    let here = || {
        let lines = [AttrValue::from(strings::HERE), AttrValue::default()];
        says([x + aside, y], [118, 38], speaker, Mood::Calm, 18, lines)
    };
    let class = if is_alive { "wrong" } else { "" };
    let lift = if plan.is_tall { 34 } else { 0 };
    html! {
        <>
            { text(class, [middle, centre - lift], size, strings::n_of(n, all)) }
            { text(class, [middle, centre - lift + size * 3 / 4], size * 2 / 5 + 2, strings::take_for_dead(about)) }
            { if is_alive { here() } else { nothing() } }
        </>
    }
}

/// Renders the legend of the flags.
fn legend(plan: &Plan) -> Html {
    let size = if plan.is_tall { 13 } else { 15 };
    let flag = |nth: i32, class: &'static str, label: &'static str| {
        let y = 14 + nth * (size + 6);
        let drawn = format!("M4 {}L22 {y}L4 {}z", y - 6, y + 6);
        html! { <>{ text("start", [28, y + size / 3], size, label) }<path {class} d={drawn} /></> }
    };
    match plan.is_tall {
        // The corners of a phone's picture are for servers.
        true => nothing(),
        false => html! {
            <g class="flags">
                { flag(0, "", strings::SUSPECTS) }
                { flag(1, "right", strings::SAYS_DEAD) }
                { flag(2, "wrong", strings::IS_WRONG) }
            </g>
        },
    }
}

//! One region's ring: its tokens, a key's walk, and the ranges that move to a joining node.

use std::f64::consts::TAU;

use faultline_model::partitioning::store::{Cluster, Faults, Key, Node};
use faultline_viz::shapes::{Point, circle, coord, legible_text, path, point, view_box};
use yew::prelude::*;

use crate::strings;

/// The most tokens whose positions are written beside them.
const NUMBERED_MAX: usize = 12;

/// The size of the text beside a token, and of the legend.
const NOTE_SIZE: f64 = 13.0;

/// A ring's place in a picture.
#[derive(Clone, Copy)]
pub struct Track {
    pub centre: Point,
    pub radius: f64,
    pub token_radius: f64,
    /// How far outside the ring the tokens' positions are written, if they are. Negative for inside.
    pub numbers_at: Option<f64>,
}

/// What a ring shows.
#[derive(Clone, Copy)]
pub struct RingView<'a> {
    pub cluster: &'a Cluster,
    pub faults: &'a Faults,
    pub key: Key,
    pub shows_walk: bool,
    /// Whether each token's zone is written inside the ring.
    pub shows_zones: bool,
}

/// A node's token on the ring.
struct RingToken<'a> {
    node: &'a Node,
    position: i32,
    /// Whether the key's walk takes it or skips it. `None` if no walk that is shown reaches it.
    is_taken: Option<bool>,
}

/// Renders a node as a disc with its name.
pub fn token(node: &Node, class: &'static str, faults: &Faults, at: Point, radius: f64) -> Html {
    let name = strings::short_name(node.name());
    let font = radius * if name.len() > 1 { 1.0 } else { 1.15 };
    // Three characters of the smallest font need this much room.
    let radius = if name.len() > 2 { radius.max(12.0) } else { radius };
    let (x, y) = at;
    let half = radius / 2.0;
    let stroke = |from: Point| format!("M{}l{}", point(from), point((half, -half)));
    let slash = faults.is_down(node).then(|| stroke((x - radius, y + radius)) + &stroke((x + half, y - half)));
    html! {
        <g class={classes!("token", class, slash.is_some().then_some("down"))}>
            { circle("", at, radius) }{ legible_text("", at, font, name) }{ path("ink", slash.unwrap_or_default()) }
        </g>
    }
}

/// Pushes positions apart until they are `room` from each other, keeping their order and their side of zero.
fn spread(turns: &mut [f64], room: f64) {
    for nth in 1..turns.len() {
        turns[nth] = turns[nth].max(turns[nth - 1] + room);
    }
    let mut limit = 1.0 + turns.first().map_or(0.0, |first| first.min(room));
    for turn in turns.iter_mut().rev() {
        *turn = turn.min(limit - room);
        limit = *turn;
    }
}

impl Track {
    /// Returns the point at a share of a clockwise turn from the top.
    fn at(self, turn: f64, radius: f64) -> Point {
        let (sin, cos) = (turn * TAU).sin_cos();
        (self.centre.0 + radius * sin, self.centre.1 - radius * cos)
    }

    fn arc(self, from: f64, length: f64, radius: f64) -> String {
        let to = |turn| format!("A{0} {0} 0 0 1 {1}", coord(radius), point(self.at(turn, radius)));
        format!("M{}{}{}", point(self.at(from, radius)), to(from + length / 2.0), to(from + length))
    }

    fn tick(self, turn: f64) -> String {
        format!("M{}L{}", point(self.at(turn, self.radius - 4.0)), point(self.at(turn, self.radius + 4.0)))
    }
}

impl<'a> RingView<'a> {
    /// Returns the share of a turn from one position to another.
    fn turn(self, from: i32, to: i32) -> f64 {
        let positions = self.cluster.topology().positions();
        f64::from(positions.distance(from, to)) / f64::from(positions.count())
    }

    fn angle(self, position: i32) -> f64 {
        self.turn(self.cluster.topology().positions().first(), position)
    }

    /// Renders the disc in the middle, which names the key and points at its hash.
    pub fn hub(self, track: Track, radius: f64) -> Html {
        let Key { name, position, .. } = self.key;
        let (x, y) = track.centre;
        let angle = self.angle(position);
        let size = (radius * 0.48).min(3.4 * radius / name.as_str().len() as f64);
        let hash = format!(
            "{}{}",
            if radius > 32.0 && position.abs() < 1_000 { "hash " } else { "" },
            strings::position(position)
        );
        html! {
            <g>
                { path("ink", format!("M{}L{}", point(track.at(angle, radius)), point(track.at(angle, track.radius)))) }
                { circle("hub", track.centre, radius) }
                { legible_text("", (x, y - size * 0.4), size, name.to_string()) }
                { legible_text("soft", (x, y + size * 0.35 + 4.0), size * 0.74, hash) }
            </g>
        }
    }

    /// Renders a region's ring without its tokens.
    pub fn circle(self, track: Track, region: u8) -> Html {
        let key_at = track.at(self.angle(self.key.position), track.radius);
        html! {
            <g>
                { circle("track", track.centre, track.radius) }
                <path class="walk" d={self.walk_arc(track, region)} stroke-width={coord(track.token_radius * 0.6)} />
                { path("moved", self.moved_arcs(track, region)) }
                { path("cable", track.tick(0.0)) }
                { circle("pin", key_at, track.token_radius / 3.0) }
            </g>
        }
    }

    /// Returns the path from the key's hash to the last token of its walk.
    fn walk_arc(self, track: Track, region: u8) -> String {
        if !self.shows_walk {
            return String::new();
        }
        let hash = self.key.position;
        let walk = self.cluster.walk(region, hash);
        let Some(last) = walk.last() else { return String::new() };
        track.arc(self.angle(hash), self.turn(hash, last.token), track.radius)
    }

    /// Returns the path along the ranges that move to a node that joins this region.
    fn moved_arcs(self, track: Track, region: u8) -> String {
        let topology = self.cluster.topology();
        let has_joiner = topology.joiner().is_some_and(|joiner| joiner.region == region);
        if !self.shows_walk || !has_joiner {
            return String::new();
        }

        let n_positions = f64::from(topology.positions().count());
        let outside = track.radius + track.token_radius * 0.6;
        let handovers = self.cluster.handovers().into_iter();
        handovers.map(|it| track.arc(self.angle(it.after), f64::from(it.width) / n_positions, outside)).collect()
    }

    /// Renders a region's tokens. If their discs do not fit, those that the walk does not take are ticks.
    pub fn tokens(self, track: Track, region: u8) -> Html {
        let hash = self.key.position;
        let all = self.tokens_from_key(region);
        let turn_per_disc = (2.0 * track.token_radius + 2.0) / track.radius / TAU;
        let is_crowded = turn_per_disc * all.len() as f64 > 1.0;
        let numbers_at = if all.len() <= NUMBERED_MAX { track.numbers_at } else { None };
        let track = Track { numbers_at, ..track };

        let (discs, ticks): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|it| !is_crowded || self.is_joiner(it.node) || it.is_taken == Some(true));
        let mut turns: Vec<f64> = discs.iter().map(|it| self.turn(hash, it.position)).collect();
        spread(&mut turns, turn_per_disc);

        let discs = discs.iter().zip(turns).map(|(it, turn)| self.labelled_disc(track, it, self.angle(hash) + turn));
        html! {
            <g>
                { path("ink", ticks.iter().map(|it| track.tick(self.angle(it.position))).collect()) }
                <g>{ for discs }</g>
            </g>
        }
    }

    /// Returns a region's tokens in clockwise order, starting at the key's hash.
    fn tokens_from_key(self, region: u8) -> Vec<RingToken<'a>> {
        let hash = self.key.position;
        let walk = if self.shows_walk { self.cluster.walk(region, hash) } else { Vec::new() };

        let mut all: Vec<RingToken> = Vec::new();
        for node in self.cluster.topology().all_nodes().filter(|node| node.region == region) {
            for &position in &node.tokens {
                let is_taken = walk.iter().find(|step| step.token == position).map(|step| step.is_taken);
                let index = all.partition_point(|other| self.turn(hash, other.position) < self.turn(hash, position));
                all.insert(index, RingToken { node, position, is_taken });
            }
        }
        all
    }

    fn is_joiner(self, node: &Node) -> bool {
        self.cluster.topology().joiner() == Some(node)
    }

    /// Renders a token's disc, with its position and its zone where they are shown.
    fn labelled_disc(self, track: Track, &RingToken { node, position, is_taken }: &RingToken, angle: f64) -> Html {
        let class = if self.is_joiner(node) {
            "joining"
        } else if is_taken == Some(true) {
            "taken"
        } else {
            ""
        };
        let disc = token(node, class, self.faults, track.at(angle, track.radius), track.token_radius);

        let number = track.numbers_at.map(|by| {
            let at = track.at(angle, track.radius + by);
            if is_taken == Some(false) && !self.shows_zones {
                legible_text("skipped", at, NOTE_SIZE, "skip")
            } else {
                legible_text("soft", at, NOTE_SIZE, strings::position(position))
            }
        });
        let zone = self.shows_zones.then(|| {
            let at = track.at(angle, track.radius - track.token_radius - 11.0);
            legible_text("soft", at, NOTE_SIZE, format!("z{}", node.zone + 1))
        });

        html! { <g>{ disc }{ for number.into_iter().chain(zone) }</g> }
    }

    /// Renders one ring of the figure, with its region's name if there are several.
    fn figure_ring(self, region: u8, centre: Point, radius: f64) -> Html {
        let token_radius = radius / 6.0;
        let track = Track { centre, radius, token_radius, numbers_at: Some(token_radius + 14.0) };
        let name = if self.cluster.topology().n_regions() > 1 { strings::region(region) } else { "" };
        html! {
            <g>
                { self.circle(track, region) }
                { self.hub(track, radius * 0.44) }
                { self.tokens(track, region) }
                { legible_text("start", (centre.0 - radius - 34.0, 12.0), 15.0, name) }
            </g>
        }
    }

    fn accessible_name(self) -> String {
        let Key { name, position, .. } = self.key;
        let mut text = format!("A hash ring, on which “{name}” lies at {}.", strings::position(position));
        if self.shows_walk {
            let replicas = strings::named(self.cluster.topology(), self.cluster.range(position).replicas.clone());
            text += &format!(" It is stored on {replicas}.");
        }
        text
    }
}

/// Renders the rings of the regions side by side, as a figure. A phone shows only the first.
pub fn rings(cluster: &Cluster, key: Key, shows_walk: bool, is_narrow: bool) -> Html {
    let topology = cluster.topology();
    let view = RingView { cluster, faults: &Faults::default(), key, shows_walk, shows_zones: topology.n_zones() > 1 };
    let n_shown = if is_narrow { 1 } else { topology.n_regions() };
    let (width, height) = if is_narrow { (350.0, 200.0) } else { (720.0, 260.0) };
    let radius = if is_narrow { 64.0 } else { 82.0 };

    let rings = (0..n_shown).map(|region| {
        let centre = ((f64::from(region) + 0.5) * width / f64::from(n_shown), height / 2.0);
        view.figure_ring(region, centre, radius)
    });
    let joiner = topology.joiner().filter(|joiner| shows_walk && joiner.region < n_shown);
    let legend = joiner.map(|it| {
        legible_text("start soft", (6.0, height - 8.0), NOTE_SIZE, format!("Outer arc: {}’s replicas", it.name()))
    });

    html! {
        <svg class="people-picture store-picture" role="img" aria-label={view.accessible_name()}
            viewBox={view_box((width, height))}>
            { for rings.chain(legend) }
        </svg>
    }
}

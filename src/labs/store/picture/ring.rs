//! One region's ring: its tokens, a key's walk, and the ranges that move to a joining node.

use std::f64::consts::TAU;

use faultline_model::store::{Cluster, Faults, Key, Node};
use yew::prelude::*;

use crate::labs::store::strings;
use crate::viz::shapes::{Point, circle, coord, legible_text, path, point, view_box};

/// The most tokens whose positions are written beside them.
const NUMBERED_MAX: usize = 12;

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

impl RingView<'_> {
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
        let cluster = self.cluster;
        let start = self.angle(self.key.position);
        let last = cluster.walk(region, self.key.position).last().filter(|_| self.shows_walk).map(|step| step.token);
        let walk =
            last.map(|last| track.arc(start, self.turn(self.key.position, last), track.radius)).unwrap_or_default();
        let is_joined = self.shows_walk && cluster.topology().joiner().is_some_and(|joiner| joiner.region == region);
        let n_positions = f64::from(cluster.topology().positions().count());
        let moved = cluster.handovers().into_iter().filter(|_| is_joined);
        let outside = track.radius + track.token_radius * 0.6;
        html! {
            <g>
                { circle("track", track.centre, track.radius) }
                <path class="walk" d={walk} stroke-width={coord(track.token_radius * 0.6)} />
                { path("moved", moved.map(|it| track.arc(self.angle(it.after), f64::from(it.width) / n_positions, outside)).collect()) }
                { path("cable", track.tick(0.0)) }
                { circle("pin", track.at(start, track.radius), track.token_radius / 3.0) }
            </g>
        }
    }

    /// Renders a region's tokens. If their discs do not fit, those that the walk does not take are ticks.
    pub fn tokens(self, track: Track, region: u8) -> Html {
        let topology = self.cluster.topology();
        let hash = self.key.position;
        let walk = if self.shows_walk { self.cluster.walk(region, hash) } else { Vec::new() };
        let step = |token: i32| walk.iter().find(|step| step.token == token).map(|step| step.is_taken);
        let is_joiner = |node: &Node| topology.joiner() == Some(node);
        let mut all: Vec<(&Node, i32)> = Vec::new();
        for node in topology.all_nodes().filter(|node| node.region == region) {
            for &token in &node.tokens {
                all.insert(
                    all.partition_point(|(_, other)| self.turn(hash, *other) < self.turn(hash, token)),
                    (node, token),
                );
            }
        }
        let room = (2.0 * track.token_radius + 2.0) / track.radius / TAU;
        let is_crowded = room * all.len() as f64 > 1.0;
        let numbers_at = track.numbers_at.filter(|_| all.len() <= NUMBERED_MAX);
        let (discs, ticks): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|(node, token)| !is_crowded || is_joiner(node) || step(*token) == Some(true));
        let mut turns: Vec<f64> = discs.iter().map(|(_, token)| self.turn(hash, *token)).collect();
        spread(&mut turns, room);
        let draw = |(&(node, position), turn): (&(&Node, i32), f64)| {
            let angle = self.angle(hash) + turn;
            let step = step(position);
            let class = if is_joiner(node) {
                "joining"
            } else if step == Some(true) {
                "taken"
            } else {
                ""
            };
            let number = numbers_at.map(|by| match step {
                Some(false) if !self.shows_zones => {
                    legible_text("skipped", track.at(angle, track.radius + by), 13.0, "skip")
                }
                _ => legible_text("soft", track.at(angle, track.radius + by), 13.0, strings::position(position)),
            });
            let zone = self.shows_zones.then(|| {
                legible_text(
                    "soft",
                    track.at(angle, track.radius - track.token_radius - 11.0),
                    13.0,
                    format!("z{}", node.zone + 1),
                )
            });
            let disc = token(node, class, self.faults, track.at(angle, track.radius), track.token_radius);
            html! { <g>{ disc }{ for number.into_iter().chain(zone) }</g> }
        };
        html! {
            <g>
                { path("ink", ticks.iter().map(|(_, token)| track.tick(self.angle(*token))).collect()) }
                <g>{ for discs.iter().zip(turns).map(draw) }</g>
            </g>
        }
    }
}

/// Renders the rings of the regions side by side, as a figure. A phone shows only the first.
pub fn rings(cluster: &Cluster, key: Key, shows_walk: bool, is_narrow: bool) -> Html {
    let n_regions = cluster.topology().n_regions();
    let shows_zones = cluster.topology().n_zones() > 1;
    let view = RingView { cluster, faults: &Faults::default(), key, shows_walk, shows_zones };
    let (n, (width, height), radius) =
        if is_narrow { (1, (350.0, 200.0), 64.0) } else { (n_regions, (720.0, 260.0), 82.0) };
    let ring = |region: u8| {
        let centre = ((f64::from(region) + 0.5) * width / f64::from(n), height / 2.0);
        let track = Track { centre, radius, token_radius: radius / 6.0, numbers_at: Some(radius / 6.0 + 14.0) };
        let corner = (centre.0 - radius - 34.0, 12.0);
        let name = legible_text("start", corner, 15.0, if n_regions > 1 { strings::region(region) } else { "" });
        html! { <g>{ view.circle(track, region) }{ view.hub(track, radius * 0.44) }{ view.tokens(track, region) }{ name }</g> }
    };
    let stored = if shows_walk {
        format!(
            " It is stored on {}.",
            strings::named(cluster.topology(), cluster.range(key.position).replicas.clone())
        )
    } else {
        String::new()
    };
    let name = format!("A hash ring, on which “{}” lies at {}.{stored}", key.name, strings::position(key.position));
    let joiner = cluster.topology().joiner().filter(|joiner| shows_walk && joiner.region < n);
    let legend = joiner.map(|it| {
        legible_text("start soft", (6.0, height - 8.0), 13.0, format!("Outer arc: {}’s replicas", it.name()))
    });
    html! {
        <svg class="people-picture store-picture" role="img" aria-label={name} viewBox={view_box((width, height))}>
            { for (0..n).map(ring).chain(legend) }
        </svg>
    }
}

//! The picture of a hash ring: tokens, keys, the arcs that change owner, and one key's walk clockwise.
//!
//! It knows no placement rule. The caller chooses each token's tone and where the walk ends.

mod layout;

use faultline_ui::widgets::by_key;
use yew::prelude::*;

pub use self::layout::{RingGeometry, is_near};
use super::shapes::{self, Handle, SMALL, Tone, arrow, disc, draggable, lines, stroke, text};

/// Radius of the disc in the centre, which names the selected key.
const HUB: i32 = 40;
/// Length of the line from a key's dot to its label outside the ring.
const STEM: i32 = 18;
/// Distance from a token's centre to the number of its position.
const NUMBER_INSET: i32 = 26;

/// Everything that is drawn on a ring.
pub struct HashRing {
    pub geometry: RingGeometry,
    /// Later tokens stay on the ring if there is not room for all.
    pub tokens: Vec<Token>,
    pub token_diameter: i32,
    /// Whether position 0 and the tokens' positions are written inside the ring.
    pub is_numbered: bool,
    /// Positions of further tokens, which are too many to name.
    pub ticks: Vec<u64>,
    /// Like `ticks`, for the tokens of nodes that join or leave.
    pub changed_ticks: Vec<u64>,
    /// Positions of the keys. The caller labels them outside the ring.
    pub keys: Vec<u64>,
    /// The arcs that change owner, each from its start clockwise to its end.
    pub moved: Vec<[u64; 2]>,
    pub walk: Walk,
}

/// One of a node's positions.
pub struct Token {
    pub position: u64,
    pub name: String,
    pub tone: Tone,
    /// If the token can be dragged, its [`Handle::index`] and accessible name.
    pub handle: Option<(usize, String)>,
}

/// The selected key's way to the last token that it needs.
pub struct Walk {
    pub from: u64,
    pub to: u64,
    /// The key's name and a second line, for the centre.
    pub label: [String; 2],
}

impl HashRing {
    pub fn view(&self) -> Html {
        let geometry @ RingGeometry { centre: [x, y], radius, .. } = self.geometry;
        let arcs = |end: &str| self.moved.iter().map(|arc| geometry.arc(*arc) + end).collect::<String>();
        let spokes = |all: &[u64], radii| all.iter().map(|at| geometry.spoke(*at, radii)).collect::<String>();
        let Walk { from, to, .. } = self.walk;
        let walk = if from == to { String::new() } else { geometry.arc([from, to]) };
        let dots = self.keys.iter().map(|at| {
            let dot_radius = if *at == from { 4 } else { 2 };
            disc(geometry.point(*at, radius), dot_radius, Tone::Solid)
        });
        html! {
            <g class="hash-ring">
                <path class="wedge" d={arcs(&format!("L{x} {y}Z"))} />
                { stroke("thin", geometry.arc([0, 0]), Tone::Plain) }
                { stroke("thin faded", spokes(&self.ticks, [radius - 4, radius + 4]), Tone::Grey) }
                { stroke("walk", walk, Tone::Lit) }
                { stroke("thin", spokes(&self.changed_ticks, [radius - 7, radius + 7]), Tone::Pen) }
                { stroke("moved", arcs(""), Tone::Pen) }
                { stroke("thin", spokes(&self.keys, [radius, radius + STEM]), Tone::Plain) }
                <g>{ for dots }</g>
                { self.hub() }
                { self.tokens() }
            </g>
        }
    }

    /// Renders the selected key's name, with a hand that points at its position and an arrow that points clockwise.
    fn hub(&self) -> Html {
        let geometry = self.geometry;
        let Walk { from, label: [name, detail], .. } = &self.walk;
        let [x, y] = geometry.centre;
        let clockwise = [(0, 10), (14, 11), (28, 11), (42, 10)];
        let clockwise = clockwise.map(|(degrees, gap)| geometry.point_ahead(*from, degrees, HUB + gap));
        html! {
            <g>
                { arrow("thin", clockwise, Tone::Grey) }
                { stroke("", geometry.spoke(*from, [HUB, geometry.radius]), Tone::Ink) }
                { disc([x, y], HUB, Tone::Ink) }
                { text("", [x, y - 1], if name.chars().count() > 8 { SMALL } else { 15 }, name.clone()) }
                { text("soft", [x, y + 16], SMALL, detail.clone()) }
            </g>
        }
    }

    fn tokens(&self) -> Html {
        let geometry = self.geometry;
        let positions: Vec<u64> = self.tokens.iter().map(|token| token.position).collect();
        let radii = geometry.token_radii(&positions, self.token_diameter);
        let placed = || self.tokens.iter().zip(&radii).filter_map(|(token, radius)| Some((token, (*radius)?)));

        let stems = positions.iter().zip(&radii).map(|(position, radius)| {
            geometry.spoke(*position, [radius.unwrap_or(geometry.radius - 4), geometry.radius + 4])
        });
        let numbers =
            self.is_numbered.then(|| self.numbers(placed().map(|(token, radius)| (token.position, radius)).collect()));
        let discs = placed().enumerate().map(|(nth, (token, radius))| {
            html! { <g key={nth} class="token">{ self.token(token, radius) }</g> }
        });

        html! {
            <>
                { stroke("thin", stems.collect(), Tone::Grey) }
                <g>{ for numbers }</g>
                { by_key(discs) }
            </>
        }
    }

    /// Writes each token's position, and 0, wherever there is room. `placed` has the tokens' positions and radii.
    fn numbers(&self, placed: Vec<(u64, i32)>) -> Html {
        let geometry = self.geometry;
        let discs =
            placed.iter().map(|(position, radius)| (geometry.point(*position, *radius), self.token_diameter / 2 + 8));
        let mut taken: Vec<([i32; 2], i32)> = discs.chain([(geometry.centre, HUB + 8)]).collect();
        let number = |(position, radius): (u64, i32)| {
            let is_free = |at: &[i32; 2]| taken.iter().all(|(other, distance)| !is_near(*at, *other, *distance));
            let at = Some(geometry.point(position, radius)).filter(is_free)?;
            taken.push((at, 18));
            Some(lines("soft haloed", at, SMALL, &position.to_string()))
        };
        let wanted = placed.iter().rev().map(|(position, radius)| (*position, radius - NUMBER_INSET));
        let numbers: Html = wanted.chain([(0, geometry.radius - 14)]).filter_map(number).collect();
        html! { <>{ stroke("thin", geometry.spoke(0, [geometry.radius - 5, geometry.radius + 4]), Tone::Plain) }{ numbers }</> }
    }

    fn token(&self, Token { position, name, tone, handle }: &Token, radius: i32) -> Html {
        let at = self.geometry.point(*position, radius);
        let half = self.token_diameter / 2;
        let font_size = if half > 11 && name.len() == 1 { 16 } else { SMALL };
        let marker =
            html! { <g class={tone.class()}>{ disc(at, half, *tone) }{ lines("toned", at, font_size, name) }</g> };
        let Some((index, label)) = handle.clone() else { return marker };
        let range = 0..=(self.geometry.n_positions - 1) as i32;
        let value = *position as i32;
        let grips = self.is_numbered.then(|| shapes::grips(at, half + 4, self.geometry.degrees(*position)));
        let handle = Handle { index, label, range, value, value_text: value.to_string(), at };
        draggable(handle, html! { <>{ marker }{ for grips }</> })
    }
}

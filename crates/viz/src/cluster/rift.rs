//! A partition between two groups of servers, drawn as one jagged line.

use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::actions::{UserAction, is_cut};
use super::labels::{PARTITION, Term, Tone};
use super::layout::LinkCurve;
use super::view_model::Participant;
use crate::shapes::{Point, coord};

const BOTH_WAYS: Term = Term { tone: Tone::Highlight, ..PARTITION };
const ONE_WAY: Term = Term { text: "one-way partition", ..BOTH_WAYS };

/// The distance between two corners of the jagged line, along it, and how far each sticks out.
const TOOTH_PITCH: f64 = 10.0;
const TOOTH_HEIGHT: f64 = 4.0;

/// The line along which a picture can split.
#[derive(Debug, Clone, PartialEq)]
pub struct Rift {
    /// The ends of a level or upright line.
    pub ends: [Point; 2],
    /// The servers above it or to its left, and the others.
    pub sides: [Vec<u8>; 2],
    /// The centre of its label, if there is room for one.
    pub label: Option<Point>,
    /// Where an upright line goes on below the servers, if it bends there to leave the clients room.
    pub foot: Option<Point>,
}

/// Which messages a rift stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RiftState {
    Closed,
    Open,
    /// Only the messages from this side.
    OneWay(usize),
}

impl RiftState {
    pub fn term(self) -> Option<&'static Term> {
        match self {
            RiftState::Closed => None,
            RiftState::Open => Some(&BOTH_WAYS),
            RiftState::OneWay(_) => Some(&ONE_WAY),
        }
    }
}

impl Rift {
    pub fn state(&self, actions: &[UserAction], at: Tick) -> RiftState {
        let servers = |side: usize| self.sides[side].iter().copied().map(Participant::Server);
        let stops = |side: usize| servers(side).all(|from| servers(1 - side).all(|to| is_cut(actions, at, from, to)));
        match [0, 1].map(stops) {
            [true, true] => RiftState::Open,
            [true, false] => RiftState::OneWay(0),
            [false, true] => RiftState::OneWay(1),
            [false, false] => RiftState::Closed,
        }
    }

    pub fn crosses(&self, link: &LinkCurve) -> bool {
        let (Participant::Server(one), Participant::Server(other)) = link.ends else { return false };
        self.sides.iter().all(|side| side.contains(&one) || side.contains(&other))
    }

    /// Renders the line. At a one-way partition, one arrow passes it and the other stops at a cross.
    pub fn view(&self, state: RiftState) -> Html {
        let arrows = match state {
            RiftState::Closed => return html! { <g></g> },
            RiftState::Open => None,
            RiftState::OneWay(side) => Some(self.arrows(side)),
        };

        let d = self.zigzag();
        html! { <g class="rift"><path class="glow" d={d.clone()} /><path {d} />{ for arrows }</g> }
    }

    fn is_level(&self) -> bool {
        let [(left, top), (right, bottom)] = self.ends;
        right - left > bottom - top
    }

    /// Formats the point at a `share` of the line's length, and at a distance `aside` from it.
    fn point(&self, share: f64, aside: f64) -> String {
        let [(left, top), (right, bottom)] = self.ends;
        if self.is_level() {
            format!("{} {}", coord(left + (right - left) * share), coord(top + aside))
        } else {
            format!("{} {}", coord(left + aside), coord(top + (bottom - top) * share))
        }
    }

    fn zigzag(&self) -> String {
        let [(left, top), (right, bottom)] = self.ends;
        let n_teeth = ((right - left + bottom - top) / TOOTH_PITCH) as i32;
        let teeth = (0..=n_teeth).map(|nth| {
            let aside = if nth % 2 == 0 { -TOOTH_HEIGHT } else { TOOTH_HEIGHT };
            self.point(f64::from(nth) / f64::from(n_teeth), aside)
        });
        format!("M{}", teeth.collect::<Vec<_>>().join("L"))
    }

    /// Renders the arrows of a partition that stops the messages from `side`.
    pub(super) fn arrows(&self, side: usize) -> Html {
        let degrees = 180 * side + if self.is_level() { 90 } else { 0 };
        let place = |share| format!("translate({}) rotate({degrees})", self.point(share, 0.0));
        html! {
            <g>
                <path class="stopped" transform={place(0.1)} d="M-22 0h13m-4-4 4 4-4 4M-5-5 5 5M5-5-5 5" />
                <path class="passed" transform={place(0.9)} d="M18 0h-36m5-5-5 5 5 5" />
            </g>
        }
    }
}

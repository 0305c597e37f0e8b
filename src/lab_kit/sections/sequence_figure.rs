//! A small sequence diagram for a Theory tab: lifelines, the messages between them, and one marked interval.
//!
//! Times are in per cent of the lifelines' length. A lab that uses it imports `static/css/sketch.css`.

use yew::prelude::*;

use crate::viz::shapes::{Tone, arrow, lines, picture, rect, straight, stroke, text};

const LANE_PITCH: i32 = 62;
/// The height of the first lifeline, which leaves room for the interval's label.
const TOP: i32 = 52;
const FONT_SIZE: i32 = 14;

/// A message. Its ends are a lifeline's index and a time.
pub struct Sent {
    pub from: (i32, i32),
    pub to: (i32, i32),
    pub label: &'static str,
    /// Whether it ends half-way.
    pub is_lost: bool,
}

impl Sent {
    pub const fn new(from: (i32, i32), to: (i32, i32), label: &'static str) -> Sent {
        Sent { from, to, label, is_lost: false }
    }
}

/// A sequence diagram.
pub struct Sequence {
    /// The text alternative.
    pub description: String,
    /// The names of the lifelines, in which `\n` breaks the line.
    pub lanes: Vec<String>,
    pub messages: Vec<Sent>,
    pub interval: [i32; 2],
    pub interval_label: &'static str,
    pub interval_tone: Tone,
}

impl Sequence {
    pub fn view(self, is_narrow: bool) -> Html {
        let width = if is_narrow { 350 } else { 640 };
        let left = 96;
        let bottom = TOP + LANE_PITCH * (self.lanes.len() as i32 - 1) + 24;
        let point = |(lane, time): (i32, i32)| [left + (width - 6 - left) * time / 100, TOP + LANE_PITCH * lane];
        let lane = |(nth, name): (i32, &String)| {
            let [_, y] = point((nth, 0));
            html! { <>{ stroke("", format!("M{left} {y}H{width}"), Tone::Ink) }{ lines("end", [left - 6, y], FONT_SIZE, name) }</> }
        };
        let message = |sent: &Sent| {
            let from = point(sent.from);
            let to = point(sent.to);
            let middle = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2];
            if sent.is_lost {
                html! { <>{ stroke("dashed", format!("M{} {}L{} {}", from[0], from[1], middle[0], middle[1]), Tone::Ghost) }
                { text("red haloed", [middle[0], middle[1] + 14], FONT_SIZE, sent.label) }</> }
            } else {
                // The label is next to the receiver, so that a message past a lifeline does not cover that.
                html! { <>{ arrow("", straight(from, to), Tone::Pen) }
                { text("haloed", [(middle[0] + to[0]) / 2, to[1] + if to[1] > from[1] { -26 } else { 36 }], FONT_SIZE, sent.label) }</> }
            }
        };
        let [from, to] = self.interval.map(|time| point((0, time))[0]);
        let content = html! {
            <>
                { rect(self.interval_tone, [from, 26], [to - from, bottom - 30]) }
                { text("", [(from + to) / 2, 18], FONT_SIZE, self.interval_label) }
                { for (0..).zip(&self.lanes).map(lane) }
                { for self.messages.iter().map(message) }
            </>
        };
        picture([width, bottom], self.description, false, content)
    }
}

//! A small sequence diagram for a Theory tab: lifelines, the messages between them, and one marked interval.
//!
//! Times are in per cent of the lifelines' length. A lab that uses it imports `static/css/sketch.css`.

use faultline_viz::shapes::{Tone, arrow, inert_picture, lines, rect, straight, stroke, text};
use yew::prelude::*;

const LANE_PITCH: i32 = 62;
/// The height of the first lifeline, which leaves room for the interval's label.
const TOP: i32 = 52;
const FONT_SIZE: i32 = 14;

/// Where the lifelines start, which leaves room for their names.
const LEFT: i32 = 96;
const RIGHT_MARGIN: i32 = 6;
const BOTTOM_MARGIN: i32 = 24;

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
        let bottom = TOP + LANE_PITCH * (self.lanes.len() as i32 - 1) + BOTTOM_MARGIN;
        let [from, to] = self.interval.map(|time| point((0, time), width)[0]);

        let content = html! {
            <>
                { rect(self.interval_tone, [from, 26], [to - from, bottom - 30]) }
                { text("", [(from + to) / 2, 18], FONT_SIZE, self.interval_label) }
                { for (0..).zip(&self.lanes).map(|(nth, name)| lifeline(nth, name, width)) }
                { for self.messages.iter().map(|sent| message(sent, width)) }
            </>
        };
        inert_picture([width, bottom], self.description, content)
    }
}

/// Returns the position of a time on a lifeline, in a diagram of this width.
fn point((lane, time): (i32, i32), width: i32) -> [i32; 2] {
    [LEFT + (width - RIGHT_MARGIN - LEFT) * time / 100, TOP + LANE_PITCH * lane]
}

fn lifeline(nth: i32, name: &str, width: i32) -> Html {
    let [_, y] = point((nth, 0), width);
    html! {
        <>
            { stroke("", format!("M{LEFT} {y}H{width}"), Tone::Ink) }
            { lines("end", [LEFT - 6, y], FONT_SIZE, name) }
        </>
    }
}

fn message(sent: &Sent, width: i32) -> Html {
    let from @ [from_x, from_y] = point(sent.from, width);
    let to @ [to_x, to_y] = point(sent.to, width);
    let middle_x = (from_x + to_x) / 2;
    let middle_y = (from_y + to_y) / 2;

    if sent.is_lost {
        return html! {
            <>
                { stroke("dashed", format!("M{from_x} {from_y}L{middle_x} {middle_y}"), Tone::Ghost) }
                { text("red haloed", [middle_x, middle_y + 14], FONT_SIZE, sent.label) }
            </>
        };
    }

    // The label is next to the receiver, so that a message past a lifeline does not cover that.
    let label_y = if to_y > from_y { to_y - 26 } else { to_y + 36 };
    html! {
        <>
            { arrow("", straight(from, to), Tone::Pen) }
            { text("haloed", [(middle_x + to_x) / 2, label_y], FONT_SIZE, sent.label) }
        </>
    }
}

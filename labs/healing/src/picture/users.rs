//! Ana, who stands for all users, and beside her the load on the pods or the state of the database.

use faultline_model::topics::kubernetes::Incident;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{SMALL, Tone, chip, rect, text};
use yew::prelude::*;

use super::{Frame, wording};

/// The size of the load meter and of the database's label.
const GAUGE: [i32; 2] = [112, 18];

pub fn render(frame: &Frame) -> Html {
    let centre = if frame.layout.is_narrow { [297, 14] } else { [62, 153] };
    let gauge = match frame.run.incident() {
        Some(Incident::Database) => database(frame, centre),
        _ => load_meter(frame, centre),
    };
    html! { <>{ ana(frame) }{ gauge }</> }
}

/// Returns the start of the path along which requests travel, up to the line above the nodes.
pub fn requests_start(frame: &Frame) -> String {
    let bus_y = frame.layout.bus_y;
    if frame.layout.is_narrow { format!("M20 {bus_y}") } else { format!("M84 104H124V{bus_y}") }
}

fn ana(frame: &Frame) -> Html {
    let failed = frame.moment.failed_permille();
    let expression = if failed > 0 { Expression::Bad } else { Expression::Good };
    let [first, second] = wording::request_status(failed);
    if frame.layout.is_narrow {
        let class = if failed > 0 { "start red" } else { "start" };
        let status = text(class, [40, 20], 14, format!("{first} {second}"));
        return html! { <>{ avatar(0, [20, 16], "0.33", expression) }{ status }</> };
    }
    let bubble = speech_bubble([60, 28], [108, 46], SpeakerSide::Below, expression, 14, [first.into(), second.into()]);
    html! { <>{ avatar(0, [60, 98], "0.72", expression) }{ bubble }</> }
}

fn load_meter(frame: &Frame, [x, y]: [i32; 2]) -> Html {
    let [width, height] = GAUGE;
    let corner = [x - width / 2, y - height / 2];
    let load = frame.moment.load_percent();
    let is_overloaded = load.is_some_and(|load| load > 100);
    let filled = width * i32::from(load.unwrap_or_default().min(100)) / 100;
    html! {
        <g>
            { rect(Tone::Well, corner, GAUGE) }
            <g class="faded">{ rect(if is_overloaded { Tone::Red } else { Tone::Pen }, corner, [filled, height]) }</g>
            { text("", [x, y + 4], SMALL, wording::load(load)) }
        </g>
    }
}

fn database(frame: &Frame, centre: [i32; 2]) -> Html {
    let is_slow = frame.moment.details.is_database_slow;
    chip(centre, GAUGE, if is_slow { Tone::Wait } else { Tone::Plain }, SMALL, wording::database(is_slow))
}

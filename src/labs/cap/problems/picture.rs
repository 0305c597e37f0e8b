//! The picture of the lab's exam problems: Ana and Ben, each with some servers, and what lies between them.

use faultline_model::quorum_system::members;
use yew::prelude::*;

use crate::lab_kit::problem::tiles::{self, Tile};
use crate::lab_kit::problem::{Figure, names};
use crate::labs::cap::picture::layout::SERVER_NAMES;
use crate::viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use crate::viz::shapes::text;

/// A client with its servers.
pub struct ClientSide {
    pub servers: u32,
    /// The value that its servers hold.
    pub value: u32,
    pub expression: Expression,
    /// The two lines of the client's bubble.
    pub words: [String; 2],
}

#[derive(Clone, Copy)]
pub enum Between {
    Partition,
    Link { latency_ms: u32 },
}

/// Draws Ana's side on the left, and Ben's on the right.
pub fn picture(sides: [ClientSide; 2], between: Between, figure: &Figure) -> Html {
    let [width, height] = tiles::size(figure);
    let all_names: Vec<String> = SERVER_NAMES.iter().map(|name| (*name).to_owned()).collect();
    let [anas, bens] = sides.each_ref().map(|side| names(&all_names, side.servers));
    let (middle, description) = match between {
        Between::Partition => {
            (rift([width, height]), format!("Ana’s side of the partition has {anas}. Ben’s side has {bens}."))
        }
        Between::Link { latency_ms } => (
            link([width, height], latency_ms),
            format!("Ana uses {anas}, and Ben uses {bens}. The two are {latency_ms} ms apart."),
        ),
    };
    let sides = (0..).zip(sides).map(|(client, side)| side_view(client, side, figure));
    tiles::picture([width, height], description, html! { <>{ middle }{ for sides }</> })
}

fn rift([width, height]: [i32; 2]) -> Html {
    let zigzag: String =
        (1..=8).map(|i| format!("L{} {}", width / 2 + 7 - i % 2 * 14, 8 + i * (height - 16) / 8)).collect();
    let path = format!("M{} 8{zigzag}", width / 2);
    html! { <><path class="rift-glow" d={path.clone()} /><path class="rift-line" d={path} /></> }
}

fn link([width, height]: [i32; 2], latency_ms: u32) -> Html {
    let x = width / 2;
    let y = height / 2;
    let reach = width / 28;
    html! {
        <>
            <path class="rift-line" d={format!("M{} {y}H{}", x - reach, x + reach)} />
            { text("title", [x, y - height / 5], 17, format!("{latency_ms} ms")) }
        </>
    }
}

/// Draws a client with its servers, which mirror those of the other side.
fn side_view(client: u8, ClientSide { servers, value, expression, words }: ClientSide, figure: &Figure) -> Html {
    let [width, height] = tiles::size(figure);
    let ([dx, dy], person, scale, bubble, font) =
        if figure.is_narrow { ([56, 56], 164, "0.6", [58, 44], 14) } else { ([112, 76], 345, "1", [112, 60], 19) };
    let x = |offset: i32| width / 2 + if client == 0 { -offset } else { offset };
    let n = servers.count_ones() as i32;
    let columns = if n > 3 { 2 } else { 1 };
    let inner = dx * 3 / 4 + 2;
    let rows = (n + columns - 1) / columns;
    let tile = |(i, server): (i32, u8)| {
        let column = if client == 0 { columns - 1 - i % columns } else { i % columns };
        let middle = [x(inner + column * dx), height / 2 + (2 * (i / columns) + 1 - rows) * dy / 2];
        let nth = usize::from(server);
        let note = format!("x = {value}");
        Tile { nth, middle, size: [dx * 7 / 8, dy * 4 / 5], name: SERVER_NAMES[nth].to_owned(), note, is_down: false }
            .view(figure)
    };
    let near = inner - dx / 2 - 2;
    let far = inner + (2 * columns - 1) * dx / 2 + 2;
    let reach = rows * dy / 2 + 2;
    let left = x(near).min(x(far));
    let middle = height / 2;
    let frame =
        format!("M{left} {}h{}v{}H{left}ZM{} {middle}H{}", middle - reach, far - near, 2 * reach, x(far), x(person));
    html! {
        <g>
            <path class="side-frame" d={frame} />
            { for (0..).zip(members(servers)).map(tile) }
            { avatar(client, [x(person), middle + 8], scale, expression) }
            { text("title", [x(person), middle + 4 * font], font, if client == 0 { "Ana" } else { "Ben" }) }
            { speech_bubble([x(person), middle - bubble[1] * 3 / 2 + 4], bubble, SpeakerSide::Below, expression, font, words.map(AttrValue::from)) }
        </g>
    }
}

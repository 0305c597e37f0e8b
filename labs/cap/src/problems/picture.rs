//! The picture of the lab's exam problems: Ana and Ben, each with some servers, and what lies between them.

use faultline_lab_kit::problem::tiles::{self, Tile};
use faultline_lab_kit::problem::{Figure, names};
use faultline_model::protocols::quorum_system::members;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::text;
use yew::prelude::*;

use crate::settings::SERVER_NAMES;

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
    let description = match between {
        Between::Partition => format!("Ana’s side of the partition has {anas}. Ben’s side has {bens}."),
        Between::Link { latency_ms } => {
            format!("Ana uses {anas}, and Ben uses {bens}. The two are {latency_ms} ms apart.")
        }
    };

    let middle = match between {
        Between::Partition => rift([width, height]),
        Between::Link { latency_ms } => link([width, height], latency_ms),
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
    let half = Half::new(client, servers, figure);
    let SideSizes { person, avatar_scale, bubble, font, .. } = *half.sizes;
    let x = half.x(person);
    let y = half.centre[1];

    let tiles = (0..).zip(members(servers)).map(|(place, server)| half.tile(place, server, value).view(figure));
    let name = if client == 0 { "Ana" } else { "Ben" };
    let bubble_at = [x, y - bubble[1] * 3 / 2 + 4];

    html! {
        <g>
            <path class="side-frame" d={half.frame()} />
            { for tiles }
            { avatar(client, [x, y + 8], avatar_scale, expression) }
            { text("title", [x, y + 4 * font], font, name) }
            { speech_bubble(bubble_at, bubble, SpeakerSide::Below, expression, font, words.map(AttrValue::from)) }
        </g>
    }
}

struct SideSizes {
    /// The distance from one tile to the next, across and down.
    pitch: [i32; 2],
    /// The client's distance from the centre.
    person: i32,
    avatar_scale: &'static str,
    bubble: [i32; 2],
    font: i32,
}

const NARROW: SideSizes = SideSizes { pitch: [56, 56], person: 164, avatar_scale: "0.6", bubble: [58, 44], font: 14 };
const WIDE: SideSizes = SideSizes { pitch: [112, 76], person: 345, avatar_scale: "1", bubble: [112, 60], font: 19 };

/// One half of the picture, with a grid of servers.
struct Half {
    sizes: &'static SideSizes,
    /// The centre of the whole picture.
    centre: [i32; 2],
    is_left: bool,
    n_columns: i32,
    n_rows: i32,
}

impl Half {
    fn new(client: u8, servers: u32, figure: &Figure) -> Half {
        let n = servers.count_ones() as i32;
        let n_columns = if n > 3 { 2 } else { 1 };
        Half {
            sizes: if figure.is_narrow { &NARROW } else { &WIDE },
            centre: tiles::size(figure).map(|length| length / 2),
            is_left: client == 0,
            n_columns,
            n_rows: (n + n_columns - 1) / n_columns,
        }
    }

    /// Returns the position at a distance from the centre.
    fn x(&self, distance: i32) -> i32 {
        self.centre[0] + if self.is_left { -distance } else { distance }
    }

    /// Returns the distance from the centre to the middle of the nearest column.
    fn inner_column(&self) -> i32 {
        self.sizes.pitch[0] * 3 / 4 + 2
    }

    /// Returns a server's tile. Places count from left to right, row by row.
    fn tile(&self, place: i32, server: u8, value: u32) -> Tile {
        let [dx, dy] = self.sizes.pitch;
        let row = place / self.n_columns;
        let column = place % self.n_columns;
        let columns_out = if self.is_left { self.n_columns - 1 - column } else { column };
        let x = self.x(self.inner_column() + columns_out * dx);
        let y = self.centre[1] + (2 * row + 1 - self.n_rows) * dy / 2;

        let nth = usize::from(server);
        let name = SERVER_NAMES[nth].to_owned();
        Tile { nth, middle: [x, y], size: [dx * 7 / 8, dy * 4 / 5], name, note: format!("x = {value}"), is_down: false }
    }

    /// Returns the path data of the frame round the servers, and of its line to the client.
    fn frame(&self) -> String {
        let [dx, dy] = self.sizes.pitch;
        let near = self.inner_column() - dx / 2 - 2;
        let far = self.inner_column() + (2 * self.n_columns - 1) * dx / 2 + 2;
        let half_height = self.n_rows * dy / 2 + 2;
        let left = self.x(near).min(self.x(far));
        let y = self.centre[1];

        let outline = format!("M{left} {}h{}v{}H{left}Z", y - half_height, far - near, 2 * half_height);
        format!("{outline}M{} {y}H{}", self.x(far), self.x(self.sizes.person))
    }
}

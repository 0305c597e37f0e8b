//! SVG rendering of a Raft snapshot: clients on the left and one row per server with its log. Messages travel
//! vertically between the two.
//!
//! Each log entry is a card with its value and, in small type, its term. A line under the cards extends to the server's
//! commit index. A lost acknowledged entry is drawn torn off below its slot.

use faultline_model::ids::Endpoint;
use yew::prelude::*;

use super::snapshot::{ClientView, EntryView, Server, Snapshot};
use super::strings;
use crate::viz::avatar::{Expression, face};
use crate::viz::fault_menu::ClusterControls;
use crate::viz::replay_cluster::layout::{Layout, NodeBox, Size};

/// The smallest font size, used for the term in the corner of a card.
const TERM_FONT_SIZE: i32 = 13;

/// Positions and sizes in SVG user units.
#[derive(Debug, Clone, Copy)]
struct Geometry {
    is_tall: bool,
    size: (i32, i32),
    /// The y of the first server's centre. `pitch` is the distance between rows.
    first: i32,
    pitch: i32,
    /// The x of the lane for messages between servers.
    lane: i32,
    /// A server's box: centre x, half width and half height.
    server: (i32, i32, i32),
    /// A card's size. `slot` is the x of the first card's centre and the distance between cards.
    card: i32,
    slot: (i32, i32),
    /// Number of entries shown, counted from the end of the log.
    n_slots: usize,
    /// The x at which a server's speech bubble starts.
    speech_x: i32,
}

impl Geometry {
    fn new(n_servers: usize, is_tall: bool) -> Geometry {
        let n = n_servers as i32;
        if is_tall {
            let pitch = if n <= 3 { 76 } else { 58 };
            let size = (390, 112 + n * pitch);
            let first = 104 + pitch / 2;
            let server = (82, 44, pitch / 2 - 9);
            let slot = (150, 34);
            return Geometry {
                is_tall,
                size,
                first,
                pitch,
                lane: 24,
                server,
                card: 30,
                slot,
                n_slots: 4,
                speech_x: 278,
            };
        }
        let pitch = 420 / n;
        let card = (pitch * 2 / 5).min(50);
        let server = (292, 64, (pitch / 2 - 9).min(41));
        let first = 14 + pitch / 2;
        let slot = (402, 62);
        Geometry { is_tall, size: (900, 440), first, pitch, lane: 196, server, card, slot, n_slots: 5, speech_x: 702 }
    }

    fn row(&self, server: usize) -> i32 {
        self.first + self.pitch * server as i32
    }

    fn slot(&self, nth: usize) -> i32 {
        self.slot.0 + self.slot.1 * nth as i32
    }

    /// Returns the centre of the `nth` of `n` visible clients.
    fn face(&self, (nth, n): (i32, i32)) -> (i32, i32) {
        match self.is_tall {
            true => (nth * 195 + 34, 46),
            false => (92, self.size.1 / n.max(2) * nth + if n > 2 { 98 } else { 134 }),
        }
    }
}

/// Lays out the servers and clients, and the ports of their messages.
pub fn layout(snapshot: &Snapshot, is_tall: bool) -> Layout {
    let geometry = Geometry::new(snapshot.servers.len(), is_tall);
    let clients = visible_clients(&snapshot.clients, is_tall);
    let (x, half_width, half_height) = geometry.server;
    let server = |at: usize| {
        let endpoint = Endpoint::Replica(at as u8);
        NodeBox { endpoint, x, y: geometry.row(at), half_width, half_height, port: geometry.lane - x }
    };
    let client = |client_view: &ClientView| {
        let nth = clients.iter().position(|visible| visible.client == client_view.client);
        // Clients that do not fit are placed above the visualisation.
        let (x, y) = nth.map_or((geometry.lane, 0), |nth| geometry.face((nth as i32, clients.len() as i32)));
        let port = if is_tall { 0 } else { 44 };
        NodeBox { endpoint: Endpoint::Client(client_view.client), x, y, half_width: 20, half_height: 30, port }
    };
    let nodes = (0..snapshot.servers.len()).map(server).chain(snapshot.clients.iter().map(client)).collect();
    let (width, height) = geometry.size;
    Layout { size: Size { width, height }, nodes, n_replicas: snapshot.servers.len() as u8, sites: Vec::new() }
}

/// Renders the snapshot and highlights the current selection.
pub fn render(snapshot: &Snapshot, is_tall: bool, controls: &ClusterControls) -> Html {
    let geometry = Geometry::new(snapshot.servers.len(), is_tall);
    let longest = snapshot.servers.iter().map(|server| server.log.len()).max().unwrap_or_default();
    let first = (longest + 1).saturating_sub(geometry.n_slots);
    let clients = visible_clients(&snapshot.clients, is_tall);
    let n = clients.len();
    let (width, height) = geometry.size;
    html! {
        <svg class={classes!("cluster-picture", "raft-picture", controls.partition().map(|_| "cutting"))} role="img"
            aria-label={strings::describe_snapshot(snapshot)} viewBox={format!("0 0 {width} {height}")}>
            { for clients.iter().enumerate().map(|(nth, client_view)| client_avatar(&geometry, client_view, (nth as i32, n as i32), controls)) }
            { for (0..snapshot.servers.len()).map(|at| row(&geometry, &snapshot.servers, (at, first), controls)) }
            { partition_line(controls) }
        </svg>
    }
}

/// Renders the line that the user drags to create a partition.
fn partition_line(controls: &ClusterControls) -> Html {
    let line = controls.partition().and_then(|partition| partition.line);
    let d = line.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    html! { <g class="links"><path class="drawn" {d} /></g> }
}

/// Returns the clients that fit, preferring those that lost a write.
fn visible_clients(clients: &[ClientView], is_tall: bool) -> Vec<&ClientView> {
    let mut visible: Vec<&ClientView> = clients.iter().collect();
    visible.sort_by_key(|client_view| !client_view.has_lost_write);
    visible.truncate(if is_tall { 2 } else { 3 });
    visible.sort_by_key(|client_view| client_view.client);
    visible
}

fn row(geometry: &Geometry, servers: &[Server], (at, first): (usize, usize), controls: &ClusterControls) -> Html {
    let (server, n_others) = (&servers[at], servers.len() - 1);
    let y = geometry.row(at);
    let (name, class, side) = controls.node_attributes(Endpoint::Replica(at as u8));
    let slots = first..first + geometry.n_slots;
    let free = slots.clone().enumerate().map(|(nth, _)| cell(geometry, "free", (geometry.slot(nth), y)));
    let cards = server.log.iter().enumerate().skip(first).take(geometry.n_slots);
    let lost = server.lost.iter().filter(|(index, _)| slots.contains(&(index - 1)));
    let n_committed = server.n_committed.saturating_sub(first).min(geometry.n_slots);
    html! {
        <g key={at} class={classes!("raft-server", (!server.is_up).then_some("down"))}>
            <g {class} data-pick={name}>
                { server_box(geometry, server, (at, n_others), y) }
                { text("side", (geometry.server.0 - geometry.server.1, y - geometry.server.2 + 6), 17, side) }
            </g>
            { for free }
            { for cards.map(|(index, entry)| card(geometry, entry, "entry", (geometry.slot(index - first), y))) }
            <path class="known" d={commit_line(geometry, n_committed, y)} />
            { for lost.map(|(index, entry)| lost_card(geometry, entry, (geometry.slot(index - 1 - first), y))) }
            { server_bubble(geometry, server, y) }
        </g>
    }
}

/// Returns the path of the line under the committed entries.
fn commit_line(geometry: &Geometry, n: usize, y: i32) -> String {
    let (half, y) = (geometry.card / 2, y + geometry.card / 2 + if geometry.is_tall { 5 } else { 8 });
    if n == 0 { String::new() } else { format!("M{} {y}H{}", geometry.slot(0) - half, geometry.slot(n - 1) + half) }
}

fn cell(geometry: &Geometry, class: &'static str, (x, y): (i32, i32)) -> Html {
    let (size, half) = (geometry.card.to_string(), geometry.card / 2);
    html! {
        <rect {class} x={(x - half).to_string()} y={(y - half).to_string()} width={size.clone()} height={size} rx="3" />
    }
}

fn card(geometry: &Geometry, card: &EntryView, class: &'static str, at: (i32, i32)) -> Html {
    let (size, n_chars) = (geometry.card, card.text.chars().count() as i32);
    // The term label leaves less space for the value.
    let font_size =
        (size * 7 / 10).min((size * 17 / 10 - if n_chars > 1 { TERM_FONT_SIZE } else { 0 }) / n_chars.max(1));
    html! {
        <g key={card.op.to_string()} class={class} transform={format!("translate({} {})", at.0, at.1)}>
            { cell(geometry, "", (0, 0)) }
            <text x="-4" y={(font_size * 7 / 20 - 1).to_string()} font-size={font_size.to_string()}>{ &card.text }</text>
            <text class="of-term" x={(size / 2 - 2).to_string()} y={(size / 2 - 2).to_string()}
                font-size={TERM_FONT_SIZE.to_string()}>{ card.term }</text>
        </g>
    }
}

/// Renders a lost entry as a torn-off card.
fn lost_card(geometry: &Geometry, entry: &EntryView, (x, y): (i32, i32)) -> Html {
    let small = Geometry { card: geometry.card * 7 / 10, ..*geometry };
    let at = (x + geometry.card / 3, y + geometry.card * 9 / 10);
    html! { <g class="fallen">{ card(&small, entry, "entry", at) }</g> }
}

fn text(class: &'static str, (x, y): (i32, i32), size: i32, text: impl Into<AttrValue>) -> Html {
    let text: AttrValue = text.into();
    html! { <text {class} x={x.to_string()} y={y.to_string()} font-size={size.to_string()}>{ text }</text> }
}

/// Renders a server's box with its name, term and status.
fn server_box(geometry: &Geometry, server: &Server, (at, n_others): (usize, usize), y: i32) -> Html {
    let (x, half_width, half_height) = geometry.server;
    let (left, right, top) = (x - half_width, x + half_width, y - half_height);
    let (large, small) = if geometry.is_tall { (25, 13) } else { ((half_height * 7 / 8).min(36), 16) };
    let frame = |class: &'static str, grow: i32| {
        html! {
            <rect {class} x={(left - grow).to_string()} y={(top - grow).to_string()} rx="4"
                width={(2 * (half_width + grow)).to_string()} height={(2 * (half_height + grow)).to_string()} />
        }
    };
    let (end, step) = (right - 8, small + 5);
    let mut lines = Vec::new();
    if server.leads {
        lines.push(("rank", strings::LEADS.to_owned()));
    }
    lines.push(("soft", strings::term(server.term)));
    if !server.partitioned_from.is_empty() {
        lines.push(("cut", strings::partition_label(&server.partitioned_from, n_others)));
    }
    // The leader also has a frame, so the partition label takes priority when space is short.
    let n_max = ((2 * half_height - 4) / step).max(1) as usize;
    if lines.len() > n_max {
        lines.retain(|(class, _)| *class != "soft");
    }
    lines.drain(..lines.len().saturating_sub(n_max));
    let top_line = y + small / 3 - (lines.len() as i32 - 1) * step / 2;
    let line = |(nth, (class, label)): (i32, (&'static str, String))| {
        html! { <g key={nth}>{ text(class, (end, top_line + nth * step), small, label) }</g> }
    };
    let crack = format!("M{} {}l-9 17 12 4-9 17", x + 8, y - 19);
    html! {
        <>
            <title>{ strings::describe_server(at, server) }</title>
            if server.leads { { frame("leads", 6) } }
            { frame("machine", 0) }
            { text("called", (left + large * 2 / 3 + 4, y + large * 7 / 20), large, strings::server_name(at as u8)) }
            if server.is_up { { for (0..).zip(lines).map(line) } } else { <path class="crack" d={crack} /> }
        </>
    }
}

/// Renders a server's speech bubble, with one line per sentence on narrow screens.
fn server_bubble(geometry: &Geometry, server: &Server, y: i32) -> Html {
    let Some(speech) = &server.speech else { return Html::default() };
    let size = if geometry.is_tall { 13 } else { 18 };
    let lines: Vec<&str> = if geometry.is_tall { speech.split_inclusive(". ").collect() } else { vec![speech] };
    let longest = lines.iter().map(|line| line.chars().count() as i32).max().unwrap_or_default();
    let width = (longest * size / 2 + size * 3 / 2).min(geometry.size.0 - geometry.speech_x - 4);
    let (x, n) = (geometry.speech_x, lines.len() as i32);
    let half = size * (3 + 2 * n) / 4;
    let outline = format!("M{x} {}h{width}v{}h{}v{}l-9 -7 9 -7z", y - half, 2 * half, -width, 7 - half);
    let line = |(nth, line): (i32, &&str)| {
        let y = y + size * 7 / 20 + (2 * nth + 1 - n) * size * 6 / 10;
        text("", (x + width / 2, y), size, line.trim_end().to_owned())
    };
    html! { <g class="says"><path d={outline} />{ for (0..).zip(&lines).map(line) }</g> }
}

fn client_avatar(
    geometry: &Geometry,
    client_view: &ClientView,
    (nth, n): (i32, i32),
    controls: &ClusterControls,
) -> Html {
    let (pick, class, side) = controls.node_attributes(Endpoint::Client(client_view.client));
    let expression_class =
        classes!("person", client_view.expression.class(), (client_view.client % 2 == 1).then_some("ben"));
    let name = strings::client_name(client_view.client);
    let (x, y) = geometry.face((nth, n));
    let (scale, bubble_at, name_at) = match (geometry.is_tall, n > 2) {
        (true, _) => ("0.62", (x + 28, 8, 126, 42), (x, 92)),
        (false, true) => ("0.6", (14, y - 92, 150, 38), (x, y + 44)),
        (false, false) => ("0.95", (14, y - 128, 150, 50), (x, y + 66)),
    };
    html! {
        <g key={client_view.client} {class} data-pick={pick}>
            <title>{ strings::describe_client(client_view) }</title>
            <g class={expression_class} transform={format!("translate({x} {y}) scale({scale})")}>
                { face(client_view.client, client_view.expression) }
            </g>
            { text("", name_at, if geometry.is_tall { 13 } else { 17 }, name) }
            { text("side", (x - 30, y), 17, side) }
            { bubble(geometry, client_view, bubble_at) }
        </g>
    }
}

/// Renders a client's request or response bubble.
fn bubble(geometry: &Geometry, client_view: &ClientView, (x, y, width, first): (i32, i32, i32, i32)) -> Html {
    let Some((verb, value)) = &client_view.speech else { return Html::default() };
    let size = first * 2 / 5;
    let height = first + if client_view.has_lost_write { size * 3 / 2 } else { 0 };
    let tail = match geometry.is_tall {
        true => format!("M{x} {}l-11 7 11 7", y + first / 2 - 7),
        false => format!("M{} {}l11 12 11 -12", x + width / 2 - 11, y + height),
    };
    let value: String = value.chars().take(6).collect();
    let class = classes!("bubble", if client_view.expression == Expression::Bad { "bad" } else { "" });
    html! {
        <g {class}>
            <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="7" />
            <path d={tail} />
            { text("", (x + width / 2, y + first / 2 + size * 7 / 20), size, format!("{verb} {value}")) }
            if client_view.has_lost_write {
                { text("gone", (x + width / 2, y + first + size * 3 / 4), size * 9 / 10, strings::IS_GONE) }
            }
        </g>
    }
}

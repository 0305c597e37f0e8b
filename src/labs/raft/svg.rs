//! SVG rendering of a Raft snapshot: clients on the left and one row per server with its log. Messages travel
//! vertically between the two.
//!
//! Each log entry is a card with its value and, in small type, its term. A line under the cards extends to the server's
//! commit index. A lost acknowledged entry is drawn torn off below its slot.

use faultline_model::ids::Endpoint;
use yew::prelude::*;

use super::snapshot::{Card, Moment, Person, Server};
use super::strings;
use crate::viz::avatar::{Mood, face};
use crate::viz::cluster::controls::Desk;
use crate::viz::cluster::layout::{Layout, Place, Size};

/// The smallest font size, used for the term in the corner of a card.
const TERM: i32 = 13;

/// Positions and sizes in SVG user units.
#[derive(Debug, Clone, Copy)]
struct Plan {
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
    says: i32,
}

impl Plan {
    fn new(n_servers: usize, is_tall: bool) -> Plan {
        let n = n_servers as i32;
        if is_tall {
            let pitch = if n <= 3 { 76 } else { 58 };
            let size = (390, 112 + n * pitch);
            let first = 104 + pitch / 2;
            let server = (82, 44, pitch / 2 - 9);
            let slot = (150, 34);
            return Plan { is_tall, size, first, pitch, lane: 24, server, card: 30, slot, n_slots: 4, says: 278 };
        }
        let pitch = 420 / n;
        let card = (pitch * 2 / 5).min(50);
        let server = (292, 64, (pitch / 2 - 9).min(41));
        let first = 14 + pitch / 2;
        let slot = (402, 62);
        Plan { is_tall, size: (900, 440), first, pitch, lane: 196, server, card, slot, n_slots: 5, says: 702 }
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
pub fn layout(moment: &Moment, is_tall: bool) -> Layout {
    let plan = Plan::new(moment.servers.len(), is_tall);
    let people = shown(&moment.people, is_tall);
    let (x, half_width, half_height) = plan.server;
    let server = |at: usize| {
        let endpoint = Endpoint::Replica(at as u8);
        Place { endpoint, x, y: plan.row(at), half_width, half_height, port: plan.lane - x }
    };
    let client = |person: &Person| {
        let nth = people.iter().position(|shown| shown.client == person.client);
        // Clients that do not fit are placed above the visualisation.
        let (x, y) = nth.map_or((plan.lane, 0), |nth| plan.face((nth as i32, people.len() as i32)));
        let port = if is_tall { 0 } else { 44 };
        Place { endpoint: Endpoint::Client(person.client), x, y, half_width: 20, half_height: 30, port }
    };
    let places = (0..moment.servers.len()).map(server).chain(moment.people.iter().map(client)).collect();
    let (width, height) = plan.size;
    Layout { size: Size { width, height }, places, n_replicas: moment.servers.len() as u8, frames: Vec::new() }
}

/// Renders the snapshot and highlights the current selection.
pub fn picture(moment: &Moment, is_tall: bool, desk: &Desk) -> Html {
    let plan = Plan::new(moment.servers.len(), is_tall);
    let longest = moment.servers.iter().map(|server| server.log.len()).max().unwrap_or_default();
    let first = (longest + 1).saturating_sub(plan.n_slots);
    let people = shown(&moment.people, is_tall);
    let n = people.len();
    let (width, height) = plan.size;
    html! {
        <svg class={classes!("cluster-picture", "raft-picture", desk.cut().map(|_| "cutting"))} role="img"
            aria-label={strings::picture(moment)} viewBox={format!("0 0 {width} {height}")}>
            { for people.iter().enumerate().map(|(nth, who)| person(&plan, who, (nth as i32, n as i32), desk)) }
            { for (0..moment.servers.len()).map(|at| row(&plan, &moment.servers, (at, first), desk)) }
            { cut_line(desk) }
        </svg>
    }
}

/// Renders the line that the user drags to create a partition.
fn cut_line(desk: &Desk) -> Html {
    let line = desk.cut().and_then(|cut| cut.line);
    let d = line.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    html! { <g class="links"><path class="drawn" {d} /></g> }
}

/// Returns the clients that fit, preferring those that lost a write.
fn shown(people: &[Person], is_tall: bool) -> Vec<&Person> {
    let mut shown: Vec<&Person> = people.iter().collect();
    shown.sort_by_key(|person| !person.is_gone);
    shown.truncate(if is_tall { 2 } else { 3 });
    shown.sort_by_key(|person| person.client);
    shown
}

fn row(plan: &Plan, servers: &[Server], (at, first): (usize, usize), desk: &Desk) -> Html {
    let (server, n_others) = (&servers[at], servers.len() - 1);
    let y = plan.row(at);
    let (name, class, side) = desk.standing(Endpoint::Replica(at as u8));
    let slots = first..first + plan.n_slots;
    let free = slots.clone().enumerate().map(|(nth, _)| cell(plan, "free", (plan.slot(nth), y)));
    let cards = server.log.iter().enumerate().skip(first).take(plan.n_slots);
    let lost = server.lost.iter().filter(|(index, _)| slots.contains(&(index - 1)));
    let n_known = server.n_committed.saturating_sub(first).min(plan.n_slots);
    html! {
        <g key={at} class={classes!("raft-server", (!server.is_up).then_some("down"))}>
            <g {class} data-pick={name}>
                { machine(plan, server, (at, n_others), y) }
                { text("side", (plan.server.0 - plan.server.1, y - plan.server.2 + 6), 17, side) }
            </g>
            { for free }
            { for cards.map(|(index, held)| card(plan, held, "entry", (plan.slot(index - first), y))) }
            <path class="known" d={known(plan, n_known, y)} />
            { for lost.map(|(index, held)| fallen(plan, held, (plan.slot(index - 1 - first), y))) }
            { says(plan, server, y) }
        </g>
    }
}

/// Returns the path of the line under the committed entries.
fn known(plan: &Plan, n: usize, y: i32) -> String {
    let (half, y) = (plan.card / 2, y + plan.card / 2 + if plan.is_tall { 5 } else { 8 });
    if n == 0 { String::new() } else { format!("M{} {y}H{}", plan.slot(0) - half, plan.slot(n - 1) + half) }
}

fn cell(plan: &Plan, class: &'static str, (x, y): (i32, i32)) -> Html {
    let (size, half) = (plan.card.to_string(), plan.card / 2);
    html! {
        <rect {class} x={(x - half).to_string()} y={(y - half).to_string()} width={size.clone()} height={size} rx="3" />
    }
}

fn card(plan: &Plan, card: &Card, class: &'static str, at: (i32, i32)) -> Html {
    let (size, letters) = (plan.card, card.text.chars().count() as i32);
    // The term label leaves less space for the value.
    let letter = (size * 7 / 10).min((size * 17 / 10 - if letters > 1 { TERM } else { 0 }) / letters.max(1));
    html! {
        <g key={card.op.to_string()} class={class} transform={format!("translate({} {})", at.0, at.1)}>
            { cell(plan, "", (0, 0)) }
            <text x="-4" y={(letter * 7 / 20 - 1).to_string()} font-size={letter.to_string()}>{ &card.text }</text>
            <text class="of-term" x={(size / 2 - 2).to_string()} y={(size / 2 - 2).to_string()}
                font-size={TERM.to_string()}>{ card.term }</text>
        </g>
    }
}

/// Renders a lost entry as a torn-off card.
fn fallen(plan: &Plan, held: &Card, (x, y): (i32, i32)) -> Html {
    let small = Plan { card: plan.card * 7 / 10, ..*plan };
    let at = (x + plan.card / 3, y + plan.card * 9 / 10);
    html! { <g class="fallen">{ card(&small, held, "entry", at) }</g> }
}

fn text(class: &'static str, (x, y): (i32, i32), size: i32, text: impl Into<AttrValue>) -> Html {
    let text: AttrValue = text.into();
    html! { <text {class} x={x.to_string()} y={y.to_string()} font-size={size.to_string()}>{ text }</text> }
}

/// Renders a server's box with its name, term and status.
fn machine(plan: &Plan, server: &Server, (at, n_others): (usize, usize), y: i32) -> Html {
    let (x, half_width, half_height) = plan.server;
    let (left, right, top) = (x - half_width, x + half_width, y - half_height);
    let (large, small) = if plan.is_tall { (25, 13) } else { ((half_height * 7 / 8).min(36), 16) };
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
    if !server.cut_from.is_empty() {
        lines.push(("cut", strings::cut_from(&server.cut_from, n_others)));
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
            <title>{ strings::server(at, server) }</title>
            if server.leads { { frame("leads", 6) } }
            { frame("machine", 0) }
            { text("called", (left + large * 2 / 3 + 4, y + large * 7 / 20), large, strings::letter(at as u8)) }
            if server.is_up { { for (0..).zip(lines).map(line) } } else { <path class="crack" d={crack} /> }
        </>
    }
}

/// Renders a server's speech bubble, with one line per sentence on narrow screens.
fn says(plan: &Plan, server: &Server, y: i32) -> Html {
    let Some(speech) = &server.says else { return Html::default() };
    let size = if plan.is_tall { 13 } else { 18 };
    let lines: Vec<&str> = if plan.is_tall { speech.split_inclusive(". ").collect() } else { vec![speech] };
    let longest = lines.iter().map(|line| line.chars().count() as i32).max().unwrap_or_default();
    let width = (longest * size / 2 + size * 3 / 2).min(plan.size.0 - plan.says - 4);
    let (x, n) = (plan.says, lines.len() as i32);
    let half = size * (3 + 2 * n) / 4;
    let skin = format!("M{x} {}h{width}v{}h{}v{}l-9 -7 9 -7z", y - half, 2 * half, -width, 7 - half);
    let line = |(nth, line): (i32, &&str)| {
        let y = y + size * 7 / 20 + (2 * nth + 1 - n) * size * 6 / 10;
        text("", (x + width / 2, y), size, line.trim_end().to_owned())
    };
    html! { <g class="says"><path d={skin} />{ for (0..).zip(&lines).map(line) }</g> }
}

fn person(plan: &Plan, who: &Person, (nth, n): (i32, i32), desk: &Desk) -> Html {
    let (pick, class, side) = desk.standing(Endpoint::Client(who.client));
    let mood = classes!("person", who.mood.class(), (who.client % 2 == 1).then_some("ben"));
    let name = strings::name(who.client);
    let (x, y) = plan.face((nth, n));
    let (scale, bubble_at, name_at) = match (plan.is_tall, n > 2) {
        (true, _) => ("0.62", (x + 28, 8, 126, 42), (x, 92)),
        (false, true) => ("0.6", (14, y - 92, 150, 38), (x, y + 44)),
        (false, false) => ("0.95", (14, y - 128, 150, 50), (x, y + 66)),
    };
    html! {
        <g key={who.client} {class} data-pick={pick}>
            <title>{ strings::person(who) }</title>
            <g class={mood} transform={format!("translate({x} {y}) scale({scale})")}>
                { face(who.client, who.mood) }
            </g>
            { text("", name_at, if plan.is_tall { 13 } else { 17 }, name) }
            { text("side", (x - 30, y), 17, side) }
            { bubble(plan, who, bubble_at) }
        </g>
    }
}

/// Renders a client's request or response bubble.
fn bubble(plan: &Plan, who: &Person, (x, y, width, first): (i32, i32, i32, i32)) -> Html {
    let Some((verb, value)) = &who.says else { return Html::default() };
    let size = first * 2 / 5;
    let height = first + if who.is_gone { size * 3 / 2 } else { 0 };
    let tail = match plan.is_tall {
        true => format!("M{x} {}l-11 7 11 7", y + first / 2 - 7),
        false => format!("M{} {}l11 12 11 -12", x + width / 2 - 11, y + height),
    };
    let value: String = value.chars().take(6).collect();
    let class = classes!("bubble", if who.mood == Mood::Bad { "bad" } else { "" });
    html! {
        <g {class}>
            <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="7" />
            <path d={tail} />
            { text("", (x + width / 2, y + first / 2 + size * 7 / 20), size, format!("{verb} {value}")) }
            if who.is_gone {
                { text("gone", (x + width / 2, y + first + size * 3 / 4), size * 9 / 10, strings::IS_GONE) }
            }
        </g>
    }
}

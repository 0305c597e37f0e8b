//! Renders the live view model at a given time as SVG. Pure.
//!
//! Square cards are values: solid for the latest, dashed for a stale one, outlined for an unacknowledged one. Circles
//! are messages without a value. A jagged line in the text colour marks every fault; red is reserved for anomalies that
//! clients see.

use std::f64::consts::PI;
use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::{Board, Bubble, Cable, Frame, Point, Seat, along};
use super::snapshot::Standing;
use super::view_model::{Card, End, Hop, Look, Mood, Panel, Second, Server, Sign, Speech};
use crate::ui::memo::same;
use crate::viz::avatar::{self, face};
use crate::viz::message_style::tenths;

const NAMES: [&str; 9] = ["A", "B", "C", "D", "E", "F", "G", "H", "I"];
/// The longest time for which a message stays visible after it is sent.
const SEEN_FOR: Tick = Tick(60_000);
/// Duration of a lost message's falling animation.
const FALL: Tick = Tick(5_000);
/// How long a lost message or a reply's trail stays visible.
const GONE_AFTER: Tick = Tick(12_000);

/// Returns the display name of a client or server.
pub fn name(end: End) -> &'static str {
    match end {
        End::Person(person) => ["Ana", "Ben", "Cleo"][usize::from(person.min(2))],
        End::Server(server) => NAMES[usize::from(server) % NAMES.len()],
    }
}

/// Formats an SVG coordinate to one decimal place.
pub fn n(value: f64) -> String {
    tenths((value * 10.0).round() as i32)
}

/// Renders the whole cluster at `at`. `id` prefixes SVG ids, and must be unique on the page.
pub fn everything(panel: &Panel, board: &Rc<Board>, standing: &Standing, at: Tick, id: &str) -> Html {
    html! {
        <>
            { things(board, standing, id) }
            { messages(panel, board, at) }
            { people(board, &speeches(panel, at)) }
        </>
    }
}

/// Renders the messages in flight.
pub fn messages(panel: &Panel, board: &Board, at: Tick) -> Html {
    let scale = if board.is_tall { 0.82 } else { 1.05 };
    let shown = panel.around(at, SEEN_FOR).filter_map(|(key, hop)| {
        let (cable, is_back) = board.cable(hop.from, hop.to)?;
        message(hop, cable, is_back, at, scale, key)
    });
    html! { <g class="flying">{ for shown }</g> }
}

fn message(hop: &Hop, cable: &Cable, is_back: bool, at: Tick, scale: f64, key: usize) -> Option<Html> {
    let ends = hop.lost.unwrap_or(hop.due);
    let pen = if hop.is_write { "trail write" } else { "trail" };
    if at >= ends && hop.lost.is_none() {
        // Replies that contributed to the client's result leave a trail for a while.
        let is_seen = hop.counts && at < ends + GONE_AFTER;
        return is_seen.then(|| html! { <path {key} class="trail done" d={curve(cable.curve)} /> });
    }
    if at > ends + GONE_AFTER {
        return None;
    }
    let span = hop.due.0.saturating_sub(hop.sent.0).max(1) as f64;
    let way = at.min(ends).0.saturating_sub(hop.sent.0) as f64 / span;
    let way = way.min(1.0);
    let (x, y) = along(cable.curve, if is_back { 1.0 - way } else { way });
    if at > ends {
        let fallen = ((at.0 - ends.0) as f64 / FALL.0 as f64).min(1.0).powi(2);
        let fades = (at.0 - ends.0) as f64 / GONE_AFTER.0 as f64;
        let opacity = n((1.5 - 1.5 * fades).min(1.0));
        let place = (x, y + 26.0 * fallen * scale);
        return Some(html! { <g {key} class="lost" {opacity}>{ sign(hop.sign, place, scale) }</g> });
    }
    let inked = if is_back { format!("0 {} 101", n(100.0 * (1.0 - way))) } else { format!("{} 101", n(100.0 * way)) };
    Some(html! {
        <g {key}>
            <path class={pen} pathLength="100" stroke-dasharray={inked} d={curve(cable.curve)} />
            { sign(hop.sign, (x, y), scale) }
        </g>
    })
}

fn sign(sign: Sign, at: Point, scale: f64) -> Html {
    let (class, inside) = match sign {
        Sign::Card(value) => return card(at, value, 31.0 * scale),
        Sign::Ask => ("word", html! { <text y="6.5" font-size="19">{ "?" }</text> }),
        Sign::Yes => ("word saved", html! { <path d="M-5.5 .5-1.5 4.5 6-4.5" /> }),
        Sign::No => ("word", html! { <path d="M-5-5 5 5M5-5-5 5" /> }),
    };
    html! {
        <g {class} transform={format!("translate({} {}) scale({})", n(at.0), n(at.1), n(scale))}>
            <circle r="13" />{ inside }
        </g>
    }
}

/// Renders the links, sites and servers, which change only on events.
pub fn things(board: &Rc<Board>, standing: &Standing, id: &str) -> Html {
    let scale = if board.is_tall { 0.82 } else { 1.05 };
    let line = |(place, cable): (usize, &Cable)| {
        let d = curve(cable.curve);
        if !standing.cut[place] {
            let (x, y) = along(cable.curve, 0.5);
            let grip = cable.is_cuttable.then(|| {
                html! { <circle class="grip" cx={n(x)} cy={n(y)} r={if board.is_tall { "4" } else { "5" }} /> }
            });
            return html! { <g key={place}><path class="cable" {d} />{ for grip }</g> };
        }
        let (middle, next) = (along(cable.curve, 0.5), along(cable.curve, 0.53));
        let turn = (next.1 - middle.1).atan2(next.0 - middle.0) * 180.0 / PI - 18.0;
        html! {
            <g key={place}>
                <path class="cable" pathLength="100" stroke-dasharray="44 12 44" {d} />
                { crack(middle, scale * 0.8, turn) }
            </g>
        }
    };
    let town = |(frame, name, is_right): &(Frame, &'static str, bool)| {
        let x = if *is_right { frame.right() - 12.0 } else { frame.left() + 12.0 };
        html! {
            <g key={*name} class="town">
                <rect x={n(frame.left())} y={n(frame.top())} width={n(frame.size.0)} height={n(frame.size.1)} rx="10" />
                <text class={if *is_right { "end" } else { "start" }} x={n(x)} y={n(frame.bottom() - 10.0)}
                    font-size={if board.is_tall { "14" } else { "18" }}>{ *name }</text>
            </g>
        }
    };
    let server = |(place, (server, frame)): (usize, (&Server, &Frame))| {
        let (all, id) = (board.clone(), id.to_owned());
        let shown = (place, server.clone(), *frame, board.is_tall);
        same(shown, move |(place, server, frame, _)| box_of(*place, server, *frame, &all, &id))
    };
    html! {
        <g>
            <defs>
                <pattern id={format!("{id}-shade")} width="5" height="5" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(-45)">
                    <path class="hatch" d="M2.5 0V5" />
                </pattern>
            </defs>
            { for board.towns.iter().map(town) }
            <path class="cable" d={board.stems} />
            { for board.cables.iter().enumerate().map(line) }
            { for board.ports.iter().enumerate().map(|(key, (x, y))| {
                html! { <circle {key} class="port" cx={n(*x)} cy={n(*y)} r="4.5" /> }
            }) }
            { for standing.servers.iter().zip(&board.servers).enumerate().map(server) }
        </g>
    }
}

/// Returns the lines shown next to a server's name. A wide box in the narrow layout fits only one.
fn notes(server: &Server, frame: Frame, board: &Board) -> Vec<String> {
    if board.is_tall && frame.size.0 > 200.0 && server.notes.len() > 1 {
        return vec![server.notes.join(" · ")];
    }
    server.notes.clone()
}

fn box_of(place: usize, server: &Server, frame: Frame, board: &Board, id: &str) -> Html {
    let notes = if server.is_down { Vec::new() } else { notes(server, frame, board) };
    let Frame { at: (x, y), size: (width, height) } = frame;
    let (left, right, top, bottom) = (frame.left(), frame.right(), frame.top(), frame.bottom());
    let over = if board.is_tall { 3.0 } else { 4.0 };
    let is_log = board.n_cards > 1;
    // A long log leaves no space next to the name.
    let is_above = !is_log || width < 300.0;
    let is_small = width < 100.0;
    let letters = if is_small { 20.0 } else { (height * 0.37).min(if board.is_tall { 26.0 } else { 36.0 }) };
    let name_x = if is_small && !is_log { left + 17.0 } else { left + if board.is_tall { 20.0 } else { 32.0 } };
    let name_y = match (is_small, notes.is_empty() || !is_above) {
        (true, _) => top + 22.0,
        (_, true) => y + letters * 0.35,
        (_, false) => y + letters * 0.55,
    };
    let note = |(nth, text): (usize, &String)| {
        let size = if board.is_tall { 14.0 } else { 17.0 };
        let (note_x, note_y) = match is_above {
            false => (name_x + letters * 0.7, y + 6.0 + (nth as f64 - (notes.len() as f64 - 1.0) / 2.0) * (size + 3.0)),
            true => (left + if board.is_tall { 9.0 } else { 16.0 }, top + size + 4.0 + nth as f64 * (size + 2.0)),
        };
        let class = if server.leads && nth == 0 { "note leads" } else { "note" };
        html! { <text key={nth} {class} x={n(note_x)} y={n(note_y)} font-size={n(size)}>{ text.clone() }</text> }
    };
    let class = classes!("server", server.is_down.then_some("down"));
    html! {
        <g key={place} {class}>
            if server.leads && !server.is_down {
                <rect class="halo" x={n(left - 7.0)} y={n(top - 7.0)} width={n(width + 14.0)} height={n(height + 14.0)}
                    rx="6" />
            } else {
                <g></g>
            }
            <rect class="fill" x={n(left)} y={n(top)} width={n(width)} height={n(height)} />
            <path class="thin" d={format!("M{} {}H{}M{} {}V{}", n(left - over), n(top), n(right + over), n(left),
                n(top - over), n(bottom + over))} />
            <path class="thick" d={format!("M{} {}H{}M{} {}V{}", n(left - over), n(bottom), n(right + over), n(right),
                n(top - over), n(bottom + over))} />
            if server.is_down {
                <rect x={n(left)} y={n(top)} width={n(width)} height={n(height)} fill={format!("url(#{id}-shade)")} />
            } else {
                <g></g>
            }
            <text class="name" x={n(name_x)} y={n(name_y)} font-size={n(letters)}>{ NAMES[place % NAMES.len()] }</text>
            <g>{ for notes.iter().enumerate().map(note) }</g>
            <g class="held">{ shelf(server, frame, board) }</g>
            if server.is_down {
                { crack((x - if is_small { 0.0 } else { width * 0.12 }, y), height / 50.0, 0.0) }
            } else {
                <g></g>
            }
        </g>
    }
}

/// Renders a server's data: one large value card, or its log with gaps.
fn shelf(server: &Server, frame: Frame, board: &Board) -> Html {
    let Frame { at: (x, y), size: (width, height) } = frame;
    if board.n_cards <= 1 {
        let cards: Vec<Card> = server.cards.iter().copied().flatten().collect();
        let is_small = width < 100.0;
        let room = if is_small { 40.0 } else { (height - 18.0).min(54.0) };
        // Next to the name and below the menu button.
        let at = if is_small { (x, y + 14.0) } else { (x + width * 0.11, y) };
        return match cards[..] {
            [] => html! { <g></g> },
            [only] => card(at, only, room),
            [first, second, ..] => html! {
                <>
                    { card((at.0 - room * 0.42, at.1), first, room * 0.78) }
                    { card((at.0 + room * 0.42, at.1), second, room * 0.78) }
                </>
            },
        };
    }
    let n_cards = board.n_cards as f64;
    let (gap, edge) = if board.is_tall { (4.0, 8.0) } else { (6.0, 12.0) };
    let room = width * if width < 300.0 { 0.76 } else { 0.66 };
    let size = ((room - gap * n_cards) / n_cards).min(height * if board.is_tall { 0.5 } else { 0.48 });
    let step = size + gap;
    let place = |(nth, held): (usize, &Option<Card>)| {
        let at = (frame.right() - edge - size / 2.0 - (n_cards - 1.0 - nth as f64) * step, y + height * 0.1);
        match held {
            Some(held) => html! { <g key={nth}>{ card(at, *held, size) }</g> },
            None => html! {
                <rect key={nth} class="hole" x={n(at.0 - size / 2.0)} y={n(at.1 - size / 2.0)} width={n(size)}
                    height={n(size)} rx="3" />
            },
        }
    };
    html! { <>{ for server.cards.iter().take(board.n_cards).enumerate().map(place) }</> }
}

/// Returns each client's speech bubble at `at`.
pub fn speeches(panel: &Panel, at: Tick) -> Vec<Speech> {
    panel.says.iter().map(|says| says.at(at).copied().unwrap_or_default()).collect()
}

/// Renders the clients and their speech bubbles.
pub fn people(board: &Board, speeches: &[Speech]) -> Html {
    let seats = (0_u8..).zip(&board.people).filter_map(|(person, seat)| Some((person, (*seat)?)));
    html! {
        <g>
            { for seats.map(|(person, seat)| {
                somebody(person, seat, speeches.get(usize::from(person)).copied().unwrap_or_default())
            }) }
        </g>
    }
}

fn somebody(person: u8, seat: Seat, speech: Speech) -> Html {
    let ((x, y), scale) = (seat.at, seat.scale);
    let mood = match speech.mood {
        Mood::Calm => avatar::Mood::Calm,
        Mood::Good => avatar::Mood::Good,
        Mood::Empty | Mood::Bad => avatar::Mood::Bad,
    };
    let who = ["ana", "ben", "cleo"][usize::from(person.min(2))];
    let feels = ["calm", "good", "empty", "bad"][speech.mood as usize];
    html! {
        <g key={person}>
            <g class={classes!("person", who, feels)} transform={format!("translate({} {}) scale({scale})", n(x), n(y))}>
                { face(person, mood) }
            </g>
            if speech.text.is_empty() {
                <g></g>
            } else {
                { bubble(seat.bubble, speech, feels) }
            }
        </g>
    }
}

/// Renders a speech bubble: text, value cards, and a second line for an anomaly. Its size is fixed to avoid layout
/// shifts.
fn bubble(bubble: Bubble, speech: Speech, feels: &'static str) -> Html {
    let Bubble { corner: (x, y), size: (width, height), letters, tail } = bubble;
    let cards: Vec<Card> = speech.cards.iter().copied().flatten().collect();
    let size = letters * if cards.len() > 1 { 1.2 } else { 1.45 };
    let cards_width = size * 1.08 * cards.len() as f64;
    let text_width = speech.text.chars().count() as f64 * letters * 0.52;
    // Shrink long text to fit.
    let shrunk = ((width - 16.0 - cards_width) / text_width).min(1.0);
    let (letters, text_width) = (letters * shrunk, text_width * shrunk);
    let gap = if cards.is_empty() { 0.0 } else { 7.0 };
    let left = x + (width - text_width - gap - cards_width) / 2.0;
    let second = match speech.second {
        Second::None => String::new(),
        Second::ShouldBe(value) => format!("should be {value}"),
        Second::IsGone => "is gone".to_owned(),
    };
    let middle = if second.is_empty() { y + height / 2.0 } else { y + height * 0.36 };
    let place = |(nth, held): (usize, &Card)| {
        card((left + text_width + gap + size * 1.08 * (nth as f64 + 0.5), middle), *held, size)
    };
    html! {
        <g class={classes!("bubble", feels)}>
            <path class="skin" d={outline((x, y), (width, height), tail)} />
            <text x={n(left + text_width / 2.0)} y={n(middle + letters * 0.35)} font-size={n(letters)}>
                { speech.text }
            </text>
            { for cards.iter().enumerate().map(place) }
            <text class="second" x={n(x + width / 2.0)} y={n(y + height - letters * 0.5)}
                font-size={n(bubble.letters * 0.85)}>
                { second }
            </text>
        </g>
    }
}

/// Returns the path of a rounded box with a tail that points down, up or left.
fn outline((x, y): Point, (width, height): Point, (tail_x, tail_y): Point) -> String {
    const R: f64 = 7.0;
    let (right, bottom) = (x + width, y + height);
    let top = match tail_y < y {
        true => format!(
            "M{} {}H{}L{} {}L{} {}H{}",
            n(x + R),
            n(y),
            n(tail_x - 10.0),
            n(tail_x),
            n(tail_y),
            n(tail_x + 10.0),
            n(y),
            n(right - R)
        ),
        false => format!("M{} {}H{}", n(x + R), n(y), n(right - R)),
    };
    let corners = format!(
        "Q{0} {1} {0} {2}V{3}Q{0} {4} {5} {4}",
        n(right),
        n(y),
        n(y + R),
        n(bottom - R),
        n(bottom),
        n(right - R)
    );
    let below = match tail_y > bottom {
        true => format!("H{}L{} {}L{} {}", n(tail_x + 10.0), n(tail_x), n(tail_y), n(tail_x - 10.0), n(bottom)),
        false => String::new(),
    };
    let side = match (y..=bottom).contains(&tail_y) {
        true => format!("V{}L{} {}L{} {}", n(tail_y + 8.0), n(tail_x), n(tail_y), n(x), n(tail_y - 8.0)),
        false => String::new(),
    };
    format!(
        "{top}{corners}{below}H{}Q{1} {2} {1} {3}{side}V{4}Q{1} {5} {0} {5}Z",
        n(x + R),
        n(x),
        n(bottom),
        n(bottom - R),
        n(y + R),
        n(y)
    )
}

/// Renders a value card.
pub fn card(at: Point, card: Card, size: f64) -> Html {
    let class = match card.look {
        Look::New | Look::Firm => "value",
        Look::Old => "value old",
        Look::Soft => "value soft",
        Look::Wrong => "value wrong",
    };
    let text = card.value.to_string();
    let letters = size * if text.len() > 2 { 0.44 } else { 0.58 };
    html! {
        <g {class} transform={format!("translate({} {})", n(at.0), n(at.1))}>
            <rect x={n(-size / 2.0)} y={n(-size / 2.0)} width={n(size)} height={n(size)} rx="3" />
            <text y={n(letters * 0.35)} font-size={n(letters)}>{ text }</text>
        </g>
    }
}

/// Renders the jagged line that marks a fault.
pub fn crack((x, y): Point, scale: f64, turn: f64) -> Html {
    html! {
        <g class="crack" transform={format!("translate({} {}) rotate({}) scale({})", n(x), n(y), n(turn), n(scale))}>
            <path class="gap" d="M3-20-6-5 6 4-3 20" />
            <path d="M3-20-6-5 6 4-3 20" />
        </g>
    }
}

/// Returns the SVG path of a cubic Bézier curve.
pub fn curve([a, b, c, d]: [Point; 4]) -> String {
    format!("M{} {}C{} {} {} {} {} {}", n(a.0), n(a.1), n(b.0), n(b.1), n(c.0), n(c.1), n(d.0), n(d.1))
}

//! Renders the live view model at a given time as SVG. Pure.
//!
//! Square cards are values: solid for the latest, dashed for a stale one, outlined for an unacknowledged one. Circles
//! are messages without a value. A jagged line in the text colour marks every fault; red is reserved for anomalies that
//! clients see.

use std::f64::consts::PI;
use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::{Bubble, ClientSlot, ClusterLayout, LinkCurve, Point, Rect, bezier_point};
use super::snapshot::ClusterSnapshot;
use super::view_model::{
    Expression, MessageGlyph, MessageHop, Panel, Participant, SecondLine, ServerView, Speech, ValueCard, ValueStyle,
};
use crate::ui::memo::memo;
use crate::viz::avatar::{self, face};
use crate::viz::message_style::format_tenths;

const NAMES: [&str; 9] = ["A", "B", "C", "D", "E", "F", "G", "H", "I"];
/// The longest time for which a message stays visible after it is sent.
const VISIBLE_MAX: Tick = Tick(60_000);
/// Duration of a lost message's falling animation.
const FALL: Tick = Tick(5_000);
/// How long a lost message or a reply's trail stays visible.
const LINGER: Tick = Tick(12_000);

/// Returns the display name of a client or server.
pub fn participant_name(participant: Participant) -> &'static str {
    match participant {
        Participant::Client(client) => ["Ana", "Ben", "Cleo"][usize::from(client.min(2))],
        Participant::Server(server) => NAMES[usize::from(server) % NAMES.len()],
    }
}

/// Formats an SVG coordinate to one decimal place.
pub fn coord(value: f64) -> String {
    format_tenths((value * 10.0).round() as i32)
}

/// Renders the messages in flight.
pub fn messages(panel: &Panel, layout: &ClusterLayout, at: Tick) -> Html {
    let scale = if layout.is_narrow { 0.82 } else { 1.05 };
    let visible = panel.hops_near(at, VISIBLE_MAX).filter_map(|(key, hop)| {
        let (link, is_reversed) = layout.find_link(hop.from, hop.to)?;
        message(hop, link, is_reversed, at, scale, key)
    });
    html! { <g class="flying">{ for visible }</g> }
}

fn message(hop: &MessageHop, link: &LinkCurve, is_reversed: bool, at: Tick, scale: f64, key: usize) -> Option<Html> {
    let ends = hop.lost.unwrap_or(hop.due);
    let trail_class = if hop.is_write { "trail write" } else { "trail" };
    if at >= ends && hop.lost.is_none() {
        // Replies that contributed to the client's result leave a trail for a while.
        let leaves_trail = hop.is_used && at < ends + LINGER;
        return leaves_trail.then(|| html! { <path {key} class="trail done" d={bezier_path(link.curve)} /> });
    }
    if at > ends + LINGER {
        return None;
    }
    let span = hop.due.0.saturating_sub(hop.sent.0).max(1) as f64;
    let progress = at.min(ends).0.saturating_sub(hop.sent.0) as f64 / span;
    let progress = progress.min(1.0);
    let (x, y) = bezier_point(link.curve, if is_reversed { 1.0 - progress } else { progress });
    if at > ends {
        let fallen = ((at.0 - ends.0) as f64 / FALL.0 as f64).min(1.0).powi(2);
        let fades = (at.0 - ends.0) as f64 / LINGER.0 as f64;
        let opacity = coord((1.5 - 1.5 * fades).min(1.0));
        let position = (x, y + 26.0 * fallen * scale);
        return Some(html! { <g {key} class="lost" {opacity}>{ message_glyph(hop.glyph, position, scale) }</g> });
    }
    let dashes = if is_reversed {
        format!("0 {} 101", coord(100.0 * (1.0 - progress)))
    } else {
        format!("{} 101", coord(100.0 * progress))
    };
    Some(html! {
        <g {key}>
            <path class={trail_class} pathLength="100" stroke-dasharray={dashes} d={bezier_path(link.curve)} />
            { message_glyph(hop.glyph, (x, y), scale) }
        </g>
    })
}

fn message_glyph(message_glyph: MessageGlyph, at: Point, scale: f64) -> Html {
    let (class, inside) = match message_glyph {
        MessageGlyph::Value(value) => return card(at, value, 31.0 * scale),
        MessageGlyph::Request => ("word", html! { <text y="6.5" font-size="19">{ "?" }</text> }),
        MessageGlyph::Ack => ("word saved", html! { <path d="M-5.5 .5-1.5 4.5 6-4.5" /> }),
        MessageGlyph::Nack => ("word", html! { <path d="M-5-5 5 5M5-5-5 5" /> }),
    };
    html! {
        <g {class} transform={format!("translate({} {}) scale({})", coord(at.0), coord(at.1), coord(scale))}>
            <circle r="13" />{ inside }
        </g>
    }
}

/// Renders the links, sites and servers, which change only on events.
pub fn topology(layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot, id: &str) -> Html {
    let scale = if layout.is_narrow { 0.82 } else { 1.05 };
    let line = |(index, link): (usize, &LinkCurve)| {
        let d = bezier_path(link.curve);
        if !snapshot.is_link_down[index] {
            let (x, y) = bezier_point(link.curve, 0.5);
            let grip = link.can_partition.then(|| {
                html! { <circle class="grip" cx={coord(x)} cy={coord(y)} r={if layout.is_narrow { "4" } else { "5" }} /> }
            });
            return html! { <g key={index}><path class="cable" {d} />{ for grip }</g> };
        }
        let (middle, next) = (bezier_point(link.curve, 0.5), bezier_point(link.curve, 0.53));
        let angle = (next.1 - middle.1).atan2(next.0 - middle.0) * 180.0 / PI - 18.0;
        html! {
            <g key={index}>
                <path class="cable" pathLength="100" stroke-dasharray="44 12 44" {d} />
                { crack(middle, scale * 0.8, angle) }
            </g>
        }
    };
    let site = |(rect, name, is_right): &(Rect, &'static str, bool)| {
        let x = if *is_right { rect.right() - 12.0 } else { rect.left() + 12.0 };
        html! {
            <g key={*name} class="town">
                <rect x={coord(rect.left())} y={coord(rect.top())} width={coord(rect.size.0)} height={coord(rect.size.1)} rx="10" />
                <text class={if *is_right { "end" } else { "start" }} x={coord(x)} y={coord(rect.bottom() - 10.0)}
                    font-size={if layout.is_narrow { "14" } else { "18" }}>{ *name }</text>
            </g>
        }
    };
    let server = |(index, (server, rect)): (usize, (&ServerView, &Rect))| {
        let (all, id) = (layout.clone(), id.to_owned());
        let tags = [&snapshot.quorums.write, &snapshot.quorums.read].map(|quorum| quorum.contains(&(index as u8)));
        let deps = (index, server.clone(), *rect, tags, (layout.is_narrow, layout.n_cards));
        memo(deps, move |(index, server, rect, tags, _)| {
            html! {
                <g class={classes!((*tags == [true; 2]).then_some("in-both-quorums"))}>
                    { server_box(*index, server, *rect, &all, &id) }{ quorum_tags(*tags, *rect, all.is_narrow) }
                </g>
            }
        })
    };
    html! {
        <g>
            <defs>
                <pattern id={format!("{id}-shade")} width="5" height="5" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(-45)">
                    <path class="hatch" d="M2.5 0V5" />
                </pattern>
            </defs>
            { for layout.sites.iter().map(site) }
            <path class="cable" d={layout.stems} />
            { for layout.links.iter().enumerate().map(line) }
            { for layout.ports.iter().enumerate().map(|(key, (x, y))| {
                html! { <circle {key} class="port" cx={coord(*x)} cy={coord(*y)} r="4.5" /> }
            }) }
            { for snapshot.servers.iter().zip(&layout.servers).enumerate().map(server) }
        </g>
    }
}

/// Renders the W and R tags of a server that confirmed the write or answered the read, on the writer's and the reader's
/// side.
fn quorum_tags([has_confirmed, has_answered]: [bool; 2], rect: Rect, is_narrow: bool) -> Html {
    let (x, y) = rect.centre;
    let (radius, [write_at, read_at]) = match is_narrow {
        true => (11.0, [(x, rect.top() - 3.0), (x, rect.bottom() + 3.0)]),
        false => (14.0, [(rect.left(), y), (rect.right(), y)]),
    };
    let tag = |class: &'static str, letter: &'static str, (x, y): Point| {
        html! {
            <g {class} transform={format!("translate({} {})", coord(x), coord(y))}>
                <circle r={coord(radius)} />
                <text y={coord(radius * 0.4)} font-size={coord(radius + 2.0)}>{ letter }</text>
            </g>
        }
    };
    let (write, read) =
        (has_confirmed.then(|| tag("tag", "W", write_at)), has_answered.then(|| tag("tag read", "R", read_at)));
    html! { <g>{ for write }{ for read }</g> }
}

/// Returns the lines shown next to a server's name. A wide box in the narrow layout fits only one.
fn notes(server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Vec<String> {
    if layout.is_narrow && rect.size.0 > 200.0 && server.notes.len() > 1 {
        return vec![server.notes.join(" · ")];
    }
    server.notes.clone()
}

fn server_box(index: usize, server: &ServerView, rect: Rect, layout: &ClusterLayout, id: &str) -> Html {
    let notes = if server.is_down { Vec::new() } else { notes(server, rect, layout) };
    let Rect { centre: (x, y), size: (width, height) } = rect;
    let (left, right, top, bottom) = (rect.left(), rect.right(), rect.top(), rect.bottom());
    let overshoot = if layout.is_narrow { 3.0 } else { 4.0 };
    let is_log = layout.n_cards > 1;
    // A long log leaves no space next to the name.
    let is_above = !is_log || width < 300.0;
    let is_small = width < 100.0;
    let font_size = if is_small { 20.0 } else { (height * 0.37).min(if layout.is_narrow { 26.0 } else { 36.0 }) };
    let name_x = if is_small && !is_log { left + 17.0 } else { left + if layout.is_narrow { 20.0 } else { 32.0 } };
    let name_y = match (is_small, notes.is_empty() || !is_above) {
        (true, _) => top + 22.0,
        (_, true) => y + font_size * 0.35,
        (_, false) => y + font_size * 0.55,
    };
    let note = |(nth, text): (usize, &String)| {
        let size = if layout.is_narrow { 14.0 } else { 17.0 };
        let (note_x, note_y) = match is_above {
            false => {
                (name_x + font_size * 0.7, y + 6.0 + (nth as f64 - (notes.len() as f64 - 1.0) / 2.0) * (size + 3.0))
            }
            true => (left + if layout.is_narrow { 9.0 } else { 16.0 }, top + size + 4.0 + nth as f64 * (size + 2.0)),
        };
        let class = if server.is_leader && nth == 0 { "note leads" } else { "note" };
        html! { <text key={nth} {class} x={coord(note_x)} y={coord(note_y)} font-size={coord(size)}>{ text.clone() }</text> }
    };
    let class = classes!("server", server.is_down.then_some("down"));
    html! {
        <g key={index} {class}>
            if server.is_leader && !server.is_down {
                <rect class="halo" x={coord(left - 7.0)} y={coord(top - 7.0)} width={coord(width + 14.0)} height={coord(height + 14.0)}
                    rx="6" />
            } else {
                <g></g>
            }
            <rect class="fill" x={coord(left)} y={coord(top)} width={coord(width)} height={coord(height)} />
            <path class="thin" d={format!("M{} {}H{}M{} {}V{}", coord(left - overshoot), coord(top), coord(right + overshoot), coord(left),
                coord(top - overshoot), coord(bottom + overshoot))} />
            <path class="thick" d={format!("M{} {}H{}M{} {}V{}", coord(left - overshoot), coord(bottom), coord(right + overshoot), coord(right),
                coord(top - overshoot), coord(bottom + overshoot))} />
            if server.is_down {
                <rect x={coord(left)} y={coord(top)} width={coord(width)} height={coord(height)} fill={format!("url(#{id}-shade)")} />
            } else {
                <g></g>
            }
            <text class="name" x={coord(name_x)} y={coord(name_y)} font-size={coord(font_size)}>{ NAMES[index % NAMES.len()] }</text>
            <g>{ for notes.iter().enumerate().map(note) }</g>
            <g class="held">{ stored_values(server, rect, layout) }</g>
            if server.is_down {
                { crack((x - if is_small { 0.0 } else { width * 0.12 }, y), height / 50.0, 0.0) }
            } else {
                <g></g>
            }
        </g>
    }
}

/// Renders a server's data: one large value card, or its log with gaps.
fn stored_values(server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let Rect { centre: (x, y), size: (width, height) } = rect;
    if layout.n_cards <= 1 {
        let cards: Vec<ValueCard> = server.cards.iter().copied().flatten().collect();
        let is_small = width < 100.0;
        let space = if is_small { 40.0 } else { (height - 18.0).min(54.0) };
        // Next to the name and below the menu button.
        let at = if is_small { (x, y + 14.0) } else { (x + width * 0.11, y) };
        return match cards[..] {
            [] => html! { <g></g> },
            [only] => card(at, only, space),
            [first, second, ..] => html! {
                <>
                    { card((at.0 - space * 0.42, at.1), first, space * 0.78) }
                    { card((at.0 + space * 0.42, at.1), second, space * 0.78) }
                </>
            },
        };
    }
    let n_cards = layout.n_cards as f64;
    let (gap, edge) = if layout.is_narrow { (4.0, 8.0) } else { (6.0, 12.0) };
    let space = width * if width < 300.0 { 0.76 } else { 0.66 };
    let size = ((space - gap * n_cards) / n_cards).min(height * if layout.is_narrow { 0.5 } else { 0.48 });
    let step = size + gap;
    let render_slot = |(nth, entry): (usize, &Option<ValueCard>)| {
        let at = (rect.right() - edge - size / 2.0 - (n_cards - 1.0 - nth as f64) * step, y + height * 0.1);
        match entry {
            Some(entry) => html! { <g key={nth}>{ card(at, *entry, size) }</g> },
            None => html! {
                <rect key={nth} class="hole" x={coord(at.0 - size / 2.0)} y={coord(at.1 - size / 2.0)} width={coord(size)}
                    height={coord(size)} rx="3" />
            },
        }
    };
    html! { <>{ for server.cards.iter().take(layout.n_cards).enumerate().map(render_slot) }</> }
}

/// Returns each client's speech bubble at `at`.
pub fn speeches(panel: &Panel, at: Tick) -> Vec<Speech> {
    panel.speech.iter().map(|series| series.at(at).copied().unwrap_or_default()).collect()
}

/// Renders the clients and their speech bubbles.
pub fn clients(layout: &ClusterLayout, speeches: &[Speech]) -> Html {
    let slots = (0_u8..).zip(&layout.clients).filter_map(|(client, slot)| Some((client, (*slot)?)));
    html! {
        <g>
            { for slots.map(|(client, slot)| {
                client_avatar(client, slot, layout.size.1, speeches.get(usize::from(client)).copied().unwrap_or_default())
            }) }
        </g>
    }
}

fn client_avatar(client: u8, slot: ClientSlot, max_y: f64, speech: Speech) -> Html {
    let ((x, y), scale) = (slot.at, slot.scale);
    let name_size = (16.0 * scale).max(14.0);
    let below = y + 47.0 * scale + name_size;
    // Above the head if the picture ends below it.
    let name_y = if below + 2.0 > max_y { y - 45.0 * scale } else { below };
    let expression = match speech.expression {
        Expression::Calm => avatar::Expression::Calm,
        Expression::Good => avatar::Expression::Good,
        Expression::Failed | Expression::Bad => avatar::Expression::Bad,
    };
    let client_class = ["ana", "ben", "cleo"][usize::from(client.min(2))];
    let expression_class = ["calm", "good", "empty", "bad"][speech.expression as usize];
    html! {
        <g key={client}>
            <g class={classes!("person", client_class, expression_class)} transform={format!("translate({} {}) scale({scale})", coord(x), coord(y))}>
                { face(client, expression) }
            </g>
            <text x={coord(x)} y={coord(name_y)} font-size={coord(name_size)}>{ participant_name(Participant::Client(client)) }</text>
            if speech.text.is_empty() {
                <g></g>
            } else {
                { bubble(slot.bubble, speech, expression_class) }
            }
        </g>
    }
}

/// Renders a speech bubble: text, value cards, and a second line for an anomaly. Its size is fixed to avoid layout
/// shifts.
fn bubble(bubble: Bubble, speech: Speech, expression_class: &'static str) -> Html {
    let Bubble { corner: (x, y), size: (width, height), font_size, tail } = bubble;
    let cards: Vec<ValueCard> = speech.cards.iter().copied().flatten().collect();
    let size = font_size * if cards.len() > 1 { 1.2 } else { 1.45 };
    let cards_width = size * 1.08 * cards.len() as f64;
    let text_width = speech.text.chars().count() as f64 * font_size * 0.52;
    // Shrink long text to fit.
    let shrunk = ((width - 16.0 - cards_width) / text_width).min(1.0);
    let (font_size, text_width) = (font_size * shrunk, text_width * shrunk);
    let gap = if cards.is_empty() { 0.0 } else { 7.0 };
    let left = x + (width - text_width - gap - cards_width) / 2.0;
    let second = match speech.second_line {
        SecondLine::None => String::new(),
        SecondLine::ShouldBe(value) => format!("should be {value}"),
        SecondLine::Lost => "was lost".to_owned(),
    };
    let middle = if second.is_empty() { y + height / 2.0 } else { y + height * 0.36 };
    let render_card = |(nth, value): (usize, &ValueCard)| {
        card((left + text_width + gap + size * 1.08 * (nth as f64 + 0.5), middle), *value, size)
    };
    html! {
        <g class={classes!("bubble", expression_class)}>
            <path class="skin" d={bubble_path((x, y), (width, height), tail)} />
            <text x={coord(left + text_width / 2.0)} y={coord(middle + font_size * 0.35)} font-size={coord(font_size)}>
                { speech.text }
            </text>
            { for cards.iter().enumerate().map(render_card) }
            <text class="second" x={coord(x + width / 2.0)} y={coord(y + height - font_size * 0.5)}
                font-size={coord(bubble.font_size * 0.85)}>
                { second }
            </text>
        </g>
    }
}

/// Returns the path of a rounded box with a tail that points down, up or left.
fn bubble_path((x, y): Point, (width, height): Point, (tail_x, tail_y): Point) -> String {
    const R: f64 = 7.0;
    let (right, bottom) = (x + width, y + height);
    let top = match tail_y < y {
        true => format!(
            "M{} {}H{}L{} {}L{} {}H{}",
            coord(x + R),
            coord(y),
            coord(tail_x - 10.0),
            coord(tail_x),
            coord(tail_y),
            coord(tail_x + 10.0),
            coord(y),
            coord(right - R)
        ),
        false => format!("M{} {}H{}", coord(x + R), coord(y), coord(right - R)),
    };
    let corners = format!(
        "Q{0} {1} {0} {2}V{3}Q{0} {4} {5} {4}",
        coord(right),
        coord(y),
        coord(y + R),
        coord(bottom - R),
        coord(bottom),
        coord(right - R)
    );
    let below = match tail_y > bottom {
        true => format!(
            "H{}L{} {}L{} {}",
            coord(tail_x + 10.0),
            coord(tail_x),
            coord(tail_y),
            coord(tail_x - 10.0),
            coord(bottom)
        ),
        false => String::new(),
    };
    let side = match (y..=bottom).contains(&tail_y) {
        true => {
            format!("V{}L{} {}L{} {}", coord(tail_y + 8.0), coord(tail_x), coord(tail_y), coord(x), coord(tail_y - 8.0))
        }
        false => String::new(),
    };
    format!(
        "{top}{corners}{below}H{}Q{1} {2} {1} {3}{side}V{4}Q{1} {5} {0} {5}Z",
        coord(x + R),
        coord(x),
        coord(bottom),
        coord(bottom - R),
        coord(y + R),
        coord(y)
    )
}

/// Renders a value card.
pub fn card(at: Point, card: ValueCard, size: f64) -> Html {
    let class = match card.style {
        ValueStyle::Latest | ValueStyle::Committed => "value",
        ValueStyle::Stale => "value old",
        ValueStyle::Uncommitted => "value soft",
        ValueStyle::Anomalous => "value wrong",
    };
    let text = card.value.to_string();
    let font_size = size * if text.len() > 2 { 0.44 } else { 0.58 };
    html! {
        <g {class} transform={format!("translate({} {})", coord(at.0), coord(at.1))}>
            <rect x={coord(-size / 2.0)} y={coord(-size / 2.0)} width={coord(size)} height={coord(size)} rx="3" />
            <text y={coord(font_size * 0.35)} font-size={coord(font_size)}>{ text }</text>
        </g>
    }
}

/// Renders the jagged line that marks a fault.
pub fn crack((x, y): Point, scale: f64, angle: f64) -> Html {
    html! {
        <g class="crack" transform={format!("translate({} {}) rotate({}) scale({})", coord(x), coord(y), coord(angle), coord(scale))}>
            <path class="gap" d="M3-20-6-5 6 4-3 20" />
            <path d="M3-20-6-5 6 4-3 20" />
        </g>
    }
}

/// Returns the SVG path of a cubic Bézier curve.
pub fn bezier_path([a, b, c, d]: [Point; 4]) -> String {
    format!(
        "M{} {}C{} {} {} {} {} {}",
        coord(a.0),
        coord(a.1),
        coord(b.0),
        coord(b.1),
        coord(c.0),
        coord(c.1),
        coord(d.0),
        coord(d.1)
    )
}

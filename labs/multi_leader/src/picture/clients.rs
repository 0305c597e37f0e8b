//! Draws the clients of a data centre with what they say, and the buttons that change the cart.

use faultline_lab_kit::editing::presses::PressTarget;
use faultline_model::analysis::explain::AnomalyKind;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::ids::ShortStr;
use faultline_platform::format::join_words;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::cluster::actions::is_link_down;
use faultline_viz::cluster::view_model::{self, Participant, Speech};
use faultline_viz::goods::{GOODS, good, placed};
use faultline_viz::shapes::{SMALL, Tone, pressable, rect, rounded_rect, text};
use yew::prelude::*;

use super::CityScene;
use super::layout::{Area, Seat, Site, area};
use super::values::{n_letters, wrapped};
use crate::run::record::{Stored, items};
use crate::settings::presses::{CART, CartPress};
use crate::strings::{self, city, person};

/// The clients of a live run in each data centre. Ben reads from both leaders in turn.
const LIVE_CLIENTS: [&[u8]; 2] = [&[0, 1], &[2]];

/// What a client says, and the face that goes with it.
type Remark = (String, Expression);

pub fn clients(scene: &CityScene, site: u8, place: &Site) -> Html {
    let tray = if scene.offers_cart() { place.tray } else { None };
    // The tray's buttons are those of one client.
    let shown = if tray.is_some() { vec![site] } else { residents(scene, site, place.seats.len()) };
    let seats = if shown.len() == 1 { std::slice::from_ref(&place.single_seat) } else { place.seats.as_slice() };

    html! {
        <>
            <g>{ for shown.iter().zip(seats).map(|(client, seat)| seated(scene, *client, site, seat)) }</g>
            <g>{ for tray.map(|tray| buttons(scene, site, tray)) }</g>
        </>
    }
}

/// Returns the clients of a data centre. If there are too few seats, those with the latest requests get them.
pub fn residents(scene: &CityScene, site: u8, n_seats: usize) -> Vec<u8> {
    if scene.is_live() {
        return LIVE_CLIENTS[usize::from(site)].to_vec();
    }
    let recent = scene.record.operations_until(scene.at).iter().rev();
    let active = recent.chain(scene.record.facts.operations()).map(|operation| operation.client);
    let mut clients = Vec::new();
    for client in active.filter(|client| client % scene.n_sites() == site) {
        if clients.len() < n_seats && !clients.contains(&client) {
            clients.insert(clients.partition_point(|other| *other < client), client);
        }
    }
    if clients.is_empty() { vec![site] } else { clients }
}

fn seated(scene: &CityScene, client: u8, site: u8, seat: &Seat) -> Html {
    let (words, expression) = remark(scene, client, site).unwrap_or((String::new(), Expression::Calm));
    let bubble = (!words.is_empty()).then(|| bubble(seat, &words, expression));

    html! {
        <g class={scene.dimming(Participant::Client(client))}>
            { figure(scene, client, seat, expression) }
            <g aria-hidden="true">{ for bubble }</g>
        </g>
    }
}

fn is_large(seat: &Seat) -> bool {
    seat.side == SpeakerSide::Below
}

fn bubble(seat: &Seat, words: &str, expression: Expression) -> Html {
    let font_size = if is_large(seat) { 15 } else { 13 };
    let lines = wrapped(words, n_letters(seat.bubble.width - 8, font_size)).map(AttrValue::from);
    speech_bubble(seat.bubble.centre(), seat.bubble.size(), seat.side, expression, font_size, lines)
}

/// Draws a client with its name. In a finite scenario with menus, it opens the menu of requests.
fn figure(scene: &CityScene, client: u8, seat: &Seat, expression: Expression) -> Html {
    let [x, y] = seat.face;
    let figure = html! {
        <>
            { avatar(client, seat.face, seat.scale, expression) }
            { text("", [x, y + seat.name_offset], if is_large(seat) { 14 } else { SMALL }, person(client)) }
        </>
    };
    if scene.is_live() {
        return figure;
    }
    let Some(on_press) = scene.menu_opener(Participant::Client(client)) else { return figure };

    let target = Area::around([x, y + 8], if is_large(seat) { [52, 72] } else { [34, 40] });
    let content = html! { <>{ figure }{ rect("touch-target", target.corner(), target.size()) }</> };
    pressable(format!("Send a request as {}", person(client)), None, on_press, content)
}

pub fn remark(scene: &CityScene, client: u8, site: u8) -> Option<Remark> {
    let latest = scene.record.operations_until(scene.at).iter().rfind(|request| request.client == client);
    let (words, expression) = match &scene.speeches {
        Some(speeches) => live_remark(speeches.get(usize::from(client))?)?,
        None => {
            let is_reading = latest.is_some_and(|latest| latest.command == Command::Read);
            if !is_reading && let Some(complaint) = complaint(scene, client, site) {
                return Some(complaint);
            }
            result(scene, latest?)
        }
    };

    let Some(latest) = latest else { return Some((words, expression)) };
    Some((with_whereabouts(scene, words, latest, site), expression))
}

/// Adds that a request could not pass a cut link, or that it went to another data centre than the client's `site`.
fn with_whereabouts(scene: &CityScene, words: String, request: &Operation, site: u8) -> String {
    let client = Participant::Client(request.client);
    let server = Participant::Server(request.replica);
    if !request.outcome.is_answer() && is_link_down(scene.actions, request.invoked, client, server) {
        return format!("{words} (link\u{a0}cut)");
    }

    let asked = scene.record.protocol().site_of(request.replica);
    if asked == site { words } else { format!("{words} in\u{a0}{}", city(asked)) }
}

fn live_remark(speech: &Speech) -> Option<Remark> {
    let values: Vec<String> = speech.cards.iter().map(|card| card.text.clone()).collect();
    let words = format!("{} {}", speech.text, values.join(" and ")).trim_end().to_owned();
    let expression = match speech.expression {
        view_model::Expression::Calm => Expression::Calm,
        view_model::Expression::Good => Expression::Good,
        view_model::Expression::Failed | view_model::Expression::Bad => Expression::Bad,
    };
    (!words.is_empty()).then_some((words, expression))
}

fn carts<'a>(scene: &CityScene<'a>, site: u8) -> Vec<&'a Stored> {
    scene.record.values_of(scene.record.leader(site), parse_builtin(CART), scene.at)
}

/// Returns what a client has to say about a lost write, an undone removal or sibling carts.
fn complaint(scene: &CityScene, client: u8, site: u8) -> Option<Remark> {
    let record = scene.record;
    let carts = carts(scene, site);
    let removal = |item: ShortStr| format!("I removed the\u{a0}{item}!");
    if let Some(lost) = record.recent_losses(scene.at).into_iter().find(|lost| lost.client == client) {
        let removed = record.write_of(lost.id).and_then(|write| write.removed.first());
        let words = match (&lost.command, removed) {
            (Command::Add(item), _) => {
                format!("Where {} my\u{a0}{item}?", if item.as_str() == "eggs" { "are" } else { "is" })
            }
            (_, Some(item)) => removal(*item),
            (Command::Write(value @ (Value::Number(_) | Value::Word(_))), _) => format!("Where is my\u{a0}{value}?"),
            _ => "Where is my\u{a0}change?".to_owned(),
        };
        return Some((words, Expression::Bad));
    }
    let mut undone = carts.iter().flat_map(|cart| record.undone_removals(cart));
    if let Some((_, item)) = undone.find(|(write, _)| record.facts.operation(write.version.op).client == client) {
        return Some((removal(item), Expression::Bad));
    }
    (carts.len() > 1).then(|| ("Which cart?".to_owned(), Expression::Calm))
}

/// Describes a request while it is under way, and then its result.
fn result(scene: &CityScene, request: &Operation) -> Remark {
    if request.returned.is_none_or(|returned| returned > scene.at) {
        return (if request.command.is_write() { "Writing…" } else { "Reading…" }.to_owned(), Expression::Calm);
    }
    let words = match (&request.outcome, &request.command) {
        (Outcome::Done(_), Command::Read) => format!("Got {}", values_read(request)),
        (Outcome::Done(_), Command::Add(item)) => format!("Added {item}"),
        (Outcome::Done(_), Command::Increment(amount)) => format!("Added {amount}"),
        (Outcome::Done(_), Command::Withdraw(amount)) => format!("Withdrew {amount}"),
        (Outcome::Done(_), Command::Write(value)) => saved(scene, request, value),
        (Outcome::Declined(_), _) => "Declined".to_owned(),
        _ => "Timed out".to_owned(),
    };
    // A lost write has a complaint of its own, and siblings are not an error.
    let is_wrong = |kind| !matches!(kind, AnomalyKind::Conflict | AnomalyKind::LostWrite);
    let is_bad = scene.record.facts.anomaly_of(request.id, scene.at).is_some_and(|anomaly| is_wrong(anomaly.kind));
    (words, if is_bad { Expression::Bad } else { Expression::Good })
}

fn saved(scene: &CityScene, request: &Operation, value: &Value) -> String {
    if let Value::Set(_) = value
        && let Some(write) = scene.record.write_of(request.id)
    {
        if let Some(item) = write.removed.first() {
            return format!("Removed {item}");
        }
        if write.resolves_siblings {
            return "Merged them".to_owned();
        }
    }
    format!("Saved {}", strings::value(value))
}

fn values_read(request: &Operation) -> String {
    let mut values: Vec<&Value> = request.outcome.seen().iter().map(|seen| &seen.value).collect();
    values.dedup();
    match values[..] {
        [] => "nothing".to_owned(),
        [Value::Set(_), _, ..] => format!("{} siblings", values.len()),
        _ => join_words(&values.into_iter().map(strings::value).collect::<Vec<_>>(), "and"),
    }
}

/// Draws a button for each item, which adds it or removes it.
fn buttons(scene: &CityScene, site: u8, tray: Area) -> Html {
    let carts = carts(scene, site);
    let buttons = (0..).zip(GOODS).map(|(index, name)| {
        let column = tray.column(index, GOODS.len() as i32);
        let room = area(column.x + 1, column.y, column.width - 2, column.height);
        let is_in_cart = carts.iter().flat_map(|cart| items(&cart.value)).any(|item| item.as_str() == name);
        item_button(scene, site, name, is_in_cart, room)
    });
    buttons.collect()
}

fn item_button(scene: &CityScene, site: u8, name: &'static str, is_in_cart: bool, room: Area) -> Html {
    let tone = if is_in_cart { Tone::Ghost } else { Tone::Wash };
    let sign = if is_in_cart { '−' } else { '+' };
    let [x, y] = room.centre();
    let content = html! {
        <g class={tone.class()}>
            { rounded_rect(if is_in_cart { Tone::Plain } else { tone }, room.corner(), room.size(), 5) }
            { placed([x, y - 7], 72, good(name)) }
            { text("toned", [x, y + 17], SMALL, format!("{sign}{name}")) }
        </g>
    };

    let label = format!("{} {name} for {}", if is_in_cart { "Remove" } else { "Add" }, person(site));
    let target = PressTarget { press: CartPress::Toggle(site, name), label, corner: room.corner(), size: room.size() };
    scene.inputs.presses.button(target, content)
}

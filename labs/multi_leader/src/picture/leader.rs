//! Draws a leader: its name, its values with their timestamps or version vectors, its followers and its faults.

use faultline_lab_kit::editing::presses::PressTarget;
use faultline_model::sim::history::Command;
use faultline_model::units::ids::ShortStr;
use faultline_viz::cluster::actions::fault_labels;
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::names::Names;
use faultline_viz::shapes::{SMALL, Tone, chip, pressable, rect, server_box, stroke, text};
use yew::prelude::*;

use super::CityScene;
use super::layout::{Area, area};
use super::values::{cart, fitted_text, is_cart, keyed_value};
use crate::run::record::{Stored, items};
use crate::settings::presses::{CART, CartPress};
use crate::strings::{self, city};

const HEADER_HEIGHT: i32 = 24;
const FOLLOWERS_HEIGHT: i32 = 22;
const ROW_HEIGHT_MIN: i32 = 14;
/// The side of the menu button.
const MENU_SIZE: i32 = 26;

pub fn leader(scene: &CityScene, site: u8, frame: Area) -> Html {
    let replica = scene.record.leader(site);
    let is_down = scene.record.replica(replica, scene.at).is_down;
    let followers_height = if scene.record.protocol().followers > 0 { FOLLOWERS_HEIGHT } else { 0 };
    let [header, rest] = frame.split_top(HEADER_HEIGHT);
    let [body, footer] = rest.split_top(rest.height - followers_height);
    let body = area(body.x + 4, body.y, body.width - 8, body.height - 4);
    html! {
        <g>
            <g class={scene.dimming(Participant::Server(replica))} aria-hidden="true">
                <g class={classes!("server", is_down.then_some("down"))}>{ server_box(frame.centre(), frame.size()) }</g>
                { name(site, header) }
                <g class={classes!("stored", is_down.then_some("faded"))}>{ holdings(scene, site, body) }</g>
            </g>
            <g>{ for menu_button(scene, site, header) }</g>
            { followers(scene, replica, footer) }
            <g>{ for status(scene, replica, frame) }</g>
        </g>
    }
}

fn name(site: u8, header: Area) -> Html {
    let baseline = header.y + 18;
    html! {
        <>
            { text("start", [header.x + 7, baseline], 16, city(site)) }
            <g class={Tone::Ghost.class()}>{ text("start toned", [header.x + 53, baseline], SMALL, "leader") }</g>
        </>
    }
}

fn menu_button(scene: &CityScene, site: u8, header: Area) -> Option<Html> {
    let on_press = scene.menu_opener(Participant::Server(scene.record.leader(site)))?;
    let button = area(header.right() - MENU_SIZE - 2, header.y, MENU_SIZE, MENU_SIZE);
    let [x, y] = button.centre();
    let content = html! {
        <>
            { stroke("thick", format!("M{} {y}h.01m6 0h.01m6 0h.01", x - 6), Tone::Pen) }
            { rect("touch-target", button.corner(), button.size()) }
        </>
    };
    Some(pressable(format!("More faults for {}", city(site)), None, on_press, content))
}

fn holdings(scene: &CityScene, site: u8, body: Area) -> Html {
    let values = &scene.record.replica(scene.record.leader(site), scene.at).values;
    let Some(first) = values.first() else {
        return if scene.has_cart {
            cart(split_metadata(body)[0], &[], &[])
        } else {
            html! { <g class={Tone::Ghost.class()}>{ fitted_text("toned", body, 14, "empty") }</g> }
        };
    };
    if values.iter().any(|other| other.key != first.key) {
        return rows(values, body, &|stored, room| keyed_value(room, stored.key, &stored.value));
    }
    let content = rows(values, body, &|stored, room| version(scene, stored, room));
    if values.len() == 1 {
        return content;
    }
    let siblings = html! { <g class="siblings">{ rect(Tone::Glow, body.corner(), body.size()) }{ content }</g> };
    if !scene.offers_cart() || first.key.as_str() != CART {
        return siblings;
    }
    let label = format!("Merge the siblings in {}", city(site));
    let target = PressTarget { press: CartPress::Merge(site), label, corner: body.corner(), size: body.size() };
    scene.inputs.presses.button(target, siblings)
}

/// Draws a row for each value. If they do not all fit, the last row lists the rest.
fn rows(values: &[Stored], body: Area, draw: &dyn Fn(&Stored, Area) -> Html) -> Html {
    let n_values = values.len() as i32;
    let n_rows = n_values.min((body.height / ROW_HEIGHT_MIN).max(1));
    let row = |(index, stored): (i32, &Stored)| {
        let room = body.row(index, n_rows);
        if index + 1 < n_rows || n_rows == n_values {
            return draw(stored, room);
        }
        let rest: Vec<String> = values[index as usize..].iter().map(|stored| strings::value(&stored.value)).collect();
        fitted_text("", room, SMALL, &rest.join(" | "))
    };
    (0..n_rows).zip(values).map(row).collect()
}

/// Divides a row between a value and its metadata, which goes below it if there is room.
fn split_metadata(room: Area) -> [Area; 2] {
    match room.height {
        100.. => room.split_top(room.height - 50),
        80.. => room.split_top(room.height - 32),
        48.. => room.split_top(room.height - 18),
        _ => room.split_left(room.width * 11 / 20),
    }
}

/// Draws a value with its timestamp or version vector.
fn version(scene: &CityScene, stored: &Stored, room: Area) -> Html {
    let [above, below] = split_metadata(room);
    let value = if is_cart(stored.key, &stored.value) {
        cart(above, items(&stored.value), &wrong_items(scene, stored))
    } else {
        keyed_value(above, stored.key, &stored.value)
    };
    let (name, metadata) = scene.metadata(stored);
    let has_name = room.height >= 80;
    let [title, below] = below.split_top(if has_name { 14 } else { 0 });
    html! {
        <>
            { value }
            <g class={Tone::Ghost.class()}>{ for has_name.then(|| fitted_text("toned", title, SMALL, name)) }</g>
            { fitted_text("pen", below, if has_name { 18 } else { 14 }, &metadata) }
        </>
    }
}

/// Returns the items of a cart that are missing although they were added, or present although they were removed.
fn wrong_items(scene: &CityScene, stored: &Stored) -> Vec<ShortStr> {
    let mut wrong: Vec<ShortStr> = scene.record.undone_removals(stored).iter().map(|(_, item)| *item).collect();
    let present = items(&stored.value);
    for lost in scene.record.recent_losses(scene.at).into_iter().filter(|lost| lost.key == stored.key) {
        match lost.command {
            Command::Add(item) if !present.contains(&item) => wrong.push(item),
            _ => {
                let removed = scene.record.write_of(lost.id).into_iter().flat_map(|write| &write.removed);
                wrong.extend(removed.filter(|item| present.contains(item)));
            }
        }
    }
    wrong
}

/// Draws each follower as a chip that says whether it has what its leader has.
fn followers(scene: &CityScene, leader: u8, footer: Area) -> Html {
    let n_followers = scene.record.protocol().followers;
    let footer = area(footer.x + 3, footer.y, footer.width - 6, footer.height - 4);
    let chips = (0..n_followers).map(|index| {
        let room = footer.column(index.into(), n_followers.into());
        follower(scene, leader, leader + 1 + index, room)
    });
    html! { <g>{ for chips }</g> }
}

fn follower(scene: &CityScene, leader: u8, replica: u8, room: Area) -> Html {
    let state = scene.record.replica(replica, scene.at);
    let (tone, status) = if state.is_down {
        (Tone::Ghost, "down")
    } else if state.values == scene.record.replica(leader, scene.at).values {
        (Tone::Well, "in sync")
    } else {
        (Tone::Glow, "behind")
    };
    let role = if scene.record.protocol().followers == 1 { "follower " } else { "" };
    let label = format!("{role}{} {status}", Names::LETTERS.server(replica));

    html! {
        <g class={scene.dimming(Participant::Server(replica))}>
            { chip(room.centre(), [room.width - 2, room.height], tone, SMALL, &label) }
        </g>
    }
}

/// Draws a chip on the lower edge: what "Why?" says about the data centre, or else its leader's faults.
fn status(scene: &CityScene, leader: u8, frame: Area) -> Option<Html> {
    let replicas = leader..=leader + scene.record.protocol().followers;
    let spotlight = scene.spotlight.filter(|it| replicas.clone().any(|replica| it.servers >> replica & 1 == 1));
    let (tone, label) = match spotlight {
        Some(spotlight) => (Tone::Lit, spotlight.tag.text.to_owned()),
        None if scene.record.replica(leader, scene.at).is_down => (Tone::Red, "down".to_owned()),
        None => (Tone::Glow, fault_labels(scene.actions, scene.at, leader).join(", ")),
    };
    let width = 6 * label.chars().count() as i32 + 14;
    (!label.is_empty()).then(|| chip([frame.centre()[0], frame.bottom() + 4], [width, 16], tone, SMALL, &label))
}

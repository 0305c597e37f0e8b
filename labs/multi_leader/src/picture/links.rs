//! Draws the links of the topology, and the updates that travel along them.

use faultline_lab_kit::editing::presses::{PressTarget, press_button};
use faultline_model::protocols::multi_leader::Topology;
use faultline_model::sim::scenario::Action;
use faultline_ui::icon::{LINK, SCISSORS};
use faultline_viz::cluster::actions::{is_link_down, link_between};
use faultline_viz::cluster::canvas::Press;
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::shapes::{
    SMALL, Tone, along, arrow, curve_path, disc, path, rounded_rect, straight, stroke, text, toned_glyph,
};
use yew::prelude::*;

use super::CityScene;
use super::layout::{Area, CityLayout};
use super::values::bare_value;
use crate::run::record::Update;
use crate::settings::presses::CartPress;
use crate::strings::city;

/// The most updates that are drawn at once.
const UPDATES_MAX: usize = 8;
const UPDATE_SIZE: [i32; 2] = [62, 24];

/// Returns the pairs of data centres that exchange updates. In a ring, the first sends to the second.
pub fn pairs(scene: &CityScene) -> Vec<[u8; 2]> {
    match scene.record.protocol().topology {
        _ if scene.n_sites() == 2 => vec![[0, 1]],
        Topology::AllToAll => vec![[0, 1], [0, 2], [1, 2]],
        Topology::Ring => vec![[0, 1], [1, 2], [2, 0]],
        Topology::Star => vec![[0, 1], [0, 2]],
    }
}

pub fn is_cut(scene: &CityScene, pair: [u8; 2]) -> bool {
    let [one, other] = pair.map(|site| Participant::Server(scene.record.leader(site)));
    is_link_down(scene.actions, scene.at, one, other)
}

pub fn links(scene: &CityScene, layout: &CityLayout) -> Html {
    html! { <g>{ for pairs(scene).into_iter().map(|pair| link(scene, layout, pair)) }</g> }
}

fn link(scene: &CityScene, layout: &CityLayout, pair: [u8; 2]) -> Html {
    let ends = layout.link(pair[0], pair[1]);
    let is_cut = is_cut(scene, pair);
    let (class, tone) = if is_cut { ("dashed", Tone::Grey) } else { ("", Tone::Ink) };
    let is_one_way = scene.n_sites() > 2 && scene.record.protocol().topology == Topology::Ring;
    let curve = straight(ends[0], ends[1]);
    let wire = if is_one_way { arrow(class, curve, tone) } else { stroke(class, curve_path(curve), tone) };
    let middle = along(ends, 50);
    html! {
        <g class="leader-link">
            { wire }
            <g>{ for is_cut.then(|| rift(middle, scene.n_sites())) }</g>
            <g>{ for handle(scene, pair, middle) }</g>
        </g>
    }
}

/// Draws the zigzag of a partition across a link.
fn rift([x, y]: [i32; 2], n_sites: u8) -> Html {
    let (n_teeth, step) = if n_sites == 2 { (4, 15) } else { (2, 11) };
    let teeth = format!("l8 {step}l-8 {step}").repeat(n_teeth as usize);
    let zigzag = format!("M{} {}{teeth}", x - 4, y - n_teeth * step);
    html! { <g class="rift">{ path("glow", zigzag.clone()) }{ path("", zigzag) }</g> }
}

/// Draws the button that cuts or repairs a link, if that is offered.
fn handle(scene: &CityScene, pair: [u8; 2], middle: [i32; 2]) -> Option<Html> {
    let is_cut = is_cut(scene, pair);
    let verb = if is_cut { "Repair" } else { "Cut" };
    let label = format!("{verb} the link between {} and {}", city(pair[0]), city(pair[1]));
    let area = Area::around(middle, if scene.n_sites() == 2 { [44; 2] } else { [34; 2] });
    let content = html! {
        <>{ disc(middle, 14, Tone::Ink) }{ toned_glyph(if is_cut { LINK } else { SCISSORS }, middle, Tone::Pen) }</>
    };
    if !scene.is_live() {
        let press = if is_cut { CartPress::Repair(pair) } else { CartPress::Cut(pair) };
        let target = PressTarget { press, label, corner: area.corner(), size: area.size() };
        return scene.inputs.presses.are_offered().then(|| scene.inputs.presses.button(target, content));
    }
    let link = link_between(pair.map(|site| scene.record.leader(site)));
    let action = if is_cut { Action::Heal(Some(link)) } else { Action::Partition(link) };
    let target = PressTarget { press: Press::Act(action), label, corner: area.corner(), size: area.size() };
    let is_awaited = false;
    Some(press_button(target, is_awaited, scene.inputs.on_press.as_ref()?, content))
}

pub fn updates(scene: &CityScene, layout: &CityLayout) -> Html {
    let newest = scene.record.in_flight(scene.at).into_iter().rev().take(UPDATES_MAX).rev();
    html! { <g class="updates">{ for newest.map(|flying| update(scene, layout, flying)) }</g> }
}

fn update(scene: &CityScene, layout: &CityLayout, Update { from, to, entry, message }: &Update) -> Html {
    let is_held = message.was_held && message.due <= scene.at;
    let duration = (message.due - message.sent).0.max(1);
    let percent = ((scene.at - message.sent).0 * 100 / duration).min(100) as i32;
    let link = layout.link(*from, *to);
    // An update stays between the leaders, so that it does not hide their values.
    let [x, y] = along(link, 30 + percent * 2 / 5);
    // The two directions have a lane each.
    let lane = if scene.n_sites() == 2 { 32 } else { 13 };
    let room = Area::around([x, if from < to { y - lane } else { y + lane }], UPDATE_SIZE);
    let pointer = (link[1][0] - link[0][0]).signum();
    let [x, y] = room.centre();
    let tip = format!("M{} {}l{} 6l{} 6Z", x + pointer * room.width / 2, y - 6, pointer * 7, pointer * -7);
    let tone = if is_held { Tone::Glow } else { Tone::Wash };
    html! {
        <g class={tone.class()}>
            { path("arrowhead", tip) }
            { rounded_rect(tone, room.corner(), room.size(), 6) }
            { bare_value(room.inset(2), entry.key, &entry.version.value) }
            <g>{ for is_held.then(|| text("haloed", [x, room.y - 3], SMALL, "held")) }</g>
        </g>
    }
}

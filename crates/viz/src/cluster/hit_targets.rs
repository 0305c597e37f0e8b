//! Hit targets of the cluster view. Clicking a server crashes or restarts it, clicking a link partitions or heals it,
//! and the three dots open a menu of further actions.
//!
//! The targets are transparent buttons over the drawing, so focus and hover survive its re-rendering on every frame.
//! One target is in the tab order; the arrow keys reach the others.

use std::rc::Rc;

use faultline_model::sim::scenario::{Action, Links};
use faultline_platform::browser;
use faultline_ui::icon::{LINK, SCISSORS};
use faultline_ui::memo::memo;
use web_sys::Element;
use yew::prelude::*;

use super::actions::to_endpoint;
use super::canvas::Press;
use super::layout::{ClusterLayout, LinkCurve, PictureStyle};
use super::snapshot::ClusterSnapshot;
use super::view_model::Participant;
use crate::shapes::{Point, Rect, circle, coord, curve_path, rounded_rect, translate};

/// In a row, a narrower server has no menu, which would take the presses that are meant to crash it.
const MENU_WIDTH_MIN: f64 = 50.0;

/// Identifies a clickable element of the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetId {
    Server(u8),
    /// A network link, by its index in the layout.
    Link(usize),
    /// The button that partitions the whole network.
    Partition,
    /// A server's menu of further actions.
    Menu(u8),
    /// A client's menu of requests.
    Client(u8),
}

/// A clickable element with its position, state and action.
#[derive(Debug, Clone, PartialEq)]
pub struct HitTarget {
    pub id: TargetId,
    pub at: Point,
    pub label: String,
    pub is_broken: bool,
    pub press: Press,
}

/// Lists the hit targets. `is_divided` is whether the layout's partition, if it has one, is in force.
pub fn hit_targets(
    layout: &ClusterLayout,
    snapshot: &ClusterSnapshot,
    is_divided: bool,
    has_client_menus: bool,
) -> Vec<HitTarget> {
    let mut all: Vec<HitTarget> =
        layout.partition_links.iter().map(|links| partition_target(links, is_divided, layout)).collect();
    for (index, link) in layout.links.iter().enumerate() {
        if link.can_partition && snapshot.shows_link(layout, index) {
            all.push(link_target(index, link, snapshot.is_link_down[index], layout));
        }
    }

    let servers = || (0..).zip(&layout.servers);
    all.extend(servers().map(|(server, rect)| server_target(server, *rect, snapshot.is_down(server), layout)));
    let with_menu = servers().filter(|(_, rect)| !layout.style.is_row() || rect.size.0 >= MENU_WIDTH_MIN);
    all.extend(with_menu.map(|(server, rect)| menu_target(server, *rect, layout)));

    if has_client_menus {
        let clients = (0..).zip(&layout.clients);
        all.extend(clients.filter_map(|(client, slot)| Some(client_target(client, (*slot)?.at, layout))));
    }
    all
}

fn server_target(server: u8, rect: Rect, is_broken: bool, layout: &ClusterLayout) -> HitTarget {
    let (verb, action) =
        if is_broken { ("Restart", Action::Restart(server)) } else { ("Crash", Action::Crash(server)) };
    let label = format!("{verb} {}", layout.name(Participant::Server(server)));
    HitTarget { id: TargetId::Server(server), at: rect.centre, label, is_broken, press: Press::Act(action) }
}

fn link_target(index: usize, link: &LinkCurve, is_broken: bool, layout: &ClusterLayout) -> HitTarget {
    let (a, b) = link.ends;
    let links = Links::Between(vec![vec![to_endpoint(a)], vec![to_endpoint(b)]]);
    let (verb, action) =
        if is_broken { ("Repair", Action::Heal(Some(links))) } else { ("Cut", Action::Partition(links)) };
    let label = format!("{verb} the link between {} and {}", layout.name(a), layout.name(b));
    HitTarget { id: TargetId::Link(index), at: link.mark(), label, is_broken, press: Press::Act(action) }
}

/// Returns the three dots at the top right corner of a server's box.
fn menu_target(server: u8, rect: Rect, layout: &ClusterLayout) -> HitTarget {
    let inset = if layout.style.is_row() {
        (if layout.is_narrow { 8.5 } else { 13.0 }, 10.0)
    } else if layout.is_in_pixels() {
        (if layout.style == PictureStyle::Column { 19.0 } else { 11.0 }, 5.5)
    } else if rect.is_flat() {
        (9.0, -8.0)
    } else if layout.is_narrow {
        (12.0, 11.0)
    } else {
        (16.0, 14.0)
    };
    let at = (rect.right() - inset.0, rect.top() + inset.1);

    let participant = Participant::Server(server);
    let label = format!("More faults for {}", layout.name(participant));
    HitTarget { id: TargetId::Menu(server), at, label, is_broken: false, press: Press::Menu(participant) }
}

fn client_target(client: u8, at: Point, layout: &ClusterLayout) -> HitTarget {
    let participant = Participant::Client(client);
    let label = format!("Send a request as {}", layout.name(participant));
    HitTarget { id: TargetId::Client(client), at, label, is_broken: false, press: Press::Menu(participant) }
}

/// Returns the target that partitions the whole network.
fn partition_target(links: &Links, is_broken: bool, layout: &ClusterLayout) -> HitTarget {
    let (label, action) = if is_broken {
        ("Heal the network", Action::Heal(Some(links.clone())))
    } else {
        ("Partition the network", Action::Partition(links.clone()))
    };
    let at = layout.partition_knob.unwrap_or_default();
    HitTarget { id: TargetId::Partition, at, label: label.to_owned(), is_broken, press: Press::Act(action) }
}

/// Renders the targets as buttons with arrow-key navigation. The one with index `suggested` is highlighted.
pub fn buttons(
    all: &[HitTarget],
    layout: &Rc<ClusterLayout>,
    suggested: Option<usize>,
    on_press: &Callback<Press>,
) -> Html {
    let presses: Vec<Press> = all.iter().map(|hit| hit.press.clone()).collect();
    let positions = all.iter().map(|hit| arrow_position(hit, layout)).collect();
    let onkeydown = roving_keys(positions, on_press.reform(move |nth: usize| presses[nth].clone()));
    let is_first = |hit: &HitTarget| matches!(hit.id, TargetId::Server(_) | TargetId::Partition);
    let first = all.iter().position(is_first).unwrap_or(0);
    let button = |(index, hit): (usize, &HitTarget)| {
        let on_press = on_press.clone();
        // Memoised, because an action changes few of the buttons.
        let state = (index == first, Some(index) == suggested);
        let view = memo((hit.clone(), layout.clone(), state, index), move |(hit, layout, state, index)| {
            let press = hit.press.clone();
            button(hit, layout, *state, *index, on_press.reform(move |_| press.clone()))
        });
        // Keyed, so that a new server's links do not take over the buttons that follow them.
        html! { <key={format!("{:?}", hit.id)}>{ view }</> }
    };
    html! { <g class="hands" {onkeydown}>{ for all.iter().enumerate().map(button) }</g> }
}

/// Returns where the arrow keys find a target. In a row, a menu is above its server, so that Right leads to the next server.
fn arrow_position(hit: &HitTarget, layout: &ClusterLayout) -> Point {
    match hit.id {
        TargetId::Menu(server) if layout.style.is_row() => (layout.servers[usize::from(server)].centre.0, hit.at.1),
        _ => hit.at,
    }
}

/// Returns the key handler for a group of targets, each of which has its index in `data-hand`. The arrow keys move
/// between their positions, and Enter presses one.
pub fn roving_keys(positions: Vec<Point>, on_press: Callback<usize>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let Some((element, pressed)) = event_target(&event).filter(|(_, nth)| *nth < positions.len()) else { return };
        let direction = match event.key().as_str() {
            "Enter" | " " => {
                event.prevent_default();
                return on_press.emit(pressed);
            }
            "ArrowLeft" => (-1.0, 0.0),
            "ArrowRight" => (1.0, 0.0),
            "ArrowUp" => (0.0, -1.0),
            "ArrowDown" => (0.0, 1.0),
            _ => return,
        };
        event.prevent_default();
        // Search the same picture, because compared systems have the same indices.
        let sibling = |next| element.parent_element()?.query_selector(&format!("[data-hand='{next}']")).ok()?;
        nearest_in_direction(&positions, pressed, direction).and_then(sibling).iter().for_each(browser::focus_element);
    })
}

/// Renders one target. `is_first` puts it in the tab order, and `is_suggested` highlights it.
fn button(
    hit: &HitTarget,
    layout: &ClusterLayout,
    (is_first, is_suggested): (bool, bool),
    index: usize,
    onclick: Callback<MouseEvent>,
) -> Html {
    let kind = match hit.id {
        TargetId::Server(_) | TargetId::Client(_) => "box",
        TargetId::Partition => "knob",
        TargetId::Link(_) => "wire",
        TargetId::Menu(_) => "more",
    };
    let class = classes!("hand", kind, hit.is_broken.then_some("broken"), is_suggested.then_some("asked"));
    html! {
        <g {class} role="button" data-hand={index.to_string()} {onclick} tabindex={if is_first { "0" } else { "-1" }}
            aria-label={hit.label.clone()}>
            { shape(hit, layout) }
            <title>{ hit.label.clone() }</title>
        </g>
    }
}

/// Returns the button that received a key event, and its index.
fn event_target(event: &KeyboardEvent) -> Option<(Element, usize)> {
    let element = event.target_dyn_into::<Element>()?.closest("[data-hand]").ok()??;
    let index = element.get_attribute("data-hand")?.parse().ok()?;
    Some((element, index))
}

/// Returns the nearest target in a direction, penalising sideways distance.
fn nearest_in_direction(positions: &[Point], from: usize, (dx, dy): Point) -> Option<usize> {
    let (x, y) = *positions.get(from)?;
    let cost = |point: &Point| {
        let u = point.0 - x;
        let v = point.1 - y;
        let ahead = u * dx + v * dy;
        let aside = (u * dy).abs() + (v * dx).abs();
        (ahead > 4.0).then_some(ahead + 2.2 * aside)
    };
    let ahead = positions.iter().enumerate().filter_map(|(index, at)| Some((index, cost(at)?)));
    ahead.min_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(index, _)| index)
}

fn shape(hit: &HitTarget, layout: &ClusterLayout) -> Html {
    let (x, y) = hit.at;
    match hit.id {
        TargetId::Server(index) => {
            let rect = layout.servers[usize::from(index)];
            let margin = if rect.size.1 < 30.0 || rect.size.0 < 40.0 { 2.0 } else { 5.0 };
            let size = (rect.size.0 + 2.0 * margin, rect.size.1 + 2.0 * margin);
            rounded_rect("", (rect.left() - margin, rect.top() - margin), size, 5)
        }
        TargetId::Link(index) => html! {
            <>
                <path class="reach" d={curve_path(layout.links[index].curve)} />
                { circle("", (x, y), layout.small_font() + 2.0) }
                <path class="icon" transform={translate((x, y))} d={SCISSORS} />
            </>
        },
        TargetId::Client(client) => {
            let radius = layout.clients[usize::from(client)].map_or(0.0, |slot| (46.0 * slot.scale).max(22.0));
            rounded_rect("", (x - radius, y - radius), (2.0 * radius, 2.0 * radius), 8)
        }
        TargetId::Partition => html! {
            <>
                { circle("", (x, y), 14) }
                <path class="icon" transform={translate((x, y))} d={if hit.is_broken { LINK } else { SCISSORS }} />
            </>
        },
        TargetId::Menu(index) => menu_shape(hit.at, layout.servers[usize::from(index)], layout),
    }
}

/// Renders a server's three dots, and the area around them that takes a press.
fn menu_shape((x, y): Point, server: Rect, layout: &ClusterLayout) -> Html {
    let dots = format!("M{0} {3}h.01M{1} {3}h.01M{2} {3}h.01", coord(x - 6.0), coord(x), coord(x + 6.0), coord(y));
    html! {
        <>
            if layout.is_in_pixels() {
                <rect x={coord(x - 12.0)} y={coord(y - 10.0)} width="25" height="25" rx="4" />
            } else if server.is_flat() {
                <rect x={coord(x - 14.0)} y={coord(y - 14.0)} width="28" height="24" rx="4" />
            } else if server.size.0 < 80.0 {
                // The middle of a small box must still crash or restart it.
                <rect x={coord(x - 8.0)} y={coord(y - 16.0)} width="26" height="24" rx="4" />
            } else {
                <rect x={coord(x - 20.0)} y={coord(y - 16.0)} width="38" height="32" rx="4" />
            }
            <path class="dots" d={dots} />
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_move_to_the_nearest_target() {
        let positions = [(0.0, 0.0), (100.0, 0.0), (50.0, 40.0), (0.0, 100.0)];
        assert_eq!(nearest_in_direction(&positions, 0, (1.0, 0.0)), Some(1));
        assert_eq!(nearest_in_direction(&positions, 0, (0.0, 1.0)), Some(3));
        assert_eq!(nearest_in_direction(&positions, 2, (0.0, -1.0)), Some(0));
        assert_eq!(nearest_in_direction(&positions, 0, (-1.0, 0.0)), None);
    }
}

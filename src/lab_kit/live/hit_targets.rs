//! Hit targets of the cluster view. Clicking a server crashes or restarts it, clicking a link partitions or heals it,
//! and the three dots open a menu of further actions.
//!
//! The targets are transparent buttons over the drawing, so focus and hover survive its re-rendering on every frame.
//! One target is in the tab order; the arrow keys reach the others.

use std::rc::Rc;

use faultline_model::scenario::{Action, Links};
use web_sys::Element;
use yew::prelude::*;

use super::actions::endpoint;
use super::draw::{curve, n, name};
use super::layout::{Board, Cable, Frame, Point, along};
use super::snapshot::Standing;
use super::view_model::End;
use crate::platform::browser;
use crate::ui::memo::same;

/// Identifies a clickable element of the cluster view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Server(u8),
    /// A network link, by its index in the layout.
    Cable(usize),
    /// The line that partitions the whole network.
    Divide,
    /// A server's menu of further actions.
    More(u8),
}

/// A clickable element with its position, state and action.
#[derive(Debug, Clone, PartialEq)]
pub struct Thing {
    pub target: Target,
    pub at: Point,
    pub label: String,
    pub is_broken: bool,
    /// `None` for a target that only opens a menu.
    pub action: Option<Action>,
}

/// Lists the hit targets. For a lab with a single partition line, `partition` holds its links and whether they are
/// down.
pub fn things(board: &Board, standing: &Standing, divide: Option<(&Links, bool)>) -> Vec<Thing> {
    let server = |(place, frame): (u8, &Frame)| {
        let is_down = standing.is_down(place);
        let name = name(End::Server(place));
        let (label, action) = match is_down {
            true => (format!("Start {name}"), Action::Restart(place)),
            false => (format!("Crash {name}"), Action::Crash(place)),
        };
        Thing { target: Target::Server(place), at: frame.at, label, is_broken: is_down, action: Some(action) }
    };
    let cable = |(place, cable): (usize, &Cable)| {
        let (a, b) = cable.ends;
        let links = Links::Between(vec![vec![endpoint(a)], vec![endpoint(b)]]);
        let is_broken = standing.cut[place];
        let (verb, action) = match is_broken {
            true => ("Mend", Action::Heal(Some(links))),
            false => ("Cut", Action::Partition(links)),
        };
        let label = format!("{verb} the cable between {} and {}", name(a), name(b));
        let at = along(cable.curve, 0.5);
        Thing { target: Target::Cable(place), at, label, is_broken, action: Some(action) }
    };
    let more = |(place, frame): (u8, &Frame)| {
        let inset = if board.is_tall { (12.0, 11.0) } else { (16.0, 14.0) };
        let at = (frame.right() - inset.0, frame.top() + inset.1);
        let label = format!("More for {}", name(End::Server(place)));
        Thing { target: Target::More(place), at, label, is_broken: false, action: None }
    };
    let mut all: Vec<Thing> = divide.map(|(links, is_cut)| across(links, is_cut, board)).into_iter().collect();
    all.extend(board.cables.iter().enumerate().filter(|(_, cable)| cable.is_cuttable).map(cable));
    all.extend((0..).zip(&board.servers).map(server));
    if divide.is_none() {
        all.extend((0..).zip(&board.servers).map(more));
    }
    all
}

/// Returns the target for the partition line.
fn across(links: &Links, is_broken: bool, board: &Board) -> Thing {
    let (label, action) = match is_broken {
        true => ("Mend the network", Action::Heal(Some(links.clone()))),
        false => ("Cut the network", Action::Partition(links.clone())),
    };
    let place = (board.size.0 / 2.0, board.divide.unwrap_or_default());
    Thing { target: Target::Divide, at: place, label: label.to_owned(), is_broken, action: Some(action) }
}

/// Renders the targets as buttons with arrow-key navigation. `on_press` receives the index of the pressed target.
pub fn buttons(
    all: &[Thing],
    board: &Rc<Board>,
    first: usize,
    is_asked: Option<Target>,
    on_press: &Callback<usize>,
) -> Html {
    let places: Vec<Point> = all.iter().map(|thing| thing.at).collect();
    let onkeydown = {
        let on_press = on_press.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(pressed) = pressed(&event) else { return };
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
            if let Some(next) = next(&places, pressed, direction) {
                browser::reach(&format!(".living [data-hand='{next}']"));
            }
        })
    };
    let button = |(place, thing): (usize, &Thing)| {
        let (is_asked, on_press) = (is_asked == Some(thing.target), on_press.clone());
        // Memoised, because an action changes few of the buttons.
        same((thing.clone(), board.clone(), place == first, is_asked), move |(thing, board, is_first, is_asked)| {
            button(thing, board, (*is_first, *is_asked), place, on_press.reform(move |_| place))
        })
    };
    html! { <g class="hands" {onkeydown}>{ for all.iter().enumerate().map(button) }</g> }
}

/// Renders one target. `is_first` puts it in the tab order, and `is_suggested` highlights it.
fn button(
    thing: &Thing,
    board: &Board,
    (is_first, is_asked): (bool, bool),
    place: usize,
    onclick: Callback<MouseEvent>,
) -> Html {
    let kind = match thing.target {
        Target::Server(_) => "box",
        Target::Cable(_) => "wire",
        Target::Divide => "divide",
        Target::More(_) => "more",
    };
    let class = classes!("hand", kind, thing.is_broken.then_some("broken"), is_asked.then_some("asked"));
    html! {
        <g {class} role="button" data-hand={place.to_string()} {onclick} tabindex={if is_first { "0" } else { "-1" }}
            aria-label={thing.label.clone()}>
            { shape(thing, board) }
            <title>{ thing.label.clone() }</title>
        </g>
    }
}

/// Returns the index of the button that received a key event.
fn pressed(event: &KeyboardEvent) -> Option<usize> {
    let hand = event.target_dyn_into::<Element>()?.closest("[data-hand]").ok()??;
    hand.get_attribute("data-hand")?.parse().ok()
}

/// Returns the nearest target in a direction, penalising sideways distance.
fn next(places: &[Point], from: usize, (dx, dy): Point) -> Option<usize> {
    let (x, y) = *places.get(from)?;
    let cost = |place: &Point| {
        let (u, v) = (place.0 - x, place.1 - y);
        let (ahead, aside) = (u * dx + v * dy, (u * dy).abs() + (v * dx).abs());
        (ahead > 4.0).then_some(ahead + 2.2 * aside)
    };
    let ahead = places.iter().enumerate().filter_map(|(place, at)| Some((place, cost(at)?)));
    ahead.min_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(place, _)| place)
}

const SCISSORS: &str =
    "M-5-8 4 4M5-8-4 4M-8.1 6a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0M2.9 6a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0";

fn shape(thing: &Thing, board: &Board) -> Html {
    let (x, y) = thing.at;
    match thing.target {
        Target::Server(place) => {
            let frame = board.servers[usize::from(place)];
            html! {
                <rect x={n(frame.left() - 5.0)} y={n(frame.top() - 5.0)} width={n(frame.size.0 + 10.0)}
                    height={n(frame.size.1 + 10.0)} rx="5" />
            }
        }
        Target::Cable(place) => html! {
            <>
                <path class="reach" d={curve(board.cables[place].curve)} />
                <circle cx={n(x)} cy={n(y)} r={if board.is_tall { "15" } else { "17" }} />
                <path class="icon" transform={format!("translate({} {})", n(x), n(y))} d={SCISSORS} />
            </>
        },
        Target::Divide => {
            let width = board.size.0;
            let torn = (0..=24).map(|at| {
                let x = width * f64::from(at) / 24.0;
                let y = y + if at % 2 == 0 { -7.0 } else { 7.0 };
                format!("{}{} {}", if at == 0 { "M" } else { "L" }, n(x), n(y))
            });
            html! {
                <>
                    <rect x="0" y={n(y - 20.0)} width={n(width)} height="40" />
                    <path class="dots" d={format!("M34 {}H{}", n(y), n(width))} />
                    <path class="torn" d={torn.collect::<String>()} />
                    <path class="icon" transform={format!("translate(18 {}) rotate(90)", n(y))} d={SCISSORS} />
                </>
            }
        }
        Target::More(_) => html! {
            <>
                <rect x={n(x - 20.0)} y={n(y - 16.0)} width="38" height="32" rx="4" />
                <path class="dots" d={format!("M{0} {3}h.01M{1} {3}h.01M{2} {3}h.01", n(x - 6.0), n(x), n(x + 6.0), n(y))} />
            </>
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_lead_to_the_nearest_thing_ahead() {
        let places = [(0.0, 0.0), (100.0, 0.0), (50.0, 40.0), (0.0, 100.0)];
        assert_eq!(next(&places, 0, (1.0, 0.0)), Some(1));
        assert_eq!(next(&places, 0, (0.0, 1.0)), Some(3));
        assert_eq!(next(&places, 2, (0.0, -1.0)), Some(0));
        assert_eq!(next(&places, 0, (-1.0, 0.0)), None);
    }
}

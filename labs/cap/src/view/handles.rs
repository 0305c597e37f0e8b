//! The picture of the three acts, in which the fault line and the two people can be dragged, pressed or moved by key.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::cluster::{ClusterLayout, Participant, participant_name};
use faultline_lab_kit::editing::drag_surface::{Phase, Pointer, index_in, use_drag_surface};
use faultline_model::units::tick::Tick;
use faultline_ui::icon::{LEFT_RIGHT, LINK, SCISSORS};
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::cluster::layout::RING_RADIUS;
use faultline_viz::shapes::{Handle, Point, Rect, centred_rect, circle, draggable, glyph, text};
use yew::prelude::*;

use super::director::Director;
use crate::picture::layout::acts_layout;
use crate::settings::{Act, Movable, SERVER_NAMES};

/// How far the pointer must move for a press to become a drag.
const DRAG_MIN: f64 = 5.0;
/// The width of the strip along the fault line that takes hold of it.
const LINE_REACH: f64 = 30.0;

/// A part that the pointer holds.
#[derive(Clone, Copy)]
struct Grab {
    movable: Movable,
    /// Where the pointer went down, and where the part then was.
    pointer_start: f64,
    start: f64,
    /// Where the part has been dragged to, once the press has become a drag.
    x: Option<f64>,
    /// Whether the drag has changed the scene, and so has its undo step.
    has_changed: bool,
}

#[derive(Properties)]
pub struct HandlesProps {
    pub canvas: Canvas,
    pub at: Tick,
    pub director: Rc<Director>,
}

/// Never equal, because the picture follows every frame.
impl PartialEq for HandlesProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn DraggablePicture(HandlesProps { canvas, at, director }: &HandlesProps) -> Html {
    let surface = use_drag_surface();
    let grab = use_memo((), |()| Cell::new(None::<Grab>));
    let redraw = use_force_update();

    let resting = canvas.layouts[0].clone();
    let held = grab.get().and_then(|grab| Some((grab.movable, grab.x?)));
    let layout = match held {
        Some(_) => Rc::new(acts_layout(director.split, director.session.config.nodes, resting.is_narrow, held)),
        None => resting.clone(),
    };

    let handles = handles(director, &layout, director.schedule.act_at(*at), held);
    let picture = Canvas { layouts: vec![layout], input: None, handles, ..canvas.clone() }.svg(0, *at);
    let size = [resting.size.0 as i32, resting.size.1 as i32];

    let onkeydown = key_handler(director.clone());
    let director = director.clone();
    let on_pointer = Callback::from(move |pointer: Pointer| {
        grab.set(follow_pointer(&director, &resting, grab.get(), &pointer));
        redraw.force_update();
    });
    surface.view(picture, size, on_pointer, onkeydown)
}

// --- Input

/// Applies a pointer event, and returns what is held after it.
fn follow_pointer(director: &Director, layout: &ClusterLayout, grab: Option<Grab>, pointer: &Pointer) -> Option<Grab> {
    let pointer_x = f64::from(pointer.at[0]);
    match pointer.phase {
        Phase::Down => {
            let movable = *Movable::ALL.get(index_in(&pointer.event, "data-handle")?)?;
            let (start, _) = position(movable, layout)?;
            Some(Grab { movable, pointer_start: pointer_x, start, x: None, has_changed: false })
        }
        Phase::Move => Some(drag(director, layout, grab?, pointer_x)),
        Phase::Up => {
            let Grab { movable, x, has_changed, .. } = grab?;
            match x {
                None => press(director, movable),
                Some(x) if is_leaving(movable, x, layout) => director.heal(UndoStep::same_if(has_changed)),
                Some(_) => {}
            }
            None
        }
        Phase::Cancel => None,
    }
}

fn drag(director: &Director, layout: &ClusterLayout, grab: Grab, pointer_x: f64) -> Grab {
    let distance = pointer_x - grab.pointer_start;
    if grab.x.is_none() && distance.abs() < DRAG_MIN {
        return grab;
    }

    let x = grab.start + distance;
    let place = nearest_place(grab.movable, x, layout);
    let opens_line = grab.movable == Movable::FaultLine && director.act() != Act::Partitioned;
    let is_change = opens_line || place != grab.movable.place(director.split);
    if is_change {
        director.place(grab.movable, place, UndoStep::same_if(grab.has_changed));
    }
    Grab { x: Some(x), has_changed: grab.has_changed || is_change, ..grab }
}

/// Returns the gap or the server that is nearest to `x`, counting from 1.
fn nearest_place(movable: Movable, x: f64, layout: &ClusterLayout) -> u8 {
    let first = layout.servers[0].centre.0;
    let pitch = layout.servers[1].centre.0 - first;
    let place = (x - first) / pitch + if movable == Movable::FaultLine { 0.5 } else { 1.0 };
    (place.round() as u8).clamp(1, movable.last_place(layout.servers.len() as u8))
}

/// Returns whether the fault line has been dragged past the last server at either end, where it divides nothing.
fn is_leaving(movable: Movable, x: f64, layout: &ClusterLayout) -> bool {
    let [first, .., last] = layout.servers[..] else { return false };
    let margin = first.size.0 / 5.0;
    movable == Movable::FaultLine && !(first.centre.0 - margin..=last.centre.0 + margin).contains(&x)
}

/// Opens or heals the fault line, or moves a person to the next server.
fn press(director: &Director, movable: Movable) {
    match movable {
        Movable::FaultLine if director.act() == Act::Partitioned => director.heal(UndoStep::New),
        Movable::FaultLine => director.play(Act::Partitioned),
        Movable::Client(_) => {
            let next = movable.place(director.split) % director.session.config.nodes + 1;
            director.place(movable, next, UndoStep::New);
        }
    }
}

fn key_handler(director: Rc<Director>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let Some(&movable) = index_in(&event, "data-handle").and_then(|index| Movable::ALL.get(index)) else { return };
        let place = movable.place(director.split);
        let last = movable.last_place(director.session.config.nodes);
        let move_to = |place: u8| director.place(movable, place.clamp(1, last), UndoStep::New);

        match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => move_to(place - 1),
            "ArrowRight" | "ArrowUp" => move_to(place + 1),
            "Home" => move_to(1),
            "End" => move_to(last),
            "Enter" | " " => press(&director, movable),
            _ => return,
        }
        event.prevent_default();
    })
}

// --- Drawing

fn position(movable: Movable, layout: &ClusterLayout) -> Option<Point> {
    match movable {
        Movable::FaultLine => layout.partition_knob,
        Movable::Client(client) => layout.clients[usize::from(client)].map(|slot| slot.at),
    }
}

/// Renders the handles of whatever is not locked.
fn handles(director: &Rc<Director>, layout: &ClusterLayout, act: Act, held: Option<(Movable, f64)>) -> Html {
    let slider = |(index, movable): (usize, Movable)| {
        let at = position(movable, layout).filter(|_| director.may_change(movable.key()))?;
        let place = movable.place(director.split);
        let [server, next] = [place - 1, place].map(|server| SERVER_NAMES.get(usize::from(server)).unwrap_or(&""));

        let (label, value_text, content) = match movable {
            Movable::FaultLine => {
                ("Fault line".to_owned(), format!("between {server} and {next}"), line_handle(layout, at, act, held))
            }
            Movable::Client(client) => {
                let name = participant_name(Participant::Client(client));
                (format!("{name}’s server"), (*server).to_owned(), person_handle(layout, client, at))
            }
        };
        let range = 1..=movable.last_place(layout.servers.len() as u8).into();
        let at = [at.0 as i32, at.1 as i32];
        Some(draggable(Handle { index, label, range, value: place.into(), value_text, at }, content))
    };

    let scissors = (held.is_none() && director.may_change("cut")).then(|| other_gaps(director, layout));
    html! { <g class="handles"><g>{ for scissors }</g>{ for Movable::ALL.into_iter().enumerate().filter_map(slider) }</g> }
}

/// Returns the radius of a knob, which must fit between two servers.
fn knob_radius(layout: &ClusterLayout) -> f64 {
    ((layout.servers[1].left() - layout.servers[0].right()) / 2.0 + 1.0).min(17.0)
}

fn knob(class: &'static str, icon: &'static str, at: Point, radius: f64) -> Html {
    html! { <g class={classes!("knob", class)}>{ circle("", at, radius) }{ glyph("icon", icon, at, radius / 16.0) }</g> }
}

fn line_handle(layout: &ClusterLayout, (x, y): Point, act: Act, held: Option<(Movable, f64)>) -> Html {
    let radius = knob_radius(layout);
    let strip = centred_rect("touch-target", Rect::new((x, y / 2.0), (LINE_REACH, y)), 0.0);

    let Some((_, pointer)) = held.filter(|(movable, pointer)| is_leaving(*movable, *pointer, layout)) else {
        let (class, icon) = if act == Act::Partitioned { ("open", LEFT_RIGHT) } else { ("closed", SCISSORS) };
        return html! { <g>{ strip }{ knob(class, icon, (x, y), radius) }</g> };
    };

    let middle = layout.size.0 / 2.0;
    let at = (pointer.clamp(radius, layout.size.0 - radius), y);
    html! { <g>{ strip }{ knob("closed", LINK, at, radius) }{ text("link-note hint", (middle, 22.0), 16.0, "Let go to heal") }</g> }
}

/// Renders the ring that shows the focus, and the arrows under a person's name.
fn person_handle(layout: &ClusterLayout, client: u8, (x, y): Point) -> Html {
    let [own, other] = [client, 1 - client].map(|client| layout.clients[usize::from(client)]);
    let radius = own.map_or(0.0, |slot| slot.scale * RING_RADIUS);
    let outward = if other.is_some_and(|other| other.at.0 > x) { -1.0 } else { 1.0 };
    let arrows = (x + outward * (radius + 19.0), y + 11.0);

    html! {
        <>
            { circle("touch-target", arrows, 20.0) }
            { circle("outline", (x, y), radius + 5.0) }
            { glyph("icon arrows", LEFT_RIGHT, arrows, 0.85) }
        </>
    }
}

/// Renders scissors in the gaps that the fault line is not in. With the keyboard, the line's own handle gets there.
fn other_gaps(director: &Rc<Director>, layout: &ClusterLayout) -> Html {
    let gaps = (1_u8..).zip(&layout.rifts).filter(|(cut, _)| *cut != director.split.cut);
    let scissors = gaps.map(|(cut, rift)| {
        let at = (rift.ends[0].0, layout.servers[0].centre.1);
        let director = director.clone();
        let onclick = move |_| director.play_with(Act::Partitioned, "cut", &cut.to_string());
        html! {
            <g class="other-gap takes-click" aria-hidden="true" {onclick}>
                { circle("touch-target", at, 22.0) }{ knob("", SCISSORS, at, knob_radius(layout) * 0.8) }
            </g>
        }
    });
    scissors.collect()
}

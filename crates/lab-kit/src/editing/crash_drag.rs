//! Pointer and keyboard input for a picture with [`CrashPoints`].

use std::cell::RefCell;
use std::rc::Rc;

use faultline_ui::undo_step::UndoStep;
use faultline_viz::crash_points::CrashPoints;
use faultline_viz::shapes::{arrow_step, picture_size};
use yew::prelude::*;

use super::drag_surface::{Phase, Pointer, index_in, use_drag_surface};

/// The attribute of the parts at which a drag of the crash can begin.
const HANDLE: &str = "data-handle";

/// Wraps a picture whose crash can be dragged. `on_move` receives the index of the new point and its undo step.
/// Without it, the crash is fixed.
#[hook]
pub fn use_crash_drag(picture: Html, points: &CrashPoints, on_move: Option<Callback<(usize, UndoStep)>>) -> Html {
    let surface = use_drag_surface();
    let drag = use_mut_ref(|| None::<bool>);

    let on_move = on_move.unwrap_or_default();
    let on_pointer = pointer_handler(points, drag, on_move.clone());
    let onkeydown = key_handler(points, on_move);
    surface.view(picture, picture_size(points.is_upright), on_pointer, onkeydown)
}

/// Returns the handler that drags the crash to the nearest point. During a drag, `drag` says whether it has moved the
/// crash yet.
fn pointer_handler(
    points: &CrashPoints,
    drag: Rc<RefCell<Option<bool>>>,
    on_move: Callback<(usize, UndoStep)>,
) -> Callback<Pointer> {
    let chosen = points.chosen.unwrap_or_default();
    let axis = usize::from(points.is_upright);
    let stops: Vec<i32> = points.points.iter().map(|point| point.at[axis]).collect();

    Callback::from(move |Pointer { phase, at, event }| {
        let has_moved = match phase {
            Phase::Down => index_in(&event, HANDLE).map(|_| false),
            Phase::Move => *drag.borrow(),
            Phase::Up | Phase::Cancel => None,
        };
        let Some(has_moved) = has_moved else {
            drag.replace(None);
            return;
        };

        let nearest = (0..stops.len()).min_by_key(|index| stops[*index].abs_diff(at[axis])).unwrap_or(chosen);
        drag.replace(Some(has_moved || nearest != chosen));
        if nearest != chosen {
            on_move.emit((nearest, UndoStep::same_if(has_moved)));
        }
    })
}

fn key_handler(points: &CrashPoints, on_move: Callback<(usize, UndoStep)>) -> Callback<KeyboardEvent> {
    let chosen = points.chosen.unwrap_or_default();
    let last = points.points.len() - 1;

    Callback::from(move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "Home" => Some(0),
            "End" => Some(last),
            _ => arrow_step(&event).map(|by| chosen.saturating_add_signed(by as isize).min(last)),
        };
        let Some(to) = index_in(&event, HANDLE).and(to) else { return };

        event.prevent_default();
        if to != chosen {
            on_move.emit((to, UndoStep::New));
        }
    })
}

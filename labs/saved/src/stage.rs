//! The picture with its input: dragging the power cut and the steps, and pressing the tags.

use faultline_lab_kit::editing::drag_surface::{Phase, Pointer, index_in, use_drag_surface};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::storage::power_cut::Block;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::shapes::{arrow_step, picture_size};
use yew::prelude::*;

use super::geometry::Geometry;
use super::settings::SavedConfig;
use super::step_order::STEPS;
use super::svg::Picture;
use super::view_model::Snapshot;

const HANDLE: &str = "data-handle";

/// A drag in progress.
#[derive(Clone, Copy)]
struct Drag {
    handle: usize,
    /// Whether it has changed the scene, and so has an undo step.
    has_moved: bool,
}

/// Renders the picture. It takes no input while a question is open.
#[hook]
pub fn use_stage(session: &Session<SavedConfig>, snapshot: &Snapshot, is_narrow: bool) -> Html {
    let surface = use_drag_surface();
    let drag = use_mut_ref(|| None::<Drag>);

    let on_pointer = {
        let session = session.clone();
        Callback::from(move |pointer: Pointer| {
            let held = *drag.borrow();
            drag.replace(follow(&session, &Geometry::new(is_narrow), held, &pointer));
        })
    };
    let on_key = {
        let session = session.clone();
        Callback::from(move |event: KeyboardEvent| nudge(&session, &event))
    };
    let is_asking = session.mode().is_asking();
    let on_toggle = (!is_asking).then(|| {
        let session = session.clone();
        Callback::from(move |block: Block| toggle_arrival(&session, block))
    });

    let picture = Picture { snapshot, geometry: Geometry::new(is_narrow), is_asking, on_toggle }.render();
    html! {
        <div class="saved-stage" data-setting="order row arrived">
            { surface.view(picture, picture_size(is_narrow), on_pointer, on_key) }
        </div>
    }
}

/// Moves the focused handle by an arrow key.
fn nudge(session: &Session<SavedConfig>, event: &KeyboardEvent) {
    let Some(handle) = index_in(event, HANDLE) else { return };
    let Some(by) = arrow_step(event) else { return };

    event.prevent_default();
    session.change(UndoStep::New, move |config| {
        move_handle(config, handle, position(config, handle).saturating_add_signed(by as isize));
    });
}

fn toggle_arrival(session: &Session<SavedConfig>, block: Block) {
    session.change(UndoStep::New, move |config| {
        config.arrived = Some(Snapshot::new(config).arrived_after_toggling(block))
    });
}

/// Applies a pointer event, and returns the drag that is then in progress.
fn follow(session: &Session<SavedConfig>, geometry: &Geometry, held: Option<Drag>, pointer: &Pointer) -> Option<Drag> {
    let drag = match pointer.phase {
        Phase::Down => Drag { handle: index_in(&pointer.event, HANDLE)?, has_moved: false },
        Phase::Move => held?,
        Phase::Up | Phase::Cancel => return None,
    };
    let handle = drag.handle;
    let x = pointer.at[0];
    let to = if handle < STEPS.len() { geometry.step_at(x) } else { geometry.cut_at(x) };
    if to.min(session.config.order.steps.len() - 1) == position(&session.config, handle) {
        return Some(drag);
    }
    session.change(UndoStep::same_if(drag.has_moved), move |config| move_handle(config, handle, to));
    Some(Drag { has_moved: true, ..drag })
}

/// Returns the index of a handle's step, or of the step that the power cut follows.
fn position(config: &SavedConfig, handle: usize) -> usize {
    match STEPS.get(handle) {
        Some((_, step)) => config.order.position(*step).unwrap_or_default(),
        None => Snapshot::new(config).at,
    }
}

fn move_handle(config: &mut SavedConfig, handle: usize, to: usize) {
    let to = to.min(config.order.steps.len() - 1);
    if to == position(config, handle) {
        return;
    }

    match STEPS.get(handle) {
        Some((_, step)) => config.reorder(config.order.with_step_at(*step, to)),
        None => config.move_cut(to),
    }
}

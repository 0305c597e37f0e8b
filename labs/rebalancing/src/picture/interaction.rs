//! Pointer and keyboard input in the picture of the photos: moving server E, adding it, and selecting a photo.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use faultline_lab_kit::page_state::session::Session;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::hash_ring::is_near;
use faultline_viz::shapes::arrow_step;
use yew::prelude::*;

use super::view_model::ViewModel;
use super::{Handlers, PictureFrame, photo_at, picture, ring_geometry};
use crate::settings::photos::JOIN;
use crate::settings::{RebalancingConfig, photos};

type RebalancingSession = Session<RebalancingConfig>;

/// A pointer that travels further does not press anything.
const SLOP: i32 = 12;
/// A press at most this far from the ring moves E there, for those who cannot drag.
const TRACK: i32 = 10;

/// What the pointer holds.
#[derive(Clone, Copy)]
enum Grip {
    /// One of E's tokens, by its index.
    Token {
        index: usize,
        has_moved: bool,
    },
    JoinButton,
    /// Any other point.
    Point([i32; 2]),
}

/// The state that outlives a render.
pub struct Interaction {
    surface: DragSurface,
    grip: Rc<Cell<Option<Grip>>>,
}

#[hook]
pub fn use_interaction() -> Interaction {
    Interaction { surface: use_drag_surface(), grip: use_memo((), |()| Cell::new(None)) }
}

impl Interaction {
    /// Renders the picture with its listeners. One of generated keys has nothing to press.
    pub fn view(&self, session: &RebalancingSession, vm: &Rc<ViewModel>, frame: PictureFrame) -> Html {
        let handlers = vm.has_photos().then(|| {
            let [joining, selecting] = [session.clone(), session.clone()];
            Handlers {
                on_join: Callback::from(move |()| join(&joining)),
                on_select: Callback::from(move |photo| select(&selecting, photo)),
            }
        });
        let on_pointer = {
            let session = session.clone();
            let vm = vm.clone();
            let grip = self.grip.clone();
            Callback::from(move |pointer| grip.set(follow(&session, &vm, &frame, grip.get(), &pointer)))
        };
        let session = session.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let Some((index, step)) = index_in(&event, "data-handle").zip(arrow_step(&event)) {
                event.prevent_default();
                session.change(UndoStep::same_if(event.repeat()), move |config| {
                    config.positions[index] = photos::next_free(config, config.positions[index], step > 0);
                });
            }
        });
        self.surface.view(picture(vm, &frame, handlers.as_ref()), frame.size(), on_pointer, onkeydown)
    }
}

/// Acts on a pointer event, and returns what the pointer holds afterwards.
fn follow(
    session: &RebalancingSession,
    vm: &ViewModel,
    frame: &PictureFrame,
    grip: Option<Grip>,
    pointer: &Pointer,
) -> Option<Grip> {
    match (pointer.phase, grip) {
        (Phase::Down, _) => Some(grip_at(pointer)),
        (Phase::Move, Some(Grip::Token { index, has_moved })) => {
            let position = ring_geometry(vm, frame)?.position_at(pointer.at) as u16;
            let moves_now = move_token(session, index, position, UndoStep::same_if(has_moved));
            Some(Grip::Token { index, has_moved: has_moved || moves_now })
        }
        (Phase::Move, grip) => grip,
        (Phase::Up, Some(Grip::JoinButton)) => {
            join(session);
            None
        }
        (Phase::Up, Some(Grip::Point(at))) if is_near(at, pointer.at, SLOP) => {
            press(session, vm, frame, at);
            None
        }
        (Phase::Up | Phase::Cancel, _) => None,
    }
}

fn grip_at(pointer: &Pointer) -> Grip {
    if let Some(index) = index_in(&pointer.event, "data-handle") {
        Grip::Token { index, has_moved: false }
    } else if index_in(&pointer.event, "data-join").is_some() {
        Grip::JoinButton
    } else {
        Grip::Point(pointer.at)
    }
}

/// Moves E's nearest token to a pressed point on the ring, or else selects the nearest photo.
fn press(session: &RebalancingSession, vm: &ViewModel, frame: &PictureFrame, at: [i32; 2]) {
    let config = &session.config;
    let track = ring_geometry(vm, frame).filter(|ring| {
        let is_on_track =
            is_near(at, ring.centre, ring.radius + TRACK) && !is_near(at, ring.centre, ring.radius - TRACK);
        is_on_track && config.has_newcomer() && !vm.is_hidden()
    });
    if let Some(ring) = track {
        let position = ring.position_at(at) as u16;
        let gap = |index: &usize| {
            let gap = config.positions[*index].abs_diff(position);
            gap.min(photos::N_POSITIONS - gap)
        };
        move_token(session, (0..config.vnodes.into()).min_by_key(gap).unwrap_or_default(), position, UndoStep::New);
    } else if let Some(photo) = photo_at(vm, frame, at) {
        select(session, photo);
    }
}

/// Moves one of E's tokens. Returns whether the position was free.
fn move_token(session: &RebalancingSession, index: usize, position: u16, undo_step: UndoStep) -> bool {
    let is_free = photos::is_free(&session.config, position);
    if is_free {
        session.change(undo_step, move |config| config.positions[index] = position);
    }
    is_free
}

fn join(session: &RebalancingSession) {
    session.change(UndoStep::New, |config| config.set_changes(vec![JOIN]));
}

fn select(session: &RebalancingSession, photo: usize) {
    session.update_view_state(move |config| config.photo = photo);
}

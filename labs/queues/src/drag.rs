//! Pointer and keyboard input that moves an example's arrivals.

use faultline_lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::settings::service_inputs::to_ms;
use faultline_model::units::tick::Tick;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::playback::Playhead;
use faultline_viz::shapes::{arrow_step, picture_size};
use yew::prelude::*;

use super::example::{ExampleRun, PERIOD_MS};
use super::example_svg::ExampleLayout;
use super::presses::Press;
use super::settings::QueuesConfig;

/// The attribute that holds an arrival's index.
const HANDLE: &str = "data-handle";
/// A dragged arrival snaps to multiples of this time.
const SNAP_MS: i32 = 10;
/// The time by which an arrow key moves an arrival.
const KEY_STEP_MS: i32 = 20;

/// A drag in progress.
#[derive(Clone, Copy)]
struct Grip {
    index: usize,
    /// The distance from the pointer to the arrival, which the drag keeps.
    offset: i32,
    /// Whether the arrival has moved, so that further moves join its undo step.
    has_moved: bool,
}

/// The state that outlasts a render during a drag.
pub struct ArrivalDrag {
    surface: DragSurface,
    grip: std::rc::Rc<std::cell::RefCell<Option<Grip>>>,
}

#[hook]
pub fn use_arrival_drag() -> ArrivalDrag {
    ArrivalDrag { surface: use_drag_surface(), grip: use_mut_ref(|| None) }
}

impl ArrivalDrag {
    /// Wraps the picture of `example`.
    pub fn view(&self, picture: Html, mover: Mover, is_narrow: bool) -> Html {
        let on_pointer = self.on_pointer(mover.clone(), ExampleLayout::new(&mover.example, is_narrow));
        self.surface.view(picture, picture_size(is_narrow), on_pointer, on_key(mover))
    }

    fn on_pointer(&self, mover: Mover, layout: ExampleLayout) -> Callback<Pointer> {
        let surface = self.surface.clone();
        let grip = self.grip.clone();
        Callback::from(move |Pointer { phase, at: [x, y], event }| {
            let before = *grip.borrow();
            let after = match (phase, before) {
                (Phase::Down, _) if index_in(&event, HANDLE).is_some() => {
                    let grip = nearest_arrival(&mover.example, &layout, [x, y]);
                    grip.inspect(|grip| surface.focus_drawn(HANDLE, grip.index))
                }
                (Phase::Move, Some(grip)) => {
                    let to_ms = (layout.ms_at(x + grip.offset) + SNAP_MS / 2) / SNAP_MS * SNAP_MS;
                    let has_moved =
                        mover.move_arrival(grip.index, to_ms, UndoStep::same_if(grip.has_moved)) || grip.has_moved;
                    Some(Grip { has_moved, ..grip })
                }
                _ => None,
            };
            grip.replace(after);
        })
    }
}

/// Grips the arrival nearest to a point. Their targets overlap, so the one that was hit may be a neighbour's.
fn nearest_arrival(example: &ExampleRun, layout: &ExampleLayout, [x, y]: [i32; 2]) -> Option<Grip> {
    let centres = example.requests.iter().enumerate().map(|(index, request)| (index, layout.arrival(index, request)));
    let (index, [centre, _]) = centres.min_by_key(|(_, [cx, cy])| (cx - x).pow(2) + (cy - y).pow(2))?;
    Some(Grip { index, offset: centre - x, has_moved: false })
}

fn on_key(mover: Mover) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let Some(index) = index_in(&event, HANDLE) else { return };
        let to_ms = match event.key().as_str() {
            "Home" => Some(0),
            "End" => Some(PERIOD_MS as i32),
            _ => arrow_step(&event).zip(mover.arrival_ms(index)).map(|(by, now)| now + by * KEY_STEP_MS),
        };
        if let Some(to_ms) = to_ms {
            event.prevent_default();
            mover.move_arrival(index, to_ms, UndoStep::New);
        }
    })
}

/// Handle that records a moved arrival in the page's state.
#[derive(Clone)]
pub struct Mover {
    pub example: ExampleRun,
    pub session: Session<QueuesConfig>,
    pub playhead: Playhead,
}

impl Mover {
    fn arrival_ms(&self, index: usize) -> Option<i32> {
        self.example.requests.get(index).map(|request| to_ms(request.arrived) as i32)
    }

    /// Moves an arrival, but not out of the second. Returns whether that changed anything.
    fn move_arrival(&self, index: usize, to_ms: i32, undo_step: UndoStep) -> bool {
        let to_ms = to_ms.clamp(0, PERIOD_MS as i32);
        if self.arrival_ms(index).is_none_or(|now| now == to_ms) {
            return false;
        }
        // The effect of the move may lie beyond the playhead.
        self.playhead.seek(Tick(u64::MAX));
        self.session.change(undo_step, move |config| {
            if index < config.count.into() {
                config.presses.apply(Press::Move { index, to_ms: to_ms as u32 });
            }
        });
        true
    }
}

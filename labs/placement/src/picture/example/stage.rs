//! The example's stage: the picture and its caption. It turns presses, drags and keys into edits.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::partitioning::placement::example::N_KEYS;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::shapes::{arrow_step, picture_size};
use yew::prelude::*;

use super::strings;
use super::svg::{self, Interaction, KEY, KEY_ROW};
use super::view_model::{ExampleScene, Geometry};
use crate::settings::PlacementConfig;
use crate::settings::example::ExampleConfig;

/// The attribute with a boundary's index.
const HANDLE: &str = "data-handle";

/// What a pointer holds.
#[derive(Clone, Copy)]
enum Held {
    /// A boundary, and its distance from the pointer.
    Boundary { index: usize, offset: i32 },
    /// The key at which the press began.
    Key(usize),
}

/// A press or a drag.
#[derive(Clone, Copy)]
struct Drag {
    held: Held,
    /// The example as the drag has left it, which may be newer than the last render.
    example: ExampleConfig,
    has_changed: bool,
    /// Whether the pointer has reached another key, which makes the press a range query.
    has_left_key: bool,
}

/// Everything that an input handler needs, as of the last render.
struct Editor {
    session: Session<PlacementConfig>,
    geometry: Geometry,
    drag: Rc<Cell<Option<Drag>>>,
    current_key: UseStateSetter<usize>,
    /// The boundary that has been pressed without a drag. The next press moves it.
    picked: UseStateHandle<Option<usize>>,
    surface: DragSurface,
}

/// Returns the picture and its caption.
#[hook]
pub fn use_example(session: &Session<PlacementConfig>, is_narrow: bool) -> (Html, String) {
    let current_key = use_state_eq(|| 0);
    let drag = use_memo((), |()| Cell::new(None));
    let surface = use_drag_surface();
    let picked = use_state_eq(|| None);

    let is_asking = session.mode().is_asking();
    let scene = ExampleScene { is_asking, ..ExampleScene::new(&session.config.example, is_narrow) };
    let can_change = |keys: &[&str]| !is_asking && !keys.iter().any(|key| session.access.locks(key));
    let interaction = Interaction {
        current_key: can_change(&["requests", "scan", "hotkey"]).then_some(*current_key),
        can_move_boundaries: can_change(&["cuts"]),
    };

    let editor = Rc::new(Editor {
        session: session.clone(),
        geometry: scene.geometry,
        drag,
        current_key: current_key.setter(),
        picked,
        surface,
    });
    let picture = editor.surface.view(
        svg::render(&scene, &interaction),
        picture_size(is_narrow),
        editor.callback(Editor::on_pointer),
        editor.callback(Editor::on_key),
    );

    let is_placing_boundary = editor.picked.is_some();
    let caption = if is_asking {
        strings::ASKING.to_owned()
    } else if is_placing_boundary {
        "Now press the place to which this boundary should move.".to_owned()
    } else {
        strings::caption(&scene.config, &scene.outcome)
    };
    (html! { <div class="example-picture" data-setting="cuts requests scan hotkey">{ picture }</div> }, caption)
}

impl Editor {
    fn callback<T: 'static>(self: &Rc<Self>, handle: fn(&Editor, T)) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |input| handle(&editor, input))
    }

    /// Applies a change as an undo step of its own.
    fn edit(&self, change: impl FnOnce(&mut ExampleConfig) + 'static) {
        self.session.change(UndoStep::New, move |config| change(&mut config.example));
    }

    fn on_pointer(&self, Pointer { phase, at, event }: Pointer) {
        match (phase, self.drag.take()) {
            (Phase::Down, _) if self.picked.is_some() && index_in(&event, HANDLE).is_none() => self.place_picked(at),
            (Phase::Down, _) => {
                self.picked.set(None);
                let example = self.session.config.example;
                let drag = |held| Drag { held, example, has_changed: false, has_left_key: false };
                self.drag.set(self.held_at(at, &event).map(drag));
            }
            (Phase::Move, Some(drag)) => self.drag.set(Some(self.follow(drag, at))),
            (Phase::Up, Some(Drag { held: Held::Key(key), has_left_key: false, .. })) => {
                self.edit(move |example| example.toggle_hot(key));
            }
            (Phase::Up, Some(Drag { held: Held::Boundary { index, .. }, has_changed: false, .. })) => {
                self.picked.set(Some(index));
            }
            _ => {}
        }
    }

    fn place_picked(&self, at: [i32; 2]) {
        let Some(index) = *self.picked else { return };
        let position = self.geometry.edge_near(self.session.config.example.ranges.axis(), at[0]);
        self.picked.set(None);
        self.edit(move |example| example.ranges.move_boundary(index, position));
    }

    fn held_at(&self, at: [i32; 2], event: &PointerEvent) -> Option<Held> {
        if index_in(event, KEY_ROW).is_some() {
            let key = self.geometry.key_near(at);
            self.current_key.set(key);
            return Some(Held::Key(key));
        }
        index_in(event, HANDLE)?;
        let ranges = self.session.config.example.ranges;
        let index = self.geometry.boundary_near(ranges, at[0]);
        Some(Held::Boundary { index, offset: self.geometry.edge_x(ranges.axis(), ranges.boundaries()[index]) - at[0] })
    }

    /// Moves what a drag holds to the pointer. All its changes are one undo step.
    fn follow(&self, mut drag: Drag, at: [i32; 2]) -> Drag {
        let mut example = drag.example;
        match drag.held {
            Held::Boundary { index, offset } => {
                let position = self.geometry.edge_near(example.ranges.axis(), at[0] + offset);
                example.ranges.move_boundary(index, position);
            }
            Held::Key(first) => {
                let last = self.geometry.key_near(at);
                drag.has_left_key |= last != first;
                if drag.has_left_key {
                    example.query([first, last]);
                }
            }
        }
        if example == drag.example {
            return drag;
        }
        self.session.change(UndoStep::same_if(drag.has_changed), move |config| config.example = example);
        Drag { example, has_changed: true, ..drag }
    }

    fn on_key(&self, event: KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        self.picked.set(None);
        // The longest axis has 100 positions.
        let step = match event.key().as_str() {
            "Home" => Some(-100),
            "End" => Some(100),
            _ => arrow_step(&event),
        };
        match (index_in(&event, HANDLE), index_in(&event, KEY), step) {
            (Some(index), _, Some(step)) => self.edit(move |example| {
                example.ranges.move_boundary(index, i32::from(example.ranges.boundaries()[index]) + step);
            }),
            (_, Some(key), Some(step)) => self.step_from(key, step, event.shift_key()),
            (_, Some(key), None) if matches!(event.key().as_str(), "Enter" | " ") => {
                self.edit(move |example| example.toggle_hot(key));
            }
            _ => return,
        }
        event.prevent_default();
    }

    /// Moves the focus along the keys. If `is_selecting`, the range query follows it, as a selection in a text does.
    fn step_from(&self, key: usize, step: i32, is_selecting: bool) {
        let next = (key as i32 + step).clamp(0, N_KEYS as i32 - 1) as usize;
        self.current_key.set(next);
        self.surface.focus_drawn(KEY, next);
        if is_selecting {
            self.edit(move |example| {
                let anchor = match example.queried() {
                    Some([first, last]) if key == first => last,
                    Some([first, last]) if key == last => first,
                    _ => key,
                };
                example.query([anchor, next]);
            });
        }
    }
}

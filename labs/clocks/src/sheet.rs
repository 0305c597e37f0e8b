//! The lab's stage: the picture with its switches, caption and buttons. It turns drags and keys into edits.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::logical_time::{Diagram, EventKind, LAST_TICK};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::edit::{self, Edited, Slot};
use super::inspector::{Tools, results, switches};
use super::settings::{ClocksConfig, ClocksView};
use super::strings;
use super::svg::{self, EVENT, HANDLE, Interaction, LINE};
use super::view_model::{DiagramScene, Geometry};

/// What the stage is drawn from.
pub struct SheetProps {
    pub session: Session<ClocksConfig>,
    /// Whether a question is open, so that nothing may be changed.
    pub is_asking: bool,
    pub is_narrow: bool,
}

/// A press on the picture.
struct Drag {
    held: Held,
    /// The diagram when it was pressed. Every move starts from it.
    diagram: Rc<Diagram>,
    has_moved: bool,
}

#[derive(Clone, Copy)]
enum Held {
    Event(usize),
    Handle(usize),
    Line(Slot),
}

/// Everything that an input handler needs, as of the last render.
struct Editor {
    session: Session<ClocksConfig>,
    geometry: Geometry,
    cut: Vec<u8>,
    can_edit: bool,
    can_cut: bool,
    drag: Rc<RefCell<Option<Drag>>>,
    surface: DragSurface,
}

const KEYS: &str = "Enter selects an event. The left and right arrow keys move an event or a handle, the up and down \
    arrow keys move an event to another process, and Delete removes it with its message.";

/// Returns the picture, its caption and its controls.
#[hook]
pub fn use_sheet(props: &SheetProps) -> PageSlots<'static> {
    let SheetProps { session, is_asking, is_narrow } = props;
    let config = &session.config;
    let drag = use_mut_ref(|| None);
    let surface = use_drag_surface();

    let scene = DiagramScene::new(config, config.shows_results && !is_asking);
    let can_edit = !is_asking && !session.access.locks(config.diagram_key());
    let editor = Rc::new(Editor {
        session: session.clone(),
        geometry: Geometry::new(&scene, *is_narrow),
        cut: scene.cut.clone(),
        can_edit,
        can_cut: !is_asking && !session.access.locks("cut") && config.view == ClocksView::Cut,
        drag,
        surface,
    });
    let picture = html! {
        <div class="editor-sheet clocks-sheet" data-setting="d b cut">
            { diagram(&scene, &editor, *is_asking) }
            { results(session, &scene, can_edit) }
            <p id="clocks-keys" hidden=true>{ KEYS }</p>
        </div>
    };

    let on_edit = can_edit.then(|| Callback::from(move |edited| editor.apply(edited, UndoStep::New)));
    let tools = html! { <Tools session={session.clone()} {on_edit} /> };
    let controls = switches(session, config, *is_asking).with("tools", tools);

    PageSlots { picture, caption: caption(&scene, *is_asking), controls, ..PageSlots::default() }
}

/// Renders the diagram on its drag surface. While a question is open, it ignores the pointer and the keys.
fn diagram(scene: &DiagramScene, editor: &Rc<Editor>, is_asking: bool) -> Html {
    let for_pointer = editor.clone();
    let on_pointer = Callback::from(move |pointer| {
        if !is_asking {
            for_pointer.on_pointer(pointer);
        }
    });
    let for_key = editor.clone();
    let on_key = Callback::from(move |event| {
        if !is_asking {
            for_key.on_key(&event);
        }
    });

    let interaction = Interaction { can_edit: editor.can_edit, can_cut: editor.can_cut };
    let picture = svg::render(scene, editor.geometry, Some(&interaction));
    editor.surface.view(picture, editor.geometry.size, on_pointer, on_key)
}

fn caption(scene: &DiagramScene, is_asking: bool) -> Html {
    let caption = strings::caption(scene);
    let reason = if scene.shows_results {
        &caption.reason
    } else if is_asking {
        "The results appear when you have answered."
    } else {
        "The results are hidden. Settings can show them."
    };

    caption_of(html! {
        <>
            <b class={if caption.is_violation { "forbids" } else { "allows" }}>{ dynamic_text(caption.verdict) }</b>
            { dynamic_text(format!(" {reason}")) }
        </>
    })
}

impl Editor {
    fn apply(&self, (diagram, selected): Edited, undo_step: UndoStep) {
        self.session.change(undo_step, move |config| config.set_diagram(diagram, selected));
    }

    /// Applies an edit from the picture, and keeps the focus on the event.
    fn edit(&self, edited: Edited, undo_step: UndoStep) {
        self.surface.focus(EVENT, edited.1.unwrap_or_default());
        self.apply(edited, undo_step);
    }

    fn select(&self, event: Option<usize>) {
        let name = event.map(|event| self.session.config.diagram().name(event)).unwrap_or_default();
        self.session.update_view_state(move |config| config.pick = name);
    }

    /// Moves a handle, and returns whether that changed anything. Only the initiator's handle keeps the markers.
    fn move_cut(&self, process: usize, tick: u8, undo_step: UndoStep) -> bool {
        if self.cut[process] == tick {
            return false;
        }

        let mut cut = self.cut.clone();
        cut[process] = tick;
        self.surface.focus(HANDLE, process);
        let keeps_markers = process == 0 || self.session.access.locks("markers");
        self.session.change(undo_step, move |config| {
            config.cut = cut;
            config.has_markers &= keeps_markers;
        });
        true
    }

    /// Starts, continues or ends a drag. A click on a process's line adds an event.
    fn on_pointer(&self, Pointer { phase, at, event }: Pointer) {
        let slot = self.geometry.slot_at(at);
        let diagram = self.session.config.diagram();
        let is_broadcast = self.session.config.view == ClocksView::Broadcast;

        let drag = match (phase, self.drag.take()) {
            (Phase::Down, _) => {
                self.press(&event, slot).map(|held| Drag { held, diagram: diagram.clone(), has_moved: false })
            }
            (Phase::Move | Phase::Up, Some(drag @ Drag { held: Held::Handle(process), .. })) => {
                let moves_now =
                    self.move_cut(process, self.geometry.tick_before(at[0]), UndoStep::same_if(drag.has_moved));
                (phase == Phase::Move).then_some(Drag { has_moved: moves_now || drag.has_moved, ..drag })
            }
            (Phase::Move, Some(drag)) => {
                let edited = dragged(&drag, slot, is_broadcast).filter(|(edited, _)| *edited != **diagram);
                let has_moved = drag.has_moved || edited.is_some();
                if let Some(edited) = edited {
                    self.edit(edited, UndoStep::same_if(drag.has_moved));
                }
                Some(Drag { has_moved, ..drag })
            }
            (Phase::Up, Some(Drag { held: Held::Line(from), has_moved: false, .. })) => {
                if let Some(edited) = edit::with_event(diagram, from, is_broadcast) {
                    self.edit(edited, UndoStep::New);
                }
                None
            }
            _ => None,
        };
        self.drag.replace(drag);
    }

    /// Updates the selection for a press, and returns what the press takes hold of.
    fn press(&self, event: &PointerEvent, (_, tick): Slot) -> Option<Held> {
        let pressed = index_in(event, EVENT);
        let line = index_in(event, LINE);
        if pressed.is_some() || line.is_none() {
            self.select(pressed);
        }
        if let Some(index) = pressed {
            self.surface.focus(EVENT, index);
        }

        if let Some(process) = index_in(event, HANDLE) {
            return Some(Held::Handle(process));
        }
        if self.can_cut && line.is_some() {
            return line.map(Held::Handle);
        }
        if !self.can_edit {
            return None;
        }
        pressed.map(Held::Event).or(line.map(|process| Held::Line((process, tick))))
    }

    fn on_key(&self, event: &KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }

        if let Some(process) = index_in(event, HANDLE) {
            self.on_handle_key(event, process);
        } else if let Some(index) = index_in(event, EVENT) {
            self.on_event_key(event, index);
        }
    }

    fn on_handle_key(&self, event: &KeyboardEvent, process: usize) {
        let tick = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => self.cut[process].saturating_sub(1),
            "ArrowRight" | "ArrowUp" => LAST_TICK.min(self.cut[process] + 1),
            "Home" => 0,
            "End" => LAST_TICK,
            _ => return,
        };
        self.move_cut(process, tick, UndoStep::New);
        event.prevent_default();
    }

    fn on_event_key(&self, event: &KeyboardEvent, index: usize) {
        let diagram = self.session.config.diagram();
        let edited = match event.key().as_str() {
            "Escape" => return self.select(None),
            "Enter" | " " => None,
            _ if !self.can_edit => return,
            "ArrowLeft" => edit::nudged(diagram, index, edit::EARLIER),
            "ArrowRight" => edit::nudged(diagram, index, edit::LATER),
            "ArrowUp" => edit::nudged(diagram, index, edit::UP),
            "ArrowDown" => edit::nudged(diagram, index, edit::DOWN),
            "Delete" | "Backspace" => edit::removed(diagram, index),
            _ => return,
        };

        event.prevent_default();
        match edited {
            Some(edited) => self.edit(edited, UndoStep::New),
            // Enter, Space and an impossible edit only select the event.
            None => self.select(Some(index)),
        }
    }
}

/// Returns the diagram with what is held dragged to `to`. From a line or a local event to another line, that is a new
/// message.
fn dragged(Drag { held, diagram, has_moved }: &Drag, to: Slot, is_broadcast: bool) -> Option<Edited> {
    match *held {
        Held::Event(index) => {
            let event = &diagram.events()[index];
            match event.kind {
                EventKind::Local if to.0 != event.process => {
                    edit::with_drawn_message(diagram, (event.process, event.tick), to)
                }
                EventKind::Receive => edit::moved(diagram, index, to)
                    .or_else(|| edit::relayed(diagram, index, to))
                    .or_else(|| edit::moved(diagram, index, (event.process, to.1))),
                _ => edit::moved(diagram, index, (event.process, to.1)),
            }
        }
        Held::Line(from) if from.0 != to.0 && !is_broadcast => edit::with_drawn_message(diagram, from, to),
        Held::Line(_) | Held::Handle(_) => has_moved.then(|| (Diagram::clone(diagram), None)),
    }
}

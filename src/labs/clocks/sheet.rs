//! The lab's stage: the picture with its switches, caption and buttons. It turns drags and keys into edits.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::logical_time::{Diagram, EventKind, LAST_TICK};
use yew::prelude::*;

use super::edit::{self, Edited, Slot};
use super::inspector::{Tools, results, switches};
use super::settings::{ClocksConfig, View};
use super::strings;
use super::svg::{self, EVENT, HANDLE, Interaction, LINE};
use super::view_model::{Geometry, Scene};
use crate::lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use crate::lab_kit::frame::{PageSlots, caption_of};
use crate::lab_kit::page_state::session::Session;
use crate::ui::widgets::dynamic_text;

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

/// Returns the picture, its caption and its controls.
#[hook]
pub fn use_sheet(props: &SheetProps) -> PageSlots<'static> {
    let SheetProps { session, is_asking, is_narrow } = props;
    let config = &session.config;
    let drag = use_mut_ref(|| None);
    let surface = use_drag_surface();
    let scene = Scene::new(config, config.shows_results && !is_asking);
    let geometry = Geometry::new(&scene, *is_narrow);
    let [can_edit, can_cut] = [config.diagram_key(), "cut"].map(|key| !is_asking && !session.access.locks(key));
    let can_cut = can_cut && config.view == View::Cut;
    let editor = Rc::new(Editor {
        session: session.clone(),
        geometry,
        cut: scene.cut.clone(),
        can_edit,
        can_cut,
        drag,
        surface,
    });
    let picture = svg::render(&scene, geometry, Some(&Interaction { can_edit, can_cut }));
    let [on_pointer, on_key] = [editor.clone(), editor.clone()].map(|editor| Some(editor).filter(|_| !is_asking));
    let picture = editor.surface.view(
        picture,
        geometry.size,
        Callback::from(move |pointer| on_pointer.as_ref().map_or((), |editor| editor.on_pointer(pointer))),
        Callback::from(move |event| on_key.as_ref().map_or((), |editor| editor.on_key(&event))),
    );
    let mut caption = strings::caption(&scene);
    if !scene.shows_results {
        let why = if *is_asking {
            "The results appear when you have answered."
        } else {
            "The results are hidden. Settings can show them."
        };
        why.clone_into(&mut caption.reason);
    }
    let on_edit = can_edit.then(|| Callback::from(move |edited| editor.apply(edited, false)));
    let picture = html! {
        <div class="editor-sheet clocks-sheet" data-setting="d b cut">
            { picture }
            { results(session, &scene, can_edit) }
            <p id="clocks-keys" hidden=true>{ strings::KEYS }</p>
        </div>
    };
    let caption = html! {
        <>
            <b class={if caption.is_violation { "forbids" } else { "allows" }}>{ dynamic_text(caption.verdict) }</b>
            { dynamic_text(format!(" {}", caption.reason)) }
        </>
    };
    let controls =
        switches(session, config, *is_asking).with("tools", html! { <Tools session={session.clone()} {on_edit} /> });
    PageSlots { picture, caption: caption_of(caption), controls, ..PageSlots::default() }
}

impl Editor {
    fn apply(&self, (diagram, selected): Edited, is_gesture: bool) {
        self.session.change(is_gesture, move |config| config.set_diagram(diagram, selected));
    }

    /// Applies an edit from the picture, and keeps the focus on the event.
    fn edit(&self, edited: Edited, is_gesture: bool) {
        self.surface.focus(EVENT, edited.1.unwrap_or_default());
        self.apply(edited, is_gesture);
    }

    fn select(&self, event: Option<usize>) {
        let name = event.map(|event| self.session.config.diagram().name(event)).unwrap_or_default();
        self.session.update_view_state(move |config| config.pick = name);
    }

    /// Moves a handle, and returns whether that changed anything. Only the initiator's handle keeps the markers.
    fn move_cut(&self, process: usize, tick: u8, is_gesture: bool) -> bool {
        let mut cut = self.cut.clone();
        let is_moved = std::mem::replace(&mut cut[process], tick) != tick;
        if is_moved {
            self.surface.focus(HANDLE, process);
            let keeps_markers = process == 0 || self.session.access.locks("markers");
            self.session.change(is_gesture, move |config| {
                (config.cut, config.has_markers) = (cut, config.has_markers && keeps_markers)
            });
        }
        is_moved
    }

    fn on_pointer(&self, Pointer { phase, at, event }: Pointer) {
        let slot = self.geometry.slot_at(at);
        let diagram = self.session.config.diagram();
        let is_broadcast = self.session.config.view == View::Broadcast;
        let drag = match (phase, self.drag.take()) {
            (Phase::Down, _) => {
                let pressed = index_in(&event, EVENT);
                let line = index_in(&event, LINE);
                if pressed.is_some() || line.is_none() {
                    self.select(pressed);
                }
                pressed.into_iter().for_each(|index| self.surface.focus(EVENT, index));
                let held = match index_in(&event, HANDLE).or(line.filter(|_| self.can_cut)) {
                    Some(process) => Some(Held::Handle(process)),
                    None => pressed
                        .map(Held::Event)
                        .or(line.map(|process| Held::Line((process, slot.1))))
                        .filter(|_| self.can_edit),
                };
                held.map(|held| Drag { held, diagram: diagram.clone(), has_moved: false })
            }
            (Phase::Move | Phase::Up, Some(drag @ Drag { held: Held::Handle(process), .. })) => {
                let has_moved =
                    self.move_cut(process, self.geometry.tick_before(at[0]), drag.has_moved) || drag.has_moved;
                (phase == Phase::Move).then_some(Drag { has_moved, ..drag })
            }
            (Phase::Move, Some(drag)) => {
                let edited = dragged(&drag, slot, is_broadcast).filter(|(edited, _)| *edited != **diagram);
                let has_moved = drag.has_moved || edited.is_some();
                edited.into_iter().for_each(|edited| self.edit(edited, drag.has_moved));
                Some(Drag { has_moved, ..drag })
            }
            (Phase::Up, Some(Drag { held: Held::Line(from), has_moved: false, .. })) => {
                edit::with_event(diagram, from, is_broadcast).into_iter().for_each(|edited| self.edit(edited, false));
                None
            }
            _ => None,
        };
        self.drag.replace(drag);
    }

    fn on_key(&self, event: &KeyboardEvent) {
        let key = event.key();
        let diagram = self.session.config.diagram();
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        if let Some(process) = index_in(event, HANDLE) {
            let tick = match key.as_str() {
                "ArrowLeft" | "ArrowDown" => self.cut[process].saturating_sub(1),
                "ArrowRight" | "ArrowUp" => LAST_TICK.min(self.cut[process] + 1),
                "Home" => 0,
                "End" => LAST_TICK,
                _ => return,
            };
            self.move_cut(process, tick, false);
            return event.prevent_default();
        }
        let Some(index) = index_in(event, EVENT) else { return };
        let edited = match key.as_str() {
            "Escape" => return self.select(None),
            "Enter" | " " => None,
            _ if !self.can_edit => return,
            "ArrowLeft" => edit::nudged(diagram, index, [0, -1]),
            "ArrowRight" => edit::nudged(diagram, index, [0, 1]),
            "ArrowUp" => edit::nudged(diagram, index, [-1, 0]),
            "ArrowDown" => edit::nudged(diagram, index, [1, 0]),
            "Delete" | "Backspace" => edit::removed(diagram, index),
            _ => return,
        };
        event.prevent_default();
        match edited {
            Some(edited) => self.edit(edited, false),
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

//! The state of editing the diagram: the selected block, the last edit, and the reason why one was refused.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::layout::room::Room;
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::cues::use_on_cue;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::rest::Rest;
use faultline_model::reliability::block_diagram::{BlockPath, Edit};
use yew::prelude::*;

use super::context::EditorContext;
use super::rest::AvailabilityRest;
use crate::picture::diagram::after_render;
use crate::picture::highlight::use_highlights;
use crate::settings::AvailabilityConfig;

/// The editor in one render.
pub struct Editing {
    pub context: EditorContext,
    /// The reason why the last edit of the scene on screen was refused.
    pub refusal: Option<String>,
    /// What the last edit did, for as long as its diagram and its selection stay.
    pub summary: Option<String>,
}

#[derive(Clone, PartialEq)]
struct Refusal {
    /// The scene that the edit was tried on.
    scene: AvailabilityConfig,
    reason: String,
}

#[derive(Clone, PartialEq)]
struct LastEdit {
    before: AvailabilityConfig,
    after: AvailabilityConfig,
}

impl LastEdit {
    /// Returns whether `config` still has the diagram and the measure that the edit led to.
    fn has_led_to(&self, config: &AvailabilityConfig) -> bool {
        self.after.diagram == config.diagram && self.after.has_measure_of(config)
    }
}

/// What the handlers read and change.
#[derive(Clone)]
struct Editor {
    session: Session<AvailabilityConfig>,
    rest: Rest<AvailabilityRest>,
    room: Room,
    selection: UseStateHandle<Option<BlockPath>>,
    refusal: UseStateHandle<Option<Refusal>>,
    last_edit: UseStateHandle<Option<LastEdit>>,
    /// Whether the next render replaces the button that has been pressed.
    needs_focus: Rc<Cell<bool>>,
}

/// Creates the editor's state and its handlers.
#[hook]
pub fn use_editing(
    session: &Session<AvailabilityConfig>,
    layout: &LabLayout,
    rest: &Rest<AvailabilityRest>,
) -> Editing {
    let config = &session.config;
    let editor = Editor {
        session: session.clone(),
        rest: rest.clone(),
        room: layout.room.clone(),
        selection: use_state_eq(|| None),
        refusal: use_state(|| None),
        last_edit: use_state_eq(|| None),
        needs_focus: use_memo((), |()| Cell::new(false)),
    };

    // A step or challenge opens with nothing selected.
    let cued = editor.clone();
    use_on_cue(session, move || {
        if cued.session.mode().is_scripted() {
            cued.selection.set(None);
            cued.last_edit.set(None);
        }
    });

    let shows_working = layout.is_open(Tab::Working);
    let highlights = use_highlights(config, layout.mode == Mode::Play && shows_working);

    let needs_focus = editor.needs_focus.clone();
    use_effect(move || after_render(needs_focus.take()));

    let context = EditorContext {
        session: session.clone(),
        // Undo or navigation can remove the selected block.
        selection: (*editor.selection).clone().filter(|path| config.diagram.block(path).is_some()),
        is_narrow: layout.viewport.is_narrow,
        is_medium: layout.viewport.is_medium,
        shows_working,
        shows_fields: use_state(|| false),
        on_select: editor.handler(Editor::press),
        on_show_tools: editor.handler(|editor, ()| editor.show_tools()),
        on_edit: editor.handler(Editor::edit),
        on_scene: editor.handler(Editor::open),
        highlights,
    };

    // A refusal is shown only until the scene changes.
    let refusal = editor.refusal.as_ref().filter(|refusal| refusal.scene == *config);
    Editing { context, refusal: refusal.map(|refusal| refusal.reason.clone()), summary: editor.summary() }
}

impl Editor {
    fn handler<T: 'static>(&self, handle: fn(&Editor, T)) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |value| handle(&editor, value))
    }

    /// Selects a block in the picture. Theory and Working stay open, because they keep its slider in view.
    fn press(&self, path: Option<BlockPath>) {
        if path.is_some() && matches!(self.room.tab(), Some(Tab::Settings | Tab::Run)) {
            self.show_tools();
        }
        self.select(path);
    }

    fn show_tools(&self) {
        // Opening the guide again would shrink an enlarged picture.
        if self.room.tab().is_some() {
            self.room.open(None);
        }
    }

    fn select(&self, path: Option<BlockPath>) {
        self.selection.set(path);
        self.refusal.set(None);
        self.last_edit.set(None);
    }

    fn edit(&self, edit: Edit) {
        let Some(rest) = self.rest.get() else { return };
        let mut scene = self.session.config.clone();

        match (rest.apply_edit)(&scene.diagram, &edit) {
            Ok(edited) => {
                scene.set_diagram(edited.diagram);
                self.open(Ok((scene, Some(edited.selection))));
            }
            Err(reason) => self.refuse(reason),
        }
    }

    /// Replaces the scene and the selection, or shows why that is not possible.
    fn open(&self, next: Result<(AvailabilityConfig, Option<BlockPath>), String>) {
        let (scene, selection) = match next {
            Ok(next) => next,
            Err(reason) => return self.refuse(reason),
        };
        if let Err(reason) = scene.check() {
            return self.refuse(reason);
        }

        // A typed system or an example selects nothing, and is no edit of the diagram before it.
        let before = &self.session.config;
        let edits_diagram = selection.is_some() && scene.diagram != before.diagram;
        let switches_measure = !scene.has_measure_of(before) && scene.diagram.root() == before.diagram.root();

        self.needs_focus.set(true);
        self.select(selection);
        if edits_diagram || switches_measure {
            self.last_edit.set(Some(LastEdit { before: before.clone(), after: scene.clone() }));
        }
        self.session.edit(AvailabilityConfig { trace: None, ..scene });
    }

    fn refuse(&self, reason: String) {
        self.refusal.set(Some(Refusal { scene: self.session.config.clone(), reason }));
    }

    /// Says what the last edit did, unless the diagram or the measure has changed again.
    fn summary(&self) -> Option<String> {
        let config = &self.session.config;
        let edit = self.last_edit.as_ref().filter(|edit| edit.has_led_to(config))?;
        Some((self.rest.get()?.describe_edit)(&edit.before, config))
    }
}

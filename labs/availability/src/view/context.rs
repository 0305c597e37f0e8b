//! State shared by the availability lab's views: the session, the editor and the highlights.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::cues::use_on_cue;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::reliability::block_diagram::{Block, BlockPath};
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::builder::editor::{Editor, Press, use_editor};
use crate::picture::highlight::{Highlights, use_highlights};
use crate::run::AvailabilityRun;
use crate::settings::{AvailabilityConfig, Panel};

/// State shared by the editor's views.
#[derive(Clone, PartialEq)]
pub struct EditorContext {
    pub session: Session<AvailabilityConfig>,
    pub editor: Editor,
    pub is_narrow: bool,
    /// Whether the Working tab is open.
    pub shows_working: bool,
    pub highlights: Highlights,
}

/// Inputs of the lazy-loaded views that show results.
#[derive(Clone)]
pub struct PlayProps {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    /// The end of the time axis, in hours.
    pub axis: Rc<Cell<f64>>,
    /// Whether the scene had a mission when it was opened, as opposed to one that the student has set since.
    pub opened_with_mission: bool,
}

#[hook]
pub fn use_editor_context(session: &Session<AvailabilityConfig>, layout: &LabLayout) -> EditorContext {
    let edited = session.clone();
    let editor = use_editor(&session.config, Callback::from(move |scene| edited.edit(scene)));

    // A step or challenge opens with nothing selected.
    let (on_press, is_scripted) = (editor.on_press.clone(), session.mode().is_scripted());
    use_on_cue(session, move || {
        if is_scripted {
            on_press.emit(Press::Select(None));
        }
    });

    // Only the guide has the fields, because they would cover a tab.
    let room = layout.room.clone();
    let on_press = editor.on_press.reform(move |press| {
        if press == Press::ToggleFields && room.tab().is_some() {
            room.open(None);
        }
        press
    });

    let shows_working = layout.is_open(Tab::Working);
    EditorContext {
        session: session.clone(),
        editor: Editor { on_press, ..editor },
        is_narrow: layout.viewport.is_narrow,
        shows_working,
        highlights: use_highlights(&session.config, layout.mode == Mode::Play && shows_working),
    }
}

impl EditorContext {
    /// Returns a callback that brings the current diagram back, within the same undo step.
    pub fn restore_diagram(&self) -> Callback<()> {
        let context = self.clone();
        Callback::from(move |()| {
            let diagram = context.session.config.diagram.clone();
            context.change(UndoStep::Same, move |config| config.set_diagram(diagram));
        })
    }

    /// Changes the configuration.
    pub fn change(&self, undo_step: UndoStep, change: impl FnOnce(&mut AvailabilityConfig) + 'static) {
        self.session.change(undo_step, change);
    }

    pub fn press(&self, press: Press) {
        self.editor.on_press.emit(press);
    }

    /// Replaces the scene and the selection, or says why that is not possible.
    pub fn open(&self, scene: AvailabilityConfig, selection: Option<BlockPath>) {
        self.press(Press::Open(Box::new(scene), selection));
    }

    pub fn is_play(&self) -> bool {
        *self.session.mode() == Mode::Play
    }

    /// Returns the section of the Working tab that is on screen.
    pub fn panel(&self) -> Option<Panel> {
        (self.shows_working && self.is_play()).then(|| self.session.config.panel.unwrap_or(Panel::Working))
    }

    pub fn selected(&self) -> Option<&Block> {
        self.editor.selected().map(|(_, block)| block)
    }
}

//! State shared by the availability lab's views: the session, the selected block and the edit callbacks.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::reliability::block_diagram::{Block, BlockPath, Edit};
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use crate::picture::highlight::Highlights;
use crate::run::AvailabilityRun;
use crate::settings::{AvailabilityConfig, Panel};

/// State shared by the editor's views.
#[derive(Clone, PartialEq)]
pub struct EditorContext {
    pub session: Session<AvailabilityConfig>,
    pub selection: Option<BlockPath>,
    pub is_narrow: bool,
    pub is_medium: bool,
    /// Whether the Working tab is open.
    pub shows_working: bool,
    /// Whether the fields behind the toolbar's "…" are open.
    pub shows_fields: UseStateHandle<bool>,
    pub on_select: Callback<Option<BlockPath>>,
    /// Opens the guide, which has the tools of the selected block.
    pub on_show_tools: Callback<()>,
    /// Applies an edit and updates the selection, or shows why the edit is invalid.
    pub on_edit: Callback<Edit>,
    /// Replaces the scene and the selection, or shows why that is not possible.
    pub on_scene: Callback<Result<(AvailabilityConfig, Option<BlockPath>), String>>,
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

    pub fn is_play(&self) -> bool {
        *self.session.mode() == Mode::Play
    }

    /// Returns the section of the Working tab that is on screen.
    pub fn panel(&self) -> Option<Panel> {
        (self.shows_working && self.is_play()).then(|| self.session.config.panel.unwrap_or(Panel::Working))
    }

    /// Returns the selected block with its path.
    pub fn selected(&self) -> Option<(&BlockPath, &Block)> {
        let path = self.selection.as_ref()?;
        Some((path, self.session.config.diagram.block(path)?))
    }
}

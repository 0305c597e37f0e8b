//! State shared by the availability lab's views: the session, the selected block and the edit callbacks.

use faultline_model::block_diagram::{Block, BlockPath, Edit};
use yew::prelude::*;

use super::settings::AvailabilityConfig;
use crate::lab_kit::session::Session;

/// State shared by the editor's views.
#[derive(Clone, PartialEq)]
pub struct EditorContext {
    pub session: Session<AvailabilityConfig>,
    pub selection: Option<BlockPath>,
    pub is_narrow: bool,
    /// Whether the fields behind the toolbar's "…" are open.
    pub shows_fields: UseStateHandle<bool>,
    pub on_select: Callback<Option<BlockPath>>,
    /// Applies an edit and updates the selection, or shows why the edit is invalid.
    pub on_edit: Callback<Edit>,
}

impl EditorContext {
    /// Returns a callback that brings the current diagram back, within the same undo step.
    pub fn restore_diagram(&self) -> Callback<()> {
        let context = self.clone();
        Callback::from(move |()| {
            let diagram = context.session.config.diagram.clone();
            context.change(true, move |config| config.diagram = diagram);
        })
    }

    /// Changes the configuration.
    pub fn change(&self, is_gesture: bool, change: impl FnOnce(&mut AvailabilityConfig) + 'static) {
        self.session.change(is_gesture, change);
    }

    /// Returns the selected block with its path.
    pub fn selected(&self) -> Option<(&BlockPath, &Block)> {
        let path = self.selection.as_ref()?;
        Some((path, self.session.config.diagram.block(path)?))
    }
}

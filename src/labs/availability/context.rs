//! State shared by the availability lab's components: the session, the selected block and the edit callbacks.

use faultline_model::block_diagram::{BlockPath, Edit};
use yew::prelude::*;

use super::settings::AvailabilityConfig;
use super::view_model::Direction;
use crate::lab_kit::session::Session;

/// State shared by the editor's components.
#[derive(Clone, PartialEq)]
pub struct EditorContext {
    pub session: Session<AvailabilityConfig>,
    pub selection: BlockPath,
    /// The layout direction, which depends on the viewport's width.
    pub direction: Direction,
    pub on_select: Callback<BlockPath>,
    /// Applies an edit and updates the selection, or shows why the edit is invalid.
    pub on_edit: Callback<Edit>,
}

impl EditorContext {
    /// Changes the configuration.
    pub fn change(&self, is_gesture: bool, change: impl FnOnce(&mut AvailabilityConfig) + 'static) {
        self.session.change(is_gesture, change);
    }
}

//! What the availability lab's first screen does without.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::lazy_rest;
use faultline_model::reliability::block_diagram::{Diagram, Edit, Edited};
use yew::Html;

use super::context::{EditorContext, PlayProps};
use super::{editor, mission_controls, play_bar, toolbar};
use crate::picture::{curve, description};
use crate::settings::AvailabilityConfig;
use crate::tabs;
use crate::tabs::AvailabilityTabProps;

pub struct AvailabilityRest {
    pub tabs: fn(&AvailabilityTabProps) -> Html,
    /// The buttons at the selected block.
    pub toolbar: fn(&EditorContext) -> Html,
    /// The fields behind the toolbar's "…".
    pub block_editor: fn(&EditorContext) -> Html,
    pub apply_edit: fn(&Diagram, &Edit) -> Result<Edited, String>,
    /// Says what an edit has made of the scene before it.
    pub describe_edit: fn(&AvailabilityConfig, &AvailabilityConfig) -> String,
    /// Adds Play's own controls, and returns the text that follows the lab's sentence.
    pub add_play_parts: fn(&PlayProps, &mut Controls) -> Html,
    pub mission_controls: fn(&PlayProps) -> Controls,
    /// The reliability over a mission.
    pub curve: fn(&PlayProps) -> Html,
}

lazy_rest! {
    pub static REST: AvailabilityRest = availability_rest(AvailabilityRest {
        tabs: tabs::render_tabs,
        toolbar: toolbar::toolbar,
        block_editor: editor::block_editor,
        apply_edit: toolbar::apply,
        describe_edit: description::describe_edit,
        add_play_parts: play_bar::add_play_parts,
        mission_controls: mission_controls::mission_controls,
        curve: curve::curve,
    });
}

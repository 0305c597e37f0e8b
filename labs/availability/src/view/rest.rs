//! What the availability lab's first screen does without.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::lazy_rest;
use yew::Html;

use super::context::{EditorContext, PlayProps};
use super::{fields, mission_controls, play_bar};
use crate::picture::curve;
use crate::tabs;
use crate::tabs::AvailabilityTabProps;

pub struct AvailabilityRest {
    pub tabs: fn(&AvailabilityTabProps) -> Html,
    /// The fields behind a component's "More".
    pub block_fields: fn(&EditorContext) -> Html,
    /// Adds Play's own controls, and returns the note that follows the lab's sentence.
    pub add_play_parts: fn(&PlayProps, &mut Controls) -> Html,
    pub mission_controls: fn(&PlayProps) -> Controls,
    /// The reliability over a mission.
    pub curve: fn(&PlayProps) -> Html,
}

lazy_rest! {
    pub static REST: AvailabilityRest = availability_rest(AvailabilityRest {
        tabs: tabs::render_tabs,
        block_fields: fields::block_editor,
        add_play_parts: play_bar::add_play_parts,
        mission_controls: mission_controls::mission_controls,
        curve: curve::curve,
    });
}

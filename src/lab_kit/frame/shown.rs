//! Decides which parts of the frame a mode shows.

use crate::lab_kit::page_state::Mode;

/// The parts of the frame that come and go with the mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shown {
    pub picture: bool,
    /// Whether the guide has main controls. Otherwise they are all under Settings.
    pub controls: bool,
    /// Whether the result and the working are shown. They could answer a question.
    pub results: bool,
    /// Whether the student plays the run. Otherwise the text does.
    pub clock: bool,
}

impl Shown {
    pub fn new(mode: &Mode, is_editing: bool) -> Shown {
        let picture = !mode.is_text_only();
        let is_asking = mode.is_asking();
        let invites_changes = match mode {
            Mode::Summary | Mode::ChallengeList => false,
            Mode::Challenge { .. } => !mode.is_prediction(),
            Mode::Story { .. } => !mode.has_view("no-controls"),
            Mode::Play => true,
        };
        Shown {
            picture,
            controls: is_editing || invites_changes && !is_asking,
            results: picture && !is_asking && *mode != Mode::ChallengeList,
            clock: picture && !is_asking && (mode.is_prediction() || !mode.is_scripted()),
        }
    }
}

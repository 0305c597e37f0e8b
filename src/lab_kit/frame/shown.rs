//! Decides which parts of the frame a mode shows.

use crate::lab_kit::page_state::Mode;
use crate::platform::embed;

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
        let is_asking = mode.is_asking();
        // An embed's preset shows its picture only with the answer.
        let is_withheld = is_asking && embed::is_in_frame() && embed::preset().is_some();
        let picture = !mode.is_text_only() && !is_withheld;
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

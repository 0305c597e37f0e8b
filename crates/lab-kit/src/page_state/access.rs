//! Decides once, from the mode and the host, what a page shows and what the student may change.

use faultline_platform::content::ViewOption;

use super::{HostOptions, Mode};

/// The key of the setting that holds a run's faults and requests.
pub const FAULTS_KEY: &str = "do";

/// What is shown and allowed. The reducer enforces the locks; views ask here, so that they offer nothing in vain.
#[derive(Debug, Clone, PartialEq)]
pub struct Access {
    pub shown: Shown,
    /// Whether a button may load other settings, such as a solution or an example. A host's locks would bend them.
    pub can_replace_scene: bool,
    /// Whether a press in the picture may inject a fault.
    pub can_inject_faults: bool,
    /// The keys of the settings that the host or the open goal has locked.
    locked: Vec<String>,
}

/// The parts of the frame that come and go with the mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shown {
    pub picture: bool,
    /// Whether the guide has main controls. Otherwise they are all under Settings.
    pub controls: bool,
    /// Whether the result, Working and This run are shown. They could answer a question.
    pub results: bool,
    /// Whether Theory is shown. It would answer a question, and solve a story's task too.
    pub theory: bool,
    /// Whether the student plays the run. Otherwise the text does.
    pub clock: bool,
}

impl Access {
    pub(super) fn new(mode: &Mode, host: &HostOptions) -> Access {
        let of_host = host.locked_keys.iter().flat_map(|keys| keys.split(',')).map(str::to_owned);
        let locked: Vec<String> = of_host.chain(mode.locked().iter().cloned()).collect();
        Access {
            shown: Shown::new(mode, host),
            can_replace_scene: host.locked_keys.is_none(),
            // A fault would answer another question than the one that is asked.
            can_inject_faults: !mode.is_asking_alone() && locked.iter().all(|key| key != FAULTS_KEY),
            locked,
        }
    }

    /// Returns whether the host or the open goal has locked a setting.
    pub fn locks(&self, key: &str) -> bool {
        self.locked.iter().any(|locked| locked == key)
    }
}

impl Shown {
    fn new(mode: &Mode, host: &HostOptions) -> Shown {
        let is_asking = mode.is_asking();
        // An embed's preset shows its picture only with the answer.
        let is_withheld = is_asking && host.is_in_frame && host.preset.is_some();
        let picture = !mode.is_text_only() && !is_withheld;
        let invites_changes = match mode {
            Mode::Summary | Mode::ChallengeList => false,
            Mode::Challenge { .. } => !mode.is_prediction(),
            Mode::Story { .. } => !is_asking && !mode.has_view(ViewOption::NoControls),
            Mode::Play => true,
        };
        // A prediction is scripted, but has a clock once it is answered.
        let student_may_play = mode.is_prediction() || !mode.is_scripted();

        Shown {
            picture,
            controls: host.is_editing || invites_changes,
            results: !is_asking,
            theory: !mode.awaits_answer(),
            clock: picture && !is_asking && student_may_play,
        }
    }
}

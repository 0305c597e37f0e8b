//! [`Director`]: what the presses and drags of the three acts do.

use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::page_state::session::Session;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::playback::{PlaySegment, Playhead};

use crate::settings::{Act, CapConfig, Movable, Schedule, Show, Side, Split};
use crate::strings;

/// Changes the scene, and moves the playhead to match. A press plays an act, and a drag shows its outcome at once.
#[derive(Clone)]
pub struct Director {
    pub session: Session<CapConfig>,
    pub playhead: Playhead,
    pub split: Split,
    pub schedule: Schedule,
}

impl Director {
    /// Returns the act at the playhead.
    pub fn act(&self) -> Act {
        self.schedule.act_at(self.playhead.now())
    }

    /// Returns whether the host or the open goal lets a setting of the script change.
    pub fn may_change(&self, key: &str) -> bool {
        !self.session.access.locks(key) && !self.session.access.locks(FAULTS_KEY)
    }

    pub fn play(&self, act: Act) {
        self.go_to(act, UndoStep::New);
    }

    /// Plays an act with another value of a setting.
    pub fn play_with(&self, act: Act, key: &'static str, value: &str) {
        self.set(key, value.to_owned(), UndoStep::New);
        self.go_to(act, UndoStep::Same);
    }

    /// Plays an act under a system. "CA" has only the partition to show.
    pub fn play_system(&self, act: Act, side: Side) {
        let act = if side == Side::Ca { Act::Partitioned } else { act };
        if self.session.config.show == Show::Only(side) {
            return self.play(act);
        }
        self.play_with(act, "side", &strings::side(side).to_lowercase());
    }

    pub fn play_cp_with_four_servers(&self) {
        self.set("side", "cp".to_owned(), UndoStep::New);
        self.set("nodes", "4".to_owned(), UndoStep::Same);
        self.go_to(Act::Partitioned, UndoStep::Same);
    }

    /// Ends the partition. "CA" has no third act, so it returns to the first.
    pub fn heal(&self, undo_step: UndoStep) {
        self.go_to(if self.schedule.last_act == Act::Healed { Act::Healed } else { Act::Connected }, undo_step);
    }

    /// Moves the fault line or a person to a place, counting from 1, and shows the outcome.
    pub fn place(&self, movable: Movable, place: u8, undo_step: UndoStep) {
        let act = if movable == Movable::FaultLine { Act::Partitioned } else { self.act() };
        self.set(movable.key(), place.to_string(), undo_step);
        self.playhead.seek(self.schedule.rest(act));
    }

    fn set(&self, key: &'static str, text: String, undo_step: UndoStep) {
        self.session.set(key, InputValue { text, undo_step });
    }

    /// Records an act in the scene, so that a link and Undo return to it, and plays it.
    fn go_to(&self, act: Act, undo_step: UndoStep) {
        let rest = self.schedule.rest(act);
        self.set("at", rest.compact(), undo_step);

        let from = Some(self.schedule.start(act));
        self.playhead.request_segment(PlaySegment { from, until: Some(rest), lasts_ms: None });
    }
}

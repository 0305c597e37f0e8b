//! What [`Action::Set`](super::Action::Set) means: a control has given a setting a new value.

use faultline_model::units::tick::Tick;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::playback::Place;

use super::{Mode, PageState, Phase, scene};
use crate::scenario::live_params::config_at;
use crate::settings::setting::{Config, Timing};

impl<C: Config> PageState<C> {
    pub(super) fn set(&mut self, key: &'static str, value: String, undo_step: UndoStep, at: Option<Place>) {
        let Some(place) = at else { return self.set_from_start(key, &value, undo_step) };

        let timing = self.scene().timing(key);
        let action = UserActionKind::Set(key, value.clone());
        if matches!(timing, Timing::FromPlayhead | Timing::NewRun)
            && let Some(story_move) = self.story_move(&action)
        {
            return self.apply_move(story_move);
        }

        match timing {
            Timing::FromPlayhead => self.add_to_live_run(action, undo_step, place),
            Timing::NewRun if self.may_replace_run() => self.start_new_run(key, &value, undo_step, place),
            Timing::NewRun | Timing::FromStart => self.set_from_start(key, &value, undo_step),
            Timing::Resume => {
                self.update_view(scene::with_playhead(self.scene().clone(), place.at));
                self.set_from_start(key, &value, undo_step);
            }
        }
    }

    /// Changes a setting for the whole run. An invalid value changes nothing.
    fn set_from_start(&mut self, key: &str, value: &str, undo_step: UndoStep) {
        let mut scene = self.scene().clone();
        scene.clear_fingerprint();
        scene.set(key, value);
        scene.follow_edit(key);
        self.edit(scene, undo_step);
    }

    /// Returns whether the user may replace the run. A step or a goal relies on its history, and a host may have locked
    /// that.
    fn may_replace_run(&self) -> bool {
        let is_own_run = matches!(self.mode(), Mode::Play | Mode::Story { phase: Phase::TakenOver, .. });
        is_own_run && self.access().can_inject_faults
    }

    fn start_new_run(&mut self, key: &str, value: &str, undo_step: UndoStep, place: Place) {
        self.mark_for_undo(place);

        let mut next = config_at(self.scene(), place.at);
        next.clear_fingerprint();
        next.set(key, value);
        self.edit(self.scene().carry_over(next, place.at), undo_step);

        self.n_cues += 1;
        self.replaced_run = Some((self.n_cues, place.at));
    }

    /// Returns where the previous run ended, if the latest cue was a setting that replaced it.
    pub fn end_of_replaced_run(&self) -> Option<Tick> {
        let (cue, at) = self.replaced_run?;
        (cue == self.n_cues).then_some(at)
    }
}

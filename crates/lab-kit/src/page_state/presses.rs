//! Presses in a picture: each adds to the scene's `do=` list, and then plays the part of the run that shows its effect.
//!
//! A story's task may ask for presses. Its one outcome is the scene that they make, so the content needs no second
//! notation for them: a press is awaited if it leads towards that scene.

use std::ops::Range;

use faultline_model::units::tick::Tick;
use faultline_ui::undo_step::UndoStep;

use super::{Mode, PageState, Phase, scene};
use crate::settings::setting::Config;

/// The configuration of a lab whose picture can be pressed.
pub trait PressableConfig: Config {
    /// What can be pressed, such as a server or a photo.
    type Press: Clone + 'static;

    /// Appends a press to `do=`, with the playhead at `at`, and returns the part of the run that shows its effect.
    /// The list's items are separated by semicolons.
    fn press(&mut self, press: &Self::Press, at: Tick) -> Range<Tick>;
}

/// [`PressableConfig::press`] for one press.
pub type PressChange<C> = Box<dyn FnOnce(&mut C, Tick) -> Range<Tick>>;

impl<C: Config> PageState<C> {
    /// Returns whether the picture takes presses. During a question, one would change what is asked.
    pub fn accepts_presses(&self) -> bool {
        !self.mode().is_asking() && self.access().can_inject_faults
    }

    /// Returns whether the student has made some of the presses that the story's task asks for, but not all.
    pub fn is_part_way(&self) -> bool {
        matches!(self.mode(), Mode::Story { step, phase: Phase::Open, .. } if scene::is_part_way(self.scene(), step))
    }

    /// Returns when a press happens. In a story that is the end of the step, however far the step has played.
    fn press_time(&self, playhead: Tick) -> Tick {
        if self.is_part_way() {
            return scene::playhead(self.scene()).unwrap_or(playhead);
        }
        if !(self.mode().is_story() && self.mode().is_scripted()) {
            return playhead;
        }
        self.mode().shown().and_then(|step| scene::end_time(&step.scene)).unwrap_or(playhead)
    }

    pub(super) fn press(&mut self, playhead: Tick, change: PressChange<C>) {
        if !self.accepts_presses() {
            return;
        }

        let at = self.press_time(playhead);
        let mut pressed = self.scene().clone();
        pressed.clear_fingerprint();
        let effect = change(&mut pressed, at);
        if scene::is_same(&pressed, self.scene()) || self.mode().forbids(self.scene(), &pressed) {
            return;
        }

        // Undo returns to the moment of the press.
        self.history.present.scene = scene::with_playhead(self.scene().clone(), at);
        self.edit(scene::with_playhead(pressed, effect.end), UndoStep::New);
        self.n_cues += 1;

        // A press that completes a task opens its outcome, which has its own playhead and part of the run.
        if let Some(outcome) = self.mode().outcome() {
            self.history.present.scene = scene::parse(&outcome.shown.scene.query);
        } else if !self.mode().is_scripted() || self.is_part_way() {
            self.press_effect = Some((self.n_cues, effect));
        }
    }

    /// Returns the part of the run to play, if the latest cue was a press.
    pub fn press_effect(&self) -> Option<Range<Tick>> {
        let (cue, effect) = self.press_effect.clone()?;
        (cue == self.n_cues).then_some(effect)
    }
}

impl<C: PressableConfig> PageState<C> {
    /// Returns whether this is the next press that the story's task asks for.
    pub fn awaits_press(&self, press: &C::Press, playhead: Tick) -> bool {
        let Mode::Story { step, phase: Phase::Open, .. } = self.mode() else { return false };
        let Some(solution) = scene::pressed_solution(step) else { return false };
        let mut pressed = self.scene().clone();
        pressed.press(press, self.press_time(playhead));
        // A press that takes an earlier one back leads away from the solution.
        let is_added = scene::leads_to(self.scene(), &pressed) && !scene::is_same(&pressed, self.scene());
        is_added && scene::leads_to(&pressed, &solution)
    }
}

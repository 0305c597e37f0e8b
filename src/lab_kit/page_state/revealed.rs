//! Decides which of the settings that are normally out of sight the page must show.

use super::{Cause, Mode, PageState, scene};
use crate::content::Exercise;
use crate::lab_kit::setting::{Config, Control, Prominence, Setting};
use crate::platform::query::value_of;

impl<C: Config> PageState<C> {
    /// Returns the keys of the settings that a link, an embed's lock or an edit has brought into sight.
    pub fn revealed(&self) -> &[&'static str] {
        &self.revealed
    }

    /// Returns whether the lab's story is open at a step that has no use for this setting's control.
    pub fn story_omits(&self, key: &str) -> bool {
        let Some((index, step)) = self.built_in_step() else { return false };
        // The student may do by hand what the step's button says.
        let mut steps = self.exercises().story.iter().skip(index).take(2);
        let is_needed = step.is_free_goal() || steps.any(|step| step.controls.iter().any(|control| control == key));
        !is_needed && !self.revealed.contains(&key)
    }

    /// Returns the open step with its index, unless the story is a lecturer's.
    fn built_in_step(&self) -> Option<(usize, &'static Exercise)> {
        match *self.mode() {
            Mode::Story { index, step, .. } if self.own_story().is_none() => Some((index, step)),
            _ => None,
        }
    }

    /// Updates the revealed settings after a change. An edit never conceals one, so a control stays while it is in use.
    pub(super) fn update_revealed(&mut self, before: &Mode) {
        if self.cause == Cause::Move && !self.mode().is_same_place(before) {
            self.revealed.clear();
        }
        self.reveal("");
    }

    /// Reveals the settings that have an unusual value, or that the query `link` names.
    pub(super) fn reveal(&mut self, link: &str) {
        let step = self.built_in_step().map(|(_, step)| self.mode().shown().unwrap_or(step));
        let usual_query = &step.unwrap_or(&self.exercises().play).scene.query;
        let usual: C = scene::parse(usual_query);
        let default = C::default();
        let locked = self.host.locked_keys.as_deref().unwrap_or_default();
        let is_set = |row: &&Setting<C>| {
            let value = row.value.write(self.scene());
            let is_named = value_of(link, row.key).is_some();
            match row.prominence {
                _ if step.is_some() => value != row.value.write(&usual),
                Prominence::Shown => false,
                _ if is_example(&row.value.control(self.scene()), &value) => false,
                _ if locked.split(',').any(|key| key == row.key) => true,
                // The address of Play's own scene names some settings too.
                _ if value == row.value.write(&usual) => is_named && value_of(usual_query, row.key).is_none(),
                Prominence::LinkOnly { .. } => true,
                _ => is_named || value != row.value.write(&default),
            }
        };
        let concealed = C::SETTINGS.iter().filter(|row| row.key != "at" && !self.revealed.contains(&row.key));
        let keys: Vec<&str> = concealed.filter(is_set).map(|row| row.key).collect();
        self.revealed.extend(keys);
    }
}

/// Returns whether a dropdown of examples, which is always in sight, shows this value.
fn is_example(control: &Control, value: &str) -> bool {
    matches!(control, Control::Examples { examples, .. } if examples.iter().any(|(example, _)| *example == value))
}

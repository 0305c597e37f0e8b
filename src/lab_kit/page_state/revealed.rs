//! Decides which of the settings that are normally out of sight the page must show.

use super::{Cause, Mode, PageState, scene};
use crate::content::Exercise;
use crate::lab_kit::settings::setting::{Config, Control, Prominence, Setting};
use crate::platform::query::value_of;

impl<C: Config> PageState<C> {
    /// Returns the keys of the settings that a link, an embed's lock or an edit has brought into sight.
    pub fn revealed(&self) -> &[&'static str] {
        &self.revealed
    }

    /// Returns whether the lab's story is open and has no use for this setting's control. All its steps have the same
    /// controls, so that none comes and goes.
    pub fn story_omits(&self, key: &str) -> bool {
        let Some(step) = self.built_in_step() else { return false };
        let value = value_of(&step.scene.query, key);
        let uses = |other: &Exercise| {
            other.controls.iter().any(|control| control == key) || value_of(&other.scene.query, key) != value
        };
        let is_needed = step.is_free_goal() || self.exercises().story.iter().any(uses);
        !is_needed && !self.revealed.contains(&key)
    }

    /// Returns the open step, unless the story is a lecturer's.
    fn built_in_step(&self) -> Option<&'static Exercise> {
        match *self.mode() {
            Mode::Story { step, .. } if self.own_story().is_none() => Some(step),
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
        let step = self.built_in_step().map(|step| self.mode().shown().unwrap_or(step));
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

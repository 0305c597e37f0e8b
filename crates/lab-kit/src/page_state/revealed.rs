//! Decides which of the settings that are normally out of sight the page must show.

use faultline_platform::content::Exercise;
use faultline_platform::query::value_of;

use super::{Cause, Mode, PageState, scene};
use crate::settings::setting::{Config, Control, Prominence, Setting};

/// The scenes with which a setting's value is compared.
struct Baseline<'a, C> {
    /// The scene of the open step of the lab's own story, or else the one in which Play starts.
    usual: C,
    usual_query: &'a str,
    default: C,
}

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
        let baseline = Baseline { usual: scene::parse(usual_query), usual_query, default: C::default() };

        let concealed = C::SETTINGS.iter().filter(|row| row.key != "at" && !self.revealed.contains(&row.key));
        let keys: Vec<&str> = concealed.filter(|row| self.must_show(row, &baseline, link)).map(|row| row.key).collect();
        self.revealed.extend(keys);
    }

    fn must_show(&self, row: &Setting<C>, baseline: &Baseline<C>, link: &str) -> bool {
        let value = row.value.write(self.scene());
        let is_usual = || value == row.value.write(&baseline.usual);
        if self.built_in_step().is_some() {
            return !is_usual();
        }

        if matches!(row.prominence, Prominence::Shown) || is_example(&row.value.control(self.scene()), &value) {
            return false;
        }
        let locked = self.host.locked_keys.as_deref().unwrap_or_default();
        if locked.split(',').any(|key| key == row.key) {
            return true;
        }

        let is_named = value_of(link, row.key).is_some();
        if is_usual() {
            // The address of Play's own scene names some settings too.
            return is_named && value_of(baseline.usual_query, row.key).is_none();
        }
        matches!(row.prominence, Prominence::LinkOnly { .. }) || is_named || value != row.value.write(&baseline.default)
    }
}

/// Returns whether a dropdown of examples, which is always in sight, shows this value.
fn is_example(control: &Control, value: &str) -> bool {
    matches!(control, Control::Examples { examples, .. } if examples.iter().any(|(example, _)| *example == value))
}

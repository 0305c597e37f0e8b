//! Declarative lab settings: a table with one row per setting.
//!
//! ```text
//! row("w", "Write quorum (W)", &SliderSetting { lens: lens!(w), min: 1, max: |config| config.n })
//! ```
//!
//! The table drives query string parsing and serialisation, embed locks, the embed builder, and each control with its
//! undo step. Values travel as text, both in URLs and from form fields, so each kind of value defines only how to parse
//! and format that text and which control to use.
//!
//! Defaults come from the configuration's `Default`. A query string holds only the values that differ from them, in
//! table order. Parsing a row may change later ones: fewer replicas mean smaller quorums.

use faultline_model::decimal::Decimal;
use faultline_model::tick::Tick;

use super::descriptor::Knob;
use super::service_inputs::Numbers;
use crate::platform::permalink::signed;
use crate::platform::query::{self, Fields, Note};
use crate::platform::query_values::{
    Choices, choice_word, parse_choice, parse_count, parse_percent, parse_seed, parse_span, parse_whole,
};
use crate::ui::presenter_link;

/// One setting of a lab.
pub struct Setting<C: 'static> {
    /// The query key. It must never change.
    pub key: &'static str,
    /// The control's label, also shown to teachers who lock the setting. A row without a label is view state, such as
    /// the playhead, and cannot be locked.
    pub label: &'static str,
    /// Help text below the control.
    pub hint: &'static str,
    pub value: &'static dyn Value<C>,
}

/// Creates a setting from its query key, control label and value kind.
pub const fn row<C>(key: &'static str, label: &'static str, value: &'static dyn Value<C>) -> Setting<C> {
    Setting { key, label, hint: "", value }
}

impl<C> Setting<C> {
    /// Adds help text below the control.
    pub const fn hint(self, hint: &'static str) -> Setting<C> {
        Setting { hint, ..self }
    }
}

/// Parses and formats a setting's value, and selects its control.
pub trait Value<C> {
    /// Parses text from a URL or form field into the configuration.
    ///
    /// # Errors
    /// Describes the expected input, without a full stop. The configuration is unchanged.
    fn read(&self, config: &mut C, text: &str) -> Result<(), String>;

    /// Formats the current value.
    fn write(&self, config: &C) -> String;

    /// Returns the control to show for this configuration.
    fn control(&self, config: &C) -> Control;

    /// Parses as much of a URL value as is valid, and reports the rest as warnings.
    fn take(&self, config: &mut C, text: &str, note: &mut dyn FnMut(String)) {
        if let Err(why) = self.read(config, text) {
            note(with_what_was_used(why, &self.write(config)));
        }
    }
}

/// Non-generic, so that it is not duplicated for every `SettingValue` implementation.
fn with_what_was_used(why: String, used: &str) -> String {
    if used.is_empty() { format!("{why}; ignored") } else { format!("{why}; used {used} instead") }
}

/// The kind of form control for a setting.
#[derive(Debug, Clone, PartialEq)]
pub enum Control {
    /// An integer slider. The value's text may end in a unit.
    Slider { min: i32, max: i32, unit: &'static str },
    /// A slider over a few ascending values, for ranges too large for unit steps.
    Stops(&'static [u32]),
    /// A dropdown. Each option is a URL value and a label.
    Choice(Vec<(&'static str, &'static str)>),
    /// A checkbox, with the values for unchecked and checked.
    Tick { off: &'static str, on: &'static str },
    /// A text field with a maximum length in characters.
    Text { chars_max: u32 },
    /// A dropdown of labelled examples, above a text field for any other value.
    Examples {
        examples: &'static [(&'static str, &'static str)],
        /// The option label for a value that matches no example.
        other: &'static str,
        /// The text field's label.
        label: &'static str,
    },
    /// A seed field with a button that generates a new seed.
    Seed,
    /// No control: another part of the page edits the setting.
    Elsewhere,
}

/// A lab's configuration: a settings table, plus the trace fingerprint that a shared URL carries.
pub trait Config: Clone + PartialEq + Default + 'static {
    /// The lab's id in URLs and in `content/`.
    const LAB: &'static str;

    /// The lab's settings, in query string order.
    const SETTINGS: &'static [Setting<Self>];

    /// The lab's form for the user's own service, if it has one.
    const NUMBERS: Option<&'static Numbers<Self>> = None;

    /// Returns the fingerprint of the trace that the URL's author saw.
    fn trace(&self) -> &Option<String>;

    /// Returns the fingerprint mutably.
    fn trace_mut(&mut self) -> &mut Option<String>;

    /// Maps alias keys in a query to their canonical keys.
    fn rename(_: &mut Fields) {}

    /// Removes keys that this lab no longer supports, with a warning that says where the feature moved.
    fn note_moved(_: &mut Fields) {}

    /// Parses a query string. Never fails: invalid input produces warnings.
    fn from_query(query: &str) -> (Self, Vec<Note>) {
        let mut fields = Fields::parse(query);
        Self::rename(&mut fields);
        let mut config = Self::default();
        for Setting { key, value, .. } in Self::SETTINGS {
            if let Some(text) = fields.take_text(key) {
                value.take(&mut config, &text, &mut |message| fields.note(key, message));
            }
        }
        // Presenter mode is handled by the page and does not affect the run.
        let _ = fields.take_text(presenter_link::KEY);
        *config.trace_mut() = fields.take_text(TRACE).filter(|trace| !trace.is_empty());
        Self::note_moved(&mut fields);
        let known: Vec<&str> = Self::SETTINGS.iter().map(|setting| setting.key).chain([TRACE]).collect();
        (config, fields.finish(&known))
    }

    /// Serialises the configuration as a query string, omitting defaults.
    fn to_query(&self) -> String {
        let mut reader = Self::default();
        let mut pairs = Vec::new();
        for Setting { key, value, .. } in Self::SETTINGS {
            let text = value.write(self);
            if text != value.write(&reader) {
                // Mirror the parser's state, because this row may change later defaults. Our own output always parses.
                let _ = value.read(&mut reader, &text);
                pairs.push((*key, text));
            }
        }
        pairs.extend(self.trace().clone().map(|trace| (TRACE, trace)));
        query::write(&pairs)
    }

    /// Serialises the configuration together with its run's fingerprint.
    fn to_signed_query(&self, fingerprint: &str) -> String {
        let mut shown = self.clone();
        *shown.trace_mut() = Some(signed(fingerprint));
        shown.to_query()
    }

    /// Returns whether both configurations give the same run, ignoring view state and the space-separated keys in
    /// `except`.
    fn is_same_run(&self, other: &Self, except: &str) -> bool {
        let rows =
            Self::SETTINGS.iter().filter(|row| !row.label.is_empty() && !except.split(' ').any(|key| key == row.key));
        rows.into_iter().all(|row| row.value.write(self) == row.value.write(other))
    }

    /// Clears the fingerprint, which no longer applies once the configuration changes.
    fn forget_trace(&mut self) {
        *self.trace_mut() = None;
    }
}

/// The query key of the fingerprint.
const TRACE: &str = "trace";

/// Counts the lockable settings.
pub const fn n_lockable<C>(settings: &[Setting<C>]) -> usize {
    let (mut n, mut at) = (0, 0);
    while at < settings.len() {
        n += !settings[at].label.is_empty() as usize;
        at += 1;
    }
    n
}

/// Returns the lockable keys with their labels. Evaluated at compile time, so that a page listing every lab's settings
/// links in only their names, not their code.
pub const fn lockable<C, const N: usize>(settings: &[Setting<C>]) -> [Knob; N] {
    let mut knobs = [("", ""); N];
    let (mut n, mut at) = (0, 0);
    while at < settings.len() {
        if !settings[at].label.is_empty() {
            knobs[n] = (settings[at].key, settings[at].label);
            n += 1;
        }
        at += 1;
    }
    knobs
}

// --- Value kinds

/// A getter and setter for one field of a configuration.
pub struct Place<C, T> {
    pub get: fn(&C) -> T,
    pub set: fn(&mut C, T),
}

/// Creates a [`Lens`] for a field of `Self`, for use in a settings table: `lens!(network.loss)`.
macro_rules! place {
    ($($field:tt)+) => {
        $crate::lab_kit::setting::Place {
            get: |of: &Self| Clone::clone(&of.$($field)+),
            set: |of: &mut Self, value| of.$($field)+ = value,
        }
    };
}

pub(crate) use place;

/// Implements the fingerprint accessors of [`Config`] for a field: `fingerprint_field!(script.trace);`.
macro_rules! keeps_trace {
    ($($field:tt)+) => {
        fn trace(&self) -> &Option<String> {
            &self.$($field)+
        }

        fn trace_mut(&mut self) -> &mut Option<String> {
            &mut self.$($field)+
        }
    };
}

pub(crate) use keeps_trace;

/// A small integer with a slider.
pub struct Count<C> {
    pub place: Place<C, u8>,
    pub min: u8,
    /// The maximum, which may depend on other settings.
    pub max: fn(&C) -> u8,
}

impl<C> Value<C> for Count<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let count = parse_count(text, self.min, (self.max)(config))?;
        (self.place.set)(config, count);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.place.get)(config).to_string()
    }

    fn control(&self, config: &C) -> Control {
        Control::Slider { min: self.min.into(), max: (self.max)(config).into(), unit: "" }
    }
}

/// An integer that may be large. `T` is its type in the configuration and must be able to hold `max`.
pub struct Whole<C, T> {
    pub place: Place<C, T>,
    pub min: u32,
    pub max: u32,
    /// The slider's stops in ascending order. If empty, the control is a text field.
    pub stops: &'static [u32],
}

impl<C, T: Copy + Into<u32> + TryFrom<u32>> Value<C> for Whole<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let number = parse_whole(text, self.min, self.max)?;
        let Ok(number) = T::try_from(number) else { unreachable!("the type holds the greatest number") };
        (self.place.set)(config, number);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        let number: u32 = (self.place.get)(config).into();
        number.to_string()
    }

    fn control(&self, _: &C) -> Control {
        if self.stops.is_empty() { Control::Text { chars_max: 12 } } else { Control::Stops(self.stops) }
    }
}

/// One of a few options, each with a URL value and a label.
pub struct Choice<C, T: 'static> {
    pub place: Place<C, T>,
    pub choices: Choices<T>,
    pub name: fn(T) -> &'static str,
}

impl<C, T: Copy + PartialEq> Value<C> for Choice<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, parse_choice(text, self.choices)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        choice_word((self.place.get)(config), self.choices).to_owned()
    }

    fn control(&self, _: &C) -> Control {
        Control::Choice(self.choices.iter().map(|(word, choice)| (*word, (self.name)(*choice))).collect())
    }
}

/// A boolean with a checkbox.
pub struct Switch<C> {
    pub place: Place<C, bool>,
    /// Whether the box is checked when the setting is off.
    pub is_inverted: bool,
}

/// The URL values of a boolean.
pub const OFF_ON: Choices<bool> = &[("off", false), ("on", true)];

impl<C> Value<C> for Switch<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, parse_choice(text, OFF_ON)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        choice_word((self.place.get)(config), OFF_ON).to_owned()
    }

    fn control(&self, _: &C) -> Control {
        if self.is_inverted { Control::Tick { off: "on", on: "off" } } else { Control::Tick { off: "off", on: "on" } }
    }
}

/// A value with a custom parser and formatter.
pub struct Text<C, T> {
    pub place: Place<C, T>,
    pub parse: fn(&str) -> Result<T, String>,
    pub show: fn(&T) -> String,
    pub control: Control,
}

/// The default text field.
pub const FIELD: Control = Control::Text { chars_max: 30 };

impl<C, T> Value<C> for Text<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, (self.parse)(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.show)(&(self.place.get)(config))
    }

    fn control(&self, _: &C) -> Control {
        self.control.clone()
    }
}

/// A bounded duration, written like `1h30m` or `50ms`.
pub struct Span<C> {
    pub place: Place<C, Tick>,
    pub min: Tick,
    pub max: Tick,
}

impl<C> Value<C> for Span<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, parse_span(text, self.min, self.max)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.place.get)(config).compact()
    }

    fn control(&self, _: &C) -> Control {
        FIELD
    }
}

/// A percentage.
pub struct Percent<C> {
    pub place: Place<C, Decimal>,
}

impl<C> Value<C> for Percent<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, parse_percent(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.place.get)(config).to_string()
    }

    fn control(&self, _: &C) -> Control {
        FIELD
    }
}

/// The RNG seed of a run.
pub struct Seed<C> {
    pub place: Place<C, u64>,
}

impl<C> Value<C> for Seed<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.place.set)(config, parse_seed(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.place.get)(config).to_string()
    }

    fn control(&self, _: &C) -> Control {
        Control::Seed
    }
}

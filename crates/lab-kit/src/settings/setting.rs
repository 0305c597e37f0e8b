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

use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::number::Quantity;
use faultline_platform::permalink::versioned_fingerprint;
use faultline_platform::query::{self, QueryParams, QueryWarning};
use faultline_platform::query_values::{
    Choices, choice_name, parse_choice, parse_count, parse_duration_in, parse_integer, parse_percent, parse_seed,
};

use super::service_inputs::ServiceInputs;
use crate::scenario::Scenario;

/// A setting that an embed can lock, or an element that it can hide: its name in URLs and its label.
pub type EmbedOption = (&'static str, &'static str);

/// One setting of a lab.
pub struct Setting<C: 'static> {
    /// The query key. It must never change.
    pub key: &'static str,
    /// The control's label, also shown to teachers who lock the setting. Empty for a [`state_row`].
    pub label: &'static str,
    /// Help text below the control.
    pub hint: &'static str,
    pub value: &'static dyn SettingValue<C>,
    pub prominence: Prominence,
    /// The values that a dropdown lists last, under the heading Advanced.
    pub advanced_choices: &'static [&'static str],
}

/// Where a setting's control appears. For [`Control::Examples`] it places only the text field.
///
/// A link that sets a setting reveals it: see [`crate::page_state::PageState::revealed`]. `part` is the name by which
/// an embed's `hide=` removes the control.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Prominence {
    /// Wherever the lab's views put it.
    Shown,
    /// In the Advanced group.
    Advanced { part: &'static str },
    /// In the Advanced group, but only once it is revealed.
    LinkOnly { part: &'static str },
    /// In a panel that the lab adds to the Advanced group.
    InAdvancedPanel,
    /// In a section that the lab leaves out, unless the setting is revealed or the run needs it.
    InOptionalSection,
}

/// Creates a setting from its query key, control label and value kind.
///
/// # Panics
/// If the label is empty. In a settings table, that is a compile error.
pub const fn row<C>(key: &'static str, label: &'static str, value: &'static dyn SettingValue<C>) -> Setting<C> {
    assert!(!label.is_empty(), "a setting needs a label; use `state_row` for a key that embeds cannot lock");
    Setting { key, label, hint: "", value, prominence: Prominence::Shown, advanced_choices: &[] }
}

/// Creates a row for page state that is in the URL but is not a setting, such as the playhead. It cannot be locked.
pub const fn state_row<C>(key: &'static str, value: &'static dyn SettingValue<C>) -> Setting<C> {
    Setting { key, label: "", hint: "", value, prominence: Prominence::Shown, advanced_choices: &[] }
}

impl<C> Setting<C> {
    /// Adds help text below the control.
    pub const fn hint(self, hint: &'static str) -> Setting<C> {
        Setting { hint, ..self }
    }

    /// Folds the control: see [`Prominence::Advanced`].
    pub const fn advanced(self, part: &'static str) -> Setting<C> {
        Setting { prominence: Prominence::Advanced { part }, ..self }
    }

    /// Removes the control and keeps its key: see [`Prominence::LinkOnly`].
    pub const fn link_only(self, part: &'static str) -> Setting<C> {
        Setting { prominence: Prominence::LinkOnly { part }, ..self }
    }

    /// Marks the setting as [`Prominence::InAdvancedPanel`].
    pub const fn in_advanced_panel(self) -> Setting<C> {
        Setting { prominence: Prominence::InAdvancedPanel, ..self }
    }

    /// Marks the setting as [`Prominence::InOptionalSection`].
    pub const fn in_optional_section(self) -> Setting<C> {
        Setting { prominence: Prominence::InOptionalSection, ..self }
    }

    /// Sets some of a dropdown's values apart from the common ones.
    pub const fn advanced_choices(self, advanced_choices: &'static [&'static str]) -> Setting<C> {
        Setting { advanced_choices, ..self }
    }
}

/// Parses and formats a setting's value, and selects its control.
pub trait SettingValue<C> {
    /// Parses text from a URL, or normalised text from a form field, into the configuration.
    ///
    /// # Errors
    /// Describes the expected input, without a full stop. The configuration is unchanged.
    fn read(&self, config: &mut C, text: &str) -> Result<(), String>;

    /// Formats the current value.
    fn write(&self, config: &C) -> String;

    /// Returns the control to show for this configuration.
    fn control(&self, config: &C) -> Control;

    /// Parses as much of a URL value as is valid, and reports the rest as warnings.
    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        if let Err(error) = self.read(config, text) {
            warn(fallback_message(error, &self.write(config)));
        }
    }
}

/// Adds the value that is used instead to an error. Non-generic, so that it is not duplicated for every `SettingValue`.
pub fn fallback_message(error: String, fallback: &str) -> String {
    if fallback.is_empty() { format!("{error}; ignored") } else { format!("{error}; used {fallback} instead") }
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
    Checkbox { off: &'static str, on: &'static str },
    /// A text field with a maximum length in characters.
    Text { chars_max: u32 },
    /// A text field for a number.
    Number(Quantity),
    /// A dropdown of labelled examples. The Advanced group has a text field for any other value with durations in it.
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
    Hidden,
}

/// When a control's new value takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Timing {
    /// From the start of the run, which is simulated again.
    FromStart,
    /// Likewise, and the scene first records the playhead, at which the run then resumes.
    Resume,
    /// From the playhead of a live run on. The link records it: `set=69.1ms r=2`.
    FromPlayhead,
    /// In a new live run that [carries on](Config::carry_over) from this one, so that no request straddles the change.
    NewRun,
}

/// A lab's configuration: a settings table, plus the trace fingerprint that a shared URL carries.
pub trait Config: Clone + PartialEq + Default + 'static {
    /// The lab's id in URLs and in `content/`.
    const LAB: &'static str;

    /// The lab's settings, in query string order.
    const SETTINGS: &'static [Setting<Self>];

    /// The lab's form for the user's own service, if it has one.
    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = None;

    /// The settings that can change during a live run.
    const TIMED_KEYS: &'static [&'static str] = &[];

    /// Returns the seed, the steps and the playhead, if the lab runs on the simulator.
    fn as_scenario(&self) -> Option<&Scenario> {
        None
    }

    fn as_scenario_mut(&mut self) -> Option<&mut Scenario> {
        None
    }

    /// Returns whether the run goes on for as long as the user watches it.
    fn is_live(&self) -> bool {
        self.as_scenario().is_some_and(|scenario| scenario.live.until.is_some())
    }

    /// Returns when a new value of the setting `key` takes effect in this scene.
    fn timing(&self, key: &str) -> Timing {
        if self.is_live() && Self::TIMED_KEYS.contains(&key) { Timing::FromPlayhead } else { Timing::FromStart }
    }

    /// Returns the scene of a [new run](Timing::NewRun) that has the settings of `next`, and follows this one at a time.
    fn carry_over(&self, next: Self, _at: Tick) -> Self {
        next
    }

    /// Returns the fingerprint of the trace that the URL's author saw.
    fn fingerprint(&self) -> &Option<String>;

    /// Returns the fingerprint mutably.
    fn fingerprint_mut(&mut self) -> &mut Option<String>;

    /// Maps alias keys in a query to their canonical keys.
    fn apply_aliases(_: &mut QueryParams) {}

    /// Adjusts the settings that depend on `key`, after the user has changed it for the whole run. A link's values stay
    /// as given.
    fn follow_edit(&mut self, _key: &str) {}

    /// Returns whether this change from `before` gets round an embed's lock on `key` by other means than that
    /// setting's value.
    fn evades_lock(&self, _before: &Self, _key: &str) -> bool {
        false
    }

    /// Gives a setting a value in its URL form. Returns whether there is such a setting, and it has accepted the value.
    /// Its row in [`Self::SETTINGS`] names the [`SettingValue`] that parses it.
    fn set(&mut self, key: &str, value: &str) -> bool {
        let setting = Self::SETTINGS.iter().find(|setting| setting.key == key);
        setting.is_some_and(|setting| setting.value.read(self, value).is_ok())
    }

    /// Parses a query string. Never fails: invalid input produces warnings.
    fn from_query(query: &str) -> (Self, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        Self::apply_aliases(&mut params);
        let mut config = Self::default();
        for Setting { key, value, .. } in Self::SETTINGS {
            if let Some(text) = params.take_text(key) {
                value.read_lenient(&mut config, &text, &mut |message| params.warn(key, message));
            }
        }
        *config.fingerprint_mut() = params.take_text(FINGERPRINT_KEY).filter(|trace| !trace.is_empty());
        let known: Vec<&str> = Self::SETTINGS.iter().map(|setting| setting.key).chain([FINGERPRINT_KEY]).collect();
        (config, params.finish(&known))
    }

    /// Serialises the configuration as a query string, omitting defaults.
    fn to_query(&self) -> String {
        let mut parsed = Self::default();
        let mut pairs = Vec::new();
        for Setting { key, value, .. } in Self::SETTINGS {
            let text = value.write(self);
            if text != value.write(&parsed) {
                // Mirror the parser's state, because this row may change later defaults. Our own output always parses.
                let _ = value.read(&mut parsed, &text);
                pairs.push((*key, text));
            }
        }
        pairs.extend(self.fingerprint().clone().map(|trace| (FINGERPRINT_KEY, trace)));
        query::write(&pairs)
    }

    /// Serialises the configuration together with its run's fingerprint.
    fn to_permalink_query(&self, fingerprint: &str) -> String {
        let mut config = self.clone();
        *config.fingerprint_mut() = Some(versioned_fingerprint(fingerprint));
        config.to_query()
    }

    /// Returns whether both configurations give the same run, ignoring view state and the space-separated keys in
    /// `except`.
    fn is_same_run(&self, other: &Self, except: &str) -> bool {
        let rows =
            Self::SETTINGS.iter().filter(|row| !row.label.is_empty() && !except.split(' ').any(|key| key == row.key));
        rows.into_iter().all(|row| row.value.write(self) == row.value.write(other))
    }

    /// Clears the fingerprint, which no longer applies once the configuration changes.
    fn clear_fingerprint(&mut self) {
        *self.fingerprint_mut() = None;
    }
}

/// The query key of the fingerprint.
pub const FINGERPRINT_KEY: &str = "trace";

/// Counts the lockable settings.
pub const fn n_lockable<C>(settings: &[Setting<C>]) -> usize {
    let mut n = 0;
    let mut at = 0;
    while at < settings.len() {
        n += !settings[at].label.is_empty() as usize;
        at += 1;
    }
    n
}

/// Returns the lockable keys with their labels. Evaluated at compile time, so that a page listing every lab's settings
/// links in only their names, not their code.
pub const fn lockable<C, const N: usize>(settings: &[Setting<C>]) -> [EmbedOption; N] {
    let mut options = [("", ""); N];
    let mut n = 0;
    let mut at = 0;
    while at < settings.len() {
        if !settings[at].label.is_empty() {
            options[n] = (settings[at].key, settings[at].label);
            n += 1;
        }
        at += 1;
    }
    options
}

// --- Value kinds

/// A getter and setter for one field of a configuration.
pub struct Lens<C, T> {
    pub get: fn(&C) -> T,
    pub set: fn(&mut C, T),
}

/// Creates a [`Lens`] for a field of `Self`, for use in a settings table: `lens!(network.loss)`.
#[macro_export]
macro_rules! lens {
    ($($field:tt)+) => {
        $crate::settings::setting::Lens {
            get: |config: &Self| Clone::clone(&config.$($field)+),
            set: |config: &mut Self, value| config.$($field)+ = value,
        }
    };
}

/// Implements the fingerprint accessors of [`Config`] for a field: `fingerprint_field!(scenario.trace);`.
#[macro_export]
macro_rules! fingerprint_field {
    ($($field:tt)+) => {
        fn fingerprint(&self) -> &Option<String> {
            &self.$($field)+
        }

        fn fingerprint_mut(&mut self) -> &mut Option<String> {
            &mut self.$($field)+
        }
    };
}

/// A small integer with a slider.
pub struct SliderSetting<C> {
    pub lens: Lens<C, u8>,
    pub min: u8,
    /// The maximum, which may depend on other settings.
    pub max: fn(&C) -> u8,
}

impl<C> SettingValue<C> for SliderSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let count = parse_count(text, self.min, (self.max)(config))?;
        (self.lens.set)(config, count);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.lens.get)(config).to_string()
    }

    fn control(&self, config: &C) -> Control {
        Control::Slider { min: self.min.into(), max: (self.max)(config).into(), unit: "" }
    }
}

/// An integer that may be large. `T` is its type in the configuration and must be able to hold `max`.
pub struct IntegerSetting<C, T> {
    pub lens: Lens<C, T>,
    pub min: u32,
    pub max: u32,
    /// The slider's stops in ascending order. If empty, the control is a text field.
    pub stops: &'static [u32],
}

impl<C, T: Copy + Into<u32> + TryFrom<u32>> SettingValue<C> for IntegerSetting<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let number = parse_integer(text, self.min, self.max)?;
        let Ok(number) = T::try_from(number) else { unreachable!("`T` can hold `max`") };
        (self.lens.set)(config, number);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        let number: u32 = (self.lens.get)(config).into();
        number.to_string()
    }

    fn control(&self, _: &C) -> Control {
        if self.stops.is_empty() { Control::Number(Quantity::Integer) } else { Control::Stops(self.stops) }
    }
}

/// One of a few options, each with a URL value and a label.
pub struct ChoiceSetting<C, T: 'static> {
    pub lens: Lens<C, T>,
    pub choices: Choices<T>,
    pub name: fn(T) -> &'static str,
}

impl<C, T: Copy + PartialEq> SettingValue<C> for ChoiceSetting<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, parse_choice(text, self.choices)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        choice_name((self.lens.get)(config), self.choices).to_owned()
    }

    fn control(&self, _: &C) -> Control {
        Control::Choice(self.choices.iter().map(|(word, choice)| (*word, (self.name)(*choice))).collect())
    }
}

/// A boolean with a checkbox.
pub struct BoolSetting<C> {
    pub lens: Lens<C, bool>,
    /// Whether the box is checked when the setting is off.
    pub is_inverted: bool,
}

/// The URL values of a boolean.
pub const OFF_ON: Choices<bool> = &[("off", false), ("on", true)];

impl<C> SettingValue<C> for BoolSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, parse_choice(text, OFF_ON)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        choice_name((self.lens.get)(config), OFF_ON).to_owned()
    }

    fn control(&self, _: &C) -> Control {
        if self.is_inverted {
            Control::Checkbox { off: "on", on: "off" }
        } else {
            Control::Checkbox { off: "off", on: "on" }
        }
    }
}

/// A value with a custom parser and formatter.
pub struct TextSetting<C, T> {
    pub lens: Lens<C, T>,
    pub parse: fn(&str) -> Result<T, String>,
    pub format: fn(&T) -> String,
    pub control: Control,
}

/// A text field for a duration or a latency distribution.
pub const DURATION_FIELD: Control = Control::Number(Quantity::Duration);

impl<C, T> SettingValue<C> for TextSetting<C, T> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, (self.parse)(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.format)(&(self.lens.get)(config))
    }

    fn control(&self, _: &C) -> Control {
        self.control.clone()
    }
}

/// A bounded duration, written like `1h30m` or `50ms`.
pub struct DurationSetting<C> {
    pub lens: Lens<C, Tick>,
    pub min: Tick,
    pub max: Tick,
}

impl<C> SettingValue<C> for DurationSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, parse_duration_in(text, self.min, self.max)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.lens.get)(config).compact()
    }

    fn control(&self, _: &C) -> Control {
        DURATION_FIELD
    }
}

/// A percentage.
pub struct PercentSetting<C> {
    pub lens: Lens<C, Decimal>,
}

impl<C> SettingValue<C> for PercentSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, parse_percent(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.lens.get)(config).to_string()
    }

    fn control(&self, _: &C) -> Control {
        Control::Number(Quantity::Percent)
    }
}

/// The RNG seed of a run.
pub struct SeedSetting<C> {
    pub lens: Lens<C, u64>,
}

impl<C> SettingValue<C> for SeedSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        (self.lens.set)(config, parse_seed(text)?);
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.lens.get)(config).to_string()
    }

    fn control(&self, _: &C) -> Control {
        Control::Seed
    }
}

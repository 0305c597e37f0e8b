//! A lab's settings, one row each.
//!
//! ```text
//! row("w", "Confirmations a write needs (W)", &Count { place: place!(w), min: 1, max: |of| of.n })
//! ```
//!
//! Everything else follows from the rows: how a link is read and written, what a host can lock, what the embed builder
//! offers, and the control with its undo step. A value is a text wherever it travels, in links and from fields, so each
//! kind of value says only how that text is read and written, and which native control suits it.
//!
//! The defaults stand in the configuration's own `Default`. A link holds what differs from them, in the order of the
//! rows. A row may change later ones as it is read: fewer replicas mean smaller quorums.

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
    /// Its name in links. It never changes.
    pub key: &'static str,
    /// The label of its control, which is also its name for teachers who lock it. A row without a label cannot be
    /// locked: it says what is shown, such as the time of the playhead.
    pub label: &'static str,
    /// What stands below the control.
    pub hint: &'static str,
    pub value: &'static dyn Value<C>,
}

/// A row: its key in links, the label of its control, and its value.
pub const fn row<C>(key: &'static str, label: &'static str, value: &'static dyn Value<C>) -> Setting<C> {
    Setting { key, label, hint: "", value }
}

impl<C> Setting<C> {
    /// With a hint below the control.
    pub const fn hint(self, hint: &'static str) -> Setting<C> {
        Setting { hint, ..self }
    }
}

/// How the text of a setting is read, written and chosen.
pub trait Value<C> {
    /// Reads a text from a link or a field into the configuration.
    ///
    /// # Errors
    /// What was expected instead, as a sentence without its full stop. The configuration is as it was.
    fn read(&self, config: &mut C, text: &str) -> Result<(), String>;

    /// The text that says the present value.
    fn write(&self, config: &C) -> String;

    /// The control for the present configuration.
    fn control(&self, config: &C) -> Control;

    /// Reads a text from a link, as far as it can be used, and notes the rest.
    fn take(&self, config: &mut C, text: &str, note: &mut dyn FnMut(String)) {
        if let Err(why) = self.read(config, text) {
            note(with_what_was_used(why, &self.write(config)));
        }
    }
}

/// Apart, because there are as many ways to read a value as there are kinds of settings.
fn with_what_was_used(why: String, used: &str) -> String {
    if used.is_empty() { format!("{why}; ignored") } else { format!("{why}; used {used} instead") }
}

/// A native control.
#[derive(Debug, Clone, PartialEq)]
pub enum Control {
    /// A slider over whole numbers, whose text may end in a unit.
    Slider { min: i32, max: i32, unit: &'static str },
    /// A slider over a few numbers in rising order, where there are too many for a step each.
    Stops(&'static [u32]),
    /// A list: each choice as links say it, and its name.
    Choice(Vec<(&'static str, &'static str)>),
    /// A box to tick. The texts of an empty and of a ticked one.
    Tick { off: &'static str, on: &'static str },
    /// A field for a text of at most so many characters.
    Text { chars_max: u32 },
    /// A list of examples, each with its name, and a field for any other text below it, which has a label of its own.
    Examples {
        examples: &'static [(&'static str, &'static str)],
        /// What a value is called in the list that is none of them.
        other: &'static str,
        /// The label of the field.
        label: &'static str,
    },
    /// A field for a seed, with a button that draws another one.
    Seed,
    /// None: another part of the page changes it.
    Elsewhere,
}

/// What all labs' configurations have in common: rows, and the fingerprint of the run that a link promises.
pub trait Config: Clone + PartialEq + Default + 'static {
    /// The lab's name in links and in `content/`.
    const LAB: &'static str;

    /// The lab's settings, in the order of its links.
    const SETTINGS: &'static [Setting<Self>];

    /// What the lab asks of somebody's own service.
    const NUMBERS: Option<&'static Numbers<Self>> = None;

    /// The fingerprint of the trace that whoever shared the link saw.
    fn trace(&self) -> &Option<String>;

    /// The same, to change it.
    fn trace_mut(&mut self) -> &mut Option<String>;

    /// Gives settings in a link their keys where they may have other ones, too.
    fn rename(_: &mut Fields) {}

    /// Takes out of a link what this lab had once, and notes where it is now.
    fn note_moved(_: &mut Fields) {}

    /// Reads a link's query. Never fails: what cannot be used becomes a note.
    fn from_query(query: &str) -> (Self, Vec<Note>) {
        let mut fields = Fields::parse(query);
        Self::rename(&mut fields);
        let mut config = Self::default();
        for Setting { key, value, .. } in Self::SETTINGS {
            if let Some(text) = fields.take_text(key) {
                value.take(&mut config, &text, &mut |message| fields.note(key, message));
            }
        }
        // What a lecture hall is shown is the page's affair, and no run depends on it.
        let _ = fields.take_text(presenter_link::KEY);
        *config.trace_mut() = fields.take_text(TRACE).filter(|trace| !trace.is_empty());
        Self::note_moved(&mut fields);
        let known: Vec<&str> = Self::SETTINGS.iter().map(|setting| setting.key).chain([TRACE]).collect();
        (config, fields.finish(&known))
    }

    /// The query of the link that carries this configuration.
    fn to_query(&self) -> String {
        let mut reader = Self::default();
        let mut pairs = Vec::new();
        for Setting { key, value, .. } in Self::SETTINGS {
            let text = value.write(self);
            if text != value.write(&reader) {
                // Whoever reads the link has this setting by the next row. A text of our own can be read.
                let _ = value.read(&mut reader, &text);
                pairs.push((*key, text));
            }
        }
        pairs.extend(self.trace().clone().map(|trace| (TRACE, trace)));
        query::write(&pairs)
    }

    /// The query of a link that also names the run which it shows, by the run's fingerprint.
    fn to_signed_query(&self, fingerprint: &str) -> String {
        let mut shown = self.clone();
        *shown.trace_mut() = Some(signed(fingerprint));
        shown.to_query()
    }

    /// Whether both have the same run, whatever the settings with these keys are. Rows without a label say only what is
    /// shown of it.
    fn is_same_run(&self, other: &Self, except: &str) -> bool {
        let rows =
            Self::SETTINGS.iter().filter(|row| !row.label.is_empty() && !except.split(' ').any(|key| key == row.key));
        rows.into_iter().all(|row| row.value.write(self) == row.value.write(other))
    }

    /// Drops what the link promised of the trace: another configuration has another.
    fn forget_trace(&mut self) {
        *self.trace_mut() = None;
    }
}

/// The key of the fingerprint.
const TRACE: &str = "trace";

/// How many of the rows can be locked.
pub const fn n_lockable<C>(settings: &[Setting<C>]) -> usize {
    let (mut n, mut at) = (0, 0);
    while at < settings.len() {
        n += !settings[at].label.is_empty() as usize;
        at += 1;
    }
    n
}

/// The keys that can be locked, with their labels. Made by the compiler, so that a page that lists the settings of all
/// labs holds their names and not their code.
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

// --- Kinds of values

/// Where a value stands in a configuration.
pub struct Place<C, T> {
    pub get: fn(&C) -> T,
    pub set: fn(&mut C, T),
}

/// The place of a field, in the table of the configuration's own settings: `place!(network.loss)`.
macro_rules! place {
    ($($field:tt)+) => {
        $crate::lab_kit::setting::Place {
            get: |of: &Self| Clone::clone(&of.$($field)+),
            set: |of: &mut Self, value| of.$($field)+ = value,
        }
    };
}

pub(crate) use place;

/// Where a [`Config`] has the fingerprint that a link promised: `keeps_trace!(script.trace);`.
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

/// A whole number with a slider.
pub struct Count<C> {
    pub place: Place<C, u8>,
    pub min: u8,
    /// The greatest number that the rest of the configuration allows.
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

/// A whole number that may be large. `T` is its type in the configuration, which must have room for `max`.
pub struct Whole<C, T> {
    pub place: Place<C, T>,
    pub min: u32,
    pub max: u32,
    /// The numbers of its slider, in rising order; without any it is a field for text.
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

/// One of a few, each with its word in links and its name on the page.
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

/// On or off, as a box to tick.
pub struct Switch<C> {
    pub place: Place<C, bool>,
    /// Whether the box is ticked where the setting is off.
    pub is_inverted: bool,
}

/// Off and on, as links say it.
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

/// A value in some notation, with a field for its text.
pub struct Text<C, T> {
    pub place: Place<C, T>,
    pub parse: fn(&str) -> Result<T, String>,
    pub show: fn(&T) -> String,
    pub control: Control,
}

/// The field of most texts.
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

/// A duration between two limits, written as it is typed: `1h30m`, `50ms`.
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

/// A share in percent.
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

/// What all draws of a run depend on.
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

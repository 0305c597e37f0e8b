//! A list of presses as the value of a setting: `do=2s stall;6s resume`, or without times `do=get cat;edit cat`.

use faultline_model::units::tick::Tick;
use faultline_platform::format::from_millionths;
use faultline_platform::query::truncate;

use super::setting::{Control, Lens, SettingValue};

/// The most timed presses that a run may have.
pub const PRESSES_MAX: usize = 40;

/// A press in a lab's picture, with its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimedPress<P> {
    pub at: Tick,
    pub press: P,
}

impl<P> TimedPress<P> {
    /// Formats the time, followed by the press's `name`.
    pub fn format(&self, name: &str) -> String {
        format!("{}s {name}", from_millionths(self.at.0 as i64))
    }
}

/// Adds a press to a list that is in order of time, after any others at the same time.
pub fn insert<P>(presses: &mut Vec<TimedPress<P>>, new: TimedPress<P>) {
    let index = presses.partition_point(|other| other.at <= new.at);
    presses.insert(index, new);
}

/// Codec for a list of presses, which only the picture edits.
pub struct PressListSetting<C, P> {
    pub lens: Lens<C, Vec<P>>,
    /// The most presses that the list may have.
    pub max: usize,
    pub add: AddPress<C, P>,
    pub format: fn(&P) -> String,
}

/// Parses one press, and adds it to those before it.
pub type AddPress<C, P> = fn(&C, &mut Vec<P>, &str) -> Result<(), String>;

impl<C, P> PressListSetting<C, P> {
    /// Returns the valid presses, and what is wrong with the others.
    pub fn parse_list(&self, config: &C, text: &str) -> (Vec<P>, Vec<String>) {
        let mut presses = Vec::new();
        let mut errors = Vec::new();
        for item in text.split(';').map(str::trim).filter(|item| !item.is_empty()) {
            if presses.len() == self.max {
                let first = truncate(item);
                errors.push(format!("a run has at most {} presses, so remove those from `{first}` on", self.max));
                break;
            }
            errors.extend((self.add)(config, &mut presses, item).err());
        }
        (presses, errors)
    }
}

impl<C, P> SettingValue<C> for PressListSetting<C, P> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let (presses, errors) = self.parse_list(config, text);
        if let Some(error) = errors.into_iter().next() {
            return Err(error);
        }
        (self.lens.set)(config, presses);
        Ok(())
    }

    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        let (presses, errors) = self.parse_list(config, text);
        (self.lens.set)(config, presses);
        for error in errors {
            warn(format!("{error}; ignored"));
        }
    }

    fn write(&self, config: &C) -> String {
        (self.lens.get)(config).iter().map(self.format).collect::<Vec<_>>().join(";")
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }
}

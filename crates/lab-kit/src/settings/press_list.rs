//! A list of timed presses as the value of a setting: `do=2s stall;6s resume`.

use faultline_model::units::tick::Tick;
use faultline_platform::format::from_millionths;
use faultline_platform::query::truncate;

use super::setting::{Control, Lens, SettingValue};

/// The most presses that a run may have.
pub const PRESSES_MAX: usize = 40;

/// A press in a lab's picture, with its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimedPress<P> {
    pub at: Tick,
    pub press: P,
}

/// Adds a press to a list that is in order of time, after any others at the same time.
pub fn insert<P>(presses: &mut Vec<TimedPress<P>>, new: TimedPress<P>) {
    let index = presses.partition_point(|other| other.at <= new.at);
    presses.insert(index, new);
}

/// Codec for a list of presses, which only the picture edits.
pub struct PressListSetting<C, P> {
    pub lens: Lens<C, Vec<TimedPress<P>>>,
    /// Parses one press with its time.
    pub parse: fn(&str) -> Result<TimedPress<P>, String>,
    /// Formats one press without its time.
    pub format: fn(&P) -> String,
}

impl<C, P> PressListSetting<C, P> {
    /// Returns the valid presses in order of time, and what is wrong with the others.
    pub fn parse_list(&self, text: &str) -> (Vec<TimedPress<P>>, Vec<String>) {
        let mut presses = Vec::new();
        let mut errors = Vec::new();
        for item in text.split(';').map(str::trim).filter(|item| !item.is_empty()) {
            if presses.len() == PRESSES_MAX {
                let first = truncate(item);
                errors.push(format!("a run has at most {PRESSES_MAX} presses, so remove those from `{first}` on"));
                break;
            }
            match (self.parse)(item) {
                Ok(timed) => insert(&mut presses, timed),
                Err(error) => errors.push(error),
            }
        }
        (presses, errors)
    }
}

impl<C, P> SettingValue<C> for PressListSetting<C, P> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let (presses, errors) = self.parse_list(text);
        if let Some(error) = errors.into_iter().next() {
            return Err(error);
        }
        (self.lens.set)(config, presses);
        Ok(())
    }

    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        let (presses, errors) = self.parse_list(text);
        (self.lens.set)(config, presses);
        for error in errors {
            warn(format!("{error}; ignored"));
        }
    }

    fn write(&self, config: &C) -> String {
        let write =
            |timed: &TimedPress<P>| format!("{}s {}", from_millionths(timed.at.0 as i64), (self.format)(&timed.press));
        (self.lens.get)(config).iter().map(write).collect::<Vec<_>>().join(";")
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }
}

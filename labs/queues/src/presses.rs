//! What a student changes in an example's picture, and its notation in `do=`: `slow 2;move 6 20ms;server`.

use std::fmt;
use std::ops::Range;

use faultline_lab_kit::lens;
use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::settings::press_list::PressListSetting;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;

use super::example::PERIOD_MS;
use super::settings::{AT_DEFAULT, QueuesConfig};

/// One change to an example. Requests are indexed from 0, and numbered from 1 in the notation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Press {
    /// Makes a request slow.
    Slow { index: usize },
    /// Gives a request another arrival time.
    Move { index: usize, to_ms: u32 },
    /// Adds a second server.
    Server,
}

impl Press {
    /// Parses a press in an example of `count` requests.
    fn parse(text: &str, count: u8) -> Result<Press, String> {
        let index = |number: &str| match number.parse::<u8>() {
            Ok(number) if (1..=count).contains(&number) => Ok(usize::from(number - 1)),
            _ => Err(format!("in `{}`, expected a request from 1 to {count}", truncate(text))),
        };
        let time_ms = |time: &str| match time.strip_suffix("ms").unwrap_or(time).parse() {
            Ok(ms) if ms <= PERIOD_MS => Ok(ms),
            _ => Err(format!("in `{}`, expected a time from 0ms to {PERIOD_MS}ms", truncate(text))),
        };
        match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["slow", number] => Ok(Press::Slow { index: index(number)? }),
            ["move", number, time] => Ok(Press::Move { index: index(number)?, to_ms: time_ms(time)? }),
            ["server"] => Ok(Press::Server),
            _ => Err(format!("expected `slow 2`, `move 2 300ms` or `server`, not `{}`", truncate(text))),
        }
    }

    /// Returns whether both presses change the same thing.
    fn has_same_target(self, other: Press) -> bool {
        match (self, other) {
            (Press::Move { index, .. }, Press::Move { index: other, .. }) => index == other,
            _ => self == other,
        }
    }
}

impl fmt::Display for Press {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Press::Slow { index } => write!(f, "slow {}", index + 1),
            Press::Move { index, to_ms } => write!(f, "move {} {to_ms}ms", index + 1),
            Press::Server => f.write_str("server"),
        }
    }
}

/// The presses that are in effect. No two have the same target, so the list stays short.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PressList(Vec<Press>);

impl PressList {
    pub fn as_slice(&self) -> &[Press] {
        &self.0
    }

    /// Adds a press. A second move replaces the first, and any other press undoes its twin.
    pub fn apply(&mut self, press: Press) {
        match (self.0.iter().position(|earlier| earlier.has_same_target(press)), press) {
            (None, _) => self.0.push(press),
            (Some(earlier), Press::Move { .. }) => self.0[earlier] = press,
            (Some(earlier), Press::Slow { .. } | Press::Server) => {
                self.0.remove(earlier);
            }
        }
    }

    /// Removes the presses on requests beyond the first `count`.
    pub fn keep_first_requests(&mut self, count: u8) {
        self.0.retain(|press| match press {
            Press::Slow { index } | Press::Move { index, .. } => *index < count.into(),
            Press::Server => true,
        });
    }

    pub fn forget_moves(&mut self) {
        self.0.retain(|press| !matches!(press, Press::Move { .. }));
    }
}

impl QueuesConfig {
    /// The value of `do=`.
    pub const PRESS_LIST: PressListSetting<Self, Press> =
        PressListSetting { lens: lens!(presses.0), max: usize::MAX, add: add_press, format: Press::to_string };
}

fn add_press(config: &QueuesConfig, presses: &mut Vec<Press>, text: &str) -> Result<(), String> {
    let press = Press::parse(text, config.count)?;
    if presses.iter().any(|earlier| earlier.has_same_target(press)) {
        return Err(format!("`{press}` repeats an earlier press, so keep only one of them"));
    }
    presses.push(press);
    Ok(())
}

impl PressableConfig for QueuesConfig {
    type Press = Press;

    /// A press changes the whole example, so its result appears at once.
    fn press(&mut self, press: &Press, _: Tick) -> Range<Tick> {
        self.presses.apply(*press);
        AT_DEFAULT..AT_DEFAULT
    }
}

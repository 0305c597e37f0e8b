//! Presses in the picture: their list in `do=`, and the part of the run that shows the effect of each.

use std::ops::Range;

use faultline_lab_kit::page_state::PressableConfig;
use faultline_model::topics::kubernetes::closed_form::replaced_s;
use faultline_model::topics::kubernetes::{Action, PODS_MAX, TimedAction};
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;

use super::{HealingConfig, RUN_MINUTES_MAX, seconds, whole_seconds};

/// The most presses in one run.
pub const PRESSES_MAX: usize = 50;
const RUN_MAX_S: u32 = 60 * RUN_MINUTES_MAX;
/// How long playback goes on after a press has had its effect, in seconds.
const LINGER_S: u32 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Press {
    pub action: Action,
    /// Whether the run stops at the press. Under reduced motion, it would otherwise jump past the repair.
    pub pauses: bool,
}

/// Why a run takes no further press.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PressLimit {
    Count,
    Length,
}

impl HealingConfig {
    /// Returns the limit that a press would exceed with the playhead at `at`, if any.
    pub fn press_limit(&self, at: Tick) -> Option<PressLimit> {
        if self.script.actions.len() >= PRESSES_MAX {
            return Some(PressLimit::Count);
        }
        (self.next_second(at) >= RUN_MAX_S).then_some(PressLimit::Length)
    }

    /// Returns the second after the one that the picture shows.
    fn next_second(&self, at: Tick) -> u32 {
        (whole_seconds(at) + 1).min(self.run.end_s.into())
    }
}

impl PressableConfig for HealingConfig {
    type Press = Press;

    fn press(&mut self, press: &Press, at: Tick) -> Range<Tick> {
        if self.press_limit(at).is_some() {
            return at..at;
        }
        let at_s = self.next_second(at);
        insert_in_order(&mut self.script.actions, TimedAction::new(at_s, press.action));
        let repair_s = match press.action {
            Action::PowerOff(_) => replaced_s(&self.run)[1],
            _ => self.run.start_s.into(),
        };
        let settled_s = (at_s + repair_s + LINGER_S).min(RUN_MAX_S);
        // The run grows by whole minutes, so that it includes the repair.
        self.run.end_s = self.run.end_s.max(settled_s.next_multiple_of(60) as u16);
        seconds(at_s)..seconds(if press.pauses { at_s } else { settled_s })
    }
}

fn insert_in_order(actions: &mut Vec<TimedAction>, action: TimedAction) {
    let n_earlier = actions.partition_point(|other| other.at_s <= action.at_s);
    actions.insert(n_earlier, action);
}

/// Parses the value of `do=`.
///
/// # Errors
/// Names the first invalid press and the valid forms, or the limit on their number.
pub fn parse_actions(text: &str) -> Result<Vec<TimedAction>, String> {
    let mut actions = Vec::new();
    for item in text.split(';').map(str::trim).filter(|item| !item.is_empty()) {
        if actions.len() == PRESSES_MAX {
            return Err(format!("expected at most {PRESSES_MAX} presses, so remove some"));
        }
        let action = TimedAction::parse(item).filter(|action| action.at_s < RUN_MAX_S).ok_or_else(|| {
            format!(
                "expected `20s delete 5`, `20s off C`, `20s on C` or `20s replicas 4`, with a time below {RUN_MAX_S}s \
                 and 1 to {PODS_MAX} replicas, not `{}`",
                truncate(item)
            )
        })?;
        insert_in_order(&mut actions, action);
    }
    Ok(actions)
}

pub fn format_actions(actions: &[TimedAction]) -> String {
    actions.iter().map(TimedAction::to_string).collect::<Vec<_>>().join(";")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;

    use super::*;

    const OFF_A: Press = Press { action: Action::PowerOff(0), pauses: false };

    #[test]
    fn a_press_at_the_end_lengthens_the_run_to_include_the_repair() {
        let mut config: HealingConfig = parse("trouble=none&tolerate=60&run=3");
        assert_eq!(config.press(&OFF_A, seconds(180)), seconds(180)..seconds(330));
        assert_eq!(config, parse("trouble=none&tolerate=60&run=6&do=180s off A"));
    }

    #[test]
    fn an_earlier_press_keeps_the_later_ones() {
        let mut config: HealingConfig = parse("do=90s delete 2");
        assert_eq!(config.press(&Press { pauses: true, ..OFF_A }, seconds(9)), seconds(10)..seconds(10));
        assert_eq!(format_actions(&config.script.actions), "10s off A;90s delete 2");
    }

    #[test]
    fn a_full_run_takes_no_press() {
        let full = format!("do={}", "5s on A;".repeat(PRESSES_MAX));
        for (query, limit) in [(full.as_str(), PressLimit::Count), ("run=60", PressLimit::Length)] {
            let mut config: HealingConfig = parse(query);
            assert_eq!(config.press_limit(config.end()), Some(limit));
            config.press(&OFF_A, config.end());
            assert_eq!(config, parse(query));
        }
        assert!(parse_actions(&"5s on A;".repeat(PRESSES_MAX + 1)).is_err_and(|error| error.contains("at most 50")));
    }
}

//! Presses on the servers: their notation in `do=`, and the outages that they amount to.
//!
//! ```text
//! do=6.1s crash 1;8.6s restart 1
//! ```

use std::ops::Range;

use faultline_lab_kit::lens;
use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::settings::press_list::{self, PRESSES_MAX, PressListSetting};
use faultline_model::topics::queueing::Health;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, choice_name, parse_choice, parse_duration_in};

use super::queue_layout::QUEUES_SHOWN;
use super::settings::BalancingConfig;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verb {
    Crash,
    Restart,
}

const VERBS: Choices<Verb> = &[("crash", Verb::Crash), ("restart", Verb::Restart)];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Press {
    pub verb: Verb,
    /// Counted from 0.
    pub server: u16,
}

/// A press with its time since the end of the warm-up.
pub type TimedPress = press_list::TimedPress<Press>;

impl PressableConfig for BalancingConfig {
    type Press = Press;

    /// Only a short clip of the run is drawn. If the effect would not fit into it, all presses move earlier.
    fn press(&mut self, press: &Press, at: Tick) -> Range<Tick> {
        if self.presses.len() >= PRESSES_MAX {
            return at..at;
        }
        let clip = self.setup(self.policy).window_length();
        let effect = Tick(clip.0 / 4);
        let wanted = Tick((at.0 / self.service.0 + 1) * self.service.0);
        let start = wanted.min(clip - effect);
        self.presses.retain(|earlier| earlier.at <= wanted);
        for earlier in &mut self.presses {
            earlier.at = Tick(earlier.at.0.saturating_sub((wanted - start).0));
        }
        self.presses.push(TimedPress { at: start, press: *press });
        start..start + effect
    }
}

impl BalancingConfig {
    /// Returns the outages that the presses cause, with the health checks.
    pub fn health(&self) -> Health {
        let mut health = Health::new(self.check_interval);
        for server in 0..self.n.min(QUEUES_SHOWN) {
            let mut down_since = None;
            for TimedPress { at, press } in self.presses.iter().filter(|timed| timed.press.server == server) {
                match (press.verb, down_since) {
                    (Verb::Crash, None) => down_since = Some(*at),
                    (Verb::Restart, Some(since)) => {
                        health.add_outage(server, since..*at);
                        down_since = None;
                    }
                    (Verb::Crash, Some(_)) | (Verb::Restart, None) => {}
                }
            }
            if let Some(since) = down_since {
                health.add_outage(server, since..Health::NEVER);
            }
        }
        health
    }

    /// Returns where playback starts: at the latest press before the playhead, or else at the start.
    pub fn playback_start(&self) -> Tick {
        self.presses.iter().map(|timed| timed.at).rfind(|at| *at < self.at).unwrap_or_default()
    }
}

impl BalancingConfig {
    /// The value of `do=`.
    pub const PRESS_LIST: PressListSetting<Self, TimedPress> = PressListSetting {
        lens: lens!(presses),
        max: PRESSES_MAX,
        add: |_, presses, item| {
            parse_press(item).map(|timed| press_list::insert(presses, timed)).ok_or_else(|| invalid_press(item))
        },
        format: |timed| timed.format(&format!("{} {}", choice_name(timed.press.verb, VERBS), timed.press.server + 1)),
    };
}

fn invalid_press(item: &str) -> String {
    format!(
        "expected a time, `crash` or `restart`, and a server from 1 to {QUEUES_SHOWN}, such as `6s crash 1`, not `{}`",
        truncate(item)
    )
}

fn parse_press(item: &str) -> Option<TimedPress> {
    let words: Vec<&str> = item.split_whitespace().collect();
    let [at, verb, server] = words[..] else { return None };
    let at = parse_duration_in(at, Tick::ZERO, super::settings::AT_MAX).ok()?;
    let verb = parse_choice(verb, VERBS).ok()?;
    let server = server.parse::<u16>().ok()?.checked_sub(1).filter(|server| *server < QUEUES_SHOWN)?;
    Some(TimedPress { at, press: Press { verb, server } })
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn a_press_late_in_the_clip_moves_the_earlier_ones_to_make_room() {
        let mut config: BalancingConfig = scene::parse("do=1s crash 2;7s crash 3");
        let effect = config.press(&Press { verb: Verb::Restart, server: 1 }, Tick(9_500_000));
        assert_eq!(effect, Tick(7_500_000)..Tick(10_000_000));
        assert_eq!(config.to_query(), "do=0s+crash+2;4.9s+crash+3;7.5s+restart+2");
    }

    #[test]
    fn an_invalid_press_is_reported_and_the_others_are_kept() {
        settings::check::<BalancingConfig>(
            "do=2s restart 1;1s crash 1;3s crash 11",
            expect![[r#"
                do=1s+crash+1;2s+restart+1
                do: expected a time, `crash` or `restart`, and a server from 1 to 10, such as `6s crash 1`, not `3s crash 11`; ignored"#]],
        );
    }
}

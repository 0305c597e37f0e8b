//! Presses in the picture: their notation in `do=`, and the outages and the fallback that they amount to.
//!
//! ```text
//! do=2s stall;5s fallback on;6s resume;12s fallback off
//! ```

use std::ops::Range;

use faultline_lab_kit::lens;
use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::settings::press_list::{self, PRESSES_MAX, PressListSetting};
use faultline_model::topics::retry_storm::{Incident, Outage, SLOT, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, choice_name, parse_choice, parse_duration_in};

use super::{RUN_MAX, StormConfig};
use crate::run::is_small;

/// The end of an outage or a fallback that no press ends. It is after the end of every run.
pub const NEVER: Tick = Tick(RUN_MAX.0 + Tick::SECOND.0);

/// What a press does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Press {
    Stall,
    /// Ends a stall, or the incident of the settings if that has begun.
    Resume,
    FallbackOn,
    FallbackOff,
}

const NAMES: Choices<Press> = &[
    ("stall", Press::Stall),
    ("resume", Press::Resume),
    ("fallback on", Press::FallbackOn),
    ("fallback off", Press::FallbackOff),
];

impl Press {
    pub fn is_on_server(self) -> bool {
        matches!(self, Press::Stall | Press::Resume)
    }

    /// Returns how much of the run it takes to see the effect. A large run plays faster, so it gets more.
    fn effect_duration(self, settings: &Settings) -> Tick {
        let seconds = match self {
            Press::Stall => 4,
            Press::Resume => 7,
            Press::FallbackOn | Press::FallbackOff => 1,
        };
        let factor = if is_small(settings) { 1 } else { 3 };
        Tick::from_secs(seconds * factor)
    }
}

/// A press and the time at which it takes effect.
pub type TimedPress = press_list::TimedPress<Press>;

impl PressableConfig for StormConfig {
    type Press = Press;

    /// The press takes effect at the next tenth of a second, and the run grows until it shows the effect.
    fn press(&mut self, press: &Press, at: Tick) -> Range<Tick> {
        let begins = Tick((at.0 / SLOT.0 + 1) * SLOT.0);
        if self.presses.len() >= PRESSES_MAX || begins > RUN_MAX {
            return at..at;
        }
        press_list::insert(&mut self.presses, TimedPress { at: begins, press: *press });
        let until = (at + press.effect_duration(&self.run)).min(RUN_MAX);
        let whole_seconds = Tick::from_secs(until.0.div_ceil(Tick::SECOND.0));
        self.run.end = self.run.end.max(whole_seconds);
        at..until
    }
}

/// Returns the outages that the presses and the incident of the settings make together, in order.
pub fn outages(settings: &Settings, presses: &[TimedPress]) -> Vec<Outage> {
    let mut changes: Vec<Tick> = presses.iter().map(|timed| timed.at).collect();
    for at in [settings.incident_start, settings.incident_end(), NEVER] {
        changes.insert(changes.partition_point(|other| *other <= at), at);
    }
    changes.dedup();
    let mut outages: Vec<Outage> = Vec::new();
    for (&from, &until) in changes.iter().zip(&changes[1..]) {
        let Some(incident) = incident_at(settings, presses, from) else { continue };
        match outages.last_mut() {
            Some(last) if last.incident == incident && last.span.end == from => last.span.end = until,
            _ => outages.push(Outage::new(incident, from..until)),
        }
    }
    outages
}

fn incident_at(settings: &Settings, presses: &[TimedPress], at: Tick) -> Option<Incident> {
    match presses.iter().rfind(|timed| timed.at <= at && timed.press.is_on_server()) {
        Some(latest) if latest.press == Press::Stall => Some(Incident::Stopped),
        Some(resume) if resume.at >= settings.incident_start => None,
        _ => (settings.incident_start..settings.incident_end()).contains(&at).then_some(settings.incident),
    }
}

/// Returns the periods in which the fallback is switched on.
pub fn fallback_spans(presses: &[TimedPress]) -> Vec<Range<Tick>> {
    let mut spans = Vec::new();
    let mut since = None;
    for timed in presses {
        match timed.press {
            Press::FallbackOn => since = since.or(Some(timed.at)),
            Press::FallbackOff => spans.extend(since.take().map(|since| since..timed.at)),
            Press::Stall | Press::Resume => {}
        }
    }
    spans.extend(since.map(|since| since..NEVER));
    spans
}

impl StormConfig {
    /// The value of `do=`.
    pub const PRESS_LIST: PressListSetting<Self, TimedPress> = PressListSetting {
        lens: lens!(presses),
        max: PRESSES_MAX,
        add: |_, presses, item| parse_press(item).map(|timed| press_list::insert(presses, timed)),
        format: |timed| timed.format(choice_name(timed.press, NAMES)),
    };
}

fn parse_press(item: &str) -> Result<TimedPress, String> {
    let Some((time, name)) = item.split_once(' ') else {
        return Err(format!("expected a time and a press, such as `2s stall`, not `{}`", truncate(item)));
    };
    let at = parse_duration_in(time, Tick::ZERO, RUN_MAX)?;
    let press = parse_choice(name.trim(), NAMES)?;
    Ok(TimedPress { at, press })
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene::parse;
    use faultline_lab_kit::settings::setting::SettingValue;
    use faultline_lab_tests::settings;

    use super::*;

    fn outages_s(query: &str) -> Vec<(Incident, u64, u64)> {
        let config: StormConfig = parse(query);
        let in_seconds = |it: Outage| (it.incident, it.span.start.0 / 1_000_000, it.span.end.0 / 1_000_000);
        outages(&config.run, &config.presses).into_iter().map(in_seconds).collect()
    }

    #[test]
    fn presses_add_to_the_incident_interrupt_it_or_end_it() {
        use Incident::{Slow, Stopped};
        assert_eq!(outages_s("do=2s stall;6s resume"), [(Stopped, 2, 6), (Stopped, 20, 30)]);
        assert_eq!(outages_s("do=23s resume"), [(Stopped, 20, 23)]);
        assert_eq!(outages_s("do=15s stall;40s resume"), [(Stopped, 15, 40)]);
        assert_eq!(outages_s("trouble=slow&do=25s stall"), [(Slow, 20, 25), (Stopped, 25, 901)]);
        assert_eq!(outages_s("for=0s&do=2s stall;2s resume;3s fallback on"), []);
    }

    #[test]
    fn a_press_at_the_end_lengthens_the_run() {
        let mut config: StormConfig = parse("load=4&run=15s");
        let effect = config.press(&Press::Stall, Tick(15_000_000));
        assert_eq!((effect.end, config.run.end), (Tick(19_000_000), Tick(19_000_000)));
        assert_eq!(StormConfig::PRESS_LIST.write(&config), "15.1s stall");
    }

    #[test]
    fn a_bad_press_is_reported_and_the_others_are_kept() {
        settings::check::<StormConfig>(
            "do=6s resume;stall;3s crash;2h stall;2s stall",
            expect![[r#"
            do=2s+stall;6s+resume
            do: expected a time and a press, such as `2s stall`, not `stall`; ignored
            do: expected stall, resume, fallback on, fallback off, not `crash`; ignored
            do: expected a duration from 0s to 15m, not `2h`; ignored"#]],
        );
        let too_many = "1s stall;".repeat(PRESSES_MAX + 2);
        let (presses, errors) = StormConfig::PRESS_LIST.parse_list(&StormConfig::default(), &too_many);
        assert_eq!(presses.len(), PRESSES_MAX);
        assert_eq!(errors, ["a run has at most 40 presses, so remove those from `1s stall` on"]);
    }
}

//! URL parameters of a live run: the run's current time and the timed setting changes. Injected faults are ordinary
//! scenario steps.
//!
//! ```text
//! live=600ms                        resume at 600 ms; `on` selects the lab's initial live run
//! set=453.9ms r=2;520ms w=3         R becomes 2 at 453.9 ms, and W becomes 3 at 520 ms
//! ```

use std::borrow::Cow;

use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::parse_duration_in;

use super::SimConfig;
use crate::settings::setting::{Config, Control, Setting, SettingValue, state_row};

/// The end of a live run: the latest time that a step may have.
const END: Tick = faultline_model::sim::scenario::AT_MAX;
/// Maximum number of setting changes.
pub const CHANGES_MAX: usize = faultline_model::sim::scenario::STEPS_MAX;

/// What a live run adds to a scenario.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LiveParams {
    /// How far the run has advanced; `None` in a finite scenario.
    pub until: Option<Tick>,
    /// Sorted by time.
    pub changes: Vec<SettingChange>,
}

/// A timed setting change in a live run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingChange {
    pub at: Tick,
    pub key: &'static str,
    /// The value in its URL form.
    pub value: String,
}

/// Returns the `live` setting, which must be the first of the lab's settings.
pub const fn live_setting<C: SimConfig>() -> Setting<C> {
    state_row("live", &Until)
}

/// Returns the `set` setting, which holds the timed changes.
pub const fn changes_setting<C: SimConfig>() -> Setting<C> {
    state_row("set", &Changes)
}

struct Until;

impl<C: SimConfig> SettingValue<C> for Until {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        match text {
            "off" => config.scenario_mut().live.until = None,
            // Reset to the initial live run. The URL's other parameters are applied afterwards.
            "on" | "" => *config = initial_config(),
            text => config.scenario_mut().live.until = Some(parse_duration_in(text, Tick::ZERO, END)?),
        }
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.scenario().live.until.map_or_else(|| "off".to_owned(), Tick::compact)
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }
}

struct Changes;

impl<C: SimConfig> SettingValue<C> for Changes {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let changes = text.split(';').filter(|change| !change.trim().is_empty());
        let mut changes = changes.map(parse::<C>).collect::<Result<Vec<SettingChange>, String>>()?;
        if changes.len() > CHANGES_MAX {
            return Err(format!("expected at most {CHANGES_MAX} changes"));
        }
        changes.sort_by_cached_key(|change| change.at);
        config.scenario_mut().live.changes = changes;
        Ok(())
    }

    /// Warns about each invalid change and keeps the rest.
    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        let mut ignore = |error: String| warn(format!("{error}; ignored"));
        let changes = text.split(';').filter(|change| !change.trim().is_empty());
        let valid: Vec<&str> = changes.filter(|change| parse::<C>(change).map_err(&mut ignore).is_ok()).collect();
        self.read(config, &valid.join(";")).unwrap_or_else(ignore);
    }

    fn write(&self, config: &C) -> String {
        let write = |SettingChange { at, key, value }: &SettingChange| format!("{} {key}={value}", at.compact());
        config.scenario().live.changes.iter().map(write).collect::<Vec<_>>().join(";")
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }
}

fn parse<C: SimConfig>(text: &str) -> Result<SettingChange, String> {
    let change = || {
        let (at, change) = text.trim().split_once([' ', '+'])?;
        let (key, value) = change.split_once('=').filter(|(_, value)| !value.is_empty())?;
        Some((parse_duration_in(at, Tick::ZERO, END).ok()?, key, value))
    };
    let (at, key, value) = change()
        .ok_or_else(|| format!("expected a time and a setting such as `450ms r=2`, not `{}`", truncate(text)))?;
    let setting = C::SETTINGS.iter().find(|setting| setting.key == key && !setting.label.is_empty());
    let setting = setting.ok_or_else(|| format!("there is no setting `{}` that can move", truncate(key)))?;
    if !C::TIMED_KEYS.contains(&key) {
        return Err(format!(
            "`{key}` cannot change during a run, so give it for the whole run, as `{key}={}`",
            truncate(value)
        ));
    }
    let mut config = C::default();
    // Limits may depend on other settings, so they are enforced when the change is applied.
    let value = match setting.value.read(&mut config, value) {
        Ok(()) => setting.value.write(&config),
        Err(_) => value.to_owned(),
    };
    Ok(SettingChange { at, key: setting.key, value })
}

/// Returns the configuration in effect at `at`.
pub fn config_at<C: Config>(config: &C, at: Tick) -> C {
    let mut current = config.clone();
    for change in timed_changes(config).iter().filter(|change| change.at <= at) {
        current.set(change.key, &change.value);
    }
    current
}

/// Returns each successive configuration with the time from which it applies, starting with the initial one.
pub fn phases<C: SimConfig>(config: &C) -> Vec<(Tick, C)> {
    let mut all = vec![(Tick::ZERO, config.clone())];
    for change in &config.scenario().live.changes {
        let mut next = all[all.len() - 1].1.clone();
        next.set(change.key, &change.value);
        all.push((change.at, next));
    }
    all
}

fn timed_changes<C: Config>(config: &C) -> &[SettingChange] {
    config.as_scenario().map_or(&[], |scenario| &scenario.live.changes)
}

/// Returns the timed changes that take effect. The other settings may not allow a value.
pub fn applied_changes<C: Config>(config: &C) -> Vec<&SettingChange> {
    // This runs on every render, and most runs have no change to copy the configuration for.
    let mut current = Cow::Borrowed(config);
    timed_changes(config).iter().filter(|change| current.to_mut().set(change.key, &change.value)).collect()
}

/// Returns the lab's initial live configuration.
pub fn initial_config<C: SimConfig>() -> C {
    C::from_query(&faultline_platform::query::encode_query(C::LIVE_QUERY)).0
}

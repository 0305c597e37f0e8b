//! URL parameters of live mode: the run's current time and the timed setting changes. Injected faults are ordinary
//! scenario steps.
//!
//! ```text
//! live=600ms                        resume at 600 ms; `on` selects the lab's initial live run
//! set=453.9ms r=2;520ms w=3         R becomes 2 at 453.9 ms, and W becomes 3 at 520 ms
//! ```

use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;

use super::scenario::Scripted;
use crate::lab_kit::setting::{Control, Setting, Value, row};
use crate::platform::query::shortened;
use crate::platform::query_values::parse_span;

/// The end of a live run: the latest time that a step may have.
const END: Tick = faultline_model::scenario::AT_MAX;
/// Maximum number of setting changes.
const CHANGES_MAX: usize = faultline_model::scenario::STEPS_MAX;

/// The live-mode part of a scenario.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Live {
    /// How far the run has advanced; `None` in replay mode.
    pub until: Option<Tick>,
    /// Sorted by time.
    pub changes: Vec<Change>,
}

/// A timed setting change in a live run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    pub at: Tick,
    pub key: &'static str,
    /// The value in its URL form.
    pub value: String,
}

/// Returns the `live` setting, which must be the first of the lab's settings.
pub const fn until<C: Scripted>() -> Setting<C> {
    row("live", "", &Until)
}

/// Returns the `set` setting, which holds the timed changes.
pub const fn changes<C: Scripted>() -> Setting<C> {
    row("set", "", &Changes)
}

struct Until;

impl<C: Scripted> Value<C> for Until {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        match text {
            "off" => config.script_mut().live.until = None,
            // Reset to the initial live run. The URL's other parameters are applied afterwards.
            "on" | "" => *config = begin(),
            text => config.script_mut().live.until = Some(parse_span(text, Tick::ZERO, END)?),
        }
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.script().live.until.map_or_else(|| "off".to_owned(), Tick::compact)
    }

    fn control(&self, _: &C) -> Control {
        Control::Elsewhere
    }
}

struct Changes;

impl<C: Scripted> Value<C> for Changes {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let changes = text.split(';').filter(|change| !change.trim().is_empty());
        let mut changes = changes.map(parse::<C>).collect::<Result<Vec<Change>, String>>()?;
        if changes.len() > CHANGES_MAX {
            return Err(format!("expected at most {CHANGES_MAX} changes"));
        }
        changes.sort_by_key(|change| change.at);
        config.script_mut().live.changes = changes;
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        let write = |Change { at, key, value }: &Change| format!("{} {key}={value}", at.compact());
        config.script().live.changes.iter().map(write).collect::<Vec<_>>().join(";")
    }

    fn control(&self, _: &C) -> Control {
        Control::Elsewhere
    }
}

fn parse<C: Scripted>(text: &str) -> Result<Change, String> {
    let change = || {
        let (at, change) = text.trim().split_once([' ', '+'])?;
        let (key, value) = change.split_once('=')?;
        Some((parse_span(at, Tick::ZERO, END).ok()?, key, value))
    };
    let (at, key, value) = change()
        .ok_or_else(|| format!("expected a time and a setting such as `450ms r=2`, not `{}`", shortened(text)))?;
    let setting = C::SETTINGS.iter().find(|setting| setting.key == key && !setting.label.is_empty());
    let setting = setting.ok_or_else(|| format!("there is no setting `{}` that can move", shortened(key)))?;
    let mut config = C::default();
    // Limits may depend on other settings, so they are enforced when the change is applied.
    let value = match setting.value.read(&mut config, value) {
        Ok(()) => setting.value.write(&config),
        Err(_) => value.to_owned(),
    };
    Ok(Change { at, key: setting.key, value })
}

/// Returns the configuration in effect at `at`.
pub fn settled<C: Scripted>(config: &C, at: Tick) -> C {
    let mut settled = config.clone();
    for change in config.script().live.changes.iter().filter(|change| change.at <= at) {
        apply(&mut settled, change);
    }
    settled
}

/// Returns each successive configuration with the time from which it applies, starting with the initial one.
pub fn phases<C: Scripted>(config: &C) -> Vec<(Tick, C)> {
    let mut all = vec![(Tick::ZERO, config.clone())];
    for change in &config.script().live.changes {
        let mut next = all[all.len() - 1].1.clone();
        apply(&mut next, change);
        all.push((change.at, next));
    }
    all
}

fn apply<C: Scripted>(config: &mut C, change: &Change) {
    let setting = C::SETTINGS.iter().find(|setting| setting.key == change.key);
    if let Some(setting) = setting {
        // A value that the other settings do not allow is ignored.
        let _ = setting.value.read(config, &change.value);
    }
}

/// Returns the lab's initial live configuration.
pub fn begin<C: Scripted>() -> C {
    C::from_query(&crate::platform::query::from_readable(C::LIVING)).0
}

/// Returns the initial live configuration with a first user action applied.
pub fn begin_with<C: Scripted>(action: Action) -> C {
    let mut config: C = begin();
    let script = config.script_mut();
    let at = script.live.until.unwrap_or_default() + Tick(100);
    script.steps.push(Step::once(at, action));
    script.live.until = Some(at);
    config
}

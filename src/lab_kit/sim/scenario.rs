//! The settings that every simulator lab has: seed, steps and playhead, and their URL parameters.

use faultline_model::scenario::{Action, Step, parse_steps, write_steps};
use faultline_model::tick::Tick;

use super::live_params::Live;
use super::strings;
use crate::lab_kit::setting::{Config, Control, Setting, Value, row};
use crate::platform::query_values::{parse_seed, parse_span, said_of};

/// The part of the configuration that all simulator labs share.
#[derive(Debug, Clone, PartialEq)]
pub struct Script {
    pub seed: u64,
    pub steps: Vec<Step>,
    /// Initial playhead position; `None` for the lab's default.
    pub at: Option<Tick>,
    /// The run's fingerprint at the time the permalink was created.
    pub trace: Option<String>,
    pub live: Live,
}

/// The configuration of a simulator lab.
pub trait Scripted: Config + Default {
    /// The unencoded query string of the initial live run ([`crate::lab_kit::live`]).
    const LIVING: &'static str;

    fn script(&self) -> &Script;
    fn script_mut(&mut self) -> &mut Script;

    /// Returns the number of replicas.
    fn n_replicas(&self) -> u8;

    /// Returns the default playhead position in a run that ends at `end`.
    fn opening(&self, end: Tick) -> Tick;

    /// Returns the initial playhead position: the URL's, or else the default.
    fn shown_at(&self, end: Tick) -> Tick {
        self.script().at.unwrap_or_else(|| self.opening(end)).min(end)
    }

    /// Returns a copy without the playhead and fingerprint, which do not affect the run.
    fn timeless(&self) -> Self {
        let mut config = self.clone();
        (config.script_mut().at, config.script_mut().trace) = (None, None);
        config
    }
}

impl Script {
    /// Creates a lab's default scenario from its default steps.
    pub fn of(steps: &str) -> Script {
        Script { seed: 1, steps: parse_steps(steps).0, at: None, trace: None, live: Live::default() }
    }
}

// --- Settings that end every simulator lab's list

/// Returns the `seed` setting.
pub const fn seed<C: Scripted>() -> Setting<C> {
    row("seed", strings::SEED, &ScriptSeed)
}

/// Returns the `do` setting, which holds the steps.
pub const fn steps<C: Scripted>() -> Setting<C> {
    row("do", strings::STEPS, &ScriptSteps)
}

/// Returns the `at` setting, the playhead position. It only affects the view, so it cannot be locked.
pub const fn at<C: Scripted>() -> Setting<C> {
    row("at", "", &ScriptAt)
}

struct ScriptSeed;

impl<C: Scripted> Value<C> for ScriptSeed {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        config.script_mut().seed = parse_seed(text)?;
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.script().seed.to_string()
    }

    fn control(&self, _: &C) -> Control {
        Control::Seed
    }
}

struct ScriptSteps;

impl<C: Scripted> Value<C> for ScriptSteps {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let (steps, bad) = parse_steps(text);
        if let Some(bad) = bad.first() {
            return Err(said_of(bad));
        }
        config.script_mut().steps = steps;
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        write_steps(&config.script().steps)
    }

    fn control(&self, _: &C) -> Control {
        Control::Elsewhere
    }

    /// Warns about each invalid step and keeps the rest. Steps that name a nonexistent replica are kept too, so that
    /// they apply again when the cluster grows.
    fn take(&self, config: &mut C, text: &str, note: &mut dyn FnMut(String)) {
        let (steps, bad) = parse_steps(text);
        config.script_mut().steps = steps;
        bad.iter().map(said_of).for_each(note);
    }
}

/// Returns a warning for each step that names a nonexistent replica.
pub fn missing(steps: &[Step], n_replicas: u8) -> Vec<String> {
    let warning = |step: &Step| Some(strings::missing(step, step.missing(n_replicas)?, n_replicas));
    steps.iter().filter_map(warning).collect()
}

struct ScriptAt;

/// The latest playhead position that a URL may give.
const AT_MAX: Tick = Tick(600_000_000);

impl<C: Scripted> Value<C> for ScriptAt {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        config.script_mut().at = match text {
            "off" => None,
            text => {
                Some(parse_span(text, Tick::ZERO, AT_MAX).map_err(|why| format!("{why}; used the opening instead"))?)
            }
        };
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.script().at.map(Tick::compact).unwrap_or_default()
    }

    fn control(&self, _: &C) -> Control {
        Control::Elsewhere
    }

    fn take(&self, config: &mut C, text: &str, note: &mut dyn FnMut(String)) {
        if let Err(why) = self.read(config, text) {
            note(why);
        }
    }
}

/// Returns the last tick before the first partition heals.
pub fn before_healing(steps: &[Step]) -> Option<Tick> {
    let is_healing = |step: &&Step| matches!(step.deed, Action::Heal(_)) && step.at > Tick::ZERO;
    steps.iter().find(is_healing).map(|step| Tick(step.at.0 - 1))
}

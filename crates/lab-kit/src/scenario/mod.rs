//! The settings that every simulator lab has: seed, steps and playhead, and their URL parameters.

pub mod actions;
pub mod limit;
pub mod live_params;
pub mod standing_faults;

use faultline_model::sim::scenario::{Action, Step, parse_steps, write_steps};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{parse_duration_in, parse_seed, step_error_message};

use self::live_params::LiveParams;
use crate::settings::setting::{Config, Control, Setting, SettingValue, row, state_row};

/// The part of the configuration that all simulator labs share.
#[derive(Debug, Clone, PartialEq)]
pub struct Scenario {
    pub seed: u64,
    pub steps: Vec<Step>,
    /// Initial playhead position; `None` for the lab's default.
    pub at: Option<Tick>,
    /// The run's fingerprint at the time the permalink was created.
    pub trace: Option<String>,
    pub live: LiveParams,
}

/// The configuration of a simulator lab.
pub trait SimConfig: Config {
    /// The unencoded query string of the initial live run ([`crate::cluster`]).
    const LIVE_QUERY: &'static str;

    fn scenario(&self) -> &Scenario {
        self.as_scenario().expect("a simulator lab uses `scenario_field!`")
    }

    fn scenario_mut(&mut self) -> &mut Scenario {
        self.as_scenario_mut().expect("a simulator lab uses `scenario_field!`")
    }

    /// Returns the number of replicas.
    fn n_replicas(&self) -> u8;

    /// Returns the default playhead position in a run that ends at `end`.
    fn default_playhead(&self, end: Tick) -> Tick;

    /// Returns the initial playhead position: the URL's, or else the default.
    fn initial_playhead(&self, end: Tick) -> Tick {
        self.scenario().at.unwrap_or_else(|| self.default_playhead(end)).min(end)
    }

    /// Returns a copy without the playhead and fingerprint, which do not affect the run.
    fn without_playhead(&self) -> Self {
        let mut config = self.clone();
        config.scenario_mut().at = None;
        config.scenario_mut().trace = None;
        config
    }
}

/// Implements the scenario and fingerprint accessors of [`Config`] for a field: `scenario_field!(scenario);`.
#[macro_export]
macro_rules! scenario_field {
    ($field:ident) => {
        $crate::fingerprint_field!($field.trace);

        fn as_scenario(&self) -> Option<&$crate::scenario::Scenario> {
            Some(&self.$field)
        }

        fn as_scenario_mut(&mut self) -> Option<&mut $crate::scenario::Scenario> {
            Some(&mut self.$field)
        }
    };
}

impl Scenario {
    /// Creates a lab's default scenario from its default steps.
    pub fn from_steps(steps: &str) -> Scenario {
        Scenario { seed: 1, steps: parse_steps(steps).0, at: None, trace: None, live: LiveParams::default() }
    }
}

// --- Settings that end every simulator lab's list

/// Returns the `seed` setting.
pub const fn seed<C: SimConfig>() -> Setting<C> {
    row("seed", "Seed", &SeedValue)
}

/// Returns the `do` setting, which holds the steps.
pub const fn steps<C: SimConfig>() -> Setting<C> {
    row("do", "Steps", &StepsValue)
}

/// Returns the `at` setting, the playhead position. It only affects the view, so it cannot be locked.
pub const fn at<C: SimConfig>() -> Setting<C> {
    state_row("at", &PlayheadValue)
}

struct SeedValue;

impl<C: SimConfig> SettingValue<C> for SeedValue {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        config.scenario_mut().seed = parse_seed(text)?;
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.scenario().seed.to_string()
    }

    fn control(&self, _: &C) -> Control {
        Control::Seed
    }
}

struct StepsValue;

impl<C: SimConfig> SettingValue<C> for StepsValue {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let (steps, errors) = parse_steps(text);
        if let Some(error) = errors.first() {
            return Err(step_error_message(error));
        }
        config.scenario_mut().steps = steps;
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        write_steps(&config.scenario().steps)
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }

    /// Warns about each invalid step and keeps the rest. Steps that name a nonexistent replica are kept too, so that
    /// they apply again when the cluster grows.
    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        let (steps, errors) = parse_steps(text);
        config.scenario_mut().steps = steps;
        errors.iter().map(step_error_message).for_each(warn);
    }
}

/// Returns a warning for each step that names a nonexistent replica.
pub fn missing_replica_warnings(steps: &[Step], n_replicas: u8) -> Vec<String> {
    let warning = |step: &Step| Some(missing_replica(step, step.unknown_replica(n_replicas)?, n_replicas));
    steps.iter().filter_map(warning).collect()
}

/// Returns the warning for a step that names a nonexistent replica.
fn missing_replica(step: &Step, replica: u8, n_replicas: u8) -> String {
    let there = if n_replicas == 1 { "only r0".to_owned() } else { format!("only r0 to r{}", n_replicas - 1) };
    format!("`{step}` does nothing: there is no r{replica}, {there}")
}

struct PlayheadValue;

/// The latest playhead position that a URL may give.
const AT_MAX: Tick = Tick::from_mins(10);

impl<C: SimConfig> SettingValue<C> for PlayheadValue {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        config.scenario_mut().at = match text {
            "off" => None,
            text => Some(
                parse_duration_in(text, Tick::ZERO, AT_MAX)
                    .map_err(|error| format!("{error}; used the opening instead"))?,
            ),
        };
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        config.scenario().at.map(Tick::compact).unwrap_or_default()
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }

    fn read_lenient(&self, config: &mut C, text: &str, warn: &mut dyn FnMut(String)) {
        if let Err(error) = self.read(config, text) {
            warn(error);
        }
    }
}

/// Returns the last tick before the first partition heals.
pub fn before_healing(steps: &[Step]) -> Option<Tick> {
    let is_healing = |step: &&Step| matches!(step.action, Action::Heal(_)) && step.at > Tick::ZERO;
    steps.iter().find(is_healing).map(|step| Tick(step.at.0 - 1))
}

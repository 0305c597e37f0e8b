//! What every run on the simulator depends on, whatever the lab: the seed, the steps, and how its link shows it.

use faultline_model::scenario::{Action, Step, parse_steps, write_steps};
use faultline_model::tick::Tick;

use super::live_params::Live;
use super::strings;
use crate::lab_kit::setting::{Config, Control, Setting, Value, row};
use crate::platform::query_values::{parse_seed, parse_span, said_of};

/// The part of a configuration that all labs on the simulator have.
#[derive(Debug, Clone, PartialEq)]
pub struct Script {
    pub seed: u64,
    pub steps: Vec<Step>,
    /// Where the playhead stands at first; none for where the lab puts it.
    pub at: Option<Tick>,
    /// The fingerprint of the trace that whoever shared the link saw.
    pub trace: Option<String>,
    /// Whether people go on and on, and what moved meanwhile.
    pub live: Live,
}

/// A configuration with a script.
pub trait Scripted: Config + Default {
    /// The readable query of the run in which people go on and on ([`crate::living`]).
    const LIVING: &'static str;

    fn script(&self) -> &Script;
    fn script_mut(&mut self) -> &mut Script;

    /// How many replicas the run has.
    fn n_replicas(&self) -> u8;

    /// Where the playhead stands if the link does not say, in a run of this length.
    fn opening(&self, end: Tick) -> Tick;

    /// Where the playhead stands at first, in a run of this length.
    fn shown_at(&self, end: Tick) -> Tick {
        self.script().at.unwrap_or_else(|| self.opening(end)).min(end)
    }

    /// The same, wherever the playhead stands.
    fn timeless(&self) -> Self {
        let mut config = self.clone();
        (config.script_mut().at, config.script_mut().trace) = (None, None);
        config
    }
}

impl Script {
    /// The script of a link that says nothing of it; `steps` are the lab's own.
    pub fn of(steps: &str) -> Script {
        Script { seed: 1, steps: parse_steps(steps).0, at: None, trace: None, live: Live::default() }
    }
}

// --- The rows that all labs on the simulator end with

/// The seed's row.
pub const fn seed<C: Scripted>() -> Setting<C> {
    row("seed", strings::SEED, &ScriptSeed)
}

/// The row of the steps.
pub const fn steps<C: Scripted>() -> Setting<C> {
    row("do", strings::STEPS, &ScriptSteps)
}

/// The row of the playhead's place. It says what is shown, so nobody locks it.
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

    /// Each step that cannot be read is noted, and the others are kept, also where they name a replica that is not
    /// there: they do again what they did once there are more replicas.
    fn take(&self, config: &mut C, text: &str, note: &mut dyn FnMut(String)) {
        let (steps, bad) = parse_steps(text);
        config.script_mut().steps = steps;
        bad.iter().map(said_of).for_each(note);
    }
}

/// What is to be said of steps that name replicas which a cluster of so many does not have.
pub fn missing(steps: &[Step], n_replicas: u8) -> Vec<String> {
    let warning = |step: &Step| Some(strings::missing(step, step.missing(n_replicas)?, n_replicas));
    steps.iter().filter_map(warning).collect()
}

struct ScriptAt;

/// The latest place of the playhead that a link can name.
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

/// The moment before the network heals for the first time.
pub fn before_healing(steps: &[Step]) -> Option<Tick> {
    let is_healing = |step: &&Step| matches!(step.deed, Action::Heal(_)) && step.at > Tick::ZERO;
    steps.iter().find(is_healing).map(|step| Tick(step.at.0 - 1))
}

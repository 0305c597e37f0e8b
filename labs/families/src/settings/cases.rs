//! The four cases of the scorecard, and the `run` setting that names one of them.

use faultline_lab_kit::settings::setting::{Control, SettingValue};
use faultline_model::sim::scenario::{Step, ms, parse_steps};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::{Choices, choice_name, parse_choice};

use super::FamiliesConfig;

/// A scenario in which Ana adds milk to a cart, and Ben adds eggs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Case {
    NoFault,
    BothAtOnce,
    Crash,
    Partition,
}

/// All cases, in the order of the scorecard's columns.
pub const CASES: [Case; 4] = [Case::NoFault, Case::BothAtOnce, Case::Crash, Case::Partition];

/// The values of `run`. `off` stands for any other steps.
pub const RUNS: Choices<Option<Case>> = &[
    ("off", None),
    ("calm", Some(Case::NoFault)),
    ("both", Some(Case::BothAtOnce)),
    ("crash", Some(Case::Crash)),
    ("cut", Some(Case::Partition)),
];

impl Case {
    /// Returns the case whose steps a configuration has.
    pub fn of(config: &FamiliesConfig) -> Option<Case> {
        CASES.into_iter().find(|case| case.steps(config) == config.scenario.steps)
    }

    /// Returns the steps, timed so that they mean the same at any distance between the data centres.
    pub fn steps(self, config: &FamiliesConfig) -> Vec<Step> {
        // With less, the run would end before the leaders of the multi-leader design have retransmitted.
        let timeout = config.peer_timeout().max(Tick::from_millis(120));
        let after = |millis: u64, n_timeouts: u64| ms(Tick(millis * 1_000 + n_timeouts * timeout.0));
        // A failover takes up to one ping interval, a timeout and an election.
        let after_failover = after(100, 2);
        let repair = after(100, 3);
        let text = match self {
            Case::NoFault => format!("10 add c0 cart=milk;{} add c1 cart=eggs", after(10, 1)),
            Case::BothAtOnce => "10 add c0 cart=milk;12 add c1 cart=eggs".to_owned(),
            Case::Crash => {
                format!("5 crash r0;10 add c0 r2 cart=milk;{after_failover} add c1 cart=eggs;{repair} restart r0")
            }
            Case::Partition => format!(
                "5 partition r0 c0 | r1 r2 c1 c2;10 add c0 cart=milk;{after_failover} add c1 cart=eggs;{repair} heal"
            ),
        };
        parse_steps(&text).0
    }

    /// Returns a configuration that runs this case to its end, with the settings of `config`.
    pub fn applied_to(self, config: &FamiliesConfig) -> FamiliesConfig {
        let mut next = config.clone();
        let scenario = &mut next.scenario;
        scenario.steps = self.steps(config);
        scenario.live = Default::default();
        scenario.at = None;
        scenario.trace = None;
        next
    }
}

/// The `run` setting: a short name for the steps in `do`, which follows it in the table of settings.
pub struct RunValue;

impl SettingValue<FamiliesConfig> for RunValue {
    fn read(&self, config: &mut FamiliesConfig, text: &str) -> Result<(), String> {
        match parse_choice(text, RUNS)? {
            Some(case) => config.scenario.steps = case.steps(config),
            None if Case::of(config).is_some() => config.scenario.steps = FamiliesConfig::default().scenario.steps,
            None => {}
        }
        Ok(())
    }

    fn write(&self, config: &FamiliesConfig) -> String {
        choice_name(Case::of(config), RUNS).to_owned()
    }

    fn control(&self, _: &FamiliesConfig) -> Control {
        Control::Hidden
    }
}

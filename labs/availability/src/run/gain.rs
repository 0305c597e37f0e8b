//! What a change gains and what it costs. Pure.

use faultline_model::statistics::probability::Probability;

use super::stages::{TOLERANCE, probability_of};
use crate::settings::AvailabilityConfig;
use crate::strings::figures;

/// A change by less than this share of the downtime is slight.
const SLIGHT: f64 = 0.01;

/// A system's result and its price.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Standing {
    pub system: Probability,
    pub n_machines: usize,
}

impl Standing {
    pub fn new(config: &AvailabilityConfig, system: Probability) -> Standing {
        Standing { system, n_machines: config.diagram.instances().len() }
    }

    /// Evaluates a configuration. Returns `None` if its diagram is too large.
    pub fn of(config: &AvailabilityConfig) -> Option<Standing> {
        Some(Standing::new(config, probability_of(&config.diagram, config)?))
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Gain {
    pub before: Standing,
    pub after: Standing,
}

impl Gain {
    /// Returns by how much the unavailability has fallen.
    pub fn saved(self) -> f64 {
        self.before.system.down - self.after.system.down
    }

    pub fn is_slight(self) -> bool {
        self.saved().abs() <= self.before.system.down * SLIGHT
    }

    /// Returns the CSS class of its mood.
    pub fn class(self) -> &'static str {
        match self.saved() {
            _ if self.is_slight() => "slight",
            ..0.0 => "bad",
            _ => "good",
        }
    }

    /// Says what is gained: `3 d 14 h less downtime`. `after` is the scene that the change leads to.
    pub fn words(self, after: &AvailabilityConfig) -> String {
        let saved = self.saved();
        let is_same = saved.abs() <= self.before.system.down * TOLERANCE;
        if after.mission.is_some() {
            let verb = match saved {
                _ if is_same => "stays at",
                ..0.0 => "falls to",
                _ => "rises to",
            };
            return format!("reliability {verb} {}", figures::percent(after, self.after.system));
        }
        if is_same {
            return "the same downtime".to_owned();
        }

        let amount = figures::rounded_downtime(after, saved.abs());
        let only = if self.is_slight() && !amount.starts_with("under") { "only " } else { "" };
        format!("{only}{amount} {} downtime", if saved > 0.0 { "less" } else { "more" })
    }

    /// Continues a sentence with the price.
    pub fn price(self) -> String {
        match self.after.n_machines as i32 - self.before.n_machines as i32 {
            0 => String::new(),
            1 => ", for one more machine".to_owned(),
            -1 => ", with one machine fewer".to_owned(),
            n @ 2.. => format!(", for {n} more machines"),
            n => format!(", with {} machines fewer", -n),
        }
    }
}

//! Evaluates a configuration. Everything on the page is derived from the result.

use faultline_model::block_diagram::Diagram;
use faultline_model::maths::availability::{CommonCause, EvaluateError, Evaluation, evaluate};
use faultline_model::maths::outages::{Settings, SimulateError, Simulation, simulate};

use super::settings::AvailabilityConfig;

/// The exact and the simulated result of a configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct AvailabilityRun {
    pub exact: Result<Evaluation, EvaluateError>,
    pub simulated: Result<Simulation, SimulateError>,
}

impl AvailabilityRun {
    /// Computes the exact result and simulates the years.
    pub fn new(config: &AvailabilityConfig) -> AvailabilityRun {
        let common_cause = common_cause(config);
        let settings = Settings { default_mttr: config.mttr, common_cause, ..Settings::new(config.seed) };
        AvailabilityRun {
            exact: evaluate(&config.diagram, common_cause),
            simulated: simulate(&config.diagram, &settings),
        }
    }

    /// Returns the fingerprint of the simulation, or `-` if there is none.
    pub fn fingerprint(&self) -> String {
        self.simulated.as_ref().map_or_else(|_| "-".to_owned(), Simulation::fingerprint_text)
    }
}

/// Returns the configuration's common-cause model.
pub fn common_cause(config: &AvailabilityConfig) -> CommonCause {
    CommonCause::new(config.beta).unwrap_or(CommonCause::NONE)
}

/// Returns the components that appear more than once, with their counts.
pub fn shared_components(diagram: &Diagram) -> Vec<(String, usize)> {
    let blocks = diagram.blocks();
    let mentions = |name: &str| {
        let is_mention = |block: &faultline_model::block_diagram::Block| match block {
            faultline_model::block_diagram::Block::Component(other) => other.as_str() == name,
            _ => false,
        };
        blocks.iter().filter(|at| is_mention(at.block)).count()
    };
    let counted = diagram.names().into_iter().map(|name| (name.to_string(), mentions(name.as_str())));
    counted.filter(|(_, n)| *n > 1).collect()
}

//! Evaluates a configuration. Everything on the page is derived from the result.

use std::cell::OnceCell;

use faultline_model::block_diagram::Diagram;
use faultline_model::maths::availability::{CommonCause, EvaluateError, Evaluation, evaluate};
use faultline_model::maths::outages::{Settings, SimulateError, Simulation, simulate};

use super::settings::AvailabilityConfig;

/// The exact and the simulated result of a configuration.
#[derive(Debug)]
pub struct AvailabilityRun {
    pub exact: Result<Evaluation, EvaluateError>,
    /// A simulation of only the first year, which is fast enough for every step of a slider.
    pub first_year: Result<Simulation, SimulateError>,
    diagram: Diagram,
    settings: Settings,
    all_years: OnceCell<Result<Simulation, SimulateError>>,
}

impl AvailabilityRun {
    /// Computes the exact result and simulates the first year.
    pub fn new(config: &AvailabilityConfig) -> AvailabilityRun {
        let common_cause = common_cause(config);
        let settings = Settings { default_mttr: config.mttr, common_cause, ..Settings::new(config.seed) };
        AvailabilityRun {
            exact: evaluate(&config.diagram, common_cause),
            first_year: simulate(&config.diagram, &Settings { years_max: 1, ..settings }),
            diagram: config.diagram.clone(),
            settings,
            all_years: OnceCell::new(),
        }
    }

    /// Returns the simulation of all years, running it on first use.
    pub fn simulated(&self) -> &Result<Simulation, SimulateError> {
        self.all_years.get_or_init(|| simulate(&self.diagram, &self.settings))
    }

    /// Returns the fingerprint of the simulation, or `-` if there is none.
    pub fn fingerprint(&self) -> String {
        self.simulated().as_ref().map_or_else(|_| "-".to_owned(), Simulation::fingerprint_text)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_strip_shows_the_first_year_of_the_full_simulation() {
        let run = AvailabilityRun::new(&AvailabilityConfig::default());
        let (first, all) = (run.first_year.as_ref().expect("a year"), run.simulated().as_ref().expect("all years"));
        assert!(first.n_years() == 1 && all.n_years() > 1);
        assert_eq!((&first.system, &first.instances), (&all.system, &all.instances));
    }
}

//! Sentences for the checkers' findings: `Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms`.

use faultline_model::analysis::checks::{Violation, ViolationWords};
use faultline_model::sim::history::Operation;
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_viz::captions::request_name;
use faultline_viz::names::Names;
use faultline_viz::narrated::outcome_text;

/// Describes a violation, without a full stop. `recording` must be the run that was checked.
pub fn violation_sentence(violation: &Violation, recording: &dyn Recording, names: Names) -> String {
    violation.sentence_with(recording.operations(), &PageWords { recording, names })
}

struct PageWords<'a> {
    recording: &'a dyn Recording,
    names: Names,
}

impl ViolationWords for PageWords<'_> {
    fn operation(&self, operation: &Operation) -> String {
        request_name(operation)
    }

    fn outcome(&self, operation: &Operation) -> String {
        outcome_text(self.recording, operation)
    }

    fn server(&self, replica: u8) -> String {
        self.names.server(replica)
    }

    fn time(&self, at: Tick) -> String {
        format!("{} ms", ms(at))
    }

    // A replica that is down may still have the write.
    fn loss(&self, held: &str) -> String {
        format!("is lost to the replicas that are up: they hold {held}")
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::analysis::checks::Property;
    use faultline_model::protocols::leaderless::Leaderless;
    use faultline_model::sim::scenario::parse_steps;
    use faultline_model::sim::world::Setup;

    use super::*;
    use crate::cluster::finite::experiment::Experiment;

    #[test]
    fn verdicts_read_as_prose() {
        let steps = parse_steps("0 write c0 r0 x=1;20 partition r0 | r1;25 write c0 r0 x=2;41 read c1 r1 x").0;
        let experiment = Experiment::simulate(
            &Leaderless::new(2, 1, 1),
            &Setup { n_replicas: 2, n_clients: 2, steps, ..Setup::default() },
            2,
        );
        let sentence = |property| {
            let violation = &experiment.verdict(property).expect("a verdict").violations[0];
            violation_sentence(violation, &*experiment.recording, Names(&["S1", "S2"]))
        };
        let expected = "Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms";
        assert_eq!(sentence(Property::NoStaleRead), expected);
        assert_eq!(sentence(Property::Converged), "x is 2 at S1, and 1 at S2");
    }
}

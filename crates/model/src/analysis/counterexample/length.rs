//! The length of a user's run, measured as the counterexample search measures its own.

use super::Counterexample;
use crate::sim::scenario::Action;
use crate::sim::trace::{EventKind, Recording};

/// Returns a run's number of requests and faults, and its number of delayed messages. Runs compare by this pair.
///
/// Final heals and releases do not count, because the search also adds them to its runs without counting them.
pub fn length(recording: &dyn Recording) -> (usize, usize) {
    let happened = recording.events().iter().rev().filter_map(|event| match event.kind {
        EventKind::Step(at) => recording.steps().get(usize::from(at)).map(|step| &step.action),
        _ => None,
    });
    let counted = |action: &&Action| !matches!(action, Action::Hold(_) | Action::Release(_));
    let n_steps = happened.filter(counted).skip_while(|action| matches!(action, Action::Heal(_))).count();
    (n_steps, recording.messages().iter().filter(|record| record.was_held).count())
}

impl Counterexample {
    /// Returns the same measure as [`length()`].
    pub fn length(&self) -> (usize, usize) {
        (self.n_steps.into(), self.late.len())
    }
}

#[cfg(test)]
mod tests {
    use super::length;
    use crate::protocols::leaderless::Leaderless;
    use crate::sim::scenario::parse_steps;
    use crate::sim::world::{Setup, run};

    #[test]
    fn requests_and_faults_count_but_the_final_heal_does_not() {
        for (steps, expect) in [
            ("", (0, 0)),
            ("0 write c0 r0 x=1;30 read c1 r1 x", (2, 0)),
            ("0 partition r0 | r1 r2;1 write c0 r1 x=1;30 heal;31 release", (2, 0)),
            ("0 partition r0 | r1 r2;1 write c0 r1 x=1;30 heal;31 read c1 r0 x", (4, 0)),
            ("0 crash r2;1 slow r1 30;2 write c0 r0 x=1;40 restart r2", (4, 0)),
            ("0..20/10 write c0 r0 x", (3, 0)),
            ("0 hold r0 > r1;1 write c0 r0 x=1;30 release", (1, 1)),
        ] {
            let setup = Setup { n_replicas: 3, n_clients: 2, steps: parse_steps(steps).0, ..Setup::default() };
            assert_eq!(length(&run(&Leaderless::new(3, 1, 1), &setup).trace), expect, "{steps}");
        }
    }
}

//! A lab's own events, such as a new leader, at which Play pauses although nothing has gone wrong.

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::Term;

/// An event that a lab is about.
#[derive(Debug, Clone, PartialEq)]
pub struct Milestone {
    pub at: Tick,
    pub term: &'static Term,
    /// What has happened, in a sentence or two.
    pub statement: String,
}

/// Keeps the first milestone of each kind after each move. Both lists are in time order.
pub(super) fn pausing(milestones: Vec<Milestone>, moves: &[Tick]) -> Vec<Milestone> {
    let mut kept: Vec<Milestone> = Vec::new();
    for milestone in milestones {
        let is_repeat = |earlier: &Milestone| {
            earlier.term == milestone.term && n_moves(moves, earlier.at) == n_moves(moves, milestone.at)
        };
        if !kept.iter().any(is_repeat) {
            kept.push(milestone);
        }
    }
    kept
}

/// Returns whether the user's last move before `at` has led to a milestone, or is going to.
pub(super) fn follows_same_move(milestones: &[Milestone], moves: &[Tick], at: Tick) -> bool {
    milestones.iter().any(|milestone| n_moves(moves, milestone.at) == n_moves(moves, at))
}

fn n_moves(moves: &[Tick], until: Tick) -> usize {
    moves.partition_point(|at| *at <= until)
}

#[cfg(test)]
mod tests {
    use faultline_viz::cluster::labels::{LOST_WRITE, TIMEOUT};

    use super::*;

    fn milestone(at: u64, term: &'static Term) -> Milestone {
        Milestone { at: Tick(at), term, statement: String::new() }
    }

    #[test]
    fn each_move_gets_one_pause_of_each_kind() {
        let all =
            vec![milestone(10, &TIMEOUT), milestone(20, &TIMEOUT), milestone(30, &LOST_WRITE), milestone(50, &TIMEOUT)];
        let times: Vec<u64> = pausing(all, &[Tick(5), Tick(40)]).iter().map(|it| it.at.0).collect();
        assert_eq!(times, [10, 30, 50]);
    }

    #[test]
    fn a_milestone_stands_only_for_the_move_that_led_to_it() {
        let (all, moves) = ([milestone(30, &TIMEOUT)], [Tick(5), Tick(40)]);
        assert_eq!([1, 20, 35, 45].map(|at| follows_same_move(&all, &moves, Tick(at))), [false, true, true, false]);
    }
}

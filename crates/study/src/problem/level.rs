//! The three levels of problems, and the one that a student has reached.

use super::ProblemKind;
use crate::progress::activity::Activity;

/// How much a kind of problem takes for granted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// What the lab's story teaches.
    Story,
    /// What the lesson adds.
    Lesson,
    /// The rest.
    Beyond,
}

impl Level {
    /// Returns a student's level in a lab: the one above the highest at which they have solved a problem.
    pub fn reached(activity: &Activity, lab: &str) -> Level {
        Level::solved(activity, lab).map_or(Level::Story, |level| level.next().unwrap_or(level))
    }

    /// Returns the highest level with a kind whose parts were all last answered correctly.
    pub(super) fn solved(activity: &Activity, lab: &str) -> Option<Level> {
        let is_solved = |kind: &&ProblemKind| kind.score(activity).is_some_and(|score| score.n_right == kind.n_parts);
        ProblemKind::of_lab(lab).filter(is_solved).map(|kind| kind.level).max()
    }

    pub fn next(self) -> Option<Level> {
        match self {
            Level::Story => Some(Level::Lesson),
            Level::Lesson => Some(Level::Beyond),
            Level::Beyond => None,
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Level::Story => "Level 1 of 3: from the story",
            Level::Lesson => "Level 2 of 3: from the lesson",
            Level::Beyond => "Level 3 of 3: advanced",
        }
    }
}

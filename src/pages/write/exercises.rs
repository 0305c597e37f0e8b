//! The programming exercises, as the course, the gallery and search list them.
//!
//! The names and titles repeat those of `CHALLENGES`, which would bring every program and the judge into those pages.

use faultline_platform::query;
use faultline_study::programs::SavedProgram;
use yew::prelude::*;

use super::storage::storage;
use crate::pages::common::progress_marks::done_mark;

/// A challenge of the protocol editor, and its place in the course.
pub struct WriteExercise {
    name: &'static str,
    pub title: &'static str,
    /// The id of the topic in which it is an optional step.
    pub topic: &'static str,
}

/// The exercises, from easy to hard.
pub static EXERCISES: [WriteExercise; 10] = [
    WriteExercise { name: "tell-the-others", title: "Anti-entropy", topic: "quorums" },
    WriteExercise { name: "the-newest-wins", title: "Last write wins", topic: "multi-leader" },
    WriteExercise { name: "wait-for-two", title: "Synchronous replication", topic: "single-leader" },
    WriteExercise { name: "read-from-two", title: "Quorum reads", topic: "quorums" },
    WriteExercise { name: "back-in-time", title: "Linearizable reads", topic: "consistency" },
    WriteExercise { name: "every-like-once", title: "Idempotent requests", topic: "messaging" },
    WriteExercise { name: "one-leader", title: "One leader at a time", topic: "consensus" },
    WriteExercise { name: "vote-only-once", title: "Durable votes", topic: "consensus" },
    WriteExercise { name: "crdt-counter", title: "A CRDT counter", topic: "multi-leader" },
    WriteExercise { name: "raft", title: "Raft", topic: "consensus" },
];

impl WriteExercise {
    /// Returns the query that opens it in the editor.
    pub fn query(&self) -> String {
        query::write(&[("c", self.name.to_owned())])
    }

    /// Renders whether the student has started or solved it.
    pub fn done_mark(&self) -> Html {
        let saved = SavedProgram::read(storage(), self.name);
        done_mark(if saved.is_solved { 2 } else { usize::from(saved.program.is_some()) }, 2)
    }
}

#[cfg(test)]
mod tests {
    use faultline_script::challenges::CHALLENGES;

    use super::super::params::EditorParams;
    use super::*;

    #[test]
    fn every_challenge_is_an_exercise_of_a_topic() {
        assert_eq!(EXERCISES.len(), CHALLENGES.len());
        for (exercise, challenge) in EXERCISES.iter().zip(CHALLENGES.iter()) {
            let (params, warnings) = EditorParams::from_query(&exercise.query());
            assert_eq!(
                (params.task.id().as_str(), exercise.title, warnings),
                (challenge.name, challenge.title, vec![])
            );
            assert!(faultline_platform::content::topic(exercise.topic).is_some(), "{}", exercise.name);
        }
    }
}

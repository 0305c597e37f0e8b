//! Tells a lecturer what a package with other scored questions does to students' marks.

use std::collections::BTreeSet;

use crate::study::own::hashed_id;
use crate::ui::format::{percent_of, pluralise};

/// The questions that count towards a package's score, as short hashes of their ids. A part of a problem is one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScoredQuestions(BTreeSet<String>);

/// The difference between the scored questions of two packages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PackageChange {
    n_kept: usize,
    n_added: usize,
    n_removed: usize,
}

impl ScoredQuestions {
    pub fn new(ids: &[String]) -> ScoredQuestions {
        ScoredQuestions(ids.iter().map(|id| hashed_id(id)).collect())
    }

    /// Returns the text that a course keeps of its last package.
    pub fn to_text(&self) -> String {
        self.0.iter().map(String::as_str).collect::<Vec<_>>().join(" ")
    }

    /// Compares them with the `text` of an earlier package. Returns `None` if they are the same, or that is unknown.
    pub fn change_since(&self, text: &str) -> Option<PackageChange> {
        let before: BTreeSet<String> = text.split_whitespace().map(str::to_owned).collect();
        if before.is_empty() || before == self.0 {
            return None;
        }

        let n_kept = self.0.intersection(&before).count();
        Some(PackageChange { n_kept, n_added: self.0.len() - n_kept, n_removed: before.len() - n_kept })
    }
}

impl PackageChange {
    /// Says what has changed, and what follows for students who have begun the earlier package.
    pub fn sentences(self) -> Vec<String> {
        let PackageChange { n_kept, n_added, n_removed } = self;
        let n = n_kept + n_added;
        let mut sentences = vec![format!(
            "With any stories, the score will be out of {}: {n_kept} kept, {n_added} added and {n_removed} removed.",
            pluralise(n, "mark")
        )];

        if n_added > 0 {
            let share = percent_of(n_kept as u64, n as u64);
            sentences.push(format!(
                "If you upload this over an earlier package, a student who had full marks falls to {share} until they \
                 answer what is new. A pass is not taken back."
            ));
        }
        if n_removed > 0 {
            sentences.push(
                "Answers to removed questions stop counting, so scores can rise or fall. Those answers are kept while \
                 there is room, and count again if you put the questions back."
                    .to_owned(),
            );
        }
        sentences
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scored(ids: &str) -> ScoredQuestions {
        ScoredQuestions::new(&ids.split(' ').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn only_other_questions_are_a_change() {
        let before = scored("a b c").to_text();
        assert_eq!(scored("c a b").change_since(&before), None);
        assert_eq!(scored("a").change_since(""), None);

        let change = scored("a d e f").change_since(&before).unwrap();
        assert_eq!(change, PackageChange { n_kept: 1, n_added: 3, n_removed: 2 });
        assert!(change.sentences()[1].contains("falls to 25"), "{:?}", change.sentences());
    }
}

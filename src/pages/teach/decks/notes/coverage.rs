//! Finds where the course covers a student's question. A doubtful match is none.

use std::collections::BTreeSet;

use faultline_platform::content::{Lab, TextBundle};
use faultline_platform::course_path;

use crate::pages::search::stemming::{stem, tokenise};

/// The share of their key words in which two questions must agree.
const PERCENT_MIN: usize = 75;
const FILLER_WORDS: [&str; 19] = [
    "a", "an", "and", "are", "define", "describe", "do", "does", "explain", "in", "is", "it", "its", "of", "the", "to",
    "what", "you", "your",
];

/// Where the course covers a question.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Cover {
    /// The id of the card that asks it.
    Card(&'static str),
    /// The lab whose story names the term that it asks about.
    Lab(&'static Lab),
}

/// The questions of the syllabus and the terms of the labs, by their key words.
pub struct Coverage(Vec<(BTreeSet<String>, Cover)>);

impl Coverage {
    /// Reads the questions from the search bundle, if it has loaded.
    pub fn new() -> Coverage {
        let questions = TextBundle::Search.texts().into_iter().flat_map(|texts| &texts.questions);
        let questions = questions.map(|entry| (key_words(&entry.text), Cover::Card(&entry.id)));

        let terms =
            |lab: &'static Lab| lab.summary().key_terms.split(", ").map(move |term| (key_words(term), Cover::Lab(lab)));
        Coverage(questions.chain(course_path::labs().flat_map(terms)).collect())
    }

    /// Returns the best match in which three quarters of the key words agree. Of equal ones, the first wins.
    pub fn of(&self, question: &str) -> Option<Cover> {
        let words = key_words(question);
        let percent_shared = |other: &BTreeSet<String>| {
            let n_shared = words.iter().filter(|word| other.contains(*word)).count();
            100 * n_shared / (words.len() + other.len() - n_shared).max(1)
        };

        // Comparing the sizes first is much quicker.
        let can_match = |n: usize| 100 * n.min(words.len()) >= PERCENT_MIN * n.max(words.len());
        let scored = self
            .0
            .iter()
            .filter(|(other, _)| can_match(other.len()))
            .map(|(other, cover)| (percent_shared(other), *cover));
        scored
            .filter(|(percent, _)| *percent >= PERCENT_MIN)
            .rev()
            .max_by_key(|(percent, _)| *percent)
            .map(|(_, cover)| cover)
    }
}

fn key_words(text: &str) -> BTreeSet<String> {
    let words = tokenise(text);
    words.iter().filter(|word| !FILLER_WORDS.contains(&word.as_str())).map(|word| stem(word).to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;

    use super::*;

    #[test]
    fn a_question_is_covered_only_if_most_of_its_key_words_agree() {
        let coverage = Coverage::new();
        assert_eq!(coverage.of("Describe the `CAP theorem`."), Some(Cover::Card("explain-cap-theorem")));
        assert_eq!(coverage.of("Explain how consistent hashing works"), Some(Cover::Card("ring-steps")));
        assert_eq!(coverage.of("What is a single point of failure?"), Some(Cover::Lab(&content::rows::AVAILABILITY)));
        assert_eq!(coverage.of("Which chapters on replication are in the exam?"), None);
        assert_eq!(coverage.of("What is it?"), None);
    }
}

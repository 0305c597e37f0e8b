//! Tells a lecturer what a package with other scored questions does to students' marks.
//!
//! A course records its last package as a list of hashes: `<id>` for each of the site's questions, and `<id>:<answer>`
//! for each of the lecturer's own.

use std::collections::BTreeMap;

use super::scored_questions::ScoredQuestion;
use crate::study::own::hashed_id;
use crate::ui::format::{counted, percent_of, pluralise};

/// The difference between the scored questions of two packages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageChange {
    n_kept: usize,
    n_added: usize,
    n_removed: usize,
    /// The kept questions that have another right answer now.
    pub rekeyed: Vec<ScoredQuestion>,
}

/// The hash of each question's right answer, or nothing, by the hash of its id.
type Record = BTreeMap<String, String>;

fn parse(record: &str) -> Record {
    let entries = record.split_whitespace().map(|entry| entry.split_once(':').unwrap_or((entry, "")));
    entries.map(|(id, answer)| (id.to_owned(), answer.to_owned())).collect()
}

fn write(record: &Record) -> String {
    let entries =
        record.iter().map(|(id, answer)| if answer.is_empty() { id.clone() } else { format!("{id}:{answer}") });
    entries.collect::<Vec<_>>().join(" ")
}

fn answer_hash(question: &ScoredQuestion) -> String {
    question.own.as_ref().map(|own| hashed_id(&own.right_answer)).unwrap_or_default()
}

/// Returns the record of a package that follows the `last` one. A question keeps the right answer that students' marks
/// were given for, until the lecturer has decided about those.
pub fn next_record(last: &str, scored: &[ScoredQuestion]) -> String {
    let mut last = parse(last);
    let mut record = Record::new();
    for question in scored {
        let id = hashed_id(&question.id);
        let answer = last.remove(&id).unwrap_or_else(|| answer_hash(question));
        record.insert(id, answer);
    }
    write(&record)
}

/// Returns a record in which students' marks for a question hold for its present right answer.
pub fn with_marks_kept(record: &str, question: &ScoredQuestion) -> String {
    let mut record = parse(record);
    record.insert(hashed_id(&question.id), answer_hash(question));
    write(&record)
}

impl PackageChange {
    /// Compares questions with the record of an earlier package. Returns `None` if they are the same, or if that
    /// record is empty.
    pub fn new(record: &str, scored: &[ScoredQuestion]) -> Option<PackageChange> {
        let before = parse(record);

        let mut n_kept = 0;
        let mut rekeyed = Vec::new();
        for question in scored {
            let Some(answer_before) = before.get(&hashed_id(&question.id)) else { continue };
            n_kept += 1;
            if answer_hash(question) != *answer_before {
                rekeyed.push(question.clone());
            }
        }

        let n_added = scored.len() - n_kept;
        let n_removed = before.len().saturating_sub(n_kept);
        if before.is_empty() || n_added + n_removed + rekeyed.len() == 0 {
            return None;
        }
        Some(PackageChange { n_kept, n_added, n_removed, rekeyed })
    }

    /// Says what has changed, and what follows for students who have begun the earlier package.
    pub fn sentences(&self) -> Vec<String> {
        let PackageChange { n_kept, n_added, n_removed, .. } = *self;
        let n_marks = n_kept + n_added;
        let mut sentences = Vec::new();

        if n_added + n_removed > 0 {
            sentences.push(format!(
                "The score will be out of {}: {n_kept} kept, {n_added} added and {n_removed} removed.",
                pluralise(n_marks, "mark")
            ));
        }
        if n_added > 0 {
            let share = percent_of(n_kept as u64, n_marks as u64);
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
        if !self.rekeyed.is_empty() {
            sentences.push(format!(
                "{} another right answer. A package cannot mark an answer again, so students who have answered keep \
                 their old mark, right or wrong. If you have done more than reword it, ask it again.",
                counted(self.rekeyed.len() as u64, "question has", "questions have")
            ));
        }
        sentences
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scored(ids: &str) -> Vec<ScoredQuestion> {
        ids.split(' ').map(|id| ScoredQuestion { id: id.to_owned(), own: None }).collect()
    }

    #[test]
    fn only_other_questions_are_a_change() {
        let before = next_record("", &scored("a b c"));
        assert_eq!(PackageChange::new(&before, &scored("c a b")), None);
        assert_eq!(PackageChange::new("", &scored("a")), None);

        let change = PackageChange::new(&before, &scored("a d e f")).unwrap();
        assert_eq!(change, PackageChange { n_kept: 1, n_added: 3, n_removed: 2, rekeyed: Vec::new() });
        assert!(change.sentences()[1].contains("falls to 25"), "{:?}", change.sentences());
    }
}

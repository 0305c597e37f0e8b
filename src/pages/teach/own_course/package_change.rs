//! Tells a lecturer what a package with other scored questions does to students' marks.
//!
//! A course records its last package as a list of hashes: `<id>` for each of the site's questions, and `<id>:<answer>`
//! for each of the lecturer's own. `-<id>:<answer>` is one that only an earlier package had.

use std::collections::BTreeMap;

use faultline_platform::format::{counted, percent_of, pluralise};
use faultline_study::exam::Askable;
use faultline_study::own::course::HandoutSettings;
use faultline_study::own::hashed_id;

use super::items::Contents;
use super::scored_questions::{PackagedCourse, ScoredQuestion};

const LEFT_OUT: &str = "-";

/// The difference between the scored questions of two packages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageChange {
    n_kept: usize,
    n_added: usize,
    n_removed: usize,
    /// The number of kept questions whose marks still apply.
    n_unchanged: usize,
    /// The questions that have another right answer than students were marked by.
    pub rekeyed: Vec<ScoredQuestion>,
}

/// What a course keeps about a package, so that the next one can follow it.
pub struct PackageVersion {
    /// See [`HandoutSettings::package_asked_again`].
    pub asked_again: Vec<String>,
    record: String,
}

/// What a record says about one question.
struct RecordedQuestion {
    /// The hash of the right answer that students were marked by. Empty for the site's questions.
    answer: String,
    /// Whether the last package scores it.
    is_scored: bool,
}

/// The questions by the hashes of their ids.
type Record = BTreeMap<String, RecordedQuestion>;

fn parse(text: &str) -> Record {
    let mut record = Record::new();
    for entry in text.split_whitespace() {
        let (id, answer) = entry.split_once(':').unwrap_or((entry, ""));
        let question = RecordedQuestion { answer: answer.to_owned(), is_scored: !id.starts_with(LEFT_OUT) };
        record.insert(id.trim_start_matches(LEFT_OUT).to_owned(), question);
    }
    record
}

fn write(record: &Record) -> String {
    let mut entries = Vec::new();
    for (id, RecordedQuestion { answer, is_scored }) in record {
        let prefix = if *is_scored { "" } else { LEFT_OUT };
        let separator = if answer.is_empty() { "" } else { ":" };
        entries.push(format!("{prefix}{id}{separator}{answer}"));
    }
    entries.join(" ")
}

fn answer_hash(question: &ScoredQuestion) -> String {
    question.own.as_ref().map(|own| hashed_id(&own.right_answer)).unwrap_or_default()
}

fn is_rekeyed(record: &Record, question: &ScoredQuestion) -> bool {
    record.get(&hashed_id(&question.id)).is_some_and(|recorded| recorded.answer != answer_hash(question))
}

/// Returns the record of a package that follows the `last` one.
pub fn next_record(last: &str, scored: &[ScoredQuestion]) -> String {
    let mut record = parse(last);

    // An LMS keeps the marks for a question that is left out, and it may return with another right answer.
    record.retain(|_, recorded| !recorded.answer.is_empty());
    for recorded in record.values_mut() {
        recorded.is_scored = false;
    }

    for question in scored {
        record.insert(hashed_id(&question.id), RecordedQuestion { answer: answer_hash(question), is_scored: true });
    }
    write(&record)
}

/// Returns a record in which students' marks for a question hold for its present right answer.
pub fn with_marks_kept(record: &str, question: &ScoredQuestion) -> String {
    let mut record = parse(record);
    if let Some(recorded) = record.get_mut(&hashed_id(&question.id)) {
        recorded.answer = answer_hash(question);
    }
    write(&record)
}

impl PackageVersion {
    /// Plans a course's next package, which asks each question with another right answer again. `questions` are the
    /// chosen ones.
    pub fn new(contents: &Contents, questions: &[Askable], handouts: &HandoutSettings) -> PackageVersion {
        let scored = |asked_again: &[String]| PackagedCourse::new(contents, questions, asked_again).scored(questions);
        let last = handouts.last_package.as_deref().unwrap_or_default();
        let before = parse(last);

        let mut asked_again = handouts.package_asked_again.clone();
        let rekeyed = scored(&asked_again).into_iter().filter(|question| is_rekeyed(&before, question));
        asked_again.extend(rekeyed.map(|question| question.id));

        let record = next_record(last, &scored(&asked_again));
        PackageVersion { asked_again, record }
    }

    /// Makes this the course's last package.
    pub fn save(&self, handouts: &mut HandoutSettings) {
        handouts.package_asked_again.clone_from(&self.asked_again);
        handouts.last_package = Some(self.record.clone());
    }
}

impl PackageChange {
    /// Compares questions with the record of an earlier package. Returns `None` if they are the same, or if that
    /// record is empty.
    pub fn new(record: &str, scored: &[ScoredQuestion]) -> Option<PackageChange> {
        let before = parse(record);
        let was_scored = |id: &str| before.get(&hashed_id(id)).is_some_and(|recorded| recorded.is_scored);
        let kept: Vec<&ScoredQuestion> = scored.iter().filter(|question| was_scored(&question.id)).collect();
        let rekeyed: Vec<ScoredQuestion> = scored.iter().filter(|it| is_rekeyed(&before, it)).cloned().collect();

        let n_kept = kept.len();
        let n_added = scored.len() - n_kept;
        let n_removed = before.values().filter(|recorded| recorded.is_scored).count().saturating_sub(n_kept);
        if before.is_empty() || n_added + n_removed + rekeyed.len() == 0 {
            return None;
        }

        let n_unchanged = kept.iter().filter(|question| !is_rekeyed(&before, question)).count();
        Some(PackageChange { n_kept, n_added, n_removed, n_unchanged, rekeyed })
    }

    /// Says what has changed, and what follows for students who have begun the earlier package.
    pub fn sentences(&self) -> Vec<String> {
        let PackageChange { n_kept, n_added, n_removed, n_unchanged, .. } = *self;
        let n_marks = n_kept + n_added;
        let mut sentences = Vec::new();

        if n_added + n_removed > 0 {
            sentences.push(format!(
                "The score will be out of {}: {n_kept} kept, {n_added} added and {n_removed} removed.",
                pluralise(n_marks, "mark")
            ));
        }
        if !self.rekeyed.is_empty() {
            sentences.push(format!(
                "{} another right answer. The package asks such a question again, as a new one. If you have only \
                 reworded an answer, keep its marks.",
                counted(self.rekeyed.len() as u64, "question has", "questions have")
            ));
        }
        if n_unchanged < n_marks {
            let share = percent_of(n_unchanged as u64, n_marks as u64);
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

    fn scored(ids: &str) -> Vec<ScoredQuestion> {
        ids.split(' ').map(|id| ScoredQuestion { id: id.to_owned(), own: None }).collect()
    }

    #[test]
    fn only_other_questions_are_a_change() {
        let before = next_record("", &scored("a b c"));
        assert_eq!(PackageChange::new(&before, &scored("c a b")), None);
        assert_eq!(PackageChange::new("", &scored("a")), None);

        let change = PackageChange::new(&before, &scored("a d e f")).unwrap();
        assert_eq!(change, PackageChange { n_kept: 1, n_added: 3, n_removed: 2, n_unchanged: 1, rekeyed: Vec::new() });
        assert!(change.sentences()[1].contains("falls to 25"), "{:?}", change.sentences());
    }
}

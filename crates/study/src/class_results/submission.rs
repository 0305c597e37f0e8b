//! One student's report, as the teacher's page has read it.

use faultline_platform::content::Evidence;

use crate::exam::exam_id;

/// One student's parsed report.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Submission {
    /// From the report, its sender or its file name. Empty if none of them has one.
    pub name: String,
    pub n_right: usize,
    /// Number of marks: one for each card, and for each part of a problem.
    pub n: usize,
    pub time: String,
    /// The time limit in words.
    pub limit: String,
    /// The hash of the questions and the time limit.
    pub(super) fingerprint: String,
    /// The id of homework. Empty for an exam without a title, and in the reports of earlier releases.
    pub(super) homework_id: String,
    /// The query of the exam's link, with its decks. Empty if the link is missing.
    pub(super) link: String,
    /// When the lecturer made that link's version, in Unix milliseconds, or 0 if that is unknown.
    pub(super) revised_at: u64,
    /// The title of homework, or empty.
    pub(super) title: String,
    /// The titles of the topics that the exam asked about.
    pub(super) topics: Vec<String>,
    pub answers: Vec<ReportedAnswer>,
    /// Whether a mark rests on the report's word alone, because the site's question has changed since.
    pub has_unchecked_marks: bool,
}

/// One question of a report, with the student's answer.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ReportedAnswer {
    /// The question's number, with the letter of its part if it has one.
    pub label: String,
    /// The id of its card or kind of problem. Empty if the link does not tell.
    pub(super) question_id: String,
    pub question: String,
    pub is_right: bool,
    /// Whether the report has no verdict for it, because the student may get extra time.
    pub(super) is_withheld: bool,
    /// Whether it may be right, but the report's link is too damaged to check that. It then earns no mark.
    pub is_unmarked: bool,
    /// The student's answer, or empty.
    pub given: String,
    pub right: String,
    /// The misconception behind a wrong choice, if it has a name.
    pub misconception: String,
    /// The run that demonstrates the correct answer.
    pub run: Option<Evidence>,
    /// What has become of the answer, if the lecturer has since given its card another right answer.
    pub(super) correction: Option<Correction>,
    /// The change to the card's question, if that leaves in doubt whether the new right answer applies.
    pub(super) rewording: Option<Rewording>,
}

/// Two wordings of one card's question. "Is it safe?" may have become "Is it unsafe?", so only the lecturer can tell
/// whether they ask the same.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rewording {
    pub card_id: String,
    pub asked: String,
    pub latest: String,
}

/// The effect of a card's new right answer on an answer that was given before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Correction {
    /// The answer is marked by the new right answer.
    Applied,
    /// It is marked as it was asked, because the student's choice is gone.
    NotApplied,
}

impl Submission {
    /// Names the report at the start of a note.
    pub(super) fn subject(&self) -> String {
        let report = if self.name.is_empty() { "A report".to_owned() } else { format!("The report of {}", self.name) };
        if self.title.is_empty() { report } else { format!("{report} on “{}”", self.title) }
    }

    /// Returns the id of its exam, or the fingerprint if the report has lost its link.
    pub(super) fn exam_id(&self) -> String {
        if !self.homework_id.is_empty() {
            return self.homework_id.clone();
        }
        if self.link.is_empty() { self.fingerprint.clone() } else { exam_id(&self.link) }
    }

    /// Returns whether both belong in one table.
    pub(super) fn is_of_same_exam(&self, other: &Submission) -> bool {
        // An id that comes from a link is wrong if the link was cut.
        let lacks_id = self.homework_id.is_empty() || other.homework_id.is_empty();
        if lacks_id && self.fingerprint == other.fingerprint && self.title == other.title {
            return true;
        }

        // A homework that has been overwritten with next week's has its id, and nothing else in common with it.
        self.exam_id() == other.exam_id() && (self.title == other.title || self.shares_a_question_with(other))
    }

    /// Returns whether this is the same student's second report, after a correction or after running out of time.
    pub(super) fn supersedes(&self, other: &Submission) -> bool {
        if self.name.is_empty() || self.name != other.name {
            return false;
        }
        if self.revised_at != other.revised_at {
            return self.revised_at > other.revised_at;
        }

        let limit_ms = |report: &Submission| report.config().map(|config| config.limit_ms());
        other.time == other.limit && limit_ms(self) > limit_ms(other)
    }

    fn shares_a_question_with(&self, other: &Submission) -> bool {
        self.answers.iter().any(|own| other.answers.iter().any(|theirs| own.is_same_question(theirs)))
    }

    /// Returns whether both have the same questions in the same order, whatever their numbers and time limits.
    pub(super) fn is_of_same_version(&self, other: &Submission) -> bool {
        let mut pairs = self.answers.iter().zip(&other.answers);
        let has_same_questions = self.n == other.n && pairs.all(|(own, theirs)| own.is_same_question(theirs));
        self.fingerprint == other.fingerprint && self.n == other.n || has_same_questions
    }
}

impl ReportedAnswer {
    /// Returns the question's number, and the letter of its part or nothing.
    pub(super) fn number_and_part(&self) -> (usize, &str) {
        let part = self.label.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = self.label.trim_end_matches(part).parse().unwrap_or_default();
        (number, part)
    }

    /// Returns whether both answer one question, even if a correction has moved or reworded it.
    pub(super) fn is_same_question(&self, other: &ReportedAnswer) -> bool {
        if self.question_id.is_empty() || other.question_id.is_empty() {
            return self.question == other.question;
        }
        self.question_id == other.question_id && self.number_and_part().1 == other.number_and_part().1
    }
}

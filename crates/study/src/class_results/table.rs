//! The table of one exam: its students, its questions and its common mistakes.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use faultline_platform::file_import::delimited::write_spreadsheet;

use super::submission::{Correction, ReportedAnswer, Rewording, Submission};

/// A mistake counts as common if at least one in this many students made it.
const COMMON_MISTAKE_ONE_IN: usize = 5;
/// An exam's title lists at most this many topics.
const TITLE_TOPICS_MAX: usize = 3;

/// All submissions for one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct ClassResults {
    pub submissions: Vec<Submission>,
    /// The questions of the latest version, and then those that only other versions have.
    pub columns: Vec<Column>,
    /// How many lists of questions the students answered. A correction makes another.
    pub n_versions: usize,
    /// The index of a submission of the latest version.
    typical: usize,
}

/// One question, with each student's answer to it.
#[derive(Debug, Clone, PartialEq)]
pub struct Column {
    /// The question's number, with a letter for a part of a problem, and with a remark if the latest version lacks it.
    pub label: String,
    /// The question as the latest version that has it words it.
    wording: String,
    /// One entry per submission. `None` if that student's version lacks the question.
    pub answers: Vec<Option<ReportedAnswer>>,
}

/// A wrong answer that `n` students gave, or a question that they missed in different ways.
#[derive(Debug, Clone, PartialEq)]
pub struct Mistake {
    pub n: usize,
    /// The index of the question's column.
    pub at: usize,
    /// Whether they all gave the same answer, or all gave none.
    pub is_same_answer: bool,
    /// The first occurrence.
    pub answer: ReportedAnswer,
}

impl ClassResults {
    pub(super) fn new(submissions: Vec<Submission>) -> ClassResults {
        let versions = versions(&submissions);
        let mut columns: Vec<Column> = Vec::new();
        for (nth, students) in versions.iter().enumerate() {
            let mut used = Vec::new();
            for (position, asked) in submissions[students[0]].answers.iter().enumerate() {
                let known = (0..columns.len()).find(|at| !used.contains(at) && columns[*at].asks(asked));
                let at = known.unwrap_or(columns.len());
                if known.is_none() {
                    let version = if nth == 0 { "" } else { " (removed)" };
                    let label = format!("{}{version}", asked.label);
                    columns.push(Column {
                        label,
                        wording: asked.question.clone(),
                        answers: vec![None; submissions.len()],
                    });
                }

                used.push(at);
                for &student in students {
                    columns[at].answers[student] = submissions[student].answers.get(position).cloned();
                }
            }
        }

        let typical = versions.first().map_or(0, |students| students[0]);
        ClassResults { submissions, columns, n_versions: versions.len(), typical }
    }

    /// Returns the title of homework, and otherwise names the exam by its topics.
    pub fn title(&self) -> String {
        let typical = &self.submissions[self.typical];
        if !typical.title.is_empty() {
            return typical.title.clone();
        }
        match typical.topics.as_slice() {
            [] => "Exam".to_owned(),
            topics if topics.len() <= TITLE_TOPICS_MAX => format!("Exam: {}", topics.join(" · ")),
            topics => format!("Exam on {} topics", topics.len()),
        }
    }

    /// Returns the id of homework, or else the fingerprint that the students' reports show.
    pub fn code(&self) -> &str {
        let typical = &self.submissions[self.typical];
        if typical.homework_id.is_empty() { &typical.fingerprint } else { &typical.homework_id }
    }

    /// Returns whether some students had another time limit than the others.
    pub fn has_different_limits(&self) -> bool {
        self.submissions.iter().any(|submission| submission.limit != self.submissions[0].limit)
    }

    /// Returns the labels of the questions in which a new right answer has had this effect.
    pub fn labels_with(&self, correction: Correction) -> Vec<String> {
        let columns = self.columns.iter().filter(|column| column.asked().any(|it| it.correction == Some(correction)));
        columns.map(|column| column.label.clone()).collect()
    }

    /// Returns the reworded questions that also have a new right answer.
    pub fn rewordings(&self) -> BTreeSet<Rewording> {
        let answers = self.submissions.iter().flat_map(|submission| &submission.answers);
        answers.filter_map(|answer| answer.rewording.clone()).collect()
    }

    /// Returns the mean number of correct answers per student, in tenths.
    pub fn average(&self) -> usize {
        let sum: usize = self.submissions.iter().map(|submission| submission.n_right).sum();
        (10 * sum + self.submissions.len() / 2) / self.submissions.len()
    }

    /// Returns the common mistakes of all questions, most common first.
    pub fn mistakes(&self) -> Vec<Mistake> {
        let mut found: Vec<Mistake> = self.columns.iter().enumerate().flat_map(|(at, it)| it.mistakes(at)).collect();
        found.sort_by_key(|mistake| Reverse(mistake.n));
        found
    }

    /// Exports one CSV row per student, with 1 for a correct answer, 0 for a wrong one and an empty cell for none.
    pub fn csv(&self) -> String {
        let mut header = ["Name", "Right", "Questions", "Time"].map(str::to_owned).to_vec();
        header.extend(self.columns.iter().map(|column| format!("Question {}", column.label)));
        let mut rows = vec![header];

        for (student, submission) in self.submissions.iter().enumerate() {
            let Submission { name, n_right, n, time, .. } = submission;
            let mut row = vec![name.clone(), n_right.to_string(), n.to_string(), time.clone()];
            row.extend(self.columns.iter().map(|column| csv_mark(column.answers[student].as_ref()).to_owned()));
            rows.push(row);
        }
        write_spreadsheet(rows)
    }
}

/// Groups the indices of the submissions by the version that they answer, the latest first, or else the most common.
fn versions(submissions: &[Submission]) -> Vec<Vec<usize>> {
    let mut versions: Vec<Vec<usize>> = Vec::new();
    for (student, submission) in submissions.iter().enumerate() {
        match versions.iter_mut().find(|students| submissions[students[0]].is_of_same_version(submission)) {
            Some(students) => students.push(student),
            None => versions.push(vec![student]),
        }
    }

    // A table shows the title and the wording of each version's latest link.
    for students in &mut versions {
        students.sort_by_key(|student| Reverse(submissions[*student].revised_at));
    }
    versions.sort_by_key(|students| Reverse((submissions[students[0]].revised_at, students.len())));
    versions
}

fn csv_mark(answer: Option<&ReportedAnswer>) -> &'static str {
    match answer {
        None => "not asked",
        Some(answer) if answer.is_unmarked => "not marked",
        Some(answer) if answer.is_right => "1",
        Some(answer) if answer.given.is_empty() => "",
        Some(_) => "0",
    }
}

impl Column {
    fn asked(&self) -> impl Iterator<Item = &ReportedAnswer> {
        self.answers.iter().flatten()
    }

    fn asks(&self, question: &ReportedAnswer) -> bool {
        self.asked().any(|answer| answer.is_same_question(question))
    }

    /// Counts the students whose version has this question.
    pub fn n_asked(&self) -> usize {
        self.asked().count()
    }

    pub fn n_right(&self) -> usize {
        self.asked().filter(|answer| answer.is_right).count()
    }

    /// Returns the question in its latest wording, and says so if the students have different numbers.
    pub fn question(&self) -> String {
        let remark = if self.numbers_differ() { " (The numbers differ between students.)" } else { "" };
        format!("{}{remark}", self.wording)
    }

    /// Returns the question to show beside one student's answer. That answer is right only for its own numbers.
    pub fn question_beside<'a>(&'a self, answer: &'a ReportedAnswer) -> &'a str {
        if self.numbers_differ() { &answer.question } else { &self.wording }
    }

    fn numbers_differ(&self) -> bool {
        let mut digits = self.asked().map(|it| it.question.matches(|c: char| c.is_ascii_digit()).collect::<String>());
        digits.next().is_some_and(|first| digits.any(|other| other != first))
    }

    /// Returns the wrong answers that a fifth of the class share. If there is none, or if the numbers differ so that
    /// answers cannot be compared, returns the question itself if half of the class missed it.
    fn mistakes(&self, at: usize) -> Vec<Mistake> {
        let wrong: Vec<&ReportedAnswer> =
            self.asked().filter(|answer| !answer.is_right && !answer.is_unmarked).collect();
        let example = wrong.iter().find(|answer| !answer.given.is_empty());

        let mut found: Vec<Mistake> = Vec::new();
        if example.is_none() || !self.numbers_differ() {
            for &answer in &wrong {
                match found.iter_mut().find(|known| known.answer.given == answer.given) {
                    Some(known) => known.n += 1,
                    None => found.push(Mistake { n: 1, at, is_same_answer: true, answer: answer.clone() }),
                }
            }
        }
        found.retain(|mistake| self.is_common(mistake.n, COMMON_MISTAKE_ONE_IN));

        if let Some(&example) = example
            && found.is_empty()
            && self.is_common(wrong.len(), 2)
        {
            found.push(Mistake { n: wrong.len(), at, is_same_answer: false, answer: example.clone() });
        }
        found
    }

    /// Returns whether `n` students are at least two, and at least one in `one_in` of those who were asked.
    fn is_common(&self, n: usize, one_in: usize) -> bool {
        n > 1 && n * one_in >= self.n_asked()
    }
}

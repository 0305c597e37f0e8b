//! An attempt as one link shows it: that link's questions, with the student's answers to them.

use faultline_platform::attachment;

use super::answer::{Answer, Change, Context};
use super::attempt::{Attempt, Paper};
use super::config::ExamConfig;
use super::identity::selects_same_questions;
use super::item::Item;
use super::question_set::{PoseProblem, QuestionSet};
use super::received_link;
use super::tab::AttemptTab;
use super::written::WrittenQuestion;
use crate::progress::storage::Storage;
use crate::question::Response;

/// An attempt with its questions.
#[derive(Debug, Clone, PartialEq)]
pub struct Sitting {
    pub attempt: Attempt,
    pub version: Version,
    /// One entry per question, in order.
    pub answers: Vec<ShownAnswer>,
}

/// The version of an exam that a link asks of one student.
#[derive(Debug, Clone, PartialEq)]
pub struct Version {
    /// The questions, with the student's numbers.
    pub questions: QuestionSet,
    /// The link's settings, with the student's time limit.
    pub config: ExamConfig,
    paper: Paper,
    /// Whether the student last worked on other questions.
    pub is_corrected: bool,
}

/// Why a link cannot simply show the student's attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mismatch {
    /// The attempt is at a later version, whose correction the link must not undo.
    OlderLink,
    /// The attempt was handed in with other questions, and a result shows only what the student was asked.
    CorrectedSince,
    /// The attempt's time has run out, and the link gives more.
    MoreTime,
}

/// The student's state for one question.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ShownAnswer {
    pub response: Option<Response>,
    /// Whether the student flagged it for review.
    pub is_flagged: bool,
    pub change: Option<Change>,
}

impl Paper {
    pub fn new(config: &ExamConfig, questions: &QuestionSet) -> Paper {
        // With its decks, the attempt can be continued after the student has received other versions.
        let query = config.to_query();
        let query = received_link::with_decks(&query).unwrap_or(query);

        Paper {
            fingerprint: questions.fingerprint.clone(),
            revised_at: config.revised_at.max(received_link::decks_edited_at(&query)),
            query,
            asked: questions.items.iter().map(Item::id).collect(),
        }
    }
}

impl Attempt {
    fn mismatch(&self, config: &ExamConfig, questions: &QuestionSet, is_corrected: bool) -> Option<Mismatch> {
        if is_corrected && Paper::new(config, questions).revised_at < self.paper.revised_at {
            return Some(Mismatch::OlderLink);
        }
        self.submitted_at?;

        let limit_ms = self.config().limit_ms();
        if self.clock.left_ms(limit_ms) == 0 && config.limit_ms() > limit_ms {
            return Some(Mismatch::MoreTime);
        }
        is_corrected.then_some(Mismatch::CorrectedSince)
    }

    /// Returns whether a link with this `config` and these `questions` asks what the attempt's paper does. A reworded
    /// card of the site is no correction, unlike one that came in the link.
    fn is_asked_by(&self, config: &ExamConfig, questions: &QuestionSet) -> bool {
        let Paper { fingerprint, query, .. } = &self.paper;
        let has_same_words = *fingerprint == questions.fingerprint_with(self.config().minutes);
        let has_same_decks = has_same_words || !received_link::has_other_decks(query);
        has_same_decks && selects_same_questions(query, &config.to_query())
    }
}

impl ExamConfig {
    /// Returns the conditions for a student who has begun. A result keeps its own, and another link can only add time.
    fn for_attempt(self, attempt: &Attempt) -> ExamConfig {
        let begun = attempt.config();
        if attempt.submitted_at.is_some() {
            return ExamConfig { minutes: begun.minutes, has_own_numbers: begun.has_own_numbers, ..self };
        }

        let minutes = if begun.limit_ms() > self.limit_ms() { begun.minutes } else { self.minutes };
        ExamConfig { minutes, ..self }
    }
}

impl Version {
    /// Fits a link's `questions` to an attempt.
    ///
    /// # Errors
    /// Says why the student has to choose between the attempt and the link.
    pub fn new(
        config: &ExamConfig,
        questions: &QuestionSet,
        attempt: &Attempt,
        pose: PoseProblem,
    ) -> Result<Version, Mismatch> {
        let is_corrected = !attempt.is_asked_by(config, questions);
        if let Some(mismatch) = attempt.mismatch(config, questions, is_corrected) {
            return Err(mismatch);
        }

        let config = &config.clone().for_attempt(attempt);
        let mut asked = None;
        if !is_corrected {
            asked = questions.as_begun(config, attempt, pose);
        }
        let questions = asked.unwrap_or_else(|| questions.with_numbers_of(config, attempt, pose));

        let mut paper = Paper::new(config, &questions);
        paper.revised_at = paper.revised_at.max(attempt.paper.revised_at);
        let [page_query, decks] = attachment::split(&paper.query);
        if !is_corrected && decks.is_empty() {
            // The address has lost the decks, which the attempt must keep.
            paper.query = attachment::carried_over(&attempt.paper.query, page_query);
        }
        Ok(Version { questions, config: config.clone(), paper, is_corrected })
    }

    /// Advances an attempt's clock, and makes this the version that it answers. Returns whether it can still be changed.
    pub fn resume(&self, attempt: &mut Attempt, now: u64) -> bool {
        attempt.advance_clock(now, self.config.limit_ms());
        if attempt.submitted_at.is_some() {
            return false;
        }

        if attempt.paper != self.paper {
            attempt.touch(now);
            attempt.paper.clone_from(&self.paper);
        }

        // Answers in the first storage format get their words while those can still be looked up.
        for answer in attempt.answers.iter_mut().filter(|answer| matches!(answer.context, Context::Fingerprint(_))) {
            if let Some(item) = self.questions.items.iter().find(|item| item.id() == answer.card)
                && let Some(response) = answer.response_to(item, &self.questions.fingerprint)
            {
                *answer = Answer::new(item, Some(response), answer.changed_at);
            }
        }
        true
    }
}

impl Sitting {
    pub fn new(attempt: Attempt, version: Version) -> Sitting {
        let questions = &version.questions;
        let answers = questions.items.iter().map(|item| shown_answer(&attempt, item, &questions.fingerprint)).collect();
        Sitting { attempt, version, answers }
    }

    pub fn items(&self) -> &[Item] {
        &self.version.questions.items
    }

    pub fn written(&self) -> &[WrittenQuestion] {
        &self.version.questions.written
    }

    /// Counts the items and the written questions, which follow them.
    pub fn n_positions(&self) -> usize {
        self.items().len() + self.written().len()
    }

    /// Returns the written question at a position, if it is one.
    pub fn written_at(&self, position: usize) -> Option<WrittenQuestion> {
        self.written().get(position.checked_sub(self.items().len())?).copied()
    }

    /// Returns the number of the question at a position, with the letter of its part.
    pub fn label(&self, position: usize) -> String {
        match self.items().get(position) {
            Some(item) => item.label.clone(),
            None => (self.version.questions.n_questions() + position - self.items().len() + 1).to_string(),
        }
    }

    /// Returns the position of the current question.
    pub fn at(&self) -> usize {
        self.attempt.at.min(self.n_positions().saturating_sub(1))
    }

    /// Changes and saves the latest state of the attempt, unless it has been handed in or its time is up.
    pub fn update(&self, tab: &mut AttemptTab, storage: &dyn Storage, now: u64, change: impl FnOnce(&mut Attempt)) {
        tab.update(storage, &self.attempt.id(), |attempt| {
            if self.version.resume(attempt, now) {
                attempt.touch(now);
                change(attempt);
            }
        });
    }
}

fn shown_answer(attempt: &Attempt, item: &Item, fingerprint: &str) -> ShownAnswer {
    let id = item.id();
    let is_flagged = attempt.flagged.contains(&id);

    // An answer under other numbers is only mentioned, and only if there is none under these.
    let answers = attempt.answers.iter().filter(|answer| answer.card == id);
    let answer = answers.max_by_key(|answer| (answer.numbers == item.numbers, answer.changed_at));
    let Some(answer) = answer.filter(|answer| answer.response.is_some()) else {
        return ShownAnswer { is_flagged, ..ShownAnswer::default() };
    };

    let response = answer.response_to(item, fingerprint);
    let change = match response {
        None => Some(Change::Replaced(answer.said().map(str::to_owned))),
        Some(_) if answer.is_reworded(item) => Some(Change::Reworded),
        Some(_) => None,
    };
    ShownAnswer { response, is_flagged, change }
}

//! One student's attempt at one exam, in progress or handed in, and how two copies of it merge.
//!
//! Answers are kept by the ids of their questions, and none is ever dropped. So an answer to a question that a
//! correction has removed returns with that question.

use std::collections::{BTreeMap, BTreeSet};

use super::answer::Answer;
use super::clock::ExamClock;
use super::config::ExamConfig;
use super::identity::exam_id;
use super::item::{Item, question_id};
use super::written::WrittenAnswer;
use crate::question::Response;

/// The maximum length of a student's name, in characters.
pub const NAME_MAX: usize = 80;

/// A student's answers and elapsed time in one exam.
#[derive(Debug, Clone, PartialEq)]
pub struct Attempt {
    /// See [`exam_id`].
    pub exam_id: String,
    pub paper: Paper,
    pub clock: ExamClock,
    /// The start times of the attempts from other devices that have become part of this one.
    pub(super) joined: BTreeSet<u64>,
    /// When the student last changed it, in Unix milliseconds. Every change raises it, whatever the clock says.
    pub changed_at: u64,
    /// The student's name as typed, or nothing.
    pub name: String,
    /// Index of the current question.
    pub at: usize,
    /// The ids of the questions that the student has flagged for review.
    pub(super) flagged: BTreeSet<String>,
    pub(super) answers: Vec<Answer>,
    /// The written answers, by the ids of their cards.
    pub(super) written: BTreeMap<String, WrittenAnswer>,
    /// Submission time as Unix milliseconds.
    pub submitted_at: Option<u64>,
}

/// The version of an exam that a student is answering, or has handed in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Paper {
    /// See [`QuestionSet::fingerprint`](super::QuestionSet::fingerprint).
    pub fingerprint: String,
    /// The query of its link, with the decks that came in it.
    pub query: String,
    /// When the lecturer last changed its questions or its decks, in Unix milliseconds, or 0 if that is unknown.
    pub(super) revised_at: u64,
    /// The ids of its cards and parts, in order.
    pub asked: Vec<String>,
}

/// The id of an attempt, which is the same in every tab and backup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AttemptId {
    exam_id: String,
    started_at: u64,
}

impl Attempt {
    /// Starts an attempt at time `now`.
    pub fn begin(paper: Paper, now: u64) -> Attempt {
        Attempt {
            exam_id: exam_id(&paper.query),
            paper,
            clock: ExamClock::begin(now),
            joined: BTreeSet::new(),
            changed_at: now,
            name: String::new(),
            at: 0,
            flagged: BTreeSet::new(),
            answers: Vec::new(),
            written: BTreeMap::new(),
            submitted_at: None,
        }
    }

    /// Starts an attempt at another `paper`, with this attempt's name and answers. A time limit counts from the time
    /// that this attempt has used, so only extra time is left after it has run out.
    pub fn begin_again(&self, paper: Paper, now: u64) -> Attempt {
        let mut attempt = Attempt {
            name: self.name.clone(),
            answers: self.answers.clone(),
            written: self.written.clone(),
            ..Attempt::begin(paper, now)
        };

        let used_ms = self.clock.spent_ms.min(self.config().limit_ms());
        if used_ms < attempt.config().limit_ms() {
            attempt.clock.spent_ms = used_ms;
        }
        attempt
    }

    pub fn id(&self) -> AttemptId {
        AttemptId { exam_id: self.exam_id.clone(), started_at: self.clock.started_at }
    }

    pub fn has_id(&self, id: &AttemptId) -> bool {
        self.exam_id == id.exam_id && self.starts().any(|start| start == id.started_at)
    }

    /// Returns whether both are states of one attempt.
    pub fn is_same_attempt(&self, other: &Attempt) -> bool {
        self.exam_id == other.exam_id && self.starts().any(|start| other.starts().any(|it| it == start))
    }

    fn starts(&self) -> impl Iterator<Item = u64> {
        self.joined.iter().copied().chain([self.clock.started_at])
    }

    /// Returns the settings of its paper, without the topics.
    pub fn config(&self) -> ExamConfig {
        ExamConfig::from_query(&self.paper.query, &[]).0
    }

    /// Advances the clock to `now`, and submits the attempt if time has run out.
    pub(super) fn advance_clock(&mut self, now: u64, limit_ms: u64) {
        if self.submitted_at.is_some() {
            return;
        }
        self.clock = self.clock.tick(now);
        if self.clock.left_ms(limit_ms) == 0 {
            self.submitted_at = Some(self.clock.deadline(limit_ms));
        }
    }

    /// Returns whether it has been handed in with a written answer that the student has yet to mark.
    pub fn awaits_marking(&self) -> bool {
        self.submitted_at.is_some() && self.written.values().any(WrittenAnswer::awaits_marking)
    }

    /// Returns whether it has been handed in, or its time has run out by `now`.
    pub fn is_over(&self, now: u64) -> bool {
        self.submitted_at.is_some() || self.is_timed_out(now)
    }

    /// Returns whether its time has run out before it was handed in, or by `now` if it has not been.
    pub(super) fn is_timed_out(&self, now: u64) -> bool {
        let clock = if self.submitted_at.is_some() { self.clock } else { self.clock.tick(now) };
        clock.left_ms(self.config().limit_ms()) == 0
    }

    /// Dates a change that is about to be made.
    pub fn touch(&mut self, now: u64) {
        self.changed_at = now.max(self.changed_at.saturating_add(1));
    }

    /// Sets or erases the answer to `item`. Call [`Self::touch`] first.
    pub fn answer(&mut self, item: &Item, response: Option<Response>) {
        self.put(Answer::new(item, response, self.changed_at));
    }

    pub(super) fn put(&mut self, answer: Answer) {
        match self.answers.iter_mut().find(|known| known.has_same_question(&answer)) {
            Some(known) => *known = answer,
            None => self.answers.push(answer),
        }
    }

    pub fn flag(&mut self, item: &Item, is_flagged: bool) {
        if is_flagged {
            self.flagged.insert(item.id());
        } else {
            self.flagged.remove(&item.id());
        }
    }

    pub fn set_name(&mut self, typed: &str) {
        self.name = typed.chars().filter(|c| !c.is_control()).take(NAME_MAX).collect();
    }

    /// Counts the questions of its paper that have an answer.
    pub fn n_answered(&self) -> usize {
        let is_answered = |card: &&String| self.answers.iter().any(|it| it.card == **card && it.response.is_some());
        let n_written = self.written.values().filter(|answer| !answer.is_blank()).count();
        self.paper.asked.iter().filter(is_answered).count() + n_written
    }

    /// Returns the seed of the numbers of the questions that have no answer yet.
    pub(super) fn usual_numbers(&self, config: &ExamConfig) -> u64 {
        if config.has_own_numbers { self.clock.started_at } else { config.seed }
    }

    /// Returns the seed of each question that was last answered with other numbers than the usual ones, on another
    /// device or in another version. It keeps those numbers.
    pub fn unusual_numbers(&self, config: &ExamConfig) -> BTreeMap<String, u64> {
        let mut oldest_first: Vec<&Answer> = self.answers.iter().collect();
        oldest_first.sort_by_key(|answer| (answer.changed_at, answer.numbers));

        let mut seeds = BTreeMap::new();
        for answer in oldest_first {
            seeds.insert(question_id(&answer.card).to_owned(), answer.numbers);
        }

        let usual = self.usual_numbers(config);
        seeds.retain(|_, numbers| *numbers != usual);
        seeds
    }

    /// Returns whether merging them would replace or hide an answer, because both have answered one question.
    pub(super) fn conflicts_with(&self, other: &Attempt) -> bool {
        let has_both_written = self.written.keys().any(|card| other.written.contains_key(card));
        has_both_written || self.answers.iter().any(|own| other.answers.iter().any(|theirs| own.conflicts_with(theirs)))
    }

    /// Adds another copy's answers. Of two answers to one question, the later counts. Returns how many questions of
    /// the paper have got a new answer.
    pub(super) fn merge(&mut self, other: &Attempt) -> usize {
        let answered = self.merge_answers(other);
        let n_written = self.merge_written(other);
        self.merge_clocks(other);

        // Handing in fixes the paper, whatever a device that did not know of it has opened since.
        if (other.submitted_at, other.changed_at) > (self.submitted_at, self.changed_at) {
            self.paper.clone_from(&other.paper);
            self.flagged.clone_from(&other.flagged);
            self.at = other.at;
            self.submitted_at = other.submitted_at;
        }

        let has_later_name = !other.name.is_empty() && other.changed_at > self.changed_at;
        if has_later_name || self.name.is_empty() {
            self.name.clone_from(&other.name);
        }
        self.changed_at = self.changed_at.max(other.changed_at);
        self.paper.asked.iter().filter(|card| answered.contains(card)).count() + n_written
    }

    /// Returns the ids of the questions that have got a new answer.
    fn merge_answers(&mut self, other: &Attempt) -> Vec<String> {
        let mut answered = Vec::new();
        for theirs in &other.answers {
            let own = self.answers.iter().find(|own| own.has_same_question(theirs));
            if own.is_some_and(|own| own.changed_at >= theirs.changed_at) {
                continue;
            }

            let is_known = own.is_some_and(|own| own.response == theirs.response);
            if theirs.response.is_some() && !is_known {
                answered.push(theirs.card.clone());
            }
            self.put(theirs.clone());
        }
        answered
    }

    fn merge_clocks(&mut self, other: &Attempt) {
        let mut starts: BTreeSet<u64> = self.starts().chain(other.starts()).collect();

        // The clock stops at handing in. Until then, merging never gives time back.
        if (other.submitted_at, other.clock.spent_ms) >= (self.submitted_at, self.clock.spent_ms) {
            self.clock = other.clock;
        }
        self.clock.started_at = starts.pop_first().unwrap_or_default();
        self.joined = starts;
    }
}

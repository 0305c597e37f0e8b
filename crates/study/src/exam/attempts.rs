//! All the attempts in one browser or backup.
//!
//! An exam normally has one. It has more once somebody has started afresh, as on a shared computer, or has answered a
//! correction after handing in.

use super::attempt::{Attempt, AttemptId};
use super::identity::{exam_id, selects_same_questions};

/// Attempts at any exams, no two of which are states of the same attempt.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Attempts(Vec<Attempt>);

/// What importing one attempt has done.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Imported {
    /// The exam's title, or nothing.
    pub title: String,
    pub outcome: ImportOutcome,
    /// The number of its questions that have got a new answer.
    pub n_answers: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ImportOutcome {
    /// The browser had no attempt at this exam.
    Added,
    /// The browser has another attempt at this exam, which cannot be combined with it.
    AddedBeside,
    Merged,
    /// Merged with an attempt that had been handed in.
    MergedIntoResult,
}

impl Attempts {
    pub fn iter(&self) -> impl Iterator<Item = &Attempt> {
        self.0.iter()
    }

    pub fn get(&self, id: &AttemptId) -> Option<&Attempt> {
        self.iter().find(|attempt| attempt.has_id(id))
    }

    pub(super) fn get_mut(&mut self, id: &AttemptId) -> Option<&mut Attempt> {
        self.0.iter_mut().find(|attempt| attempt.has_id(id))
    }

    pub(super) fn remove(&mut self, id: &AttemptId) {
        self.0.retain(|attempt| !attempt.has_id(id));
    }

    /// Lists the attempts, starting with the one that was changed last.
    pub fn latest_first(&self) -> Vec<&Attempt> {
        let mut attempts: Vec<&Attempt> = self.iter().collect();
        attempts.sort_by_key(|attempt| std::cmp::Reverse(attempt.changed_at));
        attempts
    }

    /// Iterates over the attempts at one exam.
    pub fn at_exam(&self, exam_id: &str) -> impl Iterator<Item = &Attempt> {
        self.iter().filter(move |attempt| attempt.exam_id == exam_id)
    }

    fn latest_at_exam(&self, exam_id: &str) -> Option<&Attempt> {
        self.at_exam(exam_id).max_by_key(|attempt| attempt.changed_at)
    }

    /// Returns the attempt that a link opens: the latest at its version of the exam, or else at any version.
    pub(super) fn for_link(&self, query: &str) -> Option<&Attempt> {
        let exam_id = exam_id(query);
        let attempts = self.iter().filter(|attempt| attempt.exam_id == exam_id);
        attempts.max_by_key(|attempt| (selects_same_questions(&attempt.paper.query, query), attempt.changed_at))
    }

    /// Adds an attempt, or merges it with its other states. Returns how many of its answers were new.
    pub(super) fn insert(&mut self, attempt: Attempt) -> usize {
        let Some(index) = self.0.iter().position(|known| known.is_same_attempt(&attempt)) else {
            let n_answers = attempt.n_answered();
            self.0.push(attempt);
            return n_answers;
        };

        // Another device may have joined two attempts that are still apart here.
        let others: Vec<Attempt> = self.0.extract_if(index + 1.., |known| known.is_same_attempt(&attempt)).collect();
        for other in &others {
            self.0[index].merge(other);
        }
        self.0[index].merge(&attempt)
    }

    /// Adds the attempts of a backup, and says what has become of each.
    pub(super) fn import(&mut self, backup: &Attempts) -> Vec<Imported> {
        let before = self.clone();
        let mut imported = Vec::new();
        for attempt in backup.iter() {
            let mut attempt = attempt.clone();
            if let Some(partner) = before.begun_separately(&attempt, backup) {
                attempt.joined.insert(partner.clock.started_at);
            }

            let outcome = self.outcome_of_importing(&attempt);
            let title = attempt.config().title;
            imported.push(Imported { title, outcome, n_answers: self.insert(attempt) });
        }
        imported
    }

    /// Returns the attempt here that is the same piece of work as one in a `backup`, because the student has pressed
    /// Begin on both devices. Results stay apart, and so do timed attempts, since one's clock would end the other.
    /// Attempts may be those of two students unless they have the same name and their answers agree.
    fn begun_separately(&self, theirs: &Attempt, backup: &Attempts) -> Option<&Attempt> {
        let own = self.latest_at_exam(&theirs.exam_id)?;
        if backup.latest_at_exam(&theirs.exam_id) != Some(theirs) {
            return None;
        }

        // A device that has both has kept them apart on purpose.
        let is_known_apart =
            self.iter().any(|it| it.is_same_attempt(theirs)) || backup.iter().any(|it| it.is_same_attempt(own));
        let is_open_ended = |attempt: &Attempt| attempt.submitted_at.is_none() && attempt.config().minutes.is_none();
        let has_same_name = !own.name.trim().is_empty() && own.name == theirs.name;
        if is_known_apart
            || !has_same_name
            || own.conflicts_with(theirs)
            || !is_open_ended(own)
            || !is_open_ended(theirs)
        {
            return None;
        }
        Some(own)
    }

    fn outcome_of_importing(&self, attempt: &Attempt) -> ImportOutcome {
        match self.iter().find(|known| known.is_same_attempt(attempt)) {
            Some(known) if known.submitted_at.is_some() => ImportOutcome::MergedIntoResult,
            Some(_) => ImportOutcome::Merged,
            None if self.latest_at_exam(&attempt.exam_id).is_some() => ImportOutcome::AddedBeside,
            None => ImportOutcome::Added,
        }
    }
}

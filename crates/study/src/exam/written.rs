//! The written questions of a mock exam, which the student marks against a model answer after handing in.
//!
//! They are kept apart from the exam's [`Item`](super::Item)s, so no report, class result or host page can count them.

use faultline_platform::content::{self, Card, CardKind, TextBundle, Topic};

use super::askable::Askable;
use super::attempt::Attempt;
use super::balanced::{self, Candidate};
use super::config::{ExamConfig, QuestionFilter};
use super::history::PracticeHistory;
use crate::points::points;

/// The maximum length of a written answer, in characters.
pub const WRITTEN_CHARS_MAX: usize = 10_000;
/// The first edition whose new exams have written questions.
const WRITTEN_EDITION: u8 = 6;
/// Three questions in eight are written.
const SHARE: (usize, usize) = (3, 8);

/// A question that is answered in writing, at one mark for each point of its model answer.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct WrittenQuestion {
    pub topic: &'static Topic,
    pub card: &'static Card,
}

/// What a student has written, and the marks that they have given it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WrittenAnswer {
    pub text: String,
    /// The positions of the points that the student has ticked.
    pub ticks: Vec<usize>,
    /// Whether the student has finished ticking.
    pub is_marked: bool,
    /// In Unix milliseconds.
    pub(super) changed_at: u64,
}

impl WrittenAnswer {
    pub fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    /// A blank answer scores nothing, so there is nothing to tick.
    pub fn awaits_marking(&self) -> bool {
        !self.is_blank() && !self.is_marked
    }
}

impl WrittenQuestion {
    /// Returns whether each point has earned its mark.
    pub fn marks(self, answer: &WrittenAnswer) -> Vec<bool> {
        (0..self.n_marks()).map(|point| !answer.is_blank() && answer.ticks.contains(&point)).collect()
    }

    pub fn n_marks(self) -> usize {
        points(&self.card.answer).len()
    }

    /// Lists a topic's Explain cards, if they have loaded.
    fn in_topic(topic: &'static Topic) -> impl Iterator<Item = WrittenQuestion> {
        let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
        cards.iter().filter(|card| card.kind == CardKind::Recall).map(move |card| WrittenQuestion { topic, card })
    }
}

impl Attempt {
    pub fn written_answer(&self, question: WrittenQuestion) -> WrittenAnswer {
        self.written.get(&question.card.id).cloned().unwrap_or_default()
    }

    /// Changes a written answer or its marks. Call [`Self::touch`] first.
    pub fn edit_written(&mut self, question: WrittenQuestion, edit: impl FnOnce(&mut WrittenAnswer)) {
        let answer = self.written.entry(question.card.id.clone()).or_default();
        edit(answer);
        answer.changed_at = self.changed_at;
    }

    /// Adds another copy's written answers. Of two to one question, the later counts. Returns how many texts are new.
    pub(super) fn merge_written(&mut self, other: &Attempt) -> usize {
        let mut n_new = 0;
        for (card, theirs) in &other.written {
            let own = self.written.entry(card.clone()).or_default();
            if own.changed_at < theirs.changed_at {
                n_new += usize::from(own.text != theirs.text && !theirs.is_blank());
                own.clone_from(theirs);
            }
        }
        n_new
    }
}

impl ExamConfig {
    /// Returns the written questions that the link lists. Homework has none.
    pub fn written_questions(&self) -> Vec<WrittenQuestion> {
        if self.is_homework() {
            return Vec::new();
        }
        let all = || self.topics.iter().flat_map(|topic| WrittenQuestion::in_topic(topic));
        self.written.iter().filter_map(|id| all().find(|question| question.card.id == *id)).collect()
    }

    /// Draws the ids of the written questions. They make up for what the `n_others` on offer lack.
    pub(super) fn draw_written(&self, n_others: usize, history: Option<PracticeHistory>) -> Vec<String> {
        if self.edition < WRITTEN_EDITION || self.kinds != QuestionFilter::All || self.is_homework() {
            return Vec::new();
        }
        let n_all = usize::from(self.n);
        let n = (n_all * SHARE.0 / SHARE.1).max(n_all.saturating_sub(n_others));

        let candidates = |topic: &&'static Topic| {
            let askable = WrittenQuestion::in_topic(topic).map(|it| Askable::Card(it.topic, it.card));
            askable.map(|question| Candidate::new(question, self.edition, history)).collect()
        };
        let (decks, topics): (Vec<_>, Vec<_>) = self.topics.iter().partition(|topic| content::is_user_topic(topic));
        let draw = |topics: &[&'static Topic]| balanced::draw(self.seed, n, topics.iter().map(candidates).collect());

        // The student's own notes are the best guide to their exam, so they have every second question.
        let ids = |topics| draw(topics).into_iter().map(Askable::id).collect::<Vec<_>>();
        let mixed = crate::scheduler::interleave(&[&ids(&decks), &ids(&topics)]);
        mixed.into_iter().take(n).map(str::to_owned).collect()
    }
}

//! The state machine of a flashcard. Each answer is marked, recorded as a review, and reported to the host page if
//! embedded.

use yew::prelude::*;

use super::{choice_text, steps_of};
use crate::content::{Card, CardKind, Distractor, Unit, plain};
use crate::platform::browser;
use crate::study::practice::{NumericQuestion, Verdict};
use crate::study::progress::{AnswerMode, ProgressHandle, Rating, Review};
use crate::study::scheduler::Schedule;
use crate::study::shuffle::Arrangement;
use crate::ui::flashcard::answer_event::AnswerEvent;
use crate::ui::flashcard::numeric::CheckedNumber;
use crate::ui::flashcard::prediction_iframe::PredictionOutcome;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};

/// The student's progress through one card.
#[derive(Debug, Clone, PartialEq)]
pub enum CardStage {
    Thinking,
    /// The student predicted the choice with this display index, and the run is in progress.
    Running(usize),
    Revealed(Revealed),
}

/// The state once the answer is visible.
#[derive(Debug, Clone, PartialEq)]
pub struct Revealed {
    pub response: Response,
    /// Days until the next review for each rating, computed from the earlier reviews.
    pub intervals: [u32; 4],
    /// `None` until the student has rated a recall card.
    pub review: Option<Review>,
}

/// The student's response.
#[derive(Debug, Clone, PartialEq)]
pub enum Response {
    /// A recall card, which the page cannot mark.
    Recalled,
    /// The display index of the choice.
    Chosen(usize),
    /// The display index of the prediction, and the outcome of the run.
    Predicted(usize, PredictionOutcome),
    Number(CheckedNumber),
    Order(Vec<usize>),
}

/// The state and event handlers of a flashcard.
#[derive(Clone)]
pub struct CardController {
    pub card: &'static Card,
    /// The choices' indices in display order. Index 0 is the correct answer.
    pub order: Vec<usize>,
    /// The generated values of a numeric card.
    pub numeric: UseStateHandle<Option<NumericQuestion>>,
    /// The text in the number field.
    pub typed: UseStateHandle<String>,
    /// The number field's error message.
    pub error: UseStateHandle<String>,
    /// The current order of an ordering card's steps.
    pub arrangement: UseStateHandle<Arrangement>,
    pub stage: UseStateHandle<CardStage>,
    pub progress: ProgressHandle,
    pub is_practice: bool,
    pub on_review: Callback<Review>,
    pub on_next: Callback<()>,
}

impl CardController {
    pub fn on_key(&self, event: &KeyboardEvent) {
        let has_choices = has_choices(self.card);
        match (&*self.stage, shortcut_for(event)) {
            (CardStage::Thinking, Some(Shortcut::Digit(at))) if has_choices && at < self.order.len() => self.choose(at),
            (CardStage::Thinking, Some(Shortcut::Continue)) if self.card.kind == CardKind::Recall => self.reveal(),
            (CardStage::Revealed(revealed), Some(Shortcut::Digit(at)))
                if at < Rating::ALL.len() && self.can_rate(revealed) =>
            {
                self.rate(Rating::ALL[at]);
            }
            (CardStage::Revealed(Revealed { review: Some(_), .. }), Some(Shortcut::Continue)) => self.on_next.emit(()),
            _ => return,
        }
        event.prevent_default();
    }

    /// Marks a choice at once, as Good if correct and Again otherwise. A prediction is marked when its run has
    /// finished.
    pub fn choose(&self, index: usize) {
        match self.card.kind {
            CardKind::Predict(_) => self.stage.set(CardStage::Running(index)),
            _ => self.mark(Response::Chosen(index), self.order[index] == 0, AnswerMode::Choice),
        }
        // The pressed button is now disabled.
        browser::focus(".prompt");
    }

    pub fn finish_prediction(&self, predicted: usize, outcome: PredictionOutcome) {
        let is_right = self.order[predicted] == outcome.choice;
        self.mark(Response::Predicted(predicted, outcome), is_right, AnswerMode::Prediction);
    }

    pub fn check_number(&self, question: &NumericQuestion, unit: Unit) {
        match CheckedNumber::parse(&self.typed, question, unit) {
            Ok(checked) => {
                let is_right = checked.verdict == Verdict::Right;
                self.mark(Response::Number(checked), is_right, AnswerMode::Number);
                browser::focus(".prompt");
            }
            Err(error) => {
                self.error.set(error);
                browser::focus("#number-answer");
            }
        }
    }

    pub fn check_order(&self) {
        self.mark(Response::Order(self.arrangement.order.clone()), self.arrangement.is_right(), AnswerMode::Order);
        browser::focus(".prompt");
    }

    fn mark(&self, response: Response, is_right: bool, mode: AnswerMode) {
        let wrong = if is_right { None } else { response.choice().and_then(|index| self.distractor(index)) };
        let misconception_id = wrong.and_then(Distractor::misconception_id);
        let rating = if is_right { Rating::Good } else { Rating::Again };
        let review = self.review(rating, mode, misconception_id.map(str::to_owned));
        self.post_answer(&response, rating, mode);
        self.commit(Revealed { response, intervals: self.intervals(), review: Some(review) });
    }

    /// Returns the distractor at a display index, or `None` for the correct answer.
    pub fn distractor(&self, index: usize) -> Option<&'static Distractor> {
        self.order[index].checked_sub(1).map(|at| &self.card.distractors[at])
    }

    pub fn reveal(&self) {
        self.stage.set(CardStage::Revealed(Revealed {
            response: Response::Recalled,
            intervals: self.intervals(),
            review: None,
        }));
        browser::focus(".prompt");
    }

    /// Records the student's own rating. A second rating replaces the first.
    pub fn rate(&self, rating: Rating) {
        let CardStage::Revealed(revealed) = &*self.stage else { return };
        let mut review = self.review(rating, AnswerMode::Recall, None);
        if let Some(previous) = &revealed.review {
            if previous.rating == Some(rating) || !revealed.allows(rating) {
                return;
            }
            self.progress.undo(previous);
            review = Review { rating: Some(rating), at: review.at.max(previous.at + 1), ..previous.clone() };
        }
        if revealed.response == Response::Recalled {
            // Marked answers have already been reported.
            self.post_answer(&revealed.response, rating, AnswerMode::Recall);
        }
        self.commit(Revealed { review: Some(review), ..revealed.clone() });
    }

    fn commit(&self, revealed: Revealed) {
        if let Some(review) = &revealed.review {
            if !self.is_practice {
                self.progress.record(review.clone());
            }
            self.on_review.emit(review.clone());
        }
        self.stage.set(CardStage::Revealed(revealed));
    }

    /// Reports the answer to the host page.
    fn post_answer(&self, response: &Response, rating: Rating, mode: AnswerMode) {
        let given_text = match response {
            Response::Recalled => String::new(),
            Response::Chosen(index) | Response::Predicted(index, _) => {
                plain(choice_text(self.card, self.order[*index]))
            }
            Response::Number(checked) => checked.typed.clone(),
            Response::Order(order) => {
                let steps: Vec<String> = order.iter().map(|step| plain(&steps_of(self.card)[*step])).collect();
                steps.join("; ")
            }
        };
        let is_right = (*response != Response::Recalled).then_some(rating != Rating::Again);
        let expected = (*self.numeric).as_ref().map_or_else(|| plain(&self.card.answer), NumericQuestion::answer_text);
        AnswerEvent { card: &self.card.id, mode, is_right, rating, given: &given_text, expected: &expected }.post();
    }

    fn review(&self, rating: Rating, mode: AnswerMode, misconception: Option<String>) -> Review {
        let now = browser::local_time();
        let (card, rating, utc_offset_min) = (self.card.id.clone(), Some(rating), Some(now.utc_offset_min));
        Review { card, at: now.at, rating, mode, misconception, utc_offset_min }
    }

    fn intervals(&self) -> [u32; 4] {
        let id = self.card.id.as_str();
        Schedule::new(std::iter::once(id), &self.progress.progress, browser::local_time()).intervals(id)
    }

    /// Returns whether the rating buttons are shown.
    pub fn can_rate(&self, revealed: &Revealed) -> bool {
        !self.is_practice && revealed.allows(Rating::Good)
    }
}

impl Response {
    /// Returns the display index of the choice, if any.
    pub fn choice(&self) -> Option<usize> {
        match self {
            Response::Chosen(index) | Response::Predicted(index, _) => Some(*index),
            Response::Recalled | Response::Number(_) | Response::Order(_) => None,
        }
    }
}

impl Revealed {
    /// Returns whether the rating is consistent with the marking: Hard, Good or Easy for a correct answer, and Again
    /// for a wrong one.
    pub fn allows(&self, rating: Rating) -> bool {
        let is_right = self.review.as_ref().is_some_and(Review::is_right);
        self.response == Response::Recalled || (rating != Rating::Again) == is_right
    }
}

fn has_choices(card: &Card) -> bool {
    matches!(card.kind, CardKind::Choice | CardKind::Predict(_))
}

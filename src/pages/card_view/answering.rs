//! The state machine of a card. Each answer is marked, recorded as a review, and reported to the host page if embedded.

use yew::prelude::*;

use super::{CardMode, steps_of};
use crate::content::{Card, CardKind, Distractor, Inline, Unit, plain};
use crate::platform::browser;
use crate::study::practice::{NumericQuestion, Verdict};
use crate::study::progress::{AnswerMode, ProgressHandle, Rating, Review};
use crate::study::scheduler::Schedule;
use crate::study::shuffle::Arrangement;
use crate::ui::flashcard::answer_event::AnswerEvent;
use crate::ui::flashcard::choice_text;
use crate::ui::flashcard::numeric::CheckedNumber;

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
    /// "I don't know", which counts as a miss.
    GaveUp,
    /// The display index of the choice.
    Chosen(usize),
    Number(CheckedNumber),
    Order(Vec<usize>),
}

/// The state and event handlers of a card.
#[derive(Clone)]
pub struct CardController {
    pub card: &'static Card,
    pub mode: CardMode,
    /// The choices' indices in display order. Index 0 is the correct answer.
    pub order: Vec<usize>,
    /// The generated values of a numeric card.
    pub numeric: UseStateHandle<Option<NumericQuestion>>,
    /// The text in the number field, or the notes on a recall card.
    pub typed: UseStateHandle<String>,
    /// The number field's error message.
    pub error: UseStateHandle<String>,
    /// The current order of an ordering card's steps.
    pub arrangement: UseStateHandle<Arrangement>,
    /// The points of a recall card's answer that the student has ticked.
    pub ticked: UseStateHandle<Vec<usize>>,
    pub revealed: UseStateHandle<Option<Revealed>>,
    pub progress: ProgressHandle,
    pub on_marked: Callback<Review>,
    pub on_rated: Callback<Review>,
}

impl CardController {
    /// Returns a click handler that runs `action`.
    pub fn on_click(&self, action: impl Fn(&CardController) + 'static) -> Callback<MouseEvent> {
        let controller = self.clone();
        Callback::from(move |_| action(&controller))
    }

    /// Returns a text with a numeric card's values filled in.
    pub fn substituted(&self, text: &[Inline]) -> Vec<Inline> {
        (*self.numeric).as_ref().map_or_else(|| text.to_vec(), |numeric| numeric.text(text))
    }

    pub fn response(&self) -> Option<&Response> {
        (*self.revealed).as_ref().map(|revealed| &revealed.response)
    }

    pub fn choose(&self, index: usize) {
        self.mark(Response::Chosen(index), self.order[index] == 0);
    }

    pub fn give_up(&self) {
        self.mark(Response::GaveUp, false);
    }

    pub fn check_number(&self, question: &NumericQuestion, unit: Unit) {
        match CheckedNumber::parse(&self.typed, question, unit) {
            Ok(checked) => {
                let is_right = checked.verdict == Verdict::Right;
                self.mark(Response::Number(checked), is_right);
            }
            Err(error) => {
                self.error.set(error);
                browser::focus("#number-answer");
            }
        }
    }

    pub fn check_order(&self) {
        self.mark(Response::Order(self.arrangement.order.clone()), self.arrangement.is_right());
    }

    /// Records an answer as Good if it is correct, and as Again otherwise.
    fn mark(&self, response: Response, is_right: bool) {
        let misconception_id = self.distractor(&response).and_then(Distractor::misconception_id);
        let rating = if is_right { Rating::Good } else { Rating::Again };
        let review = self.review(rating, misconception_id.map(str::to_owned));
        self.post_answer(&response, rating);
        let intervals = self.intervals();
        self.record(&review);
        self.on_marked.emit(review.clone());
        self.show(Revealed { response, intervals, review: Some(review) });
    }

    /// Returns the wrong choice that a response picked, if any.
    pub fn distractor(&self, response: &Response) -> Option<&'static Distractor> {
        let Response::Chosen(index) = response else { return None };
        self.order[*index].checked_sub(1).map(|at| &self.card.distractors[at])
    }

    pub fn reveal(&self) {
        self.show(Revealed { response: Response::Recalled, intervals: self.intervals(), review: None });
    }

    fn show(&self, revealed: Revealed) {
        self.revealed.set(Some(revealed));
        // The pressed button is about to be disabled or removed.
        browser::focus(".prompt");
    }

    /// Records the student's own rating. A second rating replaces the first.
    pub fn rate(&self, rating: Rating) {
        let Some(revealed) = &*self.revealed else { return };
        let mut review = self.review(rating, None);
        if let Some(previous) = &revealed.review {
            if previous.rating == Some(rating) {
                return self.on_rated.emit(previous.clone());
            }
            self.progress.undo(previous);
            review = Review { rating: Some(rating), at: review.at.max(previous.at + 1), ..previous.clone() };
        }
        if revealed.response == Response::Recalled {
            // Marked answers have already been reported.
            self.post_answer(&revealed.response, rating);
        }
        self.record(&review);
        self.on_rated.emit(review.clone());
        self.show(Revealed { review: Some(review), ..revealed.clone() });
    }

    fn record(&self, review: &Review) {
        if self.mode != CardMode::Practice {
            self.progress.record(review.clone());
        }
    }

    /// Reports the answer to the host page.
    fn post_answer(&self, response: &Response, rating: Rating) {
        let given_text = match response {
            Response::Recalled | Response::GaveUp => String::new(),
            Response::Chosen(index) => plain(choice_text(self.card, self.order[*index])),
            Response::Number(checked) => checked.typed.clone(),
            Response::Order(order) => {
                let steps: Vec<String> = order.iter().map(|step| plain(&steps_of(self.card)[*step])).collect();
                steps.join("; ")
            }
        };
        let is_right = (*response != Response::Recalled).then_some(rating != Rating::Again);
        let expected = (*self.numeric).as_ref().map_or_else(|| plain(&self.card.answer), NumericQuestion::answer_text);
        let mode = self.answer_mode();
        AnswerEvent { card: &self.card.id, mode, is_right, rating, given: &given_text, expected: &expected }.post();
    }

    /// Returns how this card is answered. A numeric card whose formula gives no answer is a recall card.
    pub fn answer_mode(&self) -> AnswerMode {
        match self.card.kind {
            CardKind::Choice => AnswerMode::Choice,
            CardKind::Predict(_) => AnswerMode::Prediction,
            CardKind::Order(_) => AnswerMode::Order,
            CardKind::Numeric(_) if self.numeric.is_some() => AnswerMode::Number,
            CardKind::Numeric(_) | CardKind::Recall => AnswerMode::Recall,
        }
    }

    fn review(&self, rating: Rating, misconception: Option<String>) -> Review {
        let now = browser::local_time();
        let (card, rating, utc_offset_min) = (self.card.id.clone(), Some(rating), Some(now.utc_offset_min));
        Review { card, at: now.at, rating, mode: self.answer_mode(), misconception, utc_offset_min }
    }

    fn intervals(&self) -> [u32; 4] {
        let id = self.card.id.as_str();
        Schedule::new(std::iter::once(id), &self.progress.progress, browser::local_time()).intervals(id)
    }
}

impl Revealed {
    pub fn is_right(&self) -> bool {
        self.review.as_ref().is_some_and(Review::is_right)
    }
}

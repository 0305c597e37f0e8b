//! The state machine of a flashcard. Each answer is marked, recorded as a review, and reported to the host page if
//! embedded.

use yew::prelude::*;

use super::{choice_text, steps_of};
use crate::content::{Card, Distractor, Kind, Unit, plain};
use crate::platform::browser;
use crate::study::practice::{Asked, Verdict};
use crate::study::progress::{How, ProgressHandle, Rating, Review};
use crate::study::scheduler::Schedule;
use crate::study::shuffle::Arranged;
use crate::ui::flashcard::answer_event::Answered;
use crate::ui::flashcard::numeric::Checked;
use crate::ui::flashcard::prediction_iframe::FrameOutcome;
use crate::ui::flashcard::shortcuts::{Key, pressed};

/// The student's progress through one card.
#[derive(Debug, Clone, PartialEq)]
pub enum Stage {
    Thinking,
    /// The student predicted the choice with this display index, and the run is in progress.
    Running(usize),
    Revealed(Revealed),
}

/// The state once the answer is visible.
#[derive(Debug, Clone, PartialEq)]
pub struct Revealed {
    pub given: Given,
    /// Days until the next review for each rating, computed from the earlier reviews.
    pub intervals: [u32; 4],
    /// `None` until the student has rated a recall card.
    pub review: Option<Review>,
}

/// The student's response.
#[derive(Debug, Clone, PartialEq)]
pub enum Given {
    /// A recall card, which the page cannot mark.
    Recalled,
    /// The display index of the choice.
    Chosen(usize),
    /// The display index of the prediction, and the outcome of the run.
    Predicted(usize, FrameOutcome),
    Number(Checked),
    Order(Vec<usize>),
}

/// The state and event handlers of a flashcard.
#[derive(Clone)]
pub struct Answering {
    pub card: &'static Card,
    /// The choices' indices in display order. Index 0 is the correct answer.
    pub order: Vec<usize>,
    /// The generated values of a numeric card.
    pub asked: UseStateHandle<Option<Asked>>,
    /// The text in the number field.
    pub typed: UseStateHandle<String>,
    /// The number field's error message.
    pub fault: UseStateHandle<String>,
    /// The current order of an ordering card's steps.
    pub arranged: UseStateHandle<Arranged>,
    pub stage: UseStateHandle<Stage>,
    pub progress: ProgressHandle,
    pub is_practice: bool,
    pub on_review: Callback<Review>,
    pub on_next: Callback<()>,
}

impl Answering {
    pub fn on_key(&self, event: &KeyboardEvent) {
        let has_choices = has_choices(self.card);
        match (&*self.stage, pressed(event)) {
            (Stage::Thinking, Some(Key::Digit(at))) if has_choices && at < self.order.len() => self.choose(at),
            (Stage::Thinking, Some(Key::Go)) if self.card.kind == Kind::Recall => self.reveal(),
            (Stage::Revealed(shown), Some(Key::Digit(at))) if at < Rating::ALL.len() && self.is_rated(shown) => {
                self.rate(Rating::ALL[at]);
            }
            (Stage::Revealed(Revealed { review: Some(_), .. }), Some(Key::Go)) => self.on_next.emit(()),
            _ => return,
        }
        event.prevent_default();
    }

    /// Marks a choice at once, as Good if correct and Again otherwise. A prediction is marked when its run has
    /// finished.
    pub fn choose(&self, shown: usize) {
        match self.card.kind {
            Kind::Predict(_) => self.stage.set(Stage::Running(shown)),
            _ => self.mark(Given::Chosen(shown), self.order[shown] == 0, How::Choice),
        }
        // The pressed button is now disabled.
        browser::focus(".prompt");
    }

    pub fn settle(&self, predicted: usize, outcome: FrameOutcome) {
        let is_right = self.order[predicted] == outcome.choice;
        self.mark(Given::Predicted(predicted, outcome), is_right, How::Prediction);
    }

    pub fn check_number(&self, asked: &Asked, unit: Unit) {
        match Checked::of(&self.typed, asked, unit) {
            Ok(checked) => {
                let is_right = checked.verdict == Verdict::Right;
                self.mark(Given::Number(checked), is_right, How::Number);
                browser::focus(".prompt");
            }
            Err(why) => {
                self.fault.set(why);
                browser::focus("#number-answer");
            }
        }
    }

    pub fn check_order(&self) {
        self.mark(Given::Order(self.arranged.order.clone()), self.arranged.is_right(), How::Order);
        browser::focus(".prompt");
    }

    fn mark(&self, given: Given, is_right: bool, how: How) {
        let wrong = if is_right { None } else { given.choice().and_then(|shown| self.wrong(shown)) };
        let belief = wrong.and_then(Distractor::belief);
        let rating = if is_right { Rating::Good } else { Rating::Again };
        let review = self.review(rating, how, belief.map(str::to_owned));
        self.tell(&given, rating, how);
        self.keep(Revealed { given, intervals: self.intervals(), review: Some(review) });
    }

    /// Returns the distractor at a display index, or `None` for the correct answer.
    pub fn wrong(&self, shown: usize) -> Option<&'static Distractor> {
        self.order[shown].checked_sub(1).map(|at| &self.card.distractors[at])
    }

    pub fn reveal(&self) {
        self.stage.set(Stage::Revealed(Revealed { given: Given::Recalled, intervals: self.intervals(), review: None }));
        browser::focus(".prompt");
    }

    /// Records the student's own rating. A second rating replaces the first.
    pub fn rate(&self, rating: Rating) {
        let Stage::Revealed(shown) = &*self.stage else { return };
        let mut review = self.review(rating, How::Recall, None);
        if let Some(known) = &shown.review {
            if known.rating == Some(rating) || !shown.allows(rating) {
                return;
            }
            self.progress.take_back(known);
            review = Review { rating: Some(rating), at: review.at.max(known.at + 1), ..known.clone() };
        }
        if shown.given == Given::Recalled {
            self.tell(&shown.given, rating, How::Recall); // marked answers have already been reported
        }
        self.keep(Revealed { review: Some(review), ..shown.clone() });
    }

    fn keep(&self, shown: Revealed) {
        if let Some(review) = &shown.review {
            if !self.is_practice {
                self.progress.record(review.clone());
            }
            self.on_review.emit(review.clone());
        }
        self.stage.set(Stage::Revealed(shown));
    }

    /// Reports the answer to the host page.
    fn tell(&self, given: &Given, rating: Rating, how: How) {
        let given_text = match given {
            Given::Recalled => String::new(),
            Given::Chosen(shown) | Given::Predicted(shown, _) => plain(choice_text(self.card, self.order[*shown])),
            Given::Number(checked) => checked.typed.clone(),
            Given::Order(order) => {
                let steps: Vec<String> = order.iter().map(|step| plain(&steps_of(self.card)[*step])).collect();
                steps.join("; ")
            }
        };
        let is_right = (*given != Given::Recalled).then_some(rating != Rating::Again);
        let expected = (*self.asked).as_ref().map_or_else(|| plain(&self.card.answer), Asked::shown);
        Answered { card: &self.card.id, how, is_right, rating, given: &given_text, expected: &expected }.tell();
    }

    fn review(&self, rating: Rating, how: How, misconception: Option<String>) -> Review {
        let now = browser::moment();
        let (card, rating, zone_min) = (self.card.id.clone(), Some(rating), Some(now.zone_min));
        Review { card, at: now.at, rating, how, misconception, zone_min }
    }

    fn intervals(&self) -> [u32; 4] {
        let id = self.card.id.as_str();
        Schedule::new(std::iter::once(id), &self.progress.progress, browser::moment()).intervals(id)
    }

    /// Returns whether the rating buttons are shown.
    pub fn is_rated(&self, shown: &Revealed) -> bool {
        !self.is_practice && shown.allows(Rating::Good)
    }
}

impl Given {
    /// Returns the display index of the choice, if any.
    pub fn choice(&self) -> Option<usize> {
        match self {
            Given::Chosen(shown) | Given::Predicted(shown, _) => Some(*shown),
            Given::Recalled | Given::Number(_) | Given::Order(_) => None,
        }
    }
}

impl Revealed {
    /// Returns whether the rating is consistent with the marking: Hard, Good or Easy for a correct answer, and Again
    /// for a wrong one.
    pub fn allows(&self, rating: Rating) -> bool {
        let is_right = self.review.as_ref().is_some_and(Review::is_right);
        self.given == Given::Recalled || (rating != Rating::Again) == is_right
    }
}

fn has_choices(card: &Card) -> bool {
    matches!(card.kind, Kind::Choice | Kind::Predict(_))
}

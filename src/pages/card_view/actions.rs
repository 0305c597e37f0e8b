//! Renders the buttons at the foot of a card: its own, the ratings, and the page's.

use yew::prelude::*;

use super::answering::{CardController, Response, Revealed};
use super::{CardMode, text};
use crate::platform::embed;
use crate::study::progress::{AnswerMode, Rating};
use crate::ui::flashcard::format_interval;
use crate::ui::widgets::dynamic_text;

impl CardController {
    pub fn actions_view(&self, buttons: &Callback<bool, Html>, has_follow_up: bool) -> Html {
        let button = |class: &'static str, name: &'static str, action: fn(&CardController)| {
            html! { <button key={name} type="button" {class} onclick={self.on_click(action)}>{ name }</button> }
        };
        let give_up = || button("plain", "I don’t know", CardController::give_up);
        let is_embedded_review = self.revealed.is_some() && self.mode != CardMode::Practice && embed::is_embedded();
        let (own, is_finished) = match (&*self.revealed, self.answer_mode()) {
            _ if has_follow_up => (Vec::new(), true),
            (None, AnswerMode::Recall) => (vec![button("primary", "Reveal the answer", CardController::reveal)], false),
            (None, AnswerMode::Order) => {
                (vec![give_up(), button("primary", "Check", CardController::check_order)], false)
            }
            (None, _) => (vec![give_up()], false),
            (Some(revealed), AnswerMode::Recall) => (vec![self.ratings(revealed)], revealed.review.is_some()),
            // An embed may show a single card, so it offers ratings without waiting for one.
            (Some(revealed), _) if revealed.is_right() && (self.mode == CardMode::Study || is_embedded_review) => {
                (vec![self.ratings(revealed)], is_embedded_review)
            }
            (Some(_), _) => (Vec::new(), true),
        };
        html! {
            <div class="card-actions">
                <>{ for own }</>
                <div class="session-moves">{ buttons.emit(is_finished) }</div>
            </div>
        }
    }

    /// Renders a button for each possible rating, with the resulting review interval.
    fn ratings(&self, revealed: &Revealed) -> Html {
        let is_recall = revealed.response == Response::Recalled;
        let n_points = if is_recall { text::points(&self.card.answer).len() } else { 0 };
        let given =
            revealed.review.as_ref().filter(|_| is_recall || embed::is_embedded()).and_then(|review| review.rating);
        let suggested = given.is_none().then(|| suggested_rating(self.ticked.len(), n_points));
        let button = |(index, rating): (usize, Rating)| {
            let class = classes!("rating", (suggested == Some(rating)).then_some("primary"));
            html! {
                <button key={index} type="button" {class} aria-keyshortcuts={(index + 1).to_string()}
                    aria-pressed={(self.mode == CardMode::Browse).then(|| (given == Some(rating)).to_string())}
                    onclick={self.on_click(move |card| card.rate(rating))}>
                    <span class="rating-name">{ rating_name(rating) }</span>
                    { " " }
                    <span class="rating-when">{ format_interval(revealed.intervals[index]) }</span>
                </button>
            }
        };
        let score = match n_points {
            0 => String::new(),
            _ => format!("You made {} of {n_points} points. ", self.ticked.len()),
        };
        let ratings = Rating::ALL.into_iter().enumerate().filter(|(_, rating)| is_recall || *rating != Rating::Again);
        html! {
            <div key="ratings" class="self-mark" role="group" aria-label="How well did you know it?">
                <p>{ dynamic_text(score) }<span aria-hidden="true">{ "How well did you know it?" }</span></p>
                <>{ for ratings.map(button) }</>
            </div>
        }
    }
}

/// Suggests Good for all points, Hard for at least half, and Again for fewer.
fn suggested_rating(n_ticked: usize, n_points: usize) -> Rating {
    match n_ticked {
        n if n >= n_points => Rating::Good,
        n if 2 * n >= n_points => Rating::Hard,
        _ => Rating::Again,
    }
}

fn rating_name(rating: Rating) -> &'static str {
    match rating {
        Rating::Again => "Again",
        Rating::Hard => "Hard",
        Rating::Good => "Good",
        Rating::Easy => "Easy",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ticks_suggest_a_rating() {
        let ratings = [(0, 0), (3, 3), (2, 3), (1, 2), (1, 3)].map(|(n_ticked, n)| suggested_rating(n_ticked, n));
        assert_eq!(ratings, [Rating::Good, Rating::Good, Rating::Hard, Rating::Hard, Rating::Again]);
    }
}

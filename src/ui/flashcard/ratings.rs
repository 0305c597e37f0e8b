//! The self-rating buttons of a flashcard.

use yew::prelude::*;

use super::answering::Revealed;
use crate::platform::markup::html;
use crate::study::progress::Rating;

/// Renders a button for each allowed rating, with the resulting review interval.
pub fn ratings(revealed: &Revealed, on_rate: &Callback<Rating>) -> Html {
    let given = revealed.review.as_ref().and_then(|review| review.rating);
    let rating = |(at, rating): (usize, Rating)| {
        let on_rate = on_rate.clone();
        let onclick = Callback::from(move |_| on_rate.emit(rating));
        let is_given = given == Some(rating);
        html! {
            <button key={at} type="button" {onclick} class={classes!("rating", is_given.then_some("given"))}
                aria-pressed={is_given.to_string()} aria-keyshortcuts={(at + 1).to_string()}>
                <span class="key" aria-hidden="true">{ at + 1 }</span>
                <span class="rating-name">{ rating_name(rating) }</span>
                { " " }
                <span class="rating-when">{ format_interval(revealed.intervals[at]) }</span>
            </button>
        }
    };
    let ratings = Rating::ALL.into_iter().enumerate().filter(|(_, rating)| revealed.allows(*rating));
    html! {
        <div class="self-mark" role="group" aria-label="How well did you know it?">
            <span class="rating-question" aria-hidden="true">{ "How well did you know it?" }</span>
            { for ratings.map(rating) }
        </div>
    }
}

/// Returns a rating's button label.
fn rating_name(rating: Rating) -> &'static str {
    match rating {
        Rating::Again => "Again",
        Rating::Hard => "Hard",
        Rating::Good => "Good",
        Rating::Easy => "Easy",
    }
}

/// Formats a review interval: `tomorrow`, `in 3 days`.
pub fn format_interval(days: u32) -> String {
    match days {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        2..60 => format!("in {days} days"),
        60..700 => format!("in {} months", (days + 15) / 30),
        _ => format!("in {} years", (days + 182) / 365),
    }
}

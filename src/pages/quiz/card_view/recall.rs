//! Renders a recall card, which the student marks: notes, the model answer as points to tick, and the ratings.

use faultline_platform::content::{Card, Inline};
use faultline_platform::format::format_interval;
use faultline_study::progress::Rating;
use faultline_ui::rich_text::{definition, rich_text};
use faultline_ui::widgets::dynamic_text;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{letter, text};

pub fn notes_field(notes: &str, on_type: &Callback<String>) -> Html {
    let oninput = on_type.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    html! {
        <textarea class="notes" aria-label="Your notes (optional)" placeholder="Say it aloud, or jot it down here."
            value={notes.to_owned()} {oninput} />
    }
}

/// Renders the answer, as points to tick if it makes several.
pub fn model_answer(card: &Card, notes: &str, ticked: &UseStateHandle<Vec<usize>>) -> Html {
    let answer = text::bind_formulas(card.answer.clone());
    let points = text::points(&answer);

    html! {
        <div class="model-answer" data-announce="">
            <p class="own-notes" hidden={notes.trim().is_empty()}><b>{ "You wrote: " }</b>{ notes.trim() }</p>
            if points.is_empty() {
                <p class="choice point right" dir="auto">{ rich_text(&answer) }</p>
            } else {
                <p class="hint">{ "Model answer: tick the points you made." }</p>
                { for points.iter().enumerate().map(|(index, point)| point_checkbox(index, point, ticked)) }
            }
        </div>
    }
}

fn point_checkbox(index: usize, point: &[Inline], ticked: &UseStateHandle<Vec<usize>>) -> Html {
    let is_ticked = ticked.contains(&index);
    let ticked = ticked.clone();
    let onchange = Callback::from(move |_: Event| {
        let mut points = (*ticked).clone();
        points.retain(|other| *other != index);
        if !is_ticked {
            points.push(index);
        }
        ticked.set(points);
    });

    html! {
        <label key={index} class="choice point" data-key={letter(index)}>
            <span dir="auto">{ definition(point) }</span>
            <input type="checkbox" checked={is_ticked} aria-keyshortcuts={letter(index)} {onchange} />
        </label>
    }
}

/// The student's own marking of a recall card.
pub struct Ratings {
    pub n_ticked: usize,
    /// The rating given so far, or else the days until the next review for each rating.
    pub given: Result<Rating, [u32; 4]>,
    pub on_rate: Callback<Rating>,
}

/// Renders a button for each rating. The ticks suggest one.
pub fn ratings(card: &Card, ratings: Ratings) -> Html {
    let n_ticked = ratings.n_ticked;
    let n_points = text::points(&card.answer).len();
    let is_unrated = ratings.given.is_err();
    let score =
        if is_unrated && n_points > 0 { format!("{n_ticked} of {n_points} points ticked. ") } else { String::new() };

    let suggested = is_unrated.then(|| suggested_rating(n_ticked, n_points));
    let buttons = Rating::ALL.into_iter().enumerate();
    let buttons = buttons.map(|(index, rating)| rating_button(&ratings, index, rating, suggested == Some(rating)));

    html! {
        <div key="ratings" class="self-mark" role="group" aria-label="How well did you know it?">
            <p>{ dynamic_text(score) }<span aria-hidden="true">{ "How well did you know it?" }</span></p>
            <>{ for buttons }</>
        </div>
    }
}

fn rating_button(ratings: &Ratings, index: usize, rating: Rating, is_suggested: bool) -> Html {
    let class = classes!("rating", is_suggested.then_some("primary"));
    let is_given = ratings.given == Ok(rating);
    let interval = ratings.given.err().map(|days| format_interval(days[index])).unwrap_or_default();
    let onclick = ratings.on_rate.reform(move |_: MouseEvent| rating);

    html! {
        <button key={index} type="button" {class} aria-keyshortcuts={(index + 1).to_string()}
            aria-pressed={is_given.to_string()} {onclick}>
            <span class="rating-name">{ rating_name(rating) }</span>
            { " " }
            <span class="rating-when">{ dynamic_text(interval) }</span>
        </button>
    }
}

/// Suggests Good for all points, Hard for at least half, and Again for fewer.
fn suggested_rating(n_ticked: usize, n_points: usize) -> Rating {
    if n_ticked >= n_points {
        Rating::Good
    } else if 2 * n_ticked >= n_points {
        Rating::Hard
    } else {
        Rating::Again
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

//! The parts of an Explain card: the student's own answer, and the model answer as points to tick.

use faultline_platform::content::{Card, Inline};
use faultline_platform::format::pluralise;
use faultline_study::exam::WRITTEN_CHARS_MAX;
use faultline_study::points::points;
use faultline_ui::rich_text::{definition, rich_text};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{explanation, letter, text};

pub fn answer_field(typed: &str, placeholder: &'static str, on_type: &Callback<String>) -> Html {
    let oninput = on_type.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    html! {
        <textarea class="own-answer" aria-label="Your answer" {placeholder} dir="auto" spellcheck="false"
            maxlength={WRITTEN_CHARS_MAX.to_string()} value={typed.to_owned()} {oninput} />
    }
}

/// Renders what the student wrote, or `if_blank`.
pub fn own_answer(typed: &str, if_blank: &'static str) -> Html {
    if typed.trim().is_empty() {
        return html! { <p class="own-answer written blank">{ if_blank }</p> };
    }
    html! { <section class="own-answer written" aria-label="You wrote" tabindex="0" dir="auto">{ typed.trim() }</section> }
}

/// Renders the points of the model answer face down.
pub fn covered_points(card: &Card, note: &'static str) -> Html {
    let n_points = points(&card.answer).len();
    html! {
        <div class="model-answer covered">
            <h3>{ format!("The model answer makes {}", pluralise(n_points, "point")) }{ " " }<small>{ note }</small></h3>
            { for (1..=n_points).map(|nth| html! { <p class="point" aria-hidden="true"><i>{ nth }</i></p> }) }
        </div>
    }
}

/// Renders the points with their checkboxes. `on_tick` gets the new `ticks`. Without it, they cannot be changed.
pub fn point_list(card: &Card, ticks: &[usize], on_tick: Option<&Callback<Vec<usize>>>) -> Html {
    let points = points(&card.answer);
    let why = explanation(card, None);
    let point = |(index, point): (usize, Vec<Inline>)| point_checkbox(index, point, ticks, on_tick);

    html! {
        <div class="model-answer" role="group" aria-labelledby="model-answer">
            <h3 id="model-answer" tabindex="-1">
                { "Model answer " }<small hidden={on_tick.is_none()}>{ "Tick each point that you made." }</small>
            </h3>
            <div data-announce="">{ for points.into_iter().enumerate().map(point) }</div>
            <p class="aside" hidden={why.is_empty()}><bdi>{ rich_text(&why) }</bdi></p>
        </div>
    }
}

fn point_checkbox(index: usize, point: Vec<Inline>, ticks: &[usize], on_tick: Option<&Callback<Vec<usize>>>) -> Html {
    let is_ticked = ticks.contains(&index);
    let mut after: Vec<usize> = ticks.iter().copied().filter(|other| *other != index).collect();
    after.extend((!is_ticked).then_some(index));
    let onchange = on_tick.map(|on_tick| on_tick.reform(move |_: Event| after.clone()));

    html! {
        <label key={index} class={classes!("point", is_ticked.then_some("ticked"))}>
            <input type="checkbox" checked={is_ticked} disabled={on_tick.is_none()} aria-keyshortcuts={letter(index)} {onchange} />
            <span dir="auto">{ definition(&text::bind_formulas(point)) }</span>
            <kbd aria-hidden="true">{ letter(index) }</kbd>
        </label>
    }
}

//! The row of numbered buttons that leads to each question of an exam.

use faultline_platform::browser;
use yew::prelude::*;

/// A question's state: its CSS classes, a sign beside its number, and the words that complete its accessible name.
pub struct NumberState {
    /// The question's number, with the letter of its part.
    pub label: String,
    pub class: Classes,
    pub sign: &'static str,
    pub words: String,
}

pub fn numbers(states: impl Iterator<Item = NumberState>, current: usize, on_move: &Callback<usize>) -> Html {
    let button = |(at, NumberState { label, class, sign, words }): (usize, NumberState)| {
        html! {
            <button key={at} type="button" {class} aria-current={(at == current).then_some("step")}
                aria-label={format!("Question {label}, {words}")} onclick={on_move.reform(move |_: MouseEvent| at)}>
                { &label }<span key={sign}>{ sign }</span>
            </button>
        }
    };
    html! { <nav class="exam-numbers" aria-label="Questions">{ for states.enumerate().map(button) }</nav> }
}

/// Centres the current number, if not all of them fit.
pub fn scroll_to_current() -> Option<()> {
    let current = browser::document()?.query_selector(".exam-numbers [aria-current]").ok()??;
    let row = current.parent_element()?;

    let inner = current.get_bounding_client_rect();
    let outer = row.get_bounding_client_rect();
    let x = inner.left() - outer.left() - (outer.width() - inner.width()) / 2.0;
    let y = inner.top() - outer.top() - (outer.height() - inner.height()) / 2.0;
    row.scroll_by_with_x_and_y(x, y);
    Some(())
}

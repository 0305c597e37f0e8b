//! Multiple-choice buttons. They can be answered once, and are then marked by symbol and text, not by colour alone.

use yew::prelude::*;

use crate::platform::markup::html;

/// The state of a multiple-choice question.
#[derive(Debug, Clone)]
pub struct Choices {
    /// Accessible name of the group.
    pub label: &'static str,
    pub texts: Vec<Html>,
    /// Index of the correct choice.
    pub correct: usize,
    /// Index of the selected choice, which cannot be changed.
    pub chosen: Option<usize>,
}

/// Renders the choices as buttons.
pub fn choices(choices: &Choices, on_choose: &Callback<usize>) -> Html {
    let choice = |(at, text): (usize, &Html)| {
        let mark = choices.chosen.and_then(|chosen| match at {
            at if at == choices.correct => Some(("right", "✓ Right: ")),
            at if at == chosen => Some(("wrong", "✗ Not quite: ")),
            _ => None,
        });
        let onclick = {
            let on_choose = on_choose.clone();
            Callback::from(move |_| on_choose.emit(at))
        };
        html! {
            <li key={at}>
                <button type="button" {onclick} disabled={choices.chosen.is_some()}
                    class={classes!("choice", mark.map(|(class, _)| class))}>
                    <span class="mark">{ mark.map_or("", |(_, sign)| sign) }</span>
                    <span>{ text.clone() }</span>
                </button>
            </li>
        }
    };
    html! {
        <ul class="choices" aria-label={choices.label}>
            { for choices.texts.iter().enumerate().map(choice) }
        </ul>
    }
}

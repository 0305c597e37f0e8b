//! A preset as a prediction question. The answer is final; the lab then loads the preset, whose run confirms or refutes
//! it.

use yew::prelude::*;

use crate::content::Preset;
use crate::lab_kit::story::{choice_buttons, verdict};
use crate::study::shuffle::shuffled;
use crate::ui::term::with_terms;
use crate::ui::widgets::dynamic_text;

/// Renders the question, or the explanation once the choice with index `answer` has been made.
pub fn text(preset: &'static Preset, answer: Option<usize>) -> Html {
    let Some(answer) = answer else { return html! { <p class="say">{ with_terms(preset.question) }</p> } };
    let correction = (answer != preset.correct).then(|| preset.choices[preset.correct]);
    html! {
        <>
            { verdict(preset.choices[answer], correction) }
            <p class="say">{ with_terms(preset.claim) }</p>
            <p class="hint belief" hidden={correction.is_none()}>{ dynamic_text(preset.misconception) }</p>
        </>
    }
}

/// Renders the choices in a fixed, shuffled order. `on_choose` receives an index into the preset's choices.
pub fn choices(preset: &'static Preset, on_choose: &Callback<usize>) -> Vec<Html> {
    choice_buttons(&preset.choices, &shuffled(preset.choices.len(), preset.id), on_choose)
}

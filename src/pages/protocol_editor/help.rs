//! Help for the protocol editor: API reference, hint, solution, and buttons to reset or restore the program.

use yew::prelude::*;

use super::params::EditorParams;
use super::storage::SavedProgram;
use super::strings;
use crate::platform::markup::html;
use crate::ui::widgets::{button, dynamic_text, placeholder};

/// Renders "Start again" and the button that restores the previous program.
pub fn reset_buttons(params: &EditorParams, saved: &SavedProgram, replace: &Callback<String>) -> Html {
    let starter = params.task.starter().to_owned();
    let is_edited = params.program != starter;
    let on_reset = replace.reform(move |_: MouseEvent| starter.clone());
    let previous = saved.previous.clone().filter(|previous| *previous != params.program);
    html! {
        <>
            if is_edited { { button(strings::RESET_PROGRAM, on_reset) } } else { { placeholder() } }
            { for previous.map(|previous| button(strings::RESTORE, replace.reform(move |_: MouseEvent| previous.clone()))) }
        </>
    }
}

/// Renders the help below the editor. A task customised by a teacher has no hint or solution.
pub fn help(params: &EditorParams, replace: &Callback<String>) -> Html {
    let challenge = params.task.challenge;
    let needed =
        || strings::HANDLERS.iter().chain(&strings::BUILTINS).filter(|(name, _)| challenge.words.contains(name));
    html! {
        <>
            if !params.task.is_custom() {
                <div class="needed">
                    <h3>{ strings::NEEDED }</h3>
                    <dl>{ for needed().map(row) }</dl>
                </div>
                <details class="hint-of-task" key={format!("hint {}", challenge.name)}>
                    <summary>{ strings::HINT }</summary>
                    <p>{ dynamic_text(challenge.hint) }</p>
                </details>
                <details class="solution" key={format!("solution {}", challenge.name)}>
                    <summary>{ strings::SOLUTION }</summary>
                    <pre><code>{ challenge.solution }</code></pre>
                    { button(strings::RUN_SOLUTION, replace.reform(move |_: MouseEvent| challenge.solution.to_owned())) }
                </details>
            } else {
                { placeholder() }
            }
            <details key="language">
                <summary>{ strings::HELP }</summary>
                <div class="language">
                    <p>{ strings::LANGUAGE }</p>
                    <dl>{ for strings::HANDLERS.iter().chain(&strings::BUILTINS).map(row) }</dl>
                </div>
            </details>
        </>
    }
}

fn row((name, meaning): &(&'static str, &'static str)) -> Html {
    html! { <div key={*name}><dt><code>{ *name }</code></dt><dd>{ *meaning }</dd></div> }
}

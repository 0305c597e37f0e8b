//! Help for the protocol editor: API reference, hint, solution, and buttons to reset or restore the program.

use yew::prelude::*;

use super::params::Draft;
use super::storage::Kept;
use super::strings;
use crate::ui::widgets::{button, changing, nothing};

/// Renders "Start again" and the button that restores the previous program.
pub fn again(draft: &Draft, kept: &Kept, replace: &Callback<String>) -> Html {
    let starter = draft.task.starter().to_owned();
    let is_begun = draft.program != starter;
    let on_again = replace.reform(move |_: MouseEvent| starter.clone());
    let before = kept.before.clone().filter(|before| *before != draft.program);
    html! {
        <>
            if is_begun { { button(strings::AGAIN, on_again) } } else { { nothing() } }
            { for before.map(|before| button(strings::BACK, replace.reform(move |_: MouseEvent| before.clone()))) }
        </>
    }
}

/// Renders the help below the editor. A task customised by a teacher has no hint or solution.
pub fn help(draft: &Draft, replace: &Callback<String>) -> Html {
    let challenge = draft.task.challenge;
    let needed = || strings::HANDLERS.iter().chain(&strings::WORDS).filter(|(word, _)| challenge.words.contains(word));
    html! {
        <>
            if !draft.task.is_own() {
                <div class="needed">
                    <h3>{ strings::NEEDED }</h3>
                    <dl>{ for needed().map(row) }</dl>
                </div>
                <details class="hint-of-task" key={format!("hint {}", challenge.name)}>
                    <summary>{ strings::HINT }</summary>
                    <p>{ changing(challenge.hint) }</p>
                </details>
                <details class="solution" key={format!("solution {}", challenge.name)}>
                    <summary>{ strings::SOLUTION }</summary>
                    <pre><code>{ challenge.solution }</code></pre>
                    { button(strings::RUN_SOLUTION, replace.reform(move |_: MouseEvent| challenge.solution.to_owned())) }
                </details>
            } else {
                { nothing() }
            }
            <details key="language">
                <summary>{ strings::HELP }</summary>
                <div class="language">
                    <p>{ strings::LANGUAGE }</p>
                    <dl>{ for strings::HANDLERS.iter().chain(&strings::WORDS).map(row) }</dl>
                </div>
            </details>
        </>
    }
}

fn row((word, meaning): &(&'static str, &'static str)) -> Html {
    html! { <div key={*word}><dt><code>{ *word }</code></dt><dd>{ *meaning }</dd></div> }
}

//! Help for the protocol editor: the API reference, hint and solution, and the controls that replace the program.

use faultline_script::challenges::Challenge;
use faultline_study::programs::{Program, SavedProgram};
use faultline_ui::widgets::{button, dynamic_text, paragraph, placeholder};
use yew::prelude::*;

use super::api;
use super::params::EditorParams;

pub const NEEDS_REWRITE: &str = "This program is in Faultline’s old language, and must be rewritten in JavaScript \
    before it can run. For example, a missing value is not 0: write disk[key]?.version ?? 0.";

/// Renders a button that replaces the program.
fn replace_button(label: &'static str, program: Program, replace: &Callback<Program>) -> Html {
    button(label, replace.reform(move |_: MouseEvent| program.clone()))
}

/// Renders "Start again" and the button that restores the previous program.
pub fn reset_buttons(params: &EditorParams, saved: &SavedProgram, replace: &Callback<Program>) -> Html {
    let starter = params.task.starter();
    let previous = saved.previous.clone().filter(|previous| *previous != params.program);
    html! {
        <>
            if params.program != starter {
                { replace_button("Start again", starter, replace) }
            } else {
                { placeholder() }
            }
            { for previous.map(|previous| replace_button("Restore my previous program", previous, replace)) }
        </>
    }
}

const FROM_LINK: &str =
    "This program came from a link. Your changes to it are saved under “Other versions”, so your own program is safe.";
const REWRITTEN: &str = "I have rewritten it";

/// Renders the notes above the editor. `own` is the user's saved program, if the page shows one from a link instead.
pub fn program_notes(params: &EditorParams, own: Option<Program>, replace: &Callback<Program>) -> Html {
    let Program { source, needs_rewrite } = &params.program;
    html! {
        <div class="program-notes">
            { for own.map(|own| html! {
                <p key="link">
                    { FROM_LINK }{ " " }
                    { replace_button("Open my program", own, replace) }{ " " }
                    { replace_button("Save this one instead", params.program.clone(), replace) }
                </p>
            }) }
            { for needs_rewrite.then(|| html! {
                <p key="rewrite" data-announce="">
                    { NEEDS_REWRITE }{ " " }{ replace_button(REWRITTEN, Program::new(source), replace) }
                </p>
            }) }
        </div>
    }
}

/// Renders the help below the editor. A task customised by a teacher has no hint or solution.
pub fn help(params: &EditorParams, replace: &Callback<Program>) -> Html {
    let challenge = &params.task.challenge;
    html! {
        <>
            if !params.task.is_custom() {
                { needed_functions(challenge) }
                <details class="hint-of-task" key={format!("hint {}", challenge.name)}>
                    <summary>{ "Hint" }</summary>
                    <p>{ dynamic_text(challenge.hint) }</p>
                </details>
                <details class="solution" key={format!("solution {}", challenge.name)}>
                    <summary>{ "Show a solution" }</summary>
                    <pre tabindex="0"><code>{ challenge.solution }</code></pre>
                    { replace_button("Run it", Program::new(challenge.solution), replace) }
                </details>
            } else {
                { placeholder() }
            }
            <details key="language">
                <summary>{ "Server API and rules" }</summary>
                <div class="language">
                    { for api::RULES.map(paragraph) }
                    { for api::SECTIONS.map(|(heading, entries)| reference_section(heading, entries)) }
                </div>
            </details>
        </>
    }
}

/// Renders the part of the API reference that a challenge needs.
fn needed_functions(challenge: &Challenge) -> Html {
    let needed = api::entries().filter(|(signature, _)| challenge.features.contains(&api::name(signature)));
    html! {
        <div class="needed">
            <h3>{ "Useful in this challenge" }</h3>
            <dl>{ for needed.map(row) }</dl>
        </div>
    }
}

fn reference_section(heading: &'static str, entries: &[api::Entry]) -> Html {
    html! { <div key={heading}><h3>{ heading }</h3><dl>{ for entries.iter().map(row) }</dl></div> }
}

fn row((signature, description): &api::Entry) -> Html {
    html! { <div key={*signature}><dt><code>{ *signature }</code></dt><dd>{ *description }</dd></div> }
}

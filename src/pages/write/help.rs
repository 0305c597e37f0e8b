//! Help for the protocol editor: the API reference, hint and solution, and the controls that replace the program.

use faultline_script::challenges::Challenge;
use faultline_study::programs::{Program, SavedProgram};
use faultline_ui::widgets::{button, dynamic_text, paragraph, placeholder};
use yew::prelude::*;

use super::params::EditorParams;
use super::{api, strings};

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
            if params.program != starter { { replace_button(strings::RESET_PROGRAM, starter, replace) } } else { { placeholder() } }
            { for previous.map(|previous| replace_button(strings::RESTORE, previous, replace)) }
        </>
    }
}

/// Renders the notes above the editor. `own` is the user's saved program, if the page shows one from a link instead.
pub fn program_notes(params: &EditorParams, own: Option<Program>, replace: &Callback<Program>) -> Html {
    let Program { source, needs_rewrite } = &params.program;
    html! {
        <div class="program-notes">
            { for own.map(|own| html! {
                <p key="link">
                    { strings::FROM_LINK }{ " " }
                    { replace_button(strings::OPEN_OWN, own, replace) }{ " " }
                    { replace_button(strings::ADOPT, params.program.clone(), replace) }
                </p>
            }) }
            { for needs_rewrite.then(|| html! {
                <p key="rewrite" data-announce="">
                    { strings::NEEDS_REWRITE }{ " " }{ replace_button(strings::REWRITTEN, Program::new(source), replace) }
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
                    <summary>{ strings::HINT }</summary>
                    <p>{ dynamic_text(challenge.hint) }</p>
                </details>
                <details class="solution" key={format!("solution {}", challenge.name)}>
                    <summary>{ strings::SOLUTION }</summary>
                    <pre tabindex="0"><code>{ challenge.solution }</code></pre>
                    { replace_button(strings::RUN_SOLUTION, Program::new(challenge.solution), replace) }
                </details>
            } else {
                { placeholder() }
            }
            <details key="language">
                <summary>{ strings::REFERENCE }</summary>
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
            <h3>{ strings::NEEDED }</h3>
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

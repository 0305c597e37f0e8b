//! The results panel (which checks pass and what to do next) and the navigation through the challenge sequence.

use faultline_model::trace::Recording;
use faultline_script::challenges::{CHALLENGES, Challenge};
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::history_table::history_sentences;
use super::params::{EditorParams, Task};
use super::run::WorkerState;
use super::state::{EditorState, SearchState};
use super::strings;
use crate::platform::embed;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::programs::SavedProgram;
use crate::ui::widgets::{button, dynamic_text, paragraph, placeholder};

/// How many requests and faults of a failing run the panel lists.
const N_SENTENCES: usize = 4;

/// The inputs of the results panel.
pub struct Results<'a> {
    task: &'a Task,
    /// Whether the displayed scenario is the challenge's default, with no faults.
    is_fault_free: bool,
    /// The displayed run.
    transcript: &'a Transcript,
    /// Whether the latest program has a syntax error, or has not run yet. The displayed run says nothing about it then.
    is_outdated: bool,
    search: &'a SearchState,
    /// Plays the displayed run.
    on_watch: Callback<MouseEvent>,
}

impl<'a> Results<'a> {
    pub fn new(state: &'a EditorState, worker_state: &'a WorkerState, on_watch: Callback<MouseEvent>) -> Results<'a> {
        let EditorParams { task, scenario, .. } = &*state.params;
        let transcript = &worker_state.run.transcript;
        let is_fault_free = *scenario == task.challenge.happy_path();
        let awaits_run = transcript.events().is_empty() && !scenario.steps.is_empty();
        let is_outdated = worker_state.error.is_some() || awaits_run;
        Results { task, is_fault_free, transcript, is_outdated, search: &state.search, on_watch }
    }

    /// Returns whether the search found no counterexample and the displayed run passes too.
    pub fn is_solved(&self) -> bool {
        !self.is_outdated && self.transcript.failure.is_none() && self.search_passed() == Some(true)
    }

    /// Returns whether the search found no counterexample, or `None` if it has not finished.
    fn search_passed(&self) -> Option<bool> {
        if let SearchState::Finished(result) = self.search { Some(result.found.is_none()) } else { None }
    }

    /// Renders the checks and the next step.
    pub fn view(&self) -> Html {
        let Results { task, transcript, is_outdated, .. } = self;
        let Challenge { goal, availability, .. } = task.challenge;
        let check = |text: &'static str, failure: Option<&String>| {
            let is_checked = !is_outdated && !transcript.is_aborted;
            // One run does not prove a property, so the tick names its scope until the search has passed.
            if is_checked && failure.is_none() && text != strings::ANSWERS && self.search_passed() != Some(true) {
                return check_item(text, Some(true), strings::IN_THIS_RUN.to_owned());
            }
            let detail = failure.filter(|_| is_checked).map(|failure| strings::failure_message(0, failure));
            check_item(text, is_checked.then_some(failure.is_none()), detail.unwrap_or_default())
        };
        // Do not repeat a failure that one of the other checks shows.
        let failure = transcript.failure.as_ref().map(|(_, text)| text);
        let is_shown = [&transcript.happy_path_failure, &transcript.availability_failure]
            .iter()
            .any(|other| other.is_some() && other.as_ref() == failure);
        let goal_item = if is_shown { check_item(goal, None, String::new()) } else { check(goal, failure) };
        let availability =
            (!availability.is_empty()).then(|| check(availability, transcript.availability_failure.as_ref()));
        let items =
            [Some(check(strings::ANSWERS, transcript.happy_path_failure.as_ref())), availability, Some(goal_item)];
        html! {
            <section class="results" aria-label={strings::RESULTS}>
                <ul>
                    { for items.into_iter().flatten().chain([check_item(strings::SEARCHED, self.search_passed(), String::new())]) }
                </ul>
                <div data-announce="">{ self.next_step() }</div>
            </section>
        }
    }

    /// Renders the search's progress or result, and what to do next.
    fn next_step(&self) -> Html {
        let Results { task, transcript, is_fault_free, .. } = self;
        match self.search {
            SearchState::Running(permille) => html! {
                <p key="hunt">
                    { strings::SEARCHING }{ " " }
                    <progress max="1000" value={permille.to_string()} aria-label={strings::SEARCHING} />
                </p>
            },
            SearchState::Finished(result) => html! {
                <div key="over">
                    <p>
                        { strings::search_result(result) }{ " " }
                        // The list above shows a violation already, but screen readers announce only this region.
                        <span class={(!transcript.is_aborted).then_some("hidden-name")}>
                            { dynamic_text(result.found.as_ref().map(|found| strings::failure_message(0, &found.trouble.to_string())).unwrap_or_default()) }
                        </span>
                    </p>
                    if self.is_solved() {
                        { solved(task) }
                    } else if result.found.is_some() {
                        { self.fix_prompt() }
                    } else {
                        { placeholder() }
                    }
                </div>
            },
            SearchState::Idle if self.is_outdated && transcript.operations().is_empty() => {
                html! { <div key="next"></div> }
            }
            SearchState::Idle if self.is_outdated || transcript.is_aborted => {
                html! { <div key="next">{ paragraph(strings::FIX_ERROR) }</div> }
            }
            SearchState::Idle if transcript.failure.is_some() => html! { <div key="mend">{ self.fix_prompt() }</div> },
            // The program now passes the counterexample that it failed before.
            SearchState::Idle if !is_fault_free => html! { <div key="next">{ paragraph(strings::FIXED) }</div> },
            SearchState::Idle => html! { <div key="next">{ paragraph(strings::BEGIN) }</div> },
        }
    }

    /// Renders how the failing run begins, and the replay button.
    fn fix_prompt(&self) -> Html {
        let mut sentences = history_sentences(self.transcript);
        let first: Vec<String> = sentences.by_ref().take(N_SENTENCES).collect();
        let rest = sentences.next().map(|_| strings::RUN_GOES_ON.to_owned());
        html! {
            <>
                <ol class="failing-run" aria-label={strings::FAILING_RUN}>
                    { for first.into_iter().chain(rest).map(|sentence| html! { <li>{ dynamic_text(sentence) }</li> }) }
                </ol>
                <p class="mend">{ button(strings::WATCH, self.on_watch.clone()) }{ " " }{ dynamic_text(strings::FIX) }</p>
            </>
        }
    }
}

fn check_item(text: &'static str, is_ok: Option<bool>, detail: String) -> Html {
    let (class, symbol) = match is_ok {
        Some(true) => ("good", "✓"),
        Some(false) => ("bad", "✗"),
        None => ("open", "○"),
    };
    html! {
        <li key={text} {class}>
            <span class="sign" aria-hidden="true">{ dynamic_text(symbol) }</span>
            <span class="hidden-name">{ dynamic_text(strings::check_status(is_ok)) }</span>
            { text }{ " " }<span class="why">{ dynamic_text(detail) }</span>
        </li>
    }
}

/// Renders the challenge's takeaway and a link to the next one.
fn solved(task: &Task) -> Html {
    if task.is_custom() {
        return html! { <div class="solved">{ paragraph(strings::HAND_IN) }</div> };
    }
    let next = CHALLENGES.iter().skip_while(|other| other.name != task.challenge.name).nth(1);
    // An embed shows a single challenge.
    let next = next.filter(|_| !embed::is_embedded());
    html! {
        <div class="solved">
            { paragraph(task.challenge.lesson) }
            { for next.map(|next| html! {
                <p><Link to={Route::ProtocolEditor} query={EditorParams::new(Task::new(next)).to_query()} class="button primary">
                    { format!("Next: {}", next.title) }
                </Link></p>
            }) }
        </div>
    }
}

/// Renders the challenge list, marking those that are started or solved, and the link to the player for Rust runs.
pub fn challenge_nav(task: Option<&Task>, saved_programs: &[SavedProgram]) -> Html {
    let is_current = |name: &str| task.is_some_and(|task| !task.is_custom() && name == task.challenge.name);
    let step = |(index, challenge): (usize, &'static Challenge)| {
        let query = Task::new(challenge).to_query();
        let current = is_current(challenge.name).then_some("step");
        let saved = saved_programs.get(index);
        let is_solved = saved.is_some_and(|saved| saved.is_solved);
        let is_started =
            saved.is_some_and(|saved| saved.program.as_ref().is_some_and(|it| !Task::new(challenge).is_starter(it)));
        let (class, mark, progress) = match (is_solved, is_started) {
            (true, _) => ("done", "✓".to_owned(), strings::SOLVED),
            (false, true) => ("begun", (index + 1).to_string(), strings::STARTED),
            _ => ("open", (index + 1).to_string(), ""),
        };
        html! {
            <li key={challenge.name} {class} aria-current={current}>
                <Link to={Route::ProtocolEditor} {query}>
                    <span class="rung">{ dynamic_text(mark) }</span>{ " " }<span class="name">{ challenge.title }</span>
                    <span class="hidden-name">{ dynamic_text(progress) }</span>
                </Link>
            </li>
        }
    };
    html! {
        <div class="write-nav">
            <nav class="ladder" aria-label={strings::CHALLENGES}><ol>{ for CHALLENGES.iter().enumerate().map(step) }</ol></nav>
            <Link to={Route::Play} is_nav=true>{ Route::Play.title() }</Link>
        </div>
    }
}

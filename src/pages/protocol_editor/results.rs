//! The results panel (which checks pass and what to do next) and the navigation through the challenge sequence.

use faultline_script::challenges::CHALLENGES;
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::params::{EditorParams, Task};
use super::storage::SavedProgram;
use super::{SearchState, strings};
use crate::platform::embed;
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::widgets::{button, dynamic_text, paragraph, placeholder};

/// The inputs of the results panel.
pub struct Results<'a> {
    pub task: &'a Task,
    /// Whether the displayed scenario is the challenge's default, with no faults.
    pub is_fault_free: bool,
    /// The displayed run.
    pub transcript: &'a Transcript,
    pub(super) search: &'a SearchState,
    /// Plays the displayed run.
    pub on_watch: Callback<MouseEvent>,
}

impl Results<'_> {
    /// Returns whether the search found no counterexample and the displayed run passes too.
    pub fn is_solved(&self) -> bool {
        let is_ok = self.transcript.happy_path_failure.is_none() && self.transcript.failure.is_none();
        is_ok && self.search_passed() == Some(true)
    }

    /// Returns whether the search found no counterexample, or `None` if it has not finished.
    fn search_passed(&self) -> Option<bool> {
        if let SearchState::Finished(result) = self.search { Some(result.found.is_none()) } else { None }
    }

    /// Renders the three checks and the next step.
    pub fn view(&self) -> Html {
        let Results { task, transcript, .. } = self;
        let liveness_failure = transcript
            .happy_path_failure
            .as_deref()
            .map(|liveness_failure| strings::failure_message(0, liveness_failure));
        let violation = transcript.failure.as_ref().map(|(line, text)| strings::failure_message(*line, text));
        html! {
            <section class="results" aria-label={strings::RESULTS}>
                <ul>
                    { check_item(strings::ANSWERS, Some(liveness_failure.is_none()), liveness_failure.unwrap_or_default()) }
                    { check_item(task.challenge.goal, Some(violation.is_none()), violation.unwrap_or_default()) }
                    { check_item(strings::SEARCHED, self.search_passed(), String::new()) }
                </ul>
                <div role="status">{ self.next_step() }</div>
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
                    { paragraph(strings::search_result(result)) }
                    if self.is_solved() {
                        { solved(task) }
                    } else if result.found.is_some() {
                        { self.fix_prompt() }
                    } else {
                        { placeholder() }
                    }
                </div>
            },
            SearchState::Idle if transcript.failure.is_some() => html! { <div key="mend">{ self.fix_prompt() }</div> },
            // The program now passes the counterexample that it failed before.
            SearchState::Idle if !is_fault_free => html! { <div key="next">{ paragraph(strings::FIXED) }</div> },
            SearchState::Idle => html! { <div key="next">{ paragraph(strings::BEGIN) }</div> },
        }
    }

    /// Renders the hint and the replay button after a violation.
    fn fix_prompt(&self) -> Html {
        let hint = if self.task.is_custom() { "" } else { self.task.challenge.hint };
        html! {
            <p class="mend">
                { button(strings::WATCH, self.on_watch.clone()) }{ " " }
                <span class="hint-of-task">{ dynamic_text(hint) }{ " " }</span>{ dynamic_text(strings::FIX) }
            </p>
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

/// Renders the challenge list, marking those that are started or solved.
pub fn challenge_nav(task: &Task, saved_programs: &[SavedProgram]) -> Html {
    let is_current = |name: &str| !task.is_custom() && name == task.challenge.name;
    let step = |(index, challenge): (usize, &'static faultline_script::challenges::Challenge)| {
        let query = Task::new(challenge).to_query();
        let current = is_current(challenge.name).then_some("step");
        let saved = saved_programs.get(index);
        let is_solved = saved.is_some_and(|saved| saved.is_solved);
        let is_started = saved.is_some_and(|saved| saved.program.as_deref().is_some_and(|it| it != challenge.starter));
        let (class, mark, progress) = match (is_solved, is_started) {
            (true, _) => ("done", "✓".to_owned(), strings::SOLVED),
            (false, true) => ("begun", (index + 1).to_string(), strings::BEGUN),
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
        <nav class="ladder" aria-label={strings::CHALLENGES}><ol>{ for CHALLENGES.iter().enumerate().map(step) }</ol></nav>
    }
}

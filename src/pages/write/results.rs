//! The results panel (which checks pass and what to do next) and the navigation through the challenge sequence.

use faultline_model::sim::trace::Recording;
use faultline_platform::embed;
use faultline_platform::format::format_thousands;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_script::challenges::{CHALLENGES, Challenge};
use faultline_script::search::{SearchMethod, SearchResult};
use faultline_script::transcript::Transcript;
use faultline_study::programs::SavedProgram;
use faultline_ui::widgets::{button, dynamic_text, paragraph, placeholder};
use faultline_viz::captions::with_display_names;
use yew::prelude::*;

use super::history_table::history_sentences;
use super::params::{EditorParams, Task};
use super::run::WorkerState;
use super::state::{EditorState, SearchState};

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

/// The first and last checks. The challenge's own requirements come between them.
const ANSWERS: &str = "The example run, which has no faults, passes.";
const SEARCHING: &str = "Searching for a counterexample …";
const WATCH: &str = "Watch it happen";
const FIX: &str = "Change the program so that this cannot happen. It runs again as you type.";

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
        let transcript = self.transcript;
        let availability = self.task.challenge.availability;

        let mut items = vec![self.run_check(ANSWERS, transcript.happy_path_failure.as_ref())];
        if !availability.is_empty() {
            items.push(self.run_check(availability, transcript.availability_failure.as_ref()));
        }
        items.push(self.goal_check());
        items.push(check_item("The search finds no run that breaks the program.", self.search_passed(), String::new()));

        html! {
            <section class="results" aria-label="Results">
                <ul>{ for items }</ul>
                <div data-announce="">{ self.next_step() }</div>
            </section>
        }
    }

    fn goal_check(&self) -> Html {
        let Transcript { failure, happy_path_failure, availability_failure, .. } = self.transcript;
        let goal = self.task.challenge.goal;
        let failure = failure.as_ref().map(|(_, text)| text);

        // Do not repeat a failure that one of the other checks shows.
        let is_shown =
            failure.is_some() && [happy_path_failure.as_ref(), availability_failure.as_ref()].contains(&failure);
        if is_shown { check_item(goal, None, String::new()) } else { self.run_check(goal, failure) }
    }

    /// Renders a check of the displayed run.
    fn run_check(&self, text: &'static str, failure: Option<&String>) -> Html {
        if self.is_outdated || self.transcript.is_aborted {
            return check_item(text, None, String::new());
        }
        if let Some(failure) = failure {
            return check_item(text, Some(false), failure_message(0, failure));
        }

        // One run does not prove a property, so the tick names its scope until the search has passed.
        let is_proved = text == ANSWERS || self.search_passed() == Some(true);
        let scope = if is_proved { "" } else { "(In this run only.)" };
        check_item(text, Some(true), scope.to_owned())
    }

    /// Renders the search's progress or result, and what to do next.
    fn next_step(&self) -> Html {
        match self.search {
            SearchState::Idle => self.advice(),
            SearchState::Running(permille) => html! {
                <p key="search">
                    { SEARCHING }{ " " }
                    <progress max="1000" value={permille.to_string()} aria-label={SEARCHING} />
                </p>
            },
            SearchState::Finished(result) => {
                let violation = result.found.as_ref().map(|found| failure_message(0, &found.failure.to_string()));
                self.search_outcome(search_result(result), violation)
            }
        }
    }

    /// Renders a finished search, with the violation that it found, if any.
    fn search_outcome(&self, summary: String, violation: Option<String>) -> Html {
        let is_violated = violation.is_some();
        // The list above shows a violation already, but screen readers announce only this region.
        let class = (!self.transcript.is_aborted).then_some("hidden-name");

        html! {
            <div key="over">
                <p>{ summary }{ " " }<span {class}>{ dynamic_text(violation.unwrap_or_default()) }</span></p>
                if self.is_solved() {
                    { solved(self.task) }
                } else if is_violated {
                    { self.fix_prompt() }
                } else {
                    { placeholder() }
                }
            </div>
        }
    }

    /// Renders what to do next while there is no search.
    fn advice(&self) -> Html {
        let transcript = self.transcript;
        if self.is_outdated && transcript.operations().is_empty() {
            return html! { <div key="next"></div> };
        }
        if self.is_outdated || transcript.is_aborted {
            return html! { <div key="next">{ paragraph("Fix the error. The program runs again as you type.") }</div> };
        }
        if transcript.failure.is_some() {
            return html! { <div key="fix">{ self.fix_prompt() }</div> };
        }

        // With faults, the program now passes the counterexample that it failed before.
        let text = if self.is_fault_free {
            "Every server runs this program. Press the button to search for faults that break it."
        } else {
            "The program passes this run. Press the button to search for another."
        };
        html! { <div key="next">{ paragraph(text) }</div> }
    }

    /// Renders how the failing run begins, and the replay button.
    fn fix_prompt(&self) -> Html {
        let mut sentences = history_sentences(self.transcript);
        let first: Vec<String> = sentences.by_ref().take(N_SENTENCES).collect();
        let rest = sentences.next().map(|_| "The history table shows the rest.".to_owned());
        html! {
            <>
                <ol class="failing-run" aria-label="The failing run">
                    { for first.into_iter().chain(rest).map(|sentence| html! { <li>{ dynamic_text(sentence) }</li> }) }
                </ol>
                <p class="mend">{ button(WATCH, self.on_watch.clone()) }{ " " }{ dynamic_text(FIX) }</p>
            </>
        }
    }
}

/// Describes the result of a counterexample search, without the failure itself.
fn search_result(SearchResult { found, n_runs }: &SearchResult) -> String {
    match found.as_ref().map(|counterexample| counterexample.method) {
        Some(SearchMethod::Shortest) => "The program fails even without faults.".to_owned(),
        Some(SearchMethod::Random) => "Random testing found a counterexample.".to_owned(),
        Some(SearchMethod::Prepared) => "The search found a counterexample.".to_owned(),
        None => {
            let runs = format_thousands((*n_runs).into());
            format!("Your program passed {runs} runs. This is not a proof: another run may still break it.")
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
            <span class="hidden-name">{ dynamic_text(check_status(is_ok)) }</span>
            { text }{ " " }<span class="why">{ dynamic_text(detail) }</span>
        </li>
    }
}

/// Returns a check's status for screen readers.
fn check_status(is_ok: Option<bool>) -> &'static str {
    match is_ok {
        Some(true) => "Passed:",
        Some(false) => "Failed:",
        None => "Not checked yet:",
    }
}

/// Renders the challenge's takeaway and a link to the next one.
fn solved(task: &Task) -> Html {
    if task.is_custom() {
        return html! { <div class="solved">{ paragraph("To hand in your program, copy the link.") }</div> };
    }

    let mut from_this = CHALLENGES.iter().skip_while(|other| other.name != task.challenge.name);
    // An embed shows a single challenge.
    let next = if embed::is_embedded() { None } else { from_this.nth(1) };
    html! {
        <div class="solved">
            { paragraph(task.challenge.lesson) }
            { for next.map(next_challenge_link) }
        </div>
    }
}

fn next_challenge_link(next: &Challenge) -> Html {
    let query = EditorParams::new(Task::new(next)).to_query();
    html! {
        <p>
            <Link to={Route::ProtocolEditor} {query} class="button primary">{ format!("Next: {}", next.title) }</Link>
        </p>
    }
}

/// Renders the challenge list, marking those that are started or solved, and the link to the player for Rust runs.
pub fn challenge_nav(task: Option<&Task>, saved_programs: &[SavedProgram]) -> Html {
    let current = task.filter(|task| !task.is_custom()).map(|task| task.challenge.name);
    let items = CHALLENGES.iter().enumerate().map(|(index, challenge)| {
        challenge_item(index + 1, challenge, saved_programs.get(index), current == Some(challenge.name))
    });

    html! {
        <div class="write-nav">
            <nav class="ladder" aria-label="Challenges"><ol>{ for items }</ol></nav>
            <Link to={Route::Play} is_nav=true>{ Route::Play.title() }</Link>
        </div>
    }
}

fn challenge_item(number: usize, challenge: &Challenge, saved: Option<&SavedProgram>, is_current: bool) -> Html {
    let task = Task::new(challenge);
    let is_solved = saved.is_some_and(|saved| saved.is_solved);
    let is_started = saved.and_then(|saved| saved.program.as_ref()).is_some_and(|program| !task.is_starter(program));

    let mark = if is_solved { "✓".to_owned() } else { number.to_string() };
    let (class, progress) = if is_solved {
        ("done", "solved")
    } else if is_started {
        ("begun", "started")
    } else {
        ("open", "")
    };

    html! {
        <li key={challenge.name} {class} aria-current={is_current.then_some("step")}>
            <Link to={Route::ProtocolEditor} query={task.to_query()}>
                <span class="rung">{ dynamic_text(mark) }</span>{ " " }<span class="name">{ challenge.title }</span>
                <span class="hidden-name">{ dynamic_text(progress) }</span>
            </Link>
        </li>
    }
}

/// Formats a violation (`line` 0) or a runtime error, using the servers' display names.
pub fn failure_message(line: u16, text: &str) -> String {
    let end = if text.ends_with(['.', '?', '!']) { "" } else { "." };
    match line {
        0 => format!("{}{end}", with_display_names(text)),
        line => format!("A server stopped at line {line}. {text}{end}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn violations_use_display_names_and_errors_keep_the_users_names() {
        assert_eq!(failure_message(0, "x is 1 at r0, and nothing at r1"), "x is 1 at A, and nothing at B.");
        assert_eq!(failure_message(3, "r0 is not defined."), "A server stopped at line 3. r0 is not defined.");
    }
}

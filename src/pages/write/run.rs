//! Runs the program on the scenario, and keeps the run that is on screen.

use faultline_model::units::tick::Tick;
use faultline_script::ScriptError;
use faultline_script::rpc::{Request, Response, encode_request};
use faultline_script::transcript::Transcript;
use faultline_viz::playback::Place;
use faultline_viz::playback::{Playhead, use_playhead};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::DEBOUNCE_MS;
use super::params::EditorParams;
use super::run_view::ProgramRun;
use super::state::EditorState;
use super::worker_client::{OnResponse, ScriptWorker};

/// State updated from the worker's responses.
#[derive(Clone)]
pub struct WorkerState {
    pub run: UseStateHandle<ProgramRun>,
    /// Where the playhead rests.
    at: UseStateHandle<Tick>,
    /// Error in the latest program. The last successful run stays on screen.
    pub error: UseStateHandle<Option<ScriptError>>,
    /// Whether the worker is reachable.
    pub is_available: UseStateHandle<bool>,
}

impl WorkerState {
    /// Returns the error to mark in the editor: the latest program's, or else the one that aborted the run.
    pub fn error_to_mark(&self) -> Option<ScriptError> {
        let transcript = &self.run.transcript;
        if self.error.is_some() || !transcript.is_aborted {
            return (*self.error).clone();
        }
        transcript.failure.as_ref().map(|(line, text)| ScriptError::new(*line, text.clone()))
    }

    /// Shows the worker's response, or that there was none. A new task's run opens at its last answer.
    fn receive(&self, response: Option<Response>, is_new_task: bool) {
        self.is_available.set(response.is_some());
        match response {
            Some(Response::Run(transcript)) => {
                if is_new_task {
                    self.at.set(transcript.last_answer());
                }
                self.error.set(None);
                self.run.set(ProgramRun::new(*transcript));
            }
            Some(Response::Error(error)) => self.error.set(Some(error)),
            _ => {}
        }
    }
}

#[hook]
pub fn use_worker_state(params: &EditorParams) -> WorkerState {
    let run = use_state(|| initial_run(params));
    let at = use_state(|| run.transcript.last_answer());
    WorkerState { run, at, error: use_state_eq(|| None), is_available: use_state_eq(|| true) }
}

/// Returns the run to show before the worker's first response. Prerendering computes the real one.
fn initial_run(params: &EditorParams) -> ProgramRun {
    #[cfg(not(target_arch = "wasm32"))]
    if let Ok(transcript) = record_natively(&params.task.challenge, &params.program.source, &params.scenario) {
        return ProgramRun::new(transcript);
    }
    ProgramRun::new(Transcript::empty(params.task.challenge.n_servers))
}

#[cfg(not(target_arch = "wasm32"))]
pub fn record_natively(
    challenge: &faultline_script::challenges::Challenge,
    source: &str,
    scenario: &faultline_script::challenges::Scenario,
) -> Result<Transcript, ScriptError> {
    let engine = std::rc::Rc::new(faultline_quickjs::QuickJs::new());
    let servers = faultline_script::javascript::JsCluster::new(source, challenge, engine)?;
    Ok(Transcript::record(challenge, &servers, scenario))
}

#[hook]
pub fn use_run_playhead(worker_state: &WorkerState) -> Playhead {
    let at = worker_state.at.setter();
    let on_pause = Callback::from(move |place: Place| at.set(place.at));
    use_playhead(std::slice::from_ref(&worker_state.run.trace_index), *worker_state.at, &on_pause)
}

/// Runs the program in the worker, debounced while the user is typing. A program that needs a rewrite has an empty run.
#[hook]
pub fn use_run(state: &EditorState, worker_state: &WorkerState) {
    let last_params = use_mut_ref(|| None::<EditorParams>);
    let worker = state.worker.clone();
    let worker_state = worker_state.clone();
    use_effect_with((*state.params).clone(), move |params| {
        let before = last_params.replace(Some(params.clone()));
        // A scenario change comes from a click, so it runs immediately.
        let is_typing = before.as_ref().is_some_and(|before| before.scenario == params.scenario);
        let is_new_task = before.is_none_or(|before| before.task != params.task || before.program.needs_rewrite);

        let params = params.clone();
        let on_response = Callback::from(move |response| worker_state.receive(response, is_new_task));
        let delay_ms = if is_typing { DEBOUNCE_MS } else { 0 };
        let timer = Timeout::new(delay_ms, move || request_run(&worker, params, on_response));
        // Dropping the timer cancels it, so a further edit postpones the run.
        move || drop(timer)
    });
}

fn request_run(worker: &ScriptWorker, EditorParams { task, program, scenario }: EditorParams, on_response: OnResponse) {
    if program.needs_rewrite {
        let empty = Transcript::empty(task.challenge.n_servers);
        return on_response.emit(Some(Response::Run(empty.into())));
    }

    let request = encode_request(&task.challenge, &program.source, &Request::Play(scenario));
    let is_long = false;
    worker.request(&request, is_long, on_response);
}

//! The protocol editor's run view: the cluster visualisation, fault injection controls and each server's state.

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::strings::ACTIONS;
use faultline_lab_kit::scenario::actions::forked;
use faultline_model::sim::history::Command;
use faultline_model::sim::scenario::{Action, Step, ms};
use faultline_model::sim::trace::{Event, EventKind, Recording};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_script::challenges::Challenge;
use faultline_script::transcript::Transcript;
use faultline_ui::widgets::{button, dynamic_text, placeholder};
use faultline_viz::captions::with_display_names;
use faultline_viz::cluster::canvas::Press;
use faultline_viz::cluster::view_model::{ClusterRun, Participant};
use faultline_viz::fault_menu::{
    ClientOpButton, ClusterControls, ControlsState, Menu, MenuOptions, Selection, action_controls,
};
use faultline_viz::playback::Playhead;
use faultline_viz::playback::controls::{caption, playback_controls};
use faultline_viz::playback::trace_index::TraceIndex;
use yew::prelude::*;

use super::history_table::{history_sentences, history_table};
use super::picture::{RunPicture, view_model};
use super::results::failure_message;

/// Delay added to a server that the user slows down.
const SLOW: Tick = Tick::from_millis(10);

/// The run being displayed.
#[derive(Clone)]
pub struct ProgramRun {
    pub transcript: Rc<Transcript>,
    pub trace_index: Rc<TraceIndex>,
    picture: ClusterRun,
}

impl ProgramRun {
    pub fn new(transcript: Transcript) -> ProgramRun {
        let transcript = Rc::new(transcript);
        let trace_index = TraceIndex::new(transcript.clone());
        let picture = view_model(&trace_index, transcript.cards(), &transcript.violations);
        ProgramRun { transcript, trace_index, picture }
    }
}

/// The inputs of the run view.
pub struct RunView<'a> {
    pub challenge: Challenge,
    /// The scenario's own steps. The run also has the judge's final reads.
    pub steps: &'a [Step],
    pub run: &'a ProgramRun,
    pub playhead: &'a Playhead,
    pub selection: &'a UseStateHandle<ControlsState>,
    pub on_steps: Callback<Vec<Step>>,
}

const CLUSTER: &str = "The servers that run your program";
const CONSOLE: &str = "Console";

impl RunView<'_> {
    /// Renders the cluster with its playback and fault controls.
    pub fn view(&self) -> Html {
        let RunView { run, playhead, .. } = self;
        let ProgramRun { transcript, trace_index, picture } = run;
        let on_action = self.on_action();

        html! {
            <section class="stage" aria-label="The run">
                <RunPicture index={trace_index.clone()} run={picture.clone()} playhead={(*playhead).clone()} label={CLUSTER}
                    on_press={Some(self.on_press(&on_action))} />
                { self.fault_menu(&on_action) }
                { caption(playhead, trace_index) }
                { history_table(transcript, playhead) }
                <div class="under-picture">
                    { playback_controls(playhead, std::slice::from_ref(trace_index)) }
                    <p class="deeds-of-lab">
                        { button(ACTIONS, self.open_fault_menu()) }
                        { self.elections(&on_action) }
                    </p>
                </div>
            </section>
        }
    }

    /// Returns the callback for presses in the picture.
    fn on_press(&self, on_action: &Callback<Action>) -> Callback<Press> {
        let controls = self.controls();
        let on_action = on_action.clone();
        Callback::from(move |press| match press {
            Press::Act(action) => on_action.emit(action),
            Press::Menu(Participant::Server(server)) => controls.select(Selection::Replica(server)),
            Press::Menu(Participant::Client(client)) => controls.select(Selection::Client(client)),
        })
    }

    fn fault_menu(&self, on_action: &Callback<Action>) -> Html {
        let controls = self.controls();
        if controls.partition().is_none() && controls.selected().is_none() {
            return placeholder();
        }

        let options = MenuOptions { operations: &client_ops(&self.challenge), slow: SLOW, skew_us: None };
        let actions = action_controls(&self.run.trace_index, self.playhead, &controls, &options, on_action);
        html! { <Menu {controls}>{ actions }</Menu> }
    }

    fn controls(&self) -> ClusterControls {
        let setter = self.selection.setter();
        ClusterControls::new(**self.selection, Callback::from(move |next| setter.set(next)))
    }

    /// Returns a callback that opens the first server's fault menu.
    fn open_fault_menu(&self) -> Callback<MouseEvent> {
        let selection = self.selection.clone();
        Callback::from(move |_| selection.set(ControlsState { selected: Some(Selection::Replica(0)), ..*selection }))
    }

    /// Returns a callback that applies an action at the playhead, forking the run there.
    fn on_action(&self) -> Callback<Action> {
        let playhead = self.playhead.clone();
        let on_steps = self.on_steps.clone();
        let steps = self.steps.to_vec();
        Callback::from(move |action: Action| on_steps.emit(forked(&steps, playhead.now(), action)))
    }

    /// Renders buttons that start an election, in the challenges that have elections.
    fn elections(&self, on_action: &Callback<Action>) -> Html {
        if !self.challenge.has_elections() {
            return placeholder();
        }

        let buttons = (0..self.challenge.n_servers).map(|server| {
            let onclick = on_action.reform(move |_: MouseEvent| Action::ElectionTimeout(server));
            let name = char::from(b'A' + server);
            let label = format!("Start an election at {name}");
            html! { <button key={server} type="button" aria-label={label} {onclick}>{ name }</button> }
        });
        html! {
            <span class="elections">
                <span aria-hidden="true">{ "Start an election at" }</span>
                { for buttons }
            </span>
        }
    }

    /// Narrates a run that violates the guarantee, step by step.
    pub fn narration(&self) -> Html {
        let transcript = &self.run.transcript;
        if transcript.failure.is_none() || transcript.is_aborted {
            return placeholder();
        }
        html! {
            <section aria-label="The run, step by step">
                <ol>{ for history_sentences(transcript).map(|line| html! { <li>{ dynamic_text(line) }</li> }) }</ol>
            </section>
        }
    }

    /// Renders the run's failure, if any.
    pub fn failure(&self) -> Html {
        let message = self.run.transcript.failure.as_ref().map(|(line, text)| failure_message(*line, text));
        html! { <p class="failure">{ dynamic_text(message.unwrap_or_default()) }</p> }
    }

    /// Renders the output of `console.log`, if there is any.
    pub fn console(&self) -> Html {
        let transcript = &self.run.transcript;
        let line = |event: &Event| {
            let sentence = transcript.sentence(event);
            let (server, text) = sentence.split_once(' ').unwrap_or_default();
            format!("{:>5} ms  {}  {text}\n", ms(event.at), with_display_names(server))
        };
        let notes = transcript.events().iter().filter(|event| matches!(event.kind, EventKind::Noted { .. }));
        let output: String = notes.map(line).collect();
        if output.is_empty() {
            return placeholder();
        }
        html! {
            <section class="console" aria-label={CONSOLE}>
                <h3>{ CONSOLE }</h3>
                <pre tabindex="0" translate="no">{ dynamic_text(output) }</pre>
            </section>
        }
    }

    /// Renders each server's disk and memory at the playhead.
    pub fn state_table(&self) -> Html {
        let row = |server: u8| {
            let state = self.run.transcript.state_at(server, self.playhead.at).cloned().unwrap_or_default();
            html! {
                <tr key={server}>
                    <th scope="row">{ char::from(b'A' + server) }</th>
                    <td><code>{ dynamic_text(state.disk) }</code></td>
                    <td><code>{ dynamic_text(state.memory) }</code></td>
                </tr>
            }
        };
        html! {
            <table>
                <thead>
                    <tr>{ for ["Server", "disk", "memory"].map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                </thead>
                <tbody>{ for (0..self.challenge.n_servers).map(row) }</tbody>
            </table>
        }
    }
}

const READ: &str = "Read";

/// Returns the client operations available in a challenge.
fn client_ops(challenge: &Challenge) -> Vec<ClientOpButton> {
    let op_button = |label, key, action| ClientOpButton { label, key: parse_builtin(key), action };
    if challenge.has_likes() {
        let like = op_button("Like", "likes", Some(Command::Increment(1)));
        return vec![like, op_button(READ, "likes", Some(Command::Read))];
    }
    vec![op_button("Write a new value", "x", None), op_button(READ, "x", Some(Command::Read))]
}

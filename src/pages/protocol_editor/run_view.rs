//! The protocol editor's run view: the cluster visualisation, fault injection controls and each server's state.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::history::Command;
use faultline_model::ids::Endpoint;
use faultline_model::scenario::{Action, Step, Wait};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_script::challenges::{Challenge, N_SERVERS};
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::history_table::felt;
use super::strings;
use crate::lab_kit::sim::counterexample::run_sentences;
use crate::lab_kit::sim::panels::forked;
use crate::lab_kit::sim::strings::DEEDS;
use crate::platform::query_values::ours;
use crate::ui::viewport::Room;
use crate::ui::widgets::{button, changing, nothing};
use crate::viz::cluster::controls::{Desk, DeskState, Menu, Offer, Offers, Selected, actions};
use crate::viz::cluster::{Cluster, Kind, Shape, cluster, place_of_chosen};
use crate::viz::playback::Playhead;
use crate::viz::playback::controls::{caption, timeline};
use crate::viz::playback::trace_index::Film;

/// Message kinds that scripted servers exchange.
const KINDS: &[Kind] = &[
    Kind { word: "Tell", shape: Shape::Circle, is_answer: false },
    Kind { word: "Ask", shape: Shape::Diamond, is_answer: false },
    Kind { word: "Reply", shape: Shape::Diamond, is_answer: true },
];
/// Delay added to a server that the user slows down.
const SLOW: Tick = Tick(10_000);

/// The run being displayed.
#[derive(Clone)]
pub struct ProgramRun {
    pub transcript: Rc<Transcript>,
    pub film: Rc<Film>,
}

impl ProgramRun {
    pub fn of(transcript: Transcript) -> ProgramRun {
        let transcript = Rc::new(transcript);
        ProgramRun { film: Film::of(transcript.clone()), transcript }
    }
}

/// The inputs of the run view.
pub struct Stage<'a> {
    pub challenge: Challenge,
    pub shown: &'a ProgramRun,
    pub playhead: &'a Playhead,
    pub selection: &'a UseStateHandle<DeskState>,
    pub room: Room,
    pub on_steps: Callback<Vec<Step>>,
}

impl Stage<'_> {
    /// Renders the cluster with its playback and fault controls.
    pub fn view(&self) -> Html {
        let Stage { shown, playhead, room, .. } = self;
        let ProgramRun { transcript, film } = shown;
        let held = |server: u8| transcript.kept(server, playhead.at).map(|kept| kept.card.clone()).unwrap_or_default();
        let holdings: Vec<Vec<String>> = (0..transcript.n_replicas()).map(held).collect();
        let picture = Cluster {
            film,
            kinds: KINDS,
            holdings: &holdings,
            size: room.picture(),
            wrong: &transcript.wrong,
            sites: None,
            label: strings::PICTURE,
        };
        let desk = self.desk();
        let on_deed = self.on_deed();
        let menu = match (desk.cut(), desk.selected()) {
            (None, None) => nothing(),
            (cut, chosen) => {
                // Keep the menu out of the way while the user draws a partition.
                let chosen = chosen.filter(|_| cut.is_none());
                let place = chosen.map(|chosen| place_of_chosen(&picture, chosen, playhead.at));
                let offers = Offers { asks: &offers(&self.challenge), slow: SLOW, skew_us: None };
                html! { <Menu {desk} {place}>{ actions(film, playhead, &self.desk(), &offers, &on_deed) }</Menu> }
            }
        };
        html! {
            <section class="stage" aria-label={strings::STAGE}>
                <div class="with-menu">{ cluster(&picture, playhead, &self.desk()) }{ menu }</div>
                { caption(playhead, film) }
                { felt(transcript, playhead) }
                <div class="under-picture">
                    { timeline(playhead, std::slice::from_ref(film)) }
                    <p class="deeds-of-lab">
                        { button(DEEDS, self.begin_to_break()) }
                        { self.elections(&on_deed) }
                    </p>
                </div>
            </section>
        }
    }

    fn desk(&self) -> Desk {
        let setter = self.selection.setter();
        Desk::new(**self.selection, Callback::from(move |next| setter.set(next)))
    }

    /// Returns a callback that opens the first server's fault menu.
    fn begin_to_break(&self) -> Callback<MouseEvent> {
        let selection = self.selection.clone();
        Callback::from(move |_| selection.set(DeskState { selected: Some(Selected::Replica(0)), ..*selection }))
    }

    /// Returns a callback that applies an action at the playhead, forking the run there.
    fn on_deed(&self) -> Callback<Action> {
        let (playhead, on_steps) = (self.playhead.clone(), self.on_steps.clone());
        let steps = self.shown.transcript.steps().to_vec();
        Callback::from(move |deed: Action| on_steps.emit(forked(&steps, &playhead, deed)))
    }

    /// Renders buttons that start an election, for the leader election challenge.
    fn elections(&self, on_deed: &Callback<Action>) -> Html {
        if self.challenge.promise != Property::OneLeader {
            return nothing();
        }
        let stand = |server: u8| {
            let onclick = on_deed.reform(move |_: MouseEvent| Action::Stand(server));
            let name = format!("Let {} stand for election", char::from(b'A' + server));
            html! { <button key={server} type="button" {onclick}>{ name }</button> }
        };
        html! { <span class="elections">{ for (0..N_SERVERS).map(stand) }</span> }
    }

    /// Narrates a run that violates the guarantee, step by step.
    pub fn story(&self) -> Html {
        let transcript = &self.shown.transcript;
        if transcript.trouble.is_none() {
            return nothing();
        }
        let late = transcript.steps().iter().filter_map(|step| match &step.deed {
            Action::Hold(Wait::Message(message)) => transcript.journeys().get(message.0 as usize),
            _ => None,
        });
        let late: Vec<(Endpoint, Endpoint)> = late.map(|journey| (journey.from, journey.to)).collect();
        let lines = run_sentences(transcript.steps(), transcript.operations(), &late);
        html! {
            <section aria-label={strings::HAPPENED}>
                <ol>{ for lines.into_iter().map(|line| html! { <li>{ changing(line) }</li> }) }</ol>
            </section>
        }
    }

    /// Renders each server's disk and memory at the playhead.
    pub fn kept(&self) -> Html {
        let row = |server: u8| {
            let kept = self.shown.transcript.kept(server, self.playhead.at).cloned().unwrap_or_default();
            html! {
                <tr key={server}>
                    <th scope="row">{ char::from(b'A' + server) }</th>
                    <td><code>{ changing(kept.disk) }</code></td>
                    <td><code>{ changing(kept.memory) }</code></td>
                </tr>
            }
        };
        html! {
            <table>
                <thead>
                    <tr>{ for ["Server", "disk", "memory"].map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                </thead>
                <tbody>{ for (0..N_SERVERS).map(row) }</tbody>
            </table>
        }
    }
}

/// Returns the client operations available in a challenge.
fn offers(challenge: &Challenge) -> Vec<Offer> {
    let offer = |label, key, action| Offer { label, key: ours(key), action };
    if challenge.has_likes() {
        let like = offer(strings::LIKE, "likes", Some(Command::Increment(1)));
        return vec![like, offer(strings::READ, "likes", Some(Command::Read))];
    }
    vec![offer(strings::WRITE, "x", None), offer(strings::READ, "x", Some(Command::Read))]
}

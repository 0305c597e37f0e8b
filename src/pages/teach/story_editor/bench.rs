//! The part of the editor that is rendered inside the lab. It shows the open step's picture, notices when the author
//! changes that picture, and pauses a live run once the change has had its effect.

use std::rc::Rc;

use faultline_lab_kit::layout::run_handle::RunHandle;
use faultline_lab_kit::page_state::{Cause, Move};
use faultline_model::units::tick::Tick;
use faultline_platform::content::{Answer, Exercise, ExerciseScene, LabExercises};
use faultline_platform::query::{Query, is_live, with_value};
use faultline_study::own::story_step::{self, QUESTION_VIEW, kind};
use faultline_ui::portal::Portal;
use faultline_ui::widgets::use_is_mounted;
use faultline_viz::playback::{AfterJump, PlaySegment, Playhead};
use web_sys::Element;
use yew::prelude::*;

use super::capture::{end_of, events_since, pause_time, stopped_at};
use super::state::{Editor, Place};
use super::{film, form, happened};

/// The number of requests for which a live run plays on after an action: a write, and the read that follows it.
const N_REQUESTS_PLAYED: usize = 2;

/// The value for [`Desk::play_requests`] that plays nothing.
const NO_REQUESTS: (Tick, usize) = (Tick::ZERO, 0);

#[derive(Properties)]
pub struct BenchProps {
    pub run: RunHandle,
}

/// Never equal, because the editor follows the playhead.
impl PartialEq for BenchProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The editor with the lab's run, as the forms get them.
#[derive(Clone)]
pub struct Desk {
    pub editor: Editor,
    pub run: RunHandle,
    /// Plays a live run from a time on, until so many further requests have ended.
    pub play_requests: Callback<(Tick, usize)>,
}

impl Desk {
    pub fn callback<T>(&self, handle: impl Fn(&Desk, T) + 'static) -> Callback<T> {
        let desk = self.clone();
        Callback::from(move |value| handle(&desk, value))
    }

    /// Shows a scene, paused. `question_ms` hides its outcome, as a question that waits at that time does.
    pub fn show(&self, scene: &str, question_ms: Option<u32>) {
        // A live run with a playhead opens paused.
        let query =
            if is_live(scene) { with_value(scene, "at", Some(&end_of(scene).compact())) } else { scene.to_owned() };
        let scene = ExerciseScene { query, from_ms: question_ms.unwrap_or_default().into(), until_ms: None };
        let answer = if question_ms.is_some() { Answer::Spoken } else { Answer::None };
        let view = Vec::from_iter(question_ms.map(|_| QUESTION_VIEW));
        self.play_requests.emit(NO_REQUESTS);
        self.run.layout.on_move.emit(Move::Show(Rc::new(Exercise { scene, answer, view, ..Exercise::default() })));
    }

    fn show_place(&self) {
        let steps = &self.editor.story.steps;
        let view = &self.editor.view;
        let step = match view.place {
            Place::Step(index) => steps.get(index),
            Place::New { index, .. } => index.checked_sub(1).and_then(|before| steps.get(before)),
            Place::Learned => steps.last(),
        };
        let start = first_scene(self.run.layout.exercises);
        match step {
            Some(step) if self.editor.step().is_some() && view.is_before_answer && kind(step).is_question() => {
                self.show(step.scenario.as_deref().unwrap_or_default(), Some(step.from_ms));
            }
            Some(step) => self.show(story_step::scene(step), None),
            None if is_live(start) => {
                self.show(&stopped_at(start, Tick::ZERO), None);
                self.play_requests.emit((Tick::ZERO, N_REQUESTS_PLAYED));
            }
            None => self.show(start, None),
        }
    }
}

/// Returns the scene of a new story, which is usually Play's. With distances, something is wrong from the first round, and
/// no step could continue the run of the one before, so the lab's own story lends its opening.
fn first_scene(exercises: &LabExercises) -> &str {
    let play = &exercises.play.scene.query;
    match exercises.story.first() {
        Some(opening) if Query::new(play).has("distance") => &opening.scene.query,
        _ => play,
    }
}

#[component]
pub fn Bench(BenchProps { run }: &BenchProps) -> Html {
    let editor = use_context::<Editor>().expect("the editor's page provides it");
    let desk = Desk { editor, run: run.clone(), play_requests: use_pause(run) };
    use_cues(&desk);
    use_follow_edits(&desk);
    // The hosts exist only after the first render.
    use_is_mounted();

    let beside_picture = form::form(&desk);
    let below_picture = html! { <>{ happened::happened(&desk) }<film::Film editor={desk.editor.clone()} /></> };
    html! {
        <>
            { for portal(beside_picture, &run.layout.challenge_host) }
            { for portal(below_picture, &run.layout.step_host) }
        </>
    }
}

fn portal(content: Html, host: &NodeRef) -> Option<Html> {
    let host = host.cast::<Element>()?;
    Some(html! { <Portal {host}>{ content }</Portal> })
}

/// Shows the open place's picture at each cue. Before the first, the URL's scene stays, and a live run is paused.
#[hook]
fn use_cues(desk: &Desk) {
    let desk = desk.clone();
    use_effect_with(desk.editor.view.n_cues, move |&n_cues| {
        if n_cues > 0 {
            desk.show_place();
        } else if let Some(playhead) = desk.run.layout.playhead().filter(Playhead::is_open_ended) {
            playhead.seek(playhead.now());
        }
    });
}

/// Calls [`follow_edit`] when the author has changed the picture.
#[hook]
fn use_follow_edits(desk: &Desk) {
    let desk = desk.clone();
    let n_cues_shown = use_mut_ref(|| desk.editor.view.n_cues);
    use_effect_with((desk.run.layout.state_key.clone(), desk.editor.view.n_cues), move |(_, n_cues)| {
        if matches!(desk.run.layout.cause, Cause::Link) {
            *n_cues_shown.borrow_mut() = *n_cues;
            return;
        }

        // If a step has been opened, the edited run plays on until that step's picture arrives.
        let awaits_picture = desk.editor.latest_cue() != *n_cues_shown.borrow();
        if !awaits_picture {
            follow_edit(&desk);
        }
    });
}

/// Reacts to the author's own change of the picture. The editor's changes have [`Cause::Link`].
fn follow_edit(Desk { editor, run, play_requests }: &Desk) {
    let layout = &run.layout;
    editor.leave_step();
    if layout.is_asking() {
        layout.on_move.emit(Move::Explore);
    }
    if let Some(playhead) = layout.playhead().filter(|playhead| playhead.is_open_ended()) {
        play_requests.emit((playhead.now(), N_REQUESTS_PLAYED));
    }
}

/// Returns the callback for [`Desk::play_requests`]. The run is simulated a little ahead of the playhead, so the time
/// of the pause may be known only after it has played for a while.
#[hook]
fn use_pause(run: &RunHandle) -> Callback<(Tick, usize)> {
    let wanted = use_state_eq(|| NO_REQUESTS);
    let setter = wanted.setter();
    let (since, n_requests) = *wanted;

    let is_playing_requests = n_requests > 0 && run.description.events.is_some();
    let playhead = if is_playing_requests { run.layout.playhead() } else { None };
    let pause_at =
        if n_requests > 0 { pause_time(&events_since(run, since).requests, since, n_requests) } else { None };
    let has_arrived = playhead.as_ref().zip(pause_at).is_some_and(|(playhead, pause_at)| playhead.at >= pause_at);

    use_effect_with((since, n_requests, pause_at, has_arrived), move |_| {
        let Some(playhead) = playhead else { return };
        match pause_at {
            Some(pause_at) if has_arrived => {
                playhead.seek(pause_at);
                wanted.set(NO_REQUESTS);
            }
            Some(_) => playhead.request_segment(PlaySegment { from: None, until: pause_at, lasts_ms: None }),
            // The time of the pause is not known yet.
            None => {
                playhead.jump(playhead.now(), AfterJump::Play);
            }
        }
    });
    Callback::from(move |value| setter.set(value))
}

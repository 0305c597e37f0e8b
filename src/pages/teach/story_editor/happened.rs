//! The row below the picture: what happens in the step, and the switch between a question and its answer.

use faultline_lab_kit::layout::run_handle::{LiveAction, LiveRequest};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_platform::query::is_live;
use faultline_study::own::story_file::StoryStep;
use faultline_study::own::story_step::{kind, scene};
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::{dynamic_text, radio_group};
use yew::prelude::*;

use super::bench::Desk;
use super::capture::{decoded, end_of, events_since, scene_on_screen, stopped_at};
use super::state::Place;

/// The most requests that the row lists. Earlier ones are counted.
const N_LISTED_MAX: usize = 4;

pub fn start_of(step: &StoryStep) -> Tick {
    Tick::from_millis(u64::from(step.from_ms))
}

/// Returns the stretch of a live run that the open place covers.
pub fn stretch(Desk { editor, run, .. }: &Desk) -> Option<(Tick, Tick)> {
    let now = run.layout.playhead()?.at;
    match editor.view.place {
        Place::Step(index) => editor.story.steps.get(index).map(|step| (start_of(step), end_of(scene(step)))),
        Place::New { index, has_origin } => {
            let before = index.checked_sub(1).and_then(|before| editor.story.steps.get(before));
            let from = match before.filter(|before| is_live(scene(before))) {
                Some(before) if has_origin && now <= end_of(scene(before)) => start_of(before),
                before => before.map(|before| end_of(scene(before))).unwrap_or_default(),
            };
            Some((if from <= now { from } else { Tick::ZERO }, now))
        }
        Place::Learned => None,
    }
}

pub fn happened(desk: &Desk) -> Html {
    let editor = &desk.editor;
    let is_question = editor.step().is_some_and(|(_, step)| kind(step).is_question());
    let when = is_question.then(|| {
        let selected = usize::from(!editor.view.is_before_answer);
        let on_select = editor.callback(|editor, nth| editor.show_before_answer(nth == 0));
        radio_group("What students see", &["Before the answer", "After"], selected, on_select)
    });

    let stretch = if desk.run.description.events.is_some() { stretch(desk) } else { None };
    let events = stretch.map(|(from, until)| events(desk, from, until));
    html! { <div class="happened"><>{ for events }</><>{ for when }</></div> }
}

fn events(desk: &Desk, from: Tick, until: Tick) -> Html {
    let events = events_since(&desk.run, from);
    let (done, coming): (Vec<&LiveRequest>, Vec<&LiveRequest>) =
        events.requests.iter().partition(|it| it.returned <= until);
    let n_unlisted = done.len().saturating_sub(N_LISTED_MAX);

    let actions = events.actions.iter().filter(|action| action.at <= until);
    let mut chips: Vec<TimedChip> = actions.map(|action| action_chip(desk, action, until)).collect();
    chips.extend((n_unlisted..done.len()).map(|nth| request_chip(desk, &done, nth)));
    chips.sort_by_key(|chip| chip.at);

    let note = match n_unlisted {
        0 if chips.is_empty() => "nothing has happened yet".to_owned(),
        0 => String::new(),
        n => format!("{}, then", pluralise(n, "earlier result")),
    };
    let next = coming.into_iter().find(|request| request.invoked >= until);

    html! {
        <>
            <b>{ "In this step" }</b>
            <p>{ dynamic_text(note) }{ for chips.into_iter().map(|chip| chip.view) }</p>
            { next_button(desk, next, until) }
        </>
    }
}

/// A chip, with the time by which it is sorted.
struct TimedChip {
    at: Tick,
    view: Html,
}

fn action_chip(desk: &Desk, action: &LiveAction, until: Tick) -> TimedChip {
    let without = action.without.clone();
    let on_remove = desk.callback(move |desk, _| reshow(desk, decoded(&without()), until));
    TimedChip { at: action.at, view: chip("own", &action.name, Some(on_remove)) }
}

/// Renders one of the requests that are `done`. The last can be removed, by ending the step at the one before it.
fn request_chip(desk: &Desk, done: &[&LiveRequest], nth: usize) -> TimedChip {
    let is_removable = nth > 0 && nth + 1 == done.len();
    let on_remove = is_removable.then(|| {
        let end = done[nth - 1].returned;
        desk.callback(move |desk, _| shorten(desk, end))
    });
    TimedChip { at: done[nth].returned, view: chip("", &done[nth].caption, on_remove) }
}

/// Renders the button that plays one more request from `until` on.
fn next_button(desk: &Desk, next: Option<&LiveRequest>, until: Tick) -> Html {
    let name = match next {
        Some(LiveRequest { client: Some(client), is_read: true, .. }) => format!("Let {client} read"),
        Some(LiveRequest { client: Some(client), .. }) => format!("Let {client} write"),
        _ => "Next request".to_owned(),
    };
    let onclick = desk.callback(move |desk, _| {
        if desk.run.layout.is_asking() {
            reshow(desk, current_scene(desk), until);
        }
        desk.editor.leave_step();
        desk.play_requests.emit((until, 1));
    });
    html! { <button type="button" {onclick}>{ icon(icon::STEP_FORWARD) }{ dynamic_text(name) }</button> }
}

fn chip(class: &'static str, text: &str, on_remove: Option<Callback<MouseEvent>>) -> Html {
    let text = text.to_owned();
    match on_remove {
        Some(onclick) => html! {
            <button type="button" class={classes!("chip", class)} aria-label={format!("Remove: {text}")} {onclick}>
                { dynamic_text(text) }{ icon(icon::CROSS) }
            </button>
        },
        None => html! { <span class="chip">{ dynamic_text(text) }</span> },
    }
}

fn current_scene(desk: &Desk) -> Result<String, String> {
    desk.editor.step().map_or_else(|| scene_on_screen(&desk.run), |(_, step)| Ok(scene(step).to_owned()))
}

fn shorten(desk: &Desk, end: Tick) {
    reshow(desk, current_scene(desk), end);
}

/// Shows a changed run up to `until`, as a picture that is not part of the story yet.
fn reshow(desk: &Desk, scene: Result<String, String>, until: Tick) {
    match scene {
        Ok(scene) => {
            desk.show(&stopped_at(&scene, until), None);
            desk.editor.leave_step();
        }
        Err(error) => desk.editor.say(error),
    }
}

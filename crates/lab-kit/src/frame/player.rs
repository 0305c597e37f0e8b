//! The player: Undo, then a story's steps or a run's clock, then the way back to the start.

use faultline_platform::browser;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::PageSlots;
use crate::guide::story::step_numbers;
use crate::layout::LabLayout;
use crate::page_state::autoplay::{has_played, resume};
use crate::page_state::{Move, Shown};

const REPLAY: &str = "Replay";
const PAUSE: &str = "Pause";
const RESUME: &str = "Resume";

pub(super) fn player(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Html {
    let steps = (layout.mode.is_story() && !layout.is_presented).then(|| step_numbers(layout));

    // A clip that the text does not play keeps its clock beside the steps.
    let is_clip_in_story = layout.mode.is_story() && page.playhead.is_none();
    let has_clock = shown.clock || (shown.results && is_clip_in_story);
    let clock = if has_clock && page.controls.editor.is_none() { page.clock.clone() } else { None };
    let steps_class = classes!("player-steps", (shown.clock && clock.is_some()).then_some("if-roomy"));

    html! {
        <div class="player" role="group" aria-label="Player">
            { undo_button(layout) }
            <span>{ for layout.can_redo.then(|| redo_button(layout)) }</span>
            <div class={steps_class} hidden={steps.is_none()}>{ for steps }</div>
            <div class="player-clock" hidden={clock.is_none()}>{ for clock }</div>
            { restart_button(layout, page, shown) }
        </div>
    }
}

fn undo_button(layout: &LabLayout) -> Html {
    let onclick = layout.can_undo.then(|| layout.on_move.reform(|_: MouseEvent| Move::Undo));
    html! {
        <button type="button" class="flat undo" aria-disabled={(!layout.can_undo).to_string()} {onclick}>
            { icon(icon::UNDO) }<span>{ "Undo" }</span>
        </button>
    }
}

fn redo_button(layout: &LabLayout) -> Html {
    let onclick = layout.on_move.reform(|_| {
        // The button goes with the last step that can be redone.
        browser::focus_after_render(".player .undo".to_owned(), browser::focus_if_lost);
        Move::Redo
    });
    html! { <button type="button" class="flat" aria-label="Redo" title="Redo" {onclick}>{ icon(icon::REDO) }</button> }
}

fn restart_button(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Html {
    let (name, onclick) = last_button(layout, page, shown).unzip();
    let playback = match name {
        Some(PAUSE | RESUME) => page.playhead.as_ref().map(Playhead::state_name),
        Some(REPLAY) => Some(Playhead::ENDED_NAME),
        _ => None,
    };

    html! {
        <button type="button" class="flat restart" hidden={name.is_none()} data-playback={playback} {onclick}>
            { dynamic_text(name.unwrap_or(REPLAY)) }
        </button>
    }
}

/// Returns the name and the handler of the last button. While a story plays its run, that button pauses it.
fn last_button(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Option<(&'static str, Callback<MouseEvent>)> {
    let mode = &layout.mode;
    if page.inquiry.is_some() {
        return None;
    }
    if !mode.is_scripted() {
        return Some(("Start again", layout.on_move.reform(|_| Move::StartAgain)));
    }
    if !shown.picture || mode.is_asking_alone() {
        return None;
    }
    let playhead = page.playhead.clone()?;
    if shown.clock || has_played(mode.shown()?, Some(&playhead)) {
        return Some((REPLAY, layout.on_move.reform(|_| Move::Replay)));
    }
    if playhead.is_playing {
        return Some((PAUSE, Callback::from(move |_| playhead.seek(playhead.now()))));
    }
    Some((RESUME, resume(&layout.exercises.story, mode, playhead)))
}

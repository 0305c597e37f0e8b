//! The story beside the picture: step numbers, the step's text and its buttons, and the summary at the end.
//!
//! Authors write each step as a sentence and a query string in `content/<topic>/stories.toml`. A step may ask for a
//! prediction, a decision or a change. `step_text.rs` has the text and the buttons of each kind.

use faultline_platform::content::Exercise;
use faultline_ui::icon::{self, icon};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::choices::choice_keys;
use super::step_text::StepView;
use crate::layout::LabLayout;
use crate::next_link::{course_link, follows_course, story_links};
use crate::page_state::{Mode, Move, Phase};

pub const LEARNED: &str = "What you learned";
const THE_END: &str = "That is the end of the story";
const EXPLORE: &str = "Try it yourself";
const RETURN: &str = "Back to the story";

/// Renders the open step or the summary. `playhead` drives the picture, if it is animated.
pub fn story_panel(layout: &LabLayout, playhead: Option<&Playhead>) -> Html {
    let (text, buttons) = match layout.mode {
        Mode::Story { index, phase: Phase::TakenOver, .. } => {
            (taken_over(index), vec![layout.move_button("primary", RETURN, Move::OpenStep(index))])
        }
        Mode::Story { index, step, phase } => StepView { layout, index, step, phase, playhead }.text_and_buttons(),
        _ => (summary(layout), summary_buttons(layout)),
    };

    let onkeydown = match layout.mode.exercise() {
        Some((question, _)) if layout.mode.awaits_answer() => Some(choice_keys(question, &layout.on_move)),
        _ => None,
    };
    let place = match layout.mode {
        Mode::Story { index, .. } => format!("Step {} of {}", index + 1, layout.exercises.story.len()),
        _ => String::new(),
    };

    let class = classes!("guide", "story", layout.is_asking().then_some("asks"));
    html! {
        <section {class} aria-label="Story" {onkeydown}>
            <p class="where if-tall" aria-hidden="true" hidden={place.is_empty()}>{ dynamic_text(place.clone()) }</p>
            <p class="hidden-name" data-announce="guide">{ dynamic_text(place) }</p>
            <div class="words" data-announce="guide">{ text }<div class="step-host" ref={&layout.step_host}></div></div>
            <div class="moves">{ for buttons }</div>
        </section>
    }
}

fn summary_buttons(layout: &LabLayout) -> Vec<Html> {
    if layout.own_story.is_none() {
        return story_links(layout.lab);
    }

    if follows_course() {
        vec![course_link("button primary"), layout.move_button("", EXPLORE, Move::Explore)]
    } else {
        vec![layout.move_button("primary", EXPLORE, Move::Explore)]
    }
}

/// Renders a button for each step and one for the summary.
pub fn step_numbers(layout: &LabLayout) -> Html {
    let n_steps = layout.exercises.story.len();
    let open = match layout.mode {
        Mode::Story { phase: Phase::TakenOver, .. } if layout.is_presented => None,
        Mode::Story { index, .. } => Some(index),
        Mode::Summary => Some(n_steps),
        _ => None,
    };

    let numbers = (0..=n_steps).map(|nth| step_number(layout, nth, open));
    html! { <ol class="story-steps" aria-label="Steps">{ for numbers }</ol> }
}

fn step_number(layout: &LabLayout, nth: usize, open: Option<usize>) -> Html {
    let is_summary = nth == layout.exercises.story.len();
    let label = if is_summary { LEARNED.to_owned() } else { format!("Step {}", nth + 1) };
    let face = if is_summary { icon(icon::TICK) } else { dynamic_text((nth + 1).to_string()) };
    let is_open = open == Some(nth);

    let room = layout.room.clone();
    let onclick = layout.on_move.reform(move |_| {
        room.open(None);
        Move::OpenStep(nth)
    });

    html! {
        <li key={nth}>
            <button type="button" class={classes!((Some(nth) < open).then_some("seen"))} aria-label={label}
                aria-current={is_open.then_some("step")} disabled={!is_open && is_withheld(layout, nth)} {onclick}>
                <i>{ face }</i>
            </button>
        </li>
    }
}

/// In a lecturer's story, a later step could give the answer to an open question away.
fn is_withheld(layout: &LabLayout, nth: usize) -> bool {
    let between = layout.exercises.story.get(layout.n_passed..nth).unwrap_or_default();
    layout.own_story.is_some() && !layout.is_presented && between.iter().any(Exercise::is_question)
}

/// Renders "What you learned".
pub fn summary(layout: &LabLayout) -> Html {
    let sentences = layout.exercises.learned.iter();
    html! {
        <div class="learned">
            <h2>{ dynamic_text(if sentences.len() == 0 { THE_END } else { LEARNED }) }</h2>
            <ol hidden={sentences.len() == 0}>{ for sentences.map(|sentence| html! { <li dir="auto">{ with_terms(sentence) }</li> }) }</ol>
        </div>
    }
}

fn taken_over(index: usize) -> Html {
    let text = format!("You have taken over, so try anything you like. The story will wait at step {}.", index + 1);
    html! { <p class="say">{ dynamic_text(text) }</p> }
}

//! An open prediction. Its scene waits before the outcome; after the answer it plays on, and the question stays.

use faultline_platform::content::{Answer, Exercise};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::list::{heading, onward};
use crate::guide::choices::{choice_buttons, choice_keys, own_choice, say_and_ask, skip_button, verdict};
use crate::layout::LabLayout;
use crate::page_state::autoplay::has_played;
use crate::page_state::{Move, Phase};

const EXPLORE: &str = "Explore this run";

/// Renders the question with its choices, or with the answer and what the run has shown.
pub fn prediction_panel(layout: &LabLayout, question: &Exercise, phase: Phase, playhead: Option<&Playhead>) -> Html {
    let (feedback, buttons) = match phase {
        Phase::Answered(choice) => feedback_and_buttons(layout, question, choice, playhead),
        _ => (None, choice_buttons(question, &layout.on_move)),
    };

    let is_asking = layout.is_asking();
    let onkeydown = is_asking.then(|| choice_keys(question, &layout.on_move));
    // The keys pass the focus from a choice, and from Skip, to the main button.
    let keyed = |(nth, button): (usize, Html)| html! { <key={format!("{is_asking} {nth}")}>{ button }</> };

    html! {
        <section class={classes!("guide", "challenges", "predictions", is_asking.then_some("asks"))}
            aria-label={super::CHALLENGES} {onkeydown}>
            { heading(layout, question) }
            <div class="words" data-announce="guide">
                { say_and_ask(question.premise(), &question.ask) }
                <div>{ for feedback }</div>
            </div>
            <div class="moves">{ for buttons.into_iter().enumerate().map(keyed) }</div>
        </section>
    }
}

/// Renders what follows an answer. Whether it was right stays hidden until the run has played.
fn feedback_and_buttons(
    layout: &LabLayout,
    question: &Exercise,
    choice: Option<usize>,
    playhead: Option<&Playhead>,
) -> (Option<Html>, Vec<Html>) {
    if let Some(playhead) = playhead
        && !question.is_text_only
        && !has_played(question, Some(playhead))
    {
        return (choice.map(|choice| own_choice(question, choice)), vec![skip_button(question, playhead)]);
    }

    let mut buttons: Vec<Html> = onward(layout, question).into_iter().collect();
    if !question.is_text_only {
        buttons.push(layout.move_button("", EXPLORE, Move::Explore));
    }
    (Some(feedback(question, choice)), buttons)
}

/// Renders whether the choice was right, the takeaway, and the mistake behind a wrong choice.
fn feedback(question: &Exercise, choice: Option<usize>) -> Html {
    let is_wrong = choice.is_some() && choice != question.correct();
    let mistake = match (&question.answer, choice) {
        (Answer::Choice { mistakes, .. }, Some(choice)) => mistakes.get(choice).map_or("", String::as_str),
        _ => "",
    };

    html! {
        <div class={classes!("takeaway", is_wrong.then_some("wrong"))}>
            <div>{ for choice.map(|choice| verdict(question, choice)) }</div>
            <p>{ with_terms(&question.takeaway) }</p>
            <p class="belief" hidden={mistake.is_empty()}>{ dynamic_text(mistake.to_owned()) }</p>
        </div>
    }
}

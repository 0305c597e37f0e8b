//! The story beside the picture: step numbers, the step's text and its buttons, and the summary at the end.

use yew::prelude::*;

use super::{Position, end_time};
use crate::content::{self, Step};
use crate::lab_kit::layout::{LabLayout, Mode, next_link};
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};
use crate::ui::icon::{self, icon};
use crate::ui::term::with_terms;
use crate::ui::widgets::dynamic_text;
use crate::viz::playback::Playhead;

const REPLAY: &str = "Replay";
const LEARNED: &str = "What you learned";
const RETURN: &str = "Back to the story";
const TRY_CHALLENGE: &str = "Try a challenge";

/// The lab-independent data needed to render a story.
pub struct StoryView<'a> {
    pub steps: Vec<&'static Step>,
    pub position: Position,
    /// The current step, or `None` if the user has left the story.
    pub current: Option<usize>,
    /// Opens a step, with the choice that led to it.
    pub on_go: Callback<(usize, Option<usize>)>,
    pub layout: &'a LabLayout,
    /// The playhead, if the picture is animated.
    pub playhead: Option<&'a Playhead>,
}

impl StoryView<'_> {
    pub fn view(&self) -> Html {
        let question = self.current.filter(|at| self.steps[*at].is_question() && !self.position.is_at_summary);
        let (text, buttons) = match (self.current, question) {
            _ if self.position.is_at_summary => self.summary(),
            (_, Some(at)) => self.question(at),
            (Some(at), None) => self.step(at),
            (None, None) => self.taken_over(),
        };
        let onkeydown = question.map(|at| {
            let (on_go, order) = (self.on_go.clone(), choice_order(self.steps[at]));
            Callback::from(move |event: KeyboardEvent| {
                if let Some(Shortcut::Digit(nth)) = shortcut_for(&event)
                    && let Some(guess) = order.get(nth)
                {
                    on_go.emit((at + 1, Some(*guess)));
                }
            })
        });
        let (guess, replayed) = (self.position.guess, self.current.filter(|_| !self.position.is_at_summary));
        let on_replay = replayed.filter(|_| self.playhead.is_some()).map(|at| self.on_go.reform(move |_| (at, guess)));
        html! {
            <section class={classes!("guide", "story", question.map(|_| "asks"))} aria-label="Story" {onkeydown}>
                <div class="where">
                    <ol class="story-steps" aria-label="Steps">{ for (0..=self.steps.len()).map(|nth| self.number(nth)) }</ol>
                    <button type="button" class="plain" hidden={on_replay.is_none()} onclick={on_replay}>{ REPLAY }</button>
                </div>
                <div class="words" aria-live="polite">{ text }</div>
                <div class="moves">{ for buttons }</div>
            </section>
        }
    }

    /// Renders the button that opens a step, or the summary for the index after the last step.
    fn number(&self, nth: usize) -> Html {
        let open = match self.position.is_at_summary {
            true => Some(self.steps.len()),
            false => self.current.or(self.position.last_opened),
        };
        let (label, face) = match nth < self.steps.len() {
            true => (format!("Step {}", nth + 1), dynamic_text((nth + 1).to_string())),
            false => (LEARNED.to_owned(), icon(icon::TICK)),
        };
        html! {
            <li key={nth}>
                <button type="button" class={classes!((Some(nth) < open).then_some("seen"))} aria-label={label}
                    aria-current={(open == Some(nth)).then_some("step")} onclick={self.on_go.reform(move |_| (nth, None))}>
                    <i>{ face }</i>
                </button>
            </li>
        }
    }

    fn main_button(&self, name: &'static str, to: usize) -> Vec<Html> {
        let onclick = self.on_go.reform(move |_| (to, None));
        vec![html! { <button type="button" class="primary" {onclick}>{ dynamic_text(name) }</button> }]
    }

    fn step(&self, at: usize) -> (Html, Vec<Html>) {
        let step = self.steps[at];
        let has_played = |playhead: &Playhead| playhead.at >= end_time(step).unwrap_or(playhead.end).min(playhead.end);
        let is_finished = self.playhead.is_none_or(has_played);
        let guess = self.position.guess.filter(|_| self.position.last_opened == Some(at));
        let guess = guess.zip(at.checked_sub(1)).map(|(guess, question)| {
            let choices = &self.steps[question].choices;
            match is_finished {
                true => verdict(choices[guess], (guess > 0).then_some(choices[0])),
                false => html! { <p class="verdict">{ dynamic_text(format!("You said “{}”.", choices[guess])) }</p> },
            }
        });
        let then = if is_finished { step.then } else { "" };
        let text = html! {
            <><div>{ for guess }</div><p class="say">{ with_terms(step.say) }{ " " }{ with_terms(then) }</p></>
        };
        (text, self.main_button(step.next, at + 1))
    }

    fn question(&self, at: usize) -> (Html, Vec<Html>) {
        let step = self.steps[at];
        let on_choose = self.on_go.reform(move |guess| (at + 1, Some(guess)));
        let text = html! { <p class="say">{ with_terms(step.say) }</p> };
        (text, choice_buttons(&step.choices, &choice_order(step), &on_choose))
    }

    fn taken_over(&self) -> (Html, Vec<Html>) {
        let at = self.position.last_opened.unwrap_or_default();
        let text = format!("You have taken over, so try anything you like. The story will wait at step {}.", at + 1);
        (html! { <p class="say">{ dynamic_text(text) }</p> }, self.main_button(RETURN, at))
    }

    fn summary(&self) -> (Html, Vec<Html>) {
        let sentences = content::story(self.layout.lab).into_iter().flat_map(|story| &story.learned);
        let text = html! {
            <div class="learned">
                <h2>{ LEARNED }</h2>
                <ol>{ for sentences.map(|sentence| html! { <li>{ with_terms(sentence) }</li> }) }</ol>
            </div>
        };
        let onclick = self.layout.switch_to(Mode::Challenges { starts: true });
        (text, vec![next_link(self.layout.lab), html! { <button type="button" {onclick}>{ TRY_CHALLENGE }</button> }])
    }
}

/// Returns the display order of a question's choices.
pub fn choice_order(question: &Step) -> Vec<usize> {
    shuffled(question.choices.len(), question.say)
}

/// Renders a button for each choice, in `order`. `on_choose` receives the index into `choices`.
pub fn choice_buttons(choices: &[&'static str], order: &[usize], on_choose: &Callback<usize>) -> Vec<Html> {
    let button = |&choice: &usize| {
        let onclick = on_choose.reform(move |_| choice);
        html! { <button type="button" class="guess" {onclick}>{ dynamic_text(choices[choice]) }</button> }
    };
    order.iter().map(button).collect()
}

/// Renders the verdict on a prediction. `correction` is the right choice if `guess` was wrong.
pub fn verdict(guess: &str, correction: Option<&str>) -> Html {
    match correction {
        None => html! { <p class="verdict right">{ icon(icon::TICK) }{ "You predicted it." }</p> },
        Some(correct) => {
            html! { <p class="verdict">{ dynamic_text(format!("You said “{guess}”. Correct: “{correct}”.")) }</p> }
        }
    }
}

//! The current part of a problem: its question, the controls for the answer, and the feedback.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Expected, Part, SetQuestion, names};
use crate::lab_kit::editing::editor_controls::sign;
use crate::study::problem::marking::Attempt;
use crate::study::question::Response;
use crate::ui::widgets::{dynamic_text, hint};

/// What a student can do in a part.
#[derive(Clone, PartialEq)]
pub enum Press {
    Answer(Response),
    /// Adds an option to the set, or removes it.
    Toggle(usize),
    Reveal,
}

/// A part with the work on it.
pub struct Question<'a> {
    pub part: &'a Part,
    pub attempt: &'a Attempt,
    /// The text field, if the answer is a number.
    pub field: &'a NodeRef,
    pub on_press: Callback<Press>,
}

impl Question<'_> {
    /// Returns the form's handler, which hands in what has been typed or picked.
    pub fn on_submit(&self) -> Callback<SubmitEvent> {
        let field = self.field.clone();
        let picked = self.attempt.picked;
        self.on_press.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let typed = field.cast::<HtmlInputElement>().map(|input| Response::Text(input.value()));
            Press::Answer(typed.unwrap_or(Response::Set(picked)))
        })
    }

    /// Renders the controls for the answer, unless the part is done.
    pub fn controls(&self) -> Html {
        let field = |unit: &'static str| {
            html! {
                <label class="reply">
                    <input ref={self.field} type="text" inputmode="decimal" autocomplete="off" aria-labelledby="part-question" />
                    { unit }
                </label>
            }
        };
        match &self.part.expected {
            _ if self.attempt.is_done => Html::default(),
            Expected::Probability(..) => field("such as 0.123456"),
            Expected::Time { unit, .. } | Expected::Count { unit, .. } => field(unit),
            Expected::Set(set) => self.toggles(set),
            Expected::Choice { options, .. } => {
                let option = |(nth, (text, _)): (usize, &(String, String))| {
                    self.button("guess", text, Press::Answer(Response::Choice(nth)))
                };
                html! { <div class="reply options">{ for options.iter().enumerate().map(option) }</div> }
            }
        }
    }

    fn toggles(&self, set: &SetQuestion) -> Html {
        let toggle = |(nth, name): (usize, &String)| {
            let is_picked = self.attempt.picked >> nth & 1 == 1;
            let onclick = self.on_press.reform(move |_| Press::Toggle(nth));
            html! { <button type="button" aria-pressed={is_picked.to_string()} {onclick}>{ name }</button> }
        };
        html! {
            <div class="reply toggles" role="group" aria-labelledby="part-question">{ for set.options.iter().enumerate().map(toggle) }</div>
        }
    }

    /// Renders the buttons of a part that is not done.
    pub fn moves(&self) -> Html {
        let (check, is_enabled) = match &self.part.expected {
            Expected::Choice { .. } => (None, false),
            Expected::Set(set) if self.attempt.picked == 0 => {
                let is_offered = set.may_be_empty && !self.attempt.log.contains(&Some(Response::Set(0)));
                (Some(if is_offered { "Answer “none”" } else { "Check" }), is_offered)
            }
            _ => (Some(if self.attempt.wrong.is_empty() { "Check" } else { "Check again" }), true),
        };
        html! {
            <>
                { for check.map(|name| html! { <button type="submit" class="primary" disabled={!is_enabled}>{ dynamic_text(name) }</button> }) }
                { self.button("", "Show the working", Press::Reveal) }
            </>
        }
    }

    /// Renders the verdict on the latest answer.
    pub fn feedback(&self) -> Html {
        let Attempt { wrong, notice, is_solved, is_done, picked, .. } = self.attempt;
        let (answer, is_example) = match &self.part.expected {
            Expected::Set(set) => (names(&set.options, *picked), !set.is_only),
            _ => (self.part.answer.clone(), false),
        };
        let mistake = wrong.last().and_then(|(_, mistake)| mistake.clone());
        if !is_done {
            let text = mistake.unwrap_or_else(|| {
                let given = wrong.last().map_or("", |(given, _)| given);
                format!("You answered {given}. Check your working, and try once more.")
            });
            let mistake = html! { <p class="mistake"><b>{ "Not quite. " }</b>{ dynamic_text(text) }</p> };
            return html! { <>{ for notice.clone().map(hint) }{ for (notice.is_none() && !wrong.is_empty()).then_some(mistake) }</> };
        }
        let right = if is_example { "One right answer" } else { "The answer" };
        let text = match wrong.last() {
            None if *is_solved => format!("Correct: {answer}."),
            _ if *is_solved => format!("Correct on the second try, so no mark: {answer}."),
            Some((said, _)) => format!("You said “{said}”. {right}: {answer}."),
            None => format!("{right}: {answer}."),
        };
        html! {
            <>
                <p class={classes!("verdict", is_solved.then_some("right"))}>{ for is_solved.then(|| sign(Some(true))) }{ dynamic_text(text) }</p>
                { for mistake.filter(|_| !is_solved).map(|why| hint(format!("About your answer: {why}"))) }
                { working(self.part) }
            </>
        }
    }

    fn button(&self, class: &'static str, name: &str, press: Press) -> Html {
        let onclick = self.on_press.reform(move |_| press.clone());
        html! { <button type="button" {class} {onclick}>{ name }</button> }
    }
}

/// Renders a part's working.
pub fn working(part: &Part) -> Html {
    html! { <div class="worked">{ for part.working.iter().map(|line| html! { <p>{ line.view() }</p> }) }</div> }
}

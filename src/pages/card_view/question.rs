//! Renders the controls for answering a card, and the feedback afterwards.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::answering::{CardController, Response};
use super::text;
use crate::content::{CardKind, Inline, feedback_for};
use crate::ui::evidence_link::run_link;
use crate::ui::flashcard::numeric::{number_field, number_result};
use crate::ui::flashcard::ordering::{ordering_question, ordering_result};
use crate::ui::flashcard::{choice_text, misconception_note};
use crate::ui::rich_text::{definition, rich_text};
use crate::ui::widgets::placeholder;

impl CardController {
    /// Renders the answer controls, or the marked answer.
    pub fn answer_view(&self) -> Html {
        match (&self.card.kind, self.response(), &*self.numeric) {
            (CardKind::Numeric(_), Some(response), Some(question)) => {
                let checked = if let Response::Number(checked) = response { Some(checked) } else { None };
                number_result(checked, self.card, question)
            }
            (CardKind::Numeric(numeric), None, Some(question)) => {
                let (typed, error) = (self.typed.setter(), self.error.setter());
                let on_type = Callback::from(move |text| {
                    typed.set(text);
                    error.set(String::new());
                });
                let (controller, question, unit) = (self.clone(), question.clone(), numeric.unit);
                let on_check = Callback::from(move |()| controller.check_number(&question, unit));
                number_field(&self.typed, &self.error, unit, on_type, &on_check)
            }
            (CardKind::Order(steps), Some(Response::Order(order)), _) => ordering_result(steps, order),
            (CardKind::Order(steps), Some(_), _) => ordering_result(steps, &[]),
            (CardKind::Order(steps), None, _) => {
                ordering_question(steps, &self.arrangement, &self.arrangement.setter())
            }
            (CardKind::Choice | CardKind::Predict(_), ..) => self.choices_view(),
            (CardKind::Recall | CardKind::Numeric(_), None, _) => self.notes_field(),
            (CardKind::Recall | CardKind::Numeric(_), Some(_), _) => self.model_answer(),
        }
    }

    /// Renders the choices. Afterwards they are marked in words, not by colour alone.
    fn choices_view(&self) -> Html {
        let response = self.response();
        let choice = |(index, choice): (usize, &usize)| {
            let (class, mark) = match response {
                None => ("", ""),
                Some(_) if *choice == 0 => ("right", "✓ Correct"),
                Some(response) if *response == Response::Chosen(index) => ("wrong", "✗ You said"),
                Some(_) => ("unused", ""),
            };
            html! {
                <li key={index}>
                    <button type="button" class={classes!("choice", class)} aria-keyshortcuts={letter(index)}
                        disabled={response.is_some()} onclick={self.on_click(move |card| card.choose(index))}>
                        <span>{ definition(choice_text(self.card, *choice)) }</span>
                        <span key={mark} class="mark">{ mark }</span>
                    </button>
                </li>
            }
        };
        html! { <ul class="choices" aria-label="Choices">{ for self.order.iter().enumerate().map(choice) }</ul> }
    }

    fn notes_field(&self) -> Html {
        let typed = self.typed.setter();
        let oninput = Callback::from(move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        });
        html! {
            <textarea class="notes" aria-label="Your notes (optional)" placeholder="Say it aloud, or jot it down here."
                value={(*self.typed).clone()} {oninput} />
        }
    }

    /// Renders a recall card's answer, as points to tick if it makes several.
    fn model_answer(&self) -> Html {
        let point = |(index, point): (usize, &Vec<Inline>)| {
            let (ticked, is_ticked) = (self.ticked.clone(), self.ticked.contains(&index));
            let onchange = Callback::from(move |_: Event| {
                let others = ticked.iter().copied().filter(|other| *other != index);
                ticked.set(others.chain((!is_ticked).then_some(index)).collect());
            });
            html! {
                <label key={index} class="choice point" data-key={letter(index)}>
                    <span>{ definition(point) }</span>
                    <input type="checkbox" checked={is_ticked} aria-keyshortcuts={letter(index)} {onchange} />
                </label>
            }
        };
        let points = text::points(&self.card.answer);
        html! {
            <div class="model-answer" role="status">
                <p class="own-notes" hidden={self.typed.trim().is_empty()}><b>{ "You wrote: " }</b>{ self.typed.trim() }</p>
                if points.is_empty() {
                    <p class="choice point right">{ rich_text(&self.card.answer) }</p>
                } else {
                    <p class="hint">{ "Model answer: tick the points you made." }</p>
                    { for points.iter().enumerate().map(point) }
                }
            </div>
        }
    }

    /// Renders the explanation, and the correction of a wrong choice.
    pub fn feedback_view(&self, why: &[Inline]) -> Html {
        let feedback = (*self.revealed).as_ref().map(|revealed| {
            let verdict = match revealed.response {
                Response::Recalled => "",
                _ if revealed.is_right() => "Correct. ",
                _ => "Not correct. ",
            };
            let wrong = self.distractor(&revealed.response);
            html! {
                <>
                    <p class="hidden-name">{ verdict }</p>
                    <p class="why" hidden={why.is_empty()}><b>{ "Why: " }</b>{ rich_text(why) }</p>
                    { wrong.and_then(feedback_for).map_or_else(placeholder, |note| misconception_note(note, rich_text)) }
                    { run_link(wrong.and_then(|wrong| wrong.refuted.as_ref()), "See why it’s wrong") }
                </>
            }
        });
        html! { <div class="feedback" role="status">{ for feedback }</div> }
    }
}

/// Returns the letter of a choice or point, which is also its shortcut.
fn letter(index: usize) -> Option<String> {
    ('A'..='Z').nth(index).map(String::from)
}

//! Renders a flashcard: the question, then the result, the explanation and the evidence.

use yew::prelude::*;

use super::answering::{CardController, CardStage, Response, Revealed};
use super::choice_text;
use super::ratings::ratings;
use crate::content::{Card, CardKind, Feedback, feedback_for, plain};
use crate::platform::markup::html;
use crate::study::progress::Rating;
use crate::ui::evidence_link::{evidence_link, run_link};
use crate::ui::flashcard::choices::{Choices, choices};
use crate::ui::flashcard::numeric::{number_field, number_result};
use crate::ui::flashcard::ordering::{ordering_question, ordering_result};
use crate::ui::flashcard::prediction_iframe::{PredictionIframe, PredictionOutcome};
use crate::ui::rich_text::rich_text;
use crate::ui::widgets::placeholder;

impl CardController {
    /// Renders the answer controls, or the result once answered.
    pub fn view(&self) -> Html {
        match (&self.card.kind, &*self.stage, &*self.numeric) {
            (
                CardKind::Numeric(_),
                CardStage::Revealed(Revealed { response: Response::Number(checked), .. }),
                Some(question),
            ) => number_result(checked, self.card, question),
            (CardKind::Numeric(numeric), _, Some(question)) => {
                let (typed, error) = (self.typed.setter(), self.error.setter());
                let on_type = Callback::from(move |text| {
                    typed.set(text);
                    error.set(String::new());
                });
                let (controller, question, unit) = (self.clone(), question.clone(), numeric.unit);
                let on_check = Callback::from(move |()| controller.check_number(&question, unit));
                number_field(&self.typed, &self.error, unit, on_type, &on_check)
            }
            (CardKind::Order(steps), CardStage::Revealed(Revealed { response: Response::Order(order), .. }), _) => {
                ordering_result(steps, order)
            }
            (CardKind::Order(steps), ..) => {
                let controller = self.clone();
                let on_check = Callback::from(move |_: MouseEvent| controller.check_order());
                ordering_question(steps, &self.arrangement, &self.arrangement.setter(), &on_check)
            }
            (CardKind::Choice | CardKind::Predict(_), ..) => self.choices_view(),
            (CardKind::Recall | CardKind::Numeric(_), stage, _) => {
                let controller = self.clone();
                recall_view(self.card, stage, Callback::from(move |_| controller.reveal()))
            }
        }
    }

    /// Renders the choices and, for a prediction, the run's outcome.
    fn choices_view(&self) -> Html {
        let chosen = match &*self.stage {
            CardStage::Revealed(revealed) => revealed.response.choice(),
            CardStage::Thinking | CardStage::Running(_) => None,
        };
        let outcome = match &*self.stage {
            CardStage::Revealed(Revealed { response: Response::Predicted(_, outcome), .. }) => Some(*outcome),
            _ => None,
        };
        let actual = outcome.map_or(0, |outcome| outcome.choice);
        let texts = self.order.iter().map(|at| rich_text(choice_text(self.card, *at))).collect();
        let correct = self.order.iter().position(|at| *at == actual).unwrap_or_default();
        let controller = self.clone();
        let on_choose = Callback::from(move |index| controller.choose(index));
        let question = Choices { label: "Choices", texts, correct, chosen };
        let list = match &*self.stage {
            CardStage::Running(predicted) => predicted_view(&question, *predicted),
            _ => choices(&question, &on_choose),
        };
        let wrong = chosen.filter(|chosen| *chosen != correct).and_then(|chosen| self.distractor(chosen));
        html! {
            <div>
                { list }
                { match self.card.kind {
                    CardKind::Predict(_) => html! { <p class="outcome" role="status">{ outcome.and_then(|it| self.outcome_text(it)) }</p> },
                    _ => placeholder(),
                } }
                { note_view(wrong.and_then(feedback_for)) }
            </div>
        }
    }

    fn outcome_text(&self, outcome: PredictionOutcome) -> Option<String> {
        let CardStage::Revealed(Revealed { response: Response::Predicted(predicted, _), .. }) = &*self.stage else {
            return None;
        };
        let text = |at: usize| plain(choice_text(self.card, at));
        let actual = text(outcome.choice);
        let by = if outcome.is_observed { "The run shows" } else { "The lab did not come in time; such a run shows" };
        Some(match self.order[*predicted] == outcome.choice {
            true => format!("{by} what you predicted: {actual}."),
            false => format!("{by}: {actual}. You predicted: {}.", text(self.order[*predicted])),
        })
    }

    /// Renders the embedded run once a prediction has been made. On wide pages it is next to the question.
    pub fn run_view(&self) -> Html {
        let CardKind::Predict(predict) = &self.card.kind else { return placeholder() };
        let predicted = match &*self.stage {
            CardStage::Running(index)
            | CardStage::Revealed(Revealed { response: Response::Predicted(index, _), .. }) => *index,
            _ => return html! { <p class="run-place squared">{ "Choose first. Then the run plays here." }</p> },
        };
        let controller = self.clone();
        let on_outcome = Callback::from(move |outcome| controller.finish_prediction(predicted, outcome));
        html! { <PredictionIframe {predict} {on_outcome} /> }
    }

    /// Renders the explanation, the evidence links and the rating buttons.
    pub fn feedback_view(&self, on_rate: &Callback<Rating>) -> Html {
        let CardStage::Revealed(revealed) = &*self.stage else { return html! { <div hidden=true></div> } };
        let card = self.card;
        let question = (*self.numeric).as_ref();
        let explanation = question.map_or_else(|| card.why.clone(), |question| question.text(&card.why));
        let evidence = question.zip(card.evidence.as_ref()).map(|(question, evidence)| question.evidence(evidence));
        let evidence =
            evidence.as_ref().or(card.evidence.as_ref()).filter(|_| !matches!(card.kind, CardKind::Predict(_)));
        let wrong = revealed.response.choice().and_then(|index| self.order[index].checked_sub(1));
        let refuted = wrong.and_then(|at| card.distractors[at].refuted.as_ref());
        html! {
            <div class="after">
                if !explanation.is_empty() {
                    <p>{ rich_text(&explanation) }</p>
                } else {
                    <p hidden=true></p>
                }
                { run_link(refuted, "See why it’s wrong") }
                { evidence_link(evidence) }
                if self.is_practice {
                    <p hidden=true></p>
                } else if self.can_rate(revealed) {
                    { ratings(revealed, on_rate) }
                } else {
                    <p class="self-mark">{ "Not known yet. You’ll see it again today." }</p>
                }
            </div>
        }
    }
}

/// Renders the disabled choices while the run is in progress, with the prediction marked.
fn predicted_view(question: &Choices, predicted: usize) -> Html {
    let choice = |(at, text): (usize, &Html)| {
        let mark = if at == predicted { "Your prediction: " } else { "" };
        html! {
            <li key={at}>
                <button type="button" class="choice" disabled=true>
                    <span class="mark">{ mark }</span><span>{ text.clone() }</span>
                </button>
            </li>
        }
    };
    html! { <ul class="choices" aria-label={question.label}>{ for question.texts.iter().enumerate().map(choice) }</ul> }
}

/// Renders a recall card's answer, or the button that reveals it.
fn recall_view(card: &Card, stage: &CardStage, onclick: Callback<MouseEvent>) -> Html {
    match stage {
        CardStage::Thinking | CardStage::Running(_) => {
            html! { <p><button type="button" {onclick}>{ "Reveal the answer" }</button></p> }
        }
        CardStage::Revealed(_) => html! { <div class="answer" role="status"><p>{ rich_text(&card.answer) }</p></div> },
    }
}

/// Renders the explanation of why a choice is wrong.
fn note_view(note: Option<Feedback<'_>>) -> Html {
    html! {
        <div role="status">
            if let Some(note) = note {
                <p class="misconception">
                    <strong>{ note.quoted() }</strong>
                    { rich_text(note.because) }
                </p>
            } else {
                <p hidden=true></p>
            }
        </div>
    }
}

//! Renders a flashcard: the question, then the result, the explanation and the evidence.

use yew::prelude::*;

use super::answering::{Answering, Given, Revealed, Stage};
use super::choice_text;
use super::ratings::ratings;
use crate::content::{Card, Kind, Note, note_on, plain};
use crate::study::progress::Rating;
use crate::ui::evidence_link::{evidence_link, run_link};
use crate::ui::flashcard::choices::{Choices, choices};
use crate::ui::flashcard::numeric::{number_field, number_result};
use crate::ui::flashcard::ordering::{arranged_result, to_arrange};
use crate::ui::flashcard::prediction_iframe::{FrameOutcome, RunFrame};
use crate::ui::rich_text::rich_text;
use crate::ui::widgets::nothing;

impl Answering {
    /// Renders the answer controls, or the result once answered.
    pub fn view(&self) -> Html {
        match (&self.card.kind, &*self.stage, &*self.asked) {
            (Kind::Numeric(_), Stage::Revealed(Revealed { given: Given::Number(checked), .. }), Some(asked)) => {
                number_result(checked, self.card, asked)
            }
            (Kind::Numeric(numeric), _, Some(asked)) => {
                let (typed, fault) = (self.typed.setter(), self.fault.setter());
                let on_type = Callback::from(move |text| {
                    typed.set(text);
                    fault.set(String::new());
                });
                let (answering, asked, unit) = (self.clone(), asked.clone(), numeric.unit);
                let on_check = Callback::from(move |()| answering.check_number(&asked, unit));
                number_field(&self.typed, &self.fault, unit, on_type, &on_check)
            }
            (Kind::Order(steps), Stage::Revealed(Revealed { given: Given::Order(order), .. }), _) => {
                arranged_result(steps, order)
            }
            (Kind::Order(steps), ..) => {
                let answering = self.clone();
                let on_check = Callback::from(move |_: MouseEvent| answering.check_order());
                to_arrange(steps, &self.arranged, &self.arranged.setter(), &on_check)
            }
            (Kind::Choice | Kind::Predict(_), ..) => self.offered(),
            (Kind::Recall | Kind::Numeric(_), stage, _) => {
                let answering = self.clone();
                revealed(self.card, stage, Callback::from(move |_| answering.reveal()))
            }
        }
    }

    /// Renders the choices and, for a prediction, the run's outcome.
    fn offered(&self) -> Html {
        let chosen = match &*self.stage {
            Stage::Revealed(shown) => shown.given.choice(),
            Stage::Thinking | Stage::Running(_) => None,
        };
        let outcome = match &*self.stage {
            Stage::Revealed(Revealed { given: Given::Predicted(_, outcome), .. }) => Some(*outcome),
            _ => None,
        };
        let happened = outcome.map_or(0, |outcome| outcome.choice);
        let texts = self.order.iter().map(|at| rich_text(choice_text(self.card, *at))).collect();
        let correct = self.order.iter().position(|at| *at == happened).unwrap_or_default();
        let answering = self.clone();
        let on_choose = Callback::from(move |shown| answering.choose(shown));
        let offered = Choices { label: "Choices", texts, correct, chosen };
        let list = match &*self.stage {
            Stage::Running(predicted) => predicted_view(&offered, *predicted),
            _ => choices(&offered, &on_choose),
        };
        let wrong = chosen.filter(|chosen| *chosen != correct).and_then(|chosen| self.wrong(chosen));
        html! {
            <div>
                { list }
                { match self.card.kind {
                    Kind::Predict(_) => html! { <p class="outcome" role="status">{ outcome.and_then(|it| self.said_of(it)) }</p> },
                    _ => nothing(),
                } }
                { note_view(wrong.and_then(note_on)) }
            </div>
        }
    }

    fn said_of(&self, outcome: FrameOutcome) -> Option<String> {
        let Stage::Revealed(Revealed { given: Given::Predicted(predicted, _), .. }) = &*self.stage else { return None };
        let text = |at: usize| plain(choice_text(self.card, at));
        let happened = text(outcome.choice);
        let by = if outcome.is_seen { "The run shows" } else { "The lab did not come in time; such a run shows" };
        Some(match self.order[*predicted] == outcome.choice {
            true => format!("{by} what you predicted: {happened}."),
            false => format!("{by}: {happened}. You predicted: {}.", text(self.order[*predicted])),
        })
    }

    /// Renders the embedded run once a prediction has been made. On wide pages it is next to the question.
    pub fn run(&self) -> Html {
        let Kind::Predict(predict) = &self.card.kind else { return nothing() };
        let predicted = match &*self.stage {
            Stage::Running(shown) | Stage::Revealed(Revealed { given: Given::Predicted(shown, _), .. }) => *shown,
            _ => return html! { <p class="run-place squared">{ "Choose first. Then the run plays here." }</p> },
        };
        let answering = self.clone();
        let on_outcome = Callback::from(move |outcome| answering.settle(predicted, outcome));
        html! { <RunFrame {predict} {on_outcome} /> }
    }

    /// Renders the explanation, the evidence links and the rating buttons.
    pub fn after(&self, on_rate: &Callback<Rating>) -> Html {
        let Stage::Revealed(shown) = &*self.stage else { return html! { <div hidden=true></div> } };
        let card = self.card;
        let asked = (*self.asked).as_ref();
        let why = asked.map_or_else(|| card.why.clone(), |asked| asked.text(&card.why));
        let evidence = asked.zip(card.evidence.as_ref()).map(|(asked, evidence)| asked.evidence(evidence));
        let evidence = evidence.as_ref().or(card.evidence.as_ref()).filter(|_| !matches!(card.kind, Kind::Predict(_)));
        let wrong = shown.given.choice().and_then(|shown| self.order[shown].checked_sub(1));
        let refuted = wrong.and_then(|at| card.distractors[at].refuted.as_ref());
        html! {
            <div class="after">
                if !why.is_empty() {
                    <p>{ rich_text(&why) }</p>
                } else {
                    <p hidden=true></p>
                }
                { run_link(refuted, "See why it’s wrong") }
                { evidence_link(evidence) }
                if self.is_practice {
                    <p hidden=true></p>
                } else if self.is_rated(shown) {
                    { ratings(shown, on_rate) }
                } else {
                    <p class="self-mark">{ "Not known yet. You’ll see it again today." }</p>
                }
            </div>
        }
    }
}

/// Renders the disabled choices while the run is in progress, with the prediction marked.
fn predicted_view(offered: &Choices, predicted: usize) -> Html {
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
    html! { <ul class="choices" aria-label={offered.label}>{ for offered.texts.iter().enumerate().map(choice) }</ul> }
}

/// Renders a recall card's answer, or the button that reveals it.
fn revealed(card: &Card, stage: &Stage, onclick: Callback<MouseEvent>) -> Html {
    match stage {
        Stage::Thinking | Stage::Running(_) => {
            html! { <p><button type="button" {onclick}>{ "Reveal the answer" }</button></p> }
        }
        Stage::Revealed(_) => html! { <div class="answer" role="status"><p>{ rich_text(&card.answer) }</p></div> },
    }
}

/// Renders the explanation of why a choice is wrong.
fn note_view(note: Option<Note<'_>>) -> Html {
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

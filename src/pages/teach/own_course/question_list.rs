//! Shows questions to a lecturer: each with its kind, its answers and its place in a list.

use faultline_lab_kit::problem_link;
use faultline_platform::browser;
use faultline_platform::content::{Card, CardKind, plain};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::use_site;
use faultline_platform::route::Route;
use faultline_study::exam::Askable;
use faultline_study::practice::NumericQuestion;
use faultline_study::problem::ProblemKind;
use faultline_ui::icon;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::pages::teach::own_work::icon_button;

/// A card's answers as plain text.
pub struct CardAnswers {
    /// The right answer, or the steps in their right order.
    pub right: Vec<String>,
    pub wrong: Vec<String>,
}

impl CardAnswers {
    /// Lists the answers, with the numbers of `seed`.
    pub fn new(card: &'static Card, seed: u64) -> CardAnswers {
        let right = match (&card.kind, NumericQuestion::from_card(card, seed)) {
            (CardKind::Order(steps), _) => steps.iter().map(|step| plain(step)).collect(),
            (_, Some(numeric)) => vec![numeric.answer_text()],
            (_, None) => vec![plain(&card.answer)],
        };
        CardAnswers { right, wrong: card.distractors.iter().map(|choice| plain(&choice.text)).collect() }
    }
}

/// Names a question's kind and its topic.
pub fn label(question: Askable) -> String {
    let kind = match question {
        Askable::Problem(kind) => format!("Problem, {}", pluralise(kind.n_parts, "mark")),
        Askable::Card(_, card) => match card.kind {
            CardKind::Recall => "Explanation",
            CardKind::Choice | CardKind::Predict(_) => "Multiple choice",
            CardKind::Numeric(_) => "Calculation",
            CardKind::Order(_) => "Steps in order",
        }
        .to_owned(),
    };
    format!("{kind} · {}", question.topic().title)
}

/// Says how many questions and marks there are.
pub fn size(questions: &[Askable]) -> String {
    let n_marks: usize = questions.iter().map(|it| it.n_marks()).sum();
    format!("{}, {}", pluralise(questions.len(), "question"), pluralise(n_marks, "mark"))
}

/// Renders a question with the numbers of `seed`, followed by its kind and its topic.
pub fn question_text(question: Askable, seed: u64) -> Html {
    html! { <span>{ question.summary(seed) }{ " " }<span class="soft">{ label(question) }</span></span> }
}

/// Renders a fold with a card's answers, or a link to an example of a problem.
pub fn question_answers(question: Askable, seed: u64) -> Html {
    let card = match question {
        Askable::Card(_, card) => card,
        Askable::Problem(kind) => return html! { <Example {kind} {seed} /> },
    };

    let CardAnswers { right, wrong } = CardAnswers::new(card, seed);
    let summary = if wrong.is_empty() { "Answer" } else { "Choices" };
    let answers = if matches!(card.kind, CardKind::Order(_)) {
        html! { <ol>{ for right.iter().map(|step| html! { <li>{ step }</li> }) }</ol> }
    } else {
        html! {
            <ul>
                { for right.iter().map(|text| html! { <li class="right"><b>{ "✓ Right: " }</b>{ text }</li> }) }
                { for wrong.iter().map(|text| html! { <li>{ "✗ Wrong: " }{ text }</li> }) }
            </ul>
        }
    };
    html! { <details class="question-answers"><summary>{ summary }</summary>{ answers }</details> }
}

#[derive(Properties, PartialEq)]
struct ExampleProps {
    kind: &'static ProblemKind,
    seed: u64,
}

/// A link that opens a problem of this kind in a new tab.
#[component]
fn Example(ExampleProps { kind, seed }: &ExampleProps) -> Html {
    let href = use_site().href(&Route::lab(kind.lab), &problem_link::numbered(kind.number(*seed)));
    html! { <a class="question-answers" {href} target="_blank">{ "See an example" }</a> }
}

/// Renders the questions in their order, with the numbers of `seed`. With `on_order`, they can be moved.
pub fn question_list(questions: &[Askable], seed: u64, on_order: Option<&Callback<Vec<Askable>>>) -> Html {
    let rows = questions.iter().enumerate().map(|(at, question)| {
        html! {
            <li key={question.id()}>
                <div class="question-row">
                    <div>{ question_text(*question, seed) }{ question_answers(*question, seed) }</div>
                    { for on_order.map(|on_order| move_buttons(questions, at, on_order)) }
                </div>
            </li>
        }
    });

    html! {
        <div class="question-list" hidden={questions.is_empty()}>
            <p><b>{ dynamic_text(size(questions)) }</b></p>
            <ol tabindex="0" aria-label="The questions">{ for rows }</ol>
        </div>
    }
}

fn move_buttons(questions: &[Askable], at: usize, on_order: &Callback<Vec<Askable>>) -> Html {
    let below = Some(at + 1).filter(|below| *below < questions.len());
    let on_up = at.checked_sub(1).map(|to| on_move(questions, [at, to], on_order));
    let on_down = below.map(|to| on_move(questions, [at, to], on_order));

    html! {
        <div class="question-moves">
            { icon_button(icon::UP, format!("Move question {} up", at + 1), on_up) }
            { icon_button(icon::DOWN, format!("Move question {} down", at + 1), on_down) }
        </div>
    }
}

fn on_move(questions: &[Askable], [from, to]: [usize; 2], on_order: &Callback<Vec<Askable>>) -> Callback<MouseEvent> {
    let mut moved = questions.to_vec();
    moved.swap(from, to);

    // Moving a row in the document takes the focus from its button.
    let button = if to < from { "first-child" } else { "last-child" };
    let selector = format!(".homework-form .question-list > ol > :nth-child({}) .question-moves > :{button}", to + 1);
    on_order.reform(move |_| {
        browser::focus_after_render(selector.clone(), browser::focus);
        moved.clone()
    })
}

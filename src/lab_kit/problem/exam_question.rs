//! Generated exam questions in a lab's Play mode. `exam=7` always asks the same question.
//!
//! The generator is a chunk of its own. While a question is open, the picture shows its scene without the results.
//! Answering loads the scene into the lab, where it can be edited.

use std::rc::Rc;

use yew::prelude::*;

use crate::lab_kit::editing::editor_controls::{action_button, sign};
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::setting::Config;
use crate::platform::browser;
use crate::ui::lazy::{LazyView, use_lazy_fn};
use crate::ui::widgets::dynamic_text;

/// The label of the setting `exam`.
pub const EXAM_LABEL: &str = "Exam question number (0 for none)";
/// The largest number of a question.
pub const EXAM_MAX: u32 = 9_999_999;

/// A multiple-choice question about a lab's picture.
#[derive(Debug, Clone, PartialEq)]
pub struct Question<C> {
    pub text: String,
    pub choices: Vec<String>,
    /// Index into `choices`.
    pub correct: usize,
    /// Shown after the answer.
    pub why: String,
    pub scene: C,
    /// The parts of the picture that the question is about, or `None` if the picture would give the answer away.
    pub marked: Option<Vec<usize>>,
}

impl<C> Question<C> {
    /// Formats the question and its answer for a report.
    pub fn report(&self) -> String {
        format!(
            "Question: {}\nChoices: {}\nAnswer: {}",
            self.text,
            self.choices.join(" / "),
            self.choices[self.correct]
        )
    }
}

/// A configuration with the number of its exam question, which is 0 if there is none.
pub trait ExamConfig: Config {
    fn exam_mut(&mut self) -> &mut u32;
}

/// The state of a lab's exam question.
pub struct Exam<C> {
    /// The question, while it waits for an answer.
    pub open: Option<Rc<Question<C>>>,
    /// Whether the results must be hidden. The question may still be loading.
    pub is_asking: bool,
    /// The question and its choices, if the configuration has one.
    pub panel: Option<Html>,
}

/// Asks question `number` of the lab's generator.
#[hook]
pub fn use_exam<C: ExamConfig>(
    session: &Session<C>,
    number: u32,
    generator: &'static LazyView<u32, Question<C>>,
) -> Exam<C> {
    let generate = use_lazy_fn(generator, number > 0);
    let ready = generate.as_ref().ok().copied().filter(|_| number > 0);
    let question = use_memo((number, ready.is_some()), |_| ready.map(|generate| Rc::new(generate(&number))));
    let answered = use_state(|| None::<(u32, usize)>);
    let choice = answered.filter(|(answered, _)| *answered == number).map(|(_, choice)| choice);
    use_effect_with((question.is_some(), number, choice), |_| {
        browser::focus_if_lost(".exam-question .moves > :first-child");
    });
    let panel = match &*question {
        None => generate.err().filter(|_| number > 0),
        Some(question) => {
            let (editor, scene, setter) = (session.clone(), question.scene.clone(), answered.setter());
            let on_choose = Callback::from(move |choice| {
                let mut scene = scene.clone();
                *scene.exam_mut() = number;
                editor.edit(scene);
                setter.set(Some((number, choice)));
            });
            let can_go = !session.access.locks("exam");
            let session = session.clone();
            let on_go = Callback::from(move |to| session.change(false, move |config| *config.exam_mut() = to));
            Some(panel(number, question, choice, &on_choose, can_go.then_some(&on_go)))
        }
    };
    Exam { open: (*question).clone().filter(|_| choice.is_none()), is_asking: number > 0 && choice.is_none(), panel }
}

fn panel<C>(
    number: u32,
    question: &Question<C>,
    choice: Option<usize>,
    on_choose: &Callback<usize>,
    on_go: Option<&Callback<u32>>,
) -> Html {
    let button = |(nth, text): (usize, &String)| {
        html! { <button key={text.clone()} type="button" class="guess" onclick={on_choose.reform(move |_| nth)}>{ text }</button> }
    };
    let verdict = choice.map(|choice| {
        let (is_right, correct) = (choice == question.correct, &question.choices[question.correct]);
        let text = match is_right {
            true => format!("Correct: {correct}."),
            false => format!("You said “{}”. Correct: “{correct}”.", question.choices[choice]),
        };
        html! {
            <>
                <p class={classes!("verdict", if is_right { "right" } else { "wrong" })}>{ sign(Some(is_right)) }{ dynamic_text(text) }</p>
                <p>{ dynamic_text(question.why.clone()) }</p>
            </>
        }
    });
    let go = |to: u32| on_go.map(|on_go| on_go.reform(move |()| to));
    let (class, next) = if choice.is_some() { ("primary", "Next question") } else { ("plain", "Skip this question") };
    html! {
        <div class="exam-question">
            <div aria-live="polite"><p class="say">{ dynamic_text(question.text.clone()) }</p><div>{ for verdict }</div></div>
            <div key={format!("{number} {}", choice.is_some())} class="moves">
                { for question.choices.iter().enumerate().filter(|_| choice.is_none()).map(button) }
                { action_button(class, next, go(number % EXAM_MAX + 1)) }
                { action_button("plain", "Leave the questions", go(0)) }
            </div>
        </div>
    }
}

/// Renders the button that asks a random question. An embed with locks has none, because a question replaces the run.
pub fn exam_button<C: ExamConfig>(session: &Session<C>) -> Html {
    let is_offered = session.access.can_replace_scene;
    let session = session.clone();
    let start = Callback::from(move |()| {
        let number = browser::new_seed().unwrap_or_default() as u32 + 1;
        let mut scene = session.config.clone();
        *scene.exam_mut() = number;
        scene.clear_fingerprint();
        session.play(scene);
    });
    action_button("exam-start", "Try exam questions", is_offered.then_some(start))
}

//! One interview question: predict, watch the run, answer aloud, then self-grade against the model answer.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::Questions;
use super::run_view::{RunStage, RunView};
use super::session::{PrepSession, QueuedQuestion};
use crate::content::{Card, plain};
use crate::platform::browser;
use crate::platform::markup::html;
use crate::study::progress::{AnswerMode, Rating};
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::answer_event::AnswerEvent;
use crate::ui::flashcard::choice_text;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};
use crate::ui::rich_text::rich_text;

/// Time allowed for the spoken answer, in milliseconds.
const SPEAK_MS: u32 = 30_000;

/// The current phase of a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    Predict,
    Watch,
    Speak,
    Compare,
}

#[derive(Properties, PartialEq)]
pub struct QuestionProps {
    pub questions: Questions,
    pub turn: QueuedQuestion,
    pub session: PrepSession,
    pub on_change: Callback<PrepSession>,
}

/// State shared by a question's event handlers.
#[derive(Clone)]
struct QuestionState {
    card: &'static Card,
    /// Choice indices in display order. Index 0 is the correct answer.
    order: Vec<usize>,
    phase: UseStateHandle<Phase>,
    chosen: UseStateHandle<Option<usize>>,
    session: PrepSession,
    on_change: Callback<PrepSession>,
}

impl QuestionState {
    /// Records the prediction and starts the run. Only the first prediction counts.
    fn predict(&self, position: usize) {
        if *self.phase != Phase::Predict {
            return;
        }
        let is_right = self.order[position] == 0;
        let rating = if is_right { Rating::Good } else { Rating::Again };
        let (given, expected) = (plain(choice_text(self.card, self.order[position])), plain(&self.card.answer));
        let (card, mode) = (self.card.id.as_str(), AnswerMode::Prediction);
        AnswerEvent { card, mode, is_right: Some(is_right), rating, given: &given, expected: &expected }.post();
        let mut session = self.session.clone();
        session.record_prediction(is_right);
        self.chosen.set(Some(position));
        self.phase.set(Phase::Watch);
        self.on_change.emit(session);
        // The focused button has just been disabled.
        browser::focus("h1");
    }

    fn self_grade(&self, is_recalled: bool) {
        let mut session = self.session.clone();
        session.record_answer(is_recalled);
        self.on_change.emit(session);
    }

    fn on_key(&self, event: &KeyboardEvent) {
        match (*self.phase, shortcut_for(event)) {
            (Phase::Predict, Some(Shortcut::Digit(at))) if at < self.order.len() => self.predict(at),
            (Phase::Watch, Some(Shortcut::Continue)) => self.phase.set(Phase::Speak),
            (Phase::Compare, Some(Shortcut::Digit(at @ (0 | 1)))) => self.self_grade(at == 0),
            _ => return,
        }
        event.prevent_default();
    }
}

#[component]
pub fn QuestionView(props: &QuestionProps) -> Html {
    let QueuedQuestion { question, is_full } = props.turn;
    let (card, interview) = (&props.questions.cards[question], &props.questions.interview[question]);
    let state = QuestionState {
        card,
        order: shuffled(card.distractors.len() + 1, &card.id),
        phase: use_state(|| if is_full { Phase::Predict } else { Phase::Speak }),
        chosen: use_state(|| None),
        session: props.session.clone(),
        on_change: props.on_change.clone(),
    };
    let phase = *state.phase;
    let is_time_up = use_state(|| false);
    {
        let is_time_up = is_time_up.setter();
        use_effect_with(phase, move |phase| {
            let timer = (*phase == Phase::Speak).then(|| Timeout::new(SPEAK_MS, move || is_time_up.set(true)));
            if matches!(phase, Phase::Speak | Phase::Compare) {
                browser::focus(".speak .primary");
            }
            move || drop(timer)
        });
    }
    use_effect_with((), |()| {
        // Clicking outside any control drops the focus, which the keyboard shortcuts need.
        let document = browser::document().expect("effects run in a browser");
        browser::focus_if_lost("h1");
        let listener = EventListener::new(&document, "click", |_| browser::focus_if_idle("h1"));
        move || drop(listener)
    });
    let for_key = state.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| for_key.on_key(&event));
    let on_answer = {
        let phase = state.phase.setter();
        Callback::from(move |()| phase.set(Phase::Speak))
    };
    let stage = match phase {
        Phase::Predict => RunStage::Question,
        Phase::Watch => RunStage::Run,
        Phase::Speak | Phase::Compare => RunStage::Answer,
    };
    let class = match phase {
        Phase::Predict | Phase::Watch => "turn",
        Phase::Speak => "turn says",
        Phase::Compare => "turn says ours",
    };
    let interviewer_question = html! {
        <>
            <p class="meta">{ "The interviewer asks" }</p>
            <p class="asks">{ format!("“{}”", interview.question) }</p>
        </>
    };
    let phase_view = match phase {
        Phase::Predict => html! {},
        Phase::Watch => {
            let skip = on_answer.reform(|_: MouseEvent| ());
            html! {
                <p class="watching">
                    { "Watch … " }<button type="button" class="plain" onclick={skip}>{ "Skip to the answer" }</button>
                </p>
            }
        }
        Phase::Speak => {
            let phase = state.phase.setter();
            let onclick = Callback::from(move |_: MouseEvent| phase.set(Phase::Compare));
            html! {
                <>
                    { explanation(&state) }
                    <div class="speak">
                        { interviewer_question }
                        <p class="meta">
                            { if *is_time_up { "Done? Compare it with ours." } else { "Say it aloud. Take 30 seconds." } }
                        </p>
                        <svg class="half-a-minute" viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true">
                            <path d="M0 2H100" /><path class="gone" pathLength="100" d="M0 2H100" />
                        </svg>
                        <button type="button" class="primary" {onclick}>{ "Show ours" }</button>
                    </div>
                </>
            }
        }
        Phase::Compare => {
            let (for_yes, for_no) = (state.clone(), state.clone());
            html! {
                <div class="speak">
                    { interviewer_question }
                    <p class="ours">{ rich_text(&interview.model_answer) }</p>
                    <p class="meta">{ "Did you say what is underlined?" }</p>
                    <p class="actions">
                        <button type="button" class="primary" aria-keyshortcuts="1" onclick={move |_: MouseEvent| for_yes.self_grade(true)}>
                            { "I said it" }
                        </button>
                        <button type="button" aria-keyshortcuts="2" onclick={move |_: MouseEvent| for_no.self_grade(false)}>
                            { "Not quite" }
                        </button>
                    </p>
                </div>
            }
        }
    };
    html! {
        <div {class} {onkeydown}>
            <section class="ask" aria-label="The question">
                <h1 tabindex="-1" class={(!is_full).then_some("hidden-name")}>{ rich_text(&card.prompt) }</h1>
                if is_full {
                    { choice_list(&state) }
                }
                <div class="after" aria-live="polite">{ phase_view }</div>
            </section>
            <RunView {card} {interview} {stage} {on_answer} />
        </div>
    }
}

/// Renders the choices. After the run, only the correct and the chosen one remain.
fn choice_list(state: &QuestionState) -> Html {
    let is_over = matches!(*state.phase, Phase::Speak | Phase::Compare);
    let choice_item = |(at, choice): (usize, &usize)| {
        let (is_right, is_chosen) = (is_over && *choice == 0, *state.chosen == Some(at));
        let for_guess = state.clone();
        let onclick = Callback::from(move |_: MouseEvent| for_guess.predict(at));
        let class = classes!("offer", is_right.then_some("right"), is_chosen.then_some("yours"));
        html! {
            <li key={at} hidden={is_over && !is_right && !is_chosen}>
                <button type="button" {class} {onclick} disabled={*state.phase != Phase::Predict}>
                    <span class="key" aria-hidden="true">{ if is_right { "✓".to_owned() } else { (at + 1).to_string() } }</span>
                    <span>{ rich_text(choice_text(state.card, *choice)) }</span>
                    if is_chosen {
                        <span class="meta">{ "your guess" }</span>
                    }
                </button>
            </li>
        }
    };
    html! { <ul class="offers" aria-label="Choices">{ for state.order.iter().enumerate().map(choice_item) }</ul> }
}

/// Renders whether the prediction was right, and the explanation.
fn explanation(state: &QuestionState) -> Html {
    let Some(chosen) = *state.chosen else { return html! {} };
    let verdict = if state.order[chosen] == 0 { "Yes." } else { "Not this time." };
    html! {
        <div class="why">
            <h2>{ verdict }<span class="in-short">{ " " }{ rich_text(&state.card.answer) }{ "." }</span></h2>
            <p>{ rich_text(&state.card.why) }</p>
        </div>
    }
}

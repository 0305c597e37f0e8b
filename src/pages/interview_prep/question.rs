//! One interview question: predict, watch the run, answer aloud, then self-grade against the model answer.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::Questions;
use super::session::{PrepSession, QueuedQuestion};
use crate::content::InterviewQuestion;
use crate::pages::card_view::{CardMode, CardView};
use crate::platform::browser;
use crate::study::progress::Review;
use crate::ui::rich_text::rich_text;
use crate::ui::widgets::dynamic_text;

/// Time allowed for the spoken answer, in milliseconds.
const SPEAK_MS: u32 = 30_000;

/// The current phase of a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    Predict,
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

#[component]
pub fn QuestionView(props: &QuestionProps) -> Html {
    let QueuedQuestion { question, is_full } = props.turn;
    let (card, interview) = (&props.questions.cards[question], &props.questions.interview[question]);
    let phase = use_state(|| if is_full { Phase::Predict } else { Phase::Speak });
    let is_time_up = use_state(|| false);
    {
        let is_time_up = is_time_up.setter();
        use_effect_with(*phase, move |phase| {
            let timer = (*phase == Phase::Speak).then(|| Timeout::new(SPEAK_MS, move || is_time_up.set(true)));
            if *phase != Phase::Predict {
                browser::focus(".prompt");
            }
            move || drop(timer)
        });
    }
    let record = |change: fn(&mut PrepSession, bool)| {
        let session = props.session.clone();
        props.on_change.reform(move |is_right| {
            let mut session = session.clone();
            change(&mut session, is_right);
            session
        })
    };
    let on_marked = record(PrepSession::record_prediction).reform(|review: Review| review.is_right());
    let buttons = {
        let (phase, on_grade) = (phase.clone(), record(PrepSession::record_answer));
        Callback::from(move |is_finished| buttons(&phase, is_finished, &on_grade))
    };
    let follow_up = (*phase != Phase::Predict).then(|| spoken_answer(interview, *phase, *is_time_up));
    let position = interview.name.clone();
    html! { <CardView {card} mode={CardMode::Practice} {position} seed={0_u64} {on_marked} {buttons} {follow_up} /> }
}

fn buttons(phase: &UseStateHandle<Phase>, is_finished: bool, on_grade: &Callback<bool>) -> Html {
    let advance = |name: &'static str, next: Phase| {
        let phase = phase.setter();
        html! { <button key={name} type="button" class="primary" onclick={move |_: MouseEvent| phase.set(next)}>{ name }</button> }
    };
    match **phase {
        Phase::Predict if !is_finished => Html::default(),
        Phase::Predict => advance("Now say it aloud", Phase::Speak),
        Phase::Speak => advance("Show a model answer", Phase::Compare),
        Phase::Compare => html! {
            <>
                <button type="button" aria-keyshortcuts="2" onclick={on_grade.reform(|_: MouseEvent| false)}>{ "Not quite" }</button>
                <button type="button" class="primary" aria-keyshortcuts="1" onclick={on_grade.reform(|_: MouseEvent| true)}>
                    { "I said it" }
                </button>
            </>
        },
    }
}

/// Renders the interviewer's question, with the countdown or the model answer.
fn spoken_answer(interview: &InterviewQuestion, phase: Phase, is_time_up: bool) -> Html {
    let instruction = match is_time_up {
        true => "Finished? Compare your answer with the model answer.",
        false => "Answer out loud, in about 30 seconds. Use the picture as your example.",
    };
    html! {
        <div class="speak">
            <p class="card-place">{ "The interviewer asks" }</p>
            <h2 class="prompt" tabindex="-1"><b>{ format!("“{}”", interview.question) }</b></h2>
            <div aria-live="polite">
                if phase == Phase::Speak {
                    <p class="spoken empty">{ dynamic_text(instruction) }</p>
                    <svg class="half-a-minute" viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true">
                        <path d="M0 2H100" /><path class="gone" pathLength="100" d="M0 2H100" />
                    </svg>
                } else {
                    <div key="model" class="spoken">{ rich_text(&interview.model_answer) }</div>
                    <div key="hint" class="hint">{ "Did you say the underlined words?" }</div>
                }
            </div>
        </div>
    }
}

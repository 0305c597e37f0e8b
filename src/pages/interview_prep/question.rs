//! One interview question: predict, watch the run, answer aloud, then self-grade against the model answer.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::Questions;
use super::run_view::{Scene, Shows};
use super::session::{Evening, Turn};
use crate::content::{Card, plain};
use crate::platform::browser;
use crate::study::progress::{How, Rating};
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::answer_event::Answered;
use crate::ui::flashcard::choice_text;
use crate::ui::flashcard::shortcuts::{Key, pressed};
use crate::ui::rich_text::rich_text;

/// Time allowed for the spoken answer, in milliseconds.
const SPEAK_MS: u32 = 30_000;

/// The current phase of a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    Guess,
    Run,
    Say,
    Ours,
}

#[derive(Properties, PartialEq)]
pub struct QuestionProps {
    pub questions: Questions,
    pub turn: Turn,
    pub evening: Evening,
    pub on_change: Callback<Evening>,
}

/// State shared by a question's event handlers.
#[derive(Clone)]
struct Desk {
    card: &'static Card,
    /// Choice indices in display order. Index 0 is the correct answer.
    order: Vec<usize>,
    phase: UseStateHandle<Phase>,
    chosen: UseStateHandle<Option<usize>>,
    evening: Evening,
    on_change: Callback<Evening>,
}

impl Desk {
    /// Records the prediction and starts the run. Only the first prediction counts.
    fn guess(&self, shown: usize) {
        if *self.phase != Phase::Guess {
            return;
        }
        let is_right = self.order[shown] == 0;
        let rating = if is_right { Rating::Good } else { Rating::Again };
        let (given, expected) = (plain(choice_text(self.card, self.order[shown])), plain(&self.card.answer));
        let (card, how) = (self.card.id.as_str(), How::Prediction);
        Answered { card, how, is_right: Some(is_right), rating, given: &given, expected: &expected }.tell();
        let mut evening = self.evening.clone();
        evening.guess(is_right);
        self.chosen.set(Some(shown));
        self.phase.set(Phase::Run);
        self.on_change.emit(evening);
        // The focused button has just been disabled.
        browser::focus("h1");
    }

    fn judge(&self, is_said: bool) {
        let mut evening = self.evening.clone();
        evening.say(is_said);
        self.on_change.emit(evening);
    }

    fn on_key(&self, event: &KeyboardEvent) {
        match (*self.phase, pressed(event)) {
            (Phase::Guess, Some(Key::Digit(at))) if at < self.order.len() => self.guess(at),
            (Phase::Run, Some(Key::Go)) => self.phase.set(Phase::Say),
            (Phase::Ours, Some(Key::Digit(at @ (0 | 1)))) => self.judge(at == 0),
            _ => return,
        }
        event.prevent_default();
    }
}

#[component]
pub fn Question(props: &QuestionProps) -> Html {
    let Turn { question, is_whole } = props.turn;
    let (card, asked) = (&props.questions.cards[question], &props.questions.asked[question]);
    let desk = Desk {
        card,
        order: shuffled(card.distractors.len() + 1, &card.id),
        phase: use_state(|| if is_whole { Phase::Guess } else { Phase::Say }),
        chosen: use_state(|| None),
        evening: props.evening.clone(),
        on_change: props.on_change.clone(),
    };
    let phase = *desk.phase;
    let is_slow = use_state(|| false);
    {
        let is_slow = is_slow.setter();
        use_effect_with(phase, move |phase| {
            let timer = (*phase == Phase::Say).then(|| Timeout::new(SPEAK_MS, move || is_slow.set(true)));
            if matches!(phase, Phase::Say | Phase::Ours) {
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
    let for_key = desk.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| for_key.on_key(&event));
    let on_answer = {
        let phase = desk.phase.setter();
        Callback::from(move |()| phase.set(Phase::Say))
    };
    let shows = match phase {
        Phase::Guess => Shows::Question,
        Phase::Run => Shows::Run,
        Phase::Say | Phase::Ours => Shows::Answer,
    };
    let class = match phase {
        Phase::Guess | Phase::Run => "turn",
        Phase::Say => "turn says",
        Phase::Ours => "turn says ours",
    };
    let asks = html! {
        <>
            <p class="meta">{ "The interviewer asks" }</p>
            <p class="asks">{ format!("“{}”", asked.asks) }</p>
        </>
    };
    let after = match phase {
        Phase::Guess => html! {},
        Phase::Run => {
            let skip = on_answer.reform(|_: MouseEvent| ());
            html! {
                <p class="watching">
                    { "Watch … " }<button type="button" class="plain" onclick={skip}>{ "Skip to the answer" }</button>
                </p>
            }
        }
        Phase::Say => {
            let phase = desk.phase.setter();
            let onclick = Callback::from(move |_: MouseEvent| phase.set(Phase::Ours));
            html! {
                <>
                    { why(&desk) }
                    <div class="speak">
                        { asks }
                        <p class="meta">
                            { if *is_slow { "Done? Compare it with ours." } else { "Say it aloud. Take 30 seconds." } }
                        </p>
                        <svg class="half-a-minute" viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true">
                            <path d="M0 2H100" /><path class="gone" pathLength="100" d="M0 2H100" />
                        </svg>
                        <button type="button" class="primary" {onclick}>{ "Show ours" }</button>
                    </div>
                </>
            }
        }
        Phase::Ours => {
            let (yes, not) = (desk.clone(), desk.clone());
            html! {
                <div class="speak">
                    { asks }
                    <p class="ours">{ rich_text(&asked.say) }</p>
                    <p class="meta">{ "Did you say what is underlined?" }</p>
                    <p class="actions">
                        <button type="button" class="primary" aria-keyshortcuts="1" onclick={move |_: MouseEvent| yes.judge(true)}>
                            { "I said it" }
                        </button>
                        <button type="button" aria-keyshortcuts="2" onclick={move |_: MouseEvent| not.judge(false)}>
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
                <h1 tabindex="-1" class={(!is_whole).then_some("hidden-name")}>{ rich_text(&card.prompt) }</h1>
                if is_whole {
                    { offered(&desk) }
                }
                <div class="after" aria-live="polite">{ after }</div>
            </section>
            <Scene {card} {asked} {shows} {on_answer} />
        </div>
    }
}

/// Renders the choices. After the run, only the correct and the chosen one remain.
fn offered(desk: &Desk) -> Html {
    let is_over = matches!(*desk.phase, Phase::Say | Phase::Ours);
    let one = |(at, place): (usize, &usize)| {
        let (is_right, is_chosen) = (is_over && *place == 0, *desk.chosen == Some(at));
        let for_guess = desk.clone();
        let onclick = Callback::from(move |_: MouseEvent| for_guess.guess(at));
        let class = classes!("offer", is_right.then_some("right"), is_chosen.then_some("yours"));
        html! {
            <li key={at} hidden={is_over && !is_right && !is_chosen}>
                <button type="button" {class} {onclick} disabled={*desk.phase != Phase::Guess}>
                    <span class="key" aria-hidden="true">{ if is_right { "✓".to_owned() } else { (at + 1).to_string() } }</span>
                    <span>{ rich_text(choice_text(desk.card, *place)) }</span>
                    if is_chosen {
                        <span class="meta">{ "your guess" }</span>
                    }
                </button>
            </li>
        }
    };
    html! { <ul class="offers" aria-label="Choices">{ for desk.order.iter().enumerate().map(one) }</ul> }
}

/// Renders whether the prediction was right, and the explanation.
fn why(desk: &Desk) -> Html {
    let Some(chosen) = *desk.chosen else { return html! {} };
    let verdict = if desk.order[chosen] == 0 { "Yes." } else { "Not this time." };
    html! {
        <div class="why">
            <h2>{ verdict }<span class="in-short">{ " " }{ rich_text(&desk.card.answer) }{ "." }</span></h2>
            <p>{ rich_text(&desk.card.why) }</p>
        </div>
    }
}

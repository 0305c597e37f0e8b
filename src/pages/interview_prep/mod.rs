//! Interview preparation ("Interview tonight"): predict a run, watch it, answer aloud and compare with a model answer.
//!
//! Everything fits in one window. `session` tracks progress, `question` renders a question, `run_view` its run, and
//! `summary` the results and the answer sheet. The query string can select a question (`?card=interview-quorum`) or the
//! answer sheet (`?page=answers`). Progress is saved in sessionStorage, so a reload resumes where it stopped.

mod question;
mod run_view;
mod session;
mod summary;

use yew::prelude::*;

use self::question::Question;
use self::session::Evening;
use self::summary::{answers, end};
use crate::content::{self, Asked, Card, Texts};
use crate::pages::cards::card_query;
use crate::platform::browser::{self, storage};
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, Fields};
use crate::platform::route::Route;
use crate::ui::format::counted;

const KEY: &str = "faultline.tonight";
/// Value of `page=` that opens the answer sheet.
const ANSWERS: &str = "answers";

/// The interview questions and their cards, in parallel slices.
#[derive(Clone, Copy, PartialEq)]
pub struct Questions {
    cards: &'static [Card],
    asked: &'static [Asked],
}

impl Questions {
    fn len(self) -> usize {
        self.cards.len().min(self.asked.len())
    }
}

#[derive(Properties, PartialEq)]
pub struct TonightProps {
    pub texts: &'static Texts,
}

#[component]
pub fn Tonight(props: &TonightProps) -> Html {
    let questions = Questions { cards: &props.texts.cards, asked: &props.texts.asked };
    let site = use_site();
    let evening = use_state(|| Evening::new(questions.len(), ""));
    let mut fields = Fields::parse(&site.location.query);
    let (card, page) = (fields.take_text("card"), fields.take_text("page"));
    {
        let (evening, go) = (evening.setter(), site.go_here.clone());
        use_effect_with(card, move |card| {
            let kept = Evening::new(questions.len(), &storage::read_in_tab(KEY).unwrap_or_default());
            let Some(id) = card else { return evening.set(kept) };
            if let Some(at) = questions.cards.iter().position(|card| card.id == *id) {
                evening.set(kept.at_question(at));
            } else if let Some(topic) = content::topic_of_card(id) {
                // A question from an earlier release still exists as a card.
                go.emit(Location { route: Route::TopicCards(topic), query: card_query(id) });
            }
        });
    }
    let change = {
        let evening = evening.clone();
        Callback::from(move |next: Evening| {
            storage::write_in_tab(KEY, &next.to_text());
            evening.set(next);
        })
    };
    let open_answers = {
        let site = site.clone();
        Callback::from(move |()| {
            let query = query::write(&[("page", ANSWERS.to_owned())]);
            site.go_here.emit(Location { route: Route::Tonight, query });
        })
    };
    let is_answers = page.as_deref() == Some(ANSWERS);
    let turn = evening.turn().filter(|_| !is_answers);
    // Move focus to the heading of each question, the summary and the answer sheet.
    let place = (is_answers, evening.at, evening.is_first);
    let seen = use_mut_ref(|| place);
    use_effect_with(place, move |place| {
        if seen.replace(*place) != *place {
            browser::focus("h1");
        }
    });
    html! {
        <div class="evening">
            <div class="slim">
                <Link to={Route::Home} class="brand">
                    <svg viewBox="0 0 30 30" width="28" height="28" aria-hidden="true">
                        <path d="M3 9H10.5M3 16H9M3 23H7.5M21 7H27M19.5 14H27M18 21H27" />
                        <path class="brand-fault" d="M18 3 12 27" />
                    </svg>
                    <span class="hidden-name">{ "Faultline, home" }</span>
                </Link>
                <strong>{ Route::Tonight.title() }</strong>
                if turn.is_some() {
                    { beads(&evening) }
                }
            </div>
            { match turn {
                _ if is_answers => answers(questions),
                None => end(questions, &evening, &change, &open_answers),
                Some(turn) => html! {
                    <Question key={format!("{}{}", turn.question, evening.is_first)} {questions} {turn}
                        evening={(*evening).clone()} on_change={change} />
                },
            } }
        </div>
    }
}

/// Renders the round's progress and estimated remaining time.
fn beads(evening: &Evening) -> Html {
    let n = evening.turns.len();
    let bead = |at: usize| {
        let class = match at.cmp(&evening.at) {
            std::cmp::Ordering::Less => "past",
            std::cmp::Ordering::Equal => "present",
            std::cmp::Ordering::Greater => "",
        };
        html! { <li key={at} {class}></li> }
    };
    let round = if evening.is_first { "" } else { "Once more: " };
    html! {
        <>
            <ol class="beads" aria-hidden="true">{ for (0..n).map(bead) }</ol>
            <p class="meta">
                <span>{ format!("{round}{} of {n}, ", evening.at + 1) }</span>
                { format!("about {} left", counted(evening.minutes_left(), "minute")) }
            </p>
        </>
    }
}

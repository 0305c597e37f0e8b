//! Interview preparation ("Interview tonight"): predict a run, watch it, answer aloud and compare with a model answer.
//!
//! Everything fits in one window. `session` tracks progress, `question` renders a question in the card view, and
//! `summary` the results and the answer sheet. The query string can select a question (`?card=interview-quorum`) or the
//! answer sheet (`?page=answers`). Progress is saved in sessionStorage, so a reload resumes where it stopped.

mod question;
mod session;
mod summary;

use yew::prelude::*;

use self::question::QuestionView;
use self::session::PrepSession;
use self::summary::{answer_sheet, round_summary};
use crate::content::{self, Card, InterviewQuestion, Texts};
use crate::pages::card_view::set::{Mark, set_header};
use crate::pages::cards::card_query;
use crate::platform::browser::{self, storage};
use crate::platform::navigation::{Location, use_site};
use crate::platform::query::{self, QueryParams};
use crate::platform::route::Route;
use crate::ui::format::pluralise;
use crate::ui::widgets::{dynamic_text, placeholder};

const KEY: &str = "faultline.tonight";
/// Value of `page=` that opens the answer sheet.
const ANSWERS: &str = "answers";

/// The interview questions and their cards, in parallel slices.
#[derive(Clone, Copy, PartialEq)]
pub struct Questions {
    cards: &'static [Card],
    interview: &'static [InterviewQuestion],
}

impl Questions {
    fn len(self) -> usize {
        self.cards.len().min(self.interview.len())
    }
}

#[derive(Properties, PartialEq)]
pub struct InterviewPrepProps {
    pub texts: &'static Texts,
}

#[component]
pub fn InterviewPrep(props: &InterviewPrepProps) -> Html {
    let questions = Questions { cards: &props.texts.cards, interview: &props.texts.interview_questions };
    let site = use_site();
    let session = use_state(|| PrepSession::new(questions.len(), ""));
    let mut params = QueryParams::parse(&site.location.query);
    let (card, page) = (params.take_text("card"), params.take_text("page"));
    {
        let (session, navigate) = (session.setter(), site.push_in_page.clone());
        use_effect_with(card, move |card| {
            let restored = PrepSession::new(questions.len(), &storage::read_session(KEY).unwrap_or_default());
            let Some(id) = card else { return session.set(restored) };
            if let Some(at) = questions.cards.iter().position(|card| card.id == *id) {
                session.set(restored.at_question(at));
            } else if let Some(topic) = content::topic_of_card(id) {
                // A question from an earlier release still exists as a card.
                navigate.emit(Location { route: Route::TopicCards(topic), query: card_query(id) });
            }
        });
    }
    let change = {
        let session = session.clone();
        Callback::from(move |next: PrepSession| {
            storage::write_session(KEY, &next.to_text());
            session.set(next);
        })
    };
    let open_answers = {
        let site = site.clone();
        Callback::from(move |()| {
            let query = query::write(&[("page", ANSWERS.to_owned())]);
            site.push_in_page.emit(Location { route: Route::InterviewPrep, query });
        })
    };
    let is_answers = page.as_deref() == Some(ANSWERS);
    let turn = session.current().filter(|_| !is_answers);
    // Move focus to the heading of each question, the summary and the answer sheet.
    let position = (is_answers, session.at, session.is_first_round);
    let previous = use_mut_ref(|| position);
    use_effect_with(position, move |position| {
        if previous.replace(*position) != *position {
            browser::focus_and_scroll_up(".evening :is(.prompt, .ending h1, .answers-page h1)");
        }
    });
    html! {
        <div class="page card-set evening">
            { turn.map_or_else(placeholder, |_| header(&session)) }
            { match turn {
                _ if is_answers => answer_sheet(questions),
                None => round_summary(questions, &session, &change, &open_answers),
                Some(turn) => html! {
                    <QuestionView key={format!("{}{}", turn.question, session.is_first_round)} {questions} {turn}
                        session={(*session).clone()} on_change={change} />
                },
            } }
        </div>
    }
}

/// Renders the round's progress and estimated remaining time.
fn header(session: &PrepSession) -> Html {
    let mark = |(at, queued): (usize, &session::QueuedQuestion)| match session.results[queued.question] {
        _ if at == session.at => Mark::Current,
        result if at < session.at && result.is_recalled.is_some() => Mark::from_result(result.is_passed()),
        _ => Mark::Open,
    };
    let marks: Vec<Mark> = session.queue.iter().enumerate().map(mark).collect();
    let round = if session.is_first_round { "" } else { "Once more: " };
    let time_left = format!("about {} left", pluralise(session.minutes_left(), "minute"));
    set_header(
        html! { <h1 tabindex="-1">{ Route::InterviewPrep.title() }</h1> },
        format!("{round}{} of {}", session.at + 1, marks.len()),
        &marks,
        html! { <p class="card-place">{ dynamic_text(time_left) }</p> },
    )
}

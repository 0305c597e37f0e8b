//! The Quiz page: today's cards, the topics, and links to the other ways of practising.

mod plan;
mod today;

use yew::prelude::*;

use self::plan::RevisionPlan;
use super::cards::cards_location;
use super::door::door;
use super::due::schedule;
use super::progress_marks::done_mark;
use super::sketches::{self, Sketch};
use crate::content::{self, Topic};
use crate::platform::browser;
use crate::platform::course_path;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::decks::use_decks;
use crate::study::progress::{CardCounts, Progress, StorageStatus, use_progress};
use crate::study::scheduler::LocalTime;
use crate::ui::format::pluralise;
use crate::ui::widgets::dynamic_text;

const STOPWATCH: Sketch = Sketch {
    view_box: "0 0 60 60",
    paths: &[("paper", "M9 33a21 21 0 1 0 42 0a21 21 0 1 0-42 0M24 6H36M30 6V12"), ("pen-line", "M30 20V33L39 39")],
    labels: &[],
};
const NUMBER: Sketch =
    Sketch { view_box: "0 0 60 60", paths: &[("paper", "M5 12H55V50H5Z")], labels: &[("pen", ["30", "37"], "99.9")] };
const NEW_DECK: Sketch = Sketch {
    view_box: "0 0 60 60",
    paths: &[("paper", "M11 9H55V43H11Z"), ("paper", "M5 17H49V51H5Z"), ("pen-line", "M27 26V42M19 34H35")],
    labels: &[],
};

#[component]
pub fn QuizPage() -> Html {
    let handle = use_progress();
    // The scheduler orders new cards by `topics`, whereas the student sees them in course order.
    let topics = use_decks().all_topics();
    let decks = topics.iter().copied().filter(|topic| content::is_user_topic(topic));
    let listed: Vec<&'static Topic> = course_path::topics().chain(decks).collect();
    let now = use_state(|| None::<LocalTime>);
    {
        let now = now.setter();
        use_effect_with((), move |()| now.set(Some(browser::local_time())));
    }
    let now = (*now).filter(|_| *handle.status != StorageStatus::NotLoaded);
    let schedule = now.map(|now| schedule(&topics, &handle.selected_topics, &handle.progress, now));
    html! {
        <div class="page quiz">
            <header>
                <h1 tabindex="-1">{ "Quiz" }</h1>
                <p>{ "A few cards a day. Each comes back just before you would forget it." }</p>
            </header>
            <section class="quiz-today" aria-label="Today">
                <div class="squared">{ sketches::flashcards() }</div>
                <div class="quiz-summary">
                    { today::summary(&handle.progress, schedule.as_ref()) }
                    <p class="quiz-exam">{ for schedule.as_ref().map(today::exam_status) }</p>
                    <RevisionPlan topics={listed.clone()} today={now.map(LocalTime::day)} />
                </div>
            </section>
            { topic_list(&handle.progress, &listed) }
            { other_ways() }
            <p class="quiz-more">
                <Link to={Route::Myths}>{ "Common myths" }</Link>
                <Link to={Route::Progress}>{ "Calendar, forecast and settings" }</Link>
            </p>
        </div>
    }
}

fn topic_list(progress: &Progress, topics: &[&'static Topic]) -> Html {
    let row = |topic: &&'static Topic| {
        let CardCounts { n_cards, n_answered, n_known } = progress.count(content::card_ids(topic.id).iter().copied());
        let count = if n_answered == 0 { pluralise(n_cards, "card") } else { format!("{n_known} of {n_cards} known") };
        let (route, query) = cards_location(topic);
        // A card that has only been tried counts half.
        let mark = done_mark(n_known + n_answered, 2 * n_cards);
        html! {
            <li key={topic.id}>
                <Link to={route} {query}>{ mark }<b>{ topic.title }</b>{ " " }<small>{ dynamic_text(count) }</small></Link>
            </li>
        }
    };
    let all = match progress.count(topics.iter().flat_map(|topic| content::card_ids(topic.id)).copied()) {
        CardCounts { n_answered: 0, n_cards, .. } => format!("All {n_cards} cards"),
        CardCounts { n_known, n_cards, .. } => format!("{n_known} of {n_cards} cards known"),
    };
    html! {
        <section class="quiz-topics">
            <header><h2>{ "Or pick a topic" }</h2><Link to={Route::Cards}>{ dynamic_text(all) }</Link></header>
            <ol aria-label="Topics">{ for topics.iter().map(row) }</ol>
        </section>
    }
}

fn other_ways() -> Html {
    let link = |to: Route, name: &'static str| html! { <Link {to}>{ name }</Link> };
    let doors = [
        door(
            STOPWATCH.view(),
            "Practice exam",
            "Timed questions, marked only when you hand in.",
            link(Route::Exam, "Set up an exam"),
        ),
        door(
            sketches::person(1),
            "Interview tonight?",
            "Twelve predictions, each with an answer to say aloud.",
            link(Route::InterviewPrep, "Start the 20 minutes"),
        ),
        door(
            NUMBER.view(),
            "Calculations",
            "New numbers every time, with the working shown.",
            link(Route::Practice, "Try a calculation"),
        ),
        door(
            NEW_DECK.view(),
            "Your own decks",
            "Bring cards from Anki, Quizlet or a spreadsheet.",
            link(Route::Deck, "Add a deck"),
        ),
    ];
    html! { <div class="doors">{ for doors }</div> }
}

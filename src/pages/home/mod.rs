//! The home page: an interactive demo, then links to the core labs, the quiz and the rest of the site.

mod continue_bar;
mod demo;
mod door;

use faultline_platform::content::{self, Lab};
use faultline_platform::course_path::{self, CORE_LABS};
use faultline_platform::navigation::Link;
use faultline_platform::route::{PILLARS_QUERY, PLAN_QUERY, Route};
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::{CardCounts, use_progress};
use yew::prelude::*;

use self::continue_bar::use_continue_bar;
use self::demo::view::HomeDemo;
use self::door::door;
use crate::pages::common::lab_tile::lab_tile;
use crate::pages::common::sketches;
use crate::pages::common::thumbnail::thumbnail;

/// How many labs are shown after the core labs.
const N_MORE_LABS: usize = 6;

#[component]
pub fn Home() -> Html {
    let handle = use_progress();
    let activity = use_activity();
    let topics = content::TOPICS.iter().filter(|topic| handle.counts(topic));
    let card_counts = handle.progress.count(topics.flat_map(content::essential_cards).copied());
    let continue_bar = use_continue_bar(card_counts);
    let more_labs = course_path::labs().skip(CORE_LABS.len()).take(N_MORE_LABS);
    let is_current = false;
    html! {
        <div class="page home">
            { continue_bar }
            <HomeDemo />
            <header class="shelf-head" id="map">
                <h2>{ "Start here" }</h2>
                <p>{ "Three labs and a quiz. No background needed." }</p>
                <Link to={Route::Course}>{ "Or take the whole course" }</Link>
            </header>
            <div class="tiles start">
                { for CORE_LABS.map(|lab| lab_tile(lab, &activity, is_current)) }
                { quiz_tile(card_counts) }
            </div>
            <header class="shelf-head">
                <h2>{ "More to break" }</h2>
                <Link to={Route::Labs}>{ format!("See all {} labs", content::LABS.len()) }</Link>
            </header>
            <div class="tiles small">{ for more_labs.map(small_tile) }</div>
            { doors() }
        </div>
    }
}

fn quiz_tile(CardCounts { n_cards, n_known, .. }: CardCounts) -> Html {
    let count = if n_known > 0 { format!("{n_known} of {n_cards} known") } else { format!("{n_cards} cards") };
    html! {
        <Link to={Route::Quiz} class="tile">
            <div class="thumbnail">{ sketches::flashcards() }</div>
            <h3>{ "Quiz cards" }</h3>
            <p>{ "Can you explain it yourself? Cards you miss come back sooner." }</p>
            <p class="tile-status"><span>{ "5 min a day" }</span><span>{ count }</span></p>
        </Link>
    }
}

fn small_tile(lab: &'static Lab) -> Html {
    html! { <Link to={Route::Lab(lab)} class="tile">{ thumbnail(lab) }<h3>{ lab.title }</h3></Link> }
}

/// Renders the three ways in for visitors with an exam, an interview or a class.
fn doors() -> Html {
    let link = |to: Route, query: &'static str, text: &'static str| html! { <Link {to} {query}>{ text }</Link> };
    let revision = html! {
        <>
            { link(Route::Quiz, PLAN_QUERY, "Plan my revision") }
            <span id="pillars">{ link(Route::Course, PILLARS_QUERY, "Revise the ten pillars") }</span>
        </>
    };
    let doors = [
        door(
            sketches::calendar(),
            "Exam soon?",
            "Enter the date, and get a plan for each day, with a mock exam on the last.",
            revision,
        ),
        door(
            sketches::person(1),
            "Interview tonight?",
            "Twelve predictions, each with an answer to say aloud.",
            link(Route::InterviewPrep, "", "Try the interview questions"),
        ),
        door(
            sketches::person(2),
            "Teaching a class?",
            "Present any lab, embed it in your notes, or set an exam.",
            link(Route::Teachers, "", "See the teacher’s guide"),
        ),
    ];
    html! { <div class="doors">{ for doors }</div> }
}

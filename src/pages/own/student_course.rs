//! A lecturer's course as their students see it.

use yew::prelude::*;

use crate::pages::byline::byline;
use crate::pages::own_course::items::{Contents, Entry};
use crate::pages::own_course::row::{own_detail, row};
use crate::platform::navigation::{Link, Location, Site};
use crate::platform::route::Route;
use crate::platform::{attachment, course_path, query};
use crate::study::own::draft_tab::Document;
use crate::study::own::joined::Joined;
use crate::study::own::pack::pack;
use crate::study::progress::ProgressHandle;
use crate::study::progress::storage::LocalStorage;
use crate::ui::format::pluralise;

pub fn student_course(site: &Site, progress: &ProgressHandle, contents: &Contents) -> Html {
    let leave = {
        let progress = progress.clone();
        site.push.reform(move |_: MouseEvent| {
            progress.set_selected_topics(Joined::leave(&LocalStorage));
            Location { route: Route::Course, query: String::new() }
        })
    };
    let n_cards = contents.n_cards();
    let quiz =
        html! { <Link to={Route::Quiz} class="button">{ format!("Quiz: {}", pluralise(n_cards, "card")) }</Link> };
    html! {
        <div class="page student-course">
            <header class="page-intro"><h1 tabindex="-1">{ contents.title.clone() }</h1>{ for (n_cards > 0).then_some(quiz) }</header>
            { byline("Put together", "") }
            <h2 class="hidden-name">{ "Contents" }</h2>
            <ol class="course-list">{ for contents.entries.iter().enumerate().map(item) }</ol>
            <p>
                <button type="button" class="plain" onclick={leave}>{ format!("See all {} topics", course_path::topics().count()) }</button>
            </p>
            <p class="hint">{ "In this browser, Course and Quiz now follow this list. Your answers and your own decks stay as they are." }</p>
        </div>
    }
}

fn item((index, entry): (usize, &Entry)) -> Html {
    let (to, query, detail) = match entry {
        Entry::Topic(topic) => {
            let labs = course_path::labs_of(topic)
                .map(|lab| html! { <Link to={Route::Lab(lab)}>{ format!("Lab: {}", lab.title) }</Link> });
            let detail = html! {
                <>
                    <Link to={Route::Topic(topic)}>{ "Lesson" }</Link>
                    { for labs }
                    <Link to={Route::TopicCards(topic)}>{ pluralise(topic.n_cards, "card") }</Link>
                </>
            };
            (Route::Topic(topic), String::new(), detail)
        }
        Entry::Story { story, .. } => {
            let link = format!("{}={}", attachment::STORY, pack(&story.to_text()));
            (Route::lab(story.lab.get_ref()), link, own_detail(entry, "Sender’s"))
        }
        Entry::Deck(deck) => (Route::Cards, query::write(&[("deck", deck.id.clone())]), own_detail(entry, "Sender’s")),
    };
    let (class, name) = if index == 0 { ("button primary", "Start") } else { ("button", "Open") };
    let open = html! { <Link {to} {query} {class}>{ name }<span class="hidden-name">{ format!(": {}", entry.title()) }</span></Link> };
    html! { <li>{ row(index, entry, detail) }{ open }</li> }
}

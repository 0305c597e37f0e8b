//! The page around a lab: its heading, the lab's view and links to its lesson and cards.

use yew::prelude::*;

use crate::content::{self, Lab};
use crate::lab_kit::presenter::PresenterMode;
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// Renders `view` inside the lab's page.
pub fn lab_page(lab: &Lab, view: fn() -> Html) -> Html {
    html! {
        <div class="page lab">
            <header class="lab-head">
                <h1 tabindex="-1"><span class="name">{ lab.title }</span>{ " " }{ lab.question }</h1>
                if let Some(topic) = content::topic_of_lab(lab.id) {
                    <p><Link to={Route::Topic(topic)}>{ "Read the lesson" }</Link></p>
                } else {
                    <p hidden=true></p>
                }
            </header>
            { view() }
            { topic_links(lab) }
            <PresenterMode />
        </div>
    }
}

/// Renders links to the cards and lesson of the lab's topic.
fn topic_links(lab: &Lab) -> Html {
    match content::topic_of_lab(lab.id) {
        Some(topic) => html! {
            <p class="onward">
                { "Now put it into words: " }
                <Link to={Route::TopicCards(topic)}>{ format!("{} cards", topic.n_cards) }</Link>
                { " on " }
                <Link to={Route::Topic(topic)}>{ topic.title }</Link>
                { "." }
            </p>
        },
        None => html! { <p hidden=true></p> },
    }
}

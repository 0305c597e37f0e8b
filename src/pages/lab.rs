//! The page around a lab: its heading with links to its lesson and cards, and the lab's view.

use yew::prelude::*;

use crate::content::{self, Lab, Topic};
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::term::Definitions;

/// Renders `view` inside the lab's page.
pub fn lab_page(lab: &Lab, view: fn() -> Html) -> Html {
    // Someone who only hears the heading must be able to tell the lab from its lesson.
    let suffix = if content::topic_of_lab(lab.id).is_some_and(|topic| topic.title == lab.title) { " lab" } else { "" };
    html! {
        <div class="page lab">
            <header class="lab-head">
                <h1 tabindex="-1">{ lab.title }<span class="hidden-name">{ suffix }</span></h1>
                <p>{ lab.question }</p>
                { for content::topic_of_lab(lab.id).map(topic_links) }
            </header>
            <super::card_origin::CardOrigin />
            { view() }
            <Definitions />
        </div>
    }
}

fn topic_links(topic: &'static Topic) -> Html {
    html! {
        <nav aria-label="This topic">
            <Link to={Route::Topic(topic)}>{ "Lesson" }</Link>
            <Link to={Route::TopicCards(topic)}>{ format!("{} cards", topic.n_cards) }</Link>
        </nav>
    }
}

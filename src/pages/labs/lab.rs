//! The page around a lab: its heading with links to its lesson and its cards, and the lab's view.

use yew::prelude::*;

use super::card_origin::card_origin;
use crate::content::{self, Lab, Topic};
use crate::platform::navigation::{Link, use_site};
use crate::platform::route::Route;
use crate::ui::term::Definitions;

/// Renders `view` inside the lab's page.
pub fn lab_page(lab: &'static Lab, view: fn() -> Html) -> Html {
    html! { <div class="page lab"><LabHead {lab} />{ view() }<Definitions /></div> }
}

#[derive(Properties, PartialEq)]
struct LabHeadProps {
    lab: &'static Lab,
}

#[component]
fn LabHead(&LabHeadProps { lab }: &LabHeadProps) -> Html {
    let site = use_site();
    // Someone who only hears the heading must be able to tell the lab from its lesson.
    let suffix = if content::topic_of_lab(lab.id).is_some_and(|topic| topic.title == lab.title) { " lab" } else { "" };
    html! {
        <>
            <header class="lab-head">
                <h1 tabindex="-1">{ lab.title }<span class="hidden-name">{ suffix }</span></h1>
                <p>{ lab.question }</p>
                <nav aria-label="This topic">
                    { for content::topic_of_lab(lab.id).map(topic_links) }
                </nav>
            </header>
            { card_origin(&site) }
        </>
    }
}

fn topic_links(topic: &'static Topic) -> Html {
    html! {
        <>
            <Link to={Route::Topic(topic)}>{ "Lesson" }</Link>
            <Link to={Route::TopicCards(topic)}>{ format!("{} cards", topic.n_essential) }</Link>
        </>
    }
}

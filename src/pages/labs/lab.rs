//! The page around a lab: its heading with links to its lesson and its cards, and the lab's view.

use faultline_lab_kit::frame::Heading;
use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_ui::term::Definitions;
use yew::prelude::*;

use super::card_origin::CardOrigin;
use crate::pages::metadata::lab_suffix;

/// Renders `view` inside the lab's page.
pub fn lab_page(lab: &'static Lab, view: fn() -> Html) -> Html {
    let topic = content::topic_of_lab(lab.id);
    // Someone who only hears the heading must be able to tell the lab from its lesson.
    let suffix = lab_suffix(lab);
    let heading = Heading {
        title: html! { <>{ lab.title }<span class="hidden-name">{ suffix }</span></> },
        subtitle: lab.question,
        main_link: topic.map(|topic| html! { <Link to={Route::Topic(topic)}>{ "Lesson" }</Link> }).unwrap_or_default(),
        links: topic.map(topic_links).unwrap_or_default(),
    };
    html! {
        <div class="page lab">
            <CardOrigin />
            <ContextProvider<Heading> context={heading}>{ view() }</ContextProvider<Heading>>
            <Definitions />
        </div>
    }
}

fn topic_links(topic: &'static Topic) -> Html {
    html! {
        <>
            <Link to={Route::Topic(topic)}>{ "Read the lesson" }</Link>
            <Link to={Route::TopicCards(topic)}>{ format!("Practise {} cards", topic.n_essential) }</Link>
        </>
    }
}

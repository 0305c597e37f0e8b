//! The links that lead on from the end of a lesson, a lab or a set of cards.

use yew::prelude::*;

use super::icon::{self, icon};
use crate::content;
use crate::platform::course_path;
use crate::platform::navigation::Link;
use crate::platform::query;
use crate::platform::route::{ROUND_KEY, Route};

/// Renders a link to the step of the course that follows `current`, or to the course page if nothing follows.
pub fn next_link(current: &Route) -> Html {
    let to = course_path::next(current).unwrap_or(Route::Course);
    let text = format!("Next: {}", course_path::label(&to));
    html! { <Link {to} class="button primary">{ text }{ icon(icon::ARROW) }</Link> }
}

/// Renders the links at the end of a lab's story: a round of five cards, then the next lab or lesson.
pub fn story_links(lab: &str) -> Vec<Html> {
    let cards = content::topic_of_lab(lab).filter(|topic| topic.is_published).map(|topic| {
        let query = query::write(&[(ROUND_KEY, lab.to_owned())]);
        html! { <Link to={Route::TopicCards(topic)} {query} class="button primary">{ "Try five cards" }</Link> }
    });
    cards.into_iter().chain([after_story_link(lab, "button")]).collect()
}

/// Renders a link to the lab or lesson that follows a lab's story.
pub fn after_story_link(lab: &str, class: &'static str) -> Html {
    let (to, text) = course_path::after_story(lab);
    html! { <Link {to} {class}>{ text }</Link> }
}

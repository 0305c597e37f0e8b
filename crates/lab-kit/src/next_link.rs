//! The links that lead on from the end of a lesson, a lab or a set of cards.

use faultline_platform::navigation::Link;
use faultline_platform::route::{ROUND_KEY, Route};
use faultline_platform::{browser, content, course_path, embed, query};
use faultline_study::own::joined::Joined;
use faultline_study::progress::storage::LocalStorage;
use faultline_ui::icon::{self, icon};
use yew::prelude::*;

/// Returns whether the student follows a lecturer's course, which has its own order of topics.
pub fn follows_course() -> bool {
    browser::IS_BROWSER && !embed::is_embedded() && Joined::exists(&LocalStorage)
}

/// Renders the link back to a lecturer's course.
pub fn course_link(class: &'static str) -> Html {
    html! { <Link to={Route::Course} {class}>{ "Go on with your course" }</Link> }
}

/// Renders a link to the step of the course that follows `current`, or to the course page if nothing follows.
pub fn next_link(current: &Route) -> Html {
    // Its cards end a topic.
    if matches!(current, Route::TopicCards(_)) && follows_course() {
        return course_link("button primary");
    }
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
    if follows_course() {
        return course_link(class);
    }
    let (to, text) = course_path::after_story(lab);
    html! { <Link {to} {class}>{ text }</Link> }
}

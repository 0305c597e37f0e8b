//! The links that lead on from the end of a story or a lesson.

use faultline_platform::navigation::Link;
use faultline_platform::route::{ROUND_KEY, Route};
use faultline_platform::{browser, content, course_path, embed, query};
use faultline_study::own::joined::Joined;
use faultline_study::progress::activity::has_finished_story;
use faultline_study::progress::storage::LocalStorage;
use yew::prelude::*;

/// Returns whether the student follows a lecturer's course, which has its own order of topics.
pub fn follows_course() -> bool {
    browser::IS_BROWSER && !embed::is_embedded() && Joined::exists(&LocalStorage)
}

/// Renders the link back to a lecturer's course.
pub fn course_link(class: &'static str) -> Html {
    html! { <Link to={Route::Course} {class}>{ "Go on with your course" }</Link> }
}

/// Renders the links at the end of a lab's story: a round of five cards, then the next story.
pub fn story_links(lab: &str) -> Vec<Html> {
    let cards = content::topic_of_lab(lab).filter(|topic| topic.is_published).map(|topic| {
        let query = query::write(&[(ROUND_KEY, lab.to_owned())]);
        html! { <Link to={Route::TopicCards(topic)} {query} class="button primary">{ "Try five cards" }</Link> }
    });
    cards.into_iter().chain([next_story_link(Some(lab), "button")]).collect()
}

/// Renders a link to the next story that the student has not finished, `after` that of a lab, or else to Quiz.
pub fn next_story_link(after: Option<&str>, class: &'static str) -> Html {
    if follows_course() {
        return course_link(class);
    }
    let Some(lab) = course_path::next_lab(after.and_then(content::lab), |lab| has_finished_story(lab.id)) else {
        return html! { <Link to={Route::Quiz} {class}>{ "Next: Quiz" }</Link> };
    };

    // A lab's own title is too long for a button on a phone.
    let begun_topic = content::topic_of_lab(lab.id).filter(|topic| topic.labs[0] == lab.id);
    let text = begun_topic.map_or_else(|| "Next lab".to_owned(), |topic| format!("Next: {}", topic.short));
    html! { <Link to={Route::Lab(lab)} {class}>{ text }</Link> }
}

//! A checkbox list of topics.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::content::{self, Topic};
use crate::platform::course_path;

/// Renders a checkbox for each topic, with its card count, in the course's order and followed by the user's own
/// decks. `on_toggle` receives the topic and its new state.
pub fn topic_checkboxes(
    topics: &[&'static Topic],
    selected: &[&'static Topic],
    on_toggle: impl Fn(&'static Topic, bool) + Clone + 'static,
) -> Html {
    let topic = |topic: &'static Topic| {
        let on_toggle = on_toggle.clone();
        let name = format!("{} ({})", topic.title, content::card_ids(topic.id).len());
        checkbox(topic.id, name, selected.contains(&topic), move |is_on| on_toggle(topic, is_on))
    };
    let own = topics.iter().copied().filter(|topic| content::is_user_topic(topic));
    let ordered = course_path::topics().filter(|topic| topics.contains(topic)).chain(own);
    html! {
        <fieldset>
            <legend>{ "Topics" }</legend>
            { for ordered.map(topic) }
        </fieldset>
    }
}

/// Returns the selection after one checkbox has changed, in the order of `topics`.
pub fn toggled(
    topics: &[&'static Topic],
    selected: &[&'static Topic],
    changed: &'static Topic,
    is_on: bool,
) -> Vec<&'static Topic> {
    let is_chosen = |topic: &&'static Topic| if *topic == changed { is_on } else { selected.contains(topic) };
    topics.iter().copied().filter(is_chosen).collect()
}

/// Renders a labelled checkbox.
pub fn checkbox(key: &'static str, name: String, is_on: bool, on_change: impl Fn(bool) + 'static) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        on_change(field.checked());
    });
    html! { <label {key} class="check"><input type="checkbox" checked={is_on} {onchange} />{ " " }{ name }</label> }
}

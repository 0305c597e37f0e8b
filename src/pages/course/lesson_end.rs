//! Records how far the student has read a lesson.

use std::cell::Cell;

use faultline_platform::content::Topic;
use faultline_study::progress::activity::{Kind, record};
use gloo::events::EventListener;
use web_sys::{Element, Window};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LessonEndProps {
    pub topic: &'static Topic,
}

/// An invisible marker after a lesson's text. The lesson is started once the page scrolls, and read once the marker has
/// come into view.
#[component]
pub fn LessonEnd(LessonEndProps { topic }: &LessonEndProps) -> Html {
    let marker = use_node_ref();
    use_effect_with((topic.id, marker.clone()), |(topic, marker)| {
        let topic = *topic;
        let marker = marker.clone();
        let recorded = Cell::new(None);
        let window = web_sys::window().expect("effects run in a browser");
        let listener = EventListener::new(&window.clone(), "scroll", move |_| {
            let reached = reading_state(&window, &marker);
            if let Some(kind) = reached
                && reached > recorded.get()
            {
                recorded.set(reached);
                record(kind, topic, "");
            }
        });
        move || drop(listener)
    });
    html! { <div ref={marker}></div> }
}

fn reading_state(window: &Window, marker: &NodeRef) -> Option<Kind> {
    // Opening the page scrolls to its top, which is not reading.
    window.scroll_y().ok().filter(|y| *y > 0.0)?;
    let is_at_end =
        marker.cast::<Element>()?.get_bounding_client_rect().top() < window.inner_height().ok()?.as_f64()?;
    Some(if is_at_end { Kind::Lesson } else { Kind::Reading })
}

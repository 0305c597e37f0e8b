//! The student's topic picker on the Quiz page. The revision plan, problems and exams follow it.

use faultline_platform::content::Topic;
use faultline_platform::course_path::in_course_order;
use faultline_ui::widgets::{checkbox, dynamic_text};
use yew::prelude::*;

/// A change to the selection: some topics, and whether they are now selected.
pub type TopicChange = (Vec<&'static Topic>, bool);

/// A checkbox for each topic, in course order, with All and None.
pub struct TopicPicker<'a> {
    pub topics: &'a [&'static Topic],
    pub selected: &'a [&'static Topic],
    /// Says what the selection is used for.
    pub note: String,
    /// Renders what stands beside a topic.
    pub detail: &'a dyn Fn(&'static Topic) -> Html,
    pub on_change: Callback<TopicChange>,
}

impl TopicPicker<'_> {
    pub fn view(&self) -> Html {
        html! {
            <div class="topic-picker" role="group" aria-label="Topics">
                <div>
                    <h2>{ "Topics" }</h2>
                    <p data-announce="">{ dynamic_text(self.note.clone()) }</p>
                    { self.set_all_button("All", true) }
                    { self.set_all_button("None", false) }
                </div>
                <ul>{ for in_course_order(self.topics).into_iter().map(|topic| self.row(topic)) }</ul>
            </div>
        }
    }

    fn set_all_button(&self, name: &'static str, is_on: bool) -> Html {
        let topics = self.topics.to_vec();
        let onclick = self.on_change.reform(move |_: MouseEvent| (topics.clone(), is_on));
        html! { <button type="button" class="plain" {onclick}>{ name }</button> }
    }

    fn row(&self, topic: &'static Topic) -> Html {
        let on_change = self.on_change.clone();
        let on_change = move |is_on| on_change.emit((vec![topic], is_on));
        html! {
            <li key={topic.id}>
                { checkbox(topic.id, topic.title.to_owned(), self.selected.contains(&topic), on_change) }
                <small>{ (self.detail)(topic) }</small>
            </li>
        }
    }
}

/// Returns the selection after a change, in the order of `topics`.
pub fn toggled(
    topics: &[&'static Topic],
    selected: &[&'static Topic],
    (changed, is_on): &TopicChange,
) -> Vec<&'static Topic> {
    let is_chosen = |topic: &&'static Topic| if changed.contains(topic) { *is_on } else { selected.contains(topic) };
    topics.iter().copied().filter(is_chosen).collect()
}

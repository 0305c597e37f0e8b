//! Landing page of a shared exam: what to expect and a Begin button. The settings stay hidden from students.

use yew::prelude::*;

use super::setup::Start;
use crate::platform::query::Note;
use crate::ui::format::counted;
use crate::ui::notice::link_notes;
use crate::ui::widgets::{button, changing, once_running};

/// Renders the landing page. Setting `is_shared` to false opens the setup form.
pub fn door(start: &Start, notes: &[Note], loading: Html, is_set: UseStateSetter<bool>) -> Html {
    let n = start.n_questions();
    let minutes = start.blueprint.minutes;
    let topics: Vec<&str> = start.blueprint.topics.iter().map(|topic| topic.title).collect();
    let begin = html! {
        <p>
            <button type="button" class="primary" onclick={start.on_begin()} disabled={n.unwrap_or(0) == 0}>
                { "Begin" }
            </button>
        </p>
    };
    html! {
        <div class="exam-door">
            { link_notes(notes) }
            { start.other() }
            {
                match n {
                    None => loading,
                    Some(0) => html! { <p class="lead">{ "This link asks no questions that a page can mark." }</p> },
                    Some(n) => html! {
                        <p class="lead">{ changing(format!("{}, {}", counted(n, "question"), counted(minutes.into(), "minute"))) }</p>
                    },
                }
            }
            <p>{ changing(about(&topics)) }</p>
            { once_running(|| begin) }
            <ul class="prose">
                <li>{ "The time begins with the first question. It goes on while the page is closed." }</li>
                <li>{ "Go back and forth as you like. You see what was right once you hand in." }</li>
            </ul>
            <details>
                <summary>{ "For teachers" }</summary>
                <p>
                    { "All who open this link get the same questions. Those who hand in see the right answers, and can pass \
                       them on. Those who read the program of this page can find them, too. So it is good for practice, and \
                       for an exam that somebody watches. It is no fair way to grade people at home." }
                </p>
                <p>{ button("Change this exam", Callback::from(move |_| is_set.set(false))) }</p>
            </details>
        </div>
    }
}

/// Describes the exam's topics. More than four are counted rather than listed.
fn about(topics: &[&str]) -> String {
    match topics {
        [] => String::new(),
        [only] => format!("About {only}."),
        [first @ .., last] if first.len() < 4 => format!("About {} and {last}.", first.join(", ")),
        all => format!("About {} topics.", all.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn few_topics_are_named_and_many_are_counted() {
        for (topics, expected) in [
            (&[][..], ""),
            (&["CAP"], "About CAP."),
            (&["CAP", "Quorums"], "About CAP and Quorums."),
            (&["A", "B", "C", "D"], "About A, B, C and D."),
            (&["A", "B", "C", "D", "E"], "About 5 topics."),
        ] {
            assert_eq!(about(topics), expected);
        }
    }
}

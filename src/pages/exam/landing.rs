//! Landing page of a shared exam: what to expect and a Begin button. The settings stay hidden from students.

use yew::prelude::*;

use super::setup::ExamSetup;
use crate::platform::query::QueryWarning;
use crate::ui::format::pluralise;
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{button, client_only, dynamic_text};

/// Renders the landing page. Setting `is_shared` to false opens the setup form.
pub fn landing_page(
    setup: &ExamSetup,
    warnings: &[QueryWarning],
    loading: Html,
    is_shared: UseStateSetter<bool>,
) -> Html {
    let n = setup.n_questions();
    let minutes = setup.config.minutes;
    let topics: Vec<&str> = setup.config.topics.iter().map(|topic| topic.title).collect();
    let begin = html! {
        <p>
            <button type="button" class="primary" onclick={setup.on_begin()} disabled={n.unwrap_or(0) == 0}>
                { "Begin" }
            </button>
        </p>
    };
    html! {
        <div class="exam-door">
            { query_warnings(warnings) }
            { setup.other_attempt_notice() }
            {
                match n {
                    None => loading,
                    Some(0) => html! { <p class="lead">{ "This link has no questions for this browser." }</p> },
                    Some(n) => html! {
                        <p class="lead">{ dynamic_text(format!("{}, {}", pluralise(n, "question"), pluralise(minutes.into(), "minute"))) }</p>
                    },
                }
            }
            <p>{ dynamic_text(topics_sentence(&topics)) }</p>
            { client_only(|| begin) }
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
                <p>{ button("Change this exam", Callback::from(move |_| is_shared.set(false))) }</p>
            </details>
        </div>
    }
}

/// Describes the exam's topics. More than four are counted rather than listed.
fn topics_sentence(topics: &[&str]) -> String {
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
            assert_eq!(topics_sentence(topics), expected);
        }
    }
}

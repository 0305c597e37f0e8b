//! Landing page of a given exam: what to expect and a Begin button. The settings stay hidden from students.

use yew::prelude::*;

use super::setup::ExamSetup;
use crate::platform::course_path::in_course_order;
use crate::platform::query::QueryWarning;
use crate::study::exam::QuestionSet;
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
    let topics: Vec<&str> = in_course_order(&setup.config.topics).iter().map(|topic| topic.title).collect();
    let has_own_numbers =
        setup.config.has_own_numbers && setup.questions.as_ref().as_ref().is_some_and(QuestionSet::has_calculations);
    let is_short = n.is_some_and(|n| (1..setup.config.n.into()).contains(&n));
    let shortage = if is_short { " No more questions are available." } else { "" };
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
                    Some(0) => html! { <p class="lead">{ "This exam is empty: its topics have no questions of the chosen kind, or its deck is not in this browser." }</p> },
                    Some(n) => html! {
                        <p class="lead">{ dynamic_text(format!("{}, {}", pluralise(n, "question"), pluralise(minutes.into(), "minute"))) }</p>
                    },
                }
            }
            <p>{ dynamic_text(topics_sentence(&topics) + shortage) }</p>
            { client_only(|| begin) }
            <ul class="prose">
                <li>{ "The clock starts when you press Begin, and keeps running if you close the page." }</li>
                <li hidden={!has_own_numbers}>{ "Your calculations have numbers of their own, so other students’ answers will differ." }</li>
                <li>{ "You can answer in any order and change your answers. They are marked when you hand in." }</li>
            </ul>
            <details>
                <summary>{ "For teachers" }</summary>
                <p>
                    { "Everybody who opens this link gets the same questions. Students see the answers after handing in, and \
                       can also find them in the page’s code. Use it for practice or for a supervised exam, and not to \
                       grade work done at home." }
                </p>
                <p>{ button("Change this exam", Callback::from(move |_| is_shared.set(false))) }</p>
            </details>
        </div>
    }
}

/// Describes the exam's topics. More than four are counted rather than listed.
pub fn topics_sentence(topics: &[&str]) -> String {
    match topics {
        [] => String::new(),
        [only] => format!("Topic: {only}."),
        few if few.len() < 5 => format!("Topics: {}.", few.join("; ")),
        all => format!("The questions are drawn from {} topics.", all.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn few_topics_are_named_and_many_are_counted() {
        for (topics, expected) in [
            (&[][..], ""),
            (&["CAP"], "Topic: CAP."),
            (&["CAP", "Quorums"], "Topics: CAP; Quorums."),
            (&["A", "B", "C", "D"], "Topics: A; B; C; D."),
            (&["A", "B", "C", "D", "E"], "The questions are drawn from 5 topics."),
        ] {
            assert_eq!(topics_sentence(topics), expected);
        }
    }
}

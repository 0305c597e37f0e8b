//! Onboarding form for the first visit to the quiz: asks for the exam date and topics. "No exam" skips both.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::content::{self, Topic};
use crate::pages::study_settings::update_settings;
use crate::pages::topic_checkboxes::toggled;
use crate::platform::markup::html;
use crate::study::progress::{Progress, StudySettings, use_progress};
use crate::study::scheduler::{Day, LocalTime, estimate_minutes, forecast};
use crate::ui::format::pluralise;

/// Total answers per new card, including its later reviews.
const ANSWERS_PER_NEW_CARD: usize = 5;

#[derive(Properties, PartialEq)]
pub struct OnboardingProps {
    pub all_topics: Rc<Vec<&'static Topic>>,
    pub today: Day,
}

#[component]
pub fn Onboarding(props: &OnboardingProps) -> Html {
    let handle = use_progress();
    let selected = use_state(Vec::<&'static Topic>::new);
    let typed = use_state(String::new);
    let exam = Day::parse(&typed).filter(|day| *day > props.today);
    let start = |exam: Option<Day>| {
        let (handle, selected) = (handle.clone(), selected.clone());
        move || {
            update_settings(&handle, |settings| settings.exam = exam);
            handle.set_selected_topics(selected.iter().map(|topic| topic.id.to_owned()).collect());
        }
    };
    let (start_with_exam, start_without_exam) = (start(exam), start(None));
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        start_with_exam();
    });
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            typed.set(field.value());
        })
    };
    let topic = |topic: &&'static Topic| {
        let (topic, all_topics, selected) = (*topic, props.all_topics.clone(), selected.clone());
        let is_on = selected.contains(&topic);
        let onchange = Callback::from(move |_: Event| selected.set(toggled(&all_topics, &selected, topic, !is_on)));
        html! {
            <label key={topic.id} class="chip">
                <input type="checkbox" checked={is_on} {onchange} /><span>{ topic.title }</span>
            </label>
        }
    };
    let no_exam = if selected.is_empty() { "No exam, just start" } else { "No exam, just these topics" };
    html! {
        <form class="first" {onsubmit}>
            <h2 class="prompt" tabindex="-1">{ "When is your exam, and on which topics?" }</h2>
            <p class="when">
                <label for="exam-day">{ "Exam on" }</label>
                <input id="exam-day" type="date" min={props.today.plus(1).to_string()} value={(*typed).clone()} {oninput} />
                // Safari shows today's date in an empty date field, which then looks filled in.
                <span class="kind" hidden={!typed.is_empty()}>{ "(choose a day)" }</span>
            </p>
            <fieldset>
                <legend>{ "Topics " }<span class="kind">{ "(none chosen: all of them)" }</span></legend>
                { for props.all_topics.iter().map(topic) }
            </fieldset>
            <p class="actions">
                <button type="submit" class="primary" disabled={exam.is_none()}>{ "Start" }</button>
                <button type="button" onclick={move |_: MouseEvent| start_without_exam()}>{ no_exam }</button>
            </p>
            <p class="meta" role="status">{ workload_sentence(&selected, &props.all_topics, &typed, exam, props.today) }</p>
        </form>
    }
}

/// Describes the daily workload for the chosen topics and exam date.
fn workload_sentence(
    selected: &[&'static Topic],
    all_topics: &[&'static Topic],
    typed: &str,
    exam: Option<Day>,
    today: Day,
) -> String {
    const LATER: &str = "You can change this later under Progress.";
    let topics = if selected.is_empty() { all_topics } else { selected };
    let n_cards = topics.iter().map(|topic| content::card_ids(topic.id).len()).sum();
    let cards = pluralise(n_cards, "card");
    let Some(exam) = exam else {
        return match (typed.is_empty(), selected.is_empty()) {
            (false, _) => "Choose a day after today.".to_owned(),
            (true, true) => LATER.to_owned(),
            (true, false) => format!("{cards}. {LATER}"),
        };
    };
    let days = pluralise(exam.since(today) as usize, "day");
    let n_new =
        forecast::new_card_quota(StudySettings { exam: Some(exam), ..StudySettings::default() }, today, n_cards);
    if forecast::exceeds_daily_cap(n_cards, exam.since(today)) {
        return format!("{cards} are too many for {days}. You’ll get {n_new} new ones a day. Fewer topics help.");
    }
    let minutes =
        pluralise(estimate_minutes(&Progress::default(), n_new * ANSWERS_PER_NEW_CARD / 2) as usize, "minute");
    format!("{cards} in {days}: {} a day, about {minutes} with repeating.", pluralise(n_new, "new card"))
}

/// Returns whether to show onboarding: there are no reviews and the study settings were never changed.
pub fn is_first_visit(progress: &Progress, now: Option<LocalTime>) -> bool {
    now.is_some() && progress.reviews().is_empty() && progress.settings.at == 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn workload_sentence_reflects_topics_and_exam_date() {
        let all_topics: Vec<&Topic> = content::published_topics().collect();
        let topics_by_id =
            |ids: &[&str]| all_topics.iter().copied().filter(|topic| ids.contains(&topic.id)).collect::<Vec<_>>();
        let check = |selected: &[&str], typed: &str, expected: &str| {
            let today = Day::parse("2026-11-21").expect("a date");
            let exam = Day::parse(typed).filter(|day| *day > today);
            let sentence = workload_sentence(&topics_by_id(selected), &all_topics, typed, exam, today);
            assert!(sentence.contains(expected), "{sentence}");
        };
        check(&[], "", "You can change this later");
        check(&["cap"], "", " cards. You can change this later");
        check(&[], "2026-11-21", "Choose a day after today.");
        check(&["cap", "quorums"], "2026-12-16", " cards in 25 days: ");
        check(&[], "2026-11-26", " cards are too many for 5 days. You’ll get 40 new ones a day.");
    }
}

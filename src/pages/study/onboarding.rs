//! Onboarding form for the first visit to the quiz: asks for the exam date and topics. "No exam" skips both.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::content::{self, Topic};
use crate::pages::study_settings::set_pace;
use crate::pages::topic_checkboxes::toggled;
use crate::study::progress::{Pace, Progress, use_progress};
use crate::study::scheduler::{Day, Moment, forecast, minutes};
use crate::ui::format::counted;

/// Total answers per new card, including its later reviews.
const WITH_REPEATING: usize = 5;

#[derive(Properties, PartialEq)]
pub struct FirstProps {
    pub known: Rc<Vec<&'static Topic>>,
    pub today: Day,
}

#[component]
pub fn First(props: &FirstProps) -> Html {
    let handle = use_progress();
    let chosen = use_state(Vec::<&'static Topic>::new);
    let typed = use_state(String::new);
    let exam = Day::parse(&typed).filter(|day| *day > props.today);
    let start = |exam: Option<Day>| {
        let (handle, chosen) = (handle.clone(), chosen.clone());
        move || {
            set_pace(&handle, |pace| pace.exam = exam);
            handle.set_aim(chosen.iter().map(|topic| topic.id.to_owned()).collect());
        }
    };
    let (with, without) = (start(exam), start(None));
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        with();
    });
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            typed.set(field.value());
        })
    };
    let topic = |topic: &&'static Topic| {
        let (topic, known, chosen) = (*topic, props.known.clone(), chosen.clone());
        let is_on = chosen.contains(&topic);
        let onchange = Callback::from(move |_: Event| chosen.set(toggled(&known, &chosen, topic, !is_on)));
        html! {
            <label key={topic.id} class="chip">
                <input type="checkbox" checked={is_on} {onchange} /><span>{ topic.title }</span>
            </label>
        }
    };
    let no_exam = if chosen.is_empty() { "No exam, just start" } else { "No exam, just these topics" };
    html! {
        <form class="first" {onsubmit}>
            <h2 class="prompt" tabindex="-1">{ "When is your exam, and on which topics?" }</h2>
            <p class="when">
                <label for="exam-day">{ "Exam on" }</label>
                <input id="exam-day" type="date" min={props.today.plus(1).to_string()} value={(*typed).clone()} {oninput} />
            </p>
            <fieldset>
                <legend>{ "Topics " }<span class="kind">{ "(none chosen: all of them)" }</span></legend>
                { for props.known.iter().map(topic) }
            </fieldset>
            <p class="actions">
                <button type="submit" class="primary" disabled={exam.is_none()}>{ "Start" }</button>
                <button type="button" onclick={move |_: MouseEvent| without()}>{ no_exam }</button>
            </p>
            <p class="meta" role="status">{ day_sentence(&chosen, &props.known, &typed, exam, props.today) }</p>
        </form>
    }
}

/// Describes the daily workload for the chosen topics and exam date.
fn day_sentence(
    chosen: &[&'static Topic],
    known: &[&'static Topic],
    typed: &str,
    exam: Option<Day>,
    today: Day,
) -> String {
    const LATER: &str = "You can change this later under Progress.";
    let topics = if chosen.is_empty() { known } else { chosen };
    let n_cards = topics.iter().map(|topic| content::card_ids(topic.id).len()).sum();
    let cards = counted(n_cards, "card");
    let Some(exam) = exam else {
        return match (typed.is_empty(), chosen.is_empty()) {
            (false, _) => "Choose a day after today.".to_owned(),
            (true, true) => LATER.to_owned(),
            (true, false) => format!("{cards}. {LATER}"),
        };
    };
    let days = counted(exam.since(today) as usize, "day");
    let n_new = forecast::new_on(Pace { exam: Some(exam), ..Pace::default() }, today, n_cards);
    if forecast::is_too_much(n_cards, exam.since(today)) {
        return format!("{cards} are too many for {days}. You’ll get {n_new} new ones a day. Fewer topics help.");
    }
    let minutes = counted(minutes(&Progress::default(), n_new * WITH_REPEATING / 2) as usize, "minute");
    format!("{cards} in {days}: {} a day, about {minutes} with repeating.", counted(n_new, "new card"))
}

/// Returns whether to show onboarding: there are no reviews and the study settings were never changed.
pub fn is_first_visit(progress: &Progress, now: Option<Moment>) -> bool {
    now.is_some() && progress.reviews().is_empty() && progress.pace.at == 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_choice_says_what_it_means_for_a_day() {
        let known: Vec<&Topic> = content::open_topics().collect();
        let of = |ids: &[&str]| known.iter().copied().filter(|topic| ids.contains(&topic.id)).collect::<Vec<_>>();
        let check = |chosen: &[&str], typed: &str, said_of: &str| {
            let today = Day::parse("2026-11-21").expect("a date");
            let exam = Day::parse(typed).filter(|day| *day > today);
            let sentence = day_sentence(&of(chosen), &known, typed, exam, today);
            assert!(sentence.contains(said_of), "{sentence}");
        };
        check(&[], "", "You can change this later");
        check(&["cap"], "", " cards. You can change this later");
        check(&[], "2026-11-21", "Choose a day after today.");
        check(&["cap", "quorums"], "2026-12-16", " cards in 25 days: ");
        check(&[], "2026-11-26", " cards are too many for 5 days. You’ll get 40 new ones a day.");
    }
}

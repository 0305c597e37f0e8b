//! "Plan my revision": a dialog for the date of the exam and its topics.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::content::{self, Topic};
use crate::pages::study_settings::update_settings;
use crate::pages::topic_checkboxes::{toggled, topic_checkboxes};
use crate::platform::navigation::use_site;
use crate::study::progress::{Progress, StudySettings, use_progress};
use crate::study::scheduler::{Day, estimate_minutes, forecast};
use crate::ui::format::pluralise;
use crate::ui::widgets::dynamic_text;

/// The query that opens the dialog on arrival.
const OPEN_QUERY: &str = "plan=1";
/// Total answers per new card, including its later reviews.
const ANSWERS_PER_NEW_CARD: usize = 5;

#[derive(Properties, PartialEq)]
pub struct RevisionPlanProps {
    pub topics: Vec<&'static Topic>,
    /// `None` until the saved settings have been loaded.
    pub today: Option<Day>,
}

/// The countdown to the exam, with the button that opens the dialog.
#[component]
pub fn RevisionPlan(RevisionPlanProps { topics, today }: &RevisionPlanProps) -> Html {
    let site = use_site();
    let exam = use_progress().progress.settings.exam;
    let is_open = use_state(|| site.location.query.split('&').any(|pair| pair == OPEN_QUERY));
    let (status, name) = match exam.zip(*today).map_or(0, |(exam, today)| exam.since(today)) {
        0 => ("Exam soon?".to_owned(), "Plan my revision"),
        n_days => (format!("Your exam is in {}.", pluralise(n_days as usize, "day")), "Change the plan"),
    };
    let on_close = {
        let is_open = is_open.setter();
        Callback::from(move |_: Event| {
            is_open.set(false);
            site.replace_query.emit(String::new());
        })
    };
    let dialog =
        today.filter(|_| *is_open).map(|today| html! { <PlanDialog topics={topics.clone()} {today} {on_close} /> });
    html! {
        <div class="quiz-plan">
            <span role="status">{ dynamic_text(status) }</span>
            <button type="button" class="plain" onclick={move |_| is_open.set(true)}>{ dynamic_text(name) }</button>
            <>{ for dialog }</>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PlanDialogProps {
    topics: Vec<&'static Topic>,
    today: Day,
    on_close: Callback<Event>,
}

#[component]
fn PlanDialog(PlanDialogProps { topics, today, on_close }: &PlanDialogProps) -> Html {
    let handle = use_progress();
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| call(dialog, "showModal"));
    let typed = use_state(|| {
        handle.progress.settings.exam.filter(|exam| exam > today).map_or_else(String::new, |exam| exam.to_string())
    });
    // Ids rather than topics, because the user's decks may load after the dialog has opened.
    let selected_ids = use_state(|| (*handle.selected_topics).clone());
    let selected: Vec<&'static Topic> =
        topics.iter().copied().filter(|topic| selected_ids.iter().any(|id| id == topic.id)).collect();
    let workload = workload(&handle.progress, if selected.is_empty() { topics } else { &selected }, &typed, *today);
    let onsubmit = {
        let (dialog, exam, selected_ids) = (dialog.clone(), Day::parse(&typed), (*selected_ids).clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            update_settings(&handle, |settings| settings.exam = exam);
            handle.set_selected_topics(selected_ids.clone());
            call(&dialog, "close");
        })
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| typed.set(event.target_unchecked_into::<HtmlInputElement>().value()))
    };
    let on_toggle = {
        let (topics, selected) = (topics.clone(), selected.clone());
        move |topic: &'static Topic, is_on| {
            selected_ids
                .set(toggled(&topics, &selected, topic, is_on).iter().map(|topic| topic.id.to_owned()).collect());
        }
    };
    let on_cancel = {
        let dialog = dialog.clone();
        Callback::from(move |_: MouseEvent| call(&dialog, "close"))
    };
    html! {
        <dialog ref={dialog} class="quiz-dialog" aria-labelledby="plan" onclose={on_close.clone()}>
            <form {onsubmit}>
                <h2 id="plan">{ "Plan my revision" }</h2>
                <label class="field">
                    <span>{ "Date of the exam" }</span>
                    <input type="date" min={today.plus(1).to_string()} value={(*typed).clone()} {oninput} />
                </label>
                { topic_checkboxes(topics, &selected, on_toggle) }
                <p class="hint">{ "Tick the topics in your exam. If you tick none, the plan covers all of them." }</p>
                <p role="status">{ dynamic_text(workload) }</p>
                <p class="actions">
                    <button type="submit" class="primary">{ "Save the plan" }</button>
                    <button type="button" onclick={on_cancel}>{ "Cancel" }</button>
                </p>
            </form>
        </dialog>
    }
}

/// Calls a method of a `<dialog>` element.
fn call(dialog: &NodeRef, method: &str) {
    let Some(dialog) = dialog.get() else { return };
    if let Ok(method) = js_sys::Reflect::get(&dialog, &JsValue::from_str(method)) {
        // Fails only if the dialog has left the page.
        let _ = method.unchecked_into::<js_sys::Function>().call0(&dialog);
    }
}

/// Describes the daily workload for these topics and the exam date in `typed`.
fn workload(progress: &Progress, topics: &[&'static Topic], typed: &str, today: Day) -> String {
    let counts = progress.count(topics.iter().flat_map(|topic| content::card_ids(topic.id)).copied());
    let n_unseen = counts.n_cards - counts.n_answered;
    let cards = pluralise(n_unseen, "card");
    let exam = Day::parse(typed).filter(|day| *day > today);
    let n_new = forecast::new_card_quota(StudySettings { exam, ..progress.settings }, today, n_unseen);
    let daily = format!("{} a day", pluralise(n_new, "new card"));
    let n_days = exam.map_or(0, |exam| exam.since(today));
    let days = pluralise(n_days as usize, "day");
    match exam {
        None if !typed.is_empty() => "Choose a date after today.".to_owned(),
        _ if n_unseen == 0 => "You have tried all of these cards, so only reviews are left.".to_owned(),
        None => format!("{cards} to learn. Without an exam date, you get {daily}."),
        Some(_) if forecast::exceeds_daily_cap(n_unseen, n_days) => {
            format!("{cards} are too many for {days}, even with {daily}. Choose fewer topics to see every card.")
        }
        Some(_) => {
            let minutes = estimate_minutes(progress, n_new * ANSWERS_PER_NEW_CARD / 2) as usize;
            format!("{cards} to learn in {days}: {daily}, or about {} with reviews.", pluralise(minutes, "minute"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workload_follows_the_topics_and_the_exam_date() {
        let today = Day::parse("2026-11-21").expect("a date");
        let all: Vec<&'static Topic> = content::published_topics().collect();
        for (topics, typed, expected) in [
            (&all[..1], "", " cards to learn. Without an exam date, you get 10 new cards a day."),
            (&all[..1], "2026-11-21", "Choose a date after today."),
            (&all[..1], "2026-12-16", " cards to learn in 25 days: 3 new cards a day"),
            (&all[..], "2026-11-26", " cards are too many for 5 days, even with 40 new cards a day."),
        ] {
            let sentence = workload(&Progress::default(), topics, typed, today);
            assert!(sentence.contains(expected), "{sentence}");
        }
    }
}

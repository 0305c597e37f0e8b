//! "Plan my revision": a dialog for the date of the exam and its topics, which the Quiz page then has ticked.

use faultline_platform::browser;
use faultline_platform::content::{self, Topic};
use faultline_platform::format::{format_interval, pluralise};
use faultline_platform::navigation::use_site;
use faultline_platform::query::Query;
use faultline_study::progress::{Progress, StudySettings, use_progress};
use faultline_study::scheduler::{Day, LocalTime, estimate_minutes, forecast};
use faultline_ui::dialog::Dialog;
use faultline_ui::widgets::{dynamic_text, hint};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::due::StudyScope;
use super::study_settings::{select_topics, update_settings};
use super::topic_picker::{TopicPicker, toggled};

/// The query that opens the dialog on arrival.
const OPEN_QUERY: &str = "plan=1";
/// Total answers per new card, including its later reviews.
const ANSWERS_PER_NEW_CARD: usize = 5;
const BESIDES_CARDS: &str =
    "The plan sends you back to the story or the lesson after several misses, and adds a mock exam on the last day.";

#[derive(Properties, PartialEq)]
pub struct RevisionPlanProps {
    pub scope: StudyScope,
    /// `None` until the saved settings have been loaded.
    pub now: Option<LocalTime>,
}

/// The countdown to the exam, with the button that opens the dialog.
#[component]
pub fn RevisionPlan(RevisionPlanProps { scope, now }: &RevisionPlanProps) -> Html {
    let site = use_site();
    let progress = use_progress().progress;
    let is_open = use_state(|| Query::new(&site.location.query).pairs().any(|pair| pair == OPEN_QUERY));

    let countdown = now.and_then(|now| countdown(scope, &progress, now));
    let name = if countdown.is_some() { "Change the plan" } else { "Plan my revision" };
    let is_exam_day = now.is_some_and(|now| progress.settings.exam == Some(now.day()));
    let without_countdown = if is_exam_day { "Your exam is today. Good luck!" } else { "Exam soon?" };

    let on_close = {
        let is_open = is_open.setter();
        Callback::from(move |_: Event| {
            is_open.set(false);
            site.replace_query.emit(String::new());
        })
    };
    let dialog = match *now {
        Some(now) if *is_open => Some(plan_dialog(scope, &progress, now, on_close)),
        _ => None,
    };

    html! {
        <div class="quiz-plan">
            <span data-announce="">{ dynamic_text(countdown.unwrap_or_else(|| without_countdown.to_owned())) }</span>
            <button type="button" class="plain" onclick={move |_| is_open.set(true)}>{ dynamic_text(name) }</button>
            <>{ for dialog }</>
        </div>
    }
}

/// Says when the exam is, if it is after today.
fn countdown(scope: &StudyScope, progress: &Progress, now: LocalTime) -> Option<String> {
    let exam = progress.settings.exam.filter(|exam| *exam > now.day())?;
    let is_too_near = scope.schedule(progress, now).is_exam_too_near();
    let advice = if is_too_near { " That is too soon for all of these cards, so choose fewer topics." } else { "" };
    Some(format!("Your exam is {}.{advice}", format_interval(exam.since(now.calendar_day()))))
}

fn plan_dialog(scope: &StudyScope, progress: &Progress, now: LocalTime, on_close: Callback<Event>) -> Html {
    let n_started = scope.schedule(progress, now).n_started();
    html! {
        <Dialog title="Plan my revision" class="quiz-dialog" {on_close}>
            <PlanForm scope={scope.clone()} {now} {n_started} />
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct PlanFormProps {
    scope: StudyScope,
    now: LocalTime,
    /// The number of cards first seen today.
    n_started: usize,
}

/// The form for the exam's date and topics, with the daily workload that follows from them.
#[component]
fn PlanForm(PlanFormProps { scope, now, n_started }: &PlanFormProps) -> Html {
    let handle = use_progress();
    let today = now.day();
    let typed_date = use_state(|| {
        handle.progress.settings.exam.filter(|exam| *exam > today).map_or_else(String::new, |exam| exam.to_string())
    });

    let ticked = use_state(|| scope.active.clone());

    let selected = &*ticked;
    let mut workload = workload(&handle.progress, selected, &typed_date, today, *n_started);
    let is_after_midnight = today != now.calendar_day();
    if is_after_midnight && !typed_date.is_empty() {
        workload += " Tonight, until 04:00, counts as a study day.";
    }

    let picker = TopicPicker {
        topics: &scope.all_topics,
        selected,
        note: format!("{} in the plan", selected.len()),
        detail: &|topic| dynamic_text(pluralise(topic.n_essential, "card")),
        on_change: {
            let all = scope.all_topics.clone();
            let ticked = ticked.clone();
            Callback::from(move |change| ticked.set(toggled(&all, &ticked, &change)))
        },
    };

    let onsubmit = {
        let exam = Day::parse(&typed_date);
        let selected = selected.clone();
        Callback::from(move |_: SubmitEvent| {
            update_settings(&handle, |settings| settings.exam = exam);
            select_topics(&handle, &selected);
            // The plan appears below the page's heading.
            browser::focus_after_render("main h1".to_owned(), browser::focus_into_view);
        })
    };
    let oninput = {
        let typed_date = typed_date.setter();
        Callback::from(move |event: InputEvent| {
            typed_date.set(event.target_unchecked_into::<HtmlInputElement>().value())
        })
    };

    html! {
        <>
            <form id="plan" method="dialog" {onsubmit}>
                <label class="field">
                    <span>{ "Date of the exam" }</span>
                    <input type="date" min={today.plus(1).to_string()} value={(*typed_date).clone()} {oninput} />
                </label>
                { picker.view() }
                { hint(BESIDES_CARDS) }
            </form>
            <p class="workload" data-announce="">{ dynamic_text(workload) }</p>
            <form method="dialog" class="actions">
                <button form="plan" class="primary" disabled={selected.is_empty()}>{ "Save the plan" }</button>
                <button>{ "Cancel" }</button>
            </form>
        </>
    }
}

/// Describes the daily workload for these topics and the exam date in `typed`. `n_started` cards were new today.
fn workload(progress: &Progress, topics: &[&'static Topic], typed: &str, today: Day, n_started: usize) -> String {
    if topics.is_empty() {
        return "Tick at least one topic.".to_owned();
    }
    let exam = Day::parse(typed).filter(|day| *day > today);
    if exam.is_none() && !typed.is_empty() {
        return "Choose a date after today.".to_owned();
    }

    let counts = progress.count(topics.iter().flat_map(|topic| content::essential_cards(topic)).copied());
    let n_unseen = counts.n_cards - counts.n_answered;
    if n_unseen == 0 {
        return "You have tried all of these cards, so only reviews are left.".to_owned();
    }

    // Today's quota includes the cards that have already been started today.
    let n_planned = n_unseen + n_started;
    let n_new = forecast::new_card_quota(StudySettings { exam, ..progress.settings }, today, n_planned);
    let cards = pluralise(n_unseen, "card");
    let daily = format!("{} a day", pluralise(n_new, "new card"));
    let Some(exam) = exam else { return format!("{cards} to learn. Without an exam date, you get {daily}.") };

    let n_days = exam.since(today);
    let days = pluralise(n_days as usize, "day");
    if forecast::exceeds_daily_cap(progress.settings, n_planned, n_days) {
        return format!(
            "{cards} are too many for {days}, even with {daily}. Choose fewer topics, or save the plan to learn as \
             many as you can."
        );
    }

    let minutes = pluralise(estimate_minutes(progress, n_new * ANSWERS_PER_NEW_CARD / 2) as usize, "minute");
    let so_far = if n_started > 0 { format!(" You have already done {n_started} today.") } else { String::new() };
    format!("{cards} to learn in {days}: up to {daily}, or about {minutes} with reviews.{so_far}")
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
            (&all[..3], "2026-12-16", " cards to learn in 25 days: up to 3 new cards a day"),
            (&all[..], "2026-11-26", " cards are too many for 5 days, even with 40 new cards a day."),
        ] {
            let sentence = workload(&Progress::default(), topics, typed, today, 0);
            assert!(sentence.contains(expected), "{sentence}");
        }
    }

    #[test]
    fn cards_started_today_count_towards_the_daily_figure() {
        let today = Day::parse("2026-11-21").expect("a date");
        let topics: Vec<&'static Topic> = content::published_topics().take(1).collect();
        let n_daily = (content::essential_cards(topics[0]).len() + 14).div_ceil(6);
        let sentence = workload(&Progress::default(), &topics, "2026-11-28", today, 14);
        assert!(
            sentence.contains(&format!("up to {n_daily} new")) && sentence.ends_with("done 14 today."),
            "{sentence}"
        );
    }
}

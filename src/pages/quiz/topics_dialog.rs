//! The dialog for the student's topics and the date of their exam.

use faultline_platform::browser;
use faultline_platform::content::{self, PARTS, Topic};
use faultline_platform::course_path::topics_in;
use faultline_platform::format::pluralise;
use faultline_study::progress::{Progress, StudySettings, use_progress};
use faultline_study::scheduler::{Day, estimate_minutes, forecast};
use faultline_ui::dialog::Dialog;
use faultline_ui::widgets::{checkbox, dynamic_text};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::QuizDialog;
use super::due::{StudyScope, use_study_scope};
use super::study_settings::{select_topics, update_settings};
use super::week_strip::LAST_DATE;

/// Total answers per new card, including its later reviews.
const ANSWERS_PER_NEW_CARD: usize = 5;

pub fn render(on_open: &Callback<QuizDialog>) -> Html {
    html! { <TopicsDialog {on_open} /> }
}

#[derive(Properties, PartialEq)]
struct TopicsDialogProps {
    on_open: Callback<QuizDialog>,
}

#[component]
fn TopicsDialog(TopicsDialogProps { on_open }: &TopicsDialogProps) -> Html {
    let scope = use_study_scope();
    if !scope.is_loaded {
        return Html::default();
    }
    html! {
        <Dialog title="Your topics" class="topics-dialog" on_close={on_open.reform(|_| QuizDialog::None)}>
            <TopicsForm {scope} on_settings={on_open.reform(|()| QuizDialog::Settings)} />
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct TopicsFormProps {
    scope: StudyScope,
    on_settings: Callback<()>,
}

/// The form, with the daily workload that follows from it.
#[component]
fn TopicsForm(TopicsFormProps { scope, on_settings }: &TopicsFormProps) -> Html {
    let handle = use_progress();
    let now = *use_state(browser::local_time);
    let today = now.day();
    let n_started = *use_state(|| scope.schedule(&handle.progress, now).n_started());

    let upcoming_exam = handle.progress.settings.exam.filter(|exam| *exam > today);
    let typed_date = use_state(|| upcoming_exam.map(|exam| exam.to_string()).unwrap_or_default());
    let ticked = use_state(|| scope.active.clone());

    let mut workload = workload(&handle.progress, &ticked, &typed_date, today, n_started);
    let is_after_midnight = today != now.calendar_day();
    if is_after_midnight && !typed_date.is_empty() {
        workload += " Tonight, until 04:00, counts as a study day.";
    }

    let onsubmit = {
        let exam = Day::parse(&typed_date);
        let ticked = (*ticked).clone();
        Callback::from(move |_: SubmitEvent| {
            // The week starts at the last change of the settings, so an unchanged date is not saved again.
            if exam != upcoming_exam {
                update_settings(&handle, |settings| settings.exam = exam);
            }
            select_topics(&handle, &ticked);
            browser::focus_after_render(".next-step .primary".to_owned(), browser::focus_into_view);
        })
    };
    let oninput = {
        let typed_date = typed_date.setter();
        Callback::from(move |event: InputEvent| {
            typed_date.set(event.target_unchecked_into::<HtmlInputElement>().value())
        })
    };

    let decks = scope.all_topics.iter().copied().filter(|topic| content::is_user_topic(topic)).collect();
    let groups = PARTS.iter().map(|part| (part.title, topics_in(part).collect())).chain([("Your notes", decks)]);
    html! {
        <>
            <form id="plan" method="dialog" {onsubmit}>
                <label class="date-field">
                    { "Exam date " }<small>{ "(optional)" }</small>
                    <input type="date" min={today.plus(1).to_string()} max={LAST_DATE} value={(*typed_date).clone()} {oninput} />
                </label>
                <div class="parts">{ for groups.map(|(title, topics)| topic_group(title, topics, &ticked)) }</div>
            </form>
            <p class="workload" data-announce="">{ dynamic_text(workload) }</p>
            <form method="dialog" class="actions">
                <button type="button" class="plain" onclick={on_settings.reform(|_| ())}>{ "Settings and backup" }</button>
                <button>{ "Cancel" }</button>
                <button form="plan" class="primary" disabled={ticked.is_empty()}>{ "Save" }</button>
            </form>
        </>
    }
}

fn topic_group(title: &'static str, topics: Vec<&'static Topic>, ticked: &UseStateHandle<Vec<&'static Topic>>) -> Html {
    let topic_box = |topic: &&'static Topic| {
        let topic = *topic;
        let handle = ticked.clone();
        checkbox(topic.id, topic.title.to_owned(), ticked.contains(&topic), move |is_on| {
            let others = handle.iter().copied().filter(|other| *other != topic);
            handle.set(others.chain(is_on.then_some(topic)).collect());
        })
    };
    html! { <fieldset hidden={topics.is_empty()}><legend>{ title }</legend>{ for topics.iter().map(topic_box) }</fieldset> }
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
            "{cards} are too many for {days}, even with {daily}. Choose fewer topics, or save to learn as \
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

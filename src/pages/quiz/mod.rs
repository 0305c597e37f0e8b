//! The Quiz page: three ways to practise, one topic picker for all of them, and the settings and backup.

mod backup;
pub mod card_view;
pub mod cards;
mod deck_topics;
pub mod due;
pub mod exam;
mod plan;
pub mod practice;
mod saved_exams;
mod settings;
pub mod study_settings;
mod today;
pub mod topic_picker;
mod ways;

use faultline_platform::browser;
use faultline_platform::content::{self, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::value_of;
use faultline_platform::route::{EXAM_DATE, FROM_TEACHER, REVISION_SHEET_QUERY, Route, SETTINGS_QUERY};
use faultline_study::progress::{CardCounts, Progress, ProgressHandle, use_progress};
use faultline_study::scheduler::Day;
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use self::cards::cards_location;
use self::due::{StudyScope, use_study_scope};
use self::plan::RevisionPlan;
use self::study_settings::select_topics;
use self::today::TodayProps;
use self::topic_picker::{TopicChange, TopicPicker, toggled};
use self::ways::Ways;
use crate::pages::common::fold::use_lazy_fold;

lazy_view! { static SETTINGS: Callback<()> = quiz_settings::load_quiz_settings(settings::render); }
lazy_view! { static TODAY: TodayProps = quiz_today::load_quiz_today(today::render); }

#[component]
pub fn QuizPage() -> Html {
    let is_at_settings = use_site().location.query == SETTINGS_QUERY;
    // A backup may bring decks and exams, which the overview reads when it mounts.
    let n_imports = use_state(|| 0_u32);
    let overview = html! { <Overview key={*n_imports} /> };
    let on_import = Callback::from(move |()| n_imports.set(*n_imports + 1));
    let settings = use_lazy_fold("Settings and backup", is_at_settings, &SETTINGS, on_import);
    html! {
        <div class="page">
            { overview }
            <div key="settings" id="settings" data-asked={is_at_settings.then_some("")}>{ settings }</div>
        </div>
    }
}

/// The Quiz page above its settings: today's plan, the ways to practise and the topic picker.
#[component]
fn Overview() -> Html {
    let handle = use_progress();
    let scope = use_study_scope();
    // The progress is in the key so that the clock is read again whenever it changes.
    let now =
        *use_memo((scope.is_loaded, handle.progress.clone()), |(is_loaded, _)| is_loaded.then(browser::local_time));
    let (selected, on_change) = use_ticked_topics(&handle, &scope);

    let exam = handle.progress.settings.exam;
    let query = use_site().location.query;
    let note_from_teacher = if scope.is_loaded { teacher_note(&query, exam) } else { None };

    let upcoming_exam = exam.zip(now).filter(|(exam, now)| *exam > now.day());
    let today_view = use_lazy_if(&TODAY, upcoming_exam.is_some());
    let today_panel =
        upcoming_exam.map(|(exam, now)| today_view.render(&TodayProps { scope: scope.clone(), now, exam }));

    let picker = TopicPicker {
        topics: &scope.all_topics,
        selected: &selected,
        note: picker_note(&handle, selected.len()),
        detail: &|topic| cards_link(&handle.progress, topic),
        on_change,
    };
    // It differs from `scope` only while no topic is ticked, because an empty selection is not saved.
    let mut ticked_scope = scope.clone();
    ticked_scope.active.clone_from(&selected);

    html! {
        <div class="quiz">
            { header(selected.len()) }
            <p data-announce="" hidden={note_from_teacher.is_none()}>
                { dynamic_text(note_from_teacher.unwrap_or_default()) }
            </p>
            <>{ for today_panel }</>
            <Ways scope={scope.clone()} {now} has_topics={!selected.is_empty()} />
            <section id="topics">{ picker.view() }</section>
            <div class="quiz-more">
                <RevisionPlan scope={ticked_scope} {now} />
                <Link to={Route::Cards} query={REVISION_SHEET_QUERY}>{ "Revision sheet" }</Link>
                <Link to={Route::Progress}>{ "Your progress" }</Link>
                <Link to={Route::Deck}>{ "Your own decks" }</Link>
            </div>
        </div>
    }
}

/// Returns the ticked topics, and the callback that changes and saves them.
#[hook]
fn use_ticked_topics(handle: &ProgressHandle, scope: &StudyScope) -> (Vec<&'static Topic>, Callback<TopicChange>) {
    // An empty selection cannot be saved, and is only a step towards another one.
    let is_cleared = use_state_eq(|| false);
    use_effect_with(handle.selected_topics.clone(), {
        let is_cleared = is_cleared.setter();
        move |_| is_cleared.set(false)
    });

    let selected = if *is_cleared { Vec::new() } else { scope.active.clone() };
    let on_change = {
        let handle = handle.clone();
        let all = scope.all_topics.clone();
        let selected = selected.clone();
        let is_cleared = is_cleared.setter();
        Callback::from(move |change| {
            let selected = toggled(&all, &selected, &change);
            is_cleared.set(selected.is_empty());
            if !selected.is_empty() {
                select_topics(&handle, &selected);
            }
        })
    };
    (selected, on_change)
}

fn header(n_ticked: usize) -> Html {
    let to_picker = Callback::from(|_: MouseEvent| {
        browser::scroll_to("topics");
        browser::focus(".topic-picker input");
    });
    html! {
        <header>
            <h1 tabindex="-1">{ "Quiz" }</h1>
            <button type="button" class="plain" onclick={to_picker}>
                { dynamic_text(format!("{}: change", pluralise(n_ticked, "topic"))) }
            </button>
        </header>
    }
}

/// Says what the ticked topics are used for.
fn picker_note(handle: &ProgressHandle, n_ticked: usize) -> String {
    let mut note = match n_ticked {
        0 => return "Tick at least one topic.".to_owned(),
        1 => "New cards, problems and exams use the topic ticked here.".to_owned(),
        n => format!("New cards, problems and exams use the {n} topics ticked here."),
    };

    let is_automatic = handle.selected_topics.is_empty() && handle.progress.settings.exam.is_none();
    if is_automatic {
        note += " Until you choose, the ticks will follow the stories and lessons you finish.";
    }
    note
}

/// Says what a teacher's link has done, if the student came by one. It never replaces the date of `own_exam`.
fn teacher_note(query: &str, own_exam: Option<Day>) -> Option<String> {
    if !query.starts_with(FROM_TEACHER) {
        return None;
    }

    let mut note = "Your teacher’s link has chosen the topics. You can change them below.".to_owned();
    if let Some(date) = value_of(query, EXAM_DATE).and_then(Day::parse)
        && own_exam.is_some_and(|own| own != date)
    {
        note += &format!(" Your teacher’s exam is on {date}, but your plan keeps its own date until you change it.");
    }
    Some(note)
}

/// Renders how many of a topic's cards have been started, as a link to all of them.
fn cards_link(progress: &Progress, topic: &'static Topic) -> Html {
    let CardCounts { n_cards, n_answered, .. } = progress.count(content::essential_cards(topic).iter().copied());
    let count = if n_answered == 0 { pluralise(n_cards, "card") } else { format!("{n_answered} of {n_cards} started") };
    let (route, query) = cards_location(topic);
    html! {
        <Link to={route} {query}>
            { dynamic_text(count) }
            <span class="hidden-name">{ format!(": {}", topic.title) }</span>
        </Link>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_teachers_date_is_mentioned_only_if_the_plan_keeps_another() {
        let note = |own: &str| teacher_note("from=teacher&date=2027-02-15", Day::parse(own)).unwrap();
        assert!(note("2027-03-01").contains("your plan keeps its own date"));
        assert!(note("2027-02-15").ends_with("You can change them below."));
        assert_eq!(note(""), note("2027-02-15"));
        assert_eq!(teacher_note("", None), None);
    }
}

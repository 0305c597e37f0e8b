//! The progress page: lessons and labs, mastery per topic, review history and forecast, study settings, and backups.

use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::cards::cards_location;
use super::due::use_study_scope_with;
use super::study_settings::settings_form;
use crate::content::{self, ListEntry, TextBundle, Topic};
use crate::pages::course::course_progress::{activity_warning, course_totals, labs_in_progress, lessons_and_labs};
use crate::platform::browser;
use crate::platform::course_path::in_course_order;
use crate::platform::file_import::{self, ImportBlocked};
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::Link;
use crate::platform::query;
use crate::platform::route::{CHOSEN_KEY, Route};
use crate::study::backup::{self, Restored};
use crate::study::decks::{DecksHandle, use_decks};
use crate::study::progress::activity::{is_in_backup, use_activity};
use crate::study::progress::storage::LocalStorage;
use crate::study::progress::{BACKUP_FILE_NAME, CardCounts, Progress, ProgressHandle, use_progress};
use crate::study::scheduler::forecast::reviews_per_day;
use crate::study::scheduler::{LocalTime, Schedule};
use crate::ui::format::{join_words, pluralise};
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::{confirming_button, hint, placeholder};
use crate::viz::chart::heatmap::{days_of_weeks, heatmap};
use crate::viz::chart::review_forecast::review_forecast;

const N_WEEKS: usize = 26;
const N_DAYS_AHEAD: u32 = 30;

#[component]
pub fn ProgressPage() -> Html {
    let handle = use_progress();
    let activity = use_activity();
    let message = use_state(String::new);
    // Re-render once the misconception names have loaded.
    let has_misconceptions = handle.progress.reviews().iter().any(|review| review.misconception.is_some());
    let _ = use_text_bundles(if has_misconceptions { vec![TextBundle::Lists] } else { Vec::new() });
    let now = use_state(|| None::<LocalTime>);
    {
        let now = now.setter();
        use_effect_with((), move |()| now.set(Some(browser::local_time())));
    }
    let decks = use_decks();
    let scope = use_study_scope_with(&decks);
    let topics = in_course_order(&scope.all_topics);
    let schedule = now.map(|now| scope.schedule(&handle.progress, now));
    let backup_controls = use_backup_controls(&handle, &decks, &message.setter());
    html! {
        <div class="page progress">
            <h1 tabindex="-1">{ "Your progress" }</h1>
            <p class="lead">{ "Your progress is kept in this browser and nowhere else. Rounds of calculations are not recorded." }</p>
            { activity_warning(*handle.status) }
            { course_totals(&activity) }
            { overview(&handle.progress, schedule.as_ref(), &topics) }
            { labs_in_progress(&activity) }
            { misconceptions(&handle.progress) }
            { lessons_and_labs(&activity) }
            <h2>{ "Cards" }</h2>
            { topics_table(&handle.progress, &topics) }
            { history_and_forecast(&handle.progress, schedule.as_ref().zip(*now)) }
            { settings_form(&handle, schedule.as_ref(), &scope) }
            <h2>{ "Back up your progress" }</h2>
            <p>
                { "The backup is one file with your answers, study settings, progress in labs and lessons, own decks, stories, courses, \
                   programs and latest exam. Importing it adds to your work and replaces none of it." }
            </p>
            { backup_controls }
            { hint("Deleting all progress also resets “How to study”. It keeps your decks, stories, courses, programs and latest exam.") }
            <p class="message" role="status">{ &*message }</p>
        </div>
    }
}

/// Renders the overall mastery bar and today's workload.
fn overview(progress: &Progress, schedule: Option<&Schedule>, topics: &[&'static Topic]) -> Html {
    let [n_cards, n_learning, n_known, _] =
        breakdown(progress.count(topics.iter().flat_map(|topic| content::card_ids(topic.id)).copied()));
    let plan = schedule.map(|schedule| schedule.plan(|_| true));
    let today = match plan.as_ref().map(|plan| (plan.n_due, plan.n_new)) {
        None => String::new(),
        Some((0, 0)) => "You are done for today.".to_owned(),
        Some((n_due, n_new)) => format!("Today: {n_due} due · {n_new} new."),
    };
    // Round up, so that one card in a thousand is still visible.
    let width = |n: usize| (n * 1_000).div_ceil(n_cards.max(1)).to_string();
    html! {
        <section class="standing">
            <p>
                <strong>{ format!("You have started {} of {n_cards} cards.", n_known + n_learning) }</strong>
                { format!(" You know {n_known}, and are still learning {n_learning}.") }
            </p>
            <p class="hint">{ "A card counts as known after one right answer, or after two in a row if it is multiple-choice." }</p>
            <svg viewBox="0 0 1000 24" preserveAspectRatio="none" aria-hidden="true">
                <rect class="learning" width={width(n_known + n_learning)} height="24" />
                <rect class="known" width={width(n_known)} height="24" />
            </svg>
            <p>{ today }{ " " }<Link to={Route::Study}>{ "Quiz yourself" }</Link></p>
        </section>
    }
}

/// Returns the card counts as [total, learning, known, new].
fn breakdown(CardCounts { n_cards, n_answered, n_known }: CardCounts) -> [usize; 4] {
    [n_cards, n_answered - n_known, n_known, n_cards - n_answered]
}

fn topics_table(progress: &Progress, topics: &[&'static Topic]) -> Html {
    let topic_row = |topic: &'static Topic| {
        let counts = breakdown(progress.count(content::card_ids(topic.id).iter().copied()));
        let (route, query) = cards_location(topic);
        let name = html! { <Link to={route} {query}>{ topic.title }</Link> };
        Row { name, cells: counts.map(|n| text(n.to_string())).to_vec(), ..Row::default() }
    };
    let columns = head(&["Topic", "Cards", "Learning", "Known", "New"]);
    html! {
        <>
            { table("Cards by topic", &columns, topics.iter().map(|topic| topic_row(topic)).collect()) }
            { hint("A card that you know comes back shortly before you would forget it.") }
        </>
    }
}

/// Renders the review heatmap for the past six months and the forecast for the next month.
fn history_and_forecast(progress: &Progress, at: Option<(&Schedule, LocalTime)>) -> Html {
    let Some((schedule, now)) = at else { return placeholder() };
    let reviews = reviews_per_day(progress, now, days_of_weeks(N_WEEKS, schedule.today));
    html! {
        <section>
            <h2>{ "Reviews in the last six months" }</h2>
            { heatmap("Reviews a day", &reviews, schedule.today) }
            <h2>{ "The next 30 days" }</h2>
            { review_forecast(&schedule.forecast(N_DAYS_AHEAD), schedule.today, progress.settings.exam) }
            { hint("Filled: reviews. Outlined: new cards. The forecast assumes that you study every day and answer \
                    correctly. A card that you miss comes back more often.") }
        </section>
    }
}

/// Lists the misconceptions behind the latest wrong answers, most frequent first.
fn misconceptions(progress: &Progress) -> Html {
    let cards = content::published_topics().flat_map(|topic| content::card_ids(topic.id));
    let answers = cards.filter_map(|card| progress.latest(card));
    let wrong: Vec<(&str, &str)> =
        answers.filter_map(|answer| Some((answer.misconception.as_deref()?, answer.card.as_str()))).collect();
    let cards_with = |misconception: &ListEntry| -> Vec<&str> {
        wrong.iter().filter(|(id, _)| *id == misconception.id).map(|(_, card)| *card).collect()
    };
    let count = |misconception: &ListEntry| cards_with(misconception).len();
    let mut ranked: Vec<(usize, &'static ListEntry)> = Vec::new();
    for misconception in content::misconception_names().iter().filter(|misconception| count(misconception) > 0) {
        let position = ranked.partition_point(|(before, _)| *before >= count(misconception));
        ranked.insert(position, (count(misconception), misconception));
    }
    html! {
        <section hidden={ranked.is_empty()}>
            <h2>{ "Misconceptions to review" }</h2>
            <p>{ "Your wrong answers suggest that you may believe the following." }</p>
            <ul>{ for ranked.into_iter().map(|(count, misconception)| html! {
                <li key={misconception.id.clone()}>
                    { format!("“{}”: ", misconception.text) }
                    <Link to={Route::Cards} query={query::write(&[(CHOSEN_KEY, cards_with(misconception).join(","))])}>
                        { format!("try {} again", pluralise(count, "card")) }
                    </Link>
                </li>
            }) }</ul>
        </section>
    }
}

/// Renders the Export, Import and Delete buttons.
#[hook]
fn use_backup_controls(handle: &ProgressHandle, decks: &DecksHandle, message: &UseStateSetter<String>) -> Html {
    let is_confirming = use_state(|| false);
    let export = {
        let (handle, message) = (handle.clone(), message.clone());
        Callback::from(move |_| {
            message.set(match backup::download(&handle) {
                Ok(()) => {
                    let answers = pluralise(handle.progress.reviews().len(), "answer");
                    format!("{answers} and all your other work saved as {BACKUP_FILE_NAME}.")
                }
                Err(_) => "The browser did not let the page save a file.".to_owned(),
            });
        })
    };
    let import = {
        let (handle, decks, message) = (handle.clone(), decks.clone(), message.clone());
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
            let (handle, decks, message) = (handle.clone(), decks.clone(), message.clone());
            spawn_local(async move {
                message.set(match read_backup(&file).await {
                    Ok(text) => import_message(&file.name(), &handle, &decks, &text),
                    Err(ImportBlocked::Invalid(error)) => format!("{} was not imported. {error}", file.name()),
                    Err(ImportBlocked::Ambiguous(ambiguity)) => ambiguity.question.to_owned(),
                });
            });
            field.set_value("");
        })
    };
    let delete_all = {
        let (handle, message, is_confirming) = (handle.clone(), message.clone(), is_confirming.clone());
        Callback::from(move |()| {
            if *is_confirming {
                handle.delete_all();
                message.set("All progress has been deleted.".to_owned());
            }
            is_confirming.set(!*is_confirming);
        })
    };
    let cancel = {
        let is_confirming = is_confirming.setter();
        Callback::from(move |_| is_confirming.set(false))
    };
    html! {
        <div class="transfer">
            <button type="button" onclick={export}>{ "Export" }</button>
            <label class="button file">
                <span>{ "Import" }</span>
                <input type="file" accept=".csv,.xlsx,text/csv" onchange={import} />
            </label>
            { confirming_button(["Delete all progress", "Yes, delete all progress"], *is_confirming, delete_all) }
            <button type="button" onclick={cancel} hidden={!*is_confirming}>{ "Cancel" }</button>
        </div>
    }
}

/// Reads the text of a backup file, even if a spreadsheet application has re-saved it.
async fn read_backup(file: &File) -> Result<String, ImportBlocked> {
    let importers = file_import::load_importers().await?;
    let bytes = file_import::read_bytes(&(importers.first_sheet)(file.clone().into()).await).await?;
    (importers.backup)(&bytes)
}

fn import_message(name: &str, handle: &ProgressHandle, decks: &DecksHandle, text: &str) -> String {
    let (progress, work) = backup::split(text);
    match handle.import(&progress) {
        Ok(imported) => {
            let more = if is_in_backup(&progress) { " Your progress in labs and lessons is restored." } else { "" };
            let added = pluralise(imported.n_added, "answer");
            let work = work_sentences(&backup::restore(&LocalStorage, &work, &mut |added| decks.restore(added)));
            let known = match imported.n_known {
                0 => String::new(),
                1 => "; 1 was there already".to_owned(),
                n => format!("; {n} were there already"),
            };
            format!("{added} added from {name}{known}.{more}{work}")
        }
        Err(error) => format!("{name} was not imported: {error}. Your progress is unchanged."),
    }
}

/// Describes what happened to a backup's work. Each sentence starts with a space.
fn work_sentences(restored: &Restored) -> String {
    let Restored { n_decks, n_programs, n_exams, n_stories, n_courses, .. } = *restored;
    let counts = [(n_decks, "deck"), (n_programs, "program"), (n_exams, "exam"), (n_courses, "course")];
    let mut added: Vec<String> = counts.iter().filter(|(n, _)| *n > 0).map(|(n, noun)| pluralise(*n, noun)).collect();
    added.extend((n_stories > 0).then(|| format!("{n_stories} {}", if n_stories == 1 { "story" } else { "stories" })));
    let added = if added.is_empty() { String::new() } else { format!(" {} added.", join_words(&added, "and")) };
    let notes = [
        (n_decks + n_programs + n_stories + n_courses > 0, " Nothing that was here has been replaced."),
        (restored.is_exam_skipped, " The file’s exam was skipped, because this browser has another."),
        (
            restored.has_unreadable,
            " Some decks, programs, stories or exam answers could not be read. If the file is complete and unchanged, it is \
             from a newer Faultline: reload the page, and import it again.",
        ),
        (restored.has_unsaved, " Not everything could be saved, because storage is full or blocked. Keep the file."),
    ];
    notes.into_iter().filter(|(applies, _)| *applies).fold(added, |text, (_, note)| text + note)
}

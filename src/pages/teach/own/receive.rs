//! Takes in the decks and the course of a link, and then opens its page.

use yew::prelude::*;

use super::link_contents::{LinkContents, is_hosted, is_outdated};
use super::student_course::student_course;
use super::{failure, use_attachments, waiting};
use crate::pages::quiz::study_settings::update_settings;
use crate::pages::teach::own_course::items::{Contents, Entry};
use crate::platform::navigation::use_site;
use crate::platform::query::{self, Query, QueryParams};
use crate::platform::route::{EXAM_DATE, FROM_TEACHER, Route};
use crate::platform::{attachment, browser};
use crate::study::decks::use_decks;
use crate::study::exam::received_link;
use crate::study::own::joined::Joined;
use crate::study::own::story_ids::{former_progress_id, progress_id};
use crate::study::progress::activity::{Activity, Kind, record, use_activity};
use crate::study::progress::storage::LocalStorage;
use crate::study::progress::{ProgressHandle, StorageStatus, use_progress};
use crate::study::scheduler::Day;

#[component]
pub fn Receive() -> Html {
    let site = use_site();
    let progress = use_progress();
    let decks = use_decks();
    let activity = use_activity();
    let attachments = attachments(&site.location.query);
    let texts = use_attachments(attachments.clone());
    let [page_query, _] = attachment::split(&site.location.query);
    let parse = |texts: Vec<String>| LinkContents::parse(&attachments, &texts, &page_query);
    let received = use_memo(texts, |texts| Some(texts.clone()?.and_then(parse)));
    let joined = use_state(|| None::<(Contents, bool)>);
    let is_loaded = *progress.status != StorageStatus::NotLoaded && decks.status != StorageStatus::NotLoaded;
    let is_course_page = site.location.route == Route::Course;
    {
        let site = site.clone();
        let progress = progress.clone();
        let received = received.clone();
        let set_joined = joined.setter();
        let activity = activity.clone();
        use_effect_with(is_loaded && received.is_some(), move |is_ready| {
            let (true, Some(Ok(received))) = (*is_ready, &*received) else { return };
            let query = Query::new(&site.location.query).without(&attachment::is_own);
            let mut received = received.clone();
            let (deck_ids, other_versions) = decks.update(|decks| {
                let ids = received.store(&LocalStorage, decks);
                (ids, received.decks_unlike(decks))
            });
            if let Some((contents, link)) = &received.course {
                let is_outdated = is_outdated(&LocalStorage, link);
                join(&progress, contents, link, &query, is_outdated);
                carry_over_stories(contents, &activity);
                set_joined.set(Some((contents.clone(), is_outdated)));
            }
            match site.location.route {
                Route::Course if received.course.is_some() => {}
                Route::Cards if query.is_empty() && deck_ids.len() == 1 => {
                    site.replace_query.emit(query::write(&[(attachment::DECK, deck_ids[0].clone())]));
                }
                Route::Quiz if received.course.is_some() => {
                    site.replace_query.emit(query::with_value(
                        FROM_TEACHER,
                        EXAM_DATE,
                        query::value_of(&query, EXAM_DATE),
                    ));
                }
                Route::Quiz => site.replace_query.emit(String::new()),
                Route::Exam => {
                    received_link::remember(&site.location.query, received.edited_at(), &other_versions);
                    site.replace_query.emit(query);
                }
                _ => site.replace_query.emit(query),
            }
        });
    }
    match (&*received, &*joined) {
        (Some(Err(error)), _) => failure(&site.location.route, error),
        (_, Some((contents, is_outdated))) if is_course_page => {
            student_course(&site, &progress, &activity, contents, *is_outdated)
        }
        _ => waiting(),
    }
}

/// Returns the key and value of each deck, and of the first course.
fn attachments(query: &str) -> Vec<(&'static str, String)> {
    let decks = Query::new(query).pairs().filter_map(|pair| attachment::value(pair, attachment::DECK));
    let course = attachment::value(query, attachment::COURSE).map(|value| (attachment::COURSE, value));
    decks.map(|value| (attachment::DECK, value)).chain(course).map(|(key, value)| (key, value.to_owned())).collect()
}

/// Notes the stories that the student finished before they had ids under those ids, which outlast any edit.
fn carry_over_stories(contents: &Contents, activity: &Activity) {
    let is_noted = |id: &str| activity.contains(Kind::Story, id, "");
    for entry in &contents.entries {
        if let Entry::Story { story, .. } = entry
            && is_noted(&former_progress_id(story))
            && !is_noted(&progress_id(story))
        {
            record(Kind::Story, &progress_id(story), "");
        }
    }
}

/// Makes the course the student's, unless it `is_outdated`. A quiz link may limit the topics, and date the exam.
fn join(progress: &ProgressHandle, contents: &Contents, link: &str, query: &str, is_outdated: bool) {
    let mut params = QueryParams::parse(query);
    let n_entries: Option<usize> = params.take_text(attachment::UP_TO).and_then(|text| text.parse().ok());
    // Returning to the course's page must not undo the student's later choice of topics.
    let is_new = !is_outdated && Joined::load(&LocalStorage).is_none_or(|joined| joined.link != link);
    if is_new {
        Joined::join(&LocalStorage, link, &progress.selected_topics);
    }
    let all_topics: Vec<String> = contents.distinct().filter_map(Entry::topic_id).collect();
    let has_changed = is_hosted(link) && Joined::note_topics(&LocalStorage, &all_topics);
    let entries = contents.entries.iter().take(n_entries.unwrap_or(usize::MAX));
    let topics: Vec<String> = entries.filter_map(Entry::topic_id).collect();
    if (is_new || has_changed || n_entries.is_some()) && !topics.is_empty() {
        progress.set_selected_topics(topics);
    }
    let is_upcoming = |day: &Day| *day > browser::local_time().day();
    let date = params.take_text(EXAM_DATE).and_then(|text| Day::parse(&text)).filter(is_upcoming);
    if date.is_some() && progress.progress.settings.exam.filter(is_upcoming).is_none() {
        update_settings(progress, |settings| settings.exam = date);
    }
}

//! Takes in the decks and the course of a link, and then opens its page.

use faultline_platform::navigation::{Site, use_site};
use faultline_platform::query::{self, Query, QueryParams};
use faultline_platform::route::{EXAM_DATE, FROM_TEACHER, Route};
use faultline_platform::{attachment, browser};
use faultline_study::decks::{DecksHandle, use_decks};
use faultline_study::exam::received_link;
use faultline_study::own::joined::Joined;
use faultline_study::own::story_ids::{former_progress_id, progress_id};
use faultline_study::progress::activity::{Activity, Kind, record, use_activity};
use faultline_study::progress::storage::LocalStorage;
use faultline_study::progress::{ProgressHandle, StorageStatus, use_progress};
use faultline_study::scheduler::Day;
use yew::prelude::*;

use super::link_contents::{LinkContents, is_hosted, is_superseded};
use super::student_course::student_course;
use super::{failure, use_attachments, waiting};
use crate::pages::quiz::study_settings::update_settings;
use crate::pages::teach::own_course::items::{Contents, Entry};

/// Takes in what a teacher's link holds once storage has loaded, and shows its course or a waiting message.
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
    // `None` while the attachments are loading, and then their contents or an error.
    let received = use_memo(texts, |texts| Some(texts.clone()?.and_then(parse)));

    let joined = use_state(|| None::<JoinedCourse>);
    let is_loaded = progress.status != StorageStatus::NotLoaded && decks.status != StorageStatus::NotLoaded;
    use_effect_with(is_loaded && received.is_some(), {
        let site = site.clone();
        let progress = progress.clone();
        let activity = activity.clone();
        let received = received.clone();
        let joined = joined.setter();
        move |&is_ready| {
            if is_ready && let Some(Ok(received)) = &*received {
                take_in(received.clone(), &site, &progress, &decks, &activity, &joined);
            }
        }
    });

    if let Some(Err(error)) = &*received {
        return failure(&site.location.route, error);
    }
    match &*joined {
        Some(JoinedCourse { contents, is_superseded }) if site.location.route == Route::Course => {
            student_course(&site, &progress, &activity, contents, *is_superseded)
        }
        _ => waiting(),
    }
}

/// A link's course, once it has been taken in.
struct JoinedCourse {
    contents: Contents,
    /// Whether the student follows a later version.
    is_superseded: bool,
}

/// Stores a link's decks and joins its course. Then opens its page, by taking them out of the query.
fn take_in(
    mut received: LinkContents,
    site: &Site,
    progress: &ProgressHandle,
    decks: &DecksHandle,
    activity: &Activity,
    joined: &UseStateSetter<Option<JoinedCourse>>,
) {
    let query = Query::new(&site.location.query).without(&attachment::is_own);
    let (deck_ids, other_versions) = decks.update(|decks| {
        let ids = received.store(&LocalStorage, decks);
        (ids, received.decks_unlike(decks))
    });

    if let Some((contents, link)) = &received.course {
        let is_superseded = is_superseded(&LocalStorage, link);
        join(progress, contents, link, &query, is_superseded);
        carry_over_stories(contents, activity);
        joined.set(Some(JoinedCourse { contents: contents.clone(), is_superseded }));
    }

    let route = &site.location.route;
    if *route == Route::Exam {
        received_link::remember(&site.location.query, received.edited_at(), &other_versions);
    }
    if let Some(query) = page_query(route, query, received.course.is_some(), &deck_ids) {
        site.replace_query.emit(query);
    }
}

/// Returns the query with which a link's page opens, or `None` for a course's own page, which keeps the link.
fn page_query(route: &Route, query: String, has_course: bool, deck_ids: &[String]) -> Option<String> {
    match route {
        Route::Course if has_course => None,
        Route::Cards if query.is_empty() && deck_ids.len() == 1 => {
            Some(query::write(&[(attachment::DECK, deck_ids[0].clone())]))
        }
        Route::Quiz if has_course => {
            Some(query::with_value(FROM_TEACHER, EXAM_DATE, query::value_of(&query, EXAM_DATE)))
        }
        Route::Quiz => Some(String::new()),
        _ => Some(query),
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

/// Makes the course the student's, unless it `is_superseded`. A quiz link may limit the topics, and date the exam.
fn join(progress: &ProgressHandle, contents: &Contents, link: &str, query: &str, is_superseded: bool) {
    let mut params = QueryParams::parse(query);
    let entry_limit: Option<usize> = params.take_text(attachment::UP_TO).and_then(|text| text.parse().ok());

    // Returning to the course's page must not undo the student's later choice of topics.
    let is_new = !is_superseded && Joined::load(&LocalStorage).is_none_or(|joined| joined.link != link);
    if is_new {
        Joined::join(&LocalStorage, link, &progress.selected_topics);
    }

    let all_topics: Vec<String> = contents.distinct().filter_map(Entry::topic_id).collect();
    let has_changed = is_hosted(link) && Joined::note_topics(&LocalStorage, &all_topics);
    let entries = contents.entries.iter().take(entry_limit.unwrap_or(usize::MAX));
    let topics: Vec<String> = entries.filter_map(Entry::topic_id).collect();
    let sets_topics = is_new || has_changed || entry_limit.is_some();
    if sets_topics && !topics.is_empty() {
        progress.set_selected_topics(topics);
    }

    let is_upcoming = |day: &Day| *day > browser::local_time().day();
    let date = params.take_text(EXAM_DATE).and_then(|text| Day::parse(&text)).filter(is_upcoming);
    // The student's own upcoming exam keeps its date.
    if date.is_some() && progress.progress.settings.exam.filter(is_upcoming).is_none() {
        update_settings(progress, |settings| settings.exam = date);
    }
}

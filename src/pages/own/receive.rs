//! Takes in the decks and the course of a link, and then opens its page.

use yew::prelude::*;

use super::student_course::student_course;
use super::{failure, use_attachments, waiting};
use crate::pages::own_course::items::{Contents, Entry};
use crate::pages::study_settings::update_settings;
use crate::platform::navigation::use_site;
use crate::platform::query::{self, QueryParams};
use crate::platform::route::{EXAM_DATE, FROM_TEACHER, Route};
use crate::platform::{attachment, browser};
use crate::study::decks::{DeckCollection, DecksHandle, UserDeck, use_decks};
use crate::study::exam::received_link;
use crate::study::own::course::Course;
use crate::study::own::draft_tab::Document;
use crate::study::own::joined::Joined;
use crate::study::own::sent_deck;
use crate::study::progress::activity::use_activity;
use crate::study::progress::storage::LocalStorage;
use crate::study::progress::{ProgressHandle, StorageStatus, use_progress};
use crate::study::scheduler::Day;

/// What a link holds.
#[derive(PartialEq)]
struct Received {
    decks: Vec<UserDeck>,
    /// The course, with the value of its attachment.
    course: Option<(Contents, String)>,
}

#[component]
pub fn Receive() -> Html {
    let (site, progress, decks) = (use_site(), use_progress(), use_decks());
    let activity = use_activity();
    let attachments = attachments(&site.location.query);
    let texts = use_attachments(attachments.clone());
    let received = use_memo(texts, |texts| Some(texts.clone()?.and_then(|texts| parse(&attachments, &texts))));
    let is_loaded = *progress.status != StorageStatus::NotLoaded && decks.status != StorageStatus::NotLoaded;
    let is_course_page = site.location.route == Route::Course;
    {
        let (site, progress, received) = (site.clone(), progress.clone(), received.clone());
        use_effect_with(is_loaded && received.is_some(), move |is_ready| {
            let (true, Some(Ok(received))) = (*is_ready, &*received) else { return };
            let pairs = site.location.query.split('&').filter(|pair| !attachment::is_own(pair));
            let query = pairs.collect::<Vec<_>>().join("&");
            store_decks(&decks, &received.decks);
            received.course.iter().for_each(|(contents, link)| join(&progress, contents, link, &query));
            match site.location.route {
                Route::Course if received.course.is_some() => {}
                Route::Cards if query.is_empty() && received.decks.len() == 1 => {
                    site.replace_query.emit(query::write(&[(attachment::DECK, received.decks[0].id.clone())]));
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
                    received_link::remember(&site.location.query);
                    site.replace_query.emit(query);
                }
                _ => site.replace_query.emit(query),
            }
        });
    }
    match &*received {
        Some(Err(error)) => failure(&site.location.route, error),
        Some(Ok(Received { course: Some((contents, _)), .. })) if is_course_page => {
            student_course(&site, &progress, &activity, contents)
        }
        _ => waiting(),
    }
}

/// Returns the key and value of each deck, and of the first course.
fn attachments(query: &str) -> Vec<(&'static str, String)> {
    let decks = query.split('&').filter_map(|pair| attachment::value(pair, attachment::DECK));
    let course = attachment::value(query, attachment::COURSE).map(|value| (attachment::COURSE, value));
    decks.map(|value| (attachment::DECK, value)).chain(course).map(|(key, value)| (key, value.to_owned())).collect()
}

fn parse(attachments: &[(&str, String)], texts: &[String]) -> Result<Received, String> {
    let mut received = Received { decks: Vec::new(), course: None };
    for ((key, link), text) in attachments.iter().zip(texts) {
        if *key == attachment::DECK {
            received.decks.push(sent_deck::received(sent_deck::parse(text)?));
            continue;
        }
        let mut contents = Contents::from_file(&Course::parse(text)?)?;
        for entry in &mut contents.entries {
            if let Entry::Deck(deck) = entry {
                received.decks.push(sent_deck::received(deck.clone()));
                deck.id.clone_from(&received.decks[received.decks.len() - 1].id);
            }
        }
        received.course = Some((contents, link.clone()));
    }
    Ok(received)
}

fn store_decks(decks: &DecksHandle, received: &[UserDeck]) {
    let mut collection = DeckCollection::default();
    // The student may have edited a deck that an earlier visit stored.
    received
        .iter()
        .filter(|deck| decks.collection.deck(&deck.id).is_none())
        .for_each(|deck| collection.put(deck.clone()));
    if !collection.decks().is_empty() {
        // Without storage they last until the page is closed, and the pages that ask cards say so.
        let _ = decks.restore(collection);
    }
}

/// Makes the course the student's. A quiz link may limit its topics, and give the date of the exam.
fn join(progress: &ProgressHandle, contents: &Contents, link: &str, query: &str) {
    let mut params = QueryParams::parse(query);
    let n_entries: Option<usize> = params.take_text(attachment::UP_TO).and_then(|text| text.parse().ok());
    // Returning to the course's page must not undo the student's later choice of topics.
    let is_new = Joined::load(&LocalStorage).is_none_or(|joined| joined.link != link);
    Joined::join(&LocalStorage, link, &progress.selected_topics);
    let entries = contents.entries.iter().take(n_entries.unwrap_or(usize::MAX));
    let topics: Vec<String> = entries.filter_map(Entry::topic_id).collect();
    if (is_new || n_entries.is_some()) && !topics.is_empty() {
        progress.set_selected_topics(topics);
    }
    let is_upcoming = |day: &Day| *day > browser::local_time().day();
    let date = params.take_text(EXAM_DATE).and_then(|text| Day::parse(&text)).filter(is_upcoming);
    if date.is_some() && progress.progress.settings.exam.filter(is_upcoming).is_none() {
        update_settings(progress, |settings| settings.exam = date);
    }
}

//! A lecturer's course as their students see it.

use faultline_platform::content::{self, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::Route;
use faultline_platform::{attachment, course_path, query};
use faultline_study::decks;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::joined::Joined;
use faultline_study::own::pack::pack;
use faultline_study::own::story_ids::{former_progress_id, progress_id, step_progress_ids};
use faultline_study::progress::ProgressHandle;
use faultline_study::progress::activity::{Activity, Kind};
use faultline_study::progress::storage::LocalStorage;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::pages::common::progress_marks::done_mark;
use crate::pages::teach::byline::byline;
use crate::pages::teach::own_course::items::{Contents, Entry};
use crate::pages::teach::own_course::row::{own_detail, row};

/// Renders a teacher's course as a student sees it: its items in order, with the progress in each.
pub fn student_course(
    site: &Site,
    progress: &ProgressHandle,
    activity: &Activity,
    contents: &Contents,
    is_outdated: bool,
) -> Html {
    let done: Vec<_> = contents.entries.iter().map(|entry| parts_done(entry, progress, activity)).collect();
    let first_unfinished = done.iter().position(|parts| parts.n_done < parts.n_all);
    let entries = contents.entries.iter().enumerate();
    let items =
        entries.map(|(index, entry)| item(index, entry, activity, done[index], first_unfinished == Some(index)));

    let quiz_link = (contents.n_cards() > 0).then(|| {
        let label = quiz_label(contents, &progress.selected_topics);
        html! { <Link to={Route::Quiz} class="button">{ dynamic_text(label) }</Link> }
    });
    let unknown_author = "";

    html! {
        <div class="page student-course">
            <header class="page-intro">
                <h1 tabindex="-1" dir="auto">{ contents.title.clone() }</h1>
                { for quiz_link }
            </header>
            { byline("Put together", unknown_author) }
            if is_outdated {
                <p class="notice">
                    { "This link has an older version of your course. Your cards keep their corrections. " }
                    <Link to={Route::Course}>{ "Open the latest version" }</Link>
                </p>
            }
            <h2 class="hidden-name">{ "Contents" }</h2>
            <ol class="course-list">{ for items }</ol>
            <p>{ leave_button(site, progress) }</p>
            <p class="hint" hidden={is_outdated}>
                { "In this browser, Course and Quiz now follow this list. Your answers and your own decks stay as they \
                   are." }
            </p>
        </div>
    }
}

fn leave_button(site: &Site, progress: &ProgressHandle) -> Html {
    let progress = progress.clone();
    let onclick = site.push.reform(move |_: MouseEvent| {
        progress.set_selected_topics(Joined::leave(&LocalStorage));
        Location { route: Route::Course, query: String::new() }
    });
    let name = format!("See all {} topics", course_path::topics().count());
    html! { <button type="button" class="plain" {onclick}>{ name }</button> }
}

/// Names the quiz with its number of cards, which a quiz link or the student may have limited to `selected` topics.
fn quiz_label(contents: &Contents, selected: &[String]) -> String {
    let chosen = contents.distinct().filter(|entry| entry.topic_id().is_some_and(|id| selected.contains(&id)));
    let n_chosen: usize = chosen.map(Entry::n_essential).sum();
    let n_cards: usize = contents.distinct().map(Entry::n_essential).sum();
    let part = if (1..n_cards).contains(&n_chosen) { format!("{n_chosen} of ") } else { String::new() };
    format!("Quiz: {part}{}", pluralise(n_cards, "card"))
}

/// How many parts of an item the student has been through, and how many it has.
#[derive(Clone, Copy)]
struct PartsDone {
    n_done: usize,
    n_all: usize,
}

/// Counts an item's parts. Those of a topic are its lesson and its labs, because the quiz brings its cards back.
fn parts_done(entry: &Entry, saved: &ProgressHandle, activity: &Activity) -> PartsDone {
    match entry {
        Entry::Topic(topic) => {
            let labs = course_path::labs_of(topic).map(|lab| activity.lab(lab).is_finished);
            let parts: Vec<bool> = labs.chain([activity.has_read(topic)]).collect();
            PartsDone { n_done: parts.iter().filter(|is_done| **is_done).count(), n_all: parts.len() }
        }
        Entry::Story { story, .. } => {
            let ids = [progress_id(story), former_progress_id(story)];
            let n_all = story.steps.len().max(1);
            let is_finished = ids.iter().any(|id| activity.contains(Kind::Story, id, ""));
            let n_passed =
                step_progress_ids(story).iter().rposition(|id| activity.contains(Kind::Step, id, "")).unwrap_or(0);
            PartsDone { n_done: if is_finished { n_all } else { n_passed }, n_all }
        }
        Entry::Deck(deck) => {
            let topic = format!("{}{}", decks::PREFIX, deck.id);
            let counts = saved.progress.count(content::card_ids(&topic).iter().copied());
            PartsDone { n_done: counts.n_answered, n_all: counts.n_cards.max(1) }
        }
    }
}

/// Renders an item. `is_next` marks the first that is unfinished.
fn item(index: usize, entry: &Entry, activity: &Activity, parts: PartsDone, is_next: bool) -> Html {
    let detail = match entry {
        Entry::Topic(topic) => topic_links(topic),
        Entry::Story { .. } | Entry::Deck(_) => own_detail(entry, "Sender’s"),
    };

    let Location { route, query } = resume_location(entry, activity, parts);
    let class = if is_next { "button primary" } else { "button" };
    let name = match (is_next, parts.n_done) {
        (false, _) => "Open",
        (true, 0) => "Start",
        (true, _) => "Continue",
    };

    html! {
        <li>
            { row(index, entry, detail) }
            { done_mark(parts.n_done, parts.n_all) }
            <Link to={route} {query} {class}>
                { name }
                <span class="hidden-name">{ format!(": {}", entry.title()) }</span>
            </Link>
        </li>
    }
}

fn topic_links(topic: &'static Topic) -> Html {
    let labs = course_path::labs_of(topic)
        .map(|lab| html! { <Link to={Route::Lab(lab)}>{ format!("Lab: {}", lab.title) }</Link> });
    html! {
        <>
            { for labs }
            <Link to={Route::Topic(topic)}>{ "Lesson" }</Link>
            <Link to={Route::TopicCards(topic)}>{ pluralise(topic.n_essential, "card") }</Link>
        </>
    }
}

/// Returns where the student goes on with an item.
fn resume_location(entry: &Entry, activity: &Activity, PartsDone { n_done, n_all }: PartsDone) -> Location {
    match entry {
        Entry::Topic(topic) => match course_path::labs_of(topic).find(|lab| !activity.lab(lab).is_finished) {
            Some(lab) => Location { route: Route::Lab(lab), query: activity.lab(lab).query() },
            None => Location { route: Route::Topic(topic), query: String::new() },
        },
        Entry::Story { story, .. } => {
            let place = if (1..n_all).contains(&n_done) { format!("step={}&", n_done + 1) } else { String::new() };
            let query = format!("{place}{}={}", attachment::STORY, pack(&story.to_text()));
            Location { route: Route::lab(story.lab.get_ref()), query }
        }
        Entry::Deck(deck) => Location { route: Route::Cards, query: query::write(&[("deck", deck.id.clone())]) },
    }
}

#[cfg(test)]
mod tests {
    use faultline_study::own::course::{Course, Item};

    use super::*;

    #[test]
    fn the_quiz_button_counts_the_chosen_topics() {
        let ids = ["consensus", "quorums"].map(str::to_owned);
        let contents = Contents::from_file(&Course::new(String::new(), ids.clone().map(Item::Topic).into())).unwrap();
        let n_first = contents.entries[0].n_essential();
        let n_all = n_first + contents.entries[1].n_essential();
        assert_eq!(quiz_label(&contents, &ids), format!("Quiz: {n_all} cards"));
        assert_eq!(quiz_label(&contents, &ids[..1]), format!("Quiz: {n_first} of {n_all} cards"));
    }
}

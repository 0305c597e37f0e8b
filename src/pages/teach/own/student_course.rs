//! A lecturer's course as their students see it.

use yew::prelude::*;

use crate::content;
use crate::pages::common::progress_marks::done_mark;
use crate::pages::teach::byline::byline;
use crate::pages::teach::own_course::items::{Contents, Entry};
use crate::pages::teach::own_course::row::{own_detail, row};
use crate::platform::navigation::{Link, Location, Site};
use crate::platform::route::Route;
use crate::platform::{attachment, course_path, query};
use crate::study::decks;
use crate::study::own::draft_tab::Document;
use crate::study::own::joined::Joined;
use crate::study::own::pack::pack;
use crate::study::own::story_ids::{former_progress_id, progress_id, step_progress_ids};
use crate::study::progress::ProgressHandle;
use crate::study::progress::activity::{Activity, Kind};
use crate::study::progress::storage::LocalStorage;
use crate::ui::format::pluralise;
use crate::ui::widgets::dynamic_text;

pub fn student_course(
    site: &Site,
    progress: &ProgressHandle,
    activity: &Activity,
    contents: &Contents,
    is_outdated: bool,
) -> Html {
    let leave = {
        let progress = progress.clone();
        site.push.reform(move |_: MouseEvent| {
            progress.set_selected_topics(Joined::leave(&LocalStorage));
            Location { route: Route::Course, query: String::new() }
        })
    };
    let done: Vec<_> = contents.entries.iter().map(|entry| parts_done(entry, progress, activity)).collect();
    let next = done.iter().position(|(n_done, n_all)| n_done < n_all);
    let item = |(index, entry): (usize, &Entry)| {
        let button = if next == Some(index) {
            ("button primary", if done[index].0 > 0 { "Continue" } else { "Start" })
        } else {
            ("button", "Open")
        };
        item(index, entry, activity, done[index], button)
    };
    let n_cards = contents.n_cards();
    let quiz = html! { <Link to={Route::Quiz} class="button">{ dynamic_text(quiz_label(contents, &progress.selected_topics)) }</Link> };
    html! {
        <div class="page student-course">
            <header class="page-intro"><h1 tabindex="-1" dir="auto">{ contents.title.clone() }</h1>{ for (n_cards > 0).then_some(quiz) }</header>
            { byline("Put together", "") }
            if is_outdated {
                <p class="notice">
                    { "This link has an older version of your course. Your cards keep their corrections. " }
                    <Link to={Route::Course}>{ "Open the latest version" }</Link>
                </p>
            }
            <h2 class="hidden-name">{ "Contents" }</h2>
            <ol class="course-list">{ for contents.entries.iter().enumerate().map(item) }</ol>
            <p>
                <button type="button" class="plain" onclick={leave}>{ format!("See all {} topics", course_path::topics().count()) }</button>
            </p>
            <p class="hint" hidden={is_outdated}>{ "In this browser, Course and Quiz now follow this list. Your answers and your own decks stay as they are." }</p>
        </div>
    }
}

/// Names the quiz with its number of cards, which a quiz link or the student may have limited to `selected` topics.
fn quiz_label(contents: &Contents, selected: &[String]) -> String {
    let chosen = contents.distinct().filter(|entry| entry.topic_id().is_some_and(|id| selected.contains(&id)));
    let n_chosen: usize = chosen.map(Entry::n_essential).sum();
    let n_cards: usize = contents.distinct().map(Entry::n_essential).sum();
    let part = if (1..n_cards).contains(&n_chosen) { format!("{n_chosen} of ") } else { String::new() };
    format!("Quiz: {part}{}", pluralise(n_cards, "card"))
}

/// Returns how many parts of an item the student has been through, and how many it has. Those of a topic are its lesson
/// and its labs, because the quiz brings its cards back.
fn parts_done(entry: &Entry, saved: &ProgressHandle, activity: &Activity) -> (usize, usize) {
    let parts: Vec<bool> = match entry {
        Entry::Topic(topic) => {
            let labs = course_path::labs_of(topic).map(|lab| activity.lab(lab).is_finished);
            labs.chain([activity.has_read(topic)]).collect()
        }
        Entry::Story { story, .. } => {
            let ids = [progress_id(story), former_progress_id(story)];
            let n_steps = story.steps.len().max(1);
            let is_finished = ids.iter().any(|id| activity.contains(Kind::Story, id, ""));
            let n_passed =
                step_progress_ids(story).iter().rposition(|id| activity.contains(Kind::Step, id, "")).unwrap_or(0);
            return (if is_finished { n_steps } else { n_passed }, n_steps);
        }
        Entry::Deck(deck) => {
            let topic = format!("{}{}", decks::PREFIX, deck.id);
            let counts = saved.progress.count(content::card_ids(&topic).iter().copied());
            return (counts.n_answered, counts.n_cards.max(1));
        }
    };
    (parts.iter().filter(|is_done| **is_done).count(), parts.len())
}

fn item(
    index: usize,
    entry: &Entry,
    activity: &Activity,
    (n_done, n_all): (usize, usize),
    (class, name): (&'static str, &'static str),
) -> Html {
    let (to, query, detail) = match entry {
        Entry::Topic(topic) => {
            let labs = course_path::labs_of(topic)
                .map(|lab| html! { <Link to={Route::Lab(lab)}>{ format!("Lab: {}", lab.title) }</Link> });
            let detail = html! {
                <>
                    { for labs }
                    <Link to={Route::Topic(topic)}>{ "Lesson" }</Link>
                    <Link to={Route::TopicCards(topic)}>{ pluralise(topic.n_essential, "card") }</Link>
                </>
            };
            match course_path::labs_of(topic).find(|lab| !activity.lab(lab).is_finished) {
                Some(lab) => (Route::Lab(lab), activity.lab(lab).query(), detail),
                None => (Route::Topic(topic), String::new(), detail),
            }
        }
        Entry::Story { story, .. } => {
            let place = if (1..n_all).contains(&n_done) { format!("step={}&", n_done + 1) } else { String::new() };
            let link = format!("{place}{}={}", attachment::STORY, pack(&story.to_text()));
            (Route::lab(story.lab.get_ref()), link, own_detail(entry, "Sender’s"))
        }
        Entry::Deck(deck) => (Route::Cards, query::write(&[("deck", deck.id.clone())]), own_detail(entry, "Sender’s")),
    };
    let open = html! { <Link {to} {query} {class}>{ name }<span class="hidden-name">{ format!(": {}", entry.title()) }</span></Link> };
    html! { <li>{ row(index, entry, detail) }{ done_mark(n_done, n_all) }{ open }</li> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::own::course::{Course, Item};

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

//! The course's items, each with the buttons that move and remove it.

use faultline_platform::browser;
use faultline_platform::content::{Topic, rows};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location};
use faultline_platform::route::Route;
use faultline_study::decks::DeckCollection;
use faultline_ui::icon;
use yew::prelude::*;

use super::items::Entry;
use super::row::{own_detail, row};
use super::state::CourseHandle;
use crate::pages::common::thumbnail::thumbnail;
use crate::pages::teach::own_work::{edit_location, icon_button, removal_button};

pub fn list(course: &CourseHandle, found: &[Result<Entry, String>], decks: &DeckCollection) -> Html {
    if found.is_empty() {
        return html! {
            <div class="course-list empty">{ thumbnail(&rows::QUORUM) }<p>{ "Which topics do you teach?" }</p></div>
        };
    }
    let items = (0..found.len()).map(|index| item(course, found, index, decks));
    html! { <ol class="course-list">{ for items }</ol> }
}

fn item(course: &CourseHandle, found: &[Result<Entry, String>], index: usize, decks: &DeckCollection) -> Html {
    let title = found[index].as_ref().map_or("the missing item", Entry::title);
    let content = match &found[index] {
        Ok(entry) => row(index, entry, detail(entry, decks)),
        Err(error) => html! { <><i>{ index + 1 }</i><p class="course-text fault">{ error.clone() }</p></> },
    };

    let on_up = (index > 0).then(|| on_move(course, index, index - 1));
    let on_down = (index + 1 < found.len()).then(|| on_move(course, index, index + 1));
    let on_remove = course.callback(move |course, _| {
        course.change(|course| drop(course.items.remove(index)));
        focus_later(".course-adding button".to_owned());
    });

    let item = &course.value.items[index];
    let n_repeats = course.value.items[..index].iter().filter(|earlier| *earlier == item).count();
    html! {
        <li key={format!("{item:?} {n_repeats}")}>
            { content }
            { icon_button(icon::UP, format!("Move up: {title}"), on_up) }
            { icon_button(icon::DOWN, format!("Move down: {title}"), on_down) }
            { removal_button(icon::CROSS, format!("Remove: {title}"), Some(on_remove)) }
        </li>
    }
}

fn on_move(course: &CourseHandle, from: usize, to: usize) -> Callback<MouseEvent> {
    // The focus stays on the pressed button: Move up is an item's first, and Move down its second.
    let nth_button = if to < from { 1 } else { 2 };
    course.callback(move |course, _| {
        course.change(|course| course.items.swap(from, to));
        focus_later(format!(".course-list > :nth-child({}) > button:nth-of-type({nth_button})", to + 1));
    })
}

/// Gives the focus a place once the list has been rendered, if moving or removing an item has taken it away.
fn focus_later(selector: String) {
    browser::focus_after_render(selector, browser::focus_if_lost);
}

fn detail(entry: &Entry, decks: &DeckCollection) -> Html {
    let Location { route, query } = match entry {
        Entry::Topic(topic) => return html! { { topic_detail(topic) } },
        Entry::Story { id, story } => edit_location(story.lab.get_ref(), id),
        Entry::Deck(_) => Location { route: Route::Deck, query: String::new() },
    };
    let stored_as = match entry {
        Entry::Deck(deck) => Some(decks.distinct_title(deck)).filter(|title| *title != deck.title),
        _ => None,
    };

    html! {
        <>
            { own_detail(entry, "Your") }
            { for stored_as.map(|title| html! { <span>{ format!("Stored as “{title}”") }</span> }) }
            <Link to={route} {query}>{ "Edit" }<span class="hidden-name">{ format!(": {}", entry.title()) }</span></Link>
            { for entry.problem().map(|problem| html! { <span class="fault">{ problem }</span> }) }
        </>
    }
}

fn topic_detail(topic: &Topic) -> String {
    let labs = if topic.labs.is_empty() { String::new() } else { pluralise(topic.labs.len(), "lab") + " · " };
    format!("{labs}Lesson · {} cards, {} essential", topic.n_cards, topic.n_essential)
}

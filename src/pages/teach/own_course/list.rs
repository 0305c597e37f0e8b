//! The course's items, each with the buttons that move and remove it.

use yew::prelude::*;

use super::items::Entry;
use super::row::{own_detail, row};
use super::state::CourseHandle;
use crate::content::rows;
use crate::pages::common::thumbnail::thumbnail;
use crate::pages::teach::own_work::{edit_location, icon_button};
use crate::platform::browser;
use crate::platform::navigation::{Link, Location};
use crate::platform::route::Route;
use crate::study::decks::DeckCollection;
use crate::ui::format::pluralise;
use crate::ui::icon;

pub fn list(course: &CourseHandle, found: &[Result<Entry, String>], decks: &DeckCollection) -> Html {
    if found.is_empty() {
        return html! { <div class="course-list empty">{ thumbnail(&rows::QUORUM) }<p>{ "Which topics do you teach?" }</p></div> };
    }
    let item = |(index, entry): (usize, &Result<Entry, String>)| {
        let title = entry.as_ref().map_or("the missing item", Entry::title);
        let move_to = |to: Option<usize>, nth_button: u8| {
            let to = to.filter(|to| *to < found.len())?;
            Some(course.callback(move |course, _| {
                course.edit("", |course| course.items.swap(index, to));
                focus_later(format!(".course-list > :nth-child({}) > button:nth-of-type({nth_button})", to + 1));
            }))
        };
        let on_remove = course.callback(move |course, _| {
            course.edit("", |course| drop(course.items.remove(index)));
            focus_later(".course-adding button".to_owned());
        });
        let content = match entry {
            Ok(entry) => row(index, entry, detail(entry, decks)),
            Err(error) => html! { <><i>{ index + 1 }</i><p class="course-text fault">{ error.clone() }</p></> },
        };
        let item = &course.value.items[index];
        let n_repeats = course.value.items[..index].iter().filter(|earlier| *earlier == item).count();
        html! {
            <li key={format!("{item:?} {n_repeats}")}>
                { content }
                { icon_button(icon::UP, format!("Move up: {title}"), move_to(index.checked_sub(1), 1)) }
                { icon_button(icon::DOWN, format!("Move down: {title}"), move_to(Some(index + 1), 2)) }
                { icon_button(icon::CROSS, format!("Remove: {title}"), Some(on_remove)) }
            </li>
        }
    };
    html! { <ol class="course-list">{ for found.iter().enumerate().map(item) }</ol> }
}

/// Gives the focus a place once the list has been rendered, if moving or removing an item has taken it away.
fn focus_later(selector: String) {
    browser::focus_after_render(selector, browser::focus_if_lost);
}

fn detail(entry: &Entry, decks: &DeckCollection) -> Html {
    let Location { route, query } = match entry {
        Entry::Topic(topic) => {
            let labs = (!topic.labs.is_empty()).then(|| pluralise(topic.labs.len(), "lab"));
            let parts = [
                labs,
                Some("Lesson".to_owned()),
                Some(format!("{} cards, {} essential", topic.n_cards, topic.n_essential)),
            ];
            return html! { { parts.into_iter().flatten().collect::<Vec<_>>().join(" · ") } };
        }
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

//! The two buttons that add to a course, and their dialogues.

use std::rc::Rc;

use faultline_platform::content::{self, PARTS, Part};
use faultline_platform::course_path;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::decks::DeckCollection;
use faultline_study::own::course::Item;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_study::own::sent_deck::is_sent;
use faultline_study::own::story_file::{self, Story};
use faultline_ui::dialog::Dialog;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::checkbox;
use yew::prelude::*;

use super::state::CourseHandle;
use crate::pages::teach::own_work::with_note;

const ADD_TOPICS: &str = "Add topics";
const ADD_OWN: &str = "Add your own story or deck";

#[derive(Properties, PartialEq)]
pub struct AddButtonsProps {
    pub course: CourseHandle,
    pub decks: Rc<DeckCollection>,
}

#[component]
pub fn AddButtons(AddButtonsProps { course, decks }: &AddButtonsProps) -> Html {
    let open = use_state_eq(|| None::<&'static str>);
    let button = |name: &'static str, path, class: &'static str| {
        let open = open.setter();
        let onclick = Callback::from(move |_: MouseEvent| open.set(Some(name)));
        html! { <button type="button" {class} aria-haspopup="dialog" {onclick}>{ icon(path) }{ name }</button> }
    };

    let dialog = open.map(|title| {
        let DialogContent { choices, actions } = if title == ADD_TOPICS { topics(course) } else { own(course, decks) };
        let open = open.setter();
        html! {
            <Dialog {title} class="course-dialog" on_close={move |_| open.set(None)}>
                { choices }
                <form method="dialog" class="actions">{ actions }<button class="primary">{ "Done" }</button></form>
            </Dialog>
        }
    });

    html! {
        <div class="course-adding actions">
            { button(ADD_TOPICS, icon::PLUS, if course.value.items.is_empty() { "primary" } else { "" }) }
            { button(ADD_OWN, icon::PEN, "") }
            <>{ for dialog }</>
        </div>
    }
}

struct DialogContent {
    choices: Html,
    /// What stands before the Done button.
    actions: Html,
}

fn option(course: &CourseHandle, item: Item, title: String, detail: String) -> Html {
    let is_on = course.value.items.contains(&item);
    let course = course.clone();
    let checkbox = checkbox("", title, is_on, move |is_on| course.set_item(item.clone(), is_on));
    html! { <li>{ checkbox }<small>{ detail }</small></li> }
}

fn topics(course: &CourseHandle) -> DialogContent {
    let on_all = course.callback(|course, _| {
        for topic in course_path::topics() {
            course.set_item(Item::Topic(topic.id.to_owned()), true);
        }
    });
    DialogContent {
        choices: html! { <div class="course-parts">{ for PARTS.iter().map(|part| part_section(course, part)) }</div> },
        actions: html! { <button type="button" class="plain" onclick={on_all}>{ "Select all" }</button> },
    }
}

fn part_section(course: &CourseHandle, part: &'static Part) -> Html {
    let options = course_path::topics_in(part).map(|topic| {
        option(course, Item::Topic(topic.id.to_owned()), topic.title.to_owned(), pluralise(topic.n_cards, "card"))
    });
    html! { <section><h3>{ part.title }</h3><ul>{ for options }</ul></section> }
}

fn own(course: &CourseHandle, decks: &DeckCollection) -> DialogContent {
    let stories = DraftStorage::list(Kind::Story).into_iter().filter_map(|draft| {
        let story = Story::parse(&draft.text).ok()?;
        let detail = format!("Story · {}", content::lab(story.lab.get_ref())?.title);
        Some(option(course, Item::SavedStory(draft.id), with_note(story_file::name(&story), &draft.note), detail))
    });
    let decks = decks.decks().iter().filter(|deck| !is_sent(deck)).map(|deck| {
        let detail = format!("Deck · {}", pluralise(deck.cards.len(), "card"));
        option(course, Item::SavedDeck(deck.id.clone()), decks.distinct_title(deck), detail)
    });
    let options: Vec<Html> = stories.chain(decks).collect();

    let heading = if options.is_empty() { "This browser has no stories or decks yet" } else { "In this browser" };
    DialogContent {
        choices: html! { <section><h3>{ heading }</h3><ul>{ for options }</ul></section> },
        actions: html! {
            <>
                <Link to={Route::Teachers}>{ "Make a story" }</Link>
                <Link to={Route::Deck}>{ "Write or import cards" }</Link>
                <Link to={Route::ProtocolEditor}>{ "Set a programming task" }</Link>
            </>
        },
    }
}

//! Your course: a lecturer chooses and orders topics, stories and decks once, and every handout follows that list.

mod adding;
mod card_export;
mod card_picker;
mod embedded_cards;
mod handouts;
mod homework;
mod homework_list;
mod homework_questions;
#[cfg(test)]
mod homework_tests;
pub mod items;
pub mod links;
mod list;
pub mod opened_file;
mod package;
mod package_change;
mod package_download;
mod package_request;
mod question_list;
mod questions;
pub mod row;
mod scored_questions;
pub mod selection;
mod state;
#[cfg(test)]
mod term_tests;
#[cfg(test)]
mod tests;
mod worksheet;

use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Site, use_site};
use faultline_platform::query::{self, QueryParams};
use faultline_platform::route::Route;
use faultline_study::decks::{DecksHandle, use_decks};
use faultline_study::own::course::{Course, Item, TITLE_MAX};
use faultline_study::own::draft_tab::{Document, SaveStatus};
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_ui::lazy::{Fetch, use_lazy_fn};
use faultline_ui::lazy_view;
use faultline_ui::widgets::{dynamic_text, select, tool_button, use_is_mounted};
use yew::prelude::*;

use self::items::{Contents, Entry};
use self::state::{CourseHandle, use_course};
use super::own_work::{file_button, title_field, with_note};
use super::share::save_toml;

lazy_view! { static BUILDER: () = teaching_own::load_course_builder(render_builder); }

/// The query key that adds the story with this draft's id to the course.
const ADD: &str = "add";

/// Renders the link that adds a story to the course.
pub fn add_story_link(id: &str) -> Html {
    html! { <Link to={Route::OwnCourse} query={query::write(&[(ADD, id.to_owned())])}>{ "Add it to your course" }</Link> }
}

#[component]
pub fn OwnCoursePage() -> Html {
    let site = use_site();
    let builder = use_lazy_fn(&BUILDER, Fetch::Now);
    let is_mounted = use_is_mounted();
    html! {
        <div class="page own-course">
            <header class="page-intro">
                <div>
                    <h1 tabindex="-1">{ site.location.route.title() }</h1>
                    <p>{ "Choose your topics once. Everything you hand out follows this list." }</p>
                </div>
            </header>
            <>{ for is_mounted.then(|| builder.map_or_else(|loading| loading, |view| view(&()))) }</>
        </div>
    }
}

fn render_builder((): &()) -> Html {
    html! { <Builder /> }
}

/// The course's list of items beside the ways to hand it out.
#[component]
fn Builder() -> Html {
    let site = use_site();
    let decks = use_decks();
    let course = use_course();
    use_added_story(&site, &course);
    use_effect_with((course.clone(), decks.collection.clone()), |(course, decks)| {
        course.amend(|course| course.identify_decks(decks))
    });

    let items = &course.value.items;
    // The revision is in the key because a saved story can change while `items` stays the same.
    let found = use_memo((items.clone(), decks.collection.clone(), course.revision), |(items, decks, _)| {
        items.iter().map(|item| Entry::find(item, &DraftStorage, decks)).collect::<Vec<_>>()
    });
    let contents = Contents::new(&course.value, found.iter().flatten().cloned().collect());

    let problem_at = |index: usize| item_problem(index, &found[index]);
    let is_topic_or_deck = |index: &usize| !matches!(items[*index], Item::SavedStory(_) | Item::Story { .. });
    let problem = (0..found.len()).find_map(problem_at);
    let card_problem = (0..found.len()).filter(is_topic_or_deck).find_map(problem_at);

    let message = (!course.message.is_empty()).then(|| dynamic_text(course.message.clone()));
    html! {
        <>
            { tools(&course, &contents, &decks) }
            <p class="message notice" data-announce="">{ for message }</p>
            <div class="course-columns">
                <section aria-label="Contents">
                    { header(&course, &contents) }
                    { list::list(&course, &found, &decks.collection) }
                    <adding::AddButtons course={course.clone()} decks={decks.collection.clone()} />
                    { other_courses(&course) }
                </section>
                <handouts::Handouts course={course.clone()} {contents} {problem} {card_problem} {decks} />
            </div>
        </>
    }
}

/// Says why the item at `index` cannot be handed out.
fn item_problem(index: usize, found: &Result<Entry, String>) -> Option<String> {
    let problem = match found {
        Ok(entry) => entry.problem()?,
        Err(error) => error.clone(),
    };
    Some(format!("Item {} is not ready. {problem} Mend it or remove it.", index + 1))
}

fn tools(course: &CourseHandle, contents: &Contents, decks: &DecksHandle) -> Html {
    let on_save = {
        let contents = contents.clone();
        course.callback(move |course, _| save_file(course, &contents))
    };
    let on_file = {
        let decks = decks.clone();
        course.callback(move |course, text: Result<String, String>| course.open_file(text, &decks))
    };
    let status_class = classes!((course.status == SaveStatus::Refused).then_some("fault"));

    html! {
        <div class="course-tools">
            <span data-announce="" class={status_class}>{ dynamic_text(course.status.text()) }</span>
            { tool_button("Undo", course.can_undo, course.callback(|course, _| course.undo())) }
            <button type="button" onclick={on_save}>{ "Save as a file" }</button>
            { file_button("Open a file", on_file) }
        </div>
    }
}

/// Renders the course's title and size.
fn header(course: &CourseHandle, contents: &Contents) -> Html {
    let on_title = course.callback(|course, title| course.edit("title", |course| course.title = title));
    let total = if contents.entries.is_empty() {
        String::new()
    } else {
        format!("{} · {}", pluralise(contents.topics().len(), "topic"), pluralise(contents.n_cards(), "card"))
    };

    html! {
        <header>
            <h2>{ title_field("Name of your course", &course.value.title, TITLE_MAX, on_title) }</h2>
            <p data-announce="">{ dynamic_text(total) }</p>
        </header>
    }
}

fn save_file(course: &CourseHandle, contents: &Contents) {
    match contents.to_saved_file(&course.value.handouts) {
        Ok(text) => save_toml(&contents.title, &text),
        Err(error) => return course.say(format!("The file was not saved. {error}")),
    }
    let n_missing = course.value.items.len() - contents.entries.len();
    if n_missing > 0 {
        course
            .say(format!("The file was saved without {}, which the list marks.", pluralise(n_missing, "missing item")));
    }
}

/// Adds the story that the URL names, and takes it out of the URL.
#[hook]
fn use_added_story(site: &Site, course: &CourseHandle) {
    let replace_query = site.replace_query.clone();
    let course = course.clone();
    use_effect_with(QueryParams::parse(&site.location.query).take_text(ADD), move |id| {
        if let Some(id) = id {
            course.set_item(Item::SavedStory(id.clone()), true);
            replace_query.emit(String::new());
        }
    });
}

/// Renders the way to the browser's other courses: those from files, backups and other tabs, and a new one.
fn other_courses(course: &CourseHandle) -> Html {
    let drafts = DraftStorage::list(Kind::Course);
    let mut options = vec![(String::new(), "Open another course …".to_owned())];
    for draft in drafts.iter().filter(|draft| draft.id != course.id) {
        if let Ok(other) = Course::parse(&draft.text) {
            options.push((draft.id.clone(), with_note(other.name(), &draft.note)));
        }
    }

    let on_open = course.callback(|course, id: String| course.open(&id));
    let on_start = course.callback(|course, _| course.start_another());
    let on_delete = course.callback(|course, _| course.delete());
    html! {
        <div class="other-courses" hidden={drafts.is_empty()}>
            <>
                <div key={course.id.clone()} class="add-menu" hidden={options.len() < 2}>
                    { select("Your other courses", options, "", on_open) }
                </div>
            </>
            <button type="button" class="plain" onclick={on_start}>{ "Start another course" }</button>
            <button type="button" class="plain" onclick={on_delete}>{ "Delete this course" }</button>
        </div>
    }
}

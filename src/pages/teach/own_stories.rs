//! The ways into the story editor: a new story in a chosen lab, a draft in this browser, or a file.

use faultline_platform::content::{self, rows};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::route::Route;
use faultline_platform::{attachment, course_path};
use faultline_study::decks::{DecksHandle, use_decks};
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::{Draft, DraftStorage, Kind};
use faultline_study::own::story_file::{self, Story};
use faultline_study::progress::storage::Storage;
use faultline_study::progress::storage_events::use_storage_refresh;
use faultline_ui::lazy::use_lazy;
use faultline_ui::widgets::{error_message, hint, select};
use faultline_ui::{icon, lazy_view};
use yew::prelude::*;

use super::own_course::opened_file::OpenedFile;
use super::own_work::{edit_location, file_button, now, removal_button, save_as_draft, with_note};

lazy_view! { static SAVED: () = teaching_own::load_saved_stories(render_saved); }

#[component]
pub fn OwnStories() -> Html {
    let lab = use_state_eq(|| rows::QUORUM.id.to_owned());
    let saved = use_lazy(&SAVED);
    let labs = course_path::labs().map(|lab| (lab.id.to_owned(), lab.title.to_owned()));
    let Location { route, query } = edit_location(&lab, attachment::NEW_DRAFT);
    let on_lab = lab.setter();
    html! {
        <>
            { select("Lab", labs.collect(), &lab, Callback::from(move |id| on_lab.set(id))) }
            <Link to={route} {query} class="button">{ "Make a story" }</Link>
            { saved.render(&()) }
        </>
    }
}

fn render_saved((): &()) -> Html {
    html! { <SavedStories /> }
}

/// The drafts in this browser, and the button that opens a file.
#[component]
fn SavedStories() -> Html {
    let site = use_site();
    let decks = use_decks();
    let n_opened = use_state_eq(|| None);
    let drafts = use_state_eq(Vec::new);
    let deleted = use_state_eq(|| None);
    let error = use_state_eq(|| None);
    let list = StoryList { drafts, deleted, n_opened, error };
    use_storage_refresh({
        let list = list.clone();
        move || list.reload()
    });

    let on_file = {
        let list = list.clone();
        Callback::from(move |text| list.open_file(text, &site, &decks))
    };
    let opened_note = list.n_opened.map(|n| hint(format!("The file’s {n} stories are now in this list.")));

    html! {
        <>
            { file_button("Open a story or course file", on_file) }
            <div class="own-stories">
                <div>{ for (*list.error).clone().map(error_message) }</div>
                <div data-announce="">{ for opened_note }</div>
                <ul aria-label="Your stories">{ for list.drafts.iter().filter_map(|draft| list.row(draft)) }</ul>
                <div data-announce="">{ for list.deletion_notice() }</div>
            </div>
        </>
    }
}

/// The drafts, and what the latest presses did to them.
#[derive(Clone)]
struct StoryList {
    drafts: UseStateHandle<Vec<Draft>>,
    deleted: UseStateHandle<Option<Draft>>,
    /// The number of stories that the last file added.
    n_opened: UseStateHandle<Option<usize>>,
    /// Why the last file could not be opened.
    error: UseStateHandle<Option<String>>,
}

impl StoryList {
    fn reload(&self) {
        self.drafts.set(DraftStorage::list(Kind::Story));
    }

    /// Stores what a file has. A single story or a course is then opened.
    fn open_file(&self, text: Result<String, String>, site: &Site, decks: &DecksHandle) {
        match text.and_then(|text| OpenedFile::parse(&text)) {
            Ok(OpenedFile::Stories(stories)) => {
                let ids: Vec<String> = stories.iter().map(save_as_draft).collect();
                if let [id] = &ids[..] {
                    return site.push.emit(edit_location(stories[0].lab.get_ref(), id));
                }
                self.error.set(None);
                self.n_opened.set(Some(ids.len()));
                self.reload();
            }
            Ok(OpenedFile::Course(file)) => {
                // Your course opens the latest draft.
                decks.update(|decks| file.store(&DraftStorage, decks, now()));
                site.push.emit(Location { route: Route::OwnCourse, query: String::new() });
            }
            Err(why) => {
                self.error.set(Some(why));
                self.n_opened.set(None);
            }
        }
    }

    /// Renders a draft, if it can be read.
    fn row(&self, draft: &Draft) -> Option<Html> {
        let story = Story::parse(&draft.text).ok()?;
        let title = with_note(story_file::name(&story), &draft.note);
        let lab = content::lab(story.lab.get_ref())?;
        let Location { route, query } = edit_location(lab.id, &draft.id);

        let on_delete = {
            let list = self.clone();
            let draft = draft.clone();
            Callback::from(move |_| {
                let _ = DraftStorage.remove(&Kind::Story.key(&draft.id));
                list.deleted.set(Some(draft.clone()));
                list.reload();
            })
        };

        Some(html! {
            <li key={draft.id.clone()}>
                <Link to={route} {query}>{ title.clone() }</Link>
                <small>{ format!("{} · {}", lab.title, pluralise(story.steps.len(), "step")) }</small>
                { removal_button(icon::BIN, format!("Delete: {title}"), Some(on_delete)) }
            </li>
        })
    }

    fn deletion_notice(&self) -> Option<Html> {
        let draft = (*self.deleted).clone()?;
        let list = self.clone();
        let onclick = Callback::from(move |_| {
            // If storage refuses it, it lasts until the page is closed.
            let _ = Kind::Story.add(&DraftStorage, draft.clone(), "restored");
            list.deleted.set(None);
            list.reload();
        });
        Some(html! {
            <>{ "The story is deleted. " }<button type="button" class="plain" {onclick}>{ "Undo" }</button></>
        })
    }
}

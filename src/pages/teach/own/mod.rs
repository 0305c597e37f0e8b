//! Pages that a link opens with a lecturer's own material: their story in a lab, their course, or their deck. Also the
//! way into the story editor.
//!
//! The app shell loads this chunk only for such a link.

pub mod link_contents;
mod receive;
mod story_player;
mod student_course;

use faultline_platform::file_import::load_importers;
use faultline_platform::loader::fetch_bytes;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::truncate;
use faultline_platform::route::Route;
use faultline_platform::{attachment, browser};
use faultline_study::decks::SAVED_BYTES_MAX;
use faultline_study::own::pack::{Source, unpack};
use faultline_study::progress::ProgressProvider;
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use faultline_ui::widgets::message;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::story_editor::{self, EditorProps};

lazy_view! { static EDITOR: EditorProps = story_editor::load_story_editor(story_editor::render); }

/// A route whose query has a lecturer's own material.
#[derive(Clone, Properties)]
pub struct OwnPageProps {
    pub route: Route,
    /// The view of the route's lab, if it is one.
    pub lab_view: Option<fn() -> Html>,
}

/// A route has only one view.
impl PartialEq for OwnPageProps {
    fn eq(&self, other: &Self) -> bool {
        self.route == other.route && self.lab_view.is_some() == other.lab_view.is_some()
    }
}

pub fn render(props: &OwnPageProps) -> Html {
    html! { <OwnPage ..props.clone() /> }
}

#[component]
fn OwnPage(OwnPageProps { route, lab_view }: &OwnPageProps) -> Html {
    let site = use_site();
    let value = |key| attachment::value(&site.location.query, key).map(str::to_owned);
    let lab = if let Route::Lab(lab) = route { Some(*lab).zip(*lab_view) } else { None };
    let editor = use_lazy_if(&EDITOR, lab.is_some() && value(attachment::EDIT).is_some());
    match (lab, value(attachment::EDIT), value(attachment::STORY)) {
        (Some((lab, view)), Some(id), _) => editor.render(&EditorProps { lab, view: LabView(view), id }),
        (Some((lab, view)), _, Some(link)) => {
            html! { <story_player::StoryPlayer key={link.clone()} {lab} view={LabView(view)} link={link.clone()} /> }
        }
        _ => html! { <ProgressProvider><receive::Receive key={site.location.query.clone()} /></ProgressProvider> },
    }
}

/// A lab's interactive view.
#[derive(Clone, Copy)]
pub struct LabView(pub fn() -> Html);

/// A lab has only one view.
impl PartialEq for LabView {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Returns the texts of attachments, each given as its key and value, or `None` while files are being fetched.
#[hook]
fn use_attachments(attachments: Vec<(&'static str, String)>) -> Option<Result<Vec<String>, String>> {
    let root = use_site().href(&Route::Home, "");
    let texts = use_state(|| None);
    let setter = texts.setter();
    use_effect_with((), move |()| spawn_local(async move { setter.set(Some(read_all(&root, &attachments).await)) }));
    (*texts).clone()
}

async fn read_all(root: &str, attachments: &[(&str, String)]) -> Result<Vec<String>, String> {
    let mut texts = Vec::new();
    for (noun, value) in attachments {
        texts.push(match unpack(value, noun)? {
            Source::Text(text) => text,
            Source::File(path) => fetch_file(root, &path, noun).await?,
        });
    }
    Ok(texts)
}

async fn fetch_file(root: &str, path: &str, noun: &str) -> Result<String, String> {
    let name = truncate(path);
    let bytes = fetch_bytes(&browser::absolute_url(&format!("{root}{path}"))).await;
    let bytes = bytes.map_err(|why| format!("The file “{name}” could not be fetched: {why}."))?;
    if bytes.len() > SAVED_BYTES_MAX {
        return Err(format!("The file “{name}” is too large for a {noun}."));
    }

    let text = (load_importers().await?.decode)(&bytes);
    text.map(String::from).map_err(|error| format!("The file “{name}” was not opened. {}", error.message()))
}

/// Renders the page for a link that cannot be opened.
pub fn failure(route: &Route, error: &str) -> Html {
    html! {
        <div class="page">
            <h1 tabindex="-1">{ route.title() }</h1>
            <p class="notice" role="alert">{ message(error) }</p>
            <p class="actions">
                <Link to={route.clone()} class="button">{ "Open this page without it" }</Link>
                <Link to={Route::Teachers}>{ "Open a story or course file" }</Link>
            </p>
        </div>
    }
}

fn waiting() -> Html {
    html! { <div class="page"><p data-announce="">{ "Opening the link …" }</p></div> }
}

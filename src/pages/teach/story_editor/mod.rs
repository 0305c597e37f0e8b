//! The story editor: a lecturer acts in a lab's picture, adds what happened as a step, and writes about it.
//!
//! ```text
//! mod     the page's heading, around the lab in Play mode
//! state   the draft, and the place in it that is open
//! bench   rendered inside the lab: keeps its picture and the open place in step
//! capture reads a step's run off the lab; happened lists it
//! form, new_step                         the open place, beside the picture
//! step_form, question_form, goal_form    the fields of a step
//! apply_settings, later_steps            carry a changed setting into the later steps
//! film    all steps, below it
//! ```
//!
//! A step holds its whole run, rather than the actions since the step before. Replaying actions would need a model of
//! actions in every lab, and would let an edit falsify the text of later steps.

mod apply_settings;
mod bench;
mod capture;
mod film;
mod form;
mod goal_form;
mod happened;
mod later_steps;
mod new_step;
mod question_form;
mod state;
mod step_form;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_lab_kit::layout::run_handle::EditorView;
use faultline_lab_kit::page_state::scene_query;
use faultline_lab_kit::page_state::session::Guest;
use faultline_platform::attachment;
use faultline_platform::content::Lab;
use faultline_platform::loader::{STORY_EDITOR_STYLES, load_stylesheet};
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::query::with_value;
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_study::own::draft_tab::{Document, DraftTab, SaveStatus};
use faultline_study::own::drafts::{DraftStorage, is_id};
use faultline_study::own::pack::pack;
use faultline_study::own::story_file::{Story, TITLE_MAX, check, compile, finished, first_problem};
use faultline_study::progress::storage_events::use_storage_listener;
use faultline_ui::icon::{self, icon};
use faultline_ui::term::Definitions;
use faultline_ui::widgets::{dynamic_text, placeholder, tool_button};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use self::state::{Editor, EditorState, Place};
use super::own::{LabView, failure};
use super::own_course::add_story_link;
use super::own_work::{new_id, title_field};
use super::share::{Output, ShareDialog};

#[derive(Clone, Properties, PartialEq)]
pub struct EditorProps {
    pub lab: &'static Lab,
    pub view: LabView,
    /// The id of the draft, as the URL has it.
    pub id: String,
}

pub fn render(props: &EditorProps) -> Html {
    html! { <DraftLoader key={props.id.clone()} ..props.clone() /> }
}

/// Opens the draft. A new one first gets its id, so that reloading the page returns to it.
#[component]
fn DraftLoader(props: &EditorProps) -> Html {
    let site = use_site();
    let lab = props.lab;
    let is_styled = use_editor_styles();

    let is_new = props.id == attachment::NEW_DRAFT || !is_id(&props.id);
    let has_scene = !scene_query(&site.location.query).is_empty();
    use_effect_with((), move |()| {
        if is_new {
            site.replace_query.emit(with_value(&site.location.query, attachment::EDIT, Some(&new_id())));
        }
    });
    let opened = use_memo((), |()| open_draft(lab, &props.id, has_scene));

    if is_new || !is_styled {
        return placeholder();
    }
    match &*opened {
        Ok(state) => html! { <StoryEditor {lab} view={props.view} state={state.clone()} /> },
        Err(error) => failure(&Route::Lab(lab), error),
    }
}

/// Loads the editor's style sheet, and returns whether the wait for it is over.
#[hook]
fn use_editor_styles() -> bool {
    let is_styled = use_state_eq(|| false);
    let setter = is_styled.setter();
    use_effect_with((), move |()| {
        spawn_local(async move {
            if let Some(loading) = load_stylesheet(STORY_EDITOR_STYLES) {
                let _ = loading.await;
            }
            setter.set(true);
        });
    });
    *is_styled
}

fn open_draft(lab: &Lab, id: &str, has_scene: bool) -> Result<Rc<RefCell<EditorState>>, String> {
    let tab = DraftTab::open(&DraftStorage, id, Story::new(lab.id, "My story".to_owned()))?;
    if tab.value.lab.get_ref() != lab.id {
        return Err("This story belongs to another lab. Open it from the page Teach.".to_owned());
    }
    Ok(Rc::new(RefCell::new(EditorState::new(tab, has_scene))))
}

#[derive(Properties, PartialEq)]
struct StoryEditorProps {
    lab: &'static Lab,
    view: LabView,
    state: Rc<RefCell<EditorState>>,
}

#[component]
fn StoryEditor(StoryEditorProps { lab, view, state }: &StoryEditorProps) -> Html {
    let site = use_site();
    let is_sharing = use_state_eq(|| false);
    let editor = Editor::new(state.clone(), use_force_update());
    let follower = editor.clone();
    use_storage_listener(move || follower.follow_other_tab());
    let form = use_memo((), |()| EditorView(Callback::from(|run| html! { <bench::Bench {run} /> })));

    html! {
        <div class="page lab story-editor">
            { header(&site, lab, &editor, is_sharing.setter()) }
            <ContextProvider<Editor> context={editor.clone()}>
                <ContextProvider<Guest> context={Guest::Editor}>
                    <ContextProvider<EditorView> context={(*form).clone()}>{ view.0() }</ContextProvider<EditorView>>
                </ContextProvider<Guest>>
            </ContextProvider<Editor>>
            <Definitions />
            <div>{ for is_sharing.then(|| share_dialog(lab, &editor, is_sharing.setter())) }</div>
        </div>
    }
}

fn header(site: &Site, lab: &'static Lab, editor: &Editor, is_sharing: UseStateSetter<bool>) -> Html {
    let on_title = editor.on_input("title", |story, title| story.title = title);
    let push = site.push.clone();
    let on_preview = editor.callback(move |editor, _| {
        if let Some(story) = ready(editor) {
            push.emit(Location { route: Route::Lab(lab), query: story_query(&pack(&story.to_text())) });
        }
    });
    let on_share = editor.callback(move |editor, _| is_sharing.set(ready(editor).is_some()));
    let status_class = classes!((editor.status == SaveStatus::Refused).then_some("fault"));

    html! {
        <header class="editor-head">
            <h1 tabindex="-1">{ title_field("Title of your story", &editor.story.title, TITLE_MAX, on_title) }</h1>
            <p data-announce="" class={status_class}>{ dynamic_text(editor.status.text()) }</p>
            <nav aria-label="This story">
                { tool_button("Undo edit", editor.can_undo, editor.callback(|editor, _| editor.undo())) }
                <Link to={Route::Teachers}>{ "Close" }</Link>
                <button type="button" onclick={on_preview}>{ icon(icon::PLAY) }{ "Preview" }</button>
                <button type="button" aria-haspopup="dialog" onclick={on_share}>{ "Share" }</button>
            </nav>
        </header>
    }
}

fn story_query(link: &str) -> String {
    format!("{}={link}", attachment::STORY)
}

/// Returns the story as students get it. If it is not ready, leads to the first step that is not.
fn ready(editor: &Editor) -> Option<Story> {
    let story = finished(&editor.story);
    if let Some((index, problem)) = first_problem(&editor.story) {
        editor.open(Place::Step(index));
        editor.say(format!("Step {} {}.", index + 1, problem.to_lowercase()));
    } else if story.steps.is_empty() {
        editor.say("Add a step first.".to_owned());
    } else if let Err(error) = check(&story) {
        editor.say(error);
    } else {
        return Some(story);
    }

    form::focus_first_field();
    None
}

fn share_dialog(lab: &'static Lab, editor: &Editor, is_sharing: UseStateSetter<bool>) -> Html {
    let story = finished(&editor.story);
    let story = compile(&story, pack(&story.to_text()), &[]);
    let request = ShareRequest {
        route: Route::Lab(lab),
        query: story_query(&story.link),
        story: Some(Rc::new(story)),
        run: None,
    };
    let oninput = editor.on_input("by", |story, by| story.by = by);
    let oninput = oninput.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let link_extras = html! {
        <>
            <label class="field">
                <span>{ "Your name or course (optional)" }</span>
                <input type="text" maxlength={TITLE_MAX.to_string()} value={editor.story.by.clone()} {oninput} />
            </label>
            { add_story_link(&editor.id) }
        </>
    };
    html! { <ShareDialog {request} first={Output::Link} {link_extras} on_close={move |()| is_sharing.set(false)} /> }
}

//! A lab's page with a lecturer's story in place of its own.

use faultline_content::story::Story;
use faultline_lab_kit::frame::Heading;
use faultline_lab_kit::page_state::session::Guest;
use faultline_platform::content::{self, Lab, OwnStory, TextBundle};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::route::Route;
use faultline_platform::{attachment, browser, embed};
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::{Draft, DraftStorage, Kind};
use faultline_study::own::story_file::{self, check, compile, finished};
use faultline_ui::icon::{self, icon};
use faultline_ui::term::Definitions;
use yew::prelude::*;

use super::{LabView, failure, use_attachments, waiting};
use crate::pages::teach::byline::{byline, credit};
use crate::pages::teach::own_work::{edit_location, save_as_draft};

#[derive(Properties, PartialEq)]
pub struct StoryPlayerProps {
    pub lab: &'static Lab,
    pub view: LabView,
    /// The value of the attachment.
    pub link: String,
}

/// Plays the story that a link holds, in its lab's page.
#[component]
pub fn StoryPlayer(StoryPlayerProps { lab, view, link }: &StoryPlayerProps) -> Html {
    let site = use_site();
    let texts = use_attachments(vec![(attachment::STORY, link.clone())]);
    let glossary = use_text_bundles(vec![TextBundle::Glossary]);
    let is_glossary_settled = TextBundle::Glossary.is_loaded() || glossary.has_failed();
    // `None` while the attachment is loading, and then the story or an error.
    let parsed = use_memo(texts, |texts| Some(texts.clone()?.and_then(|texts| parse(&texts[0], lab))));
    let story = (*parsed).as_ref().and_then(|parsed| parsed.as_ref().ok());

    // A story that was pasted behind another lab's address opens in its own lab.
    let other_lab = story.map(|story| Route::lab(story.lab.get_ref())).filter(|route| *route != Route::Lab(lab));
    let story = if is_glossary_settled && other_lab.is_none() { story } else { None };
    use_redirect(&site, other_lab, link);

    // Compiling leaks the story, so it is not repeated on every render.
    let opened = use_memo(story.is_some(), |_| story.map(|story| (leaked(lab, story, link), draft_of(story))));
    let opened = (*opened).as_ref();
    use_effect_with(opened.map(|(compiled, _)| compiled.title.clone()), |title| {
        if let Some(title) = title {
            browser::set_title(&format!("{title} · Faultline"));
        }
    });

    if let Some(Err(error)) = &*parsed {
        return failure(&Route::Lab(lab), error);
    }
    let Some((story, (compiled, draft_id))) = story.zip(opened) else { return waiting() };
    let heading = heading(lab, compiled, edit_button(&site, lab, story, draft_id.clone()));

    html! {
        <div class="page lab own-story">
            if embed::is_in_package() {
                { credit(&compiled.by) }
            } else {
                // The style sheet shows the second in place of the first on slides and on paper.
                { byline("Written", &compiled.by) }
                { credit(&compiled.by) }
            }
            <ContextProvider<Heading> context={heading}>
                <ContextProvider<Guest> context={Guest::Story(compiled)}>{ view.0() }</ContextProvider<Guest>>
            </ContextProvider<Heading>>
            <Definitions />
        </div>
    }
}

/// Reads a story as students get it, and checks that it can be played.
fn parse(text: &str, lab: &Lab) -> Result<Story, String> {
    let story = finished(&story_file::parse(text, lab.id)?);
    check(&story)?;
    Ok(story)
}

/// Opens the story of `link` at another route, if there is one.
#[hook]
fn use_redirect(site: &Site, to: Option<Route>, link: &str) {
    let site = site.clone();
    let query = format!("{}={link}", attachment::STORY);
    use_effect_with(to, move |route| {
        if let Some(route) = route.clone() {
            browser::replace_url(&site.href(&route, &query));
            site.push.emit(Location { route, query });
        }
    });
}

/// Compiles a story. It is leaked, like all exercises, because the page's modes refer to its steps.
fn leaked(lab: &Lab, story: &Story, link: &str) -> &'static OwnStory {
    let topic = content::topic_of_lab(lab.id).map_or("", |topic| topic.id);
    let terms: Vec<_> = content::terms().iter().filter(|term| term.topics.iter().any(|id| id == topic)).collect();
    let mut compiled = compile(story, link.to_owned(), &terms);

    // A package scores the goals, and "Show me" would reach them for the student.
    if embed::is_in_package() {
        for step in &mut compiled.exercises.story {
            step.solution = None;
        }
    }
    Box::leak(Box::new(compiled))
}

/// Returns the id of the draft in this browser that `story` was made from.
fn draft_of(story: &Story) -> Option<String> {
    let is_source = |draft: &Draft| {
        let mut story = story.clone();
        story.identify(&draft.id);
        Story::parse_as(&draft.text, &draft.id).is_ok_and(|source| finished(&source) == story)
    };
    DraftStorage::list(Kind::Story).into_iter().find(is_source).map(|draft| draft.id)
}

fn edit_button(site: &Site, lab: &'static Lab, story: &Story, draft: Option<String>) -> Html {
    let name = if draft.is_some() { "Back to editing" } else { "Edit a copy" };
    let story = story.clone();
    let onclick =
        site.push.reform(move |_| edit_location(lab.id, &draft.clone().unwrap_or_else(|| save_as_draft(&story))));
    html! { <button type="button" class="flat" {onclick}>{ icon(icon::PEN) }{ name }</button> }
}

fn heading(lab: &'static Lab, story: &'static OwnStory, edit_button: Html) -> Heading {
    Heading {
        title: story.title.as_str().into(),
        subtitle: lab.title,
        main_link: edit_button.clone(),
        links: html! { <>{ edit_button }<Link to={Route::Lab(lab)}>{ "Faultline’s own story" }</Link></> },
    }
}

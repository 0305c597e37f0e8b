//! The outputs Link and Present.

use faultline_lab_kit::page_state::scene_query;
use faultline_platform::attachment::{EDIT, NEW_DRAFT};
use faultline_platform::browser;
use faultline_platform::embed::is_embedded;
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_study::own::pack::LINK_MAX;
use faultline_ui::icon::{self, icon};
use faultline_ui::presenter_link::{KEY, ON, PRESENT};
use faultline_ui::widgets::hint;
use yew::prelude::*;

use super::copy::{CopyButton, link_field, local_warning};
use super::halves;
use super::preview::Preview;

const LAPTOP: (u32, u32) = (1_280, 800);
const PROJECTOR: (u32, u32) = (1_280, 720);
pub const TOO_LONG: &str = "This story is too long for a link. Share it as a file, or in your course’s LMS package.";

/// Returns whether a request's story does not fit a link.
pub fn is_too_long(site: &Site, ShareRequest { route, query, story, .. }: &ShareRequest) -> bool {
    story.is_some() && browser::absolute_url(&site.href(route, query)).len() > LINK_MAX
}

/// Renders the link with its copy button beside a preview, or says why there is no link.
pub fn link(site: &Site, request: &ShareRequest, extras: Html) -> Html {
    let ShareRequest { route, query, story, run } = request;
    let copy_result_button = match (run, story) {
        (Some(run), None) => {
            Some(html! { <CopyButton name="Copy result" text={run.report.clone()} done="Result copied" class="" /> })
        }
        _ => None,
    };

    let why_no_link = run.as_ref().and_then(|run| run.no_link).or(is_too_long(site, request).then_some(TOO_LONG));
    if let Some(reason) = why_no_link {
        return halves(html! { <><p class="lead">{ reason }</p>{ for copy_result_button }</> }, Html::default());
    }

    let href = site.href(route, query);
    let url = browser::absolute_url(&href);
    let note = story.is_some().then(|| {
        hint("If you edit the story later, send a new link. Students can find the answers in it, so do not grade it.")
    });
    let form = html! {
        <>
            <p class="lead">{ link_lead(request) }</p>
            { local_warning(site) }
            { link_field("Link", &url) }
            <CopyButton name="Copy link" text={url.clone()} done="Link copied" />
            { for copy_result_button }
            { for note }
            { extras }
            { for own_story_link(site, request) }
        </>
    };
    halves(form, html! { <Preview src={href} size={LAPTOP} /> })
}

fn link_lead(request: &ShareRequest) -> &'static str {
    if request.story.is_some() {
        "The link holds the whole story. Nothing is uploaded."
    } else if request.run.is_some() {
        "The link replays the same run, with your settings and faults."
    } else if request.route == Route::ProtocolEditor {
        "The link holds the whole task. Nothing is uploaded."
    } else {
        "The link opens this page for your students."
    }
}

pub fn present(site: &Site, ShareRequest { route, query, story, .. }: &ShareRequest, on_close: &Callback<()>) -> Html {
    let query = format!("{query}&{KEY}={ON}");
    let preview = html! { <Preview src={site.href(route, &format!("embed=1&motion=off&{query}"))} size={PROJECTOR} /> };
    let is_story = story.is_some() || query.starts_with("step=");

    let go = site.push_in_page.clone();
    let on_close = on_close.clone();
    let location = Location { route: route.clone(), query };
    let onclick = Callback::from(move |_| {
        // Browsers allow full screen only in response to a user gesture.
        browser::set_fullscreen(true);
        on_close.emit(());
        go.emit(location.clone());
    });

    let lead = if is_story {
        "The story fills the screen. The class votes, and then the run gives the answer."
    } else {
        "The lab fills the screen, with room for your question to the class."
    };
    let form = html! {
        <>
            <p class="lead">{ lead }</p>
            <button type="button" class="primary" {onclick}>{ icon(icon::PLAY) }{ PRESENT }</button>
            { hint("Page Down or a presentation remote moves on.") }
        </>
    };
    halves(form, preview)
}

/// Renders the way from a lab's run to the story editor.
fn own_story_link(site: &Site, ShareRequest { route, story, run, .. }: &ShareRequest) -> Option<Html> {
    if run.is_none() || story.is_some() || is_embedded() {
        return None;
    }
    // A story starts from what the lecturer has made in Play, where the query names no mode.
    let current = &site.location.query;
    let is_play = !current.is_empty() && scene_query(current) == *current;
    let query = if is_play { format!("{EDIT}={NEW_DRAFT}&{current}") } else { format!("{EDIT}={NEW_DRAFT}") };
    Some(html! {
        <p class="hint">
            <Link to={route.clone()} {query}>{ "Make your own story" }</Link>{ " from this lab, with your steps and questions." }
        </p>
    })
}

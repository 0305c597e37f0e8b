//! The Share button, which hands the lab's state to the Share dialogue. Also the notice that a permalink's run differs
//! in this version.
//!
//! Scripts get the link and the result by pressing two hidden buttons. An embed's `ask()` and printing do so.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::query::{with_value, without_final_pause};
use faultline_platform::route::Route;
use faultline_platform::share_request::{ShareRequest, SharedRun};
use faultline_platform::{attachment, browser, embed, permalink};
use faultline_ui::notice::notice;
use faultline_ui::portal::PortalTo;
use yew::prelude::*;

use super::{close_menu, menu_keys};
use crate::layout::run_handle::RunHandle;
use crate::settings::setting::FINGERPRINT_KEY;

/// The button's name.
pub const SHARE: &str = "Share";

/// Renders the button into the frame's bar and menu. An LMS package has none, because a worksheet shows the answers.
pub fn share_button(run: &RunHandle) -> Html {
    let for_script = |name: &'static str, text: fn(&RunHandle) -> String| {
        let run = run.clone();
        let onclick = Callback::from(move |_| browser::call_script("faultline-taken", &[("text", &text(&run))]));
        html! { <button type="button" {name} aria-label={name} hidden=true {onclick}></button> }
    };
    let link = |run: &RunHandle| browser::absolute_url(&run.layout.site.href(&Route::lab(run.layout.lab), &query(run)));
    let onclick = {
        let run = run.clone();
        Callback::from(move |_| {
            close_menu();
            run.layout.site.share.emit(request(&run));
        })
    };
    // Events in a portal do not reach the menu around it.
    let onkeydown = menu_keys();
    let button = html! { <button type="button" class="flat take" aria-haspopup="dialog" {onclick} {onkeydown}>{ SHARE }</button> };
    let hosts: &[NodeRef] = if embed::is_in_package() { &[] } else { &run.layout.share_hosts };
    html! {
        <div class="take" hidden=true>
            { for hosts.iter().map(|host| html! { <PortalTo {host}>{ button.clone() }</PortalTo> }) }
            { for_script("link", link) }
            { for_script("report", |run| (run.description.report)()) }
        </div>
    }
}

/// Returns the query of the page's mode and its run, with the run's fingerprint.
fn query(RunHandle { layout, description, .. }: &RunHandle) -> String {
    let mode = &layout.mode_query;
    let scene = (description.permalink)();
    if mode.is_empty() { scene } else { format!("{mode}&{scene}") }
}

fn request(run: &RunHandle) -> ShareRequest {
    let RunHandle { layout, description, .. } = run;
    let story = if layout.mode.is_story() { layout.own_story } else { None };
    ShareRequest {
        route: Route::lab(layout.lab),
        query: story.map_or_else(|| query(run), |story| format!("{}={}", attachment::STORY, story.link)),
        story: story.cloned().map(Rc::new),
        run: Some(SharedRun {
            question_query: question_query(run),
            report: (description.report)(),
            no_link: layout.no_link,
        }),
    }
}

/// Returns the query of the scene without its outcome. A live run stops before the result of its last request.
fn question_query(RunHandle { layout, description, .. }: &RunHandle) -> String {
    let scene = with_value(&without_final_pause(&(description.permalink)()), FINGERPRINT_KEY, None);
    if layout.is_asking() {
        return scene;
    }
    let Some((events, playhead)) = description.events.as_ref().zip(layout.playhead()) else { return scene };

    let until = events(Tick::ZERO).question_time(Tick::ZERO, playhead.now());
    with_value(&with_value(&scene, "at", None), "live", Some(&until.compact()))
}

/// Renders a notice if the fingerprint or version in the URL differs from the current run's. `actual` is called only if
/// the URL has a fingerprint.
pub fn fingerprint_notice(expected: Option<&str>, actual: impl FnOnce() -> String) -> Html {
    match expected.and_then(|expected| permalink::mismatch_warning(expected, &actual())) {
        Some((title, text)) => notice(title, html! { <p>{ text }</p> }),
        None => html! { <div hidden=true></div> },
    }
}

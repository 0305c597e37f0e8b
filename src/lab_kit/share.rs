//! The share panel: copy the permalink or the result, save an image, print or embed. Also the notice that a permalink's
//! run differs in this version.
//!
//! Images and printouts are produced by scripts that `static/boot.js` loads on the first click. They read the DOM, and
//! get the URL and the result by sending synthetic clicks to the two copy buttons.

use std::rc::Rc;

use yew::platform::spawn_local;
use yew::prelude::*;

use super::layout::LabLayout;
use super::page_state::scene_query;
use crate::platform::route::Route;
use crate::platform::{browser, embed, permalink};
use crate::ui::notice::notice;
use crate::ui::presenter_link::{PRESENT, present_callback};

/// The panel's title.
pub const SHARE: &str = "Share";
const COPY_RESULT: &str = "Copy result";
const COPY_LINK: &str = "Copy link";
const EMBED: &str = "Embed";
const SAVE_PICTURE: &str = "Save picture";
const PRINT: &str = "Print";
const COPIED_RESULT: &str = "Result copied";
const COPIED_LINK: &str = "Link copied";
const NOT_COPIED: &str = "The browser did not allow copying. Copy the text here:";

/// The heading and the description of each group of buttons.
const RUN_GROUP: [&str; 2] = ["This exact run", "The link replays the same run, with your settings and faults."];
const TEACHING_GROUP: [&str; 2] = ["For teaching", "Show this run on a projector, or put it in your course page."];
const NOTES_GROUP: [&str; 2] = ["For your notes", "Keep the picture, the result in words, or a printed sheet."];

/// `detail` of a synthetic click from a script. The text is then sent to the script instead of the clipboard.
const SCRIPT_CLICK: i32 = -1;

/// The latest copy status message, and the text itself if the browser refused clipboard access.
pub type CopyStatus = (String, String);

/// Renders the share buttons.
///
/// `scene` returns the query string of the run, including its fingerprint, and `report` the result as text. Both
/// are called only on demand, because a fingerprint may hash whole traces.
pub fn share_panel(
    layout: &LabLayout,
    scene: impl Fn() -> String + 'static,
    report: impl Fn() -> String + 'static,
) -> Html {
    let (lab, site, copied, mode) = (layout.lab, &layout.site, &layout.copied, layout.mode_query.clone());
    let query = move || if mode.is_empty() { scene() } else { format!("{mode}&{}", scene()) };
    let copy = |text: Rc<dyn Fn() -> String>, done: &'static str| {
        let copied = copied.setter();
        Callback::from(move |event: MouseEvent| {
            let (text, copied) = (text(), copied.clone());
            if event.detail() == SCRIPT_CLICK {
                return browser::call_script("faultline-taken", &[("text", &text)]);
            }
            spawn_local(async move {
                match browser::copy(&text).await {
                    Ok(()) => copied.set((done.to_owned(), String::new())),
                    Err(()) => copied.set((NOT_COPIED.to_owned(), text)),
                }
            });
        })
    };
    let builder = site.href(&Route::EmbedBuilder, &format!("lab={lab}&{}", scene_query(&site.location.query)));
    let query = Rc::new(query);
    let present = {
        let query = query.clone();
        present_callback(site, lab, move || query())
    };
    // The host of an embed controls the screen, and has embedded the lab already.
    let teaching = (!embed::is_embedded() && layout.no_link.is_none()).then(|| {
        group(TEACHING_GROUP, html! {
            <><button type="button" onclick={present}>{ PRESENT }</button><a class="button" href={builder}>{ EMBED }</a></>
        })
    });
    let site = site.clone();
    let link = copy(Rc::new(move || browser::absolute_url(&site.href(&Route::lab(lab), &query()))), COPIED_LINK);
    html! {
        <div class="take">
            <div class="share-groups">
                { group([RUN_GROUP[0], layout.no_link.unwrap_or(RUN_GROUP[1])], html! {
                    <button type="button" name="link" onclick={link} class="primary" hidden={layout.no_link.is_some()}>{ COPY_LINK }</button>
                }) }
                { for teaching }
                { group(NOTES_GROUP, html! {
                    <>
                        <button type="button" name="picture">{ SAVE_PICTURE }</button>
                        <button type="button" name="report" onclick={copy(Rc::new(report), COPIED_RESULT)}>{ COPY_RESULT }</button>
                        <button type="button" name="print">{ PRINT }</button>
                    </>
                }) }
            </div>
            <div role="status">
                <p class="hint">{ &copied.0 }</p>
                <pre hidden={copied.1.is_empty()}>{ &copied.1 }</pre>
            </div>
        </div>
    }
}

fn group([heading, text]: [&'static str; 2], buttons: Html) -> Html {
    html! { <div><h2>{ heading }</h2><p>{ text }</p><p class="actions">{ buttons }</p></div> }
}

/// Renders a notice if the fingerprint or version in the URL differs from the current run's. `actual` is called only if
/// the URL has a fingerprint.
pub fn fingerprint_notice(expected: Option<&str>, actual: impl FnOnce() -> String) -> Html {
    match expected.and_then(|expected| permalink::mismatch_warning(expected, &actual())) {
        Some((title, text)) => notice(title, html! { <p>{ text }</p> }),
        None => html! { <div hidden=true></div> },
    }
}

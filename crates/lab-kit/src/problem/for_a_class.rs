//! The folds below a problem: its link for a class, and the problems of the other labs.

use faultline_platform::browser;
use faultline_platform::content::{self, Lab};
use faultline_platform::navigation::{Link, Site};
use faultline_platform::route::Route;
use faultline_study::problem::KINDS;
use faultline_ui::widgets::status;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::links::{Links, PLAIN_LINK};
use crate::problem_link;

/// Renders the problem's link, for a teacher to hand out.
pub fn for_a_class(site: &Site, links: &Links, copied: &UseStateHandle<&'static str>) -> Html {
    let url = browser::absolute_url(&site.href(&Route::lab(links.lab), &links.own));
    let onclick = copy_handler(url.clone(), copied.setter());
    let takes_own_scenes = content::PROBLEM_LABS.iter().any(|lab| lab.id == links.lab);

    html! {
        <>
            <details class="for-a-class" open={links.number.is_none()}>
                <summary>{ "Set this problem for a class" }</summary>
                <p>
                    <input type="text" readonly=true aria-label="Link to this problem" value={url} />
                    <button type="button" {onclick}>{ "Copy link" }</button>
                </p>
                { status(**copied) }
                <p class="hint">
                    { "Everyone gets the same problem. " }
                    <span hidden={!takes_own_scenes}>
                        { "To set your own, " }
                        { links.link(PLAIN_LINK, "edit it in the lab", &links.scene) }
                        { " and make a problem from it under Working. " }
                    </span>
                    { "The lab shows the answers, so use it for practice." }
                </p>
            </details>
            { other_topics(links) }
        </>
    }
}

/// Returns the handler that copies `url`, and says in `status` whether that worked.
fn copy_handler(url: String, status: UseStateSetter<&'static str>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let url = url.clone();
        let status = status.clone();
        spawn_local(async move {
            let is_copied = browser::copy(&url).await.is_ok();
            status.set(if is_copied { "Link copied" } else { "Copying is not allowed here. Select the link above." });
        });
    })
}

/// Renders a link to a problem in each other lab that sets some.
fn other_topics(links: &Links) -> Html {
    let sets_problems = |lab: &&Lab| lab.id != links.lab && KINDS.iter().any(|kind| kind.lab == lab.id);
    let others = content::LABS.iter().filter(sets_problems).map(|lab| {
        html! { <Link to={Route::lab(lab.id)} query={problem_link::next()}>{ lab.title }</Link> }
    });

    html! {
        <details class="other-topics">
            <summary>{ "Problems on other topics" }</summary>
            <p>{ for others }</p>
        </details>
    }
}

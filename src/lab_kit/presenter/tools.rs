//! The lab-independent part of presenter mode: key handling and the toolbar.

use yew::platform::spawn_local;
use yew::prelude::*;

use super::remote;
use crate::platform::browser;
use crate::platform::navigation::{Site, use_site};
use crate::ui::presenter_link;
use crate::ui::widgets::dynamic_text;

/// Renders the toolbar, and listens to the remote while it is shown.
pub fn render(_: &()) -> Html {
    html! { <Tools /> }
}

#[component]
fn Tools() -> Html {
    let site = use_site();
    let copy_status = use_state(|| "");
    let latest_site = use_mut_ref(|| site.clone());
    latest_site.replace(site.clone());
    use_effect_with((), move |()| {
        let keys = remote::listen(Callback::from(move |()| {
            let site = latest_site.borrow().clone();
            exit(&site);
        }));
        move || {
            drop(keys);
            remote::unblank_screen();
        }
    });
    let on_fullscreen = Callback::from(|_: MouseEvent| browser::set_fullscreen(!browser::is_fullscreen()));
    let on_copy = {
        let (site, copy_status) = (site.clone(), copy_status.setter());
        Callback::from(move |_: MouseEvent| {
            let url = browser::absolute_url(&site.href(&site.location.route, &site.location.query));
            let copy_status = copy_status.clone();
            spawn_local(async move {
                copy_status.set(if browser::copy(&url).await.is_ok() {
                    "Link copied"
                } else {
                    "Copy the address instead"
                });
            });
        })
    };
    let on_end = {
        let site = site.clone();
        Callback::from(move |_: MouseEvent| exit(&site))
    };
    html! {
        <p class="hall-tools">
            { tool("end", "End (Escape)", "M6 6 18 18M18 6 6 18", on_end) }
            if browser::can_fullscreen() {
                { tool("fill", "Full screen (F)", "M4 9V4H9M15 4H20V9M20 15V20H15M9 20H4V15", on_fullscreen) }
            }
            { tool("dark", "Black screen (.)", "M4 5H20V16H4ZM9 20H15", Callback::from(|_: MouseEvent| remote::blank_screen())) }
            { tool("link", "Copy the link to this screen (L)", LINK_ICON, on_copy) }
            <span role="status">{ dynamic_text(*copy_status) }</span>
        </p>
    }
}

const LINK_ICON: &str =
    "M10 14 14 10M11 7.5 13.5 5A3.9 3.9 0 0 1 19 10.5L16.5 13M13 16.5 10.5 19A3.9 3.9 0 0 1 5 13.5L7.5 11";

fn exit(site: &Site) {
    browser::set_fullscreen(false);
    presenter_link::set_slide(site, None);
}

fn tool(action: &'static str, name: &'static str, icon_path: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" data-hall={action} aria-label={name} title={name} {onclick}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d={icon_path} /></svg>
        </button>
    }
}

//! The lab-independent part of presenter mode: key handling and the toolbar.

use faultline_platform::browser;
use faultline_platform::navigation::{Site, use_site};
use faultline_ui::widgets::dynamic_text;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::remote;
use crate::page_state::Move;

/// Renders the toolbar, and listens to the remote while it is shown.
pub fn render(on_move: &Callback<Move>) -> Html {
    html! { <Tools on_move={on_move.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ToolsProps {
    on_move: Callback<Move>,
}

#[component]
fn Tools(ToolsProps { on_move }: &ToolsProps) -> Html {
    let site = use_site();
    let copy_status = use_state(|| "");

    let on_exit = on_move.reform(|()| {
        browser::set_fullscreen(false);
        Move::EndPresentation
    });
    let on_exit_click = on_exit.reform(|_: MouseEvent| ());
    use_effect_with((), move |()| {
        let key_listener = remote::listen(on_exit);
        move || {
            drop(key_listener);
            remote::unblank_screen();
        }
    });

    let on_fullscreen = Callback::from(|_: MouseEvent| browser::set_fullscreen(!browser::is_fullscreen()));
    let on_blank = Callback::from(|_: MouseEvent| remote::blank_screen());
    let on_copy = copy_handler(site, copy_status.setter());

    html! {
        <p class="hall-tools">
            { tool("end", "End (Escape)", END_ICON, on_exit_click) }
            if browser::can_fullscreen() {
                { tool("fill", "Full screen (F)", FULLSCREEN_ICON, on_fullscreen) }
            }
            { tool("dark", "Black screen (.)", BLANK_ICON, on_blank) }
            { tool("link", "Copy the link to this screen (L)", LINK_ICON, on_copy) }
            <span data-announce="">{ dynamic_text(*copy_status) }</span>
        </p>
    }
}

/// Returns the handler that copies the page's link, and says in `status` whether that worked.
fn copy_handler(site: Site, status: UseStateSetter<&'static str>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let url = browser::absolute_url(&site.href(&site.location.route, &site.location.query));
        let status = status.clone();
        spawn_local(async move {
            let is_copied = browser::copy(&url).await.is_ok();
            status.set(if is_copied { "Link copied" } else { "Copy the address instead" });
        });
    })
}

const END_ICON: &str = "M6 6 18 18M18 6 6 18";
const FULLSCREEN_ICON: &str = "M4 9V4H9M15 4H20V9M20 15V20H15M9 20H4V15";
const BLANK_ICON: &str = "M4 5H20V16H4ZM9 20H15";
const LINK_ICON: &str =
    "M10 14 14 10M11 7.5 13.5 5A3.9 3.9 0 0 1 19 10.5L16.5 13M13 16.5 10.5 19A3.9 3.9 0 0 1 5 13.5L7.5 11";

fn tool(action: &'static str, name: &'static str, icon_path: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" data-hall={action} aria-label={name} title={name} {onclick}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d={icon_path} /></svg>
        </button>
    }
}

//! The address `embed/`: the Share dialogue over the Teach page, with all its embed options in the query string.

use faultline_platform::navigation::{Location, use_site};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_ui::lazy::use_lazy;
use faultline_ui::lazy_view;
use faultline_ui::widgets::use_is_mounted;
use yew::prelude::*;

use super::TeachersPage;
use super::embed_snippet::EmbedConfig;
use super::share::{Builder, Output, ShareDialog};

lazy_view! { static DIALOG: () = teaching_own::load_embed_dialog(render_dialog); }

#[component]
pub fn EmbedBuilder() -> Html {
    let dialog = use_lazy(&DIALOG);
    let is_mounted = use_is_mounted();
    html! { <><TeachersPage /><>{ for is_mounted.then(|| dialog.render(&())) }</></> }
}

fn render_dialog((): &()) -> Html {
    html! { <EmbedDialog /> }
}

#[component]
fn EmbedDialog() -> Html {
    let site = use_site();
    let (config, warnings) = EmbedConfig::from_query(&site.location.query);
    let request = ShareRequest { route: config.route(), query: config.link_query(), story: None, run: None };
    let builder =
        Builder { config, warnings, on_change: site.replace_query.reform(|config: EmbedConfig| config.to_query()) };
    let on_close = site.push.reform(|()| Location { route: Route::Teachers, query: String::new() });
    html! { <><ShareDialog key={site.navigation_id} {request} first={Output::Embed} {builder} {on_close} /></> }
}

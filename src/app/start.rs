//! Browser entry point: mounts the app over the prerendered HTML and installs the panic handler.

use std::panic;

use faultline_lab_kit::page_state::address_bar::latest_query;
use faultline_platform::navigation::{BaseUrl, Location, current_location};
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use wasm_bindgen::{JsCast, JsValue};
use yew::platform::spawn_local;

use crate::app::route_deps::RouteDeps;
use crate::app::{App, AppProps};

/// Mounts the app in `#app`, replacing the prerendered HTML (there is no hydration).
///
/// The prerendered page stays until the route's dependencies have loaded. If loading fails, the mounted page shows the
/// error.
///
/// # Panics
/// If the document has no `#app` element.
pub fn start() {
    panic::set_hook(Box::new(show_panic));
    resolve_relative_urls();
    embed::init(browser::path_and_query().map_or(String::new(), |(_, query)| query).trim_start_matches('?'));
    let root =
        BaseUrl::Absolute(browser::root_attribute_url("data-root").map_or("/".to_owned(), |url| url_prefix(&url)));
    let location = current_location(&root).unwrap_or(Location { route: Route::Home, query: String::new() });
    let element = browser::document().and_then(|document| document.get_element_by_id("app"));
    let element = element.expect("the page has an #app");
    let deps = RouteDeps::for_route(&location.route);
    spawn_local(async move {
        let _ = deps.fetch().await;
        browser::save_prerendered_svgs();
        yew::Renderer::<App>::with_root_and_props(element, AppProps { root, location }).render();
    });
}

/// Returns the prefix shared by all page URLs.
fn url_prefix(root: &web_sys::Url) -> String {
    if root.href().ends_with(browser::HASH_ROUTE_PREFIX) {
        browser::HASH_ROUTE_PREFIX.to_owned()
    } else {
        root.pathname()
    }
}

/// Resolves the document's relative URLs once, because client-side navigation changes the base URL.
fn resolve_relative_urls() {
    for attribute in ["data-root", "data-words"] {
        if let Some(url) = browser::root_attribute_url(attribute) {
            browser::set_root_attribute(attribute, Some(&url.href()));
        }
    }
    // Chromium refetches the icon by its relative URL whenever the page URL changes.
    let icon = browser::document().and_then(|document| document.query_selector("link[rel=icon]").ok()?);
    if let Some(icon) = icon.and_then(|icon| icon.dyn_into::<web_sys::HtmlLinkElement>().ok()) {
        icon.set_href(&icon.href());
    }
}

/// Panic hook. The wasm app is dead but the DOM is not, so it shows the message, a URL that reproduces the panic, and a
/// way to recover.
fn show_panic(info: &panic::PanicHookInfo<'_>) {
    web_sys::console::error_1(&JsValue::from_str(&info.to_string()));
    let _ = write_panic(&info.to_string());
}

/// Puts the panic report at the top of the page, unless one is there already.
fn write_panic(message: &str) -> Option<()> {
    let document = browser::document()?;
    if document.get_element_by_id("panic").is_some() {
        return None;
    }

    let (path, url_query) = browser::path_and_query()?;
    // The URL lags behind edits, and the latest edit is the one that panicked.
    let query = latest_query().map_or(url_query, |latest| format!("?{latest}"));
    let url = browser::absolute_url(&format!("{path}{query}"));

    let panel = document.create_element("section").ok()?;
    panel.set_id("panic");
    panel.set_attribute("role", "alert").ok()?;

    append(&panel, "h2", "Something in Faultline broke")?;
    append(
        &panel,
        "p",
        "The page stopped, and that is our fault. Nothing you saved is lost. This link shows it again:",
    )?;
    append_link(&append(&panel, "p", "")?, &url, &url)?;
    append(&panel, "pre", message)?;

    // A link, because a button's handler would need the wasm app that has just panicked.
    append_link(&panel, "Reload this page", &url)?.set_class_name("button primary");
    append_link(&panel, "Start this page afresh", &path)?.set_class_name("button");

    document.body()?.prepend_with_node_1(&panel).ok()
}

fn append(parent: &web_sys::Element, tag: &str, text: &str) -> Option<web_sys::Element> {
    let element = browser::document()?.create_element(tag).ok()?;
    element.set_text_content(Some(text));
    parent.append_child(&element).ok()?;
    Some(element)
}

fn append_link(parent: &web_sys::Element, text: &str, href: &str) -> Option<web_sys::Element> {
    let link = append(parent, "a", text)?;
    link.set_attribute("href", href).ok()?;
    Some(link)
}

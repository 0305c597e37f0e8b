//! The navigation context (current location and navigation callbacks) and the [`Link`] component.

use yew::prelude::*;

use crate::platform::browser;
use crate::platform::embed;
use crate::platform::route::Route;

/// The base URL of the site, as seen from the page.
#[derive(Debug, Clone, PartialEq)]
pub enum Root {
    /// For prerendered pages, which do not know their host: `./`, `../`, `../../`.
    Relative(&'static str),
    /// In the browser: the path of the site's folder, such as `/a/b/`.
    Absolute(String),
}

/// A route and its query string.
#[derive(Debug, Clone, PartialEq)]
pub struct Location {
    pub route: Route,
    /// The page's query, without the question mark or embed options.
    pub query: String,
}

/// The kind of navigation that led to the current page. It determines the scroll position and the focus.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    /// The initial load, or an in-page change. Scroll position and focus stay.
    Here,
    /// A link was followed. Scrolls to the top.
    Link,
    /// Back or forward. Restores the scroll position.
    History,
}

/// The router's context: the current location and the navigation callbacks.
#[derive(Debug, Clone, PartialEq)]
pub struct Site {
    pub root: Root,
    pub location: Location,
    pub arrival: Arrival,
    /// Counts navigations. [`Site::replace_query`] does not increment it.
    pub n_moves: u32,
    /// Navigates to a page and pushes a history entry.
    pub go: Callback<Location>,
    /// Navigates within the page and pushes a history entry, without scrolling or moving the focus.
    pub go_here: Callback<Location>,
    /// Replaces the query of the current history entry without navigating.
    pub write_query: Callback<String>,
}

impl Site {
    /// Returns a page's URL, for an `href`.
    pub fn href(&self, route: &Route, query: &str) -> String {
        self.root.address(route, query)
    }
}

impl Root {
    /// Returns whether this is the single-file build, which cannot show iframes.
    pub fn is_one_file(&self) -> bool {
        *self == Root::Absolute(browser::FRAGMENT.to_owned())
    }

    /// Returns a page's URL under this base.
    pub fn address(&self, route: &Route, query: &str) -> String {
        let root = match self {
            Root::Relative(root) => root,
            Root::Absolute(root) => root.as_str(),
        };
        let path = route.path();
        let mark = if query.is_empty() { "" } else { "?" };
        format!("{root}{path}{mark}{query}")
    }
}

/// Returns the navigation context.
#[hook]
pub fn use_site() -> Site {
    use_context::<Site>().expect("every page stands inside the app, which provides the site")
}

#[derive(Properties, PartialEq)]
pub struct LinkProps {
    pub to: Route,
    /// The encoded query, without the question mark.
    #[prop_or_default]
    pub query: AttrValue,
    #[prop_or_default]
    pub class: &'static str,
    /// Whether to set `aria-current` when the link's target is the current page.
    #[prop_or_default]
    pub is_nav: bool,
    pub children: Html,
}

/// An internal link. It is a plain anchor before the app mounts, and navigates client-side afterwards.
#[component]
pub fn Link(props: &LinkProps) -> Html {
    let site = use_site();
    let location = Location { route: props.to.clone(), query: props.query.to_string() };
    let href = site.href(&props.to, &props.query);
    let is_current = props.is_nav && site.location.route == props.to;
    let onclick = Callback::from(move |event: MouseEvent| {
        let wants_own_window = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        if !wants_own_window && event.button() == 0 && !event.default_prevented() {
            event.prevent_default();
            site.go.emit(location.clone());
        }
    });
    html! {
        <a {href} {onclick} class={props.class} aria-current={is_current.then_some("page")}>
            { props.children.clone() }
        </a>
    }
}

/// Parses a URL's path and query into a [`Location`].
pub fn locate(root: &str, path: &str, query: &str) -> Location {
    let below = path.strip_prefix(root).unwrap_or(path);
    let (query, _) = embed::split(query.strip_prefix('?').unwrap_or(query));
    Location { route: Route::parse(below), query }
}

/// Returns the location in the browser's URL.
pub fn current_location(root: &Root) -> Option<Location> {
    let (path, query) = browser::address()?;
    match root {
        Root::Absolute(root) => Some(locate(root, &path, &query)),
        Root::Relative(_) => None,
    }
}

//! The navigation context (current location and navigation callbacks) and the [`Link`] component.

use yew::prelude::*;

use crate::route::Route;
use crate::share_request::ShareRequest;
use crate::{attachment, browser, embed};

/// The base URL of the site, as seen from the page.
#[derive(Debug, Clone, PartialEq)]
pub enum BaseUrl {
    /// For prerendered pages, which do not know their host: `./`, `../`, `../../`.
    Relative(&'static str),
    /// In the browser: the path of the site's folder, such as `/a/b/`.
    Absolute(String),
}

/// A route and its query string.
#[derive(Debug, Clone, PartialEq)]
pub struct Location {
    pub route: Route,
    /// The page's query, without the question mark or embed options. It includes any [`attachment`].
    pub query: String,
}

/// The kind of navigation that led to the current page. It determines the scroll position and the focus.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NavigationKind {
    /// The initial load, or an in-page change. Scroll position and focus stay.
    InPage,
    /// A link was followed. Scrolls to the top.
    Link,
    /// Back or forward. Restores the scroll position.
    History,
}

/// The router's context: the current location and the navigation callbacks.
#[derive(Debug, Clone, PartialEq)]
pub struct Site {
    pub root: BaseUrl,
    pub location: Location,
    pub navigation_kind: NavigationKind,
    /// Counts navigations. [`Site::replace_query`] does not increment it.
    pub navigation_id: u32,
    /// Navigates to a page and pushes a history entry.
    pub push: Callback<Location>,
    /// Navigates within the page and pushes a history entry, without scrolling or moving the focus.
    pub push_in_page: Callback<Location>,
    /// Replaces the query of the current history entry without navigating. Does nothing after the next navigation.
    pub replace_query: Callback<String>,
    /// Opens the Share dialogue.
    pub share: Callback<ShareRequest>,
}

impl Site {
    /// Returns a page's URL, for an `href`.
    pub fn href(&self, route: &Route, query: &str) -> String {
        self.root.url(route, query)
    }
}

impl BaseUrl {
    /// Returns whether this is the single-file build, which cannot show iframes.
    pub fn is_single_file(&self) -> bool {
        *self == BaseUrl::Absolute(browser::HASH_ROUTE_PREFIX.to_owned())
    }

    /// Returns a page's URL under this base.
    pub fn url(&self, route: &Route, query: &str) -> String {
        let root = match self {
            BaseUrl::Relative(root) => root,
            BaseUrl::Absolute(root) => root.as_str(),
        };
        let [query, fragment] =
            if self.is_single_file() { [query.to_owned(), String::new()] } else { attachment::split(query) };
        let marked = |mark, text: String| if text.is_empty() { text } else { format!("{mark}{text}") };
        format!("{root}{}{}{}", route.path(), marked('?', query), marked('#', fragment))
    }
}

/// Returns the navigation context.
#[hook]
pub fn use_site() -> Site {
    use_context::<Site>().expect("`App` provides the navigation context")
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
    /// Called just before the link is followed in this tab.
    #[prop_or_default]
    pub on_follow: Option<Callback<()>>,
    pub children: Html,
}

/// An internal link. It is a plain anchor before the app mounts, and navigates client-side afterwards.
#[component]
pub fn Link(props: &LinkProps) -> Html {
    let site = use_site();
    let location = Location { route: props.to.clone(), query: props.query.to_string() };
    let href = site.href(&props.to, &props.query);
    let is_current = props.is_nav && site.location.route == props.to;
    let on_follow = props.on_follow.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let has_modifier = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        if !has_modifier && event.button() == 0 && !event.default_prevented() {
            event.prevent_default();
            if let Some(on_follow) = &on_follow {
                on_follow.emit(());
            }
            site.push.emit(location.clone());
        }
    });
    html! {
        <a {href} {onclick} class={props.class} aria-current={is_current.then_some("page")}>
            { props.children.clone() }
        </a>
    }
}

/// Parses a URL's path and query into a [`Location`].
pub fn parse_location(root: &str, path: &str, query: &str) -> Location {
    let relative = path.strip_prefix(root).unwrap_or(path);
    let (query, _) = embed::split(query.strip_prefix('?').unwrap_or(query));
    Location { route: Route::parse(relative), query }
}

/// Returns the location in the browser's URL.
pub fn current_location(root: &BaseUrl) -> Option<Location> {
    let (path, query) = browser::path_and_query()?;
    match root {
        BaseUrl::Absolute(root) => {
            let Location { route, query } = parse_location(root, &path, &query);
            Some(Location { route, query: attachment::with_fragment(query, &browser::fragment()) })
        }
        BaseUrl::Relative(_) => None,
    }
}

//! The app shell (skip link, header, page, footer) and the client-side router.
//!
//! The router is hand-written because `yew-router` panics on some URL fragments and needs the base path at build time.
//! The same component renders in the browser and, natively, into the prerendered HTML files.

pub mod chunks;
pub(crate) mod route_deps;
#[cfg(target_arch = "wasm32")]
pub(crate) mod start;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_platform::loader::LoadState;
use faultline_platform::navigation::{BaseUrl, Link, Location, NavigationKind, Site, current_location, use_site};
use faultline_platform::query::Query;
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_platform::{attachment, browser, embed};
use faultline_ui::follow_up::follow_up_bar;
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use faultline_ui::theme::ThemePicker;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::app::route_deps::{RouteDeps, use_prefetch, use_route_deps};
use crate::pages::metadata;
use crate::pages::teach::own::{self, OwnPageProps};
use crate::pages::teach::share;

lazy_view! { static OWN_PAGE: OwnPageProps = own_material::load_own_page(own::render); }
lazy_view! { static SHARE: (ShareRequest, Callback<()>) = sharing::load_share_dialog(share::render); }

#[derive(Properties, PartialEq)]
pub struct AppProps {
    pub root: BaseUrl,
    /// The initial location.
    pub location: Location,
}

/// How long the previous page stays on screen while the next one loads, in milliseconds. Most pages load within this
/// time, which avoids flicker; slower ones show a loading message.
const LOADING_DELAY_MS: u32 = 300;

/// Attribute set on the root element while a navigation is pending. Used by the style sheet.
const NAVIGATING_ATTR: &str = "data-moving";
/// Debounce interval for saving the scroll position, in milliseconds.
const SCROLL_DEBOUNCE_MS: u32 = 200;

/// The root component.
#[component]
pub fn App(props: &AppProps) -> Html {
    let shared = use_state(|| None);
    let site = use_router(props, shared.setter());
    let dialog = use_share_dialog(&shared, site.navigation_id);
    let header = header(&site, use_state(|| None));
    let follow_up = follow_up_bar(&site).unwrap_or_default();
    html! {
        <ContextProvider<Site> context={site.clone()}>
            <a class="skip" href="#main" onclick={Callback::from(skip_to_main)}>{ "Skip to the content" }</a>
            <>{ follow_up }</>
            { header }
            <main id="main" tabindex="-1"><RoutedPage route={site.location.route.clone()} /></main>
            { footer() }
            <>{ for dialog }</>
        </ContextProvider<Site>>
    }
}

/// What is being shared, with the navigation during which it was. The next one closes the dialogue.
type SharingState = Option<(u32, ShareRequest)>;

#[hook]
fn use_share_dialog(shared: &UseStateHandle<SharingState>, navigation_id: u32) -> Option<Html> {
    let request = shared.as_ref().filter(|(id, _)| *id == navigation_id);
    let dialog = use_lazy_if(&SHARE, request.is_some());
    let setter = shared.setter();
    request.map(|(_, request)| dialog.render(&(request.clone(), Callback::from(move |()| setter.set(None)))))
}

/// Moves the focus to `<main>`. Following the fragment link would add a history entry and, on some hosts, reload the
/// page.
fn skip_to_main(event: MouseEvent) {
    event.prevent_default();
    browser::focus("#main");
    browser::scroll_to("main");
}

/// The current location and the navigation that led to it.
#[derive(Clone, PartialEq)]
struct RouterState {
    location: Location,
    navigation_kind: NavigationKind,
    navigation_id: u32,
}

/// Navigation counters. Kept outside [`RouterState`] because callbacks may be older than the last render.
#[derive(Default)]
struct NavigationCounters {
    requested: Cell<u32>,
    /// The last navigation that has been handed to the renderer.
    committed: Cell<u32>,
    /// The last navigation whose page is on screen. A render can take several tasks, and a scroll position saved in
    /// between would be the old page's.
    shown: Cell<u32>,
}

impl NavigationCounters {
    /// Returns whether a navigation was requested but is not on screen yet.
    fn is_pending(&self) -> bool {
        self.requested != self.shown
    }

    fn save_scroll_unless_pending(&self) {
        if !self.is_pending() {
            browser::save_scroll();
        }
    }
}

/// Holds the current location, and returns it with the callbacks that navigate.
#[hook]
fn use_router(props: &AppProps, set_sharing: UseStateSetter<SharingState>) -> Site {
    let state = use_state(|| RouterState {
        location: props.location.clone(),
        navigation_kind: NavigationKind::InPage,
        navigation_id: 0,
    });
    let counters = use_memo((), |()| NavigationCounters::default());
    let router = Router { root: props.root.clone(), state: state.setter(), counters: counters.clone() };

    // Memoised, because a new callback would make `Site` unequal to that of the last render.
    let push = use_memo((), |()| router.push_callback(NavigationKind::Link));
    let push_in_page = use_memo((), |()| router.push_callback(NavigationKind::InPage));
    let share = use_memo((), |()| {
        let counters = counters.clone();
        Callback::from(move |request| set_sharing.set(Some((counters.committed.get(), request))))
    });
    let replace_query = use_memo((state.location.route.clone(), state.navigation_id), |(route, navigation_id)| {
        router.replace_query_callback(route.clone(), *navigation_id)
    });

    use_history(router.clone());
    use_effect_with(state.navigation_id, move |id| counters.shown.set(*id));
    use_effect_with(state.location.route.clone(), |route| {
        browser::set_title(&metadata::document_title(route));
        // `frame.js` reports a missing page to the host of an embed.
        browser::set_root_attribute("data-not-found", matches!(route, Route::NotFound(_)).then_some(""));
    });
    use_effect_with((), |()| browser::set_root_attribute("data-app", Some("ready")));

    Site {
        root: router.root,
        location: state.location.clone(),
        navigation_kind: state.navigation_kind,
        navigation_id: state.navigation_id,
        push: (*push).clone(),
        push_in_page: (*push_in_page).clone(),
        replace_query: (*replace_query).clone(),
        share: (*share).clone(),
    }
}

/// What a callback needs to change the location.
#[derive(Clone)]
struct Router {
    root: BaseUrl,
    state: UseStateSetter<RouterState>,
    counters: Rc<NavigationCounters>,
}

impl Router {
    fn url(&self, location: &Location) -> String {
        embed::with_options(self.root.url(&location.route, &location.query))
    }

    /// Returns a callback that navigates, and adds a history entry unless the URL stays the same.
    fn push_callback(&self, kind: NavigationKind) -> Callback<Location> {
        let router = self.clone();
        Callback::from(move |location| {
            let url = router.url(&location);
            if browser::path_and_query().is_none_or(|(path, query)| format!("{path}{query}") != url) {
                router.counters.save_scroll_unless_pending();
                browser::push_url(&url);
            }
            router.navigate(location, kind);
        })
    }

    /// Returns a callback that replaces the query of the page that this navigation has opened.
    fn replace_query_callback(&self, route: Route, navigation_id: u32) -> Callback<String> {
        let router = self.clone();
        Callback::from(move |query| {
            // After a later navigation, pending or committed, the URL no longer belongs to this callback's page.
            if router.counters.requested.get() != navigation_id {
                return;
            }

            let location = Location { route: route.clone(), query };
            browser::replace_url(&router.url(&location));
            router.state.set(RouterState { location, navigation_kind: NavigationKind::InPage, navigation_id });
        })
    }

    /// Shows a page once its dependencies have loaded, or after [`LOADING_DELAY_MS`] at the latest.
    fn navigate(&self, location: Location, navigation_kind: NavigationKind) {
        let navigation_id = self.counters.requested.get() + 1;
        self.counters.requested.set(navigation_id);

        let deps = RouteDeps::for_route(&location.route);
        let next = RouterState { location, navigation_kind, navigation_id };
        if deps.are_loaded() {
            return self.commit(&next);
        }

        browser::set_root_attribute(NAVIGATING_ATTR, Some(""));
        let router = self.clone();
        let commit = move || router.commit(&next);
        Timeout::new(LOADING_DELAY_MS, commit.clone()).forget();
        spawn_local(async move {
            // On failure, the page itself shows the error and a retry button.
            let _ = deps.fetch().await;
            commit();
        });
    }

    /// Hands a navigation to the renderer, unless that has happened already or a later one has been requested.
    fn commit(&self, next: &RouterState) {
        let NavigationCounters { requested, committed, .. } = &*self.counters;
        if requested.get() != next.navigation_id || committed.get() == next.navigation_id {
            return;
        }

        committed.set(next.navigation_id);
        browser::set_root_attribute(NAVIGATING_ATTR, None);
        self.state.set(next.clone());
    }
}

/// Handles back and forward navigation, and saves each page's scroll position.
#[hook]
fn use_history(router: Router) {
    use_effect_with((), move |()| {
        let window = web_sys::window().expect("effects run in a browser");
        let counters = router.counters.clone();

        let back = EventListener::new(&window, "popstate", move |_| {
            if let Some(location) = current_location(&router.root) {
                router.navigate(location, NavigationKind::History);
            }
        });

        let debounce = RefCell::new(None);
        let scroll = EventListener::new(&window, "scroll", move |_| {
            let counters = counters.clone();
            // Debounce: replacing the timeout cancels the previous one.
            debounce.replace(Some(Timeout::new(SCROLL_DEBOUNCE_MS, move || counters.save_scroll_unless_pending())));
        });
        move || drop((back, scroll))
    });
}

/// Renders the site header. On a phone it is one row, and Teach and the theme picker are behind a menu button.
///
/// `menu_opened_at` is the navigation during which the menu was opened, so the next one closes it.
fn header(site: &Site, menu_opened_at: UseStateHandle<Option<u32>>) -> Html {
    let navigation_id = site.navigation_id;
    let is_expanded = *menu_opened_at == Some(navigation_id);
    let expanded = if is_expanded { "true" } else { "false" };
    let onclick = Callback::from(move |_| menu_opened_at.set((!is_expanded).then_some(navigation_id)));
    html! {
        <header class="site-header">
            <Link to={Route::Home} class="brand">
                { faultline_ui::brand::logo() }
                <span>{ "Faultline" }</span>
            </Link>
            <nav aria-label="Main">{ for Route::MAIN.map(main_link) }</nav>
            <button type="button" class="more" aria-label="Menu" aria-expanded={expanded} {onclick}>
                { icon(icon::MENU) }
            </button>
            // Keyed, because a lab's menu may have changed the theme.
            <div class="site-tools">
                <Link to={Route::Teachers} class="in-menu" is_nav=true>{ Route::Teachers.title() }</Link>
                <><ThemePicker key={navigation_id} /></>
            </div>
        </header>
    }
}

fn main_link(route: Route) -> Html {
    let class = if route == Route::Teachers { "moves-to-menu" } else { "" };
    html! { <Link to={route.clone()} {class} is_nav=true>{ route.title() }</Link> }
}

fn nav_link(route: Route) -> Html {
    html! { <Link to={route.clone()} is_nav=true>{ route.title() }</Link> }
}

fn footer() -> Html {
    html! {
        <footer class="site-footer">
            <p>
                { "Everything is computed in your browser, and your answers stay there. " }
                { nav_link(Route::About) }{ " · " }{ nav_link(Route::Accessibility) }
            </p>
        </footer>
    }
}

#[derive(Properties, PartialEq)]
struct RoutedPageProps {
    route: Route,
}

/// The page for a route, or a loading placeholder. It is keyed by path, so it remounts when the route changes.
#[component]
fn RoutedPage(props: &RoutedPageProps) -> Html {
    let route = &props.route;
    let site = use_site();
    let loading = use_route_deps(route);
    use_prefetch(route);

    let is_own = Query::new(&site.location.query).pairs().any(attachment::is_own);
    let own_page = use_lazy_if(&OWN_PAGE, is_own);
    let page = if !RouteDeps::for_route(route).are_loaded() {
        None
    } else if is_own {
        Some(own_page.render(&OwnPageProps { route: route.clone(), lab_view: chunks::lab_view(route) }))
    } else {
        chunks::page(route)
    };

    use_focus_and_scroll(&site, route, page.is_some());
    html! { <div key={route.path()}>{ page.unwrap_or_else(|| loading_page(route, &loading)) }</div> }
}

/// Places the focus and the scroll position after a navigation, and again once its page has loaded.
#[hook]
fn use_focus_and_scroll(site: &Site, route: &Route, is_loaded: bool) {
    let was_loading = use_mut_ref(|| false);
    let kind = site.navigation_kind;
    // A student who presses Search is about to type.
    let start = if *route == Route::Search && is_loaded { "[role=search] input" } else { "h1" };

    use_effect_with((site.navigation_id, is_loaded), move |(navigation_id, is_loaded)| {
        let just_loaded = was_loading.replace(!is_loaded) && *is_loaded;
        match kind {
            NavigationKind::InPage if just_loaded => browser::focus_if_lost("h1"),
            NavigationKind::InPage => {}
            NavigationKind::Link | NavigationKind::History if *navigation_id == 0 => {}
            // The placeholder's heading is gone. If it had the focus, move the focus to the start of the page.
            NavigationKind::Link => {
                browser::scroll_to_target();
                if just_loaded { browser::focus_if_lost(start) } else { browser::focus(start) }
            }
            NavigationKind::History => browser::restore_scroll(),
        }
    });
}

/// Renders the placeholder for a page that is still loading.
fn loading_page(route: &Route, loading: &LoadState) -> Html {
    html! {
        <div class="page">
            <h1 tabindex="-1">{ route.title() }</h1>
            { loading.view() }
        </div>
    }
}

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

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::app::route_deps::{Needs, use_next, use_page};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader::Loading;
use crate::platform::navigation::{Arrival, Link, Location, Root, Site, current_location, use_site};
use crate::platform::route::Route;
use crate::ui::search_box::search_box;
use crate::ui::theme::use_theme_choice;

#[derive(Properties, PartialEq)]
pub struct AppProps {
    pub root: Root,
    /// The initial location.
    pub location: Location,
}

/// How long the previous page stays on screen while the next one loads, in milliseconds. Most pages load within this
/// time, which avoids flicker; slower ones show a loading message.
const PATIENCE_MS: u32 = 300;

/// Attribute set on the root element while a navigation is pending. Used by the style sheet.
const MOVING: &str = "data-moving";
/// Debounce interval for saving the scroll position, in milliseconds.
const SCROLL_REST_MS: u32 = 200;

/// The root component.
#[component]
pub fn App(props: &AppProps) -> Html {
    let site = use_router(props);
    let theme = use_theme_choice();
    let header = header(&site, theme);
    html! {
        <ContextProvider<Site> context={site.clone()}>
            <a class="skip" href="#main" onclick={Callback::from(skip_to_main)}>{ "Skip to the content" }</a>
            { header }
            <main id="main" tabindex="-1"><Page route={site.location.route.clone()} /></main>
            { footer() }
        </ContextProvider<Site>>
    }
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
struct Place {
    location: Location,
    arrival: Arrival,
    n_moves: u32,
}

/// Navigation counters. Kept outside [`RouterState`] because callbacks may be older than the last render.
#[derive(Default)]
struct Moves {
    asked: Cell<u32>,
    /// The last navigation whose page is on screen.
    landed: Cell<u32>,
}

impl Moves {
    /// Returns whether a navigation was requested but is not on screen yet.
    fn is_under_way(&self) -> bool {
        self.asked != self.landed
    }
}

#[hook]
fn use_router(props: &AppProps) -> Site {
    let place = use_state(|| Place { location: props.location.clone(), arrival: Arrival::Here, n_moves: 0 });
    let moves = use_memo((), |()| Moves::default());
    let root = props.root.clone();
    let arrive = {
        let (setter, moves) = (place.setter(), moves.clone());
        move |location: Location, arrival: Arrival| arrive(&setter, &moves, location, arrival)
    };
    let go_by = |arrival: Arrival| {
        let (arrive, moves, root) = (arrive.clone(), moves.clone(), root.clone());
        move |location: Location| {
            let address = embed::kept_in(root.address(&location.route, &location.query));
            if browser::address().is_none_or(|(path, query)| format!("{path}{query}") != address) {
                if !moves.is_under_way() {
                    browser::remember_scroll();
                }
                browser::push_address(&address);
            }
            arrive(location, arrival);
        }
    };
    let (follow, change) = (go_by(Arrival::Link), go_by(Arrival::Here));
    let go = use_memo((), move |()| Callback::from(follow));
    let go_here = use_memo((), move |()| Callback::from(change));
    let write_query = {
        let (setter, moves, root) = (place.setter(), moves.clone(), root.clone());
        use_memo((place.location.route.clone(), place.n_moves), move |(route, n_moves)| {
            let (route, n_moves) = (route.clone(), *n_moves);
            Callback::from(move |query: String| {
                // The URL may already be that of the next page.
                if moves.is_under_way() {
                    return;
                }
                let location = Location { route: route.clone(), query };
                browser::replace_address(&embed::kept_in(root.address(&location.route, &location.query)));
                setter.set(Place { location, arrival: Arrival::Here, n_moves });
            })
        })
    };
    use_history(&root, &moves, arrive);
    use_effect_with(place.location.route.clone(), |route| browser::set_title(&route.document_title()));
    use_effect_with((), |()| browser::set_root_attribute("data-app", Some("ready")));
    Site {
        root,
        location: place.location.clone(),
        arrival: place.arrival,
        n_moves: place.n_moves,
        go: (*go).clone(),
        go_here: (*go_here).clone(),
        write_query: (*write_query).clone(),
    }
}

/// Shows a page once its dependencies have loaded, or after [`LOADING_DELAY_MS`] at the latest.
fn arrive(place: &UseStateSetter<Place>, moves: &Rc<Moves>, location: Location, arrival: Arrival) {
    let n_moves = moves.asked.get() + 1;
    moves.asked.set(n_moves);
    let needs = Needs::of(&location.route);
    let land = {
        let (place, moves) = (place.clone(), moves.clone());
        move || {
            if moves.asked.get() == n_moves && moves.landed.replace(n_moves) != n_moves {
                browser::set_root_attribute(MOVING, None);
                place.set(Place { location: location.clone(), arrival, n_moves });
            }
        }
    };
    if needs.are_met() {
        return land();
    }
    browser::set_root_attribute(MOVING, Some(""));
    Timeout::new(PATIENCE_MS, land.clone()).forget();
    spawn_local(async move {
        // On failure, the page itself shows the error and a retry button.
        let _ = needs.fetch().await;
        land();
    });
}

/// Handles back and forward navigation, and saves each page's scroll position.
#[hook]
fn use_history(root: &Root, moves: &Rc<Moves>, arrive: impl Fn(Location, Arrival) + 'static) {
    let (root, moves) = (root.clone(), moves.clone());
    use_effect_with((), move |()| {
        let window = web_sys::window().expect("effects run in a browser");
        let back = EventListener::new(&window, "popstate", move |_| {
            if let Some(location) = current_location(&root) {
                arrive(location, Arrival::History);
            }
        });
        let rest = RefCell::new(None);
        let scroll = EventListener::new(&window, "scroll", move |_| {
            let moves = moves.clone();
            // Debounce: replacing the timeout cancels the previous one.
            rest.replace(Some(Timeout::new(SCROLL_REST_MS, move || {
                if !moves.is_under_way() {
                    browser::remember_scroll();
                }
            })));
        });
        move || drop((back, scroll))
    });
}

fn header(site: &Site, theme: Html) -> Html {
    html! {
        <header class="site-header">
            <Link to={Route::Home} class="brand">
                <svg viewBox="0 0 30 30" width="30" height="30" aria-hidden="true">
                    <path class="brand-layers" d="M3 9H10.5M3 16H9M3 23H7.5M21 7H27M19.5 14H27M18 21H27" />
                    <path class="brand-fault" d="M18 3 12 27" />
                </svg>
                <span>{ "Faultline" }</span>
            </Link>
            <nav aria-label="Main">
                <ul>
                    <li><Link to={Route::Home} is_nav=true>{ "Course" }</Link></li>
                    <li><Link to={Route::Study} is_nav=true>{ "Quiz" }</Link></li>
                    <li><Link to={Route::Glossary} is_nav=true>{ "Glossary" }</Link></li>
                    <li><Link to={Route::Progress} is_nav=true>{ "Progress" }</Link></li>
                </ul>
            </nav>
            { search_box(site) }
            { theme }
        </header>
    }
}

fn footer() -> Html {
    html! {
        <footer class="site-footer">
            <p>
                { "Every number here is computed in your browser, and every link carries all that a result depends on. " }
                { "Your answers stay in this browser. " }
                <Link to={Route::Doubts}>{ "Common myths" }</Link>
                { " · " }
                <Link to={Route::Service}>{ "Your own service" }</Link>
                { " · " }
                <Link to={Route::Play}>{ "Your own run" }</Link>
                { " · " }
                <Link to={Route::Teachers}>{ "For teachers" }</Link>
                { " · " }
                <Link to={Route::Embedding}>{ "Embedding" }</Link>
            </p>
        </footer>
    }
}

#[derive(Properties, PartialEq)]
struct PageProps {
    route: Route,
}

/// The page for a route, or a loading placeholder. It is keyed by path, so it remounts when the route changes.
#[component]
fn Page(props: &PageProps) -> Html {
    let route = &props.route;
    let site = use_site();
    let loading = use_page(route);
    use_next(route);
    let page = if Needs::of(route).are_met() { chunks::page(route) } else { None };
    let was_waiting = use_mut_ref(|| false);
    let arrival = site.arrival;
    use_effect_with((site.n_moves, page.is_some()), move |(n_moves, is_there)| {
        let has_come = was_waiting.replace(!is_there) && *is_there;
        match arrival {
            Arrival::Here if has_come => browser::focus_if_lost("h1"),
            Arrival::Here => {}
            _ if *n_moves == 0 => {}
            // The placeholder's heading is gone. If it had the focus, move the focus to the page's heading.
            Arrival::Link => {
                browser::scroll_to_asked();
                if has_come { browser::focus_if_lost("h1") } else { browser::focus("h1") }
            }
            Arrival::History => browser::restore_scroll(),
        }
    });
    html! { <div key={route.path()}>{ page.unwrap_or_else(|| waiting(route, &loading)) }</div> }
}

/// Renders the placeholder for a page that is still loading.
fn waiting(route: &Route, loading: &Loading) -> Html {
    html! {
        <div class="page">
            <h1 tabindex="-1">{ route.title() }</h1>
            { loading.view() }
        </div>
    }
}

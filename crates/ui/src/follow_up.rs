//! A detour to a story, a lesson or a problem, with a bar there that leads on to what the student was doing.

use std::cell::RefCell;

use faultline_platform::browser::{self, storage};
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::query::Query;
use faultline_platform::route::Route;
use yew::prelude::*;

/// The key in sessionStorage under which a detour survives a reload.
const KEY: &str = "faultline.detour";

thread_local! {
    static DETOUR: RefCell<Option<Detour>> = RefCell::new(Detour::load());
}

struct Detour {
    /// The page that has the bar.
    route: Route,
    then: Location,
    then_label: String,
    /// See [`DetourLinkProps::until_key`]. Empty if there is none.
    until_key: String,
    /// The navigation during which it was chosen, unless the page has been reloaded since.
    chosen_in: Option<u32>,
}

impl Detour {
    fn load() -> Option<Detour> {
        let text = browser::IS_BROWSER.then(|| storage::read_session(KEY))??;
        let [path, then_path, query, then_label, until_key] = text.split('\n').collect::<Vec<_>>().try_into().ok()?;
        Some(Detour {
            route: Route::parse(path),
            then: Location { route: Route::parse(then_path), query: query.to_owned() },
            then_label: then_label.to_owned(),
            until_key: until_key.to_owned(),
            chosen_in: None,
        })
    }

    fn begin(self) {
        let Detour { route, then, then_label, until_key, .. } = &self;
        let lines = format!("{}\n{}\n{}\n{then_label}\n{until_key}", route.path(), then.route.path(), then.query);
        storage::write_session(KEY, &lines);
        DETOUR.set(Some(self));
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct DetourLinkProps {
    pub to: Location,
    pub then: Location,
    pub then_label: &'static str,
    /// A query key that ends the detour, if `then` is on the same page.
    #[prop_or_default]
    pub until_key: Option<&'static str>,
    #[prop_or_default]
    pub class: &'static str,
    pub children: Html,
}

/// A link whose page offers the way on to `then`.
#[component]
pub fn DetourLink(props: &DetourLinkProps) -> Html {
    let chosen_in = Some(use_site().navigation_id);
    let DetourLinkProps { to, then, then_label, until_key, class, children } = props.clone();

    let route = to.route.clone();
    let on_follow = Callback::from(move |()| {
        let until_key = until_key.unwrap_or_default().to_owned();
        Detour { route: route.clone(), then: then.clone(), then_label: then_label.to_owned(), until_key, chosen_in }
            .begin();
    });
    html! { <Link to={to.route} query={to.query} {class} {on_follow}>{ children }</Link> }
}

/// Renders the bar during a detour. The detour ends on any other page.
pub fn follow_up_bar(site: &Site) -> Option<Html> {
    DETOUR.with_borrow_mut(|current| {
        let detour = current.as_ref().filter(|detour| detour.chosen_in != Some(site.navigation_id))?;

        let has_arrived = !detour.until_key.is_empty() && Query::new(&site.location.query).has(&detour.until_key);
        if has_arrived || site.location.route != detour.route {
            *current = None;
            storage::write_session(KEY, "");
            return None;
        }

        let Location { route, query } = detour.then.clone();
        Some(html! {
            <nav class="follow-up" aria-label="Next step">
                { "Next: " }<Link to={route} {query}>{ detour.then_label.clone() }</Link>
            </nav>
        })
    })
}

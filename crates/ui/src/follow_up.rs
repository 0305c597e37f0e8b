//! A detour to a story or a lesson, with a bar there that leads on to what the student was doing.

use std::cell::RefCell;

use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::query::Query;
use yew::prelude::*;

/// Renders a detour's bar, or returns `None` once the detour has ended.
///
/// It is a closure, so that its code loads with the link and not with every page.
type RenderBar = Box<dyn Fn(&Site) -> Option<Html>>;

thread_local! {
    static BAR: RefCell<Option<RenderBar>> = const { RefCell::new(None) };
}

#[derive(Properties, Clone, PartialEq)]
pub struct DetourLinkProps {
    pub to: Location,
    pub label: String,
    pub then: Location,
    pub then_label: &'static str,
    /// A query key that ends the detour, if `then` is on the same page.
    #[prop_or_default]
    pub until_key: Option<&'static str>,
    #[prop_or_default]
    pub class: &'static str,
}

/// A link whose page offers the way on to `then`.
#[component]
pub fn DetourLink(props: &DetourLinkProps) -> Html {
    let chosen_in = use_site().navigation_id;
    let detour = props.clone();
    let on_follow = Callback::from(move |()| {
        let detour = detour.clone();
        BAR.set(Some(Box::new(move |site| bar(&detour, chosen_in, site))));
    });

    let DetourLinkProps { to, label, class, .. } = props.clone();
    html! { <Link to={to.route} query={to.query} {class} {on_follow}>{ label }</Link> }
}

/// Renders the bar during a detour.
pub fn follow_up_bar(site: &Site) -> Option<Html> {
    let render = BAR.take()?;
    let bar = render(site)?;
    BAR.set(Some(render));
    Some(bar)
}

/// Renders the bar of a detour that was chosen during the navigation `chosen_in`. It ends on any other page.
fn bar(detour: &DetourLinkProps, chosen_in: u32, site: &Site) -> Option<Html> {
    let has_begun = site.navigation_id != chosen_in;
    if !has_begun {
        return Some(Html::default());
    }

    let has_arrived = detour.until_key.is_some_and(|key| Query::new(&site.location.query).has(key));
    if has_arrived || site.location.route != detour.to.route {
        return None;
    }

    let Location { route, query } = detour.then.clone();
    Some(html! {
        <nav class="follow-up" aria-label="Next step">
            { "Next: " }<Link to={route} {query}>{ detour.then_label }</Link>
        </nav>
    })
}

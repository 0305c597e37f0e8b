//! A detour to a story or a lesson, with a bar there that leads on to what the student was doing.

use std::cell::RefCell;

use yew::prelude::*;

use crate::platform::navigation::{Link, Location, Site, use_site};
use crate::platform::route::Route;

/// What comes after the detour.
struct FollowUp {
    /// The navigation during which the detour was chosen.
    chosen_in: u32,
    shown_on: Route,
    label: &'static str,
    to: Location,
}

thread_local! {
    static PENDING: RefCell<Option<FollowUp>> = const { RefCell::new(None) };
}

#[derive(Properties, Clone, PartialEq)]
pub struct DetourLinkProps {
    pub to: Location,
    pub label: String,
    pub then: Location,
    pub then_label: &'static str,
    #[prop_or_default]
    pub class: &'static str,
}

/// A link whose page offers the way on to `then`.
#[component]
pub fn DetourLink(props: &DetourLinkProps) -> Html {
    let DetourLinkProps { to, label, then, then_label, class } = props.clone();
    let chosen_in = use_site().navigation_id;
    let shown_on = to.route.clone();
    let on_follow = Callback::from(move |()| {
        PENDING.set(Some(FollowUp { chosen_in, shown_on: shown_on.clone(), label: then_label, to: then.clone() }));
    });
    html! { <Link to={to.route} query={to.query} {class} {on_follow}>{ label }</Link> }
}

/// Renders the bar during a detour. That ends on any other page, and at the problem that the bar leads to.
pub fn follow_up_bar(site: &Site, is_at_problem: bool) -> Option<Html> {
    PENDING.with_borrow_mut(|pending| {
        let follow_up = pending.as_ref().filter(|it| it.chosen_in != site.navigation_id)?;
        let has_arrived = is_at_problem && follow_up.to.route == site.location.route;
        if has_arrived || follow_up.shown_on != site.location.route {
            *pending = None;
            return None;
        }

        let Location { route, query } = follow_up.to.clone();
        Some(html! {
            <nav class="follow-up" aria-label="Next step">
                { "Next: " }<Link to={route} {query}>{ follow_up.label }</Link>
            </nav>
        })
    })
}

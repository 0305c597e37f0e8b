//! What is fetched once the picture stands: all that the lab offers below it.

use yew::prelude::*;

use super::challenge::condition;
use super::controls::more;
use super::own_keys::own_keys;
use super::panels::{details, hot_keys, sizing, touches};
use super::routing::routes;
use super::run::Measure;
use super::strategies::strategies;
use super::view::Shown;
use super::words;
use crate::content;
use crate::experiment::words as said;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::kit::setting::Config;
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::narrow::Room;
use crate::ui::panel::once_running;
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::still::{Late, Still};
use crate::ui::take::{Said, take};

/// What it is made from.
#[derive(Clone)]
pub struct Below {
    pub shown: Shown,
    /// What is shown in the picture's columns, and what chooses it.
    pub measure: (Measure, UseStateSetter<Option<Measure>>),
    pub room: Room,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers. It follows once the picture is painted.
pub fn drawers(of: &Below) -> Html {
    let Below { shown, room: Room { is_narrow, .. }, .. } = of;
    let is_narrow = *is_narrow;
    let has_lessons = content::lessons(super::LAB.id).is_some();
    let stamp = format!("{} {} {has_lessons} {is_narrow}", shown.session.config.to_query(), shown.run.fingerprint());
    let still = |name: &str, view: fn(&Shown, bool) -> Html| {
        let shown = shown.clone();
        let view = Callback::from(move |()| view(&shown, is_narrow));
        html! { <Still stamp={format!("{name} {stamp}")} {view} late={Late { place: ".drawers", is_playing: false }} /> }
    };
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, still("challenges", marked)),
        drawer("drawer-strategies", words::STRATEGIES, strategies(of)),
        drawer("drawer-details", words::DETAILS, still("details", figures)),
        drawer("drawer-own", words::OWN, still("own", own)),
        drawer("drawer-sizing", words::SIZING, still("sizing", |shown, _| sizing(shown))),
        drawer(
            "drawer-routes",
            words::routing::TITLE,
            still("routes", |shown, is_narrow| once_running(|| routes(shown, is_narrow))),
        ),
        drawer("drawer-share", said::SHARE, take_along(of)),
    ];
    kit::drawers(&of.open, all)
}

fn figures(shown: &Shown, _: bool) -> Html {
    html! { <div class="panels">{ details(shown) }{ touches(shown) }{ hot_keys(shown) }</div> }
}

fn own(shown: &Shown, _: bool) -> Html {
    once_running(|| html! { <div class="panels">{ own_keys(shown) }{ more(&shown.session) }</div> })
}

fn marked(shown: &Shown, _: bool) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown.config(), &shown.run))
}

/// Copies the result as text, or the link with the fingerprint of what it shows.
fn take_along(Below { shown, site, said, .. }: &Below) -> Html {
    let query = {
        let (config, run) = (shown.config().clone(), shown.run.clone());
        move || config.to_signed_query(&run.fingerprint())
    };
    let (config, run) = (shown.config().clone(), shown.run.clone());
    take(super::LAB.id, query, move || words::report(&config, &run), site, said)
}

//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{by_size, expiry, figures, more};
use super::run::{Done, Run};
use super::settings::{CacheConfig, END};
use super::view::SIZES_DRAWER;
use super::words;
use crate::content;
use crate::experiment::words as said;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::panel::once_running;
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::still::{Late, Still};
use crate::ui::take::{Said, take};
use crate::work::Progress;

/// What it is made from.
#[derive(Clone)]
pub struct Below {
    pub session: Session<CacheConfig>,
    /// The configuration of the run that is shown.
    pub shown: CacheConfig,
    pub done: Rc<Done>,
    /// Whether that is the whole run of the present settings.
    pub is_settled: bool,
    /// Hits over sizes, as soon as somebody has looked, and how far they are.
    pub sized: Option<Rc<Done>>,
    pub sizing: Progress,
    pub is_narrow: bool,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers. It follows once the picture is painted.
pub fn drawers(of: &Below) -> Html {
    let has_lessons = content::lessons(super::LAB.id).is_some();
    let place = Rc::as_ptr(&of.done) as usize;
    let config = CacheConfig { at: END, ..of.session.config.clone() };
    let stamp = format!("{} {place} {has_lessons} {}", config.to_query(), of.is_narrow);
    let still = |name: &str, view: fn(&Below) -> Html| {
        let of = of.clone();
        let view = Callback::from(move |()| view(&of));
        html! { <Still stamp={format!("{name} {stamp}")} {view} late={Late { place: ".drawers", is_playing: false }} /> }
    };
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, still("challenges", marked)),
        drawer(SIZES_DRAWER, words::BY_SIZE, once_running(|| by_size(of))),
        drawer("drawer-figures", words::FIGURES, still("figures", figures)),
        drawer("drawer-expiry", words::EXPIRY, still("expiry", expiry)),
        drawer("drawer-settings", words::MORE, still("more", |of| once_running(|| more(&of.session)))),
        drawer("drawer-share", said::SHARE, take_along(of)),
    ];
    kit::drawers(&of.open, all)
}

fn marked(Below { shown, done, .. }: &Below) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown, &done.run))
}

/// Copies the result as text, or the link with the fingerprint of what it shows. Both are of the whole run: the page
/// may still show the hits of the first requests.
fn take_along(Below { session, done, is_settled, site, said, .. }: &Below) -> Html {
    let (config, done, is_settled) = (session.config.clone(), done.clone(), *is_settled);
    let whole = Rc::new(move || if is_settled { done.run.clone() } else { Run::of(&config) });
    let query = {
        let (config, whole) = (session.config.clone(), whole.clone());
        move || config.to_signed_query(&whole().fingerprint())
    };
    let config = session.config.clone();
    take(super::LAB.id, query, move || words::report(&config, &whole()), site, said)
}

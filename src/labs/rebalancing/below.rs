//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::controls::more;
use super::curves::{even, moved, tokens};
use super::overload::{Both, overloaded};
use super::panels::{clients, figures, loads};
use super::run::Run;
use super::sampling::Curves;
use super::settings::RebalancingConfig;
use super::words;
use crate::content;
use crate::experiment::words as said;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::kit::fields::field;
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::panel::{once_running, panel};
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::still::{Late, Still};
use crate::ui::take::{Said, take};

type Rebalancing = Session<RebalancingConfig>;

/// What the panels below the picture are made from.
#[derive(Clone)]
pub struct Below {
    pub session: Rebalancing,
    pub shown: RebalancingConfig,
    pub run: Rc<Run>,
    pub curves: Option<Rc<Curves>>,
    pub is_narrow: bool,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers. It follows once the picture is painted, and stays while nothing changes it.
pub fn drawers(of: &Below) -> Html {
    let has_lessons = content::lessons(super::LAB.id).is_some();
    // Of two outcomes at one place, one is gone.
    let place = of.curves.as_ref().map_or(0, |curves| Rc::as_ptr(curves) as usize);
    let run = Rc::as_ptr(&of.run) as usize;
    let stamp = format!("{} {place} {run} {} {has_lessons}", of.shown.to_query(), of.is_narrow);
    let still = |name: &str, view: fn(&Below) -> Html| {
        let of = of.clone();
        let view = Callback::from(move |()| view(&of));
        html! { <Still stamp={format!("{name} {stamp}")} {view} late={Late { place: ".drawers", is_playing: false }} /> }
    };
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, still("challenges", marked)),
        drawer("drawer-figures", words::FIGURES, still("figures", compared_figures)),
        drawer("drawer-even", words::EVEN_CURVE, still("even", evenness)),
        drawer(
            "drawer-overload",
            words::overload::TITLE,
            still("overload", |of| once_running(|| overload(&of.session, of.is_narrow))),
        ),
        drawer(
            "drawer-settings",
            words::MORE,
            still("more", |of| {
                once_running(|| panel("more", words::MORE, vec![field(&of.session, "do"), more(&of.session)]))
            }),
        ),
        drawer("drawer-share", said::SHARE, take_along(of)),
    ];
    kit::drawers(&of.open, all)
}

fn marked(Below { shown, run, .. }: &Below) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown, run))
}

fn compared_figures(Below { shown, run, .. }: &Below) -> Html {
    html! {
        <div class="panels">
            { figures(shown, run) }
            { loads(run.side(shown.kind), shown.at) }
            { clients(shown, run) }
        </div>
    }
}

fn evenness(Below { shown, curves, is_narrow, .. }: &Below) -> Html {
    let curves = curves.as_deref();
    html! {
        <div class="panels">
            { once_running(|| tokens(shown, curves)) }
            { once_running(|| moved(curves, *is_narrow)) }
            { once_running(|| even(shown, curves, *is_narrow)) }
        </div>
    }
}

/// The panel on overload has a run of its own, and nothing else changes it.
fn overload(session: &Rebalancing, is_narrow: bool) -> Html {
    let RebalancingConfig { overload, seed, .. } = session.config;
    let alone = RebalancingConfig { overload, seed, ..RebalancingConfig::default() };
    let stamp = format!("{} {is_narrow}", alone.to_query());
    let session = session.clone();
    let view = Callback::from(move |()| overloaded(&session, &Both::of(&alone.overload()), is_narrow));
    html! { <Still {stamp} {view} /> }
}

/// Copies the result as text, or the link with the fingerprint of what it shows.
fn take_along(Below { shown, run, site, said, .. }: &Below) -> Html {
    let query = {
        let (config, run) = (shown.clone(), run.clone());
        move || config.to_signed_query(&run.fingerprint())
    };
    let (config, run) = (shown.clone(), run.clone());
    take(super::LAB.id, query, move || words::report(&config, &run), site, said)
}

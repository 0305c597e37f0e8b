//! Lazy-loaded chunk of the rebalancing lab: the tabs below the visualisation.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::controls::more;
use super::curves::{even, moved, tokens};
use super::overload::{Both, overloaded};
use super::panels::{clients, figures, loads};
use super::run::{RebalancingRun, setups};
use super::sampling::Curves;
use super::settings::RebalancingConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::jobs::Offer;
use crate::ui::memo::Still;
use crate::ui::widgets::{once_running, panel};

type Rebalancing = Session<RebalancingConfig>;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct RebalancingVisit {
    pub session: Rebalancing,
    /// Configuration of the displayed run, which may lag behind the session's.
    pub shown: RebalancingConfig,
    pub run: Rc<RebalancingRun>,
    pub curves: Option<Rc<Curves>>,
    pub frame: Frame,
    /// Handle for offloading the current run to Web Workers. It is used in this chunk, so that the initial load has no
    /// worker code.
    pub offer: Offer<RebalancingRun>,
}

static PANELS: Panels<RebalancingVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-figures", strings::FIGURES, compared_figures),
        drawer("drawer-even", strings::EVEN_CURVE, evenness),
        drawer("drawer-overload", strings::overload::TITLE, |of| {
            once_running(|| overload(&of.session, of.frame.room.is_narrow))
        }),
        drawer(SETTINGS_DRAWER, strings::MORE, |of| {
            once_running(|| panel("more", strings::MORE, vec![field(&of.session, "do"), more(&of.session)]))
        }),
    ],
    report: |of| strings::report(&of.shown, &of.run),
};

pub fn drawers(of: &RebalancingVisit) -> Html {
    let (config, same) = (of.session.config.clone(), of.session.config.clone());
    of.offer.shared(move |_| setups(&config), move |outcomes| RebalancingRun::joined(&same, outcomes));
    // Addresses can identify the results, since two results that are alive at once never share one.
    let curves = of.curves.as_ref().map_or(0, |curves| Rc::as_ptr(curves) as usize);
    let stamp = format!("{} {curves} {}", of.shown.to_query(), Rc::as_ptr(&of.run) as usize);
    of.frame.drawers(of, &PANELS, &stamp, |of| of.shown.to_signed_query(&of.run.fingerprint()))
}

fn marked(RebalancingVisit { shown, run, .. }: &RebalancingVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown, run))
}

fn compared_figures(RebalancingVisit { shown, run, .. }: &RebalancingVisit) -> Html {
    html! {
        <div class="panels">
            { figures(shown, run) }
            { loads(run.side(shown.kind), shown.at) }
            { clients(shown, run) }
        </div>
    }
}

fn evenness(RebalancingVisit { shown, curves, frame, .. }: &RebalancingVisit) -> Html {
    let curves = curves.as_deref();
    html! {
        <div class="panels">
            { once_running(|| tokens(shown, curves)) }
            { once_running(|| moved(curves, frame.room.is_narrow)) }
            { once_running(|| even(shown, curves, frame.room.is_narrow)) }
        </div>
    }
}

/// Renders the overload panel. It has a separate simulation, so it is memoised on its own settings.
fn overload(session: &Rebalancing, is_narrow: bool) -> Html {
    let RebalancingConfig { overload, seed, .. } = session.config;
    let alone = RebalancingConfig { overload, seed, ..RebalancingConfig::default() };
    let stamp = format!("{} {is_narrow}", alone.to_query());
    let session = session.clone();
    let view = Callback::from(move |()| overloaded(&session, &Both::of(&alone.overload()), is_narrow));
    html! { <Still {stamp} {view} /> }
}

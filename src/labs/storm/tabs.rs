//! Lazy-loaded chunk of the retry storm lab: the verdicts and the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::retry_storm::{ServiceOutcome, Settings};
use yew::prelude::*;

use super::challenge::condition;
use super::mitigations::{CURES, Trials, crowds};
use super::settings::StormConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::lab_kit::timeline_page::{FilmVisit, LOG, RESULTS, SETTINGS};
use crate::platform::jobs::{self, use_work};
use crate::ui::table::{Row, head, row, table};
use crate::ui::widgets::{button, hint, once_running, panel};
use crate::viz::verdicts::folded_verdicts;

/// Id of the mitigations tab, which opens at the end of the story.
pub const CURES_DRAWER: &str = "drawer-cures";

const WORK: jobs::Words =
    jobs::Words { doing: strings::CURES_DOING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };

/// A run together with its session.
#[derive(Clone)]
pub struct StormRun {
    pub session: Session<StormConfig>,
    /// The settings that produced this run, which may lag behind the session's.
    pub settings: Settings,
    pub outcome: Rc<ServiceOutcome>,
}

/// Props of the lazy-loaded views.
pub type StormVisit = FilmVisit<StormRun>;

/// Renders the collapsible verdict summary.
pub fn promises(of: &StormVisit) -> Html {
    of.still(|StormVisit { run, stage }| {
        folded_verdicts(&strings::verdicts(&run.settings, &run.outcome), &stage.playhead)
    })
}

static PANELS: Panels<StormVisit> = Panels {
    drawers: &[
        drawer(CURES_DRAWER, strings::CURES, cures),
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer("drawer-log", LOG, |of| of.stage.log(strings::time)),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |of| strings::report(&of.run.settings, &of.run.outcome),
};

pub fn drawers(of: &StormVisit) -> Html {
    of.drawers(&PANELS)
}

fn cures(StormVisit { run, stage }: &StormVisit) -> Html {
    let is_open = stage.frame.has_open(CURES_DRAWER);
    once_running(|| html! { <Cures session={run.session.clone()} base={run.settings} {is_open} /> })
}

fn marked(StormVisit { run, .. }: &StormVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &run.settings, &run.outcome))
}

fn results(StormVisit { run, .. }: &StormVisit) -> Html {
    let rows = strings::results(&run.settings, &run.outcome).into_iter().map(|[name, result]| row(name, vec![result]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&strings::RESULTS_HEAD), rows.collect())])
}

fn settings(session: &Session<StormConfig>) -> Html {
    let all = |keys: &[&str]| vec![fields(session, "", keys)];
    // If the user entered a service time, the capacity is derived from it.
    let capacity = if session.config.work.is_some() { "work" } else { "capacity" };
    let callers = all(&["timeout", "tries", "pause", "budget", "breaker", "random"]);
    html! {
        <div class="panels">
            { panel("callers", strings::CALLERS, callers) }
            <div class="column">
                { panel("trouble-settings", strings::OUTAGE_TITLE, all(&["trouble", "for", "from", "run", "seed"])) }
                { panel("service", strings::SERVICE, all(&[capacity, "servers", "order", "forget", "vary"])) }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CuresProps {
    session: Session<StormConfig>,
    base: Settings,
    /// Whether the tab is open. The trials only run if it is.
    is_open: bool,
}

/// Table of mitigations, best first, each with a button that applies it.
#[component]
fn Cures(CuresProps { session, base, is_open }: &CuresProps) -> Html {
    let work = use_work((*base, *is_open), || is_open.then(|| Trials::new(base)));
    let crowd = use_memo(*is_open, |is_open| crowd(*is_open));
    let row = |(cure, tally): (&'static super::mitigations::Cure, &super::mitigations::Tally)| {
        let session = session.clone();
        let on_try = Callback::from(move |_| {
            session.change(false, |config| (config.run, config.at) = (cure.alone(&config.run), None));
        });
        let name = html! { <>{ cure.name }{ " " }{ button(strings::TRY_IT, on_try) }</> };
        let [back, more] = strings::tally(tally);
        let back = html! { <><strong>{ back }</strong>{ " " }<span class="soft">{ more }</span></> };
        Row { class: "", name, cells: vec![back] }
    };
    let mut tried: Vec<_> = work.output.iter().flat_map(|tallies| CURES.iter().zip(tallies.iter())).collect();
    tried.sort_by_key(|(_, tally)| tally.rank());
    let rows = tried.into_iter().map(row).collect();
    let parts = vec![
        hint(strings::CURES_HINT),
        jobs::bar(&work.progress, &WORK),
        table(strings::CURES, &head(&strings::CURES_HEAD), rows),
    ];
    html! { <>{ panel("cures", strings::CURES, parts) }{ (*crowd).clone() }</> }
}

/// Renders the effect of backoff on a fixed set of contending clients. The table is empty unless `should_run`.
fn crowd(is_run: bool) -> Html {
    let found = is_run.then(crowds).into_iter().flatten();
    let rows = found.map(|(rest, means)| row(strings::rest(rest), strings::efforts(means)));
    let parts = vec![hint(strings::CROWD_HINT), table(strings::CROWD, &head(&strings::CROWD_HEAD), rows.collect())];
    panel("crowd", strings::CROWD, parts)
}

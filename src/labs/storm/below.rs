//! What is fetched once the picture stands: the verdicts, and all that the lab offers below.

use std::rc::Rc;

use faultline_model::requests::{ServiceOutcome, Settings};
use yew::prelude::*;

use super::challenge::condition;
use super::cures::{CURES, Trials, crowds};
use super::settings::StormConfig;
use super::words;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::fields;
use crate::kit::film_stage::{FilmVisit, LOG, RESULTS, SETTINGS};
use crate::kit::session::Session;
use crate::ui::challenges::challenges;
use crate::ui::panel::{button, hint, once_running, panel};
use crate::ui::table::{Row, head, row, table};
use crate::ui::verdicts::folded_verdicts;
use crate::work::{self, use_work};

/// The drawer that the story leads to.
pub const CURES_DRAWER: &str = "drawer-cures";

const WORK: work::Words =
    work::Words { doing: words::CURES_DOING, stopped: words::STOPPED, stop: words::STOP, go_on: words::GO_ON };

/// A run.
#[derive(Clone)]
pub struct StormRun {
    pub session: Session<StormConfig>,
    /// What it is the run of. The session may have gone on since.
    pub settings: Settings,
    pub outcome: Rc<ServiceOutcome>,
}

/// What the parts below and beside the picture are made from.
pub type StormVisit = FilmVisit<StormRun>;

/// What the run promised, in a line that unfolds.
pub fn promises(of: &StormVisit) -> Html {
    of.still(|StormVisit { run, stage }| {
        folded_verdicts(&words::verdicts(&run.settings, &run.outcome), &stage.playhead)
    })
}

static PANELS: Panels<StormVisit> = Panels {
    drawers: &[
        drawer(CURES_DRAWER, words::CURES, cures),
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer("drawer-log", LOG, |of| of.stage.log(words::time)),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |of| words::report(&of.run.settings, &of.run.outcome),
};

/// All that the lab offers.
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
    let rows = words::results(&run.settings, &run.outcome).into_iter().map(|[name, result]| row(name, vec![result]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&words::RESULTS_HEAD), rows.collect())])
}

fn settings(session: &Session<StormConfig>) -> Html {
    let all = |keys: &[&str]| vec![fields(session, "", keys)];
    // What the servers can do follows from the work of a request, if that was said.
    let capacity = if session.config.work.is_some() { "work" } else { "capacity" };
    let callers = all(&["timeout", "tries", "pause", "budget", "breaker", "random"]);
    html! {
        <div class="panels">
            { panel("callers", words::CALLERS, callers) }
            <div class="column">
                { panel("trouble-settings", words::OUTAGE_TITLE, all(&["trouble", "for", "from", "run", "seed"])) }
                { panel("service", words::SERVICE, all(&[capacity, "servers", "order", "forget", "vary"])) }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CuresProps {
    session: Session<StormConfig>,
    base: Settings,
    /// The runs are made once somebody looks.
    is_open: bool,
}

/// What else could bring the service back.
#[component]
fn Cures(CuresProps { session, base, is_open }: &CuresProps) -> Html {
    let work = use_work((*base, *is_open), || is_open.then(|| Trials::new(base)));
    let crowd = use_memo(*is_open, |is_open| crowd(*is_open));
    let row = |(cure, tally): (&'static super::cures::Cure, &super::cures::Tally)| {
        let session = session.clone();
        let on_try = Callback::from(move |_| {
            session.change(false, |config| (config.run, config.at) = (cure.alone(&config.run), None));
        });
        let name = html! { <>{ cure.name }{ " " }{ button(words::TRY_IT, on_try) }</> };
        let [back, more] = words::tally(tally);
        let back = html! { <><strong>{ back }</strong>{ " " }<span class="soft">{ more }</span></> };
        Row { class: "", name, cells: vec![back] }
    };
    let mut tried: Vec<_> = work.output.iter().flat_map(|tallies| CURES.iter().zip(tallies.iter())).collect();
    tried.sort_by_key(|(_, tally)| tally.rank());
    let rows = tried.into_iter().map(row).collect();
    let parts = vec![
        hint(words::CURES_HINT),
        work::bar(&work.progress, &WORK),
        table(words::CURES, &head(&words::CURES_HEAD), rows),
    ];
    html! { <>{ panel("cures", words::CURES, parts) }{ (*crowd).clone() }</> }
}

/// What pauses do for clients who all come at once, and are not followed by others; without its runs at first.
fn crowd(is_run: bool) -> Html {
    let found = is_run.then(crowds).into_iter().flatten();
    let rows = found.map(|(rest, means)| row(words::rest(rest), words::efforts(means)));
    let parts = vec![hint(words::CROWD_HINT), table(words::CROWD, &head(&words::CROWD_HEAD), rows.collect())];
    panel("crowd", words::CROWD, parts)
}

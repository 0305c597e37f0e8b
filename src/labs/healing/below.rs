//! What is fetched once the picture stands: the verdicts, and all that the lab offers below.

use std::rc::Rc;

use faultline_model::platform::PlatformOutcome;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::HealingConfig;
use super::words;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::fields;
use crate::kit::film_stage::{FilmVisit, LOG, RESULTS, SETTINGS};
use crate::kit::session::Session;
use crate::ui::challenges::challenges;
use crate::ui::panel::{once_running, panel};
use crate::ui::table::{head, row, table};
use crate::ui::verdicts::folded_verdicts;

/// A run with the settings that it is the run of.
#[derive(Clone)]
pub struct HealingRun {
    pub session: Session<HealingConfig>,
    pub outcome: Rc<PlatformOutcome>,
}

/// What the parts below and beside the picture are made from.
pub type HealingVisit = FilmVisit<HealingRun>;

/// What the run promised, in a line that unfolds.
pub fn promises(of: &HealingVisit) -> Html {
    of.still(|HealingVisit { run, stage }| {
        folded_verdicts(&words::verdicts(&run.session.config.run, &run.outcome), &stage.playhead)
    })
}

static PANELS: Panels<HealingVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer("drawer-log", LOG, |of| of.stage.log(words::time)),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |of| words::report(&of.run.session.config.run, &of.run.outcome),
};

/// All that the lab offers.
pub fn drawers(of: &HealingVisit) -> Html {
    of.drawers(&PANELS)
}

fn marked(HealingVisit { run, .. }: &HealingVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &run.session.config.run, &run.outcome))
}

fn results(HealingVisit { run, .. }: &HealingVisit) -> Html {
    let rows = words::results(&run.session.config.run, &run.outcome).into_iter();
    let rows = rows.map(|[name, result, closed]| row(name, vec![result, closed]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&words::RESULTS_HEAD), rows.collect())])
}

fn settings(session: &Session<HealingConfig>) -> Html {
    let all = |keys: &[&str]| vec![fields(session, "", keys)];
    html! {
        <div class="panels">
            <div class="column">
                { panel("what-happens", words::WHAT, all(&["times", "version", "slow", "run"])) }
                { panel("nodes-and-pods", words::CLUSTER, all(&["nodes", "pods", "limit", "start"])) }
            </div>
            <div class="column">
                { panel("silence", words::SILENCE, all(&["grace", "luck", "tolerate"])) }
                { panel("probes", words::PROBES, all(&["ready", "asks", "probe", "failures"])) }
                { panel("changes", words::CHANGES, all(&["surge", "missing", "scale"])) }
            </div>
        </div>
    }
}

//! Lazy-loaded chunk of the self-healing lab: the verdicts and the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::kubernetes::PlatformOutcome;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::HealingConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::lab_kit::timeline_page::{FilmVisit, LOG, RESULTS, SETTINGS};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{once_running, panel};
use crate::viz::verdicts::folded_verdicts;

/// A run together with the session that produced it.
#[derive(Clone)]
pub struct HealingRun {
    pub session: Session<HealingConfig>,
    pub outcome: Rc<PlatformOutcome>,
}

/// Props of the lazy-loaded views.
pub type HealingVisit = FilmVisit<HealingRun>;

/// Renders the collapsible verdict summary.
pub fn promises(of: &HealingVisit) -> Html {
    of.still(|HealingVisit { run, stage }| {
        folded_verdicts(&strings::verdicts(&run.session.config.run, &run.outcome), &stage.playhead)
    })
}

static PANELS: Panels<HealingVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer("drawer-log", LOG, |of| of.stage.log(strings::time)),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |of| strings::report(&of.run.session.config.run, &of.run.outcome),
};

pub fn drawers(of: &HealingVisit) -> Html {
    of.drawers(&PANELS)
}

fn marked(HealingVisit { run, .. }: &HealingVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &run.session.config.run, &run.outcome))
}

fn results(HealingVisit { run, .. }: &HealingVisit) -> Html {
    let rows = strings::results(&run.session.config.run, &run.outcome).into_iter();
    let rows = rows.map(|[name, result, closed]| row(name, vec![result, closed]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&strings::RESULTS_HEAD), rows.collect())])
}

fn settings(session: &Session<HealingConfig>) -> Html {
    let all = |keys: &[&str]| vec![fields(session, "", keys)];
    html! {
        <div class="panels">
            <div class="column">
                { panel("what-happens", strings::WHAT, all(&["times", "version", "slow", "run"])) }
                { panel("nodes-and-pods", strings::CLUSTER, all(&["nodes", "pods", "limit", "start"])) }
            </div>
            <div class="column">
                { panel("silence", strings::SILENCE, all(&["grace", "luck", "tolerate"])) }
                { panel("probes", strings::PROBES, all(&["ready", "asks", "probe", "failures"])) }
                { panel("changes", strings::CHANGES, all(&["surge", "missing", "scale"])) }
            </div>
        </div>
    }
}

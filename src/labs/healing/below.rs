//! What is fetched once the picture stands: the verdicts, and all that the lab offers below.

use std::rc::Rc;

use faultline_model::platform::Outcome;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::HealingConfig;
use super::words;
use crate::kit::drawers::{CHALLENGES_DRAWER, drawer};
use crate::kit::fields::fields;
use crate::kit::film_page::{self, LOG, RESULTS, SETTINGS};
use crate::kit::session::Session;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::panel::{once_running, panel};
use crate::ui::table::{head, row, table};
use crate::ui::verdicts::folded_verdicts;

/// A run with the settings that it is the run of.
#[derive(Clone)]
pub struct Run {
    pub session: Session<HealingConfig>,
    pub outcome: Rc<Outcome>,
}

/// What the parts below and beside the picture are made from.
pub type Below = film_page::Below<Run>;

/// What the run promised, in a line that unfolds.
pub fn promises(of: &Below) -> Html {
    of.still("promises", |Below { run, page }| {
        folded_verdicts(&words::verdicts(&run.session.config.run, &run.outcome), &page.playhead)
    })
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    let own = vec![
        drawer(CHALLENGES_DRAWER, CHALLENGES, of.still("challenges", marked)),
        drawer("drawer-results", RESULTS, of.still("results", results)),
        drawer("drawer-log", LOG, of.still("log", |of| of.page.log(words::time))),
        drawer("drawer-settings", SETTINGS, of.still("settings", |of| once_running(|| settings(&of.run.session)))),
    ];
    let Run { session, outcome } = of.run.clone();
    of.page.drawers(own, Rc::new(move || words::report(&session.config.run, &outcome)))
}

fn marked(Below { run, .. }: &Below) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &run.session.config.run, &run.outcome))
}

fn results(Below { run, .. }: &Below) -> Html {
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

//! Page component of the load-balancing lab: animated queues for the selected policy, a table comparing all policies,
//! the story and the controls.

use std::rc::Rc;

use faultline_model::queueing::Rule;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::{BalancingRun, Compare, Side};
use super::settings::{BalancingConfig, RULES};
use super::strings;
use super::tabs::{self, BalancingVisit};
use crate::lab_kit::queue_page::{QueuePicture, use_stage};
use crate::platform::jobs::{self, use_work};
use crate::ui::lazy::later;
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::hint;
use crate::viz::avatar::Mood;
use crate::viz::queue::{Queue, queue};

const WORK: jobs::Words =
    jobs::Words { doing: strings::DOING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };
/// Highest mean response time that Ana is happy with.
const FAIR: Tick = Tick(600_000);

later! { static PROMISES: BalancingVisit = balancing_below::balancing_promises(tabs::promises); }
later! { static DRAWERS: BalancingVisit = balancing_below::balancing_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn BalancingLab() -> Html {
    let stage = use_stage([strings::STAGE, strings::BESIDE], &PROMISES, &DRAWERS);
    let config = &stage.session.config;
    let BalancingConfig { at, rule, timeout, .. } = *config;
    let work = use_work(config.paced(Rule::Random), || Some(Compare::new(config)));
    let bar = jobs::bar(&work.progress, &WORK);
    let Some(run) = work.output.clone() else { return stage.waiting(bar) };
    let (side, is_narrow) = (run.side(rule), stage.frame.room.is_narrow);
    let draw = {
        let run = run.clone();
        Callback::from(move |now| drawn(run.side(rule), now, timeout, is_narrow))
    };
    stage.view(QueuePicture {
        run: run.clone(),
        setup: &side.setup,
        // Each policy has a separate run, so it needs a separate identity.
        name: Rc::as_ptr(&run) as usize + rule as usize,
        look: format!("{timeout} {is_narrow}"),
        at,
        draw,
        outcome: strings::outcome(side),
        fingerprint: &|| run.fingerprint(),
        is_settled: work.is_settled,
        bar,
        chosen: &["rule", "busy", "news", "trouble"],
        under: compared(rule, &run),
    })
}

/// Renders the table that compares all policies, highlighting the selected one.
fn compared(drawn: Rule, run: &BalancingRun) -> Html {
    let line = |((_, rule), side): (&(&str, Rule), &Side)| Row {
        class: if *rule == drawn { "here" } else { "" },
        name: text(strings::rule(*rule)),
        cells: strings::cells(side).into_iter().map(text).collect(),
    };
    let rows = RULES.iter().zip(&run.sides).map(line).collect();
    html! {
        <section class="compared" aria-label={strings::COMPARED}>
            { table(strings::COMPARED, &head(&strings::COMPARED_COLUMNS), rows) }
            { hint(strings::COMPARED_HINT) }
        </section>
    }
}

/// Renders a policy's queues at time `at`, highlighting requests that have exceeded the client timeout.
pub fn drawn(side: &Side, at: Tick, timeout: Tick, is_narrow: bool) -> Html {
    let fair = FAIR.min(timeout).0 as f64;
    let is_good = side.settles() && side.mean.value <= fair && !side.setup.is_failing;
    queue(&Queue {
        setup: &side.setup,
        outcome: &side.outcome,
        at,
        promise: timeout,
        mood: if is_good { Mood::Good } else { Mood::Bad },
        says: strings::ana(side, is_good),
        description: strings::outcome(side).join(" "),
        is_narrow,
    })
}

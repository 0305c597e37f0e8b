//! Page component of the load-balancing lab: animated queues for the selected policy, a table comparing all policies,
//! the story and the controls.

use std::rc::Rc;

use faultline_model::queueing::BalancingPolicy;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::{BalancingRun, ComparisonJob, PolicyResult};
use super::settings::{BalancingConfig, RULES};
use super::strings;
use super::tabs::{self, BalancingTabProps};
use crate::lab_kit::queue_page::{QueuePageSpec, use_queue_page};
use crate::platform::jobs::{self, use_job};
use crate::ui::lazy::lazy_view;
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::hint;
use crate::viz::avatar::Expression;
use crate::viz::queue::{QueueView, queue};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::RUNNING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};
/// Highest mean response time that Ana is happy with.
const ACCEPTABLE_MEAN: Tick = Tick(600_000);

lazy_view! { static GUARANTEES: BalancingTabProps = balancing_tabs::balancing_guarantees(tabs::guarantees); }
lazy_view! { static LAZY_TABS: BalancingTabProps = balancing_tabs::balancing_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn BalancingLab() -> Html {
    let page = use_queue_page([strings::VISUALISATION, strings::BESIDE], &GUARANTEES, &LAZY_TABS);
    let config = &page.session.config;
    let BalancingConfig { at, rule, timeout, .. } = *config;
    let job = use_job(config.paced(BalancingPolicy::Random), || Some(ComparisonJob::new(config)));
    let bar = jobs::progress_bar(&job.progress, &JOB_STRINGS);
    let Some(run) = job.output.clone() else { return page.pending(bar) };
    let (result, is_narrow) = (run.result(rule), page.layout.viewport.is_narrow);
    let draw = {
        let run = run.clone();
        Callback::from(move |now| render_queues(run.result(rule), now, timeout, is_narrow))
    };
    page.view(QueuePageSpec {
        run: run.clone(),
        setup: &result.setup,
        // Each policy has a separate run, so it needs a separate identity.
        run_id: Rc::as_ptr(&run) as usize + rule as usize,
        view_key: format!("{timeout} {is_narrow}"),
        at,
        draw,
        outcome: strings::outcome(result),
        fingerprint: &|| run.fingerprint(),
        is_settled: job.is_settled,
        progress_bar: bar,
        sidebar_keys: &["rule", "busy", "news", "trouble"],
        under: comparison_table(rule, &run),
    })
}

/// Renders the table that compares all policies, highlighting the selected one.
fn comparison_table(selected: BalancingPolicy, run: &BalancingRun) -> Html {
    let line = |((_, rule), result): (&(&str, BalancingPolicy), &PolicyResult)| Row {
        class: if *rule == selected { "here" } else { "" },
        name: text(strings::rule(*rule)),
        cells: strings::cells(result).into_iter().map(text).collect(),
    };
    let rows = RULES.iter().zip(&run.results).map(line).collect();
    html! {
        <section class="compared" aria-label={strings::COMPARED}>
            { table(strings::COMPARED, &head(&strings::COMPARED_COLUMNS), rows) }
            { hint(strings::COMPARED_HINT) }
        </section>
    }
}

/// Renders a policy's queues at time `at`, highlighting requests that have exceeded the client timeout.
pub fn render_queues(result: &PolicyResult, at: Tick, timeout: Tick, is_narrow: bool) -> Html {
    let acceptable = ACCEPTABLE_MEAN.min(timeout).0 as f64;
    let is_good = result.is_stable() && result.mean.value <= acceptable && !result.setup.is_failing;
    queue(&QueueView {
        setup: &result.setup,
        outcome: &result.outcome,
        at,
        latency_target: timeout,
        expression: if is_good { Expression::Good } else { Expression::Bad },
        speech: strings::ana(result, is_good),
        description: strings::outcome(result).join(" "),
        is_narrow,
    })
}

//! Page component of the load-balancing lab: animated queues for the selected policy, the story and the controls.

use std::rc::Rc;

use faultline_model::queueing::BalancingPolicy;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::caption::caption;
use super::run::{ComparisonJob, PolicyResult};
use super::settings::BalancingConfig;
use super::strings;
use super::tabs::{self, BalancingTabProps};
use crate::lab_kit::queue_page::{QueuePageSpec, use_queue_page};
use crate::platform::jobs::{self, use_job};
use crate::ui::lazy::lazy_view;
use crate::viz::avatar::Expression;
use crate::viz::queue::layout::QueueGeometry;
use crate::viz::queue::{QueueView, queue};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::RUNNING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};
/// Highest mean response time that Ana is happy with.
const ACCEPTABLE_MEAN: Tick = Tick(600_000);

lazy_view! { static LAZY_TABS: BalancingTabProps = balancing_tabs::balancing_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn BalancingLab() -> Html {
    let page = use_queue_page([strings::VISUALISATION, strings::BESIDE], &LAZY_TABS);
    let config = &page.session.config;
    let BalancingConfig { at, rule, timeout, .. } = *config;
    let job = use_job(config.paced(BalancingPolicy::Random), || Some(ComparisonJob::new(config)));
    let bar = jobs::progress_bar(&job.progress, &JOB_STRINGS);
    let Some(run) = job.output.clone() else { return page.pending(bar) };
    let (result, is_narrow) = (run.result(rule), page.layout.viewport.is_narrow);
    let is_asking = page.layout.is_asking();
    let draw = {
        let run = run.clone();
        Callback::from(move |now| {
            render_queues(run.result(rule), now, timeout, QueueGeometry::tall(is_narrow), is_asking)
        })
    };
    page.view(QueuePageSpec {
        run: run.clone(),
        setup: &result.setup,
        // Each policy has a separate run, so it needs a separate identity.
        run_id: Rc::as_ptr(&run) as usize + rule as usize,
        view_key: format!("{timeout} {is_narrow}"),
        at,
        draw,
        caption: if is_asking { strings::ASKING.to_owned() } else { caption(result) },
        fingerprint: &|| run.fingerprint(),
        is_settled: job.is_settled,
        progress_bar: bar,
        sidebar_keys: &["rule", "busy", "news", "trouble"],
        working: Html::default(),
        under: Html::default(),
    })
}

/// Renders a policy's queues at time `at`, highlighting requests that have exceeded the client timeout. The result is
/// hidden if `is_asking`.
pub fn render_queues(result: &PolicyResult, at: Tick, timeout: Tick, geometry: QueueGeometry, is_asking: bool) -> Html {
    let acceptable = ACCEPTABLE_MEAN.min(timeout).0 as f64;
    let is_good = result.is_stable() && result.mean.value <= acceptable && !result.setup.is_failing;
    queue(
        &QueueView {
            setup: &result.setup,
            outcome: &result.outcome,
            at,
            latency_target: timeout,
            expression: if is_good { Expression::Good } else { Expression::Bad },
            speech: strings::ana(result),
            description: strings::outcome(result),
            geometry,
        }
        .asking(is_asking),
    )
}

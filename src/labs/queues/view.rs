//! Page component of the queueing lab: the animated queue with the latency curve below it, and the story and controls
//! beside it.

use std::rc::Rc;

use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::caption::{caption, working};
use super::panels::by_load;
use super::run::{CurveJob, QueuesJob, QueuesRun};
use super::settings::QueuesConfig;
use super::strings;
use super::tabs::{self, QueuesTabProps};
use crate::content::ViewOption;
use crate::lab_kit::run_pages::queue_page::{QueuePageSpec, use_queue_page};
use crate::platform::browser::IS_BROWSER;
use crate::platform::jobs::{self, use_job};
use crate::ui::lazy::lazy_view;
use crate::ui::term::with_terms;
use crate::viz::avatar::Expression;
use crate::viz::playback::player::use_player;
use crate::viz::queue::layout::{QueueGeometry, window_length};
use crate::viz::queue::{QueueView, queue};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::RUNNING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};

lazy_view! { static LAZY_TABS: QueuesTabProps = queues_tabs::queues_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn QueuesLab() -> Html {
    let page = use_queue_page([strings::VISUALISATION, strings::BESIDE], &LAZY_TABS);
    let QueuesConfig { at, slo, arrivals, .. } = page.session.config;
    let (workload, is_narrow) = (page.session.config.workload(), page.layout.viewport.is_narrow);
    let job = use_job(workload, || Some(QueuesJob::new(workload)));
    let setup = workload.setup;
    let curve = use_job(Setup { busy_percent: 0, ..setup }, || IS_BROWSER.then(|| CurveJob::new(setup)));
    let bar = jobs::progress_bar(&job.progress, &JOB_STRINGS);
    let played = job.output.as_ref().map(|run| (Rc::as_ptr(run) as usize, window_length(&run.setup)));
    let clip = use_player(played, at, &page.session.drag);
    let Some(run) = job.output.clone() else { return page.pending(bar) };
    // A story's question builds on the run so far, so it keeps the requests.
    let (is_asking, hides_requests) = (page.layout.is_asking(), page.layout.mode.is_asking_alone());
    let hides_curve = is_asking || page.layout.mode.has_view(ViewOption::NoCurve);
    let draw = {
        let run = run.clone();
        Callback::from(move |now| {
            queue(&QueueView { hides_requests, ..queue_view(&run, now, slo, is_narrow) }.asking(is_asking))
        })
    };
    page.view(QueuePageSpec {
        run: run.clone(),
        clip,
        draw,
        step: None,
        caption: if hides_requests {
            strings::ASKING_ALONE.to_owned()
        } else if is_asking {
            strings::ASKING.to_owned()
        } else {
            caption(&run, arrivals.map(|_| slo))
        },
        fingerprint: &|| run.outcome.fingerprint_text(),
        is_settled: job.is_settled,
        progress_bar: bar,
        sidebar_keys: &["busy", "n", "line"],
        working: working_box(&working(&run)),
        other_picture: None,
        figure: (!hides_curve).then(|| by_load(&run, curve.output.as_deref().filter(|_| curve.is_settled), true)),
    })
}

fn working_box(lines: &[String]) -> Option<Html> {
    let line = |line: &String| html! { <span>{ with_terms(line) }</span> };
    (!lines.is_empty()).then(|| html! { <p class="working">{ for lines.iter().map(line) }</p> })
}

/// Describes the picture of the queues at time `at`.
pub fn queue_view(run: &QueuesRun, at: Tick, slo: Tick, is_narrow: bool) -> QueueView<'_> {
    let is_good = run.is_stable() && run.p99() <= slo;
    QueueView {
        setup: &run.setup,
        outcome: &run.outcome,
        at,
        latency_target: slo,
        expression: if is_good { Expression::Good } else { Expression::Bad },
        speech: strings::ana(run),
        description: strings::outcome(run),
        geometry: QueueGeometry::new(is_narrow),
        hides_requests: false,
    }
}

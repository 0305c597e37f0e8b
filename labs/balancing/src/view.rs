//! Page component of the load-balancing lab: the balancer and its queues, the story and the controls.

use faultline_lab_kit::controls::service_form::service_controls;
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::frame::{self, PageSlots};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::run_pages::queue_page::use_queue_page;
use faultline_platform::content::ViewOption;
use faultline_platform::jobs::{self, use_job};
use faultline_ui::lazy::RenderFn;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_viz::playback::animated;
use faultline_viz::playback::player::{StepButton, clip_clock, use_player};
use yew::prelude::*;

use super::caption::caption;
use super::run::ComparisonJob;
use super::settings::BalancingConfig;
use super::svg::{BalancingScene, render};
use super::tabs::{self, BalancingTabProps};
use super::view_model::next_decision;
use super::{rate_limits, strings};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Simulating the requests …",
    stopped: "Stopped. The picture still shows the previous settings.",
    stop: "Stop",
    resume: "Continue",
};

lazy_rest! { static REST: RenderFn<BalancingTabProps> = balancing_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn BalancingLab() -> Html {
    let page = use_queue_page(["The load balancer and its servers", strings::BESIDE], &REST);
    let config = &page.session.config;
    let BalancingConfig { at, policy, timeout, limit, .. } = *config;
    let job = use_job(config.run_key(), || Some(ComparisonJob::new(config)));
    let progress_bar = jobs::progress_bar(&job.progress, &JOB_STRINGS);

    // Each policy has a separate run, so it needs a separate identity.
    let played = job.output.as_ref().map(|run| {
        let identity = MemoKey::new((Identity::of(run), policy));
        (identity, run.result(policy).setup.window_length())
    });
    let clip = use_player(played, config.playback_start()..at, &page.session.drag);
    let Some(run) = job.output.clone() else { return page.pending(progress_bar) };

    let is_narrow = page.layout.viewport.is_narrow;
    let is_asking = page.layout.is_asking();
    let is_about_limits = page.layout.mode.has_view(ViewOption::RateLimits);
    let picture = if is_about_limits {
        rate_limits::picture(limit, is_asking)
    } else {
        let run = run.clone();
        let presses = Presses::new(&page.session, Some(&clip));
        let draw = move |at| {
            render(&BalancingScene { result: run.result(policy), at, timeout, is_narrow, is_asking, presses: &presses })
        };
        html! { <div class="squared played">{ animated(&clip, draw) }</div> }
    };
    let caption = if is_about_limits {
        rate_limits::caption(limit, is_asking)
    } else if is_asking {
        "The requests stay hidden until you have made your prediction.".to_owned()
    } else {
        caption(run.result(policy))
    };

    let next = {
        let run = run.clone();
        Callback::from(move |at| next_decision(run.result(policy), at))
    };
    let controls = service_controls(&page.session, &["rule", "trouble", "check", "busy", "news"]);
    let slots = PageSlots {
        picture,
        clock: (!is_about_limits).then(|| clip_clock(&clip, Some(StepButton { label: "Next request", next }))),
        caption: frame::caption(&caption),
        fingerprint: Some(&|| run.fingerprint()),
        is_stale: !job.is_settled,
        progress: progress_bar,
        controls,
        ..PageSlots::default()
    };
    page.view(run.clone(), slots)
}

//! Page component of the rebalancing lab: the picture, with the story and controls beside it and the tabs.

pub mod controls;
mod play;

use std::rc::Rc;

use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::frame::{self, PageSlots};
use faultline_lab_kit::layout::{Outcomes, Tab, pending_picture, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_platform::jobs::{self, use_job};
use faultline_ui::memo::Identity;
use faultline_ui::widgets::client_only;
use yew::prelude::*;

use self::controls::{photo_controls, settings};
use super::picture::caption::caption;
use super::picture::interaction::use_interaction;
use super::picture::view_model::ViewModel;
use super::picture::{PictureFrame, picture};
use super::run::{ComparisonJob, RebalancingRun};
use super::settings::{KeySet, RebalancingConfig};
use super::strings;
use super::tabs::sampling::use_curves;
use super::tabs::{self, RebalancingTabProps};

/// UI strings of the progress bar.
const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Placing the keys …",
    stopped: "Stopped. The picture still shows the previous settings.",
    stop: "Stop",
    resume: "Continue",
};

type RebalancingSession = Session<RebalancingConfig>;

/// What the lab's first screen does without.
struct RebalancingRest {
    tabs: fn(&RebalancingTabProps) -> Html,
    play_controls: fn(&RebalancingSession, &ViewModel) -> Controls,
}

lazy_rest! {
    static REST: RebalancingRest =
        rebalancing_rest(RebalancingRest { tabs: tabs::render_tabs, play_controls: play::controls });
}

/// The lab's root component.
#[component]
pub fn RebalancingLab() -> Html {
    let session = use_session::<RebalancingConfig>();
    let config = &session.config;
    let job = use_job(config.scenario(), || Some(ComparisonJob::new(config)));
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let curves = use_curves(config.with_keys(KeySet::Generated), layout.is_open(Tab::Theory));

    // Until the new run finishes, keep displaying the old one with its own configuration.
    let displayed =
        job.output.as_ref().map(|run| if job.is_settled { config.clone() } else { run.display_config(config) });
    let run_and_config = job.output.clone().zip(displayed);
    let interaction = use_interaction();
    let outcomes = layout.outcomes();

    // The view model is expensive with many virtual nodes.
    let memo_key = run_and_config.as_ref().map(|(run, displayed)| (Identity::of(run), displayed.clone(), outcomes));
    let vm = use_memo(memo_key, |_| {
        run_and_config.as_ref().map(|(run, displayed)| Rc::new(ViewModel::new(displayed, run, outcomes)))
    });

    let page = PageSlots {
        class: "rebalancing",
        aria_labels: ["The keys that move", strings::SETTINGS],
        progress: jobs::progress_bar(&job.progress, &JOB_STRINGS),
        ..PageSlots::default()
    };
    let (Some((run, displayed)), Some(vm)) = (run_and_config, &*vm) else {
        return layout.view(&session, PageSlots { picture: pending_picture(None), ..page });
    };

    let props = RebalancingTabProps {
        session: session.clone(),
        displayed: displayed.clone(),
        run: run.clone(),
        curves,
        layout: layout.clone(),
        offload: job.offload.clone(),
    };
    let frame = PictureFrame::new(layout.viewport.is_narrow, vm.has_photos());
    let picture = interaction.view(&session, vm, frame);
    let class = classes!("key-picture", (!job.is_settled && job.progress.is_slow).then_some("stale"));

    let is_priced = layout.mode == Mode::Play && config.has_photos() && vm.has_photos();
    let controls = match is_priced.then(|| rest.require()).flatten() {
        Some(rest) => (rest.play_controls)(&session, vm),
        None => page_controls(&session, &displayed, vm),
    };

    let page = PageSlots {
        fingerprint: Some(&|| run.fingerprint()),
        is_stale: !job.is_settled,
        picture: html! { <div {class} data-setting={config.has_newcomer().then_some("pos")}>{ picture }</div> },
        caption: frame::caption(&caption(&displayed, run.result(displayed.kind), vm)),
        controls,
        tabs: rest.view(|rest| (rest.tabs)(&props)),
        ..page
    };
    layout.view(&session, page)
}

/// Returns the controls. For generated keys, they come with the key lookup and the list of changes.
fn page_controls(session: &RebalancingSession, displayed: &RebalancingConfig, vm: &ViewModel) -> Controls {
    let mut controls = if session.config.has_photos() { photo_controls(session) } else { settings(session) };
    if vm.has_photos() {
        return controls;
    }

    // The guide has the list of changes only if there is a choice.
    let mut list = Some(changes(session, displayed));
    controls.result = if displayed.changes.len() > 1 { list.take() } else { None };
    controls.working = Some(html! { <>{ key_lookup(session, vm) }<div>{ for list }</div></> });
    controls
}

/// Renders the key lookup: the input field and the explanation of the key's owner.
fn key_lookup(session: &RebalancingSession, vm: &ViewModel) -> Html {
    html! {
        <div class="asked">
            { client_only(|| field(session, "key")) }
            <p data-announce="">{ strings::explain_owner(vm) }</p>
        </div>
    }
}

/// Renders the list of changes, from which the user selects one.
fn changes(session: &RebalancingSession, displayed: &RebalancingConfig) -> Html {
    let entry = |(at, change): (usize, &faultline_model::partitioning::placement::rebalance::Change)| {
        let session = session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.update_view_state(move |config| config.at = at));
        let is_selected = (at == displayed.at).to_string();
        html! {
            <li key={at}>
                <button type="button" {onclick} aria-pressed={is_selected}>
                    { strings::change_heading(at, *change) }
                </button>
            </li>
        }
    };
    html! {
        <ol class="changes" aria-label={strings::CHANGES_LIST}>
            { for displayed.changes.iter().enumerate().map(entry) }
        </ol>
    }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &RebalancingConfig, is_narrow: bool) -> Html {
    let vm = ViewModel::new(config, &RebalancingRun::compute(config), Outcomes::Shown);
    picture(&vm, &PictureFrame::new(is_narrow, vm.has_photos()), None)
}

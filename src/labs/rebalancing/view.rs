//! Page component of the rebalancing lab: the moved keys and the comparison of schemes, with the settings beside them
//! and the tabs below.

use std::rc::Rc;

use yew::prelude::*;

use super::controls::{action_menu, settings};
use super::key_moves::render;
use super::panels::comparison;
use super::run::{self, ComparisonJob, RebalancingRun};
use super::sampling::use_curves;
use super::settings::{RebalancingConfig, SchemeKind};
use super::strings;
use super::tabs::{self, RebalancingTabProps};
use super::view_model::{Shape, ViewModel, view_model};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{PageSlots, pending_stage, use_layout, use_prerendered_view};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::platform::jobs::{self, JobState, use_job};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::widgets::{client_only, placeholder};
use crate::viz::hash_ring::{RingView, ring};
use crate::viz::shard_grid;

/// UI strings of the progress bar.
const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::RUNNING,
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};

type RebalancingSession = Session<RebalancingConfig>;

lazy_view! { static LAZY_TABS: RebalancingTabProps = rebalancing_tabs::rebalancing_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn RebalancingLab() -> Html {
    let session = use_session::<RebalancingConfig>();
    let config = &session.config;
    let job = use_job(config.scenario(), || Some(ComparisonJob::new(config)));
    let curves = use_curves(config);
    let story = use_story(&session);
    let (layout, tabs) = (use_layout(super::LAB.id), use_lazy_idle(&LAZY_TABS));
    // Until the new run finishes, keep displaying the old one with its own configuration.
    let displayed =
        job.output.as_ref().map(|run| if job.is_settled { config.clone() } else { run.display_config(config) });
    let run_and_config = job.output.clone().zip(displayed);
    let memo_key = run_and_config
        .as_ref()
        .map(|(run, settings)| (Rc::as_ptr(run) as usize, settings.kind, settings.at, settings.key.clone()));
    let view = use_memo(memo_key, |_| run_and_config.as_ref().map(|(run, displayed)| ChangeView::new(displayed, run)));
    let prerendered = use_prerendered_view();
    let story = story.view(&session, None, &layout);
    let page = PageSlots {
        class: "rebalancing",
        aria_labels: [strings::VISUALISATION, strings::SETTINGS],
        story,
        ..PageSlots::default()
    };
    let (Some((run, displayed)), Some(view)) = (run_and_config, &*view) else {
        return layout.view(
            &session,
            PageSlots { stage: pending_stage(prerendered, jobs::progress_bar(&job.progress, &JOB_STRINGS)), ..page },
        );
    };
    let props = RebalancingTabProps {
        session: session.clone(),
        displayed: displayed.clone(),
        run: run.clone(),
        curves: curves.output.clone(),
        layout: layout.clone(),
        offload: job.offload.clone(),
    };
    let stage = main_panel(&session, &displayed, &run, view, &job, layout.viewport.is_narrow);
    let controls = settings(&session);
    let page = PageSlots {
        fingerprint: Some(&|| run.fingerprint()),
        is_stale: !job.is_settled,
        stage,
        controls,
        below: tabs.render(&props),
        ..page
    };
    layout.view(&session, page)
}

/// Renders the moved keys, their description and the action buttons.
fn main_panel(
    session: &RebalancingSession,
    displayed: &RebalancingConfig,
    run: &RebalancingRun,
    view: &ChangeView,
    job: &JobState<RebalancingRun>,
    is_narrow: bool,
) -> Html {
    let on_select = {
        let session = session.clone();
        Callback::from(move |kind: SchemeKind| session.update_view_state(move |config| config.kind = kind))
    };
    let [headline, detail] = strings::outcome(run.result(displayed.kind), displayed.at);
    html! {
        <>
            { render(displayed, run, is_narrow) }
            <div class={classes!("scene", (!job.is_settled && job.progress.is_slow).then_some("stale"))}>
                { change_figure(session, displayed, run, view) }
                <div class="told">
                    <p role="status"><strong>{ headline }</strong>{ " " }{ detail }</p>
                    { jobs::progress_bar(&job.progress, &JOB_STRINGS) }
                    { action_menu(session) }
                    { changes(session, displayed) }
                    { comparison(displayed, run, &on_select) }
                </div>
                { key_lookup(session, displayed, view.owners) }
            </div>
        </>
    }
}

/// Renders the visualisation with its caption.
fn change_figure(
    session: &RebalancingSession,
    displayed: &RebalancingConfig,
    run: &RebalancingRun,
    view: &ChangeView,
) -> Html {
    let vm = view.view_model.as_ref();
    let on_select = {
        let session = session.clone();
        Callback::from(move |name: String| session.update_view_state(move |config| config.key = name))
    };
    let caption = vm.map(|vm| strings::caption(vm.detail)).unwrap_or_default();
    html! {
        <figure class="drawn">
            { vm.map_or_else(placeholder, |vm| shape(displayed, run, vm, Some(&on_select))) }
            <figcaption>{ caption }</figcaption>
        </figure>
    }
}

/// Renders the key lookup: the input field and the explanation of the key's owner.
fn key_lookup(session: &RebalancingSession, displayed: &RebalancingConfig, owners: Option<[u16; 2]>) -> Html {
    html! {
        <div class="asked">
            { client_only(|| field(session, "key")) }
            <p role="status">{ strings::explain_owner(displayed.kind, &displayed.key, owners) }</p>
        </div>
    }
}

/// The view model and the owners of the looked-up key. Memoised, because both are expensive with many tokens.
struct ChangeView {
    owners: Option<[u16; 2]>,
    view_model: Option<ViewModel>,
}

impl ChangeView {
    fn new(displayed: &RebalancingConfig, run: &RebalancingRun) -> ChangeView {
        let result = run.result(displayed.kind);
        let owners = run::owners_of(
            &displayed.key,
            result,
            displayed.at,
            run::placements(displayed, result, displayed.at).as_ref(),
        );
        ChangeView { owners, view_model: view_model(result, displayed.at, &displayed.key, owners) }
    }
}

fn shape(
    displayed: &RebalancingConfig,
    run: &RebalancingRun,
    vm: &ViewModel,
    on_select: Option<&Callback<String>>,
) -> Html {
    let result = run.result(displayed.kind);
    let label = format!("{} {}", strings::outcome(result, displayed.at).join(" "), strings::caption(vm.detail));
    match &vm.shape {
        Shape::Cells(cells) => {
            // On the lab's own page, the text beside the visualisation replaces this caption.
            let below = on_select.is_none().then(|| strings::grid_caption(result, displayed.at, vm.detail)).flatten();
            shard_grid::render(cells, label, below.as_ref())
        }
        Shape::Ring(vm, names) => {
            let middle = strings::ring_centre(result, displayed.at);
            let ring_view = RingView { vm, label, middle: &middle, keys: names, selected: Some(0) };
            let on_select = on_select.map(|on_select| {
                let (on_select, names) = (on_select.clone(), names.clone());
                Callback::from(move |at: usize| on_select.emit(names[at].clone()))
            });
            ring(&ring_view, on_select.as_ref())
        }
    }
}

/// Renders the list of changes, from which the user selects one.
fn changes(session: &RebalancingSession, displayed: &RebalancingConfig) -> Html {
    let entry = |(at, change): (usize, &faultline_model::placement::rebalance::Change)| {
        let session = session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.update_view_state(move |config| config.at = at));
        let is_selected = (at == displayed.at).to_string();
        html! {
            <li key={at}><button type="button" {onclick} aria-pressed={is_selected}>{ strings::change_heading(at, *change) }</button></li>
        }
    };
    let is_single = displayed.changes.len() < 2;
    html! {
        <ol class="changes" hidden={is_single} aria-label={strings::CHANGES_LIST}>
            { for displayed.changes.iter().enumerate().map(entry) }
        </ol>
    }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &RebalancingConfig) -> Html {
    let run = RebalancingRun::compute(config);
    let result = run.result(config.kind);
    match ChangeView::new(config, &run).view_model {
        Some(vm) => shape(config, &run, &vm, None),
        None => {
            let [label, _] = strings::outcome(result, config.at);
            html! { <svg role="img" aria-label={label} viewBox="0 0 1 1"></svg> }
        }
    }
}

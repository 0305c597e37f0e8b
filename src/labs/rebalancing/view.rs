//! Page component of the rebalancing lab: the ring and the moved keys, with the story and controls beside them and the
//! tabs below.

use std::rc::Rc;

use yew::prelude::*;

use super::caption::caption;
use super::controls::{action_menu, settings};
use super::figure::{ChangeView, shape};
use super::run::{ComparisonJob, RebalancingRun};
use super::sampling::use_curves;
use super::settings::RebalancingConfig;
use super::tabs::{self, RebalancingTabProps};
use super::view_model::{Shape, ViewModel};
use super::{key_moves, strings};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{PageSlots, pending_stage, use_layout, use_prerendered_view};
use crate::lab_kit::session::{Session, use_session};
use crate::platform::jobs::{self, use_job};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::term::with_terms;
use crate::ui::widgets::{client_only, placeholder};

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
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    // Until the new run finishes, keep displaying the old one with its own configuration.
    let displayed =
        job.output.as_ref().map(|run| if job.is_settled { config.clone() } else { run.display_config(config) });
    let run_and_config = job.output.clone().zip(displayed);
    let memo_key = run_and_config
        .as_ref()
        .map(|(run, settings)| (Rc::as_ptr(run) as usize, settings.kind, settings.at, settings.key.clone()));
    let view = use_memo(memo_key, |_| run_and_config.as_ref().map(|(run, displayed)| ChangeView::new(displayed, run)));
    let prerendered = use_prerendered_view();
    let is_asking = layout.is_asking();
    let page = PageSlots {
        class: "rebalancing",
        aria_labels: [strings::VISUALISATION, strings::SETTINGS],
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
    let is_narrow = layout.viewport.is_narrow;
    let (picture, caption) = match is_asking {
        true => (key_moves::render(&displayed, &run, is_narrow, true).unwrap_or_default(), strings::ASKING.to_owned()),
        false => {
            (picture(&session, &displayed, &run, view, is_narrow), caption(&displayed, run.result(displayed.kind)))
        }
    };
    let stage = html! {
        <>
            <div class={classes!("key-picture", "squared", (!job.is_settled && job.progress.is_slow).then_some("stale"))}>{ picture }</div>
            <p class="stage-caption" role="status">{ with_terms(&caption) }</p>
            { jobs::progress_bar(&job.progress, &JOB_STRINGS) }
        </>
    };
    let controls = html! { <>{ settings(&session) }{ action_menu(&session) }{ changes(&session, &displayed) }</> };
    let under = if is_asking { placeholder() } else { key_lookup(&session, &displayed, view.owners) };
    let page = PageSlots {
        fingerprint: Some(&|| run.fingerprint()),
        is_stale: !job.is_settled,
        stage,
        controls,
        under,
        below: tabs.render(&props),
        ..page
    };
    layout.view(&session, page)
}

/// Renders the main picture: the ring beside the photos of each server, or the photos alone for a scheme without a
/// ring. A cluster with too many servers for the photos gets the ring or the grid alone.
fn picture(
    session: &RebalancingSession,
    displayed: &RebalancingConfig,
    run: &RebalancingRun,
    view: &ChangeView,
    is_narrow: bool,
) -> Html {
    let on_select = {
        let session = session.clone();
        Callback::from(move |name: String| session.update_view_state(move |config| config.key = name))
    };
    let figure = |vm| shape(displayed, run, vm, Some(&on_select));
    match &view.view_model {
        Some(vm @ ViewModel { shape: Shape::Ring(..), .. }) => {
            let photos = (!is_narrow).then(|| key_moves::render_selected(displayed, run)).flatten();
            html! { <>{ figure(vm) }{ for photos }</> }
        }
        vm => {
            key_moves::render(displayed, run, is_narrow, false).or_else(|| vm.as_ref().map(figure)).unwrap_or_default()
        }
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
            let label = strings::outcome(result, config.at);
            html! { <svg role="img" aria-label={label} viewBox="0 0 1 1"></svg> }
        }
    }
}

//! Page component of the failure-detector lab: the ring of nodes, with the main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::protocols::membership::{CrashDetection, MembershipViews};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::MembershipRun;
use super::settings::{DetectorKind, MembershipConfig};
use super::svg::{Snapshot, layout, render};
use super::{strings, tabs};
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::MEMBERSHIP;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::ui::widgets::dynamic_text;
use crate::viz::cluster::controls::ClusterControls;
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{ClusterView, animated};

/// Props of the lazy-loaded views: the page and its run.
#[derive(Clone)]
pub struct MembershipTabProps {
    pub page: ReplayPage<MembershipConfig>,
    pub run: MembershipRun,
}

lazy_view! { static ACTION_MENU: MembershipTabProps = membership_tabs::membership_action_menu(tabs::action_menu); }
lazy_view! { static GUARANTEES: MembershipTabProps = membership_tabs::membership_guarantees(tabs::guarantees); }
lazy_view! { static LAZY_TABS: MembershipTabProps = membership_tabs::membership_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<MembershipConfig> = membership_live::membership_live(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn MembershipLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <ReplayView {session} /> })
}

#[component]
fn ReplayView(ReplayProps { session }: &ReplayProps<MembershipConfig>) -> Html {
    let config = &session.config;
    let memoised = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| {
            let run = MembershipRun::compute(&config);
            (Rc::new(vec![system(config, &run)]), run)
        }
    });
    let page = use_replay_page(session, memoised.0.clone());
    let props = MembershipTabProps { page, run: memoised.1.clone() };
    let (action_menu, guarantees, tabs) =
        (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&GUARANTEES), use_lazy_idle(&LAZY_TABS));
    let page = &props.page;
    let controls = page.memo("beside", |page| fields(&page.session, "sizes", main_controls(page.config().detector)));
    page.view(PageSlots {
        class: "simulated membership",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        stage: main_panel(&props, action_menu.render(&props)),
        controls: html! { <>{ controls }{ guarantees.render(&props) }</> },
        below: tabs.render(&props),
        ..PageSlots::default()
    })
}

/// Returns the keys of the main controls for a detector.
fn main_controls(detector: DetectorKind) -> &'static [&'static str] {
    match detector {
        DetectorKind::Swim => &["servers", "helpers", "patience"],
        DetectorKind::Timeout => &["servers", "silence"],
        DetectorKind::Accrual => &["servers", "phi", "assume"],
    }
}

/// Renders the interactive visualisation, the action menu of the selected element and the detection times.
fn main_panel(props: &MembershipTabProps, menu: Html) -> Html {
    let MembershipTabProps { page, run } = props;
    let (playhead, system) = (&page.playhead, &page.systems[0]);
    let (controls, is_tall) = (page.controls(system), page.layout.viewport.is_narrow);
    let snapshot = Snapshot::new(&run.views, ClusterState::from_index(&system.index, playhead.at), playhead.at);
    let layout = layout(snapshot.n, is_tall);
    let System { index, styles, sites, name, .. } = system;
    let cluster =
        ClusterView { index, styles, holdings: &[], size: layout.size, violating: &[], sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">
                { animated(&cluster, &layout, playhead, &controls, render(&snapshot, is_tall, &controls)) }
                { menu }
            </div>
            { detection_times(&run.views, playhead.at) }
        </>
    }
}

/// Renders the times from the latest crash until it was first suspected, first declared and known to all.
fn detection_times(views: &MembershipViews, at: Tick) -> Html {
    let last = views.deaths.iter().rev().find(|crash| crash.at <= at);
    let after = |stage: fn(&CrashDetection) -> Option<Tick>| {
        let crash = last?;
        stage(crash).filter(|when| *when <= at).map(|when| when - crash.at)
    };
    let stages = [
        (strings::FIRST_SUSPECTED, after(|crash| crash.suspected)),
        (strings::FIRST_DECLARED, after(|crash| crash.declared)),
        (strings::ALL_KNOW, after(|crash| crash.known)),
    ];
    let stage = |(name, after): (&'static str, Option<Tick>)| {
        let label = after.map_or_else(|| strings::NOT_YET.to_owned(), strings::seconds);
        html! { <div key={name} class={after.map(|_| "reached")}><dt>{ name }</dt><dd>{ dynamic_text(label) }</dd></div> }
    };
    html! {
        <section class="stages" aria-label={strings::STAGES}>
            <p>{ dynamic_text(strings::since(last)) }</p>
            if !views.deaths.is_empty() { <dl>{ for stages.into_iter().map(stage) }</dl> }
        </section>
    }
}

fn system(config: MembershipConfig, run: &MembershipRun) -> System {
    let (protocol, setup) = (config.protocol(), config.setup());
    let stored_values = Rc::new(move |at| stored_at(&protocol, &setup, at));
    System::new(super::LAB.title, run.experiment.clone(), MEMBERSHIP, stored_values)
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &MembershipConfig, viewport: Viewport) -> Html {
    let MembershipRun { experiment, views, .. } = MembershipRun::compute(config);
    let at = config.initial_playhead(experiment.recording.end());
    let state = ClusterState::at(&*experiment.recording, at);
    render(&Snapshot::new(&views, state, at), viewport.is_narrow, &ClusterControls::default())
}

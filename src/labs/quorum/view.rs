//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::sizes;
use super::run::{self, ClosedForm};
use super::settings::QuorumConfig;
use super::strings;
use super::tabs;
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::LEADERLESS;
use crate::lab_kit::sim::panels::stored_lines;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::widgets::hint;
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{ClusterView, static_cluster};
use crate::viz::playback::trace_index::TraceIndex;

lazy_view! { static ACTION_MENU: ReplayPage<QuorumConfig> = quorum_tabs::quorum_action_menu(tabs::action_menu); }
lazy_view! { static GUARANTEES: ReplayPage<QuorumConfig> = quorum_tabs::quorum_guarantees(tabs::guarantees); }
lazy_view! { static LAZY_TABS: ReplayPage<QuorumConfig> = quorum_tabs::quorum_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<QuorumConfig> = quorum_live::quorum_live(live::page); }

/// The quorum lab, in replay or live mode.
#[component]
pub fn QuorumLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <QuorumReplay {session} /> })
}

#[component]
fn QuorumReplay(ReplayProps { session }: &ReplayProps<QuorumConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), |(protocol, setup)| {
        vec![System::simulate(super::LAB.title, protocol.clone(), setup.clone(), protocol.n, LEADERLESS)]
    });
    let replay = use_replay_page(session, systems.clone());
    let (action_menu, guarantees, tabs) =
        (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&GUARANTEES), use_lazy_idle(&LAZY_TABS));
    let lines = cards(config, replay.playhead.at);
    // Render the verdicts first, so that the cluster view can mark their violations.
    let guarantees = guarantees.render(&replay);
    let stage = replay.cluster_view(
        &replay.systems[0],
        &lines,
        replay.layout.viewport.full_size(),
        action_menu.render(&replay),
    );
    let sliders = replay.memo("beside", quorum_controls);
    replay.view(PageSlots {
        class: "simulated quorum",
        aria_labels: [strings::STAGE, strings::SIZES],
        stage,
        controls: html! { <>{ sliders }{ guarantees }</> },
        below: tabs.render(&replay),
        ..PageSlots::default()
    })
}

/// Renders the N, W and R sliders and what they imply.
fn quorum_controls(replay: &ReplayPage<QuorumConfig>) -> Html {
    html! {
        <>
            { sizes(&replay.session) }
            { hint(strings::overlap_label(replay.config(), &ClosedForm::new(replay.config()))) }
        </>
    }
}

/// Returns the lines on each replica's card: its values, and a label if it is a spare.
fn cards(config: &QuorumConfig, at: Tick) -> Vec<Vec<String>> {
    let mut lines = stored_lines(&stored_at(&config.protocol(), &config.setup(), at));
    for spare in lines.iter_mut().skip(config.n.into()) {
        spare.insert(0, strings::SPARE.to_owned());
    }
    lines
}

/// Renders a scenario without interaction.
pub fn static_view(config: &QuorumConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let index = TraceIndex::new(experiment.recording.clone());
    let at = config.initial_playhead(index.end());
    let lines = cards(config, at);
    let view = ClusterView {
        index: &index,
        styles: LEADERLESS,
        holdings: &lines,
        size,
        violating: &experiment.violating_ops(),
        sites: None,
        label: super::LAB.title,
    };
    static_cluster(&view, at)
}

//! Page component of the single-leader lab: the cluster, with the main controls beside it and the tabs below.

use yew::prelude::*;

use super::controls::main_controls;
use super::settings::LeaderConfig;
use super::tabs;
use super::{run, strings};
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::SINGLE_LEADER;
use crate::lab_kit::sim::panels::stored_lines;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::widgets::hint;
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{ClusterView, static_cluster};
use crate::viz::playback::trace_index::TraceIndex;

type LeaderPage = ReplayPage<LeaderConfig>;

lazy_view! { static ACTION_MENU: LeaderPage = single_leader_tabs::single_leader_action_menu(tabs::action_menu); }
lazy_view! { static GUARANTEES: LeaderPage = single_leader_tabs::single_leader_guarantees(tabs::guarantees); }
lazy_view! { static LAZY_TABS: LeaderPage = single_leader_tabs::single_leader_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<LeaderConfig> = single_leader_live::single_leader_live(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn SingleLeaderLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <ReplayView {session} /> })
}

#[component]
fn ReplayView(ReplayProps { session }: &ReplayProps<LeaderConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| vec![system(config)]
    });
    let page = use_replay_page(session, systems);
    let (action_menu, guarantees, tabs) =
        (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&GUARANTEES), use_lazy_idle(&LAZY_TABS));
    let values = stored_lines(&(page.systems[0].stored_at)(page.playhead.at));
    // Run the checks first, because the visualisation marks the violations they find.
    let guarantees = guarantees.render(&page);
    let cluster =
        page.cluster_view(&page.systems[0], &values, page.layout.viewport.full_size(), action_menu.render(&page));
    let controls = page.memo("beside", side_panel);
    page.view(PageSlots {
        class: "simulated single-leader",
        aria_labels: [strings::VISUALISATION, strings::MAIN_CONTROLS],
        stage: cluster,
        controls: html! { <>{ controls }{ guarantees }</> },
        below: tabs.render(&page),
        ..PageSlots::default()
    })
}

/// Renders the main controls and the guarantee that they imply.
fn side_panel(page: &LeaderPage) -> Html {
    html! {
        <>
            { main_controls(&page.session) }
            { hint(strings::ack_guarantee(page.config())) }
        </>
    }
}

fn system(config: LeaderConfig) -> System {
    let experiment = run::unchecked(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::new(
        super::LAB.title,
        experiment,
        SINGLE_LEADER,
        std::rc::Rc::new(move |at| stored_at(&protocol, &setup, at)),
    )
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &LeaderConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let index = TraceIndex::new(experiment.recording.clone());
    let at = config.initial_playhead(index.end());
    let values = stored_lines(&stored_at(&config.protocol(), &config.setup(), at));
    let cluster = ClusterView {
        index: &index,
        styles: SINGLE_LEADER,
        holdings: &values,
        size,
        violating: &experiment.violating_ops(),
        sites: None,
        label: super::LAB.title,
    };
    static_cluster(&cluster, at)
}

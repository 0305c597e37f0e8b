//! The Raft lab's page: the servers and their logs, the safety rules beside them, and the tabs below.

use yew::prelude::*;

use super::settings::RaftConfig;
use super::snapshot::Snapshot;
use super::svg::{layout, render};
use super::tabs;
use super::{run, strings};
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::RAFT;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::stored_at;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::viz::cluster::controls::ClusterControls;
use crate::viz::cluster::{ClusterView, animated};
use crate::viz::playback::controls::caption;

type RaftPage = ReplayPage<RaftConfig>;

lazy_view! { static ACTION_MENU: RaftPage = raft_tabs::raft_action_menu(tabs::action_menu); }
lazy_view! { static GUARANTEES: RaftPage = raft_tabs::raft_guarantees(tabs::guarantees); }
lazy_view! { static TRIALS: RaftPage = raft_tabs::raft_trials(tabs::trials); }
lazy_view! { static LAZY_TABS: RaftPage = raft_tabs::raft_tabs(tabs::render_tabs); }

/// The safety rules shown beside the visualisation. The own-term rule is left out, because it matters only in a case
/// that takes four terms.
const RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority"];

lazy_view! { static LIVE_VIEW: Session<RaftConfig> = raft_live::raft_live(live::page); }

/// The Raft lab, in replay mode or live mode.
#[component]
pub fn RaftLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <ReplayView {session} /> })
}

#[component]
fn ReplayView(ReplayProps { session }: &ReplayProps<RaftConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| vec![system(config)]
    });
    let page = use_replay_page(session, systems);
    let (action_menu, guarantees) = (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&GUARANTEES));
    let (trials, tabs) = (use_lazy_idle(&TRIALS), use_lazy_idle(&LAZY_TABS));
    let rule_switches = page.memo("beside", |page| fields(&page.session, "rules", RULES));
    page.view(PageSlots {
        class: "simulated raft",
        aria_labels: [strings::VISUALISATION, strings::RULES],
        stage: visualisation(&page, action_menu.render(&page)),
        under: trials.render(&page),
        controls: html! { <>{ rule_switches }{ guarantees.render(&page) }</> },
        below: tabs.render(&page),
        ..PageSlots::default()
    })
}

/// Renders the visualisation with its animated messages, click selection and the selection's action menu.
fn visualisation(page: &RaftPage, menu: Html) -> Html {
    let (playhead, system) = (&page.playhead, &page.systems[0]);
    let (controls, is_tall) = (page.controls(system), page.layout.viewport.is_narrow);
    let snapshot = Snapshot::at(page.config(), playhead.at);
    let layout = layout(&snapshot, is_tall);
    let System { index, styles, sites, name, .. } = system;
    let cluster =
        ClusterView { index, styles, holdings: &[], size: layout.size, violating: &[], sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">
                { animated(&cluster, &layout, playhead, &controls, render(&snapshot, is_tall, &controls)) }
                { menu }
            </div>
            { caption(playhead, index) }
        </>
    }
}

fn system(config: RaftConfig) -> System {
    let experiment = run::unchecked(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::new(super::LAB.title, experiment, RAFT, std::rc::Rc::new(move |at| stored_at(&protocol, &setup, at)))
}

/// Renders a scenario as a static visualisation.
pub fn render_static(config: &RaftConfig, viewport: Viewport) -> Html {
    let at = match config.scenario().at {
        Some(at) => at,
        None => config.initial_playhead(run::unchecked(config).recording.end()),
    };
    render(&Snapshot::at(config, at), viewport.is_narrow, &ClusterControls::default())
}

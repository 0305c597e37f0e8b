//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::StoredValue;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side, Story};
use super::strings;
use super::tabs;
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::replay::{
    ReplayPage, ReplayProps, System, end, static_clusters, trace_indexes, use_lab_mode, use_replay_page,
};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings::{self as labels, stored_value};
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::ui::widgets::placeholder;
use crate::viz::cluster::MessageStyle;

type CapPage = ReplayPage<CapConfig>;

lazy_view! { static ACTION_MENU: CapPage = cap_tabs::cap_action_menu(tabs::action_menu); }
lazy_view! { static SCORES: CapPage = cap_tabs::cap_scores(tabs::scores); }
lazy_view! { static LAZY_TABS: CapPage = cap_tabs::cap_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<CapConfig> = cap_live::cap_live(live::page); }

/// The CAP lab, in replay or live mode.
#[component]
pub fn CapLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <CapReplay {session} /> })
}

#[component]
fn CapReplay(ReplayProps { session }: &ReplayProps<CapConfig>) -> Html {
    let config = &session.config;
    let run = use_memo((config.run_key(), config.show), |(config, show)| {
        CapRun::unchecked(&CapConfig { show: *show, ..config.clone() })
    });
    let systems = use_memo((*run).clone(), |run| systems(config, run));
    let replay = use_replay_page(session, systems);
    let (action_menu, scores, tabs) = (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&SCORES), use_lazy_idle(&LAZY_TABS));
    let settings = replay.memo("beside", |replay| fields(&replay.session, "", &["story", "side"]));
    // Render the scores first: that computes the verdicts, which the cluster views mark.
    let scores = scores.render(&replay);
    let views = html! { <>{ cluster_views(&replay, &run, action_menu.render(&replay)) }{ scores }</> };
    replay.view(PageSlots {
        class: "simulated cap side-by-side",
        aria_labels: [strings::STAGE, labels::SIDE_PANEL],
        stage: views,
        controls: settings,
        below: tabs.render(&replay),
        ..PageSlots::default()
    })
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (side_run, config) = (side.clone(), config.clone());
        let stored_at = Rc::new(move |at| side_run.stored_at(&config, at));
        System::new(strings::side(side.side), side.stats.experiment.clone(), message_styles(side.side), stored_at)
    };
    run.sides.iter().map(system).collect()
}

/// Renders the systems side by side. Actions apply to all of them, and the first shows the menu.
fn cluster_views(replay: &CapPage, run: &CapRun, menu: Html) -> Html {
    let menus = std::iter::once(menu).chain(std::iter::repeat_with(placeholder));
    let sides = run.sides.iter().zip(replay.systems.iter()).zip(menus);
    html! {
        <div class={format!("systems n{}", run.sides.len())}>
            { for sides.map(|((side, system), menu)| cluster_view(replay, side, system, menu)) }
        </div>
    }
}

fn cluster_view(replay: &CapPage, side: &SideRun, system: &System, menu: Html) -> Html {
    let (config, name) = (replay.config(), system.name);
    let lines = served_lines(side, config, replay.playhead.at);
    // The bank story is about the money, so show the total.
    let paid = (config.story == Story::Bank).then(|| {
        let [paid, deposited] = side.paid_out_of(replay.playhead.at);
        html! { <strong class={if paid > deposited { "paid bad" } else { "paid" }}>{ strings::paid(paid, deposited) }</strong> }
    });
    html! {
        <section key={name} class="system" aria-label={name}>
            <h2>
                { strings::heading(side.side) }
                { for paid }
                <small>{ strings::protocol(config, side.side) }</small>
            </h2>
            { replay.cluster_view(system, &lines, replay.layout.viewport.shared_size(config.nodes), menu) }
        </section>
    }
}

/// Returns the values that each replica serves, without hints.
fn served_lines(side: &SideRun, config: &CapConfig, at: Tick) -> Vec<Vec<String>> {
    let replica_lines = |(stored, _): &(Vec<StoredValue>, bool)| {
        stored.iter().filter(|entry| !entry.is_hint).map(stored_value).collect()
    };
    side.stored_at(config, at).iter().map(replica_lines).collect()
}

fn message_styles(side: Side) -> &'static [MessageStyle] {
    match side {
        Side::Cp | Side::Strong => CONSENSUS,
        _ => LEADERLESS,
    }
}

/// Renders a scenario without interaction.
pub fn static_view(config: &CapConfig, viewport: Viewport) -> Html {
    let run = CapRun::new(config);
    let systems = systems(config, &run);
    let at = config.initial_playhead(end(&trace_indexes(&systems)));
    let lines: Vec<_> = run.sides.iter().map(|side| served_lines(side, config, at)).collect();
    static_clusters(strings::STAGE, &systems, &lines, viewport, at)
}

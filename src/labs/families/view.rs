//! Page component of the replication strategies lab: the strategies side by side on one timeline, with the story beside
//! them and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::FamiliesRun;
use super::settings::FamiliesConfig;
use super::snapshot::Snapshot;
use super::strings;
use super::svg::{self, RenderOptions, layout, longest_wait};
use super::tabs;
use crate::lab_kit::layout::PageSlots;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::replay::{ReplayPage, ReplayProps, System, end, trace_indexes, use_lab_mode, use_replay_page};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings as labels;
use crate::platform::browser::IS_BROWSER;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::viewport::Viewport;
use crate::ui::widgets::placeholder;
use crate::viz::cluster::{ClusterView, animated, static_marks};

type FamiliesPage = ReplayPage<FamiliesConfig>;

lazy_view! { static ACTION_MENU: FamiliesPage = families_tabs::families_action_menu(tabs::action_menu); }
lazy_view! { static CHECKS: FamiliesPage = families_tabs::families_checks(tabs::run_checks); }
lazy_view! { static LAZY_TABS: FamiliesPage = families_tabs::families_tabs(tabs::render_tabs); }

lazy_view! { static LIVE_VIEW: Session<FamiliesConfig> = families_live::families_live(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn FamiliesLab() -> Html {
    use_lab_mode(&LIVE_VIEW, |session| html! { <ReplayView {session} /> })
}

#[component]
fn ReplayView(ReplayProps { session }: &ReplayProps<FamiliesConfig>) -> Html {
    let systems = use_memo(session.config.run_key(), |config| FamiliesRun::without_conflicts(config).systems(config));
    let page = use_replay_page(session, systems);
    let (action_menu, checks, tabs) = (use_lazy_idle(&ACTION_MENU), use_lazy_idle(&CHECKS), use_lazy_idle(&LAZY_TABS));
    // Run the checks first, because the visualisation marks the violations they find.
    let checks = checks.render(&page);
    let systems_view = html! { <>{ render_systems(&page, action_menu.render(&page)) }{ checks }</> };
    page.view(PageSlots {
        class: "simulated families side-by-side",
        aria_labels: [strings::VISUALISATION, labels::SIDE_PANEL],
        stage: systems_view,
        below: tabs.render(&page),
        ..PageSlots::default()
    })
}

/// Returns whether to use the compact layout, in which the data centres are side by side instead of stacked.
pub fn is_small(viewport: Viewport) -> bool {
    viewport.is_narrow || viewport.is_low
}

/// Renders the strategies side by side. Only the first has the action menu, but actions apply to all.
fn render_systems(page: &FamiliesPage, menu: Html) -> Html {
    let menus = std::iter::once(menu).chain(std::iter::repeat_with(placeholder));
    let longest = longest_wait(&page.systems);
    let sides = page.systems.iter().zip(menus);
    html! {
        <div class="systems n3">
            { for sides.map(|(system, menu)| render_system(page, system, longest, menu)) }
        </div>
    }
}

fn render_system(page: &FamiliesPage, system: &System, longest: Tick, menu: Html) -> Html {
    let (playhead, controls) = (&page.playhead, page.controls(system));
    let System { index, styles, name, .. } = system;
    let is_small = is_small(page.layout.viewport);
    let layout = layout(index.recording().n_clients(), is_small);
    let (snapshot, at) = (Snapshot::new(system, playhead.at), playhead.at);
    let options = RenderOptions { name, at, longest, is_small, controls: &controls, playhead: Some(playhead) };
    let cluster =
        ClusterView { index, styles, holdings: &[], size: layout.size, violating: &[], sites: None, label: name };
    // When prerendering, draw the in-flight messages into the SVG itself.
    let marks = if IS_BROWSER { placeholder() } else { static_marks(index, styles, &layout, at) };
    let svg = svg::render(&snapshot, &options, marks);
    html! {
        <section key={*name} class="system" aria-label={*name}>
            <h2>{ *name }</h2>
            <div class="with-menu">{ animated(&cluster, &layout, playhead, &controls, svg) }{ menu }</div>
        </section>
    }
}

/// Renders the static visualisation for a configuration.
pub fn static_view(config: &FamiliesConfig, viewport: Viewport) -> Html {
    let systems = FamiliesRun::compute(config).systems(config);
    let at = config.initial_playhead(end(&trace_indexes(&systems)));
    svg::render_all(&systems, at, is_small(viewport))
}

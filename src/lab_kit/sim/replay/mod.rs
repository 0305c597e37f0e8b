//! The replay page of a simulator lab: one or more systems with a shared playhead.
//!
//! A lab supplies the [`System`]s for its configuration and arranges the parts of its page. The parts themselves are
//! shared.

mod system;
mod tabs;

use std::rc::Rc;

use faultline_model::scenario::Action;
use yew::prelude::*;

use self::system::use_routine_filter;
pub use self::system::{System, end, fingerprint, static_clusters, trace_indexes};
use super::live_params;
use super::panels::forked;
use super::scenario::SimConfig;
use super::strings;
use crate::content;
use crate::lab_kit::controls::session_tools;
use crate::lab_kit::layout::{LabLayout, PageSlots, use_layout};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::{Story, use_autoplay, use_story};
use crate::ui::lazy::{LazyView, use_lazy_prefetch};
use crate::ui::memo::Memo;
use crate::ui::widgets::placeholder;
use crate::viz::cluster::controls::{ClusterControls, ControlsState, Menu, MenuOptions, Selection, action_controls};
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{ClusterView, cluster, selection_position};
use crate::viz::playback::controls::{caption, playback_controls};
use crate::viz::playback::{PlaySegment, Playhead, use_playhead};

/// Props of a lab's replay page.
#[derive(Properties, PartialEq)]
pub struct ReplayProps<C: SimConfig> {
    pub session: Session<C>,
}

/// Renders a lab in replay mode, or in the lazily loaded live mode if the URL asks for it.
#[hook]
pub fn use_lab_mode<C: SimConfig>(
    live_view: &'static LazyView<Session<C>>,
    render_replay: fn(Session<C>) -> Html,
) -> Html {
    let session = use_session::<C>();
    let live_view = use_lazy_prefetch(live_view, session.config.scenario().live.until.is_some());
    match session.config.scenario().live.until {
        Some(_) => live_view.render_or_spinner(&session),
        None => render_replay(session),
    }
}

/// State of a replay page.
#[derive(Clone)]
pub struct ReplayPage<C: SimConfig> {
    pub session: Session<C>,
    pub systems: Rc<Vec<System>>,
    pub playhead: Playhead,
    pub layout: LabLayout,
    selection: UseStateHandle<ControlsState>,
    story: Story<C>,
    /// Whether routine messages such as pings are shown.
    shows_routine: UseStateHandle<bool>,
}

/// Creates the state of a replay page for these systems.
#[hook]
pub fn use_replay_page<C: SimConfig>(session: &Session<C>, systems: Rc<Vec<System>>) -> ReplayPage<C> {
    let selection = use_state_eq(ControlsState::default);
    let on_pause = {
        let session = session.clone();
        Callback::from(move |at| session.update_view_state(move |config| config.scenario_mut().at = Some(at)))
    };
    let shows_routine = use_state(|| false);
    let systems = use_routine_filter(systems, *shows_routine);
    let indexes = trace_indexes(&systems);
    let playhead = use_playhead(&indexes, session.config.initial_playhead(end(&indexes)), &on_pause);
    let layout = use_layout(C::LAB).with_on_run(playhead.on_run());
    let story = use_story(session);
    let playhead = use_autoplay(&story, session, playhead);
    ReplayPage { session: session.clone(), systems, playhead, layout, selection, story, shows_routine }
}

// Free functions rather than generic methods, so that they are not monomorphised into every lab's chunk.

fn cluster_with_caption(
    system: &System,
    playhead: &Playhead,
    controls: &ClusterControls,
    (holdings, size): (&[Vec<String>], Size),
    menu: Html,
) -> Html {
    let System { index, styles, sites, name, .. } = system;
    let violating = system.experiment.violating_ops();
    let view = ClusterView { index, styles, holdings, size, violating: &violating, sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">{ cluster(&view, playhead, controls) }{ menu }</div>
            { caption(playhead, index) }
        </>
    }
}

fn stage_layout(
    [visualisations, under]: [Html; 2],
    timeline: Html,
    on_inject_fault: Callback<()>,
    tools: Html,
) -> Html {
    html! {
        <>
            { visualisations }
            <div class="under-picture">
                { timeline }
                <p class="deeds-of-lab">
                    <button type="button" onclick={on_inject_fault.reform(|_| ())}>{ strings::ACTIONS }</button>
                </p>
                { tools }
            </div>
            { under }
        </>
    }
}

impl<C: SimConfig> ReplayPage<C> {
    pub fn config(&self) -> &C {
        &self.session.config
    }

    /// Returns whether the page shows a step of the lab's story.
    pub fn is_in_story(&self) -> bool {
        self.story.is_active()
    }

    /// Renders the page, adding playback controls and the story to the lab's visualisations. `page.under` stays on the
    /// stage, so it is visible in presenter mode.
    pub fn view(&self, page: PageSlots) -> Html {
        let timeline = playback_controls(&self.playhead, &trace_indexes(&self.systems));
        let page = PageSlots {
            fingerprint: Some(&|| fingerprint(&self.systems)),
            stage: stage_layout([page.stage, page.under], timeline, self.inject_fault_callback(), self.tools()),
            under: Html::default(),
            story: self.story.view(&self.session, Some(&self.playhead), self.start_live_callback()),
            ..page
        };
        self.layout.view(&self.session, page)
    }

    /// Returns the selection controls for a system. With several systems, selecting a message selects its link instead,
    /// because a message belongs to only one run.
    pub fn controls(&self, system: &System) -> ClusterControls {
        let (setter, index, n_systems) = (self.selection.setter(), system.index.clone(), self.systems.len());
        let shared = move |selected: Selection| match selected {
            Selection::Message(message) if n_systems > 1 => {
                let journey = index.recording().journeys().get(message.0 as usize)?;
                Some(Selection::Link(journey.from, journey.to))
            }
            other => Some(other),
        };
        let state = ControlsState { selected: self.selection.selected.and_then(&shared), ..*self.selection };
        // During the story, clicking a server crashes it and switches to live mode.
        let in_story = self.is_in_story().then(|| self.session.clone());
        let is_first = state.selected.is_none();
        ClusterControls::new(
            state,
            Callback::from(move |next: ControlsState| {
                if let (Some(session), Some(Selection::Replica(server)), true) = (&in_story, next.selected, is_first) {
                    return session.edit(live_params::initial_config_with(Action::Crash(server)));
                }
                setter.set(ControlsState { selected: next.selected.and_then(&shared), ..next });
            }),
        )
    }

    /// Renders a system's cluster at the playhead. `holdings` are the lines on the replicas' cards, and `menu` is the
    /// action menu of the selection.
    pub fn cluster_view(&self, system: &System, holdings: &[Vec<String>], size: Size, menu: Html) -> Html {
        cluster_with_caption(system, &self.playhead, &self.controls(system), (holdings, size), menu)
    }

    /// Returns a callback that switches to live mode.
    fn start_live_callback(&self) -> Callback<()> {
        let session = self.session.clone();
        Callback::from(move |()| session.edit(live_params::initial_config()))
    }

    /// Returns a callback that opens the first server's menu. During the story it switches to live mode instead, where
    /// the effect of a fault on clients is visible.
    fn inject_fault_callback(&self) -> Callback<()> {
        if self.is_in_story() {
            return self.start_live_callback();
        }
        let selection = self.selection.clone();
        Callback::from(move |()| {
            let selected = selection.selected.or(Some(Selection::Replica(0)));
            selection.set(ControlsState { selected, ..*selection });
        })
    }

    /// Renders the action menu next to the selection in the first cluster view, which has the given size.
    pub fn action_menu(&self, options: &MenuOptions, size: Size, hint: Html) -> Html {
        let Some(system) = self.systems.first() else { return placeholder() };
        let System { index, styles, sites, name, .. } = system;
        let view = ClusterView { index, styles, holdings: &[], size, violating: &[], sites: *sites, label: name };
        self.action_menu_at(options, &|chosen| selection_position(&view, chosen, self.playhead.at), hint)
    }

    /// Like [`Self::action_menu`], for a lab's own visualisation. `position_of` returns the selection's position in
    /// percent of its width and height.
    pub fn action_menu_at(
        &self,
        options: &MenuOptions,
        position_of: &dyn Fn(Selection) -> (i32, i32),
        hint: Html,
    ) -> Html {
        let Some(system) = self.systems.first() else { return placeholder() };
        let controls = self.controls(system);
        if controls.partition().is_none() && controls.selected().is_none() {
            return placeholder();
        }
        let (session, playhead) = (self.session.clone(), self.playhead.clone());
        let on_action = Callback::from(move |action: Action| {
            let (playhead, at) = (playhead.clone(), playhead.at);
            // Play the consequences at once.
            playhead.request_segment(PlaySegment { from: Some(at), until: None, lasts_ms: None });
            session.change(false, move |config| {
                let scenario = config.scenario_mut();
                scenario.steps = forked(&scenario.steps, &playhead, action);
                scenario.at = Some(at);
            });
        });
        let choices =
            html! { <>{ action_controls(&system.index, &self.playhead, &controls, options, &on_action) }{ hint }</> };
        // The menu must not cover the cluster while the user draws a partition.
        let chosen = controls.selected().filter(|_| controls.partition().is_none());
        let position_of = chosen.map(position_of);
        html! { <Menu {controls} position={position_of}>{ choices }</Menu> }
    }

    /// Renders undo, redo and reset, hidden until the first change.
    fn tools(&self) -> Html {
        let is_new = !self.session.can_undo && !self.session.can_redo;
        html! { <p class="tools" hidden={is_new}>{ session_tools(&self.session, strings::RESET) }</p> }
    }

    /// Memoises a view that depends on the runs but not on the playhead.
    pub fn memo(&self, name: &str, view: impl Fn(&ReplayPage<C>) -> Html + 'static) -> Html {
        let (has_lessons, is_narrow) = (content::exercises(C::LAB).is_some(), self.layout.viewport.is_narrow);
        let memo_key = format!("{name}?{} {has_lessons} {is_narrow}", self.session.memo_key());
        let page = self.clone();
        html! { <Memo {memo_key} view={Callback::from(move |()| view(&page))} /> }
    }
}

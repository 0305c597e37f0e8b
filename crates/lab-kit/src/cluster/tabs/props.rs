//! [`ClusterTabProps`]: the state of a simulator lab's page, as its lazily loaded tabs and fault menu see it.

use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_ui::memo::{Memo, MemoKey};
use faultline_ui::widgets::placeholder;
use faultline_viz::cluster::view_model::ClusterRun;
use faultline_viz::fault_menu::{ClusterControls, ControlsState, Menu, MenuOptions, Selection, action_controls};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use crate::cluster::finite::system::System;
use crate::layout::LabLayout;
use crate::page_state::session::Session;
use crate::scenario::SimConfig;

/// State of a simulator lab's page.
#[derive(Clone)]
pub struct ClusterTabProps<C: SimConfig> {
    /// In a live run, its configuration has the values at the playhead.
    pub session: Session<C>,
    pub run: PageRun<C>,
    pub playhead: Playhead,
    pub layout: LabLayout,
    pub selection: UseStateHandle<ControlsState>,
    /// Whether routine messages such as pings are shown in the timeline and the log.
    pub shows_routine: UseStateHandle<bool>,
}

/// The run on screen, which is the only one that the tabs see.
#[derive(Clone)]
pub enum PageRun<C> {
    Live(LivePart<C>),
    /// A scenario's run under each of the systems.
    Finite(Rc<Vec<System>>),
}

/// A live run and how far it has advanced.
#[derive(Clone)]
pub struct LivePart<C> {
    /// The configuration with its initial settings and all its timed changes.
    pub config: C,
    pub run: ClusterRun,
    /// Where the run had got to before the user rewound it, or zero.
    pub rewound_from: Tick,
}

impl<C: SimConfig> ClusterTabProps<C> {
    pub fn config(&self) -> &C {
        &self.session.config
    }

    pub fn live(&self) -> Option<&LivePart<C>> {
        match &self.run {
            PageRun::Live(live) => Some(live),
            PageRun::Finite(_) => None,
        }
    }

    /// Returns the finished runs, of which a live run has none.
    pub fn systems(&self) -> &[System] {
        match &self.run {
            PageRun::Live(_) => &[],
            PageRun::Finite(systems) => systems,
        }
    }

    /// Returns the finished run of a lab that has one system, or `None` in a live run.
    pub fn system(&self) -> Option<&System> {
        self.systems().first()
    }

    /// Returns the selection controls for a system. With several systems, selecting a message selects its link instead,
    /// because a message belongs to only one run.
    pub fn controls(&self, system: &System) -> ClusterControls {
        let setter = self.selection.setter();
        let index = system.index.clone();
        let n_systems = self.systems().len();
        let shared = move |selected: Selection| match selected {
            Selection::Message(message) if n_systems > 1 => {
                let record = index.recording().messages().get(message.0 as usize)?;
                Some(Selection::Link(record.from, record.to))
            }
            other => Some(other),
        };
        let state = ControlsState { selected: self.selection.selected.and_then(&shared), ..*self.selection };
        let on_change = move |next: ControlsState| {
            setter.set(ControlsState { selected: next.selected.and_then(&shared), ..next });
        };
        ClusterControls::new(state, Callback::from(on_change))
    }

    /// Returns a callback that forks the finite scenario with an action at the playhead.
    pub fn on_action(&self) -> Callback<Action> {
        let session = self.session.clone();
        Callback::from(move |action| session.inject(action))
    }

    /// Renders the menu of faults and requests for the selection in a finite scenario, followed by `more`.
    pub fn action_menu(&self, options: &MenuOptions, more: Html) -> Html {
        let Some(system) = self.system() else { return placeholder() };
        let controls = self.controls(system);
        if controls.partition().is_none() && controls.selected().is_none() {
            return placeholder();
        }
        let actions = action_controls(&system.index, &self.playhead, &controls, options, &self.on_action());
        html! { <Menu {controls}><>{ actions }{ more }</></Menu> }
    }

    /// Memoises a view that depends on the runs but not on the playhead.
    pub fn memo(&self, view: impl Fn(&ClusterTabProps<C>) -> Html + 'static) -> Html {
        let memo_key = MemoKey::new((self.session.memo_key(), self.layout.viewport.is_narrow));
        let page = self.clone();
        html! { <Memo {memo_key} view={Callback::from(move |()| view(&page))} /> }
    }
}

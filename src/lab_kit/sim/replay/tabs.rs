//! The tabs that every simulator lab has in replay mode: the space-time diagram, the event log and the step editor.

use std::rc::Rc;

use faultline_model::scenario::Step;
use yew::prelude::*;

use super::{ReplayPage, System, fingerprint};
use crate::lab_kit::sim::panels::stored_details;
use crate::lab_kit::sim::scenario::{SimConfig, missing_replica_warnings};
use crate::lab_kit::sim::step_editor::steps_editor;
use crate::lab_kit::sim::strings;
use crate::lab_kit::tabs::{SETTINGS_TAB, TabSet, dynamic_tab};
use crate::ui::widgets::{client_only, panel, placeholder};
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{legend, summary};
use crate::viz::event_log::event_log;
use crate::viz::playback::controls::speed_select;
use crate::viz::replica_table::replica_table;
use crate::viz::space_time::space_time;

/// The ids of the logs, from left to right.
const LOGS: [&str; 3] = ["log", "log-2", "log-3"];
/// The width of a space-time diagram: alone, beside another one, and on a narrow page.
const DIAGRAM_WIDTHS: [i32; 3] = [1_180, 560, 340];

impl<C: SimConfig> ReplayPage<C> {
    /// Renders the lab's own tabs from `props`, with the shared tabs inserted before its settings tab.
    pub fn tabs<V>(&self, props: V, tab_set: &TabSet<V>) -> Html {
        self.tabs_with_key(props, tab_set, &self.session.memo_key())
    }

    /// Like [`Self::tabs`], for tabs that depend on more than the settings. `memo_key` must cover all their inputs.
    pub fn tabs_with_key<V>(&self, props: V, tab_set: &TabSet<V>, memo_key: &str) -> Html {
        let (page, props, report) = (Rc::new(self.clone()), Rc::new(props), tab_set.report);
        let common = [
            dynamic_tab("drawer-diagram", strings::SPACE_TIME, Self::diagram),
            dynamic_tab("drawer-log", strings::LOG_AND_STEPS, Self::log_and_steps),
        ];
        let mut all = self.layout.render_contents(&props, tab_set.tabs, memo_key);
        let settings = all.pop_if(|last| last.id == SETTINGS_TAB);
        all.extend(self.layout.render_contents(&page, &common, memo_key));
        all.extend(settings);
        self.layout.tab_bar(all, Box::new(move || page.permalink_query()), Box::new(move || report(&props)))
    }

    /// Returns the permalink query for the current playhead.
    fn permalink_query(&self) -> String {
        let mut config = self.config().clone();
        config.scenario_mut().at = Some(self.playhead.at);
        config.to_permalink_query(&fingerprint(&self.systems))
    }

    fn diagram(&self) -> Html {
        client_only(|| html! { <>{ self.space_time_panel() }{ speed_select(&self.playhead) }{ self.legends() }</> })
    }

    fn log_and_steps(&self) -> Html {
        client_only(|| {
            html! {
                <div class="panels">
                    <div class="column">{ self.logs() }</div>
                    <div class="column">{ self.stored_values() }{ self.steps() }</div>
                </div>
            }
        })
    }

    /// Renders the space-time diagrams.
    fn space_time_panel(&self) -> Html {
        let width =
            DIAGRAM_WIDTHS[if self.layout.viewport.is_narrow { 2 } else { usize::from(self.systems.len() > 1) }];
        let diagram = |system: &System, _: &'static str| {
            space_time(&system.index, system.styles, &self.playhead, &self.controls(system), width)
        };
        panel(
            "through-time",
            strings::SPACE_TIME,
            vec![routine_checkbox(&self.systems, &self.shows_routine), self.per_system(diagram)],
        )
    }

    /// Renders each system's message legend.
    fn legends(&self) -> Html {
        let system_legend =
            |system: &System| html! { <div key={system.name}><h3>{ system.name }</h3>{ legend(system.styles) }</div> };
        let legends = self.systems.iter().map(system_legend);
        html! { <details class="legends"><summary>{ strings::LEGEND }</summary>{ for legends }</details> }
    }

    /// Renders the event logs.
    fn logs(&self) -> Html {
        let log = |system: &System, id| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let (index, playhead) = (&system.index, &self.playhead);
            html! { <>{ summary(index, playhead.at) }{ event_log(id, name, index, playhead) }</> }
        };
        panel(
            "log-panel",
            strings::LOG,
            vec![routine_checkbox(&self.systems, &self.shows_routine), self.per_system(log)],
        )
    }

    /// Renders the replicas' stored values at the playhead.
    fn stored_values(&self) -> Html {
        panel("held", strings::STORED, vec![self.tables()])
    }

    fn tables(&self) -> Html {
        let table = |system: &System, _: &'static str| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let state = ClusterState::at(system.index.recording(), self.playhead.at);
            replica_table(name, &state, &stored_details(&(system.stored_at)(self.playhead.at)))
        };
        self.per_system(table)
    }

    /// Renders the step editor.
    fn steps(&self) -> Html {
        let session = self.session.clone();
        let on_steps = Callback::from(move |(steps, is_gesture): (Vec<Step>, bool)| {
            session.change(is_gesture, move |config| config.scenario_mut().steps = steps);
        });
        let n_replicas = self.config().n_replicas();
        let validate = Rc::new(move |steps: &[Step]| missing_replica_warnings(steps, n_replicas));
        let editor = steps_editor(&self.config().scenario().steps, &self.playhead, validate, &on_steps);
        panel("steps-panel", strings::STEPS, vec![editor])
    }

    /// Renders `part` for each system, under the system's name if there are several.
    fn per_system(&self, part: impl Fn(&System, &'static str) -> Html) -> Html {
        match self.systems.as_slice() {
            [only] => part(only, LOGS[0]),
            several => {
                let part = |(system, id): (&System, &'static str)| {
                    html! { <div key={system.name}><h3>{ system.name }</h3>{ part(system, id) }</div> }
                };
                html! { <div class="beside-systems">{ for several.iter().zip(LOGS).map(part) }</div> }
            }
        }
    }
}

/// Renders the "Show pings" checkbox, if any run has routine messages.
fn routine_checkbox(systems: &[System], shows_routine: &UseStateHandle<bool>) -> Html {
    if !**shows_routine && !systems.iter().any(|system| system.index.hides_messages()) {
        return placeholder();
    }
    let onchange = {
        let shows_routine = shows_routine.clone();
        Callback::from(move |_: Event| shows_routine.set(!*shows_routine))
    };
    html! {
        <label class="check">
            <input type="checkbox" checked={**shows_routine} {onchange} />{ " " }{ strings::SHOW_PINGS }
        </label>
    }
}

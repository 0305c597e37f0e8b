//! The tabs that every simulator lab has in replay mode: the space-time diagram, the event log and the step editor.

use std::rc::Rc;

use faultline_model::scenario::Step;
use yew::prelude::*;

use super::{Scene, System, fingerprint};
use crate::lab_kit::sim::panels::held_details;
use crate::lab_kit::sim::scenario::{Scripted, missing};
use crate::lab_kit::sim::step_editor::steps_editor;
use crate::lab_kit::sim::strings;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, moving_drawer};
use crate::ui::widgets::{nothing, once_running, panel};
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{legend, summary};
use crate::viz::event_log::event_log;
use crate::viz::playback::controls::speed;
use crate::viz::replica_table::replica_table;
use crate::viz::space_time::space_time;

/// The ids of the logs, from left to right.
const LOGS: [&str; 3] = ["log", "log-2", "log-3"];
/// The width of a space-time diagram: alone, beside another one, and on a narrow page.
const DIAGRAM_WIDTHS: [i32; 3] = [1_180, 560, 340];

impl<C: Scripted> Scene<C> {
    /// Renders the lab's own tabs from `props`, with the shared tabs inserted before its settings tab.
    pub fn drawers<V>(&self, visit: V, panels: &Panels<V>) -> Html {
        self.drawers_of(visit, panels, &self.session.stamp())
    }

    /// Like [`Self::tabs`], for tabs that depend on more than the settings. `memo_key` must cover all their inputs.
    pub fn drawers_of<V>(&self, visit: V, panels: &Panels<V>, stamp: &str) -> Html {
        let (scene, visit, report) = (Rc::new(self.clone()), Rc::new(visit), panels.report);
        let common = [
            moving_drawer("drawer-diagram", strings::THROUGH_TIME, Self::diagram),
            moving_drawer("drawer-log", strings::LOG_AND_STEPS, Self::log_and_steps),
        ];
        let mut all = self.frame.fill(&visit, panels.drawers, stamp);
        let settings = all.pop_if(|last| last.id == SETTINGS_DRAWER);
        all.extend(self.frame.fill(&scene, &common, stamp));
        all.extend(settings);
        self.frame.offer(all, Box::new(move || scene.link()), Box::new(move || report(&visit)))
    }

    /// Returns the permalink query for the current playhead.
    fn link(&self) -> String {
        let mut config = self.config().clone();
        config.script_mut().at = Some(self.playhead.at);
        config.to_signed_query(&fingerprint(&self.systems))
    }

    fn diagram(&self) -> Html {
        once_running(|| html! { <>{ self.through_time() }{ speed(&self.playhead) }{ self.legends() }</> })
    }

    fn log_and_steps(&self) -> Html {
        once_running(|| {
            html! {
                <div class="panels">
                    <div class="column">{ self.logs() }</div>
                    <div class="column">{ self.held() }{ self.steps() }</div>
                </div>
            }
        })
    }

    /// Renders the space-time diagrams.
    fn through_time(&self) -> Html {
        let width = DIAGRAM_WIDTHS[if self.frame.room.is_narrow { 2 } else { usize::from(self.systems.len() > 1) }];
        let diagram = |system: &System, _: &'static str| {
            space_time(&system.film, system.kinds, &self.playhead, &self.desk(system), width)
        };
        panel(
            "through-time",
            strings::THROUGH_TIME,
            vec![routine(&self.systems, &self.has_routine), self.renderings(diagram)],
        )
    }

    /// Renders each system's message legend.
    fn legends(&self) -> Html {
        let of_system =
            |system: &System| html! { <div key={system.name}><h3>{ system.name }</h3>{ legend(system.kinds) }</div> };
        let legends = self.systems.iter().map(of_system);
        html! { <details class="legends"><summary>{ strings::LEGEND }</summary>{ for legends }</details> }
    }

    /// Renders the event logs.
    fn logs(&self) -> Html {
        let log = |system: &System, id| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let (film, playhead) = (&system.film, &self.playhead);
            html! { <>{ summary(film, playhead.at) }{ event_log(id, name, film, playhead) }</> }
        };
        panel("log-panel", strings::LOG, vec![routine(&self.systems, &self.has_routine), self.renderings(log)])
    }

    /// Renders the replicas' stored values at the playhead.
    fn held(&self) -> Html {
        panel("held", strings::HELD, vec![self.tables()])
    }

    fn tables(&self) -> Html {
        let table = |system: &System, _: &'static str| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let state = ClusterState::at(system.film.recording(), self.playhead.at);
            replica_table(name, &state, &held_details(&(system.held_at)(self.playhead.at)))
        };
        self.renderings(table)
    }

    /// Renders the step editor.
    fn steps(&self) -> Html {
        let session = self.session.clone();
        let on_steps = Callback::from(move |(steps, is_gesture): (Vec<Step>, bool)| {
            session.change(is_gesture, move |config| config.script_mut().steps = steps);
        });
        let n_replicas = self.config().n_replicas();
        let objects = Rc::new(move |steps: &[Step]| missing(steps, n_replicas));
        let editor = steps_editor(&self.config().script().steps, &self.playhead, objects, &on_steps);
        panel("steps-panel", strings::STEPS, vec![editor])
    }

    /// Renders `part` for each system, under the system's name if there are several.
    fn renderings(&self, part: impl Fn(&System, &'static str) -> Html) -> Html {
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
fn routine(systems: &[System], has_routine: &UseStateHandle<bool>) -> Html {
    if !**has_routine && !systems.iter().any(|system| system.film.is_abridged()) {
        return nothing();
    }
    let onchange = {
        let has_routine = has_routine.clone();
        Callback::from(move |_: Event| has_routine.set(!*has_routine))
    };
    html! {
        <label class="check">
            <input type="checkbox" checked={**has_routine} {onchange} />{ " " }{ strings::SHOW_PINGS }
        </label>
    }
}

//! The tabs of a simulator lab: its own sections, and the space-time diagram, the event log and the step editor.

pub mod client_stats;
pub mod comparison;
pub mod conflicts;
pub mod counterexample;
mod live_sections;
pub mod panels;
pub mod props;
pub mod step_editor;
pub mod strings;
pub mod violations;

use std::rc::Rc;

use faultline_model::sim::scenario::Step;
use faultline_platform::content::Exercise;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{client_only, hint, panel, placeholder};
use faultline_viz::cluster::view_model::{ClusterRun, NEVER};
use faultline_viz::event_log::event_log;
use faultline_viz::fault_state::ClusterState;
use faultline_viz::names::Names;
use faultline_viz::replica_table::replica_table;
use faultline_viz::space_time::{LazyPanel, diagram_width, with_playhead};
use faultline_viz::strings::summary_at;
use yew::prelude::*;

use self::panels::stored_details;
use self::props::{ClusterTabProps, LivePart};
use self::step_editor::steps_editor;
use super::finite::system::{System, fingerprint};
use super::page::events::{live_events, replay};
use super::{ClusterLab, GoalContext, live_report, unaided_counts};
use crate::controls::lockable::lockable;
use crate::frame::tabs::{RenderedSection, Section, TabSet, dynamic_section, goal_section};
use crate::goals::Judge;
use crate::layout::Tab;
use crate::layout::run_handle::RunDescription;
use crate::page_state::{FAULTS_KEY, scene};
use crate::scenario::{SimConfig, missing_replica_warnings};
use crate::sections::history_link;

/// The ids of the logs, from left to right.
const LOGS: [&str; 3] = ["log", "log-2", "log-3"];

impl<C: ClusterLab> ClusterTabProps<C> {
    /// Renders the lab's own sections from `props`, followed by the shared ones.
    pub fn tabs<V>(&self, props: V, tab_set: &TabSet<V>) -> Html {
        self.tabs_with_key(props, tab_set, &self.session.memo_key())
    }

    /// Like [`Self::tabs`], for tabs that depend on more than the settings. `memo_key` must cover all their inputs.
    pub fn tabs_with_key<V>(&self, props: V, tab_set: &TabSet<V>, memo_key: &MemoKey) -> Html {
        let props = Rc::new(props);
        let is_live = self.live().is_some();
        let own = tab_set.sections.iter().filter(|section| !is_live || section.is_also_live);
        let mut sections = self.layout.render_sections(&props, own, memo_key);
        if is_live {
            // A lab's own sections describe other runs than the live one, so they follow it.
            let own = std::mem::replace(&mut sections, self.live_sections(memo_key));
            sections.extend(own);
        } else {
            sections.extend(self.finite_sections(memo_key));
        }

        let of_settings = tab_set.judge(&props, memo_key);
        let judge = match self.live() {
            Some(live) => self.live_judge(live, &of_settings),
            None => of_settings,
        };

        let report = tab_set.report;
        self.layout.tab_bar(sections, self.description(move || report(&props)), judge)
    }

    /// Returns what sharing and the story editor get of the run. `own_report` is used if no live run gives a report.
    fn description(&self, own_report: impl Fn() -> String + 'static) -> RunDescription {
        let page = Rc::new(self.clone());
        let linked = page.clone();
        let reported = page.clone();

        // The run on screen is simulated ahead of the playhead, so its sentences depend on what is yet to happen.
        let report = move || reported.live_config().as_ref().and_then(live_report).unwrap_or_else(&own_report);
        let mut description = RunDescription::new(move || linked.permalink_query(), report);

        if let Some(LivePart { config, run, .. }) = self.live().cloned() {
            description.events = Some(Rc::new(move |since| live_events(&config, &run, since)));
            description.replay = Some(replay::<C>);
            description.unaided_counts =
                Some(Rc::new(move || page.live_config().iter().flat_map(unaided_counts).collect()));
        }
        description
    }

    /// Returns the judge of a live run, which counts from the start of a goal's scene up to the playhead.
    /// `of_settings` judges the settings at the playhead.
    fn live_judge(&self, LivePart { run, rewound_from, .. }: &LivePart<C>, of_settings: &Judge) -> Judge {
        let ClusterRun { model, actions, stale_from, .. } = run.clone();
        // The run is about to be recomputed from `stale_from` on.
        let now = self.playhead.at.max(*rewound_from).min(stale_from);
        let of_settings = of_settings.clone();
        let vocabulary = of_settings.vocabulary();
        let condition = move |name: &str, value: &str| {
            vocabulary().is_also_live(name).then(|| of_settings.condition(name, value))?
        };
        let time_scale = self.config().strings().time_scale;
        let attempt = move |goal: &Exercise, name: &str| {
            let counter = C::COUNTERS.iter().find(|counter| counter.name == name)?;
            let context = GoalContext { model: &model, actions: &actions, since: scene::end_time(&goal.scene)?, now };
            Some(counter.attempt(&context, time_scale))
        };
        Judge::Live { attempt: Rc::new(attempt), condition: Rc::new(condition), vocabulary }
    }

    /// Returns the permalink query for the playhead at the moment of the call.
    fn permalink_query(&self) -> String {
        if let Some(config) = self.live_config() {
            return config.to_permalink_query(&super::fingerprint(&config));
        }
        let mut config = self.config().clone();
        config.scenario_mut().at = Some(self.playhead.now());
        config.to_permalink_query(&fingerprint(self.systems()))
    }

    /// Returns the configuration that replays the live run so far, or `None` in a finite scenario.
    fn live_config(&self) -> Option<C> {
        let LivePart { config, rewound_from, .. } = self.live()?;
        let at = self.playhead.now();
        let is_paused = self.session.mode().runs_on() && !self.playhead.latest().is_playing;

        let mut config = config.clone();
        let scenario = config.scenario_mut();
        scenario.live.until = Some(at.max(*rewound_from));
        scenario.at = (is_paused || at < *rewound_from).then_some(at);
        Some(config)
    }

    /// Renders the sections that every live run has.
    fn live_sections(&self, memo_key: &MemoKey) -> Vec<RenderedSection> {
        let timeline = dynamic_section(Tab::Run, "Timeline", |page: &Self| page.live_section(live_sections::timeline));
        let log = dynamic_section(Tab::Run, "Guarantees · Log", |page: &Self| {
            page.live_section(live_sections::guarantees_and_log)
        });
        self.shared_sections([timeline, log], memo_key)
    }

    /// Renders a section about the live run. It follows the playhead, so it is rendered only while its tab is open.
    fn live_section(&self, view: fn(&live_sections::LiveRunView) -> Html) -> Html {
        let Some(live) = self.live() else { return placeholder() };
        if !self.layout.is_open(Tab::Run) {
            return placeholder();
        }
        let run = &live.run;
        let at = self.playhead.at;
        // The sections read only who takes part, so the wide layout serves on any screen.
        let is_narrow = false;
        let layouts =
            (0..run.model.panels.len()).map(|panel| self.config().layout(&run.model, panel, at, is_narrow)).collect();
        view(&live_sections::LiveRunView {
            run,
            layouts,
            at,
            viewport: self.layout.viewport,
            strings: self.config().strings(),
            rows_of_systems: self.config().rows_of_systems(),
            describe_change: C::describe_change,
            liveness: C::liveness,
        })
    }
}

impl<C: SimConfig> ClusterTabProps<C> {
    /// Renders the sections that every finite scenario has.
    pub fn finite_sections(&self, memo_key: &MemoKey) -> Vec<RenderedSection> {
        let timeline = dynamic_section(Tab::Run, "Timeline", Self::diagram);
        self.shared_sections([timeline, dynamic_section(Tab::Run, "Log", Self::log_and_steps)], memo_key)
    }

    /// Renders the links to the histories and a goal's step editor, followed by `details`.
    fn shared_sections(&self, details: [Section<Self>; 2], memo_key: &MemoKey) -> Vec<RenderedSection> {
        let first = [dynamic_section(Tab::Run, "", Self::history_links), goal_section(Self::brought_steps)];
        self.layout.render_sections(&Rc::new(self.clone()), first.iter().chain(&details), memo_key)
    }

    /// Renders a link to each system's history so far. It follows the playhead, so only an open tab has it.
    fn history_links(&self) -> Html {
        if !self.layout.is_open(Tab::Run) {
            return placeholder();
        }
        let (runs, until): (Vec<_>, _) = match self.live() {
            Some(LivePart { run, rewound_from, .. }) => {
                // A title may go on to describe its system.
                let titles = run.model.panels.iter().filter_map(|panel| panel.title.split(':').next());
                let operations = run.model.traces.iter().map(|trace| trace.operations());
                (titles.zip(operations).collect(), self.playhead.at.max(*rewound_from))
            }
            None => (self.systems().iter().map(|it| (it.name, it.experiment.recording.operations())).collect(), NEVER),
        };
        history_link::links(C::LAB, &runs, until)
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

    /// Renders the space-time diagrams. A closed tab has them too, because they can be saved as images.
    fn diagram(&self) -> Html {
        let width = diagram_width(self.layout.viewport.is_narrow);
        let diagram = |system: &System, _: &'static str| {
            let drawn = system.clone();
            let panel = self.playhead.cached(MemoKey::new(Identity::of(&system.index)), || {
                LazyPanel::new(Box::new(move || drawn.panel(&drawn.responses())))
            });
            with_playhead(&system.index, panel, &self.playhead, &self.controls(system), width)
        };
        client_only(|| {
            let parts = vec![routine_checkbox(self.systems(), &self.shows_routine), self.per_system(diagram)];
            panel("through-time", strings::SPACE_TIME, parts)
        })
    }

    /// Renders the event logs.
    fn logs(&self) -> Html {
        let log = |system: &System, id| {
            let name = if self.systems().len() > 1 { system.name } else { "" };
            let index = &system.index;
            let playhead = &self.playhead;
            html! { <><p class="summary">{ summary_at(index, playhead.at) }</p>{ event_log(id, name, index, playhead) }</> }
        };
        panel(
            "log-panel",
            strings::LOG,
            vec![routine_checkbox(self.systems(), &self.shows_routine), self.per_system(log)],
        )
    }

    /// Renders the replicas' stored values at the playhead.
    fn stored_values(&self) -> Html {
        panel("held", strings::STORED, vec![self.tables()])
    }

    fn tables(&self) -> Html {
        let table = |system: &System, _: &'static str| {
            let name = if self.systems().len() > 1 { system.name } else { "" };
            let state = ClusterState::from_index(&system.index, self.playhead.at);
            let names = Names::of(system.index.recording());
            replica_table(name, names, &state, &stored_details(&system.experiment.stored_at(self.playhead.at), names))
        };
        self.per_system(table)
    }

    /// Renders the step editor in its tab, unless the open goal has brought it.
    fn steps(&self) -> Html {
        if self.session.is_brought(FAULTS_KEY) {
            return placeholder();
        }
        panel("steps-panel", strings::STEPS, vec![self.steps_editor()])
    }

    /// Renders the step editor below a goal that needs it.
    fn brought_steps(&self) -> Html {
        if !self.session.is_brought(FAULTS_KEY) || self.live().is_some() {
            return placeholder();
        }

        html! {
            <details class="steps-panel" data-setting={FAULTS_KEY} aria-label={strings::STEPS}>
                <summary>{ "Edit the requests and faults" }</summary>
                { self.steps_editor() }
            </details>
        }
    }

    fn steps_editor(&self) -> Html {
        let session = self.session.clone();
        let on_steps = Callback::from(move |(steps, undo_step): (Vec<Step>, UndoStep)| {
            session.change(undo_step, move |config| config.scenario_mut().steps = steps);
        });
        let n_replicas = self.config().n_replicas();
        let validate = Rc::new(move |steps: &[Step]| missing_replica_warnings(steps, n_replicas));
        let editor = steps_editor(&self.config().scenario().steps, &self.playhead, validate, &on_steps);

        let names = Names::of(self.systems()[0].index.recording());
        let [first, second] = [0, 1].map(|server| names.server(server));
        let key = format!("Times are in ms. c0 is Ana and c1 is Ben; r0 is server {first}, r1 is {second}, and so on.");
        html! { <>{ hint(key) }{ lockable(FAULTS_KEY, editor) }</> }
    }

    /// Renders `part` for each system, under the system's name if there are several.
    fn per_system(&self, part: impl Fn(&System, &'static str) -> Html) -> Html {
        let with_routine = |system: &System| {
            let source = MemoKey::new(Identity::of(&system.index));
            System { index: (*self.playhead.cached(source, || system.index.with_routine())).clone(), ..system.clone() }
        };
        let systems = if *self.shows_routine {
            self.systems().iter().map(with_routine).collect()
        } else {
            self.systems().to_vec()
        };
        match systems.as_slice() {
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

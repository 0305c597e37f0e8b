//! The page of every lab that runs the simulator.
//!
//! It shows either a live run ([`super::live`]) or a finite scenario, whose clients stop. Both use the same renderer,
//! clock and controls. The story is a live run, so the code for finite scenarios is loaded with the tabs.

mod dispatch;
mod live_sections;
mod spec;
mod stage;
mod tabs;
mod timeline;

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::scenario::{AT_MAX, STEPS_MAX};
use faultline_model::tick::Tick;
use yew::prelude::*;

use self::dispatch::{Moment, apply_action, apply_setting, next_tenth};
pub use self::spec::ClusterSpec;
pub(crate) use self::spec::cluster_spec;
use self::stage::{Rewind, Stage, StageSlots, legend, server_menu};
use self::timeline::LiveTimeline;
use super::controls::field;
use super::layout::{LabLayout, Mode, PageSlots, use_layout};
use super::live::{LiveLab, use_live_run, user_actions};
use super::session::{Session, use_session};
use super::sim::finite::FiniteRun;
use super::sim::live_params::{CHANGES_MAX, config_at, initial_config};
use super::sim::page::{LivePart, SimPage, fork_at_playhead};
use super::story::{Story, use_autoplay, use_story};
use crate::platform::{browser, embed};
use crate::ui::lazy::{use_lazy_fn, use_lazy_idle};
use crate::ui::memo::{Memo, use_stable_callback};
use crate::ui::text_field::InputValue;
use crate::ui::widgets::{hint, placeholder, select, tool_button};
use crate::viz::cluster::actions::UserActionKind;
use crate::viz::cluster::canvas::{Canvas, CanvasInput, Press};
use crate::viz::cluster::caption::{CaptionOptions, caption};
use crate::viz::cluster::view_model::{ClusterRun, Participant};
use crate::viz::fault_menu::{ControlsState, Selection};
use crate::viz::playback::{Playhead, Timeline, use_timeline};

/// An action at the playhead is timed this much later at most, and must count at once even if the run is paused.
const NEXT_TENTH: Tick = Tick(100);
const LIMIT_REACHED: &str = "This run has reached the size limit of a link. Press “Start again” to continue.";

#[derive(Properties)]
pub struct ClusterPageProps<C: LiveLab> {
    pub spec: &'static ClusterSpec<C>,
}

/// Always equal, because a lab has only one spec.
impl<C: LiveLab> PartialEq for ClusterPageProps<C> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The page of a simulator lab.
#[component]
pub fn ClusterPage<C: LiveLab>(&ClusterPageProps { spec }: &ClusterPageProps<C>) -> Html {
    let session = use_session::<C>();
    let (layout, story) = (use_layout(C::LAB), use_story(&session));
    let rewind = use_memo((), |()| Cell::new(Rewind::default()));
    let (live, finite, playhead) = use_playback(spec, &session, &story, &layout, &rewind);
    let layout = layout.with_on_run(playhead.on_run());
    let (selection, shows_routine) = (use_state_eq(ControlsState::default), use_state(|| false));
    let (action_menu, tabs) = (use_lazy_idle(spec.action_menu), use_lazy_idle(spec.tabs));
    let page = Page { session, story, layout, playhead, rewind, selection };
    let on_press = use_stable_callback(page.handler(Page::press));
    let on_set = use_stable_callback(page.handler(Page::set));
    let linked = page.config().scenario().trace.as_ref().filter(|_| live.is_some()).map(|_| page.config().clone());
    let hash = use_lazy_fn(spec.fingerprint, linked.is_some()).ok();
    let live_fingerprint = use_memo((linked, hash.is_some()), |(config, _)| Some(hash?(config.as_ref()?)));
    let Page { session, story, layout, playhead, rewind, selection } = &page;
    let suggested = page.suggestion();
    if let Some(UserActionKind::Set(key, _)) = suggested {
        session.highlighted.set([session.highlighted.get()[0], key]);
    }
    let current = match live {
        Some(_) => session.at_playhead(config_at(&session.config, playhead.at), C::SETTING_KEYS, on_set),
        None => session.clone(),
    };
    let run = live.as_ref().or(finite.as_ref().ok().map(|finite| &finite.run));
    let latest = if live.is_some() { playhead.at + NEXT_TENTH } else { playhead.at };
    let actions = run.iter().flat_map(|run| run.actions.iter()).take_while(|action| action.at <= latest);
    let current = current.with_faults(actions.cloned().collect(), on_press.reform(Press::Act));
    let sim_page = finite.as_ref().ok().map(|finite| SimPage {
        session: current.clone(),
        systems: finite.systems.clone(),
        playhead: playhead.clone(),
        layout: layout.clone(),
        live: live.clone().map(|run| LivePart { config: session.config.clone(), run, rewound_from: rewind.get().from }),
        selection: selection.clone(),
        shows_routine,
    });
    let can_act = !embed::locks("do") && (live.is_some() || !(embed::hides("deeds-of-lab") || embed::hides("act")));
    let suggested = if let Some(UserActionKind::Step(action)) = suggested { Some(action) } else { None };
    let input = can_act.then(|| CanvasInput { on_press: on_press.clone(), suggested });
    let stage = match (&live, &finite) {
        (Some(run), _) => {
            let steps = &session.config.scenario().steps;
            let menu = match selection.selected {
                Some(Selection::Replica(server)) => {
                    server_menu(server, current.config.menu_actions(server, steps), &on_press)
                }
                _ => placeholder(),
            };
            page.live_stage(run, &current.config, input).view(StageSlots { menu, scrubber: None, tools: page.tools() })
        }
        (None, Ok(finite)) => {
            let menu = sim_page.as_ref().map_or_else(placeholder, |sim_page| action_menu.render(sim_page));
            let scrubber = Some((finite.scrubber)(playhead));
            page.finite_stage(finite, input).view(StageSlots { menu, scrubber, tools: page.tools() })
        }
        (None, Err(loading)) => html! { <div class="squared unfinished">{ loading.clone() }</div> },
    };
    let fingerprint = || match &finite {
        Ok(finite) if live.is_none() => (finite.fingerprint)(),
        _ => (*live_fingerprint).clone().unwrap_or_default(),
    };
    let (memo_key, controls) = (format!("{} {}", current.memo_key(), current.actions_so_far().len()), spec.controls);
    let slots = PageSlots {
        class: spec.class,
        aria_labels: ["The system", "Guide and controls"],
        fingerprint: (live.is_none() || live_fingerprint.is_some()).then_some(&fingerprint),
        is_stale: live.is_none() && finite.is_err(),
        stage,
        story: story.view(session, Some(playhead), layout),
        play: legend(),
        on_play: page.handler(|page, ()| page.enter_play_mode()),
        controls: html! { <Memo {memo_key} view={Callback::from(move |()| controls(&current))} /> },
        below: sim_page.as_ref().map_or_else(placeholder, |sim_page| tabs.render(sim_page)),
        ..PageSlots::default()
    };
    layout.view(session, slots)
}

/// Returns the live run if there is one, the finite scenario or a message while its code loads, and the playhead.
#[hook]
fn use_playback<C: LiveLab>(
    spec: &'static ClusterSpec<C>,
    session: &Session<C>,
    story: &Story<C>,
    layout: &LabLayout,
    rewind: &Rc<Cell<Rewind>>,
) -> (Option<ClusterRun>, Result<FiniteRun, Html>, Playhead) {
    let (config, scenario) = (&session.config, session.config.scenario());
    let (until, past) = (scenario.live.until, scenario.live.until.and(scenario.at));
    // Undo, navigation and every user action move a live run to the time in its configuration.
    let position = Some((until, past, layout.site.navigation_id, session.n_restarts, user_actions(config).len()));
    let has_moved = use_mut_ref(|| None).replace(position) != position;
    if has_moved {
        rewind.set(Rewind { from: past.and(until).unwrap_or_default(), selected: None });
    }
    let previous = use_mut_ref(|| None::<Playhead>);
    let reached = previous.borrow().as_ref().filter(|_| !has_moved).map(Playhead::now).max(until).unwrap_or_default();
    let live = use_live_run(config, reached, session.is_user_edit);
    let run_finite = use_lazy_fn(spec.finite, live.is_none());
    let finite_key = (finite_config(config, reached), layout.viewport.is_narrow);
    let finite = use_memo((run_finite.is_ok(), finite_key), |(_, key)| run_finite.as_ref().ok().map(|run| run(key)));
    let finite = (*finite).clone().ok_or_else(|| run_finite.err().unwrap_or_default());
    let timeline: Rc<dyn Timeline> = match (&live, &finite) {
        (Some(run), _) => {
            let (run, is_coarse) = (run.clone(), browser::prefers_reduced_motion());
            Rc::new(LiveTimeline { run, time_scale: config.strings().time_scale, is_coarse })
        }
        (None, Ok(finite)) => finite.timeline.clone(),
        (None, Err(_)) => Rc::new(Tick::ZERO),
    };
    let at = past.or(until).unwrap_or_else(|| config.initial_playhead(timeline.end()));
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at| {
            session.update_view_state(move |config| {
                let scenario = config.scenario_mut();
                scenario.at = if scenario.live.until.is_some() { scenario.at } else { Some(at) };
            });
        })
    };
    let playhead = use_timeline(timeline, at, &on_rest);
    let playhead = match has_moved && live.is_some() {
        true => playhead.jumped(at, past.is_none() && !story.is_active()),
        false => playhead,
    };
    let playhead = use_autoplay(story, session, playhead);
    previous.replace(Some(playhead.clone()));
    (live, finite, playhead)
}

/// Returns the finite scenario to run: the configuration's own, or for a live run the lab's default one with the
/// settings at `at`.
fn finite_config<C: LiveLab>(config: &C, at: Tick) -> C {
    if config.scenario().live.until.is_none() {
        return config.without_playhead();
    }
    let mut current = config_at(config, at);
    *current.scenario_mut() = C::default().scenario().clone();
    current
}

/// The page's state, as of the current render.
#[derive(Clone)]
struct Page<C: LiveLab> {
    session: Session<C>,
    story: Story<C>,
    layout: LabLayout,
    playhead: Playhead,
    rewind: Rc<Cell<Rewind>>,
    selection: UseStateHandle<ControlsState>,
}

impl<C: LiveLab> Page<C> {
    fn config(&self) -> &C {
        &self.session.config
    }

    fn handler<T: 'static>(&self, handle: fn(&Self, T)) -> Callback<T> {
        let page = self.clone();
        Callback::from(move |value| handle(&page, value))
    }

    fn moment(&self) -> Moment {
        let at = self.playhead.now();
        Moment { at, now: self.rewind.get().from.max(at) }
    }

    /// Returns the action that the story's main button would take.
    fn suggestion(&self) -> Option<UserActionKind> {
        let is_in_story = self.layout.mode.is_none_or(|mode| mode == Mode::Story);
        let next = user_actions(self.story.next_config().filter(|_| is_in_story)?);
        next.into_iter().nth(user_actions(self.config()).len()).map(|action| action.kind)
    }

    /// Handles a press in the picture. Doing what the story suggests counts as pressing its main button.
    fn press(&self, press: Press) {
        let is_live = self.config().scenario().live.until.is_some();
        let selected = match press {
            Press::Menu(Participant::Server(server)) => Some(Selection::Replica(server)),
            Press::Menu(Participant::Client(client)) => Some(Selection::Client(client)),
            Press::Act(action) => {
                match is_live {
                    true if self.suggestion() == Some(UserActionKind::Step(action.clone())) => {
                        self.story.advance(&self.session);
                    }
                    true => apply_action(&self.session, self.moment(), action),
                    false => fork_at_playhead(&self.session, &self.playhead, action),
                }
                None
            }
        };
        let selected = selected.filter(|_| selected != self.selection.selected);
        // Moves the keyboard focus into a menu that opens, and back out of one that closes.
        if is_live && selected != self.selection.selected {
            let focus = move || match selected {
                Some(_) => browser::focus(".server-menu button"),
                None => browser::focus_if_lost(".living [data-hand][tabindex='0']"),
            };
            gloo::timers::callback::Timeout::new(0, focus).forget();
        }
        self.selection.set(ControlsState { selected, ..*self.selection });
    }

    /// Changes a setting of the live run at the playhead.
    fn set(&self, (key, input): (&'static str, InputValue)) {
        match self.suggestion() == Some(UserActionKind::Set(key, input.text.clone())) {
            true => self.story.advance(&self.session),
            false => apply_setting(&self.session, self.moment(), key, input),
        }
    }

    /// Leaves the story if the user has played a live run beyond the end of the step.
    fn leave_finished_step(&self) {
        let (at, until) = (self.playhead.now(), self.config().scenario().live.until);
        if self.story.is_active() && until.is_some_and(|until| at >= until) {
            let is_playing = self.playhead.latest().is_playing;
            // A configuration with a playhead opens paused.
            self.session.update_view_state(move |config| {
                let scenario = config.scenario_mut();
                (scenario.live.until, scenario.at) = (Some(next_tenth(at)), (!is_playing).then_some(next_tenth(at)));
            });
        }
    }

    /// Lets the live run carry on, or starts one if a finite scenario has played out.
    fn enter_play_mode(&self) {
        let now = next_tenth(self.moment().now);
        match self.config().scenario().live.until {
            Some(_) => self.session.update_view_state(move |config| {
                (config.scenario_mut().live.until, config.scenario_mut().at) = (Some(now), None);
            }),
            None if embed::has_locks() => {}
            None => self.session.edit(initial_config()),
        }
    }

    fn start_again(&self) {
        match self.layout.mode.unwrap_or(if self.story.has_started() { Mode::Story } else { Mode::Play }) {
            Mode::Story => self.story.restart(&self.session),
            _ if embed::is_embedded() && self.config().scenario().live.until.is_none() => self.session.reset(),
            _ => self.session.restart(initial_config()),
        }
    }

    fn tools(&self) -> Html {
        html! {
            <>
                { tool_button("Undo", self.session.can_undo, self.handler(|page, _| page.session.undo())) }
                <span>{ for self.session.can_redo.then(|| tool_button("Redo", true, self.handler(|page, _| page.session.redo()))) }</span>
                { tool_button("Start again", true, self.handler(|page, _| page.start_again())) }
            </>
        }
    }

    fn live_stage(&self, run: &ClusterRun, current: &C, input: Option<CanvasInput>) -> Stage {
        let (strings, scenario, is_narrow) =
            (self.config().strings(), self.config().scenario(), self.layout.viewport.is_narrow);
        let layout = |panel| Rc::new(current.layout(&run.model, panel, self.playhead.at, is_narrow));
        let layouts = (0..run.model.panels.len()).map(layout).collect();
        let options = CaptionOptions {
            hint: strings.hint,
            describe_change: C::describe_change,
            explains_every_result: strings.explains_every_result || self.story.is_active() || !self.playhead.is_playing,
            time_scale: strings.time_scale,
        };
        let (captioned, is_full) =
            (run.clone(), scenario.steps.len() >= STEPS_MAX || scenario.live.changes.len() >= CHANGES_MAX);
        Stage {
            canvas: Canvas { run: run.clone(), layouts, label: strings.label, overlay: C::overlay, input },
            playhead: self.playhead.clone(),
            rewind: self.rewind.clone(),
            caption: Rc::new(move |at| match is_full || at >= AT_MAX {
                true => LIMIT_REACHED.to_owned(),
                false => caption(&captioned, at, &options),
            }),
            rows: strings.rows.into(),
            history: C::history(),
            has_wide_marks: strings.has_wide_marks,
            time_scale: strings.time_scale as f64,
            is_narrow,
            describe_change: C::describe_change,
            summarise: C::summarise_results,
            on_advance: self.handler(|page, ()| page.leave_finished_step()),
        }
    }

    fn finite_stage(&self, finite: &FiniteRun, input: Option<CanvasInput>) -> Stage {
        let FiniteRun { run, layouts, rows, time_scale, caption, .. } = finite.clone();
        Stage {
            canvas: Canvas { run, layouts, label: self.config().strings().label, overlay: C::overlay, input },
            playhead: self.playhead.clone(),
            rewind: self.rewind.clone(),
            caption,
            rows,
            history: None,
            has_wide_marks: false,
            time_scale,
            is_narrow: self.layout.viewport.is_narrow,
            describe_change: C::describe_change,
            summarise: C::summarise_results,
            on_advance: Callback::noop(),
        }
    }
}

/// Renders a control for each of the lab's [`LiveLab::SETTING_KEYS`], and what their values imply.
pub fn timed_controls<C: LiveLab>(session: &Session<C>) -> Html {
    let control = |key: &&'static str| {
        let (key, setting) = (*key, C::SETTINGS.iter().find(|setting| setting.key == *key)?);
        if C::choices(key).is_empty() {
            return Some(field(session, key));
        }
        let options = C::choices(key).iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())).collect();
        let (value, class) = (setting.value.write(&session.config), super::controls::wrapper_classes(session, key));
        let session = session.clone();
        let on_select = Callback::from(move |text| session.set(key, InputValue { text, is_gesture: false }));
        Some(html! { <div {key} {class}>{ select(setting.label, options, &value, on_select) }</div> })
    };
    html! {
        <>
            <div class="fields">{ for C::SETTING_KEYS.iter().filter_map(control) }</div>
            <div class="working">{ hint(session.config.explain_settings()) }</div>
        </>
    }
}

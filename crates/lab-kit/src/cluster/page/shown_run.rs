//! [`ShownRun`]: the run on the stage, with the parts of the page that depend on whether it is live or finite.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::{browser, embed};
use faultline_viz::cluster::canvas::Press;
use faultline_viz::cluster::caption::{CaptionOptions, caption, digest_caption};
use faultline_viz::cluster::view_model::ClusterRun;
use faultline_viz::fault_menu::Selection;
use faultline_viz::names::Names;
use faultline_viz::playback::controls::scrubber;
use faultline_viz::playback::{Place, Rewind, Timeline};
use yew::prelude::*;

use super::playback::Playback;
use super::replay_notice;
use super::spec::ClusterRest;
use super::stage::{MenuProps, StageView};
use super::state::ClusterPageState;
use super::timeline::LiveTimeline;
use crate::cluster::finite::system::{fingerprint, trace_indexes};
use crate::cluster::finite::{Caption, FiniteRun};
use crate::cluster::tabs::props::{ClusterTabProps, LivePart, PageRun};
use crate::cluster::{ClusterLab, use_live_run};
use crate::layout::LabLayout;
use crate::page_state::Action;
use crate::page_state::session::Session;
use crate::rest::Rest;
use crate::scenario::limit::Limit;
use crate::scenario::live_params::config_at;
use crate::why::RunOnScreen;

/// How long a run's [opening note](crate::cluster::ClusterLab::opening_note) stays: about four seconds on screen.
const OPENING_LENGTH: Tick = Tick::from_millis(250);

const FINITE_PROMPT: &str = "Run this scenario. Then press a part of the picture to add a fault or a request.";
const FIXED_PROMPT: &str = "This scenario has fixed requests and faults. Run it, and see what the settings change.";

/// What the stage shows.
#[derive(Clone)]
pub enum ShownRun {
    Live(ClusterRun),
    Finite(FiniteRun),
    /// The code for the run is part of the lab's rest, which has not arrived.
    Loading,
}

/// Runs the scene. A live run is simulated to a little beyond `reached`.
#[hook]
pub fn use_shown_run<C: ClusterLab>(
    session: &Session<C>,
    layout: &LabLayout,
    rest: &Rest<ClusterRest<C>>,
    reached: Tick,
) -> ShownRun {
    let config = &session.config;
    let is_live = config.is_live();

    let live = use_live_run(config, reached, session.is_user_edit);

    let run_finite = if is_live { None } else { rest.require().map(|rest| rest.finite) };
    // The key is `None` until the code has loaded, so that its arrival runs the memo again.
    let inputs = run_finite.map(|_| (config.without_playhead(), layout.viewport.is_narrow));
    let finite = use_memo(inputs, |inputs| {
        let (config, is_narrow) = inputs.as_ref()?;
        Some(run_finite?(config, *is_narrow))
    });

    match (live, &*finite) {
        (Some(run), _) => ShownRun::Live(run),
        (None, Some(finite)) => ShownRun::Finite(finite.clone()),
        (None, None) => ShownRun::Loading,
    }
}

/// Returns what gives the fingerprint of the run, or `None` while that is not known or not needed.
#[hook]
pub fn use_fingerprint<C: ClusterLab>(page: &ClusterPageState<C>) -> Option<Rc<dyn Fn() -> String>> {
    // A live run has to be simulated again for it, so that is done only for a link that has one.
    let link_has_fingerprint =
        matches!(page.playback.shown_run, ShownRun::Live(_)) && page.config().scenario().trace.is_some();
    let hash = if link_has_fingerprint { page.rest.require().map(|rest| rest.shared.fingerprint) } else { None };
    // The key is `None` until the code has loaded, so that its arrival runs the memo again.
    let hashed_config = hash.map(|_| page.config().clone());
    let live_fingerprint = use_memo(hashed_config, |config| Some(hash?(config.as_ref()?)));

    if let ShownRun::Finite(finite) = &page.playback.shown_run {
        let systems = finite.systems.clone();
        return Some(Rc::new(move || fingerprint(&systems)));
    }
    let fingerprint = Rc::unwrap_or_clone(live_fingerprint)?;
    Some(Rc::new(move || fingerprint.clone()))
}

impl ShownRun {
    pub fn run(&self) -> Option<&ClusterRun> {
        match self {
            ShownRun::Live(run) => Some(run),
            ShownRun::Finite(finite) => Some(&finite.run),
            ShownRun::Loading => None,
        }
    }

    pub fn timeline<C: ClusterLab>(&self, config: &C) -> Rc<dyn Timeline> {
        match self {
            ShownRun::Live(run) => Rc::new(LiveTimeline {
                run: run.clone(),
                time_scale: config.strings().time_scale,
                is_coarse: browser::prefers_reduced_motion(),
            }),
            ShownRun::Finite(finite) => finite.timeline.clone(),
            ShownRun::Loading => Rc::new(Tick::ZERO),
        }
    }

    // --- Presses and sliders

    /// Returns whether an embed's host has hidden the menu of faults, which a live run can do without.
    pub fn is_menu_hidden(&self) -> bool {
        !matches!(self, ShownRun::Live(_)) && (embed::hides("deeds-of-lab") || embed::hides("act"))
    }

    /// Renders the menu of the selected part, if there is one.
    pub fn menu<C: ClusterLab>(
        &self,
        page: &ClusterPageState<C>,
        tab_props: Option<&ClusterTabProps<C>>,
        on_press: Callback<Press>,
    ) -> Option<Html> {
        let tab_props = tab_props?;
        match (self, page.selection.selected) {
            (ShownRun::Live(run), Some(Selection::Replica(server))) => {
                let names = Names(run.model.server_names());
                let actions = tab_props.config().menu_actions(server, &page.config().scenario().steps);
                let props = MenuProps { server, names, actions, on_press };
                Some(page.rest.view(|rest| (rest.shared.server_menu)(&props)))
            }
            (ShownRun::Finite(_), _) if page.selection.is_open() => {
                Some(page.rest.view(|rest| (rest.action_menu)(tab_props)))
            }
            _ => None,
        }
    }

    /// Moves the keyboard focus into a server's menu that opens, and back out of one that closes.
    pub fn focus_after_selecting(&self, selected: Option<Selection>) {
        // A finite scenario's menu does that itself.
        let ShownRun::Live(_) = self else { return };

        if selected.is_some() {
            browser::focus_after_render(".server-menu button".to_owned(), browser::focus);
        } else {
            let pressed_part = ".living :is([data-hand], .pressable)[tabindex='0']";
            browser::focus_after_render(pressed_part.to_owned(), browser::focus_if_lost);
        }
    }

    // --- What is shown

    /// Returns the stage, once there is a run. `current` has the settings at the playhead.
    pub fn stage<C: ClusterLab>(
        &self,
        page: &ClusterPageState<C>,
        current: &C,
        on_press: &Callback<Press>,
    ) -> Option<StageView> {
        match self {
            ShownRun::Live(run) => Some(live_stage(page, run, current, on_press)),
            ShownRun::Finite(finite) => Some(finite_stage(page, finite, on_press)),
            ShownRun::Loading => None,
        }
    }

    /// Returns the guide's text in Play, if the lab's own does not fit.
    pub fn play_prompt<C: ClusterLab>(&self, page: &ClusterPageState<C>) -> Option<&'static str> {
        if let ShownRun::Live(_) = self {
            return page.config().play_prompt();
        }
        if !page.takes_faults() {
            return Some(FIXED_PROMPT);
        }
        if page.config().is_built_by_presses() { None } else { Some(FINITE_PROMPT) }
    }

    /// Returns the run as the tabs see it.
    pub fn page_run<C: ClusterLab>(&self, page: &ClusterPageState<C>) -> Option<PageRun<C>> {
        match self {
            ShownRun::Live(run) => Some(PageRun::Live(LivePart {
                config: page.config().clone(),
                run: run.clone(),
                rewound_from: page.playback.rewound_from(),
            })),
            ShownRun::Finite(finite) => Some(PageRun::Finite(finite.systems.clone())),
            ShownRun::Loading => None,
        }
    }

    /// Describes the run to "Why?".
    pub fn on_screen<C: ClusterLab>(&self, session: &Session<C>, playback: &Playback) -> RunOnScreen {
        let run = self.run();
        let mut on_screen = RunOnScreen {
            systems: run.map(|run| run.model.facts()).unwrap_or_default(),
            names: Names(run.map_or(&[], |run| run.model.server_names())),
            model: run.map(|run| run.model.clone()),
            titles: Vec::new(),
            is_live: false,
            moves: run.iter().flat_map(|run| run.actions.iter()).map(|action| action.at).collect(),
            reached: playback.playhead.at,
            on_hold: Callback::noop(),
        };

        match self {
            ShownRun::Live(_) => {
                on_screen.is_live = true;
                on_screen.titles = session.config.rows_of_systems().iter().map(|(name, _)| *name).collect();
                on_screen.reached = on_screen.reached.max(playback.rewound_from());
                on_screen.on_hold = hold_handler(session, playback);
            }
            ShownRun::Finite(finite) => {
                if finite.systems.len() > 1 {
                    on_screen.titles = finite.systems.iter().map(|system| system.name).collect();
                }
                // Any other scenario's faults are part of its script.
                if !session.config.is_built_by_presses() {
                    on_screen.moves.clear();
                }
            }
            ShownRun::Loading => {}
        }
        on_screen
    }
}

/// Returns the handler that records how far a live run has got, before an inquiry moves its playhead back.
fn hold_handler<C: ClusterLab>(session: &Session<C>, playback: &Playback) -> Callback<Tick> {
    let session = session.clone();
    let playhead = playback.playhead.clone();
    let until = session.config.scenario().live.until;

    Callback::from(move |reached| {
        playhead.set_rewind(Rewind { from: reached, selected: None });
        if Some(reached) > until {
            session.dispatch(Action::Pause(Place::latest(reached)));
        }
    })
}

fn live_stage<C: ClusterLab>(
    page: &ClusterPageState<C>,
    run: &ClusterRun,
    current: &C,
    on_press: &Callback<Press>,
) -> StageView {
    let strings = page.config().strings();
    let at = page.playback.playhead.at;
    let is_narrow = page.layout.viewport.is_narrow;

    // An explanation may name a server that was added after the moment on screen.
    let at_anomaly = page.why.held_at.map(|held_at| config_at(page.config(), held_at));
    let drawn = at_anomaly.as_ref().filter(|later| later.n_replicas() > current.n_replicas()).unwrap_or(current);

    let panels = 0..run.model.panels.len();
    let layouts = panels.map(|panel| Rc::new(drawn.layout(&run.model, panel, at, is_narrow))).collect();

    StageView {
        rows: strings.rows.into(),
        has_wide_marks: strings.has_wide_marks,
        time_scale: page.config().chart_scale(),
        history: page.history(),
        ..StageView::new(page, page.canvas(run.clone(), layouts, on_press), live_caption(page))
    }
}

fn finite_stage<C: ClusterLab>(
    page: &ClusterPageState<C>,
    finite: &FiniteRun,
    on_press: &Callback<Press>,
) -> StageView {
    let canvas = page.canvas(finite.run.clone(), finite.layouts.clone(), on_press);

    StageView {
        rows: finite.rows.clone(),
        time_scale: finite.time_scale,
        history: if finite.rows.is_empty() { None } else { page.history() },
        scrubber: Some(scrubber(&page.playback.playhead, &trace_indexes(&finite.systems))),
        ..StageView::new(page, canvas, finite.caption.clone())
    }
}

fn live_caption<C: ClusterLab>(page: &ClusterPageState<C>) -> Caption {
    let strings = page.config().strings();
    let mode = &page.layout.mode;
    let is_running_on = mode.runs_on() && page.playback.playhead.is_playing;
    let options = CaptionOptions {
        hint: page.why.hint.unwrap_or(strings.hint),
        describe_change: C::describe_change,
        prefers_latest: mode.is_prediction(),
        narrate: page.why.narrate,
        explains_every_result: strings.explains_every_result || mode.is_prediction() || !is_running_on,
    };

    let scenario = page.config().scenario();
    let size_limit = Limit::of_size(page.config());
    let scripted = mode.shown().map(|shown| shown.caption.clone()).filter(|text| !text.is_empty());
    let notice_span = page.notice_span.clone();
    let opening_note = page.config().opening_note();
    let first_move = scenario.steps.iter().map(|step| step.at).find(|at| *at > Tick::ZERO);
    let opening_end = first_move.map_or(OPENING_LENGTH, |at| at.min(OPENING_LENGTH));

    Rc::new(move |instant| {
        if let Some(limit) = Limit::of_time(instant.at).or(size_limit) {
            return limit.caption();
        }
        if notice_span.contains(&instant.at) {
            return replay_notice::NOTICE.to_owned() + &caption(instant, &options);
        }
        if let Some(note) = opening_note.as_ref().filter(|_| instant.at < opening_end) {
            return note.clone();
        }
        let digest = || if is_running_on { digest_caption(instant, C::describe_change) } else { None };
        scripted.clone().or_else(digest).unwrap_or_else(|| caption(instant, &options))
    })
}

//! The live-mode page: the main panel, with the current goal and the settings next to it.

use std::rc::Rc;

use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::clock::{LiveClock, use_live_clock};
use super::dispatch::{apply_action, apply_setting};
use super::goal_panel::GoalPanel;
use super::goals::GoalContext;
use super::lab::{LiveLab, config_from_solution};
use super::main_panel::MainPanel;
use super::report::report_text;
use super::run_cache::{LiveRun, use_live_run};
use super::ui_state::{LiveUiState, UiDispatcher, update_ui};
use crate::lab_kit::controls::{field_for_config, undo_keys};
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::{Control, SettingValue};
use crate::lab_kit::share::{CopyStatus, SHARE, fingerprint_notice, share_panel};
use crate::lab_kit::sim::live_params::{config_at, initial_config, phases};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader;
use crate::platform::navigation::{Site, use_site};
use crate::ui::memo::memo;
use crate::ui::notice::query_warnings;
use crate::ui::text_field::InputValue;
use crate::ui::viewport::use_full_viewport;
use crate::ui::widgets::{dynamic_text, select, tool_button};

const LIVE_ID: &str = "living";
const UNDO: &str = "Undo";
const RESTART: &str = "Start again";
const STORY: &str = "Back to the story";

/// Interval between goal checks, in simulated time.
const GOAL_CHECK_INTERVAL: Tick = Tick(5_000);

#[derive(Properties)]
struct Props<C: LiveLab> {
    session: Rc<Session<C>>,
}

impl<C: LiveLab> PartialEq for Props<C> {
    fn eq(&self, other: &Self) -> bool {
        self.session == other.session
    }
}

/// Renders a lab's live mode.
pub fn page<C: LiveLab>(session: &Session<C>) -> Html {
    html! { <LivePage<C> session={Rc::new(session.clone())} /> }
}

#[component]
fn LivePage<C: LiveLab>(props: &Props<C>) -> Html {
    let session = &props.session;
    let config = &session.config;
    let scenario = config.scenario();
    let clock = use_live_clock(scenario.live.until.unwrap_or_default(), scenario.at, C::STRINGS.time_scale);
    let ui = use_reducer_eq(LiveUiState::default);
    let dispatcher = ui.dispatcher();
    let copied = use_state(CopyStatus::default);
    let (site, viewport) = (use_site(), use_full_viewport());
    use_clock_sync(scenario.live.until, &clock, &dispatcher);
    use_initial_focus(session.can_undo);
    let run = use_live_run(config, &clock);
    let partition_links = use_memo((), |()| C::partition_links());
    let current = config_at(config, clock.at);
    let goal_panel = use_goal_progress::<C>(&run, &clock, *ui, &dispatcher);

    let on_action = {
        let (session, clock, dispatcher) = (session.clone(), clock.clone(), dispatcher.clone());
        Callback::from(move |action: Action| {
            apply_action(&session, &clock, move |config: &mut C, at| {
                config.scenario_mut().steps.push(Step::once(at, action))
            });
            update_ui(&dispatcher, |ui| (ui.selected, ui.menu_server) = (None, None));
        })
    };
    let layout = |panel| Rc::new(current.layout(&run.model, panel, clock.at, viewport.is_narrow));
    let main_panel = MainPanel {
        strings: C::STRINGS,
        layouts: (0..run.model.panels.len()).map(layout).collect(),
        partition_links,
        describe_change: C::describe_change,
        menu: ui.menu_server.map(|server| (server, current.menu_actions(server, &scenario.steps))),
        summarise: C::summarise_results,
        is_narrow: viewport.is_narrow,
        clock: clock.clone(),
        run: run.clone(),
        ui: *ui,
        dispatcher: dispatcher.clone(),
        on_action,
    };
    let hinted_key = C::GOALS.get(ui.n_solved).filter(|_| ui.is_hinted).map_or("", |goal| goal.key);
    let show = {
        let (session, solution) = (session.clone(), C::GOALS.get(ui.n_solved).map_or("", |goal| goal.solution));
        Callback::from(move |_: MouseEvent| session.edit(config_from_solution(solution).0))
    };
    let story = {
        let session = session.clone();
        Callback::from(move |_: MouseEvent| session.reset())
    };
    let expected_fingerprint =
        use_memo(scenario.trace.as_ref().map(|_| config.clone()), |config| config.as_ref().map(fingerprint));
    let class = classes!("living-lab", C::LAB.replace('_', "-"), clock.is_past.then_some("past"));
    html! {
        <div {class} onkeydown={undo_keys(session)}>
            { query_warnings(&session.warnings) }
            { fingerprint_notice(scenario.trace.as_deref(), || (*expected_fingerprint).clone().unwrap_or_default()) }
            <div id={LIVE_ID} class="bench">
                { main_panel.view(tools(session, &dispatcher)) }
                <aside class="side">
                    { memo(goal_panel, move |goal_panel| goal_panel.view(&dispatcher, &show)) }
                    { settings_panel(session, current, &clock, hinted_key) }
                    <p><button type="button" class="plain" onclick={story}>{ STORY }</button></p>
                </aside>
            </div>
            <details class="share">
                <summary>{ SHARE }</summary>{ share(session, &clock, &run, &site, &copied) }
            </details>
        </div>
    }
}

/// Scrolls and sets focus when the page mounts.
#[hook]
fn use_initial_focus(comes_from_story: bool) {
    use_effect_with((), move |()| {
        let stylesheet = loader::load_stylesheet(loader::LIVE_STYLES);
        // A phone fits the goal, cluster view, chart and controls only once the site header is scrolled away.
        if browser::is_narrow() && !embed::is_embedded() {
            spawn_local(async {
                if let Some(stylesheet) = stylesheet {
                    let _ = stylesheet.await;
                }
                browser::scroll_to(LIVE_ID);
            });
        }
        // The button that opened live mode no longer exists, so give keyboard focus to the first hit target.
        if comes_from_story {
            browser::focus_if_lost("[data-hand]");
        }
    });
}

/// Moves the clock when `until` is changed from outside, for example by undo or navigation.
#[hook]
fn use_clock_sync(until: Option<Tick>, clock: &LiveClock, dispatcher: &UiDispatcher) {
    let (clock, dispatcher) = (clock.clone(), dispatcher.clone());
    use_effect_with(until, move |until| {
        let until = until.unwrap_or_default();
        // After a user action the clock is already there.
        if clock.now.0.abs_diff(until.0) > Tick::MILLISECOND.0 {
            clock.set(until);
            update_ui(&dispatcher, move |ui| (ui.since, ui.selected) = (ui.since.min(until), None));
        }
    });
}

/// Checks the current goal, and advances to the next one when it is reached.
#[hook]
fn use_goal_progress<C: LiveLab>(
    run: &LiveRun,
    clock: &LiveClock,
    ui: LiveUiState,
    dispatcher: &UiDispatcher,
) -> GoalPanel {
    let LiveUiState { n_solved, since, is_hinted, .. } = ui;
    let LiveRun { model, actions, .. } = run;
    let (goal, now) = (C::GOALS.get(n_solved), clock.now);
    // Some goals scan the whole run, so check only on a new client result, or twice a second.
    let memo_key = (
        Rc::as_ptr(model).addr(),
        model.n_results(now),
        now.0 / (GOAL_CHECK_INTERVAL.0 * C::STRINGS.time_scale),
        n_solved,
        since,
    );
    let n_reached = use_memo(memo_key, |_| {
        goal.map_or(0, |goal| (goal.n_reached)(&GoalContext { model, actions, since, now }).min(goal.n_needed))
    });
    let is_reached = !clock.is_past && goal.is_some_and(|goal| *n_reached >= goal.n_needed);
    let dispatcher = dispatcher.clone();
    use_effect_with((is_reached, n_solved), move |(is_reached, n_solved)| {
        if *is_reached {
            let n_solved = n_solved + 1;
            update_ui(&dispatcher, move |ui| {
                (ui.n_solved, ui.since, ui.is_hinted) = (n_solved, now, false);
            });
        }
    });
    GoalPanel { goals: C::GOALS, done_text: C::STRINGS.done_text, n_solved, n_reached: *n_reached, is_hinted }
}

/// Renders the undo and restart buttons.
fn tools<C: LiveLab>(session: &Rc<Session<C>>, dispatcher: &UiDispatcher) -> Html {
    let undo = {
        let session = session.clone();
        Callback::from(move |_: MouseEvent| session.undo())
    };
    let restart = {
        let (session, dispatcher) = (session.clone(), dispatcher.clone());
        Callback::from(move |_: MouseEvent| {
            session.edit(initial_config());
            update_ui(&dispatcher, |ui| *ui = LiveUiState::default());
        })
    };
    html! { <>{ tool_button(UNDO, session.can_undo, undo) }{ tool_button(RESTART, true, restart) }</> }
}

/// Renders the settings and what they imply. The setting `hinted_key` is highlighted.
fn settings_panel<C: LiveLab>(
    session: &Rc<Session<C>>,
    current: C,
    clock: &LiveClock,
    hinted_key: &'static str,
) -> Html {
    let setting_row = |key: &&'static str| {
        let setting = C::SETTINGS.iter().find(|setting| setting.key == *key)?;
        Some((setting.value.write(&current), setting.value.control(&current)))
    };
    let values: Vec<Option<(String, Control)>> = C::SETTING_KEYS.iter().map(setting_row).collect();
    let on_set = {
        let (session, clock) = (session.clone(), clock.clone());
        Callback::from(move |(key, (value, input)): (&'static str, (&'static dyn SettingValue<C>, InputValue))| {
            apply_setting(&session, &clock, key, value, input);
        })
    };
    let drag = session.drag.clone();
    memo((values, hinted_key), move |(_, hinted_key)| {
        let setting_row = |key: &&'static str| {
            let (key, class) = (*key, if key == hinted_key { "rule cue" } else { "rule" });
            let on_input = on_set.reform(move |input| (key, input));
            let control = match C::choices(key) {
                [] => field_for_config(&current, key, &drag, on_input),
                choices => setting_select(&current, key, choices, on_input),
            };
            html! { <div {key} {class}>{ control }</div> }
        };
        html! {
            <section class="rules" aria-label="Rules">
                { for C::SETTING_KEYS.iter().map(setting_row) }
                <p class="hint">{ dynamic_text(current.explain_settings()) }</p>
            </section>
        }
    })
}

/// Renders a setting as a drop-down.
fn setting_select<C: LiveLab>(
    config: &C,
    key: &str,
    choices: &[(&'static str, &'static str)],
    on_input: Callback<(&'static dyn SettingValue<C>, InputValue)>,
) -> Html {
    let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) else { return Html::default() };
    let options = choices.iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())).collect();
    let on_select = on_input.reform(move |text| (setting.value, InputValue { text, is_gesture: false }));
    select(setting.label, options, &setting.value.write(config), on_select)
}

/// Renders the share panel. The URL and the report use the clock's time at the moment of the click.
fn share<C: LiveLab>(
    session: &Rc<Session<C>>,
    clock: &LiveClock,
    run: &LiveRun,
    site: &Site,
    copied: &UseStateHandle<CopyStatus>,
) -> Html {
    let (session, clock, run) = (session.clone(), clock.clone(), run.clone());
    let deps = (Rc::as_ptr(&run.model).addr(), site.clone(), copied.clone());
    memo(deps, move |(_, site, copied)| {
        let query = {
            let (session, clock) = (session.clone(), clock.clone());
            move || {
                let LiveClock { now, at, is_past, .. } = clock.latest();
                let mut shared = session.config.clone();
                shared.scenario_mut().live.until = Some(now);
                shared.scenario_mut().at = is_past.then_some(at);
                shared.to_permalink_query(&fingerprint(&shared))
            }
        };
        let report = {
            let (clock, run) = (clock.clone(), run.clone());
            move || report_text::<C>(&run.model, &run.actions, clock.latest().now)
        };
        share_panel(C::LAB, query, report, site, copied)
    })
}

/// Returns the fingerprint for a live run's permalink. It covers the run up to a fixed time after `until`, which must
/// not change because old permalinks depend on it.
fn fingerprint<C: LiveLab>(config: &C) -> String {
    let until = config.scenario().live.until.unwrap_or_default();
    let step = 1_000_000 * C::STRINGS.time_scale;
    (C::simulate(&phases(config), Tick((until.0 / step + 1) * step + step / 2)).fingerprint)()
}

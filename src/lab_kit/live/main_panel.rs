//! The main panel of live mode: cluster views, caption, history chart and playback controls.

use std::rc::Rc;

use faultline_model::scenario::{AT_MAX, Action, Links, STEPS_MAX};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::actions::{UserActionKind, describe_action, is_fault};
use super::clock::LiveClock;
use super::draw;
use super::history_chart::{HistoryChart, action_icon};
use super::lab::LiveStrings;
use super::layout::ClusterLayout;
use super::run_cache::LiveRun;
use super::ui_state::{LiveUiState, UiDispatcher, update_ui};
use super::view_model::{ClientResult, OpStatus, Participant};
use crate::lab_kit::predictions::STAGE_ID;
use crate::platform::browser;
use crate::ui::widgets::dynamic_text;

const PANEL_LABEL: &str = "The living system";
const NOW: &str = "Back to now";
const PLAY: &str = "Play";
const PAUSE: &str = "Pause";
const NEXT_SECOND: &str = "Next second";
const STEP: &str = "One step";
const CLOSE: &str = "Close";
const TOO_MANY_ACTIONS: &str = "A link holds no more deeds than these. Start again to go on.";
const TIME_LIMIT_REACHED: &str = "This run is as long as a link can hold. Start again to go on.";

/// The longest interval before a response that is replayed when its mark is selected.
const REPLAY_MAX: Tick = Tick(16_000);

/// Summarises client results as sentence fragments, each flagged if it reports an anomaly.
type Summarise = fn(&[ClientResult], Tick) -> Vec<(String, bool)>;

/// Inputs of the main panel. Not generic over the lab.
pub struct MainPanel {
    pub strings: &'static LiveStrings,
    pub layouts: Vec<Rc<ClusterLayout>>,
    /// The links between the two sides, for a lab whose network can only be partitioned as a whole.
    pub partition_links: Rc<Option<Links>>,
    pub describe_change: fn(&str, &str) -> (String, String),
    /// The server whose menu is open, and the menu's actions.
    pub menu: Option<(u8, Vec<(&'static str, Action)>)>,
    pub summarise: Summarise,
    pub is_narrow: bool,
    pub clock: LiveClock,
    pub run: LiveRun,
    pub ui: LiveUiState,
    pub dispatcher: UiDispatcher,
    pub on_action: Callback<Action>,
}

impl MainPanel {
    /// Renders the panel. `tools` is appended to the playback controls.
    pub fn view(&self, tools: Html) -> Html {
        html! {
            <section id={STAGE_ID} class="living" aria-label={PANEL_LABEL}>
                { self.cluster_views() }
                { self.caption() }
                { self.history() }
                { self.playback_controls(tools) }
            </section>
        }
    }

    /// Renders the caption, which explains the latest notable event. An open server menu replaces it.
    fn caption(&self) -> Html {
        if let Some((server, actions)) = &self.menu {
            return self.server_menu(*server, actions);
        }
        let back = {
            let (clock, dispatcher) = (self.clock.clone(), self.dispatcher.clone());
            Callback::from(move |_: MouseEvent| {
                clock.return_to_now();
                update_ui(&dispatcher, |ui| ui.selected = None);
                // The pressed button is about to be hidden.
                browser::focus("[data-hand]");
            })
        };
        html! {
            <div class="caption">
                <p aria-live="polite">{ dynamic_text(self.caption_text()) }</p>
                <button type="button" class="primary" hidden={!self.clock.is_past} onclick={back}>{ NOW }</button>
            </div>
        }
    }

    fn server_menu(&self, server: u8, actions: &[(&'static str, Action)]) -> Html {
        let close = {
            let dispatcher = self.dispatcher.clone();
            Callback::from(move |_: MouseEvent| update_ui(&dispatcher, |ui| ui.menu_server = None))
        };
        let menu_button = |(name, action): &(&'static str, Action)| {
            let icon_path = action_icon(action);
            let onclick = {
                let action = action.clone();
                self.on_action.reform(move |_: MouseEvent| action.clone())
            };
            html! {
                <button key={*name} type="button" {onclick}>
                    <svg viewBox="-12 -12 24 24" aria-hidden="true"><path class="icon" d={icon_path} /></svg>{ *name }
                </button>
            }
        };
        let name = draw::participant_name(Participant::Server(server));
        html! {
            <div class="caption more" role="group" aria-label={format!("More for {name}")}>
                <p>{ format!("Server {name}") }</p>
                { for actions.iter().map(menu_button) }
                <button type="button" class="plain" onclick={close}>{ CLOSE }</button>
            </div>
        }
    }

    fn caption_text(&self) -> String {
        let (LiveRun { model, actions, .. }, at) = (&self.run, self.clock.at);
        if actions.iter().filter(|action| matches!(action.kind, UserActionKind::Step(_))).count() >= STEPS_MAX {
            return TOO_MANY_ACTIONS.to_owned();
        }
        if at >= AT_MAX {
            return TIME_LIMIT_REACHED.to_owned();
        }
        if let Some(selected) = self.ui.selected.filter(|selected| *selected < model.results.len()) {
            return (model.explain)(selected);
        }
        let n_results = model.n_results(at);
        let last_action = actions.iter().rev().find(|action| action.at <= at);
        let since = last_action.map_or(Tick::ZERO, |last_action| last_action.at);
        // Anomalies take priority over failures.
        let observed_at =
            |result: &ClientResult| result.lost_at.filter(|lost_at| *lost_at <= at).unwrap_or(result.returned);
        let recent = (n_results.saturating_sub(6)..n_results).rev();
        let is_fresh = |index: &usize| {
            let result = &model.results[*index];
            observed_at(result) + Tick(1_000) > since
                && at < observed_at(result) + Tick(70_000 * self.strings.time_scale)
        };
        let anomaly = recent.clone().find(|index| model.results[*index].is_anomaly(at) && is_fresh(index));
        let failure = recent.clone().find(|index| {
            let result = &model.results[*index];
            (result.status == OpStatus::Failed || result.has_refusal) && is_fresh(index)
        });
        if let Some(index) = anomaly.or(failure) {
            return (model.explain)(index);
        }
        let Some(last_action) = last_action else { return self.strings.hint.to_owned() };
        if let Some(last) = n_results
            .checked_sub(1)
            .filter(|last| self.strings.explains_every_result && model.results[*last].returned > since)
        {
            return (model.explain)(last);
        }
        match &last_action.kind {
            UserActionKind::Set(key, value) => (self.describe_change)(key, value).0,
            UserActionKind::Step(action) => {
                let after = last_action.at + Tick(12_000 * self.strings.time_scale);
                let n_after = n_results - model.n_results(after).min(n_results);
                let more = if is_fault(action) && n_after > 1 { " Nobody has noticed yet." } else { "" };
                format!("{}{more}", describe_action(action))
            }
        }
    }

    /// Renders the summary of recent results and the history chart.
    fn history(&self) -> Html {
        let LiveRun { model, actions, .. } = &self.run;
        let on_select = {
            let (clock, dispatcher, model) = (self.clock.clone(), self.dispatcher.clone(), model.clone());
            Callback::from(move |index: usize| {
                let Some(result) = model.results.get(index) else { return };
                // A lost write is replayed from its acknowledgement to its loss.
                let (from, until) = match result.lost_at {
                    Some(lost_at) => (result.returned, lost_at),
                    None => (result.invoked.max(Tick(result.returned.0.saturating_sub(REPLAY_MAX.0))), result.returned),
                };
                clock.replay(from, until + Tick(200));
                update_ui(&dispatcher, move |ui| (ui.selected, ui.menu_server) = (Some(index), None));
            })
        };
        let parts = (self.summarise)(&model.results[..model.n_results(self.clock.now)], self.clock.now);
        let part = |(key, (text, is_bad)): (usize, (String, bool))| match is_bad {
            true => html! { <b {key} class="bad">{ dynamic_text(text) }</b> },
            false => html! { <span {key}>{ dynamic_text(text) }</span> },
        };
        let chart = HistoryChart {
            model,
            actions,
            rows: self.strings.rows,
            describe_change: self.describe_change,
            is_narrow: self.is_narrow,
            has_wide_marks: self.strings.has_wide_marks,
            time_scale: self.strings.time_scale,
            now: self.clock.now,
            at: self.clock.at,
            is_past: self.clock.is_past,
            selected: self.ui.selected,
        };
        html! {
            <div class="strip">
                <p class="felt">{ for parts.into_iter().enumerate().map(part) }</p>
                { chart.view(&on_select) }
            </div>
        }
    }

    fn playback_controls(&self, tools: Html) -> Html {
        let clock = &self.clock;
        let on = |act: fn(&LiveClock)| {
            let clock = clock.clone();
            Callback::from(move |_: MouseEvent| act(&clock))
        };
        let (name, icon_path) = match (clock.is_reduced_motion, clock.is_playing && !clock.is_past) {
            (true, _) => (NEXT_SECOND, ""),
            (false, true) => (PAUSE, "M8.5 6V18M15.5 6V18"),
            (false, false) => (PLAY, "M8 5.5V18.5L18.5 12Z"),
        };
        let step = {
            let (clock, model) = (clock.clone(), self.run.model.clone());
            Callback::from(move |_: MouseEvent| {
                let next = model.panels.iter().filter_map(|panel| panel.next_event_after(clock.now)).min();
                clock.step_to(next.unwrap_or(clock.now + Tick(3_000)));
            })
        };
        html! {
            <div class="transport">
                <button type="button" class={if clock.is_reduced_motion { "" } else { "play" }} aria-label={name}
                    onclick={on(LiveClock::toggle)}>
                    if clock.is_reduced_motion { { name } } else {
                        <svg viewBox="0 0 24 24" aria-hidden="true"><path d={icon_path} /></svg>
                    }
                </button>
                <button type="button" onclick={step}>{ STEP }</button>
                <span class="speed" role="group" aria-label="Speed" hidden={clock.is_reduced_motion}>
                    <button type="button" class="quiet" aria-label="Slower"
                        onclick={on(|clock| clock.change_speed(false))}>{ "−" }</button>
                    <output>{ dynamic_text(clock.speed()) }</output>
                    <button type="button" class="quiet" aria-label="Faster"
                        onclick={on(|clock| clock.change_speed(true))}>{ "+" }</button>
                </span>
                <span class="far"></span>
                { tools }
            </div>
        }
    }
}

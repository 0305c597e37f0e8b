//! The controls that load with the lab's rest: those of Play, and the log editor.

use faultline_lab_kit::cluster::page::leader_button;
use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::read_out::{Glyph, ReadOut, trade_off};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Action, Mode};
use faultline_lab_kit::scenario::Scenario;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::why::Explained;
use faultline_model::protocols::raft::InitialLogs;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{milliseconds, rounded_ms};
use faultline_ui::icon;
use faultline_ui::slider::{Slider, slider};
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::button;
use yew::prelude::*;

use super::controls::{RULE_KEYS, rule_list, rules_off};
use super::log_editor;
use crate::run::breakage;
use crate::run::elections::{FirstElections, N_TRIES};
use crate::settings::{EXAMPLES, RULES, RaftConfig};

/// The end of the slider for the random extra timeout, unless a link has more.
const JITTER_MAX_MS: i32 = 100;

thread_local! {
    static FIRST_ELECTIONS: LastResult<RaftConfig, FirstElections> = const { LastResult::new() };
}

/// Returns the controls of any mode.
pub fn controls(session: &Session<RaftConfig>) -> Controls {
    let plain = super::controls::controls(session);
    if session.config.is_setting_up() {
        return Controls { editor: Some(log_editor::render(session)), ..plain };
    }
    if !has_play_controls(session) {
        return plain;
    }

    let is_live = session.config.scenario.live.until.is_some();
    let mut controls = Controls { settings: plain.settings, ..Controls::default() };
    if is_live {
        controls = controls.with("spread", trade_off(jitter_slider(session), &election_figures(&session.config)));
    }

    let buttons = html! {
        <div class="raft-moves whole-row">{ for is_live.then(|| leader_button(session)) }{ set_up_button(session) }</div>
    };
    controls.with("logs", buttons).with(RULE_KEYS, rule_choice(session))
}

/// Returns whether the page is in Play, with none of the locks that these controls would get round.
pub fn has_play_controls(session: &Session<RaftConfig>) -> bool {
    let has_fixed_rule = RULES.iter().any(|key| session.is_fixed(key));
    *session.mode() == Mode::Play && session.access.can_replace_scene && !has_fixed_rule
}

fn jitter_slider(session: &Session<RaftConfig>) -> Html {
    let jitter = session.config.election_jitter;
    let millis = (jitter.0 / Tick::MILLISECOND.0) as i32;
    let props = Slider {
        id: "spread",
        label: "Random timeout",
        min: 0,
        max: JITTER_MAX_MS.max(millis),
        value: millis.to_string(),
        value_text: format!("+{}", milliseconds(jitter)),
    };

    let changed = session.clone();
    let on_slide = Callback::from(move |(millis, undo_step): (i32, UndoStep)| {
        changed.set("spread", InputValue { text: format!("{millis}ms"), undo_step });
    });
    html! { <div class="setting" data-setting="spread">{ slider(props, &session.drag, on_slide) }</div> }
}

fn election_figures(config: &RaftConfig) -> [ReadOut; 2] {
    let timers = RaftConfig { logs: None, scenario: Scenario::from_steps(""), ..config.clone() };
    let tries = FIRST_ELECTIONS.with(|cache| cache.get_or_compute(&timers, FirstElections::measure));
    let FirstElections { n_split, median_wait, length } = *tries;

    let splits =
        ReadOut::new(Glyph::risk(n_split, N_TRIES), "Split votes", format!("{n_split} of {N_TRIES}"), " other runs");
    let wait = match median_wait {
        Some(wait) => rounded_ms(wait.0 as f64, 0),
        None => format!("over {}", rounded_ms(length.0 as f64, 0)),
    };
    let wait = ReadOut::new(Glyph::Icon(icon::CLOCK), "Leader after", wait, "");
    [splits.bad_if(n_split * 2 > N_TRIES), wait.bad_if(median_wait.is_none())]
}

/// Renders the list of rules and, while one is off, the button that plays the run which needs it.
fn rule_choice(session: &Session<RaftConfig>) -> Html {
    let offer = rules_off(&session.config).first().copied().map(|rule| {
        let session = session.clone();
        let onclick = Callback::from(move |_| show_breakage(&session, rule));
        html! { <button type="button" class="primary" {onclick}>{ "Show what breaks" }</button> }
    });
    html! { <div class="rule-choice whole-row">{ rule_list(session) }{ for offer }</div> }
}

/// Opens the run that needs a rule, and plays it up to what goes wrong.
fn show_breakage(session: &Session<RaftConfig>, rule: &'static str) {
    let change = move |config: &mut RaftConfig, _| {
        *config = breakage::run_without(rule);
        let facts = config.facts();
        let harm = facts[0].anomalies().iter().find(|anomaly| !anomaly.kind.is_failure());
        Tick::ZERO..harm.map_or(Tick::ZERO, |anomaly| anomaly.at)
    };
    let at = session.config.scenario.at.or(session.config.scenario.live.until).unwrap_or_default();
    session.dispatch(Action::Press { at, change: Box::new(change) });
}

fn set_up_button(session: &Session<RaftConfig>) -> Html {
    let session = session.clone();
    button("Set up the logs", Callback::from(move |_| open_editor(&session)))
}

/// Opens the editor with the logs from which the run started, or with the first example.
fn open_editor(session: &Session<RaftConfig>) {
    let given = session.config.logs.clone().filter(|logs: &InitialLogs| logs.highest_term() > 0);
    let mut config = RaftConfig { rules: session.config.rules, ..RaftConfig::default() };
    config.set_logs(given.or_else(|| EXAMPLES[0].0.parse().ok()));
    session.edit(config);
}

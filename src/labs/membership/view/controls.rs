//! The failure-detector lab's controls beside the picture: the timeout with its trade-off, or the detector's settings.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content::{self, ViewOption};
use crate::lab_kit::cluster_page::timed_controls;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::controls::{basic_field, field, wrapper_classes};
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::page_state::{Mode, scene};
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::live_params::initial_config;
use crate::labs::membership::settings::{DetectorKind, MembershipConfig};
use crate::labs::membership::strings;
use crate::ui::format::{compact_percent, milliseconds};
use crate::ui::format::{fixed, format_thousands};
use crate::ui::slider::{Slider, slider};
use crate::ui::text_field::InputValue;
use crate::ui::widgets::{dynamic_text, select};

/// The slider's longest timeout tolerates one lost heartbeat fewer than this.
const N_STOPS: u32 = 5;

/// Returns the controls.
pub fn controls(session: &Session<MembershipConfig>) -> Controls {
    let controls = detector_controls(session);
    match session.mode() {
        Mode::Play => controls.with_first(
            "detector",
            html! { <Lockable setting="watch"><div class="detector">{ examples(session) }</div></Lockable> },
        ),
        _ => controls,
    }
}

fn detector_controls(session: &Session<MembershipConfig>) -> Controls {
    let config = &session.config;
    let keys: &[&str] = match config.detector {
        _ if config.has_monitor() => return timeout_controls(session),
        DetectorKind::Timeout if config.scenario.live.until.is_some() => return timed_controls(session, basic_field),
        DetectorKind::Swim => &["helpers", "patience", "servers"],
        DetectorKind::Timeout => &["servers"],
        DetectorKind::Accrual => &["servers", "phi", "assume"],
    };
    Controls::default().basic_fields(session, keys)
}

/// Returns the [`controls`] with the lab's only text field, which no live run has.
pub fn controls_with_text_field(session: &Session<MembershipConfig>) -> Controls {
    let config = &session.config;
    let is_finite = config.scenario.live.until.is_none();
    if is_finite && config.detector == DetectorKind::Timeout && !config.has_monitor() {
        return controls(session).with("silence", field(session, "silence"));
    }
    controls(session)
}

/// Returns the timeout that `n` lost heartbeats in a row exceed: n + ½ intervals.
fn timeout_for(interval: Tick, n: u32) -> Tick {
    Tick(interval.0 * u64::from(2 * n + 1) / 2)
}

/// Returns the expected false positives per server per hour, if it takes `n` lost heartbeats in a row to cause one.
fn false_positives_per_hour(config: &MembershipConfig, n: u32) -> f64 {
    let loss = config.loss_probability();
    3.6e9 / config.interval.0 as f64 * (1.0 - loss) * loss.powi(n as i32)
}

/// Returns the words after the share of gaps that exceed the timeout. That share leaves out cut links and delays.
fn explain_share(loss: f64, n_losses: u32) -> String {
    match n_losses {
        _ if loss >= 1.0 => "of heartbeats are lost, so every server is declared dead for good.".to_owned(),
        0 => "of gaps exceed the timeout, which is shorter than the interval.".to_owned(),
        _ if loss == 0.0 => "random loss. This leaves out cut links and delays.".to_owned(),
        1 => "of gaps exceed the timeout: one random loss is enough.".to_owned(),
        n => format!("of gaps exceed the timeout, after {n} random losses in a row."),
    }
}

fn timeout_controls(session: &Session<MembershipConfig>) -> Controls {
    let config = &session.config;
    let interval = config.interval;
    let timeout = config.heartbeat_timeout;
    let loss = config.loss_probability();
    let n_losses = (timeout.0 / interval.0) as u32;
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(n, is_gesture): (i32, bool)| {
            session.set("silence", InputValue { text: timeout_for(interval, n.unsigned_abs()).compact(), is_gesture });
        })
    };
    let field = Slider {
        id: "silence",
        label: strings::HEARTBEAT_TIMEOUT,
        min: 1,
        max: N_STOPS as i32,
        value: n_losses.to_string(),
        value_text: milliseconds(timeout),
    };
    let row = |name: &'static str, cell: &dyn Fn(u32) -> String| {
        let cell = |n| html! { <td class={classes!((n == n_losses).then_some("chosen"))}>{ cell(n) }</td> };
        html! { <tr><th scope="row">{ name }</th>{ for (1..=N_STOPS).map(cell) }</tr> }
    };
    let rate = |n| match false_positives_per_hour(config, n) {
        _ if loss >= 1.0 => "–".to_owned(),
        rate if rate >= 0.95 || rate == 0.0 => format_thousands(rate.round() as u64),
        rate if rate >= 0.05 => fixed(rate, 1),
        _ => "< 0.1".to_owned(),
    };
    let percent = |share| compact_percent(share).replace('%', "\u{a0}%");
    let power = html! { <span hidden={n_losses < 2 || loss == 0.0}>{ format!("({})", percent(loss)) }<sup>{ n_losses }</sup>{ " = " }</span> };
    let slider = slider(field, &session.drag, on_slide);
    let slider = html! { <div class={wrapper_classes(session, "silence")} data-setting="silence">{ slider }</div> };
    let mut controls = Controls::default().with("silence", slider);
    if session.mode().is_story() && session.mode().shown().is_some_and(|shown| shown.has_view(ViewOption::NoTradeOff)) {
        return controls;
    }
    controls.figure = Some(html! {
        <table class="trade-off">
            <caption>{ "Expected from random loss alone" }</caption>
            <tbody>
                { row("Timeout ≈ time to detect (ms)", &|n| (timeout_for(interval, n).0 / 1_000).to_string()) }
                { row("False positives per server per hour", &rate) }
            </tbody>
        </table>
    });
    controls.with_result(html! {
        <p class="working">
            <b><span>{ power }{ dynamic_text(percent(loss.powi(n_losses as i32))) }</span></b>
            <span>{ explain_share(loss, n_losses) }</span>
        </p>
    })
}

/// Renders the choice between the monitor, all-to-all heartbeats and gossip. Each opens its own example.
fn examples(session: &Session<MembershipConfig>) -> Html {
    let options = strings::EXAMPLES.map(|(value, name)| (value.to_owned(), name.to_owned())).into();
    let selected = match session.config.detector {
        _ if session.config.has_monitor() => "monitor",
        DetectorKind::Swim => "gossip",
        _ => "all",
    };
    let session = session.clone();
    let on_select = Callback::from(move |value: String| match value.as_str() {
        "monitor" => session.restart(initial_config()),
        "all" => session.restart(MembershipConfig::from_query("live=on").0),
        _ => session.edit(scene::parse(&content::exercises(MembershipConfig::LAB).play.scene.query)),
    });
    html! { <div class="fields">{ select(strings::WATCHER, options, selected, on_select) }</div> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::{LiveRun, OpStatus};
    use crate::lab_kit::sim::live_params::initial_config;

    #[test]
    fn false_positive_rate_matches_the_simulation() {
        let config = MembershipConfig { heartbeat_timeout: Tick(150_000), ..initial_config() };
        let model = MembershipConfig::simulate(&[(Tick::ZERO, config.clone())], Tick::MINUTE);
        let measured = model.results.iter().filter(|result| result.status == OpStatus::Anomaly).count() as f64;
        let expected = 3.0 * false_positives_per_hour(&config, 1) / 60.0;
        assert!((measured - expected).abs() < 3.0 * expected.sqrt(), "{measured} instead of {expected}");
    }
}

//! The failure-detector lab's controls beside the picture: the timeout with its trade-off, or the detector's settings.

use faultline_lab_kit::cluster::page::timed_controls;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::{Controls, wrapper_classes};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Mode, scene};
use faultline_lab_kit::scenario::live_params::initial_config;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, ViewOption};
use faultline_platform::format::{compact_percent, fixed, format_thousands, milliseconds};
use faultline_ui::slider::{Slider, slider};
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, select};
use yew::prelude::*;

use crate::settings::{DetectorKind, MembershipConfig};
use crate::strings;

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
        DetectorKind::Timeout if config.scenario.live.until.is_some() => return timed_controls(session),
        DetectorKind::Swim => &["helpers", "patience", "servers"],
        DetectorKind::Timeout => &["servers", "silence"],
        DetectorKind::Accrual => &["servers", "phi", "assume"],
    };
    Controls::default().fields(session, keys)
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
    if loss >= 1.0 {
        return "of heartbeats are lost, so every server is declared dead for good.".to_owned();
    }
    match n_losses {
        0 => "of gaps exceed the timeout, which is shorter than the interval.".to_owned(),
        1.. if loss == 0.0 => "random loss. This leaves out cut links and delays.".to_owned(),
        1 => "of gaps exceed the timeout: one random loss is enough.".to_owned(),
        n => format!("of gaps exceed the timeout, after {n} random losses in a row."),
    }
}

fn timeout_controls(session: &Session<MembershipConfig>) -> Controls {
    let config = &session.config;
    // The number of heartbeats in a row whose loss exceeds the timeout.
    let n_losses = (config.heartbeat_timeout.0 / config.interval.0) as u32;
    let mut controls = Controls::default().with("silence", timeout_slider(session, n_losses));

    let mode = session.mode();
    // The lab's own story has the same trade-off as a histogram, which is enough for one step.
    let is_in_lab_story = mode.is_scripted() && session.state.own_story().is_none();
    if mode.is_story() && (is_in_lab_story || mode.shown().is_some_and(|shown| shown.has_view(ViewOption::NoTradeOff)))
    {
        return controls;
    }
    controls.figure = Some(trade_off_table(config, n_losses));
    controls.with_result(share_of_long_gaps(config.loss_probability(), n_losses))
}

fn timeout_slider(session: &Session<MembershipConfig>, n_losses: u32) -> Html {
    let interval = session.config.interval;
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(n, undo_step): (i32, UndoStep)| {
            session.set("silence", InputValue { text: timeout_for(interval, n.unsigned_abs()).compact(), undo_step });
        })
    };
    let field = Slider {
        id: "silence",
        label: strings::HEARTBEAT_TIMEOUT,
        min: 1,
        max: N_STOPS as i32,
        value: n_losses.to_string(),
        value_text: milliseconds(session.config.heartbeat_timeout),
    };

    let slider = slider(field, &session.drag, on_slide);
    html! { <div class={wrapper_classes(session, "silence")} data-setting="silence">{ slider }</div> }
}

/// Renders the detection time and the false positives at each stop of the slider.
fn trade_off_table(config: &MembershipConfig, chosen: u32) -> Html {
    let timeout_ms = |n| (timeout_for(config.interval, n).0 / 1_000).to_string();
    html! {
        <table class="trade-off">
            <caption>{ "Expected from random loss alone" }</caption>
            <tbody>
                { trade_off_row("Timeout ≈ time to detect (ms)", chosen, &timeout_ms) }
                { trade_off_row("False positives per server per hour", chosen, &|n| format_false_positives(config, n)) }
            </tbody>
        </table>
    }
}

fn trade_off_row(name: &'static str, chosen: u32, text: &dyn Fn(u32) -> String) -> Html {
    let cells =
        (1..=N_STOPS).map(|n| html! { <td class={classes!((n == chosen).then_some("chosen"))}>{ text(n) }</td> });
    html! { <tr><th scope="row">{ name }</th>{ for cells }</tr> }
}

fn format_false_positives(config: &MembershipConfig, n_losses: u32) -> String {
    if config.loss_probability() >= 1.0 {
        return "–".to_owned();
    }

    let rate = false_positives_per_hour(config, n_losses);
    if rate >= 0.95 || rate == 0.0 {
        format_thousands(rate.round() as u64)
    } else if rate >= 0.05 {
        fixed(rate, 1)
    } else {
        "< 0.1".to_owned()
    }
}

/// Renders the share of the gaps that exceed the timeout, as a power of the loss.
fn share_of_long_gaps(loss: f64, n_losses: u32) -> Html {
    let percent = |share| compact_percent(share).replace('%', "\u{a0}%");
    let power = html! {
        <span hidden={n_losses < 2 || loss == 0.0}>
            { format!("({})", percent(loss)) }<sup>{ n_losses }</sup>{ " = " }
        </span>
    };
    html! {
        <p class="working">
            <b><span>{ power }{ dynamic_text(percent(loss.powi(n_losses as i32))) }</span></b>
            <span>{ explain_share(loss, n_losses) }</span>
        </p>
    }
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
    use faultline_lab_kit::cluster::{ClusterLab, OpStatus};
    use faultline_lab_kit::scenario::live_params::initial_config;

    use super::*;

    #[test]
    fn false_positive_rate_matches_the_simulation() {
        let config = MembershipConfig { heartbeat_timeout: Tick(150_000), ..initial_config() };
        let model = MembershipConfig::simulate(&[(Tick::ZERO, config.clone())], Tick::MINUTE);
        let measured = model.results.iter().filter(|result| result.status == OpStatus::Anomaly).count() as f64;
        let expected = 3.0 * false_positives_per_hour(&config, 1) / 60.0;
        assert!((measured - expected).abs() < 3.0 * expected.sqrt(), "{measured} instead of {expected}");
    }
}

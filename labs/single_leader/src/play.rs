//! The controls of a live run in Play: the story's two choices, each with its gain and its price.

use faultline_lab_kit::cluster::page::leader_button;
use faultline_lab_kit::controls::read_out::{Glyph, ReadOut, trade_off};
use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::scenario::live_params::LiveParams;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::units::tick::Tick;
use faultline_platform::format::rounded_ms;

use super::controls::{main_controls, reader_list};
use super::prices::{CrashOutcome, Prices};
use super::settings::LeaderConfig;

thread_local! {
    static PRICES: LastResult<LeaderConfig, Prices> = const { LastResult::new() };
}

/// Returns the controls of any mode. The story and the challenges let the student find the prices.
pub fn controls(session: &Session<LeaderConfig>) -> Controls {
    let config = &session.config;
    let plain = main_controls(session);
    if *session.mode() != Mode::Play || config.scenario.live.until.is_none() {
        return plain;
    }

    let prices = prices(config);
    let mut controls = Controls::default();
    if config.kafka.is_none() {
        controls = controls.with("acks", trade_off(field(session, "acks"), &write_figures(config, prices)));
    }
    let controls = controls
        .with("reader", trade_off(reader_list(session), &read_figures(prices)))
        .with("do", leader_button(session))
        .fields(session, &["followers"]);
    Controls { is_priced: true, result: plain.result, lacks: plain.lacks, ..controls }
}

fn prices(config: &LeaderConfig) -> Prices {
    // They depend on neither the faults nor the time.
    let mut settings = config.without_playhead();
    settings.scenario.steps.clear();
    settings.scenario.live = LiveParams { until: Some(Tick::ZERO), changes: Vec::new() };
    *PRICES.with(|cache| cache.get_or_compute(&settings, Prices::measure))
}

fn write_figures(config: &LeaderConfig, prices: Prices) -> [ReadOut; 2] {
    let timeout = config.live_setup().client_timeout;
    let share_of_timeout = prices.write_wait.map_or(1.0, |wait| wait.0 as f64 / timeout.0 as f64);
    let wait = prices.write_wait.map_or_else(|| "in vain".to_owned(), |wait| rounded_ms(wait.0 as f64, 0));

    let outcome = match prices.crash {
        CrashOutcome::NothingLost => "nothing lost",
        CrashOutcome::WritesStop => "writes stop",
        CrashOutcome::WriteLost => "write at risk",
    };
    [
        ReadOut::new(Glyph::WriteWait(share_of_timeout), "Ana waits", wait, "").bad_if(prices.write_wait.is_none()),
        ReadOut::new(Glyph::Crash, "In a leader crash", outcome, "").bad_if(prices.crash != CrashOutcome::NothingLost),
    ]
}

fn read_figures(Prices { n_reads, n_stale_reads, n_leader_reads, .. }: Prices) -> [ReadOut; 2] {
    let among_reads = |n: usize| format!("{n} of {n_reads}");
    let leader_share = n_leader_reads as f64 / n_reads.max(1) as f64;
    let stale = ReadOut::new(Glyph::risk(n_stale_reads, n_reads), "Stale reads", among_reads(n_stale_reads), "");
    [
        ReadOut::new(Glyph::Share(leader_share), "Leader’s load", among_reads(n_leader_reads), " reads"),
        stale.bad_if(n_stale_reads > 0),
    ]
}

//! The working of the latency: the replicas' answers in the order of their arrival.

use faultline_model::protocols::quorum_system::letters;
use faultline_model::units::tick::Tick;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{dynamic_text, hint, paragraph, placeholder};
use yew::prelude::*;

use crate::run::latency::{Waits, arrivals, in_ms, read_latency};
use crate::settings::QuorumConfig;
use crate::tabs::metrics::strict_note;

const TITLE: &str = "Latency";
const RULE: &str = "A request goes to every replica at once, and ends when those that have answered form a quorum.";
const NO_FAULTS: &str = "These times assume that nothing fails.";
const THROUGH_A_SERVER: &str = "In this scenario, a server coordinates. A request takes these times through the \
                                nearest replica, and can take longer through another.";

/// Renders the answers in the order of their arrival, and the time of each request.
pub fn working(config: &QuorumConfig) -> Html {
    let Some(waits) = Waits::of(config) else { return placeholder() };
    let mut times = arrivals(config);
    times.dedup();
    let rows = times.into_iter().map(|time| arrival_row(config, &waits, time)).collect();
    let columns = head(&["After", "Answered", "Replies", "Completes"]);
    let is_live = config.scenario.live.until.is_some();

    html! {
        <section class="quorum-panel" aria-label={TITLE}>
            <h2>{ TITLE }</h2>
            { strict_note(config) }
            { paragraph(RULE) }
            { table(TITLE, &columns, rows) }
            <div class="quorum-result">
                <p><b>{ dynamic_text(format!("Write latency: {}", in_ms(waits.write))) }</b></p>
                <p><b>{ dynamic_text(format!("Read latency: {}", read_latency(config, &waits))) }</b></p>
            </div>
            { hint(NO_FAULTS) }
            { if is_live { placeholder() } else { hint(THROUGH_A_SERVER) } }
        </section>
    }
}

/// Returns the row that says who has answered by `time`, and which requests that completes.
fn arrival_row(config: &QuorumConfig, waits: &Waits, time: Tick) -> Row {
    let answered = config.round_trips.answered_by(time, config.n);
    let completes = match (time == waits.write, time == waits.read) {
        (true, true) => "a write and a read",
        (true, false) => "a write",
        (false, true) => "a read",
        (false, false) => "",
    };
    row(in_ms(time), vec![letters(answered), answered.count_ones().to_string(), completes.to_owned()])
}

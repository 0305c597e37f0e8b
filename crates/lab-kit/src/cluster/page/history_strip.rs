//! The history chart under a simulator lab's picture.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::history_chart::HistoryChart;
use faultline_viz::cluster::view_model::ClientResult;
use faultline_viz::playback::{PlaySegment, Rewind};
use yew::prelude::*;

use super::stage::StageView;

/// The longest interval before a response that is replayed when its mark is selected, for a time scale of 1.
const REPLAY_MAX_US: f64 = 16_000.0;

/// A stage and the time to show.
pub type StripProps = (Rc<StageView>, Tick);

/// Renders the chart. Selecting a mark asks why it happened, or else replays its request.
pub fn history_strip(&(ref stage, at): &StripProps) -> Html {
    let run = &stage.canvas.run;
    let rewind = stage.playhead.rewind();
    let reached = stage.why.held_at.unwrap_or(rewind.from);
    let is_past = at < reached;

    let chart = HistoryChart {
        model: &run.model,
        actions: &run.actions,
        rows: &stage.rows,
        describe_change: stage.describe_change,
        is_narrow: stage.is_narrow,
        has_wide_marks: stage.has_wide_marks,
        time_scale: stage.time_scale,
        now: reached.max(at),
        at,
        is_past,
        selected: if is_past { rewind.selected } else { None },
        earlier: stage.earlier.as_ref(),
        aside: stage.why.aside.as_deref(),
        asks_why: stage.why.on_ask.is_some(),
    };
    chart.view(&select_handler(stage))
}

/// Returns the handler that receives the index of a selected result.
fn select_handler(stage: &StageView) -> Callback<usize> {
    let playhead = stage.playhead.clone();
    let model = stage.canvas.run.model.clone();
    let on_ask = stage.why.on_ask.clone();
    let replay_max = Tick::from_micros((REPLAY_MAX_US * stage.time_scale) as u64);

    Callback::from(move |index: usize| {
        let Some(result) = model.results.get(index) else { return };
        if let Some((on_ask, origin)) = on_ask.as_ref().zip(result.origin) {
            return on_ask.emit(origin);
        }

        let now = playhead.place().reached;
        playhead.set_rewind(Rewind { from: now, selected: Some(index) });
        playhead.request_segment(replayed_segment(result, now, replay_max));
    })
}

/// Returns the part of the run that shows how a result came about.
fn replayed_segment(result: &ClientResult, now: Tick, replay_max: Tick) -> PlaySegment {
    // A lost write is replayed from its acknowledgement to its loss.
    if let Some(lost_at) = result.lost_at
        && lost_at <= now
    {
        return PlaySegment { from: Some(result.returned), until: Some(lost_at), lasts_ms: None };
    }

    let earliest = Tick(result.returned.0.saturating_sub(replay_max.0));
    PlaySegment { from: Some(result.invoked.max(earliest)), until: Some(result.returned), lasts_ms: None }
}

//! The history chart under a simulator lab's picture.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::stage::{Rewind, Stage};
use crate::viz::cluster::history_chart::HistoryChart;
use crate::viz::playback::PlaySegment;

/// The longest interval before a response that is replayed when its mark is selected, for a time scale of 1.
const REPLAY_MAX_US: f64 = 16_000.0;

/// A stage and the time to show.
pub type StripProps = (Rc<Stage>, Tick);

/// Renders the chart. Selecting a mark asks why it happened, or else replays its request.
pub fn history_strip(&(ref stage, at): &StripProps) -> Html {
    let run = &stage.canvas.run;
    let Rewind { from, selected } = stage.rewind.get();
    let playhead = stage.playhead.clone();
    let rewind = stage.rewind.clone();
    let model = run.model.clone();
    let from = stage.why.held_at.unwrap_or(from);
    let replay_max = (REPLAY_MAX_US * stage.time_scale) as u64;
    let on_ask = stage.why.on_ask.clone();
    let on_select = Callback::from(move |index: usize| {
        let Some(result) = model.results.get(index) else { return };
        if let Some((on_ask, origin)) = on_ask.as_ref().zip(result.origin) {
            return on_ask.emit(origin);
        }
        let now = rewind.get().from.max(playhead.now());
        // A lost write is replayed from its acknowledgement to its loss.
        let (from, until) = match result.lost_at.filter(|lost_at| *lost_at <= now) {
            Some(lost_at) => (result.returned, lost_at),
            None => (result.invoked.max(Tick(result.returned.0.saturating_sub(replay_max))), result.returned),
        };
        rewind.set(Rewind { from: now, selected: Some(index) });
        playhead.request_segment(PlaySegment { from: Some(from), until: Some(until), lasts_ms: None });
    });
    let chart = HistoryChart {
        model: &run.model,
        actions: &run.actions,
        rows: &stage.rows,
        describe_change: stage.describe_change,
        is_narrow: stage.is_narrow,
        has_wide_marks: stage.has_wide_marks,
        time_scale: stage.time_scale,
        now: from.max(at),
        at,
        is_past: at < from,
        selected: selected.filter(|_| at < from),
        aside: stage.why.aside.as_deref(),
        asks_why: stage.why.on_ask.is_some(),
    };
    chart.view(&on_select)
}

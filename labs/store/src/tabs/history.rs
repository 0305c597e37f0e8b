//! The history chart of a run: Ana's and Ben's results, and the presses in the picture.

use std::rc::Rc;

use faultline_lab_kit::why::Why;
use faultline_model::partitioning::store::{Client, Epoch, Status};
use faultline_model::units::ids::OpId;
use faultline_viz::cluster::actions::{UserAction, UserActionKind};
use faultline_viz::cluster::history_chart::HistoryChart;
use faultline_viz::cluster::view_model::{ClientResult, OpStatus, RunViewModel};
use faultline_viz::playback::{PlaySegment, Playhead};
use yew::prelude::*;

use crate::run::playable::Playable;
use crate::strings;

const ROWS: [&str; 3] = ["Ana saved", "Ben got", "You"];
/// Simulated milliseconds per SVG unit, at which the marks of the quickest requests do not overlap.
const TIME_SCALE: f64 = 1.7;
/// More marks than fit in the chart, which scrolls with the playhead.
const MARKS_MAX: usize = 32;

/// Renders the chart up to the playhead. Selecting a mark asks why it happened, or else replays its request.
pub fn history(playable: &Playable, playhead: &Playhead, why: &Why) -> Html {
    let at = playhead.at;
    let now = why.held_at.unwrap_or(at);
    let n_requests = playable.requests_until(now).len();
    let marks = (n_requests.saturating_sub(MARKS_MAX)..n_requests).filter_map(|index| mark(playable, index));
    let model = Rc::new(RunViewModel::new(Vec::new(), marks.collect(), Vec::new()));
    let actions = Rc::new(playable.epochs_until(now).iter().filter_map(press).collect());

    let chart = HistoryChart {
        model: &model,
        actions: &actions,
        rows: &ROWS,
        describe_change: |_, press| (press.to_owned(), press.to_owned()),
        is_narrow: true,
        has_wide_marks: false,
        time_scale: TIME_SCALE,
        now,
        at,
        is_past: at < now,
        selected: None,
        earlier: None,
        aside: why.aside.as_deref(),
        asks_why: why.on_ask.is_some(),
    };
    let on_select = on_select(model.clone(), playhead.clone(), why);
    html! { <div class="store-history">{ chart.view(&on_select) }</div> }
}

fn on_select(model: Rc<RunViewModel>, playhead: Playhead, why: &Why) -> Callback<usize> {
    let on_ask = why.on_ask.clone();
    Callback::from(move |index: usize| {
        let Some(&ClientResult { invoked, returned, origin, .. }) = model.results.get(index) else { return };
        match on_ask.as_ref().zip(origin) {
            Some((on_ask, origin)) => on_ask.emit(origin),
            None => {
                playhead.request_segment(PlaySegment { from: Some(invoked), until: Some(returned), lasts_ms: None })
            }
        }
    })
}

/// Returns the mark of a request with its explanation, unless the run ends first.
fn mark(playable: &Playable, index: usize) -> Option<(ClientResult, String)> {
    let request = &playable.run.requests()[index];
    let (returned, status) = request.result?;
    let status = match status {
        Status::Ok => OpStatus::Ok,
        Status::Stale => OpStatus::Anomaly,
        _ => OpStatus::Failed,
    };
    let is_read = request.client == Client::Reader;
    let sentence = strings::result(playable, index);
    let result = ClientResult {
        row: is_read.into(),
        is_read,
        invoked: request.invoked,
        returned,
        status,
        values: [(status != OpStatus::Failed).then_some(request.value), None],
        wait: None,
        lost_at: None,
        has_refusal: false,
        goes_back: playable.goes_back(index),
        origin: Some((0, OpId(index as u32))),
        caption: sentence.trim_end_matches('.').to_owned(),
    };
    Some((result, sentence))
}

fn press(epoch: &Epoch) -> Option<UserAction> {
    let label = strings::press(epoch.change.as_ref()?, epoch.cluster.topology());
    Some(UserAction { at: epoch.from, kind: UserActionKind::Set("do", label) })
}

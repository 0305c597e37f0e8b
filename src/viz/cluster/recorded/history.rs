//! The history chart and the caption of a finished run.

use faultline_model::history::{Command, Operation, Value};
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::RecordedCluster;
use crate::viz::captions::{event_caption, result_sentence};
use crate::viz::cluster::actions::{UserAction, UserActionKind};
use crate::viz::cluster::labels::Term;
use crate::viz::cluster::view_model::{ClientResult, OpStatus, THEN_LOST};

/// The width of the history chart's plot, wide and narrow, in SVG units.
const PLOT_WIDTHS: [f64; 2] = [680.0, 300.0];
/// The distance at which two marks no longer overlap.
const MARK_SPACING: f64 = 27.0;

impl RecordedCluster {
    /// Returns each completed operation's mark and explanation. `row` maps a client to its row.
    pub fn results(&self, row: &dyn Fn(u8) -> u8) -> Vec<(ClientResult, String)> {
        let result = |operation: &Operation| {
            let returned = operation.returned?;
            let anomaly = self.anomalies.iter().find(|anomaly| anomaly.op == operation.id);
            let anomaly = anomaly.filter(|_| operation.outcome.is_answer());
            let is_plain_write =
                matches!(operation.action, Command::Write(_) | Command::Add(_) | Command::Increment(_));
            // The checker judges the final state, so a loss is certain only at the end.
            let lost_at = anomaly.filter(|_| is_plain_write).map(|_| self.index.end());
            let status = match anomaly {
                _ if !operation.outcome.is_answer() => OpStatus::Failed,
                Some(_) if !is_plain_write => OpStatus::Anomaly,
                _ => OpStatus::Ok,
            };
            let caption = result_sentence(operation) + if lost_at.is_some() { THEN_LOST } else { "" };
            let explanation = format!("{caption}.{}", self.naming(operation));
            let result = ClientResult {
                row: row(operation.client),
                is_read: !operation.action.is_write(),
                invoked: operation.invoked,
                returned,
                status,
                values: if status == OpStatus::Failed { [None; 2] } else { numbers(operation) },
                wait: None,
                lost_at,
                has_refusal: false,
                caption,
            };
            Some((result, explanation))
        };
        self.index.recording().operations().iter().filter_map(result).collect()
    }

    /// Returns the run's faults and repairs.
    pub fn actions(&self) -> Vec<UserAction> {
        let faults = self.index.steps_until(self.index.end()).filter(|(_, step)| !matches!(step.deed, Action::Ask(_)));
        faults.map(|(at, step)| UserAction { at, kind: UserActionKind::Step(step.deed.clone()) }).collect()
    }

    /// Returns a sentence about the latest event at `at`. An anomalous read stays the subject until the next step.
    /// The sentence may link a glossary term.
    pub fn caption(&self, at: Tick) -> Option<String> {
        let (event, recording) = (self.index.latest_event(at)?, self.index.recording());
        let last_step = self.index.steps_until(at).last().map_or(Tick::ZERO, |(at, _)| at);
        let is_fresh = |read: &&Operation| {
            let is_recent = read.returned.is_some_and(|returned| (last_step..=at).contains(&returned));
            is_recent && !read.action.is_write() && read.outcome.is_answer()
        };
        let anomalous = self.anomalies.iter().filter_map(|anomaly| recording.operations().get(anomaly.op.0 as usize));
        Some(match anomalous.filter(is_fresh).max_by_key(|read| read.returned) {
            Some(read) => format!("{}.{}", result_sentence(read), self.naming(read)),
            None => event_caption(recording, event) + ".",
        })
    }

    /// Returns a sentence that names an operation's anomaly, or nothing.
    fn naming(&self, operation: &Operation) -> String {
        let term = self.anomalies.iter().filter(|anomaly| anomaly.op == operation.id).find_map(|anomaly| anomaly.term);
        let article = |term: &Term| if term.text.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
        term.map(|term| format!(" That is {} [{}](term:{}).", article(term), term.text, term.id)).unwrap_or_default()
    }
}

/// Returns the values written or read, if they are numbers that fit a mark.
fn numbers(operation: &Operation) -> [Option<i64>; 2] {
    let small = |value: &Value| match value {
        Value::Number(number @ -99..=999) => Some(*number),
        _ => None,
    };
    let seen = |nth: usize| operation.outcome.seen().get(nth).and_then(|seen| small(&seen.value));
    match &operation.action {
        Command::Write(value) => [small(value), None],
        Command::Read => [seen(0), seen(1).filter(|second| Some(*second) != seen(0))],
        _ => [None; 2],
    }
}

/// Returns the history chart's milliseconds per unit: the whole run fits, unless most marks would then overlap.
/// `results` must be sorted by response time.
pub fn time_scale(results: &[ClientResult], end: Tick, is_narrow: bool) -> f64 {
    let mut previous = [None::<Tick>; 256];
    let gap =
        |result: &ClientResult| Some(result.returned.0 - previous[usize::from(result.row)].replace(result.returned)?.0);
    let mut gaps: Vec<u64> = results.iter().filter_map(gap).filter(|gap| *gap > 0).collect();
    gaps.sort_unstable();
    let whole = end.0.max(1_000) as f64 / 1_000.0 / PLOT_WIDTHS[usize::from(is_narrow)];
    gaps.get(gaps.len() / 2).map_or(whole, |median| whole.min(*median as f64 / 1_000.0 / MARK_SPACING))
}

//! The caption of a live run: one sentence about the latest notable event.

use faultline_model::tick::Tick;

use super::actions::{UserActionKind, describe_action_among, is_fault};
use super::view_model::{ClientResult, ClusterRun, OpStatus};

/// How many of the latest results may still be the subject of the caption.
const N_RECENT: usize = 8;
/// How long a lost write stays the subject, although its client carries on.
const LOSS_DURATION: Tick = Tick(45_000);

/// How a lab's caption is worded.
#[derive(Clone, Copy)]
pub struct CaptionOptions {
    /// The caption before the first user action.
    pub hint: &'static str,
    /// Describes a setting change as a sentence and as a short label.
    pub describe_change: fn(&str, &str) -> (String, String),
    /// Whether to explain every result, not only anomalies and failures.
    pub explains_every_result: bool,
    /// The lab's speed multiplier.
    pub time_scale: u64,
}

/// Returns the caption at `at`. A problem stays until the same client's next request has ended.
pub fn caption(run: &ClusterRun, at: Tick, options: &CaptionOptions) -> String {
    let ClusterRun { model, actions, .. } = run;
    let action = actions.iter().rev().find(|action| action.at <= at);
    let acted_at = action.map_or(Tick::ZERO, |action| action.at);
    let narration = model.panels.first().and_then(|panel| panel.narration.entry_at(at));
    let narration = narration.filter(|(from, text)| *from >= acted_at && !text.is_empty());
    let results = &model.results[..model.n_results(at)];
    let recent = || (results.len().saturating_sub(N_RECENT)..results.len()).rev();
    let is_just_lost = |nth: &usize| {
        let is_fresh = |lost_at| acted_at <= lost_at && lost_at <= at;
        results[*nth]
            .lost_at
            .is_some_and(|lost_at| is_fresh(lost_at) && at.0 < lost_at.0 + LOSS_DURATION.0 * options.time_scale)
    };
    let since = narration.map_or(acted_at, |(from, _)| *from);
    let latest_with = |matches: fn(&ClientResult) -> bool| {
        recent().find(|nth| {
            let (result, later) = (&results[*nth], &results[*nth + 1..]);
            matches(result) && result.returned > since && later.iter().all(|later| later.row != result.row)
        })
    };
    let subject = recent()
        .find(is_just_lost)
        .or_else(|| latest_with(|result| result.status == OpStatus::Anomaly))
        .or_else(|| latest_with(is_problem));
    let after: Vec<usize> = recent().take_while(|nth| results[*nth].returned > since).collect();
    let has_recovered = after.iter().any(|nth| is_problem(&results[*nth]));
    let subject = subject.or(after.first().copied().filter(|_| options.explains_every_result || has_recovered));
    match (subject, narration, action.map(|action| &action.kind)) {
        (Some(subject), ..) => model.explain_at(subject, at),
        (None, Some((_, text)), _) => text.clone(),
        (None, None, None) => options.hint.to_owned(),
        (None, None, Some(UserActionKind::Set(key, value))) => (options.describe_change)(key, value).0,
        (None, None, Some(UserActionKind::Step(action))) => {
            let more = if is_fault(action) && after.len() > 3 { " Every request is succeeding." } else { "" };
            format!("{}{more}", describe_action_among(model.server_names(), action))
        }
    }
}

fn is_problem(result: &ClientResult) -> bool {
    result.status != OpStatus::Ok || result.has_refusal
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::super::view_model::{LiveViewModel, NEVER};
    use super::*;

    fn result(row: u8, returned_ms: u64, status: OpStatus) -> (ClientResult, String) {
        let returned = Tick(returned_ms * 1_000);
        let result = ClientResult {
            row,
            is_read: true,
            invoked: returned,
            returned,
            status,
            values: [None; 2],
            wait: None,
            lost_at: None,
            has_refusal: false,
            caption: String::new(),
        };
        (result, format!("result at {returned_ms}"))
    }

    #[test]
    fn a_problem_stays_until_the_same_clients_next_result() {
        let results = vec![result(1, 10, OpStatus::Failed), result(0, 20, OpStatus::Ok), result(1, 30, OpStatus::Ok)];
        let model = Rc::new(LiveViewModel::new(Vec::new(), results, Vec::new()));
        let run = ClusterRun { model, actions: Rc::default(), stale_from: NEVER };
        let options = CaptionOptions {
            hint: "hint",
            describe_change: |_, _| Default::default(),
            explains_every_result: false,
            time_scale: 1,
        };
        let captions = [5, 15, 25, 35].map(|ms| caption(&run, Tick(ms * 1_000), &options));
        assert_eq!(captions, ["hint", "result at 10", "result at 10", "result at 30"]);
    }
}

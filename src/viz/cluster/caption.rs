//! The caption of a live run: one sentence about the latest notable event.

use faultline_model::tick::Tick;

use super::actions::{DescribeChange, UserActionKind, describe_action_among, is_fault};
use super::draw::participant_name;
use super::instant::Instant;
use super::requests::{RequestKind, RequestSpan};
use super::view_model::{ClientResult, ClusterRun, OpStatus, Participant};

/// How many of the latest results may still be the subject of the caption.
const N_RECENT: usize = 8;
/// Follows a problem that the settings on the screen may not explain.
const EARLY: &str = " It began under the earlier settings.";

/// How a lab's caption is worded.
#[derive(Clone, Copy)]
pub struct CaptionOptions {
    /// The caption before the first user action.
    pub hint: &'static str,
    /// Describes a setting change as a sentence and as a short label.
    pub describe_change: DescribeChange,
    /// Whether to explain every result, not only anomalies and failures.
    pub explains_every_result: bool,
    /// Whether the latest result takes precedence over an earlier problem, because a question is about it.
    pub prefers_latest: bool,
}

/// Returns the caption. A result is its subject only while a bubble shows that result, and a problem takes precedence.
pub fn caption(instant: &Instant, options: &CaptionOptions) -> String {
    let (ClusterRun { model, actions, .. }, at, results) = (instant.run, instant.at, instant.results());
    let action = actions.iter().rev().find(|action| action.at <= at);
    let acted_at = action.map_or(Tick::ZERO, |action| action.at);
    let recent = || (results.len().saturating_sub(N_RECENT)..results.len()).rev();
    let narration = model.panels.first().and_then(|panel| panel.narration.entry_at(at));
    let narration = narration.filter(|(from, text)| *from >= acted_at && !text.is_empty());
    let since = narration.map_or(acted_at, |(from, _)| *from);
    // A sentence that comes with a result goes with it.
    let narrated = || recent().map(|nth| &results[nth]).filter(|result| result.returned == since);
    let is_retired =
        narration.is_some() && narrated().next().is_some() && !narrated().any(|result| instant.is_current(result));
    let after: Vec<usize> = recent().take_while(|nth| results[*nth].returned > since).collect();
    let current = |matches: fn(&ClientResult) -> bool| {
        after.iter().copied().find(|nth| matches(&results[*nth]) && instant.is_current(&results[*nth]))
    };
    let follows_results = options.explains_every_result || after.iter().any(|nth| is_problem(&results[*nth]));
    let subject = recent()
        .find(|nth| results[*nth].lost_at >= Some(acted_at) && instant.is_loss_current(&results[*nth]))
        .or_else(|| current(|_| true).filter(|_| options.prefers_latest))
        .or_else(|| current(|result| result.status == OpStatus::Anomaly))
        .or_else(|| current(is_problem))
        .or_else(|| after.first().copied().filter(|nth| follows_results && instant.is_current(&results[*nth])));
    if let Some(subject) = subject {
        let result = &results[subject];
        let went_wrong = is_problem(result) || result.lost_at.is_some_and(|lost_at| lost_at <= at);
        let mut meanwhile = actions.iter().filter(|action| result.invoked < action.at && action.at <= at);
        let is_early = went_wrong && meanwhile.any(|action| matches!(action.kind, UserActionKind::Set(..)));
        return model.explain_at(subject, at) + if is_early { EARLY } else { "" };
    }
    if let Some(request) = instant.latest_pending().filter(|_| is_retired || follows_results && !after.is_empty()) {
        return describe_request(request);
    }
    match (narration.filter(|_| !is_retired), action.map(|action| &action.kind)) {
        (Some((_, text)), _) => text.clone(),
        (None, None) => options.hint.to_owned(),
        (None, Some(UserActionKind::Set(key, value))) => (options.describe_change)(key, value).0,
        (None, Some(UserActionKind::Step(action))) => {
            let is_calm = after.len() > 3 && !after.iter().any(|nth| is_problem(&results[*nth]));
            let mut later = results.iter().rev().take_while(|result| result.returned > acted_at);
            let more = match is_calm {
                false => "",
                true if later.any(is_problem) => " The latest requests have succeeded.",
                true if is_fault(action) => " So far, no later request has failed.",
                true => "",
            };
            format!("{}{more}", describe_action_among(model.server_names(), action))
        }
    }
}

fn describe_request(request: &RequestSpan) -> String {
    let client = participant_name(Participant::Client(request.client));
    match request.kind {
        RequestKind::Read => format!("{client} is reading."),
        RequestKind::Write(value) => format!("{client} is writing {value}."),
        RequestKind::Update => format!("{client} is waiting for an answer."),
    }
}

fn is_problem(result: &ClientResult) -> bool {
    result.status != OpStatus::Ok || result.has_refusal
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_model::scenario::Action;

    use super::super::actions::UserAction;
    use super::super::instant::RunKind;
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

    const OPTIONS: CaptionOptions = CaptionOptions {
        hint: "hint",
        describe_change: |_, _| (String::new(), String::new()),
        explains_every_result: false,
        prefers_latest: false,
    };

    #[test]
    fn a_failure_after_a_fault_is_not_forgotten() {
        let after_crash = |first: OpStatus| {
            let results =
                (1..=20).map(|nth| result(0, 10 * nth, if nth == 1 { first } else { OpStatus::Ok })).collect();
            let model = Rc::new(LiveViewModel::new(Vec::new(), results, Vec::new()));
            let actions = vec![UserAction { at: Tick(1), kind: UserActionKind::Step(Action::Crash(0)) }].into();
            let run = ClusterRun { model, actions, stale_from: NEVER, kind: RunKind::Finite };
            caption(&Instant::at(&run, Tick(205_000), false), &OPTIONS)
        };
        assert_eq!(after_crash(OpStatus::Ok), "A has crashed. So far, no later request has failed.");
        assert_eq!(after_crash(OpStatus::Failed), "A has crashed. The latest requests have succeeded.");
    }

    #[test]
    fn without_bubbles_a_problem_stays_until_the_next_result_in_its_row() {
        let results = vec![result(1, 10, OpStatus::Failed), result(0, 20, OpStatus::Ok), result(1, 30, OpStatus::Ok)];
        let model = Rc::new(LiveViewModel::new(Vec::new(), results, Vec::new()));
        let run = ClusterRun { model, actions: Rc::default(), stale_from: NEVER, kind: RunKind::Finite };
        let captions = [5, 15, 25, 35].map(|ms| caption(&Instant::at(&run, Tick(ms * 1_000), false), &OPTIONS));
        assert_eq!(captions, ["hint", "result at 10", "result at 10", "result at 30"]);
    }

    #[test]
    fn a_problem_under_earlier_settings_says_so() {
        let with_change_at = |ms: u64| {
            let (failed, text) = result(0, 30, OpStatus::Failed);
            let results = vec![(ClientResult { invoked: Tick(10_000), ..failed }, text)];
            let model = Rc::new(LiveViewModel::new(Vec::new(), results, Vec::new()));
            let actions =
                vec![UserAction { at: Tick(ms * 1_000), kind: UserActionKind::Set("n", "1".to_owned()) }].into();
            let run = ClusterRun { model, actions, stale_from: NEVER, kind: RunKind::Finite };
            caption(&Instant::at(&run, Tick(35_000), false), &OPTIONS)
        };
        assert_eq!([5, 20, 40].map(|ms| with_change_at(ms).ends_with(EARLY)), [false, true, false]);
    }
}

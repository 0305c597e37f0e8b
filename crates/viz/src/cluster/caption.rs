//! The caption of a live run: one sentence about the latest notable event.

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;

use super::actions::{DescribeChange, UserAction, UserActionKind, is_fault};
use super::draw::participant_name;
use super::instant::Instant;
use super::requests::{RequestKind, RequestSpan};
use super::view_model::{ClientResult, ClusterRun, OpStatus, Participant};
use crate::wording::Narrate;

/// How many of the latest results may still be the subject of the caption.
const N_RECENT: usize = 8;
/// How many requests in a row must succeed before the caption says so.
const N_CALM: usize = 4;
/// Follows a problem that the settings on the screen may not explain.
const EARLY: &str = " It began under the earlier settings.";
/// Follows a crash that the settings on the screen did not govern.
const TOO_SOON: &str = " The new setting did not apply yet, because an earlier request was still pending.";

/// How long the sentence about a user's action stays before a digest replaces it.
const ACTION_READING_TIME: Tick = Tick::from_millis(100);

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
    /// Words the cause of a result, once its code has loaded.
    pub narrate: Option<Narrate>,
}

/// What a caption is about.
enum Subject<'a> {
    /// The result with this index.
    Result(usize),
    Request(&'a RequestSpan),
    Narration(&'a str),
    /// The user's latest action.
    Action(&'a UserAction),
    Nothing,
}

/// How much a result deserves the caption, with the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gravity {
    Anomaly,
    Failure,
    Success,
}

impl Gravity {
    fn of(result: &ClientResult) -> Gravity {
        match result.status {
            OpStatus::Anomaly => Gravity::Anomaly,
            _ if result.goes_back => Gravity::Anomaly,
            OpStatus::Failed => Gravity::Failure,
            OpStatus::Ok if result.has_refusal => Gravity::Failure,
            OpStatus::Ok => Gravity::Success,
        }
    }
}

/// Returns the caption.
pub fn caption(instant: &Instant, options: &CaptionOptions) -> String {
    let ClusterRun { model, actions, .. } = instant.run;
    let at = instant.at;
    match subject(instant, options) {
        Subject::Result(index) => {
            let result = &model.results[index];
            let mut meanwhile = actions.iter().filter(|action| result.invoked < action.at && action.at <= at);
            let has_new_settings = meanwhile.any(|action| matches!(action.kind, UserActionKind::Set(..)));
            let is_early = has_new_settings && (is_problem(result) || result.is_lost(at));

            // What may still come of the result could be what a question asks.
            let narrate =
                if instant.is_asking() { options.narrate.map(Narrate::without_outlook) } else { options.narrate };

            let text = model.explain_with(index, at, narrate);
            text + if is_early { EARLY } else { "" }
        }
        Subject::Request(request) => describe_request(request),
        Subject::Narration(text) => text.to_owned(),
        Subject::Action(action) if is_early_crash(instant, action) => {
            action.describe(model, options.describe_change) + TOO_SOON
        }
        Subject::Action(action) => action.describe(model, options.describe_change) + aftermath(instant, action),
        Subject::Nothing => options.hint.to_owned(),
    }
}

/// Returns the caption of a playing run that has a digest, or `None` if it has none.
pub fn digest_caption(instant: &Instant, describe_change: DescribeChange) -> Option<String> {
    let ClusterRun { model, actions, .. } = instant.run;
    let (since, sentence) = model.panels.first()?.digest.entry_at(instant.at)?;

    // A fault with which the run starts is no news.
    let action = actions.iter().rfind(|action| Tick::ZERO < action.at && action.at <= instant.at);
    match action {
        Some(action) if *since < action.at + ACTION_READING_TIME => Some(action.describe(model, describe_change)),
        _ => Some(sentence.clone()),
    }
}

/// Chooses the subject. A result is one only while a bubble shows it, and the gravest of those comes first.
fn subject<'a>(instant: &Instant<'a>, options: &CaptionOptions) -> Subject<'a> {
    let action = instant.run.actions.iter().rfind(|action| action.at <= instant.at);
    let acted_at = action.map_or(Tick::ZERO, |action| action.at);
    if let Some(index) = current_loss(instant, acted_at) {
        return Subject::Result(index);
    }

    let narration = narration(instant, acted_at);
    let since = narration.map_or(acted_at, |(from, _)| *from);
    let follows_results = options.explains_every_result || has_recent_problem(instant, since);
    if let Some(index) = notable_result(instant, since, options.prefers_latest, follows_results) {
        return Subject::Result(index);
    }

    // A sentence that comes with a result goes with it.
    let is_retired = narration.is_some() && have_results_gone(instant, since);
    let has_moved_on = is_retired || (follows_results && recent(instant, Some(since)).next().is_some());
    match (instant.latest_pending(), narration) {
        (Some(request), _) if has_moved_on => Subject::Request(request),
        (_, Some((_, text))) if !is_retired => Subject::Narration(text),
        _ => action.map_or(Subject::Nothing, Subject::Action),
    }
}

/// Returns the index of a write that was lost at or after `since`, while a bubble shows the loss.
fn current_loss(instant: &Instant, since: Tick) -> Option<usize> {
    let results = instant.results();
    recent(instant, None).find(|nth| results[*nth].lost_at >= Some(since) && instant.is_loss_current(&results[*nth]))
}

/// Returns the index of the result after `since` that deserves the caption, if one does.
fn notable_result(instant: &Instant, since: Tick, prefers_latest: bool, follows_results: bool) -> Option<usize> {
    let results = instant.results();
    let mut current = recent(instant, Some(since)).filter(|nth| instant.is_current(&results[*nth]));
    if prefers_latest {
        return current.next();
    }

    let gravest = current.min_by_key(|nth| Gravity::of(&results[*nth]))?;
    let is_latest = gravest + 1 == results.len();
    (is_problem(&results[gravest]) || (follows_results && is_latest)).then_some(gravest)
}

fn has_recent_problem(instant: &Instant, since: Tick) -> bool {
    let results = instant.results();
    recent(instant, Some(since)).any(|nth| is_problem(&results[nth]))
}

/// Returns whether recent results came at the time `returned`, and no bubble shows any of them now.
fn have_results_gone(instant: &Instant, returned: Tick) -> bool {
    let results = instant.results();
    let mut at_that_time =
        recent(instant, None).map(|nth| &results[nth]).filter(|result| result.returned == returned).peekable();
    at_that_time.peek().is_some() && !at_that_time.any(|result| instant.is_current(result))
}

/// Returns the indices of the latest results that returned `after` a time, newest first.
fn recent<'a>(instant: &Instant<'a>, after: Option<Tick>) -> impl Iterator<Item = usize> + use<'a> {
    let results = instant.results();
    (0..results.len()).rev().take(N_RECENT).take_while(move |nth| Some(results[*nth].returned) > after)
}

/// Returns the lab's own sentence with its time, unless that is before `since`.
fn narration<'a>(instant: &Instant<'a>, since: Tick) -> Option<&'a (Tick, String)> {
    let entry = instant.run.model.panels.first()?.narration.entry_at(instant.at);
    entry.filter(|(from, text)| *from >= since && !text.is_empty())
}

/// Returns whether `action` is a crash before the latest setting change took effect, which waits for pending requests.
fn is_early_crash(instant: &Instant, action: &UserAction) -> bool {
    let ClusterRun { model, actions, .. } = instant.run;
    let change = actions.iter().rfind(|it| it.at < action.at && matches!(it.kind, UserActionKind::Set(..)));
    matches!(action.kind, UserActionKind::Step(Action::Crash(_)))
        && change.is_some_and(|change| {
            model.panels.iter().all(|panel| panel.requests.has_pending_throughout(change.at, action.at))
        })
}

/// Says how the requests have fared since a fault or a repair, once several in a row have succeeded.
fn aftermath(instant: &Instant, action: &UserAction) -> &'static str {
    let UserActionKind::Step(step) = &action.kind else { return "" };
    let since = narration(instant, action.at).map_or(action.at, |(from, _)| *from);
    let is_calm = recent(instant, Some(since)).count() >= N_CALM && !has_recent_problem(instant, since);
    if !is_calm {
        return "";
    }

    let mut later = instant.results().iter().rev().take_while(|result| result.returned > action.at);
    if later.any(is_problem) {
        " The latest requests have succeeded."
    } else if is_fault(step) {
        " So far, no later request has failed."
    } else {
        ""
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
    Gravity::of(result) != Gravity::Success
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_model::sim::scenario::Action;

    use super::super::actions::UserAction;
    use super::super::instant::RunKind;
    use super::super::view_model::{NEVER, RunViewModel};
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
            goes_back: false,
            origin: None,
            caption: String::new(),
        };
        (result, format!("result at {returned_ms}"))
    }

    const OPTIONS: CaptionOptions = CaptionOptions {
        hint: "hint",
        describe_change: |_, _| (String::new(), String::new()),
        explains_every_result: false,
        prefers_latest: false,
        narrate: None,
    };

    #[test]
    fn a_failure_after_a_fault_is_not_forgotten() {
        let after_crash = |first: OpStatus| {
            let results =
                (1..=20).map(|nth| result(0, 10 * nth, if nth == 1 { first } else { OpStatus::Ok })).collect();
            let model = Rc::new(RunViewModel::new(Vec::new(), results, Vec::new()));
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
        let model = Rc::new(RunViewModel::new(Vec::new(), results, Vec::new()));
        let run = ClusterRun { model, actions: Rc::default(), stale_from: NEVER, kind: RunKind::Finite };
        let captions = [5, 15, 25, 35].map(|ms| caption(&Instant::at(&run, Tick(ms * 1_000), false), &OPTIONS));
        assert_eq!(captions, ["hint", "result at 10", "result at 10", "result at 30"]);
    }

    #[test]
    fn a_problem_under_earlier_settings_says_so() {
        let with_change_at = |ms: u64| {
            let (failed, text) = result(0, 30, OpStatus::Failed);
            let results = vec![(ClientResult { invoked: Tick(10_000), ..failed }, text)];
            let model = Rc::new(RunViewModel::new(Vec::new(), results, Vec::new()));
            let actions =
                vec![UserAction { at: Tick(ms * 1_000), kind: UserActionKind::Set("n", "1".to_owned()) }].into();
            let run = ClusterRun { model, actions, stale_from: NEVER, kind: RunKind::Finite };
            caption(&Instant::at(&run, Tick(35_000), false), &OPTIONS)
        };
        assert_eq!([5, 20, 40].map(|ms| with_change_at(ms).ends_with(EARLY)), [false, true, false]);
    }
}

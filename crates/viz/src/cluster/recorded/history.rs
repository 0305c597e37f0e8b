//! The history chart and the caption of a finished run.

use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::scenario::Action;
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind};
use faultline_model::units::ids::MessageId;
use faultline_model::units::tick::Tick;

use super::RecordedCluster;
use crate::captions::{event_caption, message_sentence, result_sentence};
use crate::cluster::actions::{UserAction, UserActionKind};
use crate::cluster::draw::participant_name;
use crate::cluster::instant::Instant;
use crate::cluster::labels::Term;
use crate::cluster::view_model::{ClientResult, MessageGlyph, OpStatus, Participant};
use crate::narrated::{Narrated, Symbol};

/// The width of the history chart's plot, wide and narrow, in SVG units.
const PLOT_WIDTHS: [f64; 2] = [680.0, 300.0];
/// The distance at which two marks no longer overlap.
const MARK_SPACING: f64 = 27.0;

impl RecordedCluster {
    /// Returns each completed operation's mark and explanation. `row` maps a client to its row.
    pub fn results(&self, system: usize, row: &dyn Fn(u8) -> u8) -> Vec<(ClientResult, String)> {
        let operations = self.index.recording().operations().iter();
        let results = operations.filter_map(|operation| {
            let result = self.result(operation, system, row)?;
            let is_lost = result.lost_at.is_some();
            let account = if is_lost { format!("{}, and then lost.", result.caption) } else { self.account(operation) };
            Some((result, account + &self.naming(operation)))
        });
        results.collect()
    }

    /// Returns an operation's mark, unless it never returns.
    fn result(&self, operation: &Operation, system: usize, row: &dyn Fn(u8) -> u8) -> Option<ClientResult> {
        let returned = operation.returned?;
        let is_answered = operation.outcome.is_answer();
        let has_anomaly = is_answered && self.anomalies.iter().any(|anomaly| anomaly.op == operation.id);
        let is_plain_write = matches!(operation.command, Command::Write(_) | Command::Add(_) | Command::Increment(_));
        let status = if !is_answered {
            OpStatus::Failed
        } else if has_anomaly && !is_plain_write {
            OpStatus::Anomaly
        } else {
            OpStatus::Ok
        };

        Some(ClientResult {
            row: row(operation.client),
            is_read: !operation.command.is_write(),
            invoked: operation.invoked,
            returned,
            status,
            values: if is_answered { numbers(operation) } else { [None; 2] },
            wait: None,
            lost_at: (has_anomaly && is_plain_write).then(|| self.time_of_loss(operation)),
            has_refusal: false,
            goes_back: false,
            origin: self.facts.as_ref().map(|_| (system, operation.id)),
            caption: result_sentence(self.index.recording(), operation),
        })
    }

    fn time_of_loss(&self, write: &Operation) -> Tick {
        // Without facts, a loss is certain only at the end, where the checker judges it.
        let loss = self.facts.as_ref().and_then(|facts| facts.loss_of(write.id));
        loss.map_or(self.index.end(), |loss| loss.at)
    }

    /// Returns the run's faults and repairs.
    pub fn actions(&self) -> Vec<UserAction> {
        let faults =
            self.index.steps_until(self.index.end()).filter(|(_, step)| !matches!(step.action, Action::Request(_)));
        faults.map(|(at, step)| UserAction { at, kind: UserActionKind::Step(step.action.clone()) }).collect()
    }

    /// Returns a sentence about the latest event, unless an anomaly or a failure is still the subject. The sentence may
    /// link a glossary term.
    pub fn caption(&self, instant: &Instant) -> Option<String> {
        let event = self.index.latest_event(instant.at)?;
        if self.is_housekeeping(event, instant) {
            self.brief_caption(instant)
        } else {
            Some(self.describe(event, instant))
        }
    }

    /// Returns whether an event is a message that no client waits for, and that ends the run or moves no value.
    fn is_housekeeping(&self, event: &Event, instant: &Instant) -> bool {
        let (EventKind::Sent(message) | EventKind::Delivered(message)) = event.kind else { return false };
        let symbol = Narrated::of(self.index.recording()).map(|narrated| narrated.trace.symbol(message));
        let is_routine = matches!(symbol, Some(Symbol::Glyph(MessageGlyph::Ack | MessageGlyph::Heartbeat)));
        let is_idle = !instant.results().is_empty()
            && !self.index.recording().operations().is_empty()
            && instant.latest_pending().is_none();
        is_idle && (is_routine || instant.at >= self.index.end())
    }

    fn describe(&self, event: &Event, instant: &Instant) -> String {
        let recording = self.index.recording();
        let returned = match event.kind {
            EventKind::Returned(op) => recording.operations().get(op.0 as usize),
            _ => None,
        };
        match self.current_problem(instant).or(returned) {
            Some(operation) if self.is_anomalous_read(operation) => self.account(operation) + &self.naming(operation),
            Some(operation) => self.account(operation),
            None => match self.message_that_outlasts(event, instant.at) {
                Some(message) => message_sentence(recording, message) + ".",
                None => event_caption(recording, event) + ".",
            },
        }
    }

    /// If `event` sent a message that has arrived by `at`, returns the latest one that the picture still shows moving.
    fn message_that_outlasts(&self, event: &Event, at: Tick) -> Option<MessageId> {
        let EventKind::Sent(sent) = event.kind else { return None };
        let recording = self.index.recording();
        let record = recording.message_record(sent);
        let has_arrived = record.status == DeliveryStatus::Delivered && record.ended.is_some_and(|ended| ended <= at);
        if !has_arrived {
            return None;
        }
        self.index.in_flight(at).into_iter().rfind(|message| !recording.message_record(*message).was_held)
    }

    /// Like [`Self::caption`], but tells only of requests, results, faults and new leaders.
    pub fn brief_caption(&self, instant: &Instant) -> Option<String> {
        let events = self.index.recording().events();
        let so_far = &events[..events.partition_point(|event| event.at <= instant.at)];
        let is_milestone = |event: &&Event| {
            matches!(
                event.kind,
                EventKind::Invoked(_) | EventKind::Returned(_) | EventKind::Step(_) | EventKind::Leads { .. }
            )
        };
        Some(self.describe(so_far.iter().rfind(is_milestone)?, instant))
    }

    /// Returns an anomalous read, or else a failed request, that nothing has followed but the protocol's own messages.
    fn current_problem(&self, instant: &Instant) -> Option<&Operation> {
        let operations = self.index.recording().operations();
        let started = &operations[..operations.partition_point(|operation| operation.invoked <= instant.at)];
        let last_start = started.last()?.invoked;
        let ended = || {
            let ends = started.iter().filter_map(|operation| Some((operation.returned?, operation)));
            ends.filter(|(returned, _)| (last_start..=instant.at).contains(returned))
        };
        let anomaly =
            ended().filter(|(returned, it)| self.is_anomalous_read(it) && !instant.has_changed_since(*returned));
        // What a repair sets in motion matters more than the failure before it.
        let last_step = self.index.steps_until(instant.at).last().map_or(Tick::ZERO, |(at, _)| at);
        let failure = ended().max_by_key(|(returned, _)| *returned);
        let failure = failure.filter(|(returned, it)| !it.outcome.is_answer() && *returned >= last_step);
        anomaly.max_by_key(|(returned, _)| *returned).or(failure).map(|(_, operation)| operation)
    }

    fn is_anomalous_read(&self, operation: &Operation) -> bool {
        !operation.command.is_write()
            && operation.outcome.is_answer()
            && self.anomalies.iter().any(|anomaly| anomaly.op == operation.id)
    }

    /// Says how an operation ended, and why if the protocol can tell.
    fn account(&self, operation: &Operation) -> String {
        let own = self.explanations.get(operation.id.0 as usize).cloned().flatten();
        own.unwrap_or_else(|| result_sentence(self.index.recording(), operation) + ".")
            + &self.missing_item(operation).unwrap_or_default()
    }

    /// Names an acknowledged addition that a read of a set lacks.
    fn missing_item(&self, read: &Operation) -> Option<String> {
        let anomaly = self.anomalies.iter().find(|anomaly| anomaly.op == read.id && read.command == Command::Read)?;
        let add = self.index.recording().operations().get(anomaly.witness?.0 as usize)?;
        let Command::Add(item) = &add.command else { return None };
        Some(format!(" It lacks the {item} that {} added.", participant_name(Participant::Client(add.client))))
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
    match &operation.command {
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
    let spaced = gaps.get(gaps.len() / 2).map(|median| *median as f64 / 1_000.0 / MARK_SPACING);
    // The chart moves marks aside that are a little too close.
    spaced.filter(|spaced| whole > 2.0 * spaced).unwrap_or(whole)
}

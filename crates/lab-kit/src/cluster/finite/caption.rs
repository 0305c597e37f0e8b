//! The caption of a finite scenario. A scenario is short enough to tell each event, and not only the results.

use faultline_model::sim::history::{Command, Operation};
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind};
use faultline_model::units::ids::MessageId;
use faultline_model::units::tick::Tick;
use faultline_viz::captions::{event_caption, message_sentence, result_sentence};
use faultline_viz::cluster::draw::participant_name;
use faultline_viz::cluster::instant::Instant;
use faultline_viz::cluster::labels::{LOST_WRITE, Term};
use faultline_viz::cluster::notation::Notation;
use faultline_viz::cluster::responses::{Judgement, Responses};
use faultline_viz::cluster::view_model::{MessageGlyph, Participant};
use faultline_viz::narrated::Narrated;
use faultline_viz::strings;

use super::system::System;

/// A system, with what is known about each of its operations.
pub struct Commentary {
    system: System,
    judgements: Vec<Judgement>,
}

/// Describes the latest event. In a comparison, each system's sentence follows its name unless they all agree.
pub fn caption(systems: &[Commentary], instant: &Instant) -> String {
    let sentence = |it: &Commentary| {
        // A comparison is about the results, and has no room for each system's housekeeping.
        let event = it
            .system
            .index
            .latest_event(instant.at)
            .filter(|event| systems.len() == 1 && !it.is_housekeeping(event, instant));
        Some((it.system.name, it.describe(event.or_else(|| it.latest_milestone(instant.at))?, instant)))
    };

    let sentences: Vec<_> = systems.iter().filter_map(sentence).collect();
    match &sentences[..] {
        [] => {
            systems.first().map_or("", |first| strings::before_first_event(&first.system.index, instant.at)).to_owned()
        }
        [(_, first), others @ ..] if others.iter().all(|(_, text)| text == first) => first.clone(),
        _ => sentences.iter().map(|(name, text)| format!("{name}: {text}")).collect::<Vec<_>>().join(" "),
    }
}

impl Commentary {
    pub fn new(system: &System, responses: &Responses) -> Commentary {
        Commentary { system: system.clone(), judgements: responses.judgements.clone() }
    }

    /// Explains an operation's mark in the history chart.
    pub fn explain(&self, operation: &Operation) -> String {
        match self.judgement(operation).lost_at {
            Some(_) => format!(
                "{}, and then lost.{}",
                result_sentence(self.system.index.recording(), operation),
                naming(&LOST_WRITE)
            ),
            None => self.account(operation),
        }
    }

    fn operations(&self) -> &[Operation] {
        self.system.index.recording().operations()
    }

    fn judgement(&self, operation: &Operation) -> Judgement {
        self.judgements[operation.id.0 as usize]
    }

    /// Says how an operation ended, why if the protocol can tell, and what its anomaly is called.
    fn account(&self, operation: &Operation) -> String {
        let own = self.system.explanations.get(operation.id.0 as usize).cloned().flatten();
        let mut account = own.unwrap_or_else(|| result_sentence(self.system.index.recording(), operation) + ".");
        let Some(flaw) = self.judgement(operation).flaw else { return account };

        let witness = flaw.witness.map(|witness| &self.operations()[witness.0 as usize]);
        if let Some(Operation { command: Command::Add(item), client, .. }) = witness {
            account += &format!(" It lacks the {item} that {} added.", participant_name(Participant::Client(*client)));
        }
        account + &flaw.term.map(naming).unwrap_or_default()
    }

    /// Returns whether an event is a message that no client waits for, and that ends the run or moves no value.
    fn is_housekeeping(&self, event: &Event, instant: &Instant) -> bool {
        let (EventKind::Sent(message) | EventKind::Delivered(message)) = event.kind else { return false };
        let glyph = Narrated::of(self.system.index.recording()).map(|it| it.trace.glyph(message, Notation::default()));
        let is_routine = matches!(glyph, Some(MessageGlyph::Ack | MessageGlyph::Heartbeat));
        let is_idle =
            !instant.results().is_empty() && !self.operations().is_empty() && instant.latest_pending().is_none();
        is_idle && (is_routine || instant.at >= self.system.index.end())
    }

    /// Returns the latest request, result, fault or new leader.
    fn latest_milestone(&self, at: Tick) -> Option<&Event> {
        let events = self.system.index.recording().events();
        events[..events.partition_point(|event| event.at <= at)].iter().rfind(|event| {
            matches!(
                event.kind,
                EventKind::Invoked(_) | EventKind::Returned(_) | EventKind::Step(_) | EventKind::Leads { .. }
            )
        })
    }

    /// Describes an event, unless an anomaly or a failure is still the subject.
    fn describe(&self, event: &Event, instant: &Instant) -> String {
        let recording = self.system.index.recording();
        match (self.current_problem(instant), event.kind) {
            (Some(operation), _) => self.account(operation),
            (None, EventKind::Returned(op)) => self.account(&self.operations()[op.0 as usize]),
            _ => match self.message_that_outlasts(event, instant.at) {
                Some(message) => message_sentence(recording, message) + ".",
                None => event_caption(recording, event) + ".",
            },
        }
    }

    /// If `event` sent a message that has arrived by `at`, returns the latest one that the picture still shows moving.
    fn message_that_outlasts(&self, event: &Event, at: Tick) -> Option<MessageId> {
        let EventKind::Sent(sent) = event.kind else { return None };
        let recording = self.system.index.recording();
        let record = recording.message_record(sent);
        let has_arrived = record.status == DeliveryStatus::Delivered && record.ended.is_some_and(|ended| ended <= at);

        let in_flight = has_arrived.then(|| self.system.index.in_flight(at))?;
        in_flight.into_iter().rfind(|message| !recording.message_record(*message).was_held)
    }

    /// Returns an anomalous read, or else a failed request, that nothing has followed but the protocol's own messages.
    fn current_problem(&self, instant: &Instant) -> Option<&Operation> {
        let operations = self.operations();
        let started = &operations[..operations.partition_point(|operation| operation.invoked <= instant.at)];
        let last_start = started.last()?.invoked;
        let ended = || {
            let ends = started.iter().filter_map(|operation| Some((operation.returned?, operation)));
            ends.filter(|(returned, _)| (last_start..=instant.at).contains(returned))
        };

        let is_anomalous_read = |it: &Operation| !it.command.is_write() && self.judgement(it).flaw.is_some();
        let anomaly = ended().filter(|(returned, it)| is_anomalous_read(it) && !instant.has_changed_since(*returned));

        // What a repair sets in motion matters more than the failure before it.
        let last_step = self.system.index.steps_until(instant.at).last().map_or(Tick::ZERO, |(at, _)| at);
        let failure = ended().max_by_key(|(returned, _)| *returned);
        let failure = failure.filter(|(returned, it)| !it.outcome.is_answer() && *returned >= last_step);
        anomaly.max_by_key(|(returned, _)| *returned).or(failure).map(|(_, operation)| operation)
    }
}

/// Returns a sentence that names an anomaly, and links its glossary term.
fn naming(term: &Term) -> String {
    let article = if term.text.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
    format!(" That is {article} [{}](term:{}).", term.text, term.id)
}

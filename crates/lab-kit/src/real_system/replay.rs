//! Converts a recording into a trace that the cluster renderer can draw, and into captioned steps.
//!
//! Real gaps range from microseconds to many seconds, so every step gets the same time. The order of events is kept.

use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Recording, fingerprint, sentence};
use faultline_model::units::ids::{Endpoint, MessageId, OpId};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::captions::{event_caption, with_display_names};
use faultline_viz::cluster::view_model::TimeSeries;
use faultline_viz::playback::Timeline;
use faultline_viz::strings::display_name;

use super::recording::{RealEvent, RealOperation, RealOutcome, RealRun};
use crate::cluster::finite::experiment::{Experiment, ReplicaState};
use crate::cluster::finite::system::System;
use crate::cluster::finite::{FiniteRun, LayOut};

/// The length of a step in the trace. The rest of it, after its events, is time to read the caption.
const STEP: Tick = Tick::from_millis(20);
/// How long a message travels.
const HOP: Tick = Tick::from_millis(5);
/// Microseconds of the trace that play in one second.
const SPEED: u64 = 8_000;

/// A recording, ready to be played.
pub struct Replay {
    pub run: FiniteRun,
    pub steps: Vec<ReplayStep>,
}

/// A request, a fault or a change on a server.
pub struct ReplayStep {
    /// When it happened on the real system.
    pub real_time: Tick,
    /// What happened. It may link a glossary term.
    pub caption: String,
    /// The server's own error or warning.
    pub message: Option<&'static str>,
    /// The time from which the picture shows the caption's event.
    pub settled: Tick,
    /// The caption until then, while a message is under way.
    pub interim: String,
}

/// Something that happens at one instant.
#[derive(Clone, Copy)]
enum RealMoment<'a> {
    Event(&'a RealEvent<'static>),
    Response(OpId, &'a RealOperation<'static>),
}

/// The trace of a real run. It has no messages between servers, which were not recorded.
#[derive(Default)]
struct RealTrace {
    events: Vec<Event>,
    messages: Vec<MessageRecord>,
    labels: Vec<String>,
    operations: Vec<Operation>,
    faults: Vec<Step>,
    /// Each change of a server's value.
    values: Vec<(Tick, u8, Option<i64>)>,
    end: Tick,
}

impl Replay {
    pub fn new(real: &RealRun<'static>, is_narrow: bool, lay_out: LayOut) -> Replay {
        let mut trace = RealTrace::default();
        let mut steps = Vec::new();
        if real.has_leader() {
            // Not every product has terms, so the picture shows none.
            trace.add_event(Tick::ZERO, EventKind::Leads { replica: 0, term: 0 });
        }
        for (real_time, moment) in moments(real) {
            trace.add(&mut steps, real_time, moment);
        }
        trace.end = rest(steps.len().saturating_sub(1));

        let trace = Rc::new(trace);
        let experiment = Experiment::from_recording(trace.clone(), trace.holdings());
        let system = System::new(real.system, experiment);
        let run = FiniteRun::with_picture(vec![system], is_narrow, lay_out);

        // The checkers have now judged the operations, so their captions can name any anomaly.
        let mut replay = Replay { run, steps };
        replay.caption_results();
        replay.name_lost_writes();
        replay
    }

    /// Gives each response that has no caption yet the simulator's sentence, with the server that answered.
    fn caption_results(&mut self) {
        let model = &self.run.run.model;
        let operations = self.run.systems[0].experiment.recording.operations();

        for (index, result) in model.results.iter().enumerate() {
            let step = self.steps.iter_mut().find(|step| step.settled == result.returned && step.caption.is_empty());
            let Some(step) = step else { continue };

            let operation = operations.iter().find(|operation| operation.returned == Some(result.returned));
            let server = operation.map(|operation| display_name(Endpoint::Replica(operation.replica)));
            let with_server = format!(" from {} returned", server.unwrap_or_default());
            step.caption = model.explain_at(index, Tick::ZERO).replacen(" returned", &with_server, 1);
        }
    }

    /// Names the lost writes, if any, at the last change of a server's role, which is what discards them.
    fn name_lost_writes(&mut self) {
        let experiment = &self.run.systems[0].experiment;
        let verdicts = experiment.verdicts().iter().filter(|verdict| verdict.property == Property::NoAckedWriteLost);
        let lost = verdicts.flat_map(|verdict| &verdict.violations).filter_map(|violation| {
            let operation = &experiment.recording.operations()[violation.operations.first()?.0 as usize];
            let Command::Write(value) = &operation.command else { return None };
            let client = display_name(Endpoint::Client(operation.client));
            Some(format!(" {client}’s {value} was acknowledged, but is gone: a [lost write](term:lost-write)."))
        });
        let sentences: String = lost.collect();
        let is_role_change = |event: &&Event| matches!(event.kind, EventKind::Leads { .. } | EventKind::Follows { .. });
        let Some(at) = experiment.recording.events().iter().rfind(is_role_change).map(|event| event.at) else { return };
        let step = self.step_at(at);
        self.steps[step].caption += &sentences;
    }

    /// Returns the index of the step that plays at `at`.
    pub fn step_at(&self, at: Tick) -> usize {
        ((at.0.saturating_sub(1) / STEP.0) as usize).min(self.steps.len().saturating_sub(1))
    }

    /// Returns the time at which the first step with these words in its caption is over.
    pub fn time_of(&self, words: &str) -> Option<Tick> {
        self.steps.iter().position(|step| step.caption.contains(words)).map(rest)
    }

    /// Returns the times at which the caption changes.
    fn stops(&self) -> impl Iterator<Item = Tick> {
        self.steps.iter().enumerate().flat_map(|(index, step)| [start(index), step.settled])
    }
}

impl Timeline for Replay {
    fn end(&self) -> Tick {
        self.run.timeline.end()
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.stops().find(|stop| *stop > at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.stops().filter(|stop| *stop < at).last()
    }

    fn speed(&self) -> u64 {
        SPEED
    }
}

/// Returns the time at which a step begins.
fn start(index: usize) -> Tick {
    Tick(index as u64 * STEP.0 + 1)
}

/// Returns the time at which a step is over.
pub fn rest(index: usize) -> Tick {
    Tick((index as u64 + 1) * STEP.0)
}

/// Returns the events and the responses in time order.
fn moments<'a>(real: &'a RealRun<'static>) -> Vec<(Tick, RealMoment<'a>)> {
    let responses = (0..).zip(real.operations()).map(|(id, op)| (op.returned, RealMoment::Response(OpId(id), op)));
    // The sort is stable, so a response precedes the values that were sampled with it.
    let mut moments: Vec<_> =
        responses.chain(real.events.iter().map(|(at, it)| (*at, RealMoment::Event(it)))).collect();
    moments.sort_by_cached_key(|(at, _)| *at);
    moments
}

impl ReplayStep {
    fn new(real_time: Tick, settled: Tick, caption: String) -> ReplayStep {
        ReplayStep { real_time, interim: caption.clone(), caption, message: None, settled }
    }
}

impl RealTrace {
    /// Adds a moment to the trace, as a new step or as part of the last one.
    fn add(&mut self, steps: &mut Vec<ReplayStep>, real_time: Tick, moment: RealMoment) {
        let event = match moment {
            RealMoment::Response(op, real) => return self.add_response(steps, op, real),
            RealMoment::Event(event) => event,
        };

        let joins_last_step = steps.last().is_some_and(|last| last.real_time == real_time);
        let at = start(if joins_last_step { steps.len() - 1 } else { steps.len() });
        let caption = match *event {
            RealEvent::Fact(..) => return,
            RealEvent::Operation(ref real) => {
                // A request always has a step of its own.
                let at = start(steps.len());
                return steps.push(ReplayStep::new(real_time, at, self.add_request(at, real)));
            }
            RealEvent::Value { server, value } => {
                let caption = self.add_value(at, server, value);
                // A changed value is lesser news, so a step that it joins keeps its caption.
                if joins_last_step {
                    return;
                }
                caption
            }
            RealEvent::Fault(step) => self.add_fault(at, step),
            RealEvent::Role { server, is_leader, sentence } => {
                self.add_role_change(at, server, is_leader);
                format!("{sentence}.")
            }
            RealEvent::Note(sentence) => format!("{sentence}."),
        };

        // Any other moment takes the place of the step that it joins.
        if joins_last_step {
            steps.pop();
        }
        steps.push(ReplayStep::new(real_time, at, with_display_names(&caption)));
    }

    /// Changes a server's value, though not before the latest request has arrived. Returns the caption.
    fn add_value(&mut self, at: Tick, server: u8, value: Option<i64>) -> String {
        let request = self.messages.iter().rev().find(|message| matches!(message.from, Endpoint::Client(_)));
        self.values.push((request.map_or(at, |request| request.due.max(at)), server, value));

        match value {
            Some(value) => format!("The {value} reaches r{server}."),
            None => format!("r{server} has no value."),
        }
    }

    fn add_role_change(&mut self, at: Tick, replica: u8, is_leader: bool) {
        let change = if is_leader { EventKind::Leads { replica, term: 0 } } else { EventKind::Follows { replica } };
        self.add_event(at, change);
    }

    /// Adds an event and returns its caption.
    fn add_described(&mut self, at: Tick, kind: EventKind) -> String {
        self.add_event(at, kind);
        event_caption(self, &Event { at, kind })
    }

    fn add_event(&mut self, at: Tick, kind: EventKind) {
        self.events.push(Event { at, kind });
    }

    fn add_fault(&mut self, at: Tick, step: &str) -> String {
        // The picture has no Sentinels.
        let words = step.split(' ').filter(|word| !matches!(word.as_bytes(), [b's', b'0'..=b'9']));
        let Ok(action) = words.collect::<Vec<_>>().join(" ").parse::<Action>() else { return format!("{step}.") };
        self.faults.push(Step::once(at, action));
        self.add_described(at, EventKind::Step(self.faults.len() as u16 - 1)) + "."
    }

    fn add_request(&mut self, at: Tick, real: &RealOperation) -> String {
        let id = OpId(self.operations.len() as u32);
        let key = parse_builtin("x");
        let command = match real.value {
            Some(value) if real.is_write => Command::Write(Value::Number(value)),
            _ => Command::Read,
        };
        let label = command.describe(key);
        self.operations.push(Operation {
            id,
            client: real.client,
            replica: real.server,
            key,
            command,
            invoked: at,
            received: Some(at + HOP),
            returned: None,
            outcome: Outcome::Pending,
            after: Vec::new(),
        });

        let caption = self.add_described(at, EventKind::Invoked(id));
        self.add_message(Endpoint::Client(real.client), Endpoint::Replica(real.server), at, label);
        caption + &real.option.map(|option| format!(" ({option})")).unwrap_or_default() + "."
    }

    /// Adds a response. It shares its request's step if nothing has happened in between.
    fn add_response(&mut self, steps: &mut Vec<ReplayStep>, op: OpId, real: &RealOperation<'static>) {
        let invoked = self.operations[op.0 as usize].invoked;
        let request_step = steps.pop_if(|last| last.settled == invoked);
        let sent = if request_step.is_some() { invoked + HOP } else { start(steps.len()) };
        let returned = sent + HOP;

        let client = Endpoint::Client(real.client);
        let server = Endpoint::Replica(real.server);
        let outcome = self.outcome(real);
        let label = response_label(real, &outcome);
        let is_answered = label.is_some();
        if let Some(label) = label {
            self.add_message(server, client, sent, label);
        }

        let operation = &mut self.operations[op.0 as usize];
        operation.returned = Some(returned);
        operation.outcome = outcome;
        self.add_event(returned, EventKind::Returned(op));

        let [client_name, server_name] = [client, server].map(display_name);
        let interim = match request_step {
            Some(request_step) => request_step.caption,
            None if is_answered => format!("{server_name} answers {client_name}."),
            None => format!("{client_name} is still waiting."),
        };
        // The simulator's sentence for a refusal would count replicas. The other results are captioned later.
        let caption = match real.outcome {
            RealOutcome::Refused => format!("{interim} {server_name} refuses."),
            _ => String::new(),
        };
        steps.push(ReplayStep { real_time: real.returned, caption, message: real.message, settled: returned, interim });
    }

    /// Returns a real operation's outcome in the simulator's terms.
    fn outcome(&self, real: &RealOperation) -> Outcome {
        match real.outcome {
            RealOutcome::Succeeded => {
                let seen = if real.is_write { None } else { self.stored_value(real.value) };
                let read = seen.map(|StoredValue { value, write, .. }| ReadValue { value, write });
                Outcome::Done(read.into_iter().collect())
            }
            RealOutcome::Refused => Outcome::Refused { n_answers: 0, n_needed: 0 },
            RealOutcome::Unknown => Outcome::TimedOut,
        }
    }

    fn add_message(&mut self, from: Endpoint, to: Endpoint, sent: Tick, label: String) {
        let id = MessageId(self.messages.len() as u32);
        let due = sent + HOP;
        let status = DeliveryStatus::Delivered;
        self.messages.push(MessageRecord { from, to, sent, due, ended: Some(due), status, was_held: false });
        self.labels.push(label);
        self.add_event(sent, EventKind::Sent(id));
        self.add_event(due, EventKind::Delivered(id));
    }

    /// Returns a value with the write that produced it. No scenario writes a value twice.
    fn stored_value(&self, value: Option<i64>) -> Option<StoredValue> {
        let value = Value::Number(value?);
        let write =
            self.operations.iter().find(|it| matches!(&it.command, Command::Write(written) if *written == value))?;
        Some(StoredValue { key: write.key, value, write: write.id, about: String::new(), is_hint: false })
    }

    fn holdings(&self) -> Vec<TimeSeries<ReplicaState>> {
        let mut times: Vec<Tick> =
            self.values.iter().map(|(at, ..)| *at).chain(self.faults.iter().map(|it| it.at)).collect();
        times.sort_unstable();

        let state = |server: u8, at: Tick| {
            let change = self.values.iter().rfind(|(from, changed, _)| *from <= at && *changed == server);
            let last_fault = self.faults.iter().rfind(|step| {
                step.at <= at && matches!(step.action, Action::Crash(it) | Action::Restart(it) if it == server)
            });
            let is_up = last_fault.is_none_or(|step| step.action != Action::Crash(server));
            (self.stored_value(change.and_then(|(.., value)| *value)).into_iter().collect(), is_up)
        };
        (0..self.n_replicas()).map(|server| times.iter().map(|at| (*at, state(server, *at))).collect()).collect()
    }
}

/// Returns the label of the server's response, or `None` if it sent none.
fn response_label(real: &RealOperation, outcome: &Outcome) -> Option<String> {
    match real.outcome {
        RealOutcome::Succeeded if real.is_write => Some("done".to_owned()),
        RealOutcome::Succeeded => Some(outcome.to_string()),
        RealOutcome::Unknown if real.message.is_none() => None,
        RealOutcome::Refused | RealOutcome::Unknown => Some("Refused".to_owned()),
    }
}

impl Recording for RealTrace {
    fn events(&self) -> &[Event] {
        &self.events
    }

    fn messages(&self) -> &[MessageRecord] {
        &self.messages
    }

    fn operations(&self) -> &[Operation] {
        &self.operations
    }

    fn steps(&self) -> &[Step] {
        &self.faults
    }

    fn n_replicas(&self) -> u8 {
        self.values.iter().map(|(_, server, _)| server + 1).max().unwrap_or(1)
    }

    fn n_clients(&self) -> u8 {
        self.operations.iter().map(|operation| operation.client + 1).max().unwrap_or(1)
    }

    fn end(&self) -> Tick {
        self.end
    }

    fn is_cut_short(&self) -> bool {
        false
    }

    fn label(&self, message: MessageId) -> String {
        self.labels[message.0 as usize].clone()
    }

    fn sentence(&self, event: &Event) -> String {
        sentence(self, event, &|_| String::new())
    }

    fn fingerprint(&self) -> String {
        fingerprint(self)
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::strip_terms;

    use super::super::catalogue::EXHIBITS;
    use super::*;

    fn replay(name: &str) -> Replay {
        let exhibit = EXHIBITS.iter().find(|exhibit| exhibit.scenario.name == name).expect(name);
        Replay::new(&RealRun::parse(exhibit.recording).expect(name), false, &|_| Default::default())
    }

    fn text(step: &ReplayStep) -> String {
        format!("{} {}", strip_terms(&step.caption), step.message.unwrap_or_default())
    }

    /// Asserts that the steps say these things in this order, and returns their real times in milliseconds.
    fn assert_says<const N: usize>(name: &str, claims: [&str; N]) -> [u64; N] {
        let replay = replay(name);
        let all: Vec<String> = replay.steps.iter().map(text).collect();
        let mut steps = replay.steps.iter();
        claims.map(|claim| match steps.find(|step| text(step).contains(claim)) {
            Some(step) => step.real_time.0 / 1_000,
            None => panic!("{name} lacks `{claim}`: {all:#?}"),
        })
    }

    #[test]
    fn the_postgres_recordings_show_what_their_summaries_say() {
        assert_says(
            "postgres-lost-write",
            [
                "x=2 was acknowledged",
                "A crashes",
                "B is promoted",
                "from B returned 1",
                "undone its extra write. Ana’s 2 was acknowledged, but is gone",
            ],
        );
        let warning = "x=2 was acknowledged. WARNING: canceling wait for synchronous replication";
        assert_says(
            "postgres-cancelled-commit",
            ["Ana stops waiting", warning, "returned 2", "A crashes", "returned 1"],
        );
        assert_says("postgres-standby-ahead", ["C crashes", "x=2 timed out", "from B returned 2", "from A returned 1"]);
    }

    #[test]
    fn the_etcd_recordings_show_what_their_summaries_say() {
        let stale = "Cleo’s read of x from A returned 1. That is a stale read";
        assert_says("etcd-serializable-read", ["partitioned", "is elected", "x=3 was acknowledged", stale]);
        let write = "x=2 timed out. etcdserver: request timed out";
        let refusal = "(leader required). A refuses. etcdserver: no leader";
        let [asked, _, timed_out, refused, _] =
            assert_says("etcd-leader-partitioned", ["write x=2", "steps down", write, refusal, "heals"]);
        assert!((6_500..7_500).contains(&(timed_out - asked)) && refused - timed_out < 1_000);
        assert_says("etcd-leader-partitioned", ["Cleo’s read of x timed out. etcdserver: request timed out"]);
    }

    #[test]
    fn the_valkey_recording_shows_what_its_summary_says() {
        let claims = [
            "promote B",
            "x=3 was acknowledged",
            "x=4 was acknowledged",
            "heals",
            "replica of B. Ana’s 4 was acknowledged, but is gone",
            "returned 3",
        ];
        let [.., healed, demoted, _] = assert_says("valkey-split-brain", claims);
        assert!(demoted - healed > 3_000);
    }

    #[test]
    fn the_riak_recordings_show_what_their_summaries_say() {
        assert_says(
            "riak-stale-read",
            ["B crashes", "x=2 was acknowledged", "from B returned 1. That is a stale read"],
        );
        assert_says("riak-minority", ["x=2 was acknowledged", "A refuses. PW-value unsatisfied", "from A returned 2"]);
        assert_says("riak-timed-out-write", ["x=2 timed out", "from C returned 1", "from A returned 2"]);
        assert_says("riak-sloppy-alone", ["x=2 was acknowledged", "stale read", "Handoff", "from B returned 2"]);
        assert_says("riak-reads-go-back", ["x=2 timed out", "from A returned 2", "from C returned 1"]);
    }

    #[test]
    fn the_checkers_find_the_lost_writes() {
        let loses = |name: &&str| replay(name).run.systems[0].experiment.violates(Property::NoAckedWriteLost);
        let losing: Vec<&str> = EXHIBITS.iter().map(|exhibit| exhibit.scenario.name).filter(loses).collect();
        assert_eq!(losing, ["postgres-lost-write", "postgres-cancelled-commit", "valkey-split-brain"]);
    }

    #[test]
    fn a_replay_keeps_the_real_order_and_captions_every_step() {
        for exhibit in &EXHIBITS {
            let replay = replay(exhibit.scenario.name);
            assert!(replay.run.systems[0].experiment.recording.events().is_sorted_by_key(|event| event.at));
            assert!(replay.time_of(exhibit.opens_at).is_some(), "{}", exhibit.title);
            assert!(replay.steps.is_sorted_by_key(|step| step.real_time));
            for (index, step) in replay.steps.iter().enumerate() {
                assert!(step.caption.ends_with('.') && step.interim.ends_with('.'), "{}", step.caption);
                assert_eq!([step.settled, rest(index)].map(|at| replay.step_at(at)), [index; 2]);
            }
        }
    }
}

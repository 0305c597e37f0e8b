//! A builder of fake traces, for testing visualisations without a protocol.

use std::rc::Rc;

use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use faultline_model::sim::scenario::{Step, parse_steps};
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Recording};
use faultline_model::units::ids::{Endpoint, MessageId, OpId, ShortStr};
use faultline_model::units::tick::Tick;

use super::playback::trace_index::TraceIndex;

/// A [`Recording`] that is built event by event. Times are in milliseconds.
#[derive(Debug, Clone, Default)]
pub struct TestTrace {
    events: Vec<Event>,
    messages: Vec<MessageRecord>,
    labels: Vec<String>,
    operations: Vec<Operation>,
    steps: Vec<Step>,
    n_replicas: u8,
    n_clients: u8,
}

/// Converts milliseconds to a [`Tick`].
pub fn ms(ms: u64) -> Tick {
    Tick(ms * 1_000)
}

impl TestTrace {
    /// Creates a trace that contains only these steps.
    pub fn new(n_replicas: u8, n_clients: u8, steps: &str) -> TestTrace {
        let (steps, errors) = parse_steps(steps);
        assert_eq!(errors, []);
        let mut run = TestTrace { n_replicas, n_clients, ..TestTrace::default() };
        for (number, step) in (0..).zip(&steps) {
            step.times().for_each(|at| run.push_event(at, EventKind::Step(number)));
        }
        TestTrace { steps, ..run }
    }

    fn push_event(&mut self, at: Tick, kind: EventKind) {
        let position = self.events.partition_point(|event| event.at <= at);
        self.events.insert(position, Event { at, kind });
    }

    /// Adds a message on a route such as `r0 > r1`, with its send and due times, its delivery status and when that was
    /// reached. A message with the label `heartbeat` is routine.
    pub fn message(
        mut self,
        route: &str,
        label: &str,
        (sent, due): (u64, u64),
        status: DeliveryStatus,
        ended: Option<u64>,
    ) -> TestTrace {
        let (from, to) = route.split_once(" > ").expect("two ends");
        let end = |text: &str| text.parse::<Endpoint>().expect("an endpoint");
        let id = MessageId(self.messages.len() as u32);
        let was_held = ended.is_none_or(|ended| ended > due);
        let sent = ms(sent);
        let due = ms(due);
        let ended = ended.map(ms);
        self.messages.push(MessageRecord { from: end(from), to: end(to), sent, due, ended, status, was_held });
        self.labels.push(label.to_owned());
        self.push_event(sent, EventKind::Sent(id));
        if was_held {
            self.push_event(due, EventKind::Held(id));
        }
        if let Some(ended) = ended {
            self.push_event(
                ended,
                if status == DeliveryStatus::Delivered { EventKind::Delivered(id) } else { EventKind::Lost(id) },
            );
        }
        self
    }

    /// Adds a client's read of `x`, which returns 7 or stays pending.
    pub fn read(mut self, client: u8, invoked: u64, returned: Option<u64>) -> TestTrace {
        let id = OpId(self.operations.len() as u32);
        let seen = ReadValue { value: Value::Number(7), write: id };
        self.operations.push(Operation {
            id,
            client,
            replica: client % self.n_replicas,
            key: "x".parse::<ShortStr>().expect("a key"),
            command: Command::Read,
            invoked: ms(invoked),
            received: None,
            returned: returned.map(ms),
            outcome: if returned.is_some() { Outcome::Done(vec![seen]) } else { Outcome::Pending },
            after: Vec::new(),
        });
        self.push_event(ms(invoked), EventKind::Invoked(id));
        if let Some(returned) = returned {
            self.push_event(ms(returned), EventKind::Returned(id));
        }
        self
    }

    /// Builds the trace index.
    pub fn index(self) -> Rc<TraceIndex> {
        TraceIndex::new(Rc::new(self))
    }
}

impl Recording for TestTrace {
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
        &self.steps
    }

    fn n_replicas(&self) -> u8 {
        self.n_replicas
    }

    fn n_clients(&self) -> u8 {
        self.n_clients
    }

    fn end(&self) -> Tick {
        self.events.last().map_or(Tick::ZERO, |event| event.at)
    }

    fn is_cut_short(&self) -> bool {
        false
    }

    fn label(&self, message: MessageId) -> String {
        self.labels[message.0 as usize].clone()
    }

    fn is_routine(&self, message: MessageId) -> bool {
        self.label(message) == "heartbeat"
    }

    fn sentence(&self, event: &Event) -> String {
        match event.kind {
            EventKind::Step(step) => self.steps[usize::from(step)].action.to_string(),
            EventKind::Sent(message) => format!("{message} {} is sent", self.label(message)),
            EventKind::Invoked(op) | EventKind::Returned(op) => format!("{}", self.operations[op.0 as usize]),
            other => format!("{other:?}"),
        }
    }

    fn fingerprint(&self) -> String {
        String::new()
    }
}

/// Returns a small trace with messages that are delivered, lost at a partition, lost on arrival, held and released, and
/// held for ever.
pub fn small_run() -> TestTrace {
    TestTrace::new(3, 2, "0 hold r1 > r0;2 partition r0 c0 | r2;5 crash r2;9 release;10 restart r2;11 heal")
        .message("c0 > r0", "read x", (0, 1), DeliveryStatus::Delivered, Some(1))
        .message("r0 > r1", "Fetch x", (1, 4), DeliveryStatus::Delivered, Some(4))
        .message("r0 > r2", "Fetch x", (2, 6), DeliveryStatus::Partitioned, Some(2))
        .message("r1 > r0", "Fetched x=7", (4, 7), DeliveryStatus::Delivered, Some(9))
        .message("r1 > r2", "Gossip", (4, 8), DeliveryStatus::Down, Some(8))
        .message("r2 > r1", "Gossip", (4, 12), DeliveryStatus::InFlight, None)
        .message("r0 > c0", "7", (9, 12), DeliveryStatus::Delivered, Some(12))
        .read(0, 0, Some(12))
        .read(1, 3, None)
}

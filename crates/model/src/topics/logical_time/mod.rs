//! Logical time in space-time diagrams: happens-before, Lamport and vector clocks, consistent cuts and ordered broadcast.
//!
//! ```
//! use faultline_model::topics::logical_time::{Diagram, Relation};
//!
//! let diagram: Diagram = "A: local@1 send(m1)@3 ; B: local@2 recv(m1)@5".parse().unwrap();
//! let [a1, b1, b2] = ["a1", "b1", "b2"].map(|name| diagram.find(name).unwrap());
//! let clocks = diagram.timestamps();
//! assert_eq!(clocks[b2].vector, [2, 2]);
//! assert_eq!(clocks[a1].relation_to(&clocks[b1]), Relation::Concurrent);
//! ```
//!
//! Channels are reliable, and processes do not crash. An event is identified by its index in [`Diagram::events`].

mod broadcast;
mod cut;
mod generate;
mod notation;
mod timestamps;

pub use broadcast::{Awaited, BroadcastRun, Delivery, DeliveryOrder, Inversion};
pub use cut::{Crossings, Marker, Overtaking, Snapshot};
pub use generate::{Messaging, random_diagram};
pub use notation::{is_message_name, is_process_name};
pub use timestamps::{Relation, Timestamp, lamport_order};

/// The last tick at which an event can happen. The first is 1.
pub const LAST_TICK: u8 = 15;
/// The largest offset of a wall clock, in milliseconds.
pub const SKEW_MAX_MS: i32 = 50;

/// What happens at an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Local,
    Send,
    /// A message arrives. A broadcast message may be delivered later.
    Receive,
    Broadcast,
}

/// A step of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Index into [`Diagram::processes`].
    pub process: usize,
    /// The true time, which no process can see.
    pub tick: u8,
    pub kind: EventKind,
    /// The message's name; empty for a local event.
    pub message: String,
}

/// A process with its wall clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Process {
    /// A capital letter, after which its events are named. See [`Diagram::process_name`] for its full name.
    pub name: char,
    /// How far its clock is ahead of the true time.
    pub skew_ms: i32,
}

/// A valid space-time diagram of two to four processes. It has either broadcasts, or local events and sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    processes: Vec<Process>,
    /// The full name of each process.
    names: Vec<String>,
    events: Vec<Event>,
    /// The name that the author gave each event, or an empty one.
    labels: Vec<String>,
}

impl Diagram {
    /// Creates a diagram from events in any order.
    ///
    /// # Errors
    /// Describes the first rule that the diagram breaks, without a full stop.
    pub fn new(processes: Vec<Process>, unsorted: Vec<Event>) -> Result<Diagram, String> {
        let names = processes.iter().map(|process| process.name.to_string()).collect();
        Diagram::from_named(processes, names, unsorted, &[])
    }

    /// Returns a diagram with the same processes and other events, in any order. An event keeps the name that it was
    /// given if it stays in its place, or moves while the list keeps its length and order.
    ///
    /// # Errors
    /// As for [`Diagram::new`].
    pub fn with_events(&self, events: Vec<Event>) -> Result<Diagram, String> {
        let is_vacated = |old: &Event| events.iter().all(|new| (new.process, new.tick) != (old.process, old.tick));
        let label = |(nth, event): (usize, &Event)| {
            let moved = (events.len() == self.events.len() && is_vacated(&self.events[nth])).then_some(nth);
            self.at(event.process, event.tick).or(moved).map(|old| self.labels[old].clone()).unwrap_or_default()
        };
        let labels: Vec<String> = events.iter().enumerate().map(label).collect();
        Diagram::from_named(self.processes.clone(), self.names.clone(), events, &labels)
    }

    /// Returns the diagram with another skew for one process.
    ///
    /// # Errors
    /// Fails if the skew is beyond [`SKEW_MAX_MS`].
    ///
    /// # Panics
    /// Panics if there is no such process.
    pub fn with_skew(&self, process: usize, skew_ms: i32) -> Result<Diagram, String> {
        let mut processes = self.processes.clone();
        processes[process].skew_ms = skew_ms;
        Diagram::from_named(processes, self.names.clone(), self.events.clone(), &self.labels)
    }

    /// Validates a diagram and sorts its events by process and time. `unsorted_labels` are in the order of `unsorted`.
    fn from_named(
        processes: Vec<Process>,
        names: Vec<String>,
        unsorted: Vec<Event>,
        unsorted_labels: &[String],
    ) -> Result<Diagram, String> {
        if !(2..=4).contains(&processes.len()) || unsorted.iter().any(|event| event.process >= processes.len()) {
            return Err("a diagram needs two to four processes, as in `A: local ; B: local`".to_owned());
        }
        if let Some(at) = processes.iter().position(|it| it.skew_ms.unsigned_abs() > SKEW_MAX_MS as u32) {
            return Err(format!("{}’s clock can be off by at most {SKEW_MAX_MS} ms", names[at]));
        }

        let mut events = Vec::<Event>::new();
        let mut labels = Vec::new();
        for (nth, event) in unsorted.into_iter().enumerate() {
            if !(1..=LAST_TICK).contains(&event.tick) {
                return Err(format!("times run from 1 to {LAST_TICK}"));
            }
            let Err(at) = events.binary_search_by_key(&(event.process, event.tick), |it| (it.process, it.tick)) else {
                return Err(format!(
                    "{} has two events at time {}; move one of them",
                    names[event.process], event.tick
                ));
            };
            events.insert(at, event);
            labels.insert(at, unsorted_labels.get(nth).cloned().unwrap_or_default());
        }

        let diagram = Diagram { processes, names, events, labels };
        (0..diagram.events.len()).try_for_each(|event| diagram.check_message(event))?;
        Ok(diagram)
    }

    fn check_message(&self, index: usize) -> Result<(), String> {
        let event = &self.events[index];
        let Event { kind, message, .. } = event;
        if self.is_broadcast() && matches!(kind, EventKind::Local | EventKind::Send) {
            return Err("a diagram with `bcast` can have only `bcast` and `recv` events".to_owned());
        }
        if *kind == EventKind::Local {
            return Ok(());
        }

        let Some(origin) = self.origin(message) else {
            return Err(format!("nobody sends {message}; add `send({message})` to another process"));
        };
        let checked = if *kind == EventKind::Receive {
            check_receipt(&self.events[origin], event)
        } else if origin != index {
            Err("is sent twice; give each message its own name")
        } else {
            self.check_arrivals(event)
        };
        checked.map_err(|problem| format!("{message} {problem}"))
    }

    /// Checks that a message arrives as often as it should. An error continues a sentence that names the message.
    fn check_arrivals(&self, sent: &Event) -> Result<(), &'static str> {
        let message = &sent.message;
        let n_receipts = self.receipts(message).count();
        if sent.kind == EventKind::Send {
            return match n_receipts {
                0 => Err(
                    "never arrives; add its `recv`, or write a lost message as `local`, which has the same timestamps",
                ),
                1 => Ok(()),
                _ => Err("arrives twice; send a separate message to each receiver"),
            };
        }

        let reaches = |other: usize| self.receipts(message).any(|receipt| self.events[receipt].process == other);
        let n_reached = (0..self.processes.len()).filter(|other| reaches(*other)).count();
        let n_others = self.processes.len() - 1;
        if n_receipts != n_others || n_reached != n_others {
            return Err("needs one `recv` at every other process");
        }
        Ok(())
    }

    pub fn processes(&self) -> &[Process] {
        &self.processes
    }

    /// Returns a process's name as it was written, such as `A`, `P1` or `Alice`.
    pub fn process_name(&self, process: usize) -> &str {
        &self.names[process]
    }

    /// Returns the events, sorted by process and then by time.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns whether the diagram has broadcasts.
    pub fn is_broadcast(&self) -> bool {
        self.events.iter().any(|event| event.kind == EventKind::Broadcast)
    }

    /// Returns the events of one process, in order.
    pub fn lane(&self, process: usize) -> std::ops::Range<usize> {
        let start = |process: usize| self.events.partition_point(|event| event.process < process);
        start(process)..start(process + 1)
    }

    /// Returns the event of a process at a tick.
    pub fn at(&self, process: usize, tick: u8) -> Option<usize> {
        self.lane(process).find(|event| self.events[*event].tick == tick)
    }

    /// Returns all events by time, and by process within a tick.
    pub fn in_time_order(&self) -> impl Iterator<Item = usize> {
        (1..=LAST_TICK).flat_map(move |tick| (0..self.processes.len()).filter_map(move |it| self.at(it, tick)))
    }

    /// Returns the event that sends or broadcasts a message.
    pub fn origin(&self, message: &str) -> Option<usize> {
        self.events
            .iter()
            .position(|it| matches!(it.kind, EventKind::Send | EventKind::Broadcast) && it.message == message)
    }

    /// Returns the events at which a message arrives.
    pub fn receipts(&self, message: &str) -> impl Iterator<Item = usize> {
        (0..self.events.len())
            .filter(move |it| self.events[*it].kind == EventKind::Receive && self.events[*it].message == message)
    }

    /// Returns each send or broadcast with each of its receipts, in order of arrival.
    pub fn arrows(&self) -> Vec<[usize; 2]> {
        let receipts = self.in_time_order().filter(|event| self.events[*event].kind == EventKind::Receive);
        receipts.filter_map(|receipt| Some([self.origin(&self.events[receipt].message)?, receipt])).collect()
    }

    /// Returns the name that an event was given. Any other is named by its process and position: `b2`, or `b2'` if that
    /// is taken.
    pub fn name(&self, event: usize) -> String {
        if !self.labels[event].is_empty() {
            return self.labels[event].clone();
        }
        let process = self.events[event].process;
        let name =
            format!("{}{}", self.processes[process].name.to_ascii_lowercase(), event - self.lane(process).start + 1);
        if self.labels.contains(&name) { name + "'" } else { name }
    }

    /// Returns the event with this name.
    pub fn find(&self, name: &str) -> Option<usize> {
        (0..self.events.len()).find(|event| self.name(*event) == name)
    }
}

/// Checks where and when a message arrives. An error continues a sentence that names the message.
fn check_receipt(sent: &Event, received: &Event) -> Result<(), &'static str> {
    if received.process == sent.process {
        return Err("must go to another process");
    }
    if received.tick <= sent.tick {
        return Err("must arrive after it is sent");
    }
    Ok(())
}

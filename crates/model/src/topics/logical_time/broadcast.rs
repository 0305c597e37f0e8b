//! FIFO, causal and total order broadcast (Birman and Joseph 1987; Hadzilacos and Toueg 1994).
//!
//! A message arrives, may be held back, and is then delivered, also to its sender. Its causes are what its sender had
//! sent or *delivered*, so they depend on the delivery order. A message is identified by its broadcast event.

use super::{Diagram, EventKind, LAST_TICK};

/// The process that numbers the messages under total order.
const SEQUENCER: usize = 0;

/// The rule for holding messages back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryOrder {
    /// Every message is delivered when it arrives.
    Unordered,
    /// A message waits for its sender's earlier messages.
    Fifo,
    /// A message waits for everything that its sender had sent or delivered.
    Causal,
    /// The first process numbers the messages as it delivers them in FIFO order. The others learn a number one tick
    /// later, and deliver by number.
    Total,
}

/// What a message is held back for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    Message(usize),
    SequenceNumber,
}

/// A message's delivery at one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub message: usize,
    pub arrived: u8,
    /// At most one tick after [`LAST_TICK`].
    pub delivered: u8,
    /// The last thing that it waited for, if it was held back.
    pub awaited: Option<Awaited>,
}

/// A process that delivers `early` before `late`, against some order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inversion {
    pub process: usize,
    pub early: usize,
    pub late: usize,
}

/// The deliveries of a run, and the first violation of each order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BroadcastRun {
    /// Each process's deliveries, in order.
    pub deliveries: Vec<Vec<Delivery>>,
    pub against_fifo: Option<Inversion>,
    pub against_causal: Option<Inversion>,
    /// A difference from the first process's order.
    pub against_total: Option<Inversion>,
}

struct Simulation {
    order: DeliveryOrder,
    deliveries: Vec<Vec<Delivery>>,
    /// Each process's hold-back queue, in order of arrival.
    held: Vec<Vec<Delivery>>,
    /// For each broadcast event: its sender's earlier messages, and all its causes.
    earlier: Vec<Vec<usize>>,
    causes: Vec<Vec<usize>>,
}

impl Diagram {
    /// Delivers the broadcasts, each as early as `order` allows.
    pub fn deliver(&self, order: DeliveryOrder) -> BroadcastRun {
        let mut run = Simulation {
            order,
            deliveries: vec![Vec::new(); self.processes.len()],
            held: vec![Vec::new(); self.processes.len()],
            earlier: vec![Vec::new(); self.events.len()],
            causes: vec![Vec::new(); self.events.len()],
        };

        for tick in 1..=LAST_TICK + 1 {
            for process in 0..self.processes.len() {
                run.release(process, tick);
                let Some(event) = self.at(process, tick) else { continue };
                let Some(message) = self.origin(&self.events[event].message) else { continue };
                if event == message {
                    run.record_causes(process, message, self.earlier_broadcasts(process, event));
                }
                run.held[process].push(Delivery { message, arrived: tick, delivered: tick, awaited: None });
                run.release(process, tick);
            }
        }

        BroadcastRun {
            against_fifo: run.inversion(&|message| run.earlier[message].clone()),
            against_causal: run.inversion(&|message| run.causes[message].clone()),
            against_total: run.inversion(&|message| run.numbered_before(message)),
            deliveries: run.deliveries,
        }
    }

    fn earlier_broadcasts(&self, process: usize, event: usize) -> Vec<usize> {
        (self.lane(process).start..event).filter(|earlier| self.events[*earlier].kind == EventKind::Broadcast).collect()
    }
}

impl Simulation {
    fn record_causes(&mut self, process: usize, message: usize, earlier: Vec<usize>) {
        let mut causes = Vec::new();
        for known in earlier.iter().copied().chain(self.deliveries[process].iter().map(|it| it.message)) {
            for cause in self.causes[known].iter().copied().chain([known]) {
                causes.extend((!causes.contains(&cause)).then_some(cause));
            }
        }
        self.earlier[message] = earlier;
        self.causes[message] = causes;
    }

    fn position(&self, process: usize, message: usize) -> Option<usize> {
        self.deliveries[process].iter().position(|delivery| delivery.message == message)
    }

    fn numbered_before(&self, message: usize) -> Vec<usize> {
        self.deliveries[SEQUENCER].iter().map(|it| it.message).take_while(|other| *other != message).collect()
    }

    fn awaited(&self, process: usize, message: usize, tick: u8) -> Option<Awaited> {
        let needed = match self.order {
            DeliveryOrder::Unordered => return None,
            DeliveryOrder::Causal => &self.causes[message],
            DeliveryOrder::Total if process != SEQUENCER => {
                if !self.deliveries[SEQUENCER].iter().any(|it| it.message == message && it.delivered < tick) {
                    return Some(Awaited::SequenceNumber);
                }
                &self.numbered_before(message)
            }
            DeliveryOrder::Fifo | DeliveryOrder::Total => &self.earlier[message],
        };
        needed.iter().rfind(|other| self.position(process, **other).is_none()).copied().map(Awaited::Message)
    }

    /// Delivers every held message that no longer has to wait. One delivery can release others.
    fn release(&mut self, process: usize, tick: u8) {
        while let Some(nth) = self.held[process].iter().position(|it| self.awaited(process, it.message, tick).is_none())
        {
            let delivery = Delivery { delivered: tick, ..self.held[process].remove(nth) };
            self.deliveries[process].push(delivery);
        }
        for nth in 0..self.held[process].len() {
            self.held[process][nth].awaited = self.awaited(process, self.held[process][nth].message, tick);
        }
    }

    /// Finds the first delivery that comes before one of the messages that it `needs`.
    fn inversion(&self, needs: &dyn Fn(usize) -> Vec<usize>) -> Option<Inversion> {
        self.deliveries.iter().enumerate().find_map(|(process, deliveries)| {
            deliveries.iter().enumerate().find_map(|(nth, delivery)| {
                let late = needs(delivery.message).into_iter().find(|it| self.position(process, *it) > Some(nth))?;
                Some(Inversion { process, early: delivery.message, late })
            })
        })
    }
}

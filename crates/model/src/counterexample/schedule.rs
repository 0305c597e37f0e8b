//! A story that is tried, and all that can come next in it.

use super::Question;
use super::symmetry::{n_down_max, named, parts};
use crate::checks::Property;
use crate::history::{Command, Value};
use crate::ids::{Endpoint, MessageId, Word};
use crate::protocol::Protocol;
use crate::scenario::{Action, Ask, Links, Step, Wait};
use crate::tick::Tick;
use crate::trace::{EventKind, Fate, Recording, Trace};

/// How much may happen in a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Scope {
    /// Requests, crashes, restarts, cuts and their healings together.
    pub n_steps: u8,
    /// Messages that are late.
    pub n_late: u8,
    /// The same steps in long stories, in which no message is late; 0 if there are none.
    pub n_long: u8,
    /// A bit for each server that is not like the others from the beginning, such as a leader.
    pub special: u32,
    /// Whether a step may have a server stand for election.
    pub can_stand: bool,
}

/// Shorter stories cost less: first the steps count, then the late messages.
pub type Cost = (u8, u8);

/// What happens at a time, in few bytes: there are hundreds of thousands of stories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    Write {
        client: u8,
        replica: u8,
        key: u8,
    },
    Read {
        client: u8,
        replica: u8,
        key: u8,
    },
    Crash(u8),
    Restart(u8),
    Stand(u8),
    /// No message between these servers, a bit each, and the others.
    Cut(u32),
    Heal,
    Late(u32),
    Release,
}

impl Move {
    /// A bit for each server that it happens to.
    pub fn touches(self) -> u32 {
        match self {
            Move::Write { replica, .. } | Move::Read { replica, .. } => 1 << replica,
            Move::Crash(replica) | Move::Restart(replica) | Move::Stand(replica) => 1 << replica,
            Move::Cut(apart) => apart,
            Move::Heal | Move::Late(_) | Move::Release => 0,
        }
    }
}

/// What happens, and when, in microseconds.
#[derive(Clone, Debug, Default)]
pub struct Story {
    moves: Vec<(u32, Move)>,
    pub n_steps: u8,
    pub n_late: u8,
    /// A bit for each server that something has happened to.
    touched: u32,
    /// The first message that may still be late in this scene.
    late_from: u32,
    /// Who is down, and who is cut off.
    down: u32,
    cut: u32,
    /// Whether late messages still wait.
    has_late: bool,
}

impl Story {
    /// The one in which nothing happens.
    pub fn of(scope: Scope) -> Story {
        Story { touched: scope.special, ..Story::default() }
    }

    pub fn cost(&self) -> Cost {
        (self.n_steps, self.n_late)
    }

    /// The story in the notation. Each write has a value of its own.
    pub fn steps(&self, n_replicas: u8) -> Vec<Step> {
        let mut n_writes = 0;
        let step = |(at, happens): &(u32, Move)| {
            let action = match *happens {
                Move::Write { client, replica, key } => {
                    n_writes += 1;
                    ask(client, replica, key, Command::Write(Value::Number(n_writes)))
                }
                Move::Read { client, replica, key } => ask(client, replica, key, Command::Read),
                Move::Crash(replica) => Action::Crash(replica),
                Move::Restart(replica) => Action::Restart(replica),
                Move::Stand(replica) => Action::Stand(replica),
                Move::Cut(servers) => Action::Partition(between(servers, n_replicas)),
                Move::Heal => Action::Heal(None),
                Move::Late(message) => Action::Hold(Wait::Message(MessageId(message))),
                Move::Release => Action::Release(None),
            };
            Step::once(Tick((*at).into()), action)
        };
        self.moves.iter().map(step).collect()
    }

    /// The same with an end at which what is late arrives and the network heals.
    pub fn mended(&self, at: Tick, n_replicas: u8) -> Vec<Step> {
        let mut steps = self.steps(n_replicas);
        let ends = [(self.has_late, Action::Release(None)), (self.cut != 0, Action::Heal(None))];
        steps.extend(ends.into_iter().filter(|(is_due, _)| *is_due).map(|(_, end)| Step::once(after(at), end)));
        steps
    }

    /// The story in which this happens next. In it, messages can be late from that one on.
    pub fn then(&self, at: Tick, happens: Move, late_from: u32) -> Story {
        let mut next = Story { late_from, touched: self.touched | happens.touches(), ..self.and(at.0 as u32, happens) };
        match happens {
            Move::Crash(replica) | Move::Restart(replica) => next.down ^= 1 << replica,
            Move::Cut(apart) => next.cut = apart,
            Move::Heal => next.cut = 0,
            Move::Late(_) | Move::Release => next.has_late = false,
            Move::Write { .. } | Move::Read { .. } | Move::Stand(_) => {}
        }
        next.n_steps += u8::from(happens != Move::Release);
        next
    }

    /// The same with one more move in its list, and no room to spare.
    fn and(&self, at: u32, happens: Move) -> Story {
        let mut moves = Vec::with_capacity(self.moves.len() + 1);
        moves.extend_from_slice(&self.moves);
        moves.push((at, happens));
        Story { moves, ..*self }
    }

    /// What tells its state apart, besides what can be seen of it.
    pub fn standing(&self) -> (u32, bool, u8) {
        (self.cut, self.has_late, self.n_late)
    }

    /// Whether the network works and nothing is late.
    pub fn is_mended(&self) -> bool {
        !self.has_late && self.cut == 0
    }

    /// Whether something is broken or late, so that time may change more.
    pub fn is_troubled(&self) -> bool {
        !self.is_mended() || self.down != 0
    }

    /// Whether it has the requests that it takes to break the promise.
    pub fn has_asked_enough(&self, property: Property) -> bool {
        self.n_missing(property) == 0
    }

    fn n_missing(&self, property: Property) -> u8 {
        let count = |is: fn(&Move) -> bool| self.moves.iter().filter(|(_, it)| is(it)).count() as u8;
        let (n_writes, n_reads) = n_needed(property);
        n_writes.saturating_sub(count(|it| matches!(it, Move::Write { .. })))
            + n_reads.saturating_sub(count(|it| matches!(it, Move::Read { .. })))
    }

    /// Whether the story can break the promise, with as many more steps as the scope has.
    fn may_break(&self, property: Property, n_steps_max: u8) -> bool {
        let n_left = n_steps_max - self.n_steps;
        self.n_missing(property) <= n_left && (n_left > 0 || self.ends_well(property))
    }

    /// Whether the last step can break the promise: whoever reads sees it only then.
    fn ends_well(&self, property: Property) -> bool {
        let Some(((_, last), before)) = self.moves.split_last() else { return true };
        match (property, last) {
            (Property::Available, _) | (_, Move::Release) => true,
            (Property::NoAckedWriteLost | Property::Converged | Property::OneLeader, last) => {
                !matches!(last, Move::Read { .. })
            }
            (Property::ReadYourWrites, Move::Read { client: me, .. }) => {
                before.iter().any(|(_, it)| matches!(it, Move::Write { client, .. } if client == me))
            }
            (Property::MonotonicReads | Property::ConsistentPrefix, Move::Read { client: me, .. }) => {
                before.iter().any(|(_, it)| matches!(it, Move::Read { client, .. } if client == me))
            }
            (_, last) => matches!(last, Move::Read { .. }),
        }
    }
}

/// How many writes and reads it takes at least to break a promise.
fn n_needed(property: Property) -> (u8, u8) {
    match property {
        Property::Available => (0, 0),
        Property::NoAckedWriteLost | Property::Converged => (1, 0),
        Property::OneLeader => (2, 0),
        Property::NoStaleRead | Property::ReadYourWrites | Property::Linearizable => (1, 1),
        Property::MonotonicReads => (1, 2),
        Property::ConsistentPrefix => (2, 2),
    }
}

/// What comes next in a story.
pub struct Next<'a, P: Protocol> {
    pub question: &'a Question<P>,
    pub story: &'a Story,
    pub stories: Vec<Story>,
}

impl<P: Protocol> Next<'_, P> {
    fn named(&self) -> u32 {
        named(self.story.touched, self.question.n_homes, self.question.setup.n_replicas)
    }

    /// One more message of the last scene is late.
    pub fn with_late(&mut self, trace: &Trace<P>) {
        let Some((at, _)) = self.story.moves.last().copied() else { return };
        if self.story.n_late == self.question.scope.n_late {
            return;
        }
        for (message, is_reply) in sent(trace, self.story.late_from) {
            let journey = trace.journeys[message.0 as usize];
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (journey.from, journey.to) else { continue };
            if is_reply || journey.fate != Fate::Delivered || trace.is_routine(message) || self.named() >> to & 1 == 0 {
                continue;
            }
            let mut next = self.story.and(at, Move::Late(message.0));
            (next.n_late, next.late_from, next.has_late) = (next.n_late + 1, message.0 + 1, true);
            next.touched |= 1 << from | 1 << to;
            self.stories.push(next);
        }
    }

    /// Another scene begins at one of these times, when so many messages have been sent.
    pub fn with_scene(&mut self, moments: &[(Tick, u32)]) {
        let (scope, last) = (self.question.scope, self.story.moves.last().copied());
        // A message has its number from the order of sending: it can only be late if nothing comes before it anew.
        let has_kept_numbers =
            |(_, n_messages): &&(Tick, u32)| self.story.n_late == 0 || self.story.late_from <= *n_messages;
        for (at, n_messages) in moments.iter().filter(has_kept_numbers).map(|(at, n)| (after(*at), *n)) {
            if self.story.has_late {
                self.push(at, Move::Release, n_messages);
            }
            if self.story.n_steps < scope.n_steps {
                self.with_step(at, n_messages);
            }
        }
        // Two people ask at the same time.
        if let Some((at, Move::Write { .. } | Move::Read { .. })) = last
            && self.story.n_steps < scope.n_steps
        {
            self.with_request(Tick(at.into()), self.story.late_from);
        }
    }

    fn with_step(&mut self, at: Tick, n_messages: u32) {
        self.with_request(at, n_messages);
        let Story { down, cut, .. } = *self.story;
        for replica in 0..self.question.setup.n_replicas {
            if down >> replica & 1 == 1 {
                self.push(at, Move::Restart(replica), n_messages);
            } else if self.named() >> replica & 1 == 1 {
                if down.count_ones() < u32::from(n_down_max(self.question.setup.n_replicas)) {
                    self.push(at, Move::Crash(replica), n_messages);
                }
                if self.question.scope.can_stand {
                    self.push(at, Move::Stand(replica), n_messages);
                }
            }
        }
        if cut != 0 {
            return self.push(at, Move::Heal, n_messages);
        }
        for apart in parts(&self.question.setup, self.story.touched) {
            self.push(at, Move::Cut(apart), n_messages);
        }
    }

    fn with_request(&mut self, at: Tick, n_messages: u32) {
        let asked = |(_, it): &(u32, Move)| match it {
            Move::Write { client, key, .. } | Move::Read { client, key, .. } => Some((*client, *key)),
            _ => None,
        };
        let asked = || self.story.moves.iter().filter_map(asked);
        let n_clients = asked().map(|(client, _)| client + 1).max().unwrap_or(0);
        let property = self.question.property;
        // Where it does not matter who asks, somebody else does, who is never busy.
        let is_personal =
            matches!(property, Property::ReadYourWrites | Property::MonotonicReads | Property::ConsistentPrefix);
        let first = if is_personal { 0 } else { n_clients };
        // Only a prefix is about several keys, and those are alike at first.
        let n_keys = if property == Property::ConsistentPrefix { 1 + asked().count().min(1) as u8 } else { 1 };
        let named = self.named();
        for (client, key) in (first..=n_clients).flat_map(|client| (0..n_keys).map(move |key| (client, key))) {
            for replica in (0..self.question.setup.n_replicas).filter(|replica| named >> replica & 1 == 1) {
                self.push(at, Move::Write { client, replica, key }, n_messages);
                // Before the first write there is nothing to read, but a read may still get no answer.
                if n_clients > 0 || property == Property::Available {
                    self.push(at, Move::Read { client, replica, key }, n_messages);
                }
            }
        }
    }

    fn push(&mut self, at: Tick, happens: Move, late_from: u32) {
        let next = self.story.then(at, happens, late_from);
        if next.may_break(self.question.property, self.question.scope.n_steps) {
            self.stories.push(next);
        }
    }
}

/// The next whole millisecond, so that steps are short to write.
pub fn after(at: Tick) -> Tick {
    Tick((at.0 / 1_000 + 1) * 1_000)
}

fn ask(client: u8, replica: u8, key: u8, action: Command) -> Action {
    Action::Ask(Ask { client, replica: Some(replica), key: word(key), action: Some(action) })
}

/// The name of a key.
pub fn word(key: u8) -> Word {
    Word::letter([b'x', b'y'][usize::from(key)])
}

/// The links between these servers, a bit each, and all others.
fn between(servers: u32, n_replicas: u8) -> Links {
    let those = |is_in: bool| {
        let among = move |replica: &u8| (servers >> replica & 1 == 1) == is_in;
        (0..n_replicas).filter(among).map(Endpoint::Replica).collect()
    };
    Links::Between(vec![those(true), those(false)])
}

/// The messages from a number on, and whether each is the reply to one that has just arrived.
pub fn sent<P: Protocol>(trace: &Trace<P>, from: u32) -> Vec<(MessageId, bool)> {
    let mut arrived = None;
    let mut sent = Vec::new();
    for event in &trace.events {
        match event.what {
            EventKind::Delivered(message) => arrived = Some((event.at, message)),
            EventKind::Sent(message) if message.0 >= from => {
                let journey = trace.journey(message);
                let is_reply = arrived.is_some_and(|(at, cause)| {
                    let cause = trace.journey(cause);
                    at == event.at && (cause.from, cause.to) == (journey.to, journey.from)
                });
                sent.push((message, is_reply));
            }
            _ => {}
        }
    }
    sent
}

//! The messages of a run, as the pictures draw them.

use std::ops::Deref;

use faultline_model::units::tick::Tick;

use super::{Participant, ValueCard};

/// The most messages in flight that have a glyph. More would hide each other and the servers, so they are dots.
const GLYPHS_MAX: usize = 24;

/// The symbol drawn for a message in flight.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MessageGlyph {
    /// A value to store.
    Value(ValueCard),
    /// A value that was read.
    Reply(ValueCard),
    /// The name of the message's type.
    Name(String),
    Request,
    Ack,
    Nack,
    Heartbeat,
}

impl MessageGlyph {
    /// Returns whether the message is drawn as part of a write.
    pub fn is_write(&self) -> bool {
        matches!(self, MessageGlyph::Value(_) | MessageGlyph::Ack | MessageGlyph::Heartbeat)
    }
}

/// A message travelling along one link.
#[derive(Debug, Clone, PartialEq)]
pub struct MessageHop {
    pub from: Participant,
    pub to: Participant,
    pub sent: Tick,
    /// When it arrives if it is neither held nor lost.
    pub due: Tick,
    /// Until when it is held back beyond that. It arrives then, if ever.
    pub held_until: Option<Tick>,
    /// The time at which the message was lost, if it was.
    pub lost: Option<Tick>,
    pub glyph: MessageGlyph,
    /// Whether it is periodic, as a ping is.
    pub is_routine: bool,
    /// Whether the network made it as a copy of another.
    pub is_duplicate: bool,
    /// Whether this reply contributed to a client's result.
    pub is_used: bool,
    /// The time from which nobody waits for it, because its request has ended.
    pub moot_from: Option<Tick>,
}

impl MessageHop {
    /// Creates a message that arrives on time.
    pub fn new(from: Participant, to: Participant, [sent, due]: [Tick; 2], glyph: MessageGlyph) -> MessageHop {
        MessageHop {
            from,
            to,
            sent,
            due,
            held_until: None,
            lost: None,
            glyph,
            is_routine: false,
            is_duplicate: false,
            is_used: false,
            moot_from: None,
        }
    }

    /// Returns when it arrives or is lost.
    pub fn end(&self) -> Tick {
        self.lost.or(self.held_until).unwrap_or(self.due)
    }

    /// Returns how much of its flight time has passed at `at`, from 0 to 1.
    pub fn progress(&self, at: Tick) -> f64 {
        let flight_time = self.due.0.saturating_sub(self.sent.0).max(1) as f64;
        (at.0.saturating_sub(self.sent.0) as f64 / flight_time).min(1.0)
    }

    /// Returns the hop with all its times mapped.
    pub fn map_times(&self, to: impl Fn(Tick) -> Tick) -> MessageHop {
        let [held_until, lost, moot_from] = [self.held_until, self.lost, self.moot_from].map(|time| time.map(&to));
        MessageHop { sent: to(self.sent), due: to(self.due), held_until, lost, moot_from, ..self.clone() }
    }
}

/// Messages in the order of their sending.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Hops {
    hops: Vec<MessageHop>,
    /// The time by which each message and all those before it have ended.
    ended_by: Vec<Tick>,
    is_dot: Vec<bool>,
}

impl Hops {
    pub fn sent_until(&self, at: Tick) -> &[MessageHop] {
        &self[..self.partition_point(|hop| hop.sent <= at)]
    }

    /// Returns the messages that are on their way at some time from `from` to `to`, with their indices.
    pub fn between(&self, from: Tick, to: Tick) -> impl Iterator<Item = (usize, &MessageHop)> {
        let first = self.ended_by.partition_point(|ended| *ended < from);
        self.sent_until(to).iter().enumerate().skip(first).filter(move |(_, hop)| from <= hop.end())
    }

    /// Returns whether a message was sent into a crowd, and so is drawn as a dot all the way.
    pub fn is_dot(&self, index: usize) -> bool {
        self.is_dot[index]
    }

    /// Returns the last time before `at` at which a message was sent.
    pub fn last_send_before(&self, at: Tick) -> Option<Tick> {
        self[..self.partition_point(|hop| hop.sent < at)].last().map(|hop| hop.sent)
    }

    /// Returns the next time at which a message is sent, arrives or is lost.
    pub fn next_event_after(&self, at: Tick) -> Option<Tick> {
        let sent = self.get(self.sent_until(at).len()).map(|hop| hop.sent);
        self.between(at, at).map(|(_, hop)| hop.end()).filter(|end| *end > at).chain(sent).min()
    }

    /// Returns the median flight time.
    pub fn typical_flight(&self) -> Option<Tick> {
        let mut flights: Vec<Tick> = self.iter().map(|hop| hop.due - hop.sent).collect();
        flights.sort_unstable();
        flights.get(flights.len() / 2).copied()
    }
}

impl Deref for Hops {
    type Target = [MessageHop];

    fn deref(&self) -> &[MessageHop] {
        &self.hops
    }
}

/// The messages must come in the order of their sending.
impl FromIterator<MessageHop> for Hops {
    fn from_iter<I: IntoIterator<Item = MessageHop>>(hops: I) -> Hops {
        let mut all = Hops::default();
        let mut glyphs_until: Vec<Tick> = Vec::new();
        for hop in hops {
            glyphs_until.retain(|end| *end > hop.sent);
            let is_dot = glyphs_until.len() == GLYPHS_MAX;
            if !is_dot {
                glyphs_until.push(hop.end());
            }

            all.is_dot.push(is_dot);
            all.ended_by.push(hop.end().max(all.ended_by.last().copied().unwrap_or_default()));
            all.hops.push(hop);
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hop(sent: u64, due: u64) -> MessageHop {
        MessageHop::new(Participant::Server(0), Participant::Server(1), [Tick(sent), Tick(due)], MessageGlyph::Ack)
    }

    #[test]
    fn a_held_message_stays_on_its_way_behind_later_ones() {
        let hops = Hops::from_iter([MessageHop { held_until: Some(Tick(50)), ..hop(0, 2) }, hop(1, 3), hop(20, 30)]);
        let at = |at| hops.between(Tick(at), Tick(at)).map(|(index, _)| index).collect::<Vec<_>>();
        assert_eq!([2, 25, 51].map(at), [vec![0, 1], vec![0, 2], vec![]]);
        assert_eq!(hops.next_event_after(Tick(30)), Some(Tick(50)));
    }

    #[test]
    fn only_the_messages_that_join_a_crowd_are_dots() {
        let hops: Hops = (0..GLYPHS_MAX + 1).map(|_| hop(0, 9)).chain([hop(9, 12)]).collect();
        assert_eq!((0..hops.len()).filter(|index| hops.is_dot(*index)).collect::<Vec<_>>(), [GLYPHS_MAX]);
    }
}

//! SWIM dissemination and suspicion. Membership updates are gossiped to a few random nodes per interval and piggybacked
//! on every ping and ack. Each node retransmits an update a limited number of times.
//!
//! Of two updates about a node, the one with the higher incarnation wins, and only that node can increment it. At equal
//! incarnations, dead overrides suspect and suspect overrides alive.

use std::rc::Rc;

use super::probe::drawn;
use super::{Member, Membership, Message, News, Note, Replica, State, Swim, Timer};
use crate::maths::membership::suspicion;
use crate::protocol::Outbox;
use crate::tick::Tick;

/// An update in the retransmit queue.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rumour {
    news: News,
    n_told: u32,
}

/// Retransmit multiplier: an update is sent this many times per decimal digit of the cluster size.
const TOLD_A_DIGIT: u32 = 4;
/// How long nodes that were declared dead still receive gossip, so that they can refute it.
const TO_THE_DEAD: Tick = Tick(30 * Tick::SECOND.0);

impl Membership {
    /// Applies a membership update, whether received or generated locally.
    pub(super) fn hear(&self, replica: &mut Replica, swim: &Swim, news: News, out: &mut Outbox<Self>) {
        let News { about, state, incarnation, from } = news;
        if about == replica.id {
            return self.object(replica, news, out);
        }
        let known = replica.members[usize::from(about)];
        let is_new = match state {
            State::Alive => incarnation > known.incarnation,
            _ if incarnation < known.incarnation => false,
            State::Suspected if known.state == State::Suspected => return self.confirm(replica, swim, news, out),
            _ => state > known.state,
        };
        if !is_new {
            return;
        }
        if state != known.state {
            out.note(Note::Believes { about, state, source: (from != replica.id).then_some(from) });
        }
        let member = replica.believe(about, state, out.clock);
        (member.incarnation, member.accusers) = (incarnation, 1 << from);
        replica.spread(news);
        if state == State::Suspected {
            self.wait(replica, swim, about, out);
        }
    }

    /// Records an independent confirmation of a suspicion, which shortens its timeout.
    fn confirm(&self, replica: &mut Replica, swim: &Swim, news: News, out: &mut Outbox<Self>) {
        let member = &mut replica.members[usize::from(news.about)];
        let is_known = member.accusers >> news.from & 1 == 1;
        if is_known || member.accusers.count_ones() > u32::from(self.n_wanted(swim)) {
            return;
        }
        member.accusers |= 1 << news.from;
        replica.spread(news);
        self.wait(replica, swim, news.about, out);
    }

    /// Sets the timer that declares a suspect dead unless it refutes the suspicion first.
    fn wait(&self, replica: &Replica, swim: &Swim, about: u8, out: &mut Outbox<Self>) {
        let member = &replica.members[usize::from(about)];
        let n_confirmed = member.accusers.count_ones() as u8 - 1;
        let end = member.since + suspicion(self.shortest(swim), n_confirmed, self.n_wanted(swim));
        let left = Tick(end.0.saturating_sub(out.clock.0));
        out.background(left, Timer::Verdict { about, alarm: member.alarm });
    }

    /// Returns the number of confirmations that reduce the suspicion timeout to its minimum, or 0 if the cluster is too
    /// small.
    fn n_wanted(&self, swim: &Swim) -> u8 {
        let n_wanted = swim.patience.saturating_sub(2);
        if self.n.saturating_sub(2) < n_wanted { 0 } else { n_wanted }
    }

    /// Declares a node dead after a suspicion or heartbeat timeout.
    pub(super) fn declare_dead(&self, replica: &mut Replica, about: u8, out: &mut Outbox<Self>) {
        out.note(Note::Believes { about, state: State::Dead, source: None });
        let from = replica.id;
        let incarnation = replica.believe(about, State::Dead, out.clock).incarnation;
        replica.spread(News { about, state: State::Dead, incarnation, from });
    }

    /// Refutes an update that calls this node suspect or dead. If the update is out of date, its sender missed the
    /// earlier refutation, so that is broadcast again.
    fn object(&self, replica: &mut Replica, news: News, out: &mut Outbox<Self>) {
        if news.state == State::Alive {
            return;
        }
        if news.incarnation >= replica.incarnation {
            replica.incarnation = news.incarnation.saturating_add(1);
            out.note(Note::Objects { accuser: news.from, incarnation: replica.incarnation });
        }
        self.say_alive(replica);
    }

    pub(super) fn say_alive(&self, replica: &mut Replica) {
        let Replica { id, incarnation, .. } = *replica;
        replica.spread(News { about: id, state: State::Alive, incarnation, from: id });
    }

    /// Gossips the queued updates to a few random nodes.
    pub(super) fn tell_some(&self, replica: &mut Replica, swim: &Swim, out: &mut Outbox<Self>) {
        out.background(swim.gossip, Timer::Gossip);
        if replica.rumours.is_empty() {
            return;
        }
        let is_told = |peer: &u8| {
            let member = &replica.members[usize::from(*peer)];
            member.state != State::Dead || out.clock < member.since + TO_THE_DEAD
        };
        let receivers = drawn(out.peers().filter(is_told).collect(), swim.n_told.into(), out);
        for peer in receivers {
            let news = self.news(replica);
            if !news.is_empty() {
                out.send(peer, Message::Gossip(news));
            }
        }
    }

    /// Returns the updates to piggyback on a ping or ack to `to`. A suspect or dead receiver is also told its status,
    /// so that it can refute it. In memberlist it would learn that from full state synchronisation.
    pub(super) fn news_for(&self, replica: &mut Replica, to: u8) -> Rc<[News]> {
        let Member { state, incarnation, .. } = replica.members[usize::from(to)];
        let news = self.news(replica);
        if state == State::Alive {
            return news;
        }
        let own = News { about: to, state, incarnation, from: replica.id };
        news.iter().copied().chain([own]).collect()
    }

    /// Returns the updates to piggyback on the next message, and drops those that reach the retransmit limit.
    pub(super) fn news(&self, replica: &mut Replica) -> Rc<[News]> {
        let news = replica.rumours.iter().map(|rumour| rumour.news).collect();
        let n_told_max = TOLD_A_DIGIT * if self.n < 10 { 1 } else { 2 };
        replica.rumours.retain_mut(|rumour| {
            rumour.n_told += 1;
            rumour.n_told < n_told_max
        });
        news
    }
}

impl Replica {
    /// Queues an update for broadcast, replacing any earlier update about the same node.
    fn spread(&mut self, news: News) {
        self.rumours.retain(|rumour| rumour.news.about != news.about);
        self.rumours.push(Rumour { news, n_told: 0 });
    }
}

//! Telling: news goes to a few nodes at a time, drawn at random, and along with every question and answer. Each node
//! tells it some times and then stops.
//!
//! Of two pieces of news about a node, the one with the higher incarnation wins. Only the node itself can raise that.
//! With the same incarnation, dead beats suspected, and suspected beats alive.

use std::rc::Rc;

use super::probe::drawn;
use super::{Member, Membership, Message, News, Note, Replica, State, Swim, Timer};
use crate::maths::membership::suspicion;
use crate::protocol::Outbox;
use crate::tick::Tick;

/// News that is still told.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rumour {
    news: News,
    n_told: u32,
}

/// News is told this often, for each digit of the number of nodes.
const TOLD_A_DIGIT: u32 = 4;
/// How long those are told, too, who are taken for dead: if they are not, they can object.
const TO_THE_DEAD: Tick = Tick(30 * Tick::SECOND.0);

impl Membership {
    /// Takes in what another node says, or what this one has found out.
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

    /// One more node suspects it: if it counts, the suspicion ends earlier.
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

    /// Declares a suspect dead unless it objects in time.
    fn wait(&self, replica: &Replica, swim: &Swim, about: u8, out: &mut Outbox<Self>) {
        let member = &replica.members[usize::from(about)];
        let n_confirmed = member.accusers.count_ones() as u8 - 1;
        let end = member.since + suspicion(self.shortest(swim), n_confirmed, self.n_wanted(swim));
        let left = Tick(end.0.saturating_sub(out.clock.0));
        out.background(left, Timer::Verdict { about, alarm: member.alarm });
    }

    /// How many must confirm a suspicion until it ends as early as it can; none where there are too few nodes.
    fn n_wanted(&self, swim: &Swim) -> u8 {
        let n_wanted = swim.patience.saturating_sub(2);
        if self.n.saturating_sub(2) < n_wanted { 0 } else { n_wanted }
    }

    /// The suspicion has lasted long enough, or no heartbeat has come.
    pub(super) fn declare_dead(&self, replica: &mut Replica, about: u8, out: &mut Outbox<Self>) {
        out.note(Note::Believes { about, state: State::Dead, source: None });
        let from = replica.id;
        let incarnation = replica.believe(about, State::Dead, out.clock).incarnation;
        replica.spread(News { about, state: State::Dead, incarnation, from });
    }

    /// Answers what is said about this node. Who brings up again what was answered already has missed the answer, so it
    /// is told once more.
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

    /// Tells a few nodes what is new.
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

    /// What is to go along with a question or an answer. A node that is not taken for alive hears of it, so that it can
    /// object: in memberlist it learns that from the exchange of whole lists.
    pub(super) fn news_for(&self, replica: &mut Replica, to: u8) -> Rc<[News]> {
        let Member { state, incarnation, .. } = replica.members[usize::from(to)];
        let news = self.news(replica);
        if state == State::Alive {
            return news;
        }
        let own = News { about: to, state, incarnation, from: replica.id };
        news.iter().copied().chain([own]).collect()
    }

    /// What is to go along with the next message. What was told often enough is then forgotten.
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
    /// Begins to tell something, in the place of what was told about the same node.
    fn spread(&mut self, news: News) {
        self.rumours.retain(|rumour| rumour.news.about != news.about);
        self.rumours.push(Rumour { news, n_told: 0 });
    }
}

//! The moments of a change of leader.

use super::evidence::{Evidence, Traced};
use super::exchange::Exchange;
use super::moments::{Fact, Moment};
use super::{Loss, RunFacts};
use crate::protocols::quorum_system::members;
use crate::sim::history::Operation;
use crate::sim::trace::{Event, EventKind};
use crate::units::ids::{Endpoint, OpId};
use crate::units::tick::Tick;

impl RunFacts {
    /// Returns the moment of an election. Its evidence includes the faults that kept the previous leader from the new one.
    pub(super) fn elected(&self, op: OpId, leader: u8, at: Tick, lacks: bool) -> Moment {
        let events = self.events_between(at, at).take(1).copied().collect();
        let mut evidence = Evidence { events, repaired_at: None };
        if let Some(previous) = self.elections.leader_before(at) {
            let cuts = self.cuts_of(Endpoint::Replica(previous), Endpoint::Replica(leader), at);
            evidence = evidence.and(cuts).and(self.crash_of(previous, at)).in_background();
        }
        Moment::new(at, op, Fact::Elected { leader, lacks }, evidence)
    }

    pub(super) fn of_split_brain(&self, write: &Operation, other: &Operation) -> Vec<Option<Moment>> {
        let mut moments = vec![self.result(other), self.result(write)];
        let leader = |write| self.exchange(write).coordinator.map(|(replica, _)| replica);
        let (Some(one), Some(two), Some(now)) = (leader(write), leader(other), write.returned) else { return moments };
        if let Some((leader, at)) = self.elections.later_of([one, two], now) {
            let of_old_leader = if leader == one { other } else { write };
            moments.insert(0, Some(self.elected(write.id, leader, at, false)));
            if self.received(leader, of_old_leader, &self.exchange(of_old_leader), now).is_none() {
                moments.insert(0, self.missed_by(of_old_leader, [(leader, now)]));
            }
        }
        moments
    }

    /// Explains why `leader`, which was elected at `elected`, lacked the lost write. `exchange` is the write's.
    pub(super) fn missed_by_new_leader(
        &self,
        loss: &Loss,
        exchange: &Exchange,
        leader: u8,
        elected: Tick,
    ) -> Option<Moment> {
        let write = self.operation(loss.write);
        let is_old_leader = |replica: u8| exchange.coordinator.is_some_and(|(own, _)| own == replica && own != leader);
        let others = members(exchange.rules.homes).filter(|replica| !is_old_leader(*replica));
        let lacking = others.filter(|replica| {
            self.received(*replica, write, exchange, loss.at).is_none()
                || exchange.rules.erases_logs && self.crash_between(*replica, write.invoked, elected).is_some()
        });

        // Only the new leader's reason matters, and those who share it.
        let reason = |replica| self.missed_write(replica, write, exchange, loss.at).map(|timed| timed.miss.reason);
        let alike = lacking.filter(|replica| reason(*replica) == reason(leader));
        self.missed_by(write, alike.map(|replica| (replica, loss.at)))
    }

    /// Returns the candidacy and the resignation that left a cluster without a leader during a request, if they did.
    pub(super) fn deposal(&self, operation: &Operation) -> Option<[Moment; 2]> {
        let events = self.source.events();
        let events = &events[..events.partition_point(|event| Some(event.at) <= operation.returned)];
        let index = events.iter().rposition(|event| matches!(event.kind, EventKind::Follows { .. }))?;
        let (before, after) = events.split_at(index);
        let Event { at, kind: EventKind::Follows { replica: leader } } = after[0] else { return None };

        let news =
            self.last_delivery(before).filter(|it| it.to == Endpoint::Replica(leader) && it.ended == Some(at))?;
        let term = self.source.term(news.id)?.number;
        let is_successor = |event: &Event| match event.kind {
            EventKind::Leads { term: own, .. } => own >= term && event.at <= operation.invoked.max(at),
            _ => false,
        };
        if events.iter().any(is_successor) {
            return None;
        }

        let request = self.first_vote_request(before, term)?;
        let candidate = request.from.replica()?;
        let evidence = Evidence::of(news.event_by(at)).and(Evidence::of(after[0]));
        let deposed = Moment::new(at, operation.id, Fact::Deposed { leader, candidate }, evidence);
        Some([self.candidacy(operation, leader, candidate, &request), deposed])
    }

    fn last_delivery(&self, events: &[Event]) -> Option<Traced> {
        events.iter().rev().find_map(|event| match event.kind {
            EventKind::Delivered(message) => Some(self.message(message)),
            _ => None,
        })
    }

    fn first_vote_request(&self, events: &[Event], term: u16) -> Option<Traced> {
        let is_request = |message| self.source.term(message).is_some_and(|it| it.is_candidacy && it.number == term);
        events.iter().find_map(|event| match event.kind {
            EventKind::Sent(message) if is_request(message) => Some(self.message(message)),
            _ => None,
        })
    }

    /// Returns the moment at which `candidate` asked for votes, with the fate of the leader's last message to it.
    fn candidacy(&self, operation: &Operation, leader: u8, candidate: u8, request: &Traced) -> Moment {
        let at = request.sent;
        let link = (Endpoint::Replica(leader), Endpoint::Replica(candidate));
        let last = self.messages_between(Tick::ZERO, at).filter(|it| (it.from, it.to) == link && it.due <= at).last();
        let silence =
            last.filter(|it| !it.has_arrived_by(at)).map(|it| self.undelivered(operation, candidate, &it, at));

        let mut evidence = Evidence::of(request.event_by(Tick::ZERO));
        if let Some(silence) = &silence {
            evidence = evidence.and(silence.evidence.clone().in_background());
        }
        let fact = Fact::Candidacy { candidate, leader, silence: silence.map(|timed| timed.miss) };
        Moment::new(at, operation.id, fact, evidence)
    }
}

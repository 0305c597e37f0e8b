//! Background repair: hinted handoff and anti-entropy.
//!
//! For anti-entropy, a replica periodically sends a digest of each key to a random peer. The peer replies with its
//! versions of the keys that differ, and is sent what it lacks. Dynamo compares Merkle trees, which find a few
//! differing keys among millions without sending every digest; for a handful of keys a list is enough.

use super::{Hint, Leaderless, Message, Note, Replica, Timer};
use crate::protocols::versions::Versions;
use crate::sim::protocol::Outbox;
use crate::units::ids::ShortStr;
use crate::units::prng::Fnv1a;
use crate::units::tick::Tick;

impl Leaderless {
    pub(super) fn start_background(&self, replica: &mut Replica, out: &mut Outbox<Leaderless>) {
        if self.has_hints {
            out.background(self.hint_after, Timer::HandOff);
        }
        if let Some(period) = self.anti_entropy
            && self.is_preferred(replica.id)
            && self.n > 1
        {
            // Jitter the first exchange, so that replicas are not synchronised.
            let start = Tick(period.0 / 2 + out.draw(period.0));
            out.background(start, Timer::AntiEntropy);
        }
    }

    /// Sends each hint to its owner.
    pub(super) fn hand_off(&self, replica: &mut Replica, out: &mut Outbox<Leaderless>) {
        for hint in &replica.hints {
            let versions = hint.versions.clone();
            out.send(hint.owner, Message::HandOff { hint: hint.number, key: hint.key, versions });
        }
        out.background(self.hint_after, Timer::HandOff);
    }

    pub(super) fn on_handed_off(&self, replica: &mut Replica, number: u16, out: &mut Outbox<Leaderless>) {
        if let Some(at) = replica.hints.iter().position(|hint| hint.number == number) {
            let hint = replica.hints.remove(at);
            out.note(Note::HandedOver { owner: hint.owner, key: hint.key });
        }
    }

    /// Returns the versions with which a replica answers a read: its own or, on a spare, those in its hints.
    pub(super) fn served(&self, replica: &Replica, key: ShortStr) -> Versions {
        if self.is_preferred(replica.id) {
            return replica.versions(key);
        }
        let mut all = Versions::from([]);
        for hint in replica.hints.iter().filter(|hint| hint.key == key) {
            self.merge(&mut all, &hint.versions, &mut |_, _| {});
        }
        all
    }

    pub(super) fn start_anti_entropy(&self, replica: &mut Replica, out: &mut Outbox<Leaderless>) {
        let choice = out.draw(u64::from(self.n) - 1);
        if let Some(peer) = out.peers().nth(choice as usize) {
            out.send(peer, Message::Digest { keys: digests(replica) });
        }
        if let Some(period) = self.anti_entropy {
            out.background(period, Timer::AntiEntropy);
        }
    }

    pub(super) fn on_digest(
        &self,
        replica: &mut Replica,
        from: u8,
        theirs: &[(ShortStr, u64)],
        out: &mut Outbox<Leaderless>,
    ) {
        for (key, digest) in theirs {
            let versions = replica.versions(*key);
            if hash(&versions) != *digest {
                out.send(from, Message::Sync { key: *key, versions });
            }
        }
        for (key, versions) in &replica.data {
            if !theirs.iter().any(|(known, _)| known == key) {
                out.send(from, Message::Repair { key: *key, versions: versions.clone() });
            }
        }
    }

    /// Merges the peer's versions and sends back any that it lacks.
    pub(super) fn on_sync(
        &self,
        replica: &mut Replica,
        from: u8,
        key: ShortStr,
        theirs: &Versions,
        out: &mut Outbox<Leaderless>,
    ) {
        replica.absorb(key, theirs, self, out);
        let mine = replica.versions(key);
        if hash(&mine) != hash(theirs) {
            out.send(from, Message::Repair { key, versions: mine });
        }
    }
}

impl Replica {
    /// Stores a hint for `owner`.
    pub(super) fn store_hint(&mut self, owner: u8, key: ShortStr, versions: Versions) {
        self.n_hints += 1;
        self.hints.push(Hint { number: self.n_hints, owner, key, versions });
    }
}

fn digests(replica: &Replica) -> std::rc::Rc<[(ShortStr, u64)]> {
    replica.data.iter().map(|(key, versions)| (*key, hash(versions))).collect()
}

fn hash(versions: &[super::Version]) -> u64 {
    let mut hash = Fnv1a::default();
    for version in versions {
        hash.word(u64::from(version.dot.replica) << 16 | u64::from(version.dot.counter));
    }
    hash.value()
}

//! The handlers for messages and timers, and the questions about quorums that they ask.

use super::{Conflicts, Leaderless, Message, Note, Replica, Timer, Version};
use crate::protocols::quorum_system::Quorum;
use crate::protocols::version::COUNTED_MAX;
use crate::protocols::versions::{self, Versions};
use crate::sim::protocol::{Outbox, Protocol, StoredValue};

impl Leaderless {
    /// Merges `new` into `versions`, and returns whether they changed.
    pub(super) fn merge(
        &self,
        versions: &mut Versions,
        new: &[Version],
        on_drop: &mut dyn FnMut(&Version, &Version),
    ) -> bool {
        if self.respects_causality && self.conflicts == Conflicts::LastWriteWins {
            return versions::absorb_causally(versions, new, self.conflicts, on_drop);
        }
        versions::absorb(versions, new, self.conflicts, on_drop)
    }

    /// Returns whether the replicas in a bitmask form a read quorum.
    pub(super) fn can_read(&self, replicas: u32) -> bool {
        self.quorums.as_ref().map_or(replicas.count_ones() >= self.r.into(), |quorums| quorums.read.is_met(replicas))
    }

    /// Returns whether the replicas in a bitmask form a write quorum.
    pub(super) fn can_write(&self, replicas: u32) -> bool {
        self.quorums.as_ref().map_or(replicas.count_ones() >= self.w.into(), |quorums| quorums.write.is_met(replicas))
    }

    /// Returns the number of replicas in a bitmask, and the size of the smallest read quorum that includes them.
    pub(super) fn read_shortfall(&self, replicas: u32) -> (u8, u8) {
        shortfall(replicas, self.r, self.quorums.as_ref().map(|quorums| &quorums.read))
    }

    /// Returns the number of replicas in a bitmask, and the size of the smallest write quorum that includes them.
    pub(super) fn write_shortfall(&self, replicas: u32) -> (u8, u8) {
        shortfall(replicas, self.w, self.quorums.as_ref().map(|quorums| &quorums.write))
    }

    /// Logs a note that states R or W, unless other quorums replace them.
    pub(super) fn note_size(&self, out: &mut Outbox<Leaderless>, note: Note) {
        if self.quorums.is_none() {
            out.note(note);
        }
    }

    /// Returns the number of spares that may stand in. They have no votes and are in no set.
    pub(super) fn n_fallbacks(&self) -> u8 {
        if self.quorums.is_none() { self.spares } else { 0 }
    }

    /// Returns whether a coordinator is part of a client, rather than a server.
    pub(super) fn is_client(&self, coordinator: u8) -> bool {
        self.first_client.is_some_and(|first| coordinator >= first)
    }

    pub(super) fn is_spare(&self, coordinator: u8) -> bool {
        !self.is_preferred(coordinator) && !self.is_client(coordinator)
    }

    /// Returns the entry of the version vectors that counts a coordinator's writes.
    pub(super) fn vector_entry(&self, coordinator: u8) -> u8 {
        if self.conflicts == Conflicts::LastWriteWins {
            return coordinator;
        }
        // Clients take the entries from the last one down.
        let client = self.first_client.and_then(|first| coordinator.checked_sub(first));
        client.and_then(|client| (COUNTED_MAX as u8 - 1).checked_sub(client)).unwrap_or(coordinator)
    }

    pub(super) fn handle_message(
        &self,
        replica: &mut Replica,
        from: u8,
        message: &Message,
        out: &mut Outbox<Leaderless>,
    ) {
        match message {
            Message::Store { task, key, versions } => {
                replica.absorb(*key, versions, self, out);
                out.send(from, Message::Stored { task: *task, key: *key });
            }
            Message::Fetch { task, key } => {
                let versions = self.served(replica, *key);
                out.send(from, Message::Fetched { task: *task, key: *key, versions });
            }
            Message::Stored { task, .. } => self.on_ack(replica, *task, from, from, out),
            Message::Kept { task, owner, .. } => self.on_ack(replica, *task, *owner, from, out),
            Message::Fetched { task, versions, .. } => self.on_fetched(replica, *task, from, versions, out),
            Message::Repair { key, versions } => {
                replica.absorb(*key, versions, self, out);
            }
            Message::StoreHint { task, owner, key, versions } => {
                replica.store_hint(*owner, *key, versions.clone());
                out.send(from, Message::Kept { task: *task, owner: *owner, key: *key });
            }
            Message::HandOff { hint, key, versions } => {
                replica.absorb(*key, versions, self, out);
                out.send(from, Message::HandedOff { hint: *hint, key: *key });
            }
            Message::HandedOff { hint, .. } => self.on_handed_off(replica, *hint, out),
            Message::Digest { keys } => self.on_digest(replica, from, keys, out),
            Message::Sync { key, versions } => self.on_sync(replica, from, *key, versions, out),
        }
    }

    pub(super) fn handle_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Leaderless>) {
        match timer {
            Timer::GiveUp(op) => self.give_up(replica, op, out),
            Timer::SloppyQuorum(op) => self.use_fallbacks(replica, op, out),
            Timer::HandOff => self.hand_off(replica, out),
            Timer::AntiEntropy => self.start_anti_entropy(replica, out),
        }
    }

    /// With too few live replicas for either quorum, no request succeeds. What returns with the crashed replicas is
    /// then the result of merging all replicas' data.
    pub(super) fn merged_after_recovery(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        let up = (0..self.n).zip(replicas).fold(0, |up, (id, (_, is_up))| up | u32::from(*is_up) << id);
        if self.can_read(up) || self.can_write(up) {
            return Vec::new();
        }
        let mut all = self.replica(0);
        for (replica, _) in replicas {
            let hinted = replica.hints.iter().map(|hint| (hint.key, &hint.versions));
            for (key, versions) in replica.data.iter().map(|(key, versions)| (*key, versions)).chain(hinted) {
                all.merge_versions(key, versions, self, &mut |_, _| {});
            }
        }
        self.holdings(&all)
    }
}

/// Returns how many replicas have answered and how many are needed: `size`, unless a `quorum` replaces it.
fn shortfall(replicas: u32, size: u8, quorum: Option<&Quorum>) -> (u8, u8) {
    let n_answers = replicas.count_ones() as u8;
    let n_needed = quorum.map_or(size, |quorum| n_answers + quorum.n_missing(replicas).unwrap_or(1));
    (n_answers, n_needed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::checks::Property;
    use crate::sim::world::{Setup, run};
    use crate::units::prng;
    use crate::units::tick::Tick;

    #[test]
    fn replicas_that_respect_causality_converge_whatever_their_clocks() {
        let cluster =
            Leaderless { anti_entropy: Some(Tick(10_000)), respects_causality: true, ..Leaderless::new(3, 1, 1) };
        for seed in 0..200 {
            let mut rng = prng::stream(seed, "causal", "steps");
            let mut steps = String::from("0 skew r0 90;0 skew r1 45;0 partition r0 | r1 | r2;80 heal");
            for nth in 1..8 {
                let [client, replica] = [0; 2].map(|_| prng::pick(&mut rng, &[0, 1, 2]));
                steps += &format!(";{} write c{client} r{replica} x={nth}", 10 * nth);
            }
            let setup = Setup { seed, settle: Tick(500_000), ..Setup::from_steps(&cluster, &steps).expect("steps") };
            let verdicts = run(&cluster, &setup).check(&cluster);
            assert!(verdicts.iter().any(|it| it.property == Property::Converged && it.holds()), "{steps}");
        }
    }
}

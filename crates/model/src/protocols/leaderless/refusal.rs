//! Failure detection: a coordinator that cannot reach a quorum refuses a request at once.

use super::Leaderless;
use crate::sim::history::{Command, Outcome};
use crate::sim::protocol::Outbox;

impl Leaderless {
    /// Returns the refusal of a request for which the coordinator cannot reach a quorum, even with fallbacks.
    pub(super) fn refusal(&self, action: &Command, out: &Outbox<Self>) -> Option<Outcome> {
        if !self.detects_failures {
            return None;
        }
        let Leaderless { n, has_hints, .. } = *self;
        let homes = reachable(n, out);
        let can_stand_in_for_all = has_hints && self.counts_own_hints;
        if can_stand_in_for_all && (!self.is_client(out.me) || homes != 0) {
            return None;
        }

        let readers = if has_hints { reachable(n + self.n_fallbacks(), out) } else { homes };
        let writers = if has_hints { homes | covered_by_fallbacks(self, out) } else { homes };
        let needs_read = !matches!(action, Command::Write(_));
        let (n_answers, n_needed) = if needs_read && !self.can_read(readers) {
            self.read_shortfall(readers)
        } else if action.is_write() && !self.can_write(writers) {
            self.write_shortfall(writers)
        } else {
            return None;
        };
        Some(Outcome::Refused { n_answers, n_needed })
    }
}

/// Returns the set of those among the first `n` replicas that the coordinator can reach.
fn reachable(n: u8, out: &Outbox<Leaderless>) -> u32 {
    (0..n).fold(0, |all, peer| all | u32::from(out.can_reach(peer)) << peer)
}

/// Returns the set of unreachable home replicas whose fallback the coordinator can reach.
fn covered_by_fallbacks(config: &Leaderless, out: &Outbox<Leaderless>) -> u32 {
    let unreachable = (0..config.n).filter(|owner| !out.can_reach(*owner));
    let mut covered = 0;
    for (nth, owner) in (0..).zip(unreachable) {
        if config.fallback(out.me, nth, 0).is_some_and(|by| out.can_reach(by)) {
            covered |= 1 << owner;
        }
    }
    covered
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::world::{Setup, run};

    fn outcomes(cluster: &Leaderless, steps: &str) -> Vec<String> {
        let setup = Setup::from_steps(cluster, steps).expect(steps);
        run(cluster, &setup).trace.operations.iter().map(|operation| operation.outcome.to_string()).collect()
    }

    fn detecting(cluster: Leaderless) -> Leaderless {
        Leaderless { detects_failures: true, ..cluster }
    }

    #[test]
    fn a_refused_write_is_never_read_but_one_that_timed_out_can_be() {
        let steps = |fault| format!("0 {fault} r0 | r1 r2;1 write c0 r0 x=1;90 heal;90 release;99 read c1 r0 x");
        let cluster = detecting(Leaderless::new(3, 2, 2));
        assert_eq!(outcomes(&cluster, &steps("partition")), ["refused: 1 of 2 answers", "nothing"]);
        assert_eq!(outcomes(&cluster, &steps("hold")), ["failed: 1 of 2 answers", "1"]);
    }

    #[test]
    fn a_reachable_spare_prevents_a_refusal() {
        let cluster = detecting(Leaderless { spares: 1, has_hints: true, ..Leaderless::new(3, 2, 2) });
        let is_refused = |sides| {
            let results = outcomes(&cluster, &format!("0 partition {sides};1 write c0 r0 x=1;90 read c0 r0 x"));
            results.iter().map(|result| result.starts_with("refused")).collect::<Vec<_>>()
        };
        assert_eq!(is_refused("r0 r3 | r1 r2"), [false, false]);
        assert_eq!(is_refused("r0 | r1 r2 r3"), [true, true]);
    }
}

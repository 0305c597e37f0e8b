//! Starts a server from a given log.

use super::{Entry, InitialLogs, Replica};
use crate::units::ids::{OpId, ShortStr};

/// The client and the accepting server of a given entry, which no request created.
pub(super) const NOBODY: u8 = u8::MAX;

impl Replica {
    /// Gives a new server its log, and makes it a follower in the highest term of any log.
    pub(super) fn start_from(&mut self, logs: &InitialLogs) {
        self.term = logs.highest_term();
        self.voted_for = None;
        self.has_started = true;
        for (at, &term) in (0..).zip(logs.log(self.id)) {
            // Term and index identify an entry. Counting down keeps the ids apart from those of real operations.
            let op = OpId(u32::MAX - (u32::from(term) << 8 | at));
            let key = ShortStr::from_letter(b'x');
            self.log.push(&Entry { term, op, client: NOBODY, accepted_by: NOBODY, key, is_read: false, value: None });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::initial_logs::tests::{FIGURE_7, FIGURE_8C};
    use super::*;
    use crate::protocols::raft::Raft;
    use crate::sim::scenario::parse_steps;
    use crate::sim::world::{Setup, run};
    use crate::units::tick::Tick;

    fn setup(n_replicas: u8, steps: &str) -> Setup {
        let (steps, errors) = parse_steps(steps);
        assert!(errors.is_empty(), "{errors:?}");
        Setup { n_replicas, steps, settle: Tick(80_000), ..Setup::default() }
    }

    /// Returns the servers after a run from these logs.
    fn play(logs: &str, steps: &str) -> Vec<Replica> {
        let logs: InitialLogs = logs.parse().expect(logs);
        let n = logs.n_servers();
        let finished = run(&Raft { initial_logs: Some(logs), ..Raft::new(n) }, &setup(n, steps));
        finished.replicas.into_iter().map(|(replica, _)| replica).collect()
    }

    fn terms(replica: &Replica) -> Vec<u16> {
        replica.entries().iter().map(|entry| entry.term).collect()
    }

    #[test]
    fn the_simulator_elects_exactly_the_servers_that_can_win() {
        for text in [FIGURE_7, FIGURE_8C, "1 1 2 2;1 1 2;1 1 2;1 1 1 1 1;1", "-;-;-;-"] {
            let logs: InitialLogs = text.parse().expect(text);
            for server in 0..logs.n_servers() {
                let replicas = play(text, &format!("0 stand r{server}"));
                assert_eq!(replicas[usize::from(server)].is_leader(), logs.can_win(server), "{text}: r{server}");
            }
        }
    }

    #[test]
    fn the_leader_of_figure_7_repairs_every_log() {
        for replica in play(FIGURE_7, "0 stand r0;30 write c0 r0 x=1") {
            assert_eq!((terms(&replica), replica.commit_index()), (vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8], 11));
        }
    }

    #[test]
    fn the_last_server_of_figure_8_overwrites_an_entry_that_a_majority_holds() {
        for replica in play(FIGURE_8C, "0 stand r4") {
            assert_eq!((terms(&replica), replica.commit_index()), (vec![1, 3], 0));
        }
    }
}

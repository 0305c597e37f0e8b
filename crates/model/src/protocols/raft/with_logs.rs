//! Raft with servers that start from given logs.

use super::{Entry, InitialLogs, Message, Note, Raft, Replica, Timer};
use crate::ids::{OpId, ShortStr};
use crate::maths::latency::Leg;
use crate::protocol::{Origin, Outbox, Protocol, Request, StoredValue};

/// The client and the accepting server of a given entry, which no request created.
pub(super) const NOBODY: u8 = u8::MAX;

/// [`Raft`], optionally starting from given logs.
///
/// With logs, every server starts as a follower in the highest term of any log, with no vote cast and commit index 0.
/// The given entries change no key. Without logs, a run is identical to one of [`Raft`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftWithLogs {
    pub raft: Raft,
    pub logs: Option<InitialLogs>,
}

impl Protocol for RaftWithLogs {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        let mut replica = self.raft.replica(id);
        let Some(logs) = &self.logs else { return replica };
        replica.term = logs.highest_term();
        replica.voted_for = None;
        replica.has_started = true;
        for (at, &term) in (0..).zip(logs.log(id)) {
            // Term and index identify an entry. Counting down keeps the ids apart from those of real operations.
            let op = OpId(u32::MAX - (u32::from(term) << 8 | at));
            let key = ShortStr::from_letter(b'x');
            replica.log.push(&Entry {
                term,
                op,
                client: NOBODY,
                accepted_by: NOBODY,
                key,
                is_read: false,
                value: None,
            });
        }
        replica
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.delegate(|out| self.raft.on_start(replica, out));
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        out.delegate(|out| self.raft.on_request(replica, request, out));
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        out.delegate(|out| self.raft.on_message(replica, from, message, out));
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        out.delegate(|out| self.raft.on_timer(replica, timer, out));
    }

    fn on_stand(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.delegate(|out| self.raft.on_stand(replica, out));
    }

    fn on_crash(&self, replica: &mut Replica) {
        self.raft.on_crash(replica);
    }

    fn leg(message: &Message) -> Leg {
        Raft::leg(message)
    }

    fn is_routine(message: &Message) -> bool {
        Raft::is_routine(message)
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        self.raft.holdings(replica)
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        self.raft.origins(replica)
    }

    fn digest(replica: &Replica) -> Option<u64> {
        Raft::digest(replica)
    }

    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        self.raft.awaited(replicas)
    }
}

#[cfg(test)]
mod tests {
    use super::super::initial_logs::tests::{FIGURE_7, FIGURE_8C};
    use super::*;
    use crate::scenario::parse_steps;
    use crate::tick::Tick;
    use crate::trace::Recording;
    use crate::world::{Setup, run};

    fn setup(n_replicas: u8, steps: &str) -> Setup {
        let (steps, errors) = parse_steps(steps);
        assert!(errors.is_empty(), "{errors:?}");
        Setup { n_replicas, steps, settle: Tick(80_000), ..Setup::default() }
    }

    /// Returns the servers after a run from these logs.
    fn play(logs: &str, steps: &str) -> Vec<Replica> {
        let logs: InitialLogs = logs.parse().expect(logs);
        let n = logs.n_servers();
        let finished = run(&RaftWithLogs { raft: Raft::new(n), logs: Some(logs) }, &setup(n, steps));
        finished.replicas.into_iter().map(|(replica, _)| replica).collect()
    }

    fn terms(replica: &Replica) -> Vec<u16> {
        replica.entries().iter().map(|entry| entry.term).collect()
    }

    #[test]
    fn without_logs_the_run_is_that_of_plain_raft() {
        let (raft, setup) = (Raft::new(3), setup(3, "0 write c0 r0 x=1;20 crash r0;30 stand r1;50 read c0 r2 x"));
        let wrapped = run(&RaftWithLogs { raft, logs: None }, &setup);
        assert_eq!(wrapped.trace.fingerprint(), run(&raft, &setup).trace.fingerprint());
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

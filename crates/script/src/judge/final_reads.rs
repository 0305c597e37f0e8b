//! The reads with which the judge ends a run, to observe what the servers have stored.

use faultline_model::sim::history::{Command, Operation};
use faultline_model::sim::scenario::{AT_MAX, Action, ClientRequest, Step};
use faultline_model::units::ids::ShortStr;
use faultline_model::units::tick::Tick;

use crate::challenges::{Challenge, FinalReads, N_CLIENTS};

/// The pause before each round of final reads, in milliseconds. Most programs need only the first round.
pub const PAUSES_MS: [u64; 3] = [40, 250, 3_000];
/// How long a fault lasts after the last step, if the scenario does not end it.
const OPEN_FAULT_MS: u64 = 100;
/// The time that a server gets to win an election, and then to serve its read.
const ELECTION_MS: u64 = 10;
const READ_MS: u64 = 15;

/// The final phase of a scenario.
pub struct FinalPhase {
    /// The servers that are read from: those that are up, if the challenge reads from them.
    pub servers: Vec<u8>,
    /// The servers that the scenario leaves crashed.
    pub crashed: Vec<u8>,
    pub keys: Vec<ShortStr>,
    /// The actions that end the scenario's remaining network faults.
    repairs: Vec<Action>,
    last_step: Tick,
    needs_election: bool,
}

impl FinalPhase {
    /// Replays the steps to find the keys that they use and the faults that they leave in place.
    pub fn new(challenge: &Challenge, steps: &[Step]) -> FinalPhase {
        let mut in_order: Vec<&Step> = steps.iter().collect();
        in_order.sort_by_key(|step| last_time(step));

        let mut crashed = Vec::new();
        let mut keys = Vec::new();
        let mut repairs = Vec::new();
        for step in &in_order {
            match &step.action {
                Action::Crash(server) => insert(&mut crashed, *server),
                Action::Restart(server) => crashed.retain(|down| down != server),
                Action::Request(request) => insert(&mut keys, request.key),
                Action::Partition(_) => insert(&mut repairs, Action::Heal(None)),
                Action::Hold(_) => insert(&mut repairs, Action::Release(None)),
                Action::Slow(server, by) if *by > Tick::ZERO => insert(&mut repairs, Action::Slow(*server, Tick::ZERO)),
                // The scenario may make a repair itself.
                action => repairs.retain(|repair| repair != action),
            }
        }

        let n_servers_read = match challenge.final_reads {
            FinalReads::None => 0,
            FinalReads::AtA => 1,
            FinalReads::Everywhere | FinalReads::AfterElections => challenge.n_servers,
        };
        FinalPhase {
            servers: (0..n_servers_read).filter(|server| !crashed.contains(server)).collect(),
            crashed,
            keys,
            repairs,
            last_step: in_order.last().map_or(Tick::ZERO, |step| last_time(step)),
            needs_election: challenge.final_reads == FinalReads::AfterElections,
        }
    }

    /// Returns the steps to append to the scenario: the repairs, and `n_rounds` of reads.
    pub fn steps(&self, n_rounds: usize) -> Vec<Step> {
        if self.servers.is_empty() || self.keys.is_empty() {
            return Vec::new();
        }

        let mut steps = Vec::new();
        let mut at = self.last_step;
        if !self.repairs.is_empty() {
            at = after(at, OPEN_FAULT_MS);
            steps.extend(self.repairs.iter().map(|repair| Step::once(at, repair.clone())));
        }

        for pause in &PAUSES_MS[..n_rounds] {
            at = after(at, *pause);
            for server in &self.servers {
                if self.needs_election {
                    steps.push(Step::once(at, Action::ElectionTimeout(*server)));
                    at = after(at, ELECTION_MS);
                }
                steps.extend(self.keys.iter().map(|key| Step::once(at, read(*server, *key))));
                if self.needs_election {
                    at = after(at, READ_MS);
                }
            }
        }
        steps
    }

    /// Returns the last round's read of `key` at each server.
    pub fn reads<'a>(&self, operations: &'a [Operation], key: ShortStr) -> Vec<&'a Operation> {
        let last_at = |server: &u8| {
            let wanted = (*server, server % N_CLIENTS, key, &Command::Read);
            operations.iter().rfind(|read| (read.replica, read.client, read.key, &read.command) == wanted)
        };
        self.servers.iter().filter_map(last_at).collect()
    }
}

/// Returns the time of a step's last repetition.
pub fn last_time(step: &Step) -> Tick {
    step.repeat.map_or(step.at, |repeat| repeat.until)
}

fn read(server: u8, key: ShortStr) -> Action {
    Action::Request(ClientRequest {
        client: server % N_CLIENTS,
        replica: Some(server),
        key,
        action: Some(Command::Read),
    })
}

fn insert<T: PartialEq>(set: &mut Vec<T>, item: T) {
    if !set.contains(&item) {
        set.push(item);
    }
}

/// Returns the time `ms` after `at`, or the latest that a step may have.
fn after(at: Tick, ms: u64) -> Tick {
    (at + Tick::from_millis(ms)).min(AT_MAX)
}

//! Generates random scenarios for a challenge.

use faultline_model::sim::history::{Command, Value};
use faultline_model::sim::scenario::{Action, ClientRequest, HoldTarget, Links, Step};
use faultline_model::units::ids::{Endpoint, MessageId, ShortStr};
use faultline_model::units::prng::{SimRng, stream, uniform_53};
use faultline_model::units::tick::Tick;

use crate::challenges::{Challenge, FinalReads, N_CLIENTS, Writers};

/// An action or fault in a random run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomAction {
    Write,
    WriteAtA,
    /// A different client writes to each server.
    WriteEverywhere,
    Read,
    Like,
    ReadLikes,
    /// A server stands for election.
    Election,
    /// A crash followed by a restart.
    Restart,
    RestartA,
    /// A permanent crash. Happens at most once.
    PermanentCrash,
    /// A temporary partition that isolates a minority of the servers.
    Partition,
    Slow,
    /// A duplicated request, which may arrive much later.
    Duplicate,
}

/// The values to write. They do not always increase, so that the largest cannot pass for the newest.
const VALUES: [i64; 10] = [5, 3, 8, 1, 9, 2, 7, 4, 10, 6];
/// The maximum number of actions, and the time span in which they start in milliseconds: for three servers, and more.
const SMALL_RUN: (u64, u64) = (8, 50);
const LARGE_RUN: (u64, u64) = (16, 160);
/// The time between two actions if messages must be on time, in milliseconds.
const ON_TIME_PAUSE_MS: u64 = 100;

/// Generates the random run with this number. Steps that belong together, such as a crash and its restart, form a
/// group, so that shrinking removes them together.
pub fn step_groups(challenge: &Challenge, number: u32) -> Vec<Vec<Step>> {
    let mut builder = RunBuilder {
        challenge,
        rng: stream(number.into(), "trial", challenge.name),
        n_writes: 0,
        next_crash_ms: 0,
        last_like: None,
        last_candidate: None,
    };
    let is_large = challenge.n_servers > 3;
    let (actions_max, span_ms) = if is_large { LARGE_RUN } else { SMALL_RUN };

    let mut actions = builder.timed_actions(actions_max, span_ms);
    if is_large {
        actions.insert(0, (RandomAction::Election, 0));
    }
    actions.extend(challenge.final_actions.iter().map(|action| (*action, span_ms + 20)));

    let groups = (1..).zip(actions).map(|(index, (action, at))| {
        if challenge.is_on_time {
            let at = index * ON_TIME_PAUSE_MS;
            let until = at + ON_TIME_PAUSE_MS / 2 + ON_TIME_PAUSE_MS * builder.draw(3);
            return builder.steps(action, at, until);
        }
        let until = at + 1 + builder.draw(span_ms * 3 / 5);
        builder.steps(action, at, until)
    });
    groups.filter(|steps| !steps.is_empty()).collect()
}

/// The state of a random run under construction.
struct RunBuilder<'a> {
    challenge: &'a Challenge,
    rng: SimRng,
    n_writes: usize,
    /// The earliest time for the next crash. Only one server is down at a time.
    next_crash_ms: u64,
    /// The time and client of the latest increment.
    last_like: Option<(u64, u8)>,
    last_candidate: Option<u8>,
}

impl RunBuilder<'_> {
    fn draw(&mut self, bound: u64) -> u64 {
        uniform_53(&mut self.rng) % bound.max(1)
    }

    fn server(&mut self) -> u8 {
        self.draw(self.challenge.n_servers.into()) as u8
    }

    /// Chooses the server for a request: mostly the likely leader, if there is one.
    fn coordinator(&mut self) -> u8 {
        let prefers_candidate = self.draw(3) > 0;
        match self.last_candidate {
            _ if self.challenge.final_reads == FinalReads::AtA => 0,
            Some(candidate) if prefers_candidate => candidate,
            _ => self.server(),
        }
    }

    fn write(&mut self, client: u8, server: u8) -> Action {
        let value = VALUES.get(self.n_writes).copied().unwrap_or(self.n_writes as i64 + 1);
        self.n_writes += 1;
        request(client, server, "x", Command::Write(Value::Number(value)))
    }

    /// Draws from 2 to `n_max` of the challenge's actions, each with its time in milliseconds, in order of time.
    fn timed_actions(&mut self, n_max: u64, span_ms: u64) -> Vec<(RandomAction, u64)> {
        let n_actions = 2 + self.draw(n_max - 1);
        let mut times: Vec<u64> = (0..n_actions).map(|_| self.draw(span_ms)).collect();
        times.sort_unstable();

        let choices = self.challenge.random_actions;
        times.into_iter().map(|at| (choices[self.draw(choices.len() as u64) as usize], at)).collect()
    }

    /// Returns the steps of an action that starts at `at` and, if it is a fault, ends at `until`.
    fn steps(&mut self, action: RandomAction, at: u64, until: u64) -> Vec<Step> {
        let server = self.server();
        let coordinator = self.coordinator();
        let client = self.draw(N_CLIENTS.into()) as u8;
        let first_client = 0;
        let server_a = 0;
        let interval = |start: Action, end: Action| vec![step(at, start), step(until, end)];

        match action {
            RandomAction::WriteAtA if self.challenge.writers == Writers::OnceAtA && self.n_writes > 0 => Vec::new(),
            RandomAction::WriteAtA => vec![step(at, self.write(first_client, server_a))],
            RandomAction::Write => vec![step(at, self.write(client, coordinator))],
            RandomAction::WriteEverywhere => (0..N_CLIENTS).map(|id| step(at, self.write(id, id))).collect(),
            RandomAction::Read => vec![step(at, request(client, coordinator, "x", Command::Read))],
            RandomAction::Like => {
                self.last_like = Some((at, client));
                let by = if self.challenge.final_reads == FinalReads::AtA { 1 } else { 1 + self.draw(3) as u32 };
                vec![step(at, request(client, coordinator, "likes", Command::Increment(by)))]
            }
            RandomAction::ReadLikes => vec![step(at, request(client, coordinator, "likes", Command::Read))],
            RandomAction::Election => {
                self.last_candidate = Some(server);
                vec![step(at, Action::ElectionTimeout(server))]
            }
            RandomAction::Restart | RandomAction::RestartA | RandomAction::PermanentCrash
                if at < self.next_crash_ms =>
            {
                Vec::new()
            }
            RandomAction::Restart | RandomAction::RestartA => {
                self.next_crash_ms = until + 1;
                let server = if action == RandomAction::RestartA { server_a } else { server };
                interval(Action::Crash(server), Action::Restart(server))
            }
            RandomAction::PermanentCrash => {
                // This server never restarts, so no other may crash after it.
                self.next_crash_ms = u64::MAX;
                vec![step(at, Action::Crash(server))]
            }
            RandomAction::Partition => interval(self.partition(server, coordinator), Action::Heal(None)),
            RandomAction::Slow => {
                let by = Tick::from_millis(1 + self.draw(20));
                interval(Action::Slow(server, by), Action::Slow(server, Tick::ZERO))
            }
            RandomAction::Duplicate => self.duplicate_last_like(until),
        }
    }

    /// Cuts `server` off from the rest. In a large cluster, `companion` stays on its side.
    fn partition(&self, server: u8, companion: u8) -> Action {
        let n_servers = self.challenge.n_servers;
        let minority = [server, if n_servers > 3 { companion } else { server }];
        let side = |is_minority: bool| {
            let members = (0..n_servers).filter(|id| minority.contains(id) == is_minority);
            members.map(Endpoint::Replica).collect()
        };
        Action::Partition(Links::Between(vec![side(true), side(false)]))
    }

    /// Duplicates the last like's request, if any. Half the time, also holds its client's link until after `until`.
    fn duplicate_last_like(&mut self, until: u64) -> Vec<Step> {
        let Some((sent_ms, client)) = self.last_like else { return Vec::new() };
        let sent = Tick::from_millis(sent_ms);

        // The search fills in the message's id, which depends on the program.
        let mut steps = vec![Step::once(sent + Tick::from_micros(500), Action::Duplicate(MessageId(0)))];
        if self.draw(2) == 0 {
            let link = Links::From(vec![Endpoint::Client(client)], vec![Endpoint::Replica(0)]);
            steps.push(Step::once(sent + Tick::from_micros(1_200), Action::Hold(HoldTarget::Links(link))));
            steps.push(step(until + 2, Action::Release(None)));
        }
        steps
    }
}

fn request(client: u8, server: u8, key: &str, command: Command) -> Action {
    let key: ShortStr = key.parse().unwrap_or_else(|_| unreachable!("the keys above are valid"));
    Action::Request(ClientRequest { client, replica: Some(server), key, action: Some(command) })
}

fn step(at_ms: u64, action: Action) -> Step {
    Step::once(Tick::from_millis(at_ms), action)
}

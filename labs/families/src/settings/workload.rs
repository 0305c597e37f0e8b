//! The clients of the lab's live run: what they send, and to which server.

use faultline_model::sim::closed_loop::{Request, RequestTarget, Round, RoundRequest};
use faultline_model::sim::scenario::Action;
use faultline_model::sim::world::{EVENTS_MAX, Setup};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;

use super::{Clients, FamiliesConfig};

/// The server that a client turns to while its own is down. Ana's own is A, and Ben's is B.
pub const FALLBACK: u8 = 2;
const THINK_TIME: Tick = Tick::from_millis(2);

impl FamiliesConfig {
    /// Returns the simulator setup of a live run.
    pub fn live_setup(&self) -> Setup {
        let setup = Setup { n_clients: 2, n_events_max: EVENTS_MAX, ..self.setup() };
        match self.clients {
            Clients::Fixed => setup,
            _ => Setup { client_timeout: self.half_round(), ..setup },
        }
    }

    /// Returns the time within which any request succeeds if nothing fails: two round trips and a margin.
    fn half_round(&self) -> Tick {
        Tick((5 * self.wan_latency.0).max(50_000))
    }

    /// Returns the round of requests that starts at or after `at`.
    pub fn round(&self, at: Tick) -> Round {
        let key = parse_builtin("x");
        let turn = |client: u8, request, after, pause| {
            let turns_away = self.clients != Clients::Fixed && self.is_down(client, at);
            let whom = RequestTarget::Replica(if turns_away { FALLBACK } else { client });
            RoundRequest { client, whom, key, request, after, pause }
        };
        let ana_writes = turn(0, Request::Count, None, THINK_TIME);
        let ben_reads = turn(1, Request::Read, Some(0), THINK_TIME);
        let half = self.half_round();
        let period = Tick(2 * self.half_round().0);
        let (turns, pause, period) = match self.clients {
            Clients::Fixed => (vec![ana_writes, ben_reads], Tick::from_millis(10), Tick::from_millis(110)),
            Clients::InTurn => (vec![ana_writes, ben_reads, turn(1, Request::Count, None, half)], Tick::ZERO, period),
            Clients::Together => {
                let ben_writes = turn(1, Request::Count, None, THINK_TIME + Tick::MILLISECOND);
                (vec![ana_writes, ben_writes, turn(1, Request::Read, None, half)], Tick::ZERO, period)
            }
        };
        Round { turns, pause, period, ..Round::default() }
    }

    /// Returns whether the user has crashed a server, and not restarted it, by `at`.
    fn is_down(&self, server: u8, at: Tick) -> bool {
        let mut steps = self.scenario.steps.iter().rev().filter(|step| step.at <= at);
        let last = steps.find(|step| step.action == Action::Crash(server) || step.action == Action::Restart(server));
        last.is_some_and(|step| step.action == Action::Crash(server))
    }
}

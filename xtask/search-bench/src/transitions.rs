//! The benchmark's model as plain state transitions for stateright.

use stateright::{Model, Property};

/// Matches the number of clients in one of our runs.
const WRITES_MAX: u8 = 9;

pub struct Transitions;

/// State of three replicas and the acknowledged writes, as bit masks over writes or replicas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    stored: [u16; 3],
    pending: [u16; 3],
    acked: u16,
    n_writes: u8,
    down: u8,
    cut: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterAction {
    Write(u8),
    Crash(u8),
    Restart(u8),
    Partition(u8),
    Heal,
}

impl State {
    fn is_up(&self, server: u8) -> bool {
        self.down >> server & 1 == 0
    }
}

impl Model for Transitions {
    type State = State;
    type Action = ClusterAction;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, steps: &mut Vec<ClusterAction>) {
        for server in 0..3 {
            if !state.is_up(server) {
                steps.push(ClusterAction::Restart(server));
                continue;
            }
            if state.n_writes < WRITES_MAX {
                steps.push(ClusterAction::Write(server));
            }
            if state.down == 0 {
                steps.push(ClusterAction::Crash(server));
            }
        }
        match state.cut {
            0 => steps.extend((0..3).map(|server| ClusterAction::Partition(1 << server))),
            _ => steps.push(ClusterAction::Heal),
        }
    }

    fn next_state(&self, last: &State, step: ClusterAction) -> Option<State> {
        let mut state = last.clone();
        match step {
            ClusterAction::Write(taker) => {
                let write = 1 << state.n_writes;
                state.n_writes += 1;
                let is_near = |server: u8| state.cut >> server & 1 == state.cut >> taker & 1;
                let reached: Vec<u8> = (0..3).filter(|it| last.is_up(*it) && is_near(*it)).collect();
                reached.iter().for_each(|server| state.stored[usize::from(*server)] |= write);
                match reached.len() {
                    1 => state.pending[usize::from(taker)] |= write,
                    _ => state.acked |= write,
                }
            }
            ClusterAction::Crash(server) => {
                state.down |= 1 << server;
                state.pending[usize::from(server)] = 0;
            }
            ClusterAction::Restart(server) => state.down &= !(1 << server),
            ClusterAction::Partition(apart) => state.cut = apart,
            ClusterAction::Heal => state.cut = 0,
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("no acknowledged write is lost", |_, state: &State| {
            let up = (0..3).filter(|server| state.is_up(*server));
            state.acked & !up.fold(0, |all, server| all | state.stored[usize::from(server)]) == 0
        })]
    }
}

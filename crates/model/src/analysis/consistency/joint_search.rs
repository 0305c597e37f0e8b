//! The search for one linearization of all keys together, for when the keys' own orders do not fit together.
//!
//! It is a depth-first search that lets one client's next operation take effect at a time (Wing and Gong 1993), and
//! stays as near to the keys' own orders as it can. Timed-out operations take effect only just before one that needs
//! their value. An order that it finds proves the history linearizable, but finding none proves nothing.

use std::collections::BTreeSet;

use super::register_search::{Access, CHECKS_PER_STEP, INITIAL, Test};
use super::{FULL_BUDGET, History};
use crate::units::prng;

/// An operation, with the index of its key.
#[derive(Clone, Copy)]
struct KeyedAccess {
    key: usize,
    access: Access,
    /// When it takes effect in its key's own order.
    point: u64,
    /// A random number, from which states are hashed (Zobrist 1970).
    token: u64,
}

/// The operations that take effect in one move: any timed-out ones, and then the one that needs them.
type Move = Vec<usize>;

struct Frame {
    /// The length of `applied` in this state.
    n_applied: usize,
    /// The moves that are left to try, the most promising last.
    moves: Vec<Move>,
}

pub(super) struct JointSearch {
    /// In the history's order, so each client's operations are adjacent.
    ops: Vec<KeyedAccess>,
    /// Each client's answered operations that have not taken effect, the next one last.
    pending: Vec<Vec<usize>>,
    /// Each key's timed-out operations.
    timeouts: Vec<Vec<usize>>,
    values: Vec<u32>,
    /// The operations that have taken effect, each with its key's previous value.
    applied: Vec<(usize, u32)>,
    is_applied: Vec<bool>,
    /// The hash of the state. A collision can hide an order, but cannot make a wrong one.
    hash: u64,
    visited: BTreeSet<u64>,
    stack: Vec<Frame>,
    n_checks: usize,
}

impl JointSearch {
    /// Prepares the search from each key's accesses and its own order.
    pub fn new(history: &History, keys: &[Vec<Access>], orders: &[Vec<usize>]) -> JointSearch {
        let mut points = vec![0; history.ops.len()];
        for order in orders {
            order.iter().zip(history.linearization_points(order)).for_each(|(op, point)| points[*op] = point);
        }

        let rng = &mut prng::stream(0, "joint-search", "");
        let mut ops = Vec::new();
        for (key, accesses) in keys.iter().enumerate() {
            for &access in accesses {
                ops.push(KeyedAccess { key, access, point: points[access.op], token: prng::uniform_53(rng) });
            }
        }
        ops.sort_by_key(|op| op.access.op);

        let mut pending = vec![Vec::new(); history.clients.len()];
        let mut timeouts = vec![Vec::new(); keys.len()];
        for KeyedAccess { key, access, .. } in ops.iter().rev() {
            let list = if access.is_timed_out() { &mut timeouts[*key] } else { &mut pending[access.client as usize] };
            list.push(access.op);
        }

        JointSearch {
            is_applied: vec![false; ops.len()],
            ops,
            pending,
            timeouts,
            values: vec![INITIAL; keys.len()],
            applied: Vec::new(),
            hash: 0,
            visited: BTreeSet::new(),
            stack: vec![Frame { n_applied: 0, moves: vec![Move::new()] }],
            n_checks: 0,
        }
    }

    /// Searches for about `steps` steps. Returns whether the search has ended.
    pub fn advance(&mut self, steps: u64) -> bool {
        let pause = self.n_steps().saturating_add(steps);
        while self.n_steps() < pause {
            if self.is_complete() || self.stack.is_empty() || self.n_steps() > FULL_BUDGET {
                return true;
            }
            self.step();
        }
        false
    }

    /// Returns each key's part of the order, if one was found.
    pub fn key_orders(&self) -> Option<Vec<Vec<usize>>> {
        let mut orders = vec![Vec::new(); self.values.len()];
        self.applied.iter().for_each(|(op, _)| orders[self.ops[*op].key].push(*op));
        self.is_complete().then_some(orders)
    }

    fn n_steps(&self) -> u64 {
        (self.n_checks / CHECKS_PER_STEP) as u64
    }

    fn is_complete(&self) -> bool {
        self.pending.iter().all(Vec::is_empty)
    }

    /// Makes the next move from the top state, or backtracks if there is none.
    fn step(&mut self) {
        self.n_checks += CHECKS_PER_STEP + self.pending.len();
        let Some(frame) = self.stack.last_mut() else { return };
        let n_applied = frame.n_applied;
        let Some(next) = frame.moves.pop() else {
            self.stack.pop();
            return;
        };

        while self.applied.len() > n_applied {
            self.undo();
        }
        next.into_iter().for_each(|op| self.apply(op));
        if self.visited.insert(self.hash) {
            let moves = self.moves();
            self.stack.push(Frame { n_applied: self.applied.len(), moves });
        }
    }

    fn moves(&mut self) -> Vec<Move> {
        let mut ready: Vec<usize> = self.pending.iter().filter_map(|ops| ops.last().copied()).collect();
        let deadline = ready.iter().map(|op| self.ops[*op].access.to).min().unwrap_or_default();
        ready.retain(|op| self.ops[*op].access.from <= deadline);

        // A read that fits changes nothing, so it never has to wait.
        if let Some(&read) = ready.iter().find(|op| self.ops[**op].access.write.is_none() && self.fits(**op)) {
            return vec![vec![read]];
        }

        ready.sort_by_key(|op| std::cmp::Reverse(self.ops[*op].point));
        ready.into_iter().filter_map(|op| self.move_for(op, deadline)).collect()
    }

    fn fits(&self, op: usize) -> bool {
        let KeyedAccess { key, access, .. } = self.ops[op];
        access.test.accepts(self.values[key])
    }

    /// Returns `op` after the fewest timed-out operations that make it fit. They must have started by `deadline`.
    fn move_for(&mut self, op: usize, deadline: u64) -> Option<Move> {
        let KeyedAccess { key, access, .. } = self.ops[op];
        if self.fits(op) {
            return Some(vec![op]);
        }

        // A CAS is used before a write, which is of use in more states.
        let mut usable = self.timeouts[key].clone();
        self.n_checks += usable.len();
        usable.retain(|timeout| self.is_usable(*timeout, deadline));
        usable.sort_by_key(|timeout| self.ops[*timeout].access.test == Test::Any);

        // A breadth-first search of the values that they can lead to.
        let mut paths = vec![(self.values[key], Move::new())];
        let mut reached = BTreeSet::from([self.values[key]]);
        let mut n_expanded = 0;
        while let Some((value, path)) = paths.get(n_expanded).cloned() {
            if access.test.accepts(value) {
                return Some([path, vec![op]].concat());
            }

            n_expanded += 1;
            self.n_checks += usable.len();
            for timeout in usable.iter().map(|timeout| self.ops[*timeout].access) {
                let next = timeout.write.filter(|next| timeout.test.accepts(value) && reached.insert(*next));
                paths.extend(next.map(|next| (next, [&path[..], &[timeout.op]].concat())));
            }
        }
        None
    }

    /// Returns whether a timed-out operation is unused, has started, and follows nothing that is pending.
    fn is_usable(&self, timeout: usize, deadline: u64) -> bool {
        let Access { client, from, .. } = self.ops[timeout].access;
        let is_its_turn = self.pending[client as usize].last().is_none_or(|next| *next > timeout);
        !self.is_applied[timeout] && from <= deadline && is_its_turn
    }

    fn apply(&mut self, op: usize) {
        let KeyedAccess { key, access, .. } = self.ops[op];
        if !access.is_timed_out() {
            self.pending[access.client as usize].pop();
        }
        self.applied.push((op, self.values[key]));
        self.toggle(op, access.write.unwrap_or(self.values[key]));
    }

    fn undo(&mut self) {
        let Some((op, previous)) = self.applied.pop() else { return };
        let access = self.ops[op].access;
        if !access.is_timed_out() {
            self.pending[access.client as usize].push(op);
        }
        self.toggle(op, previous);
    }

    /// Marks an operation as applied or undone, and sets its key's value.
    fn toggle(&mut self, op: usize, value: u32) {
        let KeyedAccess { key, token, .. } = self.ops[op];
        let value_token = |value: u32| self.ops[key].token.rotate_left(32).wrapping_mul(value.into());
        self.hash ^= token ^ value_token(self.values[key]) ^ value_token(value);
        self.values[key] = value;
        self.is_applied[op] ^= true;
    }
}

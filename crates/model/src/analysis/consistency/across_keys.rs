//! Violations that no single key shows.
//!
//! Equal times order a client's own operations, and that order is not local: `A: W(x)1@0..2 R(y)0@2..4` and
//! `B: W(y)1@0..2 R(x)0@2..4` pass key by key, but not together. Such a cycle lies within one instant, at which at least
//! two clients turn from one key to another. If the orders that were found for the keys form one there, the short
//! search looks for a conflict at that instant, provided that its operations are few enough.

use super::timeline::sorted_by;
use super::{Conflict, History, Model, Op, OpKind, QUICK_BUDGET, SHORT_MAX, assess_short, explain};

/// Lists the operations that touch across keys, for each instant at which those of several clients do. The latest
/// instant comes first.
pub(super) fn crossings(History { ops, .. }: &History) -> Vec<Vec<usize>> {
    let is_turn = |&next: &usize| {
        let last = &ops[next - 1];
        let next = &ops[next];
        last.end == next.start && last.client == next.client && last.key != next.key
    };
    let turns: Vec<usize> = (1..ops.len()).filter(is_turn).collect();
    let by_time = sorted_by(turns.len(), &|nth| (0, (u32::MAX - ops[turns[nth]].start).into()));
    let shared = by_time
        .chunk_by(|a, b| ops[turns[*a]].start == ops[turns[*b]].start)
        .filter(|instant| instant.iter().any(|nth| ops[turns[*nth]].client != ops[turns[instant[0]]].client));
    shared.map(|instant| ops_at_turns(instant.iter().map(|nth| turns[*nth]))).collect()
}

/// Returns the operations before and after each turn, in ascending order.
fn ops_at_turns(turns: impl Iterator<Item = usize>) -> Vec<usize> {
    let mut ops: Vec<usize> = turns.flat_map(|next| [next - 1, next]).collect();
    ops.sort_unstable();
    ops.dedup();
    ops
}

/// Merges the keys' orders with the clients' own, and returns for each operation whether a cycle holds it up.
pub(super) fn held_up(History { ops, .. }: &History, orders: &[Vec<usize>]) -> Vec<bool> {
    let mut edges: Vec<[usize; 2]> =
        orders.iter().flat_map(|order| order.windows(2)).map(|pair| [pair[0], pair[1]]).collect();
    let mut last_answered: Option<usize> = None;
    for (index, op) in ops.iter().enumerate() {
        edges.extend(last_answered.filter(|last| ops[*last].client == op.client).map(|last| [last, index]));
        if !op.is_timed_out() {
            last_answered = Some(index);
        }
    }

    let mut successors = vec![Vec::new(); ops.len()];
    let mut n_predecessors = vec![0_usize; ops.len()];
    for [from, to] in edges {
        successors[from].push(to);
        n_predecessors[to] += 1;
    }

    // Kahn's topological sort, which never reaches a cycle or what follows it.
    let mut ready: Vec<usize> = (0..ops.len()).filter(|op| n_predecessors[*op] == 0).collect();
    while let Some(op) = ready.pop() {
        for &next in &successors[op] {
            n_predecessors[next] -= 1;
            if n_predecessors[next] == 0 {
                ready.push(next);
            }
        }
    }
    n_predecessors.into_iter().map(|n| n > 0).collect()
}

/// Looks for a conflict among the operations of one crossing and the writes that they may have seen, if they are few.
pub(super) fn conflict(history: &History, crossing: &[usize]) -> Option<Conflict> {
    if crossing.len() > SHORT_MAX {
        return None;
    }

    let ops = &history.ops;
    let from = crossing.iter().map(|op| ops[*op].start).min()?;
    let to = crossing.iter().map(|op| if ops[*op].is_timed_out() { u32::MAX } else { ops[*op].end }).max()?;

    // Each key's last write before the crossing hides the writes that ended before it started.
    let last_writes: Vec<usize> = crossing.iter().filter_map(|op| last_write(ops, &ops[*op].key, from)).collect();
    let is_visible = |write: &Op| {
        write.start <= to
            && !is_hidden(write, ops, &last_writes)
            && crossing.iter().any(|read| ops[*read].can_read_from(write))
    };
    let is_needed = |op: &usize| crossing.contains(op) || last_writes.contains(op) || is_visible(&ops[*op]);
    let needed: Vec<usize> = (0..ops.len()).filter(is_needed).collect();

    let window = window(history, crossing, &needed);
    if window.is_long() {
        return None;
    }
    let assessment = assess_short(&window, Model::Linearizable, QUICK_BUDGET);
    let found = assessment.conflict()?;

    let is_involved = |nth: &usize| found.ops.contains(nth) || last_writes.contains(&needed[*nth]);
    let involved: Vec<usize> = (0..needed.len()).filter(is_involved).map(|nth| needed[nth]).collect();
    let is_minimal = found.is_minimal && involved.len() == found.ops.len();
    Some(explain::conflict(history, Model::Linearizable, &involved, needed[found.culprit], is_minimal))
}

/// Returns the write to `key` that started last, among those that responded before `before`.
fn last_write(ops: &[Op], key: &str, before: u32) -> Option<usize> {
    let is_earlier = |op: &Op| op.end < before && op.writes() && !op.is_timed_out() && op.key == key;
    (0..ops.len()).filter(|write| is_earlier(&ops[*write])).max_by_key(|write| ops[*write].start)
}

fn is_hidden(write: &Op, ops: &[Op], last_writes: &[usize]) -> bool {
    !write.is_timed_out() && last_writes.iter().any(|last| write.end < ops[*last].start && ops[*last].key == write.key)
}

/// Returns the history of the `needed` operations, in which those outside the crossing are unconditional writes.
fn window(history: &History, crossing: &[usize], needed: &[usize]) -> History {
    let ops = needed.iter().map(|index| {
        let op = history.ops[*index].clone();
        if crossing.contains(index) { op } else { Op { kind: OpKind::Write, ..op } }
    });
    History { clients: history.clients.clone(), ops: ops.collect(), initial: history.initial.clone(), is_timed: true }
}

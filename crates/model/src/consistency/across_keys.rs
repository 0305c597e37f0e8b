//! Violations that no single key shows.
//!
//! Equal times order a client's own operations, and that order is not local: `A: W(x)1@0..2 R(y)0@2..4` and
//! `B: W(y)1@0..2 R(x)0@2..4` pass key by key, but not together. Such a cycle lies within one instant, at which at least
//! two clients turn from one key to another. If the orders that were found for the keys form one there, the short
//! search judges that instant, provided that its operations are few enough.

use super::timeline::sorted_by;
use super::{Conflict, History, Model, Obstacle, Op, OpKind, QUICK_BUDGET, SHORT_MAX, Verdict, assess_short, explain};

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

/// Returns whether the keys' orders and the clients' own orders form a cycle at a crossing. `places` has each
/// operation's place in the order of its key, unless that order omits it.
pub(super) fn has_cycle(history: &History, crossing: &[usize], places: &[Option<usize>]) -> bool {
    let op = |nth: usize| &history.ops[crossing[nth]];
    let by_client: Vec<usize> = (0..crossing.len()).collect();
    let mut by_key: Vec<usize> = (0..crossing.len()).filter(|nth| places[crossing[*nth]].is_some()).collect();
    by_key.sort_by_key(|nth| (&op(*nth).key, places[crossing[*nth]]));

    let client_edges = by_client.windows(2).filter(|pair| op(pair[0]).client == op(pair[1]).client);
    let key_edges = by_key.windows(2).filter(|pair| op(pair[0]).key == op(pair[1]).key);
    let mut successors = vec![Vec::new(); crossing.len()];
    let mut n_predecessors = vec![0_usize; crossing.len()];
    for edge in client_edges.chain(key_edges) {
        successors[edge[0]].push(edge[1]);
        n_predecessors[edge[1]] += 1;
    }

    // Kahn's topological sort, which never reaches the operations of a cycle.
    let mut ready: Vec<usize> = (0..crossing.len()).filter(|nth| n_predecessors[*nth] == 0).collect();
    while let Some(nth) = ready.pop() {
        for &next in &successors[nth] {
            n_predecessors[next] -= 1;
            if n_predecessors[next] == 0 {
                ready.push(next);
            }
        }
    }
    n_predecessors.iter().any(|n| *n > 0)
}

/// Judges the operations of one crossing together with the writes that they may have seen.
///
/// # Errors
/// Returns the reason if the crossing could not be judged.
pub(super) fn conflict(history: &History, crossing: &[usize]) -> Result<Option<Conflict>, Obstacle> {
    if crossing.len() > SHORT_MAX {
        return Err(Obstacle::EqualTimes);
    }

    let ops = &history.ops;
    let from = crossing.iter().map(|op| ops[*op].start).min().unwrap_or_default();
    let to = crossing
        .iter()
        .map(|op| if ops[*op].is_timed_out() { u32::MAX } else { ops[*op].end })
        .max()
        .unwrap_or_default();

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
        return Err(Obstacle::EqualTimes);
    }
    let assessment = assess_short(&window, Model::Linearizable, QUICK_BUDGET);
    if let Verdict::Undecided(obstacle) = assessment.verdict(Model::Linearizable) {
        return Err(obstacle);
    }
    let Some(found) = assessment.conflict() else { return Ok(None) };

    let is_involved = |nth: &usize| found.ops.contains(nth) || last_writes.contains(&needed[*nth]);
    let involved: Vec<usize> = (0..needed.len()).filter(is_involved).map(|nth| needed[nth]).collect();
    let is_minimal = found.is_minimal && involved.len() == found.ops.len();
    Ok(Some(explain::conflict(history, Model::Linearizable, &involved, needed[found.culprit], is_minimal)))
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

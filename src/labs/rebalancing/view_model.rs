//! Pure view model of a cluster change: a hash ring for token-based schemes, otherwise a grid of shards or keys.

use faultline_model::placement::hash;
use faultline_model::placement::rebalance::{ARCS_MAX, State, TrackedKey};
use faultline_model::placement::ring::Arc;

use super::run::SchemeResult;
use super::settings::SchemeKind;
use crate::viz::hash_ring::layout::{Dot, RingLayout, ring_layout};
use crate::viz::shard_grid::{CELLS_MAX, Cell, ShardGrid, shard_grid};

/// Number of keys drawn on the ring in addition to the looked-up key.
const RING_KEYS: usize = 20;
/// Number of keys drawn for schemes without shards.
const CELL_KEYS: usize = 120;

/// View model of one change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ViewModel {
    pub shape: Shape,
    pub detail: Detail,
}

/// The kind of visualisation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Shape {
    /// A hash ring and the names of its keys, with the looked-up key first.
    Ring(Box<RingLayout>, Vec<String>),
    Cells(ShardGrid),
}

/// Level of detail: what each element represents, and how many are omitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// All arcs of the ring.
    Arcs,
    /// `n` equal segments in place of `total` arcs.
    Segments { n: u32, total: u32 },
    /// All shards.
    Shards,
    /// `n` of `total` shards.
    SomeShards { n: u32, total: u32 },
    /// The first `n` of `total` keys.
    Keys { n: u32, total: u32 },
}

/// Builds the view model of change `at`, or of the unchanged cluster if there is no such change.
pub fn view_model(result: &SchemeResult, at: usize, key: &str, owners: Option<[u16; 2]>) -> Option<ViewModel> {
    let outcome = result.outcome.as_ref().ok()?;
    let before = outcome.states.get(at)?;
    let after = outcome.states.get(at + 1).unwrap_or(before);
    match result.kind {
        SchemeKind::Ring | SchemeKind::PerNode => Some(on_ring(result, at, key, owners)),
        SchemeKind::Fixed | SchemeKind::Dynamic => Some(shards(result.kind, before, after)),
        SchemeKind::ModN | SchemeKind::Rendezvous | SchemeKind::Jump => {
            let last = outcome.states.len() - 1;
            let keys: Vec<Cell> =
                outcome.followed.iter().filter_map(|key| cell(key, at, (at + 1).min(last))).take(CELL_KEYS).collect();
            let detail = Detail::Keys { n: keys.len() as u32, total: after.n_keys };
            Some(ViewModel { shape: Shape::Cells(shard_grid(&keys, &nodes(before, after), None)), detail })
        }
    }
}

fn cell(key: &TrackedKey, before: usize, after: usize) -> Option<Cell> {
    let owner = |state: usize| key.owners.get(state).copied().flatten();
    Some(Cell { before: owner(before), after: owner(after)? })
}

fn on_ring(result: &SchemeResult, at: usize, key: &str, owners: Option<[u16; 2]>) -> ViewModel {
    let Some(outcome) = result.outcome.as_ref().ok() else { unreachable!("the caller has checked the outcome") };
    let last = outcome.states.len() - 1;
    let (before, after) = (&outcome.states[at], &outcome.states[(at + 1).min(last)]);
    let handovers = outcome.stages.get(at).map(|stage| stage.handovers.as_slice()).unwrap_or_default();
    let looked_up =
        Dot { hash: hash::hash_key(key.as_bytes()), is_moved: owners.is_some_and(|[before, after]| before != after) };
    let dot = |key: &TrackedKey| {
        let cell = cell(key, at, (at + 1).min(last))?;
        Some((format!("user-{:08}", key.number), Dot { hash: key.hash, is_moved: cell.is_moved() }))
    };
    let others = outcome.followed.iter().filter_map(dot).take(RING_KEYS);
    let (names, dots): (Vec<String>, Vec<Dot>) = std::iter::once((key.to_owned(), looked_up)).chain(others).unzip();
    let n_tokens = before.n_shards.max(after.n_shards);
    let draws_all_arcs = n_tokens as usize <= ARCS_MAX;
    let detail = if draws_all_arcs { Detail::Arcs } else { Detail::Segments { n: ARCS_MAX as u32, total: n_tokens } };
    let vm = ring_layout(&before.arcs, &after.arcs, handovers, &dots);
    ViewModel { shape: Shape::Ring(Box::new(vm), names), detail }
}

/// Builds the grid of shards, sampling evenly if there are too many. A fixed shard is represented by the midpoint of
/// its hash range, and a dynamic one by its last hash.
fn shards(kind: SchemeKind, before: &State, after: &State) -> ViewModel {
    let total = after.n_shards as usize;
    let n = total.min(CELLS_MAX);
    let cell = |at: usize| {
        let shard = at * total / n;
        if kind == SchemeKind::Dynamic {
            let (last, node) = *after.shards.get(shard)?;
            return Some(Cell { before: before.owner(last), after: node });
        }
        let middle = (((shard as u128 * 2 + 1) << 63) / total as u128) as u64;
        Some(Cell { before: owner(before, middle), after: owner(after, middle)? })
    };
    let cells: Vec<Cell> = (0..n).filter_map(cell).collect();
    let detail = if total == n { Detail::Shards } else { Detail::SomeShards { n: n as u32, total: total as u32 } };
    ViewModel { shape: Shape::Cells(shard_grid(&cells, &nodes(before, after), None)), detail }
}

/// Returns the node that owns a position on the ring.
fn owner(state: &State, hash: u64) -> Option<u16> {
    let is_in =
        |arc: &&Arc| hash.wrapping_sub(arc.start).wrapping_sub(1) <= arc.end.wrapping_sub(arc.start).wrapping_sub(1);
    state.arcs.iter().find(is_in).map(|arc| arc.node)
}

/// Returns the ids of all nodes that exist before or after the change, in order.
fn nodes(before: &State, after: &State) -> Vec<u16> {
    let mut nodes: Vec<u16> = before.nodes.iter().map(|(node, _)| node.id).collect();
    nodes.extend(after.nodes.iter().map(|(node, _)| node.id).filter(|id| !nodes.contains(id)).collect::<Vec<_>>());
    nodes
}

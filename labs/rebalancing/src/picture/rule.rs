//! Pure view model of a scheme's rule: how it gets from a key's hash to a server.

use faultline_model::partitioning::placement::rebalance::Placement;
use faultline_model::partitioning::placement::ring::{Handover, Ring};

use super::view_model::{Load, ViewModel};
use crate::run::SchemeResult;
use crate::settings::photos::{N_POSITIONS, N_SHARDS};
use crate::settings::{RebalancingConfig, SchemeKind, photos};

/// Maximum number of tokens drawn. More would merge into a solid line.
const TOKENS_MAX: usize = 400;

/// A rule in the form in which it is drawn.
#[derive(Debug, Clone, PartialEq)]
pub enum Rule {
    Ring(RingRule),
    /// For the photos under hash mod N, the server of each remainder.
    Remainders(Vec<u16>),
    /// For the photos in fixed shards, each shard's server before and after the change.
    ShardTable(Vec<[u16; 2]>),
    /// For generated keys in shards, the shards of each of the view model's servers.
    Shards(Vec<Load>),
    /// For hash mod N and jump hashing of generated keys, the server of each number that a hash can give.
    Slots(Vec<u16>),
    /// For rendezvous hashing, the selected key's score in thousandths on each of the view model's servers.
    Scores(Vec<Option<u32>>),
}

#[derive(Debug, Clone, PartialEq)]
pub struct RingRule {
    pub n_positions: u128,
    /// (Position, server) pairs, including those of a server that has left. If there are too many, only the selected
    /// key's successor and perhaps the tokens of the servers that join or leave.
    pub tokens: Vec<(u64, u16)>,
    /// Number of tokens on the ring.
    pub n_tokens: usize,
    /// The token that owns the selected key.
    pub successor: (u64, u16),
    /// The arcs that change owner.
    pub moved: Vec<[u64; 2]>,
}

impl Rule {
    /// Returns the rule for the servers and the selected key in `vm`, or `None` if it is unknown or is the answer to an
    /// open question.
    pub fn new(
        config: &RebalancingConfig,
        result: &SchemeResult,
        placements: Option<&[Placement; 2]>,
        vm: &ViewModel,
    ) -> Option<Rule> {
        let stage = if vm.is_hidden() { None } else { result.stage(config.at) };
        let handovers = stage.map(|(_, stage, _)| stage.handovers.as_slice()).unwrap_or_default();

        Some(match placements {
            None if config.has_photos() => Rule::Ring(photo_ring(config, handovers, vm)?),
            None if result.kind == SchemeKind::Dynamic && !vm.is_hidden() => {
                let [before, after] = result.states(config.at)?;
                shards(after.shards.iter().filter_map(|(last, id)| Some([before.owner(*last)?, *id])), vm)
            }
            Some([Placement::Ring(before), Placement::Ring(after)]) => {
                Rule::Ring(generated_ring([before, after], handovers, vm)?)
            }
            Some([Placement::Fixed { owners: before }, Placement::Fixed { owners: after }]) => {
                let owners = before.iter().zip(after).map(|(before, after)| [*before, *after]);
                if config.has_photos() {
                    Rule::ShardTable(owners.collect())
                } else if vm.is_hidden() {
                    return None;
                } else {
                    shards(owners, vm)
                }
            }
            Some([_, Placement::ModN { slots }]) if config.has_photos() => Rule::Remainders(slots.clone()),
            Some([_, Placement::ModN { slots } | Placement::Jump { slots }]) => Rule::Slots(slots.clone()),
            Some([_, Placement::Rendezvous(nodes)]) => {
                // Scales a 64-bit score to thousandths.
                let score = |id| Some(((u128::from(nodes.score_of(id, vm.lookup.hash)?) * 1_000) >> 64) as u32);
                Rule::Scores(vm.servers.iter().map(|server| score(server.node.id)).collect())
            }
            _ => return None,
        })
    }
}

/// Number of hashes in each of the photos' shards.
pub const SHARD_WIDTH: u16 = N_POSITIONS / N_SHARDS;

/// Counts each server's shards, given each shard's server before and after the change.
fn shards(owners: impl Iterator<Item = [u16; 2]>, vm: &ViewModel) -> Rule {
    let mut loads = vec![Load::default(); vm.servers.len()];
    for [from, to] in owners.filter_map(|[from, to]| Some([vm.index_of(from)?, vm.index_of(to)?])) {
        if from == to {
            loads[to].n_stayed += 1;
        } else {
            loads[from].n_left += 1;
            loads[to].n_arrived += 1;
        }
    }
    Rule::Shards(loads)
}

fn photo_ring(config: &RebalancingConfig, handovers: &[Handover], vm: &ViewModel) -> Option<RingRule> {
    let n = u64::from(N_POSITIONS);
    let all = photos::tokens(config).into_iter().map(|(position, id)| (u64::from(position), id));
    let tokens: Vec<(u64, u16)> = all.filter(|(_, id)| vm.index_of(*id).is_some()).collect();
    let [_, owner] = vm.lookup.owners?;
    let of_owner = tokens.iter().copied().filter(|(_, id)| *id == owner);
    let successor = of_owner.min_by_key(|(position, _)| (position + n - vm.lookup.hash) % n)?;
    let position = |hash: u64| ((u128::from(hash) * u128::from(n)) >> 64) as u64;
    let moved = handovers.iter().map(|arc| [arc.start, arc.end].map(position)).collect();
    Some(RingRule { n_positions: n.into(), n_tokens: tokens.len(), tokens, successor, moved })
}

fn generated_ring([before, after]: [&Ring; 2], handovers: &[Handover], vm: &ViewModel) -> Option<RingRule> {
    let successor = after.tokens().min_by_key(|(position, _)| position.wrapping_sub(vm.lookup.hash))?;
    let presence = |id: u16| vm.index_of(id).map(|nth| vm.servers[nth].is_present);
    let gone = before.tokens().filter(|(_, id)| !vm.is_hidden() && presence(*id) == Some([true, false]));
    let mut tokens: Vec<(u64, u16)> = gone.chain(after.tokens()).collect();
    if tokens.len() > TOKENS_MAX {
        tokens.retain(|token| *token == successor || presence(token.1) != Some([true, true]));
    }
    if tokens.len() > TOKENS_MAX {
        tokens = vec![successor];
    }
    // With many arcs, the model gives equal sectors, of which only a part moves.
    let moving_part = |arc: &Handover| {
        let length = u128::from(arc.end.wrapping_sub(arc.start).wrapping_sub(1)) + 1;
        [arc.start, arc.start.wrapping_add((length * u128::from(arc.permille) / 1_000) as u64)]
    };
    let moved = handovers.iter().filter(|arc| arc.permille > 0).map(moving_part).collect();
    Some(RingRule { n_positions: 1 << 64, tokens, n_tokens: after.n_tokens(), successor, moved })
}

#[cfg(test)]
mod tests {
    use super::super::view_model::tests::{photo_queries, view_model};
    use super::*;

    #[test]
    fn a_photo_moves_exactly_if_its_part_of_the_rule_is_marked() {
        for query in photo_queries() {
            let vm = view_model(&query);
            for photo in &vm.photos {
                let hash = u64::from(photo.hash);
                let agrees = match vm.rule.as_ref().expect("a rule") {
                    Rule::Ring(ring) => {
                        let is_on = |[from, to]: &[u64; 2]| (hash + 59 - from) % 60 < (to + 60 - from) % 60;
                        ring.moved.iter().any(is_on) == photo.is_moved()
                    }
                    Rule::Remainders(slots) => slots[hash as usize % slots.len()] == photo.owners[1],
                    Rule::ShardTable(owners) => owners[usize::from(photo.hash / SHARD_WIDTH)] == photo.owners,
                    rule => panic!("{rule:?} has no photos"),
                };
                assert!(agrees, "{query}: {photo:?}");
            }
        }
    }

    #[test]
    fn a_newcomer_can_be_found_among_many_virtual_nodes() {
        let Some(Rule::Ring(ring)) = view_model("n=10&v=80&keys=100").rule else { panic!("no ring") };
        assert_eq!(ring.tokens.iter().filter(|(_, id)| *id == 10).count(), 80);
        assert!(ring.tokens.len() <= 81 && ring.moved.iter().all(|[_, end]| ring.tokens.contains(&(*end, 10))));
    }

    #[test]
    fn shard_schemes_draw_every_shard() {
        let Some(Rule::Shards(loads)) = view_model("scheme=fixed&n=7&shards=64").rule else { panic!("no shards") };
        assert_eq!(loads.iter().map(|load| load.n_held()).collect::<Vec<_>>(), [8; 8]);
        assert_eq!(loads[7], Load { n_arrived: 8, ..Load::default() });
    }

    #[test]
    fn the_highest_score_is_the_owners() {
        for key in ["ann", "bob", "cat", "dan"] {
            let vm = view_model(&format!("scheme=rendezvous&w=n1=3&keys=10&key={key}"));
            let Some(Rule::Scores(scores)) = &vm.rule else { panic!("no scores") };
            let owner = vm.lookup.owners.and_then(|[_, owner]| vm.index_of(owner)).expect("an owner");
            assert_eq!(scores.iter().max(), Some(&scores[owner]));
        }
    }
}

//! Consistent hashing ring (Karger and others, 1997). Nodes own *tokens* on the circle of hashes, and a key belongs to
//! the first token at or after its hash.
//!
//! ```text
//! hash 0 ──────t₀ n2──────────t₁ n0────t₂ n1──────────────── 2^64 = 0
//!          n2        n0           n1          n2, wrapping around
//! ```
//!
//! Each node has several tokens, its *virtual nodes* (vnodes), so that it owns many small arcs whose sum is close to
//! its fair share. A node of weight w has w times as many. A token depends only on the seed, its node and its index, so
//! a node that joins or leaves does not change any other node's tokens.
//!
//! Tokens are stored in a sorted array with a bucket index on the hash's top bits. Since tokens are uniform, a lookup
//! takes about one step from the bucket's start, whether there are ten tokens or a hundred thousand. The same buckets
//! sort the tokens when the ring is built.

use crate::units::prng::Fnv1a;

/// Maximum number of nodes in a cluster: a thousand, plus some that join.
pub const NODES_MAX: usize = 1_024;
/// Maximum number of virtual nodes per unit of weight.
pub const VNODES_MAX: u16 = 256;
/// Maximum weight of a node.
pub const WEIGHT_MAX: u16 = 8;
/// Maximum number of tokens in a ring.
pub const TOKENS_MAX: usize = 500_000;

/// A storage node with its weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Node {
    /// The number in `n0`, `n1` …; never reused.
    pub id: u16,
    /// The node's intended share relative to a node of weight 1; 1 to [`WEIGHT_MAX`].
    pub weight: u16,
}

/// A consistent hashing ring: sorted tokens and their nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    /// Sorted, with a final sentinel at `u64::MAX` that represents the first token.
    tokens: Vec<u64>,
    nodes: Vec<u16>,
    /// Bucket index: for each value of the top bits, the first token at or after the bucket's start.
    starts: Vec<u32>,
    /// Right shift that maps a hash to its bucket.
    shift: u32,
}

/// An arc of the ring, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Arc {
    /// Exclusive start. The arc wraps around if this is not below `end`.
    pub start: u64,
    /// Inclusive end.
    pub end: u64,
    /// The node that owns the largest part of the arc.
    pub node: u16,
    /// The share of the arc that this node owns, in thousandths.
    pub permille: u16,
}

/// An arc of the ring whose owner changes, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Handover {
    /// Exclusive start. The arc wraps around if this is not below `end`.
    pub start: u64,
    /// Inclusive end.
    pub end: u64,
    /// The previous owner of the largest part that moves.
    pub from: u16,
    /// The new owner.
    pub to: u16,
    /// The share of the arc that moves from `from` to `to`, in thousandths.
    pub permille: u16,
}

/// Returns a node's display name, like a spreadsheet column: `A` for n0, `B` for n1, and `AA` after `Z`. Text notations
/// use the number instead.
pub fn node_label(id: u16) -> String {
    let last = char::from(b'A' + (id % 26) as u8);
    match id / 26 {
        0 => last.to_string(),
        before => format!("{}{last}", node_label(before - 1)),
    }
}

/// Returns `n` nodes n0, n1 … of weight 1.
pub fn equal_nodes(n: u16) -> Vec<Node> {
    (0..n).map(|id| Node { id, weight: 1 }).collect()
}

impl Ring {
    /// Builds a ring in which each node has `vnodes` tokens per unit of weight.
    ///
    /// # Panics
    /// Panics if there are no tokens.
    pub fn new(nodes: &[Node], vnodes: u16, seed: u64) -> Ring {
        let mut all = Vec::with_capacity(nodes.iter().map(|node| n_tokens(*node, vnodes)).sum());
        for node in nodes {
            all.extend(tokens_of(node.id, seed).take(n_tokens(*node, vnodes)).map(|token| (token, node.id)));
        }
        Ring::from_tokens(&all)
    }

    /// Builds a ring from unsorted (token, node) pairs. Equal tokens are ordered by node.
    ///
    /// # Panics
    /// Panics if there are no tokens.
    pub(crate) fn from_tokens(all: &[(u64, u16)]) -> Ring {
        let bits = all.len().next_power_of_two().ilog2().max(1);
        let shift = 64 - bits;
        let starts = bucket_starts(all, bits);

        // Counting sort by bucket.
        let mut next = starts.clone();
        let mut tokens = vec![u64::MAX; all.len() + 1];
        let mut nodes = vec![0; all.len() + 1];
        for &(token, node) in all {
            let bucket = (token >> shift) as usize;
            let mut at = next[bucket] as usize;
            next[bucket] += 1;
            // Buckets are small, so use insertion sort within each.
            while at > starts[bucket] as usize && (tokens[at - 1], nodes[at - 1]) > (token, node) {
                tokens[at] = tokens[at - 1];
                nodes[at] = nodes[at - 1];
                at -= 1;
            }
            tokens[at] = token;
            nodes[at] = node;
        }

        // The sentinel stands for the first token.
        nodes[all.len()] = nodes[0];
        Ring { tokens, nodes, starts, shift }
    }

    /// Returns the node that owns a key hash.
    pub fn owner(&self, hash: u64) -> u16 {
        self.nodes[self.successor(hash)]
    }

    /// Returns the preference list: the first `n` distinct nodes clockwise from a hash, starting with the owner.
    pub fn preference_list(&self, hash: u64, n: usize) -> Vec<u16> {
        let mut nodes = Vec::with_capacity(n);
        let first = self.successor(hash);
        for i in 0..self.n_tokens() {
            let node = self.nodes[(first + i) % self.n_tokens()];
            if nodes.len() < n && !nodes.contains(&node) {
                nodes.push(node);
            }
        }
        nodes
    }

    /// Returns the number of tokens.
    pub fn n_tokens(&self) -> usize {
        self.tokens.len() - 1
    }

    /// Iterates over the tokens and their nodes in ring order.
    pub fn tokens(&self) -> impl ExactSizeIterator<Item = (u64, u16)> {
        (0..self.n_tokens()).map(|at| (self.tokens[at], self.nodes[at]))
    }

    /// Returns how many of the 2^64 hashes each node owns, indexed by node id.
    pub fn shares(&self) -> Vec<u128> {
        let last = self.nodes.iter().copied().max().unwrap_or_default();
        let mut shares = vec![0; usize::from(last) + 1];
        for (at, &node) in self.nodes[..self.n_tokens()].iter().enumerate() {
            shares[usize::from(node)] += self.width(at);
        }
        shares
    }

    /// Returns the number of hashes that a token owns: those after the previous token. Of equal tokens, the first owns
    /// them all.
    pub(crate) fn width(&self, at: usize) -> u128 {
        match at.checked_sub(1) {
            Some(before) => u128::from(self.tokens[at] - self.tokens[before]),
            // The first token's arc wraps around; a lone token owns the whole ring.
            None => u128::from(self.tokens[0].wrapping_sub(self.tokens[self.n_tokens() - 1]).wrapping_sub(1)) + 1,
        }
    }

    /// Returns the ring's memory use in bytes.
    pub fn n_bytes(&self) -> usize {
        self.tokens.len() * 10 + self.starts.len() * 4
    }

    /// Returns the index of the first token at or after a hash, which may be the sentinel.
    fn successor(&self, hash: u64) -> usize {
        let mut at = self.starts[(hash >> self.shift) as usize] as usize;
        while self.tokens[at] < hash {
            at += 1;
        }
        at
    }

    /// Returns at most `n_max` arcs that cover the ring. If the tokens' own arcs are too many, uses equal sectors, each
    /// with the node that owns most of it.
    pub fn arcs(&self, n_max: usize) -> Vec<Arc> {
        let pieces = self.tokens().map(|(end, node)| LabelledArc { end, label: node.into() });
        let segments = simplify(pieces.collect(), n_max);
        let arc = |(start, end, label, permille)| Arc { start, end, node: label as u16, permille };
        segments.into_iter().map(arc).collect()
    }

    /// Returns at most `n_max` arcs whose owner is different on the `other` ring.
    pub fn handovers(&self, other: &Ring, n_max: usize) -> Vec<Handover> {
        let mut pieces = Vec::new();
        let mut i = 0;
        let mut j = 0;
        while i < self.n_tokens() || j < other.n_tokens() {
            let end = self.tokens[i].min(other.tokens[j]);
            let from = self.nodes[i];
            let to = other.nodes[j];
            let label = if from == to { UNCHANGED } else { u32::from(from) << 16 | u32::from(to) };
            pieces.push(LabelledArc { end, label });
            i += usize::from(i < self.n_tokens() && self.tokens[i] == end);
            j += usize::from(j < other.n_tokens() && other.tokens[j] == end);
        }
        let segments = simplify(pieces, n_max).into_iter().filter(|(_, _, label, _)| *label != UNCHANGED);
        let handover = |(start, end, label, permille): Segment| {
            let from = (label >> 16) as u16;
            let to = label as u16;
            Handover { start, end, from, to, permille }
        };
        segments.map(handover).collect()
    }
}

fn n_tokens(node: Node, vnodes: u16) -> usize {
    usize::from(node.weight) * usize::from(vnodes)
}

/// Yields a node's endless token sequence for a seed. Tokens are distinct, because the node id and the token index
/// affect different bits of the FNV-1a state.
fn tokens_of(node: u16, seed: u64) -> impl Iterator<Item = u64> {
    let mut hash = Fnv1a::default();
    hash.bytes(b"token");
    hash.word(seed);
    hash.word(node.into());
    (0..).map(move |i| {
        let mut hash = hash;
        hash.word(i);
        hash.finalize()
    })
}

// --- Drawing

/// Label of an arc that is not drawn because its owner does not change.
const UNCHANGED: u32 = u32::MAX;

/// A labelled arc that starts where the previous one ends.
#[derive(Clone, Copy)]
struct LabelledArc {
    end: u64,
    label: u32,
}

/// A drawable arc: start, end, label, and the share that has this label, in thousandths.
type Segment = (u64, u64, u32, u16);

/// Merges adjacent arcs with the same label. If more than `n_max` remain, returns that many equal sectors instead, each
/// with its dominant label.
fn simplify(pieces: Vec<LabelledArc>, n_max: usize) -> Vec<Segment> {
    let mut merged: Vec<Segment> = Vec::new();
    let mut start = pieces.last().map_or(0, |last| last.end);
    for piece in &pieces {
        match merged.last_mut() {
            Some(last) if last.2 == piece.label => last.1 = piece.end,
            _ => merged.push((start, piece.end, piece.label, 1_000)),
        }
        start = piece.end;
    }
    if merged.len() > 1 && merged[0].2 == merged[merged.len() - 1].2 {
        let last = merged.pop().unwrap_or_default();
        merged[0].0 = last.0;
    }
    merged.retain(|(_, _, label, _)| *label != UNCHANGED);
    if merged.len() <= n_max { merged } else { sectors(&pieces, n_max as u64) }
}

/// Divides the ring into `n` equal sectors, omitting those with nothing to draw.
fn sectors(pieces: &[LabelledArc], n: u64) -> Vec<Segment> {
    // The end of the last sector wraps round to zero.
    let sector_start = |i: u64| ((u128::from(i) << 64) / u128::from(n)) as u64;
    let mut segments = Vec::new();
    let mut piece_index = 0;
    let mut widths = LabelWidths { all: Vec::new(), index_cache: vec![0; 1 << 16] };
    for i in 0..n {
        let start = sector_start(i);
        let end = sector_start(i + 1).wrapping_sub(1);

        widths.all.clear();
        let mut from = start;
        loop {
            // Hashes after the last token belong to the first.
            let piece = pieces.get(piece_index).copied().unwrap_or(LabelledArc { end: u64::MAX, ..pieces[0] });
            let until = piece.end.min(end);
            widths.add(piece.label, until.saturating_sub(from));
            from = until;
            if piece.end >= end {
                break;
            }
            piece_index += 1;
        }

        if let Some((label, width)) = widths.widest() {
            let permille = u128::from(width) * 1_000 / u128::from((end - start).max(1));
            // A segment starts where the previous one ends.
            segments.push((start.wrapping_sub(1), end, label, permille as u16));
        }
    }
    segments
}

/// Total width of each label within a sector.
struct LabelWidths {
    all: Vec<(u32, u64)>,
    /// Cache of each label's index in `all`, keyed by hash. With a thousand labels in a sector, a linear search is too
    /// slow.
    index_cache: Vec<u32>,
}

impl LabelWidths {
    /// Returns the first label with the greatest width, and that width.
    fn widest(&self) -> Option<(u32, u64)> {
        self.all.iter().copied().reduce(|best, next| if next.1 > best.1 { next } else { best })
    }

    fn add(&mut self, label: u32, width: u64) {
        if label == UNCHANGED {
            return;
        }
        let cached = &mut self.index_cache[(label.wrapping_mul(0x9e37_79b1) >> 16) as usize];
        let is_hit = self.all.get(*cached as usize).is_some_and(|(other, _)| *other == label);
        if !is_hit {
            let at = self.all.iter().position(|(other, _)| *other == label).unwrap_or(self.all.len());
            *cached = at as u32;
            if at == self.all.len() {
                self.all.push((label, 0));
            }
        }
        self.all[*cached as usize].1 += width;
    }
}

/// Returns the number of tokens before each bucket, and lastly the total. A token's top `bits` bits are its bucket.
fn bucket_starts(all: &[(u64, u16)], bits: u32) -> Vec<u32> {
    let shift = 64 - bits;
    let mut starts = vec![0u32; (1 << bits) + 1];
    for (token, _) in all {
        starts[(token >> shift) as usize + 1] += 1;
    }
    for i in 1..starts.len() {
        starts[i] += starts[i - 1];
    }
    starts
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Reference lookup by linear search.
    fn owner_by_linear_search(ring: &Ring, hash: u64) -> u16 {
        let first = ring.tokens().find(|(token, _)| *token >= hash);
        first.or(ring.tokens().next()).map(|(_, node)| node).expect("there are tokens")
    }

    fn hashes(n: u64) -> impl Iterator<Item = u64> {
        (0..n).map(|i| crate::partitioning::placement::hash::hash_number("test", i))
    }

    #[test]
    fn node_labels_follow_spreadsheet_columns() {
        let ids = [0, 25, 26, 27, 51, 52, 701, 702, 1_023, u16::MAX];
        assert_eq!(ids.map(node_label), ["A", "Z", "AA", "AB", "AZ", "BA", "ZZ", "AAA", "AMJ", "CRXP"]);
    }

    #[test]
    fn keys_belong_to_the_next_token_wrapping_around() {
        let ring = Ring::from_tokens(&[(300, 1), (u64::MAX - 5, 2), (100, 0)]);
        let table =
            [(0, 0), (100, 0), (101, 1), (300, 1), (301, 2), (u64::MAX - 5, 2), (u64::MAX - 4, 0), (u64::MAX, 0)];
        for (hash, node) in table {
            assert_eq!(ring.owner(hash), node, "{hash}");
        }
        assert_eq!(ring.preference_list(101, 2), [1, 2]);
        assert_eq!(ring.preference_list(u64::MAX, 9), [0, 1, 2]);
    }

    #[test]
    fn lower_node_wins_between_equal_tokens() {
        let ring = Ring::from_tokens(&[(7, 3), (7, 1), (9, 2)]);
        assert_eq!((ring.owner(7), ring.owner(8)), (1, 2));
        assert_eq!(ring.shares()[1..], [(1 << 64) - 2, 2, 0]);
        assert_eq!(Ring::from_tokens(&[(7, 3), (7, 1)]).shares(), [0, 1 << 64, 0, 0]);
    }

    #[test]
    fn single_token_owns_the_whole_ring() {
        let ring = Ring::from_tokens(&[(5, 0)]);
        assert_eq!(ring.shares(), [1 << 64]);
        assert_eq!(ring.arcs(9), [Arc { start: 5, end: 5, node: 0, permille: 1_000 }]);
    }

    #[test]
    fn tokens_match_golden_values() {
        let tokens: Vec<u64> = tokens_of(3, 7).take(2).collect();
        assert_eq!(tokens, GOLDEN);
    }

    // Computed independently in Python: FNV-1a over `token`, the seed, the node and the index, then finalised.
    const GOLDEN: [u64; 2] = [0x04f3f1e4a477d255, 0x4bb60c595cf443ec];

    #[test]
    fn tokens_are_proportional_to_weight_and_stable() {
        let nodes = [Node { id: 4, weight: 3 }, Node { id: 9, weight: 1 }];
        let both = Ring::new(&nodes, 10, 1);
        let tokens_of_node = |ring: &Ring, id| ring.tokens().filter(|(_, node)| *node == id).collect::<Vec<_>>();
        assert_eq!((tokens_of_node(&both, 4).len(), tokens_of_node(&both, 9).len()), (30, 10));
        assert_eq!(tokens_of_node(&Ring::new(&nodes[..1], 10, 1), 4), tokens_of_node(&both, 4));
        assert_ne!(tokens_of_node(&Ring::new(&nodes[..1], 10, 2), 4), tokens_of_node(&both, 4));
    }

    #[test]
    fn many_tokens_are_drawn_as_few_arcs() {
        let (ten, eleven) = (Ring::new(&equal_nodes(10), 100, 1), Ring::new(&equal_nodes(11), 100, 1));
        let arcs = ten.arcs(64);
        assert_eq!(arcs.len(), 64);
        assert!(arcs.iter().all(|arc| (100..=1_000).contains(&arc.permille)), "some node owns a tenth of each");
        let handovers = ten.handovers(&eleven, 64);
        assert!(handovers.len() <= 64 && handovers.iter().all(|handover| handover.to == 10 && handover.from < 10));
        assert_eq!(ten.handovers(&ten, 64), []);
    }

    proptest! {
        #[test]
        fn owner_matches_linear_search(tokens in prop::collection::vec((any::<u64>(), 0u16..9), 1..200)) {
            let ring = Ring::from_tokens(&tokens);
            prop_assert!(ring.tokens().is_sorted());
            let near = tokens.iter().flat_map(|(token, _)| [token.wrapping_sub(1), *token, token.wrapping_add(1)]);
            for hash in near.chain(hashes(50)).chain([0, u64::MAX]) {
                prop_assert_eq!(ring.owner(hash), owner_by_linear_search(&ring, hash));
            }
        }

        #[test]
        fn close_tokens_are_sorted_and_found_too(tokens in prop::collection::vec((0u64..300, 0u16..9), 1..100)) {
            let ring = Ring::from_tokens(&tokens);
            prop_assert!(ring.tokens().is_sorted());
            prop_assert_eq!(ring.shares().iter().sum::<u128>(), 1 << 64);
            for hash in 0..301 {
                prop_assert_eq!(ring.owner(hash), owner_by_linear_search(&ring, hash));
            }
        }

        #[test]
        fn arcs_cover_the_ring(n in 1u16..20, vnodes in 1u16..20, seed: u64, n_max in 1usize..500) {
            let ring = Ring::new(&equal_nodes(n), vnodes, seed);
            let arcs = ring.arcs(n_max);
            prop_assert!(!arcs.is_empty() && arcs.len() <= n_max);
            for (i, arc) in arcs.iter().enumerate() {
                prop_assert_eq!(arc.end, arcs[(i + 1) % arcs.len()].start);
                if arc.permille == 1_000 {
                    prop_assert_eq!(ring.owner(arc.end), arc.node);
                }
            }
        }

        #[test]
        fn handovers_are_where_owners_differ(n in 1u16..9, vnodes in 1u16..9, seed: u64) {
            let ring = |n| Ring::new(&equal_nodes(n), vnodes, seed);
            let (before, after) = (ring(n), ring(n + 1));
            let handovers = before.handovers(&after, 1_000);
            for hash in hashes(300) {
                let beyond = |start: u64| hash.wrapping_sub(start).wrapping_sub(1);
                let is_in = |handover: &&Handover| beyond(handover.start) < handover.end.wrapping_sub(handover.start);
                let handover = handovers.iter().find(is_in).map(|handover| (handover.from, handover.to));
                let owners = (before.owner(hash), after.owner(hash));
                prop_assert_eq!(handover, Some(owners).filter(|(from, to)| from != to));
            }
        }
    }
}

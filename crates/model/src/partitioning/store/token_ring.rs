//! A hash ring as an exercise gives it: tokens at known positions, and nothing that runs.
//!
//! It follows the rules of a [`Cluster`](super::Cluster)'s region, without its limits on nodes and positions. Chord's
//! fingers and lookups are those of Stoica, Morris, Karger, Kaashoek and Balakrishnan (2001).

use std::ops::RangeInclusive;

/// A position on the ring, and the node that holds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Token {
    pub position: i64,
    /// The node's number, which is the caller's to choose.
    pub node: usize,
    pub zone: u8,
}

impl Token {
    pub fn new(position: i64, node: usize, zone: u8) -> Token {
        Token { position, node, zone }
    }
}

/// What a clockwise walk does at a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Visit {
    Taken,
    /// The node is a replica already.
    RepeatedNode,
    /// The node's zone has a replica, and another zone still needs one.
    RepeatedZone,
}

/// The positions after one token, up to and including the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RingArc {
    pub after: i64,
    pub last: i64,
    /// The number of positions.
    pub width: i64,
}

/// A ring with at least one token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenRing {
    positions: RangeInclusive<i64>,
    /// In ascending order of position.
    tokens: Vec<Token>,
}

impl TokenRing {
    /// Creates a ring. Returns `None` without tokens, if two have the same position, or if one is off the ring.
    pub fn new(positions: RangeInclusive<i64>, mut tokens: Vec<Token>) -> Option<TokenRing> {
        tokens.sort_unstable_by_key(|token| token.position);
        let are_distinct = tokens.windows(2).all(|pair| pair[0].position != pair[1].position);
        let are_on_ring = tokens.iter().all(|token| positions.contains(&token.position));
        (!tokens.is_empty() && are_distinct && are_on_ring).then_some(TokenRing { positions, tokens })
    }

    pub fn positions(&self) -> RangeInclusive<i64> {
        self.positions.clone()
    }

    /// Returns the number of positions.
    pub fn size(&self) -> i64 {
        self.positions.end() - self.positions.start() + 1
    }

    /// Returns the tokens, in ascending order of position.
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// Returns the ring without a node, or `None` if that is its only one.
    pub fn without(&self, node: usize) -> Option<TokenRing> {
        let others = self.tokens.iter().copied().filter(|token| token.node != node);
        TokenRing::new(self.positions(), others.collect())
    }

    /// Returns the number of steps clockwise from one position to another.
    pub fn distance(&self, from: i64, to: i64) -> i64 {
        (to - from).rem_euclid(self.size())
    }

    /// Iterates once round the ring, from the first token at or after a position.
    fn clockwise(&self, position: i64) -> impl Iterator<Item = Token> {
        let start = self.tokens.partition_point(|token| token.position < position);
        self.tokens[start..].iter().chain(&self.tokens[..start]).copied()
    }

    /// Returns the first token at or after a position.
    pub fn successor(&self, position: i64) -> Token {
        self.clockwise(position).next().expect("a ring has a token")
    }

    /// Returns the last token before a position.
    pub fn predecessor(&self, position: i64) -> Token {
        self.clockwise(position).last().expect("a ring has a token")
    }

    /// Returns the arc that contains a position.
    pub fn arc_of(&self, position: i64) -> RingArc {
        let after = self.predecessor(position).position;
        let last = self.successor(position).position;
        let width = if after == last { self.size() } else { self.distance(after, last) };
        RingArc { after, last, width }
    }

    /// Walks clockwise from a position until it has `n` replicas or has met every token.
    ///
    /// As in Cassandra, a zone gets a second replica only if there are more replicas than zones.
    pub fn walk(&self, position: i64, n: usize) -> Vec<(Token, Visit)> {
        let mut zones: Vec<u8> = self.tokens.iter().map(|token| token.zone).collect();
        zones.sort_unstable();
        zones.dedup();
        let mut n_repeats_left = n.saturating_sub(zones.len());

        let mut taken: Vec<Token> = Vec::new();
        let mut visits = Vec::new();
        for token in self.clockwise(position) {
            if taken.len() == n {
                break;
            }

            let repeats_zone = taken.iter().any(|replica| replica.zone == token.zone);
            let visit = if taken.iter().any(|replica| replica.node == token.node) {
                Visit::RepeatedNode
            } else if repeats_zone && n_repeats_left == 0 {
                Visit::RepeatedZone
            } else {
                n_repeats_left -= usize::from(repeats_zone);
                taken.push(token);
                Visit::Taken
            };
            visits.push((token, visit));
        }
        visits
    }

    /// Returns the nodes that store a position, in the order of the walk.
    pub fn replicas(&self, position: i64, n: usize) -> Vec<usize> {
        let taken = self.walk(position, n).into_iter().filter(|(_, visit)| *visit == Visit::Taken);
        taken.map(|(token, _)| token.node).collect()
    }

    /// Returns the arcs of which a node is one of the `n` replicas.
    pub fn arcs_stored(&self, node: usize, n: usize) -> Vec<RingArc> {
        let stored = self.tokens.iter().filter(|token| self.replicas(token.position, n).contains(&node));
        stored.map(|token| self.arc_of(token.position)).collect()
    }

    /// Returns the finger table of the node at a position: each start, with the first token at or after it.
    pub fn fingers(&self, position: i64) -> Vec<(i64, Token)> {
        let first = *self.positions.start();
        let starts = (0..self.size().ilog2()).map(|bit| first + self.distance(first, position + (1 << bit)));
        starts.map(|start| (start, self.successor(start))).collect()
    }

    /// Returns the tokens that a Chord lookup of `key` visits, from the one at `from` to the key's owner.
    ///
    /// A node forwards to its last finger strictly before the key. If there is none, its successor owns the key.
    pub fn route(&self, from: i64, key: i64) -> Vec<Token> {
        let owner = self.successor(key);
        let mut at = self.successor(from);
        let mut route = vec![at];
        while at != owner {
            let precedes_key = |finger: &Token| {
                let to_key = self.distance(at.position, key);
                (1..to_key).contains(&self.distance(at.position, finger.position))
            };
            let mut fingers = self.fingers(at.position).into_iter().map(|(_, finger)| finger);
            at = fingers.rfind(precedes_key).unwrap_or(owner);
            route.push(at);
        }
        route
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Cluster, Placement, Replication, Topology};
    use super::*;

    #[test]
    fn a_lookup_takes_the_route_of_the_chord_paper() {
        let nodes = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
        let tokens = nodes.iter().enumerate().map(|(node, position)| Token::new(*position, node, 0));
        let ring = TokenRing::new(0..=63, tokens.collect()).expect("distinct tokens");

        let fingers: Vec<i64> = ring.fingers(8).iter().map(|(_, finger)| finger.position).collect();
        assert_eq!(fingers, [14, 14, 14, 21, 32, 42]);
        let route: Vec<i64> = ring.route(8, 54).iter().map(|token| token.position).collect();
        assert_eq!(route, [8, 42, 51, 56]);
    }

    #[test]
    fn replicas_are_those_of_a_running_cluster() {
        for text in ["10@1,30@1,50@2,70@3,90@2", "5/8@1,11/15@1,2/12@2,40/20@2", "3,11,20,27,80"] {
            let topology = Topology::parse(text, "100".parse().unwrap(), None).expect(text);
            let tokens = topology.nodes().iter().flat_map(|node| {
                node.tokens.iter().map(|position| Token::new((*position).into(), node.id.into(), node.zone))
            });
            let ring = TokenRing::new(0..=99, tokens.collect()).expect(text);

            for n in 1..=4 {
                let replication = Replication { n, placement: Placement::Zone, ..Replication::default() };
                let cluster = Cluster::new(topology.clone(), replication);
                for position in 0..100 {
                    let expected: Vec<usize> = cluster.replicas_in(0, position).iter().map(|id| (*id).into()).collect();
                    assert_eq!(ring.replicas(position.into(), n.into()), expected, "{text}, {n} at {position}");
                }
            }
        }
    }
}

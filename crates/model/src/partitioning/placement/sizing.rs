//! Shard sizing: how the number of shards affects their size, move time, recovery time and memory overhead.
//!
//! All shards have the same size, and nodes' shard counts differ by at most one. A node has a fixed bandwidth, and each
//! byte of a shard is transferred once. A lost node's shards are rebuilt in parallel from replicas, whole shards at a
//! time, so recovery takes as long as the busiest of the other nodes. A single node must be refilled on its own. Each
//! shard has a fixed memory overhead, however small it is.
//!
//! With a *fixed* number of shards, shards grow with the data. With *dynamic* partitioning, there is initially one
//! shard, and a shard splits in half when it exceeds a size limit. Evenly growing data then occupies 2^k shards, for
//! the smallest k that keeps them within the limit. HBase splits at 10 GB by default.
//!
//! The memory overhead varies between systems. HBase's reference guide counts 2 MB per column family. The OpenSearch
//! lens of AWS's Well-Architected Framework (AOSPERF01-BP01) recommends at most 25 shards per GiB of heap, which is 41
//! MiB each, and shards of 10 to 50 GiB.
//!
//! Not modelled: disks, compression, concurrent traffic, and shards of different sizes.

use crate::units::tick::Tick;

/// HBase's default split size: 10 GB.
pub const SPLIT_BYTES: u64 = 10_000_000_000;
/// Growth factor applied by [`Sizing::grown`].
pub const GROWTH: u64 = 100;

/// Inputs of a sizing calculation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sizing {
    /// Total data size, in bytes.
    pub bytes: u64,
    /// Number of nodes, at least 1.
    pub n_nodes: u32,
    /// Bandwidth of a node in bytes per second, at least 1.
    pub bandwidth: u64,
    /// Memory overhead per shard, in bytes.
    pub shard_memory: u64,
}

/// Sizes, times and overheads that result from a number of shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShardSizes {
    /// Number of shards.
    pub n_shards: u64,
    /// Size of one shard in bytes, rounded up.
    pub shard_bytes: u64,
    /// Number of shards on the fullest node.
    pub n_shards_each: u64,
    /// Number of nodes that have a shard.
    pub n_nodes_busy: u64,
    /// Bytes on the fullest node.
    pub node_bytes: u64,
    /// Time to move one shard.
    pub move_time: Tick,
    /// Time to recover from losing the fullest node.
    pub recovery_time: Tick,
    /// Memory overhead of all shards, in bytes.
    pub memory: u64,
    /// Memory overhead on the fullest node, in bytes.
    pub node_memory: u64,
}

impl Sizing {
    /// Returns the same inputs with [`GROWTH`] times the data.
    pub fn grown(self) -> Sizing {
        Sizing { bytes: self.bytes.saturating_mul(GROWTH), ..self }
    }

    /// Computes the sizes for a fixed number of shards, at least 1.
    pub fn fixed(self, n_shards: u32) -> ShardSizes {
        self.with_shards(u64::from(n_shards).max(1))
    }

    /// Computes the sizes for shards that split above `split_bytes`, at least 1.
    pub fn dynamic(self, split_bytes: u64) -> ShardSizes {
        let n_needed = self.bytes.div_ceil(split_bytes.max(1)).max(1);
        self.with_shards(n_needed.checked_next_power_of_two().unwrap_or(n_needed))
    }

    fn with_shards(self, n_shards: u64) -> ShardSizes {
        let n_nodes = u64::from(self.n_nodes).max(1);
        let shard_bytes = self.bytes.div_ceil(n_shards);
        let n_shards_each = n_shards.div_ceil(n_nodes);
        let n_others = (n_nodes - 1).max(1);
        let time = |n_shards: u64| {
            let us = u128::from(shard_bytes) * u128::from(n_shards) * u128::from(Tick::SECOND.0);
            Tick(us.div_ceil(u128::from(self.bandwidth).max(1)).min(u64::MAX.into()) as u64)
        };
        ShardSizes {
            n_shards,
            shard_bytes,
            n_shards_each,
            n_nodes_busy: n_shards.min(n_nodes),
            node_bytes: shard_bytes.saturating_mul(n_shards_each).min(self.bytes),
            move_time: time(1),
            recovery_time: time(n_shards_each.div_ceil(n_others)),
            memory: n_shards.saturating_mul(self.shard_memory),
            node_memory: n_shards_each.saturating_mul(self.shard_memory),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Assumed memory overhead per shard in bytes, roughly what AWS's advice implies.
    const SHARD_MEMORY: u64 = 40_000_000;
    use expect_test::{Expect, expect};

    const GB: u64 = 1_000_000_000;

    fn sizing(gb: u64, n_nodes: u32) -> Sizing {
        Sizing { bytes: gb * GB, n_nodes, bandwidth: GB / 10, shard_memory: SHARD_MEMORY }
    }

    fn check(sizes: ShardSizes, expect: Expect) {
        let summary = format!(
            "{} shards of {} MB, {} on each of {} nodes\nmove {}, recovery {}\n\
             {} MB on a node, memory {} MB, {} on a node\n",
            sizes.n_shards,
            sizes.shard_bytes / 1_000_000,
            sizes.n_shards_each,
            sizes.n_nodes_busy,
            sizes.move_time,
            sizes.recovery_time,
            sizes.node_bytes / 1_000_000,
            sizes.memory / 1_000_000,
            sizes.node_memory / 1_000_000,
        );
        expect.assert_eq(&summary);
    }

    #[test]
    fn a_fixed_number_of_shards_grows_with_the_data() {
        check(
            sizing(100, 10).fixed(10),
            expect![[r#"
                10 shards of 10000 MB, 1 on each of 10 nodes
                move 1 min 40 s, recovery 1 min 40 s
                10000 MB on a node, memory 400 MB, 40 on a node
            "#]],
        );
        check(
            sizing(100, 10).fixed(1000),
            expect![[r#"
                1000 shards of 100 MB, 100 on each of 10 nodes
                move 1 s, recovery 12 s
                10000 MB on a node, memory 40000 MB, 4000 on a node
            "#]],
        );
        check(
            sizing(100, 10).grown().fixed(10),
            expect![[r#"
                10 shards of 1000000 MB, 1 on each of 10 nodes
                move 2 h 46 min 40 s, recovery 2 h 46 min 40 s
                1000000 MB on a node, memory 400 MB, 40 on a node
            "#]],
        );
        check(
            sizing(100, 10).grown().fixed(1000),
            expect![[r#"
                1000 shards of 10000 MB, 100 on each of 10 nodes
                move 1 min 40 s, recovery 20 min
                1000000 MB on a node, memory 40000 MB, 4000 on a node
            "#]],
        );
    }

    #[test]
    fn dynamic_shards_keep_their_size_and_begin_with_one() {
        check(
            sizing(0, 10).dynamic(SPLIT_BYTES),
            expect![[r#"
                1 shards of 0 MB, 1 on each of 1 nodes
                move 0 s, recovery 0 s
                0 MB on a node, memory 40 MB, 40 on a node
            "#]],
        );
        check(
            sizing(10, 10).dynamic(SPLIT_BYTES),
            expect![[r#"
                1 shards of 10000 MB, 1 on each of 1 nodes
                move 1 min 40 s, recovery 1 min 40 s
                10000 MB on a node, memory 40 MB, 40 on a node
            "#]],
        );
        check(
            sizing(11, 10).dynamic(SPLIT_BYTES),
            expect![[r#"
                2 shards of 5500 MB, 1 on each of 2 nodes
                move 55 s, recovery 55 s
                5500 MB on a node, memory 80 MB, 40 on a node
            "#]],
        );
        check(
            sizing(100, 10).dynamic(SPLIT_BYTES),
            expect![[r#"
                16 shards of 6250 MB, 2 on each of 10 nodes
                move 1 min 2.5 s, recovery 1 min 2.5 s
                12500 MB on a node, memory 640 MB, 80 on a node
            "#]],
        );
        check(
            sizing(100, 10).grown().dynamic(SPLIT_BYTES),
            expect![[r#"
                1024 shards of 9765 MB, 103 on each of 10 nodes
                move 1 min 37.7 s, recovery 19 min 31.9 s
                1005859 MB on a node, memory 40960 MB, 4120 on a node
            "#]],
        );
    }

    #[test]
    fn single_node_recovers_on_its_own() {
        check(
            sizing(100, 1).fixed(4),
            expect![[r#"
                4 shards of 25000 MB, 4 on each of 1 nodes
                move 4 min 10 s, recovery 16 min 40 s
                100000 MB on a node, memory 160 MB, 160 on a node
            "#]],
        );
    }

    #[test]
    fn extreme_inputs_do_not_overflow() {
        for number in [0, 1, u64::MAX] {
            let (n_nodes, shard_memory) = (number as u32, number);
            let sizing = Sizing { bytes: number, n_nodes, bandwidth: number, shard_memory };
            for sizes in [sizing.grown().fixed(number as u32), sizing.grown().dynamic(number)] {
                assert!(sizes.n_shards >= 1 && sizes.node_bytes <= sizing.grown().bytes);
            }
        }
    }
}

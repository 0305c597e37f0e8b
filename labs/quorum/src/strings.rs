//! The labels and hints of the quorum lab.

use faultline_model::protocols::leaderless::{Conflicts, Repair};

pub const WRITE: &str = "Write x";
pub const READ: &str = "Read x";

pub const SIZES: &str = "Quorums";
pub const N_LABEL: &str = "Replicas (N)";
pub const R_LABEL: &str = "Read quorum (R)";
pub const W_LABEL: &str = "Write quorum (W)";
pub const VOTES_LABEL: &str = "Votes of A, B, C, …";
pub const VOTES_HINT: &str = "0 to 9 each, and V in total. R and W count votes.";
pub const WRITE_SETS_LABEL: &str = "Write quorums";
pub const READ_SETS_LABEL: &str = "Read quorums";
pub const SETS_HINT: &str =
    "A > B or AB needs both. A | B needs either. An empty field means every set that overlaps the other field’s.";
pub const NUMBERED_SETS: &str = "In braces, replicas may have numbers: {1, 2} is AB.";
pub const GRID_NOTATION: &str = "A grid’s replicas are lettered row by row, and 3x4 means three rows of four. “row 3x4” needs a whole row, “column 3x4” a whole column, “grid 3x4” both, and “cover 3x4” one replica of every column.";
pub const BEN_LABEL: &str = "In a live run, Ben";
pub const FIGURES: &str = "The quorums in figures: minimal sets, overlap, availability and load";
pub const VECTOR_LIMIT: &str = "Version vectors count only the writes that A to I coordinate, so they treat a write through any other server as concurrent with every later one.";
pub const REPLICATION: &str = "Replication";
pub const REPAIR_LABEL: &str = "Read repair";
pub const CONFLICTS_LABEL: &str = "Conflicting values";
pub const HINTS_LABEL: &str = "Hinted handoff";
pub const SPARES_LABEL: &str = "Spare nodes (for a sloppy quorum)";
pub const SPARES_HINT: &str = "Spares are used only with hinted handoff.";
pub const SLOPPY_LABEL: &str = "With hinted handoff, the coordinator’s own hints count (a sloppy quorum)";
pub const WORST_CASE: &str = "Worst case: stale replicas get a head start.";
pub const RACE_LABEL: &str = "Which replica replies first";
pub const SLOPPY_OVERLAP: &str = "Sloppy quorums need not [overlap](term:quorum-overlap).";
pub const STRICT_FIGURES: &str = "These figures describe strict quorums. With your stand-ins, requests can survive more crashes, but quorums need not overlap.";
pub const SLOPPY_NO_OVERLAP: &str = "no, sloppy quorums need not overlap";
pub const DETECT_LABEL: &str = "The coordinator knows who is down, and refuses requests without a quorum";
pub const CAUSAL_LABEL: &str = "With last write wins, timestamps decide only between concurrent writes";
pub const SYNC_LABEL: &str = "Anti-entropy every";
pub const SYNC_HINT: &str = "a time such as 50ms, or off";
pub const TIMEOUT_LABEL: &str = "Timeout";
pub const NETWORK: &str = "Network";
pub const LATENCY_LABEL: &str = "Message latency";
pub const OWN_LATENCY_LABEL: &str = "Latency as text";
pub const LATENCY_HINT: &str = "5ms, 2ms..8ms (uniform), exp 5ms (exponential), lnkd-ssd, lnkd-disk, ymmr or wan";
pub const ROUND_TRIPS_LABEL: &str = "Latency of each replica, in ms";
pub const ROUND_TRIPS_HINT: &str =
    "The round trips to A, B, C, …, such as 4 70 160. They replace the message latency. See Working for the result.";
pub const DISTANCE_LABEL: &str = "Distance to the nearest and the farthest replica";
pub const DISTANCE_HINT: &str = "One way, such as 5ms..45ms, or off. Ana is nearest to A, and Ben to the last replica. It replaces the message latency.";
pub const LOSS_LABEL: &str = "Lost messages, in percent";
pub const DUPLICATION_LABEL: &str = "Duplicated messages, in percent";
pub const FIFO_LABEL: &str = "Messages can overtake each other";

pub const AVAILABILITY: &str = "Crashes and availability";
pub const NODE_LABEL: &str = "Availability of one replica, in percent";
pub const CRASHES: &str = "Survives";
pub const EXACT: &str = "Available";
pub const SAMPLED_AVAILABILITY: &str = "Sampled";
pub const OPERATIONS: &str = "Operations";
pub const READS: &str = "Reads";
pub const WRITES: &str = "Writes";

pub const DETAILS: &str = "Detailed tables: fresh reads, latency and availability, with the lab’s own latency";
pub const STALENESS: &str = "Share of fresh reads";
pub const ALWAYS_FRESH: &str = "No sampled read was stale with these quorums and this latency, so there is no curve to draw. For a curve, choose R + W ≤ N, and a latency with a long tail under Settings.";
pub const AFTER_LABEL: &str = "Time from the write’s confirmation to the read";
pub const CURVE: &str = "Fresh reads by time since the write";
pub const CURVE_X: &str = "Time since the write was confirmed, ms";
pub const CURVE_Y: &str = "Fresh reads, %";
pub const PUBLISHED_SHORT: &str = "published";
pub const PUBLISHED: &str = "Published (Bailis et al. 2012)";
pub const SAMPLED: &str = "Sampled here";
pub const VERSIONS: &str = "Within the last k versions";
pub const VERSIONS_HINT: &str = "This table assumes that a write reaches only W random replicas, which gives 1 − (C(N−W, R) / C(N, R))^k. In the samples above, a write keeps spreading, so more reads are fresh.";
pub const WARS_HINT: &str = "This is one write and one read in the WARS model (Bailis et al., VLDB 2012). Both go to all N replicas, with the latency chosen under Settings. The model has no failures, no repair and no spare nodes, so the cluster above can do better or worse.";

pub const LATENCIES: &str = "Latency: the cost of larger quorums";
pub const LATENCIES_HINT: &str = "A read waits for the R-th fastest of N replies, and a write for the W-th fastest. Larger quorums give fresher reads but higher latency. These figures come from the same trials as the share of fresh reads.";
pub const QUANTILES: [(u16, &str); 3] = [(500, "Half"), (990, "99 %"), (999, "99.9 %")];

pub const SAMPLING: &str = "Simulating requests …";

/// The latency presets: synthetic distributions and fits of real systems.
pub const LATENCY_CHOICES: [(&str, &str); 8] = [
    ("2ms", "always 2 ms"),
    ("6ms..7ms", "6 to 7 ms, uniform"),
    ("2ms..8ms", "2 to 8 ms, uniform"),
    ("exp 5ms", "5 ms on average, exponential"),
    ("lnkd-ssd", "LinkedIn, solid-state disks"),
    ("lnkd-disk", "LinkedIn, hard disks"),
    ("ymmr", "Yammer"),
    ("wan", "Between data centres"),
];
pub const OTHER_LATENCY: &str = "as entered under Advanced";

/// Returns the label of a read repair mode.
pub fn repair_name(repair: Repair) -> &'static str {
    match repair {
        Repair::Off => "off",
        Repair::Async => "asynchronous, after the response",
        Repair::WriteBack => "before the response (write-back)",
    }
}

/// Returns the label of a conflict resolution strategy.
pub fn conflicts_name(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge them when they are read",
    }
}

/// Returns the label of a switch's state.
pub fn switch_name(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}

/// Returns which replica replies first in a live run.
pub fn race_name(is_fair: bool) -> &'static str {
    if is_fair { "any (a fair race)" } else { "a stale one (the worst case)" }
}

/// Returns what Ben does in a live run.
pub fn ben_name(writes: bool) -> &'static str {
    if writes { "writes too" } else { "reads" }
}

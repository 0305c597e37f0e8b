//! The words that several files of the quorum lab share.

pub const SETS_HINT: &str =
    "A > B or AB needs both. A | B needs either. An empty field means every set that overlaps the other field’s.";
pub const NUMBERED_SETS: &str = "In braces, replicas may have numbers: {1, 2} is AB.";
pub const GRID_NOTATION: &str = "A grid’s replicas are lettered row by row, and 3x4 means three rows of four. “row 3x4” needs a whole row, “column 3x4” a whole column, “grid 3x4” both, and “cover 3x4” one replica of every column.";
pub const REPLICATION: &str = "Replication";
pub const WORST_CASE: &str = "Worst case: stale replicas get a head start.";
pub const SLOPPY_OVERLAP: &str = "Sloppy quorums need not [overlap](term:quorum-overlap).";
pub const NETWORK: &str = "Network";
pub const AVAILABILITY: &str = "Crashes and availability";
pub const NODE_LABEL: &str = "Availability of one replica, in percent";
pub const STALENESS: &str = "Share of fresh reads";
pub const SAMPLED: &str = "Sampled here";
pub const LATENCIES: &str = "Latency: the cost of larger quorums";
pub const QUANTILES: [(u16, &str); 3] = [(500, "Half"), (990, "99 %"), (999, "99.9 %")];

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

//! The formulas of each topic, as a student would write them down.

/// A formula's name and its rule.
pub type Formula = (&'static str, &'static str);

const OVERLAP: Formula = ("Quorums overlap", "R + W > N");
const MAJORITY: Formula = ("Majority of N", "⌊N / 2⌋ + 1");
const BYZANTINE: Formula = ("Servers for f Byzantine faults", "3f + 1");
const K_OF_N: Formula = ("At least k of n are up, each with probability p", "Σ C(n, i) pⁱ (1 − p)ⁿ⁻ⁱ for i = k … n");

/// Returns at most five formulas, starting with the topic's main one.
pub fn of_topic(topic: &str) -> &'static [Formula] {
    match topic {
        "quorums" => &[
            OVERLAP,
            ("Replicas in both quorums", "at least R + W − N"),
            ("Crashes that writes survive", "N − W"),
            ("Crashes that reads survive", "N − R"),
            ("Chance that R random replicas miss all W", "C(N − W, R) / C(N, R)"),
        ],
        "cap" => &[MAJORITY],
        "reliability" => &[
            ("Availability", "A = MTBF / (MTBF + MTTR)"),
            ("In series", "A = A₁ × A₂ × …"),
            ("In parallel", "A = 1 − (1 − A₁)(1 − A₂) …"),
            K_OF_N,
            ("Downtime", "(1 − A) × period"),
        ],
        "single-leader" => {
            &[("Speed-up from n replicas, if a share w of the requests are writes", "1 / (w + (1 − w) / n)")]
        }
        "rebalancing" => &[
            ("Keys moved on a ring, from N to N + 1 servers", "1 / (N + 1) on average"),
            ("Keys moved by hash mod N", "N / (N + 1)"),
        ],
        "store" => &[OVERLAP, ("QUORUM with replication factor N", "⌊N / 2⌋ + 1")],
        "fault-tolerance" => &[K_OF_N, BYZANTINE, ("Calls with a attempts in each of n layers", "aⁿ")],
        "membership" => &[("Gossip rounds to reach n servers", "about log₂ n + ln n")],
        "clocks" => &[("Lamport clock on receiving timestamp t", "max(own, t) + 1")],
        "consensus" => &[MAJORITY, ("Servers for f crashes", "2f + 1"), BYZANTINE],
        "messaging" => &[("Time to drain a backlog", "backlog / (service rate − arrival rate)")],
        "scaling" => &[
            ("Little’s law", "L = λ × W"),
            ("Mean response time (M/M/1)", "service time / (1 − utilisation)"),
            ("Chance that one of n calls is slow", "1 − (1 − p)ⁿ"),
            ("Mean time at a hit ratio h", "h × hit time + (1 − h) × miss time"),
        ],
        "traffic" => &[
            ("Total wait of n doubling delays", "first delay × (2ⁿ − 1)"),
            ("Most requests that a token bucket admits", "burst + rate × time"),
        ],
        "durability" => &[
            ("Storage of an erasure code, per byte of data", "(data + parity) / data"),
            ("Best checkpoint interval", "about √(2 × checkpoint time × MTBF)"),
        ],
        "operations" => &[("Error budget", "(1 − SLO) × requests")],
        _ => &[],
    }
}

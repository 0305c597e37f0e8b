//! The formulas behind the calculations, as a student would write them down.

/// Returns the name and the rule of the formula that a numeric card names. An own card's fixed answer has none.
pub fn written(formula: &str) -> Option<(&'static str, &'static str)> {
    Some(match formula {
        "downtime" => ("Downtime", "(1 − A) × period"),
        "availability_of_downtime" => ("Availability from downtime", "A = 1 − downtime / period"),
        "availability_of_repair" => ("Availability from repair times", "A = MTBF / (MTBF + MTTR)"),
        "mtbf_needed" => ("MTBF needed", "MTTR × A / (1 − A)"),
        "outages" => ("Outages in a period", "(1 − A) × period / MTTR"),
        "reliability" => ("Reliability for a time t, without repair", "R = exp(−t / MTBF)"),
        "series" => ("In series", "A = A₁ × A₂ × …"),
        "parallel" => ("In parallel", "A = 1 − (1 − A₁)(1 − A₂) …"),
        "k_of_n" => ("At least k of n, each up with probability p", "Σ C(n, i) pⁱ (1 − p)ⁿ⁻ⁱ, for i from k to n"),
        "failures_allowed" => ("Error budget", "(1 − SLO) × requests"),
        "crashes_survived" => ("Crashes survived", "N − W for writes, N − R for reads"),
        "overlap" => ("Replicas in both quorums", "at least R + W − N"),
        "smallest_quorum" => ("Quorums overlap", "R + W > N, so R ≥ N − W + 1"),
        "majority" => ("Majority", "⌊N / 2⌋ + 1"),
        "byzantine" => ("Servers needed for f Byzantine faults", "3f + 1"),
        "stale" => ("Chance that R random replicas miss all W", "C(N − W, R) / C(N, R)"),
        "mod_moved" => ("Keys moved by hash mod N, from N to N + 1 servers", "N / (N + 1)"),
        "ring_moved" => ("Keys moved on a ring, from N to N + 1 servers", "1 / (N + 1) on average"),
        "ring_unevenness" => ("Relative spread of the load, with V tokens a server", "√((N − 1) / (N × V + 1))"),
        "speedup" => ("Speed-up from n replicas, if a share w of the requests are writes", "1 / (w + (1 − w) / n)"),
        "in_flight" => ("Little’s law", "L = λ × W"),
        "response_time" => ("Mean response time of one server (M/M/1)", "service time / (1 − utilisation)"),
        "slowest_of" => ("Chance that one of n calls is slow", "1 − (1 − p)ⁿ"),
        "cached_time" => ("Mean time at a hit ratio h", "h × hit time + (1 − h) × miss time"),
        "drain_time" => ("Time to drain a backlog", "backlog / (service rate − arrival rate)"),
        "retries_in_layers" => ("Calls with a attempts in each of n layers", "aⁿ"),
        "backoff" => ("Total wait of n doubling delays", "first delay × (2ⁿ − 1)"),
        "admitted" => ("Most requests that a token bucket admits", "burst + rate × time"),
        "storage_overhead" => ("Storage of an erasure code, per byte of data", "(data + parity) / data"),
        "checkpoint_interval" => ("Best checkpoint interval", "about √(2 × checkpoint time × MTBF)"),
        "gossip_rounds" => ("Gossip rounds to reach n servers", "about log₂ n + ln n"),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_formula_is_written_down() {
        for formula in faultline_content::formulas::FORMULAS {
            assert!(super::written(formula.name).is_some(), "{}", formula.name);
        }
    }
}

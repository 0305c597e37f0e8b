//! Throughput scaling with replicas: Amdahl's law and the universal scalability law.
//!
//! Each of n replicas executes every write but only its share of the reads. If reads and writes cost the same and a
//! share w of operations are writes, n replicas have 1 / (w + (1 − w)/n) times the throughput of one. This is Amdahl's
//! law (1967) with the writes as the serial fraction, and it stays below 1/w for any n.
//!
//! Machines that must also coordinate scale worse. With a serial fraction α and a coherency cost β per pair, n machines
//! have n / (1 + α(n − 1) + βn(n − 1)) times the throughput of one. This is the universal scalability law (Gunther
//! 1993), which has a maximum.
//!
//! Not modelled: reads that are cheaper than writes, the cost of log shipping, and queueing.

use crate::units::decimal::Decimal;

/// Converts a percentage to a fraction.
fn share(percent: Decimal) -> f64 {
    percent.digits() as f64 / percent.unit() as f64 / 100.0
}

/// Returns the throughput of `n` replicas (at least 1) relative to one, if `writes` percent of operations are writes.
pub fn speedup(n: u32, writes: Decimal) -> f64 {
    let writes = share(writes);
    1.0 / (writes + (1.0 - writes) / f64::from(n.max(1)))
}

/// Returns the upper limit of [`speedup`], or `None` if there are no writes.
pub fn speedup_limit(writes: Decimal) -> Option<f64> {
    let writes = share(writes);
    (writes > 0.0).then(|| 1.0 / writes)
}

/// Returns the throughput of `n` machines (at least 1) relative to one by the universal scalability law, with α =
/// `serial` and β = `coherency` in percent.
pub fn scaled(n: u32, serial: Decimal, coherency: Decimal) -> f64 {
    let n = f64::from(n.max(1));
    n / (1.0 + share(serial) * (n - 1.0) + share(coherency) * n * (n - 1.0))
}

/// Returns the number of machines, up to `max`, that maximises [`scaled`].
pub fn best_number(serial: Decimal, coherency: Decimal, max: u32) -> u32 {
    let throughput = |n: &u32| scaled(*n, serial, coherency);
    (1..=max).reduce(|best, n| if throughput(&n) > throughput(&best) { n } else { best }).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_scale_and_writes_do_not() {
        let table = [(1, "10", 1.0), (5, "0", 5.0), (5, "100", 1.0), (5, "10", 1.0 / 0.28), (2, "50", 1.0 / 0.75)];
        for (n, writes, expect) in table {
            let writes = writes.parse().expect("a number");
            assert!((speedup(n, writes) - expect).abs() < 1e-12, "{n} replicas");
        }
    }

    #[test]
    fn more_replicas_always_help_and_never_reach_the_limit() {
        let writes: Decimal = "5".parse().expect("a number");
        let limit = speedup_limit(writes).expect("the write share is positive");
        assert!((limit - 20.0).abs() < 1e-12);
        for n in 1..1_000 {
            assert!(speedup(n, writes) < speedup(n + 1, writes) && speedup(n, writes) < limit);
        }
        assert_eq!(speedup_limit("0".parse().expect("a number")), None);
    }
    #[test]
    fn coordination_cost_gives_an_optimal_cluster_size() {
        let [serial, coherency]: [Decimal; 2] = ["5", "0.1"].map(|text| text.parse().expect("a number"));
        for (n, expect) in [(1, 1.0), (10, 6.49), (31, 9.04), (100, 6.31)] {
            let throughput = scaled(n, serial, coherency);
            assert!((throughput - expect).abs() < 0.006, "{n} machines: {throughput}");
        }
        assert_eq!(best_number(serial, coherency, 1_000), 31);
        // Without a coherency cost this is Amdahl's law, and more machines always help.
        assert!((scaled(7, serial, Decimal::ZERO) - speedup(7, serial)).abs() < 1e-12);
        assert_eq!(best_number(serial, Decimal::ZERO, 1_000), 1_000);
    }
}

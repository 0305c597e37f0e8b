//! Load skew across nodes, as a coefficient of variation (CV).
//!
//! The CV is the standard deviation divided by the mean. The nodes are the whole population, so the variance divides by
//! n. If a good hash places n keys on N equal nodes, each node's count is binomial with mean n/N and variance n/N·(1 −
//! 1/N), which gives a CV of √((N − 1)/n).

/// Returns the CV of the loads in parts per million. Each load is divided by its node's weight, so proportional loads
/// give 0. Ignores nodes of weight 0, and returns 0 if there is no load.
pub fn cv_ppm(loads: &[u64], weights: &[u16]) -> u32 {
    let relative = || {
        let both = loads.iter().zip(weights).filter(|&(_, &weight)| weight > 0);
        both.map(|(&load, &weight)| load as f64 / f64::from(weight))
    };
    let n = relative().count() as f64;
    let mean = relative().sum::<f64>() / n;
    if n == 0.0 || mean == 0.0 {
        return 0;
    }
    let variance = relative().map(|load| (load - mean) * (load - mean)).sum::<f64>() / n;
    libm::round(variance.sqrt() / mean * 1e6) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cv_matches_its_definition() {
        let table: [(&[u64], &[u16], u32); 7] = [
            (&[5, 5, 5], &[1, 1, 1], 0),
            (&[10, 20], &[1, 2], 0),
            (&[0, 10], &[1, 1], 1_000_000),
            (&[0, 0, 0, 10], &[1; 4], 1_732_051),
            (&[2, 4, 4, 4, 5, 5, 7, 9], &[1; 8], 400_000),
            (&[0, 0], &[1, 1], 0),
            (&[], &[], 0),
        ];
        for (loads, weights, expect) in table {
            assert_eq!(cv_ppm(loads, weights), expect, "{loads:?} {weights:?}");
        }
    }
}

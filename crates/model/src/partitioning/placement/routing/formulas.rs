//! Closed forms for request routing: hop counts and stale routing tables. [`crate::partitioning::placement::routing`] has the
//! simulation.

use crate::partitioning::placement::routing::Route;

/// Returns the mean hops per request while all routing tables are current. With [`Route::AnyNode`], all but one of the
/// `n_nodes` forward the request.
pub fn steady_state_hops(route: Route, n_nodes: u16) -> f64 {
    match route {
        Route::AnyNode => 2.0 - 1.0 / f64::from(n_nodes),
        Route::Tier => 2.0,
        Route::Client => 1.0,
    }
}

/// Returns the share of a routing table's entries that are stale. Each minute, `moves_per_min` random shards out of
/// `n_shards` move to a random other node, and the table is refreshed only every `refresh_s`.
///
/// A shard that moves at rate μ is elsewhere after a time a with probability (1 − 1/N)(1 − e^(−μaN/(N − 1))), allowing
/// for moves back. The table's age is uniform between 0 and T.
///
/// Averaging over the age, with x = μTN/(N − 1), gives (1 − 1/N)(1 − (1 − e^(−x))/x).
pub fn stale_share(moves_per_min: u16, n_shards: u16, refresh_s: u16, n_nodes: u16) -> f64 {
    let n_moves = f64::from(moves_per_min) / 60.0 / f64::from(n_shards) * f64::from(refresh_s);
    let n_nodes = f64::from(n_nodes);
    let x = n_moves * n_nodes / (n_nodes - 1.0);
    if x == 0.0 { 0.0 } else { (1.0 - 1.0 / n_nodes) * (1.0 + libm::expm1(-x) / x) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn closed_forms_match_known_values() {
        assert_eq!(steady_state_hops(Route::AnyNode, 10), 1.9);
        assert_eq!(steady_state_hops(Route::AnyNode, 2), 1.5);
        // x = 1, and one of two nodes: (1 − (1 − 1/e))/2 = 1/(2e).
        assert!((stale_share(60, 120, 60, 2) - libm::exp(-1.0) / 2.0).abs() < 1e-15);
        assert_eq!(stale_share(0, 60, 60, 5), 0.0);
        assert_eq!(stale_share(60, 60, 0, 5), 0.0);
        // Rare moves: μT/2, however many nodes there are.
        for n_nodes in [2, 10, 100] {
            assert!((stale_share(1, 1_000, 60, n_nodes) - 0.0005).abs() < 1e-6);
        }
    }
}

//! What can be said about a run: the guarantees that it keeps, the causes of its anomalies, and the shortest run that
//! violates a guarantee.

pub mod checks;
pub mod consistency;
pub mod counterexample;
pub mod explain;
pub mod explore;
pub mod fault_state;
pub mod leadership;

//! Partitioning: the [`placement`] of keys on shards and nodes, and a running key-value [`store`] on a ring.

pub mod load_skew;
pub mod placement;
pub mod store;

//! Self-contained subjects that need no cluster simulator, each with its simulation and its formulas.

pub mod alerting;
pub mod caching;
pub mod capacity;
pub mod delivery_semantics;
pub mod error_codes;
pub mod estimates;
pub mod kubernetes;
pub mod logical_time;
pub mod queueing;
pub mod replication_log;
pub mod retry_storm;
pub mod storage;
pub mod throughput;
pub mod two_phase_commit;

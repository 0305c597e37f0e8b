//! Partitioning (sharding): how keys map to shards and shards to nodes, and what moves when nodes join or leave.
//!
//! A *shard* (also called a partition) is a subset of the data. Every key belongs to exactly one shard, and every shard
//! to one node. Results are pure functions of keys and settings; only [`overload`] and [`routing`] model time.
//!
//! A million keys are stored as one byte buffer with offsets ([`keys`]) and are never copied. Each step from keys to a
//! visualisation is a resumable [`Job`](crate::job::Job): generating keys, distributing a day's requests, assigning
//! keys to shards, salting and querying. A job's result does not depend on how it is sliced, and the tests check this
//! for each. All sums are exact integers: requests are distributed with the rounding error carried forward, and shard
//! loads add up to the total. Node loads are sums of shard loads, so changing the number of nodes reassigns no key.
//!
//! Suggested reading order:
//!
//! - Shared: [`keys`] (compact key storage) and [`hash`] (the hash function).
//! - An introduction: [`example`] (twelve keys on four servers).
//! - Partitioning: [`dataset`] (generated keys), [`key_import`] (the user's own keys), [`access`] (request
//!   frequencies), [`strategy`] (key to shard), [`load`] (load per node), [`salt`] (salting hot keys), [`fan_out`]
//!   (shards per query) and [`sizing`] (number of shards).
//! - Rebalancing: [`ring`], [`rendezvous`] and [`jump`] (three ways to map a hash to a node), and [`rebalance`] (seven
//!   schemes, and what each moves).
//! - Behaviour over time: [`overload`] (automatic rebalancing under load) and [`routing`] (request routing while shards
//!   move).

pub mod access;
pub mod dataset;
pub mod example;
pub mod fan_out;
pub mod formulas;
pub mod hash;
pub mod jump;
pub mod key_import;
pub mod keys;
pub mod load;
pub mod overload;
pub mod rebalance;
pub mod rendezvous;
pub mod ring;
pub mod routing;
pub mod salt;
pub mod shuffle;
pub mod sizing;
pub mod strategy;
pub mod timestamps;

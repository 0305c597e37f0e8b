//! The cluster simulator. [`world`] runs a [`protocol`] over a [`network`] through the steps of a [`scenario`], and leaves a
//! [`trace`] with the clients' [`history`].

pub mod bench_workload;
pub mod closed_loop;
pub mod cluster;
pub(crate) mod controller;
pub(crate) mod event_queue;
pub mod history;
pub mod latency;
pub mod network;
pub mod protocol;
pub mod random_faults;
pub mod run_file;
pub mod scenario;
pub mod trace;
pub mod world;

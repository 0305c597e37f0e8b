//! Runs that were recorded on PostgreSQL, Valkey, etcd and Riak: the tab "On a real system", and named configurations.
//!
//! [`recording`] parses the files in `validation/recordings/`, and [`catalogue`] describes those that the labs show.
//! `replay` converts one into a trace for the cluster renderer, and `player` draws it. All four are in a chunk of their
//! own, which `tab` fetches when the user opens the tab. [`named_configs`] makes the model behave like a product.

pub mod catalogue;
pub mod named_configs;
mod player;
pub mod recording;
mod replay;
pub mod tab;

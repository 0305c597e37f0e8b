//! Runs users' server programs in Faultline's simulator, and judges them against challenges.
//!
//! ```text
//! source ─▶ JsCluster ─▶ simulated runs ─judge─▶ what the clients observed ─▶ verdict
//! ```
//!
//! A program is written in [`javascript`], and becomes an ordinary protocol of the simulator. So one judge and one
//! [`search`] serve both programs and protocols written in Rust:
//!
//! ```
//! use faultline_model::protocols::raft::Raft;
//! use faultline_script::challenges::by_name;
//!
//! let challenge = by_name("raft").expect("a challenge has this id");
//! let checked = challenge.play(&Raft::new(5), challenge.breaking_steps())?;
//! assert_eq!(checked.failure, None);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`challenges`] has the exercises, each with a starter program that works until a fault occurs.
//!
//! A URL can carry a program, so programs are untrusted. A program can access only its own server. Its work, memory,
//! messages and timers are limited, and exceeding a limit is an error with the line and the fix. In the browser,
//! programs run in a Web Worker (`crates/script-worker`), which the page calls through [`rpc`].

pub mod challenges;
mod characters;
mod error;
pub mod javascript;
mod judge;
mod random_runs;
pub mod rpc;
pub mod search;
pub mod transcript;

pub use error::ScriptError;

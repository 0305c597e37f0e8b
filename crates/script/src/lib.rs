//! A sandboxed scripting language for replication protocols, with challenges and a counterexample search.
//!
//! ```text
//! source ─parse─▶ Program ─ScriptedCluster─▶ simulated servers ─search─▶ counterexample
//! ```
//!
//! ```
//! use faultline_script::challenges::CHALLENGES;
//!
//! let program = r#"
//!     function write(key, value) { disk[key] = value; reply("saved") }
//!     function read(key) { reply(disk[key]) }
//! "#;
//! let first = &CHALLENGES[0];
//! let checked = first.play(&first.servers(program)?, first.breaking_steps())?;
//! let failure = checked.trouble.expect("server B never receives the value");
//! assert_eq!(failure.to_string(), "x is 1 at r0, and nothing at r1");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The language is a small subset of JavaScript ([`parse`]) with built-ins for servers ([`runtime`]). A
//! [`ScriptedCluster`] is an ordinary protocol, so the simulator, the checks and the counterexample search accept it
//! unchanged. [`challenges`] has the exercises, each with a starter script that works until a fault occurs.
//!
//! A URL can carry a script, so scripts are untrusted. A script can access only its server's disk and memory. Every
//! step, message, timer and stored value is counted, and exceeding a limit gives an error with the line and the fix. In
//! the browser, scripts run in a Web Worker (`crates/script-worker`), which the page calls through [`rpc`].
//!
//! The parser and interpreter are hand-written, because existing embeddable languages are ten times as large in a
//! browser or cannot be interrupted. The language has no classes, exceptions, fractional numbers or multi-line strings.

mod ast;
pub mod challenges;
mod deprecated;
pub mod error;
pub mod highlight;
mod interpreter;
mod lexer;
pub mod parse;
pub mod rpc;
pub mod runtime;
pub mod search;
pub mod transcript;
pub mod value;

pub use deprecated::*;
pub use error::ScriptError;
pub use runtime::{ScriptedCluster, Writers};

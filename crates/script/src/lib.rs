//! What a server does, written in ten lines, and the run that breaks it.
//!
//! ```text
//! text ─parse─▶ Program ─Scripted─▶ servers of the simulator ─hunt─▶ the run that breaks the promise
//! ```
//!
//! ```
//! use faultline_script::{Scripted, ladder::LADDER};
//!
//! let program = r#"
//!     function write(key, value) { disk[key] = value; reply("saved") }
//!     function read(key) { reply(disk[key]) }
//! "#;
//! let first = &LADDER[0];
//! let played = first.play(&first.servers(program)?, first.breaks())?;
//! let trouble = played.trouble.expect("server B never hears of the value");
//! assert_eq!(trouble.to_string(), "x is 1 at r0, and nothing at r1");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The language is a small part of JavaScript ([`parse`]), with the words of a server ([`server`]). A program reaches
//! nothing else, and everything that it does has a limit ([`turn`]), so that a link can carry a stranger's program.
//! [`ladder`] has challenges, each with a program that works until something breaks.
//!
//! The language is our own because those that exist weigh ten times as much in a browser, or cannot be stopped. What is
//! left out: classes, exceptions, parts of numbers, and texts that span lines.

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
pub use error::Fault;
pub use runtime::{Scripted, Writers};

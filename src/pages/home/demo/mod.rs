//! The home page demo: Ana writes and Ben reads one value that three servers replicate.
//!
//! A [`DemoRun`] is extracted from a simulator run, and [`demo_view`] draws it at a given time. Drawing is pure, so the
//! first frame is prerendered.
//!
//! Each client is drawn with its own link to every server. To make that true of the simulation, each client has a
//! coordinator that stores no data and is drawn as part of the client.

mod draw;
mod scenario;
pub mod view;

pub use draw::demo_view;
pub use scenario::{DemoRun, DemoSettings};

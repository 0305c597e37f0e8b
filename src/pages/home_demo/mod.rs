//! A run as a picture with people: Ana writes, Ben reads, and servers keep copies of one value.
//!
//! A [`Plan`] is what happened between them, taken from a run of the simulator; [`Picture`] draws it at a time, and
//! `ui::play::time` lets the time pass. Drawing is pure, so the first frame stands in the page's HTML.
//!
//! The picture folds the coordinator into its client: who asks three servers is drawn with a cable to each. For that
//! the coordinators are two replicas that keep no copy themselves, one beside each person, so that nothing is made up.

mod draw;
mod layout;
mod scenario;
pub mod view;

pub use draw::Picture;
pub use scenario::{Plan, Scenario};

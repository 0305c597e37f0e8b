//! A live run: an open-ended run in which clients keep writing and reading, so that every injected fault has a visible
//! effect on them.
//!
//! Most stories and goals are live runs, and so is Play's opening scene. Ana writes 1, 2, 3 and so on, and Ben reads
//! after each write, for as long as the page is open.
//!
//! ```text
//! settings, actions, time ──simulate──▶ RunViewModel ──at(t)──▶ cluster view, history chart, caption
//!                          per lab                               shared by all labs
//! ```
//!
//! A live run is an ordinary simulator run with closed-loop clients ([`faultline_model::sim::closed_loop`]). They are part
//! of the simulation because their request times are not known in advance: each waits for a response before its next
//! request, and a changed setting applies from the next request on. An injected fault is a timed step, and a changed
//! setting is a timed change (`set=`). Both are in the URL, so a live run is as deterministic as any other and replays
//! from its URL. A lab may instead have a change [start a new run](crate::settings::setting::Timing::NewRun).
//! Each user action recomputes the run from the start; `run_cache` hides that latency.

pub mod counters;
pub(super) mod counts;
pub(super) mod explanations;
pub(super) mod fingerprint;
pub(super) mod replica_logs;
pub(super) mod report;
pub mod run_cache;
pub(super) mod side_by_side;
pub mod unaided;

//! Spaced repetition scheduling with FSRS, computed from the review log.
//!
//! The algorithm is FSRS-6 (the `fsrs` crate, with its default parameters). A card's memory state has a *stability*,
//! the number of days after which the probability of recall falls to 90%, and a *difficulty* from 1 to 10. Each review
//! updates both. A card is due on the day its predicted recall falls to the student's desired retention.
//!
//! Memory states are replayed from the reviews and never stored. So two devices agree once their logs are merged, and
//! an undone review leaves no trace.
//!
//! ```text
//! reviews ──replay──▶ CardMemory ──▶ Schedule at a point in time ──▶ DailyPlan, forecast
//! ```
//!
//! A study day starts at 04:00 local time, using the UTC offset recorded with each review.
//!
//! After a break, overdue cards are spread over several days (`backlog`), and no new cards are introduced until they
//! are done. New cards are interleaved across topics (`new_card_order`).
//!
//! Not implemented: learning steps in minutes (a missed card goes to the end of the day's queue instead), parameter
//! optimisation per student (it needs hundreds of reviews), and interval fuzz, which would make two devices disagree.

mod backlog;
pub mod forecast;
pub mod fsrs_state;
mod new_card_order;
pub mod schedule;
#[cfg(test)]
mod simulation;
mod time_estimate;

pub use faultline_platform::local_date::{Day, LocalTime};
pub use new_card_order::interleave;
pub use schedule::{DailyPlan, Schedule};
pub use time_estimate::estimate_minutes;

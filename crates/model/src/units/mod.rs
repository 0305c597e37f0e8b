//! Exact units: virtual time, decimal numbers, the calendar, identifiers and seeded random streams.

pub mod calendar;
pub mod decimal;
pub mod ids;
pub mod prng;
pub mod tick;

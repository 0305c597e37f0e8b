//! Rounds estimates to the precision that they justify, without moving them across the limit that a verdict names.

use faultline_model::units::tick::Tick;
use faultline_platform::format::{exact_duration, exact_percent, fixed, format_thousands};

/// Rounds up to two significant digits, but not past `limit`.
fn round_up(value: u64, limit: u64) -> u64 {
    let unit = 10_u64.pow(value.checked_ilog10().unwrap_or(0).saturating_sub(1));
    let rounded = value.div_ceil(unit) * unit;
    if value <= limit { rounded.min(limit) } else { rounded }
}

/// Rounds an estimated duration up.
pub fn round_duration(time: Tick) -> Tick {
    Tick(round_up(time.0, 0))
}

/// Formats an estimated duration, rounded up.
pub fn duration(time: Tick) -> String {
    exact_duration(round_duration(time))
}

/// Formats an estimated duration, rounded up but on the same side of `limit`.
pub fn duration_against(time: Tick, limit: Tick) -> String {
    exact_duration(Tick(round_up(time.0, limit.0)))
}

/// Formats an estimated share as a percentage, rounded up but on the same side of `limit_ppm`.
pub fn percent_against(ppm: u32, limit_ppm: u32) -> String {
    match ppm {
        0..=1 => "under 0.0001\u{a0}%".to_owned(),
        _ => exact_percent(round_up(ppm.into(), limit_ppm.into()) as u32),
    }
}

/// Formats a number of requests a second, with a decimal below ten.
pub fn load(per_second: f64) -> String {
    if per_second < 10.0 { fixed(per_second, 1) } else { format_thousands(per_second as u64) }
}

//! A run's default playback speed, in simulated microseconds per second.

use faultline_model::units::tick::Tick;

/// Target duration of a run at its default speed, in seconds.
const SECONDS: u64 = 8;

/// Returns the speed at which a run lasts about [`SECONDS`].
pub fn default_speed(end: Tick) -> u64 {
    round_speeds().find(|speed| speed * SECONDS >= end.0).unwrap_or(SPEED_MAX)
}

const SPEED_MAX: u64 = 1_000_000_000_000;

fn round_speeds() -> impl Iterator<Item = u64> {
    (1..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power))).chain([SPEED_MAX])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_lasts_about_eight_seconds_at_its_default_speed() {
        for end_us in [100, 12_000, 83_000, 1_000_000, 60_000_000, 30 * Tick::DAY.0] {
            let speed = default_speed(Tick(end_us));
            let seconds = end_us as f64 / speed as f64;
            assert!(speed == 10 || (3.1..=8.0).contains(&seconds), "{end_us} µs last {seconds} s");
        }
    }
}

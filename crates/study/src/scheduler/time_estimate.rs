//! Estimates how long a study session takes, from the student's own answer times.

use crate::progress::Progress;

/// Milliseconds per card until the student has answered enough cards.
const DEFAULT_CARD_MS: u64 = 25_000;
/// Number of samples needed to use the student's own time.
const N_SAMPLES_MIN: usize = 50;
/// Number of most recent samples used.
const N_SAMPLES_MAX: usize = 200;
/// Plausible time between two answers. Shorter gaps come from an import or an exam, and longer ones are pauses.
const PLAUSIBLE_GAP_MS: std::ops::Range<u64> = 2_000..300_000;

/// Estimates the minutes that `n_cards` take. The minimum is one.
pub fn estimate_minutes(progress: &Progress, n_cards: usize) -> u64 {
    ((n_cards as u64 * card_ms(progress) + 30_000) / 60_000).max(1)
}

/// Returns the student's median time between answers, in milliseconds.
fn card_ms(progress: &Progress) -> u64 {
    let mut times: Vec<u64> = Vec::new();
    for pair in progress.reviews().windows(2).rev() {
        let time = pair[1].at - pair[0].at;
        if PLAUSIBLE_GAP_MS.contains(&time) && pair.iter().all(|review| review.rating.is_some()) {
            times.insert(times.partition_point(|before| *before <= time), time);
        }
        if times.len() == N_SAMPLES_MAX {
            break;
        }
    }
    if times.len() < N_SAMPLES_MIN { DEFAULT_CARD_MS } else { times[times.len() / 2] }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a review log whose answers are these numbers of seconds apart.
    fn answers(seconds: impl Iterator<Item = u64>) -> Progress {
        let mut at = 1_764_000_000_000;
        let line = |(nth, seconds): (usize, u64)| {
            at += seconds * 1_000;
            format!("card-{nth},{at},good,choice,,0\n")
        };
        let text: String = seconds.enumerate().map(line).collect();
        Progress::parse(&format!("faultline-progress,2\n{text}")).expect("the text is a progress file").0
    }

    #[test]
    fn the_students_own_time_is_used_once_there_are_enough_samples() {
        assert_eq!(estimate_minutes(&Progress::default(), 14), 6);
        assert_eq!(estimate_minutes(&Progress::default(), 1), 1);
        assert_eq!(estimate_minutes(&answers([12; 40].into_iter()), 14), 6, "too few samples");
        assert_eq!(estimate_minutes(&answers([12; 60].into_iter()), 14), 3);
        // Pauses and imported answers are ignored.
        let mixed = (0..180).map(|nth| [12, 0, 9_000][nth % 3]);
        assert_eq!(estimate_minutes(&answers(mixed), 14), 3);
    }
}

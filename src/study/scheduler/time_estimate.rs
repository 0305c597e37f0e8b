//! How long cards take, by the student's own answers.

use crate::study::progress::Progress;

/// For a student who has not answered enough cards to tell, in milliseconds.
const USUAL_MS: u64 = 25_000;
/// From so many answers on, the student's own time counts.
const N_ENOUGH: usize = 50;
/// How many of the latest answers count.
const N_LATEST: usize = 200;
/// Two answers that are closer came from a file or an exam; between two that are further apart was a pause.
const BETWEEN_MS: std::ops::Range<u64> = 2_000..300_000;

/// The minutes that so many cards take, at least one.
pub fn minutes(progress: &Progress, n_cards: usize) -> u64 {
    ((n_cards as u64 * card_ms(progress) + 30_000) / 60_000).max(1)
}

/// The student's median time from answer to answer.
fn card_ms(progress: &Progress) -> u64 {
    let mut times: Vec<u64> = Vec::new();
    for pair in progress.reviews().windows(2).rev() {
        let time = pair[1].at - pair[0].at;
        if BETWEEN_MS.contains(&time) && pair.iter().all(|review| review.rating.is_some()) {
            times.insert(times.partition_point(|before| *before <= time), time);
        }
        if times.len() == N_LATEST {
            break;
        }
    }
    if times.len() < N_ENOUGH { USUAL_MS } else { times[times.len() / 2] }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Answers so many seconds apart.
    fn answers(seconds: impl Iterator<Item = u64>) -> Progress {
        let mut at = 1_764_000_000_000;
        let line = |(nth, seconds): (usize, u64)| {
            at += seconds * 1_000;
            format!("card-{nth},{at},good,choice,,0\n")
        };
        let text: String = seconds.enumerate().map(line).collect();
        Progress::parse(&format!("faultline-progress,2\n{text}")).expect("answers").0
    }

    #[test]
    fn a_card_takes_the_students_own_time_once_that_is_known() {
        assert_eq!(minutes(&Progress::default(), 14), 6);
        assert_eq!(minutes(&Progress::default(), 1), 1);
        assert_eq!(minutes(&answers([12; 40].into_iter()), 14), 6, "too few to tell");
        assert_eq!(minutes(&answers([12; 60].into_iter()), 14), 3);
        // Pauses and imported answers say nothing.
        let mixed = (0..180).map(|nth| [12, 0, 9_000][nth % 3]);
        assert_eq!(minutes(&answers(mixed), 14), 3);
    }
}

//! Probabilities that a code corrects, detects or misses an error, over all patterns of a given number of flipped bits.
//!
//! Check bits can flip like any other. For the small codes every pattern is counted exactly, since the decoder's result
//! depends only on an 8-bit sum (`counts`). CRC-32 and Reed–Solomon are exact up to their guaranteed number of bits.
//! Beyond that, random patterns are sampled, with a confidence interval.

use crate::statistics::confidence::Proportion;
use crate::topics::error_codes::{CheckOutcome, Code, Codeword, N_BITS, crc, hamming};
use crate::units::prng::{SimRng, stream};
use rand_xoshiro::rand_core::Rng;

/// Number of random error patterns sampled when exact counting is not possible.
const N_SAMPLED: u32 = 10_000;

/// The check bytes of the Reed–Solomon code. Repairing an erasure takes one, and repairing an error takes two.
const N_CHECK_BYTES: u32 = 4;

/// A fraction of all error patterns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fraction {
    /// Counted exactly, or guaranteed by the code.
    Exact(f64),
    Sampled(Proportion),
}

/// Fractions of all error patterns that lead to each outcome.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OutcomeRates {
    /// The error is corrected.
    pub corrected: Fraction,
    /// The error is detected but not corrected.
    pub detected: Fraction,
    /// The receiver accepts a wrong message.
    pub silent_corruption: Fraction,
}

/// Returns the outcome rates when the last `n_lost` message bytes are erased and `n_flips` (at least 1) of the other
/// bits flip.
pub fn outcome_rates(code: Code, message: u64, n_flips: u32, n_lost: u32) -> OutcomeRates {
    if n_lost > 0 && code != Code::ReedSolomon {
        return always(CheckOutcome::Detected);
    }
    match code {
        Code::ReedSolomon if 2 * n_flips + n_lost <= N_CHECK_BYTES => always(CheckOutcome::Repaired),
        Code::ReedSolomon if n_lost > N_CHECK_BYTES => always(CheckOutcome::Detected),
        Code::ReedSolomon => sampled(code, message, n_flips, n_lost),
        Code::Parity if n_flips % 2 == 1 => always(CheckOutcome::Detected),
        Code::Parity => always(CheckOutcome::Undetected),
        Code::Sum => counted(&counts(sum_effects(message), n_flips, u8::wrapping_add), sum_outcome),
        Code::Hamming => {
            let syndromes = counts(hamming_effects(), n_flips, |a, b| a ^ b);
            counted(&syndromes, |syndrome| hamming_outcome(syndrome, n_flips))
        }
        Code::Crc if n_flips < crc::DISTANCE => always(CheckOutcome::Detected),
        Code::Crc => sampled(code, message, n_flips, 0),
    }
}

fn always(outcome: CheckOutcome) -> OutcomeRates {
    exact(|other| if other == outcome { 1.0 } else { 0.0 })
}

fn sum_outcome(difference: u8) -> CheckOutcome {
    if difference == 0 { CheckOutcome::Undetected } else { CheckOutcome::Detected }
}

fn hamming_outcome(syndrome: u8, n_flips: u32) -> CheckOutcome {
    let is_odd = n_flips % 2 == 1;
    if n_flips == 1 {
        CheckOutcome::Repaired
    } else if !is_odd && syndrome == 0 {
        CheckOutcome::Undetected
    } else if is_odd && u32::from(syndrome) <= hamming::POSITIONS {
        CheckOutcome::Miscorrected
    } else {
        CheckOutcome::Detected
    }
}

fn exact(fraction: impl Fn(CheckOutcome) -> f64) -> OutcomeRates {
    OutcomeRates {
        corrected: Fraction::Exact(fraction(CheckOutcome::Repaired)),
        detected: Fraction::Exact(fraction(CheckOutcome::Detected)),
        silent_corruption: Fraction::Exact(fraction(CheckOutcome::Undetected) + fraction(CheckOutcome::Miscorrected)),
    }
}

/// Returns, for each bit, how flipping it changes the difference between the computed and the received checksum.
fn sum_effects(message: u64) -> impl Iterator<Item = u8> {
    let effect = |bits: u64, at: u32| match (1 << (at % 8), bits >> at & 1) {
        (value, 0) => value,
        (value, _) => 0_u8.wrapping_sub(value),
    };
    let check = u64::from(Code::Sum.check(message));
    (0..N_BITS).map(move |at| effect(message, at)).chain((0..8).map(move |at| effect(!check, at)))
}

/// Returns each bit's position in the Hamming code; the overall parity bit has position 0.
fn hamming_effects() -> impl Iterator<Item = u8> {
    0..=hamming::POSITIONS as u8
}

/// Counts, for each possible sum, the subsets of `n_flips` effects that add up to it.
fn counts(effects: impl Iterator<Item = u8>, n_flips: u32, add: fn(u8, u8) -> u8) -> [f64; 256] {
    let mut counts = vec![[0.0; 256]; n_flips as usize + 1];
    counts[0][0] = 1.0;
    for effect in effects {
        for n in (1..counts.len()).rev() {
            let (fewer, more) = counts.split_at_mut(n);
            for (sum, ways) in (0..=u8::MAX).zip(fewer[n - 1]) {
                more[0][usize::from(add(sum, effect))] += ways;
            }
        }
    }
    counts[n_flips as usize]
}

fn counted(counts: &[f64; 256], outcome: impl Fn(u8) -> CheckOutcome) -> OutcomeRates {
    let all: f64 = counts.iter().sum();
    exact(|wanted| {
        let ways = (0..=u8::MAX).zip(counts).filter(|(sum, _)| outcome(*sum) == wanted);
        ways.map(|(_, ways)| ways).sum::<f64>() / all
    })
}

fn sampled(code: Code, message: u64, n_flips: u32, n_lost: u32) -> OutcomeRates {
    let mut rng = stream(1, "codes", "flips");
    let [mut repaired, mut detected, mut corrupted] = [Proportion { hits: 0, trials: N_SAMPLED }; 3];
    for _ in 0..N_SAMPLED {
        let flips = random_flips(&mut rng, code, n_flips, n_lost);
        let (outcome, _) = code.transmit(message, flips, n_lost);
        let share = match outcome {
            CheckOutcome::Unchanged | CheckOutcome::Repaired => &mut repaired,
            CheckOutcome::Detected => &mut detected,
            CheckOutcome::Undetected | CheckOutcome::Miscorrected => &mut corrupted,
        };
        share.hits += 1;
    }
    OutcomeRates {
        corrected: Fraction::Sampled(repaired),
        detected: Fraction::Sampled(detected),
        silent_corruption: Fraction::Sampled(corrupted),
    }
}

/// Draws `n_flips` different bits of a block, outside its erased bytes.
fn random_flips(rng: &mut SimRng, code: Code, n_flips: u32, n_lost: u32) -> Codeword {
    // The lowest bits belong to the last bytes, which are erased.
    let first = u64::from(8 * n_lost);
    let n_bits = u64::from(N_BITS + code.n_check()) - first;

    let mut flips = Codeword::default();
    while flips.message.count_ones() + flips.check.count_ones() < n_flips {
        match first + rng.next_u64() % n_bits {
            bit @ 0..64 => flips.message |= 1 << bit,
            bit => flips.check |= 1 << (bit - 64),
        }
    }
    flips
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::topics::error_codes::CODES;

    const SENT: u64 = u64::from_be_bytes(*b"Pay $100");

    fn value(fraction: Fraction) -> f64 {
        match fraction {
            Fraction::Exact(value) => value,
            Fraction::Sampled(share) => share.value().up,
        }
    }

    /// Calls `each` with every way to flip `n` of the bits from `from` onwards.
    fn for_each_pattern(n: u32, from: u32, bits: u32, flips: Codeword, each: &mut dyn FnMut(Codeword)) {
        if n == 0 {
            return each(flips);
        }
        for bit in from..bits {
            let flips = match bit {
                0..64 => Codeword { message: flips.message | 1 << bit, ..flips },
                _ => Codeword { check: flips.check | 1 << (bit - 64), ..flips },
            };
            for_each_pattern(n - 1, bit + 1, bits, flips, each);
        }
    }

    #[test]
    fn hamming_miscorrects_76_percent_of_triple_bit_errors() {
        let rates = outcome_rates(Code::Hamming, SENT, 3, 0);
        assert!((value(rates.silent_corruption) - 0.760).abs() < 5e-4, "{rates:?}");
    }

    #[test]
    fn rates_match_exhaustive_enumeration() {
        for (code, n_flips) in CODES.into_iter().flat_map(|code| (1..=3).map(move |n| (code, n))) {
            let [mut n, mut repaired, mut corrupted] = [0_u32; 3];
            for_each_pattern(n_flips, 0, N_BITS + code.n_check(), Codeword::default(), &mut |flips| {
                let outcome = code.transmit(SENT, flips, 0).0;
                n += 1;
                repaired += u32::from(outcome == CheckOutcome::Repaired);
                corrupted += u32::from(outcome.is_silent_corruption());
            });
            let rates = outcome_rates(code, SENT, n_flips, 0);
            for (fraction, hits) in [(rates.corrected, repaired), (rates.silent_corruption, corrupted)] {
                let share = f64::from(hits) / f64::from(n);
                let is_close = match fraction {
                    Fraction::Exact(value) => (value - share).abs() < 1e-12,
                    Fraction::Sampled(sample) => {
                        let (low, high) = sample.interval95();
                        low.up <= share && share <= high.up
                    }
                };
                assert!(is_close, "{code:?}, {n_flips} flips: {fraction:?}, not {share}");
            }
        }
    }
}

//! Probabilities that a code corrects, detects or misses an error, over all patterns of a given number of flipped bits.
//!
//! Check bits can flip like any other. For the small codes every pattern is counted exactly, since the decoder's result
//! depends only on an 8-bit sum (`counts`). CRC-32 and Reed–Solomon are exact up to their guaranteed number of bits.
//! Beyond that, random patterns are sampled, with a confidence interval.

use crate::error_codes::{Block, CheckOutcome, Code, N_BITS, crc, hamming};
use crate::maths::confidence::Share;
use crate::prng::stream;
use rand_xoshiro::rand_core::Rng;

/// Number of random error patterns sampled when exact counting is not possible.
pub const N_SAMPLED: u32 = 10_000;

/// A fraction of all error patterns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Part {
    /// Counted exactly, or guaranteed by the code.
    Exact(f64),
    Sampled(Share),
}

/// Fractions of all error patterns that lead to each outcome.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Parts {
    /// The error is corrected.
    pub repaired: Part,
    /// The error is detected but not corrected.
    pub noticed: Part,
    /// Silent corruption: the receiver accepts a wrong message.
    pub fooled: Part,
}

/// Returns the outcome rates when the last `n_lost` message bytes are erased and `n_flips` (at least 1) of the other
/// bits flip.
pub fn parts(code: Code, message: u64, n_flips: u32, n_lost: u32) -> Parts {
    let always = |outcome| exact(|other| if other == outcome { 1.0 } else { 0.0 });
    match code {
        Code::ReedSolomon if 2 * n_flips + n_lost <= 4 => always(CheckOutcome::Repaired),
        Code::ReedSolomon if n_lost > 4 => always(CheckOutcome::Noticed),
        Code::ReedSolomon => sampled(code, message, n_flips, n_lost),
        _ if n_lost > 0 => always(CheckOutcome::Noticed),
        Code::Parity if n_flips % 2 == 1 => always(CheckOutcome::Noticed),
        Code::Parity => always(CheckOutcome::Unnoticed),
        Code::Sum => counted(&counts(sum_effects(message), n_flips, u8::wrapping_add), |sum| match sum {
            0 => CheckOutcome::Unnoticed,
            _ => CheckOutcome::Noticed,
        }),
        Code::Hamming => counted(&counts(hamming_effects(), n_flips, |a, b| a ^ b), |place| match place {
            _ if n_flips == 1 => CheckOutcome::Repaired,
            0 if n_flips.is_multiple_of(2) => CheckOutcome::Unnoticed,
            place if n_flips % 2 == 1 && u32::from(place) <= hamming::PLACES => CheckOutcome::Misrepaired,
            _ => CheckOutcome::Noticed,
        }),
        Code::Crc if n_flips < crc::DISTANCE => always(CheckOutcome::Noticed),
        Code::Crc => sampled(code, message, n_flips, 0),
    }
}

fn exact(part: impl Fn(CheckOutcome) -> f64) -> Parts {
    Parts {
        repaired: Part::Exact(part(CheckOutcome::Repaired)),
        noticed: Part::Exact(part(CheckOutcome::Noticed)),
        fooled: Part::Exact(part(CheckOutcome::Unnoticed) + part(CheckOutcome::Misrepaired)),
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
    0..=hamming::PLACES as u8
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

fn counted(counts: &[f64; 256], outcome: impl Fn(u8) -> CheckOutcome) -> Parts {
    let all: f64 = counts.iter().sum();
    exact(|wanted| {
        let ways = (0..=u8::MAX).zip(counts).filter(|(sum, _)| outcome(*sum) == wanted);
        ways.map(|(_, ways)| ways).sum::<f64>() / all
    })
}

fn sampled(code: Code, message: u64, n_flips: u32, n_lost: u32) -> Parts {
    let mut luck = stream(1, "codes", "flips");
    // The lowest bits belong to the last bytes, which are erased.
    let first = u64::from(8 * n_lost);
    let n_bits = u64::from(N_BITS + code.n_check()) - first;
    let mut flips = || {
        let mut flips = Block::default();
        while flips.message.count_ones() + flips.check.count_ones() < n_flips {
            match first + luck.next_u64() % n_bits {
                bit @ 0..64 => flips.message |= 1 << bit,
                bit => flips.check |= 1 << (bit - 64),
            }
        }
        flips
    };
    let [mut repaired, mut noticed, mut fooled] = [Share { hits: 0, trials: N_SAMPLED }; 3];
    for _ in 0..N_SAMPLED {
        let share = match code.judge(message, flips(), n_lost).0 {
            CheckOutcome::Unchanged | CheckOutcome::Repaired => &mut repaired,
            CheckOutcome::Noticed => &mut noticed,
            CheckOutcome::Unnoticed | CheckOutcome::Misrepaired => &mut fooled,
        };
        share.hits += 1;
    }
    Parts { repaired: Part::Sampled(repaired), noticed: Part::Sampled(noticed), fooled: Part::Sampled(fooled) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error_codes::CODES;

    const SENT: u64 = u64::from_be_bytes(*b"Pay $100");

    fn value(part: Part) -> f64 {
        match part {
            Part::Exact(value) => value,
            Part::Sampled(share) => share.value().up,
        }
    }

    /// Calls `each` with every way to flip `n` of the bits from `from` onwards.
    fn ways(n: u32, from: u32, bits: u32, flips: Block, each: &mut dyn FnMut(Block)) {
        if n == 0 {
            return each(flips);
        }
        for bit in from..bits {
            let flips = match bit {
                0..64 => Block { message: flips.message | 1 << bit, ..flips },
                _ => Block { check: flips.check | 1 << (bit - 64), ..flips },
            };
            ways(n - 1, bit + 1, bits, flips, each);
        }
    }

    #[test]
    fn memory_repairs_three_changed_bits_wrongly_in_76_percent_of_all_ways() {
        let parts = parts(Code::Hamming, SENT, 3, 0);
        assert!((value(parts.fooled) - 0.760).abs() < 5e-4, "{parts:?}");
    }

    #[test]
    fn what_is_counted_or_sampled_agrees_with_trying_all_ways() {
        for (code, n_flips) in CODES.into_iter().flat_map(|code| (1..=3).map(move |n| (code, n))) {
            let [mut n, mut repaired, mut fooled] = [0_u32; 3];
            ways(n_flips, 0, N_BITS + code.n_check(), Block::default(), &mut |flips| {
                let outcome = code.judge(SENT, flips, 0).0;
                n += 1;
                repaired += u32::from(outcome == CheckOutcome::Repaired);
                fooled += u32::from(outcome.is_fooled());
            });
            let parts = parts(code, SENT, n_flips, 0);
            for (part, hits) in [(parts.repaired, repaired), (parts.fooled, fooled)] {
                let share = f64::from(hits) / f64::from(n);
                let is_close = match part {
                    Part::Exact(value) => (value - share).abs() < 1e-12,
                    Part::Sampled(sample) => {
                        let (low, high) = sample.interval95();
                        low.up <= share && share <= high.up
                    }
                };
                assert!(is_close, "{code:?}, {n_flips} flips: {part:?}, not {share}");
            }
        }
    }
}

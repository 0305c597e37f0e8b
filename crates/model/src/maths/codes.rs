//! How often a code repairs changed bits, notices them or is fooled, over all ways to change so many bits of a block.
//!
//! A changed check bit counts like any other. For the small codes all ways are counted: what a receiver finds depends
//! only on a sum of 8 bits ([`counts`]). CRC-32 and Reed–Solomon are exact up to as many bits as they promise. Beyond
//! that, random ways are tried.

use crate::error_codes::{Block, CheckOutcome, Code, N_BITS, crc, hamming};
use crate::maths::confidence::Share;
use crate::prng::stream;
use rand_xoshiro::rand_core::Rng;

/// So many random ways are tried where they are not counted.
pub const N_SAMPLED: u32 = 10_000;

/// A part of all ways.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Part {
    /// Counted, or known for all of them.
    Exact(f64),
    Sampled(Share),
}

/// What comes of all ways to change so many bits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Parts {
    pub repaired: Part,
    pub noticed: Part,
    /// The receiver trusts a message that nobody sent.
    pub fooled: Part,
}

/// What comes of a message if its last `n_lost` characters never arrive, and `n_flips` of all other bits change, at
/// least one.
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

/// What each changed bit adds to the sum of a received block, less what it should be.
fn sum_effects(message: u64) -> impl Iterator<Item = u8> {
    let effect = |bits: u64, at: u32| match (1 << (at % 8), bits >> at & 1) {
        (value, 0) => value,
        (value, _) => 0_u8.wrapping_sub(value),
    };
    let check = u64::from(Code::Sum.check(message));
    (0..N_BITS).map(move |at| effect(message, at)).chain((0..8).map(move |at| effect(!check, at)))
}

/// The place of each bit in a block of Hamming's code. The parity bit has none.
fn hamming_effects() -> impl Iterator<Item = u8> {
    0..=hamming::PLACES as u8
}

/// In how many ways so many of these effects add up to each number.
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
    // The lowest bits are those of the last characters.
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

    /// All ways to change `n` of the bits from `from` on.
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

//! Correctly rounded decimal digits of a float, without the standard library's float formatting.
//!
//! A float is m·2^−s for an integer m. Since 2^−s = 5^s·10^−s, the big integer m·5^s has all its decimal digits, which
//! are then rounded half to even. The standard library does the same faster, but costs some 15 kB of code; the tests
//! compare the two.

use std::cmp::Ordering;

/// Nine decimal digits to a limb.
const LIMB: u64 = 1_000_000_000;

/// Rounds a number from 0 to 1 to the form d.ddd·10^e, and returns (dddd, e).
pub(super) fn four_digits(value: f64) -> (u64, i32) {
    let (mantissa, shift) = decompose(value);
    let limbs = to_limbs(mantissa, shift);
    // Rounding depends only on the top two limbs and on whether any non-zero digit follows.
    let first = limbs[limbs.len() - 1];
    let second = limbs[limbs.len() - 2];
    let n_first = first.to_string().len();
    let exponent = (n_first + 9 * (limbs.len() - 1)) as i32 - 1 - shift as i32;
    let unit = 10u64.pow(n_first as u32 + 5);
    let both = first * LIMB + second;
    let head = both / unit;
    let rest = both % unit;
    let has_more_digits = limbs[..limbs.len() - 2].iter().any(|&limb| limb > 0);
    let is_up = match rest.cmp(&(unit / 2)) {
        Ordering::Less => false,
        Ordering::Equal => has_more_digits || head % 2 == 1,
        Ordering::Greater => true,
    };
    match head + u64::from(is_up) {
        10_000 => (1000, exponent + 1),
        digits => (digits, exponent),
    }
}

/// Decomposes a float below 2^53 into the m and s of m·2^−s.
fn decompose(value: f64) -> (u64, u32) {
    const MANTISSA_BITS: u32 = 52;
    let bits = value.to_bits();
    let fraction = bits & ((1 << MANTISSA_BITS) - 1);
    let exponent = (bits >> MANTISSA_BITS) as u32 & 0x7ff;
    match exponent {
        0 => (fraction, 1074),
        _ => (fraction | 1 << MANTISSA_BITS, 1075u32.saturating_sub(exponent)),
    }
}

/// Returns m·5^s as little-endian limbs: at least two, with no leading zero limb unless there are exactly two.
fn to_limbs(m: u64, s: u32) -> Vec<u64> {
    let mut limbs = vec![m % LIMB, m / LIMB];
    let mut left = s;
    while left > 0 {
        // 5^12 is the largest power of 5 below `LIMB`, so the carry fits in one limb.
        let step = left.min(12);
        left -= step;
        let mut carried = 0;
        for limb in &mut limbs {
            let product = *limb * 5u64.pow(step) + carried;
            *limb = product % LIMB;
            carried = product / LIMB;
        }
        limbs.extend((carried > 0).then_some(carried));
    }
    limbs
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng;

    /// Compares with the standard library's digits, which are also exact.
    fn check(value: f64) {
        let text = format!("{value:.3e}");
        let (digits, exponent) = text.split_once('e').expect("scientific");
        let expect = (digits.replace('.', "").parse().expect("digits"), exponent.parse().expect("exponent"));
        assert_eq!(four_digits(value), expect, "{value:e}");
    }

    #[test]
    fn digits_match_the_standard_library() {
        let mut rng = prng::stream(1, "test", "digits");
        for _ in 0..5_000 {
            let share = prng::uniform_53(&mut rng) as f64 / (1u64 << 53) as f64;
            // Sample uniformly in the value, and uniformly in its logarithm down to the subnormals.
            check(share);
            let any = f64::from_bits((share * 1.0f64.to_bits() as f64) as u64);
            check(any);
        }
    }

    #[test]
    fn rounding_is_half_to_even_and_carries() {
        let round = [1.0, 0.5, 0.015_625, 0.007_812_5, 0.046_875, 0.031_25, 0.999_95, 0.999_949_999, 0.099_995];
        let tiny = [f64::MIN_POSITIVE, f64::from_bits(1), 1e-300, 9.999_5e-5, 1e-18, 2.5e-40];
        round.into_iter().chain(tiny).for_each(check);
        assert_eq!((four_digits(0.015_625), four_digits(0.999_96)), ((1562, -2), (1000, 0)));
    }
}

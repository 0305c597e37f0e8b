//! Reed–Solomon (1960): four more characters, which repair any two wrong ones or fill in any four missing ones.
//!
//! Characters count as numbers of a field with 256 elements, where adding is `^`. The check characters are chosen so
//! that four sums over the block are zero: each character times a power of its own `root`. Wrong characters leave sums
//! that are not zero, the syndromes. Each wrong character at a known place can be taken out of them at the cost of one
//! syndrome ([`Syndromes::without`]); if the rest is then zero, these places explain everything. An unknown place costs
//! a second syndrome, because it must be found first.
//!
//! The field, its generator and the roots are those of QR codes (ISO/IEC 18004).

use super::{Block, N_CHARACTERS, Reading};

/// Check characters.
const N_CHECK: usize = 4;
/// All characters of a block.
const N_ALL: usize = N_CHARACTERS as usize + N_CHECK;

/// The powers of 2 in the field.
static POWERS: [u8; 255] = {
    let (mut powers, mut at, mut power) = ([0; 255], 0, 1_u8);
    while at < 255 {
        powers[at] = power;
        power = power << 1 ^ if power >= 128 { 0x1d } else { 0 };
        at += 1;
    }
    powers
};

/// Which power of 2 a number is; 0 is none.
static LOGARITHMS: [u8; 256] = {
    let (mut logarithms, mut at) = ([0; 256], 0);
    while at < 255 {
        logarithms[POWERS[at] as usize] = at as u8;
        at += 1;
    }
    logarithms
};

fn times(a: u8, b: u8) -> u8 {
    let logarithm = |number: u8| usize::from(LOGARITHMS[usize::from(number)]);
    if a == 0 || b == 0 { 0 } else { POWERS[(logarithm(a) + logarithm(b)) % 255] }
}

/// One over a number that is not 0.
fn inverse(number: u8) -> u8 {
    POWERS[(255 - usize::from(LOGARITHMS[usize::from(number)])) % 255]
}

/// What belongs to a place in a block of so many characters.
fn root(place: usize, n: usize) -> u8 {
    POWERS[n - 1 - place]
}

/// Sums that are all zero if nothing is wrong.
#[derive(Clone, Copy)]
struct Syndromes<const N: usize> {
    sums: [u8; N],
    /// So many of them are left.
    n: usize,
}

impl<const N: usize> Syndromes<N> {
    fn of(block: &[u8]) -> Self {
        let sum = |power: u8| block.iter().fold(0, |sum, character| times(sum, power) ^ character);
        Syndromes { sums: std::array::from_fn(|at| sum(POWERS[at])), n: N }
    }

    fn are_zero(&self) -> bool {
        self.sums[..self.n].iter().all(|sum| *sum == 0)
    }

    /// What is left once it no longer matters what stands at the place with this root.
    fn without(mut self, root: u8) -> Self {
        self.n -= 1;
        for at in 0..self.n {
            self.sums[at] = self.sums[at + 1] ^ times(root, self.sums[at]);
        }
        self
    }
}

/// The places that explain the syndromes: at most `n_max` of the `possible` ones.
fn wrong_places(syndromes: Syndromes<N_CHECK>, possible: &[usize], n_max: usize) -> Option<Vec<usize>> {
    if syndromes.are_zero() {
        return Some(Vec::new());
    }
    if n_max == 0 {
        return None;
    }
    possible.iter().enumerate().find_map(|(at, place)| {
        let mut places = wrong_places(syndromes.without(root(*place, N_ALL)), &possible[..at], n_max - 1)?;
        places.push(*place);
        Some(places)
    })
}

/// Puts right what stands at these places, at most `N` of them.
fn repair<const N: usize>(block: &mut [u8], places: &[usize]) {
    let (n, syndromes) = (block.len(), Syndromes::<N>::of(block));
    for place in places {
        let own = root(*place, n);
        let others = || places.iter().filter(|other| *other != place).map(|other| root(*other, n));
        // Taking out another place also multiplies what is wrong here by the sum of both roots.
        let left = others().fold(syndromes, Syndromes::without).sums[0];
        let factor = others().fold(1, |factor, other| times(factor, own ^ other));
        block[*place] ^= times(left, inverse(factor));
    }
}

/// The check characters of a message.
pub fn check(message: u64) -> u32 {
    let mut all = characters(Block { message, check: 0 });
    repair::<N_CHECK>(&mut all, &[8, 9, 10, 11]);
    block(all).check
}

/// What a receiver makes of a block whose message lacks its last so many characters.
pub fn read(received: Block, n_lost: u32) -> Reading {
    let n_lost = n_lost as usize;
    if n_lost > N_CHECK {
        return Reading::Wrong;
    }
    let mut all = characters(received);
    let syndromes = Syndromes::<N_CHECK>::of(&all);
    if n_lost == 0 && syndromes.are_zero() {
        return Reading::Fine;
    }
    let first_lost = N_CHARACTERS as usize - n_lost;
    let (lost, others): (Vec<usize>, Vec<usize>) =
        (0..N_ALL).partition(|place| (first_lost..N_CHARACTERS as usize).contains(place));
    let left = lost.iter().fold(syndromes, |left, place| left.without(root(*place, N_ALL)));
    match wrong_places(left, &others, left.n / 2) {
        Some(places) => {
            repair::<N_CHECK>(&mut all, &[places, lost].concat());
            Reading::Repaired(block(all).message)
        }
        None => Reading::Wrong,
    }
}

fn characters(Block { message, check }: Block) -> [u8; N_ALL] {
    let mut all = [0; N_ALL];
    all[..8].copy_from_slice(&message.to_be_bytes());
    all[8..].copy_from_slice(&check.to_be_bytes());
    all
}

fn block(all: [u8; N_ALL]) -> Block {
    let number = |characters: &[u8]| characters.iter().fold(0, |number, character| number << 8 | u64::from(*character));
    Block { message: number(&all[..8]), check: number(&all[8..]) as u32 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_check_characters_are_those_of_a_published_qr_code() {
        // "Reed–Solomon codes for coders", Wikiversity: the data of a QR code of version 1-M and its ten characters.
        let data = [0x40, 0xd2, 0x75, 0x47, 0x76, 0x17, 0x32, 0x06, 0x27, 0x26, 0x96, 0xc6, 0xc6, 0x96, 0x70, 0xec];
        let mut all = [0; 26];
        all[..16].copy_from_slice(&data);
        repair::<10>(&mut all, &(16..26).collect::<Vec<_>>());
        assert_eq!(all[16..], [0xbc, 0x2a, 0x90, 0x13, 0x6b, 0xaf, 0xef, 0xfd, 0x4b, 0xe0]);
    }

    proptest! {
        #[test]
        fn two_wrong_characters_are_repaired(message: u64, a in 0..12_usize, b in 0..12_usize, by: [u8; 2]) {
            let sent = Block { message, check: check(message) };
            let mut all = characters(sent);
            all[a] ^= by[0];
            all[b] ^= by[1];
            let expected = if block(all) == sent { Reading::Fine } else { Reading::Repaired(message) };
            prop_assert_eq!(read(block(all), 0), expected);
        }

        #[test]
        fn four_lost_characters_are_filled_in_and_two_beside_a_wrong_one(message: u64, garbage: u32, at in 0..6_usize) {
            let sent = Block { message, check: check(message) };
            let four = Block { message: message ^ u64::from(garbage), ..sent };
            prop_assert_eq!(read(four, 4), Reading::Repaired(message));
            let mut all = characters(Block { message: message ^ u64::from(garbage >> 16), ..sent });
            all[at] ^= 0x55;
            prop_assert_eq!(read(block(all), 2), Reading::Repaired(message));
            prop_assert_eq!(read(four, 5), Reading::Wrong);
        }
    }
}

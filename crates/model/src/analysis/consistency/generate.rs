//! Seeded random histories, for exercises and benchmarks. Each starts as the history of a correct register.

use super::timeline::sorted_by;
use super::{Completion, History, Op, OpKind};
use crate::units::prng::{self, SimRng, between, pick};

/// The tick by which a short history ends.
const END: u32 = 16;
/// The resolution of the instants at which operations take effect.
const INSTANTS_PER_TICK: u32 = 64;

/// The bounds on how many ticks an operation of a short history takes.
const DURATION_MIN: u32 = 3;
const DURATION_MAX: u32 = 5;

/// The shape of a short random history.
#[derive(Clone, Copy, Debug)]
pub struct Recipe<'a> {
    /// A letter for each operation of each client: `R` reads, `W` writes, and `?` may be of any kind.
    pub clients: &'a [&'a str],
    pub keys: &'a [&'a str],
    /// Whether a `?` may be a CAS.
    pub has_cas: bool,
    /// The percentage of reads that return any value written so far, instead of the latest.
    pub noise_percent: u32,
}

fn client_names(n: usize) -> Vec<String> {
    (1..=n).map(|nth| format!("P{nth}")).collect()
}

fn chance(rng: &mut SimRng, percent: u32) -> bool {
    between(rng, 1, 100) <= percent
}

/// Returns the operations in the order of a random instant within each.
fn by_random_instant(rng: &mut SimRng, ops: &[Op]) -> Vec<usize> {
    let instant = |op: &Op| between(rng, op.start * INSTANTS_PER_TICK + 1, op.end * INSTANTS_PER_TICK - 1);
    let instants: Vec<u32> = ops.iter().map(instant).collect();
    sorted_by(ops.len(), &|index| (0, instants[index].into()))
}

/// Draws a history that ends by tick 16, and in which no value is written twice to a key. Operations for which there
/// is no time left are dropped.
pub fn short_history(rng: &mut SimRng, recipe: &Recipe) -> History {
    let (mut ops, letters) = schedule_ops(rng, recipe);
    execute_ops(rng, recipe, &mut ops, &letters);
    add_noise(rng, recipe.noise_percent, &mut ops);
    History { clients: client_names(recipe.clients.len()), ops, initial: "0".to_owned(), is_timed: true }
}

/// Draws the key and the times of each operation. Returns the operations, and their letters in the recipe.
fn schedule_ops(rng: &mut SimRng, recipe: &Recipe) -> (Vec<Op>, Vec<char>) {
    let mut ops = Vec::new();
    let mut letters = Vec::new();
    for (client, program) in recipe.clients.iter().enumerate() {
        let mut start = between(rng, 0, 3) + client as u32 % 3 * between(rng, 0, 2);
        for letter in program.chars() {
            if start + DURATION_MIN > END {
                break;
            }
            let end = END.min(start + between(rng, DURATION_MIN, DURATION_MAX));
            ops.push(Op { client, key: pick(rng, recipe.keys).to_owned(), start, end, ..Op::default() });
            letters.push(letter);
            start = end + between(rng, 1, 2);
        }
    }
    (ops, letters)
}

/// Draws each operation's kind, and gives it the result that it has at a random instant between its start and end.
fn execute_ops(rng: &mut SimRng, recipe: &Recipe, ops: &mut [Op], letters: &[char]) {
    // Each key's current value, and the largest that has been proposed.
    let mut registers = vec![[0, 0]; recipe.keys.len()];
    for (nth, index) in by_random_instant(rng, ops).into_iter().enumerate() {
        let op = &mut ops[index];
        let [current, largest] = &mut registers[recipe.keys.iter().position(|key| *key == op.key).unwrap_or_default()];
        op.kind = match letters[index] {
            'R' => OpKind::Read,
            '?' if nth > 0 && chance(rng, 55) => OpKind::Read,
            '?' if nth > 0 && recipe.has_cas && chance(rng, 60) => OpKind::Cas,
            _ => OpKind::Write,
        };

        if op.kind == OpKind::Read {
            op.value = current.to_string();
            continue;
        }
        if op.kind == OpKind::Cas {
            let expected = if chance(rng, 70) { *current } else { between(rng, 0, *largest) };
            op.expected = expected.to_string();
            op.completion = if expected == *current { Completion::Ok } else { Completion::Failed };
        }
        *largest += 1;
        op.value = largest.to_string();
        if op.writes() {
            *current = *largest;
        }
    }
}

/// Makes some reads return the initial value, or that of any write that starts before they end.
fn add_noise(rng: &mut SimRng, percent: u32, ops: &mut [Op]) {
    for index in 0..ops.len() {
        if ops[index].kind == OpKind::Read && chance(rng, percent) {
            let read = &ops[index];
            let written = ops.iter().filter(|op| op.writes() && op.key == read.key && op.start < read.end);
            let values: Vec<&str> = written.map(|op| op.value.as_str()).chain(["0"]).collect();
            ops[index].value = pick(rng, &values).to_owned();
        }
    }
}

/// Simulates five clients of one correct register, who read it and write the values 1 to 9 in turn. If `has_bad_read`,
/// one read at about seven tenths of the history returns a value that was overwritten four writes earlier.
pub fn long_history(seed: u64, n_ops: usize, has_bad_read: bool) -> History {
    const N_CLIENTS: usize = 5;
    let rng = &mut prng::stream(seed, "long-history", "");
    let mut ops: Vec<Op> = Vec::new();
    for index in 0..n_ops {
        let client = index * N_CLIENTS / n_ops;
        let start = ops.last().filter(|last| last.client == client).map_or(0, |last| last.end) + between(rng, 1, 30);
        let end = start + between(rng, 8, 30);
        let kind = if chance(rng, 40) { OpKind::Write } else { OpKind::Read };
        ops.push(Op { client, kind, key: "x".to_owned(), start, end, ..Op::default() });
    }
    let mut current = 0;
    let mut is_due = has_bad_read;
    for (nth, index) in by_random_instant(rng, &ops).into_iter().enumerate() {
        let op = &mut ops[index];
        current = if op.writes() { current % 9 + 1 } else { current };
        let is_bad = is_due && op.reads() && nth * 10 >= n_ops * 7;
        is_due &= !is_bad;
        op.value = if is_bad { (current + 4) % 9 + 1 } else { current }.to_string();
    }
    History { clients: client_names(N_CLIENTS), ops, initial: "0".to_owned(), is_timed: true }
}

//! The lab's small example: Ana's 20 photos on the servers A to E, with hashes and ring positions from 0 to 59.
//!
//! The numbers are chosen so that every key can be drawn and every result checked by hand.

use faultline_model::partitioning::placement::rebalance::{Change, Example, ExampleError};

use super::{RebalancingConfig, SchemeKind};

/// Number of possible hashes.
pub const N_POSITIONS: u16 = 60;
/// Each photo's name and hash, in hash order. No name has a digit, so every number in the picture is a hash.
#[rustfmt::skip]
pub const PHOTOS: [(&str, u16); 20] = [
    ("sea", 1), ("owl", 4), ("bike", 7), ("cat", 9), ("hill", 12),
    ("cake", 16), ("dog", 18), ("tent", 22), ("boat", 25), ("snow", 28),
    ("fox", 31), ("tree", 33), ("moon", 35), ("kite", 37), ("lake", 40),
    ("rose", 43), ("bus", 46), ("pier", 50), ("sky", 54), ("bee", 59),
];
/// The schemes that have a picture for the photos.
pub const SCHEMES: [SchemeKind; 3] = [SchemeKind::ModN, SchemeKind::Ring, SchemeKind::Fixed];
pub const N_SERVERS: u16 = 4;
pub const N_SHARDS: u16 = 12;
pub const VNODES_MAX: usize = 4;
/// The change by which server E joins.
pub const JOIN: Change = Change::Add { n: 1, weight: 1 };
/// The id of server E.
pub const NEWCOMER: u16 = N_SERVERS;
/// E's ring positions until the user moves them.
pub const NEWCOMER_POSITIONS: [u16; VNODES_MAX] = [17, 47, 26, 59];
/// The ring positions of A to D. With v virtual nodes, each server has its first v.
const POSITIONS: [[u16; VNODES_MAX]; N_SERVERS as usize] =
    [[5, 36, 20, 54], [29, 14, 41, 8], [44, 23, 2, 56], [51, 10, 32, 38]];

/// Returns the tokens of A to E as (position, server) pairs, in order of server.
pub fn tokens(config: &RebalancingConfig) -> Vec<(u16, u16)> {
    let servers = POSITIONS.iter().chain([&config.positions]).zip(0..);
    servers.flat_map(|(all, id)| all.iter().take(config.vnodes.into()).map(move |position| (*position, id))).collect()
}

/// Returns the model's input for a configuration.
///
/// # Errors
/// Fails if one of E's positions is taken or does not exist.
pub fn example(config: &RebalancingConfig) -> Result<Example, ExampleError> {
    Example::new(N_POSITIONS, &PHOTOS.map(|(_, hash)| hash), &tokens(config))
}

/// Returns whether no server has a token at this position.
pub fn is_free(config: &RebalancingConfig, position: u16) -> bool {
    tokens(config).iter().all(|(taken, _)| *taken != position)
}

/// Returns the nearest free position after `from`, clockwise or anticlockwise.
pub fn next_free(config: &RebalancingConfig, from: u16, is_clockwise: bool) -> u16 {
    let step = if is_clockwise { 1 } else { N_POSITIONS - 1 };
    (1..N_POSITIONS).map(|n| (from + n * step) % N_POSITIONS).find(|to| is_free(config, *to)).unwrap_or(from)
}

/// Replaces each setting that the example does not support.
pub fn adapt(config: &mut RebalancingConfig) {
    config.n = N_SERVERS;
    config.n_keys = PHOTOS.len() as u32;
    config.shards = N_SHARDS.into();
    config.weights.clear();
    if !SCHEMES.contains(&config.kind) {
        config.kind = SchemeKind::Ring;
    }
    if usize::from(config.vnodes) > VNODES_MAX {
        config.vnodes = 1;
    }
    if !supports(&config.changes) {
        config.set_changes(vec![JOIN]);
    }
}

/// Checks that the example supports a configuration.
///
/// # Errors
/// Describes the first setting that it does not support.
pub fn check(config: &RebalancingConfig) -> Result<(), String> {
    let limit = match () {
        () if !SCHEMES.contains(&config.kind) => "the scheme is mod, ring or fixed",
        () if config.n != N_SERVERS || !config.weights.is_empty() => "the cluster starts with 4 equal servers",
        () if usize::from(config.vnodes) > VNODES_MAX => "a server has at most 4 virtual nodes",
        () if config.shards != u32::from(N_SHARDS) => "there are 12 shards",
        () if config.n_keys != PHOTOS.len() as u32 => "there are 20 keys",
        () if !supports(&config.changes) => "there is at most one change: `add`, or `remove n0` to `remove n3`",
        () => return example(config).map(drop).map_err(|error| error.to_string()),
    };
    Err(format!("with Ana’s photos, {limit}; choose generated keys for anything else"))
}

fn supports(changes: &[Change]) -> bool {
    matches!(changes, [] | [JOIN] | [Change::Remove(0..N_SERVERS)])
}

//! The partitioning schemes and their text notation.
//!
//! ```text
//! mod            hash mod N
//! fixed 1024     a fixed total number of shards; whole shards move
//! dynamic 64     a shard above 64 MB splits, and small adjacent shards merge
//! per-node 8     a fixed number of shards per node; a joining node splits the largest
//! ring 100       consistent hashing with this many virtual nodes per node
//! rendezvous     rendezvous hashing
//! jump           jump consistent hashing
//! ```

use std::fmt;
use std::str::FromStr;

use crate::partitioning::placement::ring::VNODES_MAX;

/// Maximum number of shards for [`Scheme::Fixed`].
pub const SHARDS_MAX: u32 = 65_536;
/// All schemes, with typical parameters.
pub const SCHEMES: [Scheme; 7] = [
    Scheme::ModN,
    Scheme::Fixed { shards: 1_024 },
    Scheme::Dynamic { split_mb: 10 },
    Scheme::PerNode { shards: 16 },
    Scheme::Ring { vnodes: 100 },
    Scheme::Rendezvous,
    Scheme::Jump,
];
/// Maximum split size in MB: a terabyte.
const SPLIT_MB_MAX: u32 = 1_000_000;

/// A scheme that maps keys to nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Scheme {
    /// Hash mod N.
    ModN,
    /// A fixed number of shards, 1 to [`SHARDS_MAX`]. The hash selects the shard, and a table its node.
    Fixed { shards: u32 },
    /// Hash ranges that split at their median key above `split_mb`. Adjacent shards merge if together they hold at most
    /// half of that.
    Dynamic { split_mb: u32 },
    /// A fixed number of shards per unit of node weight, 1 to [`VNODES_MAX`].
    PerNode { shards: u16 },
    /// Consistent hashing with `vnodes` tokens per unit of node weight, 1 to [`VNODES_MAX`].
    Ring { vnodes: u16 },
    /// Rendezvous hashing: every node scores every key.
    Rendezvous,
    /// Jump hashing: only the last node can be removed.
    Jump,
}

/// Error from parsing a [`Scheme`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SchemeError {
    /// An unknown scheme; contains its name.
    Name(String),
    /// A missing or invalid parameter; contains the scheme's name, an example and the maximum.
    Number(&'static str, u32, u32),
}

/// The cost of looking up a key's node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// Hashes, scores or random numbers computed, in hundredths, including the key's own hash.
    pub n_hashes_hundredths: u32,
    /// Maximum number of comparisons; 0 if the position is computed directly.
    pub n_comparisons: u32,
    /// Size of the routing metadata: the number of nodes, tokens or shards.
    pub n_entries: u32,
}

impl Cost {
    /// Returns a scheme's lookup cost for a total node weight of `n_units` and, if it has shards, `n_shards` of them.
    pub fn for_scheme(scheme: Scheme, n_units: u32, n_shards: u32) -> Cost {
        let in_table = |n_comparisons| Cost { n_hashes_hundredths: 100, n_comparisons, n_entries: n_shards };
        // Binary search takes ⌈log₂ n⌉ comparisons.
        let binary_search = || in_table(n_shards.max(1).next_power_of_two().ilog2());
        match scheme {
            Scheme::ModN => Cost { n_hashes_hundredths: 100, n_comparisons: 0, n_entries: n_units },
            Scheme::Fixed { .. } => in_table(0),
            Scheme::Dynamic { .. } | Scheme::PerNode { .. } | Scheme::Ring { .. } => binary_search(),
            Scheme::Rendezvous => {
                Cost { n_hashes_hundredths: 100 + 100 * n_units, n_comparisons: n_units, n_entries: n_units }
            }
            // The b-th slot is visited with probability 1/b, and each visit draws one number.
            Scheme::Jump => {
                let draws = (1..=n_units).map(|b| 10_000 / b).sum::<u32>().div_ceil(100);
                Cost { n_hashes_hundredths: 100 + draws, n_comparisons: 0, n_entries: n_units }
            }
        }
    }
}

impl Scheme {
    /// Returns the scheme's name in the notation, without its parameter.
    pub fn name(self) -> &'static str {
        match self {
            Scheme::ModN => "mod",
            Scheme::Fixed { .. } => "fixed",
            Scheme::Dynamic { .. } => "dynamic",
            Scheme::PerNode { .. } => "per-node",
            Scheme::Ring { .. } => "ring",
            Scheme::Rendezvous => "rendezvous",
            Scheme::Jump => "jump",
        }
    }

    /// Returns the scheme's parameter, if it has one.
    pub fn number(self) -> Option<u32> {
        match self {
            Scheme::Fixed { shards } => Some(shards),
            Scheme::Dynamic { split_mb } => Some(split_mb),
            Scheme::PerNode { shards } => Some(shards.into()),
            Scheme::Ring { vnodes } => Some(vnodes.into()),
            Scheme::ModN | Scheme::Rendezvous | Scheme::Jump => None,
        }
    }

    /// Returns whether the parameter is in range.
    pub fn is_valid(self) -> bool {
        let max = match self {
            Scheme::Fixed { .. } => SHARDS_MAX,
            Scheme::Dynamic { .. } => SPLIT_MB_MAX,
            _ => VNODES_MAX.into(),
        };
        self.number().is_none_or(|number| (1..=max).contains(&number))
    }
}

impl FromStr for Scheme {
    type Err = SchemeError;

    fn from_str(text: &str) -> Result<Scheme, SchemeError> {
        let (name, rest) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
        let rest = rest.trim();
        let number = |name, example, max| {
            let number = rest.parse().ok().filter(|number| (1..=max).contains(number) && !rest.starts_with('+'));
            number.ok_or(SchemeError::Number(name, example, max))
        };
        let without_number = |scheme: Scheme| match rest {
            "" => Ok(scheme),
            _ => Err(SchemeError::Number(scheme.name(), 0, 0)),
        };
        match name {
            "mod" => without_number(Scheme::ModN),
            "fixed" => Ok(Scheme::Fixed { shards: number("fixed", 1024, SHARDS_MAX)? }),
            "dynamic" => Ok(Scheme::Dynamic { split_mb: number("dynamic", 64, SPLIT_MB_MAX)? }),
            "per-node" => Ok(Scheme::PerNode { shards: number("per-node", 8, VNODES_MAX.into())? as u16 }),
            "ring" => Ok(Scheme::Ring { vnodes: number("ring", 100, VNODES_MAX.into())? as u16 }),
            "rendezvous" => without_number(Scheme::Rendezvous),
            "jump" => without_number(Scheme::Jump),
            _ => Err(SchemeError::Name(name.into())),
        }
    }
}

impl fmt::Display for Scheme {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(self.name())?;
        self.number().map_or(Ok(()), |number| write!(f, " {number}"))
    }
}

impl fmt::Display for SchemeError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            SchemeError::Name(text) => write!(
                f,
                "expected mod, fixed 1024, dynamic 64, per-node 8, ring 100, rendezvous or jump, not `{text}`"
            ),
            SchemeError::Number(name, _, 0) => write!(f, "`{name}` takes no number"),
            SchemeError::Number(name, example, max) => {
                write!(f, "expected a number from 1 to {max}, as in `{name} {example}`")
            }
        }
    }
}

impl std::error::Error for SchemeError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schemes_round_trip() {
        for text in ["mod", "fixed 1024", "dynamic 64", "per-node 8", "ring 100", "ring 256", "rendezvous", "jump"] {
            let scheme: Scheme = text.parse().expect(text);
            assert_eq!(scheme.to_string(), text);
            assert!(scheme.is_valid());
        }
        assert!(SCHEMES.iter().all(|scheme| scheme.is_valid() && scheme.to_string().parse() == Ok(*scheme)));
        assert!(!Scheme::Ring { vnodes: 0 }.is_valid() && !Scheme::Fixed { shards: SHARDS_MAX + 1 }.is_valid());
    }

    #[test]
    fn invalid_schemes_are_reported_with_a_fix() {
        let table = [
            ("", "expected mod, fixed 1024, dynamic 64, per-node 8, ring 100, rendezvous or jump, not ``"),
            ("ring", "expected a number from 1 to 256, as in `ring 100`"),
            ("ring 257", "expected a number from 1 to 256, as in `ring 100`"),
            ("fixed +5", "expected a number from 1 to 65536, as in `fixed 1024`"),
            ("jump 3", "`jump` takes no number"),
        ];
        for (text, expect) in table {
            assert_eq!(text.parse::<Scheme>().expect_err(text).to_string(), expect);
        }
    }

    #[test]
    fn lookup_costs_match_their_schemes() {
        let cost = |text: &str, n_units, n_shards| {
            let cost = Cost::for_scheme(text.parse().expect("a scheme"), n_units, n_shards);
            (cost.n_hashes_hundredths, cost.n_comparisons, cost.n_entries)
        };
        assert_eq!(cost("mod", 10, 0), (100, 0, 10));
        assert_eq!(cost("fixed 1024", 10, 1024), (100, 0, 1024));
        assert_eq!(cost("ring 100", 1000, 100_000), (100, 17, 100_000));
        assert_eq!(cost("rendezvous", 10, 0), (1100, 10, 10));
        // The 10th harmonic number is 2.929; truncating each term gives slightly less.
        assert_eq!(cost("jump", 10, 0), (393, 0, 10));
    }
}

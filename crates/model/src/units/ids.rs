//! Compact identifiers: replicas (`r0`), clients (`c0`), messages (`m0`), operations (`o0`), and inline strings for
//! keys and values.
//!
//! All are a few bytes and `Copy`, because a trace holds hundreds of thousands of them.

use std::fmt;
use std::str::FromStr;

/// Maximum number of replicas in a run.
pub const REPLICAS_MAX: u8 = 25;
/// Maximum number of clients in a run.
pub const CLIENTS_MAX: u8 = 9;
/// Maximum length of a [`ShortStr`] in bytes.
pub const SHORT_STR_MAX: usize = 8;

/// A sender or receiver of messages: a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Endpoint {
    /// A replica, counted from 0.
    Replica(u8),
    /// A client, counted from 0.
    Client(u8),
}

/// A message's index in its run, in sending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MessageId(pub u32);

/// An operation's index in its run, in invocation order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct OpId(pub u32);

/// An inline string for keys and values: 1 to [`SHORT_STR_MAX`] characters from `a`–`z`, `0`–`9` and `-`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ShortStr([u8; SHORT_STR_MAX]);

/// Error returned when parsing an identifier. Each variant holds the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IdError {
    /// Not a replica or a client.
    Endpoint(String),
    /// Not a message id.
    Message(String),
    /// Not a valid [`ShortStr`].
    Word(String),
}

impl Endpoint {
    /// Number of possible endpoints.
    pub const COUNT: usize = (REPLICAS_MAX + CLIENTS_MAX) as usize;

    /// Returns the replica number, or `None` for a client.
    pub fn replica(self) -> Option<u8> {
        if let Endpoint::Replica(replica) = self { Some(replica) } else { None }
    }

    /// Returns a unique index below [`Endpoint::COUNT`].
    pub fn index(self) -> usize {
        match self {
            Endpoint::Replica(replica) => usize::from(replica),
            Endpoint::Client(client) => usize::from(REPLICAS_MAX + client),
        }
    }
}

impl FromStr for Endpoint {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Endpoint, IdError> {
        let number = |digits: &str, max: u8| digits.parse().ok().filter(|n| *n < max && !digits.starts_with('+'));
        let endpoint = match text.split_at_checked(1) {
            Some(("r", digits)) => number(digits, REPLICAS_MAX).map(Endpoint::Replica),
            Some(("c", digits)) => number(digits, CLIENTS_MAX).map(Endpoint::Client),
            _ => None,
        };
        endpoint.ok_or_else(|| IdError::Endpoint(text.into()))
    }
}

impl FromStr for MessageId {
    type Err = IdError;

    fn from_str(text: &str) -> Result<MessageId, IdError> {
        let digits = text.strip_prefix('m').filter(|digits| !digits.starts_with('+'));
        let number = digits.and_then(|digits| digits.parse().ok());
        number.map(MessageId).ok_or_else(|| IdError::Message(text.into()))
    }
}

impl FromStr for ShortStr {
    type Err = IdError;

    fn from_str(text: &str) -> Result<ShortStr, IdError> {
        let is_valid = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
        if text.is_empty() || text.len() > SHORT_STR_MAX || !text.bytes().all(is_valid) {
            return Err(IdError::Word(text.into()));
        }
        let mut bytes = [0; SHORT_STR_MAX];
        for (slot, byte) in bytes.iter_mut().zip(text.bytes()) {
            *slot = byte;
        }
        Ok(ShortStr(bytes))
    }
}

impl ShortStr {
    /// Creates a string of one lower-case ASCII letter.
    pub(crate) fn from_letter(letter: u8) -> ShortStr {
        ShortStr(u64::from(letter).to_le_bytes())
    }

    pub fn as_str(&self) -> &str {
        let end = self.0.iter().position(|byte| *byte == 0).unwrap_or(SHORT_STR_MAX);
        std::str::from_utf8(&self.0[..end]).unwrap_or_default()
    }

    /// Returns the bytes as one integer, for hashing.
    pub fn bits(self) -> u64 {
        u64::from_le_bytes(self.0)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Replica(replica) => write!(f, "r{replica}"),
            Endpoint::Client(client) => write!(f, "c{client}"),
        }
    }
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{}", self.0)
    }
}

impl fmt::Display for OpId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "o{}", self.0)
    }
}

/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for ShortStr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for ShortStr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Display for IdError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            IdError::Endpoint(text) => {
                write!(f, "expected a replica such as `r0` or a client such as `c0`, not `{text}`")
            }
            IdError::Message(text) => write!(f, "expected a message such as `m12`, not `{text}`"),
            IdError::Word(text) => {
                write!(
                    f,
                    "expected 1 to {SHORT_STR_MAX} small letters, digits or hyphens, such as `x` or `milk`, not `{text}`"
                )
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn ids_round_trip() {
        for text in ["r0", "r24", "c0", "c8"] {
            assert_eq!(text.parse::<Endpoint>().unwrap().to_string(), text);
        }
        assert_eq!("m12".parse::<MessageId>().unwrap().to_string(), "m12");
        assert_eq!("milk".parse::<ShortStr>().unwrap().to_string(), "milk");
    }

    #[test]
    fn endpoint_indices_are_unique_and_dense() {
        let replicas = (0..REPLICAS_MAX).map(Endpoint::Replica);
        let all = replicas.chain((0..CLIENTS_MAX).map(Endpoint::Client));
        assert!(all.map(Endpoint::index).eq(0..Endpoint::COUNT));
    }

    #[test]
    fn invalid_ids_are_rejected_with_a_hint() {
        for text in ["", "r", "r25", "c9", "r+1", "r-1", "x0", "ré"] {
            assert!(text.parse::<Endpoint>().is_err(), "{text}");
        }
        for text in ["", "ninechars", "X", "a b", "é"] {
            assert!(text.parse::<ShortStr>().is_err(), "{text}");
        }
        let error = "q7".parse::<Endpoint>().unwrap_err().to_string();
        assert_eq!(error, "expected a replica such as `r0` or a client such as `c0`, not `q7`");
    }

    proptest! {
        #[test]
        fn any_short_str_round_trips(text in "[a-z0-9-]{1,8}") {
            let word: ShortStr = text.parse().unwrap();
            prop_assert_eq!(word.as_str(), text);
        }
    }
}

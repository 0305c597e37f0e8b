//! The rules that make Raft safe, each of which can be switched off by itself.

/// A rule, with the part of the paper that gives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// A server votes only for a candidate whose log is at least as new as its own (5.4.1).
    NewestLog,
    /// A client is told only once its entry is committed (5.3).
    CommitFirst,
    /// The log survives a crash (figure 2).
    KeepLog,
    /// The term and the vote survive a crash (figure 2).
    KeepVote,
    /// A follower takes entries only behind the same entry that the leader has there (5.3).
    Matching,
    /// It takes a majority to elect a leader and to commit an entry (5.2).
    Majority,
    /// Copies are counted only for entries of the leader's own term (5.4.2).
    OwnTerm,
}

/// Which rules hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rules {
    /// A bit for each rule that is switched off.
    off: u8,
}

impl Rule {
    pub const ALL: [Rule; 7] = [
        Rule::NewestLog,
        Rule::CommitFirst,
        Rule::KeepLog,
        Rule::KeepVote,
        Rule::Matching,
        Rule::Majority,
        Rule::OwnTerm,
    ];
}

impl Rules {
    /// Raft as it is.
    pub const ALL: Rules = Rules { off: 0 };

    pub fn has(self, rule: Rule) -> bool {
        self.off >> rule as u8 & 1 == 0
    }

    /// The same with a rule switched on or off.
    #[must_use]
    pub fn with(self, rule: Rule, is_on: bool) -> Rules {
        let bit = 1 << rule as u8;
        Rules { off: if is_on { self.off & !bit } else { self.off | bit } }
    }

    /// All rules but this one.
    pub fn without(rule: Rule) -> Rules {
        Rules::ALL.with(rule, false)
    }
}

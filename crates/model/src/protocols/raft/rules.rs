//! Raft's safety rules, each of which can be disabled individually.

/// A safety rule. Each variant cites its source in the Raft paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// Election restriction: a server votes only for a candidate whose log is at least as up to date as its own
    /// (§5.4.1).
    NewestLog,
    /// A client gets a response only after its entry is committed (§5.3).
    CommitFirst,
    /// The log is persistent (Figure 2).
    KeepLog,
    /// The current term and the vote are persistent (Figure 2).
    KeepVote,
    /// Consistency check: a follower appends only after an entry that matches the leader's (§5.3).
    Matching,
    /// Elections and commits require a majority (§5.2).
    Majority,
    /// A leader commits by counting replicas only for entries of its own term (§5.4.2).
    OwnTerm,
}

/// A set of enabled safety rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rules {
    /// Bitmask of the disabled rules.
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
    /// All rules enabled: standard Raft.
    pub const ALL: Rules = Rules { off: 0 };

    pub fn has(self, rule: Rule) -> bool {
        self.off >> rule as u8 & 1 == 0
    }

    /// Returns the set with `rule` enabled or disabled.
    #[must_use]
    pub fn with(self, rule: Rule, is_on: bool) -> Rules {
        let bit = 1 << rule as u8;
        Rules { off: if is_on { self.off & !bit } else { self.off | bit } }
    }

    /// Returns all rules except `rule`.
    pub fn without(rule: Rule) -> Rules {
        Rules::ALL.with(rule, false)
    }
}

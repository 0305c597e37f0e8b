//! Raft's safety rules, each of which can be disabled individually.

/// A safety rule. Each variant cites its source in the Raft paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SafetyRule {
    /// A server votes only for a candidate whose log is at least as up to date as its own
    /// (§5.4.1).
    ElectionRestriction,
    /// A client gets a response only after its entry is committed (§5.3).
    CommitFirst,
    /// The log is persistent (Figure 2).
    PersistLog,
    /// The current term and the vote are persistent (Figure 2).
    PersistVote,
    /// Consistency check: a follower appends only after an entry that matches the leader's (§5.3).
    LogMatching,
    /// Elections and commits require a majority (§5.2).
    Majority,
    /// A leader commits by counting replicas only for entries of its own term (§5.4.2).
    OwnTerm,
}

/// A set of enabled safety rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SafetyRules {
    /// Bitmask of the disabled rules.
    off: u8,
}

impl SafetyRule {
    pub const ALL: [SafetyRule; 7] = [
        SafetyRule::ElectionRestriction,
        SafetyRule::CommitFirst,
        SafetyRule::PersistLog,
        SafetyRule::PersistVote,
        SafetyRule::LogMatching,
        SafetyRule::Majority,
        SafetyRule::OwnTerm,
    ];
}

impl SafetyRules {
    /// All rules enabled: standard Raft.
    pub const ALL: SafetyRules = SafetyRules { off: 0 };

    pub fn has(self, rule: SafetyRule) -> bool {
        self.off >> rule as u8 & 1 == 0
    }

    /// Returns the set with `rule` enabled or disabled.
    #[must_use]
    pub fn with(self, rule: SafetyRule, is_on: bool) -> SafetyRules {
        let bit = 1 << rule as u8;
        SafetyRules { off: if is_on { self.off & !bit } else { self.off | bit } }
    }

    /// Returns all rules except `rule`.
    pub fn without(rule: SafetyRule) -> SafetyRules {
        SafetyRules::ALL.with(rule, false)
    }
}

//! Logs as an exam question or a figure of the Raft paper gives them, and what follows from them: whether Raft can
//! produce them, who can win an election, and which entries may be committed.
//!
//! ```
//! use faultline_model::protocols::raft::InitialLogs;
//!
//! let logs: InitialLogs = "S1: 1 1 2; S2: 1 1; S3: 1".parse().unwrap();
//! assert_eq!(logs.check(), Ok(()));
//! assert_eq!([0, 1, 2].map(|server| logs.can_win(server)), [true, true, false]);
//! assert_eq!(logs.committable_prefix(), [1, 1]);
//! ```

use std::fmt;
use std::str::FromStr;

use super::LogPosition;

/// One log per server, each given as the terms of its entries. Servers are numbered from 0 and indexes from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct InitialLogs(Vec<Vec<u16>>);

/// The reason why a text is not a list of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParseLogsError {
    /// A word is not a term from 1 to [`InitialLogs::TERM_MAX`].
    InvalidTerm(String),
    /// A log has this many entries, which is more than [`InitialLogs::ENTRIES_MAX`].
    TooManyEntries(usize),
    /// There are this many logs, which is outside [`InitialLogs::SERVERS`].
    ServerCount(usize),
}

/// The reason why Raft cannot produce a set of logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImpossibleLogs {
    /// The entry at `index` has a lower term than the entry before it.
    TermDecreases { server: u8, index: u32 },
    /// Two logs have the same term at index `shared`, but differ at the lower index `differs` (§5.3).
    LogMatching { servers: [u8; 2], differs: u32, shared: u32 },
    /// A term starts at different indexes in two logs, although it has only one leader.
    TermStartsTwice { term: u16, servers: [u8; 2], indexes: [u32; 2] },
}

/// What can become of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryOutlook {
    /// The entry may already be committed, and every future leader holds it.
    MayBeCommitted,
    /// The entry is not committed, but a server that can win holds it.
    MaySurvive,
    /// No server that can win holds the entry.
    Doomed,
}

impl InitialLogs {
    /// The minimum and maximum number of logs.
    pub const SERVERS: (usize, usize) = (3, 7);
    /// The maximum length of a log.
    pub const ENTRIES_MAX: usize = 12;
    /// The highest term.
    pub const TERM_MAX: u16 = 99;

    /// Parses one log: terms separated by spaces or commas, after an optional name such as `S1:`. `-` is an empty log.
    ///
    /// # Errors
    /// If a word is not a term, or the log is too long.
    pub fn parse_log(text: &str) -> Result<Vec<u16>, ParseLogsError> {
        let terms = text.split_once(':').map_or(text, |(_, terms)| terms);
        let words = terms.split([' ', '\t', '\r', ',', '[', ']']).filter(|word| !word.is_empty() && *word != "-");
        let parse = |word: &str| {
            let term = word.parse().ok().filter(|term| (1..=Self::TERM_MAX).contains(term));
            term.ok_or_else(|| ParseLogsError::InvalidTerm(word.chars().take(12).collect()))
        };
        let log = words.map(parse).collect::<Result<Vec<u16>, _>>()?;
        if log.len() > Self::ENTRIES_MAX { Err(ParseLogsError::TooManyEntries(log.len())) } else { Ok(log) }
    }

    /// Returns each server's terms.
    pub fn logs(&self) -> &[Vec<u16>] {
        &self.0
    }

    /// Returns the number of servers.
    pub fn n_servers(&self) -> u8 {
        self.0.len() as u8
    }

    /// Replaces a server's log, truncated to [`Self::ENTRIES_MAX`] and with its terms clamped to the valid range. Does
    /// nothing if there is no such server.
    pub fn set_log(&mut self, server: u8, terms: &[u16]) {
        if let Some(log) = self.0.get_mut(usize::from(server)) {
            *log = terms.iter().take(Self::ENTRIES_MAX).map(|term| (*term).clamp(1, Self::TERM_MAX)).collect();
        }
    }

    /// Removes servers from the end or adds servers with empty logs. The number is clamped to [`Self::SERVERS`].
    pub fn resize(&mut self, n_servers: u8) {
        self.0.resize(usize::from(n_servers).clamp(Self::SERVERS.0, Self::SERVERS.1), Vec::new());
    }

    /// Returns a server's terms, or none if there is no such server.
    pub fn log(&self, server: u8) -> &[u16] {
        self.0.get(usize::from(server)).map_or(&[], Vec::as_slice)
    }

    /// Returns the highest term in any log, or 0 if all are empty.
    pub fn highest_term(&self) -> u16 {
        self.0.iter().flatten().copied().max().unwrap_or_default()
    }

    /// Returns the position of a server's last entry.
    pub fn last(&self, server: u8) -> LogPosition {
        let log = self.log(server);
        LogPosition { term: log.last().copied().unwrap_or_default(), index: log.len() as u32 }
    }

    /// Returns the size of a majority.
    pub fn majority(&self) -> usize {
        self.0.len() / 2 + 1
    }

    /// Checks three conditions that Raft's logs always meet. Passing does not prove that a run produces these logs.
    ///
    /// # Errors
    /// The first violation found.
    pub fn check(&self) -> Result<(), ImpossibleLogs> {
        for (server, log) in (0..).zip(&self.0) {
            if let Some(at) = log.windows(2).position(|pair| pair[1] < pair[0]) {
                return Err(ImpossibleLogs::TermDecreases { server, index: at as u32 + 2 });
            }
        }
        for one in 0..self.n_servers() {
            (one + 1..self.n_servers()).try_for_each(|other| self.check_pair([one, other]))?;
        }
        Ok(())
    }

    fn check_pair(&self, servers: [u8; 2]) -> Result<(), ImpossibleLogs> {
        let [one, other] = servers.map(|server| self.log(server));
        let mut pairs = (1..).zip(one.iter().zip(other));
        if let Some((differs, _)) = pairs.find(|(_, (a, b))| a != b)
            && let Some((shared, _)) = pairs.find(|(_, (a, b))| a == b)
        {
            return Err(ImpossibleLogs::LogMatching { servers, differs, shared });
        }

        for &term in one {
            let start = |log: &[u16]| log.iter().position(|other| *other == term).map(|at| at as u32 + 1);
            if let (Some(a), Some(b)) = (start(one), start(other))
                && a != b
            {
                return Err(ImpossibleLogs::TermStartsTwice { term, servers, indexes: [a, b] });
            }
        }
        Ok(())
    }

    /// Returns whether the candidate's log is at least as up to date as the voter's (§5.4.1).
    pub fn would_vote(&self, voter: u8, candidate: u8) -> bool {
        self.last(candidate) >= self.last(voter)
    }

    /// Returns how many servers would vote for a candidate, including itself.
    pub fn n_votes(&self, candidate: u8) -> usize {
        (0..self.n_servers()).filter(|voter| self.would_vote(*voter, candidate)).count()
    }

    /// Returns whether a majority would vote for a candidate.
    pub fn can_win(&self, candidate: u8) -> bool {
        self.n_votes(candidate) >= self.majority()
    }

    /// Returns the terms of the entries that may already be committed.
    ///
    /// An entry may have been committed in its own term if a majority holds it, and so does every log that ends in a
    /// later term, because every later leader held it (§5.4.3). That commits all entries before it.
    pub fn committable_prefix(&self) -> &[u16] {
        let may_be_committed = |at: usize, term: u16| {
            let holds = |log: &Vec<u16>| log.get(at) == Some(&term);
            self.0.iter().filter(|log| holds(log)).count() >= self.majority()
                && self.0.iter().all(|log| holds(log) || log.last().is_none_or(|last| *last <= term))
        };
        let prefixes = self.0.iter().filter_map(|log| {
            let at = (0..log.len()).rfind(|at| may_be_committed(*at, log[*at]))?;
            Some(&log[..=at])
        });
        prefixes.max_by_key(|prefix| prefix.len()).unwrap_or_default()
    }

    /// Returns what can become of the entry at this position.
    pub fn outlook(&self, entry: LogPosition) -> EntryOutlook {
        let holds = |log: &[u16]| (entry.index as usize).checked_sub(1).and_then(|at| log.get(at)) == Some(&entry.term);
        if holds(self.committable_prefix()) {
            EntryOutlook::MayBeCommitted
        } else if (0..self.n_servers()).any(|server| holds(self.log(server)) && self.can_win(server)) {
            EntryOutlook::MaySurvive
        } else {
            EntryOutlook::Doomed
        }
    }
}

/// Parses logs separated by semicolons or line breaks, or each introduced by a name such as `S1:`.
impl FromStr for InitialLogs {
    type Err = ParseLogsError;

    fn from_str(text: &str) -> Result<InitialLogs, ParseLogsError> {
        let mut logs = Vec::new();
        for mut line in text.split([';', '\n']).filter(|line| !line.trim().is_empty()) {
            // A text field joins pasted lines, so a second name starts the next log.
            while let Some((colon, _)) = line.match_indices(':').nth(1) {
                let Some(name) = line[..colon].trim_end().rfind(' ') else { break };
                logs.push(InitialLogs::parse_log(&line[..name])?);
                line = &line[name + 1..];
            }
            logs.push(InitialLogs::parse_log(line)?);
        }
        let (min, max) = InitialLogs::SERVERS;
        if (min..=max).contains(&logs.len()) {
            Ok(InitialLogs(logs))
        } else {
            Err(ParseLogsError::ServerCount(logs.len()))
        }
    }
}

/// Formats the logs as `1 1 2;1 1;-`.
impl fmt::Display for InitialLogs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (server, log) in self.0.iter().enumerate() {
            f.write_str(if server == 0 { "" } else { ";" })?;
            f.write_str(if log.is_empty() { "-" } else { "" })?;
            for (at, term) in log.iter().enumerate() {
                write!(f, "{}{term}", if at == 0 { "" } else { " " })?;
            }
        }
        Ok(())
    }
}

impl fmt::Display for ParseLogsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (min, max) = InitialLogs::SERVERS;
        match self {
            Self::InvalidTerm(word) => write!(f, "expected a term from 1 to {}, not `{word}`", InitialLogs::TERM_MAX),
            Self::TooManyEntries(n) => {
                write!(f, "expected at most {} entries in a log, not {n}", InitialLogs::ENTRIES_MAX)
            }
            Self::ServerCount(n) => write!(f, "expected {min} to {max} logs such as `1 1 2;1 1;1`, not {n}"),
        }
    }
}

impl std::error::Error for ParseLogsError {}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    /// The leader, then the followers (a) to (f).
    pub const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6;1 1 1 4 4 5 5 6 6;1 1 1 4;1 1 1 4 4 5 5 6 6 6 6;\
                                1 1 1 4 4 5 5 6 6 6 7 7;1 1 1 4 4 4 4;1 1 1 2 2 2 3 3 3 3 3";
    pub const FIGURE_8C: &str = "1 2 4;1 2;1 2;1;1 3";

    fn logs(text: &str) -> InitialLogs {
        text.parse().expect(text)
    }

    fn winners(logs: &InitialLogs) -> Vec<u8> {
        (0..logs.n_servers()).filter(|server| logs.can_win(*server)).collect()
    }

    #[test]
    fn in_figure_7_the_leader_and_a_c_and_d_can_win() {
        let logs = logs(FIGURE_7);
        assert_eq!((logs.check(), winners(&logs)), (Ok(()), vec![0, 1, 3, 4]));
        assert_eq!(logs.committable_prefix(), [1, 1, 1, 4, 4, 5, 5, 6, 6]);
        let outlooks = [(6, 9), (7, 12), (4, 6), (2, 4)].map(|(term, index)| logs.outlook(LogPosition { term, index }));
        let doomed = EntryOutlook::Doomed;
        assert_eq!(outlooks, [EntryOutlook::MayBeCommitted, EntryOutlook::MaySurvive, doomed, doomed]);
    }

    #[test]
    fn in_figure_8_a_majority_commits_only_with_an_entry_of_the_leaders_term() {
        let (c, e) = (logs(FIGURE_8C), logs("1 2 4;1 2 4;1 2 4;1;1 3"));
        assert_eq!((c.check(), c.committable_prefix(), winners(&c)), (Ok(()), &[1][..], vec![0, 1, 2, 4]));
        assert_eq!((e.check(), e.committable_prefix(), winners(&e)), (Ok(()), &[1, 2, 4][..], vec![0, 1, 2]));
    }

    #[test]
    fn impossible_logs_get_their_reason() {
        assert_eq!(logs("1;1 3 2;1").check(), Err(ImpossibleLogs::TermDecreases { server: 1, index: 3 }));
        assert_eq!(
            logs("1 1 2 3;1;1 2 2 3").check(),
            Err(ImpossibleLogs::LogMatching { servers: [0, 2], differs: 2, shared: 3 })
        );
        assert_eq!(
            logs("1 2;1 1 2;1").check(),
            Err(ImpossibleLogs::TermStartsTwice { term: 2, servers: [0, 1], indexes: [2, 3] })
        );
    }

    #[test]
    fn parses_the_notations_of_exam_questions() {
        for text in
            ["1 1 2;1;-", "S1: 1 1 2; S2: 1; S3:", "A: [1, 1, 2]\r\nB: [1]\r\nC: []\r\n", "S1: 1,1,2 S2: 1 S3: -"]
        {
            assert_eq!(logs(text).to_string(), "1 1 2;1;-", "{text}");
        }
        let error = |text: &str| text.parse::<InitialLogs>().err();
        assert_eq!(error("1;0;1"), Some(ParseLogsError::InvalidTerm("0".to_owned())));
        assert_eq!(error("a:b:c;1;1"), Some(ParseLogsError::InvalidTerm("b:c".to_owned())));
        assert_eq!(error("1;1"), Some(ParseLogsError::ServerCount(2)));
        assert_eq!(error(&format!("1;1;{}", "1 ".repeat(13))), Some(ParseLogsError::TooManyEntries(13)));
    }
}

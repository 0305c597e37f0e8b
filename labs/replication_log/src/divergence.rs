//! Explains how one log entry has had another effect on follower B than on the leader.

use faultline_model::topics::replication_log::{Assignment, Change, Entry, Row, Statement, Term};

/// The reason why an entry's effects differ. Each pair has the leader's value first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Divergence {
    /// The new row got another auto-increment id.
    Id([u8; 2]),
    /// A function call in this assignment returned another value.
    Call(Assignment, [Row; 2]),
    /// The condition matched other rows.
    Match,
}

/// Returns the changes to one row on the leader and on B: a row on which they disagree, if there is one.
pub fn compared_changes(entry: &Entry) -> [Option<Change>; 2] {
    let leader = entry.leader.changes.as_slice();
    let follower = entry.follower.as_ref().map_or(&[][..], |applied| &applied.changes);
    if matches!(entry.statement, Statement::Insert(..)) {
        return [leader, follower].map(|changes| changes.first().copied());
    }
    let pair = |row: &Change| [leader, follower].map(|changes| changes.iter().find(|it| it.id == row.id).copied());
    let agreement = |pair: &[Option<Change>; 2]| match pair {
        [Some(one), Some(other)] => 1 + u8::from(one.after == other.after),
        _ => 0,
    };
    leader.iter().chain(follower).map(pair).min_by_key(agreement).unwrap_or_default()
}

/// Returns the assignments that call a function.
pub fn calls(entry: &Entry) -> impl Iterator<Item = Assignment> {
    entry.statement.sets().iter().copied().filter(|set| matches!(set.to, Term::Now | Term::Random | Term::Count))
}

/// Returns the reasons why the entry itself makes B diverge. A difference that it merely carries forward is not one.
pub fn divergences(entry: &Entry) -> Vec<Divergence> {
    match compared_changes(entry) {
        _ if entry.follower.is_none() => Vec::new(),
        [Some(Change { after: Some(leader), .. }), Some(Change { after: Some(follower), .. })] => {
            let id = (leader.id != follower.id).then_some(Divergence::Id([leader.id, follower.id]));
            let differing = calls(entry).filter(|set| leader.cell(set.column) != follower.cell(set.column));
            id.into_iter().chain(differing.map(|set| Divergence::Call(set, [leader, follower]))).collect()
        }
        [Some(_), None] | [None, Some(_)] => vec![Divergence::Match],
        _ => Vec::new(),
    }
}

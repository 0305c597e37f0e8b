//! The shape in which each protocol's message types are drawn.

use crate::viz::cluster::{Kind, Shape};

/// Returns the style of a request or one-way message.
const fn ask(word: &'static str, shape: Shape) -> Kind {
    Kind { word, shape, is_answer: false }
}

/// Returns the style of a reply.
const fn answer(word: &'static str, shape: Shape) -> Kind {
    Kind { word, shape, is_answer: true }
}

/// Leaderless replication.
pub const LEADERLESS: &[Kind] = &[
    ask("Store", Shape::Circle),
    answer("Stored", Shape::Circle),
    ask("Fetch", Shape::Diamond),
    answer("Fetched", Shape::Diamond),
    ask("Repair", Shape::Triangle),
    ask("Keep", Shape::Hexagon),
    answer("Kept", Shape::Hexagon),
    ask("HandOff", Shape::Triangle),
    answer("HandedOff", Shape::Triangle),
];

/// Majority consensus (CASPaxos).
pub const CONSENSUS: &[Kind] = &[
    ask("Prepare", Shape::Diamond),
    answer("Promise", Shape::Diamond),
    ask("Accept", Shape::Circle),
    answer("Accepted", Shape::Circle),
    answer("Nack", Shape::Hexagon),
];

/// Single-leader replication.
pub const SINGLE_LEADER: &[Kind] = &[
    ask("Forward", Shape::Diamond),
    ask("Append", Shape::Circle),
    answer("Appended", Shape::Circle),
    ask("Ping", Shape::Triangle),
    answer("Pong", Shape::Triangle),
    ask("Canvass", Shape::Hexagon),
    answer("Position", Shape::Hexagon),
    ask("Promote", Shape::Star),
    ask("NewLeader", Shape::Star),
    answer("Stale", Shape::Star),
];

/// Multi-leader replication.
pub const MULTI_LEADER: &[Kind] = &[
    ask("Forward", Shape::Diamond),
    ask("Append", Shape::Circle),
    answer("Appended", Shape::Circle),
    ask("Update", Shape::Triangle),
    answer("Updated", Shape::Triangle),
];

/// Raft.
pub const RAFT: &[Kind] = &[
    ask("Forward", Shape::Diamond),
    ask("AppendEntries", Shape::Circle),
    answer("Appended", Shape::Circle),
    answer("Refused", Shape::Circle),
    ask("Heartbeat", Shape::Triangle),
    answer("Heard", Shape::Triangle),
    ask("RequestVote", Shape::Hexagon),
    answer("Vote", Shape::Hexagon),
    ask("PreVote", Shape::Star),
    answer("PreVoted", Shape::Star),
];

/// Membership and failure detection.
pub const MEMBERSHIP: &[Kind] = &[
    ask("Ping", Shape::Triangle),
    answer("Ack", Shape::Triangle),
    ask("Try", Shape::Diamond),
    ask("News", Shape::Circle),
    ask("Heartbeat", Shape::Hexagon),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::captions::has_phrase;

    #[test]
    fn what_messages_say_is_told_in_plain_words() {
        let all = [LEADERLESS, CONSENSUS, SINGLE_LEADER, MULTI_LEADER, RAFT, MEMBERSHIP];
        let untold = all.into_iter().flatten().filter(|kind| !has_phrase(kind.word));
        assert_eq!(untold.map(|kind| kind.word).collect::<Vec<_>>(), [""; 0]);
    }
}

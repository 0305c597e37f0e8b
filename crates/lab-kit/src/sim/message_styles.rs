//! The shape in which each protocol's message types are drawn.

use faultline_viz::message_style::{MessageStyle, Shape};

/// Returns the style of a request or one-way message.
const fn request(label: &'static str, shape: Shape) -> MessageStyle {
    MessageStyle { label, shape, is_reply: false }
}

/// Returns the style of a reply.
const fn reply(label: &'static str, shape: Shape) -> MessageStyle {
    MessageStyle { label, shape, is_reply: true }
}

/// Leaderless replication.
pub const LEADERLESS: &[MessageStyle] = &[
    request("Store", Shape::Circle),
    reply("Stored", Shape::Circle),
    request("Fetch", Shape::Diamond),
    reply("Fetched", Shape::Diamond),
    request("Repair", Shape::Triangle),
    request("Keep", Shape::Hexagon),
    reply("Kept", Shape::Hexagon),
    request("HandOff", Shape::Triangle),
    reply("HandedOff", Shape::Triangle),
];

/// Majority consensus (CASPaxos).
pub const CONSENSUS: &[MessageStyle] = &[
    request("Prepare", Shape::Diamond),
    reply("Promise", Shape::Diamond),
    request("Accept", Shape::Circle),
    reply("Accepted", Shape::Circle),
    reply("Nack", Shape::Hexagon),
];

/// Single-leader replication.
pub const SINGLE_LEADER: &[MessageStyle] = &[
    request("Forward", Shape::Diamond),
    request("Append", Shape::Circle),
    reply("Appended", Shape::Circle),
    request("Ping", Shape::Triangle),
    reply("Pong", Shape::Triangle),
    request("Canvass", Shape::Hexagon),
    reply("Position", Shape::Hexagon),
    request("Promote", Shape::Star),
    request("NewLeader", Shape::Star),
    reply("Stale", Shape::Star),
];

/// Multi-leader replication.
pub const MULTI_LEADER: &[MessageStyle] = &[
    request("Forward", Shape::Diamond),
    request("Append", Shape::Circle),
    reply("Appended", Shape::Circle),
    request("Update", Shape::Triangle),
    reply("Updated", Shape::Triangle),
];

/// Raft.
pub const RAFT: &[MessageStyle] = &[
    request("Forward", Shape::Diamond),
    request("AppendEntries", Shape::Circle),
    reply("Appended", Shape::Circle),
    reply("Refused", Shape::Circle),
    request("Heartbeat", Shape::Triangle),
    reply("Heard", Shape::Triangle),
    request("RequestVote", Shape::Hexagon),
    reply("Vote", Shape::Hexagon),
    request("PreVote", Shape::Star),
    reply("PreVoted", Shape::Star),
];

/// Membership and failure detection.
pub const MEMBERSHIP: &[MessageStyle] = &[
    request("Ping", Shape::Triangle),
    reply("Ack", Shape::Triangle),
    request("Try", Shape::Diamond),
    request("News", Shape::Circle),
    request("Heartbeat", Shape::Hexagon),
];

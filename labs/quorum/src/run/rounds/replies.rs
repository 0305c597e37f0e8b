//! The replies that a coordinator received, and the names of their senders.

use faultline_model::protocols::quorum_system::{Quorum, members};
use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;
use faultline_viz::cluster::actions::server_list;

#[derive(Clone)]
pub struct Reply {
    pub server: u8,
    /// The replica for which it counts: the server itself, unless that stands in for another.
    pub owner: u8,
    pub arrived: Tick,
    /// What the server returned to a read.
    pub value: String,
}

/// Adds a reply. Of several for one replica, only the first to arrive counts.
pub fn add(replies: &mut Vec<Reply>, reply: Reply) {
    match replies.iter_mut().find(|known| known.owner == reply.owner) {
        Some(known) if reply.arrived < known.arrived => *known = reply,
        Some(_) => {}
        None => replies.push(reply),
    }
}

/// Returns how many of the first replies make a quorum, or one more than there are if they make none.
pub fn n_until_met(replies: &[Reply], quorum: &Quorum) -> usize {
    (1..=replies.len()).find(|n| quorum.is_met(owners(&replies[..*n]))).unwrap_or(replies.len() + 1)
}

/// Keeps the `n` replies that arrived first, without reordering them.
pub fn keep_earliest(replies: &mut Vec<Reply>, n: usize) {
    while replies.len() > n {
        let latest = (0..replies.len()).max_by_key(|nth| replies[*nth].arrived);
        replies.remove(latest.unwrap_or_default());
    }
}

/// Returns the set of the servers that sent these replies.
pub fn senders(replies: &[Reply]) -> u32 {
    replies.iter().fold(0, |set, reply| set | 1 << reply.server)
}

/// Returns the set of the replicas for which these replies count.
pub fn owners(replies: &[Reply]) -> u32 {
    replies.iter().fold(0, |set, reply| set | 1 << reply.owner)
}

/// Names the senders: `A and D (for B and C)`.
pub fn names(replies: &[Reply]) -> String {
    let names: Vec<String> = members(senders(replies)).map(|server| sender_name(replies, server)).collect();
    join_words(&names, "and")
}

/// Names a sender, with the replicas for which it stands in.
fn sender_name(replies: &[Reply], server: u8) -> String {
    let stands_for = |owner: &u8| replies.iter().any(|reply| reply.server == server && reply.owner == *owner);
    let others: Vec<u8> = members(owners(replies) & !(1 << server)).filter(stands_for).collect();
    let name = server_list(&[server]);

    if others.is_empty() {
        name
    } else if stands_for(&server) {
        format!("{name} (also for {})", server_list(&others))
    } else {
        format!("{name} (for {})", server_list(&others))
    }
}

//! The replies that a coordinator received, and the names of their senders.

use faultline_model::quorum_system::members;
use faultline_model::tick::Tick;

use crate::ui::format::join_words;
use crate::viz::cluster::actions::server_list;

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
    let name = |server: u8| {
        let stands_for = |owner: &u8| replies.iter().any(|reply| reply.server == server && reply.owner == *owner);
        let others: Vec<u8> = members(owners(replies) & !(1 << server)).filter(stands_for).collect();
        let name = server_list(&[server]);
        match (others.is_empty(), stands_for(&server)) {
            (true, _) => name,
            (false, true) => format!("{name} (also for {})", server_list(&others)),
            (false, false) => format!("{name} (for {})", server_list(&others)),
        }
    };
    join_words(&members(senders(replies)).map(name).collect::<Vec<_>>(), "and")
}

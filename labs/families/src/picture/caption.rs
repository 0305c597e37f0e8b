//! The sentence under the picture: the most important things that the frame shows.

use faultline_model::protocols::versions::Conflicts;
use faultline_platform::format::join_words;

use super::view_model::{Client, ComparisonFrame, LaneFrame, Role, Status, written};
use super::words::{client_name, server_name, verb};
use crate::run::Family;
use crate::run::lane::LossCause;
use crate::strings::family;

pub const ASKING: &str = "Paused until you have answered.";
const IDLE: &str = "Each design has one server in each of three data centres.";
/// The number of findings that fit the caption.
const N_FINDINGS: usize = 2;

/// What can be said about a lane, most important first. Each gives a clause if it applies.
const FINDINGS: [fn(&LaneFrame) -> Option<String>; 9] =
    [lost_write, split_brain, stale_read, conflict, failure, failover, detour, ordering, waiting];

/// Describes a frame. It may link glossary terms.
pub fn caption(frame: &ComparisonFrame) -> String {
    let mut unexplained: Vec<&LaneFrame> = frame.lanes.iter().collect();
    let mut findings: Vec<(String, Vec<Family>)> = Vec::new();
    for find in FINDINGS {
        unexplained.retain(|lane| {
            let Some(clause) = find(lane) else { return true };
            match findings.iter_mut().find(|(other, _)| *other == clause) {
                Some((_, families)) => families.push(lane.family),
                None => findings.push((clause, vec![lane.family])),
            }
            false
        });
    }
    let sentence = |(clause, families): &(String, Vec<Family>)| format!("{}: {clause}.", designs(families));
    if findings.is_empty() {
        latest_request(frame).unwrap_or_else(|| IDLE.to_owned())
    } else {
        findings.iter().take(N_FINDINGS).map(sentence).collect::<Vec<_>>().join(" ")
    }
}

fn designs(families: &[Family]) -> String {
    match families {
        [only] => family(*only).to_owned(),
        [first, second] => format!("{} and {}", family(*first), family(*second).to_ascii_lowercase()),
        _ => "All three designs".to_owned(),
    }
}

fn latest_request(frame: &ComparisonFrame) -> Option<String> {
    let clients = frame.lanes.iter().flat_map(|lane| lane.clients.iter().flatten());
    let latest = clients.map(Client::operation).max_by_key(|operation| operation.invoked)?;
    Some(format!("{} {} {}.", client_name(latest.client), verb(&latest.command), written(latest)))
}

/// Returns the name of the first client in a lane whose status fits, and the client.
fn find<'a>(lane: &LaneFrame<'a>, fits: fn(Status) -> bool) -> Option<(String, Client<'a>)> {
    let client = lane.clients.iter().flatten().find(|client| fits(client.status))?;
    Some((client_name(client.operation().client), *client))
}

fn server_with(lane: &LaneFrame, role: Role) -> Option<u8> {
    (0..).zip(&lane.servers).find(|(_, server)| server.role == role).map(|(server, _)| server)
}

fn lost_write(lane: &LaneFrame) -> Option<String> {
    let (who, client) = find(lane, |status| matches!(status, Status::Lost(_)))?;
    let what = format!("{who}’s acknowledged {}", written(client.operation()));
    Some(match client.status {
        Status::Lost(LossCause::Failover) => format!("the [failover](term:failover) loses {what}"),
        Status::Lost(LossCause::LastWriteWins) => format!("[last write wins](term:last-write-wins) discards {what}"),
        _ => format!("no running server has {what}"),
    })
}

fn stale_read(lane: &LaneFrame) -> Option<String> {
    let (who, client) = find(lane, |status| status == Status::StaleRead)?;
    let server = server_name(client.operation().replica);
    Some(match lane.family {
        Family::Leaderless => format!("{who}’s read quorum missed a write, so this is a [stale read](term:stale-read)"),
        _ => format!("{who} asked only {server}, which was behind, and got a [stale read](term:stale-read)"),
    })
}

fn split_brain(lane: &LaneFrame) -> Option<String> {
    let old = server_with(lane, Role::StaleLeader)?;
    let new = server_with(lane, Role::Leader)?;
    let old = server_name(old);
    let new = server_name(new);
    Some(format!("{new} has taken over while {old} still acts as leader, which is [split brain](term:split-brain)"))
}

fn conflict(lane: &LaneFrame) -> Option<String> {
    let outcome = if lane.has_role(Role::Siblings) {
        "kept as [siblings](term:sibling)"
    } else {
        lane.has_role(Role::Merged).then_some("[merged](term:merge)")?
    };
    Some(format!("the conflicting writes are {outcome}"))
}

fn failure(lane: &LaneFrame) -> Option<String> {
    let failed = || lane.clients.iter().flatten().filter(|other| other.status.is_failure());
    let owners: Vec<String> = failed().map(|other| format!("{}’s", client_name(other.operation().client))).collect();
    let requests = format!("{} {}", join_words(&owners, "and"), if owners.len() > 1 { "requests" } else { "request" });
    let how = match failed().filter(|other| other.status == Status::TimedOut).count() {
        _ if owners.is_empty() => return None,
        0 => "did not reach a [quorum](term:quorum)",
        n if n == owners.len() => "timed out",
        _ => "failed",
    };
    let stored = || lane.servers.iter().flat_map(|server| &server.items).filter(|item| !item.is_discarded);
    let is_stored = failed().all(|other| stored().any(|item| item.write == other.operation().id));
    Some(format!("{requests} {how}{}", if is_stored { ", yet the data was stored" } else { "" }))
}

fn failover(lane: &LaneFrame) -> Option<String> {
    if lane.family != Family::SingleLeader {
        return None;
    }
    let Some(leader) = server_with(lane, Role::Leader) else { return Some("there is no current leader".to_owned()) };
    let is_elected = lane.servers[usize::from(leader)].term > Some(1);
    is_elected.then(|| format!("after a [failover](term:failover), {} leads", server_name(leader)))
}

/// Explains why last write wins has lost nothing: a client turned to a server that had the other client's item.
fn detour(lane: &LaneFrame) -> Option<String> {
    if lane.family == Family::SingleLeader || lane.conflicts != Conflicts::LastWriteWins {
        return None;
    }
    let requests = || lane.clients.iter().flatten().map(Client::operation);
    let later = requests().find(|it| Some(it.id) == lane.last_write && it.replica != it.client % 3)?;
    let server = lane.servers.iter().find(|server| server.role != Role::Down)?;
    let is_kept = |write| server.items.iter().any(|item| item.write == write && !item.is_discarded);
    let earlier = requests().find(|it| it.id != later.id && it.key == later.key && is_kept(it.id))?;

    let [who, other] = [later.client, earlier.client].map(client_name);
    let server = server_name(later.replica);
    Some(format!("{who} went to {server} instead, and that write follows {other}’s, so nothing conflicts"))
}

fn ordering(lane: &LaneFrame) -> Option<String> {
    let is_saved = |client: &&Client| client.status == Status::Answered && client.operation().command.is_write();
    let mut writes = lane.clients.iter().flatten().filter(is_saved).map(Client::operation);
    let one = writes.next()?;
    let other = writes.next()?;
    let overlap = one.key == other.key && Some(one.invoked.max(other.invoked)) <= one.returned.min(other.returned);
    (lane.family == Family::SingleLeader && overlap).then(|| "the leader puts the two writes in order".to_owned())
}

fn waiting(lane: &LaneFrame) -> Option<String> {
    let names = |status| {
        let clients = lane.clients.iter().flatten().filter(|client| client.waits_for_peer && client.status == status);
        clients.map(|client| client_name(client.operation().client)).collect::<Vec<_>>()
    };
    let (who, verb) = match (names(Status::Waiting), names(Status::Answered)) {
        (now, _) if now.len() == 1 => (now, "is waiting"),
        (now, _) if !now.is_empty() => (now, "are waiting"),
        _ if find(lane, |status| status == Status::Waiting).is_some() => return None,
        (_, before) => (before, "waited"),
    };
    (!who.is_empty()).then(|| format!("{} {verb} for another data centre", join_words(&who, "and")))
}

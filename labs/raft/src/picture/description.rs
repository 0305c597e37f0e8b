//! The Raft picture in plain sentences: each server's role, term and log.

use faultline_model::protocols::raft::SafetyRules;
use faultline_platform::format::{counted, join_words, pluralise};
use faultline_viz::cluster::description::SystemState;
use faultline_viz::description::{Predicate, grouped_sentences};

use crate::run::history::{ClusterHistory, ServerState, Status};
use crate::run::narration::name;
use crate::settings::RaftConfig;

/// The most entries whose terms are read from the end of a log.
const ENTRIES_MAX: u32 = 13;

/// Says whether the protocol is intact.
pub fn settings(config: &RaftConfig) -> String {
    let is_intact = config.rules == SafetyRules::ALL;
    if is_intact { "Every safety rule is on." } else { "At least one safety rule is off." }.to_owned()
}

/// Describes the servers' roles and logs, the network and the clients.
pub fn system(system: &SystemState) -> Vec<String> {
    let Some(history) = ClusterHistory::of(&system.canvas.run.model) else { return Vec::new() };
    let states = || (0..history.n_servers()).filter_map(|server| Some((server, history.state(server, system.at)?)));
    let roles =
        grouped_sentences(states().map(|(server, state)| (system.name_with_notes(server), role(server, state))));
    let logs = grouped_sentences(states().map(|(server, state)| (name(server).to_owned(), log(state))));
    [roles, logs, system.network(), system.clients(), system.marks()].concat()
}

fn role(server: u8, state: &ServerState) -> Predicate {
    let [one, several] = match state.status {
        Status::Down => return ["is down".to_owned(), "are down".to_owned()],
        Status::Leader => ["is the leader", "are leaders"],
        Status::Follower { .. } => ["is a follower", "are followers"],
        Status::PreCandidate => ["is asking for pre-votes", "are asking for pre-votes"],
        Status::Candidate { .. } => ["is a candidate", "are candidates"],
    };
    let votes = match state.status {
        Status::Follower { voted_for: Some(other) } if other != server => format!(", and voted for {}", name(other)),
        Status::Candidate { n_votes } => format!(", with {}", pluralise(n_votes as usize, "vote")),
        _ => String::new(),
    };
    [one, several].map(|role| format!("{role} in term {}{votes}", state.term))
}

fn log(state: &ServerState) -> Predicate {
    let indexes = state.log_len.saturating_sub(ENTRIES_MAX) + 1..=state.log_len;
    let mut terms: Vec<String> = indexes.filter_map(|index| Some(state.entry(index)?.0.to_string())).collect();
    let is_whole = terms.len() == state.log_len as usize;
    let is_one_term = terms.iter().all(|term| *term == terms[0]);
    if is_one_term {
        terms.truncate(1);
    }
    let log = match state.log_len {
        0 => "an empty log".to_owned(),
        n => format!(
            "{}, {}from {} {}, with commit index {}",
            counted(n.into(), "log entry", "log entries"),
            if is_whole { "" } else { "the latest " },
            if is_one_term { "term" } else { "terms" },
            join_words(&terms, "and"),
            state.commit_index
        ),
    };
    [format!("has {log}"), format!("have {log}")]
}

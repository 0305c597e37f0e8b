//! Puts a Raft run into words: captions for elections and log repair, labels for roles, and each client's result.

use faultline_lab_kit::cluster::{CompletedOp, Participant, TimeSeries, participant_name, server_list};
use faultline_model::protocols::raft::{Note, Raft, VoteRejection};
use faultline_model::sim::history::Operation;
use faultline_model::sim::trace::{EventKind, Trace};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{Anchor, Label, Term, Tone};

use super::history::{ClusterHistory, Election, Status};

const CANDIDATE: Term = Term { text: "candidate", id: "leader-election", tone: Tone::Highlight };
const LEADER: Term = Term { text: "leader", id: "leader", tone: Tone::Plain };
const STALE_LEADER: Term = Term { text: "stale leader", id: "leader-term", tone: Tone::Failure };
const SPLIT_BRAIN: Term = Term { text: "split brain", id: "split-brain", tone: Tone::Anomaly };
const LOG_REPAIR: Term = Term { text: "log repair", id: "log-repair", tone: Tone::Highlight };

/// How long a follower keeps the label "log repair".
const REPAIR_DURATION: Tick = Tick::from_millis(20);

pub fn name(server: u8) -> &'static str {
    participant_name(Participant::Server(server))
}

/// Returns a sentence for each step of an election, each new leader's first commit, and each log repair.
pub fn narrate(trace: &Trace<Raft>, history: &ClusterHistory) -> TimeSeries<String> {
    let mut sentences = TimeSeries::default();
    let mut leader_without_commit = None;
    let mut shows_first_commit = false;

    for event in trace.events.iter().filter(|event| event.at > Tick::ZERO) {
        let at = event.at;
        let sentence = match event.kind {
            EventKind::Leads { replica, .. } => {
                leader_without_commit = Some(replica);
                let election = history.elections.iter().find(|it| it.at == at && it.leader == replica);
                election.map(|election| elected(election, history))
            }
            EventKind::Follows { replica } => history.state(replica, at).map(|state| stepped_down(replica, state.term)),
            EventKind::Noted { replica, note } => match trace.notes[note as usize] {
                Note::Commits { index, n_holders, .. } if leader_without_commit == Some(replica) => {
                    leader_without_commit = None;
                    sentences.restate(at, first_commit(replica, index, n_holders, history));
                    shows_first_commit = true;
                    continue;
                }
                // The next commit clears the sentence about the first one, which is now outdated.
                Note::Commits { .. } => shows_first_commit.then(String::new),
                ref note => describe_note(note, replica, at, history),
            },
            _ => None,
        };

        if let Some(sentence) = sentence {
            sentences.restate(at, sentence);
            shows_first_commit = false;
        }
    }
    sentences
}

fn stepped_down(server: u8, term: u16) -> String {
    format!("{} learns of term {term} and steps down to follower.", name(server))
}

fn first_commit(leader: u8, index: u32, n_holders: u32, history: &ClusterHistory) -> String {
    format!(
        "{} knows that {n_holders} of {} servers have entry {index}, so it advances its [commit index](term:commit-index).",
        name(leader),
        history.n_servers()
    )
}

/// Describes a step of an election or a log repair at `server`. Returns `None` for a note that is no news.
fn describe_note(note: &Note, server: u8, at: Tick, history: &ClusterHistory) -> Option<String> {
    let who = name(server);
    // Once the election is decided, its late votes are no news.
    let is_undecided = |candidate| history.state(candidate, at).is_some_and(|state| state.status != Status::Leader);

    Some(match *note {
        Note::PreVote { .. } => {
            format!(
                "{who}’s election timeout expires. {who} first asks whether it could win ([pre-vote](term:pre-vote))."
            )
        }
        Note::BecomesCandidate { term } => format!(
            "{who} has timed out and becomes a [candidate](term:leader-election) in term {term}. It votes for itself and sends RequestVote."
        ),
        Note::Votes { candidate, term } if is_undecided(candidate) => {
            let voters: Vec<u8> = (0..history.n_servers())
                .filter(|voter| *voter == server || has_voted(history, *voter, at, candidate, term))
                .collect();
            if voters.len() == 1 {
                format!("{} votes for {} in term {term}.", server_list(&voters), name(candidate))
            } else {
                format!("{} vote for {} in term {term}.", server_list(&voters), name(candidate))
            }
        }
        Note::Refuses { candidate, why } if is_undecided(candidate) => {
            format!("{who} refuses to vote for {}, because {}.", name(candidate), refusal_reason(why, server))
        }
        Note::Discards { leader, .. } => {
            let conflict = history.overwritten.iter().find(|entry| (entry.at, entry.server) == (at, server))?;
            format!(
                "[Log repair](term:log-repair): {who}’s entry {} from term {} conflicts with {}’s log, so {who} overwrites its log from there.",
                conflict.index,
                conflict.term,
                name(leader)
            )
        }
        _ => return None,
    })
}

fn has_voted(history: &ClusterHistory, voter: u8, at: Tick, candidate: u8, term: u16) -> bool {
    let status = Status::Follower { voted_for: Some(candidate) };
    history.state(voter, at).is_some_and(|state| state.status == status && state.term == term)
}

fn refusal_reason(why: VoteRejection, voter: u8) -> String {
    match why {
        VoteRejection::OldTerm { term } => format!("term {term} has already begun"),
        VoteRejection::HasVoted { candidate } if candidate == voter => "it has voted for itself".to_owned(),
        VoteRejection::HasVoted { candidate } => format!("it has already voted for {}", name(candidate)),
        VoteRejection::NewerLog { own, theirs } if own.term > theirs.term => {
            format!("its own log is more up to date (last term {} > {})", own.term, theirs.term)
        }
        VoteRejection::NewerLog { own, theirs } => {
            format!("its own log is more up to date (same last term, length {} > {})", own.index, theirs.index)
        }
        VoteRejection::HearsLeader => "it still hears from a leader".to_owned(),
    }
}

fn elected(election: &Election, history: &ClusterHistory) -> String {
    let Election { at, leader, term, n_votes, .. } = *election;
    let n = history.n_servers();
    let rival = (0..n).find(|server| *server != leader && leads(history, *server, at).is_some());
    let more = match rival {
        None => "Its heartbeats reset the other timers.".to_owned(),
        Some(rival) if is_split_brain(history, at) => {
            format!("{} is a leader too: that is a [split brain](term:split-brain).", name(rival))
        }
        Some(rival) => format!("{} still acts as leader, but cannot commit.", name(rival)),
    };
    format!("{} wins the election with {n_votes} of {n} votes and is the leader of term {term}. {more}", name(leader))
}

/// Returns the term in which a server acts as leader at `at`, if it does.
fn leads(history: &ClusterHistory, server: u8, at: Tick) -> Option<u16> {
    history.state(server, at).filter(|state| state.status == Status::Leader).map(|state| state.term)
}

/// Returns whether two leaders can both commit: they share a term, or the latest was elected without a majority.
fn is_split_brain(history: &ClusterHistory, at: Tick) -> bool {
    let terms: Vec<u16> = (0..history.n_servers()).filter_map(|server| leads(history, server, at)).collect();
    let latest = history.elections[..history.elections.partition_point(|election| election.at <= at)].last();
    let lacks_majority = latest.is_some_and(|election| election.n_votes * 2 <= history.n_servers().into());
    terms.len() > 1 && (lacks_majority || (1..terms.len()).any(|nth| terms[..nth].contains(&terms[nth])))
}

/// Returns the labels for candidates, leaders and repaired logs.
pub fn labels(history: &ClusterHistory) -> TimeSeries<Vec<Label>> {
    let repairs_end = history.overwritten.iter().map(|entry| entry.at + REPAIR_DURATION);
    let mut times: Vec<Tick> = history.servers.iter().flat_map(TimeSeries::times).chain(repairs_end).collect();
    times.sort_unstable();
    let mut labels = TimeSeries::default();
    for at in times {
        let highest = (0..history.n_servers()).filter_map(|server| leads(history, server, at)).max();
        let overwritten = &history.overwritten[..history.overwritten.partition_point(|entry| entry.at <= at)];
        let label = |server: u8| {
            let state = history.state(server, at)?;
            let mut recent = overwritten.iter().rev().take_while(|entry| at < entry.at + REPAIR_DURATION);
            let term = match state.status {
                Status::Candidate { .. } => &CANDIDATE,
                Status::Leader if is_split_brain(history, at) => &SPLIT_BRAIN,
                Status::Leader if Some(state.term) < highest => &STALE_LEADER,
                Status::Leader => &LEADER,
                Status::Follower { .. } if recent.any(|entry| entry.server == server) => &LOG_REPAIR,
                _ => return None,
            };
            Some(Label { term, anchor: Anchor::Server(server) })
        };
        labels.push(at, (0..history.n_servers()).filter_map(label).collect());
    }
    labels
}

/// Explains a request that succeeded by its entry in the log.
pub fn success(result: &CompletedOp, operation: &Operation, history: &ClusterHistory) -> Option<String> {
    let client = participant_name(Participant::Client(result.client));
    let value = result.value();
    let entry = history.appended.get(&operation.id)?;
    let leader = name(entry.leader);
    let index = entry.index;
    if result.is_read {
        return Some(format!("{client} got {value} from {leader}. The read is entry {index} of the log."));
    }
    let later = &history.commits[history.commits.partition_point(|commit| commit.at < entry.at)..];
    let mut in_time = later.iter().take_while(|commit| Some(commit.at) <= operation.returned);
    Some(match in_time.find(|commit| commit.leader == entry.leader && commit.index >= index) {
        Some(commit) => format!(
            "Leader {leader} committed {client}’s write of {value} as entry {index} as soon as {} of {} servers had it.",
            commit.n_holders,
            history.n_servers()
        ),
        None => format!("{leader} acknowledged {client}’s write of {value} before it was committed."),
    })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::live_report;
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::settings::RaftConfig;

    #[test]
    fn a_timeout_after_the_leader_has_crashed_is_not_blamed_on_the_majority() {
        let query = "live=300ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=167.2 crash r0";
        let config: RaftConfig = scene::parse(query);
        let report = live_report(&config).expect("the run is live");
        assert!(
            report.contains("A crashed before it could answer") && !report.contains("could not reach a majority"),
            "{report}"
        );
    }

    #[test]
    fn a_timeout_names_its_own_cause_even_after_the_repair() {
        let report = |steps: &str| {
            live_report(&scene::parse::<RaftConfig>(&format!("live=600ms&do={steps}"))).expect("the run is live")
        };
        let crashed = report("100 crash r0;100 crash r1;100 crash r2;300 restart r0");
        assert!(crashed.contains("because it was down") && !crashed.contains("was cut"), "{crashed}");
        let cut_off = report("100 partition c0 c1 | r0 r1 r2 r3 r4;300 heal");
        assert!(cut_off.contains("its link to Ana was cut") && !cut_off.contains("was down"), "{cut_off}");
    }

    #[test]
    fn every_label_is_in_the_glossary() {
        let glossary = faultline_platform::content::TextBundle::Glossary.texts().expect("the glossary is embedded");
        for term in [CANDIDATE, LEADER, STALE_LEADER, SPLIT_BRAIN, LOG_REPAIR] {
            assert!(glossary.terms.iter().any(|entry| entry.id == term.id), "{}", term.id);
        }
    }

    #[test]
    fn a_slow_majority_is_called_late() {
        let query = "live=300ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=160 slow r1 200;160 slow r2 200";
        let report = live_report(&scene::parse::<RaftConfig>(query)).expect("the run is live");
        assert!(report.contains("could not reach a majority in time"), "{report}");
    }
}

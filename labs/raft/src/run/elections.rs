//! The elections of a live run, as the events at which Play pauses, and how the timers affect them.

use faultline_lab_kit::cluster::server_list;
use faultline_lab_kit::why::Milestone;
use faultline_model::protocols::raft::{InitialLogs, Raft};
use faultline_model::sim::closed_loop::{Phase, Round, play};
use faultline_model::sim::world::{EVENTS_MAX, Setup};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{Term, Tone};

use super::history::{ClusterHistory, Election, Status};
use super::narration::name;
use crate::settings::RaftConfig;

const NEW_LEADER: Term = Term { text: "new leader", id: "leader-election", tone: Tone::Highlight };
const SPLIT_VOTE: Term = Term { text: "split vote", id: "leader-election", tone: Tone::Failure };

/// How long after its election a new leader is shown. Until then, its first heartbeats cover its name.
const HEARTBEATS_UNDER_WAY: Tick = Tick::from_micros(1_500);

/// The number of runs behind a [`FirstElections`].
pub const N_TRIES: usize = 20;
/// How many of the longest election timeouts each of those runs lasts.
const N_TIMEOUTS: u64 = 4;

/// A term in which the candidates shared a majority of the votes, and none of them won.
struct SplitVote {
    /// The last moment before one of them gave up.
    at: Tick,
    term: u16,
    candidates: Vec<u8>,
}

/// Returns each new leader and each split vote, in time order.
pub fn milestones(history: &ClusterHistory) -> Vec<Milestone> {
    let n_servers = history.n_servers();
    let won = history.elections.iter().filter(|election| election.at > Tick::ZERO);
    let mut all: Vec<Milestone> = won.map(|election| new_leader(election, n_servers)).collect();
    all.extend(split_votes(history).iter().map(split_vote));
    all.sort_by_cached_key(|milestone| milestone.at);
    all
}

fn new_leader(&Election { at, leader, term, n_votes }: &Election, n_servers: u8) -> Milestone {
    let statement =
        format!("{} has won term\u{a0}{term} as soon as it had {n_votes} of {n_servers} votes.", name(leader));
    Milestone { at: at + HEARTBEATS_UNDER_WAY, term: &NEW_LEADER, statement }
}

fn split_vote(SplitVote { at, term, candidates }: &SplitVote) -> Milestone {
    let statement = format!("{} are candidates in term\u{a0}{term}, and none has a majority.", server_list(candidates));
    Milestone { at: *at, term: &SPLIT_VOTE, statement }
}

fn split_votes(history: &ClusterHistory) -> Vec<SplitVote> {
    let mut ends = candidacy_ends(history);
    ends.sort_by_cached_key(|(at, _)| *at);

    let mut splits = Vec::new();
    let mut seen_terms: Vec<u16> = history.elections.iter().map(|election| election.term).collect();
    for (end, term) in ends {
        if !seen_terms.contains(&term) {
            seen_terms.push(term);
            splits.extend(split_at(history, end - Tick::from_micros(1), term));
        }
    }
    splits
}

/// Returns when each candidacy ended, with its term.
fn candidacy_ends(history: &ClusterHistory) -> Vec<(Tick, u16)> {
    let mut ends = Vec::new();
    for states in &history.servers {
        let mut standing_in = None;
        for (at, state) in states.times().zip(states.values()) {
            let now = matches!(state.status, Status::Candidate { .. }).then_some(state.term);
            ends.extend(standing_in.filter(|_| now != standing_in).map(|term| (at, term)));
            standing_in = now;
        }
    }
    ends
}

fn split_at(history: &ClusterHistory, at: Tick, term: u16) -> Option<SplitVote> {
    let mut candidates = Vec::new();
    let mut n_cast = 0;
    for server in 0..history.n_servers() {
        let state = history.state(server, at)?;
        if let Status::Candidate { n_votes } = state.status
            && state.term == term
        {
            candidates.push(server);
            n_cast += n_votes;
        }
    }

    // With fewer votes in all, a single candidate would have lost too.
    let is_split = candidates.len() > 1 && n_cast * 2 > history.n_servers().into();
    is_split.then_some(SplitVote { at, term, candidates })
}

/// How a cluster without a leader fares in [`N_TRIES`] runs with different seeds.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FirstElections {
    /// The number of runs with a split vote.
    pub n_split: usize,
    /// The median time until there is a leader, or `None` if half of the runs ended without one.
    pub median_wait: Option<Tick>,
    /// The length of each run.
    pub length: Tick,
}

impl FirstElections {
    pub fn measure(config: &RaftConfig) -> FirstElections {
        let length = Tick((config.election_timeout + config.election_jitter).0 * N_TIMEOUTS);
        let runs: Vec<ClusterHistory> =
            (1..=N_TRIES as u64).map(|seed| from_empty_logs(config, seed, length)).collect();

        let n_split = runs.iter().filter(|run| !split_votes(run).is_empty()).count();
        let mut waits: Vec<Tick> = runs.iter().filter_map(|run| Some(run.elections.first()?.at)).collect();
        waits.sort_unstable();
        FirstElections { n_split, median_wait: waits.get(N_TRIES / 2).copied(), length }
    }
}

/// Runs the servers without clients or faults.
fn from_empty_logs(config: &RaftConfig, seed: u64, until: Tick) -> ClusterHistory {
    let initial_logs: Option<InitialLogs> = vec!["-"; config.servers.into()].join(";").parse().ok();
    let raft = Raft { initial_logs, ..config.protocol() };
    let phases = [Phase { from: Tick::ZERO, protocol: raft.clone(), round: Round::default() }];
    let setup = Setup { seed, steps: Vec::new(), n_events_max: EVENTS_MAX, ..config.setup() };

    let mut history = ClusterHistory::new(&phases[0].protocol, &setup);
    play(&setup, &phases, until, &mut |it| history.observe(&raft, it.at, it.replica, it.state, it.is_up));
    history
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::ClusterLab;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::live_params::phases;
    use faultline_platform::content::exercises;

    use super::*;

    fn play_scene(jitter_ms: u64, steps: &str) -> RaftConfig {
        let config: RaftConfig = scene::parse(&format!("{}{steps}", exercises("raft").play.scene.query));
        RaftConfig { election_jitter: Tick::from_millis(jitter_ms), ..config }
    }

    fn statements(config: &RaftConfig) -> Vec<String> {
        let model = RaftConfig::simulate(&phases(config), Tick::from_millis(250));
        milestones(ClusterHistory::of(&model).unwrap())
            .into_iter()
            .map(|it| it.statement.replace('\u{a0}', " "))
            .collect()
    }

    #[test]
    fn a_crash_of_the_leader_leads_to_a_new_one() {
        let expected =
            ["A has won term 1 as soon as it had 3 of 5 votes.", "C has won term 2 as soon as it had 3 of 5 votes."];
        assert_eq!(statements(&play_scene(16, "140 crash r0")), expected);
    }

    #[test]
    fn equal_timeouts_split_the_vote_but_a_minority_does_not() {
        assert_eq!(
            statements(&play_scene(0, ""))[0],
            "A, B, C, D and E are candidates in term 1, and none has a majority."
        );
        assert!(statements(&play_scene(0, "0 crash r0;0 crash r1;0 crash r2")).is_empty());
    }

    #[test]
    fn more_randomness_trades_split_votes_for_a_longer_wait() {
        let [none, some, much] = [0, 16, 100].map(|jitter| FirstElections::measure(&play_scene(jitter, "")));
        assert_eq!((none.n_split, none.median_wait), (N_TRIES, None));
        assert!(some.n_split < N_TRIES && much.n_split <= some.n_split, "{some:?} {much:?}");
        assert!(some.median_wait.unwrap() < much.median_wait.unwrap(), "{some:?} {much:?}");
    }
}

//! The caption of a playing run whose replicas have distances. It changes once a round, so that there is time to read it.

use faultline_model::protocols::quorum_system::members;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, join_words, pluralise};
use faultline_viz::cluster::actions::server_list;
use faultline_viz::cluster::clients::CompletedOp;
use faultline_viz::cluster::view_model::{OpStatus, TimeSeries};

use super::Round;
use super::replies::senders;
use crate::settings::QuorumConfig;

/// The least wait for one last answer that gets a sentence.
const LONG_WAIT: Tick = Tick::from_millis(35);
/// The least duration of a request that has such a sentence. A shorter one would hide the result before it too soon.
const LONG_REQUEST: Tick = Tick::from_millis(88);

/// Returns the sentences for a run in which a read follows each write. `completed` is in the order of the responses.
pub fn digest(rounds: &[Round], completed: &[CompletedOp], config: &QuorumConfig) -> TimeSeries<String> {
    let mut sentences = TimeSeries::default();
    sentences.push(Tick::ZERO, opening(config));

    for op in completed {
        let round = &rounds[op.op];
        let Some(returned) = round.operation.returned else { continue };
        if let Some((since, sentence)) = round.long_wait(returned) {
            sentences.restate(since, sentence);
        }

        if op.status == OpStatus::Failed {
            sentences.restate(returned, round.failure());
        } else if let Some(write) = rounds[..op.op].last().filter(|_| op.is_read) {
            sentences.restate(returned, read_result(round, op, write));
        }
    }
    sentences
}

fn opening(config: &QuorumConfig) -> String {
    let confirmations = pluralise(config.w.into(), "confirmation");
    let replies = counted(config.r.into(), "reply", "replies");
    format!("Ana waits for {confirmations}, and Ben for {replies}.")
}

/// Says what a read got, and how that relates to the `write` before it.
fn read_result(read: &Round, result: &CompletedOp, write: &Round) -> String {
    let value = result.value();
    let written = &write.value;

    if result.status == OpStatus::Anomaly {
        let names: Vec<String> = read.servers().into_iter().map(|server| server_list(&[server])).collect();
        let heard = join_words(&names, "or");
        return format!("Ben’s last read got the old {value}. The saved {} had not reached {heard}.", result.newest);
    }
    if !write.operation.outcome.is_done() {
        let ending = if write.is_refused { "was refused" } else { "timed out" };
        return if *written == read.value {
            format!("Ana’s write of {written} {ending}, but Ben still got it. Nothing undoes such a write.")
        } else if value == result.newest {
            format!("Ana’s write of {written} {ending}. Ben got {value}, the last saved value.")
        } else {
            format!("Ana’s write of {written} {ending}. Ben got {value}, which is not stale.")
        };
    }

    let shared: Vec<u8> = members(senders(&read.replies) & senders(&write.replies)).collect();
    if shared.is_empty() {
        return format!(
            "Ben’s last read got {value} by luck: the write reached {} first.",
            read.returners(&read.value)
        );
    }
    let must_overlap = read.n_needed + write.n_needed > usize::from(read.n);
    let subject = if must_overlap { "The quorums" } else { "This time the quorums" };
    format!("Ben’s last read got {value}. {subject} overlapped at {}.", server_list(&shared))
}

impl Round {
    /// Names the request: `Ana’s write`.
    fn name(&self) -> &'static str {
        if self.is_read() { "Ben’s read" } else { "Ana’s write" }
    }

    /// Returns the time from which a request that ended at `returned` lacked only its last answer, and a sentence about it.
    fn long_wait(&self, returned: Tick) -> Option<(Tick, String)> {
        let earlier = self.replies.iter().map(|reply| reply.arrived).filter(|arrived| *arrived < returned);
        let since = earlier.max().unwrap_or(self.operation.invoked);
        if returned - self.operation.invoked < LONG_REQUEST || returned - since < LONG_WAIT {
            return None;
        }

        // The sentence stays until the round's result, so it must still be true once the answer has come.
        let last = self.replies.iter().find(|reply| reply.arrived == returned)?;
        Some((since, format!("{} has to wait for {}.", self.name(), server_list(&[last.server]))))
    }

    fn failure(&self) -> String {
        let name = self.name();
        let n_answered = self.replies.len();
        if self.is_refused {
            format!("{name} was refused: too few replicas are within reach.")
        } else if n_answered >= self.n_needed {
            format!("{name} timed out.")
        } else {
            format!("{name} timed out: it needed {}, and got {n_answered}.", pluralise(self.n_needed, "answer"))
        }
    }
}

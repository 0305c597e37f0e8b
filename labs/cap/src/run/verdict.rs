//! Which of consistency and availability a system has violated at one instant. The triangle asks here.
//!
//! A failure counts until the next fault or repair, and in a live run only until its client's next response. An
//! inconsistency counts likewise in a live run, and until the end in a finite one, which tells one story.

use faultline_lab_kit::cluster::Panel;
use faultline_model::analysis::fault_state::FaultState;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::{UserAction, fault_labels, steps_until};
use faultline_viz::cluster::instant::{Instant, RunKind};

use super::SystemData;

/// How a request ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reply {
    Correct,
    /// No single copy could have given this answer together with the earlier ones.
    Inconsistent,
    /// The server said that it had not reached enough of the others.
    Refused,
    TimedOut,
}

/// A finished request.
#[derive(Debug, Clone, Copy)]
pub struct Response {
    pub client: u8,
    pub server: u8,
    pub invoked: Tick,
    pub returned: Tick,
    pub reply: Reply,
}

/// The guarantees that are violated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Violations {
    pub consistency: bool,
    pub availability: bool,
}

impl Violations {
    /// Judges the system in `panel`.
    pub fn at(instant: &Instant, panel: &Panel) -> Violations {
        let Some(SystemData { responses, .. }) = panel.lab_data.get() else { return Violations::default() };
        let so_far = &responses[..responses.partition_point(|response| response.returned <= instant.at)];
        let mut current: Vec<Response> =
            so_far.iter().rev().take_while(|response| !instant.has_changed_since(response.returned)).copied().collect();

        let is_live = instant.run.kind != RunKind::Finite;
        if is_live {
            current.sort_by_key(|response| response.client);
            current.dedup_by_key(|response| response.client);
        }

        let judged = if is_live { &current } else { so_far };
        Violations {
            consistency: judged.iter().any(|response| response.reply == Reply::Inconsistent),
            availability: current.iter().any(|response| is_denied(response, &instant.run.actions)),
        }
    }
}

/// Returns whether a server that should have answered did not.
fn is_denied(response: &Response, actions: &[UserAction]) -> bool {
    let should_answer = |at: Tick| {
        let faults = faults_at(actions, at);
        // The theorem sets no time limit, so it does not count a slow server.
        faults.is_up(response.server)
            && fault_labels(actions, at, response.server).is_empty()
            && !faults.is_link_down(Endpoint::Client(response.client), Endpoint::Replica(response.server))
    };

    match response.reply {
        Reply::Refused => true,
        Reply::TimedOut => should_answer(response.invoked) && should_answer(response.returned),
        Reply::Correct | Reply::Inconsistent => false,
    }
}

fn faults_at(actions: &[UserAction], at: Tick) -> FaultState {
    FaultState::after(steps_until(actions, at))
}

/// Returns whether any link between servers is cut at `at`.
pub fn has_cut_link(actions: &[UserAction], at: Tick, n_servers: u8) -> bool {
    let faults = faults_at(actions, at);
    let servers = || (0..n_servers).map(Endpoint::Replica);
    servers().any(|sender| servers().any(|receiver| faults.is_cut(sender, receiver)))
}

/// Returns whether some running servers cannot reach each other by any route at `at`.
pub fn is_partitioned(actions: &[UserAction], at: Tick, n_servers: u8) -> bool {
    faults_at(actions, at).is_partitioned(n_servers)
}

/// Returns the sets of servers that the links connect at `at`, whether they are up or not. S1 is in the first.
pub fn connected_groups(actions: &[UserAction], at: Tick, n_servers: u8) -> Vec<u32> {
    faults_at(actions, at).groups((1 << n_servers) - 1)
}

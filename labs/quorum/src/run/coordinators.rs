//! The clients' own coordinators in a live run.
//!
//! Every request goes to all servers, and the first R or W replies count. The protocol needs a coordinator for that, so
//! each client has one, which the simulator runs as a replica after the servers. A client's links in the view are
//! therefore real links of the run: those of its coordinator.

use faultline_lab_kit::cluster::Participant;
use faultline_model::protocols::quorum_system::NAMED_MAX;
use faultline_model::sim::scenario::{Action, ClientRequest, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use crate::settings::{N_MAX, QuorumConfig, SPARES_MAX};

/// Maximum number of servers. Only sets reach it.
pub const SERVERS_MAX: u8 = NAMED_MAX;
/// Maximum number of servers if quorums count replicas, including spares.
const WITH_SPARES_MAX: u8 = N_MAX + SPARES_MAX;

/// The replica that coordinates for Ana in released links.
const RELEASED_FIRST: u8 = 9;
/// The number of clients, and so of coordinators.
const N_CLIENTS: u8 = 2;

/// The replica that coordinates for Ana. Ben's is the next, and those before are servers.
#[derive(Clone, Copy)]
pub struct Coordinators(pub u8);

impl Coordinators {
    /// Released links have `r9` and `r10`, so the coordinators move only in a run that needs those as servers.
    pub fn new(phases: &[(Tick, QuorumConfig)]) -> Coordinators {
        let has_room = |first: &u8| phases.iter().all(|(_, config)| config.n + config.n_active_spares() <= *first);
        Coordinators([RELEASED_FIRST, N_MAX, WITH_SPARES_MAX].into_iter().find(has_room).unwrap_or(SERVERS_MAX))
    }

    /// Returns the ids for the links' random numbers. If only a later N or the spares move the coordinators, they take
    /// their links' streams along, so that raising N does not change the past.
    pub fn stream_ids(self, first_n: u8) -> fn(u8) -> u8 {
        match (first_n <= RELEASED_FIRST, self.0) {
            (true, N_MAX) => before_move::<RELEASED_FIRST, N_MAX>,
            (true, WITH_SPARES_MAX) => before_move::<RELEASED_FIRST, WITH_SPARES_MAX>,
            (false, WITH_SPARES_MAX) => before_move::<N_MAX, WITH_SPARES_MAX>,
            _ => std::convert::identity,
        }
    }

    /// Returns the server or the client as which one of the simulator's replicas is drawn.
    pub fn participant(self, replica: u8) -> Participant {
        replica.checked_sub(self.0).map_or(Participant::Server(replica), Participant::Client)
    }

    pub fn n_replicas(self) -> u8 {
        self.0 + N_CLIENTS
    }

    /// Redirects a partition or heal of a client's link to its coordinator's link.
    ///
    /// With siblings, a scripted request goes there too, because the clients use servers' entries in version vectors.
    pub fn redirect(self, step: &Step, keeps_siblings: bool) -> Step {
        let action = match &step.action {
            Action::Partition(links) => Action::Partition(self.redirect_links(links)),
            Action::Heal(Some(links)) => Action::Heal(Some(self.redirect_links(links))),
            Action::Request(request) if keeps_siblings => {
                Action::Request(ClientRequest { replica: Some(self.0 + request.client), ..request.clone() })
            }
            other => other.clone(),
        };
        Step { action, ..step.clone() }
    }

    fn redirect_links(self, links: &Links) -> Links {
        match links {
            Links::Between(groups) => Links::Between(groups.iter().map(|group| self.redirect_group(group)).collect()),
            Links::From(from, to) => Links::From(self.redirect_group(from), self.redirect_group(to)),
        }
    }

    /// Replaces Ana and Ben with their coordinators.
    fn redirect_group(self, group: &[Endpoint]) -> Vec<Endpoint> {
        let ends = group.iter().map(|end| match *end {
            Endpoint::Client(client @ 0..N_CLIENTS) => Endpoint::Replica(self.0 + client),
            other => other,
        });
        ends.collect()
    }
}

/// Returns the id that a replica would have if the coordinators had not moved from `FROM` to `TO`.
fn before_move<const FROM: u8, const TO: u8>(replica: u8) -> u8 {
    if replica < FROM {
        replica
    } else if replica < TO {
        replica + N_CLIENTS
    } else {
        replica - TO + FROM
    }
}

//! Who takes part in a run, and who is talking to whom: what a lab needs to lay its picture out.
//!
//! In a layout made from a cast, servers never move. The run's first partition decides their order, and room for rifts
//! and hints is reserved from the start. A quiet link would crowd the picture, so it appears only under a message or a
//! cut of its own. A run with more than `CLIENTS_MAX` clients gets the general layout.

use faultline_model::sim::scenario::{Action, Links, Step};
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::Endpoint;

/// The most clients for which a lab's own picture has room.
pub const CLIENTS_MAX: usize = 6;

/// A client and the server that it asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Route {
    pub client: u8,
    pub server: u8,
}

/// The participants of a run at one time. Only `latest` changes during the run.
#[derive(Debug, Clone, PartialEq)]
pub struct Cast {
    pub n_servers: u8,
    /// The sides of the run's first partition, beginning with the first client's. One group if there is none.
    pub groups: Vec<Vec<u8>>,
    /// The clients to draw, in ascending order.
    pub clients: Vec<u8>,
    /// Every route of the run, in order of first use. Empty if the clients talk to all servers directly.
    pub routes: Vec<Route>,
    /// The route of each client's latest request, newest first.
    pub latest: Vec<Route>,
}

impl Cast {
    /// Creates the cast of a live run, in which Ana and Ben ask these servers.
    pub fn live(n_servers: u8, asked: &[u8]) -> Cast {
        let routes: Vec<Route> = (0..).zip(asked).map(|(client, &server)| Route { client, server }).collect();
        Cast { n_servers, groups: vec![(0..n_servers).collect()], clients: vec![0, 1], latest: routes.clone(), routes }
    }

    /// Creates the cast of a finished run before its first request. Ana or Ben joins a client that would be alone.
    pub fn from_recording(recording: &dyn Recording) -> Cast {
        let n_servers = recording.n_replicas();
        let mut routes: Vec<Route> = Vec::new();
        for operation in recording.operations() {
            let route = Route { client: operation.client, server: operation.replica };
            if !routes.contains(&route) {
                routes.push(route);
            }
        }
        for client in 0..recording.n_clients().min(2) {
            if routes.iter().all(|route| route.client == routes[0].client && route.client != client) {
                routes.push(Route { client, server: client.min(n_servers - 1) });
            }
        }
        let clients: Vec<u8> =
            (0..recording.n_clients()).filter(|client| routes.iter().any(|route| route.client == *client)).collect();
        let mut groups =
            first_partition(recording.steps(), n_servers).unwrap_or_else(|| vec![(0..n_servers).collect()]);
        let home = routes.iter().min_by_key(|route| route.client).map_or(0, |route| route.server);
        let first = groups.iter().position(|group| group.contains(&home)).unwrap_or_default();
        groups[..=first].rotate_right(1);
        Cast { n_servers, groups, clients, routes, latest: Vec::new() }
    }

    pub fn start_request(&mut self, route: Route) {
        self.latest.retain(|other| other.client != route.client);
        self.latest.insert(0, route);
    }

    /// Returns the server that a client asked last, or will ask first.
    pub fn server_of(&self, client: u8) -> Option<u8> {
        self.latest.iter().chain(&self.routes).find(|route| route.client == client).map(|route| route.server)
    }

    /// Returns the clients on the left and on the right: Ana, then Ben with Cleo below him.
    pub fn left_and_right(&self) -> [Vec<u8>; 2] {
        [[0, 3, 5], [1, 2, 4]]
            .map(|ranks| ranks.iter().filter_map(|rank: &usize| self.clients.get(*rank).copied()).collect())
    }
}

/// Returns the groups of the first partition that puts each server on one of several sides.
fn first_partition(steps: &[Step], n_servers: u8) -> Option<Vec<Vec<u8>>> {
    let servers_in = |side: &Vec<Endpoint>| -> Vec<u8> {
        (0..n_servers).filter(|server| side.contains(&Endpoint::Replica(*server))).collect()
    };
    steps.iter().find_map(|step| {
        let mut groups: Vec<Vec<u8>> = match &step.action {
            Action::Partition(Links::Between(sides)) => sides.iter().map(servers_in).collect(),
            Action::Partition(Links::From(from, to)) => vec![servers_in(from), servers_in(to)],
            _ => return None,
        };
        groups.retain(|group| !group.is_empty());
        let has_one_side = |server: u8| groups.iter().filter(|group| group.contains(&server)).count() == 1;
        (groups.len() > 1 && (0..n_servers).all(has_one_side)).then_some(groups)
    })
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::scenario::parse_steps;

    use super::*;

    #[test]
    fn a_cut_link_or_an_isolated_client_decides_no_sides() {
        let groups = |steps| first_partition(&parse_steps(steps).0, 3);
        assert_eq!(groups("1 partition r0 | r2;2 partition c0 | r0 r1 r2"), None);
        assert_eq!(groups("1 partition r0 | r2;2 partition r2 c0 r0 > r1"), Some(vec![vec![0, 2], vec![1]]));
    }
}

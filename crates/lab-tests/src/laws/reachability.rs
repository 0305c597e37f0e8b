//! Which servers could have taken part in a request, worked out from the faults alone.

use std::collections::BTreeSet;

use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::ids::Endpoint;

use super::requests::Request;

/// The servers that are down and the directed links that are cut, by the endpoints' indexes.
#[derive(Clone, Default)]
struct Outages {
    down: BTreeSet<u8>,
    cut: BTreeSet<(usize, usize)>,
}

impl Outages {
    /// Returns the outages that lasted for the whole request.
    fn throughout(request: &Request, faults: &[Step]) -> Outages {
        let mut outages = Outages::default();
        for step in faults.iter().filter(|step| step.at <= request.returned) {
            if step.at <= request.invoked {
                outages.inject(&step.action);
            }
            outages.repair(&step.action);
        }
        outages
    }

    fn inject(&mut self, action: &Action) {
        match action {
            Action::Crash(server) => self.down.extend([*server]),
            Action::Partition(links) => {
                for_each_link(links, &mut |from, to| self.cut.extend([(from.index(), to.index())]));
            }
            _ => {}
        }
    }

    fn repair(&mut self, action: &Action) {
        match action {
            Action::Restart(server) => self.down.retain(|other| other != server),
            Action::Heal(None) => self.cut.clear(),
            Action::Heal(Some(links)) => {
                for_each_link(links, &mut |from, to| self.cut.retain(|link| *link != (from.index(), to.index())));
            }
            _ => {}
        }
    }

    fn passes(&self, from: Endpoint, to: Endpoint) -> bool {
        let is_down = to.replica().is_some_and(|server| self.down.contains(&server));
        !is_down && !self.cut.contains(&(from.index(), to.index()))
    }
}

/// Returns the set of servers that could exchange messages directly with `hub`.
pub fn neighbours(hub: Endpoint, request: &Request, faults: &[Step], n_servers: u8) -> u32 {
    let outages = Outages::throughout(request, faults);
    let is_linked = |server: Endpoint| outages.passes(hub, server) && outages.passes(server, hub);
    (0..n_servers).filter(|server| is_linked(Endpoint::Replica(*server))).map(|server| 1 << server).sum()
}

/// Counts the servers that could learn of a request, through the server that was asked and any others.
pub fn n_reached(request: &Request, faults: &[Step], n_servers: u8) -> u8 {
    let outages = Outages::throughout(request, faults);
    let asked = Endpoint::Replica(request.server);
    if !outages.passes(Endpoint::Client(request.client), asked) {
        return 0;
    }
    let mut reached = vec![asked];
    while let Some(next) = (0..n_servers)
        .map(Endpoint::Replica)
        .find(|to| !reached.contains(to) && reached.iter().any(|from| outages.passes(*from, *to)))
    {
        reached.push(next);
    }
    reached.len() as u8
}

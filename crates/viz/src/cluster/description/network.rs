//! Who is partitioned from whom, and which other links are cut or delayed.

use faultline_model::analysis::fault_state::FaultState;
use faultline_model::protocols::quorum_system::{first, members};
use faultline_model::units::ids::Endpoint::{Client, Replica};

use super::SystemState;
use crate::cluster::actions::{held_link, steps_until};
use crate::cluster::draw::participant_name;
use crate::cluster::view_model::Participant;

impl SystemState<'_> {
    /// Describes the faults of the network. A healthy one needs no sentence.
    pub fn network(&self) -> Vec<String> {
        let actions = &self.canvas.run.actions;
        let layout = self.frame.layout;
        let faults = FaultState::after(steps_until(actions, self.at));
        let sides = self.sides(&faults);
        let mut sentences = Vec::from_iter(self.partition(&sides));
        sentences.extend(self.frame.snapshot.sides.iter().map(|side| {
            format!("The side of {} is marked “{}”.", self.list(side.servers.iter().copied()), side.heading)
        }));
        for side in sides {
            sentences.extend(members(side).flat_map(|server| self.cuts_of_server(&faults, server, side)).flatten());
        }
        sentences.extend((0..layout.clients.len() as u8).filter_map(|client| self.cuts_of_client(&faults, client)));
        if let Some((from, to)) = held_link(actions, self.at) {
            sentences.push(format!("Messages from {} to {} are delayed.", layout.name(from), layout.name(to)));
        }
        sentences
    }

    /// Returns the sides of the partition as sets of servers. With a one-way cut there are no clear sides, so all are one.
    fn sides(&self, faults: &FaultState) -> Vec<u32> {
        let all = first(self.n_servers());
        let is_one_way =
            |one, other| faults.is_cut(Replica(one), Replica(other)) != faults.is_cut(Replica(other), Replica(one));
        let has_one_way_cut = members(all).any(|one| members(all).any(|other| is_one_way(one, other)));
        if has_one_way_cut { vec![all] } else { faults.groups(all) }
    }

    fn partition(&self, sides: &[u32]) -> Option<String> {
        let names: Vec<String> = sides.iter().map(|side| self.list(members(*side))).collect();
        match &names[..] {
            [] | [_] => None,
            [one, other] => Some(format!("The network is partitioned: {one} cannot reach {other}.")),
            _ => Some(format!("The network is partitioned into {} sides: {}.", names.len(), names.join("; "))),
        }
    }

    /// Describes a server's cut links within its side: those cut both ways, each named once, and those cut one way.
    fn cuts_of_server(&self, faults: &FaultState, server: u8, side: u32) -> [Option<String>; 2] {
        let cut = members(side).filter(|other| faults.is_cut(Replica(server), Replica(*other)));
        let (mut both_ways, one_way): (Vec<u8>, Vec<u8>) =
            cut.partition(|other| faults.is_cut(Replica(*other), Replica(server)));
        both_ways.retain(|other| *other > server);
        let name = self.name(server);
        let one_way = (!one_way.is_empty()).then(|| format!("{name} cannot send to {}.", self.list(one_way)));
        [self.cut_links(name, both_ways), one_way]
    }

    fn cuts_of_client(&self, faults: &FaultState, client: u8) -> Option<String> {
        let mut cut = self.servers_of(client);
        cut.retain(|server| faults.is_link_down(Client(client), Replica(*server)));
        self.cut_links(participant_name(Participant::Client(client)), cut)
    }

    fn cut_links(&self, owner: &str, servers: Vec<u8>) -> Option<String> {
        match servers[..] {
            [] => None,
            [server] => Some(format!("{owner}’s link to {} is cut.", self.name(server))),
            _ => Some(format!("{owner}’s links to {} are cut.", self.list(servers))),
        }
    }
}

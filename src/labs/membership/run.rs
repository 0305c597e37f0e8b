//! Runs the membership protocol and extracts each node's view of the cluster.

use std::rc::Rc;

use faultline_model::protocols::membership::{Beliefs, Message};
use faultline_model::tick::Tick;
use faultline_model::trace::Payload;
use faultline_model::world::run;

use super::settings::MembershipConfig;
use crate::lab_kit::sim::Experiment;

/// A run together with its membership views.
#[derive(Clone)]
pub struct Watched {
    pub experiment: Experiment,
    pub beliefs: Rc<Beliefs>,
    /// Number of pings and heartbeats. `n_sent` counts all messages.
    pub n_asked: u64,
    pub n_sent: u64,
}

impl Watched {
    /// Simulates the cluster.
    pub fn of(config: &MembershipConfig) -> Watched {
        let protocol = config.protocol();
        let done = run(&protocol, &config.setup());
        let beliefs = Rc::new(Beliefs::of(&done.trace));
        let parcels = &done.trace.parcels;
        let is_asked = |it: &&Payload<Message>| matches!(it, Payload::Peer(Message::Ping { .. } | Message::Beat));
        let (n_asked, n_sent) = (parcels.iter().filter(is_asked).count() as u64, parcels.len() as u64);
        Watched { experiment: Experiment::after(&protocol, done, config.servers), beliefs, n_asked, n_sent }
    }

    /// Converts a count into a mean rate per second over the run.
    pub fn a_second(&self, n: u64) -> u64 {
        let length = self.experiment.recording.end().max(Tick(1)).0;
        (n * Tick::SECOND.0 + length / 2) / length
    }
}

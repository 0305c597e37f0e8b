//! Runs the membership protocol and extracts each node's view of the cluster.

pub mod challenge;
pub mod faults;
pub mod finite;
mod goals;
mod live;
pub mod monitor;
pub mod observations;
pub mod record;

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_model::protocols::membership::Membership;
use faultline_model::protocols::membership::Message;
use faultline_model::sim::trace::Payload;
use faultline_model::sim::world::run_watched;
use faultline_model::units::tick::Tick;

use self::record::Beliefs;
use self::record::ClusterRecord;
use super::settings::MembershipConfig;

/// A run together with its membership views.
#[derive(Clone)]
pub struct MembershipRun {
    pub experiment: Experiment,
    pub record: Rc<ClusterRecord>,
    /// Number of pings and heartbeats. `n_sent` counts all messages.
    pub n_probes: u64,
    pub n_sent: u64,
}

impl MembershipRun {
    /// Simulates the cluster.
    pub fn compute(config: &MembershipConfig) -> MembershipRun {
        let protocol = config.protocol();
        let mut beliefs = Beliefs::new(protocol);
        let experiment = Experiment::record(&protocol, config.servers, |watch| {
            run_watched(&protocol, &config.setup(), &mut |snapshot| {
                watch(snapshot);
                beliefs.observe(snapshot);
            })
        });
        let record = beliefs.finish(experiment.trace());

        let payloads = &experiment.trace::<Membership>().payloads;
        let is_probe = |it: &&Payload<Message>| matches!(it, Payload::Peer(Message::Ping { .. } | Message::Heartbeat));
        let n_probes = payloads.iter().filter(is_probe).count() as u64;
        let n_sent = payloads.len() as u64;
        MembershipRun { experiment, record: Rc::new(record), n_probes, n_sent }
    }

    /// Converts a count into a mean rate per second over the run.
    pub fn per_second(&self, n: u64) -> u64 {
        let length = self.experiment.recording.end().max(Tick::from_micros(1)).0;
        (n * Tick::SECOND.0 + length / 2) / length
    }
}

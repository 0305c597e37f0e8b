//! What the single-leader lab adds to the description of its picture.

use faultline_model::protocols::single_leader::ProducerAcks;
use faultline_platform::format::pluralise;

use super::settings::LeaderConfig;

/// Says how many followers there are, what a write waits for, and whether a follower can take over.
pub fn settings(config: &LeaderConfig) -> String {
    let awaited = match config.n_awaited() {
        _ if config.kafka == Some(ProducerAcks::All) => "every in-sync replica".to_owned(),
        0 => "no follower".to_owned(),
        n => pluralise(n.into(), "follower"),
    };
    let followers = pluralise(config.followers.into(), "follower");
    let failover = if config.has_failover { "on" } else { "off" };
    format!("The system has a leader and {followers}. A write waits for {awaited}. Failover is {failover}.")
}

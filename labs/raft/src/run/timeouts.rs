//! The changes that "Why?" tries against a request that failed in the Raft lab.

use faultline_lab_kit::why::Remedy;
use faultline_lab_kit::why::timeouts::{better_network, more_servers, round_trip};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;

use super::why::ALL_RULES;
use crate::settings::{ELECTION_TIMEOUT_MIN, HEARTBEAT_RANGE, RaftConfig, SERVERS_MAX};

const PRE_VOTE: &str = "With [pre-vote](term:pre-vote), a server raises its term only if a majority would vote for it. \
                        A server that still hears its leader says no.";
const STICKY: &str = "A server that still hears its leader ignores requests for votes. A candidate’s newer term can \
                      reach the leader in other messages all the same.";
const SOONER: &str = "A cluster that has lost its leader serves no request until an election timeout has run out.";
const HEARD_IN_TIME: &str = "A leader stays in office only while its heartbeats arrive within the election timeout.";
const SPREAD: &str = "Random timeouts let one candidate collect its votes before the next one stands.";
const ANY_CANDIDATE: &str = "A cluster has a leader only if a server that can win the election also stands.";

pub fn remedies(config: &RaftConfig) -> Vec<Remedy> {
    let pre_vote = Remedy::new("prevote", "on", "Pre-vote", PRE_VOTE).meaning("Ask before starting an election");
    let sticky = Remedy::new("sticky", "on", "A sticky leader", STICKY).meaning("Ignore candidates while it is heard");
    let anybody = Remedy::new("never", "none", "Every server may stand", ANY_CANDIDATE).meaning("No server holds back");
    let mut remedies = vec![
        pre_vote.costing("every election takes one more round trip"),
        sticky.costing("a leader that has failed is replaced a little later"),
        anybody.costing("any server can become the leader"),
    ];

    remedies.extend(timers(config));
    remedies.extend(more_servers(config.servers, SERVERS_MAX, |size| ("servers", size)));
    remedies.extend(better_network(config.latency));

    let early = Remedy::new("first", "off", "Acknowledge at once", ALL_RULES).meaning("Do not wait for the commit");
    let alone = Remedy::new("majority", "off", "No majorities", ALL_RULES).meaning("One server is enough");
    remedies.extend([early, alone].map(|unsafe_rule| unsafe_rule.costing("a saved write can be lost").last_resort()));
    remedies
}

/// Returns the changes to the heartbeat and the election timeout.
fn timers(config: &RaftConfig) -> Vec<Remedy> {
    let RaftConfig { heartbeat, election_timeout, election_jitter, .. } = *config;
    let round_trip = round_trip(config.latency);
    let mut remedies = Vec::new();

    let short = (round_trip + round_trip).max(ELECTION_TIMEOUT_MIN);
    if short < election_timeout.max(election_jitter) {
        let wait = short.min(election_timeout);
        let shorter = Remedy::new("wait", wait.compact(), "A shorter election timeout", SOONER)
            .and("spread", short.min(election_jitter).compact())
            .and("beat", heartbeat.min(heartbeat_within(wait)).compact());
        let shorter = shorter.meaning(format!("Stand after {}\u{a0}ms of silence", ms(wait)));
        remedies.push(shorter.costing("a leader that is only slow is replaced too"));
    }

    let often = heartbeat_within(election_timeout);
    if often < heartbeat {
        let more = Remedy::new("beat", often.compact(), "More heartbeats", HEARD_IN_TIME);
        remedies.push(more.meaning(format!("One every {}\u{a0}ms", ms(often))).costing("more messages are sent"));
    }

    let long = Tick(4 * election_timeout.max(round_trip).0).min(HEARTBEAT_RANGE.1);
    let longer = Remedy::new("wait", long.compact(), "A longer election timeout", HEARD_IN_TIME);
    let longer = longer.meaning(format!("Stand after {}\u{a0}ms of silence", ms(long)));
    remedies.push(longer.costing("a leader that has failed is replaced later"));

    let spread = Tick(4 * round_trip.0).max(ELECTION_TIMEOUT_MIN);
    if spread > election_jitter {
        let random = Remedy::new("spread", spread.compact(), "More random timeouts", SPREAD);
        let random = random.meaning(format!("Wait up to {}\u{a0}ms longer", ms(spread)));
        remedies.push(random.costing("an election can start later"));
    }
    remedies
}

/// Returns a heartbeat interval that fits three times into an election timeout, if the setting allows that.
fn heartbeat_within(election_timeout: Tick) -> Tick {
    Tick::from_millis(election_timeout.0 / 3 / Tick::MILLISECOND.0).max(HEARTBEAT_RANGE.0)
}

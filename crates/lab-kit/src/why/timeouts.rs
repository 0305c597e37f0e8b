//! The remedies for a timeout that several labs share.

use faultline_model::sim::latency::{Latency, Leg, Locality};
use faultline_model::sim::scenario::{Action, Step, ms};
use faultline_model::units::tick::Tick;

use super::lab::Remedy;

const MORE_TIME: &str = "A longer timeout waits for slow replies. It cannot bring back lost ones.";
const MORE_SERVERS: &str = "A larger cluster can lose more servers and still have a majority.";
const OTHER_SERVER: &str = "A request can succeed only at a server that its client can reach.";
const FASTER: &str = "A request must make all of its round trips before its timeout.";
const NO_LOSS: &str = "A request whose message is lost waits for a retransmission, if there is one.";

/// The longest timeout that a lab accepts.
const TIMEOUT_MAX: Tick = Tick::from_secs(10);

/// Returns the mean time of a round trip, rounded up to milliseconds.
pub fn round_trip(latency: Latency) -> Tick {
    let mean_ms = latency.mean_ms(Leg::Write, Locality::Remote) + latency.mean_ms(Leg::Ack, Locality::Remote);
    Tick::from_millis(mean_ms.ceil() as u64)
}

/// Returns four times the `timeout`, and then a timeout that allows for several round trips to the slowest server.
pub fn longer_timeouts(timeout: Tick, round_trip: Tick, steps: &[Step]) -> Vec<Remedy> {
    let slowness = steps.iter().filter_map(|step| if let Action::Slow(_, by) = step.action { Some(by) } else { None });
    let slowness = slowness.max().unwrap_or_default();
    let slowest = round_trip + slowness + slowness;

    let longer = |base: Tick| {
        let longer = Tick(4 * base.0).min(TIMEOUT_MAX);
        Remedy::new("timeout", longer.compact(), "A longer timeout", MORE_TIME)
            .meaning(format!("Wait for {}\u{a0}ms", ms(longer)))
            .costing("a real failure takes longer to notice")
    };
    vec![longer(timeout), longer(slowest.max(timeout))]
}

/// Returns clusters with more than `n` servers, up to `n_max`. `setting` gives the key and the value for a size.
pub fn more_servers(n: u8, n_max: u8, setting: fn(u8) -> (&'static str, u8)) -> Vec<Remedy> {
    let cluster = |size: u8| {
        let (key, value) = setting(size);
        Remedy::new(key, value, format!("{size} servers"), MORE_SERVERS)
            .brief()
            .meaning("Add servers")
            .costing("every write is stored more often")
    };
    vec![cluster((n + 2).min(n_max)), cluster(n_max)]
}

/// Returns the remedy that sends requests to other servers, with the value for `ask`.
pub fn other_server(value: &str, name: &str, meaning: &str) -> Remedy {
    Remedy::new("ask", value, name, OTHER_SERVER).meaning(meaning).costing("another server may be further behind")
}

/// Returns the remedies that improve the network instead of coping with it.
pub fn better_network(latency: Latency) -> Vec<Remedy> {
    let reliable = Remedy::new("loss", 0, "A reliable network", NO_LOSS).meaning("No message is lost");
    let mut remedies = vec![reliable.costing("no real network can promise that").last_resort()];

    if round_trip(latency) > Tick::from_millis(2) {
        remedies.push(faster_network("lat", "1ms", "A message takes 1\u{a0}ms"));
    }
    remedies
}

/// Returns the remedy that shortens the latency which a setting gives.
pub fn faster_network(key: &'static str, value: &str, meaning: &str) -> Remedy {
    let remedy = Remedy::new(key, value, "A faster network", FASTER).meaning(meaning);
    remedy.costing("the servers must stand close together").last_resort()
}

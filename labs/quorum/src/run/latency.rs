//! How long reads and writes take if each replica has its own latency.

use faultline_model::protocols::leaderless::Repair;
use faultline_model::protocols::quorum_system::{letters, members};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;

use super::report::strict;
use crate::settings::QuorumConfig;

/// The time to a read quorum and to a write quorum, without faults.
pub struct Waits {
    pub read: Tick,
    pub write: Tick,
}

impl Waits {
    /// Returns `None` unless each replica has its own latency.
    pub fn of(config: &QuorumConfig) -> Option<Waits> {
        if !config.has_round_trips() {
            return None;
        }
        let quorums = config.quorums();
        let read = config.round_trips.time_to(&quorums.read, config.n)?;
        let write = config.round_trips.time_to(&quorums.write, config.n)?;
        Some(Waits { read, write })
    }
}

pub fn in_ms(time: Tick) -> String {
    format!("{}\u{a0}ms", ms(time))
}

/// Returns the replicas' round trips, the quickest first.
pub fn arrivals(config: &QuorumConfig) -> Vec<Tick> {
    let mut times: Vec<Tick> = (0..config.n).map(|replica| config.round_trips.of(replica)).collect();
    times.sort_unstable();
    times
}

/// Says who has answered after `time`, and why that is enough. `size` is `R` or `W`, with its value.
fn reason(config: &QuorumConfig, time: Tick, (letter, size): (&str, u8)) -> String {
    let answered = config.round_trips.answered_by(time, config.n);
    let names: Vec<String> = members(answered).map(|replica| letters(1 << replica)).collect();
    let verb = if names.len() == 1 { "has" } else { "have" };
    let rule = if config.total().is_some() { format!("meets {letter} = {size}") } else { "is a quorum".to_owned() };
    format!("after {}, {} {verb} answered, which {rule}", in_ms(time), join_words(&names, "and"))
}

pub fn read_latency(config: &QuorumConfig, waits: &Waits) -> String {
    let more = if config.repair == Repair::WriteBack { ", and more if it must write back" } else { "" };
    in_ms(waits.read) + more
}

/// Returns the report's lines about latency, as labels and values.
pub fn lines(config: &QuorumConfig) -> Vec<(&'static str, String)> {
    let Some(waits) = Waits::of(config) else { return Vec::new() };
    let round_trip = |replica: u8| format!("{} {}", letters(1 << replica), in_ms(config.round_trips.of(replica)));
    let mut lines = vec![
        ("Round trips", (0..config.n).map(round_trip).collect::<Vec<_>>().join(", ")),
        ("Write latency", strict(config, in_ms(waits.write))),
        ("Write latency working", reason(config, waits.write, ("W", config.w))),
        ("Read latency", strict(config, read_latency(config, &waits))),
        ("Read latency working", reason(config, waits.read, ("R", config.r))),
    ];
    if config.counts_replicas() {
        let by_size: Vec<String> =
            (1..).zip(arrivals(config)).map(|(size, time)| format!("W={size} {}", in_ms(time))).collect();
        lines.push(("Write latency for each W", strict(config, by_size.join(", "))));
    }
    lines
}

//! UI strings of the shared visualisations: labels, and protocol-independent descriptions of a run.

use faultline_model::sim::scenario::{BadStep, ms};
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

use super::captions::event_caption;
use super::fault_state::{ClusterState, ReplicaState};
use super::names::Names;
use super::playback::trace_index::TraceIndex;

pub const TIMELINE: &str = "Timeline";
pub const STEP_BACK: &str = "Previous event";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause";
pub const STEP_ON: &str = "Next event";
pub const PLAYHEAD: &str = "Playhead";

pub const CLUSTER: &str = "Cluster. Space plays and pauses, the arrow keys go from event to event.";
pub const DOWN: &str = "down";
pub const ACT_ON: &str = "What to change";
pub const CHOOSE: &str = "choose …";
pub const CHOOSE_HINT: &str = "Choose a server, a client, a link or a message.";
pub const A_LINK: &str = "A link";
pub const A_MESSAGE: &str = "A message in flight";
pub const LINK_FROM: &str = "Between";
pub const LINK_TO: &str = "and";
pub const MESSAGE: &str = "Message";
pub const CRASH: &str = "Crash";
pub const RESTART: &str = "Restart";
pub const SPEED_UP: &str = "Back to full speed";
pub const RIGHT_CLOCK: &str = "Correct the clock";
pub const CUT_BOTH: &str = "Cut both ways";
pub const HEAL: &str = "Repair the link";
pub const HOLD: &str = "Hold back";
pub const RELEASE: &str = "Release";
pub const DROP: &str = "Drop";
pub const DUPLICATE: &str = "Duplicate";
pub const HEAL_ALL: &str = "Heal the network";
pub const RELEASE_ALL: &str = "Release all messages";
pub const DRAW_CUT: &str = "Partition the network …";
pub const CUT_HINT: &str = "Press a name to move it to the other side of the partition.";
pub const CUT_HERE: &str = "Partition";
pub const ONE_WAY: &str = "Only from side 1 to side 2";
pub const CANCEL: &str = "Cancel";

pub const CHART_TABLE: &str = "Show as a table";
pub const PUBLISHED: &str = "published value";

pub const LOG: &str = "Event log";
pub const REPLICAS: &str = "What the servers store";
pub const REPLICA: &str = "Server";
pub const STATE: &str = "State";
pub const HOLDS: &str = "Stored values";
pub const HOLDS_NOTHING: &str = "nothing";

pub const SHOW_ME: &str = "Show me";
pub const GUARANTEES: &str = "Guarantees";

/// Summarises the guarantees that a run tested: `3 of 6 violated, including linearizability`.
pub fn guarantees_headline(n_tested: usize, n_violated: usize, main: Option<&str>) -> String {
    match (n_tested, main) {
        (0, _) => "None was tested in this run".to_owned(),
        (_, None) => format!("{n_tested} of {n_tested} hold in this run"),
        (_, Some(main)) if n_violated == 1 => format!("1 of {n_tested} violated: {main}"),
        (_, Some(main)) => format!("{n_violated} of {n_tested} violated, including {main}"),
    }
}

pub const HOLDS_IN_RUN: &str = "holds in this run";
pub const VIOLATED: &str = "violated";
pub const NOT_TESTED: &str = "not tested";
pub const UNDECIDED: &str = "undecided, because too many operations overlap";

pub const STEPS_TEXT: &str = "Steps as text, one per line";
pub const STEPS_HINT: &str = "Time in milliseconds, then what happens: 12.5 crash r2. Servers count from r0, and Ana, Ben and Cleo are c0, c1 and c2";
pub const NO_STEPS: &str = "No steps: nothing happens in this run.";
pub const GO_THERE: &str = "Go there";
pub const REMOVE: &str = "Remove";

/// UI strings of the key import field.
pub mod own_keys {
    pub const FIELD: &str = "Your own keys";
    pub const FIELD_HINT: &str = "One key per line, or a table with commas: key, reads, writes, bytes.";
    pub const USE: &str = "Use these keys";
    pub const OPEN: &str = "Open a file …";
    pub const STAYS: &str = "Or drop a file here: lines or CSV, up to 50 MB. It is read in this page and sent nowhere.";
    pub const READING: &str = "Reading the keys …";
    pub const STOPPED: &str = "Stopped. The keys on the page have not changed.";
    pub const FAILED: &str = "The browser could not read the file. If it was moved or changed, open it again.";
    pub const NOTHING: &str = "There are no keys here, so nothing has changed. Write one key per line.";
    pub const ALL_BAD: &str = "No row could be used, so the keys on the page have not changed.";
    pub const WAITING: &str = "The keys have been read. Choose how to use them.";
    pub const BAD: &str = "Rows that could not be used";
    pub const BAD_HEAD: [&str; 3] = ["Line", "Row", "What is wrong, and how to fix it"];
}

/// Returns the display name of a client, or the letter of a server: `Ana`, `A`.
pub fn display_name(endpoint: Endpoint) -> String {
    Names::LETTERS.name(endpoint)
}

/// Times from this one on are shown in seconds.
const SECONDS_FROM: Tick = Tick::from_secs(20);
/// Times from this one on are shown in minutes, hours or days.
const MINUTES_FROM: Tick = Tick::from_mins(20);

/// Formats a time: `12.5 ms`, `20.5 s`.
pub fn format_time(time: Tick) -> String {
    match time {
        at if at < SECONDS_FROM => format!("{} ms", ms(at)),
        at if at < MINUTES_FROM => format!("{} s", ms(Tick(at.0 / 1_000))),
        at => {
            let (tenth, name) = tenth_of(at);
            format!("{}.{} {name}", at.0 / tenth / 10, at.0 / tenth % 10)
        }
    }
}

/// Returns a tenth of the display unit for a long time, in microseconds, and the unit's name.
fn tenth_of(time: Tick) -> (u64, &'static str) {
    if time <= Tick::from_hours(3) {
        (Tick::MINUTE.0 / 10, "min")
    } else if time <= Tick::from_hours(72) {
        (Tick::HOUR.0 / 10, "h")
    } else {
        (Tick::DAY.0 / 10, "days")
    }
}

/// Formats a time for display, rounded to 0.1 ms from 10 ms on.
pub fn format_time_rounded(time: Tick) -> String {
    format_time(if time.0 < 10_000 { time } else { Tick((time.0 + 50) / 100 * 100) })
}

/// Formats the playhead position with a fixed number of decimals, so that the text does not jitter during playback.
pub fn playhead_position(at: Tick, end: Tick) -> String {
    let (unit, places, name) = match end.0 {
        ..20_000 => (10, 2, "ms"),
        20_000.. if end < SECONDS_FROM => (100, 1, "ms"),
        _ if end <= MINUTES_FROM => (100_000, 1, "s"),
        _ => {
            let (tenth, name) = tenth_of(end);
            (tenth, 1, name)
        }
    };
    let format = |tick: Tick| {
        let scaled = tick.0 / unit;
        let divisor = 10_u64.pow(places);
        format!("{}.{:0width$}", scaled / divisor, scaled % divisor, width = places as usize)
    };
    format!("{} of {} {name}", format(at), format(end))
}

/// Describes the playhead's time and the latest event: `12.5 ms: A asks B to store x=7`.
pub fn playhead_caption(index: &TraceIndex, now: Tick) -> String {
    match index.latest_event(now) {
        Some(event) => format!("{}: {}", format_time_rounded(now), event_caption(index.recording(), event)),
        None => format_time(now),
    }
}

/// Describes a run whose log has no line yet at `now`.
pub fn before_first_event(index: &TraceIndex, now: Tick) -> &'static str {
    match index.recording().messages().first() {
        Some(first) if first.sent < now => "Only routine messages have been sent so far.",
        _ => "Nothing has happened yet.",
    }
}

/// Describes a replica's status and faults: `up, slowed by 30 ms`.
pub fn replica_state(state: &ReplicaState) -> String {
    let mut text = if state.is_up { "up" } else { DOWN }.to_owned();
    text.extend(state.term.map(|term| format!(", {}", leader(term))));
    for fault in fault_labels(state) {
        text.push_str(", ");
        text.push_str(&fault);
    }
    text
}

/// Describes a leader: `leader, term 2`.
pub fn leader(term: u16) -> String {
    // Terms start at 1. A recording of a real system has none.
    if term == 0 { LEADER.to_owned() } else { format!("leader, term {term}") }
}

/// Label of a leader in the cluster view.
pub const LEADER: &str = "leader";

/// Describes a replica's slowness and clock skew: `slowed by 30 ms`, `clock 50 ms behind`.
pub fn fault_labels(state: &ReplicaState) -> Vec<String> {
    let mut faults = Vec::new();
    if state.slow > Tick::ZERO {
        faults.push(format!("slowed by {} ms", ms(state.slow)));
    }
    if state.skew_us != 0 {
        let side = if state.skew_us < 0 { "behind" } else { "ahead" };
        faults.push(format!("clock {} ms {side}", ms(Tick(state.skew_us.unsigned_abs()))));
    }
    faults
}

/// Joins names with commas: `r0, r1`.
pub fn list(names: impl Iterator<Item = String>) -> String {
    let mut text = String::new();
    for name in names {
        if !text.is_empty() {
            text.push_str(", ");
        }
        text.push_str(&name);
    }
    text
}

/// Maximum number of messages listed in [`summary`].
const NAMED_MAX: usize = 4;

/// Returns the text alternative of a cluster view: replica status, partitions, held messages and messages in flight.
pub fn summary(index: &TraceIndex, state: &ClusterState, now: Tick) -> String {
    let mut text = format!("At {}: {}", format_time(now), replicas_up(state));
    for (replica, term) in state.leaders() {
        text.push_str(&format!("; {} is the leader for term {term}", Endpoint::Replica(replica)));
    }
    if state.has_cut() {
        text.push_str("; some links are cut");
    }
    if state.has_hold() {
        text.push_str("; some messages are held back");
    }
    text + "; " + &messages_in_flight(index, now)
}

/// Says which replicas are up: `r0, r1 up; r2 down`.
fn replicas_up(state: &ClusterState) -> String {
    let [up, down] = [true, false].map(|is_up| {
        let matching = (0..).zip(&state.replicas).filter(|(_, replica)| replica.is_up == is_up);
        list(matching.map(|(replica, _)| Endpoint::Replica(replica).to_string()))
    });

    if up.is_empty() {
        "all replicas are down".to_owned()
    } else if down.is_empty() {
        "all replicas are up".to_owned()
    } else {
        format!("{up} up; {down} down")
    }
}

/// Counts the messages in flight, and names the first few. It ends a sentence.
fn messages_in_flight(index: &TraceIndex, now: Tick) -> String {
    let in_flight = index.in_flight(now);
    let n = in_flight.len();
    if n == 0 {
        return "no message in flight.".to_owned();
    }

    let named = list(in_flight.iter().take(NAMED_MAX).map(|message| message_summary(index, *message)));
    let plural = if n == 1 { "message" } else { "messages" };
    let more = if n > NAMED_MAX { ", …" } else { "." };
    format!("{n} {plural} in flight: {named}{more}")
}

/// Like [`summary`], with display names.
pub fn summary_at(index: &TraceIndex, at: Tick) -> String {
    Names::of(index.recording()).replace_ids(&summary(index, &ClusterState::from_index(index, at), at))
}

/// Describes a message with its sender and receiver: `A → B Store x=7`.
pub fn message_summary(index: &TraceIndex, message: MessageId) -> String {
    let record = index.recording().message_record(message);
    Names::of(index.recording()).replace_ids(&format!(
        "{} → {} {}",
        record.from,
        record.to,
        index.recording().label(message)
    ))
}

/// Formats an endpoint for a list of choices: `Server A`, `Ana`.
pub fn endpoint(endpoint: Endpoint, names: Names) -> String {
    match endpoint {
        Endpoint::Replica(_) => format!("Server {}", names.name(endpoint)),
        Endpoint::Client(_) => display_name(endpoint),
    }
}

/// Returns the label of the button that slows a replica down.
pub fn slow_down(by: Tick) -> String {
    format!("Slow down by {} ms", ms(by))
}

/// Returns the label of the button that skews a replica's clock.
pub fn set_clock(skew_us: i64) -> String {
    let direction = if skew_us < 0 { "back" } else { "forward" };
    format!("Set the clock {direction} {} ms", ms(Tick(skew_us.unsigned_abs())))
}

/// Returns the label of the button that sends a client's request to the selected replica.
pub fn ask_here(label: &str, client: u8) -> String {
    format!("{label} here ({})", display_name(Endpoint::Client(client)))
}

/// Returns the label of the button that partitions one direction of a link.
pub fn partition_one_way(from: Endpoint, to: Endpoint, names: Names) -> String {
    format!("Cut only {} → {}", names.name(from), names.name(to))
}

/// Returns the label of the button that holds messages in one direction.
pub fn hold_one_way(from: Endpoint, to: Endpoint, names: Names) -> String {
    format!("Hold back {} → {}", names.name(from), names.name(to))
}

/// Returns the label of the button that releases messages in one direction.
pub fn release_one_way(from: Endpoint, to: Endpoint, names: Names) -> String {
    format!("Release {} → {}", names.name(from), names.name(to))
}

/// Returns the label of the button that moves an endpoint to the other side of a partition.
pub fn on_side(endpoint: Endpoint, is_b: bool, names: Names) -> String {
    let (current, other) = if is_b { ("2", "1") } else { ("1", "2") };
    format!("{} {current}, move to side {other}", names.name(endpoint))
}

/// Describes a message that is not in flight at the playhead.
pub fn not_in_flight(index: &TraceIndex, message: MessageId) -> String {
    format!("{} (not in flight now)", message_summary(index, message))
}

/// Returns the label of the button that seeks to earlier log lines.
pub fn earlier(n: usize) -> String {
    format!("{n} earlier")
}

/// Returns the label of the button that seeks to later log lines.
pub fn later(n: usize) -> String {
    format!("{n} later")
}

/// Returns the accessible name of a verdict's "Show me" button.
pub fn show(name: &str, time: Tick) -> String {
    format!("{SHOW_ME}: {name}, at {}", format_time(time))
}

/// Returns the accessible name of a step's seek button.
pub fn go_to_step(step: &str) -> String {
    format!("{GO_THERE}: {step}")
}

/// Returns the accessible name of a step's remove button.
pub fn remove_step(step: &str) -> String {
    format!("{REMOVE} {step}")
}

/// Formats a parse error in the steps.
pub fn bad_step(bad: &BadStep) -> String {
    format!("Line {}: {}", bad.line, bad.error)
}

/// Formats the number of errors that are not listed.
pub fn more_errors(n: usize) -> String {
    format!("and {n} more")
}

/// Formats a value with its interval: `99.2 (98.9 to 99.4)`.
pub fn with_band(value: &str, low: &str, high: &str) -> String {
    format!("{value} ({low} to {high})")
}

/// Appends the system's name to a label, if there are several systems: `Event log, CP`.
pub fn qualified(label: &str, system: &str) -> String {
    if system.is_empty() { label.to_owned() } else { format!("{label}, {system}") }
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::trace::DeliveryStatus;

    use super::*;
    use crate::test_trace::{TestTrace, ms};

    #[test]
    fn routine_messages_are_mentioned_while_the_log_is_empty() {
        let trace =
            TestTrace::new(2, 0, "").message("r0 > r1", "heartbeat", (5, 7), DeliveryStatus::Delivered, Some(7));
        let index = trace.index();
        assert!(index.latest_event(ms(10)).is_none());
        assert_eq!(before_first_event(&index, ms(4)), "Nothing has happened yet.");
        assert_eq!(before_first_event(&index, ms(10)), "Only routine messages have been sent so far.");
    }
}

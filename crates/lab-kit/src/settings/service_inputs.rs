//! Inputs for the user's own service, in the same units in every lab: requests per second, servers and milliseconds.
//!
//! A lab's settings suit its story. Utilisation, for example, is a setting, but it is what developers want to find out.
//! So a lab may also define [`ServiceInputs`]: a fill-in-the-blanks sentence and the metrics derived from it. Each
//! blank is one of the lab's settings. A button in the Settings tab activates the sentence, which then appears beside
//! the picture in place of the controls that it replaces.
//!
//! All such labs accept `load`, `servers`, `work` and `timeout` in URLs (see [`apply_key_aliases`]).

use faultline_model::topics::capacity::Fleet;
use faultline_model::units::tick::Tick;
use faultline_platform::format::format_thousands;
use faultline_platform::query::QueryParams;

use super::arrivals::Arrivals;
use super::setting::Lens;

/// Range of the simulated load, in requests per second.
pub const LOAD_RANGE: [u32; 2] = [1, 2_000];
/// Range of the service time per request, in milliseconds.
pub const SERVICE_TIME_RANGE_MS: [u32; 2] = [1, 10_000];
/// Range of the client timeout, in milliseconds.
pub const TIMEOUT_RANGE_MS: [u32; 2] = [10, 30_000];

/// Key of the requests-per-second setting in every lab.
pub const LOAD: &str = "load";
/// Unit suffix for requests per second in URLs, for labs that also use other units.
pub const PER_SECOND: &str = "/s";

/// A lab's form for describing the user's own service.
pub struct ServiceInputs<C: 'static> {
    pub sentence: &'static [SentencePart<C>],
    /// Returns whether the form is active.
    pub is_active: fn(&C) -> bool,
    /// Activates the form, initialising it from the lab's other settings.
    pub activate: fn(&mut C),
    /// Computes the metrics shown below the sentence.
    pub result: fn(&C) -> DerivedMetrics,
    /// The keys of the settings that the form replaces.
    pub replaces: &'static [&'static str],
    /// The keys of extra settings shown below the form.
    pub extra_keys: &'static [&'static str],
}

/// A part of the sentence.
pub enum SentencePart<C: 'static> {
    Text(&'static str),
    Input(NumberInput<C>),
    /// The singular and plural of the noun after an [`Input`](SentencePart::Input).
    Noun(&'static str, &'static str),
    /// An arrival rate with its unit.
    Arrivals(Lens<C, Option<Arrivals>>),
    /// A duration in milliseconds, which may have decimals, with its setting's key.
    Duration {
        key: &'static str,
        range_ms: [u32; 2],
        lens: Lens<C, Tick>,
    },
}

/// An integer input in the sentence.
pub struct NumberInput<C: 'static> {
    /// The key of the setting that it edits.
    pub key: &'static str,
    pub range: [u32; 2],
    pub get: fn(&C) -> u32,
    pub set: fn(&mut C, u32),
}

/// The result computed from the user's inputs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DerivedMetrics {
    /// The headline result.
    pub headline: String,
    pub is_bad: bool,
    pub detail: String,
}

// --- Derived metrics

/// Formats the utilisation, rounded up. Servers that keep up never show 100 %.
pub fn utilisation_percent(fleet: &Fleet) -> String {
    match fleet.pooled().utilisation_percent() {
        100 if fleet.is_stable() => "over 99\u{a0}%".to_owned(),
        percent => format!("{}\u{a0}%", format_thousands(percent)),
    }
}

/// Formats a number of servers: `1 server`, `1,200 servers`.
pub fn servers_text(servers: u32) -> String {
    format!("{} server{}", format_thousands(servers.into()), if servers == 1 { "" } else { "s" })
}

/// Describes whether the servers keep up, and how many can fail. It says nothing about response times, which the lab
/// shows.
pub fn headroom(fleet: &Fleet) -> String {
    let servers = fleet.service.servers;
    let minimum = fleet.servers_min();
    match servers.checked_sub(minimum) {
        None => format!("{} cannot keep up. You need at least {minimum}.", servers_text(servers)),
        Some(0) => "You cannot lose a server and still keep up.".to_owned(),
        Some(spare) => format!("You can lose {} and still keep up, with longer waits.", servers_text(spare)),
    }
}

// --- Query strings

/// Maps the shared query keys to a lab's own, such as `servers` to `n`. Only numeric values are mapped: in some labs,
/// `work=uneven` is a different setting.
pub fn apply_key_aliases(params: &mut QueryParams, keys: &[(&str, &str)]) {
    let is_number = |text: &str| text.trim_start().starts_with(|c: char| c.is_ascii_digit());
    keys.iter().for_each(|(from, to)| params.rename(from, to, is_number));
}

/// Converts a duration to whole milliseconds.
pub const fn to_ms(time: Tick) -> u32 {
    (time.0 / Tick::MILLISECOND.0) as u32
}

/// Converts milliseconds to a duration.
pub const fn from_ms(ms: u32) -> Tick {
    Tick::from_millis(ms as u64)
}

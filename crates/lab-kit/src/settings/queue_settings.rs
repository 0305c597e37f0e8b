//! The settings that the queueing labs share: the arrival rate, and the mean and distribution of service times.

use faultline_model::topics::capacity::{Fleet, Service};
use faultline_model::topics::queueing::ServiceTimeDist;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::Choices;

use super::arrivals::{Arrivals, ArrivalsSetting};
use super::service_inputs::{
    DerivedMetrics, SERVICE_TIME_RANGE_MS, SentencePart, from_ms, headroom, utilisation_percent,
};
use super::setting::{ChoiceSetting, Config, DurationSetting, Lens, Setting, row};

/// The configuration of a queueing lab.
pub trait QueueConfig: Config {
    /// The arrival rate, if the user entered one.
    const ARRIVALS: Lens<Self, Option<Arrivals>>;
    /// The mean service time.
    const SERVICE: Lens<Self, Tick>;
    /// The distribution of service times.
    const WORK: Lens<Self, ServiceTimeDist>;
}

const DISTRIBUTIONS: Choices<ServiceTimeDist> = &[
    ("even", ServiceTimeDist::Deterministic),
    ("random", ServiceTimeDist::Exponential),
    ("uneven", ServiceTimeDist::Hyperexponential),
];

fn distribution_name(work: ServiceTimeDist) -> &'static str {
    match work {
        ServiceTimeDist::Deterministic => "Constant",
        ServiceTimeDist::Exponential => "Random (exponential)",
        ServiceTimeDist::Hyperexponential => "Highly variable: a few very slow requests",
    }
}

/// Returns the `load` setting, the arrival rate.
pub const fn load<C: QueueConfig>() -> Setting<C> {
    const { row("load", "Arrival rate", &ArrivalsSetting { lens: C::ARRIVALS }) }
}

/// Returns the `s` setting, the mean service time.
pub const fn service_time<C: QueueConfig>() -> Setting<C> {
    const MIN: Tick = from_ms(SERVICE_TIME_RANGE_MS[0]);
    const MAX: Tick = from_ms(SERVICE_TIME_RANGE_MS[1]);
    const { row("s", "Mean service time", &DurationSetting { lens: C::SERVICE, min: MIN, max: MAX }) }
}

/// Returns the `work` setting, the distribution of service times.
pub const fn distribution<C: QueueConfig>() -> Setting<C> {
    const {
        row(
            "work",
            "Service time distribution",
            &ChoiceSetting { lens: C::WORK, choices: DISTRIBUTIONS, name: distribution_name },
        )
    }
}

/// Returns the blank for [`load`] in the sentence about the user's own service.
pub const fn load_input<C: QueueConfig>() -> SentencePart<C> {
    SentencePart::Arrivals(C::ARRIVALS)
}

/// Returns the blank for [`service_time`] in the sentence about the user's own service.
pub const fn service_time_input<C: QueueConfig>() -> SentencePart<C> {
    SentencePart::Duration { key: "s", range_ms: SERVICE_TIME_RANGE_MS, lens: C::SERVICE }
}

/// Computes the utilisation and headroom of `servers` with `workers` each, if a request takes `service_time`.
pub fn utilisation(arrivals: Option<Arrivals>, servers: u32, workers: u32, service_time: Tick) -> DerivedMetrics {
    // Both depend only on the work that arrives in a second, and a `Service` takes only whole requests.
    let service_time = arrivals.map_or(Tick::ZERO, |arrivals| arrivals.rate().work_per_second(service_time));
    let service =
        Service { load: 1, servers, service_time, timeout: service_time, tries: 1, hits_percent: 0, database: 1 };
    let fleet = Fleet { workers, ..Fleet::new(service) };
    let headline = format!("Utilisation is {}.", utilisation_percent(&fleet));
    DerivedMetrics { headline, is_bad: !fleet.is_stable(), detail: headroom(&fleet) }
}

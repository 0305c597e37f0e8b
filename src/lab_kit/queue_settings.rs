//! The settings that the queueing labs share: the arrival rate, and the mean and distribution of service times.

use faultline_model::queueing::ServiceTimeDist;
use faultline_model::tick::Tick;

use super::service_inputs::{LOAD_RANGE, NumberInput, PerSecond, SERVICE_TIME_RANGE_MS, SentencePart, from_ms};
use super::setting::{ChoiceSetting, Config, DurationSetting, Lens, Setting, row};
use crate::platform::query_values::Choices;

/// The configuration of a queueing lab.
pub trait QueueConfig: Config {
    /// The arrival rate in requests per second, if the user entered one.
    const PER_S: Lens<Self, Option<u32>>;
    /// The mean service time.
    const SERVICE: Lens<Self, Tick>;
    /// The distribution of service times.
    const WORK: Lens<Self, ServiceTimeDist>;
}

const DISTRIBUTIONS: Choices<ServiceTimeDist> =
    &[("even", ServiceTimeDist::Even), ("random", ServiceTimeDist::Random), ("uneven", ServiceTimeDist::Uneven)];

fn distribution_name(work: ServiceTimeDist) -> &'static str {
    match work {
        ServiceTimeDist::Even => "Constant",
        ServiceTimeDist::Random => "Random (exponential)",
        ServiceTimeDist::Uneven => "Highly variable: a few very slow requests",
    }
}

/// Returns the `load` setting, the arrival rate.
pub const fn load<C: QueueConfig>() -> Setting<C> {
    const { row("load", "Arrival rate: requests per second", &PerSecond { lens: C::PER_S }) }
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
    SentencePart::Input(NumberInput {
        key: "load",
        range: LOAD_RANGE,
        get: |config| (C::PER_S.get)(config).unwrap_or_default(),
        set: |config, load| (C::PER_S.set)(config, Some(load)),
    })
}

/// Returns the blank for [`service_time`] in the sentence about the user's own service.
pub const fn service_time_input<C: QueueConfig>() -> SentencePart<C> {
    SentencePart::Duration { key: "s", range_ms: SERVICE_TIME_RANGE_MS, lens: C::SERVICE }
}

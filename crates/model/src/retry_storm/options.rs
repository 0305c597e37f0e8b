//! The inputs of a run beyond its [`Settings`]: further outages, a tuned circuit breaker and a fallback.

use std::ops::Range;

use super::breaker::Defaults;
use super::{Incident, Settings};
use crate::tick::Tick;

/// A period during which an incident affects the servers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    pub incident: Incident,
    pub span: Range<Tick>,
}

impl Outage {
    pub fn new(incident: Incident, span: Range<Tick>) -> Outage {
        Outage { incident, span }
    }
}

/// Optional inputs of a run. The default changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// The outages before the incident of the settings, in order and without overlaps. Recovery is measured from the
    /// end of that last incident.
    pub earlier_outages: Vec<Outage>,
    /// Replaces the library's defaults, if the settings have a circuit breaker.
    pub breaker: Option<Defaults>,
    /// The periods in which a client that gives up gets a fallback. It still counts as failed.
    pub fallback: Vec<Range<Tick>>,
    /// Whether to record every client and attempt, which takes too much memory under a high load.
    pub records_requests: bool,
}

impl Options {
    /// Returns all outages of a run, in order.
    pub fn outages(&self, settings: &Settings) -> Vec<Outage> {
        let mut outages = self.earlier_outages.clone();
        if settings.incident_duration > Tick::ZERO {
            outages.push(Outage::new(settings.incident, settings.incident_start..settings.incident_end()));
        }
        outages
    }

    /// Returns the rules of a run's circuit breaker, if it has one.
    pub fn breaker_rules(&self, settings: &Settings) -> Option<Defaults> {
        settings.breaker.map(|library| self.breaker.unwrap_or(library.defaults()))
    }

    /// Returns whether the fallback is switched on at a time.
    pub fn has_fallback(&self, at: Tick) -> bool {
        self.fallback.iter().any(|span| span.contains(&at))
    }
}

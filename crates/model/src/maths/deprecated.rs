//! Former names of the released items in `maths`, arranged as in `crate::deprecated`.

#![allow(deprecated)]

pub mod in_maths {
    #[deprecated(note = "renamed to `probability`")]
    pub mod chance {
        pub use crate::maths::probability::*;
    }

    #[deprecated(note = "renamed to `load_skew`")]
    pub mod evenness {
        pub use crate::maths::load_skew::*;
    }

    #[deprecated(note = "renamed to `confidence`")]
    pub mod interval {
        pub use crate::maths::confidence::*;
    }

    #[deprecated(note = "renamed to `mtbf`")]
    pub mod rhythm {
        pub use crate::maths::mtbf::*;
    }

    #[deprecated(note = "renamed to `durability`")]
    pub mod saving {
        pub use crate::maths::durability::*;
    }

    #[deprecated(note = "renamed to `capacity`")]
    pub mod service {
        pub use crate::maths::capacity::*;
    }

    #[deprecated(note = "renamed to `service_time`")]
    pub mod work {
        pub use crate::maths::service_time::*;
    }
}

mod in_maths_bdd {
    use crate::maths::bdd::{Bdd, Ref};
    use crate::maths::probability::Probability;

    impl Bdd {
        #[deprecated(note = "renamed to `probability`")]
        pub fn chance(&self, root: Ref, variables: &[Probability]) -> Probability {
            self.probability(root, variables)
        }
    }
}

pub mod in_maths_caching {
    use crate::caching::EvictionPolicy;
    use crate::caching::hits::HitCounts;
    use crate::maths::confidence::Mean;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `measured_hit_ratio`")]
    pub fn counted_share(counts: &HitCounts) -> Mean {
        crate::maths::caching::measured_hit_ratio(counts)
    }

    #[deprecated(note = "renamed to `sample_ttl_hit_ratio`")]
    pub fn expiring_counted(every: Tick, time_to_live: Tick, seed: u64) -> Mean {
        crate::maths::caching::sample_ttl_hit_ratio(every, time_to_live, seed)
    }

    #[deprecated(note = "renamed to `ttl_hit_ratio`")]
    pub fn expiring_share(every: Tick, time_to_live: Tick) -> f64 {
        crate::maths::caching::ttl_hit_ratio(every, time_to_live)
    }

    #[deprecated(note = "renamed to `hit_ratio`")]
    pub fn hit_share(policy: EvictionPolicy, capacity: u32, n_keys: u32, zipf: u16) -> Option<f64> {
        crate::maths::caching::hit_ratio(policy, capacity, n_keys, zipf)
    }

    #[deprecated(note = "renamed to `capacity_for`")]
    pub fn room_for(hits_percent: u8, n_keys: u32, zipf: u16) -> u32 {
        crate::maths::caching::capacity_for(hits_percent, n_keys, zipf)
    }
}

mod in_maths_capacity {
    use crate::maths::capacity::Service;

    impl Service {
        #[deprecated(note = "renamed to `servers_min`")]
        pub fn least(&self) -> u32 {
            self.servers_min()
        }

        #[deprecated(note = "renamed to `servers_recommended`")]
        pub fn advised(&self) -> u32 {
            self.servers_recommended()
        }

        #[deprecated(note = "renamed to `is_stable`")]
        pub fn holds(&self) -> bool {
            self.is_stable()
        }

        #[deprecated(note = "renamed to `stabilised`")]
        pub fn holding(self) -> Service {
            self.stabilised()
        }

        #[deprecated(note = "renamed to `alert_threshold`")]
        pub fn alarm(&self) -> u64 {
            self.alert_threshold()
        }
    }
}

pub mod in_maths_codes {
    use crate::error_codes::Code;
    use crate::maths::codes::OutcomeRates;

    #[deprecated(note = "renamed to `Fraction`")]
    pub use crate::maths::codes::Fraction as Part;

    #[deprecated(note = "renamed to `OutcomeRates`")]
    pub type Parts = crate::maths::codes::OutcomeRates;

    #[deprecated(note = "renamed to `outcome_rates`")]
    pub fn parts(code: Code, message: u64, n_flips: u32, n_lost: u32) -> OutcomeRates {
        crate::maths::codes::outcome_rates(code, message, n_flips, n_lost)
    }
}

mod in_maths_confidence {
    use crate::maths::confidence::{Interval, Mean};
    use crate::tick::Tick;

    impl Mean {
        #[deprecated(note = "renamed to `from_samples`")]
        pub fn of(values: impl Iterator<Item = f64> + Clone) -> Option<Mean> {
            Self::from_samples(values)
        }
    }

    impl Interval {
        #[deprecated(note = "renamed to `from_downtimes`")]
        pub fn of(downtimes: &[Tick], n_outages: u64) -> Interval {
            Self::from_downtimes(downtimes, n_outages)
        }
    }
}

pub mod in_maths_delivery {
    use crate::maths::confidence::Share;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `redelivery_probability`")]
    pub fn handed_out_again(visibility_timeout: Tick, work: Tick) -> f64 {
        crate::maths::delivery::redelivery_probability(visibility_timeout, work)
    }

    #[deprecated(note = "renamed to `sample_redeliveries`")]
    pub fn sample_again(visibility_timeout: Tick, work: Tick, n_messages: u32, seed: u64) -> Share {
        crate::maths::delivery::sample_redeliveries(visibility_timeout, work, n_messages, seed)
    }
}

pub mod in_maths_election {
    #[deprecated(note = "renamed to `uncontested_probability`")]
    pub fn first_is_alone(latency: f64, spread: f64, n: u8) -> f64 {
        crate::maths::election::uncontested_probability(latency, spread, n)
    }
}

pub mod in_maths_membership {
    use crate::maths::membership::Intervals;
    use crate::maths::probability::Probability;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `false_positive_probability`")]
    pub fn accused(loss: Probability, n_helpers: u8) -> Probability {
        crate::maths::membership::false_positive_probability(loss, n_helpers)
    }

    #[deprecated(note = "renamed to `between_false_positives`")]
    pub fn between_accusations(false_positive: Probability, n: u32, interval: Tick) -> f64 {
        crate::maths::membership::between_false_positives(false_positive, n, interval)
    }

    #[deprecated(note = "renamed to `rounds_until_probed`")]
    pub fn rounds_until_asked(n: u32) -> f64 {
        crate::maths::membership::rounds_until_probed(n)
    }

    #[deprecated(note = "renamed to `phi_timeout`")]
    pub fn silence(quantile: u64, intervals: Intervals, arg2: (u64, u64, u64)) -> Tick {
        crate::maths::membership::phi_timeout(quantile, intervals, arg2)
    }

    #[deprecated(note = "renamed to `phi_quantile`")]
    pub fn surprise(phi: u8, intervals: Intervals) -> u64 {
        crate::maths::membership::phi_quantile(phi, intervals)
    }
}

pub mod in_maths_mtbf {
    #[deprecated(note = "renamed to `MeanTimes`")]
    pub type Rhythm = crate::maths::mtbf::MeanTimes;
}

pub mod in_maths_outages {
    #[deprecated(note = "renamed to `OutageTimeline`")]
    pub type Bars = crate::maths::outages::OutageTimeline;
}

pub mod in_maths_placement {
    use crate::maths::placement::ClosedForm;
    use crate::placement::rebalance::{Change, Scheme};
    use crate::placement::ring::Node;

    #[deprecated(note = "renamed to `ClosedForm`")]
    pub type Closed = crate::maths::placement::ClosedForm;

    #[deprecated(note = "renamed to `PlacementSample`")]
    pub type Sampled = crate::maths::placement::PlacementSample;

    #[deprecated(note = "renamed to `SamplingJob`")]
    pub type Sampling = crate::maths::placement::SamplingJob;

    #[deprecated(note = "renamed to `closed_form`")]
    pub fn closed(scheme: Scheme, before: &[Node], after: &[Node], change: Change, n_keys: u32) -> ClosedForm {
        crate::maths::placement::closed_form(scheme, before, after, change, n_keys)
    }
}

pub mod in_maths_probability {
    use crate::block_diagram::Spec;
    use crate::maths::probability::Probability;

    #[deprecated(note = "renamed to `Probability`")]
    pub type Chance = crate::maths::probability::Probability;

    impl Probability {
        #[deprecated(note = "renamed to `from_spec`")]
        pub fn of(spec: &Spec) -> Probability {
            Self::from_spec(spec)
        }
    }
}

pub mod in_maths_queueing {
    use crate::maths::queueing::{ClosedForm, NoClosedForm};
    use crate::queueing::{Paced, Setup};

    #[deprecated(note = "renamed to `ClosedForm`")]
    pub type Closed = crate::maths::queueing::ClosedForm;

    #[deprecated(note = "renamed to `NoClosedForm`")]
    pub use crate::maths::queueing::NoClosedForm as Unknown;

    #[deprecated(note = "renamed to `closed_form`")]
    pub fn closed(setup: &Setup) -> Result<ClosedForm, NoClosedForm> {
        crate::maths::queueing::closed_form(setup)
    }

    #[deprecated(note = "use `closed_form_under`")]
    pub fn closed_paced(paced: &Paced) -> Result<ClosedForm, NoClosedForm> {
        closed_form_paced(paced)
    }

    #[deprecated(note = "use `closed_form_under`")]
    pub fn closed_form_paced(paced: &Paced) -> Result<ClosedForm, NoClosedForm> {
        crate::maths::queueing::closed_form_under(&(*paced).into())
    }
}

pub mod in_maths_routing {
    use crate::placement::routing::Route;

    #[deprecated(note = "renamed to `steady_state_hops`")]
    pub fn calm_hops(route: Route, n_nodes: u16) -> f64 {
        crate::maths::routing::steady_state_hops(route, n_nodes)
    }
}

pub mod in_maths_storm {
    use crate::maths::storm::ClosedForm;
    use crate::retry_storm::Settings;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `ClosedForm`")]
    pub use crate::maths::storm::ClosedForm as Closed;

    #[deprecated(note = "renamed to `calls_until_consecutive_failures`")]
    pub fn calls_until_row(failing: f64, n: u32) -> f64 {
        crate::maths::storm::calls_until_consecutive_failures(failing, n)
    }

    #[deprecated(note = "renamed to `closed_form`")]
    pub fn closed(settings: &Settings) -> Option<ClosedForm> {
        crate::maths::storm::closed_form(settings)
    }

    #[deprecated(note = "renamed to `conclusive_end`")]
    pub fn telling_end(settings: &Settings) -> Tick {
        crate::maths::storm::conclusive_end(settings)
    }
}

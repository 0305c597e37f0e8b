//! Former names of released modules, types, functions and constants.
//!
//! Public names are never removed. Each module below holds the aliases for one public module, which re-exports them
//! with a glob: `in_maths_latency` belongs to `maths::latency`.
//!
//! Enums, tuple structs and traits are aliased with `use`, because a type alias cannot be used to import variants or to
//! call a constructor. The compiler does not warn about these.

#![allow(deprecated)]

pub mod in_root {

    #[deprecated(note = "renamed to `alerting`")]
    pub mod alarm {
        pub use crate::alerting::*;
    }

    #[deprecated(note = "renamed to `error_codes`")]
    pub mod codes {
        pub use crate::error_codes::*;
    }

    #[deprecated(note = "renamed to `two_phase_commit`")]
    pub mod commit {
        pub use crate::two_phase_commit::*;
    }

    #[deprecated(note = "renamed to `delivery_semantics`")]
    pub mod delivery {
        pub use crate::delivery_semantics::*;
    }

    #[deprecated(note = "renamed to `block_diagram`")]
    pub mod diagram {
        pub use crate::block_diagram::*;
    }

    #[deprecated(note = "renamed to `random_faults`")]
    pub mod faults {
        pub use crate::random_faults::*;
    }

    #[deprecated(note = "renamed to `closed_loop`")]
    pub mod living {
        pub use crate::closed_loop::*;
    }

    #[deprecated(note = "renamed to `compat`")]
    pub mod parity {
        pub use crate::compat::*;
    }

    #[deprecated(note = "renamed to `kubernetes`")]
    pub mod platform {
        pub use crate::kubernetes::*;
    }

    #[deprecated(note = "renamed to `run_file`")]
    pub mod recorded {
        pub use crate::run_file::*;
    }

    #[deprecated(note = "renamed to `leadership`")]
    pub mod reign {
        pub use crate::leadership::*;
    }

    #[deprecated(note = "renamed to `retry_storm`")]
    pub mod requests {
        pub use crate::retry_storm::*;
    }

    #[deprecated(note = "renamed to `replication_log`")]
    pub mod statements {
        pub use crate::replication_log::*;
    }

    #[deprecated(note = "renamed to `scenario`")]
    pub mod step {
        pub use crate::scenario::*;
    }

    #[deprecated(note = "renamed to `csv`")]
    pub mod table {
        pub use crate::csv::*;
    }

    #[deprecated(note = "renamed to `bench_workload`")]
    pub mod workload {
        pub use crate::bench_workload::*;
    }
}

pub mod in_caching {

    #[deprecated(note = "renamed to `cold_start`")]
    pub mod morning {
        pub use crate::caching::cold_start::*;
    }

    #[deprecated(note = "renamed to `workload`")]
    pub mod requests {
        pub use crate::caching::workload::*;
    }

    #[deprecated(note = "renamed to `step_through`")]
    pub mod walk {
        pub use crate::caching::step_through::*;
    }
}

pub mod in_checks {

    #[deprecated(note = "renamed to `write_order`")]
    pub mod past {
        pub use crate::checks::write_order::*;
    }

    #[deprecated(note = "renamed to `causal_past`")]
    pub mod sight {
        pub use crate::checks::causal_past::*;
    }
}

pub mod in_kubernetes {

    #[deprecated(note = "renamed to `closed_form`")]
    pub mod closed {
        pub use crate::kubernetes::closed_form::*;
    }
}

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

pub mod in_placement {

    #[deprecated(note = "renamed to `timestamps`")]
    pub mod calendar {
        pub use crate::placement::timestamps::*;
    }

    #[deprecated(note = "renamed to `key_import`")]
    pub mod own {
        pub use crate::placement::key_import::*;
    }

    #[deprecated(note = "renamed to `fan_out`")]
    pub mod touch {
        pub use crate::placement::fan_out::*;
    }
}

pub mod in_protocols {

    #[deprecated(note = "renamed to `caspaxos`")]
    pub mod consensus {
        pub use crate::protocols::caspaxos::*;
    }

    #[deprecated(note = "renamed to `counter_crdt`")]
    pub mod tally {
        pub use crate::protocols::counter_crdt::*;
    }
}

pub mod in_protocols_membership {

    #[deprecated(note = "renamed to `large_cluster`")]
    pub mod crowd {
        pub use crate::protocols::membership::large_cluster::*;
    }
}

pub mod in_queueing {

    #[deprecated(note = "renamed to `rate_limit`")]
    pub mod limits {
        pub use crate::queueing::rate_limit::*;
    }
}

pub mod in_retry_storm {

    #[deprecated(note = "renamed to `contention`")]
    pub mod crowd {
        pub use crate::retry_storm::contention::*;
    }
}

//! Former names of released modules, types, functions, methods and constants.
//!
//! Public names are never removed. Each module below holds the aliases for one public module, which re-exports them
//! with a glob: `in_protocols_raft` belongs to `protocols::raft`. The aliases for `maths` are in `maths/deprecated.rs`,
//! because only that module may use floats.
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

pub mod in_alerting {
    use crate::alerting::{AlertOutcome, AlertRule, ClosedForm, Settings};
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `AlertOutcome`")]
    pub type Outcome = crate::alerting::AlertOutcome;

    #[deprecated(note = "renamed to `AlertJob`")]
    pub type Run = crate::alerting::AlertJob;

    #[deprecated(note = "renamed to `AlertJob`")]
    pub type AlarmJob = crate::alerting::AlertJob;

    #[deprecated(note = "renamed to `AlertOutcome`")]
    pub type AlarmOutcome = crate::alerting::AlertOutcome;

    #[deprecated(note = "renamed to `ClosedForm`")]
    pub use crate::alerting::ClosedForm as Closed;

    #[deprecated(note = "renamed to `ErrorSegment`")]
    pub type Part = crate::alerting::ErrorSegment;

    #[deprecated(note = "renamed to `FalsePositiveJob`")]
    pub type QuietMonths = crate::alerting::FalsePositiveJob;

    #[deprecated(note = "renamed to `AlertRule`")]
    pub type Rule = crate::alerting::AlertRule;

    impl Settings {
        #[deprecated(note = "renamed to `incident_span`")]
        pub fn trouble(&self) -> Option<[Tick; 2]> {
            self.incident_span()
        }

        #[deprecated(note = "renamed to `closed_form`")]
        pub fn closed(&self, rule: &AlertRule) -> Option<ClosedForm> {
            self.closed_form(rule)
        }
    }

    impl AlertOutcome {
        #[deprecated(note = "renamed to `pages`")]
        pub fn calls(&self) -> Vec<[Tick; 2]> {
            self.pages()
        }
    }
}

pub mod in_block_diagram {
    #[deprecated(note = "renamed to `ComponentRef`")]
    pub use crate::block_diagram::ComponentRef as Part;
}

pub mod in_block_diagram_edit {
    #[deprecated(note = "renamed to `ComponentRef`")]
    pub use crate::block_diagram::edit::ComponentRef as Part;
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

    #[deprecated(note = "renamed to `EvictionPolicy`")]
    pub use crate::caching::EvictionPolicy as Rule;
}

pub mod in_caching_cold_start {
    #[deprecated(note = "renamed to `ColdStartOutcome`")]
    pub type Outcome = crate::caching::cold_start::ColdStartOutcome;

    #[deprecated(note = "renamed to `Mitigations`")]
    pub type Cures = crate::caching::cold_start::Mitigations;

    #[deprecated(note = "renamed to `ColdStartOutcome`")]
    pub type MorningOutcome = crate::caching::cold_start::ColdStartOutcome;

    #[deprecated(note = "renamed to `CLIENT_TIMEOUT_US`")]
    pub const PATIENCE_US: u64 = crate::caching::cold_start::CLIENT_TIMEOUT_US;

    #[deprecated(note = "renamed to `ColdStartJob`")]
    pub type Running = crate::caching::cold_start::ColdStartJob;

    #[deprecated(note = "renamed to `SecondStats`")]
    pub type Second = crate::caching::cold_start::SecondStats;

    #[deprecated(note = "renamed to `ColdStartConfig`")]
    pub type Site = crate::caching::cold_start::ColdStartConfig;
}

pub mod in_caching_hits {
    #[deprecated(note = "renamed to `HitCounts`")]
    pub type Counted = crate::caching::hits::HitCounts;

    #[deprecated(note = "renamed to `HitCountJob`")]
    pub type Counting = crate::caching::hits::HitCountJob;
}

pub mod in_caching_step_through {
    #[deprecated(note = "renamed to `CacheStep`")]
    pub type Asked = crate::caching::step_through::CacheStep;
}

pub mod in_caching_workload {
    #[deprecated(note = "renamed to `AccessPattern`")]
    pub use crate::caching::workload::AccessPattern as Habit;
}

pub mod in_checks {
    use crate::checks::Verdict;
    use crate::protocol::{Origin, StoredValue};
    use crate::trace::Recording;

    #[deprecated(note = "renamed to `write_order`")]
    pub mod past {
        pub use crate::checks::write_order::*;
    }

    #[deprecated(note = "renamed to `causal_past`")]
    pub mod sight {
        pub use crate::checks::causal_past::*;
    }

    #[deprecated(note = "renamed to `ViolationKind`")]
    pub use crate::checks::ViolationKind as Kind;

    #[deprecated(note = "renamed to `WriteOrder`")]
    pub type Past<'a> = crate::checks::WriteOrder<'a>;

    #[deprecated(note = "renamed to `CausalPast`")]
    pub type Sight<'a> = crate::checks::CausalPast<'a>;

    #[deprecated(note = "renamed to `check_all`")]
    pub fn judge_all(recording: &dyn Recording, replicas: &[(Vec<StoredValue>, bool)], n_homes: usize) -> Vec<Verdict> {
        crate::checks::check_all(recording, replicas, n_homes)
    }

    #[deprecated(note = "renamed to `check_with_awaited`")]
    pub fn judge_awaiting(
        recording: &dyn Recording,
        origins: &[Origin],
        replicas: &[(Vec<StoredValue>, bool)],
        awaited: &[StoredValue],
        n_homes: usize,
    ) -> Vec<Verdict> {
        crate::checks::check_with_awaited(recording, origins, replicas, awaited, n_homes)
    }

    #[deprecated(note = "renamed to `check_with_origins`")]
    pub fn judge_with(
        recording: &dyn Recording,
        origins: &[Origin],
        replicas: &[(Vec<StoredValue>, bool)],
        n_homes: usize,
    ) -> Vec<Verdict> {
        crate::checks::check_with_origins(recording, origins, replicas, n_homes)
    }
}

pub mod in_checks_acked_write_lost {
    use crate::checks::{Verdict, WriteOrder};
    use crate::ids::OpId;
    use crate::protocol::{Origin, StoredValue};
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>, replicas: &[(Vec<StoredValue>, bool)], end: Tick) -> Verdict {
        crate::checks::acked_write_lost::check(write_order, replicas, end)
    }

    #[deprecated(note = "renamed to `check_with_awaited`")]
    pub fn judge_awaiting(
        write_order: &WriteOrder<'_>,
        origins: &[Origin],
        replicas: &[(Vec<StoredValue>, bool)],
        awaited: &[StoredValue],
        end: Tick,
    ) -> Verdict {
        crate::checks::acked_write_lost::check_with_awaited(write_order, origins, replicas, awaited, end)
    }

    #[deprecated(note = "renamed to `check_with_origins`")]
    pub fn judge_with(
        write_order: &WriteOrder<'_>,
        origins: &[Origin],
        replicas: &[(Vec<StoredValue>, bool)],
        end: Tick,
    ) -> Verdict {
        crate::checks::acked_write_lost::check_with_origins(write_order, origins, replicas, end)
    }

    #[deprecated(note = "renamed to `unavailable_writes`")]
    pub fn out_of_reach(
        write_order: &WriteOrder<'_>,
        origins: &[Origin],
        replicas: &[(Vec<StoredValue>, bool)],
        awaited: &[StoredValue],
    ) -> Vec<OpId> {
        crate::checks::acked_write_lost::unavailable_writes(write_order, origins, replicas, awaited)
    }
}

pub mod in_checks_availability {
    use crate::checks::Verdict;
    use crate::checks::availability::RequestCounts;
    use crate::trace::Recording;

    #[deprecated(note = "renamed to `RequestCounts`")]
    pub type Shares = crate::checks::availability::RequestCounts;

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(recording: &dyn Recording) -> Verdict {
        crate::checks::availability::check(recording)
    }

    #[deprecated(note = "renamed to `request_counts`")]
    pub fn shares(recording: &dyn Recording) -> RequestCounts {
        crate::checks::availability::request_counts(recording)
    }
}

pub mod in_checks_causal_past {
    use crate::checks::WriteOrder;
    use crate::checks::causal_past::CausalPast;
    use crate::ids::OpId;
    use crate::protocol::Origin;

    #[deprecated(note = "renamed to `CausalPast`")]
    pub type Sight<'a> = crate::checks::causal_past::CausalPast<'a>;

    impl<'a> CausalPast<'a> {
        #[deprecated(note = "renamed to `new`")]
        pub fn of(write_order: &'a WriteOrder<'a>, origins: &'a [Origin]) -> CausalPast<'a> {
            Self::new(write_order, origins)
        }

        #[deprecated(note = "renamed to `reachable`")]
        pub fn reach(&self, from: impl IntoIterator<Item = OpId>) -> Vec<bool> {
            self.reachable(from)
        }
    }
}

pub mod in_checks_consistent_prefix {
    use crate::checks::{Verdict, WriteOrder};

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>) -> Verdict {
        crate::checks::consistent_prefix::check(write_order)
    }
}

pub mod in_checks_converged {
    use crate::checks::Verdict;
    use crate::protocol::StoredValue;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(replicas: &[(Vec<StoredValue>, bool)], end: Tick) -> Verdict {
        crate::checks::converged::check(replicas, end)
    }
}

pub mod in_checks_linearizable {
    use crate::checks::{Verdict, WriteOrder};

    #[deprecated(note = "renamed to `CONFIGS_MAX`")]
    pub const SPOTS_MAX: usize = crate::checks::linearizable::CONFIGS_MAX;

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>) -> Verdict {
        crate::checks::linearizable::check(write_order)
    }
}

pub mod in_checks_monotonic_reads {
    use crate::checks::{Verdict, WriteOrder};

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>) -> Verdict {
        crate::checks::monotonic_reads::check(write_order)
    }
}

pub mod in_checks_one_leader {
    use crate::checks::Verdict;
    use crate::trace::Recording;

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(recording: &dyn Recording) -> Verdict {
        crate::checks::one_leader::check(recording)
    }
}

pub mod in_checks_read_your_writes {
    use crate::checks::{Verdict, WriteOrder};

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>) -> Verdict {
        crate::checks::read_your_writes::check(write_order)
    }
}

pub mod in_checks_stale_read {
    use crate::checks::{Verdict, WriteOrder};

    #[deprecated(note = "renamed to `check`")]
    pub fn judge(write_order: &WriteOrder<'_>) -> Verdict {
        crate::checks::stale_read::check(write_order)
    }
}

pub mod in_checks_write_order {
    use crate::checks::write_order::WriteOrder;
    use crate::history::Operation;

    #[deprecated(note = "renamed to `WriteOrder`")]
    pub type Past<'a> = crate::checks::write_order::WriteOrder<'a>;

    impl<'a> WriteOrder<'a> {
        #[deprecated(note = "renamed to `new`")]
        pub fn of(operations: &'a [Operation]) -> WriteOrder<'a> {
            Self::new(operations)
        }
    }
}

pub mod in_closed_loop {
    #[deprecated(note = "renamed to `ReplicaSnapshot`")]
    pub type Moment<'a, P> = crate::closed_loop::ReplicaSnapshot<'a, P>;

    #[deprecated(note = "renamed to `RoundRequest`")]
    pub type Turn = crate::closed_loop::RoundRequest;

    #[deprecated(note = "renamed to `RequestTarget`")]
    pub use crate::closed_loop::RequestTarget as Whom;
}

pub mod in_counterexample {
    use crate::counterexample::DeepSearchJob;
    use crate::counterexample::{DeepSearch, SearchSpec};
    use crate::protocol::Protocol;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `SearchResult`")]
    pub type Answer = crate::counterexample::SearchResult;

    #[deprecated(note = "renamed to `DeepSearch`")]
    pub type Long<P> = crate::counterexample::DeepSearch<P>;

    #[deprecated(note = "renamed to `SearchSpec`")]
    pub type Question<P> = crate::counterexample::SearchSpec<P>;

    impl<P: Protocol> DeepSearch<P> {
        #[deprecated(note = "renamed to `heartbeat`")]
        pub fn beat(&self) -> Tick {
            self.heartbeat()
        }
    }

    impl<P: Protocol> SearchSpec<P> {
        #[deprecated(note = "renamed to `deep_search`")]
        pub fn long_search(&self) -> Option<Box<dyn DeepSearchJob<P>>> {
            self.deep_search()
        }
    }
}

pub mod in_delivery_semantics {
    #[deprecated(note = "renamed to `DeliveryRun`")]
    pub type Run = crate::delivery_semantics::DeliveryRun;

    #[deprecated(note = "renamed to `KeyScope`")]
    pub use crate::delivery_semantics::KeyScope as Numbered;

    #[deprecated(note = "renamed to `DeliveryEventKind`")]
    pub use crate::delivery_semantics::DeliveryEventKind as What;
}

pub mod in_error_codes {
    use crate::error_codes::{Block, CheckOutcome, Code};

    #[deprecated(note = "renamed to `DecodeResult`")]
    pub use crate::error_codes::DecodeResult as Reading;

    impl CheckOutcome {
        #[deprecated(note = "renamed to `is_silent_corruption`")]
        pub fn is_fooled(self) -> bool {
            self.is_silent_corruption()
        }
    }

    impl Code {
        #[deprecated(note = "renamed to `transmit`")]
        pub fn judge(self, message: u64, flips: Block, n_lost: u32) -> (CheckOutcome, Option<u64>) {
            self.transmit(message, flips, n_lost)
        }
    }
}

pub mod in_error_codes_crc {
    use crate::error_codes::crc::Polynomial;

    #[deprecated(note = "renamed to `max_protected_bits`")]
    pub fn longest(polynomial: Polynomial, n_flips: u32) -> Option<u32> {
        crate::error_codes::crc::max_protected_bits(polynomial, n_flips)
    }

    #[deprecated(note = "renamed to `undetected_error`")]
    pub fn unnoticed(polynomial: Polynomial, n_flips: u32) -> Option<Vec<u32>> {
        crate::error_codes::crc::undetected_error(polynomial, n_flips)
    }
}

mod in_explore {
    use crate::checks::Verdict;
    use crate::cluster::{Cluster, SetupError};
    use crate::explore::{Explorable, Scope, State};

    impl Scope {
        #[deprecated(note = "renamed to `from_requests`")]
        pub fn of(cluster: &impl Cluster, requests: &str) -> Result<Scope, SetupError> {
            Self::from_requests(cluster, requests)
        }
    }

    impl<P: Explorable> State<P> {
        #[deprecated(note = "renamed to `check`")]
        pub fn judge(&self) -> Vec<Verdict> {
            self.check()
        }
    }
}

pub mod in_history {
    use crate::history::Command;
    use crate::ids::ShortStr;

    #[deprecated(note = "renamed to `Command`")]
    pub type Action = crate::history::Command;

    #[deprecated(note = "renamed to `ReadValue`")]
    pub type Seen = crate::history::ReadValue;

    impl Command {
        #[deprecated(note = "renamed to `describe`")]
        pub fn about(&self, key: ShortStr) -> String {
            self.describe(key)
        }
    }
}

pub mod in_ids {
    #[deprecated(note = "renamed to `SHORT_STR_MAX`")]
    pub const WORD_MAX: usize = crate::ids::SHORT_STR_MAX;

    #[deprecated(note = "renamed to `ShortStr`")]
    pub use crate::ids::ShortStr as Word;
}

pub mod in_kubernetes {
    use crate::kubernetes::{KubernetesOutcome, Settings};

    #[deprecated(note = "renamed to `closed_form`")]
    pub mod closed {
        pub use crate::kubernetes::closed_form::*;
    }

    #[deprecated(note = "renamed to `KubernetesOutcome`")]
    pub type Outcome = crate::kubernetes::KubernetesOutcome;

    #[deprecated(note = "renamed to `NODE_MONITOR_S`")]
    pub const LOOK_S: u32 = crate::kubernetes::NODE_MONITOR_S;

    #[deprecated(note = "renamed to `Snapshot`")]
    pub type Moment = crate::kubernetes::Snapshot;

    #[deprecated(note = "renamed to `KubernetesOutcome`")]
    pub type PlatformOutcome = crate::kubernetes::KubernetesOutcome;

    #[deprecated(note = "renamed to `PodSnapshot`")]
    pub type PodMoment = crate::kubernetes::PodSnapshot;

    #[deprecated(note = "renamed to `PodPhase`")]
    pub use crate::kubernetes::PodPhase as Stage;

    #[deprecated(note = "renamed to `INCIDENT_S`")]
    pub const TROUBLE_S: u32 = crate::kubernetes::INCIDENT_S;

    #[deprecated(note = "renamed to `Incident`")]
    pub use crate::kubernetes::Incident as Trouble;

    impl Settings {
        #[deprecated(note = "renamed to `offered_load`")]
        pub fn asked(&self, second: u32) -> u32 {
            self.offered_load(second)
        }
    }

    impl KubernetesOutcome {
        #[deprecated(note = "renamed to `equivalent_downtime_ms`")]
        pub fn felt_ms(&self) -> u32 {
            self.equivalent_downtime_ms()
        }

        #[deprecated(note = "renamed to `errors_end_after_s`")]
        pub fn answered_after_s(&self) -> Option<u32> {
            self.errors_end_after_s()
        }

        #[deprecated(note = "renamed to `converged_after_s`")]
        pub fn whole_after_s(&self) -> Option<u32> {
            self.converged_after_s()
        }
    }
}

pub mod in_kubernetes_closed_form {
    use crate::kubernetes::Settings;

    #[deprecated(note = "renamed to `recovery_s`")]
    pub fn answered_s(settings: &Settings) -> [u32; 2] {
        crate::kubernetes::closed_form::recovery_s(settings)
    }

    #[deprecated(note = "renamed to `scale_up_s`")]
    pub fn enough_s(settings: &Settings) -> Option<u32> {
        crate::kubernetes::closed_form::scale_up_s(settings)
    }

    #[deprecated(note = "renamed to `detection_s`")]
    pub fn unnoticed_s(settings: &Settings) -> [u32; 2] {
        crate::kubernetes::closed_form::detection_s(settings)
    }

    #[deprecated(note = "renamed to `rollout_limits`")]
    pub fn update_room(settings: &Settings, n_wanted: u32) -> [u32; 2] {
        crate::kubernetes::closed_form::rollout_limits(settings, n_wanted)
    }
}

pub mod in_leadership {
    use crate::leadership::LeadershipInterval;
    use crate::trace::Recording;

    #[deprecated(note = "renamed to `LeadershipInterval`")]
    pub type Reign = crate::leadership::LeadershipInterval;

    #[deprecated(note = "renamed to `leadership_intervals`")]
    pub fn reigns(recording: &dyn Recording) -> Vec<LeadershipInterval> {
        crate::leadership::leadership_intervals(recording)
    }
}

pub mod in_network {
    use crate::ids::Endpoint;
    use crate::scenario::Links;

    #[deprecated(note = "renamed to `for_each_link`")]
    pub fn each(links: &Links, on_link: &mut dyn FnMut(Endpoint, Endpoint)) {
        crate::network::for_each_link(links, on_link)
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

pub mod in_placement_access {
    #[deprecated(note = "renamed to `TrafficJob`")]
    pub type Sharing = crate::placement::access::TrafficJob;
}

pub mod in_placement_dataset {
    #[deprecated(note = "renamed to `GenerationJob`")]
    pub type Generation = crate::placement::dataset::GenerationJob;
}

pub mod in_placement_fan_out {
    use crate::placement::fan_out::{FanOutJob, Request};
    use crate::placement::keys::Keys;
    use crate::placement::strategy::Placer;
    use std::rc::Rc;

    #[deprecated(note = "renamed to `FanOut`")]
    pub type Touched = crate::placement::fan_out::FanOut;

    #[deprecated(note = "renamed to `FanOutJob`")]
    pub type Touching = crate::placement::fan_out::FanOutJob;

    #[deprecated(note = "renamed to `measure`")]
    pub fn touch(request: Request, keys: Rc<Keys>, placer: Rc<Placer>) -> FanOutJob {
        crate::placement::fan_out::measure(request, keys, placer)
    }
}

pub mod in_placement_hash {
    #[deprecated(note = "renamed to `hash_key`")]
    pub fn of(key: &[u8]) -> u64 {
        crate::placement::hash::hash_key(key)
    }

    #[deprecated(note = "renamed to `hash_number`")]
    pub fn of_number(purpose: &str, number: u64) -> u64 {
        crate::placement::hash::hash_number(purpose, number)
    }
}

pub mod in_placement_key_import {
    use crate::placement::key_import::{Layout, Reader};

    #[deprecated(note = "renamed to `ImportedKeys`")]
    pub type Own = crate::placement::key_import::ImportedKeys;

    #[deprecated(note = "renamed to `RowError`")]
    pub use crate::placement::key_import::RowError as Fault;

    impl Reader {
        #[deprecated(note = "renamed to `with_layout`")]
        pub fn by(self, layout: Layout, n_skipped_lines: u32) -> Reader {
            self.with_layout(layout, n_skipped_lines)
        }

        #[deprecated(note = "renamed to `feed`")]
        pub fn take(&mut self, chunk: &[u8]) {
            self.feed(chunk)
        }
    }

    impl Layout {
        #[deprecated(note = "renamed to `detect`")]
        pub fn of(first: &[u8]) -> Layout {
            Self::detect(first)
        }
    }
}

pub mod in_placement_load {
    use crate::placement::load::{NodeLoad, ShardLoads};
    use crate::placement::strategy::Nodes;

    #[deprecated(note = "renamed to `LoadJob`")]
    pub type Placing = crate::placement::load::LoadJob;

    impl ShardLoads {
        #[deprecated(note = "renamed to `per_node`")]
        pub fn on(&self, nodes: &Nodes) -> Vec<NodeLoad> {
            self.per_node(nodes)
        }
    }
}

pub mod in_placement_overload {
    #[deprecated(note = "renamed to `EventKind`")]
    pub type What = crate::placement::overload::EventKind;

    #[deprecated(note = "renamed to `OverloadOutcome`")]
    pub type Outcome = crate::placement::overload::OverloadOutcome;

    #[deprecated(note = "renamed to `NodeSnapshot`")]
    pub type Moment = crate::placement::overload::NodeSnapshot;

    #[deprecated(note = "renamed to `OperatorAction`")]
    pub use crate::placement::overload::OperatorAction as Order;

    #[deprecated(note = "renamed to `CLIENT_TIMEOUT_S`")]
    pub const PATIENCE_S: u32 = crate::placement::overload::CLIENT_TIMEOUT_S;

    #[deprecated(note = "renamed to `INCIDENT_S`")]
    pub const TROUBLE_S: u32 = crate::placement::overload::INCIDENT_S;

    #[deprecated(note = "renamed to `Incident`")]
    pub use crate::placement::overload::Incident as Trouble;
}

pub mod in_placement_rebalance {
    use crate::placement::rebalance::{Cost, Evenness, Scheme};
    use crate::placement::ring::Node;

    #[deprecated(note = "renamed to `MigrationSource`")]
    pub type Meanwhile = crate::placement::rebalance::MigrationSource;

    #[deprecated(note = "renamed to `RebalanceOutcome`")]
    pub type Outcome = crate::placement::rebalance::RebalanceOutcome;

    #[deprecated(note = "renamed to `PlanError`")]
    pub type Fault = crate::placement::rebalance::PlanError;

    #[deprecated(note = "renamed to `PlanErrorKind`")]
    pub use crate::placement::rebalance::PlanErrorKind as FaultKind;

    #[deprecated(note = "renamed to `TrackedKey`")]
    pub type Followed = crate::placement::rebalance::TrackedKey;

    impl Evenness {
        #[deprecated(note = "renamed to `from_loads`")]
        pub fn of(loads: &[(Node, u32)]) -> Evenness {
            Self::from_loads(loads)
        }
    }

    impl Cost {
        #[deprecated(note = "renamed to `for_scheme`")]
        pub fn of(scheme: Scheme, n_units: u32, n_shards: u32) -> Cost {
            Self::for_scheme(scheme, n_units, n_shards)
        }
    }
}

pub mod in_placement_ring {
    use crate::placement::ring::Ring;

    #[deprecated(note = "renamed to `node_label`")]
    pub fn letters(id: u16) -> String {
        crate::placement::ring::node_label(id)
    }

    impl Ring {
        #[deprecated(note = "renamed to `from_tokens`")]
        pub fn of_tokens(all: &[(u64, u16)]) -> Ring {
            Self::from_tokens(all)
        }
    }
}

pub mod in_placement_routing {
    #[deprecated(note = "renamed to `RoutingOutcome`")]
    pub type Outcome = crate::placement::routing::RoutingOutcome;

    #[deprecated(note = "renamed to `RoutingStats`")]
    pub type Count = crate::placement::routing::RoutingStats;

    #[deprecated(note = "renamed to `NOTIFICATION_MS`")]
    pub const NEWS_MS: u32 = crate::placement::routing::NOTIFICATION_MS;
}

pub mod in_placement_salt {
    #[deprecated(note = "renamed to `SaltPosition`")]
    pub use crate::placement::salt::SaltPosition as Side;
}

pub mod in_placement_sizing {
    #[deprecated(note = "renamed to `ShardSizes`")]
    pub type Sized = crate::placement::sizing::ShardSizes;
}

pub mod in_placement_strategy {
    use crate::placement::dataset::DataKind;
    use crate::placement::strategy::KeySpace;

    #[deprecated(note = "renamed to `KeySpace`")]
    pub use crate::placement::strategy::KeySpace as Space;

    impl KeySpace {
        #[deprecated(note = "renamed to `for_kind`")]
        pub fn of(kind: Option<DataKind>) -> KeySpace {
            Self::for_kind(kind)
        }
    }
}

pub mod in_prelude {
    #[deprecated(note = "renamed to `StoredValue`")]
    pub type Holding = crate::prelude::StoredValue;

    #[deprecated(note = "renamed to `RecordedRun`")]
    pub type Recorded = crate::prelude::RecordedRun;

    #[deprecated(note = "renamed to `ReadValue`")]
    pub type Seen = crate::prelude::ReadValue;

    #[deprecated(note = "renamed to `ShortStr`")]
    pub use crate::prelude::ShortStr as Word;
}

pub mod in_prng {
    use crate::prng::Fnv1a;

    #[deprecated(note = "renamed to `SimRng`")]
    pub type Stream = crate::prng::SimRng;

    #[deprecated(note = "renamed to `base32_id`")]
    pub fn short_name(hash: u64) -> String {
        crate::prng::base32_id(hash)
    }

    impl Fnv1a {
        #[deprecated(note = "renamed to `finalize`")]
        pub fn mixed(self) -> u64 {
            self.finalize()
        }
    }
}

pub mod in_protocol {
    use crate::ids::OpId;
    use crate::protocol::Origin;

    #[deprecated(note = "renamed to `Effect`")]
    pub type Wish<P> = crate::protocol::Effect<P>;

    #[deprecated(note = "renamed to `StoredValue`")]
    pub type Holding = crate::protocol::StoredValue;

    impl Origin {
        #[deprecated(note = "renamed to `new`")]
        pub fn on(write: OpId, found: impl IntoIterator<Item = OpId>) -> Origin {
            Self::new(write, found)
        }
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

pub mod in_protocols_caspaxos {
    #[deprecated(note = "renamed to `CasPaxos`")]
    pub type Consensus = crate::protocols::caspaxos::CasPaxos;
}

pub mod in_protocols_counter_crdt {
    use crate::protocols::counter_crdt::CounterCrdt;
    use crate::version::Dot;

    #[deprecated(note = "renamed to `CounterCrdt`")]
    pub type Tally = crate::protocols::counter_crdt::CounterCrdt;

    impl CounterCrdt {
        #[deprecated(note = "renamed to `new`")]
        pub fn from(set_by: Option<Dot>, base: i64) -> CounterCrdt {
            Self::new(set_by, base)
        }
    }
}

pub mod in_protocols_membership {
    use crate::protocols::membership::{Membership, MembershipUpdate, MembershipViews, Message};
    use crate::trace::Trace;

    #[deprecated(note = "renamed to `large_cluster`")]
    pub mod crowd {
        pub use crate::protocols::membership::large_cluster::*;
    }

    #[deprecated(note = "renamed to `FalsePositive`")]
    pub type Alarm = crate::protocols::membership::FalsePositive;

    #[deprecated(note = "renamed to `MembershipViews`")]
    pub type Beliefs = crate::protocols::membership::MembershipViews;

    #[deprecated(note = "renamed to `StateChange`")]
    pub type Change = crate::protocols::membership::StateChange;

    #[deprecated(note = "renamed to `CrashDetection`")]
    pub type Death = crate::protocols::membership::CrashDetection;

    #[deprecated(note = "renamed to `MembershipUpdate`")]
    pub type News = crate::protocols::membership::MembershipUpdate;

    impl Message {
        #[deprecated(note = "renamed to `updates`")]
        pub fn news(&self) -> &[MembershipUpdate] {
            self.updates()
        }
    }

    impl MembershipViews {
        #[deprecated(note = "renamed to `from_trace`")]
        pub fn of(trace: &Trace<Membership>) -> MembershipViews {
            Self::from_trace(trace)
        }
    }
}

pub mod in_protocols_membership_large_cluster {
    #[deprecated(note = "renamed to `CrashTrials`")]
    pub type Crashes = crate::protocols::membership::large_cluster::CrashTrials;

    #[deprecated(note = "renamed to `DetectionTimes`")]
    pub type Stages = crate::protocols::membership::large_cluster::DetectionTimes;
}

pub mod in_protocols_multi_leader {
    use crate::ids::ShortStr;
    use crate::protocols::multi_leader::Replica;
    use crate::protocols::versions::Version;

    #[deprecated(note = "renamed to `HopKind`")]
    pub use crate::protocols::multi_leader::HopKind as Way;

    impl Replica {
        #[deprecated(note = "renamed to `stored_versions`")]
        pub fn held(&self, key: ShortStr) -> &[Version] {
            self.stored_versions(key)
        }
    }
}

pub mod in_protocols_raft {
    use crate::protocols::raft::{Raft, Replica};

    #[deprecated(note = "renamed to `AppendResult`")]
    pub use crate::protocols::raft::AppendResult as Reply;

    #[deprecated(note = "renamed to `SafetyRule`")]
    pub use crate::protocols::raft::SafetyRule as Rule;

    #[deprecated(note = "renamed to `SafetyRules`")]
    pub type Rules = crate::protocols::raft::SafetyRules;

    #[deprecated(note = "renamed to `LogPosition`")]
    pub type Spot = crate::protocols::raft::LogPosition;

    #[deprecated(note = "renamed to `VoteRejection`")]
    pub use crate::protocols::raft::VoteRejection as Why;

    impl Raft {
        #[deprecated(note = "renamed to `electable_after_recovery`")]
        pub fn logs_that_return<'a>(&self, replicas: &'a [(Replica, bool)]) -> Vec<&'a Replica> {
            self.electable_after_recovery(replicas)
        }

        #[deprecated(note = "renamed to `quorum_size`")]
        pub fn n_needed(&self) -> u32 {
            self.quorum_size()
        }
    }
}

pub mod in_protocols_raft_rules {
    #[deprecated(note = "renamed to `SafetyRule`")]
    pub use crate::protocols::raft::rules::SafetyRule as Rule;

    #[deprecated(note = "renamed to `SafetyRules`")]
    pub type Rules = crate::protocols::raft::rules::SafetyRules;
}

mod in_protocols_raft_trials {
    use crate::protocols::raft::Raft;
    use crate::protocols::raft::trials::Trials;
    use crate::world::Setup;
    use std::ops::Range;

    impl Trials {
        #[deprecated(note = "renamed to `with_seeds`")]
        pub fn of_seeds(protocol: Raft, setup: Setup, seeds: Range<u32>) -> Trials {
            Self::with_seeds(protocol, setup, seeds)
        }
    }
}

pub mod in_protocols_versions {
    use crate::history::{ReadValue, Value};
    use crate::protocols::versions::{Conflicts, Version};

    #[deprecated(note = "renamed to `read_values`")]
    pub fn seen(versions: &[Version], merged: Option<Value>) -> Vec<ReadValue> {
        crate::protocols::versions::read_values(versions, merged)
    }

    impl Version {
        #[deprecated(note = "renamed to `metadata`")]
        pub fn about(&self, conflicts: Conflicts) -> String {
            self.metadata(conflicts)
        }
    }
}

pub mod in_queueing {
    use crate::queueing::{ArrivalRate, Setup, Simulation, Workload};

    #[deprecated(note = "renamed to `rate_limit`")]
    pub mod limits {
        pub use crate::queueing::rate_limit::*;
    }

    #[deprecated(note = "renamed to `QueueOutcome`")]
    pub type Outcome = crate::queueing::QueueOutcome;

    #[deprecated(note = "renamed to `BalancingPolicy`")]
    pub use crate::queueing::BalancingPolicy as Rule;

    #[deprecated(note = "renamed to `Histogram`")]
    pub type Times = crate::queueing::Histogram;

    #[deprecated(note = "renamed to `ServiceTimeDist`")]
    pub use crate::queueing::ServiceTimeDist as Work;

    impl Setup {
        #[deprecated(note = "renamed to `is_stable`")]
        pub fn settles(&self) -> bool {
            self.is_stable()
        }
    }

    /// A setup with an optional whole number of requests per second.
    #[deprecated(note = "use `Workload`, whose rate may be a fraction")]
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Paced {
        pub setup: Setup,
        pub per_s: Option<u32>,
    }

    impl From<Setup> for Paced {
        fn from(setup: Setup) -> Paced {
            Paced { setup, per_s: None }
        }
    }

    impl From<Paced> for Workload {
        fn from(Paced { setup, per_s }: Paced) -> Workload {
            Workload::new(setup, per_s.map(|per_s| ArrivalRate::new(per_s, 1)))
        }
    }

    impl Simulation {
        #[deprecated(note = "use `under`")]
        pub fn paced(paced: &Paced) -> Simulation {
            Simulation::under(&(*paced).into())
        }
    }

    impl Paced {
        pub fn gap_ns(&self) -> u64 {
            Workload::from(*self).gap_ns()
        }

        pub fn busy_permille(&self) -> u64 {
            Workload::from(*self).busy_permille()
        }

        pub fn is_stable(&self) -> bool {
            Workload::from(*self).is_stable()
        }

        #[deprecated(note = "renamed to `is_stable`")]
        pub fn settles(&self) -> bool {
            self.is_stable()
        }
    }
}

pub mod in_queueing_rate_limit {
    use crate::queueing::rate_limit::Limiter;

    #[deprecated(note = "renamed to `admitted`")]
    pub fn passed(limiter: Limiter, limit: u32) -> Vec<u32> {
        crate::queueing::rate_limit::admitted(limiter, limit)
    }
}

pub mod in_replication_log {
    #[deprecated(note = "renamed to `ReplayOutcome`")]
    pub type Outcome = crate::replication_log::ReplayOutcome;
}

pub mod in_retry_storm {
    use crate::retry_storm::Settings;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `contention`")]
    pub mod crowd {
        pub use crate::retry_storm::contention::*;
    }

    #[deprecated(note = "renamed to `ServiceOutcome`")]
    pub type Outcome = crate::retry_storm::ServiceOutcome;

    #[deprecated(note = "renamed to `ServiceJob`")]
    pub type Run = crate::retry_storm::ServiceJob;

    #[deprecated(note = "renamed to `QueueDiscipline`")]
    pub use crate::retry_storm::QueueDiscipline as Order;

    #[deprecated(note = "renamed to `BASE_BACKOFF`")]
    pub const PAUSE: Tick = crate::retry_storm::BASE_BACKOFF;

    #[deprecated(note = "renamed to `RetryBackoff`")]
    pub use crate::retry_storm::RetryBackoff as Pause;

    #[deprecated(note = "renamed to `BUDGET_WINDOW`")]
    pub const SAVED_FOR: u32 = crate::retry_storm::BUDGET_WINDOW;

    #[deprecated(note = "renamed to `Incident`")]
    pub use crate::retry_storm::Incident as Trouble;

    impl Settings {
        #[deprecated(note = "renamed to `incident_end`")]
        pub fn trouble_end(&self) -> Tick {
            self.incident_end()
        }
    }
}

pub mod in_retry_storm_breaker {
    use crate::retry_storm::breaker::CircuitBreaker;
    use crate::tick::Tick;

    #[deprecated(note = "renamed to `CircuitBreaker`")]
    pub type Switch = crate::retry_storm::breaker::CircuitBreaker;

    impl CircuitBreaker {
        #[deprecated(note = "renamed to `record`")]
        pub fn ended(&mut self, now: Tick, generation: u32, has_failed: bool) {
            self.record(now, generation, has_failed)
        }
    }
}

pub mod in_retry_storm_contention {
    #[deprecated(note = "renamed to `BackoffStrategy`")]
    pub use crate::retry_storm::contention::BackoffStrategy as Rest;
}

pub mod in_run_file {
    use crate::cluster::Cluster;
    use crate::protocol::Protocol;
    use crate::run_file::RecordedRun;
    use crate::tick::Tick;
    use crate::trace::Trace;
    use crate::world::Setup;

    #[deprecated(note = "renamed to `RunFileError`")]
    pub use crate::run_file::RunFileError as BadRecord;

    #[deprecated(note = "renamed to `RecordedRun`")]
    pub type Recorded = crate::run_file::RecordedRun;

    impl RecordedRun {
        #[deprecated(note = "renamed to `record`")]
        pub fn of<C: Cluster>(cluster: &C, setup: &Setup) -> RecordedRun {
            Self::record(cluster, setup)
        }

        #[deprecated(note = "renamed to `from_trace`")]
        pub fn of_trace<P: Protocol>(trace: &Trace<P>) -> RecordedRun {
            Self::from_trace(trace)
        }

        #[deprecated(note = "renamed to `stored_at`")]
        pub fn held(&self, replica: u8, at: Tick) -> &[String] {
            self.stored_at(replica, at)
        }
    }
}

pub mod in_scenario {
    use crate::scenario::Step;

    #[deprecated(note = "renamed to `Action`")]
    pub type Deed = crate::scenario::Action;

    #[deprecated(note = "renamed to `ClientRequest`")]
    pub type Ask = crate::scenario::ClientRequest;

    #[deprecated(note = "renamed to `HoldTarget`")]
    pub use crate::scenario::HoldTarget as Wait;

    impl Step {
        #[deprecated(note = "renamed to `unknown_replica`")]
        pub fn missing(&self, n_replicas: u8) -> Option<u8> {
            self.unknown_replica(n_replicas)
        }
    }
}

pub mod in_storage_power_cut {
    use crate::storage::power_cut::{Disk, Plan, RecoveryResult};

    #[deprecated(note = "renamed to `CrashPoint`")]
    pub type Cut = crate::storage::power_cut::CrashPoint;

    #[deprecated(note = "renamed to `RecoveryResult`")]
    pub use crate::storage::power_cut::RecoveryResult as Fate;

    #[deprecated(note = "renamed to `FsyncMode`")]
    pub use crate::storage::power_cut::FsyncMode as Force;

    impl Disk {
        #[deprecated(note = "renamed to `recovery_result`")]
        pub fn fate(self, plan: &Plan) -> RecoveryResult {
            self.recovery_result(plan)
        }
    }
}

pub mod in_trace {
    #[deprecated(note = "renamed to `Recording`")]
    pub use crate::trace::Recording as Told;

    #[deprecated(note = "renamed to `EventKind`")]
    pub type What = crate::trace::EventKind;

    #[deprecated(note = "renamed to `Payload`")]
    pub type Parcel<M> = crate::trace::Payload<M>;

    #[deprecated(note = "renamed to `DeliveryStatus`")]
    pub use crate::trace::DeliveryStatus as Fate;

    #[deprecated(note = "renamed to `MessageRecord`")]
    pub type Journey = crate::trace::MessageRecord;
}

pub mod in_two_phase_commit {
    use crate::two_phase_commit::CommitRun;

    #[deprecated(note = "renamed to `CommitRun`")]
    pub type Run = crate::two_phase_commit::CommitRun;

    #[deprecated(note = "renamed to `TxnState`")]
    pub use crate::two_phase_commit::TxnState as Fate;

    #[deprecated(note = "renamed to `DecisionStore`")]
    pub use crate::two_phase_commit::DecisionStore as Keeper;

    #[deprecated(note = "renamed to `InDoubtPolicy`")]
    pub use crate::two_phase_commit::InDoubtPolicy as Silence;

    impl CommitRun {
        #[deprecated(note = "renamed to `is_atomic`")]
        pub fn is_whole(&self) -> bool {
            self.is_atomic()
        }
    }
}

pub mod in_version {
    #[deprecated(note = "renamed to `CausalOrder`")]
    pub use crate::version::CausalOrder as Order;
}

mod in_world {
    use crate::checks::Verdict;
    use crate::cluster::{Cluster, SetupError};
    use crate::protocol::{Protocol, StoredValue};
    use crate::world::{Run, Setup};

    impl Setup {
        #[deprecated(note = "renamed to `from_steps`")]
        pub fn of(cluster: &impl Cluster, steps: &str) -> Result<Setup, SetupError> {
            Self::from_steps(cluster, steps)
        }
    }

    impl<C: Cluster> Run<C> {
        #[deprecated(note = "renamed to `check`")]
        pub fn judge(&self, cluster: &C) -> Vec<Verdict> {
            self.check(cluster)
        }
    }

    impl<P: Protocol> Run<P> {
        #[deprecated(note = "renamed to `stored_values`")]
        pub fn held(&self, protocol: &P) -> Vec<(Vec<StoredValue>, bool)> {
            self.stored_values(protocol)
        }
    }
}

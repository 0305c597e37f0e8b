//! Imports every released path of the crate, so that removing or renaming one without an alias fails to compile.
//!
//! Entries are only ever added. Methods, fields and variants are not listed. `old_names` runs a program that is
//! written with the former names.

#![allow(deprecated, unused_imports)]

mod root {
    use faultline_model::{CHANGES, VERSION};
}

mod alarm {
    use faultline_model::alarm::{
        AlarmJob, AlarmOutcome, AlertJob, AlertOutcome, AlertRule, Closed, ClosedForm, Counts, ErrorSegment,
        FalsePositiveJob, N_MONTHS, Outcome, PERIOD, Part, QuietMonths, RULES, Rule, Run, Settings, first_after,
    };
}

mod alerting {
    use faultline_model::alerting::{
        AlarmJob, AlarmOutcome, AlertJob, AlertOutcome, AlertRule, Closed, ClosedForm, Counts, ErrorSegment,
        FalsePositiveJob, N_MONTHS, Outcome, PERIOD, Part, QuietMonths, RULES, Rule, Run, Settings, first_after,
    };
}

mod bench_workload {
    use faultline_model::bench_workload::{Load, consensus, leaderless, raft};
}

mod block_diagram {
    use faultline_model::block_diagram::{
        Block, BlockAt, BlockKind, BlockPath, COMPONENTS_MAX, ComponentRef, DEPTH_MAX, Diagram, DiagramError, Edit,
        EditError, Edited, Instance, MENTIONS_MAX, Name, NameError, NotationError, NotationErrorKind, Part,
        REPLICAS_MAX, Spec, SpecError, Specs, Structure, TEXT_CHARS_MAX, Toward,
    };
}

mod block_diagram_reliability {
    use faultline_model::block_diagram::bridge::{MEMBER_STEPS, PATH_SETS};
    use faultline_model::block_diagram::minimal_sets::{ENUMERATED_MAX, MinimalSets};
    use faultline_model::block_diagram::rating::{Rating, compact_hours};
    use faultline_model::block_diagram::standby::STANDBY_UNITS_MAX;
    use faultline_model::calendar::Calendar;
    use faultline_model::maths::availability::requirement;
    use faultline_model::maths::derivation::{
        Formula, Rule, SPLITS_MAX, Step, component, derive, derive_ignoring_shared,
    };
    use faultline_model::maths::mission::{Life, Mission, hours};
    use faultline_model::maths::requirement::Requirement;
    use faultline_model::maths::standby::{availability, reliability};
}

mod block_diagram_edit {
    use faultline_model::block_diagram::edit::{ComponentRef, Edit, EditError, Edited, Part, Toward};
}

mod block_diagram_name {
    use faultline_model::block_diagram::name::{NAME_CHARS_MAX, Name, NameError, RESERVED};
}

mod block_diagram_notation {
    use faultline_model::block_diagram::notation::{NotationError, NotationErrorKind, parse_spec};
}

mod block_diagram_spec {
    use faultline_model::block_diagram::spec::{NINES_MAX, Spec, SpecError};
}

mod block_diagram_specs {
    use faultline_model::block_diagram::specs::Specs;
}

mod block_diagram_structure {
    use faultline_model::block_diagram::structure::{Instance, Op, Structure};
}

mod caching {
    use faultline_model::caching::{Cache, EvictionPolicy, Rule, cache};
}

mod caching_cold_start {
    use faultline_model::caching::cold_start::{
        CLIENT_TIMEOUT_US, ColdStartConfig, ColdStartJob, ColdStartOutcome, Cures, EMPTIED_S, END_S, Mitigations,
        MorningOutcome, Outcome, PATIENCE_US, RATE_MAX, Running, SHORT_QUEUE_US, Second, SecondStats, Site, run,
        run_at,
    };
}

mod caching_hits {
    use faultline_model::caching::hits::{Counted, Counting, HitCountJob, HitCounts, N_BATCHES, count};
}

mod caching_morning {
    use faultline_model::caching::morning::{
        CLIENT_TIMEOUT_US, ColdStartConfig, ColdStartJob, ColdStartOutcome, Cures, EMPTIED_S, END_S, Mitigations,
        MorningOutcome, Outcome, PATIENCE_US, RATE_MAX, Running, SHORT_QUEUE_US, Second, SecondStats, Site, run,
        run_at,
    };
}

mod caching_requests {
    use faultline_model::caching::requests::{AccessPattern, FAVOURITES, Habit, PERIOD, Requests, SCAN, Workload};
}

mod caching_step_through {
    use faultline_model::caching::step_through::{Asked, CacheStep, walk};
}

mod caching_walk {
    use faultline_model::caching::walk::{Asked, CacheStep, walk};
}

mod caching_workload {
    use faultline_model::caching::workload::{AccessPattern, FAVOURITES, Habit, PERIOD, Requests, SCAN, Workload};
}

mod checks {
    use faultline_model::checks::{
        CausalPast, Explanation, Finding, Kind, Past, Property, Reason, Served, Sight, Verdict, Violation,
        ViolationKind, WriteOrder, check_all, check_with_awaited, check_with_origins, judge_all, judge_awaiting,
        judge_with,
    };
}

mod checks_acked_write_lost {
    use faultline_model::checks::acked_write_lost::{
        check, check_with_awaited, check_with_origins, judge, judge_awaiting, judge_with, out_of_reach,
        unavailable_writes,
    };
}

mod checks_availability {
    use faultline_model::checks::availability::{RequestCounts, Shares, check, judge, request_counts, shares};
}

mod checks_causal_past {
    use faultline_model::checks::causal_past::{CausalPast, Sight};
}

mod checks_consistent_prefix {
    use faultline_model::checks::consistent_prefix::{check, judge};
}

mod checks_converged {
    use faultline_model::checks::converged::{check, judge};
}

mod checks_linearizable {
    use faultline_model::checks::linearizable::{CONFIGS_MAX, OPEN_MAX, SPOTS_MAX, Search, check, judge, keys, search};
}

mod checks_monotonic_reads {
    use faultline_model::checks::monotonic_reads::{check, judge};
}

mod checks_one_leader {
    use faultline_model::checks::one_leader::{check, judge};
}

mod checks_past {
    use faultline_model::checks::past::{Past, WriteOrder, has_effect_of, has_read, is_before};
}

mod checks_read_your_writes {
    use faultline_model::checks::read_your_writes::{check, judge};
}

mod checks_sight {
    use faultline_model::checks::sight::{CausalPast, Sight};
}

mod checks_stale_read {
    use faultline_model::checks::stale_read::{check, judge};
}

mod checks_write_order {
    use faultline_model::checks::write_order::{Past, WriteOrder, has_effect_of, has_read, is_before};
}

mod closed_loop {
    use faultline_model::closed_loop::{
        Moment, Phase, ReplicaSnapshot, Request, RequestTarget, Round, RoundRequest, Turn, Whom, play,
    };
}

mod cluster {
    use faultline_model::cluster::{Cluster, SetupError};
}

mod codes {
    use faultline_model::codes::{
        Block, CODES, CheckOutcome, Code, DecodeResult, N_BITS, N_CHARACTERS, Outcome, Reading,
    };
}

mod codes_crc {
    use faultline_model::codes::crc::{
        CASTAGNOLI, DISTANCE, IEEE, Polynomial, checksum, longest, max_protected_bits, undetected_error, unnoticed,
    };
}

mod codes_hamming {
    use faultline_model::codes::hamming::{PLACES, check, places, read};
}

mod codes_reed_solomon {
    use faultline_model::codes::reed_solomon::{check, read};
}

mod commit {
    use faultline_model::commit::{
        CommitEvent, CommitRun, Decision, DecisionStore, Execution, Fate, InDoubtPolicy, Keeper, Participant, Plan,
        Resolution, Run, STEPS, Silence, Step, TxnState, Verdict, run, table,
    };
}

mod compat {
    use faultline_model::compat::{
        CHANGES, EVALUATIONS, INCREMENTS, LARGE, OVER_TIME, PLACED, PLANS, RUNS, SCENARIOS, STEPS, VERSION, down_bits,
        fingerprint, over_time_fingerprint, placed_fingerprint, plan_fingerprint, run_fingerprint,
    };
}

mod consistency {
    use faultline_model::consistency::{
        Assessment, Completion, Conflict, Evidence, FULL_BUDGET, History, LongCheck, Model, OPEN_MAX, OPS_MAX,
        Obstacle, Op, OpKind, POINTS_PER_TICK, ParseError, QUICK_BUDGET, Record, SHORT_MAX, Time, Verdict, View,
        assess, assess_short,
    };
}

mod consistency_generate {
    use faultline_model::consistency::generate::{Recipe, long_history, short_history};
}

mod counterexample {
    use faultline_model::counterexample::{
        Answer, Counterexample, DeepSearch, Long, Question, Scope, Search, SearchResult, SearchSpec, length,
    };
}

mod decimal {
    use faultline_model::decimal::{DIGITS_MAX, Decimal, DecimalError};
}

mod delivery {
    use faultline_model::delivery::{
        DeliveryEventKind, DeliveryRun, Event, FirstTry, KeyScope, Numbered, ORDERS, Plan, Run, Step, What, run, table,
    };
}

mod delivery_semantics {
    use faultline_model::delivery_semantics::{
        DeliveryEventKind, DeliveryRun, Event, FirstTry, KeyScope, Numbered, ORDERS, Plan, Run, Step, What, run, table,
    };
}

mod diagram {
    use faultline_model::diagram::{
        Block, BlockAt, BlockKind, BlockPath, COMPONENTS_MAX, ComponentRef, DEPTH_MAX, Diagram, DiagramError, Edit,
        EditError, Edited, Instance, MENTIONS_MAX, Name, NameError, NotationError, NotationErrorKind, Part,
        REPLICAS_MAX, Spec, SpecError, Specs, Structure, TEXT_CHARS_MAX, Toward,
    };
}

mod diagram_edit {
    use faultline_model::diagram::edit::{ComponentRef, Edit, EditError, Edited, Part, Toward};
}

mod diagram_name {
    use faultline_model::diagram::name::{NAME_CHARS_MAX, Name, NameError, RESERVED};
}

mod diagram_notation {
    use faultline_model::diagram::notation::{NotationError, NotationErrorKind, parse_spec};
}

mod diagram_spec {
    use faultline_model::diagram::spec::{NINES_MAX, Spec, SpecError};
}

mod diagram_specs {
    use faultline_model::diagram::specs::Specs;
}

mod diagram_structure {
    use faultline_model::diagram::structure::{Instance, Op, Structure};
}

mod error_codes {
    use faultline_model::error_codes::{
        Block, CODES, CheckOutcome, Code, DecodeResult, N_BITS, N_CHARACTERS, Outcome, Reading,
    };
}

mod error_codes_crc {
    use faultline_model::error_codes::crc::{
        CASTAGNOLI, DISTANCE, IEEE, Polynomial, checksum, longest, max_protected_bits, undetected_error, unnoticed,
    };
}

mod error_codes_hamming {
    use faultline_model::error_codes::hamming::{PLACES, check, places, read};
}

mod error_codes_reed_solomon {
    use faultline_model::error_codes::reed_solomon::{check, read};
}

mod explore {
    use faultline_model::explore::{Explorable, Explored, Faults, Scope, State, explore, find};
}

mod faults {
    use faultline_model::faults::{END, faults};
}

mod history {
    use faultline_model::history::{Action, Command, History, Operation, Outcome, ReadValue, Seen, Value};
}

mod ids {
    use faultline_model::ids::{
        CLIENTS_MAX, Endpoint, IdError, MessageId, OpId, REPLICAS_MAX, SHORT_STR_MAX, ShortStr, WORD_MAX, Word,
    };
}

mod job {
    use faultline_model::job::{Job, run};
}

mod kubernetes {
    use faultline_model::kubernetes::{
        DEADLINE_S, Event, EventKind, INCIDENT_S, Incident, KubernetesOutcome, LEASE_S, LOOK_S, Moment, NODE_MONITOR_S,
        Outcome, PODS_MAX, PROCESSOR, PlatformOutcome, PodMoment, PodPhase, PodSnapshot, SCALE_S, Settings, Snapshot,
        Stage, TROUBLE_S, Trouble, Version, run,
    };
}

mod kubernetes_closed {
    use faultline_model::kubernetes::closed::{
        answered_s, detection_s, enough_s, recovery_s, replaced_s, rollout_limits, scale_up_s, unnoticed_s, update_room,
    };
}

mod kubernetes_closed_form {
    use faultline_model::kubernetes::closed_form::{
        answered_s, detection_s, enough_s, recovery_s, replaced_s, rollout_limits, scale_up_s, unnoticed_s, update_room,
    };
}

mod leadership {
    use faultline_model::leadership::{
        LeadershipInterval, Reign, leadership_intervals, leadership_intervals_in, reigns, without_able_leader,
        without_leader,
    };
}

mod living {
    use faultline_model::living::{
        Moment, Phase, ReplicaSnapshot, Request, RequestTarget, Round, RoundRequest, Turn, Whom, play,
    };
}

mod logical_time {
    use faultline_model::logical_time::{
        Awaited, BroadcastRun, Crossings, Delivery, DeliveryOrder, Diagram, Event, EventKind, Inversion, LAST_TICK,
        Marker, Overtaking, Process, Relation, SKEW_MAX_MS, Snapshot, Timestamp, lamport_order, random_diagram,
    };
}

mod maths_availability {
    use faultline_model::maths::availability::{
        BetaError, CommonCause, ComponentResult, EvaluateError, Evaluation, ReplicasAnswer, ReplicasNeeded, evaluate,
        replicas_for_target,
    };
}

mod maths_bdd {
    use faultline_model::maths::bdd::{Bdd, DOWN, NODES_MAX, Ref, TooLarge, UP};
}

mod maths_binomial {
    use faultline_model::maths::binomial::Binomial;
}

mod maths_caching {
    use faultline_model::maths::caching::{
        capacity_for, counted_share, expiring_counted, expiring_share, hit_ratio, hit_share, measured_hit_ratio,
        room_for, sample_ttl_hit_ratio, ttl_hit_ratio,
    };
}

mod maths_capacity {
    use faultline_model::maths::capacity::{
        BUDGET_PERCENT, Balancing, ERRORS_PPM, Fleet, Method, OutageResult, ResponseTimes, SERVERS_MAX, Service,
        down_for,
    };
}

mod maths_chance {
    use faultline_model::maths::chance::{Chance, NINES_SHOWN_MAX, Probability, format_percent};
}

mod maths_codes {
    use faultline_model::maths::codes::{Fraction, N_SAMPLED, OutcomeRates, Part, Parts, outcome_rates, parts};
}

mod maths_commit {
    use faultline_model::maths::commit::{Sample, any_in_doubt, in_doubt, sample, span};
}

mod maths_confidence {
    use faultline_model::maths::confidence::{Interval, Mean, N_OUTAGES_ROUGH, Share, t_quantile_975, wilson};
}

mod maths_delivery {
    use faultline_model::maths::delivery::{
        deliveries, handed_out_again, redelivery_probability, sample_again, sample_deliveries, sample_redeliveries,
    };
}

mod maths_durability {
    use faultline_model::maths::durability::{
        checkpoint_cost, lost_max, lost_mean, sample_cost, sample_lost, saved_per_second,
    };
}

mod maths_election {
    use faultline_model::maths::election::{first_is_alone, kth_answer, uncontested_probability};
}

mod maths_estimates {
    use faultline_model::maths::estimates::{
        admitted, backoff, cached_time, checkpoint_interval, drain_time, failures_allowed, gossip_rounds, in_flight,
        response_time, retries_in_layers, slowest_of, storage_overhead,
    };
}

mod maths_evenness {
    use faultline_model::maths::evenness::{cv_ppm, hashed_cv_ppm};
}

mod maths_interval {
    use faultline_model::maths::interval::{Interval, Mean, N_OUTAGES_ROUGH, Share, t_quantile_975, wilson};
}

mod maths_latency {
    use faultline_model::maths::latency::{DRAWN_MAX, LATENCY_MAX, Latency, LatencyError, Leg};
}

mod maths_load_skew {
    use faultline_model::maths::load_skew::{cv_ppm, hashed_cv_ppm};
}

mod maths_membership {
    use faultline_model::maths::membership::{
        Intervals, accused, between_accusations, between_false_positives, false_positive_probability, phi_quantile,
        phi_timeout, rounds_until_asked, rounds_until_probed, shortest_suspicion, silence, surprise, suspicion,
    };
}

mod maths_mtbf {
    use faultline_model::maths::mtbf::{
        MeanTimes, Rhythm, at_repair_time, outages_per_year, reliability, same_availability,
    };
}

mod maths_outages {
    use faultline_model::maths::outages::{
        BARS_MAX, Bars, EVENTS_MAX, OutageTimeline, Settings, SimulateError, Simulation, YEARS_MAX, simulate,
    };
}

mod maths_placement {
    use faultline_model::maths::placement::{
        Closed, ClosedForm, N_SEEDS, PlacementSample, Sampled, Sampling, SamplingJob, closed, closed_form, fixed_moved,
        hash_cv, mod_moved, ring_cv, ring_max_share,
    };
}

mod maths_probability {
    use faultline_model::maths::probability::{Chance, NINES_SHOWN_MAX, Probability, format_percent};
}

mod maths_queueing {
    use faultline_model::maths::queueing::{
        Closed, ClosedForm, NoClosedForm, Unknown, choices_response, closed, closed_form, closed_form_paced,
        closed_paced, erlang_c, mean_response, median_of_slowest_ppm, response,
    };
}

mod maths_quorum {
    use faultline_model::maths::quorum::{
        N_MAX, availability, is_overlapping, min_overlap, n_crashes_survived, sampled_availability,
    };
}

mod maths_rhythm {
    use faultline_model::maths::rhythm::{
        MeanTimes, Rhythm, at_repair_time, outages_per_year, reliability, same_availability,
    };
}

mod maths_routing {
    use faultline_model::maths::routing::{calm_hops, stale_share, steady_state_hops};
}

mod maths_saving {
    use faultline_model::maths::saving::{
        checkpoint_cost, lost_max, lost_mean, sample_cost, sample_lost, saved_per_second,
    };
}

mod maths_service {
    use faultline_model::maths::service::{
        BUDGET_PERCENT, Balancing, ERRORS_PPM, Fleet, Method, OutageResult, ResponseTimes, SERVERS_MAX, Service,
        down_for,
    };
}

mod maths_service_time {
    use faultline_model::maths::service_time::variation;
}

mod maths_staleness {
    use faultline_model::maths::staleness::{K_MAX, binomial, is_current, sampled_within_k, within_k};
}

mod maths_storm {
    use faultline_model::maths::storm::{
        Closed, ClosedForm, calls_until_consecutive_failures, calls_until_row, closed, closed_form, conclusive_end,
        load_in_storm, telling_end, tipping_outage,
    };
}

mod maths_throughput {
    use faultline_model::maths::throughput::{best_number, scaled, speedup, speedup_limit};
}

mod maths_wars {
    use faultline_model::maths::wars::{Evaluated, Point, Published, Quantile, Samples, TRIALS_MAX, published};
}

mod maths_work {
    use faultline_model::maths::work::variation;
}

mod maths_zipf {
    use faultline_model::maths::zipf::{WEIGHT_MAX, weight};
}

mod network {
    use faultline_model::network::{NetworkSetup, Sites, each, for_each_link};
}

mod parity {
    use faultline_model::parity::{
        CHANGES, EVALUATIONS, INCREMENTS, LARGE, OVER_TIME, PLACED, PLANS, RUNS, SCENARIOS, STEPS, VERSION, down_bits,
        fingerprint, over_time_fingerprint, placed_fingerprint, plan_fingerprint, run_fingerprint,
    };
}

mod placement_access {
    use faultline_model::placement::access::{
        Access, EXPONENT_HUNDREDTHS_MAX, READS_A_DAY, Sharing, Traffic, TrafficJob, WRITES_A_DAY, first_part, traffic,
    };
}

mod placement_calendar {
    use faultline_model::placement::calendar::{DAY_S, TEXT_BYTES, WEEK_S, YEAR_S, text};
}

mod placement_dataset {
    use faultline_model::placement::dataset::{
        DataKind, Dataset, Generation, GenerationJob, N_KEYS_MAX, N_POSTERS_MAX, N_SENSORS, POSTS_SPAN_S,
        SENSORS_START_S, SENSORS_STEP_S, generate, n_posters, poster,
    };
}

mod placement_example {
    use faultline_model::placement::example::{
        Axis, ExampleOutcome, HOT_WRITES, KeySet, N_KEYS, N_NEWEST, N_SERVERS, Ranges, Record, SUB_KEYS_MAX,
        ServerLoad, TOTAL_WRITES, WRITE_LIMIT, Workload, place,
    };
}

mod placement_fan_out {
    use faultline_model::placement::fan_out::{
        FanOut, FanOutJob, N_NEXT_MAX, Request, Touched, Touching, measure, touch,
    };
}

mod placement_hash {
    use faultline_model::placement::hash::{hash_key, hash_number, of, of_number};
}

mod placement_jump {
    use faultline_model::placement::jump::slot;
}

mod placement_key_import {
    use faultline_model::placement::key_import::{
        BadRow, Fault, Format, ImportedKeys, Layout, N_EXPLAINED_MAX, N_KEYS_MAX, NUMBERS, Own, ROW_BYTES_MAX, Reader,
        RowError,
    };
}

mod placement_keys {
    use faultline_model::placement::keys::{BYTES_MAX, KEY_BYTES_MAX, Keys};
}

mod placement_load {
    use faultline_model::placement::load::{
        Bytes, Data, Load, LoadJob, NodeLoad, Placing, ShardLoads, Skew, loads, skew,
    };
}

mod placement_overload {
    use faultline_model::placement::overload::{
        BANDWIDTH_MB, CAPACITY, CLIENT_TIMEOUT_S, DURATION_S, Decider, Event, EventKind, INCIDENT_S, Incident, LATE_MS,
        Moment, NODES_MAX, NODES_MIN, NodeSnapshot, OperatorAction, Order, Outcome, Overload, OverloadOutcome,
        PATIENCE_S, SHARDS_EACH, TROUBLE_S, Trouble, What, run,
    };
}

mod placement_own {
    use faultline_model::placement::own::{
        BadRow, Fault, Format, ImportedKeys, Layout, N_EXPLAINED_MAX, N_KEYS_MAX, NUMBERS, Own, ROW_BYTES_MAX, Reader,
        RowError,
    };
}

mod placement_rebalance {
    use faultline_model::placement::rebalance::{
        ARCS_MAX, CHANGES_MAX, Change, ChangeError, Comparison, Cost, Dynamic, Evenness, Example, ExampleError,
        FACTOR_TENTHS_MAX, FLOWS_MAX, FOLLOWED_MAX, Fault, FaultKind, Flow, Followed, KEYS_MAX, Load, Meanwhile,
        MigrationSource, Outcome, Placement, Plan, PlanError, PlanErrorKind, RebalanceOutcome, SCHEMES, SHARDS_MAX,
        Scheme, SchemeError, Setup, Stage, State, TrackedKey, compare, nodes_after, parse_changes, plan, write_changes,
    };
}

mod placement_rendezvous {
    use faultline_model::placement::rendezvous::Rendezvous;
}

mod placement_ring {
    use faultline_model::placement::ring::{
        Arc, Handover, NODES_MAX, Node, Ring, TOKENS_MAX, VNODES_MAX, WEIGHT_MAX, equal_nodes, letters, node_label,
    };
}

mod placement_routing {
    use faultline_model::placement::routing::{
        CLIENTS_MAX, Count, DURATION_S, HOPS_MAX, MOVES_FROM_S, MOVES_PER_MIN_MAX, MOVES_TO_S, N_ROUTERS, NEWS_MS,
        NODES_MAX, NOTIFICATION_MS, OnWrongNode, Outcome, REFRESH_S_MAX, REQUESTS_PER_S_MAX, Route, Routing,
        RoutingOutcome, RoutingStats, SHARDS_MAX, run,
    };
}

mod placement_salt {
    use faultline_model::placement::salt::{
        HotName, M_MAX, N_HOT_MAX, SaltJob, SaltPosition, Salted, Salting, Side, salt, sub_key,
    };
}

mod placement_shuffle {
    use faultline_model::placement::shuffle::Shuffle;
}

mod placement_sizing {
    use faultline_model::placement::sizing::{GROWTH, SHARD_MEMORY, SPLIT_BYTES, ShardSizes, Sized, Sizing};
}

mod placement_strategy {
    use faultline_model::placement::strategy::{
        KeySpace, N_SHARDS_MAX, Nodes, Placer, SAMPLE_MAX, Space, Strategy, placer,
    };
}

mod placement_timestamps {
    use faultline_model::placement::timestamps::{DAY_S, TEXT_BYTES, WEEK_S, YEAR_S, text};
}

mod placement_touch {
    use faultline_model::placement::touch::{
        FanOut, FanOutJob, N_NEXT_MAX, Request, Touched, Touching, measure, touch,
    };
}

mod platform {
    use faultline_model::platform::{
        DEADLINE_S, Event, EventKind, INCIDENT_S, Incident, KubernetesOutcome, LEASE_S, LOOK_S, Moment, NODE_MONITOR_S,
        Outcome, PODS_MAX, PROCESSOR, PlatformOutcome, PodMoment, PodPhase, PodSnapshot, SCALE_S, Settings, Snapshot,
        Stage, TROUBLE_S, Trouble, Version, run,
    };
}

mod platform_closed {
    use faultline_model::platform::closed::{
        answered_s, detection_s, enough_s, recovery_s, replaced_s, rollout_limits, scale_up_s, unnoticed_s, update_room,
    };
}

mod platform_closed_form {
    use faultline_model::platform::closed_form::{
        answered_s, detection_s, enough_s, recovery_s, replaced_s, rollout_limits, scale_up_s, unnoticed_s, update_room,
    };
}

mod prelude {
    use faultline_model::prelude::{
        Answer, Cluster, Command, Holding, Latency, Leaderless, Leg, MultiLeader, Nothing, OpId, Outbox, Outcome,
        Property, Protocol, Raft, ReadValue, Recorded, RecordedRun, Recording, Request, Run, Scope, Seen, Setup,
        SetupError, ShortStr, SingleLeader, Step, StoredValue, Tick, Value, Verdict, VersionVector, Word, explore,
        faults, parse_steps, run, write_steps,
    };
}

mod prng {
    use faultline_model::prng::{Fnv1a, SimRng, Stream, base32_id, between, pick, short_name, stream, uniform_53};
}

mod protocol {
    use faultline_model::protocol::{Answer, Effect, Holding, Origin, Outbox, Protocol, Request, StoredValue, Wish};
}

mod protocols_caspaxos {
    use faultline_model::protocols::caspaxos::{Ballot, CasPaxos, Consensus, Message, Note, Register, Replica, Timer};
}

mod protocols_consensus {
    use faultline_model::protocols::consensus::{Ballot, CasPaxos, Consensus, Message, Note, Register, Replica, Timer};
}

mod protocols_counter_crdt {
    use faultline_model::protocols::counter_crdt::{CounterCrdt, LEADERS_MAX, Tally};
}

mod protocols_leaderless {
    use faultline_model::protocols::leaderless::{
        Conflicts, Leaderless, Message, Note, Options, Repair, Replica, Timer, Version, WithOptions,
    };
}

mod protocols_membership {
    use faultline_model::protocols::membership::{
        Alarm, Beliefs, Change, CrashDetection, Death, Detector, FalsePositive, Membership, MembershipUpdate,
        MembershipViews, Message, News, Note, Replica, State, StateChange, Swim, Timer,
    };
}

mod protocols_membership_crowd {
    use faultline_model::protocols::membership::crowd::{CrashTrials, Crashes, DetectionTimes, NODES_MAX, Stages};
}

mod protocols_membership_large_cluster {
    use faultline_model::protocols::membership::large_cluster::{
        CrashTrials, Crashes, DetectionTimes, NODES_MAX, Stages,
    };
}

mod protocols_multi_leader {
    use faultline_model::protocols::multi_leader::{
        Conflicts, Entry, HopKind, Loss, Message, MultiLeader, Note, Replica, Timer, Topology, Version, Way, losses,
    };
}

mod protocols_raft {
    use faultline_model::protocols::raft::{
        AppendResult, Entry, EntryOutlook, ImpossibleLogs, InitialLogs, LogPosition, Message, Note, ParseLogsError,
        Progress, Raft, RaftWithLogs, Replica, Reply, Role, Rule, Rules, SafetyRule, SafetyRules, Spot, Timer,
        VoteRejection, Why,
    };
}

mod protocols_raft_rules {
    use faultline_model::protocols::raft::rules::{Rule, Rules, SafetyRule, SafetyRules};
}

mod protocols_raft_trials {
    use faultline_model::protocols::raft::trials::{N_RUNS, Trials, has_lost, steps};
}

mod protocols_single_leader {
    use faultline_model::protocols::single_leader::{
        Apply, Batched, Entry, Failover, Message, Note, Options, Reads, Replica, SingleLeader, Term, Timer, WithOptions,
    };
}

mod protocols_tally {
    use faultline_model::protocols::tally::{CounterCrdt, LEADERS_MAX, Tally};
}

mod protocols_versions {
    use faultline_model::protocols::versions::{
        Conflicts, Values, Version, Versions, absorb, context, merged, read_values, seen,
    };
}

mod queueing {
    use faultline_model::queueing::{
        BalancingPolicy, Batch, Decision, Histogram, N_BATCHES, N_CLIENTS, N_MOMENTS, Outcome, Paced, QueueOutcome,
        Request, Rule, SERVERS_MAX, ServiceTimeDist, Setup, Simulation, Times, WINDOW_SERVICES, Work, run,
    };
}

mod queueing_limits {
    use faultline_model::queueing::limits::{FIRST_MS, Limiter, MINUTE_MS, admitted, most_within, passed};
}

mod queueing_rate_limit {
    use faultline_model::queueing::rate_limit::{FIRST_MS, Limiter, MINUTE_MS, admitted, most_within, passed};
}

mod quorum_system {
    use faultline_model::quorum_system::{
        ENUMERATED_MAX, Family, Load, NAMED_MAX, NOTATION_CHARS_MAX, NotationError, Quorum, QuorumSystem, RoundTrips,
        VotingRules, first, letters, members,
    };
}

mod random_faults {
    use faultline_model::random_faults::{END, faults};
}

mod recorded {
    use faultline_model::recorded::{BadRecord, Recorded, RecordedRun, RunFileError};
}

mod reign {
    use faultline_model::reign::{
        LeadershipInterval, Reign, leadership_intervals, leadership_intervals_in, reigns, without_able_leader,
        without_leader,
    };
}

mod replication_log {
    use faultline_model::replication_log::{
        Applied, BadLine, Cause, Cell, Change, Column, Condition, Difference, Entry, FOLLOWERS_MAX, LINES_MAX, Line,
        LogKind, LogLine, NUMBER_MAX, OLDER_ID, Operator, Options, Outcome, Remark, ReplayOutcome, Replication, Row,
        STORAGE_VERSION, Script, Set, Setting, Statement, StatementError, Substitutes, Table, Term, WalText,
        parse_script, replicate, run, time_of_day,
    };
}

mod requests {
    use faultline_model::requests::{
        BASE_BACKOFF, BUDGET_WINDOW, Breaker, Event, EventKind, Incident, Order, Outcome, PAUSE, Pause,
        QueueDiscipline, Recovery, RetryBackoff, Run, SAVED_FOR, SLOT, SLOTS_IN_SECOND, ServiceJob, ServiceOutcome,
        Settings, Slot, Trouble,
    };
}

mod requests_breaker {
    use faultline_model::requests::breaker::{Breaker, CircuitBreaker, Defaults, State, Switch, Window};
}

mod requests_contention {
    use faultline_model::requests::contention::{BackoffStrategy, Effort, Rest, update};
}

mod requests_crowd {
    use faultline_model::requests::crowd::{BackoffStrategy, Effort, Rest, update};
}

mod retry_storm {
    use faultline_model::retry_storm::{
        BASE_BACKOFF, BUDGET_WINDOW, Breaker, Event, EventKind, Incident, Order, Outcome, PAUSE, Pause,
        QueueDiscipline, Recovery, RetryBackoff, Run, SAVED_FOR, SLOT, SLOTS_IN_SECOND, ServiceJob, ServiceOutcome,
        Settings, Slot, Trouble,
    };
}

mod retry_storm_breaker {
    use faultline_model::retry_storm::breaker::{Breaker, CircuitBreaker, Defaults, State, Switch, Window};
}

mod retry_storm_contention {
    use faultline_model::retry_storm::contention::{BackoffStrategy, Effort, Rest, update};
}

mod retry_storm_crowd {
    use faultline_model::retry_storm::crowd::{BackoffStrategy, Effort, Rest, update};
}

mod run_file {
    use faultline_model::run_file::{BadRecord, Recorded, RecordedRun, RunFileError};
}

mod scenario {
    use faultline_model::scenario::{
        AT_MAX, Action, Ask, BadStep, ClientRequest, Deed, HoldTarget, Links, REPEATS_MAX, Repeat, STEPS_MAX, Step,
        StepError, Wait, ms, parse_steps, write_steps,
    };
}

mod statements {
    use faultline_model::statements::{
        BadLine, Cause, Cell, Column, Condition, Difference, FOLLOWERS_MAX, LINES_MAX, Line, LogKind, LogLine,
        NUMBER_MAX, Operator, Outcome, Remark, ReplayOutcome, Row, STORAGE_VERSION, Script, Set, Setting, Statement,
        StatementError, Substitutes, Table, Term, parse_script, run,
    };
}

mod step {
    use faultline_model::step::{
        AT_MAX, Action, Ask, BadStep, ClientRequest, Deed, HoldTarget, Links, REPEATS_MAX, Repeat, STEPS_MAX, Step,
        StepError, Wait, ms, parse_steps, write_steps,
    };
}

mod storage_power_cut {
    use faultline_model::storage::power_cut::{
        Block, CrashPoint, Cut, Disk, Fate, Force, FsyncMode, PAGES_MAX, Page, Plan, RecoveryResult, Step, all_disks,
        cuts,
    };
}

mod table {
    use faultline_model::table::{BadQuote, CsvDialect};
}

mod tick {
    use faultline_model::tick::{DurationError, Period, Tick, parse_duration};
}

mod trace {
    use faultline_model::trace::{
        DeliveryStatus, Event, EventKind, Fate, Journey, MessageRecord, Parcel, Payload, Recording, Told, Trace, What,
        fingerprint, sentence,
    };
}

mod two_phase_commit {
    use faultline_model::two_phase_commit::{
        CommitEvent, CommitRun, Decision, DecisionStore, Execution, Fate, InDoubtPolicy, Keeper, Participant, Plan,
        Resolution, Run, STEPS, Silence, Step, TxnState, Verdict, run, table,
    };
}

mod version {
    use faultline_model::version::{COUNTED_MAX, CausalOrder, Dot, Order, Stamp, VersionVector};
}

mod workload {
    use faultline_model::workload::{Load, consensus, leaderless, raft};
}

mod world {
    use faultline_model::world::{EVENTS_MAX, Routing, Run, Setup, TIME_MAX, World, run, run_until};
}

//! Runs every partitioning scheme on the same keys and cluster changes, as one resumable job.

pub mod challenge;

use faultline_model::job::{self, Job};
use faultline_model::partitioning::placement::formulas::{self, ClosedForm};
use faultline_model::partitioning::placement::hash;
use faultline_model::partitioning::placement::rebalance::{
    Placement, Plan, PlanError, RebalanceOutcome, Scheme, Setup, Stage, State, plan,
};
use faultline_model::partitioning::placement::ring::Node;
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

use super::settings::{KINDS, RebalancingConfig, SchemeKind, photos};

/// Cap on the number of scores that rendezvous hashing computes, one per key and node. Above it, only some of the keys
/// are placed, and the page says so.
const SCORES_MAX: u64 = 40_000_000;
/// Lower bound on that reduced number of keys, whatever the number of nodes.
const SCORED_KEYS_MIN: u32 = 2_000;
/// Names of the ten example clients.
pub const CLIENTS: [&str; 10] = ["ann", "bob", "cat", "dan", "eve", "fay", "gil", "hal", "ida", "jon"];

/// Results of all schemes, in the order of [`RebalancingConfig::kinds`].
#[derive(Debug, Clone, PartialEq)]
pub struct RebalancingRun {
    /// The configuration that produced this run.
    pub config: RebalancingConfig,
    pub results: Vec<SchemeResult>,
}

/// Result of one partitioning scheme.
#[derive(Debug, Clone, PartialEq)]
pub struct SchemeResult {
    pub kind: SchemeKind,
    /// Number of keys placed. It is less than configured only for rendezvous hashing on many nodes.
    pub n_keys: u32,
    /// Data size per key, in bytes.
    pub key_bytes: u64,
    pub outcome: Result<RebalanceOutcome, PlanError>,
}

/// Job that runs the schemes one after another, so that only one holds up to a million keys in memory at a time.
pub struct ComparisonJob {
    config: RebalancingConfig,
    todo: std::vec::IntoIter<SchemeKind>,
    current: Option<(ScaledSetup, SchemeKind, Plan)>,
    results: Vec<SchemeResult>,
}

impl RebalancingRun {
    /// Runs the job to completion.
    pub fn compute(config: &RebalancingConfig) -> RebalancingRun {
        job::run(ComparisonJob::new(config))
    }

    /// Assembles a run from the separately computed outcomes of its [`setups`].
    pub fn from_outcomes(
        config: &RebalancingConfig,
        outcomes: Vec<Result<RebalanceOutcome, PlanError>>,
    ) -> RebalancingRun {
        let mut comparison = ComparisonJob::new(config);
        for ((_, kind), outcome) in KINDS.iter().zip(outcomes) {
            comparison.finish(*kind, &setup(config, *kind), outcome);
        }
        RebalancingRun { config: comparison.config, results: comparison.results }
    }

    /// Returns the run's configuration, with the display-only settings taken from the current configuration.
    pub fn display_config(&self, current_config: &RebalancingConfig) -> RebalancingConfig {
        let at = self.config.changes.len().saturating_sub(1).min(current_config.at);
        RebalancingConfig {
            kind: self.result(current_config.kind).kind,
            photo: current_config.photo,
            at,
            key: current_config.key.clone(),
            node: current_config.node,
            overload: current_config.overload,
            ..self.config.clone()
        }
    }

    /// Returns the result of one scheme, or of the first if the run does not have it.
    pub fn result(&self, kind: SchemeKind) -> &SchemeResult {
        self.results.iter().find(|result| result.kind == kind).unwrap_or(&self.results[0])
    }

    /// Returns a short hash of the key movements under all schemes.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for result in &self.results {
            let name = result.outcome.as_ref().map_or_else(|_| "-".to_owned(), RebalanceOutcome::fingerprint);
            hash.bytes(name.as_bytes());
        }
        base32_id(hash.finalize())
    }
}

impl SchemeResult {
    /// Returns the change at index `at`, with the states before and after it.
    pub fn stage(&self, at: usize) -> Option<(&State, &Stage, &State)> {
        let outcome = self.outcome.as_ref().ok()?;
        Some((outcome.states.get(at)?, outcome.stages.get(at)?, outcome.states.get(at + 1)?))
    }

    /// Returns the states before and after the change at index `at`, or the initial state twice if nothing changes.
    pub fn states(&self, at: usize) -> Option<[&State; 2]> {
        let states = &self.outcome.as_ref().ok()?.states;
        let before = states.get(at)?;
        Some([before, states.get(at + 1).unwrap_or(before)])
    }

    /// Returns the final state.
    pub fn end(&self) -> Option<&State> {
        self.outcome.as_ref().ok()?.states.last()
    }

    /// Returns all changes, or none if the scheme rejected the scenario.
    pub fn stages(&self) -> &[Stage] {
        self.outcome.as_ref().map(|outcome| outcome.stages.as_slice()).unwrap_or_default()
    }
}

impl ComparisonJob {
    pub fn new(config: &RebalancingConfig) -> ComparisonJob {
        ComparisonJob {
            config: config.scenario(),
            todo: config.kinds().into_iter(),
            current: None,
            results: Vec::with_capacity(KINDS.len()),
        }
    }

    fn finish(&mut self, kind: SchemeKind, scaled: &ScaledSetup, mut outcome: Result<RebalanceOutcome, PlanError>) {
        for stage in outcome.iter_mut().flat_map(|outcome| &mut outcome.stages) {
            stage.duration = Tick(stage.duration.0 * scaled.scale);
        }
        let key_bytes = u64::from(scaled.setup.key_bytes) * scaled.scale;
        self.results.push(SchemeResult { kind, n_keys: scaled.setup.n_keys, key_bytes, outcome });
    }
}

impl Job for ComparisonJob {
    type Output = RebalancingRun;

    fn advance(&mut self, units: u32) -> Option<RebalancingRun> {
        if let Some((scaled, kind, mut plan)) = self.current.take() {
            match plan.advance(units) {
                Some(outcome) => self.finish(kind, &scaled, Ok(outcome)),
                None => self.current = Some((scaled, kind, plan)),
            }
            return None;
        }
        let Some(kind) = self.todo.next() else {
            return Some(RebalancingRun { config: self.config.clone(), results: std::mem::take(&mut self.results) });
        };
        let scaled = setup(&self.config, kind);
        match plan_for(&self.config, &scaled.setup) {
            Ok(plan) => self.current = Some((scaled, kind, plan)),
            Err(error) => self.finish(kind, &scaled, Err(error)),
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let current = self.current.as_ref().map_or(0, |(_, _, plan)| plan.done_permille());
        (self.results.len() * 1_000 / KINDS.len()) as u16 + current / KINDS.len() as u16
    }
}

/// Creates the planning job for a setup, with the photos' hashes and tokens if the configuration has them.
fn plan_for(config: &RebalancingConfig, setup: &Setup) -> Result<Plan, PlanError> {
    if !config.has_photos() {
        return plan(setup);
    }
    Ok(photos::example(config).and_then(|example| example.plan(setup)).expect("the settings admit only valid examples"))
}

/// A setup whose key size is divided by `scale`, because a few keys holding a lot of data would overflow its `u32`
/// size.
pub struct ScaledSetup {
    pub setup: Setup,
    scale: u64,
}

/// Returns the setups of all schemes for generated keys. They can run independently.
pub fn setups(config: &RebalancingConfig) -> Vec<Setup> {
    KINDS.iter().map(|(_, kind)| setup(config, *kind).setup).collect()
}

/// Returns the setup for one scheme.
pub fn setup(config: &RebalancingConfig, kind: SchemeKind) -> ScaledSetup {
    let nodes = config.nodes();
    let n_keys = if kind == SchemeKind::Rendezvous { n_scored_keys(config, nodes.len()) } else { config.n_keys };

    let key_bytes = (u64::from(config.gb) * 1_000_000_000 / u64::from(n_keys)).max(1);
    let scale = key_bytes.div_ceil(u32::MAX.into());
    let scheme = match config.scheme(kind) {
        Scheme::Dynamic { split_mb } => Scheme::Dynamic { split_mb: (split_mb / scale as u32).max(1) },
        scheme => scheme,
    };

    let setup = Setup {
        scheme,
        nodes,
        changes: config.changes.clone(),
        n_keys,
        key_bytes: (key_bytes / scale) as u32,
        mbit_per_s: config.mbs * 8,
        seed: config.seed,
        first_key: 0,
    };
    ScaledSetup { setup, scale }
}

/// Returns how many keys rendezvous hashing places, which scores each key on each node in each state.
fn n_scored_keys(config: &RebalancingConfig, n_nodes: usize) -> u32 {
    let scores_per_key = n_nodes as u64 * (config.changes.len() as u64 + 1);
    let max = (SCORES_MAX / scores_per_key.max(1)).max(SCORED_KEYS_MIN.into());
    config.n_keys.min(max.min(u32::MAX.into()) as u32)
}

/// Returns the placements before and after a change, for looking up keys that the run did not track. Returns `None` if
/// the scheme rejected the scenario, for dynamic partitioning, whose shards depend on the data, and for the photos'
/// ring, whose tokens do not come from the seed.
pub fn placements(config: &RebalancingConfig, result: &SchemeResult, at: usize) -> Option<[Placement; 2]> {
    let has_chosen_tokens = config.has_photos() && result.kind == SchemeKind::Ring;
    if result.kind == SchemeKind::Dynamic || has_chosen_tokens {
        return None;
    }

    let outcome = result.outcome.as_ref().ok()?;
    let scheme = config.scheme(result.kind);
    let is_stateless = !matches!(scheme, Scheme::Fixed { .. } | Scheme::PerNode { .. });
    let from = if is_stateless { at } else { 0 };
    let mut before = Placement::new(scheme, &nodes(outcome.states.get(from)?), 0, config.seed);
    for state in outcome.states.get(from + 1..=at)? {
        before.set_nodes(scheme, &nodes(state), config.seed);
    }

    let mut after = before.clone();
    if let Some(state) = outcome.states.get(at + 1) {
        after.set_nodes(scheme, &nodes(state), config.seed);
    }
    Some([before, after])
}

/// Returns a key's owner before and after a change.
pub fn owners_of(key: &str, result: &SchemeResult, at: usize, placements: Option<&[Placement; 2]>) -> Option<[u16; 2]> {
    let hash = hash::hash_key(key.as_bytes());
    if let Some(placements) = placements {
        return Some([placements[0].owner(hash), placements[1].owner(hash)]);
    }
    let [before, after] = result.states(at)?;
    Some([before.owner(hash)?, after.owner(hash)?])
}

// --- Closed forms

/// Returns the minimum share of keys, in millionths, that any scheme must move to restore an even distribution.
pub fn min_moved_ppm(before: &State, after: &State) -> u32 {
    let weight_before = total_weight(before);
    let weight_after = total_weight(after);
    // Sum the share that each node loses. The gains add up to the same amount, so the losses alone suffice.
    let fair = |node: &Node, total: u64| u64::from(node.weight) * 1_000_000_000 / total;
    let lost = before.nodes.iter().map(|(node, _)| {
        let stays = after.nodes.iter().any(|(other, _)| other.id == node.id);
        fair(node, weight_before).saturating_sub(if stays { fair(node, weight_after) } else { 0 })
    });
    (lost.sum::<u64>().div_ceil(1_000)) as u32
}

/// Returns the closed forms for a change, if there are any.
pub fn closed_form(config: &RebalancingConfig, result: &SchemeResult, at: usize) -> Option<ClosedForm> {
    let (before, stage, after) = result.stage(at)?;
    let keys = after.n_keys;
    Some(formulas::closed_form(config.scheme(result.kind), &nodes(before), &nodes(after), stage.change, keys))
}

pub fn nodes(state: &State) -> Vec<Node> {
    state.nodes.iter().map(|(node, _)| *node).collect()
}

fn total_weight(state: &State) -> u64 {
    state.nodes.iter().map(|(node, _)| u64::from(node.weight)).sum()
}

/// Returns the owner of each of the [`CLIENTS`] before and after the selected change.
pub fn clients(config: &RebalancingConfig, result: &SchemeResult) -> Option<Vec<[u16; 2]>> {
    result.stage(config.at)?;
    let placements = placements(config, result, config.at)?;
    CLIENTS.iter().map(|name| owners_of(name, result, config.at, Some(&placements))).collect()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn separately_computed_schemes_give_the_same_run() {
        let config = RebalancingConfig::from_query("n=4&keys=100&gb=1000000&scheme=jump&do=add;remove+n1").0;
        let outcomes = setups(&config).iter().map(|setup| plan(setup).map(job::run)).collect();
        assert_eq!(RebalancingRun::from_outcomes(&config, outcomes), RebalancingRun::compute(&config));
    }

    #[test]
    fn a_few_keys_can_hold_any_amount_of_data() {
        let run = |query: &str| RebalancingRun::compute(&RebalancingConfig::from_query(query).0);
        let (light, heavy) = (run("n=4&keys=100&gb=100&do=add"), run("n=4&keys=100&gb=1000000&do=add"));
        for kind in [SchemeKind::ModN, SchemeKind::Ring, SchemeKind::Jump] {
            let moved = |run: &RebalancingRun| {
                let (_, stage, _) = run.result(kind).stage(0).expect("a change");
                (u128::from(stage.n_moved) * u128::from(run.result(kind).key_bytes), u128::from(stage.duration.0))
            };
            let ((light_bytes, light_duration), (heavy_bytes, heavy_duration)) = (moved(&light), moved(&heavy));
            // Ten thousand times the data, up to rounding of the key size.
            assert!(
                (heavy_bytes / 10_000).abs_diff(light_bytes) <= light_bytes / 1_000,
                "{kind:?}: {heavy_bytes} against {light_bytes}"
            );
            assert!(
                (heavy_duration / 10_000).abs_diff(light_duration) <= light_duration / 1_000,
                "{kind:?}: {heavy_duration} against {light_duration}"
            );
        }
    }

    #[test]
    fn schemes_match_their_closed_forms_within_sampling_error() {
        let config = RebalancingConfig::from_query("n=10&v=100&keys=100000&do=add").0;
        let run = RebalancingRun::compute(&config);
        for kind in [SchemeKind::ModN, SchemeKind::Rendezvous, SchemeKind::Jump] {
            let result = run.result(kind);
            let (_, stage, _) = result.stage(0).expect("a change");
            let share = closed_form(&config, result, 0).and_then(|closed| closed.moved).expect("a formula");
            // Allow five standard deviations of a sampled proportion.
            let deviation = (share * (1.0 - share) / f64::from(stage.n_kept)).sqrt();
            let measured = f64::from(stage.n_moved) / f64::from(stage.n_kept);
            assert!((measured - share).abs() < 5.0 * deviation, "{kind:?}: {measured} against {share}");
        }
    }
}

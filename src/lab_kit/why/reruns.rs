//! The reruns of an inquiry: a few settings that might prevent the anomaly, and the removal of the faults that came before it.

use std::rc::Rc;

use faultline_model::explain::{
    Anomaly, AnomalyKind, Candidate, Cause, Findings, RunFacts, Trial, Trials, Variation, Verdict,
};
use faultline_model::ids::OpId;
use faultline_model::tick::Tick;

use super::lab::{Case, Explained, Fault, Remedy};
use super::words;
use crate::lab_kit::page_state::FAULTS_KEY;
use crate::viz::names::Names;

const SETTINGS_MAX: usize = 3;
/// The most faults that are tested although the explanation does not cite them.
const UNCITED_MAX: usize = 4;
/// How much later the moves are in each further timing.
const TIMING_STEP: Tick = Tick::from_millis(2);

/// A change that is tried: a [`Remedy`], or the removal of a fault.
pub struct Change {
    pub candidate: Candidate,
    /// A query fragment, or the step of the fault that is removed.
    pub notation: String,
    /// For a removal, it has only the fault's name.
    pub remedy: Remedy,
    pub theorem: Option<String>,
    /// Whether it removes a fault that is evidence in the explanation.
    is_cited: bool,
}

/// The changes that might have prevented an anomaly.
pub struct Reruns {
    pub anomaly: Anomaly,
    pub client: u8,
    pub names: Names,
    /// Says that the anomaly does not occur, without a full stop.
    pub absence: String,
    /// Says why the anomaly needs no fault, in case it turns out not to.
    pub inherent_cause: Option<String>,
    /// Where the replay of a change starts.
    pub from: Tick,
    pub changes: Vec<Change>,
    pub has_untested_faults: bool,
    pub runs: Rc<dyn Runs>,
    /// Anomalies count from this time on.
    since: Tick,
    /// How many requests the client had made before that of the anomaly.
    n_earlier_requests: usize,
}

/// The runs of all trials.
pub trait Runs {
    fn is_live(&self) -> bool;
    /// Returns where a live run ends in a timing.
    fn end(&self, timing: u8) -> Tick;
    fn facts(&self, trial: Trial) -> Option<Rc<RunFacts>>;
    /// Returns the query of a trial's run, paused at a time.
    fn query(&self, trial: Trial, at: Tick) -> String;
}

impl Change {
    pub fn title(&self) -> String {
        let name = &self.remedy.name;
        if self.candidate == Candidate::Removal { format!("Without {name}") } else { name.clone() }
    }

    fn removal(Fault { notation, name, .. }: Fault, is_cited: bool) -> Change {
        let remedy = Remedy { name, ..Remedy::default() };
        Change { candidate: Candidate::Removal, notation, remedy, theorem: None, is_cited }
    }

    fn setting(remedy: Remedy, theorem: Option<String>) -> Change {
        let pairs: Vec<String> = remedy.settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
        let candidate = Candidate::Setting { has_theorem: theorem.is_some() };
        Change { candidate, notation: pairs.join("&"), remedy, theorem, is_cited: false }
    }
}

impl Reruns {
    /// Lists the changes for a case. `locked` has the keys of the settings that must not change.
    pub fn new<C: Explained>(config: &C, case: &Case, system: usize, locked: &[&str]) -> Reruns {
        let anomaly = *case.anomaly;
        let are_moves_fixed = locked.contains(&FAULTS_KEY);
        let mut base = if are_moves_fixed { config.clone() } else { config.without_moves_after(anomaly.at) };
        base.clear_fingerprint();

        let mut tried = settings(&base, case, locked);
        let trimmed = without_later_faults(&base, &anomaly, system);
        let has_later_faults = trimmed.is_none();
        let trimmed = trimmed.unwrap_or_else(|| base.clone());
        let (removals, has_older_faults) = removals(&trimmed, case);
        tried.extend(removals);
        let (changes, changed) = tried.into_iter().unzip();

        let end = anomaly.at + base.horizon();
        let runs =
            TypedRuns { end, base, trimmed, changed, system, are_moves_fixed, is_seed_fixed: locked.contains(&"seed") };
        Reruns {
            anomaly,
            client: case.operation().client,
            names: config.names_in_picture(),
            absence: words::absence(case, config.names_in_picture(), config.is_live()),
            inherent_cause: config.inherent_cause(case),
            from: if config.is_live() { first_cause(case) } else { Tick::ZERO },
            changes,
            has_untested_faults: has_older_faults || has_later_faults,
            runs: Rc::new(runs),
            since: since(case),
            n_earlier_requests: n_earlier_requests(case.facts, anomaly.op),
        }
    }

    /// Returns the indices of the changes that alter settings.
    pub fn settings(&self) -> impl Iterator<Item = usize> {
        (0..self.changes.len()).filter(|index| self.changes[*index].candidate != Candidate::Removal)
    }

    /// Returns the indices of the changes that remove a fault to blame. Of the necessary faults, those are the ones that
    /// the explanation cites, if it cites any.
    pub fn blamed(&self, findings: &Findings) -> Vec<usize> {
        let Cause::Faults(necessary) = &findings.cause else { return Vec::new() };
        let cited: Vec<usize> = necessary.iter().copied().filter(|index| self.changes[*index].is_cited).collect();
        if cited.is_empty() { necessary.clone() } else { cited }
    }

    /// Returns when the replay of a change shows its verdict: at the anomaly if that comes back, and otherwise at the
    /// client's last result.
    pub fn verdict_time(&self, index: usize, verdict: Verdict) -> Tick {
        let end = self.runs.end(verdict.timing());
        let trial = Trial::new(Variation::Candidate(index), verdict.timing());
        let Some(facts) = self.runs.facts(trial) else {
            return end;
        };

        let is_recurrence =
            |other: &&Anomaly| other.counts_as(self.anomaly.kind) && other.at >= self.since.max(self.from);
        let recurrence = self.counted(&facts, trial).iter().find(is_recurrence).map(|other| other.at);
        let own_requests = facts.operations().iter().filter(|request| request.client == self.client);
        let last_result = own_requests.filter_map(|request| request.returned).max();
        recurrence.or(last_result).filter(|at| *at > self.from).unwrap_or(end)
    }

    /// Returns the job that tries every change.
    pub fn trials(self: &Rc<Self>) -> Trials<impl FnMut(Trial) -> Vec<Anomaly> + use<>> {
        let candidates = self.changes.iter().map(|change| change.candidate).collect();
        let reruns = self.clone();
        let rerun =
            move |trial| reruns.runs.facts(trial).map(|facts| reruns.counted(&facts, trial)).unwrap_or_default();
        Trials::new(self.anomaly.kind, self.since, candidates, rerun)
    }

    /// Returns the anomalies that count in a trial.
    fn counted(&self, facts: &RunFacts, trial: Trial) -> Vec<Anomaly> {
        let mut anomalies = facts.anomalies().to_vec();

        let removes_faults = match trial.variation {
            Variation::Candidate(index) => self.changes[index].candidate == Candidate::Removal,
            variation => variation == Variation::WithoutFaults,
        };
        let is_of_kind = |other: &Anomaly| other.counts_as(self.anomaly.kind);

        // A script makes the same requests in every rerun, so a fault or a failure is judged by the one in question.
        if !self.runs.is_live() && (removes_faults || self.anomaly.kind.is_failure()) {
            anomalies.retain(|other| !is_of_kind(other) || self.is_in_question(facts, other));
        }
        // In another timing, a crash can hit a request in flight. That timeout is no return of a refusal.
        if self.anomaly.is_refused && (removes_faults || trial.timing > 0) {
            anomalies.retain(|other| !is_of_kind(other) || other.is_refused);
        }
        anomalies
    }

    fn is_in_question(&self, facts: &RunFacts, other: &Anomaly) -> bool {
        let request = facts.operation(other.op);
        match self.anomaly.kind {
            // Which of two writes is hit depends on the timing.
            AnomalyKind::LostWrite | AnomalyKind::TwoLeaders => request.invoked <= self.anomaly.at,
            _ => request.client == self.client && n_earlier_requests(facts, other.op) == self.n_earlier_requests,
        }
    }
}

/// Returns how many requests a client had made before this one.
fn n_earlier_requests(facts: &RunFacts, op: OpId) -> usize {
    let client = facts.operation(op).client;
    facts.operations()[..op.0 as usize].iter().filter(|earlier| earlier.client == client).count()
}

/// Returns the earliest time of a case's moments and their requests.
fn first_cause(case: &Case) -> Tick {
    let starts = case.moments.iter().map(|moment| case.facts.operation(moment.op).invoked.min(moment.at));
    starts.min().unwrap_or_default()
}

/// Returns the time from which anomalies count: zero for the first of a kind, and otherwise the start of its request.
fn since(case: &Case) -> Tick {
    let anomaly = case.anomaly;
    let is_first = case.facts.anomalies().iter().all(|other| !other.counts_as(anomaly.kind) || other.at >= anomaly.at);
    if is_first {
        return Tick::ZERO;
    }

    let op = match anomaly.witness {
        Some(other) if anomaly.kind == AnomalyKind::TwoLeaders => other,
        _ => anomaly.op,
    };
    case.facts.operation(op).invoked
}

/// Returns the lab's remedies that are allowed and change something, each with the changed configuration.
fn settings<C: Explained>(base: &C, case: &Case, locked: &[&str]) -> Vec<(Change, C)> {
    let mut tried: Vec<(Change, C)> = Vec::new();
    for remedy in base.remedies(case) {
        let settings = &remedy.settings;
        let changed = settings.iter().try_fold(base.clone(), |config, (key, value)| config.with_setting(key, value));
        let Some(changed) = changed else { continue };
        let is_locked = |key: &&str| settings.iter().any(|(own, _)| own == key) || changed.evades_lock(base, key);
        if locked.iter().any(is_locked) || changed == *base || tried.iter().any(|(_, other)| *other == changed) {
            continue;
        }
        tried.push((Change::setting(remedy, changed.theorem(case)), changed));
    }
    tried.truncate(SETTINGS_MAX);
    tried
}

/// Returns the removal of each fault that the explanation cites and of the latest others, and whether there are more.
fn removals<C: Explained>(base: &C, case: &Case) -> (Vec<(Change, C)>, bool) {
    let cited = case.facts.cited_faults(case.moments);
    let faults = base.faults(base.names_in_picture());

    let mut removals = Vec::new();
    let mut n_uncited = 0;
    for (index, fault) in faults.into_iter().enumerate().rev().filter(|(_, fault)| fault.at <= case.anomaly.at) {
        let is_cited = cited.contains(&fault.at);
        n_uncited += usize::from(!is_cited);
        if is_cited || n_uncited <= UNCITED_MAX {
            removals.insert(0, (Change::removal(fault, is_cited), base.without_fault(index)));
        }
    }
    (removals, n_uncited > UNCITED_MAX)
}

/// Removes the faults after an anomaly. Returns `None` if a write counts as lost only because of what followed.
fn without_later_faults<C: Explained>(base: &C, anomaly: &Anomaly, system: usize) -> Option<C> {
    let faults = base.faults(Names::LETTERS);
    let later = (0..faults.len()).rev().filter(|index| faults[*index].at > anomaly.at);
    let trimmed = later.fold(base.clone(), |config, index| config.without_fault(index));
    if anomaly.kind != AnomalyKind::LostWrite {
        return Some(trimmed);
    }

    // A later write of the same client, once it succeeds, would count as the lost write's successor.
    let trimmed = trimmed.without_requests_after(anomaly.at);
    let systems = trimmed.paused_at(anomaly.at + base.horizon()).facts();
    let is_still_lost = systems.get(system).is_some_and(|facts| facts.loss_of(anomaly.op).is_some());
    is_still_lost.then_some(trimmed)
}

struct TypedRuns<C> {
    base: C,
    /// The run without what followed the anomaly, in which its cause is looked for.
    trimmed: C,
    /// One for each change.
    changed: Vec<C>,
    system: usize,
    end: Tick,
    are_moves_fixed: bool,
    is_seed_fixed: bool,
}

impl<C: Explained> TypedRuns<C> {
    fn config(&self, Trial { variation, timing, .. }: Trial) -> C {
        let mut config = match variation {
            Variation::Candidate(index) => self.changed[index].clone(),
            Variation::WithoutFaults => self.trimmed.without_faults(),
            _ => self.base.clone(),
        };
        if !self.are_moves_fixed {
            config = config.with_moves_delayed(delay(timing));
        }
        if !self.is_seed_fixed {
            config = config.with_seed_offset(timing.into());
        }
        config
    }
}

fn delay(timing: u8) -> Tick {
    Tick(TIMING_STEP.0 * u64::from(timing))
}

impl<C: Explained> Runs for TypedRuns<C> {
    fn is_live(&self) -> bool {
        self.base.is_live()
    }

    fn end(&self, timing: u8) -> Tick {
        self.end + delay(timing)
    }

    fn facts(&self, trial: Trial) -> Option<Rc<RunFacts>> {
        let systems = self.config(trial).paused_at(self.end(trial.timing)).facts();
        // A change may leave only one of the systems on screen.
        systems.get(self.system).or(systems.first()).cloned()
    }

    fn query(&self, trial: Trial, at: Tick) -> String {
        self.config(trial).paused_at(at).to_query()
    }
}

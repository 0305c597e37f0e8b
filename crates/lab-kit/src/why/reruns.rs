//! The reruns of an inquiry: a few settings that might prevent the anomaly, and the removal of the faults that came before it.

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use faultline_model::analysis::explain::{
    Anomaly, AnomalyKind, Candidate, Cause, Findings, Observation, Outcome, Trial, Trials, Variation, Verdict,
};
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use super::lab::{Case, Explained, Fault, Remedy};
use super::runs::{Original, Runs, TrialRun, TypedRuns};
use super::{offers, words};
use crate::page_state::FAULTS_KEY;

/// The most settings that are offered.
pub const SETTINGS_MAX: usize = 3;
/// The most faults that are tested although the explanation does not cite them.
const UNCITED_MAX: usize = 4;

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
    /// Says that the request in question is spared, without a full stop.
    pub relief: String,
    /// Says that no request has such an anomaly, likewise.
    pub absence: &'static str,
    /// Says why the anomaly needs no fault, in case it turns out not to.
    pub inherent_cause: Option<String>,
    pub changes: Vec<Change>,
    pub has_untested_faults: bool,
    pub runs: Rc<dyn Runs>,
    /// Where the replay of a change starts, unless its request begins earlier.
    from: Tick,
    /// The anomalies of other requests count from this time on.
    since: Tick,
    /// Whether the anomaly is between two writes, either of which may be hit.
    is_between_writes: bool,
    /// The result of [`Self::removal_that_leaves_a_refusal`], which every render asks for, and which takes reruns.
    refusing_removal: OnceCell<Option<usize>>,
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
        let n_settings = tried.len();
        let trimmed = without_later_faults(&base, &anomaly, system);
        let has_later_faults = trimmed.is_none();
        let trimmed = trimmed.unwrap_or_else(|| base.clone());
        let (removals, has_older_faults) = removals(&trimmed, case);
        tried.extend(removals);
        let (changes, changed) = tried.into_iter().unzip();

        let original = Original::new(case);
        let is_seed_fixed = locked.contains(&"seed");
        let runs = TypedRuns { original, base, trimmed, changed, n_settings, system, are_moves_fixed, is_seed_fixed };
        Reruns {
            anomaly,
            client: case.operation().client,
            names: config.names_in_picture(),
            relief: words::relief(case, config.names_in_picture()),
            absence: words::absence(case),
            inherent_cause: config.inherent_cause(case),
            from: if config.is_live() { first_cause(case) } else { Tick::ZERO },
            changes,
            has_untested_faults: has_older_faults || has_later_faults,
            runs: Rc::new(runs),
            since: since(case),
            refusing_removal: OnceCell::new(),
            is_between_writes: anomaly.kind == AnomalyKind::TwoLeaders
                || anomaly.kind == AnomalyKind::LostWrite && case.has_conflict(),
        }
    }

    /// Returns the indices of the changes that alter settings.
    pub fn settings(&self) -> impl Iterator<Item = usize> {
        (0..self.changes.len()).filter(|index| self.changes[*index].candidate != Candidate::Removal)
    }

    /// Returns the indices of the settings to offer. Against a failure, they are known only with the `findings`.
    pub fn offers(&self, findings: Option<&Findings>) -> Vec<usize> {
        if !self.anomaly.kind.is_failure() {
            return self.settings().collect();
        }
        let settings = &self.changes[..self.settings().count()];
        findings.map(|findings| offers::against_failure(settings, &findings.outcomes)).unwrap_or_default()
    }

    /// Returns the indices of the changes that remove a fault to blame. Of the necessary faults, those are the ones that
    /// the explanation cites, if it cites any.
    pub fn blamed(&self, findings: &Findings) -> Vec<usize> {
        let Cause::Faults(necessary) = &findings.cause else { return Vec::new() };
        let cited: Vec<usize> = necessary.iter().copied().filter(|index| self.changes[*index].is_cited).collect();
        if cited.is_empty() { necessary.clone() } else { cited }
    }

    /// Returns a fault without which a request that timed out is refused instead.
    pub fn removal_that_leaves_a_refusal(&self) -> Option<&Change> {
        if !self.anomaly.kind.is_failure() || self.anomaly.is_refused {
            return None;
        }

        let leaves_a_refusal = |index: usize| {
            let run = self.runs.run(Trial::new(Variation::Candidate(index), 0));
            run.is_some_and(|run| {
                run.facts.anomalies().iter().any(|other| other.is_refused && Some(other.op) == run.op)
            })
        };
        let mut removals = self.settings().count()..self.changes.len();
        let index = self.refusing_removal.get_or_init(|| removals.find(|index| leaves_a_refusal(*index)));
        index.map(|index| &self.changes[index])
    }

    /// Returns where the replay of a change starts, and when it shows its verdict: at the anomaly if that comes back, at
    /// a worse one, and otherwise at the client's last result.
    pub fn replay(&self, index: usize, outcome: &Outcome) -> Range<Tick> {
        let trial = Trial::new(Variation::Candidate(index), outcome.verdict.timing());
        let Some(run) = self.runs.run(trial) else { return self.from..self.anomaly.at };
        let from = run.op.map_or(self.from, |op| self.from.min(run.facts.operation(op).invoked));

        let recurrence = self.recurrences(&run, trial).find(|other| other.at >= from);
        let is_worse =
            |other: &&Anomaly| outcome.verdict == Verdict::Worse && other.kind.is_worse_than(self.anomaly.kind);
        let shown = recurrence.or(outcome.price.iter().find(is_worse)).map(|other| other.at);

        let own_requests = run.facts.operations().iter().filter(|request| request.client == self.client);
        let last_result = own_requests.filter_map(|request| request.returned).max();
        from..shown.or(last_result).filter(|at| *at > from).unwrap_or(run.end)
    }

    /// Returns the job that tries every change.
    pub fn trials(self: &Rc<Self>) -> Trials<impl FnMut(Trial) -> Observation + use<>> {
        let candidates = self.changes.iter().map(|change| change.candidate).collect();
        let reruns = self.clone();
        Trials::new(self.anomaly.kind, candidates, move |trial| reruns.observe(trial))
    }

    fn observe(&self, trial: Trial) -> Observation {
        let Some(run) = self.runs.run(trial) else { return Observation::default() };
        let request = run.op.map(|op| run.facts.operation(op));

        let is_unanswered = self.anomaly.kind.is_failure() && request.is_none_or(|request| request.returned.is_none());
        let recurs = is_unanswered || self.recurrences(&run, trial).next().is_some();
        let counted = run.facts.anomalies().iter().filter(|other| other.at >= self.since || Some(other.op) == run.op);
        Observation { recurs, op: run.op, anomalies: counted.copied().collect() }
    }

    /// Returns the anomalies of a trial's run that count as a return of the one in question.
    fn recurrences<'a>(&'a self, run: &'a TrialRun, trial: Trial) -> impl Iterator<Item = &'a Anomaly> {
        let removes_faults = match trial.variation {
            Variation::Candidate(index) => self.changes[index].candidate == Candidate::Removal,
            variation => variation == Variation::WithoutFaults,
        };
        // In another timing, a crash can hit a request in flight. That timeout is no return of a refusal.
        let needs_refusal = self.anomaly.is_refused && (removes_faults || trial.timing > 0);
        let is_about_request = self.runs.is_about_request(trial);

        let is_alike =
            move |other: &&Anomaly| other.counts_as(self.anomaly.kind) && (other.is_refused || !needs_refusal);
        let counts = move |other: &&Anomaly| {
            if is_about_request { self.is_in_question(run, other) } else { other.at >= self.since }
        };
        run.facts.anomalies().iter().filter(is_alike).filter(counts)
    }

    fn is_in_question(&self, run: &TrialRun, other: &Anomaly) -> bool {
        let is_begun = run.facts.operation(other.op).invoked <= run.anomaly_at;
        Some(other.op) == run.op || self.is_between_writes && is_begun && other.at >= self.since
    }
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
        let is_locked = |key: &&str| remedy.keys().any(|own| own == *key) || changed.evades_lock(base, key);
        if locked.iter().any(is_locked) || changed == *base || tried.iter().any(|(_, other)| *other == changed) {
            continue;
        }
        tried.push((Change::setting(remedy, changed.theorem(case)), changed));
    }
    if !case.anomaly.kind.is_failure() {
        tried.truncate(SETTINGS_MAX);
    }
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

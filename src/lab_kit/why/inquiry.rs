//! One answer to "Why?": the moments with their sentences, and the changes to try. It no longer depends on the lab's types.

use std::rc::Rc;

use faultline_model::explain::{Anomaly, AnomalyKind, Candidate, Moment, RunFacts, Trial, Trials, Variation};
use faultline_model::ids::OpId;
use faultline_model::tick::Tick;

use super::lab::{Case, Explained, Fault, Remedy};
use crate::lab_kit::page_state::FAULTS_KEY;
use crate::viz::cluster::spotlight::Spotlight;
use crate::viz::wording::Wording;

const SETTINGS_MAX: usize = 3;
const REMOVALS_MAX: usize = 4;
/// How much later the moves are in each further timing.
const TIMING_STEP: Tick = Tick::from_millis(2);

/// The request that the student asks about.
#[derive(Clone)]
pub struct Subject {
    /// The index of its system, and that system's facts.
    pub system: usize,
    pub facts: Rc<RunFacts>,
    pub op: OpId,
    /// `None` if the request succeeded.
    pub anomaly: Option<Anomaly>,
}

/// The input of [`inquire`].
pub struct Question<C> {
    pub config: C,
    pub subject: Subject,
    /// The keys of the settings that must not change.
    pub locked: Vec<&'static str>,
}

/// An explanation.
pub struct Inquiry {
    /// The question, or what happened to a request that succeeded.
    pub question: String,
    /// What went wrong, if anything.
    pub statement: String,
    /// Not empty.
    pub steps: Vec<InquiryStep>,
    pub remark: Option<&'static str>,
    pub rule: Option<&'static str>,
    /// `None` for a request that succeeded.
    pub reruns: Option<Reruns>,
}

/// A moment as the page shows it.
pub struct InquiryStep {
    pub moment: Moment,
    /// Where its replay starts and stops.
    pub from: Tick,
    pub until: Tick,
    pub sentence: String,
    pub spotlight: Spotlight,
}

/// A change that is tried.
pub struct Change {
    pub candidate: Candidate,
    /// A query fragment, or the step of the fault that is removed.
    pub notation: String,
    /// The setting's name, or the fault's.
    pub name: String,
    pub cost: String,
    pub theorem: Option<String>,
    /// Whether the student may make it. A locked fault is still tried, to find the cause.
    pub is_offered: bool,
}

/// The changes that might have prevented an anomaly.
pub struct Reruns {
    pub anomaly: Anomaly,
    pub client: u8,
    /// Anomalies count from this time on.
    pub since: Tick,
    /// Where the replay of a change starts.
    pub from: Tick,
    pub changes: Vec<Change>,
    pub has_untested_faults: bool,
    pub runs: Rc<dyn Runs>,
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

impl Reruns {
    /// Returns the job that tries every change.
    pub fn trials(&self) -> Trials<impl FnMut(Trial) -> Vec<Anomaly> + use<>> {
        let runs = self.runs.clone();
        let rerun = move |trial| runs.facts(trial).map(|facts| facts.anomalies().to_vec()).unwrap_or_default();
        Trials::new(self.anomaly.kind, self.since, self.changes.iter().map(|change| change.candidate).collect(), rerun)
    }
}

/// Answers a question. It reruns nothing yet.
pub fn inquire<C: Explained>(Question { config, subject, locked }: &Question<C>) -> Inquiry {
    let facts = &*subject.facts;
    let wording = Wording { facts, names: config.names(), is_live: config.is_live() };
    let step = |moment: &Moment| step(&wording, subject.system, moment, config.lead_in());
    let Some(anomaly) = &subject.anomaly else { return of_success(&wording, subject, &step) };

    let moments = facts.moments(anomaly);
    let case = Case { facts, anomaly, moments: &moments };
    let config_in_force = config.in_force(case.operation().invoked);

    let mut steps: Vec<InquiryStep> = moments.iter().map(step).collect();
    if let Some(extra) = config_in_force.extra_moment(&case) {
        // The anomaly itself stays last.
        let index = moments.partition_point(|moment| moment.at <= extra.at).min(moments.len().saturating_sub(1));
        steps.insert(index, step(&extra));
    }
    if anomaly.kind == AnomalyKind::LostWrite
        && let Some(last) = steps.last_mut()
    {
        last.sentence = format!("{} {}", last.sentence, wording.conclusion(anomaly.op));
    }

    Inquiry {
        question: wording.question(anomaly),
        statement: wording.statement(anomaly),
        steps,
        remark: config_in_force.remark(&case),
        rule: config_in_force.rule(&case),
        reruns: Some(reruns(config, &case, subject.system, locked)),
    }
}

fn of_success(wording: &Wording, subject: &Subject, step: &dyn Fn(&Moment) -> InquiryStep) -> Inquiry {
    let moment = wording.facts.result(wording.facts.operation(subject.op));
    let step = |moment: &Moment| InquiryStep { sentence: wording.success(subject.op), ..step(moment) };
    Inquiry {
        question: wording.achievement(subject.op),
        statement: String::new(),
        steps: moment.iter().map(step).collect(),
        remark: None,
        rule: None,
        reruns: None,
    }
}

fn step(wording: &Wording, system: usize, moment: &Moment, lead_in: Tick) -> InquiryStep {
    let invoked = wording.facts.operation(moment.op).invoked;
    let earliest = Tick(moment.shown_at.0.saturating_sub(lead_in.0));
    InquiryStep {
        moment: moment.clone(),
        from: if invoked < moment.shown_at { earliest.max(invoked) } else { earliest },
        // A message that a cut has stopped is shown falling, so that it does not hide the cut.
        until: moment.shown_at + Tick((moment.shown_at - moment.at).0 * 9 / 10),
        sentence: wording.moment(moment),
        spotlight: Spotlight::new(system, wording.facts, moment),
    }
}

/// Lists the changes that might have prevented an anomaly: the lab's remedies, and the removal of each recent fault.
fn reruns<C: Explained>(config: &C, case: &Case, system: usize, locked: &[&str]) -> Reruns {
    let anomaly = *case.anomaly;
    let are_moves_fixed = locked.contains(&FAULTS_KEY);
    let mut base = if are_moves_fixed { config.clone() } else { config.without_moves_after(anomaly.at) };
    base.clear_fingerprint();

    let mut tried = settings(&base, case, locked);
    let mut faults: Vec<(usize, Fault)> = base.faults(base.names()).into_iter().enumerate().collect();
    faults.retain(|(_, fault)| fault.at <= anomaly.at);
    // Only the latest faults are tried.
    let n_untested = faults.len().saturating_sub(REMOVALS_MAX);
    for (index, fault) in faults.into_iter().skip(n_untested) {
        let is_offered = !are_moves_fixed;
        tried.push((removal(fault, is_offered), base.without_fault(index)));
    }
    let (changes, changed) = tried.into_iter().unzip();

    let runs = TypedRuns {
        end: anomaly.at + base.horizon(),
        base,
        changed,
        system,
        are_moves_fixed,
        is_seed_fixed: locked.contains(&"seed"),
    };
    Reruns {
        anomaly,
        client: case.operation().client,
        since: since(case),
        from: if config.is_live() { first_cause(case) } else { Tick::ZERO },
        changes,
        has_untested_faults: n_untested > 0,
        runs: Rc::new(runs),
    }
}

fn removal(Fault { notation, name, .. }: Fault, is_offered: bool) -> Change {
    Change { candidate: Candidate::Removal, notation, name, cost: String::new(), theorem: None, is_offered }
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
    for Remedy { settings, name, cost } in base.remedies(case) {
        let changed = settings.iter().try_fold(base.clone(), |config, (key, value)| config.with_setting(key, value));
        let Some(changed) = changed else { continue };
        let is_locked = |key: &&str| settings.iter().any(|(own, _)| own == key) || changed.evades_lock(base, key);
        if locked.iter().any(is_locked) || changed == *base || tried.iter().any(|(_, other)| *other == changed) {
            continue;
        }
        let theorem = changed.theorem(case);
        let pairs: Vec<String> = settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
        let candidate = Candidate::Setting { has_theorem: theorem.is_some() };
        tried.push((Change { candidate, notation: pairs.join("&"), name, cost, theorem, is_offered: true }, changed));
    }
    tried.truncate(SETTINGS_MAX);
    tried
}

struct TypedRuns<C> {
    base: C,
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
            Variation::WithoutFaults => self.base.without_faults(),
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

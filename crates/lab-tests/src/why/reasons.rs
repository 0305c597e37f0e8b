//! The law of "Why?": each reason that it gives is in the raw trace, and each fault that it blames or clears has been run.
//!
//! The cases are seeded, and `FAULTLINE_LAW_FACTOR=50` multiplies them. Every link in the content is a case too.

use std::collections::{BTreeMap, BTreeSet};

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Explained, Explanation, Question, Subject, explain_query, inquire};
use faultline_model::sim::scenario::{Action, Step, parse_steps, write_steps};
use faultline_model::units::prng::{SimRng, stream};
use faultline_model::units::tick::Tick;
use rand::RngExt;

use super::moments::{Claims, Judgement};
use super::raw::RawRun;
use super::requests::{judge_requests, query_with_two_faults};
use crate::laws::describe;
use crate::laws::generate::{Generator, pick, set};
use crate::links::known_links;
use crate::sample::n_to_run;

const N_CASES: u32 = 300;
/// Finding a cause takes about a hundred reruns, so only every so many cases get one.
const CASES_PER_CAUSE: usize = 2;
/// The number of runs that may get a second fault. Those in which the first causes no anomaly are skipped.
const N_CASES_WITH_TWO_FAULTS: u32 = 50;
/// The fewest statements that a test must find a case for.
const STATEMENTS_MIN: usize = 3;
/// The most anomalies of one run that are explained.
const ANOMALIES_MAX: usize = 8;

/// Returns the raw run of each system on screen.
pub type RawRuns<C> = fn(&C) -> Vec<RawRun>;

/// The statements that were tested, each with its counterexamples.
#[derive(Default)]
struct Tally(BTreeMap<&'static str, BTreeSet<String>>);

impl Tally {
    fn record(&mut self, query: &str, judgements: Vec<Judgement>) {
        for (statement, holds) in judgements {
            self.0.entry(statement).or_default().extend((!holds).then(|| query.to_owned()));
        }
    }

    fn assert_all_hold(self, lab: &str) {
        assert!(self.0.len() >= STATEMENTS_MIN, "only {:?} were tested", self.0.keys());
        let broken = self.0.into_iter().filter(|(_, queries)| !queries.is_empty());
        let faults: Vec<String> = broken.map(|(law, queries)| describe(lab, law, Vec::from_iter(queries))).collect();
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}

pub(super) fn settings<C: Config>(config: &C) -> BTreeMap<&'static str, String> {
    C::SETTINGS.iter().map(|row| (row.key, row.value.write(config))).collect()
}

fn judge_moments<C: Explained>(query: &str, raw_runs: RawRuns<C>) -> Vec<Judgement> {
    let config = C::from_query(query).0;
    let systems = config.facts();
    if systems.iter().all(|facts| facts.anomalies().is_empty()) {
        return Vec::new();
    }

    let mut judgements = Vec::new();
    for ((system, facts), raw) in systems.into_iter().enumerate().zip(raw_runs(&config)) {
        for anomaly in facts.anomalies().iter().take(ANOMALIES_MAX) {
            let subject = Subject { system, facts: facts.clone(), op: anomaly.op, anomaly: Some(*anomaly) };
            let inquiry = inquire(&Question { config: config.clone(), subject, locked: Vec::new() });
            let settings = |at| settings(&config.in_force(at));
            let operations = facts.operations();
            let claims = Claims { lab: C::LAB, raw: &raw, operations, anomaly, inquiry: &inquiry, settings: &settings };
            judgements.extend(claims.judge());
        }
    }
    judgements
}

fn is_fault(step: &Step) -> bool {
    match step.action {
        Action::Request(_) | Action::Restart(_) | Action::Heal(_) | Action::Release(_) => false,
        Action::Slow(_, by) => by > Tick::ZERO,
        Action::Skew(_, by) => by != 0,
        _ => true,
    }
}

/// Returns whether an anomaly's kind occurs on a perfect network, with the run's seed or one of the next twenty.
fn occurs_without_faults<C: Explained>(config: &C, explanation: &Explanation) -> bool {
    let values = settings(config);
    let mut requests = parse_steps(&values["do"]).0;
    requests.retain(|step| matches!(step.action, Action::Request(_)));

    let mut perfect = config.clone();
    set(&mut perfect, "do", &write_steps(&requests)).expect("valid steps");
    for key in ["loss", "dup"].into_iter().filter(|key| values.contains_key(key)) {
        set(&mut perfect, key, "0").expect("a valid share");
    }

    // A write that an election has lost can come back, so a live run must end where the lab's reruns do.
    let end = |offset: u64| explanation.at + config.horizon() + Tick::from_millis(2 * offset);
    let runs = (0..=20).flat_map(|offset| perfect.with_seed_offset(offset).paused_at(end(offset)).facts());
    // A later write can make up for a lost one, so the script up to the anomaly counts too.
    let start = perfect.without_requests_after(explanation.at);
    let runs = runs.chain((0..=20).flat_map(|offset| start.with_seed_offset(offset).paused_at(end(offset)).facts()));
    runs.into_iter().any(|facts| facts.anomalies().iter().any(|anomaly| anomaly.counts_as(explanation.kind)))
}

fn judge_causes<C: Explained>(query: &str) -> Vec<Judgement> {
    let config = C::from_query(query).0;
    let values = settings(&config);
    // The store's faults have another notation, and a rerun delays the changes of a setting.
    if values.get("set").is_none_or(|changes| !changes.is_empty()) {
        return Vec::new();
    }
    let steps = parse_steps(&values["do"]).0;
    let n_network_faults = ["loss", "dup"].iter().filter(|key| values.get(*key).is_some_and(|it| it != "0")).count();

    let judge = |explanation: Explanation| {
        let n_earlier = steps.iter().filter(|step| is_fault(step) && step.at <= explanation.at).count();
        match explanation.cause {
            "no_fault" => ("What needs no fault occurs without any", occurs_without_faults(&config, &explanation)),
            "redundant" if explanation.cause_sentence.is_some() => {
                ("Faults are redundant only if several came first", n_earlier + n_network_faults >= 2)
            }
            _ => {
                let is_later = |blamed: &String| parse_steps(blamed).0.iter().any(|step| step.at > explanation.at);
                ("A fault that is blamed came first", !explanation.necessary.iter().any(is_later))
            }
        }
    };
    explain_query::<C>(query).into_iter().map(judge).collect()
}

/// Returns a script in which three clients update one key at nearly the same time, perhaps with a skewed clock.
fn contended_steps(rng: &mut SimRng) -> String {
    let is_cart = rng.random_bool(0.4);
    let mut steps = Vec::new();
    if rng.random_bool(0.5) {
        steps.push(format!("0 skew r{} {}", rng.random_range(0..2), pick(&[-100, 100, 5_000], rng)));
    }

    let mut at = 1;
    for nth in 1..=8 {
        let client = rng.random_range(0..3);
        steps.push(match rng.random_range(0..10) {
            0..2 => format!("{at} crash r{}", rng.random_range(0..2)),
            2..4 => format!("{at} read c{client} x"),
            _ if is_cart => format!("{at} add c{client} x=item{nth}"),
            _ => format!("{at} write c{client} x={nth}"),
        });
        at += pick(&[0, 1, 30, 120, 250], rng);
    }
    steps.join(";")
}

/// Returns a case of the other laws. A third of them become scripts with contention, which those lack.
fn seeded_query<C: Explained>(generator: &mut Generator<C>, number: usize) -> String {
    let query = generator.query(number);
    if C::LAB == "store" || !number.is_multiple_of(3) {
        return query;
    }

    let is_of_live_run = |pair: &&str| pair.starts_with("live=") || pair.starts_with("set=");
    let finite: Vec<&str> = query.split('&').filter(|pair| !is_of_live_run(pair)).collect();
    let mut config = C::from_query(&finite.join("&")).0;
    let steps = contended_steps(&mut stream(number as u64, "contention", C::LAB));
    set(&mut config, "do", &steps).expect("valid steps");
    config.to_query()
}

pub fn check_seeded<C: LabSpec + Explained>(raw_runs: RawRuns<C>) {
    let mut tally = Tally::default();
    let mut generator = Generator::<C>::default();
    for number in 0..n_to_run(N_CASES) as usize {
        let query = seeded_query(&mut generator, number);
        tally.record(&query, judge_moments(&query, raw_runs));
        if number.is_multiple_of(CASES_PER_CAUSE) {
            tally.record(&query, judge_causes::<C>(&query));
        }
    }
    tally.assert_all_hold(C::LAB);
}

pub fn check_requests<C: LabSpec + Explained>() {
    let mut tally = Tally::default();
    let mut generator = Generator::<C>::default();
    let n_wanted = n_to_run(N_CASES_WITH_TWO_FAULTS);
    for number in 0..n_wanted.max(N_CASES_WITH_TWO_FAULTS) {
        // A sample goes on while its cases have tested too little.
        if number >= n_wanted && tally.0.len() >= STATEMENTS_MIN {
            break;
        }
        if let Some(query) = query_with_two_faults(&mut generator, number as usize) {
            tally.record(&query, judge_requests(&generator, &query));
        }
    }
    tally.assert_all_hold(C::LAB);
}

pub fn check_links<C: LabSpec + Explained>(raw_runs: RawRuns<C>) {
    let mut tally = Tally::default();
    for (_, query) in known_links().into_iter().filter(|(lab, _)| lab == C::LAB) {
        tally.record(&query, judge_moments(&query, raw_runs));
        tally.record(&query, judge_causes::<C>(&query));
    }
    tally.assert_all_hold(C::LAB);
}

pub fn live_runs<C: ClusterLab>(config: &C) -> Option<Vec<RawRun>> {
    let until = config.scenario().live.until?;
    Some(C::simulate(&phases(config), until).traces.iter().map(|trace| RawRun::new(&**trace)).collect())
}

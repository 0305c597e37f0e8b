//! "Why?" at random settings and faults: every anomaly is marked, every moment is in the trace, and every change does what
//! it claims.

pub mod findings;
mod moments;
pub mod raw;
pub mod reasons;
mod requests;

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::why::{Explained, Question, Subject, explain_query, inquire};
use faultline_model::analysis::checks::{WriteOrder, monotonic_reads, stale_read};
use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Fact, Needs, RunFacts, Verdict};
use faultline_model::sim::history::Command;
use faultline_model::units::ids::OpId;
use faultline_model::units::prng;
use faultline_platform::query::encode_query;

use crate::laws::faults;
use crate::laws::generate::Generator;
use crate::sample::n_to_run;

const N_RUNS: usize = 120;
/// Each explanation reruns its run about a hundred times.
const N_RERUN: usize = 6;

fn queries<C: LabSpec>() -> Vec<String> {
    let mut generator = Generator::<C>::default();
    (0..N_RUNS).map(|number| generator.query(number)).collect()
}

/// Returns the reads that the checkers find stale or going back.
fn wrong_reads(facts: &RunFacts) -> Vec<OpId> {
    let order = WriteOrder::new(facts.operations());
    let violations =
        [stale_read::check(&order), monotonic_reads::check(&order)].into_iter().flat_map(|it| it.violations);
    let is_shown = |op: &OpId| matches!(facts.operation(*op).command, Command::Read | Command::Withdraw(_));
    violations.map(|violation| violation.operations[0]).filter(is_shown).collect()
}

pub fn check_facts<C: LabSpec + Explained>() {
    let mut n_anomalies = 0;
    for query in queries::<C>() {
        let config = C::from_query(&query).0;
        for (system, facts) in config.facts().into_iter().enumerate() {
            let failed = facts.operations().iter().filter(|it| it.returned.is_some() && !it.outcome.is_answer());
            for op in wrong_reads(&facts).into_iter().chain(failed.map(|it| it.id)) {
                assert!(facts.anomalies().iter().any(|anomaly| anomaly.op == op), "{query}: {op} is no anomaly");
            }
            for anomaly in facts.anomalies().iter().take(12) {
                n_anomalies += 1;
                let subject = Subject { system, facts: facts.clone(), op: anomaly.op, anomaly: Some(*anomaly) };
                let inquiry = inquire(&Question { config: config.clone(), subject, locked: Vec::new() });
                let sentences: Vec<&str> = inquiry.steps.iter().map(|step| step.sentence.as_str()).collect();
                let context = format!("{query}: {} {sentences:?}", inquiry.statement);
                let times: Vec<_> = inquiry.steps.iter().map(|step| step.moment.at).collect();
                assert!((1..=4).contains(&times.len()) && times.is_sorted(), "{context}");
                assert_eq!(times.last(), Some(&anomaly.at), "{context}");
                assert!(times.iter().all(|at| facts.has_event_at(*at)), "{context}");
                for step in &inquiry.steps {
                    assert!(
                        step.sentence.starts_with(char::is_alphanumeric) && !step.sentence.contains("  "),
                        "{context}"
                    );
                    assert!(meets_its_needs(&step.moment.fact), "{context}");
                }
            }
        }
    }
    assert!(n_anomalies > 20, "only {n_anomalies} anomalies were explained");
}

/// Returns whether a success names as many servers as its request needed.
fn meets_its_needs(fact: &Fact) -> bool {
    let (Fact::Acknowledged(replies) | Fact::Answered { replies, .. }) = fact else { return true };
    let n_named = replies.servers.count_ones();
    match replies.needs {
        _ if replies.is_padded || !replies.stand_ins.is_empty() => true,
        Needs::Replicas(size) => n_named == u32::from(size),
        Needs::Followers(n) => n_named > n.into(),
        Needs::OwnCopy => replies.coordinator.is_some(),
        _ => n_named > 0,
    }
}

pub fn check_marks<C: LabSpec + ClusterLab>() {
    let mut n_marked = 0;
    for query in queries::<C>() {
        let config = C::from_query(&query).0;
        let Some(until) = config.scenario().live.until else { continue };
        let model = C::simulate(&phases(&config), until);
        for (system, facts) in model.facts().iter().enumerate() {
            let lost = facts.anomalies().iter().filter(|anomaly| anomaly.kind == AnomalyKind::LostWrite);
            for op in wrong_reads(facts).into_iter().chain(lost.map(|anomaly| anomaly.op)) {
                let mark = model.results.iter().find(|result| result.origin == Some((system, op)));
                assert!(mark.is_some_and(|mark| mark.is_anomaly(until)), "{query}: {op} is not marked");
                n_marked += 1;
            }
        }
    }
    assert!(n_marked > 0, "no run had an anomaly");
}

/// Returns a request's client, and how many requests that client had made before.
fn place_of(facts: &RunFacts, op: OpId) -> (u8, usize) {
    let client = facts.operation(op).client;
    (client, facts.operations().iter().filter(|other| other.client == client && other.id < op).count())
}

pub fn check_changes<C: LabSpec + Explained>() {
    let has_anomaly = |query: &String| C::from_query(query).0.facts().iter().any(|facts| !facts.anomalies().is_empty());
    let mut n_changes = 0;
    for query in queries::<C>().into_iter().filter(has_anomaly).take(N_RERUN) {
        let systems = C::from_query(&query).0.facts();
        for explanation in explain_query::<C>(&query) {
            let is_subject = |facts: &RunFacts| {
                facts.anomalies().iter().any(|it| (it.kind, it.at) == (explanation.kind, explanation.at))
            };
            let system = systems.iter().position(|facts| is_subject(facts)).unwrap();
            let is_script = !C::from_query(&query).0.is_live();
            for change in &explanation.changes {
                let rerun = C::from_query(&encode_query(&change.query)).0.facts();
                let facts = rerun.get(system).unwrap_or(&rerun[0]);
                let is_first = systems[system]
                    .anomalies()
                    .iter()
                    .all(|it| !it.counts_as(explanation.kind) || it.at >= explanation.at);
                for (kind, n) in change.price.iter().filter(|_| is_first && change.verdict.prevents()) {
                    assert_eq!(
                        facts.anomalies().iter().filter(|anomaly| anomaly.kind == *kind).count(),
                        *n,
                        "{}",
                        change.query
                    );
                }

                // A timeout is no return of a refusal, unless it takes the refusal's place under a setting.
                let is_moved = change.notation.starts_with("without ") || change.verdict.timing() > 0;
                let needs_refusal = explanation.name == "Refusal" && is_moved;
                let is_alike = |it: &&Anomaly| it.counts_as(explanation.kind) && (it.is_refused || !needs_refusal);

                let comes_back = matches!(change.verdict, Verdict::NotEnough | Verdict::TimingDependent { .. });

                // A script has the same request in every rerun. A setting may move a conflict to another write.
                let is_about_writes = matches!(explanation.kind, AnomalyKind::LostWrite | AnomalyKind::TwoLeaders);
                if is_script && (change.notation.starts_with("without ") || !is_about_writes) {
                    let anomaly = systems[system]
                        .anomalies()
                        .iter()
                        .find(|it| (it.kind, it.at) == (explanation.kind, explanation.at));
                    let place = place_of(&systems[system], anomaly.unwrap().op);
                    let recurs = facts.anomalies().iter().filter(is_alike).any(|it| place_of(facts, it.op) == place);
                    assert_eq!(recurs, comes_back, "{query}: {}", change.query);
                    n_changes += 1;
                    continue;
                }

                // If the request is spared and others are not, the sentence must say so.
                let is_priced = |anomaly: &Anomaly| change.price.iter().any(|(kind, _)| *kind == anomaly.kind);
                let is_admitted = |it: &&Anomaly| !comes_back && (is_priced(it) || change.sentence.contains("Even so"));
                let occurs = facts.anomalies().iter().filter(is_alike).any(|anomaly| !is_admitted(&anomaly));
                assert!(occurs == comes_back || !is_first, "{query}: {} is {:?}", change.query, change.verdict);
                n_changes += 1;
            }
        }
    }
    assert!(n_changes > 3, "only {n_changes} changes were tried");
}

/// Runs settings that a theorem covers under random faults.
pub fn check_theorem<C: Explained>(settings: &str, n_servers: u8, kind: AnomalyKind) {
    let mut rng = prng::stream(1, "theorems", settings);
    for seed in 0..n_to_run(300) {
        let steps = faults::steps(n_servers, 400, true, &mut rng);
        let steps: Vec<&str> = steps.split(';').filter(|step| !step.contains("skew")).collect();
        let query = format!("live=500ms&{settings}&seed={seed}&do={}", steps.join(";"));
        let (config, warnings) = C::from_query(&encode_query(&query));
        assert!(warnings.is_empty(), "{query}");
        assert!(config.facts()[0].anomalies().iter().all(|anomaly| !anomaly.counts_as(kind)), "{query}");
    }
}

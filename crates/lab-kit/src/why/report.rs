//! The explanations of a whole run, for `faultline report --why`.

use faultline_model::analysis::explain::{
    Anomaly, AnomalyKind, Candidate, Findings, RunFacts, Trial, Variation, Verdict,
};
use faultline_model::job;
use faultline_model::protocols::quorum_system::members;
use faultline_model::sim::history::{Command, Value};
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_platform::format::capitalised;
use faultline_platform::query::decode_query;
use faultline_viz::names::Names;
use faultline_viz::wording::Wording;

use super::inquiry::{InquiryStep, Question, Subject, inquire};
use super::lab::Explained;
use super::reruns::Reruns;
use super::words::{self, Lesson};
use crate::page_state::scene_in_link;

/// A function like [`explain_query`].
pub type Explain = fn(query: &str) -> Vec<Explanation>;

/// The first anomaly of one kind, with its explanation.
pub struct Explanation {
    pub kind: AnomalyKind,
    /// The anomaly's term, capitalised.
    pub name: String,
    pub at: Tick,
    /// The value read or written, or the larger of two siblings.
    pub value: Option<Value>,
    pub sentence: String,
    pub moments: Vec<MomentReport>,
    pub rule: Option<String>,
    pub cause: &'static str,
    pub cause_sentence: Option<String>,
    /// The faults without which it never occurs, as steps.
    pub necessary: Vec<String>,
    pub changes: Vec<ChangeReport>,
    pub no_remedy: Option<&'static str>,
}

pub struct MomentReport {
    pub at: Tick,
    pub fact: &'static str,
    pub servers: Vec<String>,
    pub sentence: String,
}

pub struct ChangeReport {
    pub notation: String,
    pub title: String,
    pub verdict: Verdict,
    pub verdict_label: &'static str,
    /// The new count of each kind that rose.
    pub price: Vec<(AnomalyKind, usize)>,
    /// The unencoded query of the run that shows the verdict.
    pub query: String,
    pub sentence: String,
    /// The theorem or the principle behind a setting. Empty for the removal of a fault.
    pub rule: String,
}

/// Explains the first anomaly of each kind in the run of a query, in time order.
pub fn explain_query<C: Explained>(query: &str) -> Vec<Explanation> {
    let config: C = scene_in_link(query).0;
    let mut subjects: Vec<(Anomaly, Subject)> = Vec::new();
    for (system, facts) in config.facts().into_iter().enumerate() {
        for anomaly in facts.anomalies() {
            subjects
                .push((*anomaly, Subject { system, facts: facts.clone(), op: anomaly.op, anomaly: Some(*anomaly) }));
        }
    }
    subjects.sort_by_key(|(anomaly, _)| anomaly.at);
    let mut explanations: Vec<Explanation> = Vec::new();
    for (anomaly, subject) in subjects {
        if explanations.iter().all(|known| known.kind != anomaly.kind) {
            explanations.extend(explain(&Question { config: config.clone(), subject, locked: Vec::new() }));
        }
    }
    explanations
}

fn explain<C: Explained>(question: &Question<C>) -> Option<Explanation> {
    let inquiry = inquire(question);
    let reruns = inquiry.reruns.as_ref()?;
    let anomaly = &reruns.anomaly;
    let facts = &question.subject.facts;
    let wording = Wording { facts, names: question.config.names(), is_live: question.config.is_live() };

    let findings = job::run(reruns.trials());
    let blamed = reruns.blamed(&findings);
    let listed = reruns.offers(Some(&findings)).into_iter().chain(blamed.iter().copied());
    let term = question.config.term(facts, anomaly).unwrap_or_else(|| wording.term(anomaly));

    Some(Explanation {
        kind: anomaly.kind,
        name: capitalised(term.text.to_owned()),
        at: anomaly.at,
        value: value(facts, anomaly, wording.is_live),
        sentence: plain(&inquiry.statement),
        moments: inquiry.steps.iter().map(|step| moment(step, wording.names)).collect(),
        rule: inquiry.rule.map(plain),
        cause: findings.cause.name(),
        cause_sentence: words::cause(reruns, &findings).as_deref().map(plain),
        necessary: blamed.iter().map(|index| reruns.changes[*index].notation.clone()).collect(),
        changes: listed.map(|index| change(reruns, index, &findings)).collect(),
        no_remedy: words::no_remedy(reruns, &findings),
    })
}

fn moment(InquiryStep { moment, sentence, .. }: &InquiryStep, names: Names) -> MomentReport {
    MomentReport {
        at: moment.at,
        fact: moment.fact.name(),
        servers: members(moment.fact.servers()).map(|server| names.server(server)).collect(),
        sentence: plain(sentence),
    }
}

fn value(facts: &RunFacts, anomaly: &Anomaly, is_live: bool) -> Option<Value> {
    let operation = facts.operation(anomaly.op);
    match &operation.command {
        Command::Write(value) => Some(value.clone()),
        Command::Add(item) => Some(Value::Word(*item)),
        Command::Withdraw(amount) | Command::Increment(amount) => Some(Value::Number((*amount).into())),
        Command::Read if anomaly.kind.is_failure() => None,
        Command::Read => {
            let seen = operation.outcome.seen().iter().map(|seen| &seen.value);
            seen.max_by_key(|value| Value::number(Some(value))).cloned().or(is_live.then_some(Value::Number(0)))
        }
    }
}

fn change(reruns: &Reruns, index: usize, findings: &Findings) -> ChangeReport {
    let change = &reruns.changes[index];
    let outcome = &findings.outcomes[index];
    let count = |kind| (kind, outcome.price.iter().filter(|anomaly| anomaly.kind == kind).count());
    let timing = outcome.verdict.timing();
    let lesson = Lesson::new(reruns, index, findings);
    ChangeReport {
        notation: if change.candidate == Candidate::Removal {
            format!("without {}", change.notation)
        } else {
            change.notation.clone()
        },
        title: plain(&lesson.title),
        verdict: outcome.verdict,
        verdict_label: words::verdict(outcome.verdict),
        price: AnomalyKind::ALL.into_iter().map(count).filter(|(_, n)| *n > 0).collect(),
        query: decode_query(&reruns.runs.query(Trial::new(Variation::Candidate(index), timing), None)),
        sentence: plain(&lesson.summary()),
        rule: plain(&lesson.rule),
    }
}

fn plain(text: &str) -> String {
    strip_terms(text).replace('\u{a0}', " ")
}

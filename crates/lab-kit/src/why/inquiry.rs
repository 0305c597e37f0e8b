//! One answer to "Why?": the moments with their sentences, and the changes to try. It no longer depends on the lab's types.

use std::rc::Rc;

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Moment, RunFacts};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_platform::format::capitalised;
use faultline_viz::cluster::spotlight::Spotlight;
use faultline_viz::wording::Wording;

use super::lab::{Case, Explained};
use super::reruns::Reruns;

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
    pub reruns: Option<Rc<Reruns>>,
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

/// Answers a question. It tries no change yet.
pub fn inquire<C: Explained>(Question { config, subject, locked }: &Question<C>) -> Inquiry {
    let facts = &*subject.facts;
    let wording = Wording { facts, names: config.names_in_picture(), is_live: config.is_live() };
    let Some(anomaly) = &subject.anomaly else { return of_success(&wording, subject, config.lead_in()) };

    let moments = facts.moments(anomaly);
    let case = Case { facts, anomaly, moments: &moments };
    let config_in_force = config.in_force(case.operation().invoked);

    let mut steps = steps(&wording, subject.system, &moments, config.lead_in());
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
        reruns: Some(Rc::new(Reruns::new(config, &case, subject.system, locked))),
    }
}

fn of_success(wording: &Wording, subject: &Subject, lead_in: Tick) -> Inquiry {
    let moment = wording.facts.result(wording.facts.operation(subject.op));
    let mut steps = steps(wording, subject.system, moment.as_slice(), lead_in);
    for step in &mut steps {
        step.sentence = wording.success(subject.op);
    }

    let question = wording.achievement(subject.op);
    Inquiry { question, statement: String::new(), steps, remark: None, rule: None, reruns: None }
}

/// Words the moments, and gives each a part of the run that ends no later than the next one's.
fn steps(wording: &Wording, system: usize, moments: &[Moment], lead_in: Tick) -> Vec<InquiryStep> {
    let mut steps = Vec::new();
    for (nth, moment) in moments.iter().enumerate() {
        let invoked = wording.facts.operation(moment.op).invoked;
        let earliest = Tick(moment.shown_at.0.saturating_sub(lead_in.0));

        // A message that a cut has stopped is shown falling, so that it does not hide the cut.
        let fallen = moment.shown_at + Tick((moment.shown_at - moment.at).0 * 9 / 10);
        let next = moments.get(nth + 1).map_or(fallen, |next| next.shown_at);

        steps.push(InquiryStep {
            moment: moment.clone(),
            from: if invoked < moment.shown_at { earliest.max(invoked) } else { earliest },
            until: fallen.min(moment.shown_until(next)),
            sentence: capitalised(wording.moment(moment)),
            spotlight: Spotlight::new(system, wording.facts, moment),
        });
    }
    steps
}

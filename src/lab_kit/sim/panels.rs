//! Helpers shared by the replay pages of simulator labs: verdict lines, stored values and forking at the playhead.

use faultline_model::checks::availability::{Shares, shares};
use faultline_model::checks::{Finding, Property, Verdict};
use faultline_model::protocol::Holding;
use faultline_model::scenario::{Action, Step};

use super::{Experiment, strings};
use crate::lab_kit::sim::step_editor::fork;
use crate::viz::captions::named;
use crate::viz::playback::Playhead;
use crate::viz::verdicts::{Standing, VerdictLine};

/// Returns the verdicts in display order: violated first, untested last.
pub fn ranked(experiment: &Experiment) -> Vec<&Verdict> {
    let rank = |verdict: &Verdict| match standing(experiment, verdict) {
        Standing::Broken => 0,
        Standing::Kept | Standing::Undecided => 1,
        Standing::NotTested => 2,
    };
    let mut ranked: Vec<&Verdict> = Vec::new();
    for verdict in experiment.verdicts() {
        ranked.insert(ranked.partition_point(|earlier| rank(earlier) <= rank(verdict)), verdict);
    }
    ranked
}

/// Returns the verdicts in display order as lines, each with the time of its first violation.
pub fn verdict_lines(experiment: &Experiment) -> Vec<VerdictLine> {
    let remarks = strings::remarks(experiment);
    ranked(experiment).into_iter().map(|verdict| verdict_line(experiment, verdict, &remarks)).collect()
}

fn standing(experiment: &Experiment, verdict: &Verdict) -> Standing {
    match verdict.finding {
        Finding::Violated => Standing::Broken,
        _ if !verdict.is_tested(experiment.recording.operations()) => Standing::NotTested,
        Finding::Holds => Standing::Kept,
        Finding::Undecided => Standing::Undecided,
    }
}

fn verdict_line(experiment: &Experiment, verdict: &Verdict, remarks: &[(Property, String)]) -> VerdictLine {
    let (first, standing) = (verdict.violations.first(), standing(experiment, verdict));
    let sentence = match first {
        Some(first) => {
            let others = strings::and_others(verdict.violations.len() - 1);
            format!("{}{others}.", first.sentence(experiment.recording.operations()))
        }
        None if standing == Standing::NotTested => strings::untested(verdict.property).to_owned(),
        None => strings::promise(verdict.property).to_owned(),
    };
    let remarks = remarks.iter().filter(|(property, _)| *property == verdict.property);
    let sentence = remarks.fold(sentence, |so_far, (_, remark)| format!("{so_far} {remark}"));
    let mut name = strings::property(verdict.property).to_owned();
    if verdict.property == Property::Available && standing == Standing::Kept && !answers_all(experiment) {
        name.push_str(strings::BUT_CRASHED);
    }
    VerdictLine { name, standing, sentence, show_at: first.map(|first| first.at) }
}

fn answers_all(experiment: &Experiment) -> bool {
    let Shares { n_asked, n_answered, .. } = shares(&*experiment.recording);
    n_asked == n_answered
}

/// Formats each replica's values as short lines: `x=2`, or `x=2 for B` for a hint.
pub fn held_lines(replicas: &[(Vec<Holding>, bool)]) -> Vec<Vec<String>> {
    let line = |holding: &Holding| match holding.is_hint {
        true => format!("{}={} {}", holding.key, holding.value, named(&holding.about)),
        false => strings::holding(holding),
    };
    replicas.iter().map(|(holdings, _)| holdings.iter().map(line).collect()).collect()
}

/// Formats each replica's values with their protocol metadata, for the replica table.
pub fn held_details(replicas: &[(Vec<Holding>, bool)]) -> Vec<Vec<String>> {
    let detail = |holding: &Holding| format!("{}={} ({})", holding.key, holding.value, holding.about);
    replicas.iter().map(|(holdings, _)| holdings.iter().map(detail).collect()).collect()
}

/// Forks the steps with an action at the playhead. Returns them unchanged if that would exceed a limit.
pub fn forked(steps: &[Step], playhead: &Playhead, deed: Action) -> Vec<Step> {
    fork(steps, playhead.at, deed).unwrap_or_else(|_| steps.to_vec())
}

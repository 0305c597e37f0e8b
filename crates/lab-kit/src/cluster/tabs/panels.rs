//! Helpers shared by the replay pages of simulator labs: verdict lines, stored values and forking at the playhead.

use faultline_model::analysis::checks::availability::{RequestCounts, request_counts};
use faultline_model::analysis::checks::{Finding, Property, Verdict};
use faultline_model::sim::protocol::StoredValue;
use faultline_viz::captions::request_name;
use faultline_viz::names::Names;
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::strings;
use super::violations::violation_sentence;
use crate::cluster::finite::experiment::Experiment;

/// Returns the verdicts in display order: violated first, untested last.
pub fn sorted_verdicts(experiment: &Experiment) -> Vec<&Verdict> {
    let rank = |verdict: &Verdict| match verdict_status(experiment, verdict) {
        VerdictStatus::Violated => 0,
        VerdictStatus::Holds | VerdictStatus::Undecided => 1,
        VerdictStatus::NotTested => 2,
    };
    let mut ranked: Vec<&Verdict> = Vec::new();
    for verdict in experiment.verdicts() {
        ranked.insert(ranked.partition_point(|earlier| rank(earlier) <= rank(verdict)), verdict);
    }
    ranked
}

/// Returns the verdicts in display order as lines, each with the time of its first violation.
pub fn verdict_lines(experiment: &Experiment) -> Vec<VerdictLine> {
    let caveats = strings::caveats(experiment, request_name);
    sorted_verdicts(experiment).into_iter().map(|verdict| verdict_line(experiment, verdict, &caveats)).collect()
}

fn verdict_status(experiment: &Experiment, verdict: &Verdict) -> VerdictStatus {
    match verdict.finding {
        Finding::Violated => VerdictStatus::Violated,
        _ if !verdict.is_tested(experiment.recording.operations()) => VerdictStatus::NotTested,
        Finding::Holds => VerdictStatus::Holds,
        Finding::Undecided => VerdictStatus::Undecided,
    }
}

fn verdict_line(experiment: &Experiment, verdict: &Verdict, caveats: &[(Property, String)]) -> VerdictLine {
    let first = verdict.violations.first();
    let status = verdict_status(experiment, verdict);
    let sentence = match first {
        Some(first) => {
            let others = strings::and_others(verdict.violations.len() - 1);
            let recording = &*experiment.recording;
            format!("{}{others}.", violation_sentence(first, recording, Names::of(recording)))
        }
        None if status == VerdictStatus::NotTested => strings::untested(verdict.property).to_owned(),
        None => strings::guarantee(verdict.property).to_owned(),
    };
    let caveats = caveats.iter().filter(|(property, _)| *property == verdict.property);
    let sentence = caveats.fold(sentence, |so_far, (_, caveat)| format!("{so_far} {caveat}"));
    let mut name = strings::property(verdict.property).to_owned();
    if verdict.property == Property::Available && status == VerdictStatus::Holds && !answers_all(experiment) {
        name.push_str(strings::BUT_CRASHED);
    }
    if verdict.property == Property::NoAckedWriteLost && strings::may_undo_removals(experiment) {
        name.push_str(strings::BUT_REMOVALS);
    }
    VerdictLine { name, status, sentence, show_at: first.map(|first| first.at) }
}

fn answers_all(experiment: &Experiment) -> bool {
    let RequestCounts { n_asked, n_answered, .. } = request_counts(&*experiment.recording);
    n_asked == n_answered
}

/// Formats each replica's values with their protocol metadata, for the replica table.
pub fn stored_details(replicas: &[(Vec<StoredValue>, bool)], names: Names) -> Vec<Vec<String>> {
    let detail = |entry: &StoredValue| format!("{}={} ({})", entry.key, entry.value, names.replace_ids(&entry.about));
    replicas.iter().map(|(stored, _)| stored.iter().map(detail).collect()).collect()
}

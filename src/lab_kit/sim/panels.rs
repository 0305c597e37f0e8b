//! Helpers shared by the replay pages of simulator labs: verdict lines, stored values and forking at the playhead.

use faultline_model::checks::availability::{RequestCounts, request_counts};
use faultline_model::checks::{Finding, Property, Verdict};
use faultline_model::ids::Endpoint;
use faultline_model::protocol::StoredValue;
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;

use super::{Experiment, strings};
use crate::lab_kit::sim::step_editor::fork;
use crate::viz::captions::with_display_names;
use crate::viz::verdicts::{VerdictLine, VerdictStatus};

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
    let caveats = strings::caveats(experiment);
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
    let (first, status) = (verdict.violations.first(), verdict_status(experiment, verdict));
    let sentence = match first {
        Some(first) => {
            let others = strings::and_others(verdict.violations.len() - 1);
            format!("{}{others}.", first.sentence(experiment.recording.operations()))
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
    VerdictLine { name, status, sentence: in_prose(&sentence), show_at: first.map(|first| first.at) }
}

/// Rewrites a checker's sentence for the page: `c1 read x at 41` becomes `Ben’s read of x at 41 ms`.
fn in_prose(sentence: &str) -> String {
    let mut prose = String::new();
    let mut previous = "";
    for word in sentence.split(' ') {
        let number = word.trim_end_matches([',', '.', ':', ';']);
        let is_client = matches!(previous.parse(), Ok(Endpoint::Client(_)));
        prose += &match word {
            "read" | "write" if is_client => format!("’s {word} of"),
            _ if previous == "at"
                && number.starts_with(|first: char| first.is_ascii_digit())
                && !sentence.contains(" ms") =>
            {
                format!(" {number} ms{}", &word[number.len()..])
            }
            _ => format!(" {word}"),
        };
        previous = word;
    }
    with_display_names(prose.trim_start()).replace("its own ", "")
}

fn answers_all(experiment: &Experiment) -> bool {
    let RequestCounts { n_asked, n_answered, .. } = request_counts(&*experiment.recording);
    n_asked == n_answered
}

/// Formats each replica's values as short lines: `x=2`, or `x=2 for B` for a hint.
pub fn stored_lines(replicas: &[(Vec<StoredValue>, bool)]) -> Vec<Vec<String>> {
    let line = |entry: &StoredValue| match entry.is_hint {
        true => format!("{}={} {}", entry.key, entry.value, with_display_names(&entry.about)),
        false => strings::stored_value(entry),
    };
    replicas.iter().map(|(stored, _)| stored.iter().map(line).collect()).collect()
}

/// Formats each replica's values with their protocol metadata, for the replica table.
pub fn stored_details(replicas: &[(Vec<StoredValue>, bool)]) -> Vec<Vec<String>> {
    let detail = |entry: &StoredValue| format!("{}={} ({})", entry.key, entry.value, with_display_names(&entry.about));
    replicas.iter().map(|(stored, _)| stored.iter().map(detail).collect()).collect()
}

/// Forks the steps with an action at `at`. Returns them unchanged if that would exceed a limit.
pub fn forked(steps: &[Step], at: Tick, action: Action) -> Vec<Step> {
    fork(steps, at, action).unwrap_or_else(|_| steps.to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verdicts_read_as_prose() {
        let sentence = "c1 read x at 41 saw 1, though c0 write x=2 was done at 27.";
        assert_eq!(in_prose(sentence), "Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms.");
    }
}

//! Checks that a report is whole, and that its marks are those that its answers earn.

use faultline_platform::format::join_words;

use super::key::Mark;
use super::marking::Marker;
use super::submission::{ReportedAnswer, Submission};

/// Returns a report if it has all its questions. Adds a note if it has fewer or more.
pub fn whole(mut submission: Submission, notes: &mut Vec<String>) -> Option<Submission> {
    let subject = submission.subject();
    let n = submission.n;
    let n_found = submission.answers.len();

    if n_found < n {
        notes.push(format!("{subject} is cut off: it has {n_found} of {n} questions. Ask for the whole text."));
        return None;
    }
    if !n_found.is_multiple_of(n) {
        notes.push(format!("{subject} has {n_found} questions instead of {n}, and is not counted. Ask for it again."));
        return None;
    }
    if n_found > n {
        notes.push(format!(
            "{subject} is followed by answers that lack their line “Faultline: …”. Those are not counted. Ask for the whole text."
        ));
        submission.answers.truncate(n);
    }
    Some(submission)
}

/// Returns a report with the marks that its answers earn. Adds a note if it claims others.
pub fn marked(mut submission: Submission, marker: &mut Marker, notes: &mut Vec<String>) -> Submission {
    marker.identify(&mut submission);
    let marks = marker.mark(&submission);
    let has_whole_link = marker.has_whole_link(&submission);

    let mut corrected = Vec::new();
    for (answer, mark) in submission.answers.iter_mut().zip(marks) {
        let is_right = mark.as_ref().map_or_else(|| is_credible(answer), |mark| mark.is_right);
        // A card that was found without the link may have been corrected since the report.
        let may_be_later_card = !has_whole_link && mark.is_some();
        if is_right != answer.is_right && !may_be_later_card && !answer.is_withheld {
            corrected.push(answer.label.clone());
        }
        answer.is_right = is_right;

        match mark {
            Some(Mark { is_right: false, right_answer }) => answer.right = right_answer,
            Some(_) => {}
            None if answer.is_withheld => answer.is_unmarked = !answer.given.is_empty(),
            None if has_whole_link => submission.has_unchecked_marks |= is_right,
            None => answer.is_unmarked = is_right,
        }
    }

    let n_claimed = submission.n_right;
    submission.n_right = count_right(&submission);
    let is_score_known = !submission.answers.iter().any(|answer| answer.is_withheld && answer.is_unmarked);
    if is_score_known {
        notes.extend(disagreement(&submission, n_claimed, &corrected));
    }

    // Only now, because the report was true to its own version.
    for answer in &mut submission.answers {
        answer.is_right &= !answer.is_unmarked;
    }
    marker.apply_corrections(&mut submission);
    submission.n_right = count_right(&submission);
    submission
}

fn count_right(submission: &Submission) -> usize {
    submission.answers.iter().filter(|answer| answer.is_right).count()
}

/// Returns whether an answer that cannot be marked again is marked as right, and its own lines agree with that.
fn is_credible(answer: &ReportedAnswer) -> bool {
    // Only a wrong answer is followed by the right one, a misconception or a run.
    let is_corrected = !answer.right.is_empty() || !answer.misconception.is_empty() || answer.run.is_some();
    answer.is_right && !answer.given.is_empty() && !is_corrected
}

/// Words the note on a report whose first line, or whose marks in the `corrected` questions, were not earned.
fn disagreement(submission: &Submission, n_claimed: usize, corrected: &[String]) -> Option<String> {
    let Submission { n_right, n, .. } = *submission;
    let subject = submission.subject();

    if !corrected.is_empty() {
        let noun = if corrected.len() == 1 { "question" } else { "questions" };
        let labels = join_words(corrected, "and");
        return Some(format!(
            "{subject} disagrees with its own answers in {noun} {labels}. Marked again, it has {n_right} of {n}. \
             Check whether the report was edited."
        ));
    }
    if n_claimed != n_right {
        return Some(format!(
            "{subject} says {n_claimed} of {n} in its first line, but its answers give {n_right} of {n}. The answers count."
        ));
    }
    None
}

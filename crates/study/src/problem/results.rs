//! A student's latest results in problems and calculations, and what to practise next. The activity log stores them.

use faultline_platform::content::{self, Topic};

use super::{Level, ProblemKind};
use crate::progress::activity::{self, Activity};

/// The latest marks in one kind of problem.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Score {
    pub n_right: usize,
    pub n_wrong: usize,
    /// The marks of the parts that are right.
    pub marks: usize,
    /// The time of the latest answer, in Unix milliseconds.
    pub at: u64,
}

/// Something that can be asked again with other numbers.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Drill {
    Problem(&'static ProblemKind),
    /// The id of a numeric card.
    Calculation(&'static str),
}

impl ProblemKind {
    /// Saves whether a part earned its mark. `at` is in Unix milliseconds.
    pub fn record(&self, part: usize, is_right: bool, at: u64) {
        activity::record_result(self.topic().id, &self.part_id(part), is_right, at);
    }

    /// Returns the latest result of each part, or `None` if none has been answered.
    pub fn score(&self, activity: &Activity) -> Option<Score> {
        let result = |part: usize| activity.result(self.topic().id, &self.part_id(part));
        let at = (0..self.n_parts).filter_map(result).map(|result| result.at).max()?;

        let parts_with =
            |is_right| (0..self.n_parts).filter(move |part| result(*part).is_some_and(|it| it.is_right == is_right));
        let marks = parts_with(true).map(|part| self.marks(part)).sum();
        Some(Score { n_right: parts_with(true).count(), n_wrong: parts_with(false).count(), marks, at })
    }

    /// Returns whether it is at a student's level, or below it.
    pub fn is_within_reach(&self, activity: &Activity) -> bool {
        self.level <= Level::reached(activity, self.lab)
    }

    fn is_missed(&self, activity: &Activity) -> bool {
        self.score(activity).is_some_and(|score| score.n_wrong > 0)
    }

    /// Returns whether it is within a student's reach, and no easier than what they have solved.
    fn suits(&self, activity: &Activity) -> bool {
        self.is_within_reach(activity) && Some(self.level) >= Level::solved(activity, self.lab)
    }
}

/// Lists the problems and calculations of `topics` that were last answered wrongly, the latest first.
pub fn missed(activity: &Activity, topics: &[&'static Topic]) -> Vec<Drill> {
    let mut found: Vec<(u64, Drill)> = Vec::new();
    let mut add = |at: u64, drill: Drill| {
        let place = found.partition_point(|(later, _)| *later >= at);
        found.insert(place, (at, drill));
    };
    for topic in topics {
        for kind in ProblemKind::of_topic(topic) {
            if let Some(score) = kind.score(activity).filter(|score| score.n_wrong > 0) {
                add(score.at, Drill::Problem(kind));
            }
        }
        for card in content::card_ids(topic.id) {
            if let Some(result) = activity.result(topic.id, card).filter(|result| !result.is_right) {
                add(result.at, Drill::Calculation(card));
            }
        }
    }
    found.into_iter().map(|(_, drill)| drill).collect()
}

/// Returns the kind of problem to work on next, apart from the missed ones. It is at the student's level: a new kind
/// from the topic that has had the least practice, or else the kind that was solved longest ago.
pub fn next_kind(activity: &Activity, topics: &[&'static Topic]) -> Option<&'static ProblemKind> {
    let kinds = topics.iter().flat_map(|topic| ProblemKind::of_topic(topic));
    least_practised(activity, kinds.filter(|kind| kind.suits(activity) && !kind.is_missed(activity)))
}

/// Returns the kind of problem that a lab sets a student next: the latest one that they missed, or else one of their level.
pub fn next_in_lab(activity: &Activity, lab: &str) -> Option<&'static ProblemKind> {
    let missed = ProblemKind::of_lab(lab).filter(|kind| kind.is_within_reach(activity) && kind.is_missed(activity));
    let latest_missed = missed.max_by_key(|kind| kind.score(activity).map(|score| score.at));

    let level = Level::reached(activity, lab);
    latest_missed.or_else(|| least_practised(activity, ProblemKind::of_lab(lab).filter(|kind| kind.level == level)))
}

fn least_practised(
    activity: &Activity,
    kinds: impl Iterator<Item = &'static ProblemKind>,
) -> Option<&'static ProblemKind> {
    let n_tried = |topic| ProblemKind::of_topic(topic).filter(|kind| kind.score(activity).is_some()).count();
    kinds.min_by_key(|kind| (kind.score(activity).map(|score| score.at), n_tried(kind.topic()), kind.level))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::activity;

    fn topics() -> Vec<&'static Topic> {
        ["quorums", "cap"].map(|id| content::topic(id).expect("a topic")).into()
    }

    fn missed_ids(entries: &str) -> Vec<&'static str> {
        let id = |drill| match drill {
            Drill::Problem(kind) => kind.id,
            Drill::Calculation(card) => card,
        };
        missed(&activity(entries), &topics()).into_iter().map(id).collect()
    }

    #[test]
    fn a_mistake_is_listed_until_that_part_is_answered_correctly() {
        let mistakes = "wrong,quorums,problem-votes-b,5 right,quorums,problem-votes-c,6 wrong,cap,number-majority,7 \
                        wrong,reliability,problem-bridge-a,8";
        assert_eq!(missed_ids(mistakes), ["number-majority", "problem-votes"]);
        assert_eq!(missed_ids(&format!("{mistakes} right,quorums,problem-votes-b,9")), ["number-majority"]);
        assert_eq!(missed_ids("right,cap,number-majority,1 wrong,cap,number-majority,2"), ["number-majority"]);
    }

    #[test]
    fn new_kinds_come_first_and_the_topics_take_turns() {
        let next = |entries: &str| next_kind(&activity(entries), &topics()).map(|kind| kind.id);
        assert_eq!(next(""), Some("problem-overlap"));
        assert_eq!(next("wrong,quorums,problem-overlap-a,1"), Some("problem-cut-off"));
        let consensus = [content::topic("consensus").expect("a topic")];
        assert_eq!(next_kind(&Activity::default(), &consensus), None);
    }

    #[test]
    fn a_lab_starts_with_its_story_and_moves_on_only_after_a_wholly_right_answer() {
        let next = |entries: &str| next_in_lab(&activity(entries), "cap").map(|kind| kind.id);
        let solved = "right,cap,problem-cut-off-a,1 right,cap,problem-cut-off-b,2";
        assert_eq!(next(""), Some("problem-cut-off"));
        assert_eq!(next("right,cap,problem-cut-off-a,1"), Some("problem-cut-off"));
        assert_eq!(next("wrong,cap,problem-healing-a,1"), Some("problem-cut-off"));
        assert_eq!(next(solved), Some("problem-partition"));
        assert_eq!(next(&format!("{solved} wrong,cap,problem-pacelc-b,3")), Some("problem-pacelc"));
    }
}

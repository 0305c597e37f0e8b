//! Derives progress from the activity log: how far each lab and topic is, and what was left unfinished.

use faultline_platform::content::{self, LABS, LISTED_CHALLENGES, Lab, STORY_LENGTHS, Topic};
use faultline_platform::course_path;
use faultline_platform::route::Route;

use super::log::{Activity, Kind};
use crate::progress::{Mastery, Progress};

/// The student's progress in one lab.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LabProgress {
    /// Whether the story has been finished.
    pub is_finished: bool,
    /// The step at which an unfinished story was left, from 1.
    pub step: Option<usize>,
    pub n_steps: usize,
    /// Number of listed challenges solved: goals and predictions.
    pub n_solved: usize,
    pub n_challenges: usize,
}

impl LabProgress {
    /// Returns the query that opens the lab where the student left its story.
    pub fn query(&self) -> String {
        self.step.filter(|step| *step > 1).map_or_else(String::new, |step| format!("step={step}"))
    }
}

fn lab_index(lab: &str) -> usize {
    LABS.iter().position(|other| other.id == lab).unwrap_or_default()
}

impl Activity {
    /// Returns the progress in a lab. Counts are limited to what the lab has today.
    pub fn lab(&self, lab: &Lab) -> LabProgress {
        let index = lab_index(lab.id);
        let n_steps = usize::from(STORY_LENGTHS[index]);
        let is_finished = self.contains(Kind::Story, lab.id, "");
        let last_step = self.entry(Kind::Step, lab.id, "").and_then(|entry| entry.item.parse::<usize>().ok());
        let step = if is_finished { None } else { last_step.map(|step| step.min(n_steps)) };

        let listed = LISTED_CHALLENGES[index];
        let is_solved = |id: &str| self.contains(Kind::Goal, lab.id, id) || self.contains(Kind::Prediction, lab.id, id);
        let n_solved = listed.iter().filter(|id| is_solved(id)).count();
        LabProgress { is_finished, step, n_steps, n_solved, n_challenges: listed.len() }
    }

    /// Returns when the student last finished one of a topic's stories or read in its lesson, in Unix milliseconds.
    pub fn taught_at(&self, topic: &Topic) -> Option<u64> {
        let stories = topic.labs.iter().map(|lab| self.entry(Kind::Story, lab, ""));
        let lesson = [Kind::Reading, Kind::Lesson].map(|kind| self.entry(kind, topic.id, ""));
        stories.chain(lesson).flatten().map(|entry| entry.at).max()
    }

    /// Returns the number of labs whose story has been finished.
    pub fn n_labs_finished(&self) -> usize {
        LABS.iter().filter(|lab| self.contains(Kind::Story, lab.id, "")).count()
    }

    /// Returns whether a topic's lesson has been read, its labs have been finished and its essential cards are known.
    pub fn is_topic_finished(&self, topic: &'static Topic, progress: &Progress) -> bool {
        let knows = |cards: &[&str]| progress.masteries(cards).iter().all(|mastery| *mastery == Mastery::Known);
        // Essential cards from another topic's file must not reopen a topic that was finished without them.
        let knows_cards = knows(content::essential_cards(topic)) || knows(content::card_ids(topic.id));
        self.has_read(topic) && course_path::labs_at(topic).all(|lab| self.lab(lab).is_finished) && knows_cards
    }

    /// Returns the time of an entry without an item, in Unix milliseconds.
    pub fn time_of(&self, kind: Kind, subject: &str) -> Option<u64> {
        self.entry(kind, subject, "").map(|entry| entry.at)
    }

    /// Returns the story or lesson that the student left unfinished, with the time, if they have done nothing since.
    /// Entries after `now` come from a clock that was ahead, and are ignored.
    pub fn left_unfinished(&self, now: u64) -> Option<(Route, u64)> {
        let latest = self.entries.iter().filter(|entry| entry.at <= now).max_by_key(|entry| entry.at)?;
        let route = match latest.kind {
            Kind::Step => Route::Lab(content::lab(&latest.subject).filter(|lab| !self.lab(lab).is_finished)?),
            Kind::Reading => Route::Topic(content::topic(&latest.subject).filter(|topic| !self.has_read(topic))?),
            _ => return None,
        };
        Some((route, latest.at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::activity;

    #[test]
    fn only_the_latest_story_or_lesson_counts_as_left_unfinished() {
        for (entries, expected) in [
            ("step,quorum,3,2 step,cap,2,1", Some("labs/quorum/")),
            ("step,quorum,3,1 reading,cap,,2", Some("topics/cap/")),
            ("step,cap,2,1 step,quorum,3,99", Some("labs/cap/")),
            ("step,cap,2,1 lesson,cap,,2", None),
            ("story,quorum,,1 step,quorum,2,2", None),
            ("step,removed,2,2", None),
        ] {
            let left = activity(entries).left_unfinished(10).map(|(route, _)| route.path());
            assert_eq!(left.as_deref(), expected, "{entries}");
        }
    }

    #[test]
    fn a_topic_is_finished_by_its_essential_cards_or_by_its_released_cards() {
        let released: Vec<&str> = include_str!("../../../../../tests/saved/cards.txt").lines().collect();
        for topic in content::published_topics() {
            let stories: String = course_path::labs_at(topic).map(|lab| format!(" story,{},,1", lab.id)).collect();
            let activity = activity(&format!("lesson,{},,1{stories}", topic.id));
            let is_finished = |cards: &[&str]| {
                let twice = |card| format!("{card},1,good,choice,,0\n{card},900000000,good,choice,,0\n");
                let reviews: String = cards.iter().map(twice).collect();
                let (progress, _) = Progress::parse(&format!("faultline-progress,2\n{reviews}")).expect("a review log");
                activity.is_topic_finished(topic, &progress)
            };
            let own: Vec<&str> = released.iter().copied().filter(|id| content::topic_has_card(topic, id)).collect();
            let essential = content::essential_cards(topic);
            assert_eq!([&own, essential, &essential[1..]].map(is_finished), [true, true, false], "{}", topic.id);
        }
    }

    #[test]
    fn the_tick_of_an_unlisted_challenge_is_kept_but_not_counted() {
        let saved = activity("goal,quorum,catalogue,1 goal,quorum,stale-read,2");
        assert!(saved.contains(Kind::Goal, "quorum", "catalogue"));
        assert_eq!(saved.lab(&content::rows::QUORUM).n_solved, 1);
    }

    #[test]
    fn a_student_who_solved_every_challenge_has_completed_each_list() {
        for lab in LABS {
            let exercises = content::exercises(lab.id);
            let entry = |challenge: &content::Exercise| {
                format!(" {},{},{},1", if challenge.is_goal() { "goal" } else { "prediction" }, lab.id, challenge.id)
            };
            let entries = format!("step,{},99,1{}", lab.id, exercises.challenges.iter().map(entry).collect::<String>());
            let (n_steps, n_challenges) = (exercises.story.len(), exercises.listed().len());
            let expected =
                LabProgress { is_finished: false, step: Some(n_steps), n_steps, n_solved: n_challenges, n_challenges };
            assert_eq!(activity(&entries).lab(lab), expected, "{}", lab.id);
        }
    }
}

//! Derives progress from the activity log: how far each lab is, and the place that "Continue" opens.

use faultline_platform::content::{self, LABS, LISTED_CHALLENGES, Lab, STORY_LENGTHS, Topic};
use faultline_platform::route::Route;
use faultline_platform::{browser, course_path};

use super::log::{Activity, Entry, Kind};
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

/// The place that "Continue" opens.
#[derive(Debug, Clone, PartialEq)]
pub struct ResumePoint {
    /// `None` for the daily cards, which mix topics.
    pub topic: Option<&'static Topic>,
    pub lab: Option<&'static Lab>,
    pub route: Route,
    pub query: String,
    pub title: &'static str,
    /// Why this place is offered, such as "You stopped at step 3 of 5".
    pub note: String,
}

impl ResumePoint {
    fn new(route: Route, topic: Option<&'static Topic>, title: &'static str, note: String) -> ResumePoint {
        ResumePoint { topic, lab: None, route, query: String::new(), title, note }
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
    pub fn is_topic_finished(&self, topic: &Topic, progress: &Progress) -> bool {
        let knows = |cards: &[&str]| progress.masteries(cards).iter().all(|mastery| *mastery == Mastery::Known);
        // Essential cards from another topic's file must not reopen a topic that was finished without them.
        let knows_cards = knows(content::essential_cards(topic)) || knows(content::card_ids(topic.id));
        self.has_read(topic) && topic.labs.iter().all(|lab| self.contains(Kind::Story, lab, "")) && knows_cards
    }

    /// Returns the lab or lesson that the student used last or, if that is finished, the next unfinished part of the
    /// course. Falls back to the daily cards, and returns `None` if the student has done nothing yet. An unread lesson
    /// comes before its topic's cards, and the cards are passed once each has been tried.
    pub fn resume_point(&self, progress: &Progress) -> Option<ResumePoint> {
        let path: Vec<Route> = course_path::steps().collect();
        let now = if browser::IS_BROWSER { browser::now_ms() as u64 } else { u64::MAX };
        // An entry from a clock that was ahead ranks last, or it would hold "Continue" in place until its time.
        let place =
            |entry: &Entry| Some((entry.at <= now, entry.at, path.iter().position(|route| is_about(entry, route))?));
        let latest = self.entries.iter().filter_map(place).max();

        if let Some((_, _, start)) = latest {
            let mut onward = path[start..].iter().chain(&path[..start]);
            if let Some(unfinished) = onward.find_map(|route| self.resume_at(route, progress)) {
                return Some(unfinished);
            }
        }

        if latest.is_none() && progress.reviews().is_empty() {
            return None;
        }
        Some(ResumePoint::new(Route::Study, None, "Today’s cards", "Keep up your revision".to_owned()))
    }

    /// Returns where to resume a part of the course, or `None` if it is finished.
    fn resume_at(&self, route: &Route, progress: &Progress) -> Option<ResumePoint> {
        match *route {
            Route::Topic(topic) => self.resume_lesson(topic),
            Route::Lab(lab) => self.resume_lab(lab),
            Route::TopicCards(topic) => self.resume_cards(topic, progress),
            _ => None,
        }
    }

    fn resume_lesson(&self, topic: &'static Topic) -> Option<ResumePoint> {
        if self.has_read(topic) {
            return None;
        }

        let is_started = self.contains(Kind::Reading, topic.id, "");
        let note = if is_started { "You were reading this lesson" } else { "Next lesson" };
        Some(ResumePoint::new(Route::Topic(topic), Some(topic), topic.title, note.to_owned()))
    }

    fn resume_lab(&self, lab: &'static Lab) -> Option<ResumePoint> {
        let done = self.lab(lab);
        if done.is_finished {
            return None;
        }

        let note = match done.step {
            Some(step) => format!("You stopped at step {step} of {}", done.n_steps),
            None => "Next lab".to_owned(),
        };
        let point = ResumePoint::new(Route::Lab(lab), content::topic_of_lab(lab.id), lab.title, note);
        Some(ResumePoint { lab: Some(lab), query: done.query(), ..point })
    }

    fn resume_cards(&self, topic: &'static Topic, progress: &Progress) -> Option<ResumePoint> {
        let route = Route::TopicCards(topic);

        // The cards test the topic's stories and its lesson, which the student may have skipped.
        let earlier = course_path::steps_of(topic).take_while(|step| *step != route);
        for step in earlier {
            if let Some(skipped) = self.resume_at(&step, progress) {
                return Some(skipped);
            }
        }

        // Knowing a card takes days of reviews, so the course moves on once each has been tried.
        let cards = content::essential_cards(topic);
        let masteries = progress.masteries(cards);
        let first_new = masteries.iter().position(|mastery| *mastery == Mastery::New)?;

        let note = match masteries.iter().filter(|mastery| **mastery != Mastery::New).count() {
            0 => format!("Next: {} cards", cards.len()),
            n_tried => format!("You have tried {n_tried} of {} cards", cards.len()),
        };
        let point = ResumePoint::new(route, Some(topic), topic.title, note);
        Some(ResumePoint { query: format!("card={}", cards[first_new]), ..point })
    }
}

fn is_about(entry: &Entry, route: &Route) -> bool {
    let is_lesson = matches!(entry.kind, Kind::Reading | Kind::Lesson);
    let is_result = matches!(entry.kind, Kind::Right | Kind::Wrong);
    match route {
        Route::Topic(topic) => is_lesson && topic.id == entry.subject,
        Route::Lab(lab) => !is_lesson && !is_result && lab.id == entry.subject,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::activity;

    /// Returns the URL that "Continue" opens after this activity and one answer to each of `cards`.
    fn resumes_at(entries: &str, cards: &[&str]) -> Option<String> {
        let reviews: String = cards.iter().map(|card| format!("{card},1,good,choice,,0\n")).collect();
        let (progress, _) = Progress::parse(&format!("faultline-progress,2\n{reviews}")).expect("a review log");
        activity(entries).resume_point(&progress).map(|point| format!("{}?{}", point.route.path(), point.query))
    }

    /// Returns the URL of the page that follows `path` in the course.
    fn after(path: &str) -> String {
        format!("{}?", course_path::next(&Route::parse(path)).expect("a later page").path())
    }

    #[test]
    fn continue_opens_the_latest_place_or_the_next_unfinished_one() {
        for (entries, expected) in [
            ("step,quorum,3,2 step,cap,2,1", "labs/quorum/?step=3"),
            ("step,quorum,3,1 reading,cap,,2", "topics/cap/?"),
            ("step,cap,2,1 lesson,cap,,2", "labs/cap/?step=2"),
            ("story,quorum,,1 step,quorum,2,2", after("labs/quorum/").as_str()),
            ("step,cap,2,1 step,removed,2,2", "labs/cap/?step=2"),
        ] {
            assert_eq!(resumes_at(entries, &[]).as_deref(), Some(expected), "{entries}");
        }
    }

    #[test]
    fn continue_leads_through_an_unread_lesson_and_its_cards_to_the_next_topic() {
        let cards = content::essential_cards(content::topic("cap").expect("a topic"));
        let labs = content::topic("cap").expect("a topic").labs;
        let finished = labs.iter().map(|lab| format!("story,{lab},,1")).collect::<Vec<_>>().join(" ");
        assert_eq!(resumes_at(&finished, &[]).as_deref(), Some("topics/cap/?"));
        let finished = format!("lesson,cap,,1 {finished}");
        assert_eq!(resumes_at(&finished, &cards[..10]), Some(format!("cards/cap/?card={}", cards[10])));
        assert_eq!(resumes_at(&finished, cards), Some(after("cards/cap/")));
    }

    #[test]
    fn a_topic_is_finished_by_its_essential_cards_or_by_its_released_cards() {
        let released: Vec<&str> = include_str!("../../../../../tests/saved/cards.txt").lines().collect();
        for topic in content::published_topics() {
            let stories: String = topic.labs.iter().map(|lab| format!(" story,{lab},,1")).collect();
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
    fn answers_alone_lead_to_the_daily_cards() {
        assert_eq!(resumes_at("", &[]), None);
        assert_eq!(resumes_at("", &["any-card"]).as_deref(), Some("study/?"));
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

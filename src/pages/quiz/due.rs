//! Decides which topics the student is studying, and builds the schedule that every page of the quiz shares.

use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::course_path::{CORE_LABS, in_course_order};
use faultline_study::decks::DecksHandle;
use faultline_study::progress::activity::{Activity, use_activity};
use faultline_study::progress::{Mastery, Progress, StorageStatus, use_progress};
use faultline_study::scheduler::{DailyPlan, LocalTime, Schedule, interleave};
use yew::prelude::*;

use super::deck_topics::use_deck_topics;

/// The topics that cards come from.
#[derive(Clone, PartialEq)]
pub struct StudyScope {
    /// The built-in topics and the user's decks. Cards that have been started are reviewed in any of them.
    pub all_topics: Vec<&'static Topic>,
    /// The topics of new cards, problems and exams, in course order.
    pub active: Vec<&'static Topic>,
    /// The labs whose stories' cards come first.
    first_labs: Vec<&'static Lab>,
    /// The only topic to ask, if any.
    only: Option<&'static Topic>,
    /// Whether the saved answers and decks have been read.
    pub is_loaded: bool,
}

#[hook]
pub fn use_study_scope() -> StudyScope {
    let decks = use_deck_topics();
    use_scope(decks)
}

/// Like [`use_study_scope`], for a page that changes the decks and so has their handle.
#[hook]
pub fn use_study_scope_with(decks: &DecksHandle) -> StudyScope {
    use_scope((decks.status != StorageStatus::NotLoaded).then(|| decks.topics.clone()))
}

/// `decks` is `None` until they have been read.
#[hook]
fn use_scope(decks: Option<Vec<&'static Topic>>) -> StudyScope {
    let handle = use_progress();
    let activity = use_activity();
    let is_loaded = handle.status != StorageStatus::NotLoaded && decks.is_some();
    let all_topics = content::published_topics_with(&decks.unwrap_or_default());
    StudyScope { is_loaded, ..StudyScope::new(all_topics, &handle.selected_topics, &activity, &handle.progress) }
}

impl StudyScope {
    /// Uses the selected topics. Until some are selected, it uses those whose lesson or story the student has finished,
    /// or else those of the core labs. A plan for an exam without topics covers all of them.
    pub(super) fn new(
        all_topics: Vec<&'static Topic>,
        selected_ids: &[String],
        activity: &Activity,
        progress: &Progress,
    ) -> StudyScope {
        let finished: Vec<&'static Lab> = content::LABS.iter().filter(|lab| activity.lab(lab).is_finished).collect();
        let core = CORE_LABS.map(|(lab, _)| lab);
        let has_any = |topic: &Topic, labs: &[&Lab]| labs.iter().any(|lab| topic.labs.contains(&lab.id));

        // The first rule that any topic meets decides.
        let rules: [&dyn Fn(&Topic) -> bool; 4] = [
            &|topic| selected_ids.iter().any(|id| id == topic.id),
            &|_| progress.settings.exam.is_some(),
            &|topic| activity.has_read(topic) || has_any(topic, &finished),
            &|topic| has_any(topic, &core),
        ];
        let listed = in_course_order(&all_topics);
        let mut choices =
            rules.iter().map(|rule| listed.iter().copied().filter(|topic| rule(topic)).collect::<Vec<_>>());
        let active = choices.find(|topics| !topics.is_empty()).unwrap_or_default();

        let unfinished_core = core.into_iter().filter(|lab| !finished.contains(lab));
        let first_labs = finished.iter().copied().chain(unfinished_core).collect();
        StudyScope { all_topics, active, first_labs, only: None, is_loaded: true }
    }

    /// Returns the active topics in the order of `all_topics`, as an exam's config lists them.
    pub(super) fn exam_topics(&self) -> Vec<&'static Topic> {
        self.all_topics.iter().copied().filter(|topic| self.active.contains(topic)).collect()
    }

    /// Limits all cards to one topic, even if it is not among the selected ones.
    #[must_use]
    pub fn limited_to(mut self, topic: Option<&'static Topic>) -> StudyScope {
        self.active.extend(topic.filter(|topic| !self.active.contains(topic)));
        StudyScope { only: topic, ..self }
    }

    fn includes(&self, card: &str) -> bool {
        let Some(topic) = self.only else { return true };
        let is_studied_here =
            || content::essential_cards(topic).contains(&card) || content::extra_cards(topic).contains(&card);
        content::topic_has_card(topic, card) || is_studied_here()
    }

    /// Returns the cards of every topic.
    pub fn all_cards(&self) -> Vec<&'static str> {
        let cards = self.all_topics.iter().flat_map(|topic| content::card_ids(topic.id));
        cards.copied().filter(|id| self.includes(id)).collect()
    }

    /// Returns the cards of the active topics, in the order in which they are introduced: essential ones first.
    pub fn teaching_order(&self) -> Vec<&'static str> {
        let essential = self.interleaved(content::essential_cards);
        let extra = self.interleaved(content::extra_cards);
        essential.into_iter().chain(extra).filter(|id| self.includes(id)).collect()
    }

    /// Takes the active topics in turn.
    fn interleaved(&self, cards_of: fn(&Topic) -> &'static [&'static str]) -> Vec<&'static str> {
        let topics: Vec<_> = self.active.iter().map(|topic| self.story_cards_first(topic, cards_of(topic))).collect();
        interleave(&topics.iter().map(Vec::as_slice).collect::<Vec<_>>())
    }

    /// Starts a topic's `cards` with those that follow its stories, which need no lesson.
    fn story_cards_first(&self, topic: &Topic, cards: &[&'static str]) -> Vec<&'static str> {
        let labs = self.first_labs.iter().filter(|lab| topic.labs.contains(&lab.id));
        let mut ordered: Vec<&'static str> = labs.flat_map(|lab| lab.story_cards()).copied().collect();
        ordered.retain(|id| cards.contains(id));

        let others: Vec<_> = cards.iter().filter(|id| !ordered.contains(id)).collect();
        ordered.extend(others);
        ordered
    }

    /// Builds the schedule at `now`. It introduces the essential cards, and reviews every card that has been started.
    pub fn schedule(&self, progress: &Progress, now: LocalTime) -> Schedule<'static> {
        let planned = self.interleaved(content::essential_cards);
        let mut sorted = planned.clone();
        sorted.sort_unstable();
        let all = self.all_topics.iter().flat_map(|topic| content::card_ids(topic.id)).copied();
        let others: Vec<&str> = all.filter(|id| sorted.binary_search(id).is_err()).collect();

        let masteries = progress.masteries(&others);
        let seen = others.iter().zip(masteries).filter(|(_, mastery)| *mastery != Mastery::New).map(|(id, _)| *id);
        Schedule::with_reviews(planned, &seen.collect::<Vec<_>>(), progress, now)
    }

    /// Returns the queue for the day of `now`.
    pub fn plan(&self, progress: &Progress, now: LocalTime) -> DailyPlan<'static> {
        self.schedule(progress, now).plan(|id| self.includes(id))
    }
}

#[cfg(test)]
mod tests {
    use faultline_study::progress::{Review, StudySettings};
    use faultline_study::scheduler::Day;
    use faultline_study::testing::activity;

    use super::*;

    const NOW: LocalTime = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };

    fn scope(selected_ids: &[String], activity: &Activity, progress: &Progress) -> StudyScope {
        StudyScope::new(content::published_topics().collect(), selected_ids, activity, progress)
    }

    fn essential(topic: &str) -> &'static [&'static str] {
        content::essential_cards(content::topic(topic).expect("a topic"))
    }

    fn topics(selected_ids: &[&str], activity: &Activity, progress: &Progress) -> Vec<&'static str> {
        let selected_ids: Vec<String> = selected_ids.iter().map(|id| (*id).to_owned()).collect();
        let queue = scope(&selected_ids, activity, progress).plan(progress, NOW).queue;
        let mut topics: Vec<&str> =
            queue.iter().filter_map(|id| content::topic_of_card(id)).map(|topic| topic.id).collect();
        topics.dedup();
        topics
    }

    #[test]
    fn new_cards_are_interleaved_from_selected_topics_only() {
        let (nothing, mut progress) = (Activity::default(), Progress::default());
        assert_eq!(topics(&["cap", "quorums"], &nothing, &progress), ["quorums", "cap", "quorums", "cap"]);
        // A card seen in another topic is still reviewed when due.
        let card = essential("sharding")[0];
        progress.merge(&[Review::parse(&format!("{card},1763700000000,again,choice,,0")).expect("a review")]);
        assert_eq!(topics(&["cap"], &nothing, &progress), ["sharding", "cap"]);
    }

    #[test]
    fn the_first_round_follows_the_stories_that_were_finished() {
        let (nothing, progress) = (Activity::default(), Progress::default());
        for selected_ids in [&[][..], &["no-such"]] {
            assert_eq!(topics(selected_ids, &nothing, &progress), ["reliability", "quorums", "cap", "reliability"]);
        }
        let after_raft = activity("story,raft,,1");
        assert_eq!(topics(&[], &after_raft, &progress), ["consensus"]);
        let queue = scope(&[], &after_raft, &progress).plan(&progress, NOW).queue;
        let mut of_story = content::rows::RAFT.story_cards().to_vec();
        of_story.retain(|id| essential("consensus").contains(id));
        assert!(of_story.len() >= 3);
        assert_eq!(queue[..of_story.len()], of_story);
    }

    #[test]
    fn every_started_card_is_reviewed_but_only_essential_ones_are_introduced() {
        let selected = ["fault-tolerance".to_owned()];
        let extra = content::extra_cards(content::topic(&selected[0]).expect("a topic"))[0];
        for card in [extra, "failure-most-frequent", "explain-k8s-node-crash"] {
            let mut progress = Progress::default();
            progress.settings.new_per_day = 100;
            progress.merge(&[Review::parse(&format!("{card},1763700000000,again,choice,,0")).expect("a review")]);
            let queue = scope(&selected, &Activity::default(), &progress).plan(&progress, NOW).queue;
            assert_eq!(queue, [&[card], essential(&selected[0])].concat());
        }
    }

    #[test]
    fn a_plan_without_topics_still_covers_all_of_them() {
        let progress =
            Progress::from_settings(StudySettings { at: 1, exam: Some(Day(30_000)), ..StudySettings::default() });
        assert_eq!(scope(&[], &Activity::default(), &progress).active.len(), content::published_topics().count());
    }

    #[test]
    fn a_chosen_topic_supplies_new_cards_even_if_not_selected() {
        let progress = Progress::default();
        let plan =
            scope(&[], &Activity::default(), &progress).limited_to(content::topic("sharding")).plan(&progress, NOW);
        assert_eq!(plan.queue, essential("sharding")[..10]);
    }

    #[test]
    fn a_card_of_another_topic_does_not_use_up_the_quota() {
        let (card, mut progress) = (essential("sharding")[0], Progress::default());
        progress.merge(&[Review::parse(&format!("{card},{},again,choice,,0", NOW.at - 1)).expect("a review")]);
        let n_started = |topic: &str| {
            scope(&[topic.to_owned()], &Activity::default(), &progress).schedule(&progress, NOW).n_started()
        };
        assert_eq!(["cap", "sharding"].map(n_started), [0, 1]);
    }
}

//! Decides which topics the student is studying, and builds the schedule that every page of the quiz shares.

use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::course_path::{CORE_LABS, in_course_order};
use faultline_study::decks::DecksHandle;
use faultline_study::progress::activity::{Activity, Kind, use_activity};
use faultline_study::progress::{Mastery, Progress, StorageStatus, use_progress};
use faultline_study::scheduler::{DailyPlan, LocalTime, Schedule, interleave};
use yew::prelude::*;

use super::deck_topics::use_deck_topics;

/// The latest position of a topic's first Explain card, from 0.
const EXPLAIN_POSITION: usize = 2;

/// The topics that cards come from.
#[derive(Clone, PartialEq)]
pub struct StudyScope {
    /// The built-in topics and the user's decks. Cards that have been started are reviewed in any of them.
    pub all_topics: Vec<&'static Topic>,
    /// The topics of new cards, problems and exams, in course order.
    pub active: Vec<&'static Topic>,
    /// Whether the student has selected them. Otherwise they follow the stories and lessons that are finished.
    pub is_chosen: bool,
    /// Those of the active topics whose cards come first, because they have been taught.
    taught: Vec<&'static Topic>,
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

/// Returns whether the student has finished a topic's first story or its lesson. Their own notes need neither.
pub fn is_taught(topic: &Topic, activity: &Activity) -> bool {
    let has_played = topic.labs.first().is_some_and(|lab| activity.contains(Kind::Story, lab, ""));
    has_played || activity.has_read(topic) || content::is_user_topic(topic)
}

impl StudyScope {
    /// Uses the selected topics. Until some are selected, it uses the core topics, those that have been taught and the
    /// student's decks. A plan for an exam without topics covers all of them.
    pub(super) fn new(
        all_topics: Vec<&'static Topic>,
        selected_ids: &[String],
        activity: &Activity,
        progress: &Progress,
    ) -> StudyScope {
        let is_selected = |topic: &Topic| selected_ids.iter().any(|id| id == topic.id);
        let is_core = |topic: &Topic| CORE_LABS.iter().any(|lab| topic.labs.contains(&lab.id));
        let is_chosen = all_topics.iter().any(|topic| is_selected(topic));

        let mut active = in_course_order(&all_topics);
        if is_chosen {
            active.retain(|topic| is_selected(topic));
        } else if progress.settings.exam.is_none() {
            active.retain(|topic| is_core(topic) || is_taught(topic, activity));
        }

        let taught = active.iter().copied().filter(|topic| is_taught(topic, activity)).collect();
        let first_labs = content::LABS.iter().filter(|lab| activity.lab(lab).is_finished || CORE_LABS.contains(lab));
        StudyScope {
            all_topics,
            active,
            is_chosen,
            taught,
            first_labs: first_labs.collect(),
            only: None,
            is_loaded: true,
        }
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

    /// Takes the taught topics in turn, and then the others.
    fn interleaved(&self, cards_of: fn(&Topic) -> &'static [&'static str]) -> Vec<&'static str> {
        let (taught, others): (Vec<&Topic>, Vec<&Topic>) = self.active.iter().partition(|it| self.taught.contains(it));
        let in_turn = |topics: Vec<&Topic>| {
            let lists: Vec<_> = topics.iter().map(|topic| self.story_cards_first(topic, cards_of(topic))).collect();
            interleave(&lists.iter().map(Vec::as_slice).collect::<Vec<_>>())
        };
        [in_turn(taught), in_turn(others)].concat()
    }

    /// Starts a topic's `cards` with those that follow its stories, which need no lesson. An Explain card is among the
    /// first, because an exam asks in writing.
    fn story_cards_first(&self, topic: &Topic, cards: &[&'static str]) -> Vec<&'static str> {
        let labs = self.first_labs.iter().filter(|lab| topic.labs.contains(&lab.id));
        let mut ordered: Vec<&'static str> = labs.flat_map(|lab| lab.story_cards()).copied().collect();
        ordered.retain(|id| cards.contains(id));

        let others: Vec<_> = cards.iter().filter(|id| !ordered.contains(id)).collect();
        ordered.extend(others);

        let first_explain = ordered.iter().position(|id| content::explain_cards(topic).contains(id));
        if let Some(at) = first_explain.filter(|at| *at > EXPLAIN_POSITION) {
            ordered[EXPLAIN_POSITION..=at].rotate_right(1);
        }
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
            assert_eq!(topics(selected_ids, &nothing, &progress), ["quorums", "cap", "reliability", "quorums"]);
        }
        let after_raft = activity("story,raft,,1");
        assert_eq!(topics(&[], &after_raft, &progress), ["consensus"]);
        let mut queue = scope(&[], &after_raft, &progress).plan(&progress, NOW).queue;
        let mut of_story = content::rows::RAFT.story_cards().to_vec();
        of_story.retain(|id| essential("consensus").contains(id));
        assert!(of_story.len() >= 3);
        assert_eq!(queue.remove(EXPLAIN_POSITION), content::explain_cards(content::topic("consensus").unwrap())[0]);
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

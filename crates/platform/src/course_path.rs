//! The order of the course, which the home page, Labs, Course and the plan all follow.
//!
//! The parts in `content/topics.toml` give it. That of its topic rows differs, because exam links depend on it.

use crate::content::{self, Lab, PARTS, Part, Topic, rows};

/// The labs of the first part, "Start here".
pub const CORE_LABS: [&Lab; 3] = [&rows::QUORUM, &rows::CAP, &rows::AVAILABILITY];

/// A lab that needs a later topic's story, and the id of that topic.
const POSTPONED: (&Lab, &str) = (&rows::FAMILIES, "multi-leader");

/// Returns a part's published topics in course order.
pub fn topics_in(part: &'static Part) -> impl Iterator<Item = &'static Topic> {
    part.topics.iter().filter_map(|id| content::topic(id)).filter(|topic| topic.is_published)
}

/// Returns the published topics in course order.
pub fn topics() -> impl Iterator<Item = &'static Topic> {
    PARTS.iter().flat_map(topics_in)
}

/// Sorts topics as the course does, followed by the user's own decks.
pub fn in_course_order(given: &[&'static Topic]) -> Vec<&'static Topic> {
    let own = given.iter().copied().filter(|topic| content::is_user_topic(topic));
    topics().filter(|topic| given.contains(topic)).chain(own).collect()
}

/// Returns a topic's labs in course order.
pub fn labs_of(topic: &'static Topic) -> impl Iterator<Item = &'static Lab> {
    topic.labs.iter().filter_map(|id| content::lab(id))
}

/// Returns the labs that the course visits with a topic.
pub fn labs_at(topic: &'static Topic) -> impl Iterator<Item = &'static Lab> {
    let (postponed, until) = POSTPONED;
    labs_of(topic).filter(move |lab| *lab != postponed).chain((topic.id == until).then_some(postponed))
}

/// Returns all labs in course order.
pub fn labs() -> impl Iterator<Item = &'static Lab> {
    topics().flat_map(labs_at)
}

/// Returns the lab whose story comes after `current`, skipping those that `is_finished`. A student may start with any
/// core lab, so these come first while one is left.
pub fn next_lab(current: Option<&Lab>, is_finished: impl Fn(&Lab) -> bool) -> Option<&'static Lab> {
    let is_open = |lab: &&Lab| Some(*lab) != current && !is_finished(lab);
    let is_past_core = current.is_some_and(|lab| !CORE_LABS.contains(&lab));

    let later = labs().skip_while(|lab| is_past_core && Some(*lab) != current);
    later.chain(labs()).find(is_open)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_core_topics_come_first_and_then_replication_and_sharding() {
        let ids: Vec<&str> = labs().map(|lab| lab.id).take(10).collect();
        assert_eq!(
            ids.join(" "),
            "quorum cap availability single_leader replication_log multi_leader families placement rebalancing store"
        );
        assert!(topics_in(&PARTS[0]).flat_map(labs_at).eq(CORE_LABS));
    }

    #[test]
    fn following_next_from_any_lab_visits_every_other_lab_once() {
        for start in content::LABS {
            let mut finished = vec![start];
            while let Some(next) = next_lab(finished.last().copied(), |lab| finished.contains(&lab)) {
                assert!(!finished.contains(&next), "{} after {}", next.id, start.id);
                finished.push(next);
            }
            assert_eq!(finished.len(), content::LABS.len());
        }
    }

    #[test]
    fn the_last_core_story_leads_on_to_replication() {
        let next = |current, finished: &str| next_lab(Some(current), |lab| finished.contains(lab.id)).unwrap().id;
        assert_eq!(next(&rows::AVAILABILITY, ""), "quorum");
        assert_eq!(next(&rows::AVAILABILITY, "quorum"), "cap");
        assert_eq!(next(&rows::AVAILABILITY, "quorum cap"), "single_leader");
        assert_eq!(next(&rows::PLACEMENT, ""), "rebalancing");
    }

    #[test]
    fn a_topic_with_one_lab_has_its_name() {
        for topic in topics().filter(|topic| topic.labs.len() == 1) {
            assert_eq!(Some(topic.title), labs_of(topic).next().map(|lab| lab.title));
        }
    }
}

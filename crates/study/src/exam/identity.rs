//! Tells which exam a link asks, so that attempts and reports are matched by an id.
//!
//! A homework's link names its id, which stays the same when the lecturer corrects it. Any other link gets an id from
//! its title and its choice of questions. The time limit is no part of either, so extra time changes nothing.

use faultline_model::units::prng::short_hash;
use faultline_platform::query::QueryParams;
use faultline_platform::query_values::choice_name;

use super::config::{ExamConfig, KINDS};

/// Returns the id of the exam that a query asks.
pub fn exam_id(query: &str) -> String {
    let (config, _) = ExamConfig::from_query(query, &[]);
    if !config.homework_id.is_empty() {
        return config.homework_id;
    }

    // Released homework and its reports are known by this hash, so it must never change.
    short_hash(&format!("{}\n{}", config.title, selection(query)))
}

/// Returns whether two queries list or draw the same questions.
pub(super) fn selects_same_questions(one: &str, other: &str) -> bool {
    selection(one) == selection(other)
}

/// Spells the settings that determine the questions, in one way however the query spells them.
fn selection(query: &str) -> String {
    let (config, _) = ExamConfig::from_query(query, &[]);
    if !config.chosen.is_empty() {
        return format!("{} {}", config.seed, config.chosen.join(","));
    }

    // Read as text, because a deck need not be in this browser.
    let topics = QueryParams::parse(query).take_text("topics").unwrap_or_default();
    let mut topics: Vec<&str> = topics.split(',').collect();
    topics.sort_unstable();

    let kinds = choice_name(config.kinds, KINDS);
    format!("{} {} {kinds} {} {}", config.seed, config.n, config.edition, topics.join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    const RELEASED: &str = "seed=7&n=1&minutes=20&topics=reliability&edition=4&questions=number-parallel&title=Week+3";

    #[test]
    fn a_released_link_keeps_its_id_with_any_time_limit() {
        expect_test::expect!["s72mg03"].assert_eq(&exam_id(RELEASED));
        assert_eq!(exam_id(&RELEASED.replace("minutes=20", "minutes=none")), exam_id(RELEASED));
    }

    #[test]
    fn released_links_with_other_questions_or_another_title_are_other_exams() {
        for (from, to) in [("number-parallel", "number-series"), ("Week+3", "Week+4"), ("seed=7", "seed=8")] {
            assert_ne!(exam_id(&RELEASED.replace(from, to)), exam_id(RELEASED), "{to}");
        }
        assert_ne!(exam_id("seed=7&topics=own-a"), exam_id("seed=7&topics=own-b"));
        assert_eq!(exam_id("seed=7&topics=cap,quorums"), exam_id("topics=quorums,cap&seed=7&n=20"));
    }

    #[test]
    fn a_named_id_outlasts_any_correction() {
        assert_eq!(exam_id(&format!("{RELEASED}&homework=abc")), "abc");
        assert_eq!(exam_id("seed=8&questions=other&title=Other&homework=abc"), "abc");
    }
}

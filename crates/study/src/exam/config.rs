//! An exam's configuration and its query string: seed, number of questions, time limit and topics.
//!
//! ```text
//! exam/?seed=7&n=20&minutes=15&topics=cap,quorums
//! exam/?seed=7&n=2&minutes=none&topics=cap&questions=number-majority,problem-healing&title=Week+3&homework=r2q5cz9
//! ```

use faultline_platform::content::{self, CARD_EDITION, CardKind, LISTING_EDITION, Topic};
use faultline_platform::query::{self, QueryParams, QueryWarning, truncate};
use faultline_platform::query_values::{Choices, choice_name, parse_count, parse_seed, take_choice};

use super::askable::Askable;
use crate::decks::{PREFIX as OWN_PREFIX, printable};
use crate::question::QuestionKind;

/// Filter on the kind of card that an exam asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuestionFilter {
    All,
    /// Only cards that ask for the outcome of a run.
    Predictions,
    /// Only cards that ask for a number, and problems in several parts.
    Calculations,
}

pub const KINDS: Choices<QuestionFilter> = &[
    ("all", QuestionFilter::All),
    ("predict", QuestionFilter::Predictions),
    ("calculate", QuestionFilter::Calculations),
];
/// The value of `minutes` for an exam without a time limit.
const NO_LIMIT: &str = "none";
const DEFAULT_MINUTES: u8 = 20;
const HOMEWORK_ID_MAX: usize = 20;
const NUMBERS: Choices<bool> = &[("same", false), ("own", true)];

/// A query with a seed and no `topics` means this many of the first built-in topics. It must never change, because
/// released URLs and saved exams rely on it. So new topics go at the end of `content/topics.toml`.
const N_IMPLIED_TOPICS: usize = 15;

/// Everything that determines an exam, apart from the cards themselves.
#[derive(Debug, Clone, PartialEq)]
pub struct ExamConfig {
    pub seed: u64,
    /// Number of questions, from 1 to [`ExamConfig::N_MAX`]. The exam is shorter if the topics have too few.
    pub n: u8,
    /// Time limit, from 1 to [`ExamConfig::MINUTES_MAX`], if there is one.
    pub minutes: Option<u8>,
    /// The topics to sample from. The default is all built-in topics and no user decks, so that everyone with the URL
    /// gets the same exam.
    pub topics: Vec<&'static Topic>,
    pub kinds: QuestionFilter,
    /// The latest edition of the cards that it draws from.
    pub edition: u8,
    /// Whether each attempt draws its own numbers for the calculations.
    pub has_own_numbers: bool,
    /// The ids of the cards and problems to ask, in order. If there are none, the questions are drawn.
    pub chosen: Vec<String>,
    /// The ids of the cards that follow them, and are answered in writing.
    pub written: Vec<String>,
    /// The title that a lecturer has given it, or nothing.
    pub title: String,
    /// The id that a lecturer's course has given it, or nothing. See [`exam_id`](super::exam_id).
    pub homework_id: String,
    /// When the lecturer last changed its questions, in Unix milliseconds, or 0. It tells which of two links is newer.
    pub revised_at: u64,
}

impl ExamConfig {
    /// Returns whether a topic is one of the user's own decks, which only a course's exam link carries.
    pub fn has_own_deck(&self) -> bool {
        self.topics.iter().any(|topic| topic.id.starts_with(OWN_PREFIX))
    }

    pub const N_MAX: u8 = 100;
    pub const MINUTES_MAX: u8 = 240;
    pub const TITLE_MAX: usize = 80;
    const KEYS: [&str; 12] = [
        "seed",
        "n",
        "minutes",
        "topics",
        "kinds",
        "edition",
        "numbers",
        "questions",
        "written",
        "title",
        "homework",
        "revised",
    ];

    /// Returns whether a lecturer has set it, and so expects its report.
    pub fn is_homework(&self) -> bool {
        !self.title.is_empty()
    }

    /// Returns whether a part of a problem earns marks for its work. Otherwise it earns one, as in a gradebook, which
    /// counts right answers.
    pub fn weighs_parts(&self) -> bool {
        self.edition >= LISTING_EDITION && !self.is_homework()
    }

    /// Returns the page's heading.
    pub fn name(&self) -> &str {
        if self.is_homework() { &self.title } else { "Mock exam" }
    }

    /// Parses a query, which may refer to any of `all_topics`.
    pub fn from_query(query: &str, all_topics: &[&'static Topic]) -> (ExamConfig, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let mut default = ExamConfig::default();
        if ExamConfig::has_seed(query) {
            default.topics.truncate(N_IMPLIED_TOPICS);
        }
        let config = ExamConfig {
            seed: params.take("seed", default.seed, parse_seed),
            n: params.take("n", default.n, |text| parse_count(text, 1, ExamConfig::N_MAX)),
            minutes: take_minutes(&mut params),
            topics: take_topics(&mut params, all_topics, &default.topics),
            kinds: take_choice(&mut params, "kinds", default.kinds, KINDS),
            edition: take_edition(&mut params, ExamConfig::has_seed(query)),
            has_own_numbers: take_choice(&mut params, "numbers", false, NUMBERS),
            chosen: take_ids(&mut params, "questions"),
            written: take_ids(&mut params, "written"),
            title: printable(&params.take_text("title").unwrap_or_default())
                .chars()
                .take(ExamConfig::TITLE_MAX)
                .collect(),
            homework_id: take_homework_id(&mut params),
            revised_at: params.take("revised", 0, parse_seed),
        };
        (config, params.finish(&ExamConfig::KEYS))
    }

    /// Serialises the config. Seed, size and time are written even if they equal the defaults, because defaults may
    /// change and a shared exam must not.
    pub fn to_query(&self) -> String {
        self.to_query_about(&self.topics.iter().map(|topic| topic.id.to_owned()).collect::<Vec<_>>())
    }

    /// Like [`Self::to_query`], for the topics with these ids in place of the config's own.
    pub fn to_query_about(&self, ids: &[String]) -> String {
        let implied = content::published_topics().take(N_IMPLIED_TOPICS).map(|topic| topic.id);
        let mut pairs = self.pairs((!implied.eq(ids)).then(|| ("topics", ids.join(","))));
        pairs.extend(edition_param(self.edition));
        pairs.extend((!self.chosen.is_empty()).then(|| ("questions", self.chosen.join(","))));
        pairs.extend((!self.written.is_empty()).then(|| ("written", self.written.join(","))));
        pairs.extend(self.is_homework().then(|| ("title", self.title.clone())));
        if self.revised_at > 0 {
            pairs.push(("revised", self.revised_at.to_string()));
        }
        if !self.homework_id.is_empty() {
            pairs.push(("homework", self.homework_id.clone()));
        }
        query::write(&pairs)
    }

    fn pairs(&self, topics: Option<(&'static str, String)>) -> Vec<(&'static str, String)> {
        let minutes = self.minutes.map_or(NO_LIMIT.to_owned(), |minutes| minutes.to_string());
        let mut pairs = vec![("seed", self.seed.to_string()), ("n", self.n.to_string()), ("minutes", minutes)];
        pairs.extend(topics);
        if self.kinds != QuestionFilter::All {
            pairs.push(("kinds", choice_name(self.kinds, KINDS).to_owned()));
        }
        pairs.extend(self.has_own_numbers.then(|| ("numbers", choice_name(true, NUMBERS).to_owned())));
        pairs
    }

    /// Returns whether a query identifies one exam. Without a seed, each visit gets a different one.
    pub fn has_seed(query: &str) -> bool {
        QueryParams::parse(query).take_text("seed").is_some()
    }

    /// Returns the query without the seed, for a similar exam with different questions.
    pub fn to_unseeded_query(&self) -> String {
        query::write(&self.pairs(topics_param(&self.topics))[1..])
    }

    /// Returns whether a question passes the filter, and is in the exam's edition.
    pub(super) fn is_eligible(&self, question: Askable) -> bool {
        let card = if let Askable::Card(_, card) = question { Some(card) } else { None };
        let is_wanted = match self.kinds {
            QuestionFilter::All => true,
            QuestionFilter::Predictions => card.is_some_and(|card| matches!(card.kind, CardKind::Predict(_))),
            QuestionFilter::Calculations => question.is_worked(),
        };
        let can_be_asked = match question {
            Askable::Card(_, card) => {
                content::is_in_edition(card, self.edition) && QuestionKind::from_card(card, self.seed).is_some()
            }
            Askable::Problem(kind) => kind.is_in_edition(self.edition),
        };
        is_wanted && can_be_asked
    }

    /// Returns the time limit in milliseconds, or `u64::MAX` if there is none.
    pub fn limit_ms(&self) -> u64 {
        self.minutes.map_or(u64::MAX, |minutes| u64::from(minutes) * 60_000)
    }
}

impl Default for ExamConfig {
    fn default() -> ExamConfig {
        ExamConfig {
            seed: 1,
            n: 20,
            minutes: Some(DEFAULT_MINUTES),
            topics: content::published_topics().collect(),
            kinds: QuestionFilter::All,
            edition: CARD_EDITION,
            has_own_numbers: false,
            chosen: Vec::new(),
            written: Vec::new(),
            title: String::new(),
            homework_id: String::new(),
            revised_at: 0,
        }
    }
}

fn take_minutes(params: &mut QueryParams) -> Option<u8> {
    let parse = |text: &str| if text == NO_LIMIT { Ok(0) } else { parse_count(text, 1, ExamConfig::MINUTES_MAX) };
    Some(params.take("minutes", DEFAULT_MINUTES, parse)).filter(|minutes| *minutes > 0)
}

/// Consumes a parameter that lists questions. An id that is repeated counts once.
fn take_ids(params: &mut QueryParams, key: &'static str) -> Vec<String> {
    let text = params.take_text(key).unwrap_or_default();
    let mut ids: Vec<String> = Vec::new();
    for id in text.split(',').map(str::trim).filter(|id| !id.is_empty()) {
        if ids.len() == usize::from(ExamConfig::N_MAX) {
            params.warn(key, format!("an exam has at most {}; the others were left out", ExamConfig::N_MAX));
            break;
        }
        if !ids.iter().any(|known| known == id) {
            ids.push(id.to_owned());
        }
    }
    ids
}

/// Consumes the `homework` parameter. Whatever a mail program has appended to the link is no part of the id.
fn take_homework_id(params: &mut QueryParams) -> String {
    let text = params.take_text("homework").unwrap_or_default();
    text.chars().take_while(char::is_ascii_alphanumeric).take(HOMEWORK_ID_MAX).collect()
}

/// Consumes the `edition` parameter. Without it, a link with a seed is from the first edition, and keeps its questions.
pub fn take_edition(params: &mut QueryParams, has_seed: bool) -> u8 {
    params.take("edition", if has_seed { 1 } else { CARD_EDITION }, |text| parse_count(text, 1, CARD_EDITION))
}

/// Returns the `edition` parameter of a link with a seed, if it needs one.
pub fn edition_param(edition: u8) -> Option<(&'static str, String)> {
    (edition > 1).then(|| ("edition", edition.to_string()))
}

/// Consumes the `topics` parameter and returns the topics in the order of `all_topics`, or `default` if it is absent.
pub fn take_topics(
    params: &mut QueryParams,
    all_topics: &[&'static Topic],
    default: &[&'static Topic],
) -> Vec<&'static Topic> {
    let Some(text) = params.take_text("topics") else { return default.to_vec() };
    let ids: Vec<&str> = text.split(',').filter(|id| !id.is_empty()).collect();
    for id in ids.iter().filter(|id| !all_topics.iter().any(|topic| topic.id == **id)) {
        let problem = match id.strip_prefix(OWN_PREFIX) {
            Some(deck) => format!(
                "the deck `{}` is not in this browser; ask the sender for the whole link, or open its file under “Your notes”",
                truncate(deck)
            ),
            None => format!("there is no topic `{}`; it was left out", truncate(id)),
        };
        params.warn("topics", problem);
    }
    all_topics.iter().copied().filter(|topic| ids.contains(&topic.id)).collect()
}

/// Returns the `topics` parameter, or `None` if `topics` is exactly the built-in set.
pub fn topics_param(topics: &[&'static Topic]) -> Option<(&'static str, String)> {
    let ids: Vec<&str> = topics.iter().map(|topic| topic.id).collect();
    (!content::published_topics().map(|topic| topic.id).eq(ids.iter().copied())).then(|| ("topics", ids.join(",")))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn known() -> Vec<&'static Topic> {
        content::published_topics().collect()
    }

    #[test]
    fn config_round_trips_through_its_query() {
        for query in [
            "",
            "seed=7&n=20&minutes=15&topics=cap,quorums",
            "n=1&minutes=240",
            "topics=",
            "kinds=predict&n=12",
            "minutes=none&questions=a,b&title=Week+3%3A+R+%2B+W&revised=1764000000000&homework=r2q5cz9",
        ] {
            let (config, warnings) = ExamConfig::from_query(query, &known());
            assert!(warnings.is_empty(), "{query}: {warnings:?}");
            assert_eq!(ExamConfig::from_query(&config.to_query(), &known()).0, config, "{query}");
        }
        let (config, _) = ExamConfig::from_query("topics=quorums,cap", &known());
        assert_eq!(config.to_query(), "seed=1&n=20&minutes=20&topics=quorums,cap&edition=6");
        assert_eq!(config.to_unseeded_query(), "n=20&minutes=20&topics=quorums,cap");
        assert_eq!([config.to_query(), config.to_unseeded_query()].map(|it| ExamConfig::has_seed(&it)), [true, false]);
    }

    #[test]
    fn a_released_seed_keeps_its_topics_and_a_new_exam_has_all() {
        let (released, _) = ExamConfig::from_query("seed=7&n=20&minutes=15", &known());
        let ids: Vec<&str> = released.topics.iter().map(|topic| topic.id).collect();
        assert_eq!(
            ids.join(" "),
            "reliability fault-tolerance single-leader multi-leader quorums cap sharding rebalancing consensus \
             membership traffic messaging durability operations scaling"
        );
        assert_eq!(released.to_query(), "seed=7&n=20&minutes=15");
        assert_eq!(ExamConfig::from_query(&released.to_unseeded_query(), &known()).0.topics, released.topics);
        assert_eq!(ExamConfig::from_query("n=20", &known()).0.topics, known());
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        let (config, warnings) =
            ExamConfig::from_query("seed=x&n=0&minutes=999&topics=cap,own-x&answers=yes", &known());
        assert_eq!((config.seed, config.n, config.minutes, config.topics.len()), (1, 20, Some(20), 1));
        let warnings: Vec<String> = warnings.iter().map(QueryWarning::to_string).collect();
        assert_eq!(warnings.len(), 5, "{warnings:?}");
        assert!(warnings[1].contains("expected a number from 1 to 100, not `0`; used 20 instead"), "{warnings:?}");
        assert!(warnings[3].contains("the deck `x` is not in this browser"), "{warnings:?}");
    }

    proptest! {
        #[test]
        fn any_query_round_trips(query in "(seed|n|minutes|topics|title|homework|questions|none|=|&|,|[0-9]|cap|\\PC){0,12}") {
            let (config, _) = ExamConfig::from_query(&query, &known());
            prop_assert_eq!(ExamConfig::from_query(&config.to_query(), &known()).0, config);
        }
    }
}

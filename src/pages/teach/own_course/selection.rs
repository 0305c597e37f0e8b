//! The teacher's card selection and its query string.
//!
//! ```text
//! ?topics=cap,quorums&without=cap-letters&cards=two-generals&kinds=choices&answers=yes
//! ```
//!
//! A selection is a set of topics, minus excluded cards, plus individual cards from other topics. Individual cards
//! ignore the `kinds` filter. A URL cannot hold thousands of ids, so a topic whose cards are all selected is stored as
//! the topic, and a long list has short hashes in place of its ids.

use std::collections::BTreeMap;

use faultline_model::units::prng::short_hash;
use faultline_platform::content::{self, Card, TextBundle, Topic};
use faultline_platform::query::{self, QueryParams, QueryWarning, truncate};
use faultline_platform::query_values::{Choices, choice_name, take_choice};
use faultline_study::exam::{Askable, take_topics, topics_param};

/// Filter on the kind of card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KindFilter {
    All,
    /// Multiple-choice cards.
    Choices,
    /// Cards without choices.
    Recall,
}

pub const KINDS: Choices<KindFilter> =
    &[("all", KindFilter::All), ("choices", KindFilter::Choices), ("recall", KindFilter::Recall)];

/// The keys of a selection's query.
pub const KEYS: [&str; 5] = ["topics", "cards", "without", "kinds", "answers"];

/// The number of cards up to which a list has their readable ids.
const READABLE_IDS_MAX: usize = 50;
/// Starts a hash, and no id.
const HASH_PREFIX: char = '_';

/// A card with its topic.
pub type Entry = (&'static Topic, &'static Card);

/// The selected cards and export options.
#[derive(Debug, Clone, PartialEq)]
pub struct Selection {
    pub topics: Vec<&'static Topic>,
    /// Ids of individually included cards.
    cards: Vec<&'static str>,
    /// Ids of cards excluded from the selected topics.
    excluded: Vec<&'static str>,
    pub kinds: KindFilter,
    /// Whether the worksheet includes the answers.
    pub has_answers: bool,
}

impl Selection {
    /// Parses a query, which may refer to any of `all_topics`.
    pub fn from_query(query: &str, all_topics: &[&'static Topic]) -> (Selection, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let built_in: Vec<&'static Topic> = content::published_topics().collect();
        let selection = Selection {
            topics: take_topics(&mut params, all_topics, &built_in),
            cards: take_cards(&mut params, "cards", all_topics),
            excluded: take_cards(&mut params, "without", all_topics),
            kinds: take_choice(&mut params, "kinds", KindFilter::All, KINDS),
            has_answers: take_choice(&mut params, "answers", false, &[("no", false), ("yes", true)]),
        };
        (selection, params.finish(&KEYS))
    }

    pub fn to_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> = topics_param(&self.topics).into_iter().collect();
        for (key, ids) in [("cards", &self.cards), ("without", &self.excluded)] {
            let name = |id: &&str| if ids.len() > READABLE_IDS_MAX { hashed(id) } else { (*id).to_owned() };
            if !ids.is_empty() {
                pairs.push((key, ids.iter().map(name).collect::<Vec<_>>().join(",")));
            }
        }
        if self.kinds != KindFilter::All {
            pairs.push(("kinds", choice_name(self.kinds, KINDS).to_owned()));
        }
        if self.has_answers {
            pairs.push(("answers", "yes".to_owned()));
        }
        query::write(&pairs)
    }

    /// Returns the topics that contribute cards, in the order of `all_topics`.
    pub fn sources(&self, all_topics: &[&'static Topic]) -> Vec<&'static Topic> {
        let is_source = |topic: &&'static Topic| {
            self.topics.contains(topic) || self.cards.iter().any(|id| content::topic_has_card(topic, id))
        };
        all_topics.iter().copied().filter(is_source).collect()
    }

    /// Returns the selected cards that have loaded.
    pub fn entries(&self, all_topics: &[&'static Topic]) -> Vec<Entry> {
        entries(&self.sources(all_topics)).into_iter().filter(|entry| self.contains(entry)).collect()
    }

    /// Returns whether a card is selected.
    pub fn contains(&self, (topic, card): &Entry) -> bool {
        let is_wanted_kind = match self.kinds {
            KindFilter::All => true,
            KindFilter::Choices => !card.distractors.is_empty(),
            KindFilter::Recall => card.distractors.is_empty(),
        };
        let id = card.id.as_str();
        let comes_with_topic = || is_wanted_kind && self.topics.contains(topic) && !self.excluded.contains(&id);
        self.cards.contains(&id) || comes_with_topic()
    }

    /// Selects or deselects a whole topic.
    pub fn set_topic(&mut self, topic: &'static Topic, is_on: bool, all_topics: &[&'static Topic]) {
        for ids in [&mut self.cards, &mut self.excluded] {
            ids.retain(|id| !content::topic_has_card(topic, id));
        }
        let is_chosen = |other: &&'static Topic| if *other == topic { is_on } else { self.topics.contains(other) };
        self.topics = all_topics.iter().copied().filter(is_chosen).collect();
    }

    /// Selects or deselects individual cards.
    fn set_cards(&mut self, entries: &[Entry], is_on: bool, all_topics: &[&'static Topic]) {
        for entry in entries {
            let id = entry.1.id.as_str();
            for ids in [&mut self.cards, &mut self.excluded] {
                ids.retain(|known| *known != id);
            }
            if self.contains(entry) != is_on {
                let exceptions = if is_on { &mut self.cards } else { &mut self.excluded };
                exceptions.push(id);
            }
        }

        let is_affected = |topic: &&&'static Topic| entries.iter().any(|(card_topic, _)| *card_topic == **topic);
        for topic in all_topics.iter().filter(is_affected) {
            self.normalise(topic, all_topics);
        }
    }

    /// Like `set_cards`, for what the picker has ticked or unticked.
    pub fn set_picked(&mut self, picked: &[Askable], is_on: bool, all_topics: &[&'static Topic]) {
        let card = |picked: &Askable| if let Askable::Card(topic, card) = *picked { Some((topic, card)) } else { None };
        self.set_cards(&picked.iter().filter_map(card).collect::<Vec<_>>(), is_on, all_topics);
    }

    /// Returns the ids of the selected cards that have loaded.
    pub fn ids(&self, all_topics: &[&'static Topic]) -> Vec<&'static str> {
        self.entries(all_topics).iter().map(|(_, card)| card.id.as_str()).collect()
    }

    /// Replaces a topic's card ids with the topic itself if all or none of its cards are selected.
    fn normalise(&mut self, topic: &'static Topic, all_topics: &[&'static Topic]) {
        let all = entries(&[topic]);
        let n = all.iter().filter(|entry| self.contains(entry)).count();
        if n == 0 || n == all.len() && self.kinds == KindFilter::All {
            self.set_topic(topic, n > 0, all_topics);
        }
    }
}

/// Returns the loaded cards of `topics`.
pub fn entries(topics: &[&'static Topic]) -> Vec<Entry> {
    let mut entries = Vec::new();
    for &topic in topics {
        if let Some(texts) = TextBundle::Cards(topic).texts() {
            entries.extend(texts.cards.iter().map(|card| (topic, card)));
        }
    }
    entries
}

fn hashed(id: &str) -> String {
    format!("{HASH_PREFIX}{}", short_hash(id))
}

/// Consumes a list of card ids or their hashes. Unknown ids become warnings.
fn take_cards(params: &mut QueryParams, key: &str, all_topics: &[&'static Topic]) -> Vec<&'static str> {
    let text = params.take_text(key).unwrap_or_default();
    let all = || all_topics.iter().flat_map(|topic| content::card_ids(topic.id)).copied();
    let by_hash: BTreeMap<String, &'static str> =
        if text.contains(HASH_PREFIX) { all().map(|id| (hashed(id), id)).collect() } else { BTreeMap::new() };
    let mut found = Vec::new();
    for id in text.split(',').filter(|id| !id.is_empty()) {
        match by_hash.get(id).copied().or_else(|| all().find(|known| *known == id)) {
            Some(id) if found.contains(&id) => {}
            Some(id) => found.push(id),
            None => params.warn(key, format!("there is no card `{}`; it was left out", truncate(id))),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn known() -> Vec<&'static Topic> {
        content::published_topics().collect()
    }

    fn read(query: &str) -> (Selection, Vec<QueryWarning>) {
        Selection::from_query(query, &known())
    }

    fn n(selection: &Selection) -> usize {
        selection.entries(&known()).len()
    }

    #[test]
    fn selection_round_trips_through_its_query() {
        let [one, other] = ["cap", "quorums"].map(|topic| content::card_ids(topic)[0]);
        for query in [
            "",
            "topics=quorums,cap",
            "topics=cap&kinds=choices",
            "answers=yes",
            "topics=",
            &format!("topics=cap&cards={other}&without={one}"),
        ] {
            let (selection, warnings) = read(query);
            assert!(warnings.is_empty(), "{query}: {warnings:?}");
            assert_eq!(selection.to_query(), query);
        }
    }

    #[test]
    fn invalid_values_are_reported() {
        let (selection, warnings) = read("topics=cap,nonsense&cards=nobody&kinds=all&colour=red&answers=maybe");
        assert_eq!(selection.topics.len(), 1);
        let warnings: Vec<String> = warnings.iter().map(QueryWarning::to_string).collect();
        assert!(warnings[0].contains("there is no topic `nonsense`"), "{warnings:?}");
        assert!(warnings[1].contains("there is no card `nobody`"), "{warnings:?}");
        assert!(warnings[2].contains("expected no, yes, not `maybe`"), "{warnings:?}");
        assert!(warnings[3].starts_with("colour"), "{warnings:?}");
    }

    #[test]
    fn kind_filters_partition_the_cards() {
        let n = |query| n(&read(query).0);
        assert_eq!(n("kinds=choices") + n("kinds=recall"), n(""));
        assert_eq!(n("topics="), 0);
    }

    #[test]
    fn individual_cards_can_be_included_and_excluded() {
        let (known, [cap, quorums]) = (known(), ["cap", "quorums"].map(|id| content::topic(id).expect("a topic")));
        let (cap_cards, quorum_cards) = (entries(&[cap]), entries(&[quorums]));
        let mut selection = read("topics=cap").0;
        selection.set_cards(&cap_cards[..1], false, &known);
        selection.set_cards(&quorum_cards[..2], true, &known);
        assert_eq!(n(&selection), cap_cards.len() + 1);
        let ids = [&quorum_cards[0], &quorum_cards[1], &cap_cards[0]].map(|(_, card)| card.id.as_str());
        assert_eq!(selection.to_query(), format!("topics=cap&cards={},{}&without={}", ids[0], ids[1], ids[2]));
        selection.set_cards(&cap_cards[..1], true, &known);
        selection.set_cards(&quorum_cards[..2], false, &known);
        assert_eq!(selection.to_query(), "topics=cap");
        // Selecting or deselecting every card collapses to the topic.
        selection.set_cards(&quorum_cards, true, &known);
        selection.set_cards(&cap_cards, false, &known);
        assert_eq!(selection.to_query(), "topics=quorums");
        // A topic's checkbox overrides its individual cards.
        selection.set_cards(&quorum_cards[..2], false, &known);
        selection.set_topic(quorums, false, &known);
        assert_eq!(selection.to_query(), "topics=");
    }

    #[test]
    fn an_individual_card_ignores_the_kind_filter() {
        let (known, cap) = (known(), content::topic("cap").expect("a topic"));
        let mut selection = read("topics=cap&kinds=choices").0;
        let recall =
            entries(&[cap]).into_iter().find(|entry| !selection.contains(entry)).expect("a card without choices");
        let before = n(&selection);
        selection.set_cards(&[recall], true, &known);
        assert_eq!(n(&selection), before + 1);
        selection.set_cards(&[recall], false, &known);
        assert_eq!(selection.to_query(), "topics=cap&kinds=choices");
    }

    #[test]
    fn selecting_every_second_card_fits_in_a_url() {
        let known = known();
        let mut selection = read("topics=").0;
        selection.set_cards(&entries(&known).into_iter().step_by(2).collect::<Vec<_>>(), true, &known);
        let query = selection.to_query();
        assert!(query.len() < 8_000, "{} characters: web servers reject longer URLs", query.len());
        assert_eq!(read(&query), (selection, Vec::new()));
    }

    proptest! {
        #[test]
        fn any_query_round_trips(query in "(topics|cards|without|kinds|=|&|,|cap|\\PC){0,12}") {
            let (selection, _) = read(&query);
            prop_assert_eq!(read(&selection.to_query()).0, selection);
        }
    }
}

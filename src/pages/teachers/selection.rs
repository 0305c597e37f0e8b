//! The teacher's card selection and its query string.
//!
//! ```text
//! ?topics=cap,quorums&without=cap-letters&cards=two-generals&kinds=choices&answers=yes
//! ```
//!
//! A selection is a set of topics, minus excluded cards, plus individual cards from other topics. Individual cards
//! ignore the `kinds` filter. A URL cannot hold thousands of ids, so a topic whose cards are all selected is stored as
//! the topic.

use crate::content::{self, Card, Pack, Topic};
use crate::pages::topic_checkboxes::toggled;
use crate::platform::query::{self, Fields, Note, shortened};
use crate::platform::query_values::{Choices, choice_word, take_choice};
use crate::study::exam::{take_topics, topics_pair};

/// Filter on the kind of card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kinds {
    All,
    /// Multiple-choice cards.
    Choices,
    /// Cards without choices.
    Recall,
}

pub const KINDS: Choices<Kinds> = &[("all", Kinds::All), ("choices", Kinds::Choices), ("recall", Kinds::Recall)];

/// A card with its topic.
pub type Entry = (&'static Topic, &'static Card);

/// The selected cards and export options.
#[derive(Debug, Clone, PartialEq)]
pub struct Selection {
    pub topics: Vec<&'static Topic>,
    /// Ids of individually included cards.
    cards: Vec<&'static str>,
    /// Ids of cards excluded from the selected topics.
    without: Vec<&'static str>,
    pub kinds: Kinds,
    /// Whether the worksheet includes the answers.
    pub has_answers: bool,
}

impl Selection {
    /// Parses a query, which may refer to any of `all_topics`.
    pub fn from_query(query: &str, known: &[&'static Topic]) -> (Selection, Vec<Note>) {
        let mut fields = Fields::parse(query);
        let ours: Vec<&'static Topic> = content::open_topics().collect();
        let selection = Selection {
            topics: take_topics(&mut fields, known, &ours),
            cards: take_cards(&mut fields, "cards", known),
            without: take_cards(&mut fields, "without", known),
            kinds: take_choice(&mut fields, "kinds", Kinds::All, KINDS),
            has_answers: take_choice(&mut fields, "answers", false, &[("no", false), ("yes", true)]),
        };
        (selection, fields.finish(&["topics", "cards", "without", "kinds", "answers"]))
    }

    pub fn to_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> = topics_pair(&self.topics).into_iter().collect();
        for (key, ids) in [("cards", &self.cards), ("without", &self.without)] {
            if !ids.is_empty() {
                pairs.push((key, ids.join(",")));
            }
        }
        if self.kinds != Kinds::All {
            pairs.push(("kinds", choice_word(self.kinds, KINDS).to_owned()));
        }
        if self.has_answers {
            pairs.push(("answers", "yes".to_owned()));
        }
        query::write(&pairs)
    }

    /// Returns the topics that contribute cards, in the order of `all_topics`.
    pub fn sources(&self, known: &[&'static Topic]) -> Vec<&'static Topic> {
        let is_source = |topic: &&'static Topic| {
            self.topics.contains(topic) || self.cards.iter().any(|id| content::is_of(topic, id))
        };
        known.iter().copied().filter(is_source).collect()
    }

    /// Returns the selected cards that have loaded.
    pub fn entries(&self, known: &[&'static Topic]) -> Vec<Entry> {
        entries(&self.sources(known)).into_iter().filter(|entry| self.has(entry)).collect()
    }

    /// Returns whether a card is selected.
    pub fn has(&self, (topic, card): &Entry) -> bool {
        let is_wanted = match self.kinds {
            Kinds::All => true,
            Kinds::Choices => !card.distractors.is_empty(),
            Kinds::Recall => card.distractors.is_empty(),
        };
        let id = card.id.as_str();
        self.cards.contains(&id) || is_wanted && self.topics.contains(topic) && !self.without.contains(&id)
    }

    /// Selects or deselects a whole topic.
    pub fn tick_topic(&mut self, topic: &'static Topic, is_on: bool, known: &[&'static Topic]) {
        for ids in [&mut self.cards, &mut self.without] {
            ids.retain(|id| !content::is_of(topic, id));
        }
        self.topics = toggled(known, &self.topics, topic, is_on);
    }

    /// Selects or deselects individual cards.
    pub fn tick(&mut self, entries: &[Entry], is_on: bool, known: &[&'static Topic]) {
        for entry in entries {
            let id = entry.1.id.as_str();
            for ids in [&mut self.cards, &mut self.without] {
                ids.retain(|known| *known != id);
            }
            if self.has(entry) != is_on {
                if is_on { &mut self.cards } else { &mut self.without }.push(id);
            }
        }
        let is_touched = |topic: &&&'static Topic| entries.iter().any(|(of, _)| *of == **topic);
        for topic in known.iter().filter(is_touched) {
            self.shorten(topic, known);
        }
    }

    /// Replaces a topic's card ids with the topic itself if all or none of its cards are selected.
    fn shorten(&mut self, topic: &'static Topic, known: &[&'static Topic]) {
        let all = entries(&[topic]);
        let n = all.iter().filter(|entry| self.has(entry)).count();
        if n == 0 || n == all.len() && self.kinds == Kinds::All {
            self.tick_topic(topic, n > 0, known);
        }
    }
}

/// Returns the loaded cards of `topics`.
pub fn entries(topics: &[&'static Topic]) -> Vec<Entry> {
    let of = |topic: &&'static Topic| {
        let (topic, texts) = (*topic, Pack::Cards(topic).texts());
        texts.map_or(&[][..], |texts| &texts.cards).iter().map(move |card| (topic, card))
    };
    topics.iter().flat_map(of).collect()
}

/// Consumes a list of card ids. Unknown ids become warnings.
fn take_cards(fields: &mut Fields, key: &str, known: &[&'static Topic]) -> Vec<&'static str> {
    let text = fields.take_text(key).unwrap_or_default();
    let mut found = Vec::new();
    for id in text.split(',').filter(|id| !id.is_empty()) {
        let mut all = known.iter().flat_map(|topic| content::card_ids(topic.id)).copied();
        match all.find(|known| *known == id) {
            Some(id) if found.contains(&id) => {}
            Some(id) => found.push(id),
            None => fields.note(key, format!("there is no card `{}`; it was left out", shortened(id))),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn known() -> Vec<&'static Topic> {
        content::open_topics().collect()
    }

    fn read(query: &str) -> (Selection, Vec<Note>) {
        Selection::from_query(query, &known())
    }

    fn n(selection: &Selection) -> usize {
        selection.entries(&known()).len()
    }

    #[test]
    fn a_selection_survives_its_link() {
        let [one, other] = ["cap", "quorums"].map(|topic| content::card_ids(topic)[0]);
        for query in [
            "",
            "topics=quorums,cap",
            "topics=cap&kinds=choices",
            "answers=yes",
            "topics=",
            &format!("topics=cap&cards={other}&without={one}"),
        ] {
            let (selection, notes) = read(query);
            assert!(notes.is_empty(), "{query}: {notes:?}");
            assert_eq!(selection.to_query(), query);
        }
    }

    #[test]
    fn what_a_link_cannot_choose_is_named() {
        let (selection, notes) = read("topics=cap,nonsense&cards=nobody&kinds=all&colour=red&answers=maybe");
        assert_eq!(selection.topics.len(), 1);
        let notes: Vec<String> = notes.iter().map(Note::to_string).collect();
        assert!(notes[0].contains("there is no topic `nonsense`"), "{notes:?}");
        assert!(notes[1].contains("there is no card `nobody`"), "{notes:?}");
        assert!(notes[2].contains("expected no, yes, not `maybe`"), "{notes:?}");
        assert!(notes[3].starts_with("colour"), "{notes:?}");
    }

    #[test]
    fn kinds_part_the_cards() {
        let n = |query| n(&read(query).0);
        assert_eq!(n("kinds=choices") + n("kinds=recall"), n(""));
        assert_eq!(n("topics="), 0);
    }

    #[test]
    fn single_cards_are_taken_and_left_out_one_by_one() {
        let (known, [cap, quorums]) = (known(), ["cap", "quorums"].map(|id| content::topic(id).expect("a topic")));
        let (cap_cards, quorum_cards) = (entries(&[cap]), entries(&[quorums]));
        let mut selection = read("topics=cap").0;
        selection.tick(&cap_cards[..1], false, &known);
        selection.tick(&quorum_cards[..2], true, &known);
        assert_eq!(n(&selection), cap_cards.len() + 1);
        let ids = [&quorum_cards[0], &quorum_cards[1], &cap_cards[0]].map(|(_, card)| card.id.as_str());
        assert_eq!(selection.to_query(), format!("topics=cap&cards={},{}&without={}", ids[0], ids[1], ids[2]));
        selection.tick(&cap_cards[..1], true, &known);
        selection.tick(&quorum_cards[..2], false, &known);
        assert_eq!(selection.to_query(), "topics=cap");
        // Selecting or deselecting every card collapses to the topic.
        selection.tick(&quorum_cards, true, &known);
        selection.tick(&cap_cards, false, &known);
        assert_eq!(selection.to_query(), "topics=quorums");
        // A topic's checkbox overrides its individual cards.
        selection.tick(&quorum_cards[..2], false, &known);
        selection.tick_topic(quorums, false, &known);
        assert_eq!(selection.to_query(), "topics=");
    }

    #[test]
    fn a_single_card_is_taken_whatever_its_kind_is() {
        let (known, cap) = (known(), content::topic("cap").expect("a topic"));
        let mut selection = read("topics=cap&kinds=choices").0;
        let recall = entries(&[cap]).into_iter().find(|entry| !selection.has(entry)).expect("a card without choices");
        let before = n(&selection);
        selection.tick(&[recall], true, &known);
        assert_eq!(n(&selection), before + 1);
        selection.tick(&[recall], false, &known);
        assert_eq!(selection.to_query(), "topics=cap&kinds=choices");
    }

    #[test]
    fn every_second_card_of_the_site_has_room_in_a_link() {
        let known = known();
        let mut selection = read("topics=").0;
        selection.tick(&entries(&known).into_iter().step_by(2).collect::<Vec<_>>(), true, &known);
        let query = selection.to_query();
        assert!(query.len() < 8_000, "{} characters: hosts refuse more", query.len());
        assert_eq!(read(&query), (selection, Vec::new()));
    }

    proptest! {
        #[test]
        fn any_link_is_read_without_a_panic(query in "(topics|cards|without|kinds|=|&|,|cap|\\PC){0,12}") {
            let (selection, _) = read(&query);
            prop_assert_eq!(read(&selection.to_query()).0, selection);
        }
    }
}

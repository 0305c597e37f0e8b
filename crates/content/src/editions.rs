//! `editions.toml`: the record of what released exam links draw from.

use serde::Deserialize;

use crate::types::ExamRank;

/// The closed editions of the cards.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Editions {
    edition: Vec<Edition>,
    ranks: Ranks,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Edition {
    /// The ids of the cards that it added.
    cards: Vec<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Ranks {
    central: Vec<String>,
    essential: Vec<String>,
    elsewhere: Vec<String>,
    trivia: Vec<String>,
}

impl Editions {
    /// Returns the number of the edition that new cards join.
    pub fn open(&self) -> u8 {
        self.edition.len() as u8 + 1
    }

    /// Iterates over the ids of the cards in all closed editions.
    pub fn cards(&self) -> impl Iterator<Item = &str> {
        self.edition.iter().flat_map(|edition| &edition.cards).map(String::as_str)
    }

    /// Returns the number of the first edition that has a card.
    pub(crate) fn first_with(&self, card: &str) -> u8 {
        let closed = (1..).zip(&self.edition).find(|(_, edition)| has(&edition.cards, card));
        closed.map_or(self.open(), |(number, _)| number)
    }

    pub(crate) fn rank(&self, card: &str) -> ExamRank {
        let lists = [
            (ExamRank::Central, &self.ranks.central),
            (ExamRank::Essential, &self.ranks.essential),
            (ExamRank::Elsewhere, &self.ranks.elsewhere),
            (ExamRank::Trivia, &self.ranks.trivia),
        ];
        lists.into_iter().find(|(_, ids)| has(ids, card)).map_or(ExamRank::Extra, |(rank, _)| rank)
    }
}

fn has(ids: &[String], card: &str) -> bool {
    ids.iter().any(|id| id == card)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_that_is_not_listed_is_in_no_closed_edition() {
        let text = "[[edition]]\ncards = ['a']\n[[edition]]\ncards = ['b']\n[ranks]\ncentral = ['b']";
        let editions: Editions = toml::from_str(text).unwrap();
        assert_eq!(["a", "b", "new"].map(|card| editions.first_with(card)), [1, 2, 3]);
        assert_eq!(["a", "b"].map(|card| editions.rank(card)), [ExamRank::Extra, ExamRank::Central]);
    }
}

//! The search index and its ranking. Results are the entries that match the most query words, with labs first.

use super::stemming::{is_telling, n_slips, stem, stems_of, words_of};
use crate::content::{self, Line, Term, plain};
use crate::pages::cards;
use crate::platform::route::{Route, term_query};

/// A searchable topic, lab, term or card.
pub struct Entry {
    pub kind: &'static str,
    pub title: String,
    pub text: String,
    /// Extra search keywords that are not displayed.
    finds: String,
    pub route: Route,
    /// Query string that opens the entry on its page.
    pub query: String,
}

/// All searchable entries with their stems.
pub struct Index {
    entries: Vec<(Entry, Stems)>,
}

pub struct Found<'a> {
    /// Matching entries, best first.
    pub entries: Vec<&'a Entry>,
    /// Spelling corrections, as (typed word, word searched for).
    pub mended: Vec<(String, String)>,
    /// Whether the entries match every query word.
    pub is_whole: bool,
}

/// How well a query word matches an entry. The discriminant is its score.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// It is a prefix of a word in the entry.
    Begins = 1,
    /// It occurs in the entry's text.
    Text = 2,
    /// It occurs in the title or the keywords.
    Name = 4,
}

/// The stemmed words of an entry.
struct Stems {
    title: Vec<String>,
    finds: Vec<String>,
    text: Vec<String>,
}

impl Stems {
    fn of(entry: &Entry) -> Stems {
        let (title, text) = (stems_of(&entry.title), stems_of(&format!("{} {}", entry.kind, entry.text)));
        Stems { title, finds: stems_of(&entry.finds), text }
    }

    fn all(&self) -> impl Iterator<Item = &String> {
        self.title.iter().chain(&self.finds).chain(&self.text)
    }

    fn fit(&self, word: &str) -> Option<Fit> {
        let is_in = |stems: &[String]| stems.iter().any(|stem| stem == word);
        if is_in(&self.title) || is_in(&self.finds) {
            Some(Fit::Name)
        } else if is_in(&self.text) {
            Some(Fit::Text)
        } else {
            self.all().any(|stem| stem.starts_with(word)).then_some(Fit::Begins)
        }
    }
}

impl Index {
    /// Indexes all content that has loaded so far.
    pub fn new() -> Index {
        let entries = entries().into_iter().map(|entry| {
            let stems = Stems::of(&entry);
            (entry, stems)
        });
        Index { entries: entries.collect() }
    }

    /// Searches for words in any order, ignoring case and inflection.
    pub fn find(&self, typed: &str) -> Found<'_> {
        let (sought, mended) = self.sought(typed);
        // A short query that is itself a word does not match as a prefix: `slo` must not find `slow`.
        let least = |word: &String| if word.len() < 4 && self.is_word(word) { Fit::Text } else { Fit::Begins };
        let sought: Vec<(String, Fit)> = sought.into_iter().map(|word| (word.clone(), least(&word))).collect();
        let fits = |stems: &Stems| -> Vec<Fit> {
            sought.iter().filter_map(|(word, least)| stems.fit(word).filter(|fit| fit >= least)).collect()
        };
        let fits: Vec<Vec<Fit>> = self.entries.iter().map(|(_, stems)| fits(stems)).collect();
        let n_most = fits.iter().map(Vec::len).max().unwrap_or_default();
        let is_found = |fits: &Vec<Fit>| fits.len() == n_most && (n_most > 0 || sought.is_empty());
        let mut ranked: Vec<(usize, &Entry)> = Vec::new();
        for ((entry, stems), fits) in self.entries.iter().zip(&fits).filter(|(_, fits)| is_found(fits)) {
            let rank = rank(entry, stems, fits);
            let place = ranked.partition_point(|(before, _)| *before >= rank);
            ranked.insert(place, (rank, entry));
        }
        let entries = ranked.into_iter().map(|(_, entry)| entry).collect();
        Found { entries, mended, is_whole: n_most == sought.len() }
    }

    /// Returns whether any entry contains the stem as a whole word.
    fn is_word(&self, stem: &str) -> bool {
        self.entries.iter().any(|(_, stems)| stems.fit(stem) > Some(Fit::Begins))
    }

    /// Returns the stems to search for, and the spelling corrections applied.
    fn sought(&self, typed: &str) -> (Vec<String>, Vec<(String, String)>) {
        let words = words_of(typed);
        let telling: Vec<String> = words.iter().filter(|word| is_telling(word)).cloned().collect();
        let (mut sought, mut mended) = (Vec::new(), Vec::new());
        for word in self.joined(if telling.is_empty() { words } else { telling }) {
            let own = stem(&word).to_owned();
            if self.entries.iter().any(|(_, stems)| stems.fit(&own).is_some()) {
                sought.push(own);
            } else if let Some(parts) = self.two_words(&word) {
                sought.extend(parts);
            } else if let Some(meant) = self.meant(&word) {
                sought.push(stem(&meant).to_owned());
                mended.push((word, meant));
            } else {
                sought.push(own);
            }
        }
        (sought, mended)
    }

    /// Joins adjacent words that form an indexed compound, such as `heart beat`.
    fn joined(&self, words: Vec<String>) -> Vec<String> {
        let mut joined: Vec<String> = Vec::new();
        for word in words {
            let both = joined.last().map(|before| format!("{before}{word}")).filter(|both| self.is_word(stem(both)));
            match both {
                Some(both) => joined.splice(joined.len() - 1.., [both]).for_each(drop),
                None => joined.push(word),
            }
        }
        joined
    }

    /// Splits a word into two indexed words, such as `loadbalancer`.
    fn two_words(&self, word: &str) -> Option<[String; 2]> {
        let cuts = (3..word.len().saturating_sub(2)).filter(|at| word.is_char_boundary(*at));
        let mut parts = cuts.map(|at| [stem(&word[..at]), stem(&word[at..])]);
        parts.find(|parts| parts.iter().all(|part| self.is_word(part))).map(|parts| parts.map(str::to_owned))
    }

    /// Corrects a typo to the first indexed word with the smallest edit distance. Short words are too similar to
    /// correct.
    fn meant(&self, word: &str) -> Option<String> {
        let mut n_fewest = match word.len() {
            0..4 => return None,
            4..7 => 2,
            _ => 3,
        };
        let mut nearest = None;
        for (entry, _) in &self.entries {
            for known in words_of(&format!("{} {} {}", entry.title, entry.finds, entry.text)) {
                if known.len() > 3 && known.len().abs_diff(word.len()) < n_fewest {
                    let n = n_slips(word, &known);
                    if n < n_fewest {
                        (n_fewest, nearest) = (n, Some(known));
                    }
                }
            }
        }
        nearest
    }
}

/// Scores an entry; higher is better. A lab that matches on whole words ranks first.
fn rank(entry: &Entry, stems: &Stems, fits: &[Fit]) -> usize {
    if fits.is_empty() {
        return 0; // empty query: keep teaching order
    }
    let is_lab = entry.kind == LAB && fits.iter().all(|fit| *fit > Fit::Begins);
    let is_whole_title = stems.title.len() == fits.len() && fits.iter().all(|fit| *fit == Fit::Name);
    let points: usize = fits.iter().map(|fit| *fit as usize).sum();
    usize::from(is_lab) * 1_000 + points * 2 + usize::from(is_whole_title)
}

const LAB: &str = "Lab";

/// Lists all searchable entries in teaching order.
fn entries() -> Vec<Entry> {
    let (terms, prompts, finds) = fetched();
    let leads_to = |id: &str| finds.iter().find(|line| line.id == id).map_or("", |line| line.text.as_str());
    let entry = |kind, title: &str, text: &str, route| Entry {
        kind,
        title: title.to_owned(),
        text: text.to_owned(),
        finds: String::new(),
        route,
        query: String::new(),
    };
    let topics = content::TOPICS.iter().filter(|topic| topic.is_open);
    let topics = topics.map(|topic| entry("Topic", topic.title, content::outline(topic).summary, Route::Topic(topic)));
    let labs = content::LABS.iter().map(|lab| Entry {
        finds: leads_to(lab.id).to_owned(),
        ..entry(LAB, lab.title, lab.question, Route::Lab(lab))
    });
    let terms = terms.iter().map(|term| Entry {
        finds: format!("{} {}", term.also.join(" "), term.finds.join(" ")),
        query: term_query(&term.id),
        ..entry(
            "Term",
            &term.title,
            &[&[plain(&term.definition)], term.also.as_slice()].concat().join(" · "),
            Route::Glossary,
        )
    });
    let cards = prompts.iter().filter_map(|prompt| Some((content::topic_of_card(&prompt.id)?, prompt)));
    let cards = cards.map(|(topic, prompt)| Entry {
        // A card's id names its subject even if the question must not give it away.
        finds: format!("{} {}", prompt.id.replace('-', " "), leads_to(&prompt.id)),
        query: cards::card_query(&prompt.id),
        ..entry("Card", &prompt.text, topic.title, Route::TopicCards(topic))
    });
    topics.chain(labs).chain(terms).chain(cards).collect()
}

/// Returns the terms, card questions and keywords that have loaded. All are empty during prerendering.
fn fetched() -> (&'static [Term], &'static [Line], &'static [Line]) {
    if content::is_prerendering() { (&[], &[], &[]) } else { (content::terms(), content::prompts(), content::finds()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Describes a query's top result and any corrections.
    fn first(index: &Index, typed: &str) -> String {
        let found = index.find(typed);
        let entry =
            found.entries.first().map_or("nothing".to_owned(), |entry| format!("{}: {}", entry.kind, entry.title));
        let mended = found.mended.iter().map(|(_, meant)| format!(", read as {meant}")).collect::<String>();
        format!("{entry}{mended}{}", if found.is_whole { "" } else { ", not every word" })
    }

    #[test]
    fn what_people_type_leads_to_the_lab_that_shows_it() {
        let index = Index::new();
        let table = include_str!("../../../tests/native/searches.txt");
        let found = table.lines().map(|line| {
            let typed = line.split(" → ").next().unwrap_or_default();
            if typed.is_empty() || typed.starts_with('#') {
                format!("{line}\n")
            } else {
                format!("{typed} → {}\n", first(&index, typed))
            }
        });
        expect_test::expect_file!["../../../tests/native/searches.txt"].assert_eq(&found.collect::<String>());
    }

    #[test]
    fn every_entry_is_shown_before_a_word_is_typed() {
        let index = Index::new();
        assert_eq!(index.find("  ").entries.len(), index.entries.len());
    }

    #[test]
    fn nothing_is_found_by_a_word_that_is_like_no_other() {
        let index = Index::new();
        let found = index.find("xylophone");
        assert!(found.entries.is_empty() && found.mended.is_empty());
    }
}

//! The search index and its ranking. Results are the entries that match the most query words, with labs first.
//!
//! A query that is phrased as a question puts the card that asks it before them.

use super::entries::{Entry, LAB, PAGE, entries};
use super::stemming::{edit_distance, is_question, is_significant, stem, stems_of, tokenise};

/// All searchable entries with their stems.
pub struct Index {
    entries: Vec<(Entry, Stems)>,
}

pub struct SearchResults<'a> {
    /// Matching entries, best first.
    pub entries: Vec<&'a Entry>,
    /// Spelling corrections, as (typed word, word searched for).
    pub corrections: Vec<(String, String)>,
    /// Whether the entries match every query word.
    pub matches_all: bool,
}

/// How well a query word matches an entry. The discriminant is its score.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    /// It is a prefix of a word in the entry.
    Prefix = 1,
    /// It occurs in the entry's text.
    Text = 2,
    /// It occurs in the title or the keywords.
    Title = 4,
}

/// The stemmed words of an entry.
struct Stems {
    title: Vec<String>,
    keywords: Vec<String>,
    text: Vec<String>,
    /// The significant words of each question that the entry asks.
    questions: Vec<Vec<String>>,
}

impl Stems {
    fn new(entry: &Entry) -> Stems {
        let (title, text) = (stems_of(&entry.title), stems_of(&format!("{} {}", entry.kind, entry.text)));
        let significant = |question: &&str| {
            tokenise(question).iter().filter(|word| is_significant(word)).map(|word| stem(word).to_owned()).collect()
        };
        Stems {
            title,
            keywords: stems_of(&entry.keywords),
            text,
            questions: entry.questions.iter().map(significant).collect(),
        }
    }

    fn all(&self) -> impl Iterator<Item = &String> {
        self.title.iter().chain(&self.keywords).chain(&self.text)
    }

    /// Scores the entry's closest question that has all the typed words and few others: 1,000 less their number.
    fn question_score(&self, typed: &[String]) -> Option<usize> {
        let n_others = |question: &Vec<String>| {
            let has_all = typed.iter().all(|word| question.contains(word));
            has_all.then(|| question.iter().filter(|word| !typed.contains(word)).count())
        };
        self.questions
            .iter()
            .filter_map(n_others)
            .min()
            .filter(|n_others| !typed.is_empty() && 2 * n_others <= typed.len())
            .map(|n_others| 1_000 - n_others)
    }

    fn best_match(&self, word: &str) -> Option<Match> {
        let is_in = |stems: &[String]| stems.iter().any(|stem| stem == word);
        if is_in(&self.title) || is_in(&self.keywords) {
            Some(Match::Title)
        } else if is_in(&self.text) {
            Some(Match::Text)
        } else {
            self.all().any(|stem| stem.starts_with(word)).then_some(Match::Prefix)
        }
    }
}

impl Index {
    /// Indexes all content that has loaded so far.
    pub fn new() -> Index {
        let entries = entries().into_iter().map(|entry| {
            let stems = Stems::new(&entry);
            (entry, stems)
        });
        Index { entries: entries.collect() }
    }

    /// Searches for words in any order, ignoring case and inflection.
    pub fn find(&self, typed: &str) -> SearchResults<'_> {
        let (query_stems, corrections) = self.parse_query(typed);
        // A short query that is itself a word does not match as a prefix: `slo` must not find `slow`.
        let min_match = |word: &String| if word.len() < 4 && self.is_word(word) { Match::Text } else { Match::Prefix };
        let query_stems: Vec<(String, Match)> =
            query_stems.into_iter().map(|word| (word.clone(), min_match(&word))).collect();
        // Words that were joined, such as `hot spot`, also match an entry that has both of them.
        let typed_words = tokenise(typed);
        let apart = |stems: &Stems, word: &str| {
            let pair = typed_words.windows(2).find(|pair| stem(&pair.concat()) == word)?;
            pair.iter()
                .map(|part| stems.best_match(stem(part)))
                .min()?
                .filter(|it| *it > Match::Prefix)
                .map(|_| Match::Text)
        };
        let matched = |stems: &Stems| -> Vec<Match> {
            query_stems
                .iter()
                .filter_map(|(word, min_match)| {
                    stems.best_match(word).max(apart(stems, word)).filter(|quality| quality >= min_match)
                })
                .collect()
        };
        let matched: Vec<Vec<Match>> = self.entries.iter().map(|(_, stems)| matched(stems)).collect();
        let max_matches = matched.iter().map(Vec::len).max().unwrap_or_default();
        let is_found =
            |matched: &Vec<Match>| matched.len() == max_matches && (max_matches > 0 || query_stems.is_empty());
        let (words, is_asking) = (tokenise(typed), is_question(typed));
        let words: Vec<String> =
            words.iter().filter(|word| is_significant(word)).map(|word| stem(word).to_owned()).collect();
        let mut ranked: Vec<(usize, &Entry)> = Vec::new();
        for ((entry, stems), matched) in self.entries.iter().zip(&matched).filter(|(_, matched)| is_found(matched)) {
            let asks = stems.question_score(&words).filter(|score| is_asking || *score == 1_000 && words.len() > 2);
            let rank = asks.map_or_else(|| rank(entry, stems, matched), |score| 2_000 + score);
            let position = ranked.partition_point(|(before, _)| *before >= rank);
            ranked.insert(position, (rank, entry));
        }
        let entries = ranked.into_iter().map(|(_, entry)| entry).collect();
        SearchResults { entries, corrections, matches_all: max_matches == query_stems.len() }
    }

    /// Returns whether any entry contains the stem as a whole word.
    fn is_word(&self, stem: &str) -> bool {
        self.entries.iter().any(|(_, stems)| stems.best_match(stem) > Some(Match::Prefix))
    }

    /// Returns the stems to search for, and the spelling corrections applied.
    fn parse_query(&self, typed: &str) -> (Vec<String>, Vec<(String, String)>) {
        let words = tokenise(typed);
        let significant: Vec<String> = words.iter().filter(|word| is_significant(word)).cloned().collect();
        let (mut query_stems, mut corrections) = (Vec::new(), Vec::new());
        for word in self.join_compounds(if significant.is_empty() { words } else { significant }) {
            let word_stem = stem(&word).to_owned();
            if self.entries.iter().any(|(_, stems)| stems.best_match(&word_stem).is_some()) {
                query_stems.push(word_stem);
            } else if let Some(parts) = self.split_compound(&word) {
                query_stems.extend(parts);
            } else if let Some(corrected) = self.correct_spelling(&word) {
                query_stems.push(stem(&corrected).to_owned());
                corrections.push((word, corrected));
            } else {
                query_stems.push(word_stem);
            }
        }
        (query_stems, corrections)
    }

    /// Joins adjacent words that form an indexed compound, such as `heart beat`.
    fn join_compounds(&self, words: Vec<String>) -> Vec<String> {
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
    fn split_compound(&self, word: &str) -> Option<[String; 2]> {
        let splits = (3..word.len().saturating_sub(2)).filter(|at| word.is_char_boundary(*at));
        let mut parts = splits.map(|at| [stem(&word[..at]), stem(&word[at..])]);
        parts.find(|parts| parts.iter().all(|part| self.is_word(part))).map(|parts| parts.map(str::to_owned))
    }

    /// Corrects a typo to the first indexed word with the smallest edit distance. Short words are too similar to
    /// correct, and a word with another first letter or with many differences is more likely a word of its own.
    fn correct_spelling(&self, word: &str) -> Option<String> {
        let mut min_distance = match word.len() {
            0..4 => return None,
            4..9 => 2,
            _ => 3,
        };
        let mut nearest = None;
        for (entry, _) in &self.entries {
            for known in tokenise(&format!("{} {} {}", entry.title, entry.keywords, entry.text)) {
                if known.len() > 3
                    && known.chars().next() == word.chars().next()
                    && known.len().abs_diff(word.len()) < min_distance
                {
                    let n = edit_distance(word, &known);
                    if n < min_distance {
                        (min_distance, nearest) = (n, Some(known));
                    }
                }
            }
        }
        nearest
    }
}

/// Scores an entry; higher is better. A lab that matches on whole words ranks first.
fn rank(entry: &Entry, stems: &Stems, matched: &[Match]) -> usize {
    if matched.is_empty() {
        return 0; // empty query: keep teaching order
    }
    let is_lab = entry.kind == LAB && matched.iter().all(|quality| *quality > Match::Prefix);
    let is_whole_title = stems.title.len() == matched.len() && matched.iter().all(|quality| *quality == Match::Title);
    let points: usize = matched.iter().map(|quality| *quality as usize).sum();
    let is_page = entry.kind == PAGE && matched.contains(&Match::Title) && !matched.contains(&Match::Prefix);
    usize::from(is_lab) * 1_000
        + points * 2
        + usize::from(is_whole_title)
        + usize::from(is_page && matched.len() > 1) * 4
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Describes a query's top result and any corrections.
    fn first(index: &Index, typed: &str) -> String {
        let results = index.find(typed);
        let entry =
            results.entries.first().map_or("nothing".to_owned(), |entry| format!("{}: {}", entry.kind, entry.title));
        let corrections =
            results.corrections.iter().map(|(_, corrected)| format!(", read as {corrected}")).collect::<String>();
        format!("{entry}{corrections}{}", if results.matches_all { "" } else { ", not every word" })
    }

    #[test]
    fn common_queries_rank_the_relevant_lab_first() {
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
    fn every_question_of_the_notes_finds_its_card_among_the_first_three() {
        let index = Index::new();
        let lists = crate::content::TextBundle::Lists.texts().expect("always loaded in native builds");
        assert_eq!(lists.questions.len(), 77);
        for question in &lists.questions {
            let (results, query) = (index.find(&question.text), crate::pages::quiz::cards::card_query(&question.id));
            assert!(results.entries.iter().take(3).any(|entry| entry.query == query), "{}", question.text);
            assert_eq!(results.corrections, [], "{}", question.text);
        }
    }

    #[test]
    fn lesson_headings_and_compounds_written_apart_are_found() {
        let index = Index::new();
        let finds = |typed, kind| index.find(typed).entries.iter().take(10).any(|entry| entry.kind == kind);
        assert!(finds("R+W>N", "Lesson") && finds("hot spot", "Card"));
    }

    #[test]
    fn ordinary_words_are_not_corrected() {
        let index = Index::new();
        for word in ["Explain", "achieve", "ensures", "zone", "Gifford"] {
            assert_eq!(index.find(&format!("{word} quorum")).corrections, [], "{word}");
        }
    }

    #[test]
    fn an_empty_query_lists_every_entry() {
        let index = Index::new();
        assert_eq!(index.find("  ").entries.len(), index.entries.len());
    }

    #[test]
    fn an_unrelated_word_finds_nothing() {
        let index = Index::new();
        let results = index.find("xylophone");
        assert!(results.entries.is_empty() && results.corrections.is_empty());
    }
}

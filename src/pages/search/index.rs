//! The search index and its ranking. Results are the entries that match the most query words, with labs first.
//!
//! A query that is phrased as a question puts the card that asks it before them. Cards far outnumber everything
//! else, so the best lab, term, section, challenge and sheet always follow the first result.

use std::cmp::Reverse;

use super::entries::{Entry, Kind, entries};
use super::quantities::subject_of;
use super::stemming::{is_question, is_significant, stem, stems_of, tokenise};

/// The score of a question that has exactly the typed words.
const EXACT_QUESTION: usize = 1_000;
/// The points that put a lab before other results, and the card that asks a question before the labs.
const LAB_BONUS: usize = 1_000;
const QUESTION_BONUS: usize = 2_000;

/// All searchable entries with their stems.
pub struct Index {
    entries: Vec<(Entry, Stems)>,
}

#[derive(Default)]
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

/// A word of the query, with the least match that counts for it.
struct SoughtWord {
    stem: String,
    min_match: Match,
}

/// The stemmed words of an entry.
struct Stems {
    title: Vec<String>,
    keywords: Vec<String>,
    text: Vec<String>,
    mentions: Vec<Vec<String>>,
    /// The significant words of each question that the entry asks.
    questions: Vec<Vec<String>>,
}

impl Stems {
    fn new(entry: &Entry) -> Stems {
        let mentions: Vec<Vec<String>> = entry.mentions.iter().map(|term| stems_of(term)).collect();
        let mut text = stems_of(&format!("{} {}", entry.kind.label(), entry.text));
        text.extend(mentions.concat());
        text.sort();
        text.dedup();

        Stems {
            title: stems_of(&entry.title),
            keywords: stems_of(&entry.keywords),
            text,
            mentions,
            questions: entry.questions.iter().map(|question| significant_stems(question)).collect(),
        }
    }

    fn all(&self) -> impl Iterator<Item = &String> {
        self.title.iter().chain(&self.keywords).chain(&self.text)
    }

    /// Scores the entry's closest question that has all the typed words and few others: [`EXACT_QUESTION`] less their
    /// number.
    fn question_score(&self, typed: &[String]) -> Option<usize> {
        if typed.is_empty() {
            return None;
        }

        let with_all = self.questions.iter().filter(|question| typed.iter().all(|word| question.contains(word)));
        let n_others = with_all.map(|question| question.iter().filter(|word| !typed.contains(word)).count()).min()?;
        (2 * n_others <= typed.len()).then(|| EXACT_QUESTION - n_others)
    }

    /// Returns how well each of the `sought` words matches, leaving out those that do not.
    fn matches(&self, sought: &[SoughtWord], typed_words: &[String]) -> Vec<Match> {
        let found = sought.iter().filter_map(|word| {
            let quality = self.best_match(&word.stem).max(self.match_apart(&word.stem, typed_words))?;
            (quality >= word.min_match).then_some(quality)
        });
        found.collect()
    }

    /// Matches words that were joined, such as `hot spot`, against an entry that has both of them.
    fn match_apart(&self, joined: &str, typed_words: &[String]) -> Option<Match> {
        let pair = typed_words.windows(2).find(|pair| stem(&pair.concat()) == joined)?;
        let has_both = pair.iter().all(|part| self.best_match(stem(part)) > Some(Match::Prefix));
        has_both.then_some(Match::Text)
    }

    /// Counts the uses of terms that contain all of `words`.
    fn n_mentions(&self, words: &[String]) -> usize {
        self.mentions.iter().filter(|term| words.iter().all(|word| term.contains(word))).count()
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
        let mut results = self.find_words(typed);
        let is_asking = is_question(typed);
        if let Some(subject) = subject_of(typed) {
            results = widen(results, self.find_words(&subject), is_asking);
        }
        if !is_asking {
            lead_with_each_kind(&mut results.entries);
        }
        results
    }

    /// Ranks the entries that match the most words, numbers included.
    fn find_words(&self, typed: &str) -> SearchResults<'_> {
        let (query_stems, corrections) = self.parse_query(typed);
        let sought: Vec<SoughtWord> = query_stems.into_iter().map(|stem| self.sought_word(stem)).collect();
        let typed_words = tokenise(typed);
        let matched: Vec<Vec<Match>> =
            self.entries.iter().map(|(_, stems)| stems.matches(&sought, &typed_words)).collect();
        let max_matches = matched.iter().map(Vec::len).max().unwrap_or_default();

        let ranking = Ranking::new(typed);
        let mut ranked = Vec::new();
        for ((entry, stems), matched) in self.entries.iter().zip(&matched) {
            if max_matches > 0 && matched.len() == max_matches {
                ranked.push((ranking.sort_key(entry, stems, matched), entry));
            }
        }
        ranked.sort_by_key(|(key, _)| *key);

        let entries = ranked.into_iter().map(|(_, entry)| entry).collect();
        SearchResults { entries, corrections, matches_all: max_matches == sought.len() }
    }

    fn sought_word(&self, stem: String) -> SoughtWord {
        // A short query that is itself a word does not match as a prefix: `slo` must not find `slow`.
        let min_match = if stem.len() < 4 && self.is_word(&stem) { Match::Text } else { Match::Prefix };
        SoughtWord { stem, min_match }
    }

    /// Returns whether any entry contains the stem as a whole word.
    fn is_word(&self, stem: &str) -> bool {
        self.entries.iter().any(|(_, stems)| stems.best_match(stem) > Some(Match::Prefix))
    }

    /// Returns the stems to search for, and the spelling corrections applied.
    fn parse_query(&self, typed: &str) -> (Vec<String>, Vec<(String, String)>) {
        let words = tokenise(typed);
        let significant: Vec<String> = words.iter().filter(|word| is_significant(word)).cloned().collect();
        let mut query_stems = Vec::new();
        let mut corrections = Vec::new();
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
                    let n = strsim::osa_distance(word, &known);
                    if n < min_distance {
                        min_distance = n;
                        nearest = Some(known);
                    }
                }
            }
        }
        nearest
    }
}

/// Adds the results for a query's subject to those that also have its numbers, and puts the subject's lab first.
fn widen<'a>(mut exact: SearchResults<'a>, subject: SearchResults<'a>, is_asking: bool) -> SearchResults<'a> {
    if !exact.matches_all {
        return subject;
    }
    let has_lab = exact.entries.iter().any(|entry| entry.kind == Kind::Lab);
    for (nth, entry) in subject.entries.into_iter().enumerate() {
        if nth == 0 && entry.kind == Kind::Lab && !has_lab {
            // The card that asks a question stays before it.
            exact.entries.insert(usize::from(is_asking).min(exact.entries.len()), entry);
        } else if !exact.entries.iter().any(|found| std::ptr::eq(*found, entry)) {
            exact.entries.push(entry);
        }
    }
    exact
}

/// Moves the best lab, term, section, challenge and sheet up behind the first result.
fn lead_with_each_kind(entries: &mut [&Entry]) {
    let mut n_leading = 1;
    for kind in [Kind::Lab, Kind::Term, Kind::Lesson, Kind::Challenge, Kind::Solve] {
        if let Some(at) = entries.iter().position(|entry| entry.kind == kind).filter(|at| *at > 0) {
            entries[n_leading..=at].rotate_right(1);
            n_leading += 1;
        }
    }
}

fn significant_stems(text: &str) -> Vec<String> {
    tokenise(text).iter().filter(|word| is_significant(word)).map(|word| stem(word).to_owned()).collect()
}

/// The query, in the forms by which its results are ordered.
struct Ranking {
    /// As typed, but trimmed and in lower case.
    phrase: String,
    words: Vec<String>,
    is_asking: bool,
}

/// A result's place in the list. The best has the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SortKey {
    score: Reverse<usize>,
    kind: Kind,
    is_about_query: Reverse<bool>,
    n_mentions: Reverse<usize>,
}

impl Ranking {
    fn new(typed: &str) -> Ranking {
        Ranking { phrase: typed.trim().to_lowercase(), words: significant_stems(typed), is_asking: is_question(typed) }
    }

    fn sort_key(&self, entry: &Entry, stems: &Stems, matched: &[Match]) -> SortKey {
        let n_mentions = stems.n_mentions(&self.words);
        let score = match stems.question_score(&self.words) {
            Some(score) if self.is_asking || score == EXACT_QUESTION && self.words.len() > 2 => QUESTION_BONUS + score,
            _ => rank(entry, stems, matched, n_mentions),
        };

        SortKey {
            score: Reverse(score),
            kind: entry.kind,
            is_about_query: Reverse(self.is_subject_of(entry, stems)),
            // A lab's key terms say what it touches, not how much.
            n_mentions: Reverse(if entry.kind == Kind::Lab { 0 } else { n_mentions }),
        }
    }

    fn is_subject_of(&self, entry: &Entry, stems: &Stems) -> bool {
        match entry.kind {
            // The heading of the section that teaches a term starts with it.
            Kind::Lesson => stems.title.starts_with(&self.words),
            // Stemming would not tell “partitioning” from a network partition.
            Kind::Lab => [&entry.title, &entry.keywords].iter().any(|text| text.to_lowercase().contains(&self.phrase)),
            // A sheet's unknowns share its title, and end with their own label.
            Kind::Solve => entry.title.to_lowercase().replace(':', "").ends_with(&self.phrase),
            _ => false,
        }
    }
}

/// Scores an entry; higher is better. A lab that matches on whole words ranks first.
fn rank(entry: &Entry, stems: &Stems, matched: &[Match], n_mentions: usize) -> usize {
    let is_lab = entry.kind == Kind::Lab && matched.iter().all(|quality| *quality > Match::Prefix);
    let is_whole_title = stems.title.len() == matched.len() && matched.iter().all(|quality| *quality == Match::Title);
    let points: usize = matched.iter().map(|quality| *quality as usize).sum();
    // A whole term in the text is nearly as good as in the title, and better than its words apart.
    let term_points = if n_mentions > 0 { matched.len() * Match::Title as usize - 1 } else { 0 };
    let is_page = entry.kind == Kind::Page && matched.contains(&Match::Title) && !matched.contains(&Match::Prefix);
    usize::from(is_lab) * LAB_BONUS
        + points.max(term_points) * 2
        + usize::from(is_whole_title)
        + usize::from(is_page && matched.len() > 1) * 4
}

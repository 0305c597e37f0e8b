//! Reads a card's texts for comparison, and tells a small rewording from a different question.
//!
//! The rules err towards doubt: a needless question costs the author a click, but a wrong match gives students credit
//! for a card that they have never seen. The word lists are English, so a negation in another language is missed.

use std::collections::{BTreeMap, BTreeSet};

use crate::decks::card_draft::{CardDraft, DraftKind, one_line};

/// Words whose presence does not change what is asked.
const FILLERS: &str = "a an the is are be do does it its this that these of what which s exactly actually please";
/// Words that turn a question into another when they come, go or move. `t` is what remains of "isn't".
const PIVOTS: &str = "not no t never none cannot without except only all any every some always and or can may must \
    why when where who how before after first last more less fewer most least min max minimum maximum best worst \
    true false read reads write writes zero one two three four five six seven eight nine ten";
/// A small rewording changes one word in so many.
const WORDS_PER_CHANGE: usize = 4;
/// In a shorter word, one letter makes another word rather than a typo.
const TYPO_LETTERS_MIN: usize = 4;
/// From here on, Unicode has the scripts that are written without spaces.
const FIRST_IDEOGRAPH: char = '\u{2e80}';

/// A card's texts, without differences in case and white space.
pub struct CardText<'a> {
    pub card: &'a CardDraft,
    pub question: String,
    /// The answer, or the steps of an ordering card.
    pub answer: String,
    /// Sorted, since their order is no evidence.
    wrong_choices: Vec<String>,
    /// The wrong choices and the explanation, which tell apart cards with one question and one answer.
    pub details: String,
    pub has_unique_question: bool,
    has_distinctive_answer: bool,
}

/// Reads the cards of one deck.
pub fn read_all(cards: &[CardDraft]) -> Vec<CardText<'_>> {
    let questions: Vec<String> = cards.iter().map(|card| normalise(&card.prompt)).collect();
    let answers: Vec<String> = cards.iter().map(|card| normalise(&card.full_answer())).collect();
    let n_by_question = occurrences(&questions);
    let n_by_answer = occurrences(&answers);

    let mut texts = Vec::new();
    for ((card, question), answer) in cards.iter().zip(&questions).zip(&answers) {
        let mut wrong_choices: Vec<String> = card.distractors().iter().map(|wrong| normalise(&wrong.text)).collect();
        wrong_choices.sort_unstable();

        texts.push(CardText {
            card,
            question: question.clone(),
            answer: answer.clone(),
            details: format!("{}\n{}", wrong_choices.join("\n"), card.why),
            wrong_choices,
            has_unique_question: n_by_question[question] == 1,
            has_distinctive_answer: n_by_answer[answer] == 1 && is_phrase(answer),
        });
    }
    texts
}

impl CardText<'_> {
    /// Returns the answer if it identifies the card, as "Yes" or "3" does not.
    pub fn distinctive_answer(&self) -> Option<&String> {
        self.has_distinctive_answer.then_some(&self.answer)
    }

    /// Returns the words of the question and of all choices.
    pub fn vocabulary(&self) -> BTreeSet<String> {
        let texts = [&self.card.prompt, &self.answer].into_iter().chain(&self.wrong_choices);
        texts.flat_map(|text| words(text)).map(|word| word.text).collect()
    }

    /// Returns whether both cards are multiple choice, and have no choice in common.
    pub fn has_only_other_choices(&self, other: &CardText) -> bool {
        if self.wrong_choices.is_empty() || other.wrong_choices.is_empty() {
            return false;
        }
        let is_shared = |choice: &String| *choice == other.answer || other.wrong_choices.contains(choice);
        !is_shared(&self.answer) && !self.wrong_choices.iter().any(is_shared)
    }

    /// Returns whether the card has the answers of `old`, and surely asks the same.
    pub fn is_small_rewording_of(&self, old: &CardText) -> bool {
        if !self.has_answers_of(old) {
            return false;
        }

        let before = words(&old.card.prompt);
        let after = words(&self.card.prompt);
        if are_same_but_for_typos(&before, &after) {
            return true;
        }

        // "Is Raft safe?" and "Is Raft fast?" may well share their "Yes".
        self.has_distinctive_answer && old.has_distinctive_answer && differ_in_few_plain_words(&before, &after)
    }

    fn has_answers_of(&self, other: &CardText) -> bool {
        let is_number = |text: &CardText| matches!(text.card.kind, DraftKind::Number { .. });
        self.answer == other.answer && self.wrong_choices == other.wrong_choices && is_number(self) == is_number(other)
    }
}

fn normalise(text: &str) -> String {
    one_line(text).to_lowercase()
}

fn occurrences(texts: &[String]) -> BTreeMap<&String, usize> {
    let mut counts = BTreeMap::new();
    for text in texts {
        *counts.entry(text).or_default() += 1;
    }
    counts
}

/// Returns whether an answer has several words besides its numbers.
fn is_phrase(answer: &str) -> bool {
    words(answer).iter().filter(|word| word.text.chars().all(char::is_alphabetic)).count() >= 2
}

/// A word, a number or an operator.
struct Word {
    /// In lower case.
    text: String,
    /// Whether the question depends on it: a number, an operator, a name or one of [`PIVOTS`].
    is_pivotal: bool,
}

/// Splits a text into words, without punctuation and [`FILLERS`].
fn words(text: &str) -> Vec<Word> {
    let mut words = Vec::new();
    for (index, token) in tokens(text).into_iter().enumerate() {
        let text = token.to_lowercase();
        let is_server_a = token == "A" && index > 0;
        if is_listed(FILLERS, &text) && !is_server_a {
            continue;
        }

        let is_plain = token.chars().all(|c| c.is_alphabetic() && !c.is_uppercase());
        let is_variable = token.len() == 1;
        let is_pivotal = !is_plain || is_variable || is_listed(PIVOTS, &text);
        words.push(Word { text, is_pivotal });
    }
    words
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

fn tokens(text: &str) -> Vec<String> {
    let chars: Vec<char> = text.chars().collect();
    let is_in_word = |c: &char| c.is_alphanumeric() && *c < FIRST_IDEOGRAPH;

    let mut tokens = Vec::new();
    let mut start = 0;
    while start < chars.len() {
        let n_in_word = chars[start..].iter().take_while(|c| is_in_word(c)).count();
        let end = start + n_in_word.max(1);
        if n_in_word > 0 || !is_punctuation(&chars, start) {
            tokens.push(chars[start..end].iter().collect());
        }
        start = end;
    }
    tokens
}

/// Returns whether the character at `index` only separates or emphasises words.
fn is_punctuation(chars: &[char], index: usize) -> bool {
    let next = chars.get(index + 1);
    match chars[index] {
        // Before a digit, these are a sign or a decimal separator.
        '-' | '.' | ',' => !next.is_some_and(char::is_ascii_digit),
        '!' => next != Some(&'='),
        c => c.is_whitespace() || "?:;'\"`*_‘’“”…。？".contains(c),
    }
}

/// Returns whether two texts differ only in typos, case, punctuation and words that change no meaning.
pub fn has_same_wording(before: &str, after: &str) -> bool {
    are_same_but_for_typos(&words(before), &words(after))
}

fn are_same_but_for_typos(before: &[Word], after: &[Word]) -> bool {
    let is_same = |(one, other): (&Word, &Word)| one.text == other.text || is_typo(&one.text, &other.text);
    before.len() == after.len() && before.iter().zip(after).all(is_same)
}

/// Returns whether two words differ in one letter, or in the order of two. The first letter must stay, or
/// "asynchronous" would be a typo of "synchronous".
fn is_typo(one: &str, other: &str) -> bool {
    if is_listed(PIVOTS, one) && is_listed(PIVOTS, other) {
        return false;
    }
    let one: Vec<char> = one.chars().collect();
    let other: Vec<char> = other.chars().collect();
    if one.len().min(other.len()) < TYPO_LETTERS_MIN || !one.iter().chain(&other).all(|c| c.is_alphabetic()) {
        return false;
    }

    let n_start = one.iter().zip(&other).take_while(|(a, b)| a == b).count();
    let one = &one[n_start..];
    let other = &other[n_start..];
    let n_end = one.iter().rev().zip(other.iter().rev()).take_while(|(a, b)| a == b).count();

    match (&one[..one.len() - n_end], &other[..other.len() - n_end]) {
        _ if n_start == 0 => false,
        ([] | [_], [] | [_]) => true,
        ([a, b], [c, d]) => a == d && b == c,
        _ => false,
    }
}

fn differ_in_few_plain_words(before: &[Word], after: &[Word]) -> bool {
    if pivots(before) != pivots(after) {
        return false;
    }

    let dropped = missing_from(after, before);
    let added = missing_from(before, after);
    // As "unsafe" is to "safe".
    let is_opposite = |one: &&str| added.iter().any(|other| one.ends_with(other) || other.ends_with(one));
    if dropped.iter().any(is_opposite) {
        return false;
    }

    let n_changes_max = before.len().min(after.len()).div_ceil(WORDS_PER_CHANGE);
    dropped.len().max(added.len()) <= n_changes_max
}

fn pivots(words: &[Word]) -> Vec<&str> {
    words.iter().filter(|word| word.is_pivotal).map(|word| word.text.as_str()).collect()
}

/// Returns those of `words` that `text` lacks.
fn missing_from<'a>(text: &[Word], words: &'a [Word]) -> Vec<&'a str> {
    let is_missing = |word: &&Word| text.iter().all(|other| other.text != word.text);
    words.iter().filter(is_missing).map(|word| word.text.as_str()).collect()
}

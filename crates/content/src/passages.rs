//! Reduces each lesson section and listed challenge to the terms in it, for the search page.
//!
//! Their full text would be a far larger download, and would match everyday words.

use std::collections::{BTreeMap, BTreeSet};

use crate::compile_exercises::lab_exercises;
use crate::lesson::sections;
use crate::load::Content;
use crate::term_links::strip_terms;
use crate::types::{Block, Inline, Passage, Place, Target, TopicText, plain};

/// Emphasised text with more words than this is a sentence, not a term.
const TERM_WORDS_MAX: usize = 5;

/// Lists the sections of `lessons`, and then each lab's listed challenges.
pub fn passages(content: &Content, lessons: &[TopicText]) -> Vec<Passage> {
    let vocabulary = Vocabulary::new(content);
    let mut passages = Vec::new();
    for lesson in lessons {
        passages.extend(sections(&lesson.concept).iter().filter_map(|it| section(&lesson.id, it.blocks, &vocabulary)));
    }
    for story in content.topics.iter().flat_map(|topic| &topic.stories) {
        let lab = story.lab.get_ref();
        let challenges = lab_exercises(lab, content).challenges;
        for challenge in challenges.into_iter().filter(|challenge| story.listed.contains(&challenge.id)) {
            let text = strip_terms(&format!("{} {}", challenge.prompt, challenge.takeaway));
            passages.push(Passage {
                title: challenge.title,
                subjects: vocabulary.mentions(&challenge.id),
                mentions: vocabulary.mentions(&text),
                place: Place::Challenge { lab: lab.clone(), id: challenge.id },
            });
        }
    }
    passages
}

/// Indexes a heading and the blocks below it. Returns `None` for the introduction, and for a heading without text.
fn section(topic: &str, blocks: &[Block], vocabulary: &Vocabulary) -> Option<Passage> {
    let [Block::Heading { id, text: heading, .. }, _, ..] = blocks else { return None };
    let mut passage = Passage {
        place: Place::Section { topic: topic.to_owned(), anchor: id.clone() },
        title: plain(heading),
        subjects: vocabulary.mentions(id),
        mentions: Vec::new(),
    };
    for text in blocks.iter().flat_map(Block::texts) {
        passage.mentions.extend(vocabulary.mentions(&plain(text)));
        add_marked_terms(&mut passage, text, vocabulary);
    }
    Some(passage)
}

/// Adds the terms that a text defines in bold or italics, and all names of those that it links.
fn add_marked_terms(passage: &mut Passage, text: &[Inline], vocabulary: &Vocabulary) {
    for part in text {
        match part {
            Inline::Strong(inner) | Inline::Emphasis(inner) => {
                let term = plain(inner);
                if words(&term).len() <= TERM_WORDS_MAX {
                    passage.mentions.push(term);
                }
                add_marked_terms(passage, inner, vocabulary);
            }
            Inline::Link(Target::Term(id), _) => {
                let names = vocabulary.names.get(id.as_str()).into_iter().flatten();
                passage.mentions.extend(names.map(|name| name.to_lowercase()));
            }
            _ => {}
        }
    }
}

/// The glossary's terms and the labs' keywords.
struct Vocabulary<'a> {
    /// Each glossary term's title and synonyms, by id.
    names: BTreeMap<&'a str, Vec<&'a String>>,
    /// The words of every phrase, by the [`singular`] of the first.
    phrases: BTreeMap<String, BTreeSet<Vec<String>>>,
}

impl<'a> Vocabulary<'a> {
    fn new(content: &'a Content) -> Self {
        let mut names: BTreeMap<&str, Vec<&String>> = BTreeMap::new();
        for term in &content.terms {
            names.insert(term.id.get_ref(), [&term.title].into_iter().chain(&term.also).collect());
        }
        let of_terms = content.terms.iter().flat_map(|term| &term.finds);
        let of_labs = content.labs.iter().flat_map(|lab| lab.terms.iter().chain(&lab.finds));
        let mut phrases: BTreeMap<String, BTreeSet<Vec<String>>> = BTreeMap::new();
        for phrase in names.values().flatten().copied().chain(of_terms).chain(of_labs) {
            let phrase = words(phrase);
            if let Some(first) = phrase.first() {
                phrases.entry(singular(first).to_owned()).or_default().insert(phrase);
            }
        }
        Vocabulary { names, phrases }
    }

    /// Returns the longest known phrase that starts at each word of a text.
    fn mentions(&self, text: &str) -> Vec<String> {
        let words = words(text);
        let longest_at = |at: usize| {
            let rest = &words[at..];
            let starts_rest = |phrase: &&Vec<String>| {
                phrase.len() <= rest.len() && phrase.iter().zip(rest).all(|(a, b)| singular(a) == singular(b))
            };
            self.phrases.get(singular(&rest[0]))?.iter().filter(starts_rest).max_by_key(|phrase| phrase.len())
        };
        (0..words.len()).filter_map(longest_at).map(|phrase| phrase.join(" ")).collect()
    }
}

fn words(text: &str) -> Vec<String> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Strips a plural's `s`. Short words keep theirs, so that CAS is not CA.
fn singular(word: &str) -> &str {
    word.strip_suffix('s').filter(|rest| rest.len() > 2).unwrap_or(word)
}

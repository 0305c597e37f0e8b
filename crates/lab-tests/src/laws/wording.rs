//! The law of every lab: no sentence has an empty name, a wrong plural or a number that is none.

use std::collections::BTreeSet;

use faultline_lab_kit::descriptor::LabSpec;

use crate::page::{RenderedPage, open};

pub const EMPTY_NAME: &str = "Empty name";

/// Words after which a number names something, as in "server 1 works", or ends a longer phrase.
const NOT_COUNTING: &str = "server term entry row step centre index month page pod node shard zone bit byte version \
                            group the of to and = × − + / ± got saw write value ana’s ben’s cleo’s with";
/// Words that end in s without being plurals.
const NOT_PLURAL: &str = "as is was has does its this less loss miss across always plus process success ms misses holds comes \
                          says suspects";
const PLURAL_VERBS: &str = "are have were";
/// Words that may stand between a number and its noun.
const QUALIFIERS: &str = "more new old other stale lost failed random virtual minimal running healthy hot different";
/// Nouns that the labs count.
const NOUNS: &str = "server replica node follower key shard request read write pod vote crash time bit byte entry \
                     message reply answer attempt outage failure photo reader row second minute hour day year";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|other| other.eq_ignore_ascii_case(word))
}

fn bare(word: &str) -> &str {
    word.trim_matches(['(', ')', '.', ',', ';', ':'])
}

/// Returns whether the count that starts `words` disagrees with its noun or verb.
fn has_wrong_number(before: &str, words: &[&str]) -> bool {
    let Ok(count) = words[0].trim_start_matches('(').parse::<u32>() else { return false };
    let mut rest = words[1..].iter().skip_while(|word| is_in(QUALIFIERS, word));
    let Some(noun) = rest.next().filter(|word| !word.starts_with('(')) else { return false };
    let next = rest.next();
    if count != 1 {
        let ends_clause = next.is_none() || bare(noun) != *noun;
        return !is_in(NOT_COUNTING, before) && is_in(NOUNS, bare(noun)) && ends_clause;
    }
    let stem = bare(noun).strip_suffix('s').filter(|stem| stem.len() > 1 && stem.chars().all(char::is_lowercase));
    if is_in(NOT_COUNTING, before) {
        return is_in("and with", before) && stem.is_some_and(|stem| is_in(NOUNS, stem));
    }
    let verb = if is_in(NOUNS, noun) { next } else { Some(noun) };
    stem.is_some() && !is_in(NOT_PLURAL, bare(noun)) || verb.is_some_and(|verb| is_in(PLURAL_VERBS, bare(verb)))
}

fn mistakes(sentence: &str) -> Vec<String> {
    let words: Vec<&str> = sentence.trim().split([' ', '\u{a0}']).collect();
    let mistake = |at: usize| {
        let before = at.checked_sub(1).map_or("", |before| words[before]);
        let kind = match bare(words[at]) {
            "" if words.len() > 1 && words[at] != ";" => EMPTY_NAME,
            "NaN" | "inf" => "Not a number",
            _ if has_wrong_number(before, &words[at..]) => "Wrong plural",
            _ => return None,
        };
        let context = words[at.saturating_sub(2)..words.len().min(at + 4)].join(" ");
        Some(format!("{kind} in “{context}”"))
    };
    (0..words.len()).filter_map(mistake).collect()
}

pub fn mistakes_in_report(report: &str) -> BTreeSet<String> {
    // A log pads its times with spaces.
    let without_time = |line: &str| match line.split_once("  ") {
        Some((time, event)) if time.ends_with(|c: char| c.is_ascii_digit()) => mistakes(event),
        _ => mistakes(line),
    };
    report.lines().flat_map(without_time).collect()
}

pub fn mistakes_on_page<C: LabSpec>(query: &str) -> BTreeSet<String> {
    RenderedPage::new(&open::<C>(query)).sentences().flat_map(mistakes).collect()
}

#[test]
fn mistakes_are_told_from_correct_sentences() {
    for wrong in ["Saved.  confirmed the 1.", "On 1 servers", "1 pod are up", "It has 2 key.", "Ask , then", "NaN %"] {
        assert_eq!(mistakes(wrong).len(), 1, "{wrong}");
    }
    for right in ["1 server is up", "Server 1 works", "2 read quorums", "After 1 ms", "The 1 is lost.", "0.1 nines"] {
        assert_eq!(mistakes(right), [""; 0], "{right}");
    }
}

//! The words sound like one friendly person: no phrase of an older voice, no sentence too long to be read aloud, no
//! term of the field before it is explained. Each fault is reported with its file and line.

use std::collections::BTreeSet;

use faultline::content::{Block, Inline, Target, plain};
use faultline_content::parse_blocks;

use crate::architecture;
use crate::project::{self, File};

/// Phrases that have a plainer form, with that form.
const PHRASES: &[(&str, &str)] = &[
    ("shall", "will, must"),
    ("whoever", "the person, the client, anyone who"),
    ("besides", "also, as well"),
    ("ever so", "very"),
    ("for nothing", "without a benefit, free of charge"),
    ("thousand million", "billion"),
    ("of one's own", "your own"),
    ("of one’s own", "your own"),
    ("does not do", "is not enough"),
    ("do not do", "are not enough"),
    ("what it comes to", "the result"),
    ("as long as there be", "if there is"),
    ("has got hold", "has received"),
    ("than has to", "than it must"),
    ("thereof", "of it"),
    ("hence", "so"),
    ("the notes", "you may have heard"),
];

/// The most words that a sentence may have.
const WORDS_MAX: usize = 35;

/// Terms whose everyday meaning is enough to read on.
const EVERYDAY: &[&str] = &[
    "availability",
    "back-off",
    "backup",
    "bottleneck",
    "cache",
    "checkpoint",
    "client",
    "component",
    "concurrent",
    "consistency",
    "crash",
    "deployment",
    "dot",
    "downtime",
    "durability",
    "error",
    "failure",
    "fault",
    "follower",
    "hash",
    "home",
    "independence",
    "latency",
    "leader",
    "log",
    "log (of events)",
    "majority",
    "membership",
    "merge",
    "metric",
    "node",
    "offset",
    "parallel",
    "performance",
    "pod",
    "proxy",
    "redundancy",
    "reliability",
    "replica",
    "replication",
    "response time",
    "retry",
    "ring",
    "scenario",
    "seed",
    "series",
    "session",
    "shard",
    "skew",
    "term",
    "time-out",
    "token",
    "topology",
    "trace",
    "preset",
    "ap",
    "cp",
    "isolation",
    "scalability",
    "throughput",
];

/// A fault and the line where it stands, from 1.
type Fault = (usize, String);

/// What is said on a line of an author's file: all of a lesson's, and the strings of a table.
fn said_on<'a>(path: &str, line: &'a str) -> Vec<&'a str> {
    /// Keys whose values nobody reads on a page.
    const SILENT: &[&str] = &[
        "id",
        "lab",
        "labs",
        "scenario",
        "start",
        "shows",
        "never_shows",
        "misconception",
        "belief",
        "syllabus",
        "source",
        "topic",
        "topics",
        "pillars",
        "also",
        "state",
        "control",
        "enough",
        "evidence",
        "refuted",
        "numeric",
    ];
    if path.ends_with(".md") {
        return if line.starts_with("```") { Vec::new() } else { vec![line] };
    }
    let entry = line.trim_start();
    let key = entry.split_once('=').map_or("", |(key, _)| key.trim());
    if entry.starts_with('#') || SILENT.contains(&key) {
        return Vec::new();
    }
    // In a table on one line, the text comes first.
    let text = entry.split_once('"').map_or("", |(_, rest)| rest);
    let length = text.char_indices().find(|(at, c)| *c == '"' && !text[..*at].ends_with('\\'));
    vec![length.map_or(text, |(end, _)| &text[..end])]
}

/// The words without what stands behind links.
fn visible(text: &str) -> String {
    let mut shown = String::new();
    let mut rest = text;
    while let Some((before, link)) = rest.split_once("](") {
        shown.push_str(before);
        let end = if link.starts_with('<') { link.find(">").map(|at| at + 1) } else { link.find([')', ' ']) };
        let after = &link[end.unwrap_or(link.len())..];
        rest = after.split_once(')').map_or("", |(_, rest)| rest);
    }
    shown.push_str(rest);
    shown.replace(['*', '[', ']', '!'], " ")
}

/// The parts of a text that are read in one breath.
fn sentences(text: &str) -> Vec<String> {
    let ends = [". ", "? ", "! ", ": ", "; ", ".” "];
    let apart = ends.iter().fold(text.to_owned(), |text, end| text.replace(end, &format!("{end}\n")));
    apart.lines().map(str::to_owned).collect()
}

/// Whether a phrase stands in a text as whole words; both are in small letters.
fn has_phrase(text: &str, phrase: &str) -> bool {
    let mut places = text.match_indices(phrase);
    places.any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + phrase.len()..]);
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })
}

/// What is wrong with the words of a line.
fn faults_of(text: &str) -> Vec<String> {
    let text = visible(text);
    let lower = text.to_lowercase();
    let phrases = PHRASES.iter().filter(|(phrase, _)| has_phrase(&lower, phrase));
    let mut faults: Vec<String> = phrases.map(|(phrase, plain)| format!("“{phrase}”: say {plain}")).collect();
    let is_row = text.trim_start().starts_with('|');
    for sentence in sentences(&text).iter().filter(|_| !is_row) {
        let n_words = sentence.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count();
        if n_words > WORDS_MAX {
            let start: String = sentence.trim().chars().take(40).collect();
            faults.push(format!("a sentence of {n_words} words, at most {WORDS_MAX}: “{start}…”"));
        }
    }
    faults
}

/// The terms that a lesson uses before it links to what they mean. `terms` are ids with their names.
fn unexplained(text: &str, terms: &[(String, String)]) -> Vec<Fault> {
    let blocks = parse_blocks(text).unwrap_or_default();
    let mut known = BTreeSet::new();
    let mut faults = Vec::new();
    for part in blocks.iter().filter(|block| !matches!(block, Block::Heading { .. })).flat_map(Block::texts) {
        explain(part, &mut known);
        let lowered = plain(part).to_lowercase();
        for (id, name) in terms.iter().filter(|(_, name)| has_phrase(&lowered, name)) {
            if known.insert(id.clone()) {
                let is_first = |line: &str| !line.starts_with('#') && has_phrase(&visible(line).to_lowercase(), name);
                let line = text.lines().position(is_first).map_or(0, |at| at + 1);
                faults.push((line, format!("“{name}” is not explained: link it where it first stands, `term:{id}`")));
            }
        }
    }
    faults
}

/// Notes what a text links to, and what it defines itself in italics or bold.
fn explain(text: &[Inline], known: &mut BTreeSet<String>) {
    for part in text {
        match part {
            Inline::Link(Target::Term(id), _) => drop(known.insert(id.clone())),
            Inline::Emphasis(parts) | Inline::Strong(parts) => {
                known.insert(plain(parts).to_lowercase().replace(' ', "-"));
                explain(parts, known);
            }
            _ => {}
        }
    }
}

/// The terms of the field, by id and name.
fn terms() -> Vec<(String, String)> {
    let content = faultline_content::load(&project::root().join("content")).expect("the content has no fault");
    let terms = content.terms.iter().map(|term| (term.id.get_ref().clone(), term.title.to_lowercase()));
    terms.filter(|(_, name)| !EVERYDAY.contains(&name.as_str())).collect()
}

#[test]
fn authors_files_speak_plainly() {
    let terms = terms();
    let mut report = String::new();
    for File { path, text } in project::files().iter().filter(|file| file.path.starts_with("content/")) {
        let lines = (1..).zip(text.lines());
        let mut faults: Vec<Fault> = lines
            .flat_map(|(nth, line)| said_on(path, line).into_iter().flat_map(faults_of).map(move |fault| (nth, fault)))
            .collect();
        if path.ends_with("concept.md") {
            faults.extend(unexplained(text, &terms));
        }
        faults.sort();
        report.extend(faults.into_iter().map(|(line, fault)| format!("{path}:{line}: {fault}\n")));
    }
    assert!(report.is_empty(), "{} faults\n{report}", report.lines().count());
}

#[test]
fn buttons_labels_and_messages_speak_plainly() {
    let files = project::files();
    let sources = files.iter().filter(|file| file.path.starts_with("src/") && file.path.ends_with(".rs"));
    let report = sources.flat_map(|File { path, text }| {
        // Tests may quote what nobody is to read.
        let shown = text.split("#[cfg(test)]").next().unwrap_or_default();
        let literals = architecture::literals(shown).into_iter();
        literals.flat_map(move |(line, literal)| {
            let lower = literal.to_lowercase();
            let found = PHRASES.iter().filter(|(phrase, _)| has_phrase(&lower, phrase));
            found.map(|(phrase, plain)| format!("{path}:{line}: “{phrase}”: say {plain}\n")).collect::<Vec<_>>()
        })
    });
    let report: String = report.collect();
    assert!(report.is_empty(), "{} faults\n{report}", report.lines().count());
}

#[test]
fn each_rule_of_the_voice_bites() {
    assert_eq!(faults_of("It shall [work](<lab:quorum?do=0 besides>) for a marshal."), ["“shall”: say will, must"]);
    let long = "word ".repeat(WORDS_MAX);
    assert_eq!(faults_of(&format!("{long}. {long}")), Vec::<String>::new());
    assert!(faults_of(&format!("{long} 99.9 more."))[0].starts_with("a sentence of 37 words"));
    assert_eq!(said_on("a.toml", "why = \"One \\\"two\\\".\""), ["One \\\"two\\\"."]);
    assert!(said_on("a.toml", "scenario = \"do=0 shall\"").is_empty() && said_on("a.toml", "# shall").is_empty());
    let terms = [("fencing-token".to_owned(), "fencing token".to_owned())];
    let lines = |text: &str| unexplained(text, &terms).into_iter().map(|(line, _)| line).collect::<Vec<_>>();
    assert_eq!(lines("Nothing.\n\nA fencing token helps."), [3]);
    assert_eq!(lines("A [fencing token](term:fencing-token) helps. A fencing token is a number."), [0_usize; 0]);
    assert_eq!(lines("A **fencing token** is a number."), [0_usize; 0]);
}

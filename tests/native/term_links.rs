//! Checks that each lesson defines or links a glossary term the first time it uses it.

use std::collections::BTreeSet;

use faultline_content::parse_blocks;
use faultline_platform::content::{Block, Inline, Target, plain};

use crate::project::{self, File};

/// Glossary terms that need no link, because their everyday meaning is enough to follow a lesson.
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
    "region",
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
    "timeout",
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

/// A glossary entry: its id, and its title in lower case.
type Term = (String, String);

/// Returns a line of Markdown without link targets and emphasis markers.
fn visible(text: &str) -> String {
    let mut output = String::new();
    let mut rest = text;
    while let Some((before, link)) = rest.split_once("](") {
        output.push_str(before);
        let end = if link.starts_with('<') { link.find(">").map(|at| at + 1) } else { link.find([')', ' ']) };
        let after = &link[end.unwrap_or(link.len())..];
        rest = after.split_once(')').map_or("", |(_, rest)| rest);
    }
    output.push_str(rest);
    output.replace(['*', '[', ']', '!'], " ")
}

/// Returns whether `text` contains `phrase` as whole words. Both must be in lower case.
fn has_phrase(text: &str, phrase: &str) -> bool {
    text.match_indices(phrase).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + phrase.len()..]);
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })
}

/// Finds the terms that a lesson uses before introducing them. Returns 1-based line numbers with messages.
fn unexplained_terms(lesson: &str, terms: &[Term]) -> Vec<(usize, String)> {
    let blocks = parse_blocks(lesson).unwrap_or_default();
    let mut introduced = BTreeSet::new();
    let mut errors = Vec::new();
    for text in blocks.iter().filter(|block| !matches!(block, Block::Heading { .. })).flat_map(Block::texts) {
        collect_introduced(text, &mut introduced);
        let lowercase = plain(text).to_lowercase();
        for (id, title) in terms.iter().filter(|(_, title)| has_phrase(&lowercase, title)) {
            if introduced.insert(id.clone()) {
                let uses_term = |line: &str| !line.starts_with('#') && has_phrase(&visible(line).to_lowercase(), title);
                let line = lesson.lines().position(uses_term).map_or(0, |at| at + 1);
                errors.push((line, format!("“{title}” is not explained: link its first use to `term:{id}`")));
            }
        }
    }
    errors
}

/// Adds the terms that `text` links to, or defines itself in italics or bold.
fn collect_introduced(text: &[Inline], introduced: &mut BTreeSet<String>) {
    for inline in text {
        match inline {
            Inline::Link(Target::Term(id), _) => drop(introduced.insert(id.clone())),
            Inline::Emphasis(inner) | Inline::Strong(inner) => {
                introduced.insert(plain(inner).to_lowercase().replace(' ', "-"));
                collect_introduced(inner, introduced);
            }
            _ => {}
        }
    }
}

fn technical_terms() -> Vec<Term> {
    let content = faultline_content::load(&project::root().join("content")).expect("the content is valid");
    let terms = content.terms.iter().map(|term| (term.id.get_ref().clone(), term.title.to_lowercase()));
    terms.filter(|(_, title)| !EVERYDAY.contains(&title.as_str())).collect()
}

#[test]
fn lessons_introduce_each_term_at_first_use() {
    let terms = technical_terms();
    let mut report = String::new();
    let is_lesson = |file: &&File| file.path.starts_with("content/") && file.path.ends_with("concept.md");
    for File { path, text } in project::files().iter().filter(is_lesson) {
        report.extend(unexplained_terms(text, &terms).iter().map(|(line, error)| format!("{path}:{line}: {error}\n")));
    }
    assert!(report.is_empty(), "{} errors\n{report}", report.lines().count());
}

#[test]
fn a_term_is_introduced_by_a_link_or_by_emphasis() {
    let terms = [("fencing-token".to_owned(), "fencing token".to_owned())];
    let lines = |text: &str| unexplained_terms(text, &terms).into_iter().map(|(line, _)| line).collect::<Vec<_>>();
    assert_eq!(lines("Nothing.\n\nA fencing token helps."), [3]);
    assert_eq!(lines("A [fencing token](term:fencing-token) helps. A fencing token is a number."), [0_usize; 0]);
    assert_eq!(lines("A **fencing token** is a number."), [0_usize; 0]);
}

//! Rewrites the ways in which textbooks print a diagram: `A = 0.9 || B (0.8)`, `2 of (A 0.9, B 0.8)` or `0.9 > 0.95`.
//!
//! A sheet tries this only on a text that the notation refuses, so it changes the reading of no valid diagram.

use faultline_model::reliability::block_diagram::Diagram;
use faultline_study::solve::labelled::letter;

use crate::settings::typed_notation::normalise;

const DELIMITERS: [char; 4] = ['>', '|', '(', ')'];

/// Returns the text in the lab's notation, with a letter for each component that has no name.
pub fn rewrite(text: &str) -> String {
    let text = text.replace("||", "|").replace("->", ">").replace('→', ">");
    let text = with_bars_for_commas(&without_totals(&without_brackets_round_values(&text)));

    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric()).collect();
    let mut free_names = (0..).map(letter).filter(|name| !words.iter().any(|word| word.eq_ignore_ascii_case(name)));

    let mut rewritten = String::new();
    for piece in text.split_inclusive(DELIMITERS) {
        let (part, delimiter) = piece.split_at(piece.trim_end_matches(DELIMITERS).len());
        let (count, component) = split_count(part);
        let component = if is_rating(component) {
            format!(" {} {component}", free_names.next().unwrap_or_default())
        } else {
            without_sign_after_name(component)
        };
        rewritten += &format!("{count}{component}{delimiter}");
    }
    rewritten
}

/// Returns whether a text is a whole rating, without a name before it.
fn is_rating(text: &str) -> bool {
    let diagram = normalise(&format!("x {text}")).ok().and_then(|plain| plain.parse::<Diagram>().ok());
    diagram.is_some_and(|diagram| diagram.names().iter().all(|name| name.as_str() == "x"))
}

/// Writes `A (0.9)` as `A 0.9`.
fn without_brackets_round_values(text: &str) -> String {
    let mut rewritten = String::new();
    for piece in text.split_inclusive(')') {
        let bracketed = piece.strip_suffix(')').and_then(|open| open.rsplit_once('('));
        match bracketed {
            Some((before, value)) if ends_with_name(before) && !value.contains(DELIMITERS) && is_rating(value) => {
                rewritten += &format!("{before} {value}");
            }
            _ => rewritten += piece,
        }
    }
    rewritten
}

fn ends_with_name(text: &str) -> bool {
    let word = text.trim_end().rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    word.starts_with(char::is_alphabetic) && !["of", "bridge"].contains(&word)
}

/// Writes `2 of 3 (A, B, C)` as `2 of (A, B, C)`, if the list has that many members.
fn without_totals(text: &str) -> String {
    let without_total = |piece: &str| {
        let (before, members) = piece.rsplit_once('(')?;
        let (start, total) = before.rsplit_once(" of ")?;
        let n_members = members.replace(", ", "|").split('|').count();
        let is_list = n_members > 1 && total.trim().parse() == Ok(n_members);
        is_list.then(|| format!("{start} of ({members}"))
    };
    text.split_inclusive(')').map(|piece| without_total(piece).unwrap_or_else(|| piece.to_owned())).collect()
}

/// Writes `2 of (A 0.9, B 0.8)` as `2 of (A 0.9 | B 0.8)`. The commas of a log of outages stay.
fn with_bars_for_commas(text: &str) -> String {
    let rewrite_group = |piece: &str| match piece.rsplit_once("of (") {
        Some((before, members)) if !members.contains("down") => format!("{before}of ({}", members.replace(", ", " | ")),
        _ => piece.to_owned(),
    };
    text.split_inclusive(')').map(rewrite_group).collect()
}

/// Splits off the `2 of 3` or `standby 2` before a component.
fn split_count(part: &str) -> (&str, &str) {
    let words: Vec<&str> = part.split_whitespace().collect();
    let n_words = match words[..] {
        [_, "of", _, _, ..] => 3,
        ["standby", _, _, ..] => 2,
        _ => 0,
    };

    let mut component = part;
    for word in &words[..n_words] {
        component = &component.trim_start()[word.len()..];
    }
    part.split_at(part.len() - component.len())
}

/// Writes `A = 0.9` and `A: 0.9` as `A 0.9`.
fn without_sign_after_name(component: &str) -> String {
    match component.split_once(['=', ':']) {
        Some((name, rating)) if is_rating(rating) => format!("{name} {rating}"),
        _ => component.to_owned(),
    }
}

//! Reads each line of Markdown notes by itself.
//!
//! People indent freely, so a whole document would often parse as one code block or one list item. A line keeps its
//! source text, without the marks that Markdown recognises, because most asterisks and underscores in a formula are none.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, LinkType, Options, Parser, Tag};

use crate::decks::import::spreadsheet::escape_backslashes;

const TAB_WIDTH: usize = 4;
/// The HTML tags that only format their text.
const FORMATTING_TAGS: [&str; 9] = ["b", "br", "em", "font", "i", "mark", "span", "strong", "u"];
/// What editors escape when they export Markdown. In LaTeX, none of these follows a backslash.
const EXPORT_ESCAPES: [(&str, &str); 6] =
    [(r"\+", "+"), (r"\-", "-"), (r"\=", "="), (r"\>", ">"), (r"\<", "<"), (r"\.", ".")];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    Blank,
    Rule,
    Heading(u8),
    Bullet,
    /// A line of a fenced code block or of a displayed formula.
    Verbatim,
    Text,
}

#[derive(Debug, Clone)]
pub struct Line {
    /// One-based.
    pub number: usize,
    /// In columns.
    pub indent: usize,
    pub kind: LineKind,
    /// The line in the Markdown of a card, without its indentation and its block's marker.
    pub text: String,
    pub has_picture: bool,
}

/// Splits notes into lines. Front matter counts as blank.
pub fn read_lines(text: &str) -> Vec<Line> {
    let flush_left: String = text.lines().flat_map(|line| [line.trim_start(), "\n"]).collect();
    let blocks = special_blocks(&flush_left);

    let mut offset = 0;
    let mut lines = Vec::new();
    for (number, source) in (1..).zip(text.lines()) {
        let content = source.trim_start();
        let margin = &source[..source.len() - content.len()];
        let indent = margin.chars().map(|space| if space == '\t' { TAB_WIDTH } else { 1 }).sum();

        let block = blocks.get(blocks.partition_point(|(range, _)| range.end <= offset));
        let line = Line { number, indent, kind: LineKind::Blank, text: String::new(), has_picture: false };
        lines.push(match block.filter(|(range, _)| range.contains(&offset)) {
            Some((_, Block::FrontMatter)) => line,
            Some((_, Block::Code)) => Line { kind: LineKind::Verbatim, text: content.to_owned(), ..line },
            Some((_, Block::Formula)) => {
                Line { kind: LineKind::Verbatim, text: escape_backslashes(content.to_owned()), ..line }
            }
            None => read_line(content.trim_end(), line),
        });
        offset += content.len() + 1;
    }
    lines
}

/// Lines that are not Markdown.
enum Block {
    FrontMatter,
    Code,
    Formula,
}

fn special_blocks(text: &str) -> Vec<(Range<usize>, Block)> {
    // Further down, two rules with text between them would be taken for front matter too.
    let starts_with_property =
        text.strip_prefix("---\n").and_then(|rest| rest.split_once(':')).is_some_and(|(key, _)| {
            key.len() > 1 && key.chars().all(|letter| letter.is_ascii_lowercase() || letter == '_')
        });
    let front_matter_end = text.find("\n---\n").filter(|_| starts_with_property).map(|at| at + "\n---".len());

    let start = front_matter_end.unwrap_or_default();
    let mut blocks = Vec::from_iter(front_matter_end.map(|end| (0..end, Block::FrontMatter)));
    if !["```", "~~~", "$$"].iter().any(|fence| text.contains(fence)) {
        return blocks;
    }

    for (event, range) in Parser::new_ext(&text[start..], Options::ENABLE_MATH).into_offset_iter() {
        let range = start + range.start..start + range.end;
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => blocks.push((range, Block::Code)),
            Event::DisplayMath(_) => blocks.push((range, Block::Formula)),
            _ => {}
        }
    }
    blocks
}

/// Fills in the kind and the text of a `blank` line.
fn read_line(source: &str, blank: Line) -> Line {
    let is_tag = |word: &str| word.strip_prefix('#').is_some_and(|name| name.starts_with(char::is_alphabetic));
    if source.split_whitespace().all(is_tag) {
        return blank;
    }

    let (kind, content) = split_marker(source);
    let mut text = String::new();
    let mut has_picture = false;
    let mut copied = 0;
    for (range, span) in spans(content) {
        if range.start < copied {
            continue;
        }
        text += &prose(&content[copied..range.start]);
        match span {
            Span::Code => text += &content[range.clone()],
            Span::Formula => text += &escape_backslashes(content[range.clone()].to_owned()),
            Span::Picture => has_picture = true,
            Span::Mark => {}
        }
        copied = range.end;
    }
    text += &prose(&content[copied..]);

    let text = text.trim().to_owned();
    let kind = if text.is_empty() && kind != LineKind::Rule { LineKind::Blank } else { kind };
    Line { kind, text, has_picture, ..blank }
}

fn split_marker(source: &str) -> (LineKind, &str) {
    match Parser::new(source).next() {
        Some(Event::Rule) => (LineKind::Rule, ""),
        Some(Event::Start(Tag::Heading { level, .. })) => {
            (LineKind::Heading(level as u8), source.trim_start_matches('#').trim_start())
        }
        Some(Event::Start(Tag::List(None))) => (LineKind::Bullet, source[1..].trim_start()),
        Some(Event::Start(Tag::BlockQuote(_))) => {
            let quoted = source.trim_start_matches(['>', ' ']);
            let callout_title = quoted.strip_prefix("[!").and_then(|rest| rest.split_once(']'));
            split_marker(callout_title.map_or(quoted, |(_, title)| title.trim_start_matches(['-', '+', ' '])))
        }
        _ => source.strip_prefix('•').map_or((LineKind::Text, source), |item| (LineKind::Bullet, item.trim_start())),
    }
}

fn prose(source: &str) -> String {
    let mut text = source.to_owned();
    if text.contains('\\') {
        for (escaped, character) in EXPORT_ESCAPES {
            text = text.replace(escaped, character);
        }
    }
    escape_backslashes(text)
}

/// A part of a line that is not prose.
enum Span {
    Code,
    Formula,
    Picture,
    /// Formatting, or a comment.
    Mark,
}

/// Lists a line's spans by their start.
fn spans(content: &str) -> Vec<(Range<usize>, Span)> {
    let mut spans = Vec::new();
    for (event, range) in Parser::new_ext(content, Options::ENABLE_MATH | Options::ENABLE_WIKILINKS).into_offset_iter()
    {
        match event {
            Event::Code(_) => spans.push((range, Span::Code)),
            Event::InlineMath(_) | Event::DisplayMath(_) => spans.push((range, Span::Formula)),
            Event::Start(Tag::Image { .. }) => spans.push((range, Span::Picture)),
            // In a formula, `m[[1]]` is an index.
            Event::Start(Tag::Link { link_type: LinkType::WikiLink { .. }, .. })
                if content[range.start + 2..].starts_with(char::is_alphabetic) && !follows_operand(content, &range) =>
            {
                let label_start = content[range.clone()].find('|').map_or("[[".len(), |at| at + 1);
                spans.push((range.start..range.start + label_start, Span::Mark));
                spans.push((range.end - "]]".len()..range.end, Span::Mark));
            }
            Event::Html(html) | Event::InlineHtml(html) if is_formatting(&html) => spans.push((range, Span::Mark)),
            Event::Start(tag @ (Tag::Strong | Tag::Emphasis)) if is_emphasis(content, &range) => {
                let width = if tag == Tag::Strong { 2 } else { 1 };
                spans.push((range.start..range.start + width, Span::Mark));
                spans.push((range.end - width..range.end, Span::Mark));
            }
            _ => {}
        }
    }
    spans.sort_by_key(|(range, _)| range.start);
    spans
}

fn is_formatting(html: &str) -> bool {
    let name = html.trim_start_matches(['<', '/']).split([' ', '/', '>']).next().unwrap_or_default();
    html.starts_with("<!--") && html.trim_end().ends_with("-->") || FORMATTING_TAGS.contains(&name)
}

/// Returns whether what Markdown takes for emphasis is meant as such, unlike in `2*3*4` and `__init__`.
fn is_emphasis(content: &str, range: &Range<usize>) -> bool {
    let source = &content[range.clone()];
    if source.starts_with('_') {
        return source.contains([' ', ':']);
    }
    !follows_operand(content, range)
}

fn follows_operand(content: &str, range: &Range<usize>) -> bool {
    content[..range.start].ends_with(|last: char| last.is_alphanumeric() || last == ')')
}

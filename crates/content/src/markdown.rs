//! Parses the Markdown subset that authors may write into an AST.
//!
//! The subset is deliberately small. Unsupported syntax (raw HTML, nested lists) is reported as an error rather than
//! dropped. Links use custom schemes as well as `https:`:
//!
//! ```text
//! [MTBF](term:mtbf)  [quorums](topic:quorums)  [try it](lab:availability?d=a 99% | b 99%)
//! [cards](cards:reliability)  [what holds](doubt:four-nines-a-week)
//! ```
//!
//! An image in a paragraph of its own is a lab run; see `figures`.

use std::ops::Range;

use crate::figures;
use crate::types::{Block, Inline, Target};
use pulldown_cmark::{BlockQuoteKind, CowStr, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

/// A byte offset and an error message.
pub type MarkdownError = (usize, String);

/// Parses the inline text of a card or definition.
///
/// # Errors
/// Anything but a single paragraph, such as a list, is an error.
pub fn parse_inline(text: &str) -> Result<Vec<Inline>, Vec<MarkdownError>> {
    let mut reader = Reader::new(text);
    let mut parts = Vec::new();
    while let Some((event, at)) = reader.next() {
        match event {
            Event::Start(Tag::Paragraph) if parts.is_empty() => parts = reader.inlines(TagEnd::Paragraph),
            _ => reader.error(at, "only inline text is allowed here: one paragraph, no list, table or heading"),
        }
    }
    reader.finish(parts)
}

/// Parses a lesson.
///
/// # Errors
/// Any syntax that [`Block`] cannot represent is an error.
pub fn parse_blocks(text: &str) -> Result<Vec<Block>, Vec<MarkdownError>> {
    let mut reader = Reader::new(text);
    let mut blocks = Vec::new();
    while let Some((event, at)) = reader.next() {
        if let Some(block) = reader.block(event, at) {
            blocks.push(block);
        }
    }
    reader.finish(blocks)
}

struct Reader<'a> {
    events: Vec<(Event<'a>, Range<usize>)>,
    position: usize,
    source: &'a str,
    errors: Vec<MarkdownError>,
}

impl<'a> Reader<'a> {
    fn new(source: &'a str) -> Self {
        let options = Options::ENABLE_TABLES | Options::ENABLE_HEADING_ATTRIBUTES | Options::ENABLE_GFM;
        let events = Parser::new_ext(source, options).into_offset_iter().collect();
        Reader { events, position: 0, source, errors: Vec::new() }
    }

    fn next(&mut self) -> Option<(Event<'a>, usize)> {
        let (event, range) = self.events.get(self.position)?.clone();
        self.position += 1;
        Some((event, range.start))
    }

    fn error(&mut self, at: usize, message: impl Into<String>) {
        self.errors.push((at, message.into()));
    }

    fn finish<T>(self, value: T) -> Result<T, Vec<MarkdownError>> {
        if self.errors.is_empty() { Ok(value) } else { Err(self.errors) }
    }

    fn block(&mut self, event: Event<'a>, at: usize) -> Option<Block> {
        match event {
            Event::Start(Tag::Paragraph) => self.paragraph(),
            Event::Start(Tag::Heading { level, id, attrs, .. }) => Some(self.heading(level, id, &attrs, at)),
            Event::Start(Tag::List(start)) => Some(self.list(start.is_some())),
            Event::Start(Tag::Table(_)) => Some(self.table(at)),
            Event::Start(Tag::BlockQuote(kind)) => self.block_quote(kind, at),
            Event::Start(Tag::CodeBlock(_)) => Some(self.code_block()),
            other => {
                let message = format!(
                    "{} is not supported; use paragraphs, ## and ### headings, lists, tables, quotations and code",
                    describe(&other)
                );
                self.error(at, message);
                None
            }
        }
    }

    fn paragraph(&mut self) -> Option<Block> {
        let figure = self.figure();
        let text = self.inlines(TagEnd::Paragraph);
        // A figure consumes its whole paragraph, even if it has an error.
        figure.or_else(|| (!text.is_empty()).then_some(Block::Paragraph(text)))
    }

    fn block_quote(&mut self, kind: Option<BlockQuoteKind>, at: usize) -> Option<Block> {
        let mut text = Vec::new();
        while let Some((event, at)) = self.next() {
            match event {
                Event::Start(Tag::Paragraph) => text.extend(self.inlines(TagEnd::Paragraph)),
                Event::End(TagEnd::BlockQuote(end)) if end == kind => break,
                _ => self.error(at, "a block quote may only contain paragraphs"),
            }
        }

        match kind {
            None => Some(Block::Quote(text)),
            Some(BlockQuoteKind::Note) => Some(Block::Note(text)),
            Some(BlockQuoteKind::Tip) => Some(Block::ModelAnswer(text)),
            Some(_) => {
                self.error(at, "use `> [!NOTE]` for a margin note or `> [!TIP]` for a model answer");
                None
            }
        }
    }

    fn code_block(&mut self) -> Block {
        let mut code = String::new();
        while let Some((Event::Text(text), _)) = self.next() {
            code.push_str(&text);
        }
        Block::Code(code.trim_end().to_owned())
    }

    /// Parses an image at the start of a paragraph as a figure.
    fn figure(&mut self) -> Option<Block> {
        let Some((Event::Start(Tag::Image { dest_url, title, .. }), range)) = self.events.get(self.position).cloned()
        else {
            return None;
        };
        self.position += 1;
        let caption = self.inlines(TagEnd::Image);
        match figures::parse(&dest_url, &title, caption) {
            Ok(figure) if self.ends_paragraph() => Some(Block::Figure(figure)),
            Ok(_) => {
                self.error(range.start, "a figure must be alone in its paragraph: add a blank line after it");
                None
            }
            Err(message) => {
                self.error(range.start, message);
                None
            }
        }
    }

    fn ends_paragraph(&self) -> bool {
        matches!(self.events.get(self.position), Some((Event::End(TagEnd::Paragraph), _)))
    }

    /// Parses a heading that starts at byte `at`, with its anchor and its `covers` attribute.
    fn heading(
        &mut self,
        level: HeadingLevel,
        id: Option<CowStr<'a>>,
        attrs: &[(CowStr<'a>, Option<CowStr<'a>>)],
        at: usize,
    ) -> Block {
        let text = self.inlines(TagEnd::Heading(level));
        let level = match level {
            HeadingLevel::H2 => 2,
            HeadingLevel::H3 => 3,
            _ => {
                self.error(at, "a heading must start with ## or ###; the page title comes from the topic");
                2
            }
        };
        let Some(id) = id else {
            self.error(at, "a heading needs an anchor, such as `## The nines {#nines}`");
            return Block::Heading { level, id: String::new(), covers: Vec::new(), text, line: 0 };
        };

        let mut covers = Vec::new();
        for (key, value) in attrs {
            match (key.as_ref(), value) {
                ("covers", Some(ids)) => covers.extend(ids.split(',').map(str::to_owned)),
                _ => self.error(at, format!("expected the heading attribute `covers=id,id`, not `{key}`")),
            }
        }
        let line = crate::diagnostic::line_at(self.source, at);
        Block::Heading { level, id: id.into_string(), covers, text, line }
    }

    fn list(&mut self, is_ordered: bool) -> Block {
        let mut items = Vec::new();
        while let Some((event, at)) = self.next() {
            match event {
                Event::Start(Tag::Item) => items.push(self.inlines(TagEnd::Item)),
                Event::End(TagEnd::List(_)) => break,
                _ => self.error(at, "a list may only contain items"),
            }
        }
        Block::List { is_ordered, items }
    }

    fn table(&mut self, at: usize) -> Block {
        let mut head = Vec::new();
        let mut rows = Vec::new();
        let mut row = Vec::new();
        while let Some((event, at)) = self.next() {
            match event {
                Event::Start(Tag::TableHead | Tag::TableRow) => row = Vec::new(),
                Event::Start(Tag::TableCell) => row.push(self.inlines(TagEnd::TableCell)),
                Event::End(TagEnd::TableHead) => head = std::mem::take(&mut row),
                Event::End(TagEnd::TableRow) => rows.push(std::mem::take(&mut row)),
                Event::End(TagEnd::Table) => break,
                _ => self.error(at, "a table may only contain rows"),
            }
        }
        if head.iter().any(Vec::is_empty) {
            self.error(at, "each column of a table needs a heading, the first one too");
        }
        Block::Table { head, rows }
    }

    /// Parses inline text up to `end`. Tight and loose list items give the same result.
    fn inlines(&mut self, end: TagEnd) -> Vec<Inline> {
        let mut parts = Vec::new();
        while let Some((event, at)) = self.next() {
            match event {
                Event::End(reached) if reached == end => break,
                Event::Text(text) => push_text(&mut parts, &typeset(&text)),
                Event::SoftBreak | Event::HardBreak => push_text(&mut parts, " "),
                Event::Code(code) => parts.push(Inline::Code(code.into_string())),
                Event::Start(Tag::Emphasis) => parts.push(Inline::Emphasis(self.inlines(TagEnd::Emphasis))),
                Event::Start(Tag::Strong) => parts.push(Inline::Strong(self.inlines(TagEnd::Strong))),
                Event::Start(Tag::Link { dest_url, .. }) => {
                    let text = self.inlines(TagEnd::Link);
                    match parse_target(&dest_url) {
                        Ok(target) => parts.push(Inline::Link(target, text)),
                        Err(message) => self.error(at, message),
                    }
                }
                Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) if end == TagEnd::Item => {}
                other => {
                    let message = format!("{} is not allowed in inline text", describe(&other));
                    self.error(at, message);
                }
            }
        }
        parts
    }
}

/// Joins a number or `{placeholder}` to its unit with a non-breaking space.
fn typeset(text: &str) -> String {
    const UNITS: [&str; 8] = ["%", "ms", "s", "min", "h", "d", "kB", "nines"];
    let mut words = text.split(' ');
    let mut out = words.next().unwrap_or_default().to_owned();
    for word in words {
        let unit = word.trim_end_matches(|c: char| c.is_ascii_punctuation() && c != '%');
        let is_unit = out.ends_with(|c: char| c.is_ascii_digit() || c == '}') && UNITS.contains(&unit);
        out.push(if is_unit { '\u{a0}' } else { ' ' });
        out.push_str(word);
    }
    out
}

fn push_text(parts: &mut Vec<Inline>, text: &str) {
    match parts.last_mut() {
        Some(Inline::Text(before)) => before.push_str(text),
        _ => parts.push(Inline::Text(text.to_owned())),
    }
}

pub(crate) fn parse_target(url: &str) -> Result<Target, String> {
    let (scheme, rest) = url.split_once(':').unwrap_or(("", url));
    let rest = rest.to_owned();
    match scheme {
        "term" => Ok(Target::Term(rest)),
        "topic" => Ok(Target::Topic(rest)),
        "cards" => Ok(Target::Cards(rest)),
        "doubt" => Ok(Target::Myth(rest)),
        "lab" => {
            let (id, query) = rest.split_once('?').unwrap_or((&rest, ""));
            Ok(Target::Lab(id.to_owned(), query.to_owned()))
        }
        "https" => Ok(Target::Web(url.to_owned())),
        _ => Err(format!(
            "a link must start with term:, topic:, lab:, cards:, doubt: or https:, such as `term:mtbf`, not `{url}`"
        )),
    }
}

fn describe(event: &Event<'_>) -> &'static str {
    match event {
        Event::Html(_) | Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock) => "raw HTML",
        Event::Start(Tag::Image { .. }) => "an image, which needs a paragraph of its own,",
        Event::Start(Tag::List(_)) => "a list inside a list",
        Event::Rule => "a rule",
        _ => "this",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};

    fn check(source: &str, expect: Expect) {
        expect.assert_debug_eq(&parse_blocks(source));
    }

    #[test]
    fn a_heading_has_an_anchor_and_syllabus_entries() {
        check(
            "## The *nines* {#nines covers=rp-nines,rp-series}",
            expect![[r#"
                Ok(
                    [
                        Heading {
                            level: 2,
                            id: "nines",
                            covers: [
                                "rp-nines",
                                "rp-series",
                            ],
                            text: [
                                Text(
                                    "The ",
                                ),
                                Emphasis(
                                    [
                                        Text(
                                            "nines",
                                        ),
                                    ],
                                ),
                            ],
                            line: 1,
                        },
                    ],
                )
            "#]],
        );
    }

    #[test]
    fn unsupported_syntax_is_an_error() {
        check(
            "<b>x</b>\n\n![x](y)\n\n[x](ftp://y)\n\n- a\n  - b\n",
            expect![[r#"
                Err(
                    [
                        (
                            0,
                            "raw HTML is not allowed in inline text",
                        ),
                        (
                            4,
                            "raw HTML is not allowed in inline text",
                        ),
                        (
                            10,
                            "an image must link to a lab run, such as `![Ben asks only C.](<lab:quorum?r=1> \"shows Stale reads: 0\")`",
                        ),
                        (
                            19,
                            "a link must start with term:, topic:, lab:, cards:, doubt: or https:, such as `term:mtbf`, not `ftp://y`",
                        ),
                        (
                            39,
                            "a list inside a list is not allowed in inline text",
                        ),
                        (
                            39,
                            "this is not allowed in inline text",
                        ),
                        (
                            33,
                            "this is not supported; use paragraphs, ## and ### headings, lists, tables, quotations and code",
                        ),
                        (
                            33,
                            "this is not supported; use paragraphs, ## and ### headings, lists, tables, quotations and code",
                        ),
                    ],
                )
            "#]],
        );
    }

    #[test]
    fn a_column_without_a_heading_is_an_error() {
        let errors = parse_blocks("| | b |\n|---|---|\n| 1 | 2 |\n").expect_err("a screen reader needs it");
        assert!(errors[0].1.starts_with("each column of a table needs a heading"), "{errors:?}");
    }

    #[test]
    fn a_number_and_its_unit_stay_on_one_line() {
        assert_eq!(
            typeset("A is 99.9 %, B 5 ms (or 3 nines), C 7 servers, D {d} h."),
            "A is 99.9\u{a0}%, B 5\u{a0}ms (or 3\u{a0}nines), C 7 servers, D {d}\u{a0}h."
        );
    }

    #[test]
    fn a_lab_link_keeps_its_unencoded_query() {
        check(
            "[try](<lab:availability?d=a 99% | b 99%>)",
            expect![[r#"
                Ok(
                    [
                        Paragraph(
                            [
                                Link(
                                    Lab(
                                        "availability",
                                        "d=a 99% | b 99%",
                                    ),
                                    [
                                        Text(
                                            "try",
                                        ),
                                    ],
                                ),
                            ],
                        ),
                    ],
                )
            "#]],
        );
    }
}

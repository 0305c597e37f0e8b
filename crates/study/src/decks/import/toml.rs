//! Imports and exports decks as TOML, in the format of the site's own `cards.toml`.
//!
//! ```toml
//! title = "Distributed systems, week 3"
//!
//! [[cards]]
//! id = "two-generals"
//! prompt = "Can two generals agree over a channel that loses messages?"
//! answer = "Not with certainty."
//! why = "The last message of any protocol may be lost."
//! distractors = [{ text = "Yes, with enough messages.", wrong_because = "Whoever sent the last one does not know." }]
//! ```
//!
//! The file is first parsed as a whole. If that fails, each `[[cards]]` section is parsed separately, so that a syntax
//! error loses only one card. Keys that only built-in cards use (`syllabus`, evidence assertions) are ignored.

use std::ops::Range;

use faultline_platform::query::truncate;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::decks::answer_position::ANSWER_POSITION;
use crate::decks::card_draft::{self, CardDraft, DraftDistractor, DraftKind, Field, UNNUMBERED};
use crate::decks::{DECK_ID_MAX, ImportError, ParsedDeck, Position, SAVED_BYTES_MAX, UserDeck, slug};

pub const CARDS_HEADER: &str = "[[cards]]";
pub const NO_CARDS: &str = "there is no card in it; each begins with a line `[[cards]]`";
const INDENTATION_NOTE: &str =
    "Indented lines lose their indentation in TOML. To keep it, indent with `\\u00A0`, or put the cards in a table.";

/// Parses a deck. An invalid card is skipped with an error.
pub fn parse(text: &str) -> ParsedDeck {
    if text.len() > SAVED_BYTES_MAX {
        return ParsedDeck::too_long(text.len(), SAVED_BYTES_MAX);
    }
    let fixed = fix_smart_quotes(text);
    let text = fixed.as_deref().unwrap_or(text);
    let mut parsed = ParsedDeck::default();
    if let Ok(whole) = DeTable::parse(text) {
        let section = Section::new(text, 1);
        section.read_table(whole.get_ref(), &mut parsed);
    } else {
        sections(text).for_each(|section| section.parse(&mut parsed));
    }
    if parsed.cards.is_empty() && parsed.n_errors == 0 {
        let message = NO_CARDS.to_owned();
        parsed.push_error(ImportError { position: Position { line: 1, column: 1 }, message });
    }
    parsed
}

/// Replaces a word processor's smart quotes and non-breaking spaces, if that alone makes the text valid TOML.
fn fix_smart_quotes(text: &str) -> Option<String> {
    if DeTable::parse(text).is_ok() {
        return None;
    }
    let text = text.replace(['“', '”', '„'], "\"").replace('\u{a0}', " ");
    DeTable::parse(&text).is_ok().then_some(text)
}

/// A slice of the file that is parsed on its own.
struct Section<'a> {
    text: &'a str,
    /// 1-based line number at which it starts.
    line: usize,
    /// The offsets of its line breaks. Counting them for each field would take quadratic time.
    line_breaks: Vec<usize>,
}

/// Splits the file into the preamble and one section per card.
fn sections(text: &str) -> impl Iterator<Item = Section<'_>> {
    let mut starts = vec![(0, 1)];
    let mut at = 0;
    for (n, line) in text.split_inclusive('\n').enumerate() {
        if at > 0 && line.trim_start().starts_with(CARDS_HEADER) {
            starts.push((at, n + 1));
        }
        at += line.len();
    }
    let ends: Vec<usize> = starts.iter().skip(1).map(|(at, _)| *at).chain([text.len()]).collect();
    starts.into_iter().zip(ends).map(move |((at, line), end)| Section::new(&text[at..end], line))
}

impl Section<'_> {
    fn new(text: &str, line: usize) -> Section<'_> {
        Section { text, line, line_breaks: text.match_indices('\n').map(|(at, _)| at).collect() }
    }

    fn parse(&self, parsed: &mut ParsedDeck) {
        match DeTable::parse(self.text) {
            Ok(table) => self.read_table(table.get_ref(), parsed),
            Err(error) => {
                let position = self.position(error.span().unwrap_or_default());
                parsed.push_error(ImportError {
                    position,
                    message: format!("{}; {}", one_line(error.message()), suggest_fix(error.message())),
                });
            }
        }
    }

    fn read_table(&self, table: &DeTable, parsed: &mut ParsedDeck) {
        for (key, value) in table {
            match (key.get_ref().as_ref(), value.get_ref()) {
                ("title", DeValue::String(title)) => parsed.title = Some(title.clone().into_owned()),
                ("id", DeValue::String(id)) => parsed.id = Some(slug(id, DECK_ID_MAX)),
                ("cards", DeValue::Array(cards)) => {
                    for card in cards {
                        let position = self.position(card.span());
                        parsed.push_card(self.card(card, position), position);
                        if parsed.notes.is_empty() && has_indented_line(card.get_ref()) {
                            parsed.notes.push(INDENTATION_NOTE.to_owned());
                        }
                    }
                }
                (other, _) => {
                    let message = format!(
                        "a deck has `title`, `id` and `[[cards]]`, not `{}` as it stands here; it is passed over",
                        truncate(other)
                    );
                    parsed.push_error(ImportError { position: self.position(key.span()), message });
                }
            }
        }
    }

    fn card(&self, card: &Spanned<DeValue>, position: Position) -> Result<CardDraft, ImportError> {
        let DeValue::Table(table) = card.get_ref() else {
            return Err(ImportError {
                position,
                message: "a card is a table; begin it with a line `[[cards]]`".into(),
            });
        };
        let mut fields = Vec::new();
        for (key, value) in table {
            self.key(key, value, &mut fields)?;
        }
        CardDraft::from_fields(&fields, position)
    }

    /// Converts one key of a card's table to fields, and appends them to `fields`.
    fn key(
        &self,
        key: &Spanned<KeyName>,
        value: &Spanned<DeValue>,
        fields: &mut Vec<Field>,
    ) -> Result<(), ImportError> {
        let name = key.get_ref().as_ref();
        if let Some((_, column)) = TEXT_KEYS.iter().find(|(known, _)| *known == name) {
            return self.text(column, UNNUMBERED, value, fields);
        }
        match name {
            "distractors" => {
                for (at, distractor) in self.array(value, "distractors = [{ text = \"…\" }]")?.iter().enumerate() {
                    self.nested(&DISTRACTOR_SCHEMA, at + 1, distractor, fields)?;
                }
                Ok(())
            }
            "order" => {
                for (at, step) in self.array(value, "order = [\"first\", \"second\", \"third\"]")?.iter().enumerate() {
                    self.text("step #", at + 1, step, fields)?;
                }
                Ok(())
            }
            "numeric" => self.nested(&NUMERIC_SCHEMA, UNNUMBERED, value, fields),
            "evidence" => self.nested(&EVIDENCE_SCHEMA, UNNUMBERED, value, fields),
            // Accepted, but not imported.
            "syllabus" => Ok(()),
            "predict" => {
                let message = "a prediction needs tests that run it; ask it as a choice instead".to_owned();
                Err(ImportError { position: self.position(key.span()), message })
            }
            other => Err(self.unknown_key(
                key,
                other,
                "id, prompt, answer, why, distractors, answer_position, order, numeric, evidence",
            )),
        }
    }

    /// Reads the fields of a table nested in a card.
    fn nested(
        &self,
        schema: &TableSchema,
        n: usize,
        value: &Spanned<DeValue>,
        fields: &mut Vec<Field>,
    ) -> Result<(), ImportError> {
        for (key, value) in self.table(value, schema.example)? {
            let name = key.get_ref().as_ref();
            match schema.texts.iter().find(|(known, _)| *known == name) {
                Some((_, column)) => self.text(column, n, value, fields)?,
                None if schema.ignored.contains(&name) => {}
                None => {
                    let known: Vec<&str> = schema.texts.iter().map(|(known, _)| *known).collect();
                    return Err(self.unknown_key(key, name, &known.join(", ")));
                }
            }
        }
        Ok(())
    }

    fn text(
        &self,
        name: &'static str,
        n: usize,
        value: &Spanned<DeValue>,
        fields: &mut Vec<Field>,
    ) -> Result<(), ImportError> {
        let mut text = self.text_of(value)?;
        // Line breaks in a multi-line string only wrap the text, so they are collapsed. In a single-line string, `\n`
        // is deliberate.
        if self.text.get(value.span()).is_some_and(|raw| raw.starts_with("\"\"\"") || raw.starts_with("'''")) {
            text = card_draft::one_line(&text);
        }
        fields.push(Field { name, n, text, position: self.position(value.span()) });
        Ok(())
    }

    fn unknown_key(&self, key: &Spanned<KeyName>, name: &str, known: &str) -> ImportError {
        let message = format!("there is no `{}` here; it knows {known}", truncate(name));
        ImportError { position: self.position(key.span()), message }
    }

    fn text_of(&self, value: &Spanned<DeValue>) -> Result<String, ImportError> {
        match value.get_ref() {
            DeValue::String(text) => Ok(text.clone().into_owned()),
            DeValue::Integer(number) if number.radix() == 10 => Ok(number.as_str().to_owned()),
            DeValue::Float(number) => Ok(number.as_str().to_owned()),
            _ => Err(self.expected(value, "a text in quotes", "prompt = \"Why?\"")),
        }
    }

    fn array<'a, 'b>(
        &self,
        value: &'a Spanned<DeValue<'b>>,
        example: &str,
    ) -> Result<&'a [Spanned<DeValue<'b>>], ImportError> {
        match value.get_ref() {
            DeValue::Array(array) => Ok(array),
            _ => Err(self.expected(value, "a list", example)),
        }
    }

    fn table<'a, 'b>(&self, value: &'a Spanned<DeValue<'b>>, example: &str) -> Result<&'a DeTable<'b>, ImportError> {
        match value.get_ref() {
            DeValue::Table(table) => Ok(table),
            _ => Err(self.expected(value, "a table", example)),
        }
    }

    fn expected(&self, value: &Spanned<DeValue>, kind: &str, example: &str) -> ImportError {
        ImportError {
            position: self.position(value.span()),
            message: format!("expected {kind} here, such as `{example}`"),
        }
    }

    /// Converts a span in this section to a line and column in the file.
    fn position(&self, span: Range<usize>) -> Position {
        let before = self.text.get(..span.start).unwrap_or(self.text);
        let last = before.rsplit_once('\n').map_or(before, |(_, last)| last);
        let n_breaks = self.line_breaks.partition_point(|at| *at < before.len());
        Position { line: self.line + n_breaks, column: last.chars().count() + 1 }
    }
}

/// Returns whether one of a card's own texts has an indented line.
fn has_indented_line(card: &DeValue) -> bool {
    let DeValue::Table(table) = card else { return false };
    let mut texts = table.values().filter_map(|value| value.get_ref().as_str());
    texts.any(|text| text.trim().contains("\n  ") || text.trim().contains("\n\t"))
}

type KeyName<'a> = toml::de::DeString<'a>;

/// A card's string keys, with the fields they map to.
const TEXT_KEYS: [(&str, &str); 5] =
    [("id", "id"), ("prompt", "question"), ("answer", "answer"), ("why", "why"), ("answer_position", ANSWER_POSITION)];

/// The allowed keys of a table nested in a card.
struct TableSchema {
    /// String keys, with the fields they map to.
    texts: &'static [(&'static str, &'static str)],
    ignored: &'static [&'static str],
    example: &'static str,
}

const DISTRACTOR_SCHEMA: TableSchema = TableSchema {
    texts: &[("text", "wrong #"), ("wrong_because", "why wrong #"), ("belief", "belief #")],
    ignored: &["misconception", "refuted"],
    example: "{ text = \"…\", wrong_because = \"…\" }",
};
const NUMERIC_SCHEMA: TableSchema = TableSchema {
    texts: &[("unit", "unit"), ("tolerance", "tolerance")],
    ignored: &[],
    example: "numeric = { unit = \"percent\", tolerance = \"1%\" }",
};
const EVIDENCE_SCHEMA: TableSchema = TableSchema {
    texts: &[("lab", "lab"), ("scenario", "scenario")],
    ignored: &["shows", "never_shows"],
    example: "evidence = { lab = \"quorum\", scenario = \"n=3&r=1\" }",
};

fn one_line(message: &str) -> String {
    message.lines().collect::<Vec<_>>().join(", ")
}

/// Suggests a fix for a TOML parser error.
fn suggest_fix(message: &str) -> &'static str {
    if message.contains("duplicate") {
        "take one of the two away"
    } else if message.contains("string") || message.contains("quot") {
        "a text goes in quotes on one line, or in three quotes on several; a quote in it is written \\\""
    } else if message.contains("array") || message.contains("table") {
        "brackets and braces are closed, with commas between"
    } else {
        "a line is `name = \"text\"`"
    }
}

/// Serialises a deck as TOML.
///
/// `toml::to_string` cannot replace this. It writes a text with line breaks as a multi-line string, which [`parse`]
/// joins into one line. Also, a course's links are dated by a stored hash of this text, so another layout would make
/// those that students have look out of date.
pub fn write(deck: &UserDeck) -> String {
    let mut text = format!("title = {}\nid = {}\n", quoted(&deck.title), quoted(&deck.id));
    deck.cards.iter().for_each(|card| text += &card_text(card));
    text
}

fn card_text(card: &CardDraft) -> String {
    let mut text = format!("\n{CARDS_HEADER}\n");
    for line in assignments(&[("id", &card.id), ("prompt", &card.prompt), ("answer", &card.answer), ("why", &card.why)])
    {
        text += &format!("{line}\n");
    }
    text += &kind_text(&card.kind);

    if let Some(index) = card.answer_index {
        text += &format!("answer_position = {}\n", index + 1);
    }
    if let Some((lab, scenario)) = &card.lab {
        text += &format!("evidence = {{ lab = {}, scenario = {} }}\n", quoted(lab), quoted(scenario));
    }
    text
}

/// Formats the key that only this kind of card has.
fn kind_text(kind: &DraftKind) -> String {
    match kind {
        DraftKind::Recall => String::new(),
        DraftKind::Choice(distractors) => {
            let lines: String = distractors.iter().map(distractor_line).collect();
            format!("distractors = [\n{lines}]\n")
        }
        DraftKind::Number { unit, tolerance } => {
            format!("numeric = {{ {} }}\n", assignments(&[("unit", unit), ("tolerance", tolerance)]).join(", "))
        }
        DraftKind::Order(steps) => {
            let lines: Vec<String> = steps.iter().map(|step| format!("  {},\n", quoted(step))).collect();
            format!("order = [\n{}]\n", lines.concat())
        }
    }
}

fn distractor_line(wrong: &DraftDistractor) -> String {
    let mut pairs = vec![format!("text = {}", quoted(&wrong.text))];
    pairs.extend(assignments(&[("belief", &wrong.misconception), ("wrong_because", &wrong.because)]));
    format!("  {{ {} }},\n", pairs.join(", "))
}

/// Formats `name = "value"` for each value that is not empty.
fn assignments(values: &[(&str, &str)]) -> Vec<String> {
    let given = values.iter().filter(|(_, value)| !value.is_empty());
    given.map(|(name, value)| format!("{name} = {}", quoted(value))).collect()
}

/// Formats a TOML basic string.
fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\n' => quoted += "\\n",
            c if c.is_control() => quoted += &format!("\\u{:04X}", u32::from(c)),
            c => quoted.push(c),
        }
    }
    quoted + "\""
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    use super::*;
    use crate::decks::csv;

    fn check(text: &str, expect: Expect) {
        let parsed = parse(text);
        let mut report = format!("{:?} {:?}\n{}", parsed.title, parsed.id, csv::write(&parsed.cards));
        parsed.errors.iter().for_each(|error| report += &format!("{error}\n"));
        expect.assert_eq(&report);
    }

    #[test]
    fn the_built_in_card_format_is_accepted() {
        check(
            r#"
title = "Week 3"
id = "week-3"

[[cards]]
id = "two-generals"
syllabus = ["x"]
prompt = """
Can two generals
agree?"""
answer = "Not with *certainty*."
distractors = [
  { text = "Yes", belief = "Enough messages suffice", wrong_because = "The last may be lost.", misconception = "x" },
  { text = "Never" },
]
evidence = { lab = "quorum", scenario = "n=3", shows = ["x"] }

[[cards]]
prompt = "In which order?"
order = ["a", "b", "c"]
"#,
            expect![[r#"
                Some("Week 3") Some("week-3")
                id,question,answer,wrong 1,why wrong 1,belief 1,wrong 2,step 1,step 2,step 3,lab,scenario
                two-generals,Can two generals agree?,Not with *certainty*.,Yes,The last may be lost.,Enough messages suffice,Never,,,,quorum,n=3
                q-8mv8v7v,In which order?,,,,,,a,b,c,,
            "#]],
        );
    }

    #[test]
    fn an_invalid_card_is_skipped_and_reported() {
        check(
            r#"
title = "Week 3

[[cards]]
prompt = "Good?"
answer = 3

[[cards]]
prompt = "Open?
answer = "x"

[[cards]]
prompt = "Twice?"
prompt = "Twice?"
answer = "x"

  [[cards]]
prompt = "Misspelt?"
answer = "x"
distracters = ["y"]

[[cards]]
prompt = ["list"]
answer = "x"

[[cards]]
prompt = "Wrong shape?"
answer = "x"
distractors = "y"

[[cards]]
prompt = "What will it do?"
answer = "x"
predict = { lab = "quorum" }

[[cards]]
prompt = "Last?"
answer = "y"
"#,
            expect![[r#"
                None None
                id,question,answer
                q-zkdqwyv,Good?,3
                q-8d8d46q,Last?,y
                line 2, column 16: invalid basic string, expected `"`; a text goes in quotes on one line, or in three quotes on several; a quote in it is written \"
                line 9, column 16: invalid basic string, expected `"`; a text goes in quotes on one line, or in three quotes on several; a quote in it is written \"
                line 14, column 1: duplicate key; take one of the two away
                line 20, column 1: there is no `distracters` here; it knows id, prompt, answer, why, distractors, answer_position, order, numeric, evidence
                line 23, column 10: expected a text in quotes here, such as `prompt = "Why?"`
                line 29, column 15: expected a list here, such as `distractors = [{ text = "…" }]`
                line 34, column 1: a prediction needs tests that run it; ask it as a choice instead
            "#]],
        );
        check(
            "colour = 1\n",
            expect![[r#"
            None None

            line 1, column 1: a deck has `title`, `id` and `[[cards]]`, not `colour` as it stands here; it is passed over
        "#]],
        );
        check(
            "[cards]\nprompt = \"x\"\n",
            expect![[r#"
            None None

            line 1, column 2: a deck has `title`, `id` and `[[cards]]`, not `cards` as it stands here; it is passed over
        "#]],
        );
        check(
            "cards = [1]\n",
            expect![[r#"
            None None

            line 1, column 10: a card is a table; begin it with a line `[[cards]]`
        "#]],
        );
        check(
            "",
            expect![[r#"
            None None

            line 1, column 1: there is no card in it; each begins with a line `[[cards]]`
        "#]],
        );
        check(
            "just words",
            expect![[r#"
            None None

            line 1, column 6: key with no value, expected `=`; a line is `name = "text"`
        "#]],
        );
    }

    #[test]
    fn a_written_deck_keeps_its_layout() {
        let table = "id,question,answer,wrong 1\na,\"Is it\nso?\",Yes,No\n";
        expect![[r#"
            title = "x"
            id = "x"

            [[cards]]
            id = "a"
            prompt = "Is it\nso?"
            answer = "Yes"
            distractors = [
              { text = "No" },
            ]
        "#]]
        .assert_eq(&write(&csv::parse_stored(table).into_deck("x.csv", 0)));
    }

    #[test]
    fn lost_indentation_gets_a_note() {
        let notes = |answer: &str| parse(&format!("[[cards]]\nprompt = \"When?\"\nanswer = \"{answer}\"\n")).notes;
        assert_eq!(notes(r"if a:\n    commit()"), [INDENTATION_NOTE]);
        assert!(notes(r"a\nb").is_empty());
    }

    #[test]
    fn smart_quotes_are_accepted() {
        let parsed = parse("title\u{a0}= “Week 3”\n[[cards]]\n\u{a0} prompt = “Why?”\nanswer = „So”\n");
        assert_eq!((parsed.title.as_deref(), parsed.cards.len(), parsed.n_errors), (Some("Week 3"), 1, 0));
    }

    #[test]
    fn a_cards_header_inside_a_string_does_not_split_a_valid_file() {
        let parsed = parse("[[cards]]\nprompt = \"\"\"\n[[cards]]\n\"\"\"\nanswer = \"x\"\n");
        assert_eq!((parsed.cards.len(), parsed.n_errors), (1, 0));
        assert_eq!(parsed.cards[0].prompt, "[[cards]]");
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(512))]
        #[test]
        fn arbitrary_text_never_panics_and_round_trips(
            text in "(\\[\\[cards\\]\\]\n|prompt|answer|order|distractors|numeric| = |\"\"\"|\"|\\{|\\}|\\[|\\]|,|\n|#|ö|1|\\\\|\\PC){0,50}",
        ) {
            for head in ["", "[[cards]]\nprompt = \"a\"\nanswer = \"b\"\n"] {
                let parsed = parse(&format!("{head}{text}"));
                let deck = parsed.into_deck("x.toml", 0);
                let reparsed = super::parse(&write(&deck));
                prop_assert_eq!(reparsed.title.as_ref(), Some(&deck.title));
                prop_assert_eq!(reparsed.cards, deck.cards);
            }
        }

        #[test]
        fn any_text_round_trips(prompt in "\\PC{1,40}", answer in "\\PC{1,40}", wrong in "\\PC{1,40}") {
            let table = format!("question,answer,wrong 1,belief 1,why wrong 1\n{}\n", [prompt, answer, wrong].map(|text| {
                format!("\"{}\"", text.replace('"', "\"\""))
            }).join(","));
            let deck = csv::parse_stored(&table).into_deck("x.csv", 0);
            prop_assert_eq!(parse(&write(&deck)).cards, deck.cards);
        }
    }
}

//! Imports a deck from a table of any origin: a spreadsheet, another tool's export, or typed text.
//!
//! ```text
//! Quiz of week 3                      a title above the header row, or `sep=;`
//! Nr;Question;Right answer;Wrong1     header aliases, and columns to ignore
//! 1;Is it?;Yes;No
//! ```
//!
//! The header row is the first that names a question and an answer, with any supported separator. All sheets of a
//! workbook that have a header row form one deck.

use faultline_platform::file_import::delimited::{Precedence, Row, Rows, find_separator, unescape_formula};
use faultline_platform::file_import::{ImportBlocked, ImportOptions, SHEET_MARKER};
use faultline_platform::query::truncate;

use super::anki::{self, FileHeader};
use super::choice_columns::KeyStyle;
use super::cleaning::{Cleaner, TABLE_HTML_FIX, keep_indentation};
use super::{column_names, headerless};
use crate::decks::card_draft::{CardDraft, Field};
use crate::decks::csv::{self, CellDecoder, Column};
use crate::decks::decimal_separator::DecimalSeparator;
use crate::decks::{ImportError, ParsedDeck, Position, inline_markdown};

/// Number of rows searched for the header.
pub const HEADER_SEARCH_ROWS: usize = 10;

/// Parses a table with a header row. Returns `None` if the text has none.
pub fn parse(text: &str) -> Option<ParsedDeck> {
    let mut parsed = ParsedDeck::default();
    Table::detect(text)?.parse_into(&mut parsed);
    Some(parsed)
}

/// Parses the sheets of a workbook.
///
/// # Errors
/// Returns `ImportBlocked::Ambiguous` if the user has to choose an interpretation.
pub fn parse_workbook(text: &str, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    let sheets = text.split(SHEET_MARKER).skip(1).map(|sheet| sheet.split_once('\n').unwrap_or((sheet, "")));

    let mut parsed = ParsedDeck::default();
    let mut without_header = Vec::new();
    let mut has_table = false;
    for (name, text) in sheets.filter(|(_, text)| !text.trim().is_empty()) {
        let Some(table) = Table::detect(text) else {
            without_header.push((name, text));
            continue;
        };
        has_table = true;

        let n_before = parsed.errors.len();
        table.parse_into(&mut parsed);
        for error in &mut parsed.errors[n_before..] {
            error.message = format!("sheet “{name}”: {}", error.message);
        }
    }

    if !has_table {
        return parse_first_with_cards(&without_header, options);
    }
    if !without_header.is_empty() {
        let names: Vec<String> = without_header.iter().map(|(name, _)| format!("“{}”", truncate(name))).collect();
        parsed.notes.push(format!("Sheets without a column `question` were left out: {}.", names.join(", ")));
    }
    Ok(parsed)
}

/// Parses the first of these sheets without a header row that has cards, or that the user must be asked about.
fn parse_first_with_cards(sheets: &[(&str, &str)], options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    for (_, text) in sheets {
        if let Some(parsed) = headerless::parse(text, options).transpose()?
            && !parsed.cards.is_empty()
        {
            return Ok(parsed);
        }
    }
    Ok(ParsedDeck::default())
}

/// A table with a header row.
struct Table<'a> {
    /// The rows after the header.
    rows: Rows<'a>,
    separator: char,
    columns: Vec<Column>,
    /// Note about ignored columns.
    ignored_note: Option<String>,
    file_header: FileHeader,
}

impl Table<'_> {
    fn detect(text: &str) -> Option<Table<'_>> {
        find_separator(Precedence::CommaFirst, |separator| {
            let mut rows = Rows::new(text, separator);
            let is_header = |row: &Row| column_names::has_card_columns(&column_names::parse_header(row));
            let header = rows.by_ref().take(HEADER_SEARCH_ROWS).flatten().find(is_header)?;

            let columns = column_names::parse_header(&header);
            let ignored_note = column_names::ignored_columns_note(&header, &columns);
            Some(Table { rows, separator, columns, ignored_note, file_header: FileHeader::parse(text) })
        })
    }

    fn parse_into(self, parsed: &mut ParsedDeck) {
        let is_own_export = self.columns.starts_with(&[Some(("id", 0)), Some(("question", 0))]);
        let cleaner = Cleaner::default();
        let decode = |cell| {
            let text = cleaner.cell(unescape_formula(cell), &self.file_header);
            // In our own exports a backslash is an escape. In other files it is literal.
            if is_own_export && has_markdown_escapes(&text) { text } else { escape_backslashes(text) }
        };
        parse_rows(&mut skip_delimiter_row(self.rows), &self.columns, self.separator, &decode, parsed);
        parsed.notes.extend(self.ignored_note.into_iter().chain(cleaner.notes(TABLE_HTML_FIX)));
    }
}

/// Skips the delimiter row that follows the header in a Markdown table.
fn skip_delimiter_row(rows: Rows) -> impl Iterator<Item = Result<Row, ImportError>> {
    let mut rows = rows.peekable();
    rows.next_if(|row| row.as_ref().is_ok_and(is_delimiter_row));
    rows
}

pub fn is_delimiter_row(row: &Row) -> bool {
    row.iter().all(|(text, _)| text.trim().trim_matches(':').chars().all(|c| c == '-'))
}

/// Parses rows into cards and adds them to `parsed`.
pub fn parse_rows(
    rows: &mut dyn Iterator<Item = Result<Row, ImportError>>,
    columns: &[Column],
    separator: char,
    decode: CellDecoder,
    parsed: &mut ParsedDeck,
) {
    // With commas, an extra cell is reported as an error instead.
    let ignores_extra_cells = matches!(separator, '\t' | '|');

    let mut first_extra = None;
    let mut fields = Vec::new();
    for row in rows {
        if ignores_extra_cells
            && first_extra.is_none()
            && let Ok(row) = &row
        {
            let mut extra = row.iter().skip(columns.len()).map(|(text, _)| text.trim());
            first_extra = extra.find(|text| !text.is_empty()).map(truncate);
        }
        fields.push(csv::row_fields(row, columns, separator, decode));
    }

    build_cards(fields, separator, parsed);
    if let Some(text) = first_extra {
        parsed.notes.push(format!("Cells beside the named columns were left out, such as “{text}”."));
    }
}

/// Builds cards from the rows' fields, using all rows to resolve ambiguous answer keys and decimal separators.
pub fn build_cards(rows: Vec<(Position, Result<Vec<Field>, ImportError>)>, separator: char, parsed: &mut ParsedDeck) {
    let valid = || rows.iter().filter_map(|(_, row)| row.as_ref().ok());
    let key_style = KeyStyle::detect(valid());
    let decimals = DecimalSeparator::detect(valid(), separator);
    for (position, row) in rows {
        let row = row.map(anki::expand_cloze).map(with_indentation);
        let row = row.and_then(|row| key_style.resolve(row)).and_then(|row| decimals.resolve(row));
        parsed.push_card(row.and_then(|row| CardDraft::from_fields(&row, position)), position);
    }
}

fn with_indentation(row: Vec<Field>) -> Vec<Field> {
    row.into_iter().map(|field| Field { text: keep_indentation(&field.text), ..field }).collect()
}

/// Returns whether the text has backslashes, and is exactly what our Markdown writer would produce.
fn has_markdown_escapes(text: &str) -> bool {
    text.contains('\\') && inline_markdown::write(&inline_markdown::parse(text)) == text
}

/// Escapes backslashes so that imported text is not altered by Markdown parsing.
pub fn escape_backslashes(text: String) -> String {
    if !text.contains('\\') {
        return text;
    }
    let mut literal = String::new();
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        literal.push(c);
        if c == '\\' && chars.peek().is_some_and(inline_markdown::is_markup) {
            literal.push('\\');
        }
    }
    literal
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_platform::content::plain;

    use super::*;
    use crate::decks::TEXT_MAX;
    use crate::decks::card_draft::{CardDraft, DraftKind};

    fn parse_ok(text: &str) -> ParsedDeck {
        crate::decks::import::format::parse(&text.replace('\r', ""), ImportOptions::default())
            .expect("the table is unambiguous")
    }

    fn check(text: &str, expect: Expect) {
        let parsed = parse_ok(text);
        let mut report = csv::write(&parsed.cards);
        parsed.errors.iter().for_each(|error| report += &format!("{error}\n"));
        parsed.notes.iter().for_each(|note| report += &format!("{note}\n"));
        expect.assert_eq(&report);
    }

    #[test]
    fn a_table_of_questions_is_a_deck() {
        check(
            "question;answer;wrong 1;why wrong 1\r\nIs it?;\"Yes; always\";No;It is\r\n\r\nWhy?;Because\r\n",
            expect![[r#"
                id,question,answer,wrong 1,why wrong 1
                q-hc3g958,Is it?,"Yes; always",No,It is
                q-78d2c3s,Why?,Because,,
            "#]],
        );
        check(
            "Question,Answer,id,topic\n\"a \"\"b\"\"\nc\",d,own-1,x\n",
            expect![[r#"
                id,question,answer
                own-1,"a ""b""
                c",d
            "#]],
        );
        check(
            "id,question,step 1,step 2,step 3\no,In which order?,a,b,c\n",
            expect![[r#"
            id,question,step 1,step 2,step 3
            o,In which order?,a,b,c
        "#]],
        );
    }

    /// Summarises a file's cards and errors, or the choices offered if it is ambiguous.
    fn cards_text(text: &str) -> String {
        match crate::decks::import::format::parse(text, ImportOptions::default()) {
            Err(ImportBlocked::Invalid(message)) => message.to_owned(),
            Err(ImportBlocked::Ambiguous(ambiguity)) => {
                ambiguity.candidates.iter().map(|(label, _)| format!("{label}?")).collect::<Vec<_>>().join(" ")
            }
            Ok(parsed) => {
                let text = |text: &str| plain(&inline_markdown::parse(text)).replace('\n', "/");
                let wrong = |card: &CardDraft| match &card.kind {
                    DraftKind::Choice(wrong) => {
                        wrong.iter().map(|wrong| format!(", not {}", text(&wrong.text))).collect()
                    }
                    DraftKind::Number { unit, .. } => format!(" ({unit})"),
                    _ => String::new(),
                };
                let card = |card: &CardDraft| format!("{} {}{}", text(&card.prompt), text(&card.answer), wrong(card));
                let errors = parsed.errors.iter().map(ImportError::to_string);
                parsed.cards.iter().map(card).chain(errors).chain(parsed.notes).collect::<Vec<_>>().join(" · ")
            }
        }
    }

    #[test]
    fn common_table_layouts_are_imported() {
        for (text, expect) in [
            ("question,answer\nWhat is 2*3*4?,24", "What is 2*3*4? 24"),
            ("question,answer\nWhich?,/var/*/log/*", "Which? /var/*/log/*"),
            ("question,answer\nWhich?,^\\d+\\.\\d+$", "Which? ^\\d+\\.\\d+$"),
            ("question,answer\nWhere?,\\\\server\\*", "Where? \\\\server\\*"),
            ("id,question,answer\na,Where?,\\\\server\\share", "Where? \\\\server\\share"),
            // Older exports escaped every markup character.
            ("id,question,answer\na,What is 2\\*3\\*4?,*24*", "What is 2*3*4? 24"),
            ("question,answer\n\"One:\n- a\n- b\",x", "One:/- a/- b x"),
            ("question,answer\nWhy?,a\nWhy?,b", "Why? a · Why? b"),
            ("ID,Question,Answer\nQ1,Why?,a", "Why? a"),
            ("sep=;\nquestion;answer\nWhy?;a", "Why? a"),
            ("Quiz of week 3;;\n;;\nQuestion;Answer;\nWhy?;a;", "Why? a"),
            ("question,answer\nIs it?,Yes,", "Is it? Yes"),
            ("question, answer\nCAP?, \"a, b\"", "CAP? a, b"),
            (
                "question,answer,Wrong1,wrong_2,Wrong answer 3\nIs it?,Yes,No,Never,Both",
                "Is it? Yes, not No, not Never, not Both",
            ),
            ("question,answer,wrong,wrong\nIs it?,Yes,No,Never", "Is it? Yes, not No, not Never"),
            ("question,answer,unit\nHow long?,43,min", "How long? 43 min (duration)"),
            ("question,answer,unit\nHow often?,99.9,%", "How often? 99.9 % (percent)"),
            ("question,answer,unit\nHow many of five?,3,count", "How many of five? 3 (count)"),
            ("Front,Back\nWhy?,a", "Why? a"),
            ("Frage;Antwort;Falsch 1\nWarum?;a;b", "Warum? a, not b"),
            (
                "quorum\ta majority of the replicas\nlease\ta lock that ends",
                "quorum a majority of the replicas · lease a lock that ends",
            ),
            (
                "#separator:tab\n#html:true\n#tags column:3\nWhy &amp; how?<br>Say.\t<b>So</b>\tx y",
                "Why & how?/Say. So",
            ),
            ("#separator:tab\n#columns:Front\tBack\nWhy?\ta", "Why? a"),
            ("| Question | Answer |\n|---|:---:|\n| Why? | a |", "Why? a"),
            ("quorum\ta majority of the replicas;lease\ta lock;", "quorum a majority of the replicas · lease a lock"),
            (
                "quorum – a majority of all - not of some\n\nlease – a lock, which ends",
                "quorum a majority of all - not of some · lease a lock, which ends",
            ),
            ("How many are 5 - 3?,2\nHow many are 3 - 2?,1", "How many are 5 - 3? 2 · How many are 3 - 2? 1"),
            ("What is it?\ta\t\t\nWhy?\tb\t\t", "What is it? a · Why? b"),
            ("question\tanswer\n\"Hello\" means what?\t\"two\nlines\"", "\"Hello\" means what? two/lines"),
            (
                "What is it?,a\nWhy?,b, or c",
                "What is it? a · line 2, column 1: it has 3 cells, but the first line has 2: put a text with a comma in quotes, \
                 `\"a, b\"`",
            ),
            ("Is it?\tYes\tweek3", "Is it? → Yes? Yes → week3?"),
            ("Vopros;Otvet\nPochemu;Potomu", "Vopros → Otvet? Pochemu → Potomu?"),
            ("no table", ""),
        ] {
            assert_eq!(cards_text(text), expect, "{text}");
        }
    }

    #[test]
    fn headerless_tables_report_everything_they_skip() {
        for (text, expect) in [
            // Only lines such as `#html:true` are Anki headers.
            (
                "#define X does what?\tIt names a text\nWhat is F#?\tA language",
                "#define X does what? It names a text · What is F#? A language",
            ),
            ("# of servers in a pair?,2\nWhat is F#?,A language", "# of servers in a pair? 2 · What is F#? A language"),
            // A multi-line definition, as Quizlet exports it.
            (
                "retry\tit asks again\nafter a pause\nhedge\tit asks two",
                "retry it asks again/after a pause · hedge it asks two \
                 · Lines without an answer, such as “after a pause”, were added to the answer above them.",
            ),
            (
                "retry – it asks again\nafter a pause\nhedge – it asks two",
                "retry it asks again/after a pause · hedge it asks two \
                 · Lines without an answer, such as “after a pause”, were added to the answer above them.",
            ),
            // A question is no part of the answer above it.
            (
                "What is R?\tReplies\nWhat is N?\nWhat is W?\tWrites\nWhat is Raft?",
                "What is R? Replies · What is W? Writes · line 2, column 1: this question has no answer; add one after a tab · \
                 line 4, column 1: this question has no answer; add one after a tab",
            ),
            (
                "What is R?\tHow many reply\nWhat is N?\tAll copies\tpage 3\nWhat is W?\tHow many confirm\tpage 4",
                "What is R? How many reply · What is N? All copies · What is W? How many confirm · Further cells were left out, \
                 such as “page 3”.",
            ),
            (
                "Week 3\nWhat is R?\tReplies\nWhat is W?\tWrites",
                "What is R? Replies · What is W? Writes · “Week 3” is above the cards, and was left out.",
            ),
            (
                "#separator:Semicolon\n#html:false\nWhat is R?;Replies, in all;x\n#tags?;Words;",
                "What is R? Replies, in all · #tags? Words · Further cells were left out, such as “x”.",
            ),
        ] {
            assert_eq!(cards_text(text), expect, "{text}");
        }
    }

    #[test]
    fn exports_of_other_tools_are_imported() {
        for (text, expect) in [
            (
                "| Question | Answer |\n| --- | --- |\n| What does x \\| y do? | x, then y |",
                "What does x | y do? x, then y",
            ),
            (
                "Question,Option A,Option B,Option C,Correct\nWhat is a lease?,A lock,A lock that ends,A key,B",
                "What is a lease? A lock that ends, not A lock, not A key",
            ),
            (
                "Question - max 99 letters,Answer 1 - max 9 letters,Answer 2 - max 9 letters,Time limit (sec),Correct answer(s)\n\
                 Who leads?,All,One,20,2",
                "Who leads? One, not All · The column “Time limit (sec)” was left out.",
            ),
            (
                "Question,Answer 1,Answer 2\nWho leads?,All,One",
                "line 2, column 12: nothing says which answer is right; write its letter, such as `B`, into a column `correct`",
            ),
            (
                "question;answer;unit\nWie oft?;2.400;count\nWie lange?;1,25;h",
                "Wie oft? 2400 (count) · Wie lange? 1,25 h (duration)",
            ),
            ("#,Kapitel,question,answer\n1,2,Why?,So", "Why? So · The columns “#” and “Kapitel” were left out."),
            (
                "#separator:tab\n#html:true\nWhat rings?<img src=\"ring.png\">\t<i>A bell</i>[sound:bell.mp3]",
                "What rings? A bell · 2 pictures and sounds were left out: cards here have texts only.",
            ),
            ("#separator:tab\n#html:true\nA lease is a lock that {{c1::ends}}.", "A lease is a lock that […]. ends"),
        ] {
            assert_eq!(cards_text(text), expect, "{text}");
        }
    }

    #[test]
    fn formatting_that_carries_meaning_is_kept() {
        const ANKI: &str = "#separator:tab\n#html:true\n";
        for (text, expect) in [
            (format!("{ANKI}How many?\t2<sup>32</sup>"), "How many? 2³²"),
            (format!("{ANKI}When?\tIf W < N and 2W > N"), "When? If W < N and 2W > N"),
            (format!("{ANKI}When?\tif a:<div>&nbsp; b()</div>"), "When? if a:/__b()"),
            ("::stale::[html]Stale if R + W &le; N?{T}".to_owned(), "Stale if R + W ≤ N? True, not False"),
            ("question,answer\nWhen?,\"if a:\n    commit()\nreply()\"".to_owned(), "When? if a:/____commit()/reply()"),
            ("question,answer\nWhat?,\"```c\nif (a)\n\t*b* = 1;\n```\"".to_owned(), "What? if (a)/____*b* = 1;"),
            (" Q: When?\n A: if a:\n   commit()\n reply()".to_owned(), "When? if a:/__commit()/reply()"),
        ] {
            assert_eq!(cards_text(&text).replace('\u{a0}', "_"), expect, "{text}");
        }
    }

    #[test]
    fn html_that_is_not_flagged_gets_a_note() {
        for (text, fix) in [
            ("#separator:tab\n#html:false\nHow many?\t2<sup>32</sup>", "`#html:true`"),
            ("question,answer\nHow many?,2<sup>32</sup>", "`#html:true`"),
            ("How many?{=2<sup>32</sup>}", "`[html]`"),
        ] {
            let summary = cards_text(text);
            assert!(summary.starts_with("How many? 2<sup>32</sup> · Some texts have HTML"), "{summary}");
            assert!(summary.contains(fix), "{summary}");
        }
    }

    #[test]
    fn cloze_notes_need_no_extra_text() {
        let clozes = "#separator:tab\n#html:true\n#notetype column:1\n#tags column:4\n\
                      Cloze\t{{c1::Raft}} elects.\t\t\nCloze\t{{c1::Chord}} hashes.\t\t\n";
        assert_eq!(cards_text(clozes), "[…] elects. Raft · […] hashes. Chord");
        let mixed = format!("{clozes}Cloze\t{{{{c1::Zab}}}} orders.\t\t\nBasic\tWhy?\tSo\t\n");
        assert!(cards_text(&mixed).ends_with("[…] orders. Zab · Why? So"));
    }

    #[test]
    fn a_tolerance_has_the_unit_of_its_answer() {
        for (tolerance, expect) in [("0.5", "0.5 min"), ("30 s", "30 s"), ("1%", "1%"), ("exact", "exact")] {
            let parsed = parse_ok(&format!("question,answer,unit,tolerance\nHow long?,43.2,min,{tolerance}"));
            let kind = DraftKind::Number { unit: "duration".to_owned(), tolerance: expect.to_owned() };
            assert_eq!(parsed.cards[0].kind, kind);
        }
    }

    #[test]
    fn workbook_sheets_with_headers_form_one_deck() {
        let sheet = |name: &str, table: &str| format!("{SHEET_MARKER}{name}\n{table}\n");
        let notes = sheet("Notes", "\"Read this first\"");
        let [one, two] = ["1", "2"].map(|n| sheet(&format!("Week {n}"), &format!("question,answer\n{n}?,yes\n,no")));
        assert_eq!(
            cards_text(&(notes.clone() + &one + &two)),
            "1? yes · 2? yes · line 3, column 1: sheet “Week 1”: this card has no question; add one · line 3, column 1: sheet “Week 2”: \
             this card has no question; add one · Sheets without a column `question` were left out: “Notes”.",
        );
        assert_eq!(cards_text(&(notes.clone() + &sheet("Cards", "What is it?,a\nWhy?,b"))), "What is it? a · Why? b");
        assert_eq!(parse_ok(&notes).n_questions(), 0);
    }

    #[test]
    fn the_users_choice_selects_the_first_card() {
        for (selection, n) in [(0, 2), (HEADER_SEARCH_ROWS, 1)] {
            let options = ImportOptions { selection: Some(selection) };
            let parsed = crate::decks::import::format::parse("Vopros;Otvet\nPochemu;Potomu", options)
                .expect("the choice resolves the ambiguity");
            assert_eq!(parsed.cards.len(), n);
        }
    }

    #[test]
    fn an_invalid_row_is_skipped_and_reported() {
        check(
            "id,question,answer\na,\"x,y\nb,q,r\nA B,q,r\nb,again,r\nc,q\nd,q,r,s\ne,,r\nf,\"q\" x,r\ng,last,r",
            expect![[r#"
                id,question,answer
                b,q,r
                a-b,q,r
                g,last,r
                line 2, column 3: something follows its closing quote; write a quote within quotes twice
                line 5, column 1: a card above has the same id, `b`; give this one another, or remove it
                line 6, column 1: this question has no answer; add one
                line 7, column 1: it has 4 cells, but the first line has 3: put a text with a comma in quotes, `"a, b"`
                line 8, column 1: this card has no question; add one
                line 9, column 3: something follows its closing quote; write a quote within quotes twice
            "#]],
        );
        check(
            "id,question,answer,colour\na,q,r,red\n",
            expect![[r#"
                id,question,answer
                a,q,r
                The column “colour” was left out.
            "#]],
        );
        check(
            "front,back\nx,y\n",
            expect![[r#"
                id,question,answer
                q-5hw2ngh,x,y
            "#]],
        );
        assert_eq!(parse_ok("").n_questions(), 0);
        check(
            "question,answer,wrong 1,wrong 2,why wrong 3\nq,r,r,,\nq2,r,w,w,\nq3,r,,,because\n",
            expect![[r#"

            line 2, column 5: this wrong answer is the same as another answer; change it
            line 3, column 8: this wrong answer is the same as another answer; change it
            line 4, column 8: this says why an answer is wrong that is not there; write the answer, too
        "#]],
        );
        check(
            "question,answer,lab,scenario\nq,r,nowhere,\nq2,r,,n=3\nq3,r,quorum,n=3\n",
            expect![[r#"
                id,question,answer,lab,scenario
                q-zeerh82,q3,r,quorum,n=3
                line 2, column 5: there is no lab `nowhere`; its name stands in its address, as `quorum` in labs/quorum/
                line 3, column 7: it does not say of which lab; add it
            "#]],
        );
    }

    #[test]
    fn numbers_have_a_unit() {
        let table = "question,answer,unit,tolerance\nq,43m 50s,duration,1%\nr,99.9 %,percent,\ns,7,,1\nt,x,count,\n";
        let numbers = parse_ok(table);
        assert_eq!((numbers.cards.len(), numbers.n_errors), (2, 2), "{numbers:?}");
    }

    #[test]
    fn exceeding_a_limit_is_reported() {
        let many: String = (0..5_000).map(|n| format!("question {n},a\n")).collect();
        let many = parse_ok(&format!("question,answer\n{many}"));
        assert_eq!((many.cards.len(), many.n_errors), (crate::decks::N_CARDS_MAX, 1));
        assert_eq!(many.errors[0].position.line, 2_002);
        let long = parse_ok(&format!("question,answer\n{},a\n", "x".repeat(TEXT_MAX + 1)));
        assert!(long.errors[0].message.contains("shorten it to 4000"), "{long:?}");
        assert_eq!(parse_ok(&"x".repeat(crate::decks::BYTES_MAX + 1)).n_errors, 1);
        let errors = parse_ok(&format!("question,answer\n{}", ",a\n".repeat(99)));
        assert_eq!((errors.errors.len(), errors.n_errors), (crate::decks::N_ERRORS_MAX, 99));
    }
}

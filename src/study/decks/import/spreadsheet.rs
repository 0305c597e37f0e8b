//! Imports a deck from a table of any origin: a spreadsheet, another tool's export, or typed text.
//!
//! ```text
//! Quiz of week 3                      a title above the header row, or `sep=;`
//! Nr;Question;Right answer;Wrong1     header aliases, and columns to ignore
//! 1;Is it?;Yes;No
//! ```
//!
//! The header row is the first that names a question and an answer, with any supported separator. Text without one is
//! tried as [`gift`], as [`plain_text`] and as a [`headerless`] table. All sheets of a workbook that have a header row
//! form one deck.

use super::anki::{self, Head, Words};
use super::choice_columns::Naming;
use super::{column_names, gift, headerless, plain_text};
use crate::platform::file_import::delimited::{Row, Rows, SEPARATORS, unguarded};
use crate::platform::file_import::{Reading, SHEET, Unread};
use crate::platform::query::shortened;
use crate::study::decks::card_draft::{Draft, Field};
use crate::study::decks::csv::{self, Column, Said};
use crate::study::decks::decimal_separator::Decimals;
use crate::study::decks::{BYTES_MAX, Fault, Place, Read, inline_markdown};

/// Number of rows searched for the header.
pub const N_ABOVE: usize = 10;

/// Detects a file's format and parses it. An invalid card is skipped with an error.
///
/// # Errors
/// Returns a [`Doubt`](crate::files::Doubt) if the file is ambiguous.
pub fn read(text: &str, reading: Reading) -> Result<Read, Unread> {
    if text.len() > BYTES_MAX {
        return Ok(Read::too_long(text.len()));
    }
    if text.starts_with(SHEET) {
        return book(text, reading);
    }
    if let Some(table) = Table::of(text) {
        let mut read = Read::default();
        table.read(&mut read);
        return Ok(read);
    }
    match gift::read(text).or_else(|| plain_text::read(text)) {
        Some(read) => Ok(read),
        None => headerless::read(text, reading),
    }
}

/// Parses the sheets of a workbook.
fn book(text: &str, reading: Reading) -> Result<Read, Unread> {
    let sheets = text.split(SHEET).skip(1).map(|sheet| sheet.split_once('\n').unwrap_or((sheet, "")));
    let (mut read, mut others) = (Read::default(), Vec::new());
    let mut n_read = 0;
    for (name, text) in sheets.filter(|(_, text)| !text.trim().is_empty()) {
        let Some(table) = Table::of(text) else {
            others.push((name, text));
            continue;
        };
        let n_before = read.faults.len();
        table.read(&mut read);
        read.faults[n_before..].iter_mut().for_each(|fault| fault.what = format!("sheet “{name}”: {}", fault.what));
        n_read += 1;
    }
    if n_read > 0 {
        let names: Vec<String> = others.iter().map(|(name, _)| format!("“{}”", shortened(name))).collect();
        if !names.is_empty() {
            read.notes.push(format!("Sheets without a column `question` were left out: {}.", names.join(", ")));
        }
        return Ok(read);
    }
    let has_cards = |read: &Result<Read, Unread>| read.as_ref().map_or(true, |read| !read.cards.is_empty());
    let first = others.iter().map(|(_, text)| headerless::read(text, reading)).find(has_cards);
    first.unwrap_or_else(|| headerless::read("", reading))
}

/// A table with a header row.
struct Table<'a> {
    /// The rows after the header.
    rows: Rows<'a>,
    separator: char,
    columns: Vec<Column>,
    /// Note about ignored columns.
    left_out: Option<String>,
    head: Head,
}

impl Table<'_> {
    fn of(text: &str) -> Option<Table<'_>> {
        for separator in SEPARATORS {
            let mut rows = Rows::new(text, separator);
            for _ in 0..N_ABOVE {
                let Some(row) = rows.next() else { break };
                let Ok(row) = row else { continue };
                let columns = column_names::of(&row);
                if column_names::are_of_cards(&columns) {
                    let left_out = column_names::left_out(&row, &columns);
                    return Some(Table { rows, separator, columns, left_out, head: Head::of(text) });
                }
            }
        }
        None
    }

    fn read(self, read: &mut Read) {
        let is_ours = self.columns.starts_with(&[Some(("id", 0)), Some(("question", 0))]);
        let words = Words { is_html: self.head.is_html, ..Words::default() };
        let cell_text = |cell| {
            let cell = unguarded(cell);
            literal(if self.head.is_anki { words.of(&cell) } else { cell }, is_ours)
        };
        cards(&mut without_ruler(self.rows), &self.columns, self.separator, &cell_text, read);
        read.notes.extend(self.left_out.into_iter().chain(words.note()));
    }
}

/// Skips the delimiter row that follows the header in a Markdown table.
fn without_ruler(rows: Rows) -> Rows {
    let mut below = rows.clone();
    let is_ruler = |row: Row| row.iter().all(|(text, _)| text.trim().trim_matches(':').chars().all(|sign| sign == '-'));
    if below.next().and_then(Result::ok).is_some_and(is_ruler) { below } else { rows }
}

/// Parses rows into cards and adds them to `parsed`.
pub fn cards(
    rows: &mut dyn Iterator<Item = Result<Row, Fault>>,
    columns: &[Column],
    separator: char,
    cell_text: Said,
    read: &mut Read,
) {
    let mut beside = None;
    let fields = rows.map(|row| {
        // With commas, an extra cell is reported as an error instead.
        if let (Ok(row), '\t' | '|', None) = (&row, separator, &beside) {
            beside = row
                .iter()
                .skip(columns.len())
                .map(|(text, _)| text.trim())
                .find(|text| !text.is_empty())
                .map(shortened);
        }
        csv::fields(row, columns, separator, cell_text)
    });
    finish(fields.collect(), separator, read);
    read.notes.extend(beside.map(|text| format!("Cells beside the named columns were left out, such as “{text}”.")));
}

/// Builds cards from the rows' fields, using all rows to resolve ambiguous answer keys and decimal separators.
pub fn finish(rows: Vec<(Place, Result<Vec<Field>, Fault>)>, separator: char, read: &mut Read) {
    let sound = || rows.iter().filter_map(|(_, row)| row.as_ref().ok());
    let (naming, decimals) = (Naming::of(sound()), Decimals::of(sound(), separator));
    for (place, row) in rows {
        let row = row.map(anki::with_gaps).and_then(|row| naming.settle(row)).and_then(|row| decimals.settle(row));
        read.take(row.and_then(|row| Draft::read(&row, place)), place);
    }
}

/// Escapes backslashes so that imported text is not altered by Markdown parsing.
pub fn literal(text: String, is_ours: bool) -> String {
    // In our own exports a backslash is an escape. In other files it is literal.
    if !text.contains('\\') || is_ours && inline_markdown::write(&inline_markdown::parse(&text)) == text {
        return text;
    }
    let mut literal = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        literal.push(letter);
        if letter == '\\' && letters.peek().is_some_and(inline_markdown::is_mark) {
            literal.push('\\');
        }
    }
    literal
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::plain;
    use crate::study::decks::TEXT_MAX;
    use crate::study::decks::card_draft::{Draft, Kind};
    use expect_test::{Expect, expect};

    fn read(text: &str) -> Read {
        super::read(&text.replace('\r', ""), Reading::default()).expect("it can be read in one way")
    }

    fn check(text: &str, expect: Expect) {
        let read = read(text);
        let mut report = csv::write(&read.cards);
        read.faults.iter().for_each(|fault| report += &format!("{fault}\n"));
        read.notes.iter().for_each(|note| report += &format!("{note}\n"));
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
        match super::read(text, Reading::default()) {
            Err(Unread::Fault(why)) => why.to_owned(),
            Err(Unread::Doubt(doubt)) => {
                doubt.answers.iter().map(|(label, _)| format!("{label}?")).collect::<Vec<_>>().join(" ")
            }
            Ok(read) => {
                let text = |text: &str| plain(&inline_markdown::parse(text)).replace('\n', "/");
                let wrong = |card: &Draft| match &card.kind {
                    Kind::Choice(wrong) => wrong.iter().map(|wrong| format!(", not {}", text(&wrong.text))).collect(),
                    Kind::Number { unit, .. } => format!(" ({unit})"),
                    _ => String::new(),
                };
                let card = |card: &Draft| format!("{} {}{}", text(&card.prompt), text(&card.answer), wrong(card));
                let faults = read.faults.iter().map(Fault::to_string);
                read.cards.iter().map(card).chain(faults).chain(read.notes).collect::<Vec<_>>().join(" · ")
            }
        }
    }

    #[test]
    fn tables_are_read_as_people_make_them() {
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
                "What is it? a · line 2, column 1: it has 3 cells and the first line 2: put a text with a comma in quotes, \
                 `\"a, b\"`",
            ),
            ("Is it?\tYes\tweek3", "Is it? → Yes? Yes → week3?"),
            ("Vopros;Otvet\nPochemu;Potomu", "Vopros → Otvet? Pochemu → Potomu?"),
            (
                "no table",
                "line 1, column 1: there are no cards in it; begin a table with a line of names such as `question,answer`, or \
                 write `Q:` and `A:` before the texts",
            ),
        ] {
            assert_eq!(cards_text(text), expect, "{text}");
        }
    }

    #[test]
    fn nothing_of_a_table_without_names_is_lost_unsaid() {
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
                "retry it asks again/after a pause · hedge it asks two",
            ),
            (
                "retry – it asks again\nafter a pause\nhedge – it asks two",
                "retry it asks again/after a pause · hedge it asks two",
            ),
            (
                "What is R?\tHow many reply\nWhat is N?\tAll copies\tpage 3\nWhat is W?\tHow many confirm\tpage 4",
                "What is R? How many reply · What is N? All copies · What is W? How many confirm · Further cells were left out, \
                 such as “page 3”.",
            ),
            (
                "Week 3\nWhat is R?\tReplies\nWhat is W?\tWrites",
                "What is R? Replies · What is W? Writes · “Week 3” stands above the cards, and was left out.",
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
    fn tables_of_other_programs_are_understood() {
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
    fn all_sheets_of_a_workbook_that_name_a_question_are_one_deck() {
        let sheet = |name: &str, table: &str| format!("{SHEET}{name}\n{table}\n");
        let notes = sheet("Notes", "\"Read this first\"");
        let [one, two] = ["1", "2"].map(|n| sheet(&format!("Week {n}"), &format!("question,answer\n{n}?,yes\n,no")));
        assert_eq!(
            cards_text(&(notes.clone() + &one + &two)),
            "1? yes · 2? yes · line 3, column 1: sheet “Week 1”: it has no question; write one · line 3, column 1: sheet “Week 2”: \
             it has no question; write one · Sheets without a column `question` were left out: “Notes”.",
        );
        assert_eq!(cards_text(&(notes.clone() + &sheet("Cards", "What is it?,a\nWhy?,b"))), "What is it? a · Why? b");
        assert!(cards_text(&notes).contains("there are no cards in it"));
    }

    #[test]
    fn the_answer_to_what_was_asked_decides_which_line_is_the_first_card() {
        for (part, n) in [(0, 2), (N_ABOVE, 1)] {
            let reading = Reading { letters: None, part: Some(part) };
            let read = super::read("Vopros;Otvet\nPochemu;Potomu", reading).expect("it was said");
            assert_eq!(read.cards.len(), n);
        }
    }

    #[test]
    fn a_bad_row_costs_itself_and_is_explained() {
        check(
            "id,question,answer\na,\"x,y\nb,q,r\nA B,q,r\nb,again,r\nc,q\nd,q,r,s\ne,,r\nf,\"q\" x,r\ng,last,r",
            expect![[r#"
                id,question,answer
                b,q,r
                a-b,q,r
                g,last,r
                line 2, column 3: something follows its closing quote; write a quote within quotes twice
                line 5, column 1: a card above has the same id, `b`; give this one another, or remove it
                line 6, column 1: it has no answer; write one
                line 7, column 1: it has 4 cells and the first line 3: put a text with a comma in quotes, `"a, b"`
                line 8, column 1: it has no question; write one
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
        check(
            "",
            expect![[r#"

                line 1, column 1: there are no cards in it; begin a table with a line of names such as `question,answer`, or write `Q:` and `A:` before the texts
            "#]],
        );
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
        let numbers = read(table);
        assert_eq!((numbers.cards.len(), numbers.n_faults), (2, 2), "{numbers:?}");
    }

    #[test]
    fn limits_are_told() {
        let many: String = (0..=crate::study::decks::N_CARDS_MAX).map(|n| format!("question {n},a\n")).collect();
        let many = read(&format!("question,answer\n{many}"));
        assert_eq!((many.cards.len(), many.n_faults), (crate::study::decks::N_CARDS_MAX, 1));
        let long = read(&format!("question,answer\n{},a\n", "x".repeat(TEXT_MAX + 1)));
        assert!(long.faults[0].what.contains("shorten it to 4000"), "{long:?}");
        assert_eq!(read(&"x".repeat(BYTES_MAX + 1)).n_faults, 1);
        let faults = read(&format!("question,answer\n{}", ",a\n".repeat(99)));
        assert_eq!((faults.faults.len(), faults.n_faults), (crate::study::decks::N_FAULTS_TOLD, 99));
    }
}

//! Tests with files as users, Windows and spreadsheets save them.

use super::*;
use crate::study::decks::{self, ParsedDeck};

const DECK: &str = "question,answer\nWas heißt Verfügbarkeit?,„Fähigkeit“ – mehr nicht\n";

/// Encodes text in a legacy code page.
fn encode(text: &str, encoding: &str) -> Vec<u8> {
    encoding_rs::Encoding::for_label(encoding.as_bytes()).expect("a known encoding").encode(text).0.into_owned()
}

/// Returns a deck's first question, or the error, or the candidates offered.
fn first_question(bytes: &[u8], options: ImportOptions) -> String {
    match read_deck("quiz.csv", bytes, options) {
        Ok(deck) => deck.cards.first().map_or_else(String::new, |card| card.prompt.clone()),
        Err(ImportBlocked::Invalid(message)) => message.to_owned(),
        Err(ImportBlocked::Ambiguous(ambiguity)) => {
            ambiguity.candidates.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>().join(" | ")
        }
    }
}

#[test]
fn a_deck_imports_the_same_in_every_detectable_encoding() {
    let utf_16 = |text: &str, to: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to).collect::<Vec<u8>>();
    let with_bom = format!("\u{feff}{DECK}");
    for (name, bytes) in [
        ("UTF-8", DECK.as_bytes().to_vec()),
        ("UTF-8 with a BOM", with_bom.as_bytes().to_vec()),
        ("UTF-8 with combining accents", DECK.replace('ü', "u\u{308}").into_bytes()),
        ("UTF-16LE", utf_16(DECK, u16::to_le_bytes)),
        ("UTF-16LE with a BOM", utf_16(&with_bom, u16::to_le_bytes)),
        ("UTF-16BE", utf_16(DECK, u16::to_be_bytes)),
        ("UTF-16BE with a BOM", utf_16(&with_bom, u16::to_be_bytes)),
        ("Windows", encode(DECK, "windows-1252")),
        ("Mac", encode(DECK, "macintosh")),
        ("CRLF", DECK.replace('\n', "\r\n").into_bytes()),
        ("CR", DECK.replace('\n', "\r").into_bytes()),
    ] {
        assert_eq!(first_question(&bytes, ImportOptions::default()), "Was heißt Verfügbarkeit?", "{name}");
    }
    let russian = "question;answer\nЧто такое отказ?;Когда система не отвечает на запросы\n";
    assert_eq!(first_question(&encode(russian, "windows-1251"), ImportOptions::default()), "Что такое отказ?");
    let chinese = "question,answer\n什么是可用性？,系统可以使用的时间比例\n";
    assert!(first_question(&encode(chinese, "gb18030"), ImportOptions::default()).contains("什么是可用性？"));
}

#[test]
fn an_ambiguous_encoding_asks_the_user() {
    let bytes = encode("question,answer\nUn système très sûr ?,oui\n", "windows-1252");
    let choices = first_question(&bytes, ImportOptions::default());
    assert!(choices.starts_with("Un système très sûr ?,oui | "), "{choices}");
    let options = ImportOptions { encoding: Some("windows-1252"), selection: None };
    assert_eq!(first_question(&bytes, options), "Un système très sûr ?");
}

#[test]
fn a_table_is_extracted_from_a_markdown_code_block() {
    let table = "question,answer\n\"What does it print?\n```\nprint(1)\n```\",1\n";
    for text in
        [table.to_owned(), format!("```csv\n{table}```"), format!("Here you are:\n\n```csv\n{table}```\nMore?\n")]
    {
        let deck = read_deck("", text.as_bytes(), ImportOptions::default()).expect("unambiguous");
        assert_eq!((deck.cards.len(), deck.errors), (1, Vec::new()), "{text}");
        assert!(deck.cards[0].prompt.ends_with("```\nprint(1)\n```"), "{text}");
    }
    let deck =
        read_deck("", b"Cards:\n```\nquestion,answer\nWhy?\n```\n", ImportOptions::default()).expect("unambiguous");
    assert_eq!(deck.errors[0].position.line, 4);
}

#[test]
fn binary_files_give_an_error_with_export_advice() {
    assert!(first_question(b"PK\x03\x04\x14\0\x06\0", ImportOptions::default()).contains("choose “Save as”"));
    assert!(first_question(b"\xd0\xcf\x11\xe0\xa1\xb1", ImportOptions::default()).contains("choose “Save as”"));
    assert!(
        first_question(b"PK\x03\x04\0\0collection.anki21b", ImportOptions::default()).contains("Notes in Plain Text")
    );
    assert!(first_question(b"%PDF-1.7\n\0\0\0\0", ImportOptions::default()).contains("no text file"));
}

#[test]
fn a_backup_survives_being_resaved_by_a_spreadsheet() {
    let backup = "faultline-progress,2\nsettings,1,retention=90,new=20\ncard,at,rating,how,misconception,zone\n\
                  a,5,good,,,\nb,7,again,choice,x,60\n";
    let padded = "faultline-progress,2,,,,\nsettings,1,retention=90,new=20,,\ncard,at,rating,how,misconception,zone\n\
                  a,5,good,,,\nb,7,again,choice,x,60\n";
    for text in [
        backup.to_owned(),
        format!("{backup}\n"),
        format!("\u{feff}{backup}"),
        padded.to_owned(),
        format!("sep=,\n{padded}"),
        padded.replace("a,5,good", "A,5.0,Good"),
        padded.replace(',', ";"),
        padded.replace(',', "\t").replace('\n', "\r\n"),
        backup.replace("good,,,", "good"),
        backup.replace("faultline-progress,2", "\"faultline-progress\",\"2\""),
    ] {
        assert_eq!((IMPORTERS.backup)(text.as_bytes()), Ok(backup.to_owned()), "{text}");
    }
    let longer = format!("{backup}faultline-progress-topics,a,b,c,d,e,f,g\nfaultline-progress-activity,story,cap,,9\n");
    assert_eq!(
        (IMPORTERS.backup)(longer.replace(",9", ",9,,,").replace(',', ";").as_bytes())
            .map(|text| text.ends_with(&longer[backup.len()..])),
        Ok(true)
    );
    let rounded = backup.replace(",7,", ",1.76E+12,");
    assert!(
        matches!((IMPORTERS.backup)(rounded.as_bytes()), Err(ImportBlocked::Invalid(message)) if message.contains("rounded"))
    );
}

#[test]
fn a_formula_after_a_semicolon_is_escaped() {
    assert_eq!(delimited::format_row(vec!["Ben;=1+1;".into(), "a;b".into()]), "\"Ben;'=1+1;\",\"a;b\"\r\n");
}

proptest::proptest! {
    #[test]
    fn written_text_stays_text_with_either_separator(cells in proptest::collection::vec("[a=+@;,'\"\n-]{1,8}", 1..4)) {
        let line = delimited::format_row(cells.clone());
        // A spreadsheet that splits at semicolons and ignores the quotes.
        for cell in line.split([';', '\n']) {
            assert!(!cell.trim_start_matches('"').starts_with(['=', '+', '-', '@']), "{line}");
        }
        let row = delimited::Rows::new(&format!("x,{line}"), ',').next().expect("one row").expect("valid CSV");
        let read: Vec<String> = row.into_iter().skip(1).map(|(cell, _)| cell).collect();
        assert!(!read.iter().any(|cell| cell.starts_with(['=', '+', '-', '@'])), "{line}");
        assert_eq!(read.into_iter().map(delimited::unescape_formula).collect::<Vec<_>>(), cells);
    }
}

/// Imports a deck as the decks page does.
fn read_deck(name: &str, bytes: &[u8], options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    decks::parse(name, &(IMPORTERS.text)(bytes, options)?, options)
}

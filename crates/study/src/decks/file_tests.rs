//! Decks in files as users, Windows and spreadsheets save them.

use faultline_platform::file_import::*;

use crate::decks::{self, ParsedDeck};

const DECK: &str = "question,answer\nWas heißt Verfügbarkeit?,„Fähigkeit“ – mehr nicht\n";

/// Returns a deck's first question, or the error.
fn first_question(bytes: &[u8]) -> String {
    match read_deck(bytes) {
        Ok(deck) => deck.cards[0].prompt.clone(),
        Err(ImportBlocked::Invalid(message)) => message.to_owned(),
        Err(ImportBlocked::Ambiguous(ambiguity)) => ambiguity.question.to_owned(),
    }
}

fn utf_16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

#[test]
fn a_backup_is_not_read_as_cards() {
    let backup = include_str!("../../../../tests/saved/backup-2-with-work.csv");
    let resaved = format!("\u{feff}{}", backup.replacen("faultline-progress,", "\"faultline-progress\";", 1));
    for text in [backup, &resaved] {
        assert!(first_question(text.as_bytes()).starts_with("It is a backup"));
    }
}

#[test]
fn a_deck_imports_the_same_in_every_unicode_encoding() {
    let with_bom = format!("\u{feff}{DECK}");
    for (name, bytes) in [
        ("UTF-8", DECK.as_bytes().to_vec()),
        ("UTF-8 with a BOM", with_bom.as_bytes().to_vec()),
        ("UTF-8 with combining accents", DECK.replace('ü', "u\u{308}").into_bytes()),
        ("UTF-16LE with a BOM", utf_16(&with_bom, u16::to_le_bytes)),
        ("UTF-16BE with a BOM", utf_16(&with_bom, u16::to_be_bytes)),
        ("CRLF", DECK.replace('\n', "\r\n").into_bytes()),
        ("CR", DECK.replace('\n', "\r").into_bytes()),
    ] {
        assert_eq!(first_question(&bytes), "Was heißt Verfügbarkeit?", "{name}");
    }
}

#[test]
fn any_other_encoding_is_refused_with_the_fix() {
    for (name, bytes) in [
        ("Windows", b"question,answer\nVerf\xfcgbar?,ja\n".to_vec()),
        ("Windows, in the last byte", b"question,answer\nWo?,Caf\xe9".to_vec()),
        ("Windows after a BOM", b"\xef\xbb\xbfquestion,answer\nVerf\xfcgbar?,ja\n".to_vec()),
        ("UTF-16LE without a BOM", utf_16("question,answer\nWhy?,So", u16::to_le_bytes)),
        ("UTF-16BE without a BOM", utf_16(DECK, u16::to_be_bytes)),
        ("UTF-16 with half a character", b"\xff\xfea\0b".to_vec()),
    ] {
        assert!(first_question(&bytes).contains("“CSV UTF-8”"), "{name}");
        assert!((IMPORTERS.backup)(&bytes).is_err(), "{name}");
    }
    assert_eq!(decode(b"J\xfcrgen"), Err(DecodeError::NotUtf8));
}

#[test]
fn an_unclosed_quote_is_reported_with_its_line() {
    let deck = read_deck(b"question,answer\nWhy?,So\nHow?,\"Thus\nWho?,Ana\n").expect("unambiguous");
    assert_eq!(deck.cards.len(), 2);
    assert!(deck.errors[0].to_string().starts_with("line 3, column 6: this quote is not closed"), "{:?}", deck.errors);
}

#[test]
fn a_table_is_extracted_from_a_markdown_code_block() {
    let table = "question,answer\n\"What does it print?\n```\nprint(1)\n```\",1\n";
    for text in
        [table.to_owned(), format!("```csv\n{table}```"), format!("Here you are:\n\n```csv\n{table}```\nMore?\n")]
    {
        let deck = read_deck(text.as_bytes()).expect("unambiguous");
        assert_eq!((deck.cards.len(), deck.errors), (1, Vec::new()), "{text}");
        assert!(deck.cards[0].prompt.ends_with("```\nprint(1)\n```"), "{text}");
    }
    let deck = read_deck(b"Cards:\n```\nquestion,answer\nWhy?\n```\n").expect("unambiguous");
    assert_eq!(deck.errors[0].position.line, 4);
}

#[test]
fn binary_files_give_an_error_with_export_advice() {
    assert!(first_question(b"PK\x03\x04\x14\0\x06\0").contains("choose “Save as”"));
    assert!(first_question(b"\xd0\xcf\x11\xe0\xa1\xb1").contains("choose “Save as”"));
    assert!(first_question(b"PK\x03\x04\0\0collection.anki21b").contains("Notes in Plain Text"));
    assert!(first_question(b"%PDF-1.7\n\0\0\0\0").contains("no text file"));
    assert!(first_question(b"{\\rtf1\\ansi\nQ: What?\\\nA: That}").contains("Copy its text"));
}

/// Imports a deck as the decks page does.
fn read_deck(bytes: &[u8]) -> Result<ParsedDeck, ImportBlocked> {
    decks::parse("quiz.csv", &(IMPORTERS.text)(bytes)?, ImportOptions::default())
}

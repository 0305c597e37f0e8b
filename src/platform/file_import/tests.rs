//! Tests with files as users, Windows and spreadsheets save them.

use super::*;
use crate::study::decks::{self, Read};

const DECK: &str = "question,answer\nWas heißt Verfügbarkeit?,„Fähigkeit“ – mehr nicht\n";

/// Encodes text in a legacy code page.
fn in_page(text: &str, page: &str) -> Vec<u8> {
    encoding_rs::Encoding::for_label(page.as_bytes()).expect("a page").encode(text).0.into_owned()
}

/// Returns a deck's first question, or the error, or the candidates offered.
fn first_question(bytes: &[u8], reading: Reading) -> String {
    match read_deck("quiz.csv", bytes, reading) {
        Ok(read) => read.cards.first().map_or_else(String::new, |card| card.prompt.clone()),
        Err(Unread::Fault(why)) => why.to_owned(),
        Err(Unread::Doubt(doubt)) => {
            doubt.answers.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>().join(" | ")
        }
    }
}

#[test]
fn a_deck_is_the_same_in_every_encoding_that_can_be_told() {
    let utf_16 = |text: &str, to: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to).collect::<Vec<u8>>();
    let marked = format!("\u{feff}{DECK}");
    for (name, bytes) in [
        ("UTF-8", DECK.as_bytes().to_vec()),
        ("UTF-8 with a mark", marked.as_bytes().to_vec()),
        ("UTF-8 with its accents apart", DECK.replace('ü', "u\u{308}").into_bytes()),
        ("UTF-16LE", utf_16(DECK, u16::to_le_bytes)),
        ("UTF-16LE with a mark", utf_16(&marked, u16::to_le_bytes)),
        ("UTF-16BE", utf_16(DECK, u16::to_be_bytes)),
        ("UTF-16BE with a mark", utf_16(&marked, u16::to_be_bytes)),
        ("Windows", in_page(DECK, "windows-1252")),
        ("Mac", in_page(DECK, "macintosh")),
        ("CRLF", DECK.replace('\n', "\r\n").into_bytes()),
        ("CR", DECK.replace('\n', "\r").into_bytes()),
    ] {
        assert_eq!(first_question(&bytes, Reading::default()), "Was heißt Verfügbarkeit?", "{name}");
    }
    let russian = "question;answer\nЧто такое отказ?;Когда система не отвечает на запросы\n";
    assert_eq!(first_question(&in_page(russian, "windows-1251"), Reading::default()), "Что такое отказ?");
    let chinese = "question,answer\n什么是可用性？,系统可以使用的时间比例\n";
    assert!(first_question(&in_page(chinese, "gb18030"), Reading::default()).contains("什么是可用性？"));
}

#[test]
fn letters_that_may_be_others_are_asked_about() {
    let bytes = in_page("question,answer\nUn système très sûr ?,oui\n", "windows-1252");
    let choices = first_question(&bytes, Reading::default());
    assert!(choices.starts_with("Un système très sûr ?,oui | "), "{choices}");
    let reading = Reading { letters: Some("windows-1252"), part: None };
    assert_eq!(first_question(&bytes, reading), "Un système très sûr ?");
}

#[test]
fn what_a_chatbot_wrote_is_read_without_its_words() {
    let table = "question,answer\n\"What does it print?\n```\nprint(1)\n```\",1\n";
    for text in
        [table.to_owned(), format!("```csv\n{table}```"), format!("Here you are:\n\n```csv\n{table}```\nMore?\n")]
    {
        let read = read_deck("", text.as_bytes(), Reading::default()).expect("it is clear");
        assert_eq!((read.cards.len(), read.faults), (1, Vec::new()), "{text}");
        assert!(read.cards[0].prompt.ends_with("```\nprint(1)\n```"), "{text}");
    }
    let read = read_deck("", b"Cards:\n```\nquestion,answer\nWhy?\n```\n", Reading::default()).expect("it is clear");
    assert_eq!(read.faults[0].place.line, 4);
}

#[test]
fn a_workbook_and_other_binaries_say_how_to_save_them() {
    assert!(first_question(b"PK\x03\x04\x14\0\x06\0", Reading::default()).contains("choose “Save as”"));
    assert!(first_question(b"\xd0\xcf\x11\xe0\xa1\xb1", Reading::default()).contains("choose “Save as”"));
    assert!(first_question(b"PK\x03\x04\0\0collection.anki21b", Reading::default()).contains("Notes in Plain Text"));
    assert!(first_question(b"%PDF-1.7\n\0\0\0\0", Reading::default()).contains("no text file"));
}

#[test]
fn a_backup_is_read_as_a_spreadsheet_saves_it() {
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
        assert_eq!((READERS.backup)(text.as_bytes()), Ok(backup.to_owned()), "{text}");
    }
    let rounded = backup.replace(",7,", ",1.76E+12,");
    assert!(matches!((READERS.backup)(rounded.as_bytes()), Err(Unread::Fault(why)) if why.contains("rounded")));
}

/// Imports a deck as the decks page does.
fn read_deck(name: &str, bytes: &[u8], reading: Reading) -> Result<Read, Unread> {
    decks::read(name, &(READERS.text)(bytes, reading)?, reading)
}

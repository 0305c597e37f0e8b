//! Tests with files as users, Windows and spreadsheets save them.

use super::*;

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
        padded.trim_end().to_owned(),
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
fn a_backup_that_is_cut_off_in_any_line_is_recognised() {
    let backup = include_str!("../../../../tests/saved/backup-2.csv");
    let first_line_end = backup.find('\n').expect("the backup has several lines");
    for length in first_line_end + 1..=backup.len() {
        let file = &backup[..length];
        let whole_lines = file.trim_end_matches(|c: char| c != '\n');
        let text = (IMPORTERS.backup)(file.as_bytes()).expect("no time is rounded");
        assert_eq!(delimited::split_cut_line(&text), (whole_lines, &file[whole_lines.len()..]));
    }
}

#[test]
fn a_formula_after_a_semicolon_is_escaped() {
    let text = delimited::write_spreadsheet([vec!["Ben;=1+1;".into(), "a,\"b".into()]]);
    assert_eq!(text, "\u{feff}Ben;'=1+1;,\"a,\"\"b\"\r\n");
}

proptest::proptest! {
    #[test]
    fn written_text_stays_text_with_either_separator(cells in proptest::collection::vec("[a=+@;,'\"\n-]{1,8}", 1..4)) {
        let line = delimited::write_spreadsheet([cells.clone()]).replace(delimited::BOM, "");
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

//! Maps a table's column headers to card fields, recognising the names that people and other tools use.

use faultline_platform::file_import::delimited::Row;
use faultline_platform::query::truncate;

use crate::decks::card_draft::FIELD_NAMES;
use crate::decks::csv::Column;

/// Field name of a multiple-choice option. Another column holds the answer key (see `choice_columns`).
pub const OPTION: &str = "option #";

/// Space-separated aliases for each entry of [`FIELD_NAMES`], reduced to lower-case ASCII letters.
const ALIASES: [&str; FIELD_NAMES.len()] = [
    "id",
    "question questiontext q front prompt term frage fragetext begriff vorderseite pregunta domanda",
    "answer back definition meaning rightanswer correctanswer correct solution antwort richtig richtigeantwort lsung rckseite \
     respuesta rponse risposta",
    "why explanation answerexplanation feedback note notes because erklrung",
    "wrong wronganswer incorrect incorrectanswer distractor falsch falscheantwort",
    "whywrong",
    "belief",
    "step schritt",
    "unit einheit",
    "tolerance toleranz",
    "lab",
    "scenario",
    "answerposition",
    "topic tags deck category",
    "kind type questiontype",
];

/// Aliases for option columns, which are followed by a number or a letter.
const OPTION_ALIASES: &str = "option choice alternative answer answeroption answerchoice possibleanswer antwort antwortoption \
                       antwortmglichkeit respuesta rponse risposta";

/// Maximum number of ignored columns that are listed by name.
const N_LISTED_MAX: usize = 4;

/// Maps a header row to columns.
pub fn parse_header(row: &Row) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for (name, _) in row {
        columns.push(parse_column(name, &columns));
    }

    // A single option column is really the answer, as with `A` next to `Q`.
    let options: Vec<usize> = (0..columns.len()).filter(|at| matches!(columns[*at], Some((OPTION, _)))).collect();
    if let [only] = options[..] {
        let answer = Some(("answer", 0));
        columns[only] = if columns.contains(&answer) { None } else { answer };
    }
    columns
}

/// Maps one header to a column. Repeated headers are numbered: the second `wrong answer` becomes `wrong 2`.
pub fn parse_column(name: &str, before: &[Column]) -> Column {
    let name = name.trim().trim_start_matches("#columns:").to_ascii_lowercase();
    let bare = without_remarks(&name);
    let (letters, n) = split_number(bare);

    let is_among = |aliases: &str| aliases.split(' ').any(|alias| alias == letters);
    let if_free = |column: (&'static str, usize)| (!before.contains(&Some(column))).then_some(column);

    let is_lone_label = letters.is_empty() && bare.len() == 1;
    if let Some(n @ 1..) = n
        && (is_among(OPTION_ALIASES) || is_lone_label)
    {
        return if_free((OPTION, n));
    }

    let field = FIELD_NAMES[ALIASES.iter().position(|aliases| is_among(aliases))?];
    let n_before = before.iter().flatten().filter(|(known, _)| *known == field).count();
    let n = if field.ends_with('#') { n.unwrap_or(n_before + 1) } else { 0 };
    if_free((field, n))
}

/// Strips suffixes that other tools add: `Answer 3 - max 75 characters`, `Answer 4 (Optional)`.
fn without_remarks(name: &str) -> &str {
    let name = name.split(" - ").next().unwrap_or(name);
    name.split(" (").next().unwrap_or(name).trim_end_matches("(s)")
}

/// Splits a lower-case header into its letters and its number. Both `option 2` and `option b` have the number 2.
fn split_number(name: &str) -> (String, Option<usize>) {
    let mut letters: String = name.chars().filter(char::is_ascii_lowercase).collect();
    let digits: String = name.chars().filter(char::is_ascii_digit).collect();
    if let Ok(n) = digits.parse() {
        return (letters, Some(n));
    }

    let last_word = name.rsplit(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
    let &[letter @ b'a'..=b'h'] = last_word.as_bytes() else { return (letters, None) };
    letters.pop();
    (letters, Some(usize::from(letter - b'a') + 1))
}

/// Returns whether the columns include a question and some kind of answer.
pub fn has_card_columns(columns: &[Column]) -> bool {
    let has = |name: &str| columns.iter().flatten().any(|(known, _)| *known == name);
    has("question") && ["answer", "step #", OPTION].into_iter().any(has)
}

/// Returns a note that lists the ignored columns, if there are any.
pub fn ignored_columns_note(row: &Row, columns: &[Column]) -> Option<String> {
    let is_unknown = |(column, (name, _)): &(&Column, &(String, _))| column.is_none() && !name.trim().is_empty();
    let unknown = columns.iter().zip(row).filter(is_unknown);
    let names: Vec<String> = unknown.map(|(_, (name, _))| format!("“{}”", truncate(name.trim()))).collect();
    match &names[..] {
        [] => None,
        [name] => Some(format!("The column {name} was left out.")),
        [.., last] if names.len() <= N_LISTED_MAX => {
            Some(format!("The columns {} and {last} were left out.", names[..names.len() - 1].join(", ")))
        }
        _ => {
            let n_more = names.len() - N_LISTED_MAX;
            Some(format!("The columns {} and {n_more} more were left out.", names[..N_LISTED_MAX].join(", ")))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decks::Position;

    /// Asserts how comma-separated headers are mapped.
    fn check(names: &str, expect: &str) {
        let row: Row = names.split(',').map(|name| (name.to_owned(), Position::default())).collect();
        let columns = parse_header(&row);
        let names_found = columns.iter().map(|column| match column {
            None => "-".to_owned(),
            Some((name, n)) => name.replace('#', &n.to_string()),
        });
        assert_eq!(names_found.collect::<Vec<_>>().join(","), expect, "{names}");
    }

    #[test]
    fn common_header_aliases_are_recognised() {
        check("ID,Question,Right answer,Wrong1,wrong_2", "id,question,answer,wrong 1,wrong 2");
        check("Frage,Antwort,Falsch,Falsch", "question,answer,wrong 1,wrong 2");
        check("Q,A", "question,answer");
        check("Question,Answer 1,Wrong 1", "question,answer,wrong 1");
        check("Nr.,#,Kapitel,Front,Back", "-,-,-,question,answer");
    }

    #[test]
    fn option_columns_have_a_number_or_a_letter() {
        check("Question,Option A,Option B,Correct", "question,option 1,option 2,answer");
        check("Frage,Antwort 1,Antwort 2,Richtige Antwort", "question,option 1,option 2,answer");
        check("Question,A,B,C,D,Answer", "question,option 1,option 2,option 3,option 4,answer");
        check(
            "Question - max 99 letters,Answer 1 - max 9 letters,Answer 2 (Optional),Time (sec),Correct answer(s)",
            "question,option 1,option 2,-,answer",
        );
    }

    #[test]
    fn ignored_columns_are_listed_in_one_note() {
        let note_for = |names: &str| {
            let row: Row = names.split(',').map(|name| (name.to_owned(), Position::default())).collect();
            ignored_columns_note(&row, &parse_header(&row)).unwrap_or_default()
        };
        assert_eq!(note_for("question,answer,"), "");
        assert_eq!(note_for("Nr.,question,answer"), "The column “Nr.” was left out.");
        assert_eq!(note_for("Nr.,question,answer,page"), "The columns “Nr.” and “page” were left out.");
        assert_eq!(note_for("i,j,k,l,m,n,question"), "The columns “i”, “j”, “k”, “l” and 2 more were left out.");
    }
}

//! Explains errors that are caused by typographic or invisible characters, which come with text pasted from slides and
//! word processors.

use crate::error::ScriptError;

/// Replaces the error's text if its line has such a character outside strings and comments.
pub fn explain(error: ScriptError, source: &str) -> ScriptError {
    let line = usize::from(error.line).checked_sub(1).and_then(|index| source.lines().nth(index));
    match line.and_then(describe_first) {
        Some(text) => ScriptError::new(error.line, text),
        None => error,
    }
}

fn describe_first(line: &str) -> Option<String> {
    let mut open_quote = None;
    let mut previous = ' ';
    // A curly quote inside a string is a mistake only if the string is never closed.
    let mut in_open_string = None;
    for (column, character) in (1..).zip(line.chars()) {
        match (open_quote, character) {
            (Some(quote), _) if character == quote && previous != '\\' => (open_quote, in_open_string) = (None, None),
            (Some(_), _) => in_open_string = in_open_string.or_else(|| describe(character, column)),
            (None, '"' | '\'' | '`') => open_quote = Some(character),
            (None, '/' | '*') if previous == '/' => return None,
            (None, _) => {
                if let Some(text) = describe(character, column) {
                    return Some(text);
                }
            }
        }
        previous = character;
    }
    in_open_string
}

fn describe(character: char, column: u32) -> Option<String> {
    let replace = |name: &str, with: &str| format!("{character} in column {column} is {name}. Replace it with {with}.");
    let delete = |name: &str| {
        format!("Column {column} has an invisible character, {name} (U+{:04X}). Delete it.", u32::from(character))
    };
    Some(match character {
        '“' | '”' | '„' | '«' | '»' => replace("a curly quote", "a straight one, \""),
        '‘' | '’' | '‚' | '´' => replace("a curly quote", "a straight one, '"),
        '–' | '—' | '−' => replace("a typographic dash", "a hyphen, -"),
        '…' => replace("an ellipsis", "three full stops"),
        '\u{ad}' => delete("a soft hyphen"),
        '\u{200b}' => delete("a zero-width space"),
        '\u{200c}' | '\u{200d}' | '\u{2060}' => delete("a zero-width joiner"),
        '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => delete("a text direction mark"),
        _ if character.is_control() && !character.is_whitespace() => delete("a control character"),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_characters_in_code_are_named() {
        let check = |line: &str, expected: &str| assert_eq!(explain(ScriptError::new(1, "kept"), line).text, expected);
        check("reply(“saved”)", "“ in column 7 is a curly quote. Replace it with a straight one, \".");
        check("reply(\"saved”)", "” in column 13 is a curly quote. Replace it with a straight one, \".");
        check("re\u{200b}ply()", "Column 3 has an invisible character, a zero-width space (U+200B). Delete it.");
        check("log(\"it’s \\\" fine\") + // Ana’s", "kept");
    }
}

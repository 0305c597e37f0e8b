//! Parses lists of whole numbers that may have names: `2 1 1`, `Oslo 3, Rome 2` or `A: 5 8; B: 11`.
//!
//! A word starts a new entry, and the numbers after it are its own. Anything that could be read in two ways is refused.

use faultline_platform::number::to_ascii;
use faultline_platform::query::truncate;

use super::Refusal;

const NAME_CHARS_MAX: usize = 16;
const DIGITS_MAX: usize = 15;

/// Words that say what is listed, or that join the list.
const FILLERS: [&str; 22] = [
    "and",
    "at",
    "is",
    "has",
    "with",
    "node",
    "nodes",
    "server",
    "servers",
    "replica",
    "replicas",
    "key",
    "keys",
    "vote",
    "votes",
    "token",
    "tokens",
    "position",
    "positions",
    "hash",
    "hashes",
    "site",
];
/// Nouns that may begin a name such as `Site 1`.
const NUMBERED_NOUNS: [&str; 5] = ["node", "server", "replica", "key", "site"];
/// What may stand between such a name and its numbers.
const NAME_ENDS: [&str; 8] = [":", "=", "\t", "(", "at ", "has ", "is ", "with "];
/// Words for a range or a repetition, which must be written out.
const SHORTHANDS: [&str; 8] = ["to", "through", "until", "each", "times", "every", "all", "of"];

/// A name with its numbers, or one number without a name.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Entry {
    pub name: Option<String>,
    pub numbers: Vec<i64>,
    /// The number after `@`.
    pub zone: Option<i64>,
}

#[derive(Debug, PartialEq)]
enum Token {
    Word(String),
    Number(i64),
    /// `@`
    Zone,
    /// `/`, which joins the numbers of one entry.
    Join,
}

/// Parses a list. A name may have no number, for the caller to read it as in `N8` or to refuse it.
pub fn parse(text: &str) -> Result<Vec<Entry>, Refusal> {
    reject_thousands(text)?;

    let mut entries: Vec<Entry> = Vec::new();
    let mut tokens = tokenise(&join_numbered_names(text)?)?.into_iter();
    while let Some(token) = tokens.next() {
        match (token, entries.last_mut()) {
            (Token::Word(name), _) => entries.push(Entry { name: Some(name), ..Entry::default() }),
            (Token::Number(number), Some(last)) if last.name.is_some() => last.numbers.push(number),
            (Token::Number(number), _) => entries.push(Entry { numbers: vec![number], ..Entry::default() }),
            (sign, last) => match (sign, last, tokens.next()) {
                (Token::Join, Some(last), Some(Token::Number(number))) => last.numbers.push(number),
                (_, Some(last), Some(Token::Number(zone))) => last.zone = Some(zone),
                _ => return Err("`/` and `@` must stand between two numbers".into()),
            },
        }
    }
    Ok(entries)
}

/// Parses a list with one number from 0 for each member. Either all members have names, or none has.
pub fn counts(text: &str, example: &str) -> Result<Vec<(Option<String>, u32)>, Refusal> {
    let mut counts: Vec<(Option<String>, u32)> = Vec::new();
    for Entry { name, numbers, zone } in parse(text)? {
        let subject = name.as_ref().map_or_else(|| "each".to_owned(), |name| format!("`{name}`"));
        let (&[number], None) = (&numbers[..], zone) else {
            return Err(format!("give {subject} one number, as in `{example}`").into());
        };
        if number < 0 {
            return Err(format!("expected numbers from 0, not `{number}`").into());
        }
        let count = u32::try_from(number).ok().filter(|count| *count <= 1_000_000_000);
        let count = count.ok_or_else(|| Refusal::limit("this sheet takes numbers of up to 1,000,000,000"))?;

        if counts.first().is_some_and(|(first, _)| first.is_some() != name.is_some()) {
            return Err(format!("put a name before every number, or before none, as in `{example}`").into());
        }
        if name.is_some() && counts.iter().any(|(other, _)| is_same_name(other.as_deref(), name.as_deref())) {
            return Err(format!("{subject} appears twice; give each its own name").into());
        }
        counts.push((name, count));
    }
    if counts.is_empty() { Err(format!("expected a list such as `{example}`").into()) } else { Ok(counts) }
}

fn is_same_name(one: Option<&str>, other: Option<&str>) -> bool {
    one.map(str::to_lowercase) == other.map(str::to_lowercase)
}

/// Returns the name of the `nth` member of a list without names: A to Z, and then A2.
pub fn letter(nth: usize) -> String {
    let letter = char::from(b'A' + (nth % 26) as u8);
    if nth < 26 { letter.to_string() } else { format!("{letter}{}", nth / 26 + 1) }
}

/// Fails if a comma or a space may separate thousands, as in `10,500, 20,250` or `10 000`.
fn reject_thousands(text: &str) -> Result<(), Refusal> {
    let has_spaced_commas = text.contains(", ");
    let pieces: Vec<&str> = text.split_inclusive(|c: char| !c.is_ascii_digit()).collect();
    for pair in pieces.windows(2) {
        let Some(first) = pair[0].strip_suffix([',', ' ']).filter(|digits| (1..=3).contains(&digits.len())) else {
            continue;
        };
        let group = pair[1].trim_end_matches(|c: char| !c.is_ascii_digit());
        let stands_out = group.starts_with('0') || pair[0].ends_with(',') && has_spaced_commas;
        if group.len() == 3 && stands_out {
            let typed = pair[0];
            return Err(format!(
                "`{typed}{group}` could be one number or two; write `{first}{group}`, or put a comma and a space between them"
            )
            .into());
        }
    }
    Ok(())
}

/// Writes `Site 1: 2` as `Site1: 2`, so that the number of a name is not taken for data.
fn join_numbered_names(text: &str) -> Result<String, Refusal> {
    let mut joined = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(' ') {
        let word = before.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
        joined += before;
        if !is_numbered_name(word, after)? {
            joined.push(' ');
        }
        rest = after;
    }
    Ok(joined + rest)
}

/// Returns whether `word` and the number that `after` starts with are one name.
fn is_numbered_name(word: &str, after: &str) -> Result<bool, Refusal> {
    let lower = word.to_lowercase();
    let is_noun = NUMBERED_NOUNS.contains(&lower.as_str());
    let is_other_word = word.starts_with(char::is_alphabetic) && !FILLERS.contains(&lower.as_str());
    let (number, rest) = after.split_at(after.find(|c: char| !c.is_ascii_digit()).unwrap_or(after.len()));
    if number.is_empty() || !(is_noun || is_other_word) {
        return Ok(false);
    }

    let rest = rest.trim_start_matches(' ');
    let starts_with_number = |text: &str| text.starts_with(|c: char| c.is_ascii_digit() || c == '-');
    if is_noun && starts_with_number(rest) {
        let advice = format!("write `{word} {number}:` if it is, and otherwise leave out `{word}`");
        return Err(format!("`{word} {number}` could be a name; {advice}").into());
    }

    let Some(data) = NAME_ENDS.iter().find_map(|end| rest.strip_prefix(end)) else { return Ok(false) };
    Ok(is_noun || starts_with_number(data.trim_start()))
}

fn tokenise(text: &str) -> Result<Vec<Token>, Refusal> {
    let text: String = text.chars().map(|c| if c == '–' { '-' } else { to_ascii(c) }).collect();
    let spaced = text.replace('@', " @ ").replace('/', " / ");
    let words = spaced.split(|c: char| " ,;:=()[]{}<>⟨⟩°".contains(c));

    let mut tokens = Vec::new();
    for word in words.map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty()) {
        let lower = word.to_lowercase();
        match word {
            "@" => tokens.push(Token::Zone),
            "/" => tokens.push(Token::Join),
            _ if FILLERS.contains(&lower.as_str()) => {}
            _ if SHORTHANDS.contains(&lower.as_str()) => {
                return Err(format!("`{word}` is not read; list every number").into());
            }
            _ if word.starts_with(char::is_alphabetic) => tokens.push(Token::Word(name(word)?)),
            _ => tokens.push(Token::Number(whole_number(word)?)),
        }
    }
    Ok(tokens)
}

fn name(word: &str) -> Result<String, Refusal> {
    if !word.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '-')) {
        return Err(format!("expected a name of letters and digits, not `{}`", truncate(word)).into());
    }
    if word.chars().count() > NAME_CHARS_MAX {
        return Err(Refusal::limit(format!(
            "a name may have up to {NAME_CHARS_MAX} characters; shorten `{}`",
            truncate(word)
        )));
    }
    Ok(word.to_owned())
}

fn whole_number(word: &str) -> Result<i64, Refusal> {
    let digits = word.strip_prefix('-').unwrap_or(word);
    if digits.len() > DIGITS_MAX && digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(Refusal::limit(format!("this sheet takes numbers of up to {DIGITS_MAX} digits")));
    }
    word.parse().map_err(|_| format!("expected a name or a whole number, not `{}`", truncate(word)).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<String, String> {
        let counts = counts(text, "2, 1").map_err(|refusal| refusal.message)?;
        let entries = counts.iter().map(|(name, count)| format!("{}{count}", name.as_deref().unwrap_or_default()));
        Ok(entries.collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn a_list_is_read_as_people_write_it() {
        for (typed, expected) in [
            ("2 1 1", "2 1 1"),
            ("[4,1]", "4 1"),
            ("25\n140\t300", "25 140 300"),
            ("Oslo 3, Rome: 2; Lima=1", "Oslo3 Rome2 Lima1"),
            ("server A has 2 votes and B has 1 vote.", "A2 B1"),
        ] {
            assert_eq!(read(typed).as_deref(), Ok(expected), "{typed}");
        }
    }

    #[test]
    fn a_word_beside_a_number_is_understood_or_questioned() {
        for (typed, question) in [
            ("3 x 1", "before every number"),
            ("A 2 1", "give `A` one number"),
            ("A and B 2", "give `A` one number"),
            ("1 to 5", "list every number"),
            ("1-5", "not `1-5`"),
            ("1.5, 2", "not `1.5`"),
            ("10,500, 20", "one number or two"),
            ("a 1, A 2", "appears twice"),
        ] {
            assert!(read(typed).is_err_and(|message| message.contains(question)), "{typed}: {:?}", read(typed));
        }
    }
}

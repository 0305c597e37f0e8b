//! Rewrites a diagram as people type it in the strict notation of the model, and asks about whatever is ambiguous.

use faultline_model::reliability::block_diagram::{Diagram, DiagramError, NotationError, NotationErrorKind};
use faultline_model::units::decimal::Decimal;
use faultline_platform::number::{self, NumberError, Numeral, Quantity};

use super::outage_list;
use super::rating_words::{self, Meaning, ReadComponent};

/// Other names of a failure rate. They may also name a component, as in `lambda 99.95`.
const LAMBDA: [&str; 2] = ["lambda", "λ"];
/// One FIT (failure in time) is one failure in 10⁹ hours.
const FIT_POWER: i32 = -9;

/// The highest number that ends a name, as in `zone 3`, when a tab follows it.
const NAME_NUMBER_MAX: u32 = 20;

/// A typed diagram, piece by piece.
pub struct TypedDiagram {
    pieces: Vec<Piece>,
}

/// A word, a delimiter, a phrase or a list of outages.
struct Piece {
    typed: String,
    /// The same in the strict notation.
    plain: String,
    kind: PieceKind,
}

#[derive(Clone, Copy, PartialEq)]
enum PieceKind {
    Word,
    Phrase(Meaning),
    Outages,
}

/// Rewrites typed notation as the parser expects it: `web 99,9` becomes `web 99.9%`, and `disk AFR 2%` becomes
/// `disk rate 0.02/year`. Anything else is left for the parser to report.
///
/// # Errors
/// Returns the question to ask about an ambiguous number.
pub fn normalise(text: &str) -> Result<String, String> {
    Ok(TypedDiagram::new(text)?.plain())
}

/// Returns whether a component's name may hold a word that was not meant as a name.
pub fn is_doubtful(text: &str) -> bool {
    TypedDiagram::new(text).is_ok_and(|typed| typed.doubt().is_some())
}

/// Formats a diagram so that it reads back without a question: `error 2%` is written as `error up 2%`.
pub fn format(diagram: &Diagram) -> String {
    diagram.to_string().split_inclusive(['>', '|', '(', ')']).map(without_doubt).collect()
}

fn without_doubt(component: &str) -> String {
    let before_percentage = component.find('%').and_then(|sign| component[..sign].rfind(' '));
    match before_percentage {
        // A formatted name has no spaces, so only a word of failure can raise a doubt. Reading it back is slow.
        Some(at) if rating_words::suggests_failure(component) && is_doubtful(component) => {
            format!("{} up{}", &component[..at], &component[at..])
        }
        _ => component.to_owned(),
    }
}

impl TypedDiagram {
    /// Splits and rewrites a text.
    ///
    /// # Errors
    /// Returns the question to ask about an ambiguous number.
    pub fn new(text: &str) -> Result<TypedDiagram, String> {
        outage_list::reject_dates(text)?;
        let pieces = rewrite(text)?;
        reject_column(&pieces)?;
        Ok(TypedDiagram { pieces })
    }

    /// Returns the text in the strict notation.
    pub fn plain(&self) -> String {
        self.pieces.iter().map(|piece| piece.plain.as_str()).collect()
    }

    /// Returns whether the strict parser could accept the text as it stands, and give it another meaning.
    pub fn changes_meaning(&self) -> bool {
        self.pieces.iter().any(|piece| !matches!(piece.kind, PieceKind::Word | PieceKind::Phrase(Meaning::Success)))
    }

    /// Returns the question about the first component whose name may hold a word that was not meant as a name.
    pub fn doubt(&self) -> Option<String> {
        let mut components = self.pieces.split(|piece| matches!(piece.plain.as_str(), ">" | "|" | "(" | ")"));
        components.find_map(|pieces| {
            let plain: String = pieces.iter().map(|piece| piece.plain.as_str()).collect();
            let typed: String = pieces.iter().map(|piece| piece.typed.as_str()).collect();
            let is_explicit = pieces.iter().any(|piece| matches!(piece.kind, PieceKind::Phrase(_)));

            let alone: Diagram = plain.parse().ok()?;
            let name = &alone.names()[0];
            rating_words::doubt(&ReadComponent { name, rating: alone.rating(name)?, typed: &typed, is_explicit })
        })
    }

    /// Describes an error in [`Self::plain`], with the way round a limit.
    pub fn describe(&self, error: &NotationError) -> String {
        let has_log = self.pieces.iter().any(|piece| piece.kind == PieceKind::Outages);
        match error.kind {
            NotationErrorKind::Diagram(DiagramError::TooManyReplicas(_)) => {
                format!("{error}; to count the failures of a larger fleet, open “Downtime and error budgets” under Solve")
            }
            NotationErrorKind::Diagram(DiagramError::TooLong(_)) if has_log => {
                "this log is too long for a diagram; paste it into “Downtime and error budgets” under Solve, and enter the \
                 MTTF and MTTR from there"
                    .to_owned()
            }
            _ => error.to_string(),
        }
    }

    /// Converts a character position in [`Self::plain`] to one in the typed text.
    pub fn typed_position(&self, position: usize) -> usize {
        let mut at = 0;
        let mut left = position;
        for Piece { typed, plain, .. } in &self.pieces {
            let n_typed = typed.chars().count();
            let n_plain = plain.chars().count();
            if left < n_plain {
                return at + left.min(n_typed);
            }
            at += n_typed;
            left -= n_plain;
        }
        at
    }
}

/// A word or a single delimiter, with its context.
struct Word<'a> {
    text: &'a str,
    /// The word before it, as rewritten and in lower case.
    previous: &'a str,
    follows_amount: bool,
    /// All that follows it, in lower case and without leading spaces.
    next: &'a str,
}

fn is_break(c: char) -> bool {
    matches!(c, '\n' | '\r' | '\t')
}

/// Splits the text into its pieces, and rewrites each.
fn rewrite(text: &str) -> Result<Vec<Piece>, String> {
    let text: String = text.chars().map(|c| if is_break(c) { c } else { number::to_ascii(c) }).collect();
    let text = text.replace("->", " >").replace('→', ">");
    let lower = text.to_ascii_lowercase();
    let mut pieces = Vec::new();
    let mut previous = String::new();
    let mut follows_amount = false;
    let mut has_name = false;
    let mut start = 0;

    while start < text.len() {
        if let Some(piece) = take_whole(&text[start..], &lower[start..], &previous, has_name)? {
            start += piece.typed.len();
            pieces.push(piece);
            previous.clear();
            follows_amount = false;
            continue;
        }

        let end = start + word_length(&text[start..], &previous);
        let word =
            Word { text: &text[start..end], previous: &previous, follows_amount, next: lower[end..].trim_start() };
        let plain = match word.rewritten() {
            Ok(rewritten) => rewritten,
            Err(NumberError::Invalid) => word.text.replace(is_break, " "),
            Err(NumberError::Ambiguous(question)) => return Err(question),
        };

        if plain != " " {
            // In `2 of 3 days`, the last word is a name.
            let is_count = matches!(word.previous, "of" | "standby");
            follows_amount = word.numeral().is_some() && !is_count;
            let precedes_name = word.next.starts_with(char::is_alphabetic);
            previous = plain.to_ascii_lowercase();

            let is_delimiter = matches!(previous.as_str(), ">" | "|" | "(" | ")" | "of");
            let is_standby_count = is_count && precedes_name && previous.parse::<u8>().is_ok();
            has_name = !is_delimiter && !is_standby_count && (has_name || previous.starts_with(char::is_alphabetic));
        }
        pieces.push(Piece { typed: text[start..end].to_owned(), plain, kind: PieceKind::Word });
        start = end;
    }
    Ok(pieces)
}

/// Reads the list of outages or the phrase that a text starts with. `lower` is the same text in lower case.
fn take_whole(text: &str, lower: &str, previous: &str, has_name: bool) -> Result<Option<Piece>, String> {
    if previous == "down"
        && let Some(length) = outage_list_length(&lower.replace(is_break, " "))
    {
        let typed = text[..length].to_owned();
        return Ok(Some(Piece { plain: outage_list::split(&typed)?.join(", "), typed, kind: PieceKind::Outages }));
    }

    let phrase = if has_name { rating_words::take(lower)? } else { None };
    Ok(phrase.map(|phrase| Piece {
        typed: text[..phrase.length].to_owned(),
        plain: phrase.plain,
        kind: PieceKind::Phrase(phrase.meaning),
    }))
}

/// Fails if only a line break or a tab stands between two numbers, which the parser would join.
fn reject_column(pieces: &[Piece]) -> Result<(), String> {
    let is_number = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    let mut number: Option<&str> = None;
    let mut has_break = false;

    for piece in pieces {
        let word = piece.typed.as_str();
        if word.trim().is_empty() {
            has_break |= word.contains(is_break);
            continue;
        }

        if let Some(first) = number.filter(|_| has_break && is_number(word)) {
            let ends_name = first.parse().is_ok_and(|number: u32| number <= NAME_NUMBER_MAX);
            let is_availability = piece.plain.ends_with('%');
            if !(ends_name && is_availability) {
                return Err(format!(
                    "a line break or a tab stands between `{first}` and `{word}`; give each component a name, and put `>` \
                     or `|` between them"
                ));
            }
        }

        let is_unit = number.is_some() && number::time_unit(word).is_some();
        if !is_unit {
            number = is_number(word).then_some(word);
        }
        has_break = false;
    }
    Ok(())
}

/// Returns the length in bytes of the outages that `text` starts with, if `in` or `within` follows them as in a log.
fn outage_list_length(text: &str) -> Option<usize> {
    let value = text.split(['>', '|', ')', '/']).next()?;
    if !value.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    value.find(" in ").or_else(|| value.find(" within "))
}

fn takes_amount(keyword: &str) -> bool {
    matches!(keyword, "mtbf" | "mttf" | "mttr" | "down" | "rate") || LAMBDA.contains(&keyword)
}

/// Returns the length in bytes of the word or the delimiter that `text` starts with.
fn word_length(text: &str, previous: &str) -> usize {
    // Only a number after a keyword can have spaces in it. Elsewhere, `web 1 100` is a name and a value.
    let numeral = if takes_amount(previous) { Numeral::take(text) } else { None };
    let from = numeral.map_or(0, |(numeral, _)| numeral.text.len());
    text[from..].find([' ', '\n', '\r', '\t', '>', '|', '(', ')', '/', '=']).map_or(text.len(), |at| from + at).max(1)
}

fn ends_value(next: &str) -> bool {
    next.is_empty() || next.starts_with(['>', '|', ')']) || next.starts_with("mttr")
}

fn starts_with_fit(text: &str) -> bool {
    text.strip_prefix("fit").is_some_and(|next| ends_value(next.trim_start()))
}

/// Returns whether the text starts with a number and the unit of a rate.
fn starts_with_rate(text: &str) -> bool {
    let unit = Numeral::take(text.trim_start_matches(['=', ' '])).map_or("", |(_, unit)| unit);
    unit.starts_with('/') || unit.starts_with("per ") || starts_with_fit(unit)
}

impl Word<'_> {
    /// Returns the word's numeral, if it is nothing else.
    fn numeral(&self) -> Option<Numeral<'_>> {
        let (numeral, rest) = Numeral::take(self.text)?;
        matches!(rest, "" | "." | ",").then_some(numeral)
    }

    fn read(&self, quantity: Quantity) -> Result<String, NumberError> {
        number::normalise(self.text, quantity, "")
    }

    /// Returns the word in the strict notation. `Invalid` means that it stays as it is.
    fn rewritten(&self) -> Result<String, NumberError> {
        if let Some(numeral) = self.numeral() {
            return self.rewritten_numeral(numeral);
        }
        let is_number = self.text.starts_with(|c: char| c.is_ascii_digit());
        let plain = match self.text.to_ascii_lowercase().as_str() {
            word if is_number && word.ends_with('%') => return Ok(self.read(Quantity::Percent)? + "%"),
            _ if is_number => return self.read(Quantity::Duration),
            "=" if takes_amount(self.previous) => " ",
            word if LAMBDA.contains(&word) && starts_with_rate(self.next) => "rate",
            "percent" if self.follows_amount => "%",
            "per" if self.follows_amount => "/",
            "fit" if self.follows_amount && ends_value(self.next) => "/h",
            word if self.follows_amount => number::time_unit(word).ok_or(NumberError::Invalid)?,
            word if self.next.starts_with("nines") => {
                return number::count_of_nines(word).map(|n| n.to_string()).ok_or(NumberError::Invalid);
            }
            _ => return Err(NumberError::Invalid),
        };
        Ok(plain.to_owned())
    }

    fn rewritten_numeral(&self, numeral: Numeral) -> Result<String, NumberError> {
        let is_count = matches!(self.previous, "of" | "standby");
        if starts_with_fit(self.next) && !is_count {
            // Asks about `1.500`.
            self.read(Quantity::Duration)?;
            let hourly = numeral.value.shifted(FIT_POWER).to_decimal().ok_or(NumberError::Invalid)?;
            Ok(format!("{}{hourly}", if self.previous == "rate" { "" } else { "rate " }))
        } else if ends_value(self.next) && !matches!(self.previous, "mtbf" | "mttr") {
            match self.missing_unit(numeral) {
                Some(question) => Err(NumberError::Ambiguous(question)),
                None => Ok(self.read(Quantity::Availability)? + "%"),
            }
        } else if ["%", "percent", "nine"].iter().any(|unit| self.next.starts_with(unit)) {
            self.read(Quantity::Percent)
        } else {
            self.read(Quantity::Duration)
        }
    }

    /// Returns the question about a bare number that may be no availability. Without it, `a mttf 50` would be a
    /// component "a mttf" of 50 %.
    fn missing_unit(&self, numeral: Numeral) -> Option<String> {
        let Word { text, previous, .. } = *self;
        let percent = numeral.value.shifted(2).to_decimal()?;
        let doubt_below = Decimal::from(if LAMBDA.contains(&previous) { 50 } else { 10 });

        if previous == "mttf" {
            Some(format!("`mttf {text}` needs a unit, such as `mttf {text}h`"))
        } else if previous == "rate" {
            Some(format!("`rate {text}` needs a unit, such as `rate {text}/h`"))
        } else if percent == Decimal::from(100) {
            Some(format!("`{text}` could mean 1 % or 100 %; write `1%` or `100%`"))
        } else if percent > Decimal::ZERO && percent < doubt_below {
            Some(format!(
                "`{text}` needs a unit: write `rate {text}/h` for a failure rate, or `{percent}%` for an availability"
            ))
        } else {
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bare_one_is_asked_about() {
        assert!(normalise("a 1 > b 0.9").unwrap_err().contains("1 % or 100 %"));
    }

    #[test]
    fn numbers_may_be_written_as_people_write_them() {
        for (typed, expected) in [
            ("web 99,9% > db2 99,95", "web 99.9% > db2 99.95%"),
            ("(web 1 99.9|web2 99) > 2 of 3 db 3,5 nines", "(web 1 99.9%|web2 99%) > 2 of 3 db 3.5 nines"),
            ("a 99 mttr 1,5h > b mtbf 100h mttr 4h | db2", "a 99% mttr 1.5h > b mtbf 100h mttr 4h | db2"),
            ("a 0.9995 > b 99,95 % > c three nines > d ９９．９", "a 99.95% > b 99.95 % > c 3 nines > d 99.9%"),
            ("lb 99.9% -> web 99 → db 0.9", "lb 99.9%  > web 99% > db 90%"),
            ("a mtbf 1200000 hours mttr 30 minutes", "a mtbf 1200000 h mttr 30 m"),
            ("a mtbf 1 000 000 h mttr 4 hours > b 1 100", "a mtbf 1000000 h mttr 4 h > b 1 100%"),
            ("a mtbf 1'000'000 hrs mttr 1h | b 99,5 percent", "a mtbf 1000000 h mttr 1h | b 99.5 %"),
            ("a down 1h, 2h and 5h within 200h", "a down 1h, 2h, 5h within 200h"),
            ("2 of 3 days mtbf 1,000,000 h mttr 1h", "2 of 3 days mtbf 1000000 h mttr 1h"),
        ] {
            assert_eq!(normalise(typed).as_deref(), Ok(expected));
        }
    }

    #[test]
    fn a_lifetime_without_a_unit_is_asked_about() {
        assert!(normalise("a mttf 50 mttr 1h > b 9%").is_err_and(|fix| fix.contains("`mttf 50h`")));
        assert!(normalise("(b 9% | a rate 0.002)").is_err_and(|fix| fix.contains("`rate 0.002/h`")));
        assert_eq!(normalise("error rate 99% > a mttf 50 h > b rate 2/h").err(), None);
    }

    #[test]
    fn an_ambiguous_duration_is_rejected() {
        assert!(normalise("a mtbf 1,000 h mttr 1h").is_err_and(|question| question.contains("1000 or 1.")));
    }

    #[test]
    fn an_error_is_located_in_the_typed_text() {
        let text = "a 99 > b 99 > & c";
        let typed = TypedDiagram::new(text).expect("unambiguous");
        let error = typed.plain().parse::<Diagram>().expect_err("a stray character");
        assert_eq!(Some(typed.typed_position(error.at.start)), text.find('&'));
    }
}

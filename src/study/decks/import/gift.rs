//! Imports GIFT (Moodle documentation, *GIFT format*), as written by Moodle and by our own export.
//!
//! ```text
//! ::week-3:: What is a quorum? { =A majority  ~One server#Any two of them may disagree.  ####Of all servers. }
//! ```
//!
//! A question with one correct option becomes a multiple-choice card, matching pairs of step and position an ordering
//! card, and a numerical question a numeric card with its tolerance. Any other question with an answer becomes a recall
//! card. Several correct options are an error.

use super::anki::CellCleaner;
use super::spreadsheet::{build_cards, escape_backslashes};
use crate::study::decks::card_draft::{Field, generated_id};
use crate::study::decks::numeric_card::numeric;
use crate::study::decks::{ID_MAX, ImportError, ParsedDeck, Position, slug};

/// Parses GIFT. Returns `None` if the text is in another format.
pub fn parse(text: &str) -> Option<ParsedDeck> {
    let questions = split_questions(text);
    let is_gift =
        |(_, text): &(usize, String)| GiftQuestion::parse(text).is_some_and(|question| question.is_clearly_gift());
    let has_first = questions.first().is_some_and(|(_, text)| GiftQuestion::parse(text).is_some());
    if !has_first || !questions.iter().any(is_gift) {
        return None;
    }
    let mut parsed = ParsedDeck::default();
    let mut used_ids: Vec<String> = Vec::new();
    let rows = questions.into_iter().map(|(line, text)| {
        let position = Position { line, column: 1 };
        let question = GiftQuestion::parse(&text).ok_or("it has no answers in braces, such as `{=right ~wrong}`");
        let row = question.and_then(|question| question.fields(position, &mut used_ids));
        (position, row.map_err(|message| ImportError { position, message: message.to_owned() }))
    });
    let rows = rows.collect();
    build_cards(rows, '\t', &mut parsed);
    Some(parsed)
}

/// Splits the text into questions at blank lines, with the line number of each.
fn split_questions(text: &str) -> Vec<(usize, String)> {
    let mut questions: Vec<(usize, String)> = Vec::new();
    let mut is_open = false;
    for (line, text) in text.lines().enumerate() {
        if text.trim().is_empty() {
            is_open = false;
        } else if !text.starts_with("//") && !text.starts_with("$CATEGORY:") {
            match questions.last_mut().filter(|_| is_open) {
                Some((_, question)) => question.extend(["\n", text]),
                None => questions.push((line + 1, text.to_owned())),
            }
            is_open = true;
        }
    }
    questions
}

/// The raw parts of a GIFT question.
struct GiftQuestion<'a> {
    name: &'a str,
    /// The text format, such as `html`.
    format: &'a str,
    before: &'a str,
    answers: &'a str,
    after: &'a str,
}

impl<'a> GiftQuestion<'a> {
    fn parse(text: &'a str) -> Option<GiftQuestion<'a>> {
        let (name, text) = match text.trim().strip_prefix("::") {
            Some(named) => named.split_at_checked(find_unescaped(named, "::")?)?,
            None => ("", text.trim()),
        };
        let text = text.strip_prefix("::").unwrap_or(text).trim_start();
        let format = text.strip_prefix('[').and_then(|text| text.split_once(']'));
        let format = format.filter(|(format, _)| ["html", "moodle", "plain", "markdown"].contains(format));
        let (format, text) = format.unwrap_or(("", text));
        let start = find_unescaped(text, "{")?;
        let length = find_unescaped(&text[start..], "}")?;
        let (answers, after) = (&text[start + 1..start + length], &text[start + length + 1..]);
        Some(GiftQuestion { name: name.trim(), format, before: &text[..start], answers: answers.trim(), after })
    }

    /// Returns whether the question can only be GIFT, rather than other text with braces.
    fn is_clearly_gift(&self) -> bool {
        self.answers.starts_with(['=', '~', '#']) || true_false(self.answers).is_some() || !self.name.is_empty()
    }

    fn plain_text(&self, text: &str) -> String {
        let text = unescape(text.trim());
        let cleaner = CellCleaner { is_html: self.format == "html", ..CellCleaner::default() };
        escape_backslashes(if cleaner.is_html { cleaner.clean(&text) } else { text }, false)
    }

    /// Converts the question to card fields. Its name becomes the card id, unless already taken.
    fn fields(&self, position: Position, used_ids: &mut Vec<String>) -> Result<Vec<Field>, &'static str> {
        let gap = if self.after.trim().is_empty() { "" } else { " _____ " };
        let prompt = self.plain_text(self.before) + gap + &self.plain_text(self.after);
        let (answers, general) = match find_unescaped(self.answers, "####") {
            Some(at) => (self.answers[..at].trim(), &self.answers[at + 4..]),
            None => (self.answers, ""),
        };
        let mut fields = Vec::new();
        let mut add = |name, n, text: String| fields.push(Field { name, n, text, position });
        let id = if self.name.is_empty() { generated_id(&prompt) } else { slug(&unescape(self.name), ID_MAX) };
        if !used_ids.contains(&id) && !self.name.is_empty() {
            add("id", 0, id.clone());
            used_ids.push(id);
        }
        add("question", 0, prompt);
        if answers.is_empty() {
            add("answer", 0, self.plain_text(general));
            return Ok(fields);
        }
        add("why", 0, self.plain_text(general));
        if let Some((is_true, feedback)) = true_false(answers) {
            let [answer, wrong] = if is_true { ["True", "False"] } else { ["False", "True"] };
            add("answer", 0, answer.to_owned());
            add("wrong #", 1, wrong.to_owned());
            add(
                "why wrong #",
                1,
                self.plain_text(find_unescaped(feedback, "#").map_or(feedback, |at| &feedback[..at])),
            );
            return Ok(fields);
        }
        if let Some(number) = answers.strip_prefix('#') {
            let number = number.trim_start_matches('=').lines().next().unwrap_or_default();
            let number = find_unescaped(number, "#").map_or(number, |at| &number[..at]).trim();
            let (number, tolerance) = number.split_once(':').unwrap_or((number, ""));
            add("answer", 0, number.to_owned());
            // Negative numbers and ranges become recall cards.
            if numeric(number, "count", tolerance).is_ok() {
                add("unit", 0, "count".to_owned());
                add("tolerance", 0, tolerance.to_owned());
            }
            return Ok(fields);
        }
        let options = GiftOption::parse_all(answers);
        if let Some(steps) = steps(&options) {
            steps.into_iter().zip(1..).for_each(|(step, n)| add("step #", n, self.plain_text(step)));
            return Ok(fields);
        }
        let (correct, wrong): (Vec<&GiftOption>, Vec<&GiftOption>) = options.iter().partition(|option| option.is_right);
        if correct.len() > 1 && !wrong.is_empty() || options.iter().any(|option| option.has_partial_credit) {
            return Err("it has several right answers; ask about one of them");
        }
        // Without distractors, several correct answers are synonyms or matching pairs.
        let correct: Vec<String> =
            correct.into_iter().map(|option| self.plain_text(option.text).replace(" -> ", ": ")).collect();
        add("answer", 0, correct.join("\n"));
        for (option, n) in wrong.into_iter().zip(1..) {
            add("wrong #", n, self.plain_text(option.text));
            add("why wrong #", n, self.plain_text(option.feedback));
        }
        Ok(fields)
    }
}

/// One option in a GIFT answer block.
struct GiftOption<'a> {
    text: &'a str,
    feedback: &'a str,
    is_right: bool,
    has_partial_credit: bool,
}

impl<'a> GiftOption<'a> {
    /// Parses an answer block, in which each option starts with `=` or `~`.
    fn parse_all(mut answers: &'a str) -> Vec<GiftOption<'a>> {
        let mut options = Vec::new();
        while let Some(marker) = answers.chars().next() {
            let rest = &answers[marker.len_utf8()..];
            let end = [find_unescaped(rest, "="), find_unescaped(rest, "~")]
                .into_iter()
                .flatten()
                .min()
                .unwrap_or(rest.len());
            let (text, feedback) = match find_unescaped(&rest[..end], "#") {
                Some(at) => (&rest[..at], &rest[at + 1..end]),
                None => (&rest[..end], ""),
            };
            // `~%50%text` gives partial credit.
            let weighted = text.trim_start().strip_prefix('%').and_then(|text| text.split_once('%'));
            let (weight, text) = weighted.unwrap_or((if marker == '=' { "100" } else { "" }, text));
            let is_right = weight == "100";
            let has_partial_credit = !is_right && weight.starts_with(|digit: char| ('1'..='9').contains(&digit));
            options.push(GiftOption { text, feedback, is_right, has_partial_credit });
            answers = &rest[end..];
        }
        options
    }
}

/// Extracts ordered steps from `text -> position` pairs, as our export writes them.
fn steps<'a>(options: &[GiftOption<'a>]) -> Option<Vec<&'a str>> {
    let pair = |option: &GiftOption<'a>| option.text.rsplit_once("->").map(|(step, position)| (position.trim(), step));
    let pairs: Vec<(&str, &str)> = options.iter().map(pair).collect::<Option<_>>()?;
    let step = |n: usize| pairs.iter().find(|(position, _)| *position == n.to_string()).map(|(_, step)| *step);
    (1..=pairs.len()).map(step).collect::<Option<Vec<_>>>().filter(|steps| steps.len() > 2)
}

/// Parses a true/false answer block into its value and feedback.
fn true_false(answers: &str) -> Option<(bool, &str)> {
    let (word, feedback) = answers.split_once('#').unwrap_or((answers, ""));
    match word.trim().to_ascii_uppercase().as_str() {
        "T" | "TRUE" => Some((true, feedback)),
        "F" | "FALSE" => Some((false, feedback)),
        _ => None,
    }
}

/// Finds the first occurrence of `marker` that is not escaped by a backslash.
fn find_unescaped(text: &str, marker: &str) -> Option<usize> {
    let mut is_escaped = false;
    text.char_indices().find_map(|(at, c)| {
        let is_match = !is_escaped && text[at..].starts_with(marker);
        is_escaped = c == '\\' && !is_escaped;
        is_match.then_some(at)
    })
}

/// Resolves GIFT's backslash escapes.
fn unescape(text: &str) -> String {
    let mut plain = String::new();
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        match chars.peek().filter(|_| c == '\\') {
            Some('n') => plain.push('\n'),
            Some(&marker) if "~=#{}:\\".contains(marker) => plain.push(marker),
            _ => {
                plain.push(c);
                continue;
            }
        }
        chars.next();
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::csv;
    use expect_test::expect;

    #[test]
    fn every_question_type_is_imported() {
        let parsed = parse(
            r"// A comment
$CATEGORY: $course$/week 3

::lease::[html]<p>What is a <b>lease</b>?</p> {
  =<p>A lock that ends</p>
  ~<p>A lock</p>#<p>It may stay for ever.</p>
  ####<p>Its holder asks again in time.</p>
}

Is 2 \= 1 + 1? {TRUE}

How many of five? {#3:0.5}

The order? {=ask -> 1 =answer -> 3 =think -> 2}

A leader {~waits =sends} heartbeats.

Who leads? {=the leader =the primary}

Why? {}

Which? {~%50%a ~%50%b ~c}
",
        );
        let parsed = parsed.expect("it is GIFT");
        expect![[r#"
            id,question,answer,why,wrong 1,why wrong 1,step 1,step 2,step 3,unit,tolerance
            lease,What is a lease?,A lock that ends,Its holder asks again in time.,A lock,It may stay for ever.,,,,,
            q-73bkdtm,Is 2 = 1 + 1?,True,,False,,,,,,
            q-6j9zpps,How many of five?,3,,,,,,,count,0.5
            q-jr1n5d4,The order?,,,,,ask,think,answer,,
            q-fmk0q14,A leader _____ heartbeats.,sends,,waits,,,,,,
            q-tzbmrj1,Who leads?,"the leader
            the primary",,,,,,,,
        "#]]
        .assert_eq(&csv::write(&parsed.cards));
        let errors: Vec<String> = parsed.errors.iter().map(ImportError::to_string).collect();
        assert_eq!(
            errors,
            [
                "line 20, column 1: it has no answer; write one",
                "line 22, column 1: it has several right answers; ask about one of them",
            ]
        );
    }

    #[test]
    fn other_formats_are_not_detected_as_gift() {
        for text in ["", "question,answer\nWhat is {}?,x", "What does { } mean?\tA block", "a\nb"] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}

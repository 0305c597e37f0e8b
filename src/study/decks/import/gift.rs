//! Imports GIFT (Moodle documentation, *GIFT format*), as written by Moodle and by our own export.
//!
//! ```text
//! ::week-3:: What is a quorum? { =A majority  ~One server#Any two of them may disagree.  ####Of all servers. }
//! ```
//!
//! A question with one correct option becomes a multiple-choice card, matching pairs of step and position an ordering
//! card, and a numerical question a numeric card with its tolerance. Any other question with an answer becomes a recall
//! card. Several correct options are an error.

use super::anki::Words;
use super::spreadsheet::{finish, literal};
use crate::study::decks::card_draft::{Field, id_of};
use crate::study::decks::numeric_card::numeric;
use crate::study::decks::{Fault, ID_MAX, Place, Read, slug};

/// Parses GIFT. Returns `None` if the text is in another format.
pub fn read(text: &str) -> Option<Read> {
    let questions = questions(text);
    let is_sure = |(_, text): &(usize, String)| Question::of(text).is_some_and(|question| question.is_sure());
    let has_first = questions.first().is_some_and(|(_, text)| Question::of(text).is_some());
    if !has_first || !questions.iter().any(is_sure) {
        return None;
    }
    let mut read = Read::default();
    let mut names: Vec<String> = Vec::new();
    let rows = questions.into_iter().map(|(line, text)| {
        let place = Place { line, column: 1 };
        let question = Question::of(&text).ok_or("it has no answers in braces, such as `{=right ~wrong}`");
        let row = question.and_then(|question| question.fields(place, &mut names));
        (place, row.map_err(|message| Fault { place, what: message.to_owned() }))
    });
    let rows = rows.collect();
    finish(rows, '\t', &mut read);
    Some(read)
}

/// Splits the text into questions at blank lines, with the line number of each.
fn questions(text: &str) -> Vec<(usize, String)> {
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
struct Question<'a> {
    name: &'a str,
    /// The text format, such as `html`.
    form: &'a str,
    before: &'a str,
    answers: &'a str,
    after: &'a str,
}

impl<'a> Question<'a> {
    fn of(text: &'a str) -> Option<Question<'a>> {
        let (name, text) = match text.trim().strip_prefix("::") {
            Some(named) => named.split_at_checked(find(named, "::")?)?,
            None => ("", text.trim()),
        };
        let text = text.strip_prefix("::").unwrap_or(text).trim_start();
        let form = text.strip_prefix('[').and_then(|text| text.split_once(']'));
        let form = form.filter(|(form, _)| ["html", "moodle", "plain", "markdown"].contains(form));
        let (form, text) = form.unwrap_or(("", text));
        let start = find(text, "{")?;
        let length = find(&text[start..], "}")?;
        let (answers, after) = (&text[start + 1..start + length], &text[start + length + 1..]);
        Some(Question { name: name.trim(), form, before: &text[..start], answers: answers.trim(), after })
    }

    /// Returns whether the question can only be GIFT, rather than other text with braces.
    fn is_sure(&self) -> bool {
        self.answers.starts_with(['=', '~', '#']) || truth(self.answers).is_some() || !self.name.is_empty()
    }

    fn plain_text(&self, text: &str) -> String {
        let text = unescaped(text.trim());
        let words = Words { is_html: self.form == "html", ..Words::default() };
        literal(if words.is_html { words.of(&text) } else { text }, false)
    }

    /// Converts the question to card fields. Its name becomes the card id, unless already taken.
    fn fields(&self, place: Place, names: &mut Vec<String>) -> Result<Vec<Field>, &'static str> {
        let gap = if self.after.trim().is_empty() { "" } else { " _____ " };
        let prompt = self.plain_text(self.before) + gap + &self.plain_text(self.after);
        let (answers, general) = match find(self.answers, "####") {
            Some(at) => (self.answers[..at].trim(), &self.answers[at + 4..]),
            None => (self.answers, ""),
        };
        let mut fields = Vec::new();
        let mut add = |name, n, text: String| fields.push(Field { name, n, text, place });
        let id = if self.name.is_empty() { id_of(&prompt) } else { slug(&unescaped(self.name), ID_MAX) };
        if !names.contains(&id) && !self.name.is_empty() {
            add("id", 0, id.clone());
            names.push(id);
        }
        add("question", 0, prompt);
        if answers.is_empty() {
            add("answer", 0, self.plain_text(general));
            return Ok(fields);
        }
        add("why", 0, self.plain_text(general));
        if let Some((is_true, feedback)) = truth(answers) {
            let [answer, wrong] = if is_true { ["True", "False"] } else { ["False", "True"] };
            add("answer", 0, answer.to_owned());
            add("wrong #", 1, wrong.to_owned());
            add("why wrong #", 1, self.plain_text(find(feedback, "#").map_or(feedback, |at| &feedback[..at])));
            return Ok(fields);
        }
        if let Some(number) = answers.strip_prefix('#') {
            let number = number.trim_start_matches('=').lines().next().unwrap_or_default();
            let number = find(number, "#").map_or(number, |at| &number[..at]).trim();
            let (number, tolerance) = number.split_once(':').unwrap_or((number, ""));
            add("answer", 0, number.to_owned());
            // Negative numbers and ranges become recall cards.
            if numeric(number, "count", tolerance).is_ok() {
                add("unit", 0, "count".to_owned());
                add("tolerance", 0, tolerance.to_owned());
            }
            return Ok(fields);
        }
        let parts = Part::all(answers);
        if let Some(steps) = steps(&parts) {
            steps.into_iter().zip(1..).for_each(|(step, n)| add("step #", n, self.plain_text(step)));
            return Ok(fields);
        }
        let (right, wrong): (Vec<&Part>, Vec<&Part>) = parts.iter().partition(|part| part.is_right);
        if right.len() > 1 && !wrong.is_empty() || parts.iter().any(|part| part.is_partly_right) {
            return Err("it has several right answers; ask about one of them");
        }
        // Without distractors, several correct answers are synonyms or matching pairs.
        let right: Vec<String> =
            right.into_iter().map(|part| self.plain_text(part.text).replace(" -> ", ": ")).collect();
        add("answer", 0, right.join("\n"));
        for (part, n) in wrong.into_iter().zip(1..) {
            add("wrong #", n, self.plain_text(part.text));
            add("why wrong #", n, self.plain_text(part.feedback));
        }
        Ok(fields)
    }
}

/// One option in a GIFT answer block.
struct Part<'a> {
    text: &'a str,
    feedback: &'a str,
    is_right: bool,
    is_partly_right: bool,
}

impl<'a> Part<'a> {
    /// Parses an answer block, in which each option starts with `=` or `~`.
    fn all(mut answers: &'a str) -> Vec<Part<'a>> {
        let mut parts = Vec::new();
        while let Some(sign) = answers.chars().next() {
            let rest = &answers[sign.len_utf8()..];
            let end = [find(rest, "="), find(rest, "~")].into_iter().flatten().min().unwrap_or(rest.len());
            let (text, feedback) = match find(&rest[..end], "#") {
                Some(at) => (&rest[..at], &rest[at + 1..end]),
                None => (&rest[..end], ""),
            };
            // `~%50%text` gives partial credit.
            let weighed = text.trim_start().strip_prefix('%').and_then(|text| text.split_once('%'));
            let (weight, text) = weighed.unwrap_or((if sign == '=' { "100" } else { "" }, text));
            let is_right = weight == "100";
            let is_partly_right = !is_right && weight.starts_with(|digit: char| ('1'..='9').contains(&digit));
            parts.push(Part { text, feedback, is_right, is_partly_right });
            answers = &rest[end..];
        }
        parts
    }
}

/// Extracts ordered steps from `text -> position` pairs, as our export writes them.
fn steps<'a>(parts: &[Part<'a>]) -> Option<Vec<&'a str>> {
    let pair = |part: &Part<'a>| part.text.rsplit_once("->").map(|(step, place)| (place.trim(), step));
    let pairs: Vec<(&str, &str)> = parts.iter().map(pair).collect::<Option<_>>()?;
    let step = |n: usize| pairs.iter().find(|(place, _)| *place == n.to_string()).map(|(_, step)| *step);
    (1..=pairs.len()).map(step).collect::<Option<Vec<_>>>().filter(|steps| steps.len() > 2)
}

/// Parses a true/false answer block into its value and feedback.
fn truth(answers: &str) -> Option<(bool, &str)> {
    let (word, feedback) = answers.split_once('#').unwrap_or((answers, ""));
    match word.trim().to_ascii_uppercase().as_str() {
        "T" | "TRUE" => Some((true, feedback)),
        "F" | "FALSE" => Some((false, feedback)),
        _ => None,
    }
}

/// Finds the first occurrence of `marker` that is not escaped by a backslash.
fn find(text: &str, sign: &str) -> Option<usize> {
    let mut is_escaped = false;
    text.char_indices().find_map(|(at, letter)| {
        let is_it = !is_escaped && text[at..].starts_with(sign);
        is_escaped = letter == '\\' && !is_escaped;
        is_it.then_some(at)
    })
}

/// Resolves GIFT's backslash escapes.
fn unescaped(text: &str) -> String {
    let mut plain = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letters.peek().filter(|_| letter == '\\') {
            Some('n') => plain.push('\n'),
            Some(&sign) if "~=#{}:\\".contains(sign) => plain.push(sign),
            _ => {
                plain.push(letter);
                continue;
            }
        }
        letters.next();
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::csv;
    use expect_test::expect;

    #[test]
    fn questions_of_every_kind_are_cards() {
        let read = read(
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
        let read = read.expect("it is GIFT");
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
        .assert_eq(&csv::write(&read.cards));
        let faults: Vec<String> = read.faults.iter().map(Fault::to_string).collect();
        assert_eq!(
            faults,
            [
                "line 20, column 1: it has no answer; write one",
                "line 22, column 1: it has several right answers; ask about one of them",
            ]
        );
    }

    #[test]
    fn other_texts_are_none() {
        for text in ["", "question,answer\nWhat is {}?,x", "What does { } mean?\tA block", "a\nb"] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}

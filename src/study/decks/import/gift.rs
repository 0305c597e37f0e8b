//! Imports GIFT (Moodle documentation, *GIFT format*), as written by Moodle and by our own export.
//!
//! ```text
//! ::week-3:: What is a quorum? { =A majority  ~One server#Any two of them may disagree.  ####Of all servers. }
//! ```
//!
//! A question with one correct option becomes a multiple-choice card, matching pairs of step and position an ordering
//! card, and a numerical question a numeric card with its tolerance. Any other question with an answer becomes a recall
//! card, including one with several correct options. Partial credit counts as wrong, unless no option earns more.

use super::anki::CellCleaner;
use super::spreadsheet::{build_cards, escape_backslashes};
use crate::study::decks::answer_position::{self, ANSWER_POSITION};
use crate::study::decks::card_draft::{Field, N_STEPS, generated_id};
use crate::study::decks::numeric_card::numeric;
use crate::study::decks::{ID_MAX, ImportError, ParsedDeck, Position, slug};

/// Parses GIFT. Returns `None` if the text is in another format.
pub fn parse(text: &str) -> Option<ParsedDeck> {
    let questions = split_questions(text);
    let is_gift =
        |(_, text): &(usize, String)| GiftQuestion::parse(text).is_some_and(|question| question.is_clearly_gift());
    let has_first =
        questions.first().is_some_and(|(_, text)| is_description(text) || GiftQuestion::parse(text).is_some());
    if !has_first || !questions.iter().any(is_gift) {
        return None;
    }
    let mut parsed = ParsedDeck::default();
    let mut used_ids: Vec<String> = Vec::new();
    let cleaner = CellCleaner { is_html: true, ..CellCleaner::default() };
    let (descriptions, questions): (Vec<_>, Vec<_>) = questions.into_iter().partition(|(_, text)| is_description(text));
    let rows = questions.into_iter().map(|(line, text)| {
        let position = Position { line, column: 1 };
        let question = GiftQuestion::parse(&text).ok_or("it has no answers in braces, such as `{=right ~wrong}`");
        let row = question.map(|question| question.fields(position, &mut used_ids, &cleaner));
        (position, row.map_err(|message| ImportError { position, message: message.to_owned() }))
    });
    let rows = rows.collect();
    // As in comma-separated files, numbers have a decimal point.
    build_cards(rows, ',', &mut parsed);
    parsed.notes.extend(cleaner.note());
    if !descriptions.is_empty() {
        let lines: Vec<String> = descriptions.iter().map(|(line, _)| line.to_string()).collect();
        parsed
            .notes
            .push(format!("Descriptions have no answers in braces and were left out: line {}.", lines.join(", ")));
    }
    Some(parsed)
}

/// Returns whether an item is a description: a named text without an answer block.
fn is_description(text: &str) -> bool {
    text.starts_with("::") && find_unescaped(text, "{").is_none()
}

/// Splits off a leading format marker, such as `[html]`.
fn split_format(text: &str) -> Option<(&str, &str)> {
    let marked = text.trim_start().strip_prefix('[')?.split_once(']');
    marked.filter(|(format, _)| ["html", "moodle", "plain", "markdown"].contains(format))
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
        let (format, text) = split_format(text).unwrap_or(("", text));
        let start = find_unescaped(text, "{")?;
        let length = find_unescaped(&text[start..], "}")?;
        let answers = &text[start + 1..start + length];
        let after = &text[start + length + 1..];
        Some(GiftQuestion { name: name.trim(), format, before: &text[..start], answers: answers.trim(), after })
    }

    /// Returns whether the question can only be GIFT, rather than other text with braces.
    fn is_clearly_gift(&self) -> bool {
        self.answers.starts_with(['=', '~', '#']) || true_false(self.answers).is_some() || !self.name.is_empty()
    }

    /// Converts a text to plain text. It has the question's format, unless it has a marker of its own.
    fn plain_text(&self, text: &str, cleaner: &CellCleaner) -> String {
        let (format, text) = split_format(text).unwrap_or((self.format, text));
        let text = unescape(text.trim());
        escape_backslashes(if format == "html" { cleaner.clean(&text).trim().to_owned() } else { text }, false)
    }

    /// Converts the question to card fields. Its name becomes the card id, unless already taken.
    fn fields(&self, position: Position, used_ids: &mut Vec<String>, cleaner: &CellCleaner) -> Vec<Field> {
        let plain = |text: &str| self.plain_text(text, cleaner);
        let gap = if self.after.trim().is_empty() { "" } else { " _____ " };
        let prompt = plain(self.before) + gap + &plain(self.after);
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
        if answers.is_empty() {
            add("question", 0, prompt);
            add("answer", 0, plain(general));
            return fields;
        }
        let number = answers.strip_prefix('#');
        let options = GiftOption::parse_all(number.unwrap_or(answers));
        let top_weight = options.iter().map(|option| option.weight).max().unwrap_or_default();
        let has_choices = number.is_none() && options.iter().any(|option| option.is_choice);
        // Where no choice earns full marks, the student has to tick all that earn some.
        let weight_min = if has_choices && top_weight < 100 { 1 } else { top_weight.max(1) };
        let (correct, wrong): (Vec<&GiftOption>, Vec<&GiftOption>) =
            options.iter().partition(|option| option.weight >= weight_min);
        let is_multiple = has_choices && correct.len() > 1;
        let listed = options.iter().filter(|_| is_multiple).map(|option| format!("\n• {}", plain(option.text)));
        add("question", 0, prompt + &listed.collect::<String>());
        if let Some((is_true, feedback)) = true_false(answers) {
            let [answer, wrong] = if is_true { ["True", "False"] } else { ["False", "True"] };
            add("why", 0, plain(general));
            add("answer", 0, answer.to_owned());
            add("wrong #", 1, wrong.to_owned());
            add("why wrong #", 1, plain(find_unescaped(feedback, "#").map_or(feedback, |at| &feedback[..at])));
            return fields;
        }
        let praise = correct.first().map_or("", |option| option.feedback);
        add("why", 0, plain(if general.trim().is_empty() { praise } else { general }));
        if number.is_some() {
            let number = correct.first().map_or("", |option| option.text.trim());
            let (number, tolerance) = number.split_once(':').unwrap_or((number, ""));
            add("answer", 0, number.to_owned());
            // Negative numbers and ranges become recall cards.
            if numeric(number, "count", tolerance).is_ok() {
                add("unit", 0, "count".to_owned());
                add("tolerance", 0, tolerance.to_owned());
            }
        } else if let Some(steps) = steps(&options) {
            steps.into_iter().zip(1..).for_each(|(step, n)| add("step #", n, plain(step)));
        } else {
            let answer = |option: &GiftOption| match option.text.split_once(" -> ").filter(|_| !has_choices) {
                // A pair without a left side is a distractor in a matching question.
                Some((left, right)) => (!left.trim().is_empty()).then(|| format!("{}: {}", plain(left), plain(right))),
                None => Some(plain(option.text)),
            };
            add("answer", 0, correct.into_iter().filter_map(answer).collect::<Vec<_>>().join("\n"));
            let texts: Vec<String> = options.iter().map(|option| plain(option.text)).collect();
            let correct_index = options.iter().position(|option| option.weight >= weight_min);
            if let Some(text) = answer_position::from_options(&texts, correct_index) {
                add(ANSWER_POSITION, 0, text);
            }
            for (option, n) in wrong.into_iter().filter(|_| has_choices && !is_multiple).zip(1..) {
                add("wrong #", n, plain(option.text));
                add("why wrong #", n, plain(option.feedback));
            }
        }
        fields
    }
}

/// One option in a GIFT answer block.
struct GiftOption<'a> {
    text: &'a str,
    feedback: &'a str,
    /// Whether it starts with `~`, which makes the question multiple choice.
    is_choice: bool,
    /// The marks that it earns, in whole per cent. A penalty counts as 0.
    weight: u8,
}

impl<'a> GiftOption<'a> {
    /// Parses an answer block, in which each option starts with `=` or `~`. A sole answer needs no marker.
    fn parse_all(answers: &'a str) -> Vec<GiftOption<'a>> {
        let mut options = Vec::new();
        let mut answers = answers.trim_start();
        while !answers.is_empty() {
            let is_choice = answers.starts_with('~');
            let rest = answers.strip_prefix(['=', '~']).unwrap_or(answers);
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
            let (weight, text) = weighted.unwrap_or((if is_choice { "0" } else { "100" }, text));
            let weight = weight.split('.').next().and_then(|whole| whole.parse().ok()).unwrap_or(0);
            options.push(GiftOption { text, feedback, is_choice, weight });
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
    (1..=pairs.len()).map(step).collect::<Option<Vec<_>>>().filter(|steps| N_STEPS.contains(&steps.len()))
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
        assert_eq!(errors, ["line 20, column 1: this question has no answer; add one"]);
    }

    #[test]
    fn a_moodle_export_loses_no_question() {
        let text = include_str!("../../../../tests/samples/moodle-export.gift");
        let parsed = crate::study::decks::parse("quiz.txt", text, Default::default()).expect("it is unambiguous");
        assert_eq!(parsed.errors, []);
        expect![[r#"
            id,question,answer,why,wrong 1,why wrong 1,wrong 2,unit,tolerance
            majority,How many of five servers are a majority?,3,More than half.,,,,count,0
            pi,What is pi?,3.142,To three decimals.,,,,count,0.001
            frost,What is 2 - 7?,-5,,,,,,
            lease,What is a lease?,A lock that expires,Its holder renews it.,A lock,It may be held for ever.,A log,,
            consensus,"Which are consensus protocols?
            • Raft
            • Paxos
            • Gossip","Raft
            Paxos",,,,,,
            leader,Who accepts writes?,the leader,,,,,,
            clocks,Clocks never drift.,False,,True,Quartz drifts.,,,
            systems,Match each system with its protocol.,"etcd: Raft
            ZooKeeper: Zab",,,,,,
            essay,Why replicate?,To survive failures.,,,,,,
        "#]]
        .assert_eq(&csv::write(&parsed.cards));
        assert_eq!(
            parsed.notes,
            [
                "A picture or sound was left out: cards here have texts only.",
                "Descriptions have no answers in braces and were left out: line 6."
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

//! Recognises what starts a question or an answer: `Q:`, `Question 3.`, `Ans:`, a number, or a verb such as "Explain".

/// The verbs with which an exam asks, without a question mark.
const QUESTION_VERBS: [&str; 6] = ["compare", "define", "describe", "discuss", "explain", "outline"];
/// What stands between a term and its definition, on one line.
const DEFINITION_SEPARATORS: [&str; 9] = ["? ", ": ", " = ", " -> ", " => ", " → ", " - ", " – ", " — "];
/// A longer text before such a separator is a sentence.
const TERM_LEN_MAX: usize = 50;
/// Emphasis that Markdown has not recognised, as in `**Q:**Why`.
const EMPHASIS: [char; 2] = ['*', '_'];

/// Returns the text after a question's label.
pub fn after_question_label(text: &str) -> Option<&str> {
    after_label(text, &["Question", "Ques", "Q"])
}

/// Returns the text after an answer's label.
pub fn after_answer_label(text: &str) -> Option<&str> {
    after_label(text, &["Answer", "Ans", "Solution", "A"])
}

/// Returns the text after the label that names the right option.
pub fn after_key_label(text: &str) -> Option<&str> {
    after_label(text, &["Correct"]).or_else(|| after_answer_label(text.strip_prefix("Correct ").unwrap_or(text)))
}

/// Returns whether a line stands above the numbered answers to all questions.
pub fn is_answer_key_title(text: &str) -> bool {
    ["answers", "answer key", "solutions"].iter().any(|title| title.eq_ignore_ascii_case(text.trim_end_matches(':')))
}

fn after_label<'a>(text: &'a str, names: &[&str]) -> Option<&'a str> {
    let text = text.trim_start_matches(EMPHASIS);
    let (word, rest) = text.split_at(text.find(|letter: char| !letter.is_ascii_alphabetic()).unwrap_or(text.len()));
    let name = names.iter().find(|name| name.eq_ignore_ascii_case(word))?;
    let is_letter = name.len() == 1;

    let numbered = rest.trim_start_matches([' ', '.', '#']);
    let has_number = numbered.starts_with(|first: char| first.is_ascii_digit()) && !rest.starts_with(". ");
    let rest = if has_number { numbered.trim_start_matches(|digit: char| digit.is_ascii_digit()) } else { rest };
    let rest = rest.trim_start_matches(EMPHASIS);

    if let Some(after) = rest.trim_start().strip_prefix(':').filter(|after| !after.starts_with(':')) {
        let after = after.strip_prefix("- ").unwrap_or(after);
        return Some(after.trim_start_matches(EMPHASIS).trim_start());
    }

    // In lower case, "a." numbers a list.
    if !word.starts_with(char::is_uppercase) {
        return None;
    }
    let after_dash = || rest.trim_start().strip_prefix('-').filter(|_| has_number || !is_letter);
    if let Some(after) = rest.strip_prefix(['.', ')']).or_else(after_dash) {
        let after = after.trim_start_matches(EMPHASIS);
        return (after.is_empty() || after.starts_with(' ')).then(|| after.trim_start());
    }

    let stands_alone = rest.is_empty() && (has_number || !is_letter);
    let precedes_question = has_number && rest.starts_with(' ') && is_asking(rest.trim_start());
    (stands_alone || precedes_question).then(|| rest.trim_start())
}

/// Splits `3. Why?` or `3) Why?` into the number and the rest.
pub fn split_number(text: &str) -> Option<(u32, &str)> {
    let (number, rest) = text.split_once(['.', ')'])?;
    let number = number.parse().ok()?;
    rest.starts_with(char::is_whitespace).then(|| (number, rest.trim_start()))
}

/// Returns whether a text is worded as a question.
pub fn is_asking(text: &str) -> bool {
    let starts_with_verb =
        |(first, _): (&str, &str)| QUESTION_VERBS.iter().any(|verb| verb.eq_ignore_ascii_case(first));
    text.ends_with(['?', '？']) || text.split_once(' ').is_some_and(starts_with_verb)
}

/// Splits Obsidian's `question::answer`. Two colons in code or in a formula separate nothing.
pub fn split_inline_card(text: &str) -> Option<(&str, &str)> {
    let is_outside = |at: &usize| ['`', '$'].iter().all(|mark| text[..*at].matches(*mark).count().is_multiple_of(2));
    let at = text.match_indices("::").map(|(at, _)| at).find(is_outside)?;

    let (question, answer) = (text[..at].trim(), text[at..].trim_start_matches(':').trim());
    (!question.is_empty() && !question.contains("{{")).then_some((question, answer))
}

/// Splits `Lease: a lock that ends` or `Why replicate? To survive.` at its first separator.
pub fn split_definition(text: &str) -> Option<(&str, &str)> {
    let splits = DEFINITION_SEPARATORS.iter().filter_map(|separator| Some((text.find(separator)?, *separator)));
    let (at, separator) = splits.min()?;

    let is_question = separator.starts_with('?');
    let term = &text[..at + usize::from(is_question)];
    (is_question || (1..=TERM_LEN_MAX).contains(&term.len())).then(|| (term, text[at + separator.len()..].trim()))
}

/// Splits a line that has the answer's label after the question.
pub fn split_at_answer_label(text: &str) -> Option<(&str, &str)> {
    let mut ends = text.match_indices(['?', '.']).map(|(at, _)| at + 1);
    ends.find_map(|end| {
        let rest = text[end..].strip_prefix(' ')?.trim_start();
        let has_colon = rest.split(' ').next()?.ends_with(':');
        Some((&text[..end], after_answer_label(rest).filter(|_| has_colon)?))
    })
}

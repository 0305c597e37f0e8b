//! Recognises what starts a question or an answer: `Q:`, `Question 3.`, `Ans:`, a number, or a verb such as "Explain".

/// The verbs with which an exam asks, without a question mark.
const QUESTION_VERBS: [&str; 6] = ["compare", "define", "describe", "discuss", "explain", "outline"];
/// Emphasis that Markdown has not recognised, as in `**Q:**Why`.
const EMPHASIS: [char; 2] = ['*', '_'];

/// Returns the text after a question's label.
pub fn after_question_label(text: &str) -> Option<&str> {
    after_label(text, &["Question", "Ques", "Q"])
}

/// Returns the text after an answer's label.
pub fn after_answer_label(text: &str) -> Option<&str> {
    after_label(text, &["Answer", "Ans", "A"])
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
    if let Some(after) = rest.strip_prefix(['.', ')']).or_else(|| rest.strip_prefix(" -").filter(|_| has_number)) {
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

/// Splits a line that has the answer's label after the question.
pub fn split_at_answer_label(text: &str) -> Option<(&str, &str)> {
    let mut ends = text.match_indices(['?', '.']).map(|(at, _)| at + 1);
    ends.find_map(|end| {
        let rest = text[end..].strip_prefix(' ')?.trim_start();
        let has_colon = rest.split(' ').next()?.ends_with(':');
        Some((&text[..end], after_answer_label(rest).filter(|_| has_colon)?))
    })
}

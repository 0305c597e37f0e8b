//! Finds the question in a card's prompt, keeps its formulas on one line, and links its glossary term. Pure.

use faultline_platform::content::{Inline, Target, Term};
use faultline_study::points::sentences;

/// About as much of a formula as fits a line on a phone.
const FORMULA_CHARS_MAX: usize = 16;

const OPERATORS: [char; 8] = ['=', '<', '>', '≤', '≥', '+', '−', '×'];

/// Splits a prompt into the situation, which may be empty, and its last sentence.
pub fn setup_and_question(prompt: &[Inline]) -> (Vec<Inline>, Vec<Inline>) {
    let mut sentences = sentences(prompt);
    let question = sentences.pop().unwrap_or_default();
    (sentences.concat(), question)
}

/// Replaces the spaces around operators with non-breaking ones, so that `R = W = 2` is not split across lines. A
/// long formula can still break before an operator.
pub fn bind_formulas(mut text: Vec<Inline>) -> Vec<Inline> {
    for part in &mut text {
        if let Inline::Text(words) = part {
            *words = bind_operators(words);
        }
    }
    text
}

fn bind_operators(words: &str) -> String {
    let mut bound = String::new();
    let mut unbroken_len = 0;
    let mut is_after_operator = false;
    for (index, word) in words.split(' ').enumerate() {
        let is_operator = word.strip_prefix(OPERATORS) == Some("");
        let extends_short_formula = is_operator && unbroken_len < FORMULA_CHARS_MAX;
        let is_bound = is_after_operator || extends_short_formula || word.starts_with('%');

        if index > 0 {
            bound.push(if is_bound { '\u{a0}' } else { ' ' });
        }
        bound += word;

        unbroken_len = if is_bound { unbroken_len + word.len() } else { word.len() };
        is_after_operator = is_operator;
    }
    bound
}

/// Links the first mention of `term` in an explanation, or appends the term if it is not mentioned.
pub fn with_term(why: Vec<Inline>, term: Option<&Term>) -> Vec<Inline> {
    let Some(term) = term else { return why };
    let is_linked = why.iter().any(|part| matches!(part, Inline::Link(Target::Term(id), _) if *id == term.id));
    if is_linked {
        return why;
    }

    let words = |words: &str| Inline::Text(words.to_owned());
    let link = |text: &str| Inline::Link(Target::Term(term.id.clone()), vec![words(text)]);
    let name = term.title.split(" (").next().unwrap_or_default().to_ascii_lowercase();
    for (index, part) in why.iter().enumerate() {
        if let Inline::Text(text) = part
            && let Some((start, end)) = find_word(text, &name)
        {
            let linked = [words(&text[..start]), link(&text[start..end]), words(&text[end..])];
            return [&why[..index], &linked[..], &why[index + 1..]].concat();
        }
    }

    let key_term = [words(" Key term: "), link(&term.title), words(".")];
    [&why[..], &key_term[..]].concat()
}

/// Returns the byte range of the lower-case `name` or its plural, as whole words.
fn find_word(text: &str, name: &str) -> Option<(usize, usize)> {
    let text = text.to_ascii_lowercase();
    let is_in_word = |c: char| c.is_ascii_alphanumeric() || c == '-';
    text.match_indices(name).find_map(|(start, _)| {
        let end = start + name.len() + usize::from(text[start + name.len()..].starts_with('s'));
        (!text[..start].ends_with(is_in_word) && !text[end..].starts_with(is_in_word)).then_some((start, end))
    })
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::{self, TextBundle, plain};

    use super::*;

    fn text(source: &str) -> Vec<Inline> {
        vec![Inline::Text(source.to_owned())]
    }

    #[test]
    fn a_short_formula_stays_on_one_line() {
        let bound = |source| plain(&bind_formulas(text(source))).replace('\u{a0}', "~");
        assert_eq!(bound("It has R = W = 2. Is R + W > N at 99 %?"), "It has R~=~W~=~2. Is R~+~W~>~N at 99~%?");
        assert_eq!(bound("0.9999 × 0.9999 × 0.9999 = 0.9997"), "0.9999~×~0.9999~×~0.9999 =~0.9997");
    }

    #[test]
    fn the_question_is_the_last_sentence() {
        for (prompt, setup, question) in [
            (
                "It is up 99.9 % of the time. How long is it down?",
                "It is up 99.9 % of the time. ",
                "How long is it down?",
            ),
            ("Ana is told “done.” Is it safe?", "Ana is told “done.” ", "Is it safe?"),
            ("Name a store, e.g. Redis.", "", "Name a store, e.g. Redis."),
            ("", "", ""),
        ] {
            let parts = setup_and_question(&text(prompt));
            assert_eq!((plain(&parts.0).as_str(), plain(&parts.1).as_str()), (setup, question));
        }
    }

    #[test]
    fn a_term_is_linked_in_place_or_appended() {
        let linked = |why| with_term(text(why), content::terms().iter().find(|term| term.id == "replica"));
        let link = Inline::Link(Target::Term("replica".to_owned()), text("Replicas"));
        assert_eq!(linked("No replication. Replicas lag.")[1], link);
        assert_eq!(plain(&linked("No replication.")), "No replication. Key term: Replica.");
    }

    #[test]
    fn every_card_keeps_its_prompt_and_links_its_term_and_its_section() {
        let bundles = content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts());
        for card in bundles.flat_map(|texts| &texts.cards) {
            let (setup, question) = setup_and_question(&card.prompt);
            assert_eq!(plain(&setup) + &plain(&question), plain(&card.prompt));
            let why = with_term(card.why.clone(), content::terms().iter().find(|term| term.id == card.term));
            let is_link = |part: &Inline| matches!(part, Inline::Link(Target::Term(id), _) if *id == card.term);
            assert!(card.section.is_some(), "`{}` needs a lesson section that covers it", card.id);
            assert!(why.iter().any(is_link), "`{}` needs a glossary `term`", card.id);
        }
    }
}

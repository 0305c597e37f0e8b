//! Imports GIFT (Moodle documentation, *GIFT format*), as written by Moodle and by our own export.
//!
//! ```text
//! ::week-3:: What is a quorum? { =A majority  ~One server#Any two of them may disagree.  ####Of all servers. }
//! ```
//!
//! A question with one correct option becomes a multiple-choice card, and a numerical question a numeric card with its
//! tolerance or range. A matching question that asks for an order, and pairs steps with positions, becomes an ordering
//! card. Any other question with an answer becomes a recall card, including one with several correct options. Partial
//! credit counts as wrong, unless no option earns more.

use std::collections::BTreeSet;

use faultline_platform::content::Unit;

use super::cleaning::Cleaner;
use super::spreadsheet::{build_cards, escape_backslashes};
use crate::decks::answer_position::{self, ANSWER_POSITION};
use crate::decks::card_draft::{Field, N_STEPS, UNNUMBERED};
use crate::decks::numeric_card::numeric;
use crate::decks::{ID_MAX, ImportError, ParsedDeck, Position, slug};
use crate::practice::{Value, answer};

const NO_ANSWERS: &str = "it has no answers in braces, such as `{=right ~wrong}`";
/// The weight of an option that earns full marks.
const FULL_WEIGHT: u8 = 100;
/// The words by which a matching question asks for an order. Without one, its numbers may be counts.
const ORDER_WORDS: [&str; 9] = ["order", "sequence", "step", "steps", "sort", "arrange", "rank", "first", "earliest"];

/// Parses GIFT. Returns `None` if the text is in another format.
pub fn parse(text: &str) -> Option<ParsedDeck> {
    let items = split_questions(text);
    if !is_gift(&items) {
        return None;
    }
    let (descriptions, questions): (Vec<_>, Vec<_>) = items.into_iter().partition(|(_, text)| is_description(text));

    let cleaner = Cleaner::default();
    let mut used_ids = Vec::new();
    let mut unmarked_lines = Vec::new();
    let mut rows = Vec::new();
    for (line, text) in questions {
        let position = Position { line, column: 1 };
        let Some(question) = GiftQuestion::parse(&text) else {
            rows.push((position, Err(ImportError { position, message: NO_ANSWERS.to_owned() })));
            continue;
        };

        question.inspect(&cleaner);
        let fields = question.fields(position, &mut used_ids);
        if question.is_numeric() && fields.iter().all(|field| field.name != "unit") {
            unmarked_lines.push(line.to_string());
        }
        rows.push((position, Ok(fields)));
    }

    let mut parsed = ParsedDeck::default();
    // As in comma-separated files, numbers have a decimal point.
    let separator = ',';
    build_cards(rows, separator, &mut parsed);

    parsed.notes.extend(cleaner.notes("put `[html]` before the question"));
    if !unmarked_lines.is_empty() {
        let lines = unmarked_lines.join(", ");
        parsed.notes.push(format!(
            "Numbers that cannot be marked, such as negative ones, became recall cards, which no exam asks: line {lines}."
        ));
    }
    if !descriptions.is_empty() {
        let lines: Vec<String> = descriptions.iter().map(|(line, _)| line.to_string()).collect();
        let lines = lines.join(", ");
        parsed.notes.push(format!("Descriptions have no answers in braces and were left out: line {lines}."));
    }
    Some(parsed)
}

/// Returns whether the first item can be GIFT, and some item can be nothing else.
fn is_gift(items: &[(usize, String)]) -> bool {
    let Some((_, first)) = items.first() else { return false };
    let starts_as_gift = is_description(first) || GiftQuestion::parse(first).is_some();
    let mut questions = items.iter().filter_map(|(_, text)| GiftQuestion::parse(text));
    starts_as_gift && questions.any(|question| question.is_clearly_gift())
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
    for (number, line) in (1..).zip(text.lines()) {
        if line.trim().is_empty() {
            is_open = false;
            continue;
        }
        if line.starts_with("//") || line.starts_with("$CATEGORY:") {
            continue;
        }

        if is_open && let Some((_, question)) = questions.last_mut() {
            question.extend(["\n", line]);
        } else {
            questions.push((number, line.to_owned()));
        }
        is_open = true;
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

    fn is_numeric(&self) -> bool {
        split_unescaped(self.answers, "####").0.starts_with('#')
    }

    /// Converts a text to plain text. It has the question's format, unless it has a marker of its own.
    fn plain_text(&self, text: &str, cleaner: &Cleaner) -> String {
        let (format, text) = split_format(text).unwrap_or((self.format, text));
        let text = unescape(text.trim());
        escape_backslashes(match format {
            "html" => cleaner.html(&text).trim().to_owned(),
            "plain" => text,
            _ => cleaner.typed(text),
        })
    }

    /// Shows each text to `cleaner` exactly once, for its notes. A card may use a text twice, or not at all.
    fn inspect(&self, cleaner: &Cleaner) {
        let (answers, general_feedback) = split_unescaped(self.answers, "####");
        let options = AnswerBlock::parse(answers).options;
        let option_texts = options.iter().flat_map(|option| [option.text, option.feedback]);
        for text in [self.before, self.after, general_feedback].into_iter().chain(option_texts) {
            self.plain_text(text, cleaner);
        }
    }

    /// Converts the question to card fields. Its name becomes the card id, unless already taken.
    fn fields(&self, position: Position, used_ids: &mut Vec<String>) -> Vec<Field> {
        let mut card = CardBuilder { question: self, position, fields: Vec::new() };

        if !self.name.is_empty() {
            let id = slug(&unescape(self.name), ID_MAX);
            if !used_ids.contains(&id) {
                card.add("id", UNNUMBERED, id.clone());
                used_ids.push(id);
            }
        }

        let (answers, general_feedback) = split_unescaped(self.answers, "####");
        let answers = answers.trim();
        // An essay question has no answers, so its general feedback is the answer.
        if answers.is_empty() {
            card.add("question", UNNUMBERED, card.prompt());
            card.add_plain("answer", UNNUMBERED, general_feedback);
            return card.fields;
        }

        let block = AnswerBlock::parse(answers);
        card.add_question(&block);
        if let Some((is_true, feedback)) = true_false(answers) {
            card.add_plain("why", UNNUMBERED, general_feedback);
            card.add_true_false(is_true, feedback);
            return card.fields;
        }

        let first_correct = block.correct().next();
        let correct_feedback = first_correct.map_or("", |option| option.feedback);
        let why = if general_feedback.trim().is_empty() { correct_feedback } else { general_feedback };
        card.add_plain("why", UNNUMBERED, why);

        if block.is_numeric {
            card.add_number(first_correct.map_or("", |option| option.text.trim()));
        } else if let Some(steps) = card.ordered_steps(&block) {
            for (n, step) in (1..).zip(steps) {
                card.add_plain("step #", n, step);
            }
        } else {
            card.add_options(&block);
        }
        card.fields
    }
}

/// The fields of a card, while they are collected from a question.
struct CardBuilder<'a> {
    question: &'a GiftQuestion<'a>,
    position: Position,
    fields: Vec<Field>,
}

impl CardBuilder<'_> {
    fn plain(&self, text: &str) -> String {
        self.question.plain_text(text, &Cleaner::default())
    }

    /// Returns the question's text, with a gap if its answers stand in the middle.
    fn prompt(&self) -> String {
        let GiftQuestion { before, after, .. } = self.question;
        let gap = if after.trim().is_empty() { "" } else { " _____ " };
        self.plain(before) + gap + &self.plain(after)
    }

    fn add(&mut self, name: &'static str, n: usize, text: String) {
        self.fields.push(Field { name, n, text, position: self.position });
    }

    fn add_plain(&mut self, name: &'static str, n: usize, text: &str) {
        self.add(name, n, self.plain(text));
    }

    /// Returns the steps in their order, if the question asks for one.
    fn ordered_steps<'b>(&self, block: &AnswerBlock<'b>) -> Option<Vec<&'b str>> {
        let prompt = self.prompt().to_lowercase();
        let asks_for_order = prompt.split(|c: char| !c.is_alphabetic()).any(|word| ORDER_WORDS.contains(&word));
        if asks_for_order { steps(&block.options) } else { None }
    }

    /// Adds the question, and lists in it the choices or the items to match that the card will not offer.
    fn add_question(&mut self, block: &AnswerBlock) {
        let mut prompt = self.prompt();
        if block.has_several_correct_choices() {
            for option in &block.options {
                prompt += &format!("\n• {}", self.plain(option.text));
            }
        } else if self.ordered_steps(block).is_none() {
            prompt += &self.items_to_match(block);
        }
        self.add("question", UNNUMBERED, prompt);
    }

    /// Lists the two sides of a matching question. The right side is sorted, so that its order gives nothing away.
    fn items_to_match(&self, block: &AnswerBlock) -> String {
        let pairs: Option<Vec<_>> = block.options.iter().map(|option| option.text.split_once(" -> ")).collect();
        let Some(pairs) = pairs.filter(|pairs| pairs.len() > 1 && !block.has_choices) else { return String::new() };

        let items = pairs.iter().map(|(left, _)| self.plain(left)).filter(|item| !item.is_empty());
        let list: String = items.map(|item| format!("\n• {item}")).collect();
        let targets: BTreeSet<String> = pairs.iter().map(|(_, right)| self.plain(right)).collect();
        format!("{list}\nChoose from: {}", Vec::from_iter(targets).join("; "))
    }

    fn add_true_false(&mut self, is_true: bool, feedback: &str) {
        let [answer, wrong] = if is_true { ["True", "False"] } else { ["False", "True"] };
        let (why_wrong, _) = split_unescaped(feedback, "#");
        self.add("answer", UNNUMBERED, answer.to_owned());
        self.add("wrong #", 1, wrong.to_owned());
        self.add_plain("why wrong #", 1, why_wrong);
    }

    /// Adds an answer of the form `number`, `number:tolerance` or `least..most`.
    fn add_number(&mut self, answer: &str) {
        let (number, tolerance) = answer.split_once(':').unwrap_or((answer, ""));
        let [number, tolerance] = centre_range(answer).unwrap_or([number, tolerance].map(str::to_owned));
        let can_be_marked = numeric(&number, "count", &tolerance).is_ok();

        self.add("answer", UNNUMBERED, number);
        if can_be_marked {
            self.add("unit", UNNUMBERED, "count".to_owned());
            self.add("tolerance", UNNUMBERED, tolerance);
        }
    }

    /// Adds the correct options as the answer and, if the card is multiple choice, the others as its distractors.
    fn add_options(&mut self, block: &AnswerBlock) {
        let lines: Vec<String> = block.correct().filter_map(|option| self.answer_line(option, block)).collect();
        self.add("answer", UNNUMBERED, lines.join("\n"));

        let texts: Vec<String> = block.options.iter().map(|option| self.plain(option.text)).collect();
        let correct_index = block.options.iter().position(|option| block.is_correct(option));
        if let Some(text) = answer_position::from_options(&texts, correct_index) {
            self.add(ANSWER_POSITION, 0, text);
        }

        if block.has_choices && !block.has_several_correct_choices() {
            let wrong = block.options.iter().filter(|option| !block.is_correct(option));
            for (n, option) in (1..).zip(wrong) {
                self.add_plain("wrong #", n, option.text);
                self.add_plain("why wrong #", n, option.feedback);
            }
        }
    }

    fn answer_line(&self, option: &GiftOption, block: &AnswerBlock) -> Option<String> {
        if !block.has_choices
            && let Some((left, right)) = option.text.split_once(" -> ")
        {
            // A pair without a left side is a distractor in a matching question.
            return (!left.trim().is_empty()).then(|| format!("{}: {}", self.plain(left), self.plain(right)));
        }
        Some(self.plain(option.text))
    }
}

/// The options between a question's braces.
struct AnswerBlock<'a> {
    options: Vec<GiftOption<'a>>,
    is_numeric: bool,
    has_choices: bool,
    /// The least weight of a correct option.
    weight_min: u8,
}

impl<'a> AnswerBlock<'a> {
    fn parse(answers: &'a str) -> AnswerBlock<'a> {
        let numbers = answers.strip_prefix('#');
        let is_numeric = numbers.is_some();
        let options = GiftOption::parse_all(numbers.unwrap_or(answers));
        let has_choices = !is_numeric && options.iter().any(|option| option.is_choice);

        let top_weight = options.iter().map(|option| option.weight).max().unwrap_or_default();
        // Where no choice earns full marks, the student has to tick all that earn some.
        let weight_min = if has_choices && top_weight < FULL_WEIGHT { 1 } else { top_weight.max(1) };
        AnswerBlock { options, is_numeric, has_choices, weight_min }
    }

    fn is_correct(&self, option: &GiftOption) -> bool {
        option.weight >= self.weight_min
    }

    fn correct(&self) -> impl Iterator<Item = &GiftOption<'a>> {
        self.options.iter().filter(|option| self.is_correct(option))
    }

    fn has_several_correct_choices(&self) -> bool {
        self.has_choices && self.correct().count() > 1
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
            let next_markers = [find_unescaped(rest, "="), find_unescaped(rest, "~")];
            let end = next_markers.into_iter().flatten().min().unwrap_or(rest.len());

            options.push(GiftOption::parse(&rest[..end], is_choice));
            answers = &rest[end..];
        }
        options
    }

    /// Parses what follows an option's marker.
    fn parse(option: &'a str, is_choice: bool) -> GiftOption<'a> {
        let (text, feedback) = split_unescaped(option, "#");

        // `~%50%text` gives partial credit.
        let Some((percent, text)) = text.trim_start().strip_prefix('%').and_then(|text| text.split_once('%')) else {
            let weight = if is_choice { 0 } else { FULL_WEIGHT };
            return GiftOption { text, feedback, is_choice, weight };
        };
        let weight = percent.split('.').next().and_then(|whole| whole.parse().ok()).unwrap_or(0);
        GiftOption { text, feedback, is_choice, weight }
    }
}

/// Converts a range such as `52..53` to its centre and the tolerance around it.
fn centre_range(range: &str) -> Option<[String; 2]> {
    let (least, most) = range.split_once("..")?;
    let [Ok(Value::Count(least)), Ok(Value::Count(most))] = [least, most].map(|end| answer::parse(end, Unit::Count))
    else {
        return None;
    };

    let tolerance = most.checked_sub(least)? / 2;
    Some([least + tolerance, tolerance].map(|millionths| {
        let digits = format!("{}.{:06}", millionths / 1_000_000, millionths % 1_000_000);
        digits.trim_end_matches('0').trim_end_matches('.').to_owned()
    }))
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
        if c == '\\'
            && let Some(escaped) = chars.next_if(|next| "n~=#{}:\\".contains(*next))
        {
            plain.push(if escaped == 'n' { '\n' } else { escaped });
        } else {
            plain.push(c);
        }
    }
    plain
}

/// Returns the text before and after the first unescaped `marker`. Without one, all of it is before.
fn split_unescaped<'a>(text: &'a str, marker: &str) -> (&'a str, &'a str) {
    match find_unescaped(text, marker) {
        Some(at) => (&text[..at], &text[at + marker.len()..]),
        None => (text, ""),
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::decks::csv;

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
    fn numbers_to_match_are_positions_only_if_the_question_asks_for_an_order() {
        let text = "::copies:: Match each system to its replicas. {=HDFS -> 3 =Kafka -> 1 =Elasticsearch -> 2}";
        let table = csv::write(&parse(text).expect("it is GIFT").cards);
        assert!(table.contains("• HDFS\n• Kafka\n• Elasticsearch\nChoose from: 1; 2; 3"), "{table}");
        assert!(table.contains("HDFS: 3\nKafka: 1\nElasticsearch: 2") && !table.contains("step 1"), "{table}");
    }

    #[test]
    fn a_moodle_export_loses_no_question() {
        let text = include_str!("../../../../../tests/samples/moodle-export.gift");
        let parsed = crate::decks::parse("quiz.txt", text, Default::default()).expect("it is unambiguous");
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
            systems,"Match each system with its protocol.
            • etcd
            • ZooKeeper
            Choose from: Paxos; Raft; Zab","etcd: Raft
            ZooKeeper: Zab",,,,,,
            essay,Why replicate?,To survive failures.,,,,,,
        "#]]
        .assert_eq(&csv::write(&parsed.cards));
        assert_eq!(
            parsed.notes,
            [
                "A picture or sound was left out: cards here have texts only.",
                "Numbers that cannot be marked, such as negative ones, became recall cards, which no exam asks: line 24.",
                "Descriptions have no answers in braces and were left out: line 6."
            ]
        );
    }

    #[test]
    fn each_picture_is_counted_once() {
        for answers in ["=a<img> ~b<img>#<img>", "~%50%a<img> ~%50%b<img> ~c<img>", "T#<img>#<img>####<img>"] {
            let parsed = parse(&format!("[html]Which?<img>{{{answers}}}")).expect("it is GIFT");
            assert_eq!(parsed.notes, ["4 pictures and sounds were left out: cards here have texts only."], "{answers}");
        }
    }

    #[test]
    fn a_range_is_marked_and_a_negative_number_is_noted() {
        let parsed = parse("::year::How long?{#52..53}\n\n::ten::How many?{#0..20}\n\n::left::What is left?{#-12:0}");
        let parsed = parsed.expect("it is GIFT");
        expect![[r#"
            id,question,answer,unit,tolerance
            year,How long?,52.5,count,0.5
            ten,How many?,10,count,10
            left,What is left?,-12,,
        "#]]
        .assert_eq(&csv::write(&parsed.cards));
        assert!(parsed.notes.len() == 1 && parsed.notes[0].ends_with("no exam asks: line 5."), "{:?}", parsed.notes);
    }

    #[test]
    fn other_formats_are_not_detected_as_gift() {
        for text in ["", "question,answer\nWhat is {}?,x", "What does { } mean?\tA block", "a\nb"] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}

//! Finds the questions in the lines of notes, and the lines that answer each.

use super::label::{
    after_answer_label, after_question_label, is_answer_key_title, is_asking, split_at_answer_label, split_definition,
    split_inline_card, split_number,
};
use super::line::{Line, LineKind};

/// A question, with everything up to the end of its answer.
pub struct Entry {
    /// The line that starts it, with the question's text alone.
    pub head: Line,
    pub body: Vec<Line>,
    /// The number that it is listed under.
    number: Option<u32>,
    form: Form,
}

/// How a question is marked, which decides where its answer ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    /// `Q:` or `Question 3.`
    Labelled,
    Heading,
    Bullet,
    Numbered(u32),
    /// A paragraph that starts with a line that is a question.
    Bare,
    /// Obsidian's `question::answer`.
    Inline,
    /// Obsidian's lines above and below a lone `?`.
    Separated,
}

/// Returns the entries, and the numbers of the lines that belong to none.
pub fn outline(lines: &[Line]) -> (Vec<Entry>, Vec<usize>) {
    let mut entries: Vec<Entry> = Vec::new();
    let mut outside = Vec::new();
    let mut is_open = false;

    let mut at = 0;
    while let Some(line) = lines.get(at) {
        if let Some(n_lines) = add_answer_key(&mut entries, &lines[at..]) {
            is_open = false;
            at += n_lines + 1;
            continue;
        }

        let open = entries.last().filter(|entry| is_open && !entry.ends_at(line));
        is_open = open.is_some();
        let starts_paragraph = at == 0 || !matches!(lines[at - 1].kind, LineKind::Text | LineKind::Bullet);

        if let Some(n_lines) = lines_above_separator(&lines[at..], starts_paragraph) {
            entries.push(Entry::separated(&lines[at..at + n_lines]));
            is_open = true;
            at += n_lines;
        } else if let Some(entry) = Entry::start(line, open, starts_paragraph) {
            entries.push(entry);
            is_open = true;
        } else if is_open && let Some(entry) = entries.last_mut() {
            entry.body.push(line.clone());
        } else if !matches!(line.kind, LineKind::Blank | LineKind::Rule) {
            outside.push(line.number);
        }
        at += 1;
    }
    (entries, outside)
}

/// Returns an entry for each line, and the numbers of the other lines, if most lines are a term with its definition.
pub fn glossary(lines: &[Line]) -> Option<(Vec<Entry>, Vec<usize>)> {
    let mut entries = Vec::new();
    let mut outside = Vec::new();
    for line in lines.iter().filter(|line| !matches!(line.kind, LineKind::Blank | LineKind::Rule)) {
        let text = split_number(&line.text).map_or(&*line.text, |(_, text)| text);
        let is_prose = matches!(line.kind, LineKind::Text | LineKind::Bullet) && !text.contains('\t');
        match split_definition(text).filter(|_| is_prose) {
            Some((term, definition)) => entries.push(Entry::new(line, Form::Inline, term, Some(definition))),
            None => outside.push(line.number),
        }
    }
    (entries.len() > outside.len().max(1)).then_some((entries, outside))
}

/// If `lines` start with a title such as "Answers", gives the numbered lines below it to the unanswered questions with
/// those numbers. Returns how many of those lines it has taken.
fn add_answer_key(entries: &mut [Entry], lines: &[Line]) -> Option<usize> {
    let below = lines.split_first().filter(|(title, _)| is_answer_key_title(&title.text))?.1;

    let mut current = None;
    let mut n_taken = 0;
    for line in below.iter().take_while(|line| !matches!(line.kind, LineKind::Heading(_) | LineKind::Rule)) {
        let answered = split_number(&line.text).and_then(|(number, text)| {
            let is_open = |entry: &Entry| entry.number == Some(number) && entry.answer_lines().next().is_none();
            Some((entries.iter().rposition(is_open)?, text))
        });
        match (answered, current) {
            (Some((at, text)), _) => {
                entries[at].body.push(Line { text: text.to_owned(), ..line.clone() });
                current = Some(at);
            }
            (None, Some(at)) => entries[at].body.push(line.clone()),
            (None, None) if line.kind == LineKind::Blank => {}
            (None, None) => return None,
        }
        n_taken += 1;
    }
    current.map(|_| n_taken)
}

/// Counts the lines of the question that a lone `?` ends. Within a paragraph, a question has only one line.
fn lines_above_separator(lines: &[Line], starts_paragraph: bool) -> Option<usize> {
    let is_separator = |line: &Line| line.kind == LineKind::Text && matches!(line.text.as_str(), "?" | "??");
    let is_in_paragraph = |line: &&Line| matches!(line.kind, LineKind::Text | LineKind::Bullet | LineKind::Verbatim);

    let n_lines_max = if starts_paragraph && lines[0].kind != LineKind::Verbatim { lines.len() } else { 2 };
    lines.iter().take(n_lines_max).take_while(is_in_paragraph).position(is_separator).filter(|n_lines| *n_lines > 0)
}

impl Entry {
    /// `answer` is on the same line as the question.
    fn new(line: &Line, form: Form, question: &str, answer: Option<&str>) -> Entry {
        let answer = answer.map(|text| Line { text: text.to_owned(), kind: LineKind::Text, ..line.clone() });
        let number = split_number(line.text.trim_start_matches(['Q', ' '])).map(|(number, _)| number);
        Entry { head: Line { text: question.to_owned(), ..line.clone() }, body: Vec::from_iter(answer), number, form }
    }

    fn separated(lines: &[Line]) -> Entry {
        let text = lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n");
        Entry::new(&lines[0], Form::Separated, &text, None)
    }

    /// Returns the entry that a line starts, if it does. `open` is the entry whose answer it would otherwise continue.
    fn start(line: &Line, open: Option<&Entry>, starts_paragraph: bool) -> Option<Entry> {
        if matches!(line.kind, LineKind::Blank | LineKind::Rule | LineKind::Verbatim) {
            return None;
        }
        let (number, text) =
            split_number(&line.text).map_or((None, &*line.text), |(number, text)| (Some(number), text));

        // A tab separates the cells of a table.
        if text.contains('\t') {
            return None;
        }
        let entry = |form, question, answer| Some(Entry::new(line, form, question, answer));

        if let Some(question) = after_question_label(text) {
            return match split_at_answer_label(question) {
                Some((question, answer)) => entry(Form::Labelled, question, Some(answer)),
                None => entry(Form::Labelled, question, None),
            };
        }

        // In an answer, two colons are more likely a path such as `std::vector`.
        let is_card = |(question, _): &(&str, &str)| open.is_none() || is_asking(question) || text.contains(" :: ");
        if let Some((question, answer)) = split_inline_card(text).filter(is_card) {
            return entry(Form::Inline, question, Some(answer));
        }

        let form = match (line.kind, number) {
            (LineKind::Heading(_), _) => Form::Heading,
            (LineKind::Bullet, _) => Form::Bullet,
            (_, Some(number)) => Form::Numbered(number),
            _ if starts_paragraph => Form::Bare,
            _ => return None,
        };
        let is_question = if form == Form::Bullet { text.ends_with('?') } else { is_asking(text) };
        if !is_question || open.is_some_and(|open| open.holds(form, line)) {
            return None;
        }
        entry(form, text, None)
    }

    /// Returns whether a question of another `form` is merely a part of this one's answer.
    fn holds(&self, form: Form, line: &Line) -> bool {
        match (self.form, form) {
            (_, Form::Heading) => self.awaits_question(),
            (Form::Numbered(_) | Form::Bare, Form::Numbered(_) | Form::Bare) => line.indent > self.head.indent,
            _ => true,
        }
    }

    /// Returns whether it has only a label so far, as with a heading "Question 1".
    fn awaits_question(&self) -> bool {
        self.head.text.is_empty() && self.answer_lines().next().is_none()
    }

    fn answer_lines(&self) -> impl Iterator<Item = &Line> {
        self.body.iter().filter(|line| line.kind != LineKind::Blank)
    }

    /// Returns whether the answer stops before this line.
    fn ends_at(&self, line: &Line) -> bool {
        let is_outdented = line.indent <= self.head.indent;
        match (line.kind, self.form) {
            (LineKind::Rule, _) | (_, Form::Inline) | (LineKind::Blank, Form::Separated) => true,
            (LineKind::Blank | LineKind::Verbatim, _) => false,
            (LineKind::Heading(level), _) => match self.head.kind {
                _ if after_answer_label(&line.text).is_some() => false,
                LineKind::Heading(own) => level <= own,
                _ => true,
            },
            (_, Form::Heading) => self.head.indent > 0 && line.indent == 0,
            (_, Form::Bullet) => is_outdented && after_answer_label(&line.text).is_none(),
            (_, Form::Numbered(number)) => is_outdented && self.is_left_by(line, number),
            _ => false,
        }
    }

    /// Returns whether an unindented line is past the answer to the question with this number.
    fn is_left_by(&self, line: &Line, number: u32) -> bool {
        let number_of = |line: &Line| split_number(&line.text).map(|(number, _)| number);
        let is_answer_indented = self.answer_lines().next().is_some_and(|first| first.indent > self.head.indent + 1);
        let has_own_list = self.answer_lines().any(|earlier| number_of(earlier) == Some(number));
        is_answer_indented || number_of(line) == number.checked_add(1) && !has_own_list
    }
}

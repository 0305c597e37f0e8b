//! Finds the reports that students copy at the end of an exam, in any text.
//!
//! Reports arrive in emails, chats and forms, so the parser tolerates quote markers, wrapped lines and surrounding text.
//! A run named in a report is interpreted only as a lab id and settings, never as a URL.

use faultline_platform::content::Evidence;
use faultline_platform::file_import::delimited::{BOM, Precedence, Rows, find_separator};
use faultline_platform::query::QueryParams;

use super::names::find_name_columns;
use super::submission::{ReportedAnswer, Submission};
use crate::exam::ExamConfig;
use crate::exam::report::{ID_PREFIX, NAME_PREFIX, TITLE_PREFIX, WITHHELD};
use crate::exam::report_escape::{NO_ANSWER, unescape};
use crate::problem::LETTERS;

const HEADER_PREFIX: &str = "Faultline: ";
/// Prefixes of the lines that describe an answer.
const ANSWERED: &str = "answered: ";
const RIGHT: &str = "right: ";
const MISCONCEPTION: &str = "belief: ";
const RUN: &str = "run: ";

/// Extracts all reports from a text or a table. One without a name takes that of its row.
pub fn read_reports(text: &str) -> Vec<Submission> {
    let in_lines = parse_reports(text);
    let in_cells = find_separator(Precedence::CommaFirst, |separator| {
        Some(reports_in_cells(text, separator)).filter(|reports| reports.len() >= in_lines.len())
    });
    in_cells.unwrap_or(in_lines)
}

/// Names a text's only report after its `author`, if it has no name.
pub fn with_author(mut reports: Vec<Submission>, author: &str) -> Vec<Submission> {
    if let [only] = reports.as_mut_slice()
        && only.name.is_empty()
    {
        only.name = normalise_spaces(author);
    }
    reports
}

/// Extracts the reports in the cells of a table, such as a form's responses.
fn reports_in_cells(text: &str, separator: char) -> Vec<Submission> {
    let mut reports = Vec::new();
    let mut name_columns: Vec<usize> = Vec::new();
    for row in Rows::new(text, separator).with_long_cells().flatten() {
        let cells: Vec<&str> = row.iter().map(|(cell, _)| cell.as_str()).collect();
        let mut names: Vec<&str> = name_columns.iter().filter_map(|at| cells.get(*at).copied()).collect();
        names.retain(|name| !name.contains('\n'));
        // A form may record the account's name, and ask for it too.
        names.dedup();

        for cell in cells.iter().filter(|cell| cell.contains('\n')) {
            reports.extend(with_author(parse_reports(cell), &names.join(" ")));
        }
        if reports.is_empty() && name_columns.is_empty() {
            name_columns = find_name_columns(&cells);
        }
    }
    reports
}

/// Trims a line, collapses all kinds of white space to single spaces, and drops the invisible characters that mail
/// programs insert.
fn normalise_spaces(line: &str) -> String {
    let visible = line.replace(['\u{ad}', '\u{200b}', '\u{200e}', '\u{200f}', '\u{2060}', BOM], "");
    visible.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Extracts all reports from a text.
fn parse_reports(text: &str) -> Vec<Submission> {
    let mut reports: Vec<Submission> = Vec::new();
    // The name line may precede its report.
    let mut name = String::new();
    for line in unwrap_lines(text) {
        if let Some(found) = line.strip_prefix(NAME_PREFIX) {
            match reports.last_mut().filter(|report| report.name.is_empty() && report.answers.is_empty()) {
                Some(report) => report.name = found.trim().to_owned(),
                None => name = found.trim().to_owned(),
            }
        } else if let Some(header) = parse_header(&line) {
            reports.push(Submission { name: std::mem::take(&mut name), ..header });
        } else if let Some(report) = reports.last_mut() {
            parse_line(report, &line);
        }
    }
    reports
}

/// Splits a text into lines without email quote markers. A report's first line and the name above it are freed from
/// whatever precedes them, such as the time and the sender in a chat.
fn split_lines(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let line = normalise_spaces(line);
        let line = line.trim_start_matches(['>', ' ']);
        let Some(at) = line.rfind(HEADER_PREFIX).filter(|at| parse_header(&line[*at..]).is_some()) else {
            lines.push(line.to_owned());
            continue;
        };
        let (before, header) = line.split_at(at);
        if before.contains(NAME_PREFIX) || is_answer_line(before) {
            lines.push(before.trim_end().to_owned());
        }
        if let Some(above) = lines.iter_mut().rfind(|line| !line.is_empty())
            && let Some(at) = above.rfind(NAME_PREFIX)
        {
            let name = above.split_off(at);
            if !is_answer_line(above) {
                above.clear();
            }
            lines.push(name);
        }
        lines.push(header.to_owned());
    }
    lines
}

/// Splits a text into lines, and rejoins those of one link, question or answer.
fn unwrap_lines(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in split_lines(text) {
        match lines.last_mut().filter(|last| continues(last, &line)) {
            Some(_) if line.is_empty() => {}
            Some(last) if is_link(last) => last.push_str(&line),
            Some(last) => last.extend([" ", &line]),
            None => lines.push(line),
        }
    }
    lines
}

/// Returns whether `line` belongs to the link, the question or the answer in `last`.
fn continues(last: &str, line: &str) -> bool {
    match question(last) {
        // A question runs up to its verdict, whatever paragraphs and lists it has.
        Some(text) if verdict(text).is_none() => !line.starts_with(NAME_PREFIX) && parse_header(line).is_none(),
        _ if is_link(last) => !line.is_empty() && !line.contains(' '),
        _ => is_answer_line(last) && !is_start(line),
    }
}

fn is_link(line: &str) -> bool {
    let line = line.trim_start_matches(['<', '[']);
    ["http://", "https://", "file://"].iter().any(|scheme| line.starts_with(scheme))
}

/// Returns whether a line starts a new item rather than continuing the previous one.
fn is_start(line: &str) -> bool {
    line.is_empty()
        || line.starts_with("```")
        || line.starts_with(NAME_PREFIX)
        || parse_header(line).is_some()
        || is_answer_line(line)
}

/// Returns whether a line starts a question or one of its answer fields.
fn is_answer_line(line: &str) -> bool {
    [ANSWERED, RIGHT, MISCONCEPTION, RUN].iter().any(|start| line.starts_with(start.trim_end()))
        || question(line).is_some()
}

/// Returns the text after a leading label, such as `3.` or `4b.`. A deck's title may start with a number too.
fn question(line: &str) -> Option<&str> {
    let (label, text) = line.split_once(". ")?;
    let number = label.strip_suffix(LETTERS).unwrap_or(label);
    (!number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) && scored_topic(line).is_none())
        .then_some(text)
}

/// Splits a question's line into the question and its verdict.
fn verdict(text: &str) -> Option<(&str, &str)> {
    let (question, verdict) = text.strip_suffix(')')?.rsplit_once(" (")?;
    ["right", "not right", WITHHELD].contains(&verdict).then_some((question, verdict))
}

/// Parses the first line of a report.
fn parse_header(line: &str) -> Option<Submission> {
    let (score, time) = line.strip_prefix(HEADER_PREFIX)?.split_once(" right in ")?;
    let (n_right, n) = score.split_once(" of ")?;
    let n_right = n_right.parse().ok()?;
    let n = n.parse().ok()?;
    Some(Submission { n_right, n, time: time.to_owned(), ..Submission::default() })
}

fn parse_line(report: &mut Submission, line: &str) {
    if let Some(text) = question(line) {
        if let Some((question, verdict)) = verdict(text) {
            report.answers.push(ReportedAnswer {
                label: line.split('.').next().unwrap_or_default().to_owned(),
                question: unescape(question),
                is_right: verdict == "right",
                is_withheld: verdict == WITHHELD,
                ..ReportedAnswer::default()
            });
        }
        return;
    }

    match report.answers.last_mut() {
        Some(answer) => parse_answer_line(answer, line),
        None => parse_heading_line(report, line),
    }
}

/// Parses a line between a report's first line and its questions.
fn parse_heading_line(report: &mut Submission, line: &str) {
    // The link separates a title such as "Homework: 1 of 3" from the topics' scores, which look alike.
    let is_above_link = report.link.is_empty() && report.topics.is_empty();

    if let Some((fingerprint, conditions)) = line.strip_prefix("Exam ").and_then(|rest| rest.split_once(','))
        && report.fingerprint.is_empty()
    {
        fingerprint.clone_into(&mut report.fingerprint);
        conditions.rsplit(", ").next().unwrap_or_default().clone_into(&mut report.limit);
    } else if is_above_link && let Some(title) = line.strip_prefix(TITLE_PREFIX) {
        report.title = unescape(title);
    } else if is_above_link && let Some(id) = line.strip_prefix(ID_PREFIX) {
        id.clone_into(&mut report.homework_id);
    } else if is_above_link && is_link(line) {
        report.link = link_query(line);
    } else if let Some(topic) = scored_topic(line) {
        report.topics.push(topic.to_owned());
    }
}

/// Returns the query of an exam's link with its decks, or nothing if it is no such link.
fn link_query(line: &str) -> String {
    // Mail programs put a link in brackets, or repeat it in them.
    let url = line.trim_start_matches(['<', '[']).split(['<', '>', ']', ' ']).next().unwrap_or_default();
    let query = url.split_once('?').map_or("", |(_, query)| query).replace('#', "&");
    if ExamConfig::has_seed(&query) {
        return query;
    }

    // A mail filter passes the link as a parameter to its own site.
    match QueryParams::parse(&query).take_text("url") {
        Some(wrapped) => link_query(&wrapped),
        None => String::new(),
    }
}

fn parse_answer_line(answer: &mut ReportedAnswer, line: &str) {
    if let Some(given) = line.strip_prefix(ANSWERED) {
        // Reports of earlier releases do not escape an answer, but a missing one is never right.
        if given != NO_ANSWER || answer.is_right {
            answer.given = unescape(given);
        }
    } else if let Some(right) = line.strip_prefix(RIGHT) {
        answer.right = unescape(right);
    } else if let Some(misconception) = line.strip_prefix(MISCONCEPTION) {
        answer.misconception = unescape(misconception);
    } else if let Some((lab, scenario)) = line.strip_prefix(RUN).and_then(|run| run.split_once(' ')) {
        let lab = lab.to_owned();
        let scenario = scenario.to_owned();
        answer.run = Some(Evidence { lab, scenario, shows: Vec::new(), never_shows: Vec::new() });
    }
}

/// Returns the topic of a line such as `CAP theorem: 1 of 2`.
fn scored_topic(line: &str) -> Option<&str> {
    let (topic, score) = line.rsplit_once(": ")?;
    let (n_right, n) = score.split_once(" of ")?;
    [n_right, n].iter().all(|count| count.parse::<usize>().is_ok()).then_some(topic)
}

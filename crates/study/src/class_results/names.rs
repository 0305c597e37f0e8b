//! Finds a student's name outside their report, and tells reports with the same name, or none, apart.

use super::submission::Submission;
use crate::exam::report::NAME_PREFIX;

/// Words in the names that browsers, learning platforms and students give any file.
const FILE_WORDS: &str = "copy document exam faultline final homework my new of onlinetext report reports result \
                          results submission text txt untitled";
/// Words of a column heading that asks for the name of something other than the student.
const OTHER_THINGS: &str = "assignment course exam file filename group homework lecturer module report teacher tutor";
const ACCOUNT_WORDS: &str = "user username";

/// Returns a file's name without its extension, or nothing if it says no more than the homework's `title`.
pub fn name_in_file_name<'a>(file: &'a str, title: &str) -> &'a str {
    let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
    let title_words = words(title);

    // A long title is cut in a file's name. A browser numbers a second download, but a long number may be a student's.
    let is_of_title = |word: &str| title_words.iter().any(|it| it == word);
    let is_cut_title = title_words.join("-").starts_with(&words(stem).join("-")) && words(stem).len() > 1;
    let is_counter = |word: &str| word.len() <= 2 && word.bytes().all(|byte| byte.is_ascii_digit());
    let has_name =
        words(stem).iter().any(|word| !is_of_title(word) && !is_counter(word) && !is_among(word, FILE_WORDS));
    if has_name && !is_cut_title { stem } else { "" }
}

/// Returns the columns of a header row that hold a student's name, or else their account or email address.
pub fn find_name_columns(header: &[&str]) -> Vec<usize> {
    let tests: [fn(&[String]) -> bool; 3] = [
        |words| has_word_ending(words, "name") && !words.iter().any(|word| is_among(word, ACCOUNT_WORDS)),
        |words| has_word_ending(words, "name") || words.last().is_some_and(|word| word == "student"),
        |words| has_word_ending(words, "mail"),
    ];

    let headings: Vec<Vec<String>> = header.iter().map(|heading| words(heading)).collect();
    let is_about_student = |words: &[String]| {
        let is_other = words.iter().any(|word| is_among(word, OTHER_THINGS));
        !is_other || words.windows(2).any(|pair| pair == ["your", "name"] || pair == ["full", "name"])
    };
    for test in tests {
        let found: Vec<usize> =
            (0..header.len()).filter(|at| is_about_student(&headings[*at]) && test(&headings[*at])).collect();
        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

fn words(text: &str) -> Vec<String> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

fn has_word_ending(words: &[String], end: &str) -> bool {
    words.iter().any(|word| word.ends_with(end))
}

/// Numbers the reports without a name, and adds a note if there are any.
pub fn number_unnamed(mut submissions: Vec<&mut Submission>, notes: &mut Vec<String>) {
    submissions.retain(|submission| submission.name.is_empty());
    if submissions.is_empty() {
        return;
    }

    notes.push(format!(
        "Reports without a name are numbered. To name one, put “{NAME_PREFIX} …” on the line above it, or give its \
         file the student’s name."
    ));
    for (submission, nth) in submissions.into_iter().zip(1..) {
        submission.name = format!("Without a name {nth}");
    }
}

/// Removes each report whose student has handed in again after a correction or with extra time, and adds a note.
pub fn drop_superseded(submissions: &mut Vec<Submission>, notes: &mut Vec<String>) {
    let all = submissions.clone();
    for report in submissions.extract_if(.., |report| all.iter().any(|other| other.supersedes(report))) {
        notes.push(format!(
            "{} is replaced by another with that name, which has a later version or extra time. If they are two \
             students, change one of the names.",
            report.subject()
        ));
    }
}

/// Numbers the reports of one exam that share a name, and adds a note for each such name.
pub fn number_namesakes(submissions: &mut [Submission], notes: &mut Vec<String>) {
    for at in 0..submissions.len() {
        let name = submissions[at].name.clone();
        let namesakes: Vec<_> = submissions.iter_mut().filter(|other| other.name == name).collect();
        if namesakes.len() < 2 || name.is_empty() {
            continue;
        }

        let title = &namesakes[0].title;
        let on_title = if title.is_empty() { String::new() } else { format!(" on “{title}”") };
        notes.push(format!(
            "{} different reports{on_title} have the name {name}. They are numbered, and each counts. If one student \
             sat the exam again, remove the attempt that should not count.",
            namesakes.len()
        ));
        for (submission, nth) in namesakes.into_iter().zip(1..) {
            submission.name = format!("{name} ({nth})");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_name_is_a_students_only_if_it_says_more_than_the_title() {
        for file in ["week-3.txt", "week-3 (1).txt", "Copy of Week 3.txt", "report.txt", "onlinetext.html", "exam.txt"]
        {
            assert_eq!(name_in_file_name(file, "Week 3"), "", "{file}");
        }
        assert_eq!(name_in_file_name("week-3-repl.txt", "Week 3: replication"), "");
        for (file, name) in [("week-3-ana.txt", "week-3-ana"), ("Ben.txt", "Ben"), ("20271234.txt", "20271234")] {
            assert_eq!(name_in_file_name(file, "Week 3: benchmarks"), name);
        }
    }

    #[test]
    fn a_forms_question_for_the_name_is_found_however_it_is_put() {
        for heading in ["Your name:", "What is your name?", "Name (first and last) *", "Student", "E-mail address"] {
            assert_eq!(find_name_columns(&["Timestamp", "File name", heading, "Report"]), [2], "{heading}");
        }
        assert_eq!(find_name_columns(&["Username", "First name", "Surname", "Email"]), [1, 2]);
    }
}

//! Turns the reports that students send into one table for each exam.
//!
//! ```text
//! files, pasted text ──reader──▶ Submission ──marking──▶ checked Submission ──by exam id──▶ ClassResults
//! ```
//!
//! Nothing is dropped or changed silently: whatever needs the teacher's attention becomes a note.

mod checks;
mod key;
mod link_decks;
mod marking;
mod names;
mod reader;
mod submission;
mod table;

use faultline_platform::file_import::mail::MailText;
use faultline_platform::file_import::{DecodeError, plain_text};

pub use self::marking::Marker;
use self::names::{drop_superseded, name_in_file_name, number_namesakes, number_unnamed};
use self::reader::{read_reports, with_author};
pub use self::submission::{Correction, ReportedAnswer, Rewording, Submission};
pub use self::table::{ClassResults, Column, Mistake};

/// A file or the pasted text, decoded.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Source {
    /// The file's name. Empty for pasted text.
    pub file: String,
    /// Its texts. An email has one for its body and for each attachment; any other file has one, without a sender.
    pub texts: Vec<MailText>,
}

impl Source {
    /// Creates the source for a file that is not an email.
    pub fn from_bytes(file: &str, bytes: &[u8]) -> Source {
        Source { file: file.to_owned(), texts: vec![MailText { sender: String::new(), text: plain_text(bytes) }] }
    }

    /// Creates the source for a text that has been decoded.
    pub fn from_text(file: &str, text: String) -> Source {
        Source::from_bytes(file, text.as_bytes())
    }

    /// Extracts all reports. The only report in a text takes the name of the sender or the file, if it has none.
    fn reports(&self) -> Vec<Submission> {
        let mut all = Vec::new();
        for MailText { sender, text } in &self.texts {
            let Ok(text) = text else { continue };
            let reports = read_reports(text);
            let title = reports.first().map(|report| report.title.clone()).unwrap_or_default();
            let author = if sender.is_empty() { name_in_file_name(&self.file, &title) } else { sender };
            all.extend(with_author(reports, author));
        }
        all
    }

    /// Returns a note for each text that was left out because of its encoding.
    fn encoding_notes(&self) -> Vec<String> {
        let file = if self.file.is_empty() { "the pasted text" } else { &self.file };
        let note = |MailText { sender, .. }: &MailText| match sender.as_str() {
            "" => format!("Nothing was read from {file}. {}", DecodeError::NotUtf8.message()),
            _ => format!(
                "A text from {sender} in {file} was left out, because it is not in UTF-8. Copy it from your mail \
                 program, and paste it here."
            ),
        };
        self.texts.iter().filter(|it| it.text == Err(DecodeError::NotUtf8)).map(note).collect()
    }

    /// Says how to get at the reports in a file in which none was found.
    fn advice(&self) -> String {
        let file = &self.file;
        let extension = file.rsplit_once('.').map(|(_, extension)| extension.to_lowercase()).unwrap_or_default();
        match extension.as_str() {
            "zip" | "7z" | "rar" | "tar" | "gz" | "tgz" => {
                format!("{file} is an archive. Unpack it, and open the files that are in it.")
            }
            "xlsx" | "xls" | "ods" => format!("{file} is a workbook. Save it as “CSV UTF-8”, and open that file."),
            _ => {
                format!("No report was found in {file}. Save it as an .eml, CSV, HTML or text file, or paste its text.")
            }
        }
    }
}

/// The whole reports in some sources, before they are marked.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Inbox {
    pub submissions: Vec<Submission>,
    notes: Vec<String>,
}

impl Inbox {
    pub fn read(sources: &[Source]) -> Inbox {
        let mut inbox = Inbox::default();
        for source in sources {
            let reports = source.reports();
            let encoding_notes = source.encoding_notes();
            if reports.is_empty() && encoding_notes.is_empty() && !source.file.is_empty() {
                inbox.notes.push(source.advice());
            }
            inbox.notes.extend(encoding_notes);
            for report in reports {
                inbox.submissions.extend(checks::whole(report, &mut inbox.notes));
            }
        }
        inbox
    }

    /// Marks the reports. Returns the results of each exam, in the order of their titles, and the notes.
    pub fn results(&self, marker: &mut Marker) -> (Vec<ClassResults>, Vec<String>) {
        marker.learn_decks(&self.submissions);

        let mut notes = self.notes.clone();
        let mut exams: Vec<Vec<Submission>> = Vec::new();
        for submission in &self.submissions {
            let mut submission = submission.clone();
            marker.repair_link(&mut submission, &self.submissions);
            let submission = checks::marked(submission, marker, &mut notes);
            match exams.iter_mut().find(|exam| exam.iter().any(|other| other.is_of_same_exam(&submission))) {
                Some(exam) if exam.contains(&submission) => {
                    notes.push(format!("{} appears twice, and counts once.", submission.subject()));
                }
                Some(exam) => exam.push(submission),
                None => exams.push(vec![submission]),
            }
        }

        for exam in &mut exams {
            // By name, so that the rows of different weeks correspond.
            exam.sort_by_cached_key(|it| (it.name.is_empty(), natural_order(&it.name)));
            drop_superseded(exam, &mut notes);
            number_namesakes(exam, &mut notes);
        }
        number_unnamed(exams.iter_mut().flatten().collect(), &mut notes);

        let mut classes: Vec<ClassResults> = exams.into_iter().map(ClassResults::new).collect();
        classes.sort_by_cached_key(|class| natural_order(&class.title()));
        (classes, notes)
    }
}

/// Returns a key that ignores case, and puts "Week 2" before "Week 10".
fn natural_order(text: &str) -> Vec<(Option<u64>, String)> {
    let words = text.split(|c: char| !c.is_alphanumeric());
    words.map(|word| (word.parse().ok(), word.to_lowercase())).collect()
}

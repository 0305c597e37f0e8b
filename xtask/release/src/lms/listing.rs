//! Parses the tab-separated course listing that the prerenderer writes for the LMS packages.
//!
//! A `topic` or `challenge` line starts a course, and the lines after it belong to that course. The app's module that
//! writes the listing documents each kind of line.

use anyhow::{Result, bail, ensure};

/// The kind of a course.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject {
    Topic,
    /// A challenge in the protocol editor.
    Challenge,
}

/// A topic or challenge, packaged as an LMS course.
#[derive(Debug, PartialEq)]
pub struct Course {
    pub subject: Subject,
    /// The topic's or challenge's id: lower-case letters, digits and hyphens.
    pub id: String,
    pub title: String,
    /// The question that the course answers.
    pub question: String,
    /// The pages that the student works through, in order.
    pub steps: Vec<CourseStep>,
    /// The routes of other pages that the lessons link to.
    pub linked_pages: Vec<String>,
    /// The file names of the content bundles that its pages fetch.
    pub content_bundles: Vec<String>,
    /// The chunks that its pages load. Each stands for all chunks that it [owns](xtask::chunk_table).
    pub chunks: Vec<String>,
    /// The cards, in order. A challenge counts as a single card.
    pub cards: Vec<Card>,
}

/// One page of a course.
#[derive(Debug, PartialEq)]
pub struct CourseStep {
    /// `read`, `lab`, `cards` or `task`.
    pub kind: String,
    /// The route, with a trailing slash.
    pub path: String,
    pub title: String,
}

/// The player's view of a flashcard.
#[derive(Debug, PartialEq)]
pub struct Card {
    pub id: String,
    /// Whether the app grades the answer. Otherwise students grade themselves.
    pub is_auto_graded: bool,
}

impl Course {
    /// Returns the routes of all the course's pages.
    pub fn pages(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().map(|step| &step.path).chain(&self.linked_pages).map(String::as_str)
    }
}

/// Parses a listing.
///
/// # Errors
/// Fails on an invalid line or an empty listing.
pub fn parse(text: &str) -> Result<Vec<Course>> {
    let mut courses: Vec<Course> = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let fields: Vec<&str> = line.split('\t').collect();
        match (fields.as_slice(), courses.last_mut()) {
            (["topic", id, title, question], _) => courses.push(Course::new(Subject::Topic, id, title, question)),
            (["challenge", id, title, question], _) => {
                courses.push(Course::new(Subject::Challenge, id, title, question));
            }
            (["step", kind, path, title], Some(course)) => {
                let [kind, path, title] = [kind, path, title].map(|value| (*value).to_owned());
                course.steps.push(CourseStep { kind, path, title });
            }
            (["also", path], Some(course)) => course.linked_pages.push((*path).to_owned()),
            (["chunk", name], Some(course)) => course.chunks.push((*name).to_owned()),
            (["words", name], Some(course)) => course.content_bundles.push((*name).to_owned()),
            (["card", id, grading], Some(course)) => {
                course.cards.push(Card { id: (*id).to_owned(), is_auto_graded: *grading == "marked" });
            }
            _ => bail!("course listing, line {}: `{line}` is invalid", index + 1),
        }
    }
    ensure!(!courses.is_empty(), "the course listing is empty");
    Ok(courses)
}

impl Course {
    fn new(subject: Subject, id: &str, title: &str, question: &str) -> Course {
        let [id, title, question] = [id, title, question].map(str::to_owned);
        let (steps, linked_pages, content_bundles, chunks, cards) = Default::default();
        Course { subject, id, title, question, steps, linked_pages, content_bundles, chunks, cards }
    }
}

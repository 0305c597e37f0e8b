//! Exams, their reports and a class's results, with the problems that the labs set.

mod attempts;
mod class_results;
mod question_set;
mod report;
mod written;

use faultline_platform::content;
use faultline_study::exam::{Attempt, ExamConfig, Item, Paper, QuestionSet, Report, Sitting, Version};
use faultline_study::problem::Problem;
use faultline_study::question::Response;

fn pose(lab: &str, number: u32) -> Option<Problem> {
    faultline::labs::problems(lab)?.get()?(&number)
}

fn config(query: &str) -> ExamConfig {
    ExamConfig::from_query(query, &content::published_topics().collect::<Vec<_>>()).0
}

fn question_set(query: &str) -> QuestionSet {
    QuestionSet::new(&config(query), pose)
}

fn paper(query: &str) -> Paper {
    Paper::new(&config(query), &question_set(query))
}

/// Shows an attempt under its own link.
fn sitting(attempt: &Attempt) -> Sitting {
    let query = &attempt.paper.query;
    Sitting::new(attempt.clone(), Version::new(&config(query), &question_set(query), attempt, pose).unwrap())
}

/// Returns the text of a report with the link of the exam. `respond` answers each question, by its position.
fn report_text(query: &str, begun_at: u64, respond: impl Fn(usize, &Item) -> Option<Response>) -> String {
    let mut attempt = Attempt::begin(paper(query), begun_at);
    for (at, item) in sitting(&attempt).items().iter().enumerate() {
        attempt.answer(item, respond(at, item));
    }
    Report::new(&sitting(&attempt)).text(&format!("https://example.org/exam/?{query}"))
}

//! The queries of the links that hand a course out: the course itself, its quiz and its exam.

use faultline_platform::attachment::UP_TO;
use faultline_platform::query::Query;
use faultline_platform::route::EXAM_DATE;
use faultline_platform::{attachment, query};
use faultline_study::decks::import::toml;
use faultline_study::exam::{Askable, ExamConfig, QuestionFilter};
use faultline_study::own::edit_time::stamp;
use faultline_study::own::pack::{pack, unpack};
use faultline_study::own::sent_deck::Channel;

use super::items::{Contents, Entry};

/// The line after the time stamp of a course that lacks its later items.
const EXCERPT_COMMENT: &str = "# excerpt";

/// Returns whether a student's browser accepts a query's attachments. A short link can hold too long a text.
pub fn can_be_unpacked(query: &str) -> bool {
    let attachments = Query::new(query).pairs().filter(|pair| attachment::is_attached(pair));
    attachments.filter_map(|pair| pair.split_once('=')).all(|(key, value)| unpack(value, key).is_ok())
}

/// Returns the query that attaches a course's file, stamped with the time of its last edit.
pub fn course_query(file: &str, edited_at: u64) -> String {
    format!("{}={}", attachment::COURSE, pack(&stamp(file, edited_at)))
}

/// Like [`course_query`], for only the first `n_items` of a course.
pub fn excerpt_query(contents: &Contents, n_items: usize, edited_at: u64) -> String {
    let mut excerpt = contents.sent(Channel::Link);
    excerpt.entries.truncate(n_items);
    course_query(&format!("{EXCERPT_COMMENT}\n{}", excerpt.to_file()), edited_at)
}

/// Returns whether an unpacked course is from [`excerpt_query`].
pub fn is_excerpt(file: &str) -> bool {
    file.lines().nth(1) == Some(EXCERPT_COMMENT)
}

/// Returns the query for the cards of the first `n_items`. `date` may be empty.
pub fn quiz_query(course_query: &str, n_items: usize, date: &str) -> String {
    let pairs = [(UP_TO, n_items.to_string()), (EXAM_DATE, date.to_owned())];
    format!("{}&{course_query}", query::write(&pairs[..if date.is_empty() { 1 } else { 2 }]))
}

/// Returns the query of an exam that asks these questions, with those of its decks' cards attached and no others.
/// It lists them, so that students get what the lecturer has seen, whatever is added to the site or to a deck later.
pub fn exam_query(contents: &Contents, config: &ExamConfig, questions: &[Askable], edited_at: u64) -> String {
    let is_asked = |entry: &Entry| entry.topic_id().is_some_and(|id| questions.iter().any(|it| it.topic().id == id));
    let mut asked = contents.sent(Channel::Link);
    let pairs = contents.entries.iter().zip(asked.entries);
    asked.entries = pairs.filter(|(own, _)| is_asked(own)).map(|(_, sent)| sent).collect();

    let chosen = contents.ids_in_links(questions);
    asked.retain_cards(&chosen);

    let entries: Vec<&Entry> = asked.distinct().collect();
    let topics: Vec<String> = entries.iter().filter_map(|entry| entry.topic_id()).collect();
    let config = ExamConfig { n: chosen.len() as u8, kinds: QuestionFilter::All, chosen, ..config.clone() };

    let mut query = config.to_query_about(&topics);
    for entry in entries {
        if let Entry::Deck(deck) = entry {
            query += &format!("&{}={}", attachment::DECK, pack(&stamp(&toml::write(deck), edited_at)));
        }
    }
    query
}

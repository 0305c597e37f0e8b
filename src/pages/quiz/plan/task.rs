//! The kinds of work that a plan asks for.

use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::course_path;
use faultline_study::problem::results::Drill;
use faultline_study::progress::activity::{Activity, Kind};

/// The subject under which the activity log notes that the revision sheet was opened.
pub const SHEET_SUBJECT: &str = "revision-sheet";

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Task {
    Teach(Teaching),
    Cards { n_done: usize, n_left: usize },
    Problem(Drill),
    MockExam,
    Sheet,
}

/// Where something is taught.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Teaching {
    Story(&'static Lab),
    Lesson(&'static Topic),
}

impl Teaching {
    /// Returns a topic's first story, or its lesson if it has no lab.
    pub fn of_topic(topic: &'static Topic) -> Teaching {
        course_path::labs_of(topic).next().map_or(Teaching::Lesson(topic), Teaching::Story)
    }

    pub fn topic(self) -> &'static Topic {
        match self {
            Teaching::Story(lab) => content::topic_of_lab(lab.id).expect("every lab has a topic"),
            Teaching::Lesson(topic) => topic,
        }
    }

    /// Returns when the student finished it, in Unix milliseconds.
    pub fn finished_at(self, activity: &Activity) -> Option<u64> {
        match self {
            Teaching::Story(lab) => activity.time_of(Kind::Story, lab.id),
            Teaching::Lesson(topic) => activity.time_of(Kind::Lesson, topic.id),
        }
    }
}

impl Task {
    /// Returns the topic that it is about, if it has only one.
    pub fn topic(self) -> Option<&'static Topic> {
        match self {
            Task::Teach(teaching) => Some(teaching.topic()),
            Task::Problem(Drill::Problem(kind)) => Some(kind.topic()),
            Task::Problem(Drill::Calculation(card)) => content::topic_of_card(card),
            Task::Cards { .. } | Task::MockExam | Task::Sheet => None,
        }
    }
}

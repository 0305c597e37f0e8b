//! The story step or lesson section that teaches a part of a problem.

use faultline_platform::content;
use faultline_platform::navigation::Location;
use faultline_platform::route::{Route, section_query};

use super::ProblemKind;

/// Where something is taught.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Teaching {
    /// A step of the lab's story, from 1.
    Step(usize),
    /// The anchor of a section in the lesson of the lab's topic.
    Section(&'static str),
    /// The id of another topic, and the anchor of a section in its lesson.
    SectionOf(&'static str, &'static str),
}

impl Teaching {
    /// Returns the page that teaches a part of this `kind`.
    pub fn location(self, kind: &ProblemKind) -> Location {
        let (topic, anchor) = match self {
            Teaching::Step(step) => return Location { route: Route::lab(kind.lab), query: format!("step={step}") },
            Teaching::Section(anchor) => (kind.topic(), anchor),
            Teaching::SectionOf(topic, anchor) => (content::topic(topic).unwrap_or(kind.topic()), anchor),
        };
        Location { route: Route::Topic(topic), query: section_query(anchor) }
    }

    /// Returns its anchor, if it is a section of the lesson of the lab's own topic.
    pub fn own_section(self) -> Option<&'static str> {
        if let Teaching::Section(anchor) = self { Some(anchor) } else { None }
    }

    /// Returns the label of a link to it.
    pub fn invitation(self) -> String {
        match self {
            Teaching::Step(step) => format!("Replay step {step} of the story"),
            Teaching::Section(_) | Teaching::SectionOf(..) => "Read this in the lesson".to_owned(),
        }
    }

    #[cfg(test)]
    pub(super) fn exists(self, kind: &ProblemKind) -> bool {
        let Location { route, query } = self.location(kind);
        let Route::Topic(topic) = route else {
            return matches!(self, Teaching::Step(step) if (1..=content::exercises(kind.lab).story.len()).contains(&step));
        };
        let lesson = &content::TextBundle::Concept(topic).texts().unwrap().concept;
        lesson.iter().any(|block| matches!(block, content::Block::Heading { id, .. } if section_query(id) == query))
    }
}

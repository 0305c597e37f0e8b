//! An open inquiry: the run that it belongs to, what it shows, and the part of the run that it plays.
//!
//! A change that it plays is an ordinary edit, so Undo returns to the inquiry, and any other edit ends it.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::query::{Query, key_of};
use faultline_viz::cluster::history_chart::Aside;
use faultline_viz::playback::{AfterJump, PlaySegment};

use super::inquiry::Inquiry;
use super::words::Lesson;

/// How long the replay of a finite scenario's moment takes, in milliseconds.
const MOMENT_MS: u64 = 900;

/// A change that is being played.
#[derive(Clone, PartialEq)]
pub struct Watched {
    /// Its index among the changes.
    pub index: usize,
    pub query: String,
    pub from: Tick,
    /// `None` for the end of a finite scenario.
    pub until: Option<Tick>,
    pub before: Rc<Aside>,
    pub lesson: Rc<Lesson>,
}

/// What an open inquiry shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum InquiryView {
    Moment(usize),
    Changes,
    /// The change with this index.
    Watch(usize),
}

/// A press in an open inquiry.
pub enum Press {
    Show(InquiryView),
    Watch(Watched),
    Undo,
    /// Ends the inquiry, and then pauses or plays the run on screen.
    Leave(AfterJump),
}

#[derive(Clone)]
pub struct OpenInquiry {
    pub inquiry: Rc<Inquiry>,
    /// Never [`InquiryView::Watch`], which follows from the scene.
    pub view: InquiryView,
    /// The [`run_identity`] of the run that was asked about, and how far it had got.
    pub origin: String,
    pub reached: Tick,
    pub watched: Option<Watched>,
}

impl OpenInquiry {
    /// Returns what is shown beside the run with this identity, or `None` if the inquiry is not about it.
    pub fn view_of(&self, identity: &str) -> Option<InquiryView> {
        if identity == self.origin {
            return Some(self.view);
        }
        self.watched
            .as_ref()
            .filter(|watched| run_identity(&watched.query) == identity)
            .map(|watched| InquiryView::Watch(watched.index))
    }

    /// Returns the part of the run that a view plays.
    pub fn segment(&self, view: InquiryView, is_live: bool) -> Option<PlaySegment> {
        let steps = &self.inquiry.steps;
        Some(match view {
            InquiryView::Moment(nth) => {
                let lasts_ms = (!is_live).then_some(MOMENT_MS);
                PlaySegment { from: Some(steps.get(nth)?.from), until: Some(steps[nth].until), lasts_ms }
            }
            InquiryView::Changes => {
                let at = Some(steps.last()?.moment.shown_at);
                PlaySegment { from: at, until: at, lasts_ms: None }
            }
            InquiryView::Watch(_) => {
                let watched = self.watched.as_ref()?;
                PlaySegment { from: Some(watched.from), until: watched.until, lasts_ms: None }
            }
        })
    }
}

/// Returns a query without the keys that only say how far its run has got.
pub fn run_identity(query: &str) -> String {
    Query::new(query).without(&|pair| matches!(key_of(pair), "at" | "live" | "trace" | "show"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_keeps_its_identity_while_it_plays_and_pauses() {
        assert_eq!(
            run_identity("live=188ms&r=1&do=170+crash+r0&at=188ms"),
            run_identity("live=170ms&r=1&do=170+crash+r0")
        );
        assert_ne!(run_identity("live=170ms&r=2"), run_identity("live=170ms&r=1"));
    }
}

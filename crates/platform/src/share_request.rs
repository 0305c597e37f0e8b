//! What a page hands to the Share dialogue.

use std::rc::Rc;

use super::route::Route;
use crate::content::OwnStory;

/// A page in some state, to be shared.
#[derive(Debug, Clone, PartialEq)]
pub struct ShareRequest {
    pub route: Route,
    /// The query that opens this state.
    pub query: String,
    /// The lecturer's own story that the page shows.
    pub story: Option<Rc<OwnStory>>,
    /// The run on screen, if the page is a lab.
    pub run: Option<SharedRun>,
}

/// The run that a lab shows.
#[derive(Debug, Clone, PartialEq)]
pub struct SharedRun {
    /// The query of the scene before its outcome is known.
    pub question_query: String,
    /// The outcome as text.
    pub report: String,
    /// Why no link can hold the run, if so.
    pub no_link: Option<&'static str>,
}

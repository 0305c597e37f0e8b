//! The links that lead on from a problem.

use faultline_platform::embed;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::problem::ProblemKind;
use yew::prelude::*;

use crate::problem_link::{self, KEY};

/// The class of a link that does not look like a button.
pub const PLAIN_LINK: &str = "";

/// A problem's identity, and the queries that its page leads to.
#[derive(Clone, PartialEq)]
pub struct Links {
    pub lab: &'static str,
    /// `None` for a problem about somebody's own scene.
    pub number: Option<u32>,
    pub own: String,
    pub scene: String,
    /// The scene that the student has left for this problem, if any.
    pub back: Option<String>,
}

impl Links {
    pub fn kind(&self) -> Option<&'static ProblemKind> {
        ProblemKind::of_number(self.lab, self.number?)
    }

    pub fn link(&self, class: &'static str, name: &'static str, query: &str) -> Html {
        html! { <Link to={Route::lab(self.lab)} query={query.to_owned()} {class}>{ name }</Link> }
    }

    /// Renders the link to another problem of this level.
    pub fn another(&self, class: &'static str) -> Option<Html> {
        self.to_problem(class, "Another problem", self.kind().map(ProblemKind::next_of_level))
    }

    pub fn harder(&self, class: &'static str) -> Option<Html> {
        self.to_problem(class, "Harder", Some(self.kind()?.harder()?))
    }

    pub fn with_new_numbers(&self, class: &'static str) -> Option<Html> {
        self.to_problem(class, "Try again with new numbers", Some(self.kind()?))
    }

    /// Returns the query of a further problem. Without a `kind`, it is one at the student's level.
    pub fn problem_query(&self, kind: Option<&ProblemKind>) -> String {
        let number = kind.zip(self.number).map(|(kind, number)| kind.number_after(number));
        self.keeping_back(number.map_or_else(problem_link::next, problem_link::numbered))
    }

    pub fn keeping_back(&self, problem: String) -> String {
        self.back.as_ref().map_or(problem.clone(), |back| problem_link::returning_to(&problem, back))
    }

    fn to_problem(&self, class: &'static str, name: &'static str, kind: Option<&ProblemKind>) -> Option<Html> {
        // A package would score another problem's parts as those of the one that the lecturer has set.
        let is_locked = embed::locked_keys().is_some_and(|keys| keys.split(',').any(|key| key == KEY));
        if is_locked || embed::is_in_package() {
            return None;
        }
        Some(self.link(class, name, &self.problem_query(kind)))
    }
}

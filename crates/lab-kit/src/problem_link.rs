//! The queries that ask for an exam problem, and the lab's two buttons that lead to one.

use std::rc::Rc;

use faultline_platform::content::{self, Lab};
use faultline_platform::embed;
use faultline_platform::navigation::{Location, Site};
use faultline_platform::query::{self, DEFAULT_SCENE, QueryParams};
use yew::prelude::*;

use crate::page_state::PageState;
use crate::settings::setting::Config;

/// The query key that asks for a problem.
pub(crate) const KEY: &str = "exam";
/// The value of [`KEY`] for a problem about the link's own scene.
pub(crate) const THIS: &str = "this";
/// The value of [`KEY`] for a new problem at the student's level.
pub(crate) const NEXT: &str = "next";
/// The query key of the lab's query at the moment that it was left for a numbered problem.
pub(crate) const BACK_KEY: &str = "back";

/// Returns the number or other value with which a query asks for a problem. 0 asks for none.
pub(crate) fn requested(query: &str) -> Option<String> {
    QueryParams::parse(query).take_text(KEY).filter(|value| value != "0")
}

/// Returns the query of the problem with this number.
pub fn numbered(number: u32) -> String {
    format!("{KEY}={number}")
}

/// Returns the query that leads to a new problem at the student's level.
pub fn next() -> String {
    format!("{KEY}={NEXT}")
}

/// Returns the query of the problem about a scene.
pub fn about<C: Config>(scene: &C) -> String {
    format!("{KEY}={THIS}&{}", scene.to_query()).trim_end_matches('&').to_owned()
}

/// Returns the query that opens a scene in Play.
pub fn scene_query<C: Config>(scene: &C) -> String {
    Some(scene.to_query()).filter(|query| !query.is_empty()).unwrap_or_else(|| DEFAULT_SCENE.to_owned())
}

/// Adds the lab's query to a problem's, so that the student can go back to their own scene.
pub(crate) fn returning_to(problem: &str, lab: &str) -> String {
    format!("{problem}&{}", query::write(&[(BACK_KEY, lab.to_owned())]))
}

/// The buttons that lead from a lab to a problem.
#[derive(Clone)]
pub struct ProblemButtons {
    pub random: Html,
    /// `None` in a lab that cannot ask about its scene.
    pub about_scene: Option<Html>,
}

impl ProblemButtons {
    /// Returns `None` for a lab without problems, and in an embed, whose host has chosen what it shows.
    pub fn new<C: Config>(site: &Site, state: &Rc<PageState<C>>) -> Option<ProblemButtons> {
        let is_among = |labs: &[Lab]| labs.iter().any(|lab| lab.id == C::LAB);
        let takes_own_scenes = is_among(&content::PROBLEM_LABS);
        if embed::is_embedded() || !(takes_own_scenes || is_among(&content::NUMBERED_PROBLEM_LABS)) {
            return None;
        }
        let button = |name: &'static str, query: fn(&C) -> String| {
            let route = site.location.route.clone();
            let state = state.clone();
            let onclick = site.push.reform(move |_| Location { route: route.clone(), query: query(state.scene()) });
            html! { <button type="button" class="problem-link" {onclick}>{ name }</button> }
        };
        Some(ProblemButtons {
            random: button("Try an exam problem", |scene| returning_to(&next(), &scene_query(scene))),
            about_scene: takes_own_scenes.then(|| button("Make an exam problem from these settings", about)),
        })
    }
}

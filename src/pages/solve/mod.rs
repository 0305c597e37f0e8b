//! Solve: the list of the kinds of exercise, and the sheet on which a student works one out.
//!
//! `sheet` holds the state, `form` has the givens, and `answer` the result or the student's own try at it.

mod actions;
mod answer;
pub mod exercises;
mod form;
mod list;
mod sheet;
mod thumbnails;

use yew::prelude::*;

pub use self::list::SolvePage;
use self::sheet::SheetPage;
use crate::platform::route::Route;
use crate::study::solve::Exercise;

/// Renders a route's sheet, if its exercise is one of these.
pub fn sheet_page(route: &Route, exercises: &[&'static Exercise]) -> Option<Html> {
    let Route::Sheet(sheet) = route else { return None };
    let exercise = *exercises.iter().find(|exercise| exercise.id == sheet.id)?;
    Some(html! { <SheetPage {exercise} /> })
}

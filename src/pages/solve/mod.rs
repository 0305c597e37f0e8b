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

use faultline_platform::route::Route;
use yew::prelude::*;

pub use self::list::SolvePage;
use self::sheet::SheetPage;

/// Renders a route's sheet, if its exercise is one of these.
pub fn sheet_page(route: &Route, exercises: exercises::Exercises) -> Option<Html> {
    let Route::Sheet(sheet) = route else { return None };
    let exercise = exercises::find(exercises, sheet.id)?;
    Some(html! { <SheetPage {exercise} /> })
}

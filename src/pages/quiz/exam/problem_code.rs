//! Loads the code and the styles of the labs whose problems an exam asks.

use faultline_platform::loader::{LoadState, load_stylesheet, use_fetch};
use faultline_study::problem::Problem;
use yew::prelude::*;

use crate::labs;

/// Fetches the labs' problems. Also returns whether all of them have loaded.
#[hook]
pub fn use_problem_code(ids: Vec<&'static str>) -> (bool, LoadState) {
    let is_loaded = ids.iter().filter_map(|lab| labs::problems(lab)).all(|problems| problems.get().is_some());
    let loading = use_fetch(ids.clone(), is_loaded, move || Box::pin(fetch(ids)));
    (is_loaded, loading)
}

async fn fetch(ids: Vec<&'static str>) -> Result<(), String> {
    let stylesheets: Vec<_> = ids.iter().filter_map(|lab| load_stylesheet(lab)).collect();
    for problems in ids.iter().filter_map(|lab| labs::problems(lab)) {
        problems.load().await?;
    }
    for stylesheet in stylesheets {
        let _ = stylesheet.await;
    }
    Ok(())
}

/// Returns a lab's problem, if its code has loaded.
pub fn pose(lab: &str, number: u32) -> Option<Problem> {
    labs::problems(lab)?.get()?(&number)
}

//! Turns `exam=next` into the number of a problem at the student's level.

use faultline_platform::browser;
use faultline_platform::navigation::use_site;
use faultline_platform::query::with_value;
use faultline_study::problem::results::next_in_lab;
use faultline_study::progress::activity::use_activity;
use yew::prelude::*;

use crate::problem_link::KEY;

#[derive(Properties, PartialEq)]
pub struct NextProblemProps {
    pub lab: &'static str,
}

/// Replaces the address, so that a reload or a copied link asks the same problem.
#[component]
pub fn NextProblem(NextProblemProps { lab }: &NextProblemProps) -> Html {
    let site = use_site();
    let kind = next_in_lab(&use_activity(), lab);
    use_effect_with(site.navigation_id, move |_| {
        let number = kind.map_or(1, |kind| kind.number(browser::new_seed().unwrap_or_default()));
        site.replace_query.emit(with_value(&site.location.query, KEY, Some(&number.to_string())));
    });
    Html::default()
}

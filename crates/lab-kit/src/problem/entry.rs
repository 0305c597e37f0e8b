//! The component that shows a problem in the place of a lab.

use faultline_platform::navigation::use_site;
use faultline_ui::lazy::{LazyView, use_lazy_if};
use yew::prelude::*;

use crate::problem_link::requested;

#[derive(Properties)]
pub struct LabOrProblemProps {
    /// Renders the problem that a query asks for.
    pub problem: &'static LazyView<AttrValue>,
    /// The lab.
    pub children: Html,
}

impl PartialEq for LabOrProblemProps {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.problem, other.problem)
    }
}

/// A lab, or its problem if the URL asks for one.
#[component]
pub fn LabOrProblem(props: &LabOrProblemProps) -> Html {
    let query = use_site().location.query;
    let is_problem = requested(&query).is_some();
    let problem = use_lazy_if(props.problem, is_problem);
    if is_problem { problem.render(&query.into()) } else { props.children.clone() }
}

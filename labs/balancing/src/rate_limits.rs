//! The stage of the question about rate limiting, which has nothing to do with the balancer's queues.

use faultline_lab_kit::sections::theory::{NamedBar, named_bars};
use yew::prelude::*;

use super::strings::{LIMITERS, limits_summary, max_admitted};

/// Renders the largest burst that each limiter admits within a second. An open question hides the results.
pub fn picture(limit: u16, is_asking: bool) -> Html {
    let bursts = LIMITERS.map(|(name, limiter)| (name, max_admitted(limiter, limit)[0]));
    let bar = |(name, n): (&str, usize)| {
        let (length, value) = if is_asking { (0.0, "?".to_owned()) } else { (n as f64, n.to_string()) };
        NamedBar { name: name.to_owned(), length, value, class: "" }
    };
    html! { <div class="squared rate-limits">{ named_bars("Most requests admitted within one second", bursts.map(bar).into()) }</div> }
}

pub fn caption(limit: u16, is_asking: bool) -> String {
    if is_asking {
        format!("Each limiter allows {limit} requests a minute, and a client sends as many as it can.")
    } else {
        limits_summary(limit)
    }
}

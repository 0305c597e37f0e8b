//! The main idea of the load-balancing lab, with a figure of every algorithm's mean response time.

use yew::prelude::*;

use super::run::PolicyResult;
use super::strings;
use super::tabs::BalancingTabProps;
use crate::lab_kit::sections::theory::{self, Chapter, NamedBar, named_bars};
use crate::ui::format;

/// Renders the chapter for the current settings.
pub fn main_idea(props: &BalancingTabProps) -> Html {
    let paragraphs = [
        "A [load balancer](term:load-balancer) picks a server for each request. The algorithms differ in how many \
         servers they compare.",
        "Random and [round robin](term:round-robin) compare *none*, so a request can wait while another server is idle.",
        "Least connections compares *all*. With stale load data, the requests all pick the same few servers: the herd \
         effect.",
        "The power of two choices compares *two* random servers. That avoids the longest queues, and tolerates stale data.",
    ];
    let results = &props.run.results;
    let longest =
        results.iter().filter(|result| result.is_stable()).map(|result| result.mean.value).fold(1.0, f64::max);
    let bar = |result: &PolicyResult| {
        let name = strings::rule(result.setup.rule);
        let name = if result.setup.is_failing {
            format!("{name}: {} fail", format::percent(result.first_server_share(), 0))
        } else {
            name.to_owned()
        };
        let (length, value) = match result.is_stable() {
            true if result.has_successes() => (result.mean.value, format::response_time(result.mean.value)),
            true => (0.0, "no successes".to_owned()),
            false => (longest, "unbounded".to_owned()),
        };
        let is_selected = result.setup.rule == props.session.config.rule;
        let class = if result.is_stable() { if is_selected { "own" } else { "" } } else { "wrong" };
        NamedBar { name, length, value, class }
    };
    theory::main_idea(Chapter {
        part: "",
        title: "Compare none, two or all",
        paragraphs: paragraphs.map(str::to_owned).to_vec(),
        figure: named_bars("Mean response time with the current settings", results.iter().map(bar).collect()),
        note: html! { "The power of two choices: Azar and others, 1994; Mitzenmacher, 1996." },
    })
}

//! The main idea of the load-balancing lab, with a figure of every algorithm's mean response time.

use faultline_lab_kit::sections::theory::{self, Chapter, NamedBar, named_bars};
use faultline_platform::format;
use yew::prelude::*;

use super::run::PolicyResult;
use super::strings;
use super::tabs::BalancingTabProps;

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
    let bars = results.iter().map(|result| bar(result, result.setup.policy == props.session.config.policy, longest));

    theory::main_idea(Chapter {
        part: "",
        title: "Compare none, two or all",
        paragraphs: paragraphs.map(str::to_owned).to_vec(),
        figure: named_bars("Mean response time with the current settings", bars.collect()),
        note: html! { "The power of two choices: Azar and others, 1994; Mitzenmacher, 1996." },
    })
}

/// Returns a policy's bar. An unbounded one is as long as the `longest` of the others.
fn bar(result: &PolicyResult, is_selected: bool, longest: f64) -> NamedBar {
    let mut name = strings::policy(result.setup.policy).to_owned();
    if result.setup.is_failing {
        name += &format!(": {} fail", format::percent(result.first_server_share(), 0));
    }
    if !result.is_stable() {
        return NamedBar { name, length: longest, value: "unbounded".to_owned(), class: "wrong" };
    }

    let class = if is_selected { "own" } else { "" };
    if !result.has_successes() {
        return NamedBar { name, length: 0.0, value: "no successes".to_owned(), class };
    }
    NamedBar { name, length: result.mean.value, value: format::response_time(result.mean.value), class }
}

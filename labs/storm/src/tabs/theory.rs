//! The main idea of the retry storm lab: retries can keep a service overloaded after the cause has gone.

use faultline_lab_kit::sections::theory::{Chapter, NamedBar, main_idea, named_bars};
use faultline_model::topics::retry_storm::Settings;
use faultline_model::topics::retry_storm::formulas::load_in_storm;
use faultline_platform::format::format_thousands;
use yew::prelude::*;

/// Explains how retries multiply the load, and compares the load with and without them to the capacity.
pub fn theory(settings: &Settings) -> Html {
    let load = f64::from(settings.arrival_rate);
    let capacity = f64::from(settings.capacity_per_s);
    let in_storm = load_in_storm(settings);

    let conclusion = if load >= capacity {
        "Here the load reaches the capacity *even without retries*, so no backlog can drain."
    } else if in_storm >= capacity {
        "Here the load fits the capacity, but *the load with retries does not*. A backlog can therefore last for \
         ever, unless the server sheds or skips old requests: a [metastable failure](term:metastable-failure)."
    } else {
        "Here *even the load with retries fits* the capacity, so every backlog drains in the end."
    };

    main_idea(Chapter {
        part: "",
        title: "Retries multiply the load when it is least welcome",
        paragraphs: vec![
            "An outage leaves a queue. If requests wait there for longer than the [timeout](term:time-out), the server \
             works on replies that nobody wants, and every client sends a [retry](term:retry)."
                .to_owned(),
            conclusion.to_owned(),
        ],
        figure: named_bars(
            "Requests per second",
            vec![
                rate_bar("Capacity of the server", capacity, "own"),
                rate_bar("Load while requests succeed", load, load_class(load, capacity)),
                rate_bar("Load while every attempt fails", in_storm, load_class(in_storm, capacity)),
            ],
        ),
        note: "Load × attempts per request, limited by the retry budget. Bronson and others, 2021.".into(),
    })
}

fn rate_bar(name: &str, rate: f64, class: &'static str) -> NamedBar {
    NamedBar { name: name.to_owned(), length: rate, value: format_thousands(rate.round() as u64), class }
}

fn load_class(load: f64, capacity: f64) -> &'static str {
    if load > capacity { "wrong" } else { "" }
}

//! The main idea of the queueing lab: waiting time grows without bound as the utilisation nears 100 %.

use faultline_lab_kit::sections::theory::{Chapter, NamedBar, main_idea, named_bars};
use faultline_model::topics::queueing::Setup;
use faultline_model::topics::queueing::formulas::closed_form;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{response_time, with_percent_sign};
use yew::prelude::*;

use super::settings::QueuesConfig;

/// The utilisations of the figure, in per cent. Each halves the idle time of the one before.
const UTILISATIONS: [u16; 4] = [60, 80, 90, 95];

pub fn theory(config: &QueuesConfig) -> Html {
    let own_permille = config.example.is_none().then(|| config.workload().busy_permille());
    let service = config.service;
    let bars =
        UTILISATIONS.into_iter().filter_map(|utilisation_percent| bar(utilisation_percent, service, own_permille));

    main_idea(Chapter {
        part: "",
        title: "Half the idle time, twice the response time",
        paragraphs: vec![
            "Requests arrive at random, so they sometimes come in bursts. A burst leaves a queue, and the server can work \
             it off only in the time that it would otherwise be idle."
                .to_owned(),
            "With one server and random service times of mean S (M/M/1), the mean [response time](term:response-time) is *S / (1 − ρ)*, \
             where ρ is the [utilisation](term:utilisation). Constant service times (M/D/1), as in the story, \
             halve the wait. More servers on one queue absorb bursts better."
                .to_owned(),
        ],
        figure: named_bars(
            format!("Mean response time of one server, S = {}", response_time(service.0 as f64)),
            bars.collect(),
        ),
        note: "The M/M/1 queue: Poisson arrivals and exponential service times. Kleinrock, Queueing Systems, 1975.".into(),
    })
}

/// Returns the bar of the mean response time at one utilisation, highlighted if that is the student's own.
fn bar(utilisation_percent: u16, service: Tick, own_permille: Option<u64>) -> Option<NamedBar> {
    let setup = Setup { utilisation_percent, service, ..Setup::DEFAULT };
    let mean = closed_form(&setup).ok()?.mean_us();
    let name = format!(
        "{} busy, {} idle",
        with_percent_sign(utilisation_percent),
        with_percent_sign(100 - utilisation_percent)
    );
    let class = if Some(u64::from(utilisation_percent) * 10) == own_permille { "own" } else { "" };
    Some(NamedBar { name, length: mean, value: response_time(mean), class })
}

//! The main idea of the self-healing lab: a control loop repairs the cluster, but each of its stages takes time.

use faultline_lab_kit::sections::theory::{Chapter, NamedBar, main_idea, named_bars};
use faultline_model::topics::kubernetes::Settings;
use faultline_model::topics::kubernetes::closed_form::{detection_s, replaced_s};
use yew::prelude::*;

use crate::strings::seconds_range;

pub fn theory(settings: &Settings) -> Html {
    main_idea(Chapter {
        part: "",
        title: "Self-healing is not instant",
        paragraphs: vec![
            "Kubernetes keeps comparing the [pods](term:pod) that run with those that you asked for, and corrects the \
             difference. This is a *control loop*. After a node fails, the time to recover ([MTTR](term:mttr)) is *detection + eviction delay + \
             start-up*."
                .to_owned(),
            "Until the failure is detected, the dead node’s share of the requests fails. After that, requests fail \
             if the other pods lack the headroom to take over."
                .to_owned(),
        ],
        figure: named_bars(
            "From a node failure to new pods",
            vec![
                row("Detection: no heartbeats arrive", detection_s(settings), ""),
                row("Eviction delay: the node might return", [settings.toleration_s.into(); 2], ""),
                row("Start-up of the new pods", [settings.start_s.into(); 2], ""),
                row("Time to recover", replaced_s(settings), "own"),
            ],
        ),
        note: "By formula, if a node is left. Detection depends on how long before the failure the last heartbeat was sent."
            .into(),
    })
}

/// Returns the bar of a time that lies within a range of seconds.
fn row(name: &str, range @ [_, max]: [u32; 2], class: &'static str) -> NamedBar {
    NamedBar { name: name.to_owned(), length: max.into(), value: seconds_range(range), class }
}
